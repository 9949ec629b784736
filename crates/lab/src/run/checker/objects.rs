//! What clients did to objects that are no keys with values, and what the checker says of it while the run goes on.
//!
//! - [`forms`]: operations as the checker's specifications have them;
//! - [`transactions`]: the same for transactions on lists;
//! - [`lines`]: as lines of a history, for other programs;
//! - [`words`]: operations and violations in sentences.

mod forms;
pub mod lines;
mod transactions;
mod words;

use netsplit_checker::{Call, Event, History, Outcome};
use netsplit_protocols::operations::{Model, Object};
use netsplit_protocols::registry::Algorithm;

use crate::experiment::Experiment;
use crate::judge::{Known, Violated};
use crate::why::{Finding, Link};

/// What is kept of the objects of one kind.
trait Kept {
    /// The operation that this record begins.
    fn begin(&mut self, history: &History, record: usize);
    /// The operation that this record ends.
    fn end(&mut self, history: &History, record: usize, invoke: usize, outcome: Outcome);
    /// Goes on in about so many steps; whether everything is judged.
    fn work(&mut self, history: &History, steps: u64) -> bool;
    /// The records with whose ends the history became inexplicable, in order.
    fn found(&self) -> Vec<usize>;
    /// Whether the steps did not do up to a record.
    fn undecided(&self, record: usize) -> bool;
    /// Why nothing explains one of these records.
    fn why(&self, history: &History, record: usize) -> Why;
    /// A copy.
    fn copy(&self) -> Box<dyn Kept>;
}

/// Why nothing explains an operation.
#[derive(Default)]
struct Why {
    /// The operations that show it, as few as there can be: the records that begin them.
    shown: Vec<usize>,
    /// The place of the odd one among them.
    odd: usize,
    /// How many operations there are on the same object.
    own: usize,
    /// What kind it is ([`Finding::kind`]), and why in a sentence, where these operations need one of their own.
    kind: &'static str,
    because: String,
    /// Which of them must have come before which ([`Finding::links`]).
    links: Vec<Link>,
    /// The place of one without which the others contradict each other as well, though less plainly.
    beside: Option<usize>,
}

impl Clone for Box<dyn Kept> {
    fn clone(&self) -> Self {
        self.copy()
    }
}

/// Objects that are alike.
#[derive(Clone)]
struct Kind {
    object: &'static Object,
    kept: Box<dyn Kept>,
}

/// The judge of all objects of a run that are no keys with values.
#[derive(Clone)]
pub(crate) struct Objects {
    fed: usize,
    kinds: Vec<Kind>,
    found: Vec<Violated>,
    /// Events at which operations were answered, and at which they ended in doubt, for each kind.
    ended: Vec<(usize, u64, bool)>,
}

/// Whether a system has any.
pub(crate) fn needed(algorithm: &Algorithm) -> bool {
    algorithm.operations.iter().any(Object::is_special)
}

/// What a run's transactions say about one consistency model.
pub(crate) struct Said {
    /// The model's name ("snapshot-isolation").
    pub(crate) model: &'static str,
    /// How many contradictions there are, and what they are called.
    pub(crate) count: u64,
    pub(crate) names: String,
    /// One of them: the records that begin its transactions, and the one that ends the last of these.
    pub(crate) shown: Vec<usize>,
    pub(crate) last: Option<usize>,
    /// The steps did not do.
    pub(crate) undecided: bool,
}

/// What transactions say about the models that are weaker than what is promised of them, up to the cursor.
pub(crate) fn weaker(x: &Experiment) -> Vec<Said> {
    let lists = x.algorithm.operations.iter().any(|object| object.model == Model::Lists);
    if const { forms::has(Model::Lists) } && lists { transactions::weaker(x) } else { Vec::new() }
}

/// The operation that a record begins, in a sentence.
pub(crate) fn told(x: &Experiment, invoke: usize) -> String {
    words::shown(x, invoke, false).sentence
}

impl Objects {
    /// Of a system's objects, fed nothing.
    pub(crate) fn new(algorithm: &'static Algorithm) -> Self {
        let kinds = algorithm.operations.iter().filter_map(|object| {
            let kept: Box<dyn Kept> = match object.model {
                Model::Lists if const { forms::has(Model::Lists) } => {
                    Box::new(transactions::Transactions::new(object.promise))
                }
                model => forms::kept(model)?,
            };
            Some(Kind { object, kept })
        });
        Self { fed: 0, kinds: kinds.collect(), found: Vec::new(), ended: Vec::new() }
    }

    /// The kind of object that a call is about.
    fn kind(&self, call: &Call) -> Option<usize> {
        let Call::Other(asked) = call else { return None };
        let function = words::function(asked);
        self.kinds.iter().position(|kind| kind.object.functions.iter().any(|(known, _)| *known == function))
    }

    /// Takes in what was recorded since, in about so many steps; whether it has caught up.
    pub(crate) fn feed(&mut self, history: &History, steps: u64) -> bool {
        let records = history.records();
        let mut left = steps.max(1);
        while let Some(record) = records.get(self.fed).filter(|_| left > 0) {
            let call = history.call(record);
            if let Some(kind) = call.and_then(|call| self.kind(call)) {
                match &record.what {
                    Event::Invoke(_) => self.kinds[kind].kept.begin(history, self.fed),
                    Event::Complete { invoke, outcome } => {
                        self.kinds[kind].kept.end(history, self.fed, *invoke, *outcome);
                        if !matches!(outcome, Outcome::Fail(_)) {
                            self.ended.push((kind, record.event, matches!(outcome, Outcome::Ok(_))));
                        }
                    }
                }
            }
            self.fed += 1;
            left -= 1;
        }
        let mut done = self.fed >= records.len();
        for kind in &mut self.kinds {
            done &= kind.kept.work(history, left);
        }
        let marks = |(at, kind): (usize, &Kind)| {
            let mark = move |record: usize| {
                let Some(seen) = records.get(record) else { return Violated::default() };
                Violated { record, event: seen.event, time: seen.time, kind: Some(at) }
            };
            kind.kept.found().into_iter().map(mark)
        };
        self.found = self.kinds.iter().enumerate().flat_map(marks).collect();
        netsplit_sim::small::sort_by_key(&mut self.found, |found| found.record as u64);
        done
    }

    /// All violations found, by record.
    pub(crate) fn found(&self) -> &[Violated] {
        &self.found
    }

    /// What is known of each kind up to an event.
    pub(crate) fn known(&self, history: &History, event: u64) -> Vec<Known> {
        let until = history.prefix(event).len();
        let one = |(at, kind): (usize, &Kind)| {
            let ended = self.ended.iter().filter(|(of, when, _)| *of == at && *when <= event);
            let of: Vec<&Violated> =
                self.found.iter().filter(|found| found.kind == Some(at) && found.event <= event).collect();
            Known {
                promise: kind.object.promise,
                operations: ended.clone().filter(|(.., answered)| *answered).count(),
                unknown: ended.filter(|(.., answered)| !*answered).count(),
                first: of.first().map(|found| **found),
                violations: of.len(),
                undecided: until > self.fed || kind.kept.undecided(until),
            }
        };
        self.kinds.iter().enumerate().map(one).collect()
    }

    /// A violation, explained.
    pub(crate) fn finding(&self, x: &Experiment, found: &Violated) -> Finding {
        let kind = &self.kinds[found.kind.unwrap_or(0)];
        let why = kind.kept.why(x.history(), found.record);
        let all = self.ended.iter().filter(|(_, event, answered)| *answered && *event <= found.event).count();
        words::finding(x, kind.object, found, &why, all)
    }

    /// The operations that show it: the records that begin them.
    pub(crate) fn shown(&self, x: &Experiment, found: &Violated) -> Vec<usize> {
        self.kinds[found.kind.unwrap_or(0)].kept.why(x.history(), found.record).shown
    }
}
