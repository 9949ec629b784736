//! A brute-force linearizability checker for any [`Specification`].
//!
//! It tries every order of the operations and every subset of the pending ones. That takes exponential time,
//! but the code is easy to trust, so it serves as the oracle for the faster checkers.

use super::{Call, OPEN, PrefixCall, Specification, prefix};

/// Returns a linearization as indexes into `calls`, if one exists. It may omit pending operations.
pub(crate) fn linearization<S: Specification>(
    spec: &S,
    calls: &[PrefixCall<S::Action>],
) -> Option<Vec<usize>> {
    let mut order = Vec::new();
    let all: Vec<usize> = (0..calls.len()).collect();
    extend(spec, calls, &all, &spec.initial(), &mut order).then_some(order)
}

/// Returns the operation whose completion ends the shortest non-linearizable prefix.
pub fn first_violation<S: Specification>(spec: &S, calls: &[Call<S::Action>]) -> Option<usize> {
    let ends = calls.iter().enumerate().filter_map(|(op, call)| Some((call.end.position()?, op)));
    let mut ends: Vec<(u32, usize)> = ends.collect();
    ends.sort_unstable();
    ends.into_iter()
        .find(|(position, _)| linearization(spec, &prefix(spec, calls, *position)).is_none())
        .map(|(_, op)| op)
}

/// Tries to extend `order` with the `remaining` operations, starting from `state`.
fn extend<S: Specification>(
    spec: &S,
    calls: &[PrefixCall<S::Action>],
    remaining: &[usize],
    state: &S::State,
    order: &mut Vec<usize>,
) -> bool {
    // Only an operation that was invoked before the earliest remaining completion can go next.
    let first_end = remaining.iter().map(|call| calls[*call].end).min().unwrap_or(OPEN);
    if first_end == OPEN {
        return true;
    }
    for (index, call) in remaining.iter().enumerate() {
        let PrefixCall { begin, end, action, .. } = &calls[*call];
        // The operations of one request must be linearized in their given order.
        let is_same_request = |other: &usize| calls[*other].begin == *begin && calls[*other].end != OPEN;
        let is_pending = *end == OPEN;
        if *begin > first_end || (!is_pending && remaining[..index].iter().any(is_same_request)) {
            continue;
        }
        let mut others = remaining.to_vec();
        // A pending operation that can take effect repeatedly, such as a drain, stays available.
        let stays_available = is_pending && spec.can_repeat(action);
        if !stays_available {
            others.remove(index);
        }
        let mut next = Vec::new();
        spec.apply(state, action, &mut next);
        order.push(*call);
        if next.iter().any(|next| extend(spec, calls, &others, next, order)) {
            return true;
        }
        order.pop();
    }
    false
}
