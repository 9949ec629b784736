//! Infers dependencies for registers.
//!
//! A register read reveals nothing about earlier values, so the version order is only partly known. The
//! initial state comes first, a transaction that reads one version and writes another orders the two, and a
//! [`KeyAssumption`] can add more.
//!
//! The dependencies are write-write ([`WW`]), write-read ([`WR`]) and read-write ([`RW`]). Until its cycles are
//! removed, the graph of versions reuses two of the edge kinds: [`WW`] for an order that a transaction shows, and
//! [`SESSION`] for one that is assumed.

use super::graph::{Graph, GraphBuilder, RW, SESSION, WR, WW};
use super::history::{NONE, Outcome, SEVERAL, StoredOp, Transactions, Txn};
use super::level::Level;
use super::witness::{Dependency, Witness};
use crate::table::IntTable;

/// The consistency that each register is assumed to have on its own. A stronger assumption reveals more of
/// the version order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum KeyAssumption {
    /// No assumption.
    #[default]
    Unknown,
    /// Each key is sequentially consistent: a process sees its versions in order.
    Sequential,
    /// Each key is linearizable: all processes see its versions in real-time order.
    Linearizable,
}

impl KeyAssumption {
    /// The consistency that each register has on its own in every history that satisfies `level`.
    pub fn implied_by(level: Level) -> Option<Self> {
        match level {
            Level::StrictSerializable | Level::StrongSnapshotIsolation => Some(Self::Linearizable),
            Level::StrongSessionSerializable | Level::StrongSessionSnapshotIsolation => {
                Some(Self::Sequential)
            }
            _ => None,
        }
    }
}

/// The externally visible part of a transaction's operations on one key.
#[derive(Clone, Copy, Debug)]
struct KeyAccess {
    key: u32,
    /// The version that it read before any write of its own.
    read: Option<u32>,
    /// The version of its last write.
    wrote: Option<u32>,
}

/// A transaction's invocation or commit, as it concerns one key.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct KeyEvent {
    key: u32,
    position: u32,
    is_commit: bool,
    /// The first version that the transaction accessed or, for a commit, the last.
    version: u32,
    /// The position of the transaction's invocation.
    begin: u32,
}

/// The known part of every register's version order.
///
/// A version is an index into `Transactions::writes`. The initial state of each key is numbered after those.
pub(super) struct Registers<'a> {
    history: &'a Transactions,
    /// The transaction whose final write created each version, or [`NONE`] if it is unknown or failed.
    writers: Vec<u32>,
    /// Edges from each version to versions that are known to follow it.
    order: Graph,
    /// A witness for each cycle that the assumption creates in a version order.
    pub cyclic_versions: Vec<Witness>,
}

impl<'a> Registers<'a> {
    pub(crate) fn new(history: &'a Transactions, assumption: KeyAssumption) -> Self {
        let mut builder = GraphBuilder::new(history.writes.len() + history.keys.len());
        let writers = vec![NONE; history.writes.len() + history.keys.len()];
        let mut registers =
            Self { history, writers, order: GraphBuilder::new(0).build(), cyclic_versions: Vec::new() };
        for transaction in 0..history.txns.len() as u32 {
            for KeyAccess { read, wrote, .. } in registers.accesses(transaction) {
                let Some(wrote) = wrote else { continue };
                registers.writers[wrote as usize] = transaction;
                builder.add(read.unwrap_or(NONE), wrote, WW);
            }
        }
        match assumption {
            KeyAssumption::Unknown => {}
            KeyAssumption::Sequential => registers.add_process_order(&mut builder),
            KeyAssumption::Linearizable => registers.add_real_time_order(&mut builder),
        }
        let graph = builder.build();
        let components = graph.components();
        registers.order = registers.remove_cycles(&graph, &components);
        registers
    }

    /// Returns a transaction's access to each of its keys, or nothing if it failed.
    fn accesses(&self, transaction: u32) -> Vec<KeyAccess> {
        let mut accesses: Vec<KeyAccess> = Vec::new();
        if self.history.txns[transaction as usize].outcome == Outcome::Failed {
            return accesses;
        }
        let ops = self.history.ops_by_key(transaction);
        for key_ops in ops.chunk_by(|a, b| self.history.key_of(*a) == self.history.key_of(*b)) {
            let key = self.history.key_of(key_ops[0]);
            let read = match key_ops[0] {
                StoredOp::Register { write, .. } if self.history.is_initial(write) => Some(self.initial(key)),
                StoredOp::Register { write, .. } => self.unambiguous(write),
                _ => None,
            };
            let wrote = key_ops
                .iter()
                .rev()
                .find_map(|op| if let StoredOp::Write(write) = op { Some(*write) } else { None });
            accesses.push(KeyAccess { key, read, wrote: wrote.and_then(|write| self.unambiguous(write)) });
        }
        accesses
    }

    /// Returns the version of `write`, unless its value has several sources.
    fn unambiguous(&self, write: u32) -> Option<u32> {
        (self.history.writes[write as usize].writer != SEVERAL).then_some(write)
    }

    fn initial(&self, key: u32) -> u32 {
        self.history.writes.len() as u32 + key
    }

    /// Orders the versions of each key as each process saw them.
    fn add_process_order(&self, builder: &mut GraphBuilder) {
        let mut slots = IntTable::default();
        // For each pair of process and key, the last version that it saw.
        let mut last: Vec<u32> = Vec::new();
        for transaction in 0..self.history.txns.len() as u32 {
            let Txn { process, begin, end, .. } = self.history.txns[transaction as usize];
            // Without its process and its invocation, a transaction has no place in a process order.
            if process == NONE || begin == 0 {
                continue;
            }
            for KeyAccess { key, read, wrote } in self.accesses(transaction) {
                let Some(first) = read.or(wrote) else { continue };
                let next_slot = last.len() as u32;
                let slot = slots.get_or_insert(u64::from(process) << 32 | u64::from(key), next_slot);
                if slot == next_slot {
                    last.push(NONE);
                }
                let last = &mut last[slot as usize];
                builder.add(*last, first, SESSION);
                if end != NONE {
                    *last = wrote.unwrap_or(first);
                }
            }
        }
    }

    /// Orders the versions of each key by real time, omitting edges that follow by transitivity.
    fn add_real_time_order(&self, builder: &mut GraphBuilder) {
        let mut events = Vec::new();
        for transaction in 0..self.history.txns.len() as u32 {
            let Txn { begin, end, .. } = self.history.txns[transaction as usize];
            for KeyAccess { key, read, wrote } in self.accesses(transaction) {
                let Some(first) = read.or(wrote) else { continue };
                if begin > 0 {
                    events.push(KeyEvent { key, position: begin, is_commit: false, version: first, begin });
                }
                if end != NONE {
                    let version = wrote.unwrap_or(first);
                    events.push(KeyEvent { key, position: end, is_commit: true, version, begin });
                }
            }
        }
        events.sort_unstable();
        for events in events.chunk_by(|a, b| a.key == b.key) {
            // The commits that no later committed transaction has superseded yet.
            let mut frontier: Vec<&KeyEvent> = Vec::new();
            for event in events {
                if event.is_commit {
                    frontier.retain(|commit| commit.position > event.begin);
                    frontier.push(event);
                } else {
                    frontier.iter().for_each(|commit| builder.add(commit.version, event.version, SESSION));
                }
            }
        }
    }

    /// Returns the version order without the edges that lie on cycles, and records those cycles that the
    /// assumption caused. A version without a known predecessor is ordered after the initial state.
    fn remove_cycles(&mut self, graph: &Graph, components: &[u32]) -> Graph {
        let writes = self.history.writes.len();
        let mut builder = GraphBuilder::new(graph.nodes());
        let mut has_predecessor = vec![false; graph.nodes()];
        let mut cyclic_components = Vec::new();
        for version in 0..graph.nodes() as u32 {
            for edge in graph.outgoing(version) {
                let component = components[version as usize];
                if component != components[edge.to() as usize] {
                    builder.add(version, edge.to(), WW);
                    // Only the initial state or a version with a known writer counts as a predecessor.
                    let is_initial_state = version as usize >= writes;
                    has_predecessor[edge.to() as usize] |=
                        is_initial_state || self.writers[version as usize] != NONE;
                } else if edge.kind() == SESSION {
                    cyclic_components.push(component);
                }
            }
        }
        cyclic_components.sort_unstable();
        let mut cyclic_versions: Vec<(u32, usize)> = Vec::new();
        if !cyclic_components.is_empty() {
            cyclic_versions.extend((0..writes).map(|version| (components[version], version)));
            cyclic_versions.retain(|(component, _)| cyclic_components.binary_search(component).is_ok());
            cyclic_versions.sort_unstable();
        }
        for versions in cyclic_versions.chunk_by(|a, b| a.0 == b.0) {
            let writes = || versions.iter().map(|(_, version)| self.history.writes[*version]);
            let key = writes().next().map_or(0, |write| self.history.keys[write.key as usize].id);
            self.cyclic_versions
                .push(Witness::Versions { key, values: writes().map(|write| write.value).collect() });
        }
        for transaction in 0..self.history.txns.len() as u32 {
            for KeyAccess { key, wrote, .. } in self.accesses(transaction) {
                if let Some(wrote) = wrote.filter(|wrote| !has_predecessor[*wrote as usize]) {
                    builder.add(self.initial(key), wrote, WW);
                }
            }
        }
        builder.build()
    }

    /// Adds all data dependencies to the graph.
    pub(crate) fn add_edges(&self, builder: &mut GraphBuilder) {
        let mut readers: Vec<(u32, u32)> = Vec::new();
        for transaction in self.history.committed() {
            readers.extend(
                self.accesses(transaction).iter().filter_map(|access| Some((access.read?, transaction))),
            );
        }
        readers.sort_unstable();
        let mut readers = &readers[..];
        for version in 0..self.order.nodes() as u32 {
            let (version_readers, others) =
                readers.split_at(readers.partition_point(|(read, _)| *read <= version));
            readers = others;
            let version_readers: Vec<u32> = version_readers.iter().map(|(_, reader)| *reader).collect();
            let writer = self.writers[version as usize];
            version_readers.iter().for_each(|reader| builder.add(writer, *reader, WR));
            let after = self.order.outgoing(version).iter().map(|edge| self.writers[edge.to() as usize]);
            let mut next_writers: Vec<u32> = after.collect();
            next_writers.retain(|next_writer| *next_writer != NONE);
            next_writers.iter().for_each(|next_writer| builder.add(writer, *next_writer, WW));
            builder.add_all(&version_readers, &mut next_writers, RW);
        }
    }

    /// Finds the operations behind an edge of the given kind.
    pub(crate) fn explain_edge(&self, from: u32, to: u32, kind: u8) -> Option<Dependency> {
        let (from_accesses, to_accesses) = (self.accesses(from), self.accesses(to));
        let value = |version: u32| self.history.writes[version as usize].value;
        let follows =
            |before: u32, after: u32| self.order.outgoing(before).iter().any(|edge| edge.to() == after);
        to_accesses.iter().find_map(|target| {
            let source = from_accesses.iter().find(|source| source.key == target.key)?;
            let key = self.history.keys[source.key as usize].id;
            if kind == WR {
                return target
                    .read
                    .filter(|read| source.wrote == Some(*read))
                    .map(|read| Dependency::WriteRead { key, value: value(read) });
            }
            let before = if kind == WW { source.wrote } else { source.read };
            let (before, after) = (before?, target.wrote?);
            if !follows(before, after) {
                return None;
            }
            // A version beyond `writes` is the initial state, which has no value.
            let result =
                if (before as usize) < self.history.writes.len() { vec![value(before)] } else { Vec::new() };
            Some(match (kind, &result[..]) {
                (WW, [before]) => Dependency::WriteWrite { key, before: *before, after: value(after) },
                _ => Dependency::ReadWrite { key, result, after: value(after) },
            })
        })
    }
}
