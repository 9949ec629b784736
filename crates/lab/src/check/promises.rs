//! Produces one graded [`CheckResult`] for each consistency model, declared promise and violated invariant.
//!
//! A result takes two steps. A checker first collects evidence: how many violations there are, and which
//! operations show them. Grading then compares the evidence with what the system promises and assumes.
//!
//! Results are computed on demand, for the run up to the cursor. Some checks are exponential in the worst
//! case, so each has a budget of search steps and is [`Grade::Undecided`] if the budget runs out. Facts that
//! clients cannot observe, such as the order of versions and the contents of replicas, come from
//! `Node::data`.
//!
//! The *cursor* is the run's current position.

use netsplit_protocols::operations::Object;
use netsplit_sim::declare::{Aspect, Condition, Promise};
use netsplit_sim::time::Nanos;
use serde::{Serialize, Serializer};

use crate::catalog::ids::StringId;
use crate::check::assumptions::is_broken_at;
use crate::check::grade::{Grade, severity};
use crate::check::hindsight::withdraw_late_excuses;
use crate::check::invariants::{evidence_for_promise, invariant_results};
use crate::check::liveness::{find_stalls, liveness_evidence};
use crate::check::models::{MODEL_IDS, ModelChecker, is_read_model};
use crate::check::{byzantine, grader};
use crate::i18n::labels;
use crate::i18n::numbers::format_time;
use crate::i18n::text::{self, translate};
use crate::run::checker::ObjectSummary;
use crate::run::checker::objects::{
    IsolationResult, ObjectCheckers, implied_isolation_results, weaker_isolation_results,
};
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use crate::run::monitors::lost_writes::{ACKED_WRITES_SURVIVE, DURABLE};

/// The default number of search steps for each model, which takes about a second at most.
pub const DEFAULT_STEP_BUDGET: u64 = 2_000_000;

/// The result of checking one property: a promise, a consistency model or an invariant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CheckResult {
    /// The property's id, such as `"monotonic_reads"`. A scenario's `expect` uses the same ids.
    pub id: String,
    /// The kind of property.
    pub aspect: PropertyKind,
    /// Whether the system promises the property, either directly or through a stronger promise.
    pub promised: bool,
    /// The display names of the conditions that the promise assumes.
    pub assuming: Vec<String>,
    /// Those of the conditions that a fault or an action can break.
    #[serde(skip)]
    pub conditions: Vec<Condition>,
    /// The outcome.
    pub grade: Grade,
    /// The number of violations, such as stale reads or lost writes.
    pub number: u64,
    /// The property's display name.
    pub title: String,
    /// Whether the property has a name of its own. If not, `title` only spells out its id.
    #[serde(skip)]
    pub has_name: bool,
    /// Whether it is a consistency model that only a read can violate, such as a session guarantee.
    #[serde(skip)]
    pub is_read_model: bool,
    /// A sentence that describes what the check found.
    pub sentence: String,
    /// The meaning of `sentence`, if a design words it differently.
    #[serde(skip)]
    pub gist: Option<Gist>,
    /// The first violation. One in a part of a design has only a time, and counts as being before the first event.
    pub first: Option<EventMark>,
    /// The operations that demonstrate the violation, as the indices of their invocations in the history.
    pub operations: Vec<usize>,
}

impl CheckResult {
    /// The aspect of a promise or a model. Returns `None` for the result of an invariant or an objective.
    pub fn aspect(&self) -> Option<Aspect> {
        if let PropertyKind::Promise(aspect) = self.aspect { Some(aspect) } else { None }
    }

    /// The `conditions` in the order of [`Condition::ALL`].
    pub(crate) fn conditions_in_order(&self) -> impl Iterator<Item = Condition> {
        Condition::ALL.iter().copied().filter(|condition| self.conditions.contains(condition))
    }
}

/// The kind of property that a [`CheckResult`] is about. It is serialized as `"consistency"`, `"durability"`,
/// `"liveness"`, `"invariant"` or `"objective"`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PropertyKind {
    /// A promise or a consistency model.
    Promise(Aspect),
    /// An invariant, which has a result only if it is violated.
    #[default]
    Invariant,
    /// An objective of a design.
    Objective,
}

impl Serialize for PropertyKind {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(match self {
            Self::Promise(aspect) => aspect.id(),
            Self::Invariant => "invariant",
            Self::Objective => "objective",
        })
    }
}

/// A finding about a part that its design can describe better than the part itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gist {
    /// No client operation of the kind that the check covers has succeeded, so there is nothing to check.
    NoOperations,
    /// Clients have never waited for long.
    ShortStalls,
}

/// A checker's findings, before grading. [`CheckResult`] documents `sentence`, `first` and `operations`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Evidence {
    /// The number of violations.
    pub(super) count: u64,
    pub(super) undecided: bool,
    /// Whether the checker already knows that the promise's assumptions did not hold.
    pub(super) excused: bool,
    /// Whether the excuse is an overloaded server. Every liveness promise assumes that there is none.
    pub(super) overloaded: bool,
    pub(super) sentence: String,
    pub(super) gist: Option<Gist>,
    pub(super) first: Option<EventMark>,
    /// For durability, the time at which the first value was certainly lost.
    pub(super) lost_at: Option<Nanos>,
    pub(super) operations: Vec<usize>,
}

impl Evidence {
    /// An undecided result, explained by the message `judged-undecided-{reason}`. Common reasons are `budget`
    /// (the search ran out of steps), `values` (a value was written twice) and `order` (the version order is
    /// unknown).
    pub(super) fn undecided(reason: &str) -> Self {
        let sentence = translate(&format!("judged-undecided-{reason}"), &[]);
        Self { undecided: true, sentence, ..Self::default() }
    }

    /// The undecided result of a run without operations to check.
    pub(super) fn no_operations() -> Self {
        Self { gist: Some(Gist::NoOperations), ..Self::undecided("empty") }
    }

    /// Combines two checks of the same promise. The counts add up, and the description comes from the worse
    /// result, or from the earlier violation. A kind of object that the clients have not used does not count.
    fn merge(self, other: Self) -> Self {
        if self.gist == Some(Gist::NoOperations) {
            return other;
        } else if other.gist == Some(Gist::NoOperations) {
            return self;
        }
        let count = self.count + other.count;
        let undecided = count == 0 && (self.undecided || other.undecided);
        // A violation is worse than an undecided result, which is worse than a kept promise.
        let other_is_worse = match (self.count, other.count) {
            (0, 0) => other.undecided && !self.undecided,
            (0, _) => true,
            (_, 0) => false,
            _ => other.first.is_some() && other.first < self.first,
        };
        let worse = if other_is_worse { other } else { self };
        Self { count, undecided, ..worse }
    }
}

/// For each model, the stronger promises that imply it.
const IMPLIED_BY: [(&str, &[&str]); 7] = [
    ("sequential", &["linearizable"]),
    ("read_your_writes", &["linearizable", "sequential", "causal"]),
    ("monotonic_reads", &["linearizable", "sequential", "causal"]),
    ("monotonic_writes", &["linearizable", "sequential", "causal"]),
    ("writes_follow_reads", &["linearizable", "sequential", "causal"]),
    ("fresh_reads", &["linearizable"]),
    ("lost_updates", &["linearizable", "sequential"]),
];

/// Checks every applicable consistency model and every declared promise, and lists the violated invariants.
/// Each check may take `step_budget` search steps.
///
/// In a design, the results of its parts follow, with ids such as `db.durable`.
pub fn check_all(experiment: &Experiment, step_budget: u64) -> Vec<CheckResult> {
    run_checks(experiment, CheckRequest { step_budget, scope: Scope::AllModels, only_id: None })
}

/// Like [`check_all`], but skips the models that the system does not mention in its promises.
pub fn check_declared(experiment: &Experiment, step_budget: u64) -> Vec<CheckResult> {
    run_checks(experiment, CheckRequest { step_budget, scope: Scope::Declared, only_id: None })
}

/// Returns the result of [`check_all`] that has this id, without running unrelated checks.
pub fn check_one(experiment: &Experiment, id: &str, step_budget: u64) -> Option<CheckResult> {
    let request = CheckRequest { step_budget, scope: Scope::AllModels, only_id: Some(id) };
    run_checks(experiment, request).into_iter().find(|result| result.id == id)
}

/// The violations of one promise, or of all declared promises and all invariants. The worst grade comes first.
pub(crate) fn violations(
    experiment: &Experiment,
    promise: Option<&str>,
    step_budget: u64,
) -> Vec<CheckResult> {
    worst_violations(&check_one_or_declared(experiment, promise, step_budget))
}

/// The result of one promise, or those of all declared promises and all violated invariants.
pub(crate) fn check_one_or_declared(
    experiment: &Experiment,
    promise: Option<&str>,
    step_budget: u64,
) -> Vec<CheckResult> {
    match promise {
        Some(id) => Vec::from_iter(check_one(experiment, id, step_budget)),
        None => check_declared(experiment, step_budget),
    }
}

/// The violations among some results. The worst grade comes first.
pub(crate) fn worst_violations(results: &[CheckResult]) -> Vec<CheckResult> {
    let with_grade = |grade: Grade| results.iter().filter(move |result| result.grade == grade).cloned();
    [Grade::Broken, Grade::NeverPromised, Grade::AssumptionBroken].into_iter().flat_map(with_grade).collect()
}

/// Which consistency models to check.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    AllModels,
    /// Only those that appear in the system's promises.
    Declared,
}

/// Selects the checks to run.
#[derive(Clone, Copy)]
pub(crate) struct CheckRequest<'a> {
    /// The number of search steps that each check may take.
    pub step_budget: u64,
    pub scope: Scope,
    /// Skips the checks that cannot produce the result with this id. Other results may still be returned.
    pub only_id: Option<&'a str>,
}

/// Grades the main instance, and then the nested ones.
pub(super) fn run_checks(experiment: &Experiment, request: CheckRequest<'_>) -> Vec<CheckResult> {
    let grader = grader::grader(experiment);
    let mut results = grader.results(experiment, request);
    results.extend(grader.nested_results(experiment, request));
    results
}

/// Grades the main instance by its history and its invariants.
pub(super) fn check_system(experiment: &Experiment, request: CheckRequest<'_>) -> Vec<CheckResult> {
    let check = |experiment: &Experiment| check_promises(experiment, request);
    let mut results = check(experiment);
    withdraw_late_excuses(experiment, &mut results, &check);

    for invariant in invariant_results(experiment) {
        // A promise is not kept if one of its own invariants is violated, even if the clients' history does not show it.
        // A declaration *ties* an invariant to a promise, and `whole` means that the two are equivalent.
        let ties = experiment.instance().algorithm().invariants.iter();
        for tie in ties.filter(|tie| tie.is_whole_promise && tie.id == invariant.id) {
            let promise = results.iter_mut().find(|it| it.id == tie.promise);
            // Nor can a later, excused violation in the history excuse that of the invariant.
            let is_milder = |grade: Grade| {
                !grade.is_violation() || (grade, invariant.grade) == (Grade::AssumptionBroken, Grade::Broken)
            };
            if let Some(result) = promise.filter(|it| is_milder(it.grade)) {
                result.grade = invariant.grade;
                result.first = invariant.first;
                result.number = result.number.max(invariant.number);
                result.sentence.clone_from(&invariant.sentence);
                result.gist = invariant.gist;
            }
        }
        // An invariant can have the id of a promise or a model. They share one result, which is the worse of the two.
        match results.iter_mut().find(|result| result.id == invariant.id) {
            None => results.push(invariant),
            Some(result) if severity(invariant.grade) > severity(result.grade) => *result = invariant,
            Some(_) => {}
        }
    }
    results
}

/// Checks the requested consistency models and the declared promises.
fn check_promises(experiment: &Experiment, request: CheckRequest<'_>) -> Vec<CheckResult> {
    let CheckRequest { step_budget, scope, only_id } = request;
    let is_wanted = |id: &str| only_id.is_none_or(|only_id| only_id == id);
    let promises = experiment.instance().promises();
    let model_checker = ModelChecker::new(experiment);
    let mut results: Vec<CheckResult> = Vec::new();

    for model in MODEL_IDS {
        let declared = promises.iter().find(|promise| promise.id == model);
        if !is_wanted(model) || (scope == Scope::Declared && declared.is_none()) {
            continue;
        }
        let on_registers = model_checker.check(model, step_budget);
        let on_objects = object_evidence(experiment, model, step_budget);
        let Some(evidence) = on_registers.into_iter().chain(on_objects).reduce(Evidence::merge) else {
            continue;
        };
        let aspect = if model == DURABLE { Aspect::Durability } else { Aspect::Consistency };
        let promise = promise_implying(&promises, model).or(declared);
        results.push(grade_evidence(experiment, model, aspect, promise, evidence));
    }

    // The promises that no model has covered.
    for promise in &promises {
        // `Object::LISTS` is the object for transactions. Its promise also gets a result for each weaker
        // isolation level.
        let with_weaker_levels = scope == Scope::AllModels && promise.id == Object::LISTS.promise;
        let is_needed = is_wanted(promise.id) || with_weaker_levels;
        if !is_needed || results.iter().any(|result| result.id == promise.id) {
            continue;
        }
        let evidence = promise_evidence(experiment, &model_checker, promise, step_budget);
        results.push(grade_evidence(experiment, promise.id, promise.aspect, Some(promise), evidence.clone()));
        if with_weaker_levels {
            results.extend(check_weaker_isolation_levels(experiment, promise, &evidence));
        }
    }
    results
}

/// Finds a promise that guarantees `model`, either directly or by being stronger.
pub(crate) fn promise_implying<'a>(promises: &'a [Promise], model: &str) -> Option<&'a Promise> {
    let stronger = IMPLIED_BY.iter().find(|(id, _)| *id == model).map_or(&[][..], |(_, stronger)| stronger);
    promises
        .iter()
        .find(|promise| promise.promised && (promise.id == model || stronger.contains(&promise.id)))
}

/// Checks a promise that no consistency model covers. The result is undecided if no checker has evidence.
fn promise_evidence(
    experiment: &Experiment,
    model_checker: &ModelChecker<'_>,
    promise: &Promise,
    step_budget: u64,
) -> Evidence {
    let from_grader = || grader::grader(experiment).evidence(experiment, promise, step_budget);
    let mut violations = experiment.recorder.invariant_violations.iter();
    let has_violated_namesake =
        violations.any(|it| it.event <= experiment.events() && it.violation.invariant == promise.id);
    let evidence = match promise.aspect {
        Aspect::Liveness => liveness_evidence(experiment, promise).map(|evidence| match evidence.count {
            0 => super::invariants::skipped_check(experiment, promise.id).unwrap_or(evidence),
            _ => evidence,
        }),
        // An invariant with the promise's id shares its result, and describes a violation better than the history can.
        _ if has_violated_namesake => from_grader(),
        // Two names for the promise that a write is never lost once a client has read it.
        _ if matches!(promise.id, "read_lasts" | "reads_stay") => {
            model_checker.check_reads_survive().or_else(from_grader)
        }
        _ if promise.id == "linearizable_writes" => {
            Some(model_checker.check_linearizable_writes(step_budget))
        }
        _ => from_grader(),
    };
    evidence.unwrap_or_else(|| lack_of_evidence(experiment, promise))
}

/// Checks a promise on the objects that it covers, or else through the invariant that is equivalent to it.
pub(super) fn object_or_invariant_evidence(
    experiment: &Experiment,
    id: &str,
    step_budget: u64,
) -> Option<Evidence> {
    object_evidence(experiment, id, step_budget).or_else(|| evidence_for_promise(experiment, id))
}

/// The undecided result of a promise that no checker has evidence about.
fn lack_of_evidence(experiment: &Experiment, promise: &Promise) -> Evidence {
    if !promise.promised {
        let sentence = labels::promise(experiment.instance().algorithm(), promise);
        return Evidence { undecided: true, sentence, ..Evidence::default() };
    }
    let is_liveness = promise.aspect == Aspect::Liveness;
    let has_no_history = experiment.instance().history().records().is_empty();
    // Requests that carry no data are counted, but are not in the history.
    if is_liveness && has_no_history && experiment.operation_counts().ok > 0 {
        Evidence::undecided("waiting")
    } else if is_liveness
        || (MODEL_IDS.contains(&promise.id) && matches!(find_stalls(experiment), (_stalls, 0)))
    {
        // No request has succeeded.
        Evidence::no_operations()
    } else {
        Evidence::undecided("unchecked")
    }
}

/// Checks the run's transactions against each isolation level that is weaker than the one in `promise`. They all
/// hold if that promise does, according to its evidence `strongest`.
fn check_weaker_isolation_levels(
    experiment: &Experiment,
    promise: &Promise,
    strongest: &Evidence,
) -> Vec<CheckResult> {
    let is_kept = strongest.count == 0 && !strongest.undecided;
    let records = experiment.instance().history().records();
    let grade_level = |level: IsolationResult| {
        // A violation is dated at the last completion in its witness.
        let first =
            level.last.map(|record| EventMark { event: records[record].event, time: records[record].time });
        let time = first.map_or_else(String::new, |EventMark { time, .. }| format_time(time));
        let args = [("count", level.count.to_string()), ("names", level.anomaly_names), ("time", time)];
        let message_id = match level.count {
            0 if level.undecided => "judged-undecided-budget",
            0 => "judged-model-kept",
            _ => "judged-anomalies",
        };
        let evidence = Evidence {
            count: level.count,
            undecided: level.undecided && level.count == 0,
            sentence: translate(message_id, &args),
            first,
            operations: level.witness,
            ..Evidence::default()
        };
        let evidence = if strongest.gist == Some(Gist::NoOperations) { strongest.clone() } else { evidence };
        grade_evidence(
            experiment,
            &level.model.replace('-', "_"),
            Aspect::Consistency,
            Some(promise),
            evidence,
        )
    };
    let levels = if is_kept { implied_isolation_results() } else { weaker_isolation_results(experiment) };
    levels.into_iter().map(grade_level).collect()
}

/// Checks the objects other than registers that a promise covers. Returns `None` if there are none.
fn object_evidence(experiment: &Experiment, promise_id: &str, step_budget: u64) -> Option<Evidence> {
    let algorithm = experiment.instance().algorithm();
    if !algorithm.operations.iter().any(|object| object.promise == promise_id && object.is_special()) {
        return None;
    }
    let history = experiment.instance().history();
    let mut new_checkers = ObjectCheckers::new(algorithm);
    let online = experiment.instance().checker().objects().filter(|online| online.has_decided(history));
    // Reading a record costs one step, which should not come out of the search's budget.
    let steps = step_budget.saturating_add(history.records().len() as u64);
    let caught_up = online.is_some() || new_checkers.feed(history, steps);
    let checkers = online.unwrap_or(&new_checkers);
    let to_evidence = |summary: &ObjectSummary| {
        let Some(first) = summary.first else {
            if summary.operations == 0 && caught_up {
                return Evidence::no_operations();
            }
            let undecided = summary.undecided || !caught_up;
            let message_id = if undecided { "judged-undecided-budget" } else { "judged-kept" };
            let sentence = translate(message_id, &[("count", summary.operations.to_string())]);
            return Evidence { undecided, sentence, ..Evidence::default() };
        };
        let count = summary.violations as u64;
        let args = [("count", count.to_string()), ("time", format_time(first.time))];
        Evidence {
            count,
            sentence: translate(
                if caught_up { "judged-linearizable" } else { "judged-linearizable-partly" },
                &args,
            ),
            first: Some(EventMark { event: first.event, time: first.time }),
            operations: checkers.witness(experiment, &first),
            ..Evidence::default()
        }
    };
    let summaries = checkers.summaries(history, experiment.events());
    summaries.iter().filter(|summary| summary.promise == promise_id).map(to_evidence).reduce(Evidence::merge)
}

/// Grades the evidence about the property `id`. `promise` is the system's declaration that covers it, if any.
pub(super) fn grade_evidence(
    experiment: &Experiment,
    id: &str,
    aspect: Aspect,
    promise: Option<&Promise>,
    evidence: Evidence,
) -> CheckResult {
    let promised = promise.is_some_and(|promise| promise.promised);
    let conditions = promise.filter(|promise| promise.promised).map_or(&[][..], |promise| promise.assuming);
    // The liveness checker has already applied the assumptions, because a fault excuses a stall only for a while.
    let follows_broken_assumption = || {
        aspect != Aspect::Liveness
            && is_broken_at(experiment, conditions, violation_time(experiment, aspect, &evidence))
    };
    let grade = if evidence.undecided {
        Grade::Undecided
    } else if evidence.count == 0 {
        Grade::Kept
    } else if !promised {
        Grade::NeverPromised
    } else if evidence.excused || follows_broken_assumption() {
        Grade::AssumptionBroken
    } else {
        Grade::Broken
    };
    let mut conditions = conditions.to_vec();
    // Every liveness promise implicitly assumes that no server is overloaded.
    if promised && evidence.overloaded && !conditions.contains(&Condition::LoadWithinCapacity) {
        conditions.push(Condition::LoadWithinCapacity);
    }
    let mut assuming: Vec<String> = conditions.iter().copied().map(text::condition_name).collect();
    if promised {
        assuming.extend(byzantine::assumption(experiment));
    }
    let name = labels::property(id);
    CheckResult {
        id: id.to_owned(),
        aspect: PropertyKind::Promise(aspect),
        promised,
        assuming,
        conditions,
        grade,
        number: evidence.count,
        has_name: name.is_some(),
        is_read_model: is_read_model(id),
        title: name.unwrap_or_else(|| id.replace('_', " ")),
        sentence: evidence.sentence,
        gist: evidence.gist,
        first: evidence.first,
        operations: evidence.operations,
    }
}

/// A time by which the first violation had happened. Only an assumption that was broken by then can excuse it.
fn violation_time(experiment: &Experiment, aspect: Aspect, evidence: &Evidence) -> Nanos {
    let is_loss = aspect == Aspect::Durability || evidence.lost_at.is_some();
    let time = if is_loss && !evidence.operations.is_empty() {
        // The evidence says when these operations were made, but what matters is when their values disappeared.
        let mut records = experiment.recorder.invariant_violations.iter();
        let report = records.find(|record| record.violation.invariant == ACKED_WRITES_SURVIVE);
        report.map(|record| record.time).into_iter().chain(evidence.lost_at).min()
    } else {
        evidence.first.map(|EventMark { time, .. }| time)
    };
    // After a rewind, the recording has reports from beyond the cursor.
    time.map_or(experiment.now(), |time| time.min(experiment.now()))
}
