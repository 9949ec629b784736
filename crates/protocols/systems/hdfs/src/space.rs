//! What is kept: the namespace, a DataNode's replicas, a JournalNode's edits.

use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use super::message::{Block, Edit};
use netsplit_parts::chunked::Chunked;

/// A block, as the NameNode knows it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Known {
    /// Its generation.
    pub stamp: u64,
    /// Its file is complete.
    pub closed: bool,
    /// Its file has its name.
    pub named: bool,
}

/// The files, and their blocks.
#[derive(Clone, Debug, Default)]
pub struct Space {
    /// The block of each file.
    pub files: Map<u64, u64>,
    /// The blocks that there are.
    pub blocks: Map<u64, Known>,
    /// The last number and generation stamp.
    last: Block,
    /// All contents that files ever had, for observers: file, content, block.
    pub history: Chunked<(u64, u64, u64)>,
}

impl Space {
    /// Applies an edit; the block that it is about.
    pub fn apply(&mut self, edit: Edit) -> Block {
        match edit {
            Edit::Create(_) => Block::default(),
            Edit::AddBlock => {
                self.last = Block { id: self.last.id + 1, stamp: self.last.stamp + 1 };
                self.blocks.insert(self.last.id, Known { stamp: self.last.stamp, ..Known::default() });
                self.last
            }
            Edit::Stamp => {
                self.last.stamp += 1;
                self.last
            }
            Edit::Update(block) => {
                if let Some(known) = self.blocks.get_mut(&block.id) {
                    known.stamp = block.stamp;
                }
                block
            }
            Edit::Close(block) => {
                if let Some(known) = self.blocks.get_mut(&block.id) {
                    known.closed = true;
                }
                block
            }
            Edit::Rename(file, id, value) => {
                let Some(known) = self.blocks.get_mut(&id).filter(|known| !known.named) else {
                    return Block::default();
                };
                known.named = true;
                self.history.push((file, value, id));
                let old = self.files.insert(file, id).unwrap_or_default();
                self.blocks.remove(&old);
                // The one that is deleted.
                Block { id: old, stamp: 0 }
            }
        }
    }

    /// The block with this number, as it has to be now.
    #[must_use]
    pub fn block(&self, id: u64) -> Option<Block> {
        self.blocks.get(&id).map(|known| Block { id, stamp: known.stamp })
    }
}

/// A replica on a DataNode.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Replica {
    /// Its generation.
    pub stamp: u64,
    /// So many packets are there.
    pub packets: u32,
    /// It is finalized.
    pub whole: bool,
    /// What the block holds.
    pub value: u64,
}

/// A JournalNode's edits.
#[derive(Clone, Debug, Default)]
pub struct Journal {
    /// It listens to no lower epoch.
    pub promised: u64,
    /// Who wrote last.
    pub writer: u64,
    /// The edits.
    pub edits: Chunked<Edit>,
}

/// A node's disk.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// Of a DataNode.
    pub replicas: Map<u64, Replica>,
    /// Of a JournalNode.
    pub journal: Journal,
    /// The number of edits in a NameNode's local copy of the journal.
    pub local_edits: u64,
}

/// What is written there.
#[derive(Clone, Debug)]
pub enum Write {
    /// A replica has changed.
    Replica(u64, Replica),
    /// A replica is deleted.
    Delete(u64),
    /// Another epoch is promised.
    Promise(u64),
    /// One more edit by this epoch.
    Edit(u64, Edit),
    /// All edits, by this epoch.
    Edits(u64, Vec<Edit>),
    /// A NameNode's local copy of an edit. It is never read back, because a takeover reads the JournalNodes.
    LocalEdit,
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Replica(id, replica) => drop(self.replicas.insert(id, replica)),
            Write::Delete(id) => drop(self.replicas.remove(&id)),
            Write::Promise(epoch) => self.journal.promised = epoch,
            Write::Edit(epoch, edit) => {
                self.journal.writer = epoch;
                self.journal.edits.push(edit);
            }
            Write::Edits(epoch, edits) => {
                self.journal.writer = epoch;
                self.journal.edits = Chunked::default();
                self.journal.edits.extend(&edits);
            }
            Write::LocalEdit => self.local_edits += 1,
        }
    }

    /// A restarted DataNode reports the replicas that it finds without syncing them.
    fn recovery_syncs(&self) -> bool {
        self.replicas.is_empty()
    }
}
