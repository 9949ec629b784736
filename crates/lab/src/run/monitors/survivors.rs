//! Compares a history with a system's *surviving versions*: the values of each key in its currently
//! authoritative history. An acknowledged write that is not among them is lost.
//!
//! Tombstones look alike, so they are counted: a key's third delete survives if the key has three tombstones.

use netsplit_checker::versions::VersionSet;
use netsplit_checker::{Call, CasResult, Event, Outcome, Record};
use netsplit_sim::Simulation;
use netsplit_sim::small::{self, Map};
use netsplit_sim::view::StoredData;

const _: () = assert!(StoredData::TOMBSTONE == Call::DELETED);

/// The surviving values of each key, oldest first, as in `StoredData::versions`.
pub(crate) type VersionLists = Vec<(u64, Vec<u64>)>;

/// The surviving versions, and the acknowledged writes and the reads whose values are missing from them.
///
/// Between two updates a system usually only gains versions. Then only the new versions and the new records
/// are processed.
#[derive(Clone, Debug, Default)]
pub(crate) struct Survivors {
    /// The versions at the last update, sorted by key, and with numbered tombstones.
    lists: VersionLists,
    versions: VersionSet,
    records_seen: usize,
    missing: Vec<Version>,
    /// The first read of each missing value.
    missing_reads: Vec<Version>,
    /// The values that have been in `missing_reads`.
    read_values: VersionSet,
    /// For each key, the number of tombstones that its acknowledged deletes must have left, and the history index
    /// of the acknowledgment that last raised it.
    deletes: Map<u64, (u64, usize)>,
}

/// The value that stands for a key's tombstone with this number, counting from 1.
fn tombstone(number: u64) -> u64 {
    Call::DELETED - number
}

/// The version that an operation wrote or read.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Version {
    /// The history index of the invocation.
    pub invoke: usize,
    pub key: u64,
    pub value: u64,
}

impl Survivors {
    pub(crate) fn new(lists: VersionLists, records: &[Record]) -> Self {
        let mut survivors = Self::default();
        survivors.update(lists, records);
        survivors
    }

    /// Replaces the versions. `records` must begin with the records of the previous update.
    pub(crate) fn update(&mut self, mut lists: VersionLists, records: &[Record]) {
        small::sort_by_key(&mut lists, |(key, _)| *key);
        for (_, values) in &mut lists {
            for (value, number) in values.iter_mut().filter(|value| **value == Call::DELETED).zip(1..) {
                *value = tombstone(number);
            }
        }
        // If a version has disappeared, any earlier record may be affected, so start over.
        if !contains_all(&lists, &self.lists) {
            *self = Self::default();
        }
        for (key, values) in &lists {
            for value in &values[common_prefix_len(values_of(&self.lists, *key), values)..] {
                self.versions.insert(*key, *value);
            }
        }
        self.lists = lists;

        for missing in [&mut self.missing, &mut self.missing_reads] {
            missing.retain(|version| !self.versions.contains(version.key, version.value));
        }
        for (index, record) in records.iter().enumerate().skip(self.records_seen) {
            if let Some(write) = acknowledged_write(records, record).map(|write| self.numbered(write, index))
                && !self.versions.contains(write.key, write.value)
            {
                self.missing.push(write);
            } else if let Some(read) = completed_read(records, record)
                && !self.versions.contains(read.key, read.value)
                && self.read_values.insert(read.key, read.value)
            {
                self.missing_reads.push(read);
            }
        }
        self.records_seen = records.len();
    }

    /// Gives a delete that was acknowledged at history index `acked_at` the value of its tombstone.
    fn numbered(&mut self, write: Version, acked_at: usize) -> Version {
        if write.value != Call::DELETED {
            return write;
        }
        let (count, counted_at) = self.deletes.get_or_insert_with(write.key, || (0, 0));
        // Concurrent deletes can have the same timestamp, and then share a tombstone.
        if write.invoke >= *counted_at {
            (*count, *counted_at) = (*count + 1, acked_at);
        }
        Version { value: tombstone(*count), ..write }
    }

    pub(crate) fn contains(&self, key: u64, value: u64) -> bool {
        self.versions.contains(key, value)
    }

    /// The history indices of the acknowledged writes that are missing, and of the first read of each missing value, in
    /// order of invocation.
    pub(crate) fn missing_operations(&self) -> Vec<usize> {
        let mut invocations: Vec<usize> =
            self.missing.iter().chain(&self.missing_reads).map(|version| version.invoke).collect();
        small::sort_by_key(&mut invocations, |invoke| *invoke as u64);
        invocations
    }
}

/// The `(key, value)` that a call writes if it succeeds.
pub(crate) fn written_version(call: &Call) -> Option<(u64, u64)> {
    match call {
        Call::Write { key, value } | Call::Cas { key, new: value, .. } => Some((*key, *value)),
        Call::Read { .. } | Call::Work | Call::Other(_) => None,
    }
}

/// The write that `record` acknowledges, if any.
pub(crate) fn acknowledged_write(records: &[Record], record: &Record) -> Option<Version> {
    let Event::Complete { invoke, outcome: Outcome::Ok(answer) } = record.entry else { return None };
    let Event::Invoke(call) = &records.get(invoke)?.entry else { return None };
    // A compare-and-set that returned 0 did not match, so it wrote nothing.
    let is_failed_cas = matches!(call, Call::Cas { .. }) && CasResult::decode(answer) == CasResult::Mismatch;
    let (key, value) = written_version(call)?;
    (!is_failed_cas).then_some(Version { invoke, key, value })
}

/// The read that `record` completes with a value, if any.
fn completed_read(records: &[Record], record: &Record) -> Option<Version> {
    let Event::Complete { invoke, outcome: Outcome::Ok(Some(value)) } = record.entry else { return None };
    let Event::Invoke(Call::Read { key }) = records.get(invoke)?.entry else { return None };
    Some(Version { invoke, key, value })
}

/// Whether `new`, which must be sorted by key, has all versions of `old` in the same order.
pub(crate) fn contains_all(new: &[(u64, Vec<u64>)], old: &[(u64, Vec<u64>)]) -> bool {
    old.iter().all(|(key, values)| keeps_all(values, values_of(new, *key)))
}

/// A system's stored data, with the versions sorted by key.
pub(crate) fn stored_data(simulation: &dyn Simulation) -> StoredData {
    let mut data = simulation.data();
    if let Some(versions) = &mut data.versions {
        small::sort_by_key(versions, |(key, _)| *key);
    }
    data
}

fn values_of(lists: &[(u64, Vec<u64>)], key: u64) -> &[u64] {
    lists.binary_search_by_key(&key, |(key, _)| *key).map_or(&[], |index| &lists[index].1)
}

fn common_prefix_len(old: &[u64], new: &[u64]) -> usize {
    old.iter().zip(new).take_while(|(old, new)| old == new).count()
}

/// Whether `new` has all values of `old` in the same order. Other values may have come in between.
fn keeps_all(old: &[u64], new: &[u64]) -> bool {
    let mut remaining = new.iter();
    old.iter().all(|value| remaining.any(|other| other == value))
}

#[cfg(test)]
mod tests {
    use netsplit_checker::History;

    use super::*;

    #[test]
    fn an_update_finds_the_same_writes_as_a_fresh_comparison() {
        // Each step acknowledges a write `(key, value)`. It then gives the versions of keys 1 and 0, and the
        // history indices of the missing writes.
        let steps: [((u64, u64), [&[u64]; 2], &[usize]); 8] = [
            ((0, 1), [&[], &[1]], &[]),
            ((0, 2), [&[], &[1]], &[2]),
            // A missing write turns up, and a new version is ordered before the old ones.
            ((0, 3), [&[], &[3, 1, 2]], &[]),
            // An old version vanishes.
            ((1, 4), [&[4], &[3, 2]], &[0]),
            // The order changes, and another key loses everything.
            ((0, 5), [&[], &[2, 3, 5]], &[0, 6]),
            // A delete does not hide an earlier loss, and each delete needs a tombstone.
            ((0, Call::DELETED), [&[4], &[2, 3, 5, Call::DELETED]], &[0]),
            ((0, Call::DELETED), [&[4], &[2, 3, 5, Call::DELETED]], &[0, 12]),
            ((1, 6), [&[4, 6], &[2, 3, 5, Call::DELETED, Call::DELETED]], &[0]),
        ];
        let mut history = History::new();
        let mut survivors = Survivors::default();
        for ((key, value), [key_1, key_0], missing) in steps {
            let invoke = history.invoke(0, Call::Write { key, value }, 0, 0);
            history.complete(invoke, Outcome::Ok(None), 0, 0);
            let lists = vec![(1, key_1.to_vec()), (0, key_0.to_vec())];
            survivors.update(lists.clone(), history.records());
            assert_eq!(survivors.missing_operations(), missing);
            assert_eq!(Survivors::new(lists, history.records()).missing_operations(), missing);
        }
    }
}
