//! The results of a design for each endpoint.

use serde::Serialize;

use crate::run::design::{PartStats, Run};
use crate::run::experiment::Experiment;
use crate::run::recording::latency::{Latency, recent_p99};

/// The calls to one endpoint of a part. For users, these are their requests for it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct EndpointReport {
    pub name: String,
    /// The calls that started in the last second.
    pub calls_per_s: f64,
    /// The 99th percentile of the latency in the last second, including the calls that are still waiting.
    pub p99_ms: Option<f64>,
    /// The fraction of calls that failed in the last second, or `None` if no call ended.
    pub error_share: Option<f64>,
    /// The number of calls since the warm-up.
    pub calls: u64,
    /// How many of those were retries.
    pub retries: u64,
    /// How many of those succeeded.
    pub succeeded: u64,
    /// How many of those failed or timed out.
    pub failed: u64,
    /// The successful calls per second since the warm-up.
    pub goodput_per_s: f64,
    /// The latency of those calls, or `None` if there are none.
    pub ok_latency_ms: Option<Latency>,
}

/// Like [`part_stats`](crate::present::design::part_stats), for each endpoint of the part with this index.
pub fn endpoint_stats(experiment: &Experiment, part: usize) -> Vec<(&str, PartStats)> {
    let Some(run) = experiment.design() else { return Vec::new() };
    let stats_of = |name| {
        let open = run.open_calls(part).filter(|span| run.endpoint_of(span) == Some(name));
        let open_starts: Vec<u64> = open.map(|span| span.start).collect();
        let p99 = recent_p99(
            run.recent_endpoint_latencies(part, name),
            &open_starts,
            experiment.tally(),
            run.now(),
        );
        let mut stats = run.endpoint_stats(part, name);
        stats.p99 = p99.map(|millis| (millis * 1e6).round() as u64);
        (name, stats)
    };
    run.design().endpoints_of(part).into_iter().map(stats_of).collect()
}

pub(super) fn reports(experiment: &Experiment, run: Run<'_>, part: usize) -> Vec<EndpointReport> {
    let seconds = run.now().saturating_sub(run.design().warm_up).max(1) as f64 / 1e9;
    let report = |(name, stats): (&str, PartStats)| EndpointReport {
        name: name.to_owned(),
        calls_per_s: stats.rate,
        p99_ms: stats.p99.map(|p99| p99 as f64 / 1e6),
        error_share: stats.errors,
        calls: stats.totals.calls,
        retries: stats.totals.retries,
        succeeded: stats.totals.succeeded,
        failed: stats.totals.failed,
        goodput_per_s: stats.totals.succeeded as f64 / seconds,
        ok_latency_ms: Latency::of_successes(run.endpoint_latencies(part, name)),
    };
    endpoint_stats(experiment, part).into_iter().map(report).collect()
}
