//! A set whose reads return all elements.
//!
//! Without removes, the `grow_only` check decides linearizability. With removes, a quick test finds obvious
//! violations, and the search decides the rest.

use std::sync::Arc;

use super::grow_only::{Adds, GrowthOrder, Stage, isolate};
use super::{Conflict, DirectVerdict, PrefixCall, Specification};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Set;

/// An operation on a set. Elements are IDs that the caller assigns.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// Adds this element. Does nothing if it is present.
    Add(u32),
    /// Removes this element. Does nothing if it is absent.
    Remove(u32),
    /// A read that returned these elements, which must be sorted. A duplicate is a violation.
    Read(Arc<[u32]>),
}

impl Specification for Set {
    type Action = Action;
    type State = Vec<u32>;

    fn initial(&self) -> Vec<u32> {
        Vec::new()
    }

    fn apply(&self, state: &Vec<u32>, action: &Action, next: &mut Vec<Vec<u32>>) {
        match action {
            Action::Add(element) => {
                let mut elements = state.clone();
                if let Err(index) = elements.binary_search(element) {
                    elements.insert(index, *element);
                }
                next.push(elements);
            }
            Action::Remove(element) => {
                next.push(state.iter().copied().filter(|other| other != element).collect())
            }
            Action::Read(contents) if state[..] == **contents => next.push(state.clone()),
            Action::Read(_) => {}
        }
    }

    fn pending_form(&self, action: &Action) -> Option<Action> {
        (!matches!(action, Action::Read(_))).then(|| action.clone())
    }

    fn is_read_only(&self, action: &Action) -> bool {
        matches!(action, Action::Read(_))
    }

    fn direct(&self, calls: &[PrefixCall<Action>]) -> DirectVerdict {
        if calls.iter().any(|call| matches!(call.action, Action::Remove(_))) {
            return check_with_removes(calls).err().unwrap_or(DirectVerdict::Unclear);
        }
        check_grow_only(calls).err().unwrap_or(DirectVerdict::Linearizable)
    }

    fn isolate_conflict(&self, calls: &[PrefixCall<Action>], conflict: &Conflict) -> Vec<PrefixCall<Action>> {
        let added = |action: &Action| if let Action::Add(element) = action { Some(*element) } else { None };
        isolate(calls, conflict, added, |action, elements| match action {
            Action::Read(contents) => {
                Action::Read(contents.iter().copied().filter(|other| elements.contains(other)).collect())
            }
            Action::Add(_) | Action::Remove(_) => action.clone(),
        })
    }
}

/// Looks for a read that returns an element that was definitely absent, or omits one that was definitely
/// present.
fn check_with_removes(calls: &[PrefixCall<Action>]) -> Result<(), DirectVerdict> {
    // Both hold `(element, call index)` pairs.
    let mut adds: Vec<(u32, usize)> = Vec::new();
    let mut removes: Vec<(u32, usize)> = Vec::new();
    for (index, call) in calls.iter().enumerate() {
        match call.action {
            Action::Add(element) => adds.push((element, index)),
            Action::Remove(element) => removes.push((element, index)),
            Action::Read(_) => {}
        }
    }
    adds.sort_unstable();
    removes.sort_unstable();
    let calls_for = |all: &[(u32, usize)], element: u32| -> Vec<usize> {
        let from = all.partition_point(|(other, _)| *other < element);
        all[from..].iter().take_while(|(other, _)| *other == element).map(|(_, call)| *call).collect()
    };
    for (read, call) in calls.iter().enumerate() {
        let Action::Read(contents) = &call.action else { continue };
        if let Some(duplicate) = contents.windows(2).find(|pair| pair[0] == pair[1]) {
            return Err(DirectVerdict::proven_by(vec![read], vec![duplicate[0]]));
        }
        for element in contents.iter().copied() {
            let mut earlier_adds = calls_for(&adds, element);
            earlier_adds.retain(|add| calls[*add].begin < call.end);
            let definitely_removes = |remove: &usize| {
                let remove = &calls[*remove];
                remove.end < call.begin && earlier_adds.iter().all(|add| calls[*add].end < remove.begin)
            };
            if earlier_adds.is_empty() {
                // The element was never added, or only after the read completed.
                let later = calls_for(&adds, element).into_iter().chain([read]);
                return Err(DirectVerdict::proven_by(later.collect(), vec![element]));
            }
            if let Some(remove) = calls_for(&removes, element).into_iter().find(definitely_removes) {
                earlier_adds.extend([remove, read]);
                return Err(DirectVerdict::proven_by(earlier_adds, vec![element]));
            }
        }
        for (element, add) in adds.iter().filter(|(_, add)| calls[*add].end < call.begin) {
            let may_remove =
                |remove: &usize| calls[*remove].begin < call.end && calls[*remove].end > calls[*add].begin;
            if contents.binary_search(element).is_err()
                && !calls_for(&removes, *element).iter().any(may_remove)
            {
                return Err(DirectVerdict::proven_by(vec![*add, read], vec![*element]));
            }
        }
    }
    Ok(())
}

/// Decides a history without removes. Its reads, sorted by size, must each contain the previous one.
fn check_grow_only(calls: &[PrefixCall<Action>]) -> Result<(), DirectVerdict> {
    let (mut adds, mut reads) = (Adds::new(), Vec::new());
    for (index, call) in calls.iter().enumerate() {
        match &call.action {
            Action::Add(element) => adds.push((u64::from(*element), index)),
            Action::Remove(_) => {}
            Action::Read(contents) => reads.push((index, &contents[..])),
        }
    }
    adds.sort_unstable();
    reads.sort_by_key(|(_, contents)| contents.len());
    let mut order = GrowthOrder::new(calls, &adds);
    let mut previous: &[u32] = &[];
    let mut newest = None;
    for group in reads.chunk_by(|a, b| a.1.len() == b.1.len()) {
        for (index, (read, contents)) in group.iter().enumerate() {
            if let Some(duplicate) = contents.windows(2).find(|pair| pair[0] == pair[1]) {
                return Err(DirectVerdict::proven_by(vec![*read], vec![duplicate[0]]));
            }
            // Each read must contain the previous one, so reads of the same size must be equal.
            if let Some(lost) = first_missing(previous, contents) {
                let other =
                    if index > 0 { group[index - 1].0 } else { first_read_of_len(&reads, previous.len()) };
                let extra = first_missing(contents, previous);
                return Err(DirectVerdict::proven_by(
                    vec![other, *read],
                    core::iter::once(lost).chain(extra).collect(),
                ));
            }
            if index == 0 {
                let new: Vec<u64> = contents
                    .iter()
                    .filter(|element| previous.binary_search(element).is_err())
                    .map(|element| u64::from(*element))
                    .collect();
                order.push(&Stage::Added { items: &new, first_read: *read })?;
                (previous, newest) = (contents, new.first().copied());
            }
        }
        let read_calls: Vec<usize> = group.iter().map(|(call, _)| *call).collect();
        order.push(&Stage::Read { reads: &read_calls, new_item: newest })?;
    }
    let mut unseen = adds.iter().filter(|(element, _)| previous.binary_search(&(*element as u32)).is_err());
    unseen.try_for_each(|(element, add)| order.check_add(*add, *element))
}

/// Returns the first of `elements` that `others` lacks. Both must be sorted.
fn first_missing(elements: &[u32], others: &[u32]) -> Option<u32> {
    let mut others = others.iter();
    elements.iter().find(|element| !others.by_ref().any(|other| other == *element)).copied()
}

/// Returns the call index of the first read with `len` elements. `reads` must be sorted by size.
fn first_read_of_len(reads: &[(usize, &[u32])], len: usize) -> usize {
    reads[reads.partition_point(|(_, contents)| contents.len() < len)].0
}
