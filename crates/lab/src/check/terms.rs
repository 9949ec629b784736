//! Says, without running anything, which properties are checked in a run and under which terms they are promised.

use netsplit_protocols::operations::Object;
use netsplit_scenario::design::Objective;
use netsplit_sim::declare::{Aspect, Condition};
use netsplit_sim::history::Function;

use crate::check::invariants::promised_and_conditions;
use crate::check::models::MODEL_IDS;
use crate::check::promises::promise_implying;
use crate::run::checker::objects::weaker_isolation_results;
use crate::run::design::{graded_members, part_of_check};
use crate::run::experiment::Experiment;

/// Whether a system promises a property with its current settings, and what it assumes.
pub(crate) struct Terms {
    pub promised: bool,
    pub conditions: Vec<Condition>,
    /// `None` for an invariant or an objective.
    pub aspect: Option<Aspect>,
}

impl Terms {
    /// The terms of a promise, objective or consistency model. Any other id is taken for an invariant.
    pub(crate) fn of(experiment: &Experiment, id: &str) -> Self {
        if Objective::is_id(id) {
            return Self { promised: true, conditions: Vec::new(), aspect: None };
        }
        if let Some((part, own_id)) = part_of_check(experiment, id, 0) {
            return Self::of(&part, own_id);
        }
        let promises = experiment.instance().promises();
        let is_isolation_level = isolation_level_ids(experiment).iter().any(|level| level == id);
        let declared_id = if is_isolation_level { Object::LISTS.promise } else { id };
        let declared = || promises.iter().find(|promise| promise.id == declared_id);
        match promise_implying(&promises, id).or_else(declared) {
            Some(promise) => Self {
                promised: promise.promised,
                conditions: promise.assuming.to_vec(),
                aspect: Some(promise.aspect),
            },
            None if MODEL_IDS.contains(&id) => {
                Self { promised: false, conditions: Vec::new(), aspect: Some(Aspect::Consistency) }
            }
            None => {
                let (promised, conditions) = promised_and_conditions(experiment, id);
                Self { promised, conditions, aspect: None }
            }
        }
    }
}

/// The distinct ids of the declared promises, the other models that apply to the system's operations, and the
/// declared invariants. A design's objectives come first, and the ids of its parts last.
pub(crate) fn checkable_ids(experiment: &Experiment) -> Vec<String> {
    let algorithm = experiment.instance().algorithm();
    let has_registers = algorithm.operations.iter().any(|object| object.offers(Function::Write));
    let promises = experiment.instance().promises();
    let declared = promises.iter().map(|promise| promise.id);
    let models: &[&str] = if has_registers { &MODEL_IDS } else { &[] };
    // An invariant that is a whole promise is listed as that promise.
    let invariants = algorithm.invariants.iter().filter(|invariant| !invariant.is_whole_promise);
    let mut ids = objective_ids(experiment);
    for id in declared.chain(models.iter().copied()).chain(invariants.map(|invariant| invariant.id)) {
        if !ids.iter().any(|listed| listed == id) {
            ids.push(id.to_owned());
        }
    }
    ids.extend(isolation_level_ids(experiment));
    for name in graded_members(experiment) {
        let own_ids = experiment.part(name).map(|part| checkable_ids(&part)).unwrap_or_default();
        ids.extend(own_ids.iter().map(|id| format!("{name}.{id}")));
    }
    ids
}

pub(crate) fn objective_ids(experiment: &Experiment) -> Vec<String> {
    experiment.document().all_objectives().iter().map(Objective::to_string).collect()
}

/// The ids of the isolation levels that follow from the system's promise about transactions.
fn isolation_level_ids(experiment: &Experiment) -> Vec<String> {
    let has_transactions =
        experiment.instance().promises().iter().any(|promise| promise.id == Object::LISTS.promise);
    let levels = if has_transactions { weaker_isolation_results(experiment) } else { Vec::new() };
    levels.into_iter().map(|level| level.model.replace('-', "_")).collect()
}
