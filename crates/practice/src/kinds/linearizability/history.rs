//! Asks the checker about a history, about subsets of its operations, and about orders of them.

use netsplit_checker::linear::{self, BUDGET, Ops, Verdict};
use netsplit_checker::model::{Action, Model};
use netsplit_checker::witness::linearize_without;
use netsplit_sim::small;

use crate::kinds::registers::Operation;

/// The value that the run writes before the history starts.
pub(super) const INITIAL_VALUE: u32 = 1;

/// The operations in the order in which they start. Sets and orders are lists of indices, and sets are sorted.
pub(super) struct History(pub Vec<Operation>);

impl History {
    pub(crate) fn all(&self) -> Vec<usize> {
        (0..self.0.len()).collect()
    }

    /// Returns whether one operation ends before another starts.
    fn precedes(&self, first: usize, second: usize) -> bool {
        self.0[first].end < self.0[second].start
    }

    /// Returns an operation as the checker has it. Its registers start with the value 0.
    fn action(&self, index: usize) -> Action {
        let value = self.0[index].value - INITIAL_VALUE;
        if self.0[index].is_write { Action::Write(value) } else { Action::Read(value) }
    }

    /// Returns the history that has only the operations of a set.
    fn restricted_to(&self, set: &[usize]) -> Ops {
        let mut endpoints = Vec::new();
        for (op, index) in set.iter().enumerate() {
            endpoints.extend([(self.0[*index].start, op, true), (self.0[*index].end, op, false)]);
        }
        small::sort_by_key(&mut endpoints, |(time, ..)| (*time).into());
        let mut ops = Ops::new();
        for (position, (_, op, is_start)) in (0..).zip(endpoints) {
            if is_start {
                ops.begin(op as u64, position, self.action(set[op]));
            } else {
                ops.done(op, position, self.action(set[op]));
            }
        }
        ops
    }

    pub(crate) fn is_linearizable(&self, set: &[usize]) -> bool {
        linear::check(&self.restricted_to(set), Model::Register, BUDGET) == Verdict::Linearizable
    }

    /// Returns a valid order of a set, if it has one.
    pub(crate) fn linearization(&self, set: &[usize]) -> Option<Vec<usize>> {
        // No operation has the index `set.len()`, so none is left out.
        let order = linearize_without(&self.restricted_to(set), Model::Register, set.len(), BUDGET)?;
        Some(order.iter().map(|step| set[step.op]).collect())
    }

    /// Returns the position of the first read that has the wrong value if the operations run one by one in this order.
    pub(crate) fn first_wrong_read(&self, order: &[usize]) -> Option<usize> {
        let mut ops = Ops::new();
        for (position, index) in (0..).step_by(2).zip(order) {
            let op = ops.begin(0, position, self.action(*index));
            ops.done(op, position + 1, self.action(*index));
        }
        match linear::check(&ops, Model::Register, BUDGET) {
            Verdict::Violated { op } => Some(op),
            _ => None,
        }
    }

    /// Returns two operations of which the first precedes the second, although the order has them the other way around.
    pub(crate) fn reversed_pair(&self, order: &[usize]) -> Option<(usize, usize)> {
        pairs(order)
            .map(|(first, second)| (second, first))
            .find(|(first, second)| self.precedes(*first, *second))
    }

    pub(crate) fn is_valid_order(&self, order: &[usize]) -> bool {
        order.len() == self.0.len()
            && self.reversed_pair(order).is_none()
            && self.first_wrong_read(order).is_none()
    }

    /// Returns a read in the set and the write of its value, if that write is not in the set.
    pub(crate) fn missing_write(&self, set: &[usize]) -> Option<(usize, usize)> {
        set.iter().find_map(|read| {
            let write = self.0.iter().position(|it| it.is_write && it.value == self.0[*read].value)?;
            (!set.contains(&write)).then_some((*read, write))
        })
    }

    /// Returns every minimal set that has the write of each of its reads and is not linearizable, smallest first.
    pub(crate) fn conflicts(&self) -> Vec<Vec<usize>> {
        let members = |bits: u32| Vec::from_iter((0..self.0.len()).filter(|index| bits >> index & 1 == 1));
        let mut sets = Vec::from_iter((1..1 << self.0.len()).map(members));
        small::sort_by_key(&mut sets, |set| set.len() as u64);
        let mut conflicts: Vec<Vec<usize>> = Vec::new();
        for set in sets {
            let is_minimal = !conflicts.iter().any(|smaller| is_subset(smaller, &set));
            if is_minimal && self.missing_write(&set).is_none() && !self.is_linearizable(&set) {
                conflicts.push(set);
            }
        }
        conflicts
    }

    /// Returns the pairs of operations that make a conflict impossible. In each, the first precedes the second, so its
    /// value is the older one. Either two pairs contradict each other, or one pair makes the initial value the newer one.
    ///
    /// Gibbons and Korach, "Testing Shared Memories", show that there is no other kind of conflict if values are unique.
    pub(crate) fn contradiction(&self, conflict: &[usize]) -> Vec<(usize, usize)> {
        let values = |(first, second): (usize, usize)| (self.0[first].value, self.0[second].value);
        let ordered = pairs(conflict).filter(|pair| self.precedes(pair.0, pair.1));
        let ordered = Vec::from_iter(ordered.filter(|pair| values(*pair).0 != values(*pair).1));
        let proof = ordered.iter().find_map(|pair| match values(*pair) {
            (_, INITIAL_VALUE) => Some(vec![*pair]),
            (INITIAL_VALUE, _) => None,
            (older, newer) => {
                Some(vec![*pair, *ordered.iter().find(|other| values(**other) == (newer, older))?])
            }
        });
        proof.unwrap_or_default()
    }
}

/// Iterates over each item together with each later one.
pub(super) fn pairs(items: &[usize]) -> impl Iterator<Item = (usize, usize)> {
    (0..items.len()).flat_map(move |index| items[index + 1..].iter().map(move |later| (items[index], *later)))
}

pub(super) fn is_subset(part: &[usize], whole: &[usize]) -> bool {
    part.iter().all(|index| whole.contains(index))
}
