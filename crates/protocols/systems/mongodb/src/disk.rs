//! A member's persistent state: the oplog, the data as of the oplog's start, and the last vote.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_sim::node::{NodeId, Storage};

use super::oplog::{Entry, OpTime, Oplog};
use netsplit_parts::store::Store;

/// A member's data as of one entry: what an initial sync copies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    pub(crate) data: Store,
    /// The last oplog entry that the data reflects.
    pub(crate) last: OpTime,
}

impl Hash for Snapshot {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.last, self.data.digest()).hash(state);
    }
}

#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The term and candidate of the last vote.
    pub(crate) vote: Option<(u64, NodeId)>,
    /// The rollback ID, which increases with every rollback and initial sync.
    pub(crate) rollback_id: u64,
    pub(crate) oplog: Oplog,
    /// The data that results from the entries that were truncated from the oplog's start.
    pub(crate) data: Store,
}

#[derive(Clone, Debug)]
pub enum Write {
    Vote(u64, NodeId),
    Entries(Vec<Entry>),
    /// A rollback: removes the entries after this position.
    RollBack(u64),
    /// Caps the oplog: removes the entries up to this position.
    DropOldest(u64),
    /// An initial sync: replaces the data and the oplog.
    InitialSync(Arc<Snapshot>),
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Vote(term, candidate) => self.vote = Some((term, candidate)),
            Write::Entries(entries) => self.oplog.extend(&entries),
            Write::RollBack(keep) => {
                self.oplog.truncate_after(keep);
                self.rollback_id += 1;
            }
            Write::DropOldest(until) => {
                for (_, entry) in self.oplog.iter().take_while(|(at, _)| *at <= until) {
                    entry.apply(&mut self.data);
                }
                self.oplog.drop_until(until);
            }
            Write::InitialSync(snapshot) => {
                self.rollback_id += 1;
                self.data = snapshot.data.clone();
                self.oplog = Oplog::after(snapshot.last);
            }
        }
    }
}
