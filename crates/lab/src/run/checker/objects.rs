//! Online checking of objects other than registers, such as queues, sets, locks and transactions on lists.

use netsplit_checker::{Call, Event, History, ObjectCall, Outcome};
use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::operations::{Model, Object};
use netsplit_protocols::registry::{self, Algorithm};
use netsplit_sim::history::Function;

use crate::run::checker::finding::Dependency;
use crate::run::checker::specifications::{checker_for, is_compiled_in};
use crate::run::checker::transactions::{WEAKER_LEVELS, check_weaker_levels};
use crate::run::checker::{ObjectSummary, ViolationMark};
use crate::run::experiment::Experiment;

/// An incremental checker for one kind of object. All `record` arguments are indices into the history.
pub(super) trait ObjectChecker {
    /// Adds the invocation at `record`.
    fn invoke(&mut self, history: &History, record: usize);
    /// Adds the completion at `record`, which belongs to the invocation at `invoke`.
    fn complete(&mut self, history: &History, record: usize, invoke: usize, outcome: Outcome);
    /// Checks for about `steps` steps. Returns whether all added operations have been checked.
    fn run(&mut self, history: &History, steps: u64) -> bool;
    /// The completions at which violations became certain, in history order.
    fn violations(&self) -> Vec<usize>;
    /// Whether the checker could not decide the history before `record`.
    fn is_undecided(&self, record: usize) -> bool;
    /// The witness for one of the [`Self::violations`].
    fn counterexample(&self, history: &History, record: usize) -> Counterexample;
    fn boxed_clone(&self) -> Box<dyn ObjectChecker>;
}

/// A *witness*: a minimal set of operations that proves a violation.
#[derive(Default)]
pub(crate) struct Counterexample {
    /// The history indices of the operations' invocations.
    pub(crate) operations: Vec<usize>,
    /// The index in `operations` of the violating operation.
    pub(crate) culprit: usize,
    /// The total number of operations on the same object.
    pub(crate) object_operations: usize,
    /// The id of a [`FindingKind`](super::FindingKind). Empty if the generic explanation applies.
    pub(crate) kind: &'static str,
    /// A one-sentence explanation. Empty if the generic one applies.
    pub(crate) reason: String,
    /// The edges of the dependency cycle, for transactions.
    pub(crate) dependencies: Vec<Dependency>,
    /// The index in `operations` of one that the proof does not need, but that makes it easier to follow.
    pub(crate) redundant: Option<usize>,
}

impl Clone for Box<dyn ObjectChecker> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// One kind of object that the system offers, with its checker.
#[derive(Clone)]
struct CheckedObject {
    object: &'static Object,
    checker: Box<dyn ObjectChecker>,
}

/// An operation that completed and did not definitely fail.
#[derive(Clone)]
struct CompletedOperation {
    object_index: usize,
    event: u64,
    /// False if the outcome is unknown.
    answered: bool,
}

/// The checkers for all of a system's objects other than registers.
#[derive(Clone)]
pub(crate) struct ObjectCheckers {
    records_fed: usize,
    /// Whether the last call of [`Self::feed`] caught up.
    has_caught_up: bool,
    objects: Vec<CheckedObject>,
    violations: Vec<ViolationMark>,
    completions: Vec<CompletedOperation>,
}

/// Whether the algorithm offers objects that hold data and are not registers.
pub(crate) fn has_special_objects(algorithm: &Algorithm) -> bool {
    algorithm.operations.iter().any(Object::is_special)
}

/// Whether an object has an [`ObjectChecker`], which the page downloads on demand. Registers have their own checker,
/// and a system's watch checks the other objects.
fn has_checker(object: &Object) -> bool {
    matches!(
        object.model,
        Model::Queue
            | Model::Log
            | Model::Set
            | Model::Counter
            | Model::Lock
            | Model::Accounts(_)
            | Model::Lists
    )
}

/// Returns whether checking an algorithm's runs needs the checkers for objects other than registers.
pub fn needs_object_checkers(pattern: &str, algorithm: &str) -> bool {
    registry::find(pattern, algorithm).is_some_and(|algorithm| algorithm.operations.iter().any(has_checker))
}

/// The result of checking a run's transactions against one isolation level.
#[derive(Default)]
pub(crate) struct IsolationResult {
    /// The id of the level, such as `"snapshot-isolation"`.
    pub(crate) model: &'static str,
    /// The number of anomalies that the level forbids.
    pub(crate) count: u64,
    /// The names of those anomalies, separated by commas.
    pub(crate) anomaly_names: String,
    /// The history indices of the invocations in one anomaly's witness.
    pub(crate) witness: Vec<usize>,
    /// The history index of the last completion in that witness.
    pub(crate) last: Option<usize>,
    /// Whether the search ran out of steps, or the history cannot be checked.
    pub(crate) undecided: bool,
}

/// Checks the transactions up to the cursor against the weaker isolation levels. Empty if the system has no
/// transactions.
pub(crate) fn weaker_isolation_results(experiment: &Experiment) -> Vec<IsolationResult> {
    let has_transactions =
        experiment.instance().algorithm().operations.iter().any(|object| object.model == Model::Lists);
    // `Lists` is the model for transactions. The `const` test lets a build without them omit the checker.
    if const { is_compiled_in(Model::Lists) } && has_transactions {
        on_demand!(part::CHECKERS, check_weaker_levels(experiment))
    } else {
        Vec::new()
    }
}

/// The [`weaker_isolation_results`] of a strictly serializable history, which satisfies every level.
pub(crate) fn implied_isolation_results() -> Vec<IsolationResult> {
    WEAKER_LEVELS.iter().map(|level| IsolationResult { model: level.id(), ..Default::default() }).collect()
}

impl ObjectCheckers {
    pub(crate) fn new(algorithm: &'static Algorithm) -> Self {
        let checked = algorithm.operations.iter().filter(|object| has_checker(object));
        let objects = checked.filter_map(|object| {
            Some(CheckedObject { object, checker: on_demand!(part::CHECKERS, checker_for(object))? })
        });
        Self {
            records_fed: 0,
            has_caught_up: false,
            objects: objects.collect(),
            violations: Vec::new(),
            completions: Vec::new(),
        }
    }

    /// The index of the object that has this call's function. This avoids `Object::offers`, which leaves out
    /// the objects that only the system itself calls.
    fn object_index(&self, call: &Call) -> Option<usize> {
        let Call::Other(call) = call else { return None };
        let function = function_of(call);
        let has_function = |object: &Object| object.functions.iter().any(|(listed, _)| *listed == function);
        self.objects.iter().position(|checked| has_function(checked.object))
    }

    /// Checks new history records for about `steps` steps. Returns whether all checkers have caught up.
    pub(crate) fn feed(&mut self, history: &History, steps: u64) -> bool {
        let records = history.records();
        let mut remaining = steps.max(1);
        while remaining > 0 && self.records_fed < records.len() {
            self.add_record(history, self.records_fed);
            self.records_fed += 1;
            remaining -= 1;
        }
        let mut done = self.records_fed >= records.len();
        for checked in &mut self.objects {
            done &= checked.checker.run(history, remaining);
        }
        self.collect_violations(history);
        self.has_caught_up = done;
        done
    }

    /// Whether every record of the history has been checked, without reaching a limit.
    pub(crate) fn has_decided(&self, history: &History) -> bool {
        let len = history.records().len();
        self.has_caught_up
            && self.records_fed == len
            && !self.objects.iter().any(|it| it.checker.is_undecided(len))
    }

    /// Passes the history record at `index` to its object's checker.
    fn add_record(&mut self, history: &History, index: usize) {
        let record = &history.records()[index];
        let Some(object_index) = history.call(record).and_then(|call| self.object_index(call)) else {
            return;
        };
        let checker = &mut self.objects[object_index].checker;
        match &record.entry {
            Event::Invoke(_) => checker.invoke(history, index),
            Event::Complete { invoke, outcome } => {
                checker.complete(history, index, *invoke, *outcome);
                if !matches!(outcome, Outcome::Fail(_)) {
                    let answered = matches!(outcome, Outcome::Ok(_));
                    self.completions.push(CompletedOperation { object_index, event: record.event, answered });
                }
            }
        }
    }

    fn collect_violations(&mut self, history: &History) {
        self.violations.clear();
        for (object_index, checked) in self.objects.iter().enumerate() {
            for record in checked.checker.violations() {
                let mark = history.records().get(record).map(|completion| ViolationMark {
                    record,
                    event: completion.event,
                    time: completion.time,
                    object_index: Some(object_index),
                });
                self.violations.push(mark.unwrap_or_default());
            }
        }
        netsplit_sim::small::sort_by_key(&mut self.violations, |mark| mark.record as u64);
    }

    /// All violations found so far, in history order.
    pub(crate) fn violations(&self) -> &[ViolationMark] {
        &self.violations
    }

    /// The results for each object up to event number `event`.
    pub(crate) fn summaries(&self, history: &History, event: u64) -> Vec<ObjectSummary> {
        let prefix_len = history.prefix(event).len();
        let summarize = |(index, checked): (usize, &CheckedObject)| {
            let completed =
                self.completions.iter().filter(|op| op.object_index == index && op.event <= event);
            let violations =
                self.violations.iter().filter(|mark| mark.object_index == Some(index) && mark.event <= event);
            ObjectSummary {
                promise: checked.object.promise,
                operations: completed.clone().filter(|op| op.answered).count(),
                unknown: completed.filter(|op| !op.answered).count(),
                first: violations.clone().next().copied(),
                violations: violations.count(),
                undecided: prefix_len > self.records_fed || checked.checker.is_undecided(prefix_len),
            }
        };
        self.objects.iter().enumerate().map(summarize).collect()
    }

    /// The object on which a violation happened.
    pub(crate) fn object_of(&self, violation: &ViolationMark) -> &'static Object {
        self.objects[violation.object_index.unwrap_or(0)].object
    }

    /// The operations that prove a violation.
    pub(crate) fn counterexample(&self, history: &History, violation: &ViolationMark) -> Counterexample {
        self.objects[violation.object_index.unwrap_or(0)].checker.counterexample(history, violation.record)
    }

    /// The number of operations that were answered up to and including event number `last_event`.
    pub(crate) fn answered_count(&self, last_event: u64) -> usize {
        self.completions.iter().filter(|op| op.answered && op.event <= last_event).count()
    }
}

/// Decodes a call's function, which the history stores as a number.
pub(crate) fn function_of(call: &ObjectCall) -> Function {
    Function::ALL.get(usize::from(call.function)).copied().unwrap_or(Function::Call)
}
