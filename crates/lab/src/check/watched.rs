//! The assumption that a system's own watch checks, because it depends on the state of the nodes.

use netsplit_protocols::registry::fault_model;

use crate::i18n::labels;
use crate::run::experiment::Experiment;

/// The time (ns) of the first violation that the watch has excused. If the system has no such assumption, an excuse
/// covers only its own violation.
pub(super) fn unmet_since(experiment: &Experiment) -> Option<u64> {
    fault_model(experiment.instance().algorithm()).watched_assumption?;
    let mut records = experiment.recorder.invariant_violations.iter();
    records.find(|record| record.violation.is_excused()).map(|record| record.time)
}

/// Whether the watch has excused a violation of this invariant without naming an assumption. The violation's own sentence
/// then gives the reason, and no fault should be blamed.
pub(crate) fn explains_itself(experiment: &Experiment, invariant: &str) -> bool {
    let mut violations = experiment.recorder.invariant_violations.iter().map(|record| &record.violation);
    unmet_since(experiment).is_none() && violations.any(|it| it.invariant == invariant && it.is_excused())
}

/// The assumption's display name, if the system has one.
pub(crate) fn assumption(experiment: &Experiment) -> Option<String> {
    labels::watched_assumption(experiment.instance().algorithm())
}

/// That time and that name, if the watch has excused a violation by `time`.
pub(crate) fn unmet_by(experiment: &Experiment, time: u64) -> Option<(u64, String)> {
    unmet_since(experiment).filter(|since| *since <= time).zip(assumption(experiment))
}
