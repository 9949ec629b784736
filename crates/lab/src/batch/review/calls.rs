//! Counts the failed calls to each part. Objectives miss those that are optional or run in the background.

use netsplit_sim::time::SECOND;
use serde::{Deserialize, Serialize};

use super::violations::{Count, RECOVERED_SECONDS, RECOVERY_EVIDENCE};
use crate::run::design::{Ending, Run, SpanKind};

/// Calls count as failing if their share of failures is clearly more than this above the usual one.
const TOLERANCE: f64 = 0.02;

/// The attempts to call one part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Calls {
    pub part: String,
    pub whole_run: Count,
    pub at_end: Count,
    /// For a consumer's messages, what became of the bad ones: "dead-lettered", "dropped", "skipped", or "both" for a mix.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub fate: String,
}

impl Calls {
    /// Whether more of them failed than in the `baseline`, which is a run without a fault.
    pub(crate) fn have_failed(&self, baseline: &[Self]) -> bool {
        self.is_unusual(self.whole_run, baseline)
    }

    /// Returns the share of them that failed in the `baseline`.
    pub(crate) fn usual_share(&self, baseline: &[Self]) -> f64 {
        baseline.iter().find(|it| it.part == self.part).map_or(0.0, |it| it.whole_run.bad_share())
    }

    /// Like [`Self::have_failed`], for the run's last seconds.
    pub(crate) fn still_fail(&self, baseline: &[Self]) -> bool {
        self.is_unusual(self.at_end, baseline)
    }

    fn is_unusual(&self, count: Count, baseline: &[Self]) -> bool {
        let usual = self.usual_share(baseline);
        // A part that fails even without a fault varies from second to second, so it gets a wider margin.
        let limit = usual + usual * (1.0 - usual) / 2.0 + TOLERANCE;
        limit < 1.0 && count.evidence_above(limit) >= RECOVERY_EVIDENCE
    }
}

/// Counts each part's messages that have been given up and those that have been skipped, including in the warm-up.
pub(super) fn given_up(run: Run<'_>) -> Vec<[u64; 2]> {
    let messages =
        (0..run.design().parts.len()).map(|part| (run.failed_messages(part), run.skipped_by(part)));
    messages.map(|(failed, skipped)| [failed.dead_lettered + failed.dropped, skipped]).collect()
}

/// Lists the consumers for which [`given_up`] has risen since the end of the warm-up, when it was `before`.
pub(super) fn failed_messages(run: Run<'_>, before: &[[u64; 2]]) -> Vec<Calls> {
    let counts = given_up(run)
        .into_iter()
        .zip(before)
        .map(|(now, before)| [0, 1].map(|at| now[at].saturating_sub(before[at])));
    let consumers =
        counts.enumerate().filter(|(_, counts)| *counts != [0, 0]).map(|(part, [failed, skipped])| {
            let totals = run.stats(part).totals;
            let whole_run =
                Count { good: totals.calls.saturating_sub(totals.retries + failed), bad: failed + skipped };
            let messages = run.failed_messages(part);
            let fate = match (messages.dead_lettered, messages.dropped) {
                _ if failed == 0 => "skipped",
                (_, 0) => "dead-lettered",
                (0, _) => "dropped",
                _ => "both",
            };
            let part = run.design().parts[part].name.clone();
            Calls { part, whole_run, at_end: Count::default(), fate: fate.to_owned() }
        });
    consumers.collect()
}

/// The attempts, by the second in which they ended and then by their target.
#[derive(Default)]
pub(super) struct CallMeter(Vec<Vec<Count>>);

impl CallMeter {
    pub(crate) fn record_second(&mut self, run: Run<'_>) {
        let counts = self.0.push_mut(vec![Count::default(); run.design().parts.len()]);
        let spans = run.ended_spans().take_while(|span| span.end + SECOND > run.now());
        let spans = spans.filter(|span| span.start >= run.design().warm_up);
        // A caller's crash says nothing about its target.
        for span in spans.filter(|span| span.ending != Ending::Crashed) {
            let count = &mut counts[usize::from(span.target)];
            match span.kind {
                SpanKind::Attempt | SpanKind::PoolWait if span.ending.is_failure() => count.bad += 1,
                SpanKind::Attempt => count.good += 1,
                _ => {}
            }
        }
    }

    /// Lists the parts to which any call has failed.
    pub(crate) fn calls(&self, run: Run<'_>) -> Vec<Calls> {
        let calls = run.design().parts.iter().enumerate().map(|(index, part)| {
            let last = |seconds| self.0.iter().rev().take(seconds).map(|counts| &counts[index]).sum();
            Calls {
                part: part.name.clone(),
                whole_run: last(usize::MAX),
                at_end: last(RECOVERED_SECONDS),
                fate: String::new(),
            }
        });
        calls.filter(|calls| calls.whole_run.bad > 0).collect()
    }
}
