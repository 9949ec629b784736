//! A non-reentrant lock: it has at most one owner, and only that owner can release it.

use std::collections::BTreeMap;

use super::{OPEN, PrefixCall, RemovalGroup, Specification};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mutex;

/// An operation on a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// This owner acquires the lock.
    Acquire(u64),
    /// This owner releases the lock.
    Release(u64),
}

impl Specification for Mutex {
    type Action = Action;
    /// The current owner.
    type State = Option<u64>;

    fn initial(&self) -> Option<u64> {
        None
    }

    fn apply(&self, state: &Option<u64>, action: &Action, next: &mut Vec<Option<u64>>) {
        match action {
            Action::Acquire(owner) if state.is_none() => next.push(Some(*owner)),
            Action::Release(owner) if *state == Some(*owner) => next.push(None),
            Action::Acquire(_) | Action::Release(_) => {}
        }
    }

    fn pending_form(&self, action: &Action) -> Option<Action> {
        Some(*action)
    }

    fn is_read_only(&self, _: &Action) -> bool {
        false
    }

    fn prune(&self, calls: &mut Vec<PrefixCall<Action>>) {
        // A pending acquire without a later release can only block others, so assume that it did not happen.
        let mut last_release = BTreeMap::new();
        for call in calls.iter() {
            if let Action::Release(owner) = call.action {
                let last = last_release.entry(owner).or_insert(0);
                *last = call.end.max(*last);
            }
        }
        calls.retain(|call| match call.action {
            Action::Acquire(owner) => {
                call.end != OPEN || last_release.get(&owner).is_some_and(|last| *last > call.begin)
            }
            Action::Release(_) => true,
        });
    }

    /// Groups each acquire with its owner's releases up to that owner's next acquire.
    fn removal_groups(&self, calls: &[PrefixCall<Action>]) -> Vec<RemovalGroup> {
        let mut current_group: BTreeMap<u64, u64> = BTreeMap::new();
        let mut group_count = 0;
        let mut group_of = |call: &PrefixCall<Action>| match call.action {
            Action::Acquire(owner) => {
                group_count += 1;
                current_group.insert(owner, group_count);
                RemovalGroup::Shared(group_count)
            }
            Action::Release(owner) => {
                current_group.get(&owner).map_or(RemovalGroup::Single, |group| RemovalGroup::Shared(*group))
            }
        };
        calls.iter().map(&mut group_of).collect()
    }
}
