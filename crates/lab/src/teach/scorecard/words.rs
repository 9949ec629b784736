//! Puts the [`Measures`] of a run into the few words that fit into a cell.

use netsplit_protocols::registry::{Algorithm, Invariant};
use netsplit_sim::time::Nanos;

use super::measures::{Measures, Share};
use crate::check::consistency::LINEARIZABLE;
use crate::i18n::labels;
use crate::i18n::text::{invariant_label, translate};
use crate::present::export::document::Tone;
use crate::present::harm::{Harm, HarmKind, Operations};
use crate::present::narration::statement::format_digits;
use crate::run::monitors::lost_writes::{LOST_WRITES_SERIES, NO_WRITE_DROPPED};

/// The leaders are only sampled, so a shorter time with two of them is too inexact to show.
const MIN_SPLIT_BRAIN: Nanos = 200 * netsplit_sim::time::MILLISECOND;

/// A harm or a figure, as a message and its number.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Phrase {
    /// The message's id, without `scorecard-`.
    pub id: &'static str,
    args: Vec<(&'static str, String)>,
}

impl Phrase {
    fn plain(id: &'static str) -> Self {
        Self { id, args: Vec::new() }
    }

    fn count(id: &'static str, count: u64) -> Self {
        Self { id, args: vec![("count", count.to_string())] }
    }

    fn time(id: &'static str, nanos: u64) -> Self {
        Self::plain(id).with("time", &format_digits(nanos, 2).replace(' ', "\u{a0}"))
    }

    fn share(id: &'static str, share: &Share) -> Self {
        Self::count(id, share.percent).with("node", &share.node)
    }

    fn with(mut self, name: &'static str, value: &str) -> Self {
        self.args.push((name, value.to_owned()));
        self
    }

    pub(super) fn text(&self) -> String {
        translate(&format!("scorecard-{}", self.id), &self.args)
    }

    /// The id of the figure's number that follows this harm.
    pub(super) fn number(&self) -> &'static str {
        match self.id {
            "lost" => LOST_WRITES_SERIES,
            "stale" => "stale_reads",
            "slow" => "p99",
            "latency" => "p50",
            _ => "failed",
        }
    }
}

/// One run of a cell.
pub(super) struct Wording<'a> {
    pub run: &'a Measures,
    pub algorithm: &'static Algorithm,
}

impl Wording<'_> {
    pub(super) fn tone(&self) -> Tone {
        match self.run.worst() {
            Some(harm) if harm.is_about_data() => Tone::Bad,
            Some(_) => Tone::Warning,
            None if self.run.is_healthy => Tone::Neutral,
            None => Tone::Good,
        }
    }

    pub(super) fn headline(&self) -> Phrase {
        match (self.run.worst(), self.run.median) {
            (Some(harm), _) => self.harm(harm),
            (None, Some(median)) if self.run.is_healthy => Phrase::time("latency", median),
            (None, None) if self.run.is_healthy => Phrase::plain("works"),
            // Clients see that the replicas have drifted apart, as they do to a lesser degree without any fault.
            (None, _) if self.run.convergence.is_some() && !self.run.is_linearizable => {
                Phrase::plain("available")
            }
            (None, _) => Phrase::plain("no-effect"),
        }
    }

    fn harm(&self, harm: &Harm) -> Phrase {
        let run = self.run;
        let promise = harm.promise.as_deref().unwrap_or_default();
        let is_same =
            |it: &Invariant| it.is_whole_promise && it.promise == promise && it.id == NO_WRITE_DROPPED;
        let drops_writes = promise == NO_WRITE_DROPPED || self.algorithm.invariants.iter().any(is_same);
        match (harm.kind, harm.operations) {
            _ if harm.counts_lost_writes() || drops_writes => Phrase::count("lost", harm.amount),
            _ if promise == LINEARIZABLE && run.stale_reads == harm.amount => {
                Phrase::count("stale", harm.amount)
            }
            _ if promise == LINEARIZABLE => Phrase::count("wrong", harm.amount),
            (HarmKind::WrongData, _) if run.split_brain >= MIN_SPLIT_BRAIN => {
                Phrase::time("two-leaders", run.split_brain)
            }
            (HarmKind::WrongData | HarmKind::LostData, _) => {
                let phrase = |id| {
                    move |rule: String| {
                        Phrase::count(id, harm.amount).with("rule", rule.trim_end_matches('.'))
                    }
                };
                let outcome = labels::promise_outcome(self.algorithm, promise, false).map(phrase("rule"));
                let named = outcome.or_else(|| invariant_label(promise).map(phrase("violated")));
                named.unwrap_or_else(|| Phrase::count("violations", harm.amount))
            }
            (HarmKind::Outage, Operations::Work) => Phrase::time("stalled", harm.amount),
            (HarmKind::Failures, Operations::Work) => Phrase::time("degraded", harm.amount),
            (HarmKind::Slowness, Operations::Work) => Phrase::time("late", harm.amount),
            (HarmKind::Outage, _) if !harm.clients.is_empty() => {
                Phrase::time("clients-down", harm.amount).with("count", &harm.clients.len().to_string())
            }
            (HarmKind::Outage, Operations::Writes) => Phrase::time("no-writes", harm.amount),
            (HarmKind::Outage, Operations::Reads) => Phrase::time("no-reads", harm.amount),
            (HarmKind::Outage, Operations::All) => Phrase::time("down", harm.amount),
            (HarmKind::Failures, _) => Phrase::count("failures", harm.amount),
            (HarmKind::Slowness, _) => Phrase::count("slow", harm.amount),
        }
    }

    /// The run's other harms and figures, the most telling first. The first is the cell's second line.
    pub(super) fn details(&self) -> Vec<String> {
        let run = self.run;
        let worst = self.run.worst();
        let headline = self.headline();
        let is = |kind| worst.is_some_and(|harm| harm.kind == kind);
        let mut harms = Vec::from_iter(run.harms.iter().map(|harm| self.harm(harm)));
        harms.retain(|phrase| {
            phrase.id != headline.id && !["violations", "violated", "rule"].contains(&phrase.id)
        });
        harms.dedup_by_key(|phrase| phrase.id);
        let is_serious = worst.is_some_and(Harm::is_about_data) || self.run.is_healthy;
        let (first_harms, last_harms) = if is_serious { (harms, Vec::new()) } else { (Vec::new(), harms) };
        let figures = [
            run.write_outage.map(|time| Phrase::time("no-writes", time)),
            run.others_outage.map(|time| {
                if time > 0 { Phrase::time("others-wait", time) } else { Phrase::plain("others-unaffected") }
            }),
            worst
                .filter(|harm| harm.is_ongoing && is(HarmKind::Outage))
                .map(|_| Phrase::plain("never-recovers")),
            (is(HarmKind::Outage) && run.outlasts_faults && run.others_outage.is_none())
                .then(|| Phrase::plain("until-healed")),
            run.new_leader
                .as_ref()
                .filter(|_| !self.run.is_healthy)
                .map(|node| Phrase::plain("new-leader").with("node", node)),
            run.moved_keys.map(|percent| Phrase::count("moved", percent)),
            run.faulty.as_ref().map(|share| Phrase::share("share", share)),
            run.busiest
                .as_ref()
                .filter(|it| it.is_uneven && run.faulty.as_ref() != Some(it))
                .map(|share| Phrase::share("share", share)),
            (run.conflicts > 0).then(|| Phrase::count("conflicts", run.conflicts)),
            run.convergence.filter(|_| !run.is_linearizable).map(|time| Phrase::time("converged", time)),
            run.p99
                .filter(|_| worst.is_some() || (run.busiest.is_some() && !run.is_healthy))
                .map(|time| Phrase::time("p99", time)),
        ];
        let has_bad_result = run
            .harms
            .iter()
            .any(|it| it.kind == HarmKind::LostData || it.promise.as_deref() == Some(LINEARIZABLE));
        let data = (is(HarmKind::WrongData) && run.is_linearizable && !has_bad_result)
            .then(|| Phrase::plain("data-safe"));
        let anyway = run.fails_anyway.then(|| Phrase::plain("fails-anyway"));
        let phrases = anyway
            .into_iter()
            .chain(data)
            .chain(first_harms)
            .chain(figures.into_iter().flatten())
            .chain(last_harms);
        phrases.map(|phrase| phrase.text()).collect()
    }

    /// The figures that only the selected cell has room for.
    pub(super) fn fine_print(&self) -> Vec<String> {
        let run = self.run;
        let headline = self.headline();
        let phrases = [
            (headline.id == "slow").then(|| Phrase::time("slow-after", run.slow_after)),
            (run.leaderless > 0).then(|| Phrase::time("leaderless", run.leaderless)),
            (run.split_brain >= MIN_SPLIT_BRAIN
                && run.harms.iter().all(|it| self.harm(it).id != "two-leaders"))
            .then(|| Phrase::time("two-claims", run.split_brain)),
        ];
        phrases.into_iter().flatten().map(|phrase| phrase.text()).collect()
    }
}
