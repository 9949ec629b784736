//! Sums up a period of a run in numbers.

use netsplit_protocols::parts::narration::Cost;

use super::outage::{Gaps, longest_gaps};
use super::work::Work;
use super::{Experience, Harm, HarmKind};
use crate::present::narration::reasons::narrator;
use crate::run::marks::Period;
use crate::run::monitors::lost_writes;
use crate::run::recording::latency::{BUCKET_DIGITS, LatencyHistogram};

/// The measurements of one run from some time up to its cursor.
#[derive(Clone, Default)]
pub(crate) struct Figures {
    /// The requests that have ended, and the slow ones that are still waiting.
    pub requests: u64,
    pub succeeded: u64,
    pub failed: u64,
    /// Those that did not fail, but took too long.
    pub slow: u64,
    /// Those of the slow ones that are still waiting.
    pub overdue: u64,
    pub slowest: u64,
    pub total_latency: u64,
    /// The median latency of the successes.
    pub median: Option<u64>,
    pub longest_gaps: Gaps,
    /// `None` if the system reports no progress.
    pub work: Option<Work>,
    /// The violations that concern data. They cover the whole run.
    pub violations: Vec<Harm>,
    /// The stale or inconsistent results that clients have seen.
    pub anomalies: u64,
    /// The system's own figures.
    pub costs: Vec<(Cost, f64)>,
    /// The mean of its first [`Cost::Divergence`].
    pub mean_divergence: f64,
    pub totals: Totals,
}

/// The requests of the whole run, including those before the period.
#[derive(Clone, Copy, Default)]
pub(crate) struct Totals {
    pub succeeded: u64,
    pub failed: u64,
    pub has_written: bool,
}

pub(crate) fn series_id(cost: Cost) -> &'static str {
    use Cost::{Conflicts, Divergence, Increase, Lowest, Output, Peak};
    let (Peak(id) | Lowest(id) | Increase(id) | Output(id) | Divergence(id) | Conflicts(id)) = cost;
    id
}

impl Figures {
    pub(crate) fn new(experience: &Experience, from: u64, slow_after: u64) -> Self {
        let (run, requests) = (&experience.run, experience.requests_since(from));
        let period = Period { from, to: experience.now().max(from) };
        let (mut this, mut latencies) = (Self::default(), LatencyHistogram::new(BUCKET_DIGITS));
        for request in requests.iter().filter(|it| !it.is_waiting || it.is_troubled(slow_after)) {
            this.requests += 1;
            this.failed += u64::from(request.has_failed);
            this.slow += u64::from(!request.has_failed && request.is_troubled(slow_after));
            this.overdue += u64::from(request.is_waiting);
            this.slowest = this.slowest.max(request.latency());
            this.total_latency = this.total_latency.saturating_add(request.latency());
            if request.has_succeeded() {
                this.succeeded += 1;
                latencies.add(request.latency());
            }
        }
        let has_written = experience.requests_since(0).iter().any(|it| it.is_write && it.has_succeeded());
        this.totals = Totals { succeeded: run.tally().ok, failed: run.tally().failed, has_written };
        this.median = latencies.quantile(0.5).map(|ms| (ms * 1e6) as u64);
        this.longest_gaps = longest_gaps(requests, period);
        this.violations =
            experience.violations.iter().map(|result| Harm::of_violation(run, result)).collect();
        // A lost write stays lost even if a later one overwrites its key, which the final state no longer shows.
        let lost = this.lost_writes().max(lost_writes::reported_writes(run, 0).count() as u64);
        this.violations.iter_mut().filter(|it| it.counts_lost_writes()).for_each(|it| it.amount = lost);
        this.anomalies = run.checks().violations().iter().filter(|mark| mark.time >= from).count() as u64;
        let narrator = (!run.recorder.samples.is_empty()).then(|| narrator(run.instance())).flatten();
        for &cost in narrator.map_or(&[][..], |narrator| narrator.costs) {
            this.add_cost(experience, cost, from);
        }
        let output = this.costs.iter().find(|(cost, _)| matches!(cost, Cost::Output(_)));
        this.work = Work::new(&experience.progress, period, output.map(|(_, value)| *value));
        this
    }

    fn add_cost(&mut self, experience: &Experience, cost: Cost, from: u64) {
        let samples = experience.series(series_id(cost));
        let (before, during) = samples.split_at(samples.partition_point(|(time, _)| *time <= from));
        let values = during.iter().map(|(_, value)| *value);
        let is_divergence = |cost: &Cost| matches!(cost, Cost::Divergence(_));
        if is_divergence(&cost) && !self.costs.iter().any(|(earlier, _)| is_divergence(earlier)) {
            self.mean_divergence = values.clone().sum::<f64>() / during.len().max(1) as f64;
        }
        let value = match cost {
            Cost::Peak(_) | Cost::Divergence(_) | Cost::Conflicts(_) => values.reduce(f64::max),
            Cost::Lowest(_) => values.reduce(f64::min),
            // A node forgets its count when it crashes, so only the rises are added up.
            Cost::Increase(_) | Cost::Output(_) => {
                let earlier =
                    [before.last().map_or(0.0, |(_, value)| *value)].into_iter().chain(values.clone());
                Some(values.zip(earlier).map(|(value, earlier)| (value - earlier).max(0.0)).sum())
            }
        };
        self.costs.extend(value.map(|value| (cost, value)));
    }

    /// The number of failed requests, or else of slow ones.
    pub(super) fn count(&self, kind: HarmKind) -> u64 {
        if kind == HarmKind::Failures { self.failed } else { self.slow }
    }

    pub(crate) fn troubled(&self) -> u64 {
        self.failed + self.slow
    }

    pub(crate) fn violation_count(&self, id: &str) -> u64 {
        self.violations.iter().find(|it| it.promise.as_deref() == Some(id)).map_or(0, |it| it.amount)
    }

    pub(crate) fn lost_writes(&self) -> u64 {
        self.violations.iter().filter(|it| it.counts_lost_writes()).map(|it| it.amount).max().unwrap_or(0)
    }
}
