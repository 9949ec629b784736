//! The properties that a search can attack, and the kinds of fault that are within their assumptions.

use netsplit_protocols::registry;
use netsplit_scenario::Scenario;
use netsplit_scenario::design::Objective;
use netsplit_sim::declare::{Aspect, Condition, Promise};
use netsplit_sim::fault::FaultType;

use super::{Query, SearchError, fairness, twins};
use crate::batch::sweep::{check_name, check_title};
use crate::catalog::declarations::capabilities_of;
use crate::catalog::no_op_faults::no_op_reason;
use crate::catalog::twins::assumption;
use crate::check::objectives;
use crate::check::terms::{self, Terms};
use crate::i18n::{labels, text};
use crate::run::design::{algorithm_at, graded_members};
use crate::run::experiment::{Experiment, Options};

/// Whether `id` is the promise that replicas converge. They always might later, so no finite run violates it.
pub(super) fn is_eventual(id: &str) -> bool {
    id.rsplit('.').next() == Some("eventual")
}

/// The system's promises with their ids, followed in a design by those of its parts.
fn declared_promises(experiment: &Experiment) -> Vec<(String, Promise)> {
    let own = experiment.instance().promises().into_iter();
    let mut promises: Vec<_> = own.map(|promise| (promise.id.to_owned(), promise)).collect();
    for name in graded_members(experiment) {
        let of_part = experiment.part(name).map(|part| part.instance().promises()).unwrap_or_default();
        promises.extend(of_part.into_iter().map(|promise| (format!("{name}.{}", promise.id), promise)));
    }
    promises
}

/// A property that a search can attack: a promise, an objective, a consistency model or an invariant.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct Goal {
    /// The value for [`Query::promise`].
    pub id: String,
    /// The property's name, such as "Linearizability".
    pub title: String,
    /// Whether the property has a name of its own. If not, `title` only spells out its id.
    #[serde(skip)]
    pub has_name: bool,
    /// The system's own description of the promise. Empty for an objective, or if it is not `declared`.
    pub statement: String,
    /// Whether the system promises the property with these settings.
    pub promised: bool,
    /// Whether the system lists the property among its promises, even if only to say that it does not hold.
    pub declared: bool,
    /// The display names of the assumptions.
    pub assuming: Vec<String>,
    /// The kinds of fault that are within the assumptions. A search uses these by default.
    pub faults: Vec<String>,
}

/// Lists what a search can attack in a scenario, starting with the declared promises. Simulates nothing.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn goals(scenario: &Scenario) -> Result<Vec<Goal>, SearchError> {
    let experiment = Experiment::open_with(scenario, Options::LIGHTWEIGHT)?;
    let promises = declared_promises(&experiment);
    let kinds = fault_kinds(scenario);
    let byzantine_assumption = experiment.capabilities.allows_twins.then(|| assumption(scenario));
    let to_goal = |id: &str| {
        let terms = Terms::of(&experiment, id);
        let declared = promises.iter().find(|(declared_id, _)| declared_id == id);
        Goal {
            id: id.to_owned(),
            title: check_title(&experiment, id),
            has_name: check_name(&experiment, id).is_some(),
            statement: declared
                .map(|(id, promise)| labels::promise(algorithm_at(&experiment, id), promise))
                .unwrap_or_default(),
            promised: terms.promised,
            declared: declared.is_some() || Objective::is_id(id),
            assuming: terms
                .conditions
                .iter()
                .copied()
                .map(text::condition_name)
                .chain(byzantine_assumption.clone().filter(|_| terms.promised))
                .collect(),
            faults: kinds
                .iter()
                .filter(|kind| is_default(scenario, &terms, kind))
                .map(ToString::to_string)
                .collect(),
        }
    };
    let ids = terms::checkable_ids(&experiment);
    Ok(ids.iter().filter(|id| !is_eventual(id)).map(|id| to_goal(id)).collect())
}

/// The kinds of fault that a search can inject with some effect on this scenario.
pub fn fault_kinds(scenario: &Scenario) -> Vec<&'static str> {
    // A crash includes its restart, so `restart` is not a fault of its own here.
    let is_useful =
        |kind: &FaultType| *kind != FaultType::Restart && no_op_reason(scenario, kind.id()).is_none();
    FaultType::universal()
        .filter(is_useful)
        .map(FaultType::id)
        .chain(twins::kinds(scenario).iter().copied())
        .collect()
}

/// Whether a search uses this kind of fault unless the user chooses the kinds.
fn is_default(scenario: &Scenario, terms: &Terms, kind: &str) -> bool {
    let fault_type = FaultType::from_id(kind);
    let is_expected = || fault_type.is_some_and(|it| fairness::expects_fault(scenario, it));
    if capabilities_of(scenario).lacks_assumptions && !is_expected() {
        return false;
    }
    if twins::is_excessive(scenario, kind) {
        return false;
    }
    // Wiping disks is a trivial way to violate what is not promised, and it would hide the instructive ways.
    let wipes_disks = fault_type == Some(FaultType::DiskLost);
    let is_trivial = wipes_disks && !terms.promised;
    // Liveness means that the system recovers after a fault has healed, so temporary faults are fair.
    let tests_recovery = terms.aspect == Some(Aspect::Liveness) && !wipes_disks;
    !is_trivial && (tests_recovery || !terms.conditions.iter().any(|condition| breaks(kind, *condition)))
}

/// Whether every fault of this kind can break the condition. [`Attack`] avoids the particular crashes that do.
pub(super) fn breaks(kind: &str, condition: Condition) -> bool {
    let allows_some_crashes = condition == Condition::NoRestart || condition.survives_process_kill();
    FaultType::from_id(kind)
        .is_some_and(|it| condition.is_broken_by(it) && !(it == FaultType::Crash && allows_some_crashes))
}

/// The faults that a search uses against one property.
pub(super) struct Attack {
    pub id: String,
    pub conditions: Vec<Condition>,
    /// Empty if every kind of fault would break an assumption. The search then only varies the seed.
    pub kinds: Vec<FaultType>,
    /// The allowed kinds among [`twins::KINDS`].
    pub twin_kinds: Vec<&'static str>,
    /// The kinds that break an assumption, and whose violations count anyway because the user asked for them.
    pub outside_kinds: Vec<&'static str>,
    /// Whether a crash may cut the power, and not only kill the process.
    pub cuts_power: bool,
    /// Whether a crashed node may restart.
    pub restarts: bool,
    /// Whether the property is liveness, so that a run goes on until the system has had time to recover.
    pub tests_recovery: bool,
    /// Whether the property is an objective, which is about a share of the whole run's requests.
    pub is_objective: bool,
}

impl Attack {
    fn new(scenario: &Scenario, id: &str, terms: Terms, available: &[&'static str], query: &Query) -> Self {
        let is_allowed = |kind: &str| query.faults.is_some() || is_default(scenario, &terms, kind);
        let kinds =
            FaultType::universal().filter(|kind| available.contains(&kind.id()) && is_allowed(kind.id()));
        let goes_outside = query.outside_assumptions
            && query.faults.is_some()
            && terms.promised
            && (query.promise.is_some() || terms.aspect != Some(Aspect::Liveness));
        let is_outside = |kind: &&str| {
            goes_outside
                && (twins::is_excessive(scenario, kind)
                    || terms.conditions.iter().any(|condition| breaks(kind, *condition)))
        };
        // A user who has made too many servers Byzantine wants to see what they can do.
        let own_excess = twins::own_excess(scenario).filter(|_| terms.promised);
        Self {
            id: id.to_owned(),
            kinds: kinds.collect(),
            outside_kinds: available.iter().copied().filter(is_outside).chain(own_excess).collect(),
            twin_kinds: twins::KINDS
                .into_iter()
                .filter(|kind| available.contains(kind) && is_allowed(kind))
                .collect(),
            cuts_power: !terms.conditions.iter().any(|condition| condition.survives_process_kill()),
            restarts: !terms.conditions.contains(&Condition::NoRestart),
            tests_recovery: terms.aspect == Some(Aspect::Liveness)
                && terms.promised
                && !capabilities_of(scenario).has_final_phase,
            is_objective: Objective::is_id(id),
            conditions: terms.conditions,
        }
    }
}

/// The attacks that a query asks for. `scenario` still has the faults that the query drops. The result is never empty.
pub(super) fn attacks(
    experiment: &Experiment,
    scenario: &Scenario,
    query: &Query,
) -> Result<Vec<Attack>, SearchError> {
    let available = requested_kinds(experiment.document(), query)?;
    let attack = |id: &str, terms: Terms| Attack::new(scenario, id, terms, &available, query);
    if let Some(id) = &query.promise {
        check_known(experiment, id)?;
        return Ok(vec![attack(id, Terms::of(experiment, id))]);
    }
    let promises = declared_promises(experiment);
    let promised = promises.iter().filter(|(id, promise)| promise.promised && !is_eventual(id));
    let objectives = terms::objective_ids(experiment);
    let ids = promised.map(|(id, _)| id).chain(&objectives);
    let mut attacks: Vec<Attack> = ids.map(|id| attack(id, Terms::of(experiment, id))).collect();
    // The invariants that belong to no promise have no common id.
    attacks.push(attack("", Terms::of(experiment, "")));
    Ok(attacks)
}

/// The kinds of fault that the query allows and that can have an effect.
fn requested_kinds(scenario: &Scenario, query: &Query) -> Result<Vec<&'static str>, SearchError> {
    let mut kinds = fault_kinds(scenario);
    let Some(requested) = &query.faults else { return Ok(kinds) };
    let accepted = ("accepted", kinds.join(", "));
    if let Some(unknown) = requested
        .iter()
        .find(|kind| !kinds.contains(&kind.as_str()) && FaultType::universal().all(|it| it.id() != *kind))
    {
        return Err(SearchError::new("problem-search-fault", &[("name", unknown.clone()), accepted]));
    }
    kinds.retain(|kind| requested.iter().any(|requested| requested == kind));
    if kinds.is_empty() {
        return Err(SearchError::new("problem-search-no-faults", &[accepted]));
    }
    Ok(kinds)
}

/// Checks that `id` names something that is checked in this run.
pub(crate) fn check_known(experiment: &Experiment, id: &str) -> Result<(), SearchError> {
    let mut ids = terms::checkable_ids(experiment);
    // Systems do not declare the invariants that belong to no promise, but each of them has a display name.
    let mut all_declared = registry::records().flat_map(|algorithm| algorithm.invariants);
    let is_free_invariant = !id.contains('-')
        && text::has_message(&format!("invariant-{}", id.replace('_', "-")))
        && all_declared.all(|declared| declared.id != id && declared.promise != id);
    if is_free_invariant || objectives::parse(experiment, id).is_some() || ids.iter().any(|known| known == id)
    {
        return Ok(());
    }
    ids.retain(|id| !is_eventual(id));
    Err(SearchError::new("problem-search-promise", &[("name", id.to_owned()), ("accepted", ids.join(", "))]))
}
