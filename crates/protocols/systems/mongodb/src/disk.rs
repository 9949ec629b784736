//! What is on a member's disk: the oplog, the data up to where it begins, and the last vote.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_sim::node::{NodeId, Storage};

use super::oplog::{Entry, OpTime, Oplog};
use netsplit_parts::store::Store;

/// A member's data as of one entry: what an initial sync copies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// The data.
    pub data: Store,
    /// The last entry in it.
    pub last: OpTime,
}

impl Hash for Snapshot {
    fn hash<H: Hasher>(&self, into: &mut H) {
        (self.last, self.data.digest()).hash(into);
    }
}

/// A member's disk.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The last vote: in which term, and for whom.
    pub vote: Option<(u64, NodeId)>,
    /// How often it was rolled back (the rollback ID).
    pub rollbacks: u64,
    /// The oplog.
    pub oplog: Oplog,
    /// What the entries before the oplog's first have made.
    pub data: Store,
}

/// What is written there.
#[derive(Clone, Debug)]
pub enum Write {
    /// A vote.
    Vote(u64, NodeId),
    /// More entries.
    Entries(Vec<Entry>),
    /// A rollback: the entries after this place go.
    Cut(u64),
    /// The oplog is capped: the entries up to this place go.
    Forget(u64),
    /// Another member's data, instead of all that was there.
    Copy(Arc<Snapshot>),
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Vote(term, candidate) => self.vote = Some((term, candidate)),
            Write::Entries(entries) => self.oplog.extend(&entries),
            Write::Cut(keep) => {
                self.oplog.cut(keep);
                self.rollbacks += 1;
            }
            Write::Forget(until) => {
                for (_, entry) in self.oplog.iter().take_while(|(at, _)| *at <= until) {
                    entry.apply(&mut self.data);
                }
                self.oplog.forget(until);
            }
            Write::Copy(copy) => {
                self.rollbacks += 1;
                self.data = copy.data.clone();
                self.oplog = Oplog::after(copy.last);
            }
        }
    }
}
