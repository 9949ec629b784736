//! Online checking of objects other than registers, such as queues, sets, locks and transactions on lists.

use netsplit_checker::{Asked, Call, Event, History, Outcome};
use netsplit_protocols::operations::{Model, Object};
use netsplit_protocols::registry::Algorithm;
use netsplit_sim::history::Function;

use crate::run::checker::finding::Dependency;
use crate::run::checker::specifications::{checker_for, is_compiled_in};
use crate::run::checker::transactions::{TransactionChecker, check_weaker_levels};
use crate::run::checker::{ObjectSummary, ViolationMark};
use crate::run::experiment::Experiment;

/// What is kept of the objects of one kind.
pub(super) trait ObjectChecker {
    /// The operation that this record begins.
    fn begin(&mut self, history: &History, record: usize);
    /// The operation that this record ends.
    fn end(&mut self, history: &History, record: usize, invoke: usize, outcome: Outcome);
    /// Goes on in about so many steps; whether everything is judged.
    fn work(&mut self, history: &History, steps: u64) -> bool;
    /// The records with whose ends the history became inexplicable, in order.
    fn violations(&self) -> Vec<usize>;
    /// Whether the steps did not do up to a record.
    fn is_undecided(&self, record: usize) -> bool;
    /// Why nothing explains one of these records.
    fn counterexample(&self, history: &History, record: usize) -> Counterexample;
    /// A copy.
    fn boxed_clone(&self) -> Box<dyn ObjectChecker>;
}

/// Why nothing explains an operation.
#[derive(Default)]
pub(crate) struct Counterexample {
    /// The operations that show it, as few as there can be: the records that begin them.
    pub(crate) operations: Vec<usize>,
    /// The place of the odd one among them.
    pub(crate) culprit: usize,
    /// How many operations there are on the same object.
    pub(crate) object_operations: usize,
    /// What kind it is ([`Finding::kind`](crate::run::checker::finding::Finding::kind)), and why in a sentence, where these operations need one of their own.
    pub(crate) kind: &'static str,
    pub(crate) reason: String,
    /// Which of them must have come before which ([`Finding::links`](crate::run::checker::finding::Finding::links)).
    pub(crate) dependencies: Vec<Dependency>,
    /// The place of one without which the others contradict each other as well, though less plainly.
    pub(crate) redundant: Option<usize>,
}

impl Clone for Box<dyn ObjectChecker> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// Objects that are alike.
#[derive(Clone)]
struct CheckedObject {
    object: &'static Object,
    checker: Box<dyn ObjectChecker>,
}

/// The judge of all objects of a run that are no keys with values.
#[derive(Clone)]
pub(crate) struct ObjectCheckers {
    fed: usize,
    objects: Vec<CheckedObject>,
    found: Vec<ViolationMark>,
    /// Events at which operations were answered, and at which they ended in doubt, for each kind.
    completions: Vec<(usize, u64, bool)>,
}

/// Whether a system has any.
pub(crate) fn has_special_objects(algorithm: &Algorithm) -> bool {
    algorithm.operations.iter().any(Object::is_special)
}

/// What a run's transactions say about one consistency model.
pub(crate) struct IsolationResult {
    /// The model's name ("snapshot-isolation").
    pub(crate) model: &'static str,
    /// How many contradictions there are, and what they are called.
    pub(crate) count: u64,
    pub(crate) anomaly_names: String,
    /// One of them: the records that begin its transactions, and the one that ends the last of these.
    pub(crate) witness: Vec<usize>,
    pub(crate) last: Option<usize>,
    /// The steps did not do.
    pub(crate) undecided: bool,
}

/// What transactions say about the models that are weaker than what is promised of them, up to the cursor.
pub(crate) fn weaker_isolation_results(x: &Experiment) -> Vec<IsolationResult> {
    let lists = x.instance().algorithm().operations.iter().any(|object| object.model == Model::Lists);
    if const { is_compiled_in(Model::Lists) } && lists { check_weaker_levels(x) } else { Vec::new() }
}

impl ObjectCheckers {
    /// Of a system's objects, fed nothing.
    pub(crate) fn new(algorithm: &'static Algorithm) -> Self {
        let kinds = algorithm.operations.iter().filter_map(|object| {
            let kept: Box<dyn ObjectChecker> = match object.model {
                Model::Lists if const { is_compiled_in(Model::Lists) } => {
                    Box::new(TransactionChecker::new(object.promise))
                }
                model => checker_for(model)?,
            };
            Some(CheckedObject { object, checker: kept })
        });
        Self { fed: 0, objects: kinds.collect(), found: Vec::new(), completions: Vec::new() }
    }

    /// The kind of object that a call is about.
    fn kind(&self, call: &Call) -> Option<usize> {
        let Call::Other(asked) = call else { return None };
        let function = function_of(asked);
        self.objects.iter().position(|kind| kind.object.functions.iter().any(|(known, _)| *known == function))
    }

    /// Takes in what was recorded since, in about so many steps; whether it has caught up.
    pub(crate) fn feed(&mut self, history: &History, steps: u64) -> bool {
        let records = history.records();
        let mut left = steps.max(1);
        while let Some(record) = records.get(self.fed).filter(|_| left > 0) {
            let call = history.call(record);
            if let Some(kind) = call.and_then(|call| self.kind(call)) {
                match &record.what {
                    Event::Invoke(_) => self.objects[kind].checker.begin(history, self.fed),
                    Event::Complete { invoke, outcome } => {
                        self.objects[kind].checker.end(history, self.fed, *invoke, *outcome);
                        if !matches!(outcome, Outcome::Fail(_)) {
                            self.completions.push((kind, record.event, matches!(outcome, Outcome::Ok(_))));
                        }
                    }
                }
            }
            self.fed += 1;
            left -= 1;
        }
        let mut done = self.fed >= records.len();
        for kind in &mut self.objects {
            done &= kind.checker.work(history, left);
        }
        let marks = |(at, kind): (usize, &CheckedObject)| {
            let mark = move |record: usize| {
                let Some(seen) = records.get(record) else { return ViolationMark::default() };
                ViolationMark { record, event: seen.event, time: seen.time, object_index: Some(at) }
            };
            kind.checker.violations().into_iter().map(mark)
        };
        self.found = self.objects.iter().enumerate().flat_map(marks).collect();
        netsplit_sim::small::sort_by_key(&mut self.found, |found| found.record as u64);
        done
    }

    /// All violations found, by record.
    pub(crate) fn violations(&self) -> &[ViolationMark] {
        &self.found
    }

    /// What is known of each kind up to an event.
    pub(crate) fn summaries(&self, history: &History, event: u64) -> Vec<ObjectSummary> {
        let until = history.prefix(event).len();
        let one = |(at, kind): (usize, &CheckedObject)| {
            let ended = self.completions.iter().filter(|(of, when, _)| *of == at && *when <= event);
            let of: Vec<&ViolationMark> = self
                .found
                .iter()
                .filter(|found| found.object_index == Some(at) && found.event <= event)
                .collect();
            ObjectSummary {
                promise: kind.object.promise,
                operations: ended.clone().filter(|(.., answered)| *answered).count(),
                unknown: ended.filter(|(.., answered)| !*answered).count(),
                first: of.first().map(|found| **found),
                violations: of.len(),
                undecided: until > self.fed || kind.checker.is_undecided(until),
            }
        };
        self.objects.iter().enumerate().map(one).collect()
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
        self.completions.iter().filter(|(_, event, answered)| *answered && *event <= last_event).count()
    }
}

/// The function that a call asks for.
pub(crate) fn function_of(asked: &Asked) -> Function {
    Function::ALL.get(usize::from(asked.function)).copied().unwrap_or(Function::Call)
}
