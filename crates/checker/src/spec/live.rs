//! Incremental linearizability checking for any [`Specification`].
//!
//! When an operation completes, its object's whole history is checked again, but only after the caller has
//! granted enough steps to pay for that. The cost per step therefore stays the same however long the history
//! gets.
//!
//! An operation whose completion makes the history non-linearizable is reported as a violation and then
//! treated as pending, so that later violations can be found too.

use std::collections::VecDeque;

use super::{Call, Specification, check_and_count};
use crate::linear::{End, Verdict};
use crate::table::IntTable;

/// The number of steps that a check is charged for each operation of the object.
const STEPS_PER_CALL: u64 = 50;
/// The budget of each check. An object that exceeds it is undecided until its next operation completes.
const SEARCH_BUDGET: u64 = 2_000_000;
/// Once there is a violation, further checks can only add to the count. Their searches are then charged beyond this many steps.
const FREE_SEARCH_STEPS: u64 = 200_000;

/// An operation whose completion makes its object's history non-linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Violation {
    pub key: u64,
    /// The index of the operation among the object's operations.
    pub call: usize,
    /// The position of its completion.
    pub at: u32,
}

/// A handle for an operation, returned by [`LiveChecker::begin`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallId {
    object: u32,
    call: u32,
}

#[derive(Clone, Debug)]
struct Object<A> {
    key: u64,
    calls: Vec<Call<A>>,
    /// The index and the real outcome of each violating operation. `calls` has them as pending.
    violating_ends: Vec<(usize, End)>,
    /// Whether operations have completed since the last check.
    dirty: bool,
    /// The position of the latest completion at the time the budget ran out.
    undecided: Option<u32>,
}

/// An incremental checker for any number of objects that share one specification.
#[derive(Clone, Debug)]
pub struct LiveChecker<S: Specification> {
    spec: S,
    object_indexes: IntTable,
    objects: Vec<Object<S::Action>>,
    /// Oldest first, so that a caller who stops early has the earliest violations.
    dirty_objects: VecDeque<u32>,
    /// Steps that were granted but not yet spent.
    saved_steps: u64,
    violations: Vec<Violation>,
}

impl<S: Specification> LiveChecker<S> {
    pub fn new(spec: S) -> Self {
        Self {
            spec,
            object_indexes: IntTable::default(),
            objects: Vec::new(),
            dirty_objects: VecDeque::new(),
            saved_steps: 0,
            violations: Vec::new(),
        }
    }

    /// Records an invocation on the object `key`. The position `at` must be greater than all earlier ones.
    pub fn begin(&mut self, key: u64, process: u64, at: u32, action: S::Action) -> CallId {
        let object = self.object_indexes.get_or_insert(key, self.objects.len() as u32);
        if object as usize == self.objects.len() {
            let (calls, violating_ends) = Default::default();
            self.objects.push(Object { key, calls, violating_ends, dirty: false, undecided: None });
        }
        let calls = &mut self.objects[object as usize].calls;
        calls.push(Call { process, begin: at, end: End::Unknown, action });
        CallId { object, call: calls.len() as u32 - 1 }
    }

    /// Records a completion, whose position must be greater than all earlier ones. `action` replaces the
    /// invoked action and carries the result.
    pub fn end(&mut self, id: CallId, end: End, action: S::Action) {
        let object = &mut self.objects[id.object as usize];
        let call = &mut object.calls[id.call as usize];
        (call.end, call.action) = (end, action);
        if end != End::Unknown && !object.dirty {
            object.dirty = true;
            self.dirty_objects.push_back(id.object);
        }
    }

    /// Grants `steps` more steps and returns whether all objects have been checked. The final verdict does
    /// not depend on how the steps are split across calls.
    pub fn work(&mut self, steps: u64) -> bool {
        self.saved_steps = self.saved_steps.saturating_add(steps);
        while let Some(index) = self.dirty_objects.front() {
            let object = &mut self.objects[*index as usize];
            let Some(steps_left) = self.saved_steps.checked_sub(STEPS_PER_CALL * object.calls.len() as u64)
            else {
                return false;
            };
            self.saved_steps = steps_left;
            object.undecided = None;
            let (verdict, spent) = check_and_count(&self.spec, &object.calls, SEARCH_BUDGET);
            if !self.violations.is_empty() {
                self.saved_steps = self.saved_steps.saturating_sub(spent.saturating_sub(FREE_SEARCH_STEPS));
            }
            match verdict {
                Verdict::Violated { op } => {
                    let at = object.calls[op].end.position().unwrap_or_default();
                    let violation = Violation { key: object.key, call: op, at };
                    let end = core::mem::replace(&mut object.calls[op].end, End::Unknown);
                    object.violating_ends.push((op, end));
                    self.violations.insert(self.violations.partition_point(|other| other.at < at), violation);
                    continue;
                }
                Verdict::Undecided => {
                    object.undecided = object.calls.iter().filter_map(|call| call.end.position()).max()
                }
                Verdict::Linearizable => {}
            }
            object.dirty = false;
            self.dirty_objects.pop_front();
        }
        self.saved_steps = 0;
        true
    }

    /// All violations found so far, in order of completion.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Returns whether some object was undecided as of position `at`.
    pub fn undecided(&self, at: u32) -> bool {
        self.objects.iter().any(|object| object.undecided.is_some_and(|since| since <= at))
    }

    /// Returns the operations on the violation's object, with the real outcome of the violating operation,
    /// and with those of other violations pending.
    pub fn calls(&self, violation: &Violation) -> Vec<Call<S::Action>> {
        let object =
            self.object_indexes.get(violation.key).and_then(|index| self.objects.get(index as usize));
        let Some(object) = object else { return Vec::new() };
        let mut calls = object.calls.clone();
        if let Some((call, end)) = object.violating_ends.iter().find(|(call, _)| *call == violation.call) {
            calls[*call].end = *end;
        }
        calls
    }

    pub fn spec(&self) -> &S {
        &self.spec
    }
}
