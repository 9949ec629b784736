//! What a node has on its disk: its rows, hints for others, and what it knows of itself. Commit log and tables are one here.

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::lwt::Paxos;
use netsplit_parts::chunked::Chunked;

/// What a row has. The greatest wins: by its timestamp, then a deletion, then the greater value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Cell {
    /// When it was written, by the clock of its client or its coordinator (µs).
    pub time: u64,
    /// It is a tombstone.
    pub deleted: bool,
    /// Its value, or 0.
    pub value: u64,
}

impl Cell {
    /// What a client reads.
    #[must_use]
    pub fn seen(&self) -> Option<u64> {
        (!self.deleted).then_some(self.value)
    }
}

/// A write that a node keeps for another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Hint {
    /// The row.
    pub key: u64,
    /// What it is to have.
    pub cell: Cell,
    /// When the hint was made, by its maker's clock (ns).
    pub made: Nanos,
}

/// One write to the disk.
#[derive(Clone, Copy, Debug)]
pub enum Change {
    /// A row gets this, unless it has something newer.
    Cell(u64, Cell),
    /// A hint for a node, under its number.
    Hint(u32, u64, Hint),
    /// That node has it.
    Handed(u32, u64),
    /// A tombstone is purged.
    Purge(u64, Cell),
    /// What this node has promised and accepted of a row's transactions.
    Paxos(u64, Paxos),
    /// This node owns these tokens, or has left the ring.
    Owns(Option<u32>),
    /// Another node owns these tokens, or has left the ring.
    Peer(u32, Option<u32>),
}

/// What is on the disk. The same is in memory, where writes count at once.
#[derive(Clone, Debug, Default)]
pub struct Store {
    /// Rows.
    pub cells: Map<u64, Cell>,
    /// Hints, by whom they are for and their numbers.
    pub hints: Map<u32, Map<u64, Hint>>,
    /// Promises and proposals, by row.
    pub paxos: Map<u64, Paxos>,
    /// Whose tokens it owns; nothing of that once it has left. Nothing at all where it has never been a member.
    pub owns: Option<Option<u32>>,
    /// The same for the other nodes that have joined or left since the run began (`system.peers`).
    pub peers: Map<u32, Option<u32>>,
    /// All that rows ever had, for observers.
    pub told: Chunked<(u64, Cell)>,
}

impl Storage for Store {
    type Write = Change;

    fn apply(&mut self, write: Change) {
        match write {
            Change::Cell(key, cell) => {
                let newest = self.cells.get_or_insert_with(key, || cell);
                *newest = cell.max(*newest);
                self.told.push((key, cell));
            }
            Change::Hint(node, number, hint) => {
                self.hints.get_or_insert_with(node, Map::new).insert(number, hint);
                self.told.push((hint.key, hint.cell));
            }
            Change::Handed(node, number) => {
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
            Change::Owns(tokens) => self.owns = Some(tokens),
            Change::Peer(node, tokens) => {
                self.peers.insert(node, tokens);
            }
        }
    }
}

impl Store {
    /// Hints for a node, the oldest first.
    pub fn hints_for(&self, node: u32) -> impl Iterator<Item = (u64, &Hint)> {
        let own = self.hints.get(&node).into_iter().flat_map(Map::iter);
        own.map(|(number, hint)| (*number, hint))
    }

    /// How many hints there are, for all others.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.hints.values().map(Map::len).sum()
    }

    /// Digest of the whole state.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let cells = self.cells.iter().map(|row| digest::hashed(&row));
        let hints = self.hints.values().flat_map(Map::iter).map(|hint| digest::hashed(&hint));
        let paxos = self.paxos.iter().map(|row| digest::hashed(&row));
        Digest::new().all(cells).all(hints).all(paxos).add(self.told.len() as u64).end()
    }

    /// About how many bytes a copy takes.
    #[must_use]
    pub fn heap(&self) -> usize {
        self.cells.len() * size_of::<(u64, Cell)>()
            + self.waiting() * size_of::<(u64, Hint)>()
            + self.paxos.len() * size_of::<(u64, Paxos)>()
            + self.told.heap()
    }
}
