//! Matches the enqueues and dequeues of an element that occurs several times.
//!
//! The matching is greedy and keeps each copy in the queue for as short a time as possible.

use std::collections::{BTreeSet, VecDeque};

use super::super::{OPEN, PrefixCall};
use super::Action;

/// The invocation or completion of a call.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Event {
    position: u32,
    is_dequeue: bool,
    call: usize,
}

/// Returns `(enqueue, dequeue)` pairs of call indexes. The dequeue is `None` for a copy that stays in the
/// queue. Returns `None` if some dequeue has no match.
pub(super) fn match_operations(
    calls: &[PrefixCall<Action>],
    enqueues: &[usize],
    dequeues: &[usize],
) -> Option<Vec<(usize, Option<usize>)>> {
    let mut events = Vec::new();
    for (group, is_dequeue) in [(enqueues, false), (dequeues, true)] {
        for &call in group {
            let PrefixCall { begin, end, .. } = calls[call];
            events.push(Event { position: begin, is_dequeue, call });
            if end != OPEN {
                events.push(Event { position: end, is_dequeue, call });
            }
        }
    }
    events.sort_unstable();
    let mut pairs = Vec::with_capacity(enqueues.len());
    // Unmatched enqueues that have completed, oldest first.
    let mut in_queue = VecDeque::new();
    // Unmatched enqueues that are in flight, by completion.
    let mut open_enqueues = BTreeSet::new();
    // Unmatched enqueues that never complete.
    let mut pending_enqueues = Vec::new();
    // Unmatched dequeues that are in flight, by completion.
    let mut open_dequeues = BTreeSet::new();
    for Event { position, is_dequeue, call } in events {
        let PrefixCall { begin, end, .. } = calls[call];
        let is_invocation = position == begin;
        match (is_dequeue, is_invocation) {
            // An enqueue is invoked.
            (false, true) if end == OPEN => pending_enqueues.push(call),
            (false, true) => drop(open_enqueues.insert((end, call))),
            // An unmatched enqueue completes.
            (false, false) if open_enqueues.remove(&(end, call)) => match open_dequeues.pop_first() {
                Some((_, dequeue)) => pairs.push((call, Some(dequeue))),
                None => in_queue.push_back(call),
            },
            // A dequeue is invoked.
            (true, true) => match in_queue.pop_front() {
                Some(enqueue) => pairs.push((enqueue, Some(call))),
                None => drop(open_dequeues.insert((end, call))),
            },
            // An unmatched dequeue completes, so it must take an enqueue that has not completed.
            (true, false) if open_dequeues.remove(&(end, call)) => {
                let enqueue = open_enqueues
                    .pop_first()
                    .map(|(_, enqueue)| enqueue)
                    .or_else(|| pending_enqueues.pop())?;
                pairs.push((enqueue, Some(call)));
            }
            // A call that is already matched completes.
            (_, false) => {}
        }
    }
    pairs.extend(in_queue.into_iter().map(|enqueue| (enqueue, None)));
    Some(pairs)
}
