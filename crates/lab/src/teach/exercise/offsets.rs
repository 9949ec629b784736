//! Checks a run's `fresh_offsets` rule. The `kafka` workload itself allows stale committed offsets, as Maelstrom does.

use netsplit_protocols::systems::maelstrom::workload::{Reply, Request};

use super::RunFailure;
use crate::run::checker::code::{Operation, Pace, checked};
use crate::run::experiment::Experiment;

/// Finds the first `list_committed_offsets` that misses a commit which was acknowledged before it was sent.
pub(super) fn find_stale_offset(experiment: &Experiment) -> Option<RunFailure> {
    let operations = &checked(experiment, Pace::Live)?.operations;
    operations.iter().find_map(|list| {
        let Request::ListOffsets(keys) = &list.request else { return None };
        let Reply::Offsets(offsets) = list.reply()? else { return None };
        // A consumer that gets no offset starts at 0.
        let listed = |key| offsets.iter().find(|(other, _)| *other == key).map_or(0, |(_, offset)| *offset);
        let (key, offset) = operations
            .iter()
            .filter(|earlier| earlier.last_moment().time < list.start.time)
            .flat_map(acknowledged_offsets)
            .rfind(|(key, offset)| keys.contains(key) && listed(*key) < *offset)?;
        let args = [("key", key.to_string()), ("offset", offset.to_string())];
        Some(RunFailure { time: Some(list.last_moment().time), ..RunFailure::new("stale_offset", &args) })
    })
}

fn acknowledged_offsets(operation: &Operation) -> &[(u64, i64)] {
    match &operation.request {
        Request::CommitOffsets(offsets) if operation.reply().is_some() => offsets,
        _ => &[],
    }
}
