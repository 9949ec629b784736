//! What is judged while a run goes on: keys with values by the checker's own fast way, all other objects that the system
//! offers by `objects`.
//!
//! # One verdict
//!
//! 1. `recorder` keeps what clients asked and were answered as a `checker::History`. Work without data is only counted.
//! 2. `Experiment::judge` feeds that to this module, a bounded number of steps for each picture. Each kind of object answers for
//!    the promise that its `Object` names. A key whose writes all have different values costs constant time for each record;
//!    any other key is searched anew, with a budget in steps.
//! 3. `Experiment::consistency` asks for the verdict as of the cursor. `consistency` grades it by the system's promises and by
//!    the faults that break their conditions. `registers` explains a violation by the checker's own witness.
//! 4. The page stops the playback at the first violation of each kind and at the first breach of each invariant, unless nobody
//!    promised it.
//!
//! Going back needs no special care: each copy of the world carries the recorder's position, and the run from there is
//! recorded and judged anew.

pub(crate) mod finding;
pub(crate) mod objects;
mod specifications;
mod transactions;

use netsplit_checker::History;
use netsplit_checker::live::{Live, Violation};
use netsplit_protocols::operations::{Model, Object};
use netsplit_protocols::registry::Algorithm;

use objects::{ObjectCheckers, has_special_objects};

pub use finding::{Dependency, DependencyKind, Finding, FindingKind, WitnessOperation};

/// The end of an operation that nothing explains.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ViolationMark {
    /// The record of the history that ends it.
    pub record: usize,
    /// The run's event that caused this record.
    pub event: u64,
    /// When (ns).
    pub time: u64,
    /// The kind of object; nothing for a key with a value.
    pub object_index: Option<usize>,
}

/// What is known of the objects of one kind up to an event.
#[derive(Clone, Debug)]
pub(crate) struct ObjectSummary {
    /// The promise that a violation breaks.
    pub promise: &'static str,
    /// Operations that were answered.
    pub operations: usize,
    /// Operations that ended without anyone knowing how.
    pub unknown: usize,
    /// The first violation.
    pub first: Option<ViolationMark>,
    /// Violations.
    pub violations: usize,
    /// Not everything is judged yet, or the steps did not do.
    pub undecided: bool,
}

/// The judge of a run.
#[derive(Clone)]
pub(crate) struct OnlineChecker {
    algorithm: &'static Algorithm,
    keys: Live,
    others: Option<ObjectCheckers>,
    /// How many records there were when it was fed last.
    seen: usize,
    found: Vec<ViolationMark>,
}

impl OnlineChecker {
    /// One that was fed nothing.
    pub(crate) fn new(algorithm: &'static Algorithm) -> Self {
        Self { algorithm, keys: Live::new(), others: None, seen: 0, found: Vec::new() }
    }

    /// Goes on with what was recorded since, in about so many steps; whether it has caught up.
    pub(crate) fn feed(&mut self, history: &History, steps: u64) -> bool {
        self.seen = history.records().len();
        let mut done = self.keys.feed(history, steps);
        if has_special_objects(self.algorithm) {
            let others = self.others.get_or_insert_with(|| ObjectCheckers::new(self.algorithm));
            done &= others.feed(history, steps);
        }
        self.join();
        done
    }

    /// Puts all violations into one order.
    fn join(&mut self) {
        let others = self.others.as_ref().map_or(&[][..], |others| others.violations());
        if self.found.len() == self.keys.violations().len() + others.len() {
            return;
        }
        let keys = self.keys.violations().iter();
        let mut keys = keys
            .map(|of| ViolationMark { record: of.record, event: of.event, time: of.time, object_index: None })
            .peekable();
        self.found.clear();
        for other in others {
            while let Some(key) = keys.next_if(|key| key.record < other.record) {
                self.found.push(key);
            }
            self.found.push(*other);
        }
        self.found.extend(keys);
    }

    /// The history was cut to so many records. Everything is taken in anew, by [`OnlineChecker::feed`].
    pub(crate) fn truncate(&mut self, records: usize) {
        if records < self.seen {
            *self = Self::new(self.algorithm);
        }
    }

    /// All violations found, by record.
    pub(crate) fn violations(&self) -> &[ViolationMark] {
        &self.found
    }

    /// The judge of keys with values.
    pub(crate) fn registers(&self) -> &Live {
        &self.keys
    }

    /// The judge of all other objects, where there are any.
    pub(crate) fn objects(&self) -> Option<&ObjectCheckers> {
        self.others.as_ref()
    }

    /// The violation of a key with a value.
    pub(crate) fn register_violation(&self, found: &ViolationMark) -> Option<&Violation> {
        let all = self.keys.violations();
        let at = all.partition_point(|other| other.record < found.record);
        all.get(at).filter(|_| found.object_index.is_none())
    }

    /// What is known up to an event: of keys with values, with no kind, then of all other objects, by their kinds.
    pub(crate) fn summaries(&self, history: &History, event: u64) -> Vec<(Option<usize>, ObjectSummary)> {
        let keys = |object: &&Object| object.model == Model::Registers;
        let keys = self.algorithm.operations.iter().find(keys).map(|object| {
            let of = self.keys.as_of(event);
            let first = |of: Violation| ViolationMark {
                record: of.record,
                event: of.event,
                time: of.time,
                object_index: None,
            };
            let known = ObjectSummary {
                promise: object.promise,
                operations: of.operations,
                unknown: of.unknown,
                first: of.first.map(first),
                violations: of.violations,
                undecided: of.undecided > 0 || history.prefix(event).len() > self.keys.fed(),
            };
            (None, known)
        });
        let others = self.others.as_ref().map(|others| others.summaries(history, event)).unwrap_or_default();
        keys.into_iter()
            .chain(others.into_iter().enumerate().map(|(kind, known)| (Some(kind), known)))
            .collect()
    }
}
