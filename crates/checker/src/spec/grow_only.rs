//! Decides linearizability of grow-only objects whose reads return the whole contents, without a search.
//!
//! Sorting the reads by size fixes their order, and whatever one read has more than the previous one was
//! added between the two. This gives a sequence of [`Stage`]s. The history is linearizable exactly if no call
//! in that sequence completed before a call of an earlier stage was invoked.
//!
//! An *item* identifies something that can be added. Its low 32 bits are the element, and the log uses the
//! high bits to tell equal entries apart.

use super::{Conflict, DirectVerdict, OPEN, PrefixCall};

/// Pairs of an item and the index of a call that adds it, sorted.
pub(super) type Adds = Vec<(u64, usize)>;

/// A group of calls that can be linearized in any order among themselves.
pub(super) enum Stage<'a> {
    /// The adds of `items`, which the call `first_read` is the first to return.
    Added { items: &'a [u64], first_read: usize },
    /// Reads with the same result, and an item that no earlier read returned.
    Read { reads: &'a [usize], new_item: Option<u64> },
}

/// The call with the latest invocation in the stages so far.
#[derive(Clone, Copy, Default)]
struct Latest {
    begin: u32,
    call: usize,
    /// If the call is an add, its item and the first read that returned it.
    added: Option<(u64, usize)>,
}

/// Checks a sequence of stages against real time.
pub(super) struct GrowthOrder<'a, A> {
    calls: &'a [PrefixCall<A>],
    adds: &'a Adds,
    latest: Latest,
}

pub(super) fn element(item: u64) -> u32 {
    item as u32
}

impl<'a, A> GrowthOrder<'a, A> {
    pub(super) fn new(calls: &'a [PrefixCall<A>], adds: &'a Adds) -> Self {
        Self { calls, adds, latest: Latest::default() }
    }

    fn adds_of(&self, item: u64) -> &'a [(u64, usize)] {
        let from = self.adds.partition_point(|(other, _)| *other < item);
        let rest = &self.adds[from..];
        &rest[..rest.partition_point(|(other, _)| *other == item)]
    }

    /// Appends a stage, or returns the conflict if it contradicts real time.
    pub(super) fn push(&mut self, stage: &Stage) -> Result<(), DirectVerdict> {
        let mut latest = self.latest;
        match stage {
            Stage::Added { items, first_read: read } => {
                for item in *items {
                    let adds = self.adds_of(*item);
                    // Any add of the item may have been the effective one. The earliest constrains later
                    // stages least.
                    let add_calls = adds.iter().map(|(_, call)| *call);
                    let Some(first) = add_calls.min_by_key(|add| self.calls[*add].begin) else {
                        return Err(DirectVerdict::proven_by(vec![*read], vec![element(*item)]));
                    };
                    for (_, add) in adds {
                        self.check_add(*add, *item)?;
                    }
                    if self.calls[first].begin > latest.begin {
                        let begin = self.calls[first].begin;
                        latest = Latest { begin, call: first, added: Some((*item, *read)) };
                    }
                }
            }
            Stage::Read { reads, new_item } => {
                for read in *reads {
                    if self.calls[*read].end < self.latest.begin {
                        let item = self.latest.added.map(|(item, _)| item).or(*new_item);
                        let calls = vec![*read, self.latest.call];
                        return Err(DirectVerdict::proven_by(calls, item.into_iter().map(element).collect()));
                    }
                    if self.calls[*read].begin > latest.begin {
                        latest = Latest { begin: self.calls[*read].begin, call: *read, added: None };
                    }
                }
            }
        }
        self.latest = latest;
        Ok(())
    }

    /// Checks that the call `add` can come after all stages so far.
    pub(super) fn check_add(&self, add: usize, item: u64) -> Result<(), DirectVerdict> {
        if self.calls[add].end == OPEN || self.calls[add].end > self.latest.begin {
            return Ok(());
        }
        let (mut calls, mut elements) = (vec![add, self.latest.call], vec![element(item)]);
        if let Some((earlier, read)) = self.latest.added {
            calls.push(read);
            elements.push(element(earlier));
        }
        Err(DirectVerdict::proven_by(calls, elements))
    }
}

/// Implements [`Specification::isolate_conflict`](super::Specification::isolate_conflict) for grow-only objects.
///
/// Reads are projected onto the conflict's elements. If the conflict has no add for one of those elements,
/// the history's adds of it are appended as pending calls.
pub(super) fn isolate<A: Clone>(
    calls: &[PrefixCall<A>],
    conflict: &Conflict,
    added_element: impl Fn(&A) -> Option<u32>,
    project: impl Fn(&A, &[u32]) -> A,
) -> Vec<PrefixCall<A>> {
    let mut isolated: Vec<PrefixCall<A>> = conflict.calls.iter().map(|call| calls[*call].clone()).collect();
    if conflict.elements.is_empty() {
        return isolated;
    }
    for call in &mut isolated {
        call.action = project(&call.action, &conflict.elements);
    }
    for element in &conflict.elements {
        let adds = |call: &PrefixCall<A>| added_element(&call.action) == Some(*element);
        if !isolated.iter().any(adds) {
            let others = calls.iter().filter(|call| adds(call));
            isolated.extend(others.map(|other| PrefixCall { begin: 0, end: OPEN, ..other.clone() }));
        }
    }
    isolated
}
