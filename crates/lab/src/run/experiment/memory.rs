//! Estimates an experiment's memory use and keeps it within a budget.
//!
//! Forks of an experiment share data. Functions that take `others` leave out what is shared with those forks.

use crate::run::design::Standalone;
use crate::run::experiment::Experiment;

/// The approximate size of everything kept about the run: snapshots, trace, samples, event log and
/// history.
pub fn memory_bytes(experiment: &Experiment) -> usize {
    let parts = experiment.instances.iter().filter_map(|instance| instance.standalone.as_ref());
    let parts: usize = parts.map(Standalone::memory_bytes).sum();
    experiment.time_travel.snapshots.bytes() + recording_bytes(experiment, [].into_iter()) + parts
}

/// The part of [`memory_bytes`] that is not shared with any of `others`.
pub(crate) fn unshared_memory_bytes<'a>(
    experiment: &'a Experiment,
    others: impl Iterator<Item = &'a Experiment> + Clone,
) -> usize {
    let other_snapshots = others.clone().map(|other| &other.time_travel.snapshots);
    experiment.time_travel.snapshots.unshared_bytes(other_snapshots) + recording_bytes(experiment, others)
}

/// Sets the limit for [`memory_bytes`], and drops snapshots to meet it.
pub(crate) fn set_memory_budget(experiment: &mut Experiment, bytes: usize) {
    experiment.time_travel.budget = bytes;
    rebalance_memory(experiment);
}

/// Shrinks the snapshots' share of the budget as the recording grows.
pub(super) fn rebalance_memory(experiment: &mut Experiment) {
    experiment.time_travel.rebalance(recording_bytes(experiment, [].into_iter()));
}

/// The size of everything except the snapshots, without the parts of the event log that are shared with
/// `others`.
fn recording_bytes<'a>(
    experiment: &'a Experiment,
    others: impl Iterator<Item = &'a Experiment> + Clone,
) -> usize {
    experiment.recorder.bytes(others.clone().map(|other| &other.recorder))
        + experiment.time_travel.step_log.unshared_bytes(others.map(|other| &other.time_travel.step_log))
        + size_of_val(experiment.instance().history().records())
        + experiment.simulation.core().trace.max_bytes()
}
