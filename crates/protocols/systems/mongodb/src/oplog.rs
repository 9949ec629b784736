//! The oplog: what a member has written, in order. It is capped: the oldest entries go.

use netsplit_sim::history::Operation;
use netsplit_sim::node::NodeId;

use netsplit_parts::chunked::Chunked;
use netsplit_parts::store::Store;

/// When an entry was written: the primary's term, and the entry's place in the oplog, which stands for MongoDB's timestamp.
/// Terms compare first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OpTime {
    /// The term.
    pub term: u64,
    /// The place, from 1.
    pub at: u64,
}

impl OpTime {
    /// Later than any entry.
    pub const NEVER: Self = Self { term: u64::MAX, at: u64::MAX };
}

/// Why an entry changes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Noop {
    /// The set was initiated.
    Initiated,
    /// A term begins.
    NewPrimary,
    /// A linearizable read proves with it that its primary is one.
    Read,
    /// Nobody has written for a while.
    Periodic,
}

/// What an entry does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Op {
    /// Nothing.
    Noop(Noop),
    /// A client's write.
    Write(NodeId, Operation),
}

/// An entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// Term of the primary that wrote it.
    pub term: u64,
    /// What it does.
    pub op: Op,
}

impl Entry {
    /// Does to a member's data what it says; nothing where that has been done.
    pub fn apply(&self, to: &mut Store) {
        if let Op::Write(client, operation) = &self.op {
            to.apply(client.0, operation);
        }
    }
}

/// The entries that a member has.
#[derive(Clone, Debug, Default)]
pub struct Oplog {
    base: OpTime,
    entries: Chunked<Entry>,
}

impl Oplog {
    /// One that goes on after this entry.
    #[must_use]
    pub fn after(base: OpTime) -> Self {
        Self { base, entries: Chunked::default() }
    }

    /// The newest entry that is gone.
    #[must_use]
    pub fn base(&self) -> OpTime {
        self.base
    }

    /// The newest entry.
    #[must_use]
    pub fn last(&self) -> OpTime {
        let at = self.base.at + self.entries.len() as u64;
        self.time(at).unwrap_or(self.base)
    }

    /// How many entries there are.
    #[must_use]
    pub fn len(&self) -> u64 {
        self.entries.len() as u64
    }

    /// Whether there are none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// The entry at a place.
    #[must_use]
    pub fn get(&self, at: u64) -> Option<&Entry> {
        self.entries.get(at.checked_sub(self.base.at + 1)? as usize)
    }

    /// When the entry at a place was written, where that is known.
    #[must_use]
    pub fn time(&self, at: u64) -> Option<OpTime> {
        if at == self.base.at { Some(self.base) } else { Some(OpTime { term: self.get(at)?.term, at }) }
    }

    /// Whether it has this very entry.
    #[must_use]
    pub fn has(&self, time: OpTime) -> bool {
        self.time(time.at) == Some(time)
    }

    /// So many entries after a place.
    #[must_use]
    pub fn slice(&self, after: u64, count: u64) -> Vec<Entry> {
        let from = after.saturating_sub(self.base.at) as usize;
        self.entries.slice(from, from + count as usize)
    }

    /// All entries with their places.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (u64, &Entry)> + ExactSizeIterator {
        let base = self.base.at;
        self.entries.iter().enumerate().map(move |(at, entry)| (base + 1 + at as u64, entry))
    }

    /// Adds entries.
    pub fn extend(&mut self, entries: &[Entry]) {
        self.entries.extend(entries);
    }

    /// Keeps the entries up to a place.
    pub fn cut(&mut self, keep: u64) {
        self.entries.truncate(keep.saturating_sub(self.base.at) as usize);
    }

    /// Forgets the entries up to a place.
    pub fn forget(&mut self, until: u64) {
        let Some(base) = self.time(until) else { return };
        let kept = self.slice(until, self.len());
        *self = Self::after(base);
        self.entries.extend(&kept);
    }

    /// About how many bytes a copy takes that shares what it can.
    #[must_use]
    pub fn heap(&self) -> usize {
        self.entries.heap()
    }
}
