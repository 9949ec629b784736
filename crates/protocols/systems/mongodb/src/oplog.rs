//! The oplog: a member's ordered log of writes. It is capped, so the oldest entries are dropped.

use netsplit_sim::history::Operation;
use netsplit_sim::node::NodeId;

use netsplit_parts::chunked::Chunked;
use netsplit_parts::store::Store;

/// An entry's optime: the primary's term and the oplog position, which stands in for MongoDB's timestamp.
/// Optimes compare by term first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OpTime {
    pub(crate) term: u64,
    /// The oplog position, starting at 1.
    pub(crate) at: u64,
}

impl OpTime {
    /// Later than any entry.
    pub(crate) const NEVER: Self = Self { term: u64::MAX, at: u64::MAX };
}

/// The reason for a no-op entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Noop {
    Initiated,
    NewPrimary,
    /// A linearizable read uses this entry to confirm that its member is still the primary.
    Read,
    /// The primary has been idle.
    Periodic,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Op {
    Noop(Noop),
    Write(NodeId, Operation),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// Term of the primary that wrote it.
    pub(crate) term: u64,
    pub op: Op,
}

impl Entry {
    /// Applies the entry to a member's data. Applying it again has no effect.
    pub(crate) fn apply(&self, store: &mut Store) {
        if let Op::Write(client, operation) = &self.op {
            store.apply_in_any_order(client.0, operation);
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Oplog {
    base: OpTime,
    entries: Chunked<Entry>,
}

impl Oplog {
    /// Creates an empty oplog that continues after `base`.
    pub(crate) fn after(base: OpTime) -> Self {
        Self { base, entries: Chunked::default() }
    }

    /// The optime of the newest entry that has been dropped.
    pub(crate) fn base(&self) -> OpTime {
        self.base
    }

    /// The optime of the newest entry.
    pub fn last(&self) -> OpTime {
        let at = self.base.at + self.entries.len() as u64;
        self.optime_at(at).unwrap_or(self.base)
    }

    pub(crate) fn len(&self) -> u64 {
        self.entries.len() as u64
    }

    /// The entry at position `at`.
    pub(crate) fn get(&self, at: u64) -> Option<&Entry> {
        self.entries.get(at.checked_sub(self.base.at + 1)? as usize)
    }

    /// The optime of the entry at position `at`, if it is known.
    pub(crate) fn optime_at(&self, at: u64) -> Option<OpTime> {
        if at == self.base.at { Some(self.base) } else { Some(OpTime { term: self.get(at)?.term, at }) }
    }

    pub(crate) fn contains(&self, time: OpTime) -> bool {
        self.optime_at(time.at) == Some(time)
    }

    /// Up to `count` entries after position `after`.
    pub(crate) fn slice(&self, after: u64, count: u64) -> Vec<Entry> {
        let from = after.saturating_sub(self.base.at) as usize;
        self.entries.slice(from, from + count as usize)
    }

    /// All entries with their positions.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (u64, &Entry)> + ExactSizeIterator {
        let base = self.base.at;
        self.entries.iter().enumerate().map(move |(at, entry)| (base + 1 + at as u64, entry))
    }

    pub(crate) fn extend(&mut self, entries: &[Entry]) {
        self.entries.extend(entries);
    }

    /// Removes the entries after position `keep`.
    pub(crate) fn truncate_after(&mut self, keep: u64) {
        self.entries.truncate(keep.saturating_sub(self.base.at) as usize);
    }

    /// Drops the entries up to position `until`.
    pub(crate) fn drop_until(&mut self, until: u64) {
        let Some(base) = self.optime_at(until) else { return };
        let kept = self.slice(until, self.len());
        *self = Self::after(base);
        self.entries.extend(&kept);
    }

    /// The approximate size of a clone in bytes, excluding shared chunks.
    pub(crate) fn heap_bytes(&self) -> usize {
        self.entries.heap_bytes()
    }
}
