//! Checks a grow-only set, and measures how fast its values spread.
//!
//! The terms are those of Jepsen's `set-full` checker. A value is *known* once it has been acknowledged or
//! read. Its *stable latency* lasts from then until the start of the last read that lacks it. Reads hold runs
//! of values, so the work per read depends on its gaps and not on its size.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use netsplit_protocols::systems::maelstrom::workload::{Reply, Request};
use netsplit_sim::time::Nanos;

use super::Operation;
use super::violation::{Kind, Violation};

/// The number of final reads that a witness shows.
const MAX_READS_SHOWN: usize = 4;

/// The values that clients have sent: all below `limit`, except for a few.
#[derive(Clone, Default)]
pub(super) struct SentValues {
    limit: u32,
    skipped: BTreeSet<u32>,
}

impl SentValues {
    pub(super) fn add(&mut self, value: u32) {
        self.skipped.extend(self.limit..value);
        self.skipped.remove(&value);
        self.limit = self.limit.max(value + 1);
    }

    /// Checks that a read returned only values that were sent.
    pub(super) fn check_read(&self, read: usize, reply: &Reply) -> Option<Violation> {
        let Reply::Set { values, foreign } = reply else { return None };
        let unsent = |run: &Range<u32>| {
            let too_high = (run.end > self.limit).then(|| run.start.max(self.limit));
            self.skipped.range(run.clone()).next().copied().or(too_high)
        };
        let value = match foreign {
            Some(element) => element.excerpt().to_owned(),
            None => values.iter().find_map(unsent)?.to_string(),
        };
        Some(Violation::new(Kind::UnexpectedValue, read, &[]).with("value", value))
    }
}

fn values_read(operation: &Operation) -> Option<&[Range<u32>]> {
    if let Reply::Set { values, .. } = operation.reply()? { Some(values) } else { None }
}

/// The ranges before, between and after the runs.
fn gaps(runs: &[Range<u32>]) -> impl Iterator<Item = Range<u32>> {
    let starts = [0].into_iter().chain(runs.iter().map(|run| run.end));
    starts.zip(runs.iter().map(|run| run.start).chain([u32::MAX])).map(|(start, end)| start..end)
}

/// The successful operations up to an event, in the order in which they started.
fn answered(operations: &[Operation], event: u64) -> Vec<(usize, &Operation)> {
    let all = operations.iter().enumerate();
    all.filter(|(_, operation)| operation.reply().is_some() && operation.last_moment().event <= event)
        .collect()
}

/// The operation through which each value became known, up to an event.
fn known_values(operations: &[Operation], event: u64) -> BTreeMap<u32, usize> {
    let added = |operation: &Operation| match operation.request {
        Request::AddValue(value) => Some(value),
        _ => None,
    };
    let mut unknown: BTreeSet<u32> = operations.iter().filter_map(added).collect();
    let mut by_end = answered(operations, event);
    by_end.sort_by_key(|(_, operation)| operation.last_moment().record);
    let mut known = BTreeMap::new();
    for (index, operation) in by_end {
        let runs = values_read(operation).unwrap_or_default().iter().cloned();
        for run in runs.chain(added(operation).map(|value| value..value + 1)) {
            known.extend(unknown.extract_if(run, |_| true).map(|value| (value, index)));
        }
    }
    known
}

/// The stable latency of each value that the latest read up to an event contains.
pub(crate) fn stable_latencies(operations: &[Operation], event: u64) -> Vec<Nanos> {
    // Going back in time, the first read that lacks a value is the last to have missed it, and settles its latency.
    let mut unmissed = known_values(operations, event);
    let latest_first = answered(operations, event).into_iter().rev();
    let mut reads = latest_first.filter_map(|(_, read)| Some((read.start.time, values_read(read)?)));
    let Some((_, latest)) = reads.next() else { return Vec::new() };
    // A value that even the latest read lacks is not stable yet.
    for gap in gaps(latest) {
        unmissed.extract_if(gap, |_, _| true).for_each(drop);
    }

    let mut latencies = Vec::new();
    for (time, runs) in reads {
        for gap in gaps(runs) {
            let missed = unmissed.extract_if(gap, |_, _| true);
            latencies
                .extend(missed.map(|(_, known)| time.saturating_sub(operations[known].last_moment().time)));
        }
    }
    // No read has missed the remaining values.
    latencies.extend(unmissed.values().map(|_| 0));
    latencies
}

/// Finds the known values that a final read lacks.
pub(super) fn find_lost_value(operations: &[Operation]) -> Option<Violation> {
    let known = known_values(operations, u64::MAX);
    let mut lacking_reads: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
    for (index, read) in operations.iter().enumerate().filter(|(_, operation)| operation.is_final) {
        for (value, source) in values_read(read).into_iter().flat_map(gaps).flat_map(|gap| known.range(gap)) {
            if operations[*source].last_moment().record < read.start.record {
                lacking_reads.entry(*value).or_default().push(index);
            }
        }
    }
    let (value, reads) = lacking_reads.iter_mut().next()?;
    reads.sort_by_key(|read| operations[*read].server);
    let source = known[value];
    let shown: Vec<usize> = reads.iter().copied().take(MAX_READS_SHOWN).chain([source]).collect();
    let violation = Violation::new(Kind::LostValue, reads[0], &shown)
        .case(if operations[source].request == Request::ReadSet { "read" } else { "sentence" })
        .with("value", value);
    let servers = reads.iter().map(|read| operations[*read].server).collect();
    Some(Violation { servers, count: lacking_reads.len() as u64, ..violation })
}
