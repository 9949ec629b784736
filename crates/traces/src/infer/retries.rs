//! Recognizes retries.

use crate::join::graph::{Call, Target};
use crate::{Repair, Summary};
use std::collections::BTreeMap;

/// Merges each failed call with the next call to the same target that starts after it.
pub(super) fn merge(calls: &mut Vec<Call>, summary: &mut Summary) {
    if !calls.iter().any(|call| call.failed) {
        return;
    }
    let mut failures: BTreeMap<Target, Vec<usize>> = BTreeMap::new();
    for call in std::mem::take(calls) {
        let failures = failures.entry(call.target).or_default();
        let index = if let Some(position) = failures.iter().position(|index| calls[*index].end <= call.start)
        {
            let index = failures.swap_remove(position);
            calls[index] =
                Call { start: calls[index].start, retries: calls[index].retries + 1, served: None, ..call };
            summary.count(Repair::Retry);
            index
        } else {
            calls.push(call);
            calls.len() - 1
        };
        failures.extend(calls[index].failed.then_some(index));
    }
}
