//! Registers: values that cannot be there, because nobody can have written them, or because all who did were over before
//! something else was there for certain. Whoever finds one makes a history inexplicable, however many operations of unknown
//! outcome there are for a search to try.

use super::ops::{End, Ops};
use crate::model::Action;
use crate::table::By;

/// Where something ends that may still happen.
const OPEN: u32 = u32::MAX - 1;

/// What was there for certain and when at the earliest, the latest such moment first; then the latest one with another value.
/// Positions count from 1 here: at 0 there is the initial value.
#[derive(Clone, Copy, Default)]
struct Certain([(u32, u32); 2]);

impl Certain {
    /// An operation that began then has left this value there.
    fn learn(&mut self, began: u32, value: u32) {
        let [first, second] = self.0;
        if value == first.1 {
            self.0[0].0 = first.0.max(began);
        } else if began > first.0 {
            self.0 = [(began, value), first];
        } else if began > second.0 {
            self.0[1] = (began, value);
        }
    }

    /// Since when at the earliest another value than this was there.
    fn other(&self, value: u32) -> u32 {
        self.0.iter().filter(|(_, there)| *there != value).map(|(began, _)| *began).max().unwrap_or(0)
    }
}

/// Who can have written which value.
#[derive(Default)]
struct Origins {
    /// When the last of a value's writers was over.
    known: By<u32>,
    /// What comparisons would write if they found a value that nobody has written yet.
    waiting: By<Vec<(u32, u32)>>,
}

impl Origins {
    /// Somebody may write this value until then.
    fn learn(&mut self, value: u32, over: u32) {
        let mut fresh = vec![(value, over)];
        while let Some((value, over)) = fresh.pop() {
            let last = self.known.slot(u64::from(value), 0);
            *last = over.max(*last);
            fresh.extend(core::mem::take(self.waiting.slot(u64::from(value), Vec::new())));
        }
    }
}

/// The first operation with whose end it is certain that one before found what cannot have been there.
pub(crate) fn impossible(ops: &Ops) -> Option<usize> {
    let mut origins = Origins::default();
    origins.learn(0, 0);
    let mut certain = Certain::default();
    // Of each operation: what was certain when it began.
    let mut before = Vec::with_capacity(ops.list().len());
    // Failed operations did not happen, but until their end that is not known.
    let mut failing: Vec<usize> = Vec::new();
    for entry in ops.order() {
        let op = (entry / 2) as usize;
        let it = ops.list()[op];
        if entry & 1 == 0 {
            let over = it.end.at().map_or(OPEN, |end| end + 1);
            match it.action {
                _ if matches!(it.end, End::Failed(_)) => failing.push(op),
                Action::Write(value) => origins.learn(value, over),
                Action::Cas(old, new) if origins.known.get(u64::from(old)).is_some() => {
                    origins.learn(new, over)
                }
                Action::Cas(old, new) => origins.waiting.slot(u64::from(old), Vec::new()).push((new, over)),
                _ => {}
            }
            before.push(certain);
        } else if let End::Done(end) = it.end {
            if let Action::Read(value) | Action::Cas(value, _) = it.action
                && origins.known.get(u64::from(value)).is_none_or(|over| *over < before[op].other(value))
            {
                let later = |op: &usize| ops.list()[*op].end.at().is_some_and(|at| at > end);
                let last = failing.into_iter().filter(later).max_by_key(|op| ops.list()[*op].end.at());
                return Some(last.unwrap_or(op));
            }
            if let Action::Read(value) | Action::Write(value) | Action::Cas(_, value) = it.action {
                certain.learn(it.begin + 1, value);
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    use Action::{Cas, Read, Write};

    /// Operations one after another: what, and whether it was answered, failed, or is open.
    fn first(list: &[(Action, char)]) -> Option<usize> {
        let mut ops = Ops::new();
        let mut at = 0;
        for (action, how) in list {
            let op = ops.begin(0, at + 1, *action);
            at += 2;
            match how {
                'o' => ops.done(op, at, *action),
                'f' => ops.failed(op, at),
                _ => {}
            }
        }
        impossible(&ops)
    }

    #[test]
    fn values_come_from_writes_and_from_comparisons_that_can_hold() {
        assert_eq!(first(&[(Read(0), 'o'), (Write(1), '?'), (Read(1), 'o')]), None);
        assert_eq!(first(&[(Write(1), 'o'), (Read(2), 'o'), (Write(2), 'o')]), Some(1));
        assert_eq!(first(&[(Cas(0, 1), '?'), (Cas(1, 2), '?'), (Read(2), 'o')]), None);
        // Only once what they compare with is there; also if that comes later.
        assert_eq!(first(&[(Cas(3, 4), '?'), (Cas(4, 3), '?'), (Read(4), 'o')]), Some(2));
        assert_eq!(first(&[(Cas(3, 4), '?'), (Write(3), '?'), (Read(4), 'o')]), None);
        assert_eq!(first(&[(Cas(3, 4), 'o')]), Some(0));
        assert_eq!(first(&[(Write(1), 'f'), (Read(1), 'o')]), Some(1));
    }

    #[test]
    fn values_are_gone_once_something_else_was_there_for_certain() {
        let gone = [(Write(1), 'o'), (Cas(0, 5), '?'), (Write(2), 'o'), (Read(1), 'o')];
        assert_eq!(first(&gone), Some(3));
        assert_eq!(first(&[(Write(1), 'o'), (Write(2), 'o'), (Read(0), 'o')]), Some(2));
        assert_eq!(first(&[(Write(1), 'o'), (Cas(0, 2), '?'), (Read(2), 'o'), (Read(1), 'o')]), Some(3));
        // Not while somebody may still write it, or if what came later may have been before.
        assert_eq!(first(&[(Write(1), '?'), (Write(2), 'o'), (Read(1), 'o')]), None);
        assert_eq!(first(&[(Write(1), 'o'), (Write(2), '?'), (Read(1), 'o')]), None);
        assert_eq!(first(&[(Write(1), 'o'), (Cas(2, 1), '?'), (Write(2), 'o'), (Read(1), 'o')]), None);
    }

    #[test]
    fn until_an_operation_fails_it_may_have_happened() {
        let mut ops = Ops::new();
        let write = ops.begin(0, 1, Write(1));
        let read = ops.begin(1, 2, Read(0));
        ops.done(read, 3, Read(1));
        assert_eq!(impossible(&ops), None);
        ops.failed(write, 4);
        assert_eq!(impossible(&ops), Some(write));
    }
}
