//! A counter that starts at 0.
//!
//! If every add has the same amount, a greedy pass decides linearizability: it applies an add only when a
//! completion forces it to, and then picks the open add that completes first. Otherwise each read is compared
//! with the lowest and highest sums that it could have seen, and a history that passes this test goes to the
//! search.
//!
//! An *open* add is one that has been invoked and has not completed. [`OPEN`] is the completion position of a
//! *pending* call, whose outcome is unknown.

use core::cmp::Reverse;
use std::collections::BinaryHeap;

use super::{Conflict, DirectVerdict, OPEN, PrefixCall, Specification};

/// The number of earlier reads that are tried as the starting point of a conflict.
const MAX_START_CANDIDATES: usize = 64;
/// The maximum number of adds in a conflict.
const MAX_CONFLICT_CALLS: usize = 100;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counter;

/// An operation on a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// Adds this amount, which may be negative.
    Add(i64),
    /// A read that returned this value.
    Read(i64),
}

impl Specification for Counter {
    type Action = Action;
    type State = i128;

    fn initial(&self) -> i128 {
        0
    }

    fn apply(&self, state: &i128, action: &Action, next: &mut Vec<i128>) {
        match action {
            Action::Add(amount) => next.push(state + i128::from(*amount)),
            Action::Read(value) if *state == i128::from(*value) => next.push(*state),
            Action::Read(_) => {}
        }
    }

    fn pending_form(&self, action: &Action) -> Option<Action> {
        matches!(action, Action::Add(_)).then_some(*action)
    }

    fn is_read_only(&self, action: &Action) -> bool {
        matches!(action, Action::Read(_) | Action::Add(0))
    }

    fn direct(&self, calls: &[PrefixCall<Action>]) -> DirectVerdict {
        let mut amounts = calls.iter().filter_map(|call| match call.action {
            Action::Add(amount) if amount != 0 => Some(amount),
            _ => None,
        });
        let step = amounts.next().unwrap_or(1);
        let bad_read = if amounts.all(|amount| amount == step) {
            match check_uniform(calls, step) {
                None => return DirectVerdict::Linearizable,
                bad_read => bad_read,
            }
        } else {
            first_out_of_bounds(calls)
        };
        bad_read.map_or(DirectVerdict::Unclear, |read| DirectVerdict::Violated(explain(calls, read)))
    }

    /// Replaces the conflict's starting read with an initial add of the value that it returned.
    fn isolate_conflict(&self, calls: &[PrefixCall<Action>], conflict: &Conflict) -> Vec<PrefixCall<Action>> {
        let Some(start) = conflict.start else {
            return conflict.calls.iter().map(|call| calls[*call].clone()).collect();
        };
        let start = &calls[start];
        let isolate = |call: &usize| match calls[*call] {
            ref other if other.call == start.call => {
                let Action::Read(value) = other.action else { return other.clone() };
                // Position 0 comes before every real call.
                PrefixCall { begin: 0, end: 0, action: Action::Add(value), ..*other }
            }
            // The starting read may or may not have included this add, so it becomes pending.
            ref other if other.begin < start.end => PrefixCall { end: OPEN, ..*other },
            ref other => other.clone(),
        };
        conflict.calls.iter().map(isolate).collect()
    }
}

/// Returns the first impossible read, given that every nonzero add has the amount `step`.
fn check_uniform(calls: &[PrefixCall<Action>], step: i64) -> Option<usize> {
    let mut events: Vec<(u32, usize)> =
        calls.iter().enumerate().map(|(index, call)| (call.begin, index)).collect();
    events.extend(
        calls.iter().enumerate().filter(|(_, call)| call.end != OPEN).map(|(index, call)| (call.end, index)),
    );
    events.sort_unstable();
    let step = i128::from(step);
    let mut count = 0_i128;
    let mut applied = vec![false; calls.len()];
    let mut open_adds: BinaryHeap<Reverse<(u32, usize)>> = BinaryHeap::new();
    for (position, index) in events {
        let PrefixCall { begin, end, action, .. } = calls[index];
        match action {
            Action::Add(0) => {}
            Action::Add(_) if position == begin => open_adds.push(Reverse((end, index))),
            // Every add that completes earlier has been applied, so this one is at the top of the heap.
            Action::Add(_) if !applied[index] => {
                open_adds.pop();
                count += 1;
                applied[index] = true;
            }
            Action::Add(_) => {}
            Action::Read(value) => {
                let (expected_count, remainder) = (i128::from(value) / step, i128::from(value) % step);
                let is_already_too_high = position == begin && count > expected_count;
                if remainder != 0 || is_already_too_high {
                    return Some(index);
                }
                // When the read completes, apply open adds until the counter reaches its result.
                while position == end && count < expected_count {
                    let Some(Reverse((_, next))) = open_adds.pop() else { return Some(index) };
                    count += 1;
                    applied[next] = true;
                }
            }
        }
    }
    None
}

/// Returns the minimum and maximum that `read` could have returned, counting from the read `start` or from
/// the beginning.
fn bounds(calls: &[PrefixCall<Action>], read: usize, start: Option<usize>) -> (i128, i128) {
    let (start_begin, start_end, base) = match start.map(|start| &calls[start]) {
        Some(PrefixCall { begin, end, action: Action::Read(value), .. }) => {
            (*begin, *end, i128::from(*value))
        }
        _ => (0, 0, 0),
    };
    let (mut min, mut max) = (base, base);
    for call in calls {
        let Action::Add(amount) = call.action else { continue };
        if call.end < start_begin || call.begin > calls[read].end {
            continue;
        }
        let amount = i128::from(amount);
        let is_certain = call.begin > start_end && call.end < calls[read].begin;
        min += if is_certain { amount } else { amount.min(0) };
        max += if is_certain { amount } else { amount.max(0) };
    }
    (min, max)
}

/// The sums of the negative and of the positive adds up to a position.
#[derive(Clone, Copy, Default)]
struct RunningSums {
    position: u32,
    negative: i128,
    positive: i128,
}

/// Returns the first read whose value is outside the range that the adds allow.
fn first_out_of_bounds(calls: &[PrefixCall<Action>]) -> Option<usize> {
    let mut by_completion: Vec<RunningSums> = Vec::new();
    let mut by_invocation: Vec<RunningSums> = Vec::new();
    let mut reads: Vec<usize> = Vec::new();
    for (index, call) in calls.iter().enumerate() {
        match call.action {
            Action::Add(amount) => {
                let negative = i128::from(amount.min(0));
                let positive = i128::from(amount.max(0));
                by_invocation.push(RunningSums { position: call.begin, negative, positive });
                if call.end != OPEN {
                    by_completion.push(RunningSums { position: call.end, negative, positive });
                }
            }
            Action::Read(_) => reads.push(index),
        }
    }
    for sums in [&mut by_completion, &mut by_invocation] {
        sums.sort_unstable_by_key(|sum| sum.position);
        for index in 1..sums.len() {
            let previous = sums[index - 1];
            sums[index].negative += previous.negative;
            sums[index].positive += previous.positive;
        }
    }
    let sums_before = |sums: &[RunningSums], position: u32| {
        let count = sums.partition_point(|sum| sum.position < position);
        count.checked_sub(1).map_or_else(RunningSums::default, |index| sums[index])
    };
    reads.sort_by_key(|read| calls[*read].end);
    reads.into_iter().find(|read| {
        let PrefixCall { begin, end, action, .. } = calls[*read];
        let Action::Read(value) = action else { return false };
        let definite = sums_before(&by_completion, begin);
        let possible = sums_before(&by_invocation, end);
        let min = definite.positive + possible.negative;
        let max = definite.negative + possible.positive;
        !(min..=max).contains(&i128::from(value))
    })
}

/// Finds a small conflict for an impossible read, starting from an earlier read if that needs fewer adds.
fn explain(calls: &[PrefixCall<Action>], read: usize) -> Conflict {
    let Action::Read(value) = calls[read].action else { return Conflict::default() };
    let value = i128::from(value);
    let is_earlier_read = |index: &usize| {
        matches!(calls[*index].action, Action::Read(_)) && calls[*index].end < calls[read].begin
    };
    let mut starts: Vec<usize> = (0..calls.len()).filter(is_earlier_read).collect();
    starts.sort_by_key(|start| Reverse(calls[*start].end));
    let starts = starts.into_iter().take(MAX_START_CANDIDATES).map(Some).chain([None]);
    let candidates = starts.filter_map(|start| {
        let (min, max) = bounds(calls, read, start);
        let excess = (min - value).max(value - max);
        (excess > 0).then(|| (start, relevant_adds(calls, read, start, excess, value < min)))
    });
    match candidates.min_by_key(|(_, adds)| adds.len()) {
        Some((start, mut adds)) if adds.len() <= MAX_CONFLICT_CALLS => {
            adds.extend(start.into_iter().chain([read]));
            Conflict { calls: adds, is_sufficient: true, elements: Vec::new(), start }
        }
        // The bounds do not show the violation, or showing it takes too many operations.
        _ => Conflict { calls: vec![read], ..Conflict::default() },
    }
}

/// Returns the adds since `start` that prove that `read` is too low, or too high, by `excess`.
fn relevant_adds(
    calls: &[PrefixCall<Action>],
    read: usize,
    start: Option<usize>,
    excess: i128,
    too_low: bool,
) -> Vec<usize> {
    let (start_begin, start_end) = start.map_or((0, 0), |start| (calls[start].begin, calls[start].end));
    // The total by which the bound may loosen while the read stays outside it.
    let mut slack = excess - 1;
    let mut adds = Vec::new();
    // An add that counts against the read can be omitted as long as the read stays out of bounds.
    for (index, call) in calls.iter().enumerate() {
        let Action::Add(amount) = call.action else { continue };
        if amount == 0 || call.end < start_begin || call.begin > calls[read].end {
            continue;
        }
        let is_certain = call.begin > start_end && call.end < calls[read].begin;
        let is_evidence = (amount > 0) == too_low;
        let size = i128::from(amount).abs();
        // An uncertain add of this sign never contributed to the bound.
        if is_evidence && !is_certain {
            continue;
        }
        if is_evidence && size <= slack {
            slack -= size;
            continue;
        }
        adds.push(index);
    }
    adds
}
