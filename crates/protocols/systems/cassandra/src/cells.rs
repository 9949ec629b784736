//! A node's persistent state: rows, hints, Paxos state and ring membership. The model does not separate the
//! commit log from SSTables.

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::lwt::Paxos;
use netsplit_parts::chunked::Chunked;

/// The single cell of a row. Conflicts go to the higher timestamp, then to a tombstone, then to the greater
/// value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Cell {
    /// The write timestamp, from the client's or the coordinator's clock (µs).
    pub(crate) time: u64,
    pub(crate) deleted: bool,
    /// The value, or 0 in a tombstone.
    pub(crate) value: u64,
}

impl Cell {
    /// The value that a client reads, or `None` for a tombstone.
    pub fn live_value(&self) -> Option<u64> {
        (!self.deleted).then_some(self.value)
    }
}

/// A write that is stored for later delivery to a replica that missed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Hint {
    pub(crate) key: u64,
    pub(crate) cell: Cell,
    /// When the hint was created, by the clock of the node that created it.
    pub(crate) created_at: Nanos,
}

/// One write to the disk.
#[derive(Clone, Copy, Debug)]
pub enum Change {
    /// Writes a cell to a row, unless the row has a newer one.
    Cell(u64, Cell),
    /// Stores a hint: target node, hint number and hint.
    Hint(u32, u64, Hint),
    /// Deletes a hint, by target node and hint number.
    DeleteHint(u32, u64),
    /// Purges a tombstone, if the row still has that cell.
    Purge(u64, Cell),
    Paxos(u64, Paxos),
    /// Records whose tokens this node owns, or `None` if it has left the ring.
    LocalTokens(Option<u32>),
    /// `(peer, the node whose tokens it owns)`. The latter is `None` if the peer has left the ring.
    PeerTokens(u32, Option<u32>),
}

/// The contents of the disk. The node also keeps a copy in memory, where writes take effect immediately.
#[derive(Clone, Debug, Default)]
pub struct Store {
    /// The rows, by key.
    pub cells: Map<u64, Cell>,
    /// Hints, by target node and hint number.
    pub(crate) hints: Map<u32, Map<u64, Hint>>,
    /// Paxos state, by key.
    pub(crate) paxos: Map<u64, Paxos>,
    /// The node whose tokens this one owns. `Some(None)` means that it has left, and `None` that it was never
    /// a member.
    pub(crate) token_owner: Option<Option<u32>>,
    /// Token ownership of the peers that have joined or left since the run began (`system.peers`).
    pub(crate) peers: Map<u32, Option<u32>>,
    /// Every cell ever stored in a row or a hint, for the checkers.
    pub(crate) cell_history: Chunked<(u64, Cell)>,
}

impl Storage for Store {
    const COUNTS_WHILE_DOWN: bool = true;
    type Write = Change;

    fn apply(&mut self, write: Change) {
        match write {
            Change::Cell(key, cell) => {
                let newest = self.cells.get_or_insert_with(key, || cell);
                *newest = cell.max(*newest);
                self.cell_history.push((key, cell));
            }
            Change::Hint(node, number, hint) => {
                self.hints.get_or_insert_with(node, Map::new).insert(number, hint);
                self.cell_history.push((hint.key, hint.cell));
            }
            Change::DeleteHint(node, number) => {
                if let Some(hints) = self.hints.get_mut(&node) {
                    hints.remove(&number);
                }
            }
            Change::Purge(key, cell) => {
                if self.cells.get(&key) == Some(&cell) {
                    self.cells.remove(&key);
                }
            }
            Change::Paxos(key, paxos) => {
                self.paxos.insert(key, paxos);
            }
            Change::LocalTokens(tokens) => self.token_owner = Some(tokens),
            Change::PeerTokens(node, tokens) => {
                self.peers.insert(node, tokens);
            }
        }
    }
}

impl Store {
    /// The hints for a node, oldest first.
    pub(crate) fn hints_for(&self, node: u32) -> impl Iterator<Item = (u64, &Hint)> {
        let hints = self.hints.get(&node).into_iter().flat_map(Map::iter);
        hints.map(|(number, hint)| (*number, hint))
    }

    pub fn hint_count(&self) -> usize {
        self.hints.values().map(Map::len).sum()
    }

    pub(crate) fn digest(&self) -> u64 {
        let cells = self.cells.iter().map(|row| digest::hashed(&row));
        let hints = self.hints.values().flat_map(Map::iter).map(|hint| digest::hashed(&hint));
        let paxos = self.paxos.iter().map(|row| digest::hashed(&row));
        Digest::new().all(cells).all(hints).all(paxos).add(self.cell_history.len() as u64).end()
    }

    /// The approximate size of a clone, in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        self.cells.len() * size_of::<(u64, Cell)>()
            + self.hint_count() * size_of::<(u64, Hint)>()
            + self.paxos.len() * size_of::<(u64, Paxos)>()
            + self.cell_history.heap_bytes()
    }
}
