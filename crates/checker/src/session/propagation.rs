//! Replays a history and derives the constraints on the version order that a set of guarantees implies.
//!
//! Each operation has a [`Frontier`]: the versions that the guarantees order before it. It inherits them from
//! its session and from the write that it reads. Whatever version the operation reads or writes must be at
//! least as new as its frontier for that key, and that constraint becomes an edge of the [`OrderGraph`].

use std::collections::BTreeMap;

use super::order_graph::OrderGraph;
use super::{ALL_GUARANTEES, Guarantee, GuaranteeSet, Undecidable, Versions};
use crate::operations::{Effect, Operations};
use crate::sort;

/// For each key, a graph node that is an upper bound for all versions that something depends on.
type Frontier = BTreeMap<u64, u32>;

/// The frontiers of a session's completed reads and of its completed writes.
#[derive(Default)]
struct Session {
    read: Frontier,
    written: Frontier,
}

/// The frontiers that a write or CAS passes on to its session when it completes.
struct WriteFrontiers {
    read: Frontier,
    written: Frontier,
}

/// A version with its position in a known version order.
struct RankedVersion {
    key: u64,
    rank: u32,
    node: u32,
}

/// The invocation or completion of an operation.
struct Event {
    record: usize,
    op_index: usize,
    is_completion: bool,
}

/// A history prepared for replay under any set of guarantees.
pub(super) struct Propagation<'a> {
    operations: &'a Operations,
    /// In real-time order.
    events: Vec<Event>,
    /// The versions, and the constraints that hold regardless of any guarantee.
    base_graph: OrderGraph,
    /// The node of each `(key, value)`, where `None` is the initial value.
    versions: BTreeMap<(u64, Option<u64>), u32>,
    /// For each version, whether any operation read it.
    is_read: Vec<bool>,
}

impl<'a> Propagation<'a> {
    pub fn new(operations: &'a Operations, order: Versions) -> Result<Self, Undecidable> {
        if operations.has_overlapping_process {
            return Err(Undecidable::NoSession);
        }
        let list = &operations.list;
        let mut base_graph = OrderGraph::default();
        let mut versions = BTreeMap::new();
        for (op_index, op) in list.iter().enumerate() {
            versions.entry((op.key, None)).or_insert_with(|| base_graph.add_version(op.key, None));
            if let Some(value) = op.effect.value_written() {
                let version = base_graph.add_version(op.key, Some(op_index as u32));
                if versions.insert((op.key, Some(value)), version).is_some() {
                    return Err(Undecidable::ValueWrittenTwice);
                }
            }
        }
        let mut events = Vec::with_capacity(list.len() * 2);
        for (op_index, op) in list.iter().enumerate() {
            events.push(Event { record: op.invoke, op_index, is_completion: false });
            events.extend(op.completion.map(|record| Event { record, op_index, is_completion: true }));
        }
        sort::by_key(&mut events, |event| event.record as u64);
        // The initial value is older than every other version.
        for ((key, value), version) in &versions {
            if value.is_some() {
                base_graph.add_edge(versions[&(*key, None)], *version, None);
            }
        }
        let mut history =
            Self { operations, events, is_read: vec![false; base_graph.nodes.len()], base_graph, versions };
        for op in list {
            if let Some(version) =
                op.effect.value_read().and_then(|value| history.versions.get(&(op.key, value)))
            {
                history.is_read[*version as usize] = true;
            }
        }
        history.add_version_order(order);
        Ok(history)
    }

    fn version(&self, key: u64, value: Option<u64>) -> Result<u32, Undecidable> {
        self.versions.get(&(key, value)).copied().ok_or(Undecidable::ValueFromNowhere)
    }

    /// Adds the constraints that follow from the assumed version order.
    fn add_version_order(&mut self, order: Versions) {
        match order {
            Versions::Unknown => {}
            Versions::Known(order) => {
                let mut ranked = Vec::new();
                for (&(key, value), &node) in &self.versions {
                    ranked.extend(order.rank(key, value).map(|rank| RankedVersion { key, rank, node }));
                }
                // The sort is stable, so these two passes order by key and then by rank.
                sort::by_key(&mut ranked, |version| u64::from(version.rank));
                sort::by_key(&mut ranked, |version| version.key);
                for pair in ranked.windows(2) {
                    let (older, newer) = (&pair[0], &pair[1]);
                    if older.key == newer.key {
                        self.base_graph.add_edge(older.node, newer.node, None);
                    }
                }
            }
            Versions::RealTime => {
                // For each key, a bound for the versions whose writes have completed.
                let mut completed = Frontier::new();
                for event in &self.events {
                    let op = self.operations.list[event.op_index];
                    let Some(value) = op.effect.value_written() else { continue };
                    let version = self.versions[&(op.key, Some(value))];
                    let previous = completed.get(&op.key).copied();
                    if event.is_completion {
                        let bound = self.base_graph.add_bound(op.key);
                        self.base_graph.add_edge(version, bound, None);
                        if let Some(previous) = previous {
                            self.base_graph.add_edge(previous, bound, None);
                        }
                        completed.insert(op.key, bound);
                    } else if let Some(previous) = previous {
                        self.base_graph.add_edge(previous, version, None);
                    }
                }
            }
        }
    }

    /// Returns all constraints that hold if `guarantees` do.
    ///
    /// With an `explained_key`, only that key is tracked, and extra nodes record every operation that passes
    /// a dependency on, so that a cycle names all operations involved.
    pub fn constraints(
        &self,
        guarantees: GuaranteeSet,
        explained_key: Option<u64>,
        budget: &mut u64,
    ) -> Result<OrderGraph, Undecidable> {
        let replay = Replay {
            history: self,
            guarantees,
            explained_key,
            budget,
            graph: self.base_graph.clone(),
            sessions: BTreeMap::new(),
            dependencies: vec![None; self.is_read.len()],
            open: BTreeMap::new(),
        };
        replay.run()
    }
}

/// One pass over the history.
struct Replay<'a> {
    history: &'a Propagation<'a>,
    guarantees: GuaranteeSet,
    explained_key: Option<u64>,
    budget: &'a mut u64,
    graph: OrderGraph,
    sessions: BTreeMap<u64, Session>,
    /// For each version that is read, the frontier of its write.
    dependencies: Vec<Option<Frontier>>,
    /// The writes in flight, by operation index. The value is `None` until the write is resolved.
    open: BTreeMap<usize, Option<WriteFrontiers>>,
}

impl Replay<'_> {
    fn run(mut self) -> Result<OrderGraph, Undecidable> {
        for &Event { op_index, is_completion, .. } in &self.history.events {
            let op = self.history.operations.list[op_index];
            match (op.effect, is_completion) {
                (Effect::Write(_), false) => {
                    self.open.insert(op_index, None);
                    self.resolve_write(op_index)?;
                }
                // A CAS may read a write that is invoked after it, so it is resolved on demand, at the latest
                // when it completes.
                (Effect::Cas(..), false) => {
                    self.open.insert(op_index, None);
                }
                (Effect::Write(_) | Effect::Cas(..), true) => {
                    self.resolve_write(op_index)?;
                    if let Some(WriteFrontiers { read, written }) = self.open.remove(&op_index).flatten() {
                        self.complete(op.process, &read, &written, op_index)?;
                    }
                }
                (Effect::Read(value), true) => {
                    let read = self.read(op_index, value)?;
                    self.complete(op.process, &read, &Frontier::new(), op_index)?;
                }
                (Effect::Read(_), false) | (Effect::Differs(_), _) => {}
            }
        }
        Ok(self.graph)
    }

    fn has(&self, guarantee: Guarantee) -> bool {
        self.guarantees & guarantee.bit() != 0
    }

    /// Returns whether a write is in flight and its frontiers have not been computed yet.
    fn is_unresolved(&self, op_index: usize) -> bool {
        matches!(self.open.get(&op_index), Some(None))
    }

    /// Computes the frontiers of an open write. For a CAS, first resolves the chain of open writes that it
    /// read from.
    fn resolve_write(&mut self, op_index: usize) -> Result<(), Undecidable> {
        let mut chain = vec![op_index];
        while let Some(last) = chain.last()
            && let Some(Some(old)) = self.history.operations.list[*last].effect.value_read()
            && self.is_unresolved(*last)
        {
            let version = self.history.version(self.history.operations.list[*last].key, Some(old))?;
            let writer = self.graph.writers[version as usize].map(|writer| writer as usize);
            match writer {
                Some(writer) if self.is_unresolved(writer) => {
                    // The chain has looped: these CAS operations would have to read from each other.
                    if chain.len() > self.open.len() {
                        return Err(Undecidable::ValueFromNowhere);
                    }
                    chain.push(writer);
                }
                _ => break,
            }
        }
        while let Some(op_index) = chain.pop() {
            if self.is_unresolved(op_index) {
                let frontiers = self.write(op_index)?;
                self.open.insert(op_index, Some(frontiers));
            }
        }
        Ok(())
    }

    /// Adds the constraints for reading `value`, and returns the read's frontier.
    fn read(&mut self, op_index: usize, value: Option<u64>) -> Result<Frontier, Undecidable> {
        let op = self.history.operations.list[op_index];
        let cause = Some(op_index as u32);
        let version = self.history.version(op.key, value)?;
        let writer = self.graph.writers[version as usize].map(|writer| writer as usize);
        if let Some(writer) = writer
            && writer != op_index
        {
            self.resolve_write(writer)?;
        }
        let mut frontier = Frontier::new();
        let session = self.sessions.entry(op.process).or_default();
        let explain = self.explained_key.is_some();
        if self.guarantees & Guarantee::MonotonicReads.bit() != 0 {
            join(&mut frontier, &session.read, &mut self.graph, cause, explain);
        }
        if self.guarantees & Guarantee::ReadYourWrites.bit() != 0 {
            join(&mut frontier, &session.written, &mut self.graph, cause, explain);
        }
        if let Some(bound) = frontier.get(&op.key) {
            self.graph.add_edge(*bound, version, cause);
        }
        if value.is_some() {
            let inherited =
                self.dependencies[version as usize].as_ref().ok_or(Undecidable::ValueFromNowhere)?;
            join(&mut frontier, inherited, &mut self.graph, cause, explain);
        }
        self.include(&mut frontier, op.key, version, op_index);
        self.spend(&frontier)?;
        Ok(frontier)
    }

    /// Adds the constraints for a write or CAS, and returns its frontiers.
    fn write(&mut self, op_index: usize) -> Result<WriteFrontiers, Undecidable> {
        let op = self.history.operations.list[op_index];
        let cause = Some(op_index as u32);
        let (read, old) = match op.effect.value_read() {
            Some(value) => (self.read(op_index, value)?, Some(self.history.version(op.key, value)?)),
            None => (Frontier::new(), None),
        };
        let version = self.history.version(op.key, op.effect.value_written())?;
        let mut frontier = Frontier::new();
        let writes_follow_reads = self.has(Guarantee::WritesFollowReads);
        let explain = self.explained_key.is_some();
        let session = self.sessions.entry(op.process).or_default();
        if writes_follow_reads {
            join(&mut frontier, &session.read, &mut self.graph, cause, explain);
            join(&mut frontier, &read, &mut self.graph, cause, explain);
        }
        if self.guarantees & Guarantee::MonotonicWrites.bit() != 0 {
            join(&mut frontier, &session.written, &mut self.graph, cause, explain);
        }
        if let Some(bound) = frontier.get(&op.key) {
            self.graph.add_edge(*bound, version, cause);
        }
        // A successful CAS orders its new version after the one that it replaced.
        if let Some(old) = old {
            self.graph.add_edge(old, version, cause);
        }
        self.include(&mut frontier, op.key, version, op_index);
        self.spend(&frontier)?;
        if self.history.is_read[version as usize] {
            self.dependencies[version as usize] = Some(frontier.clone());
        }
        Ok(WriteFrontiers { read, written: frontier })
    }

    /// Raises `frontier` to `version` for `key`.
    fn include(&mut self, frontier: &mut Frontier, key: u64, version: u32, op_index: usize) {
        if self.explained_key.is_none() {
            frontier.insert(key, version);
        } else if self.explained_key == Some(key) {
            let bound = self.graph.add_bound(key);
            self.graph.add_edge(version, bound, Some(op_index as u32));
            frontier.insert(key, bound);
        }
    }

    /// Merges the frontiers of a completed operation into its session.
    fn complete(
        &mut self,
        process: u64,
        read: &Frontier,
        written: &Frontier,
        op_index: usize,
    ) -> Result<(), Undecidable> {
        let cause = Some(op_index as u32);
        let explain = self.explained_key.is_some();
        let session = self.sessions.entry(process).or_default();
        join(&mut session.read, read, &mut self.graph, cause, explain);
        // Under all four guarantees, reads and writes inherit the same versions, so one frontier is enough.
        let target = if self.guarantees == ALL_GUARANTEES { &mut session.read } else { &mut session.written };
        join(target, written, &mut self.graph, cause, explain);
        self.spend(read)?;
        self.spend(written)
    }

    /// Charges the budget for processing `frontier`.
    fn spend(&mut self, frontier: &Frontier) -> Result<(), Undecidable> {
        let left = self.budget.checked_sub(frontier.len() as u64 + 1);
        *self.budget = left.ok_or(Undecidable::Budget)?;
        Ok(())
    }
}

/// Merges `source` into `target`. If they differ, adds a node that bounds both. With `explain`, it also
/// adds a node for a key that `target` lacks, so that an edge records the `cause`.
fn join(target: &mut Frontier, source: &Frontier, graph: &mut OrderGraph, cause: Option<u32>, explain: bool) {
    for (key, bound) in source {
        match target.get(key).copied() {
            None if !explain => {
                target.insert(*key, *bound);
            }
            Some(old) if old == *bound => {}
            old => {
                let merged = graph.add_bound(*key);
                if let Some(old) = old {
                    graph.add_edge(old, merged, None);
                }
                graph.add_edge(*bound, merged, cause);
                target.insert(*key, merged);
            }
        }
    }
}
