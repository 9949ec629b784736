//! The core's bookkeeping for [twins](crate::twins): which nodes share an identity, and what a twin inherits.

use std::sync::Arc;

use super::node_state::{Endpoint, Machine};
use super::{Core, Event, EventKind, NodeMeta, NodeState};
use crate::cluster::StartTwin;
use crate::draw;
use crate::network::DirectedLink;
use crate::node::{NodeId, TimerId};
use crate::queue::DueEvent;
use crate::small::Map;
use crate::time::Nanos;

/// The twins of a run, which are its last nodes.
#[derive(Clone, Debug)]
pub(crate) struct Twins {
    /// Each pair, as `(original, twin)`.
    pairs: Vec<TwinPair>,
    /// `(twin, the original's timer, the twin's copy of it)`. A twin's memory still holds the original's handles.
    inherited_timers: Vec<(NodeId, TimerId, TimerId)>,
    /// A pointer, so that only a page that reserves twins downloads the code.
    pub start: StartTwin,
}

impl Core {
    /// Returns each [pair of twins](crate::twins), including twins that have not started.
    #[inline]
    pub fn twin_pairs(&self) -> &[TwinPair] {
        self.twins.as_ref().map_or(&[], |twins| &twins.pairs)
    }

    /// Returns the id under which other nodes know this one. It differs only for a [twin](crate::twins).
    #[inline]
    pub fn identity(&self, node: NodeId) -> NodeId {
        self.twin_pairs().iter().find(|pair| pair.twin == node).map_or(node, |pair| pair.original)
    }

    /// Returns a node's [twin](crate::twins), once that has started.
    #[inline]
    pub fn twin_of(&self, node: NodeId) -> Option<NodeId> {
        let TwinPair { twin, .. } = self.twin_pairs().iter().find(|pair| pair.original == node)?;
        (!self.nodes[twin.index()].absent).then_some(*twin)
    }

    /// Returns whether a node is one of two copies that currently share an identity.
    #[inline]
    pub fn is_byzantine(&self, node: NodeId) -> bool {
        self.twin_of(self.identity(node)).is_some()
    }

    pub(crate) fn can_get_twin(&self, node: NodeId) -> bool {
        let is_paired =
            self.twin_pairs().iter().any(|TwinPair { original, twin }| node == *original || node == *twin);
        self.events == 0 && node.index() < self.nodes.len() && !is_paired
    }

    /// Appends an absent node with the hardware, zone and link settings of `original`.
    pub(crate) fn add_twin(&mut self, original: NodeId, name: String, start: StartTwin) -> NodeId {
        assert!(self.events == 0, "the run must not have started");
        let twin = NodeId(self.nodes.len() as u32);
        let endpoint = self.endpoints[original.index()];
        let node_key = draw::join(endpoint.node_key, draw::hash_bytes(name.as_bytes()));
        let meta = NodeMeta { name, absent: true, ..self.meta[original.index()].clone() };
        self.nodes.push(NodeState::new(&meta, node_key));
        self.endpoints.push(Endpoint { node_key, ..endpoint });
        self.machines.push(Machine::new(&meta));
        self.streams.push(Map::new());
        Arc::make_mut(&mut self.meta).push(meta);

        let links = &mut Arc::make_mut(&mut self.network).by_link;
        let replace = |node: u32| if node == original.0 { twin.0 } else { node };
        for (DirectedLink { from, to }, profile) in links.clone() {
            links.get_or_insert_with(DirectedLink { from: replace(from), to: replace(to) }, || profile);
        }
        let no_twins = || Arc::new(Twins { pairs: Vec::new(), inherited_timers: Vec::new(), start });
        Arc::make_mut(self.twins.get_or_insert_with(no_twins)).pairs.push(TwinPair { original, twin });
        twin
    }

    /// Gives a twin the clock, the disk and the incarnation number of its original.
    pub(crate) fn inherit_machine(&mut self, original: NodeId, twin: NodeId) {
        let Machine { clock, mut disk, .. } = self.machines[original.index()].clone();
        disk.stalled_syncs.clear();
        let machine = &mut self.machines[twin.index()];
        (machine.clock, machine.disk) = (clock, disk);
        self.nodes[twin.index()].incarnation = self.nodes[original.index()].incarnation;
        // The faults that are active on the original do not apply to its twin.
        self.recompute_effects();
    }

    /// Gives a twin a copy of each pending timer and sync of its original. Returns the timers' slots, as `(from, to)`.
    pub(crate) fn inherit_events(&mut self, original: NodeId, twin: NodeId) -> Vec<(u32, u32)> {
        let mut timer_slots = Vec::new();
        for DueEvent { time: at, slot } in self.pending_local_events(original) {
            let (event, copy) = (self.slots[slot as usize], self.allocate());
            self.enqueue(copy, at, Event { node: twin.0, cause: self.events, ..event });
            if let (EventKind::Timer, Some(twins)) = (event.kind, &mut self.twins) {
                let id = |slot: u32| TimerId { slot, generation: self.slots[slot as usize].generation };
                Arc::make_mut(twins).inherited_timers.push((twin, id(slot), id(copy)));
                timer_slots.push((slot, copy));
            }
        }
        timer_slots
    }

    /// Returns the due time and the slot of each timer and sync that a node's process is waiting for.
    fn pending_local_events(&self, node: NodeId) -> Vec<DueEvent> {
        let machine = &self.machines[node.index()];
        let overdue = machine
            .parked
            .iter()
            .chain(&machine.disk.stalled_syncs)
            .map(|slot| DueEvent { time: self.now, slot: *slot });
        // Only the queue knows when a timer is due.
        let mut queue = self.queue.clone();
        let is_local = |due: &DueEvent| {
            let event = &self.slots[due.slot as usize];
            matches!(event.kind, EventKind::Timer | EventKind::Synced)
                && (event.node, event.incarnation) == (node.0, self.nodes[node.index()].incarnation)
        };
        overdue.chain(std::iter::from_fn(|| queue.pop(Nanos::MAX))).filter(is_local).collect()
    }

    /// Translates a handle that `node` has inherited to that of its own copy of the timer.
    #[inline]
    pub(crate) fn own_timer(&self, node: NodeId, timer: TimerId) -> TimerId {
        let Some(twins) = &self.twins else { return timer };
        let mut inherited = twins.inherited_timers.iter();
        inherited.find(|(twin, handle, _)| (*twin, *handle) == (node, timer)).map_or(timer, |(.., own)| *own)
    }
}

/// A server and its second copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TwinPair {
    pub original: NodeId,
    pub twin: NodeId,
}
