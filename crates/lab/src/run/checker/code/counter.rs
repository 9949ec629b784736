//! Checks the final reads of a counter.
//!
//! Each must equal the sum of the acknowledged additions plus any subset of those whose outcome is unknown.

use netsplit_protocols::systems::maelstrom::workload::{Reply, Request};

use super::Operation;
use super::violation::{Kind, Violation};

/// The number of final reads that a witness shows.
const MAX_READS_SHOWN: usize = 5;

/// The values of `base` plus a subset of `optional`, as sorted inclusive ranges.
fn possible_sums(base: i64, optional: &[i64]) -> Vec<(i64, i64)> {
    let mut sums = vec![(base, base)];
    for delta in optional {
        sums = sums.iter().flat_map(|&(low, high)| [(low, high), (low + delta, high + delta)]).collect();
        sums.sort_unstable();
        // Merge each range into the previous one if they overlap or touch.
        sums.dedup_by(|(low, high), (_, previous_high)| {
            let touches = *low <= *previous_high + 1;
            if touches {
                *previous_high = *high.max(previous_high);
            }
            touches
        });
    }
    sums
}

pub(super) fn find_wrong_count(operations: &[Operation]) -> Option<Violation> {
    let (mut acknowledged, mut unknown, mut last_addition) = (0, Vec::new(), None);
    let mut reads = Vec::new();
    for (index, operation) in operations.iter().enumerate() {
        match (&operation.request, operation.reply()) {
            (Request::AddDelta(delta), Some(_)) => {
                acknowledged += delta;
                last_addition = Some(index);
            }
            (Request::AddDelta(delta), None) if !operation.has_failed() => unknown.push(*delta),
            (_, Some(Reply::Number(value))) if operation.is_final => reads.push((index, *value)),
            _ => {}
        }
    }
    let sums = possible_sums(acknowledged, &unknown);
    // Only the wrong reads remain.
    reads.retain(|(_, value)| !sums.iter().any(|(low, high)| (low..=high).contains(&value)));
    let shown: Vec<usize> =
        reads.iter().take(MAX_READS_SHOWN).map(|read| read.0).chain(last_addition).collect();
    let violation = Violation::new(Kind::WrongCount, reads.first()?.0, &shown)
        .case(if unknown.is_empty() { "sentence" } else { "uncertain" })
        .with("sum", acknowledged)
        .with("low", sums.first()?.0)
        .with("high", sums.last()?.1);
    let servers = reads.iter().map(|(index, _)| operations[*index].server).collect();
    Some(Violation { servers, count: reads.len() as u64, ..violation })
}
