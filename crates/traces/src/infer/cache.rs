//! Recognizes the look-aside pattern: a lookup, calls that fetch the value, and a write to the same cache.

use crate::join::graph::{Call, NodeId, Request, Target};
use crate::span::Action;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The lookups in one cache that follow the pattern.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Lookups {
    pub count: usize,
    pub misses: usize,
}

impl Lookups {
    pub(crate) fn hit_rate(self) -> Option<f64> {
        (self.count > 0).then(|| 1.0 - self.misses as f64 / self.count as f64)
    }
}

/// Moves each miss's calls into its lookup, and removes all cache writes, because `look_aside` fills the cache
/// itself. Takes the requests of one endpoint, and returns whether all of its caches follow the pattern.
pub(super) fn nest_fetches(requests: &mut [Request], totals: &mut BTreeMap<NodeId, Lookups>) -> bool {
    let mut caches: Vec<NodeId> = Vec::new();
    for call in requests.iter().flat_map(|request| &request.calls) {
        if matches!(call.target.action, Action::Lookup | Action::Fill) && !caches.contains(&call.target.node)
        {
            caches.push(call.target.node);
        }
    }
    let mut is_look_aside = true;
    // A second-level cache comes later, and becomes part of the first one's fetch.
    for cache in caches.into_iter().rev() {
        let fetches = fetch_targets(requests, cache);
        is_look_aside &= !fetches.is_empty();
        for Request { calls, .. } in &mut *requests {
            if !fetches.is_empty() {
                let total = totals.entry(cache).or_default();
                total.count += lookup_count(calls, cache);
                for miss in misses(calls, cache).into_iter().rev() {
                    let lookup = miss.start - 1;
                    calls[lookup].fetch =
                        calls.extract_if(miss, |call| fetches.contains(&call.target)).collect();
                    total.misses += 1;
                }
            }
            calls.retain(|call| (call.target.node, call.target.action) != (cache, Action::Fill));
        }
    }
    is_look_aside
}

fn lookup_count(calls: &[Call], cache: NodeId) -> usize {
    calls.iter().filter(|call| (call.target.node, call.target.action) == (cache, Action::Lookup)).count()
}

/// Returns the calls between each write to the cache and the lookup before it.
fn misses(calls: &[Call], cache: NodeId) -> Vec<Range<usize>> {
    let uses: Vec<usize> = (0..calls.len()).filter(|index| calls[*index].target.node == cache).collect();
    let is_miss = |pair: &&[usize]| {
        (calls[pair[0]].target.action, calls[pair[1]].target.action) == (Action::Lookup, Action::Fill)
    };
    uses.windows(2).filter(is_miss).map(|pair| pair[0] + 1..pair[1]).collect()
}

/// Returns the targets that are called because of a miss, and not merely during one. There are none if every
/// lookup is followed by a write, as with a session store.
fn fetch_targets(requests: &[Request], cache: NodeId) -> BTreeSet<Target> {
    #[derive(Default)]
    struct Calls {
        during_misses: f64,
        /// The calls of the requests that had only hits, and of those that had a miss.
        with_hit: f64,
        with_miss: f64,
    }
    let mut targets = BTreeMap::<Target, Calls>::new();
    let (mut hit_requests, mut miss_requests, mut has_hits) = (0.0_f64, 0.0_f64, false);
    for Request { calls, .. } in requests.iter().filter(|request| lookup_count(&request.calls, cache) > 0) {
        let misses = misses(calls, cache);
        has_hits |= misses.len() < lookup_count(calls, cache);
        if misses.is_empty() {
            hit_requests += 1.0;
            calls.iter().for_each(|call| targets.entry(call.target).or_default().with_hit += 1.0);
        } else {
            miss_requests += 1.0;
            calls.iter().for_each(|call| targets.entry(call.target).or_default().with_miss += 1.0);
        }
        for index in misses.into_iter().flatten() {
            targets.entry(calls[index].target).or_default().during_misses += 1.0;
        }
    }
    targets.retain(|target, calls| {
        let (on_hit, on_miss) =
            (calls.with_hit / hit_requests.max(1.0), calls.with_miss / miss_requests.max(1.0));
        let is_candidate = has_hits && calls.during_misses > 0.0 && target.action != Action::Fill;
        is_candidate && on_miss - on_hit > calls.during_misses / miss_requests / 2.0
    });
    targets.into_keys().collect()
}
