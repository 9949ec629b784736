//! Measures stale reads, lost updates and replica convergence.
//!
//! Staleness and lost updates are defined by the version order of each key ([`Order`]), which responses alone
//! do not reveal. For a history without a known order, [`lower_bound`] measures the staleness that real time
//! proves.
//!
//! A version's *rank* is its position in that order. The initial value has rank 0.

use std::collections::BTreeMap;

use crate::operations::{Effect, Endpoint, Operation, Operations};
use crate::sort;
use crate::table::IntMap;
use crate::versions::Order;

/// A read that returned an outdated version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StaleRead {
    /// The index of the read's invocation record.
    pub read: usize,
    pub key: u64,
    /// The number of newer versions that had been acknowledged when the read was invoked.
    pub(crate) versions: u32,
    /// The time from the first of those acknowledgments to the read's invocation, in nanoseconds.
    pub time: u64,
}

/// The staleness of all reads in a history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Staleness {
    /// The number of reads that returned a known version.
    pub reads: u64,
    /// The number of reads that returned a value that is not a known version. They are not measured.
    pub unknown: u64,
    /// The stale reads, in invocation order.
    pub stale: Vec<StaleRead>,
}

impl Staleness {
    /// The largest number of versions that any read was behind.
    pub fn max_versions(&self) -> u32 {
        self.stale.iter().map(|read| read.versions).max().unwrap_or(0)
    }
}

/// A version whose write was acknowledged.
#[derive(Clone, Copy)]
struct AckedVersion {
    key: u64,
    rank: u32,
    /// The index of the write's completion record.
    completion: usize,
    ack_time: u64,
}

/// The rank of the `value` that `op` read. For an absent key, this is the newest delete below `limit` that
/// it may have seen. Returns `None` if that version is missing from `order`.
fn rank_read(
    operations: &Operations,
    order: &Order,
    op: &Operation,
    value: Option<u64>,
    limit: u32,
) -> Option<u32> {
    // The deletes in `order` are in invocation order.
    let deletes = operations.sources(op).iter().rev().map(|source| operations.list[source.op_index].effect);
    let mut ranks = deletes.map(|delete| order.rank(op.key, delete.value_written()));
    ranks.find(|rank| *rank < Some(limit)).unwrap_or_else(|| order.rank(op.key, value))
}

/// Measures how stale each read was. A successful CAS also counts as a read.
///
/// A read is stale if a version that is later in `order` had been acknowledged before the read was invoked.
/// Concurrent writes therefore never make a read stale.
///
/// Returns `None` if two operations wrote the same value to a key, because reads are then ambiguous.
pub fn staleness(operations: &Operations, order: &Order) -> Option<Staleness> {
    if !operations.has_unique_values() {
        return None;
    }
    let ops = &operations.list;
    let acked_version = |op: &Operation| {
        Some(AckedVersion {
            completion: op.completion?,
            key: op.key,
            rank: order.rank(op.key, Some(op.effect.value_written()?))?,
            ack_time: op.completion_time,
        })
    };
    let mut upcoming: Vec<AckedVersion> = ops.iter().filter_map(acked_version).collect();
    sort::by_key(&mut upcoming, |version| version.completion as u64);
    let mut upcoming = upcoming.into_iter().peekable();
    // For each key, the versions acknowledged before the current read, sorted by rank.
    let mut acked_by_key: IntMap<Vec<AckedVersion>> = IntMap::default();
    let mut result = Staleness::default();
    for op in ops.iter().filter(|op| op.completion.is_some()) {
        let Some(value) = op.effect.value_read() else { continue };
        let Some(rank) = rank_read(operations, order, op, value, u32::MAX) else {
            result.unknown += 1;
            continue;
        };
        result.reads += 1;
        while let Some(version) = upcoming.next_if(|version| version.completion < op.invoke) {
            let acked = acked_by_key.get_or_insert(version.key, Vec::new());
            acked.insert(acked.partition_point(|other| other.rank < version.rank), version);
        }
        let acked = acked_by_key.get(op.key).map_or(&[][..], Vec::as_slice);
        let mut versions = 0;
        let mut first_ack_time = u64::MAX;
        for newer in acked.iter().rev().take_while(|version| version.rank > rank) {
            versions += 1;
            first_ack_time = first_ack_time.min(newer.ack_time);
        }
        if versions > 0 {
            let time = op.invoke_time.saturating_sub(first_ack_time);
            result.stale.push(StaleRead { read: op.invoke, key: op.key, versions, time });
        }
    }
    Some(result)
}

/// Measures a lower bound on each read's staleness, using only real time.
///
/// A version counts as newer than another if its write was invoked after the other write completed. This is
/// the order that clients perceive, although a store that orders writes by timestamp may disagree. A failed
/// CAS counts as a read too. If a read may have seen several writes, it gets the benefit of the doubt.
///
/// Returns `None` if two operations wrote the same value to a key.
pub fn lower_bound(operations: &Operations) -> Option<Staleness> {
    let ops = &operations.list;
    let writers = operations.writers.as_ref()?;
    // For each key, the acknowledged writes in invocation order.
    let mut writes: IntMap<Vec<&Operation>> = IntMap::default();
    for op in ops.iter().filter(|op| op.effect.value_written().is_some() && op.completion.is_some()) {
        writes.get_or_insert(op.key, Vec::new()).push(op);
    }
    let mut result = Staleness::default();
    for op in ops.iter().filter(|op| op.completion.is_some()) {
        let writer_completion = match op.effect {
            Effect::Write(_) => continue,
            Effect::Read(Some(value)) | Effect::Cas { old: Some(value), .. } => {
                let Some(writer) = writers.get(op.key, value) else {
                    result.unknown += 1;
                    continue;
                };
                // A pending write may have taken effect at any time, so no write is provably newer.
                ops[writer].completion.unwrap_or(usize::MAX)
            }
            // Without a source, the read saw the initial value.
            _ => operations.sources(op).last().map_or(0, |source| source.last_completion),
        };
        result.reads += 1;
        let key_writes = writes.get(op.key).map_or(&[][..], Vec::as_slice);
        let first_newer = key_writes.partition_point(|write| write.invoke < writer_completion);
        let newer = key_writes[first_newer..].iter().take_while(|write| write.invoke < op.invoke);
        let mut versions = 0;
        let mut first_ack_time = u64::MAX;
        for write in newer.filter(|write| write.completion.is_some_and(|completion| completion < op.invoke)) {
            versions += 1;
            first_ack_time = first_ack_time.min(write.completion_time);
        }
        if versions > 0 {
            let time = op.invoke_time.saturating_sub(first_ack_time);
            result.stale.push(StaleRead { read: op.invoke, key: op.key, versions, time });
        }
    }
    Some(result)
}

/// The way in which an acknowledged write was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// A later acknowledged update was based on an older version and replaced this write without seeing it.
    Overwritten {
        /// The index of the later update's invocation record.
        by: usize,
    },
    /// The write was ordered before a version that had already been acknowledged when it was invoked, so it
    /// was never visible.
    NeverVisible {
        /// The index of the invocation record that wrote that version.
        under: usize,
    },
    /// The write is missing from the version order, or no replica ends up with it or a later version.
    Missing,
}

/// An acknowledged write that was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostUpdate {
    /// The index of the write's invocation record.
    pub write: usize,
    pub key: u64,
    pub loss: Loss,
}

/// The final contents of a replica, by key. A missing key has its initial value.
pub type Replica = BTreeMap<u64, u64>;

/// Builds a [`Replica`] from `(key, value)` pairs.
pub fn replica(entries: &[(u64, u64)]) -> Replica {
    let mut replica = Replica::new();
    for (key, value) in entries {
        replica.insert(*key, *value);
    }
    replica
}

/// Selects which writes count as read-modify-write updates, which are based on an earlier version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UpdateScope {
    /// Only CAS operations. Plain writes are blind and overwrite on purpose.
    Comparisons,
    /// Plain writes too. Each is based on the version that its process last read or wrote.
    AllWrites,
}

/// Finds the acknowledged writes that were lost, in invocation order.
///
/// Each write is reported once, with the first [`Loss`] variant that applies. If `replicas` is empty, a write
/// is [`Loss::Missing`] only if it is missing from `order`.
///
/// Returns `None` if two operations wrote the same value to a key.
pub fn lost_updates(
    operations: &Operations,
    order: &Order,
    scope: UpdateScope,
    replicas: &[Replica],
) -> Option<Vec<LostUpdate>> {
    let ops = &operations.list;
    let writers = operations.writers.as_ref()?;
    let mut losses: IntMap<LostUpdate> = IntMap::default();
    let mut record_loss = |write: &Operation, loss: Loss| {
        losses.get_or_insert(write.invoke as u64, LostUpdate { write: write.invoke, key: write.key, loss });
    };
    let rank_of = |op: &Operation| order.rank(op.key, Some(op.effect.value_written()?));
    for (op, base) in updates_with_base(ops, scope) {
        let Some(own_rank) = rank_of(op) else { continue };
        let Some(base) = rank_read(operations, order, op, base, own_rank) else { continue };
        // The update overwrote every version between its base and its own.
        // `values` omits the initial value, so the version of rank `r` is at index `r - 1`.
        let between = order.values(op.key).get(base as usize..own_rank.saturating_sub(1) as usize);
        for value in between.unwrap_or_default() {
            if let Some(write) = writers.get(op.key, *value).map(|index| &ops[index])
                && write.completion.is_some()
            {
                record_loss(write, Loss::Overwritten { by: op.invoke });
            }
        }
    }
    for (write, under) in never_visible_writes(operations, order) {
        record_loss(write, Loss::NeverVisible { under });
    }
    for op in ops.iter().filter(|op| op.completion.is_some() && op.effect.value_written().is_some()) {
        let survives = |rank| {
            let is_up_to_date =
                |replica: &Replica| order.rank(op.key, replica.get(&op.key).copied()) >= Some(rank);
            replicas.is_empty() || replicas.iter().any(is_up_to_date)
        };
        if !rank_of(op).is_some_and(survives) {
            record_loss(op, Loss::Missing);
        }
    }
    let mut lost: Vec<LostUpdate> = losses.values_mut().map(|lost| *lost).collect();
    sort::by_key(&mut lost, |lost| lost.write as u64);
    Some(lost)
}

/// Returns each acknowledged update with the value that it was based on.
fn updates_with_base(ops: &[Operation], scope: UpdateScope) -> Vec<(&Operation, Option<u64>)> {
    // The value that each process last read or wrote, by process and then by key.
    let mut seen: IntMap<IntMap<Option<u64>>> = IntMap::default();
    let mut result = Vec::new();
    // A process runs one operation at a time, so invocation order is program order.
    for op in ops.iter().filter(|op| op.completion.is_some()) {
        let last = seen.get(op.process).and_then(|keys| keys.get(op.key)).copied();
        let base = match op.effect {
            Effect::Cas { old, .. } => Some(old),
            Effect::Write(_) if scope == UpdateScope::AllWrites => last,
            _ => None,
        };
        if let Some(base) = base {
            result.push((op, base));
        }
        if let Some(value) = op.effect.value_written().map(Some).or(op.effect.value_read()) {
            *seen.get_or_insert(op.process, IntMap::default()).get_or_insert(op.key, None) = value;
        }
    }
    result
}

/// Returns the writes that match [`Loss::NeverVisible`], each with the invocation index of the newest version that
/// hides it.
fn never_visible_writes<'a>(operations: &'a Operations, order: &Order) -> Vec<(&'a Operation, usize)> {
    // For each key, the rank and invocation index of the newest acknowledged version.
    let mut newest: IntMap<(u32, usize)> = IntMap::default();
    let mut result = Vec::new();
    for &Endpoint { op_index, is_completion } in &operations.endpoints {
        let op = &operations.list[op_index as usize];
        let (Some(value), Some(_)) = (op.effect.value_written(), op.completion) else { continue };
        let Some(rank) = order.rank(op.key, Some(value)) else { continue };
        let newest = newest.get_or_insert(op.key, (0, 0));
        let (newest_rank, newest_invoke) = *newest;
        if is_completion {
            *newest = (*newest).max((rank, op.invoke));
        } else if newest_rank > rank {
            result.push((op, newest_invoke));
        }
    }
    result
}

/// A key on which the replicas disagree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Divergence {
    pub key: u64,
    /// Each distinct value (`None` if absent), with the number of replicas that hold it.
    pub(crate) values: Vec<(Option<u64>, u32)>,
}

/// Returns the keys on which the replicas disagree, in ascending order. An empty result means that they have
/// converged, though not necessarily on the right values.
pub fn divergences(replicas: &[Replica]) -> Vec<Divergence> {
    let mut entries: Vec<(u64, u64)> = replicas.iter().flatten().map(|(key, value)| (*key, *value)).collect();
    // The sort is stable, so these two passes order by key and then by value.
    sort::by_key(&mut entries, |(_, value)| *value);
    sort::by_key(&mut entries, |(key, _)| *key);
    let mut result = Vec::new();
    for key_entries in entries.chunk_by(|a, b| a.0 == b.0) {
        let absent_count = (replicas.len() - key_entries.len()) as u32;
        let mut values: Vec<(Option<u64>, u32)> = Vec::new();
        if absent_count > 0 {
            values.push((None, absent_count));
        }
        for same in key_entries.chunk_by(|a, b| a == b) {
            values.push((Some(same[0].1), same.len() as u32));
        }
        if values.len() > 1 {
            result.push(Divergence { key: key_entries[0].0, values });
        }
    }
    result
}

#[cfg(test)]
mod tests;
