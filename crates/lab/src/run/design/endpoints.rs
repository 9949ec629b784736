//! Samples the users' requests to each endpoint, for the charts.

use super::{Category, Run};
use crate::run::experiment::Experiment;
use crate::run::recording::latency::recent_p99;

/// The requests to one endpoint in the last second.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EndpointSample {
    pub goodput: f64,
    /// The share of the requests that failed, if any ended.
    pub error_percent: Option<f64>,
    /// It includes the requests that failed or are still waiting.
    pub p99_ms: Option<f64>,
}

/// Lists the endpoints that users ask for, unless there is only one.
pub(crate) fn compared_endpoints(run: Run<'_>) -> Vec<&str> {
    let names = run.requested_endpoints();
    if names.len() > 1 { names } else { Vec::new() }
}

/// Samples each of the [`compared_endpoints`] at the cursor.
pub(crate) fn sample_endpoints(experiment: &Experiment) -> Vec<EndpointSample> {
    let Some(run) = experiment.design() else { return Vec::new() };
    let parts = &run.design().parts;
    let users = || (0..parts.len()).filter(|part| parts[*part].category == Category::Users);
    let sample = |name: &str| {
        let latencies = |part| run.recent_endpoint_latencies(part, name);
        let (mut goodput, mut failed, mut ended) = (0.0, 0.0, 0.0);
        for part in users() {
            let (stats, count) = (run.endpoint_stats(part, name), latencies(part).count() as f64);
            goodput += stats.goodput;
            failed += stats.errors.unwrap_or(0.0) * count;
            ended += count;
        }
        let open =
            users().flat_map(|part| run.open_calls(part)).filter(|span| run.endpoint_of(span) == Some(name));
        let open_starts: Vec<u64> = open.map(|span| span.start).collect();
        EndpointSample {
            goodput,
            error_percent: (ended > 0.0).then(|| 100.0 * failed / ended),
            p99_ms: recent_p99(users().flat_map(latencies), &open_starts, experiment.tally(), run.now()),
        }
    };
    compared_endpoints(run).into_iter().map(sample).collect()
}
