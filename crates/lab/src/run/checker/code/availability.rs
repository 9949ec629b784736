//! Checks that enough requests succeeded. Without this, a node that does nothing would pass.

use netsplit_protocols::systems::maelstrom::Testbed;
use netsplit_protocols::systems::maelstrom::workload::Workload;
use netsplit_sim::time::SECOND;

use super::Operation;
use super::violation::{Kind, Violation};
use crate::i18n::numbers::{format_count, format_decimal};
use crate::run::experiment::Experiment;

/// The number of unsuccessful requests that a witness shows.
const MAX_EXAMPLES: usize = 3;

/// Whether a request that is still open when the run ends at `end` counts as unanswered.
pub(crate) fn is_overdue(operation: &Operation, end: u64) -> bool {
    end.saturating_sub(operation.start.time) >= SECOND
}

/// Finds a server that is still starting when the run ends before the timeout for `init`. Returns it with the
/// [`Violation::case`] that describes it.
pub(crate) fn unready_server(experiment: &Experiment) -> Option<(u32, &'static str)> {
    let invariants = &experiment.recorder.invariant_violations;
    let is_reported = invariants.iter().any(|record| record.violation.invariant == Kind::NoInit.id());
    if is_reported || experiment.now() < experiment.duration().max(SECOND) {
        return None;
    }
    let testbed = Testbed::of(experiment.simulation.as_ref())?;
    let server =
        testbed.members().iter().zip(&experiment.simulation.core().nodes).position(|(member, node)| {
            let has_restarted = node.incarnation > 0;
            node.up && !has_restarted && member.server().is_some_and(|server| !server.is_ready())
        })?;
    let case = if testbed.directory().workload == Workload::Broadcast { "topology" } else { "sentence" };
    Some((server as u32, case))
}

/// Reports a server that never finished starting. The first request that waited for it is the witness.
pub(super) fn check_started(experiment: &Experiment, operations: &[Operation]) -> Option<Violation> {
    let (server, case) = unready_server(experiment)?;
    let request = operations.iter().position(|operation| operation.server == server)?;
    Some(Violation::new(Kind::NoInit, request, &[]).case(case))
}

/// Checks a run that ended at `end`. `required` is the share of requests that must succeed.
pub(super) fn check(workload: Workload, operations: &[Operation], required: f64, end: u64) -> Vec<Violation> {
    let is_decided = |index: &usize| operations[*index].end.is_some() || is_overdue(&operations[*index], end);
    let (answered, unanswered): (Vec<usize>, Vec<usize>) =
        (0..operations.len()).filter(is_decided).partition(|index| operations[*index].reply().is_some());
    let violation = |kind, examples: &[usize]| Violation {
        count: examples.len() as u64,
        ..Violation::new(kind, examples[0], &examples[..examples.len().min(MAX_EXAMPLES)])
    };

    let mut violations = Vec::new();
    for message_type in workload.request_types() {
        let has_type = |index: &usize| operations[*index].request.message_type(workload) == *message_type;
        let examples: Vec<usize> = unanswered.iter().copied().filter(has_type).collect();
        if !examples.is_empty() && !answered.iter().any(has_type) {
            violations.push(violation(Kind::NoSuccess, &examples));
        }
    }
    let total = answered.len() + unanswered.len();
    if !unanswered.is_empty() && (answered.len() as f64 / total as f64) < required {
        violations.push(
            violation(Kind::LowAvailability, &unanswered)
                .with("answered", format_count(answered.len() as u64))
                .with("total", format_count(total as u64))
                .with("required", format_decimal(100.0 * required, decimals(100.0 * required))),
        );
    }
    violations
}

/// The number of decimals that a percentage needs.
fn decimals(percent: f64) -> u32 {
    let thousandths = (percent * 1000.0).round() as u64;
    [1000, 100, 10].into_iter().filter(|unit| !thousandths.is_multiple_of(*unit)).count() as u32
}
