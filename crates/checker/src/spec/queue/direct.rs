//! Decides linearizability of a queue with distinct elements, without a search.
//!
//! Such a history can go wrong in only a few ways (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented
//! linearizability proofs", 2013), so it is enough to check these conditions:
//!
//! - Every dequeued element was enqueued before, and is dequeued only once.
//! - A dequeue that finds the queue empty overlaps a moment at which no element is definitely in the queue.
//! - For a FIFO queue, the real-time order of the enqueues, the real-time order of the dequeues, and the
//!   order within each drain do not contradict each other.
//!
//! Pending dequeues may have removed elements that no completed dequeue returned. Each element that must be
//! gone by some position needs its own pending dequeue that was invoked before then, so these are counted.
//!
//! A *pending* call has an unknown outcome, and its completion position is [`OPEN`]. A *drain* is one request
//! that dequeues until the queue is empty. Its steps are separate calls with the same invocation position.

use super::super::{DirectVerdict, OPEN, PrefixCall};
use super::{Action, duplicates};

/// The maximum number of elements to report as suspects for a wrong empty result.
const MAX_SUSPECTS: usize = 8;

/// The intervals in which an element entered and left the queue.
#[derive(Clone, Copy, Debug)]
struct Element {
    enqueue_begin: u32,
    enqueue_end: u32,
    /// [`OPEN`] if no completed dequeue returned the element.
    dequeue_begin: u32,
    dequeue_end: u32,
    /// The index of the enqueue call.
    enqueue: usize,
    /// The index of the dequeue call.
    dequeue: Option<usize>,
    /// The index of the element that the same drain returned just before this one.
    drained_after: Option<usize>,
}

impl Element {
    fn calls(&self) -> impl Iterator<Item = usize> {
        core::iter::once(self.enqueue).chain(self.dequeue)
    }
}

/// A call that found the queue empty at some moment in `from..to`.
struct EmptyResult {
    from: u32,
    to: u32,
    call: usize,
}

/// Checks the calls on a queue, which is FIFO if `ordered` is set.
pub(super) fn check(ordered: bool, calls: &[PrefixCall<Action>]) -> DirectVerdict {
    let mut elements = Vec::new();
    let mut repeated = false;
    if let Err(violation) = match_elements(calls, &mut elements, &mut repeated) {
        return violation;
    }
    let empty_results = order_drains(calls, &mut elements);
    let violation = match empty_moments(calls, &elements, &empty_results) {
        Err(suspects) => Some(suspects),
        Ok(moments) if ordered => {
            find_overtaken(calls, &elements, &moments).or_else(|| find_fifo_violation(&elements))
        }
        Ok(_) => None,
    };
    match violation {
        None => DirectVerdict::Linearizable,
        // Another matching of equal elements may be linearizable.
        Some(_) if repeated => DirectVerdict::Unclear,
        Some(suspects) => DirectVerdict::involving(suspects),
    }
}

/// An enqueue with its invocation position, or a dequeue with its completion position.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Access {
    value: u32,
    position: u32,
    call: usize,
}

/// Matches each dequeue with an enqueue and fills `elements`. Sets `repeated` if a value is enqueued twice.
fn match_elements(
    calls: &[PrefixCall<Action>],
    elements: &mut Vec<Element>,
    repeated: &mut bool,
) -> Result<(), DirectVerdict> {
    let mut enqueues = Vec::new();
    let mut dequeues = Vec::new();
    for (call, PrefixCall { begin, end, action, .. }) in calls.iter().enumerate() {
        match *action {
            Action::Enqueue(value) => enqueues.push(Access { value, position: *begin, call }),
            Action::Dequeued(value) | Action::Drained(value) => {
                dequeues.push(Access { value, position: *end, call })
            }
            _ => {}
        }
    }
    enqueues.sort_unstable();
    dequeues.sort_unstable();
    let (mut enqueues, mut dequeues) = (&enqueues[..], &dequeues[..]);
    while let Some(value) =
        enqueues.first().into_iter().chain(dequeues.first()).map(|access| access.value).min()
    {
        // Split off the accesses to the smallest remaining value.
        let (value_enqueues, value_dequeues);
        (value_enqueues, enqueues) =
            enqueues.split_at(enqueues.partition_point(|access| access.value == value));
        (value_dequeues, dequeues) =
            dequeues.split_at(dequeues.partition_point(|access| access.value == value));
        // The nth dequeue cannot complete before the nth enqueue is invoked.
        let is_unmatched = |nth: &usize| {
            value_enqueues.get(*nth).is_none_or(|enqueue| enqueue.position > value_dequeues[*nth].position)
        };
        if let Some(last) = (0..value_dequeues.len()).find(is_unmatched) {
            let suspects = value_enqueues.iter().take(last + 1).chain(value_dequeues.iter().take(last + 1));
            return Err(DirectVerdict::involving(suspects.map(|access| access.call).collect()));
        }
        let pairs = if value_enqueues.len() > 1 {
            *repeated = true;
            let calls_of =
                |accesses: &[Access]| accesses.iter().map(|access| access.call).collect::<Vec<_>>();
            duplicates::match_operations(calls, &calls_of(value_enqueues), &calls_of(value_dequeues))
                .ok_or(DirectVerdict::Unclear)?
        } else {
            vec![(value_enqueues[0].call, value_dequeues.first().map(|access| access.call))]
        };
        for (enqueue, dequeue) in pairs {
            let PrefixCall { begin: enqueue_begin, end: enqueue_end, .. } = calls[enqueue];
            let (dequeue_begin, dequeue_end) =
                dequeue.map_or((OPEN, OPEN), |dequeue| (calls[dequeue].begin, calls[dequeue].end));
            // A pending enqueue whose element is never dequeued can be assumed not to have happened.
            if enqueue_end == OPEN && dequeue.is_none() {
                continue;
            }
            // An element enters the queue before it leaves, which narrows both intervals.
            let enqueue_end = enqueue_end.min(dequeue_end);
            let dequeue_begin = dequeue_begin.max(enqueue_begin);
            elements.push(Element {
                enqueue_begin,
                enqueue_end,
                dequeue_begin,
                dequeue_end,
                enqueue,
                dequeue,
                drained_after: None,
            });
        }
    }
    Ok(())
}

/// Applies the order within each drain, and returns the calls that found the queue empty.
///
/// A step of a drain cannot happen before the elements of all earlier steps were enqueued.
fn order_drains(calls: &[PrefixCall<Action>], elements: &mut [Element]) -> Vec<EmptyResult> {
    let mut element_of_call = vec![usize::MAX; calls.len()];
    for (index, element) in elements.iter().enumerate() {
        if let Some(dequeue) = element.dequeue {
            element_of_call[dequeue] = index;
        }
    }
    let mut empty_results = Vec::new();
    // The current request's invocation, the earliest position for its next step, and its previous element.
    let mut drain_begin = 0;
    let mut from = 0;
    let mut last = None;
    for (call, PrefixCall { begin, end, action, .. }) in calls.iter().enumerate() {
        if drain_begin != *begin {
            (drain_begin, from, last) = (*begin, *begin, None);
        }
        match action {
            Action::Drained(_) => {
                let element = &mut elements[element_of_call[call]];
                from = from.max(element.enqueue_begin);
                element.dequeue_begin = from;
                element.drained_after = last.replace(element_of_call[call]);
            }
            Action::Empty | Action::Exhausted => empty_results.push(EmptyResult { from, to: *end, call }),
            _ => {}
        }
    }
    empty_results
}

/// Returns the invocation positions of the pending dequeues, in order, and that of the first pending drain
/// (or [`OPEN`]).
fn pending_dequeues(calls: &[PrefixCall<Action>]) -> (Vec<u32>, u32) {
    let begun =
        |wanted: Action| calls.iter().filter(move |call| call.action == wanted).map(|call| call.begin);
    (begun(Action::PendingDequeue).collect(), begun(Action::PendingDrain).min().unwrap_or(OPEN))
}

/// For each empty result, finds the first position just after which the queue can have been empty, and
/// returns these positions sorted. If one has no such position, returns the suspect calls.
fn empty_moments(
    calls: &[PrefixCall<Action>],
    elements: &[Element],
    empty_results: &[EmptyResult],
) -> Result<Vec<u32>, Vec<usize>> {
    if empty_results.is_empty() {
        return Ok(Vec::new());
    }
    let last_position =
        calls.iter().map(|call| if call.end == OPEN { call.begin } else { call.end }).max().unwrap_or(0);
    // Difference arrays by position. `present` counts the elements that are definitely in the queue. `spare`
    // counts the pending dequeues minus the elements that only a pending dequeue can have removed.
    let mut present_delta = vec![0_i32; last_position as usize + 2];
    let mut spare_delta = vec![0_i32; last_position as usize + 2];
    for element in elements {
        match element.dequeue {
            None => spare_delta[element.enqueue_end as usize] -= 1,
            Some(_) if element.enqueue_end < element.dequeue_begin => {
                present_delta[element.enqueue_end as usize] += 1;
                present_delta[element.dequeue_begin as usize] -= 1;
            }
            Some(_) => {}
        }
    }
    let (dequeue_begins, first_pending_drain) = pending_dequeues(calls);
    for begin in dequeue_begins {
        spare_delta[begin as usize] += 1;
    }
    let mut present = 0;
    let mut spare = 0;
    let mut can_be_empty: Vec<bool> = Vec::with_capacity(present_delta.len());
    for position in 0..present_delta.len() {
        present += present_delta[position];
        spare += spare_delta[position];
        let leftovers_can_be_gone = spare >= 0 || position as u32 >= first_pending_drain;
        can_be_empty.push(present == 0 && leftovers_can_be_gone);
    }
    let mut next_empty = vec![OPEN; can_be_empty.len() + 1];
    for index in (0..can_be_empty.len()).rev() {
        next_empty[index] = if can_be_empty[index] { index as u32 } else { next_empty[index + 1] };
    }
    let mut moments = Vec::with_capacity(empty_results.len());
    for empty in empty_results {
        let moment = next_empty[empty.from as usize];
        if moment >= empty.to {
            let is_inside =
                |element: &&Element| element.enqueue_end <= empty.from && element.dequeue_begin > empty.from;
            let mut inside: Vec<&Element> = elements.iter().filter(is_inside).collect();
            inside.sort_by_key(|element| core::cmp::Reverse(element.dequeue_begin));
            let calls = inside.into_iter().take(MAX_SUSPECTS).flat_map(Element::calls);
            return Err(core::iter::once(empty.call).chain(calls).collect());
        }
        moments.push(moment);
    }
    moments.sort_unstable();
    Ok(moments)
}

/// Checks the elements that no completed dequeue returned. Once a later element is dequeued or the queue is
/// found empty, a pending dequeue must have removed them. Returns the suspect calls if there are too few
/// pending dequeues.
fn find_overtaken(calls: &[PrefixCall<Action>], elements: &[Element], moments: &[u32]) -> Option<Vec<usize>> {
    // `first_out[i]` is the element of `dequeued[i..]` whose dequeue completes first.
    let mut dequeued: Vec<&Element> = elements.iter().filter(|element| element.dequeue.is_some()).collect();
    dequeued.sort_unstable_by_key(|element| element.enqueue_begin);
    let mut first_out: Vec<&Element> = dequeued.clone();
    for index in (1..first_out.len()).rev() {
        if first_out[index].dequeue_end < first_out[index - 1].dequeue_end {
            first_out[index - 1] = first_out[index];
        }
    }
    let mut leftovers: Vec<&Element> = elements.iter().filter(|element| element.dequeue.is_none()).collect();
    leftovers.sort_unstable_by_key(|element| element.enqueue_end);
    let overtaker_of = |element: &Element| {
        first_out.get(dequeued.partition_point(|other| other.enqueue_begin < element.enqueue_end)).copied()
    };
    // A leftover must be gone by the time that an element enqueued after it has been dequeued.
    let mut deadlines: Vec<(usize, &Element)> = leftovers
        .iter()
        .enumerate()
        .filter_map(|(index, element)| Some((index, overtaker_of(element)?)))
        .collect();
    deadlines.sort_unstable_by_key(|(index, overtaker)| (overtaker.dequeue_end, *index));
    let (dequeue_begins, first_pending_drain) = pending_dequeues(calls);
    let mut removed = vec![false; leftovers.len()];
    let mut removed_count = 0;
    let mut next_leftover = 0;
    let mut next_moment = 0;
    for (index, overtaker) in deadlines {
        let deadline = overtaker.dequeue_end;
        // The leftovers that were enqueued before an earlier empty moment must be gone too.
        while moments.get(next_moment).is_some_and(|moment| *moment < deadline) {
            let moment = moments[next_moment];
            while next_leftover < leftovers.len() && leftovers[next_leftover].enqueue_end <= moment {
                if !removed[next_leftover] {
                    removed[next_leftover] = true;
                    removed_count += 1;
                }
                next_leftover += 1;
            }
            next_moment += 1;
        }
        if !removed[index] {
            removed[index] = true;
            removed_count += 1;
        }
        if deadline < first_pending_drain
            && removed_count > dequeue_begins.partition_point(|begin| *begin < deadline)
        {
            return Some(leftovers[index].calls().chain(overtaker.calls()).collect());
        }
    }
    None
}

/// Sorts the dequeued elements topologically by enqueue order, dequeue order and drain order. Returns the
/// suspect calls if these orders form a cycle.
fn find_fifo_violation(elements: &[Element]) -> Option<Vec<usize>> {
    let dequeued: Vec<usize> =
        (0..elements.len()).filter(|index| elements[*index].dequeue.is_some()).collect();
    let mut orders = [
        IntervalOrder::new(elements, &dequeued, |element| (element.enqueue_begin, element.enqueue_end)),
        IntervalOrder::new(elements, &dequeued, |element| (element.dequeue_begin, element.dequeue_end)),
    ];
    // For each element, the number of those three orders in which it still has an unplaced predecessor.
    let mut blockers: Vec<u8> =
        elements.iter().map(|element| 2 + u8::from(element.drained_after.is_some())).collect();
    let mut next_in_drain = vec![None; elements.len()];
    for index in &dequeued {
        if let Some(before) = elements[*index].drained_after {
            next_in_drain[before] = Some(*index);
        }
    }
    let mut placed = vec![false; elements.len()];
    let mut ready: Vec<usize> = Vec::new();
    for _ in 0..dequeued.len() {
        for order in &mut orders {
            order.advance(&placed, |index| {
                blockers[index] -= 1;
                if blockers[index] == 0 {
                    ready.push(index);
                }
            });
        }
        let Some(index) = ready.pop() else {
            let stuck = orders.iter().filter_map(|order| order.by_end.get(order.next_end)).copied();
            let stuck = stuck.flat_map(|index| core::iter::once(index).chain(elements[index].drained_after));
            return Some(stuck.flat_map(|index| elements[index].calls()).collect());
        };
        placed[index] = true;
        if let Some(next) = next_in_drain[index] {
            blockers[next] -= 1;
            if blockers[next] == 0 {
                ready.push(next);
            }
        }
    }
    None
}

/// The real-time order of the elements' enqueues, or of their dequeues.
struct IntervalOrder<'a> {
    elements: &'a [Element],
    /// Returns the beginning and the end of an element's interval.
    interval: fn(&Element) -> (u32, u32),
    by_begin: Vec<usize>,
    by_end: Vec<usize>,
    next_begin: usize,
    next_end: usize,
}

impl<'a> IntervalOrder<'a> {
    fn new(elements: &'a [Element], indexes: &[usize], interval: fn(&Element) -> (u32, u32)) -> Self {
        let sorted_by = |key: &dyn Fn(&Element) -> u32| {
            let mut sorted = indexes.to_vec();
            sorted.sort_by_key(|index| key(&elements[*index]));
            sorted
        };
        let by_begin = sorted_by(&|element| interval(element).0);
        let by_end = sorted_by(&|element| interval(element).1);
        Self { elements, interval, by_begin, by_end, next_begin: 0, next_end: 0 }
    }

    /// Reports each element that has just lost its last unplaced predecessor: its interval begins no later
    /// than the earliest end among the unplaced elements.
    fn advance(&mut self, placed: &[bool], mut on_unblocked: impl FnMut(usize)) {
        let interval = |index: usize| (self.interval)(&self.elements[index]);
        while self.by_end.get(self.next_end).is_some_and(|index| placed[*index]) {
            self.next_end += 1;
        }
        let Some(&earliest) = self.by_end.get(self.next_end) else { return };
        let (_, earliest_end) = interval(earliest);
        while let Some(&index) = self.by_begin.get(self.next_begin)
            && interval(index).0 <= earliest_end
        {
            on_unblocked(index);
            self.next_begin += 1;
        }
    }
}
