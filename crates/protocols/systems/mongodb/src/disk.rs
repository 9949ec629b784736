//! A member's persistent state: the oplog, the data as of the oplog's start, and the last vote.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_sim::node::{NodeId, Storage};

use super::oplog::{Entry, OpTime, Oplog};
use netsplit_parts::store::Store;

/// A member's data as of one entry: what an initial sync copies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// The documents.
    pub data: Store,
    /// The last oplog entry that the data reflects.
    pub last: OpTime,
}

impl Hash for Snapshot {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.last, self.data.digest()).hash(state);
    }
}

/// A member's disk.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The term and candidate of the last vote.
    pub vote: Option<(u64, NodeId)>,
    /// The rollback ID, which increases with every rollback and initial sync.
    pub rollbacks: u64,
    /// The oplog.
    pub oplog: Oplog,
    /// The data that results from the entries that were truncated from the oplog's start.
    pub data: Store,
}

/// A disk write.
#[derive(Clone, Debug)]
pub enum Write {
    /// A vote.
    Vote(u64, NodeId),
    /// Appends oplog entries.
    Entries(Vec<Entry>),
    /// A rollback: removes the entries after this position.
    Cut(u64),
    /// Caps the oplog: removes the entries up to this position.
    Forget(u64),
    /// An initial sync: replaces the data and the oplog.
    Copy(Arc<Snapshot>),
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Vote(term, candidate) => self.vote = Some((term, candidate)),
            Write::Entries(entries) => self.oplog.extend(&entries),
            Write::Cut(keep) => {
                self.oplog.truncate_after(keep);
                self.rollbacks += 1;
            }
            Write::Forget(until) => {
                for (_, entry) in self.oplog.iter().take_while(|(at, _)| *at <= until) {
                    entry.apply(&mut self.data);
                }
                self.oplog.drop_until(until);
            }
            Write::Copy(snapshot) => {
                self.rollbacks += 1;
                self.data = snapshot.data.clone();
                self.oplog = Oplog::after(snapshot.last);
            }
        }
    }
}
