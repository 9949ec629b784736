//! An append-only log whose polls return all entries in order.
//!
//! If all entries are distinct, the `grow_only` check decides linearizability without a search. If an entry
//! repeats, that check matches its first append with its first occurrence, and so on. If this matching fails,
//! the search decides.

use std::sync::Arc;

use super::grow_only::{Adds, GrowthOrder, Stage, isolate};
use super::{Conflict, DirectVerdict, OPEN, PrefixCall, Specification};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Log;

/// An operation on a log. Entries are IDs that the caller assigns.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    Append(u32),
    /// A poll that returned these entries.
    Poll(Arc<[u32]>),
}

impl Specification for Log {
    type Action = Action;
    type State = Vec<u32>;

    fn initial(&self) -> Vec<u32> {
        Vec::new()
    }

    fn apply(&self, state: &Vec<u32>, action: &Action, next: &mut Vec<Vec<u32>>) {
        match action {
            Action::Append(entry) => {
                let mut appended = state.clone();
                appended.push(*entry);
                next.push(appended);
            }
            Action::Poll(contents) if state[..] == **contents => next.push(state.clone()),
            Action::Poll(_) => {}
        }
    }

    fn pending_form(&self, action: &Action) -> Option<Action> {
        matches!(action, Action::Append(_)).then(|| action.clone())
    }

    fn is_read_only(&self, action: &Action) -> bool {
        matches!(action, Action::Poll(_))
    }

    fn prune(&self, calls: &mut Vec<PrefixCall<Action>>) {
        // A pending append that no poll saw can be assumed not to have happened.
        let polled_by = |call: &PrefixCall<Action>| {
            if let Action::Poll(contents) = &call.action { contents.to_vec() } else { Vec::new() }
        };
        let mut polled: Vec<u32> = calls.iter().flat_map(polled_by).collect();
        polled.sort_unstable();
        polled.dedup();
        calls.retain(|call| match call.action {
            Action::Append(entry) => call.end != OPEN || polled.binary_search(&entry).is_ok(),
            Action::Poll(_) => true,
        });
    }

    fn direct(&self, calls: &[PrefixCall<Action>]) -> DirectVerdict {
        let mut repeated = false;
        match check_grow_only(calls, &mut repeated) {
            Ok(()) => DirectVerdict::Linearizable,
            Err(_) if repeated => DirectVerdict::Unclear,
            Err(verdict) => verdict,
        }
    }

    fn isolate_conflict(&self, calls: &[PrefixCall<Action>], conflict: &Conflict) -> Vec<PrefixCall<Action>> {
        let added = |action: &Action| if let Action::Append(entry) = action { Some(*entry) } else { None };
        isolate(calls, conflict, added, |action, entries| match action {
            Action::Poll(contents) => {
                Action::Poll(contents.iter().copied().filter(|other| entries.contains(other)).collect())
            }
            Action::Append(_) => action.clone(),
        })
    }
}

/// Makes repeated entries distinct: the high 32 bits count the entry's earlier occurrences.
fn number_occurrences(entries: impl Iterator<Item = u32>) -> Vec<u64> {
    let mut sorted: Vec<(u32, usize)> = entries.zip(0..).collect();
    sorted.sort_unstable();
    let mut items = vec![0; sorted.len()];
    for group in sorted.chunk_by(|a, b| a.0 == b.0) {
        for ((entry, index), occurrence) in group.iter().zip(0u64..) {
            items[*index] = (occurrence << 32) | u64::from(*entry);
        }
    }
    items
}

/// Checks the log without a search. Sets `repeated` if an error may be due to how equal entries were matched.
fn check_grow_only(calls: &[PrefixCall<Action>], repeated: &mut bool) -> Result<(), DirectVerdict> {
    let (mut appends, mut polls) = (Vec::new(), Vec::new());
    for (index, call) in calls.iter().enumerate() {
        match &call.action {
            Action::Append(entry) => appends.push((*entry, index)),
            Action::Poll(contents) => polls.push((index, &contents[..])),
        }
    }
    polls.sort_by_key(|(_, contents)| contents.len());
    // Each poll must be a prefix of the next longer one.
    for pair in polls.windows(2) {
        let [(earlier, shorter), (later, longer)] = [pair[0], pair[1]];
        if let Some(index) = (0..shorter.len()).find(|index| shorter[*index] != longer[*index]) {
            return Err(DirectVerdict::proven_by(vec![earlier, later], vec![shorter[index], longer[index]]));
        }
    }
    // Among equal entries, match the completed appends first, because they must be in the log.
    appends.sort_by_key(|(_, index)| calls[*index].end == OPEN);
    let items = number_occurrences(appends.iter().map(|(entry, _)| *entry));
    *repeated = items.iter().any(|item| item >> 32 > 0);
    let mut adds: Adds = items.into_iter().zip(appends.iter().map(|(_, call)| *call)).collect();
    adds.sort_unstable();
    let longest = number_occurrences(polls.last().iter().flat_map(|(_, contents)| contents.iter().copied()));
    let was_never_appended = |item: &&u64| adds.binary_search_by_key(*item, |add| add.0).is_err();
    if let Some(item) = longest.iter().find(was_never_appended) {
        // The poll has more copies of the entry than were appended, which no matching can explain.
        *repeated = false;
        let first = polls
            .partition_point(|(_, contents)| !number_occurrences(contents.iter().copied()).contains(item));
        return Err(DirectVerdict::proven_by(vec![polls[first].0], vec![*item as u32]));
    }
    let mut order = GrowthOrder::new(calls, &adds);
    let mut visible_len = 0;
    for group in polls.chunk_by(|a, b| a.1.len() == b.1.len()) {
        let (first, contents) = group[0];
        let new = &longest[visible_len..contents.len()];
        for item in new {
            order.push(&Stage::Added { items: &[*item], first_read: first })?;
        }
        visible_len = contents.len();
        let poll_calls: Vec<usize> = group.iter().map(|(call, _)| *call).collect();
        order.push(&Stage::Read { reads: &poll_calls, new_item: new.first().copied() })?;
    }
    let mut visible = longest;
    visible.sort_unstable();
    let mut unseen = adds.iter().filter(|(item, _)| visible.binary_search(item).is_err());
    unseen.try_for_each(|(item, add)| order.check_add(*add, *item))
}
