//! Finds the seconds in which an objective was violated, without mistaking chance for a violation.
//!
//! An objective allows a share of bad requests. At 15 requests a second, one slow request already puts that second's
//! p99 over its limit. So a period counts only if a likelihood-ratio test rejects the allowed share for it. This is
//! a scan statistic: it tests every period, takes the most significant one, and repeats on both sides of that.

use std::iter::Sum;
use std::ops::Range;

use netsplit_scenario::design::{Metric, Objective};
use netsplit_sim::math;
use netsplit_sim::time::{Nanos, SECOND};
use serde::{Deserialize, Serialize};

use super::report::Outcome;
use crate::check::objectives::{covers, lags};
use crate::run::design::{Ending, Run, Span};

/// The log-likelihood ratio that proves a violation. A period reaches it by chance with a probability below e^-9.
const VIOLATION_EVIDENCE: f64 = 9.0;
/// The same for a recovery, which takes only one test.
pub(super) const RECOVERY_EVIDENCE: f64 = 4.0;
/// The good seconds after the repair that let a run stop early.
const SETTLED_SECONDS: usize = 5;
/// The good seconds at the very end of a run that still count as a recovery.
pub(super) const RECOVERED_SECONDS: usize = 3;
/// The fewest requests during a failure that show an objective to hold.
const MIN_REQUESTS: u64 = 20;
/// An open request counts as an error after this time, unless successful requests take about as long.
const HANG_TIME: Nanos = 5 * SECOND;

/// Returns the fraction of requests that may be too slow, or may fail.
pub(super) fn allowed_share(objective: &Objective) -> f64 {
    if let Metric::Latency(percentile) = objective.metric {
        1.0 - percentile / 100.0
    } else {
        objective.limit / 100.0
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Count {
    pub good: u64,
    pub bad: u64,
}

impl<'a> Sum<&'a Self> for Count {
    fn sum<I: Iterator<Item = &'a Self>>(counts: I) -> Self {
        counts.fold(Self::default(), |sum, it| Self { good: sum.good + it.good, bad: sum.bad + it.bad })
    }
}

impl Count {
    pub(crate) fn bad_share(self) -> f64 {
        self.bad as f64 / (self.good + self.bad).max(1) as f64
    }

    /// Returns the log-likelihood ratio of the observed share of bad requests against `share`. It is negative if
    /// the observed one is lower.
    pub(crate) fn evidence_above(self, share: f64) -> f64 {
        let term = |count: u64, ratio: f64| if count == 0 { 0.0 } else { count as f64 * math::ln(ratio) };
        let observed = self.bad_share();
        (term(self.bad, observed / share) + term(self.good, (1.0 - observed) / (1.0 - share)))
            .copysign(observed - share)
    }

    /// Whether the share is met, by enough requests to have allowed three bad ones.
    fn clearly_meets(self, share: f64) -> bool {
        self.bad_share() < share && self.good as f64 * share >= 3.0
    }
}

/// One objective's requests, by the second after the warm-up in which they started.
pub(super) struct Tally {
    pub objective: Objective,
    seconds: Vec<Count>,
    /// The requests that failed within a latency limit.
    fast_failures: Vec<u64>,
    slowest_success: Nanos,
}

impl Tally {
    pub(crate) fn new(objective: Objective) -> Self {
        Self { objective, seconds: Vec::new(), fast_failures: Vec::new(), slowest_success: 0 }
    }

    /// Returns the second that a span counts for, if the objective covers it. Requests that were in flight at the
    /// end of the warm-up count for the first second.
    fn second_of(&self, run: Run<'_>, span: &Span) -> Option<usize> {
        covers(run, &self.objective, span)
            .then(|| (span.start.saturating_sub(run.design().warm_up + 1) / SECOND) as usize)
    }

    fn is_bad(&self, span: &Span) -> bool {
        let latency = span.end - span.start;
        match self.objective.metric {
            Metric::Errors if span.ending == Ending::Open => {
                latency > HANG_TIME.max(2 * self.slowest_success)
            }
            Metric::Errors => span.ending.is_failure(),
            _ => latency as f64 >= self.objective.threshold() * 1e6,
        }
    }

    /// Adds the requests that ended in the last second.
    pub(crate) fn record_second(&mut self, run: Run<'_>, requests: &[&Span]) {
        self.seconds.push(Count::default());
        self.fast_failures.push(0);
        for span in requests {
            let Some(second) = self.second_of(run, span) else { continue };
            if self.is_bad(span) {
                self.seconds[second].bad += 1;
            } else if span.ending.is_failure() {
                self.fast_failures[second] += 1;
            } else {
                self.seconds[second].good += 1;
                self.slowest_success = self.slowest_success.max(span.end - span.start);
            }
        }
    }

    /// Whether the bad requests so far are well over what a run of this length allows in all.
    pub(crate) fn is_surely_violated(&self, run_seconds: u64) -> bool {
        let Count { good, bad } = self.seconds.iter().sum();
        let expected = (good + bad) as f64 * run_seconds as f64 / self.seconds.len() as f64;
        bad >= MIN_REQUESTS && bad as f64 > 3.0 * expected * allowed_share(&self.objective)
    }

    /// Returns the counts including the open requests that are already bad, and the first second in which an open
    /// request may still turn out either way.
    pub(crate) fn counts(&self, run: Run<'_>) -> (Vec<Count>, usize) {
        let mut seconds = self.seconds.clone();
        let mut decided = self.seconds.len();
        for span in run.open_spans() {
            match self.second_of(run, &span).filter(|second| *second < seconds.len()) {
                Some(second) if self.is_bad(&span) => seconds[second].bad += 1,
                Some(second) => decided = decided.min(second),
                None => {}
            }
        }
        (seconds, decided)
    }

    /// Judges the seconds that are decided. `returned_at` is the second from which the traffic has taken its usual route.
    pub(crate) fn assess(&self, run: Run<'_>, repaired_at: usize, returned_at: usize) -> Assessment {
        if self.objective.metric == Metric::Lag {
            return self.assess_lag(run, repaired_at.max(returned_at));
        }
        let (mut seconds, decided) = self.counts(run);
        // As in a run's verdict, fast failures violate a latency objective only if they are all that users get.
        for (count, failures) in
            seconds.iter_mut().zip(&self.fast_failures).filter(|(count, _)| count.good == 0)
        {
            count.bad += failures;
        }
        let mut assessment =
            assess(&seconds[..decided], allowed_share(&self.objective), repaired_at, returned_at);
        assessment.violated.resize(seconds.len(), assessment.outcome == Outcome::NotRecovered);
        assessment
    }

    /// Lag is not a sample of requests, so it needs no test against chance.
    fn assess_lag(&self, run: Run<'_>, repaired_at: usize) -> Assessment {
        let end = self.seconds.len();
        let mut violated = vec![false; end];
        for (time, messages) in lags(run, &self.objective) {
            let second = (time.saturating_sub(run.design().warm_up + 1) / SECOND) as usize;
            violated[second] |= messages >= self.objective.threshold();
        }
        let proven_seconds = count_violated(&violated);
        let held_from = violated.iter().rposition(|is_violated| *is_violated).map(|last| last + 1);
        let outcome = match held_from {
            None => Outcome::Held,
            Some(second) if end - second >= RECOVERED_SECONDS => Outcome::Recovered,
            Some(_) => Outcome::NotRecovered,
        };
        let is_settled = end >= held_from.unwrap_or(0).max(repaired_at) + SETTLED_SECONDS;
        Assessment { outcome, violated, proven_seconds, is_settled }
    }
}

pub(super) struct Assessment {
    pub outcome: Outcome,
    /// For each second, whether the objective was violated.
    pub violated: Vec<bool>,
    /// The number of those seconds that does not rest on the assumption that the violation continues.
    pub proven_seconds: u64,
    /// Whether it has held for long enough after the repair and any failback that the run can stop.
    pub is_settled: bool,
}

fn count_violated(seconds: &[bool]) -> u64 {
    seconds.iter().filter(|is_violated| **is_violated).count() as u64
}

/// Appends the violated periods within a range, in order.
fn find_periods(seconds: &[Count], within: Range<usize>, allowed: f64, found: &mut Vec<Range<usize>>) {
    let mut best = None;
    let mut best_evidence = VIOLATION_EVIDENCE;
    for start in within.clone().filter(|start| seconds[*start].bad > 0) {
        for end in start + 1..=within.end {
            let evidence = seconds[start..end].iter().sum::<Count>().evidence_above(allowed);
            if evidence > best_evidence {
                best = Some(start..end);
                best_evidence = evidence;
            }
        }
    }
    if let Some(period) = best {
        find_periods(seconds, within.start..period.start, allowed, found);
        found.push(period.clone());
        find_periods(seconds, period.end..within.end, allowed, found);
    }
}

fn assess(seconds: &[Count], allowed: f64, repaired_at: usize, returned_at: usize) -> Assessment {
    let sum = |range: Range<usize>| seconds.iter().take(range.end).skip(range.start).sum::<Count>();
    let end = seconds.len();
    let mut periods = Vec::new();
    find_periods(seconds, 0..end, allowed, &mut periods);
    let mut violated = vec![false; end];
    for period in &periods {
        // One period can span several outages, so each stretch of good seconds in it is tested on its own.
        let mut start = period.start;
        let share = sum(period.clone()).bad_share().min(0.99);
        let is_good = |count: &Count| count.bad_share() < allowed;
        for stretch in seconds[period.clone()].chunk_by(|one, next| is_good(one) == is_good(next)) {
            let count: Count = stretch.iter().sum();
            let is_gap = count.clearly_meets(allowed)
                || (is_good(&count) && -count.evidence_above(share) >= VIOLATION_EVIDENCE);
            violated[start..start + stretch.len()].fill(!is_gap);
            start += stretch.len();
        }
    }
    let proven_seconds = count_violated(&violated);
    let outcome = match periods.last() {
        None if sum(0..repaired_at.max(SETTLED_SECONDS)).good < MIN_REQUESTS => Outcome::Inconclusive,
        None if end <= repaired_at => Outcome::Inconclusive,
        None => Outcome::Held,
        Some(last) => {
            let improvement = -sum(last.end..end).evidence_above(sum(last.clone()).bad_share().min(0.99));
            if end - last.end >= RECOVERED_SECONDS && improvement >= RECOVERY_EVIDENCE {
                Outcome::Recovered
            } else if sum(repaired_at.midpoint(end)..end).evidence_above(allowed) >= RECOVERY_EVIDENCE {
                violated[last.end..].fill(true);
                Outcome::NotRecovered
            } else {
                Outcome::Inconclusive
            }
        }
    };
    let quiet = periods.last().map_or(0, |last| last.end).max(repaired_at).max(returned_at)..end;
    let is_settled = matches!(outcome, Outcome::Held | Outcome::Recovered)
        && quiet.len() >= SETTLED_SECONDS
        && sum(quiet).clearly_meets(allowed);
    Assessment { outcome, violated, proven_seconds, is_settled }
}
