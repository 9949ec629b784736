//! Replays a history and derives the constraints on the version order that a set of guarantees implies.
//!
//! Each operation has a [`Frontier`]: the versions that the guarantees order before it. It inherits them from
//! its session and from the write that it reads. Whatever version the operation reads or writes must be at
//! least as new as its frontier for that key, and that constraint becomes an edge of the [`OrderGraph`].

use std::collections::BTreeMap;

use super::frontier::Frontier;
use super::order_graph::OrderGraph;
use super::{ALL_GUARANTEES, Guarantee, GuaranteeSet, Undecidable, Versions};
use crate::operations::{Effect, Endpoint, Operations};
use crate::sort;
use crate::table::{IntMap, IntTable};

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

/// The graph nodes of the versions that an operation accessed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct AccessedVersions {
    /// `None` if the operation read nothing, or a value that no operation wrote. It is a guess if the operation
    /// has several [`Propagation::candidates`].
    pub read: Option<u32>,
    written: Option<u32>,
}

/// A history prepared for replay under any set of guarantees.
pub(super) struct Propagation<'a> {
    pub operations: &'a Operations,
    /// The versions, and the constraints that hold regardless of any guarantee.
    base_graph: OrderGraph,
    /// One entry for each operation.
    pub accessed: Vec<AccessedVersions>,
    /// The initial version of each key.
    initial_versions: IntTable,
    /// For each version, whether any operation may have read it.
    is_read: Vec<bool>,
}

impl<'a> Propagation<'a> {
    pub(crate) fn new(operations: &'a Operations, order: Versions) -> Result<Self, Undecidable> {
        if operations.has_overlapping_process {
            return Err(Undecidable::NoSession);
        }
        let writers = operations.writers.as_ref().ok_or(Undecidable::ValueWrittenTwice)?;
        let mut base_graph = OrderGraph::default();
        let mut keys = Vec::new();
        let mut initial_versions = IntTable::default();
        let mut written_versions = Vec::new();
        let mut accessed = Vec::with_capacity(operations.list.len());
        for (op_index, op) in (0u32..).zip(&operations.list) {
            let initial = initial_versions.get(op.key).unwrap_or_else(|| {
                keys.push(op.key);
                initial_versions.get_or_insert(op.key, base_graph.add_version(op.key, None))
            });
            let written = op.effect.value_written().map(|value| {
                let version = base_graph.add_version(op.key, Some(op_index));
                written_versions.push((value, initial, version));
                version
            });
            accessed.push(AccessedVersions { read: None, written });
        }
        // The initial value is older than every other version. The order of these edges decides which of
        // several equally short cycles is reported.
        sort::by_key(&mut written_versions, |(value, ..)| *value);
        for (_, initial, version) in written_versions {
            base_graph.add_edge(initial, version, None);
        }

        let version_of = |accessed: &[AccessedVersions], key: u64, value: Option<u64>| match value {
            None => initial_versions.get(key),
            Some(value) => accessed[writers.get(key, value)?].written,
        };
        let has_guesses = operations.list.iter().any(|op| !operations.sources(op).is_empty());
        let mut is_read = vec![has_guesses; base_graph.nodes.len()];
        for (op_index, op) in operations.list.iter().enumerate() {
            let read = op.effect.value_read().and_then(|value| version_of(&accessed, op.key, value));
            accessed[op_index].read = read;
            if let Some(version) = read {
                is_read[version as usize] = true;
            }
        }

        match order {
            Versions::Unknown => {}
            Versions::Known(order) => {
                for key in keys {
                    let values = [None].into_iter().chain(order.values(key).iter().copied().map(Some));
                    base_graph.add_chain(values.filter_map(|value| version_of(&accessed, key, value)));
                }
            }
            Versions::RealTime => add_real_time_order(operations, &accessed, &mut base_graph),
        }
        let mut propagation = Self { operations, base_graph, accessed, initial_versions, is_read };
        for op_index in 0..operations.list.len() {
            let guess = propagation.candidates(op_index).next();
            let read = &mut propagation.accessed[op_index].read;
            *read = guess.or(*read);
        }
        Ok(propagation)
    }

    /// The versions that an operation may have seen, newest first, unless its result names a value.
    pub(super) fn candidates(&self, op_index: usize) -> impl Iterator<Item = u32> {
        let op = &self.operations.list[op_index];
        let fits = move |value: Option<u64>| match op.effect {
            Effect::Differs(expected) => value != expected,
            effect => effect.value_read() == Some(value),
        };
        let written = self.operations.sources(op).iter().rev().filter_map(move |source| {
            let (effect, accessed) =
                (self.operations.list[source.op_index].effect, self.accessed[source.op_index]);
            // A CAS that expected an unwritten value cannot have taken effect.
            let is_possible = effect.value_read().is_none() || accessed.read.is_some();
            accessed.written.filter(|_| is_possible && effect.result().is_some_and(fits))
        });
        written.chain(self.initial_versions.get(op.key).filter(|_| fits(None)))
    }

    fn version_read(&self, op_index: usize) -> Result<u32, Undecidable> {
        self.accessed[op_index].read.ok_or(Undecidable::UnwrittenValue)
    }

    /// Returns all constraints that hold if `guarantees` do.
    ///
    /// With an `explained_key`, only that key is tracked, and extra nodes record every operation that passes
    /// a dependency on, so that a cycle names all operations involved.
    pub(crate) fn constraints(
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
            sessions: IntMap::default(),
            dependencies: vec![None; self.is_read.len()],
            open: BTreeMap::new(),
        };
        replay.run()
    }
}

/// Orders each write after all writes to its key that completed before it was invoked.
fn add_real_time_order(operations: &Operations, accessed: &[AccessedVersions], graph: &mut OrderGraph) {
    // For each key, a bound for the versions whose writes have completed.
    let mut completed: IntMap<Option<u32>> = IntMap::default();
    for &Endpoint { op_index, is_completion } in &operations.endpoints {
        let Some(version) = accessed[op_index as usize].written else { continue };
        let key = operations.list[op_index as usize].key;
        let previous = completed.get_or_insert(key, None);
        if is_completion {
            let bound = graph.add_bound(key);
            graph.add_edge(version, bound, None);
            if let Some(previous) = previous.replace(bound) {
                graph.add_edge(previous, bound, None);
            }
        } else if let Some(previous) = *previous {
            graph.add_edge(previous, version, None);
        }
    }
}

/// One pass over the history.
struct Replay<'a> {
    history: &'a Propagation<'a>,
    guarantees: GuaranteeSet,
    explained_key: Option<u64>,
    budget: &'a mut u64,
    graph: OrderGraph,
    sessions: IntMap<Session>,
    /// For each version that is read, the frontier of its write.
    dependencies: Vec<Option<Frontier>>,
    /// The writes in flight, by operation index. The value is `None` until the write is resolved.
    open: BTreeMap<usize, Option<WriteFrontiers>>,
}

impl Replay<'_> {
    fn run(mut self) -> Result<OrderGraph, Undecidable> {
        for &Endpoint { op_index, is_completion } in &self.history.operations.endpoints {
            let op_index = op_index as usize;
            let op = self.history.operations.list[op_index];
            match (op.effect, is_completion) {
                (Effect::Write(_), false) => {
                    self.open.insert(op_index, None);
                    self.resolve_write(op_index)?;
                }
                // A CAS may read a write that is invoked after it, so it is resolved on demand, at the latest
                // when it completes.
                (Effect::Cas { .. }, false) => {
                    self.open.insert(op_index, None);
                }
                (Effect::Write(_) | Effect::Cas { .. }, true) => {
                    self.resolve_write(op_index)?;
                    if let Some(WriteFrontiers { read, written }) = self.open.remove(&op_index).flatten() {
                        self.complete(op.process, &read, &written, op_index)?;
                    }
                }
                (Effect::Read(_) | Effect::Differs(_), true) => {
                    let read = self.read(op_index)?;
                    self.complete(op.process, &read, &Frontier::default(), op_index)?;
                }
                (Effect::Read(_) | Effect::Differs(_), false) => {}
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
            && self.history.operations.list[*last].effect.value_read().is_some()
            && self.is_unresolved(*last)
        {
            let version = self.history.version_read(*last)?;
            let writer = self.graph.writers[version as usize].map(|writer| writer as usize);
            match writer {
                Some(writer) if self.is_unresolved(writer) => {
                    // The chain has looped: these CAS operations would have to read from each other.
                    if chain.len() > self.open.len() {
                        return Err(Undecidable::UnwrittenValue);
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

    /// Adds the constraints for a read, and returns its frontier.
    fn read(&mut self, op_index: usize) -> Result<Frontier, Undecidable> {
        let op = self.history.operations.list[op_index];
        let cause = Some(op_index as u32);
        let version = self.history.version_read(op_index)?;
        let writer = self.graph.writers[version as usize].map(|writer| writer as usize);
        if let Some(writer) = writer
            && writer != op_index
        {
            self.resolve_write(writer)?;
        }
        let mut frontier = Frontier::default();
        let session = self.sessions.get_or_insert(op.process, Session::default());
        let explain = self.explained_key.is_some();
        if self.guarantees & Guarantee::MonotonicReads.bit() != 0 {
            frontier.join(&session.read, &mut self.graph, cause, explain);
        }
        if self.guarantees & Guarantee::ReadYourWrites.bit() != 0 {
            frontier.join(&session.written, &mut self.graph, cause, explain);
        }
        if let Some(bound) = frontier.get(op.key) {
            self.graph.add_edge(bound, version, cause);
        }
        match &self.dependencies[version as usize] {
            Some(inherited) => frontier.join(inherited, &mut self.graph, cause, explain),
            None if op.effect.value_read().flatten().is_some() => return Err(Undecidable::UnwrittenValue),
            // The initial value, or a guess at a write that has not been invoked yet.
            None => {}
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
            Some(_) => (self.read(op_index)?, Some(self.history.version_read(op_index)?)),
            None => (Frontier::default(), None),
        };
        let version = self.history.accessed[op_index].written.ok_or(Undecidable::UnwrittenValue)?;
        let mut frontier = Frontier::default();
        let writes_follow_reads = self.has(Guarantee::WritesFollowReads);
        let explain = self.explained_key.is_some();
        let session = self.sessions.get_or_insert(op.process, Session::default());
        if writes_follow_reads {
            frontier.join(&session.read, &mut self.graph, cause, explain);
            frontier.join(&read, &mut self.graph, cause, explain);
        }
        if self.guarantees & Guarantee::MonotonicWrites.bit() != 0 {
            frontier.join(&session.written, &mut self.graph, cause, explain);
        }
        if let Some(bound) = frontier.get(op.key) {
            self.graph.add_edge(bound, version, cause);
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
            frontier.set(key, version);
        } else if self.explained_key == Some(key) {
            let bound = self.graph.add_bound(key);
            self.graph.add_edge(version, bound, Some(op_index as u32));
            frontier.set(key, bound);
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
        let session = self.sessions.get_or_insert(process, Session::default());
        session.read.join(read, &mut self.graph, cause, explain);
        // Under all four guarantees, reads and writes inherit the same versions, so one frontier is enough.
        let target = if self.guarantees == ALL_GUARANTEES { &mut session.read } else { &mut session.written };
        target.join(written, &mut self.graph, cause, explain);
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
