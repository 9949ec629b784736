//! Stored state: the namespace, a DataNode's replicas and a JournalNode's edit log.

use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use super::message::{Block, Edit};
use netsplit_parts::chunked::Chunked;

/// The NameNode's record of a block.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct BlockInfo {
    /// The current generation stamp.
    pub stamp: u64,
    /// Whether its file is complete.
    pub closed: bool,
    /// Whether its file has been renamed to its final name.
    pub named: bool,
}

/// The namespace: all files and their blocks.
#[derive(Clone, Debug, Default)]
pub struct Namespace {
    /// The block of each file.
    pub files: Map<u64, u64>,
    /// All blocks, by ID.
    pub(crate) blocks: Map<u64, BlockInfo>,
    /// The most recently allocated block ID and generation stamp.
    last: Block,
    /// Every version of every file, as file, content and block ID. Used only to check the run.
    pub(crate) history: Chunked<(u64, u64, u64)>,
}

impl Namespace {
    /// Applies an edit and returns the affected block.
    pub(crate) fn apply(&mut self, edit: Edit) -> Block {
        match edit {
            Edit::Create(_) => Block::default(),
            Edit::AddBlock => {
                self.last = Block { id: self.last.id + 1, stamp: self.last.stamp + 1 };
                self.blocks
                    .insert(self.last.id, BlockInfo { stamp: self.last.stamp, ..BlockInfo::default() });
                self.last
            }
            Edit::SetGenerationStamp => {
                self.last.stamp += 1;
                self.last
            }
            Edit::UpdateBlock(block) => {
                if let Some(info) = self.blocks.get_mut(&block.id) {
                    info.stamp = block.stamp;
                }
                block
            }
            Edit::Close(block) => {
                if let Some(info) = self.blocks.get_mut(&block.id) {
                    info.closed = true;
                }
                block
            }
            Edit::Rename(file, id, value) => {
                let Some(info) = self.blocks.get_mut(&id).filter(|info| !info.named) else {
                    return Block::default();
                };
                info.named = true;
                self.history.push((file, value, id));
                let old = self.files.insert(file, id).unwrap_or_default();
                self.blocks.remove(&old);
                // Return the overwritten file's block, which is now deleted.
                Block { id: old, stamp: 0 }
            }
        }
    }

    /// Returns the block with this ID and its current generation stamp.
    pub fn block(&self, id: u64) -> Option<Block> {
        self.blocks.get(&id).map(|info| Block { id, stamp: info.stamp })
    }
}

/// A replica on a DataNode.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Replica {
    pub(crate) stamp: u64,
    /// The number of packets stored.
    pub(crate) packets: u32,
    pub(crate) is_finalized: bool,
    /// The block's content.
    pub(crate) value: u64,
}

/// A JournalNode's edits.
#[derive(Clone, Debug, Default)]
pub(crate) struct Journal {
    /// The promised epoch. Requests from lower epochs are rejected.
    pub promised: u64,
    /// The epoch of the last writer.
    pub writer: u64,
    pub edits: Chunked<Edit>,
}

impl Journal {
    /// Replaces the whole log with edits from this epoch.
    pub(super) fn replace(&mut self, epoch: u64, edits: &[Edit]) {
        self.writer = epoch;
        self.edits.replace(edits);
    }
}

/// A node's disk.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// A DataNode's replicas, by block ID.
    pub(crate) replicas: Map<u64, Replica>,
    /// A JournalNode's edit log.
    pub(crate) journal: Journal,
    /// The number of edits in a NameNode's local copy of the journal.
    pub(crate) local_edits: u64,
}

/// A write to a node's disk.
#[derive(Clone, Debug)]
pub enum Write {
    /// Stores the replica of the block with this ID.
    Replica(u64, Replica),
    /// Deletes the replica of the block with this ID.
    Delete(u64),
    /// Records the promised epoch.
    Promise(u64),
    /// Appends an edit from this epoch.
    Edit(u64, Edit),
    /// Replaces the whole log with edits from this epoch.
    Edits(u64, Vec<Edit>),
    /// A NameNode's local copy of an edit. It is never read back, because a takeover reads the JournalNodes.
    LocalEdit,
}

impl Storage for Disk {
    const COUNTS_WHILE_DOWN: bool = true;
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
            Write::Edits(epoch, edits) => self.journal.replace(epoch, &edits),
            Write::LocalEdit => self.local_edits += 1,
        }
    }

    /// A restarted DataNode reports the replicas that it finds without syncing them.
    fn recovery_syncs(&self) -> bool {
        self.replicas.is_empty()
    }
}
