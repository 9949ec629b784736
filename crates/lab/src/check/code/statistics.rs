//! Counts the requests and messages of a run, and measures its latencies.

use netsplit_protocols::systems::maelstrom::{Service, Testbed};

use super::{CodeResults, OperationCounts, Quantiles};
use crate::run::checker::code::{CodeChecker, Operation, Pace, checked, is_overdue, set};
use crate::run::experiment::Experiment;

impl Quantiles {
    fn of(mut durations: Vec<u64>) -> Option<Self> {
        durations.sort_unstable();
        let max = *durations.last()?;
        let at = |percent: usize| durations[durations.len() * percent / 100];
        Some(Self { min: at(0), median: at(50), p95: at(95), p99: at(99), max })
    }
}

impl OperationCounts {
    fn add(&mut self, operation: &Operation, experiment: &Experiment) {
        self.invoked += 1;
        if operation.end.is_none() || !operation.last_moment().is_reached(experiment) {
            if experiment.finished() && is_overdue(operation, experiment.now()) {
                self.unknown += 1;
            } else {
                self.open += 1;
            }
        } else if operation.reply().is_some() {
            self.ok += 1;
        } else if operation.has_failed() {
            self.failed += 1;
        } else {
            self.unknown += 1;
        }
    }
}

/// The operations that have started by the cursor.
fn started<'a>(experiment: &Experiment, checker: &'a CodeChecker) -> &'a [Operation] {
    &checker.operations
        [..checker.operations.partition_point(|operation| operation.start.is_reached(experiment))]
}

pub(super) fn count(experiment: &Experiment, checker: &CodeChecker) -> OperationCounts {
    let mut counts = OperationCounts::default();
    started(experiment, checker).iter().for_each(|operation| counts.add(operation, experiment));
    counts
}

/// The results without the verdict.
pub(super) fn measure(experiment: &Experiment, checker: &CodeChecker) -> Option<CodeResults> {
    let testbed = Testbed::of(experiment.simulation.as_ref())?;
    let operations = started(experiment, checker);
    let mut by_type = std::collections::BTreeMap::<&str, OperationCounts>::new();
    let mut latencies = Vec::new();
    for operation in operations {
        by_type
            .entry(operation.request.message_type(checker.workload))
            .or_default()
            .add(operation, experiment);
        if operation.reply().is_some() && operation.last_moment().is_reached(experiment) {
            latencies.push(operation.last_moment().time - operation.start.time);
        }
    }
    let counts = count(experiment, checker);
    let commits = by_type.get("commit_offsets").map_or(0, |commits| commits.invoked);
    let counted_operations = counts.invoked - commits;
    let ratio = |part: u64, whole: u64| (whole > 0).then(|| part as f64 / whole as f64);
    let server_messages = testbed.journal().server_messages();
    let services = testbed.members().iter().filter_map(|member| member.service());
    Some(CodeResults {
        workload: checker.workload.name(),
        finished: experiment.finished(),
        operations: counts,
        operations_by_type: by_type,
        availability: ratio(counts.ok, counts.ok + counts.failed + counts.unknown),
        server_messages,
        counted_operations,
        messages_per_operation: ratio(server_messages, counted_operations),
        service_requests: Service::ALL_NAMES.into_iter().zip(services.map(Service::request_count)).collect(),
        latency: Quantiles::of(latencies),
        stable_latency: Quantiles::of(set::stable_latencies(operations, experiment.events())),
        ..CodeResults::default()
    })
}

/// The metrics that reports, comparisons and sweeps add for the user's code.
pub(crate) fn metrics(experiment: &Experiment) -> Vec<(&'static str, f64)> {
    let results =
        checked(experiment, Pace::Live).and_then(|checker| measure(experiment, &checker)).unwrap_or_default();
    let metrics = [
        ("messages_per_operation", results.messages_per_operation),
        ("stable_latency_median_ms", results.stable_latency.map(|latency| latency.median as f64 / 1e6)),
        ("stable_latency_max_ms", results.stable_latency.map(|latency| latency.max as f64 / 1e6)),
    ];
    metrics.into_iter().filter_map(|(id, value)| Some((id, value?))).collect()
}
