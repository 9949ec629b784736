//! Recognizes retries.

use crate::join::graph::{Call, Target};
use crate::span::Micros;
use crate::{Repair, Summary};
use std::collections::{BTreeMap, BTreeSet};

/// Merges each failed call with the next call to the same target that starts after it.
pub(super) fn merge(calls: &mut Vec<Call>, summary: &mut Summary) {
    if !calls.iter().any(|call| call.failed) {
        return;
    }
    // The end and the index of each failed call that has no retry yet.
    let mut failures: BTreeMap<Target, BTreeSet<(Micros, usize)>> = BTreeMap::new();
    for call in std::mem::take(calls) {
        let failures = failures.entry(call.target).or_default();
        let index = if let Some(&(end, index)) = failures.first()
            && end <= call.start
        {
            failures.pop_first();
            calls[index] =
                Call { start: calls[index].start, retries: calls[index].retries + 1, served: None, ..call };
            summary.count(Repair::Retry);
            index
        } else {
            calls.push(call);
            calls.len() - 1
        };
        if calls[index].failed {
            failures.insert((calls[index].end, index));
        }
    }
}
