//! Compares a history with the current values of a system that does not keep old versions.
//!
//! A lost write may have been overwritten since. So durability holds only if the history is linearizable, no disk was lost, no
//! invariant was violated, and a running server has the latest acknowledged write of every key. Otherwise it is undecided.

use netsplit_checker::{Call, Event, Record};
use netsplit_sim::small::Map;

use crate::run::monitors::survivors::{acknowledged_write, written_version};

/// The position of a stored value that no client wrote, which counts as older than every write.
const NOT_WRITTEN: usize = 0;
/// The position of a write without an acknowledgment, which may have taken effect after every other.
const NEVER_ACKNOWLEDGED: usize = usize::MAX;

/// Whether some replica has, for each key, its last acknowledged write or a write that may have taken effect after it. A key
/// that no replica has counts as holding its last acknowledged delete. Values must be unique within a key.
pub(super) fn has_latest_values(records: &[Record], replicas: &[Vec<(u64, u64)>]) -> bool {
    // The history index at which each stored `(key, value)` was acknowledged.
    let mut acknowledged_at: Map<(u64, u64), usize> = Map::new();
    // For each key, the index of the last invocation of an acknowledged write.
    let mut last_invoked_at: Map<u64, usize> = Map::new();
    // For each key, the history index at which a delete was last acknowledged.
    let mut deleted_at: Map<u64, usize> = Map::new();
    for version in replicas.iter().flatten() {
        acknowledged_at.insert(*version, NOT_WRITTEN);
    }
    for (index, record) in records.iter().enumerate() {
        let (version, position) = match (&record.entry, acknowledged_write(records, record)) {
            (Event::Invoke(call), _) => (written_version(call), NEVER_ACKNOWLEDGED),
            (_, Some(write)) => {
                let last = last_invoked_at.get_or_insert_with(write.key, || 0);
                *last = write.invoke.max(*last);
                if write.value == Call::DELETED {
                    deleted_at.insert(write.key, index);
                }
                (Some((write.key, write.value)), index)
            }
            _ => continue,
        };
        if let Some(entry) = version.and_then(|version| acknowledged_at.get_mut(&version)) {
            *entry = position;
        }
    }
    last_invoked_at.iter().all(|(key, invoked_at)| {
        let lowest = (*key, 0);
        let versions = acknowledged_at.range_from(&lowest).take_while(|((other, _), _)| other == key);
        let deletion = deleted_at.get(key).filter(|_| !replicas.is_empty());
        versions.map(|(_, acknowledged_at)| acknowledged_at).max().or(deletion) > Some(invoked_at)
    })
}
