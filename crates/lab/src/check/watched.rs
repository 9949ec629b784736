//! The [conditions](Condition::is_watched) that a system's own watch checks, because they depend on the state of the nodes.
//!
//! A system's *watch* is its code that checks the invariants after each event. If it finds a violation while such a
//! condition does not hold, it marks that violation as excused.

use netsplit_sim::declare::Condition;
use netsplit_sim::time::Nanos;

use crate::i18n::text::condition_name;
use crate::run::experiment::Experiment;

/// The watched condition that the system's promises assume. Without one, an excuse covers only its own violation.
pub(super) fn condition(experiment: &Experiment) -> Option<Condition> {
    let promises = experiment.instance().promises();
    promises.iter().flat_map(|promise| promise.assuming).copied().find(|condition| condition.is_watched())
}

/// The time of the first violation that the watch has excused.
pub(super) fn first_excused(experiment: &Experiment) -> Option<Nanos> {
    let mut records = experiment.recorder.invariant_violations.iter();
    records.find(|record| record.violation.is_excused).map(|record| record.time)
}

/// Whether the watch has excused a violation of this invariant without naming a condition. The violation's own sentence
/// then gives the reason, and no fault should be blamed.
pub(crate) fn explains_itself(experiment: &Experiment, invariant: &str) -> bool {
    let mut violations = experiment.recorder.invariant_violations.iter().map(|record| &record.violation);
    violations.any(|it| it.invariant == invariant && it.is_excused) && condition(experiment).is_none()
}

/// The time at which the watched condition failed and its display name, if that has happened by `time`.
pub(crate) fn unmet_by(experiment: &Experiment, time: Nanos) -> Option<(Nanos, String)> {
    let since = first_excused(experiment).filter(|since| *since <= time)?;
    Some((since, condition_name(condition(experiment)?)))
}
