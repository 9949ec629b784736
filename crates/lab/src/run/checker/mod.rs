//! Checks the history of client operations for consistency violations while the run is in progress.
//!
//! 1. The recorder appends each invocation and completion to a [`History`].
//! 2. [`Experiment::run_checker`](crate::Experiment::run_checker) processes new records in bounded slices, so
//!    a frontend can call it once per frame. Registers (keys that hold one value) have a fast checker: a key
//!    whose writes are all distinct takes constant time per record, and other keys need a search. Queues,
//!    sets, locks and transactions go to `objects`.
//! 3. The [`check`](crate::check) layer grades the violations against the system's promises, and explains
//!    each as a [`Finding`].
//!
//! When an edit truncates the history, the checker starts over.

pub(crate) mod code;
pub(crate) mod finding;
pub(crate) mod objects;
mod specifications;
mod transactions;

use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

use netsplit_checker::History;
use netsplit_checker::live::{LiveChecker, Violation};
use netsplit_protocols::operations::{Model, Object};
use netsplit_protocols::registry::Algorithm;
use netsplit_sim::time::Nanos;

use objects::{ObjectCheckers, has_special_objects};

pub(crate) use finding::FindingKind;
pub use finding::{ConflictingOrders, Dependency, DependencyKind, Finding, WitnessOperation};
pub use objects::needs_object_checkers;

/// The position of a violation: the first completion that no valid order can explain.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ViolationMark {
    /// The index of the completion in the history.
    pub record: usize,
    /// The number of the event that produced the completion.
    pub event: u64,
    /// The time of that event.
    pub time: Nanos,
    /// The index of the object in [`ObjectCheckers`], or `None` for a register. For the user's code, it is
    /// an index into [`code::CodeChecker::found`].
    pub object_index: Option<usize>,
}

impl ViolationMark {
    fn for_register(violation: &Violation) -> Self {
        Self { record: violation.record, event: violation.event, time: violation.time, object_index: None }
    }
}

/// The checker's results for one kind of object, up to some event.
#[derive(Clone, Debug)]
pub(crate) struct ObjectSummary {
    /// The id of the promise that covers these objects.
    pub promise: &'static str,
    /// The number of operations that were answered.
    pub operations: usize,
    /// The number of operations whose outcome is unknown.
    pub unknown: usize,
    /// The first violation.
    pub first: Option<ViolationMark>,
    /// The number of violations.
    pub violations: usize,
    /// Whether the checker has not caught up yet, or gave up on a search.
    pub undecided: bool,
}

/// The incremental consistency checker for all objects of one system.
#[derive(Clone)]
pub(crate) struct OnlineChecker {
    algorithm: &'static Algorithm,
    registers: LiveChecker,
    /// Created on first use, and only if the system has objects other than registers.
    objects: Option<ObjectCheckers>,
    /// The length of the history at the last call of [`Self::feed`].
    history_len: usize,
    violations: Vec<ViolationMark>,
    /// The [`code::CodeChecker`]. Its type is erased so that the page can download that code on demand.
    code: RefCell<Option<Rc<dyn Any>>>,
    code_marks: Vec<ViolationMark>,
    /// The cursor's time at the last call of [`Self::set_code_marks`].
    code_checked_at: u64,
}

impl OnlineChecker {
    pub(crate) fn new(algorithm: &'static Algorithm) -> Self {
        Self {
            algorithm,
            registers: LiveChecker::new(),
            objects: None,
            history_len: 0,
            violations: Vec::new(),
            code: RefCell::default(),
            code_marks: Vec::new(),
            code_checked_at: 0,
        }
    }

    /// Replaces the violations of the user's code, which were looked for with the cursor at `now`.
    pub(crate) fn set_code_marks(&mut self, marks: Vec<ViolationMark>, now: u64) {
        self.code_checked_at = now;
        if marks != self.code_marks {
            self.code_marks = marks;
            self.violations.clear();
            self.merge_violations();
        }
    }

    /// Checks new history records for about `steps` steps. Returns whether the checker has caught up.
    pub(crate) fn feed(&mut self, history: &History, steps: u64) -> bool {
        self.history_len = history.records().len();
        let mut done = self.registers.feed(history, steps);
        if has_special_objects(self.algorithm) {
            let objects = self.objects.get_or_insert_with(|| ObjectCheckers::new(self.algorithm));
            done &= objects.feed(history, steps);
        }
        self.merge_violations();
        done
    }

    /// Merges the registers' violations with those of the other objects, or of the user's code, in history order.
    fn merge_violations(&mut self) {
        let object_marks = self.objects.as_ref().map_or(&[][..], ObjectCheckers::violations);
        let object_marks = if self.code_marks.is_empty() { object_marks } else { &self.code_marks };
        // Equal counts mean that neither checker has found anything new.
        if self.violations.len() == self.registers.violations().len() + object_marks.len() {
            return;
        }
        let mut register_marks =
            self.registers.violations().iter().map(ViolationMark::for_register).peekable();
        self.violations.clear();
        for object_mark in object_marks {
            while let Some(mark) = register_marks.next_if(|mark| mark.record < object_mark.record) {
                self.violations.push(mark);
            }
            self.violations.push(*object_mark);
        }
        self.violations.extend(register_marks);
    }

    /// Resets the checker if truncating the history to `len` records removed any that it may have processed.
    pub(crate) fn truncate(&mut self, len: usize) {
        if len < self.history_len || self.code.get_mut().is_some() {
            *self = Self::new(self.algorithm);
        }
    }

    /// All violations found so far, in history order.
    pub(crate) fn violations(&self) -> &[ViolationMark] {
        &self.violations
    }

    pub(crate) fn registers(&self) -> &LiveChecker {
        &self.registers
    }

    /// The checkers for objects other than registers, if there are any.
    pub(crate) fn objects(&self) -> Option<&ObjectCheckers> {
        self.objects.as_ref()
    }

    /// The register checker's details for a violation, or `None` if it concerns another kind of object.
    pub(crate) fn register_violation(&self, mark: &ViolationMark) -> Option<&Violation> {
        if mark.object_index.is_some() {
            return None;
        }
        let violations = self.registers.violations();
        violations.get(violations.partition_point(|violation| violation.record < mark.record))
    }

    /// The results up to event number `event`, each with its [`ViolationMark::object_index`]. Registers come
    /// first.
    pub(crate) fn summaries(&self, history: &History, event: u64) -> Vec<(Option<usize>, ObjectSummary)> {
        let register_object =
            self.algorithm.operations.iter().find(|object| object.model == Model::Registers);
        let registers = register_object.map(|object| (None, self.register_summary(object, history, event)));
        let objects =
            self.objects.as_ref().map(|objects| objects.summaries(history, event)).unwrap_or_default();
        let objects = objects.into_iter().enumerate().map(|(index, summary)| (Some(index), summary));
        registers.into_iter().chain(objects).collect()
    }

    fn register_summary(&self, object: &Object, history: &History, event: u64) -> ObjectSummary {
        let prefix = self.registers.as_of(event);
        ObjectSummary {
            promise: object.promise,
            operations: prefix.operations,
            unknown: prefix.unknown,
            first: prefix.first.as_ref().map(ViolationMark::for_register),
            violations: prefix.violations,
            undecided: prefix.undecided > 0 || history.prefix(event).len() > self.registers.records_fed(),
        }
    }
}
