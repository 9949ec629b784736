//! Finds register reads that are impossible in any order, without a search.
//!
//! A read is impossible if no operation can have written its value, or if every writer of that value
//! completed before the register definitely held another one. This catches violations in histories that have
//! too many pending operations to search. Finding nothing does not prove that the history is linearizable.

use super::ops::{End, Ops};
use crate::model::Action;
use crate::table::IntMap;

/// The completion position of a pending operation.
const OPEN: u32 = u32::MAX - 1;

/// Evidence that the register held `value` at some point at or after position `since`.
///
/// Positions in this module are shifted by one, so that position 0 belongs to the initial value.
#[derive(Clone, Copy, Default)]
struct Sighting {
    since: u32,
    value: u32,
}

/// The latest sighting, and the latest one with a different value.
#[derive(Clone, Copy, Default)]
struct RecentValues {
    latest: Sighting,
    runner_up: Sighting,
}

impl RecentValues {
    /// Records that an operation invoked at `since` left `value` in the register.
    fn record(&mut self, since: u32, value: u32) {
        if value == self.latest.value {
            self.latest.since = self.latest.since.max(since);
        } else if since > self.latest.since {
            self.runner_up = self.latest;
            self.latest = Sighting { since, value };
        } else if since > self.runner_up.since {
            self.runner_up = Sighting { since, value };
        }
    }

    /// The position of the latest sighting of any other value, or 0.
    fn latest_other_than(&self, value: u32) -> u32 {
        let others = [self.latest, self.runner_up].into_iter().filter(|sighting| sighting.value != value);
        others.map(|sighting| sighting.since).max().unwrap_or(0)
    }
}

/// The values that may have been written so far.
#[derive(Default)]
struct Writers {
    /// For each value, the latest completion among its writers.
    last_write_end: IntMap<u32>,
    /// CAS operations whose expected value has no writer yet, as `(new value, completion)` by expected value.
    blocked_cas: IntMap<Vec<(u32, u32)>>,
}

impl Writers {
    /// Adds a writer of `value`, which also unblocks the CAS operations that expect it.
    fn add(&mut self, value: u32, end_position: u32) {
        let mut worklist = vec![(value, end_position)];
        while let Some((value, end_position)) = worklist.pop() {
            let last = self.last_write_end.get_or_insert(u64::from(value), 0);
            *last = end_position.max(*last);
            worklist.extend(core::mem::take(self.blocked_cas.get_or_insert(u64::from(value), Vec::new())));
        }
    }
}

/// Finds the first impossible read and returns the operation whose completion proves the violation.
///
/// That is usually the read itself. But a write that is still in flight when the read completes could explain its
/// result, until that write turns out to have failed. So if any operations in flight fail later, this returns the
/// last of them to fail: from then on, none of them can explain the read.
pub(crate) fn find_impossible_read(ops: &Ops) -> Option<usize> {
    let mut writers = Writers::default();
    // The initial value, 0, counts as written at position 0.
    writers.add(0, 0);
    let mut recent = RecentValues::default();
    // The value of `recent` when each operation was invoked. `Ops` numbers the operations in invocation order, so
    // pushing one entry per invocation makes `op` the index.
    let mut recent_at_invocation = Vec::with_capacity(ops.list().len());
    // A failed operation had no effect, but that is not known until it completes.
    let mut failed_ops: Vec<usize> = Vec::new();
    for endpoint in ops.endpoints() {
        let op = endpoint.op();
        let operation = ops.list()[op];
        if !endpoint.is_completion() {
            let end_position = operation.end.position().map_or(OPEN, |end| end + 1);
            match operation.action {
                _ if matches!(operation.end, End::Failed(_)) => failed_ops.push(op),
                Action::Write(value) => writers.add(value, end_position),
                Action::Cas(old, new) if writers.last_write_end.get(u64::from(old)).is_some() => {
                    writers.add(new, end_position)
                }
                Action::Cas(old, new) => {
                    writers.blocked_cas.get_or_insert(u64::from(old), Vec::new()).push((new, end_position))
                }
                _ => {}
            }
            recent_at_invocation.push(recent);
        } else if let End::Done(end) = operation.end {
            // The read is impossible if its value has no writer, or was replaced before the read began.
            if let Action::Read(value) | Action::Cas(value, _) = operation.action
                && writers.last_write_end.get(u64::from(value)).is_none_or(|end_position| {
                    *end_position < recent_at_invocation[op].latest_other_than(value)
                })
            {
                let fails_later =
                    |op: &usize| ops.list()[*op].end.position().is_some_and(|position| position > end);
                let last_failure = failed_ops
                    .into_iter()
                    .filter(fails_later)
                    .max_by_key(|op| ops.list()[*op].end.position());
                return Some(last_failure.unwrap_or(op));
            }
            if let Action::Read(value) | Action::Write(value) | Action::Cas(_, value) = operation.action {
                recent.record(operation.begin + 1, value);
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    use Action::{Cas, Read, Write};

    /// Runs the actions one after another. The outcome is `o` for ok, `f` for failed and `?` for pending.
    fn first_impossible(list: &[(Action, char)]) -> Option<usize> {
        let mut ops = Ops::new();
        let mut position = 0;
        for (action, outcome) in list {
            let op = ops.begin(0, position + 1, *action);
            position += 2;
            match outcome {
                'o' => ops.done(op, position, *action),
                'f' => ops.failed(op, position),
                _ => {}
            }
        }
        find_impossible_read(&ops)
    }

    #[test]
    fn values_come_from_writes_and_from_cas_that_can_succeed() {
        assert_eq!(first_impossible(&[(Read(0), 'o'), (Write(1), '?'), (Read(1), 'o')]), None);
        assert_eq!(first_impossible(&[(Write(1), 'o'), (Read(2), 'o'), (Write(2), 'o')]), Some(1));
        assert_eq!(first_impossible(&[(Cas(0, 1), '?'), (Cas(1, 2), '?'), (Read(2), 'o')]), None);
        // A CAS can succeed only if its expected value is written, even by a later invocation.
        assert_eq!(first_impossible(&[(Cas(3, 4), '?'), (Cas(4, 3), '?'), (Read(4), 'o')]), Some(2));
        assert_eq!(first_impossible(&[(Cas(3, 4), '?'), (Write(3), '?'), (Read(4), 'o')]), None);
        assert_eq!(first_impossible(&[(Cas(3, 4), 'o')]), Some(0));
        assert_eq!(first_impossible(&[(Write(1), 'f'), (Read(1), 'o')]), Some(1));
    }

    #[test]
    fn overwritten_values_cannot_be_read() {
        let gone = [(Write(1), 'o'), (Cas(0, 5), '?'), (Write(2), 'o'), (Read(1), 'o')];
        assert_eq!(first_impossible(&gone), Some(3));
        assert_eq!(first_impossible(&[(Write(1), 'o'), (Write(2), 'o'), (Read(0), 'o')]), Some(2));
        assert_eq!(
            first_impossible(&[(Write(1), 'o'), (Cas(0, 2), '?'), (Read(2), 'o'), (Read(1), 'o')]),
            Some(3)
        );
        // The old value stays possible if a write of it is pending, or if the overwrite is pending.
        assert_eq!(first_impossible(&[(Write(1), '?'), (Write(2), 'o'), (Read(1), 'o')]), None);
        assert_eq!(first_impossible(&[(Write(1), 'o'), (Write(2), '?'), (Read(1), 'o')]), None);
        assert_eq!(
            first_impossible(&[(Write(1), 'o'), (Cas(2, 1), '?'), (Write(2), 'o'), (Read(1), 'o')]),
            None
        );
    }

    #[test]
    fn a_write_may_take_effect_until_it_fails() {
        let mut ops = Ops::new();
        let write = ops.begin(0, 1, Write(1));
        let read = ops.begin(1, 2, Read(0));
        ops.done(read, 3, Read(1));
        assert_eq!(find_impossible_read(&ops), None);
        ops.failed(write, 4);
        assert_eq!(find_impossible_read(&ops), Some(write));
    }
}
