//! Shrinks a linearizability violation of any [`Specification`] to a small *witness*.
//!
//! If the specification's direct check names a sufficient [`Conflict`], that is the starting point. Otherwise
//! the calls are split into [`RemovalGroup`]s, and repeated binary searches find a minimal set of groups that
//! is still not linearizable.

use super::{
    Call, Conflict, DirectVerdict, OPEN, PrefixCall, PrefixVerdict, RemovalGroup, Specification, brute,
    check_prefix, prefix,
};

/// The largest witness that is confirmed by brute force.
const MAX_BRUTE_FORCE_CALLS: usize = 10;
/// A larger witness would be too long to read.
const MAX_WITNESS_CALLS: usize = 1_000;
/// The total number of calls that shrinking may check. It amounts to a few seconds.
const MAX_SHRINK_WORK: usize = 10_000_000;

/// A small non-linearizable set of calls.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The indexes of the calls in the history, in invocation order.
    pub calls: Vec<usize>,
    /// The index in `calls` of the call that completed last. The violation may have been reported at a later
    /// completion, which ruled out the last remaining explanation.
    pub last: usize,
    /// The index in `calls` of a read that summarizes the earlier history: the object held what it returned.
    pub start: Option<usize>,
    /// A linearization with `last` treated as pending, as indexes into `calls`. Empty unless `is_confirmed` is
    /// set.
    pub linearization: Vec<usize>,
    /// Whether brute force confirmed the violation.
    pub is_confirmed: bool,
}

/// Builds a witness for the call that [`super::check`] reported as `violated`.
///
/// `budget` applies to each search. Returns `None` if it is too small or if the witness would be too large.
pub fn witness<S: Specification>(
    spec: &S,
    calls: &[Call<S::Action>],
    violated: usize,
    budget: u64,
) -> Option<Witness> {
    let position = calls.get(violated)?.end.position()?;
    let prefix = prefix(spec, calls, position);
    let mut conflict = match spec.direct(&prefix) {
        DirectVerdict::Violated(conflict) => conflict,
        DirectVerdict::Linearizable | DirectVerdict::Unclear => Conflict::default(),
    };
    if !conflict.is_sufficient {
        conflict.calls = shrink(spec, &prefix, &conflict.calls, budget)?;
    }
    conflict.calls.sort_unstable();
    conflict.calls.dedup();
    if conflict.calls.len() > MAX_WITNESS_CALLS {
        return None;
    }
    // The conflict from a direct check is sufficient, but it may not be minimal.
    let mut index = 0;
    while !conflict.elements.is_empty() && index < conflict.calls.len() {
        let mut fewer = conflict.clone();
        fewer.calls.remove(index);
        let isolated = spec.isolate_conflict(&prefix, &fewer);
        if isolated.len() <= MAX_BRUTE_FORCE_CALLS && brute::linearization(spec, &isolated).is_none() {
            conflict = fewer;
        } else {
            index += 1;
        }
    }
    let end_of = |index: &usize| prefix[conflict.calls[*index]].end;
    let last = (0..conflict.calls.len()).filter(|index| end_of(index) != OPEN).max_by_key(end_of)?;
    let mut isolated = spec.isolate_conflict(&prefix, &conflict);
    let is_confirmed = isolated.len() <= MAX_BRUTE_FORCE_CALLS;
    if is_confirmed && brute::linearization(spec, &isolated).is_some() {
        return None;
    }
    let explained = if is_confirmed { linearize_without(spec, &mut isolated, last) } else { Vec::new() };
    let index_of = |call: usize| conflict.calls.iter().position(|other| *other == call);
    Some(Witness {
        last,
        start: conflict.start.and_then(index_of),
        linearization: explained.into_iter().filter(|index| *index < conflict.calls.len()).collect(),
        is_confirmed,
        calls: conflict.calls.iter().map(|call| prefix[*call].call).collect(),
    })
}

/// Linearizes `isolated` with the call `last` treated as pending.
fn linearize_without<S: Specification>(
    spec: &S,
    isolated: &mut Vec<PrefixCall<S::Action>>,
    last: usize,
) -> Vec<usize> {
    match spec.pending_form(&isolated[last].action) {
        Some(action) => (isolated[last].action, isolated[last].end) = (action, OPEN),
        None => {
            isolated.remove(last);
            let original_index = |index: usize| index + usize::from(index >= last);
            return brute::linearization(spec, isolated)
                .unwrap_or_default()
                .into_iter()
                .map(original_index)
                .collect();
        }
    }
    brute::linearization(spec, isolated).unwrap_or_default()
}

/// Returns a minimal non-linearizable subset of `calls`, preferring the `suspects` and then the latest calls.
fn shrink<S: Specification>(
    spec: &S,
    calls: &[PrefixCall<S::Action>],
    suspects: &[usize],
    budget: u64,
) -> Option<Vec<usize>> {
    let groups = spec.removal_groups(calls);
    let is_removable =
        |call: usize| !matches!(groups[call], RemovalGroup::Required | RemovalGroup::Supporting);
    let mut order: Vec<usize> = (0..calls.len()).filter(|call| is_removable(*call)).collect();
    order.sort_by_key(|call| (!suspects.contains(call), core::cmp::Reverse(calls[*call].end.min(OPEN - 1))));
    // Rank the groups by their most preferred call.
    let mut rank = vec![usize::MAX; calls.len()];
    let mut ranks = std::collections::BTreeMap::new();
    let mut group_count = 0;
    for call in order {
        rank[call] = match groups[call] {
            RemovalGroup::Shared(group) => *ranks.entry(group).or_insert(group_count),
            _ => group_count,
        };
        group_count = group_count.max(rank[call] + 1);
    }
    // Selects the groups ranked below `rank_limit`, the `required` groups, and the calls that cannot be
    // removed.
    let keep = |rank_limit: usize, required: &[usize], with_support: bool| -> Vec<usize> {
        let kept = |call: &usize| match groups[*call] {
            RemovalGroup::Required => true,
            RemovalGroup::Supporting => with_support,
            _ => rank[*call] < rank_limit || required.contains(&rank[*call]),
        };
        (0..calls.len()).filter(kept).collect()
    };
    // The total number of calls checked so far.
    let work = core::cell::Cell::new(0);
    let violates = |kept: &[usize]| {
        work.set(work.get() + kept.len());
        let kept: Vec<PrefixCall<S::Action>> = kept.iter().map(|call| calls[*call].clone()).collect();
        matches!(check_prefix(spec, &kept, &mut { budget }), PrefixVerdict::Violated { .. })
    };
    // The search keeps all supporting calls. Whether to show them is decided at the end.
    let violates_with_support =
        |rank_limit: usize, required: &[usize]| violates(&keep(rank_limit, required, true));
    let mut required: Vec<usize> = Vec::new();
    let mut rank_limit = group_count;
    while !violates_with_support(0, &required) {
        if work.get() > MAX_SHRINK_WORK {
            return None;
        }
        // Find the lowest rank limit that shows the violation. The last group below that limit is required.
        let (mut low, mut high) = (0, 1);
        while high < rank_limit && !violates_with_support(high, &required) {
            (low, high) = (high, high * 2);
        }
        high = high.min(rank_limit);
        if high == rank_limit && !violates_with_support(rank_limit, &required) {
            return None;
        }
        while low + 1 < high {
            let middle = usize::midpoint(low, high);
            if violates_with_support(middle, &required) { high = middle } else { low = middle }
        }
        required.push(high - 1);
        rank_limit = high - 1;
    }
    // Supporting calls are shown only if a required group would look unnecessary without them.
    let is_redundant_without_support = |index: usize| {
        let rest: Vec<usize> = required.iter().copied().filter(|group| *group != required[index]).collect();
        violates(&keep(0, &rest, false))
    };
    let shows_support = (0..required.len()).any(is_redundant_without_support);
    Some(keep(0, &required, shows_support))
}
