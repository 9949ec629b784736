//! The event loop, and the part of the engine that depends on the node type.
//!
//! [`Cluster`] runs a set of nodes. The object-safe [`Simulation`] trait lets other code control it without
//! knowing their type.
//!
//! # Processing an event
//!
//! 1. [`Simulation::run`] pops the next slot number from the [queue](crate::queue).
//! 2. The [`Core`] applies crashes, pauses, link faults and worker queues, and records the event in the
//!    trace.
//! 3. The cluster passes the slot's payload, a message or a timer value, to the node's handler.
//! 4. The handler schedules further events through its [`Context`](crate::Context).
//!
//! Events at the same time run in this order: faults and actions in schedule order; then events that were
//! blocked, for example by a pause; then all others in the order in which they were scheduled.
//!
//! # Code size
//!
//! Only messages, timers and workers are dispatched by generic code. Rarer events, such as restarts, syncs
//! and faults, reach the nodes through a trait object, so that their code is compiled once for all systems.

mod bench;
mod input;
mod lifecycle;
mod nodes;
mod schedule;
mod twins;

use std::any::Any;
use std::ops::ControlFlow;

use crate::composite::Member;
use crate::core::{Core, Event, EventKind, InFlight, NodeMeta};
use crate::fault::{Entry, Fault};
use crate::history::Observation;
use crate::instance::NestedObservation;
use crate::network::Network;
use crate::node::{Action, Ctx, Message, Node, NodeId};
use crate::queue::DueEvent;
use crate::scene::{Scene, SceneContext};
use crate::time::Nanos;
use crate::trace::Kind;
use crate::view::{ClusterView, Detail, KeyLocation, NodeView, StoredData, Text};
use crate::watch::Watch;
use lifecycle::Engine;
use nodes::{AnyNodes, Nodes, Payload, identity};

pub use bench::{Bench, StepOutput};
pub(crate) use twins::{StartTwin, start_twin};

/// The number of events between checkpoints, at which the digests of all nodes are added to the hash.
const CHECKPOINT_INTERVAL: u64 = 1 << 14;

/// The reason why [`Simulation::run`] returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// All events up to the requested time have run, and later ones are pending.
    Time,
    /// The maximum number of events has run.
    Events,
    /// No events are pending.
    Idle,
    /// The run exceeded a limit of the engine. [`Core::limit_reached`] describes it.
    Limit,
}

/// A running simulation of any system. Dynamic dispatch costs one call per batch of events, not one per
/// event.
pub trait Simulation {
    /// Runs events up to and including time `until`, but no more than `max_events` of them.
    fn run(&mut self, until: Nanos, max_events: u64) -> Stop;
    fn core(&self) -> &Core;
    /// Returns the current true time.
    fn now(&self) -> Nanos {
        self.core().now
    }
    /// Returns the number of events processed so far.
    fn events(&self) -> u64 {
        self.core().events
    }
    /// Returns a hash of all events so far and of every node's current state. Identical runs have equal
    /// hashes.
    fn trace_hash(&self) -> u128;
    /// Schedules a fault, and returns its index in [`Core::entries`]. It must not start in the past.
    fn schedule_fault(&mut self, fault: Fault) -> usize;
    /// Schedules an action, and returns its index in [`Core::entries`].
    fn schedule_action(&mut self, at: Nanos, action: Action) -> usize;
    /// Changes the end time of the fault at `index` to `at`.
    fn end_fault(&mut self, index: usize, at: Nanos);
    /// Sets how long a node's process takes to restart. The default is 0.
    fn set_restart_time(&mut self, _node: NodeId, _time: Nanos) {}
    /// Turns the recording of notes, lost messages and faults on or off. Operations, and the starts and ends
    /// of processes, are always recorded.
    fn record_details(&mut self, listening: bool);
    /// Turns invariant checking on or off. A [`Watch`] can depend on all earlier events,
    /// so turn it on at the start of the run. It works independently of [`Simulation::record_details`].
    fn watch_invariants(&mut self, watching: bool);
    /// See [`Watch::skipped_check`].
    fn skipped_check(&self, _invariant: &str) -> Option<Text> {
        None
    }
    /// See [`Watch::discarded_writes`].
    fn discarded_writes(&self) -> Option<u64> {
        None
    }
    /// Moves the observations recorded since the last call to the end of `into`.
    fn drain(&mut self, into: &mut Vec<Observation>);
    /// Describes a node for display. See [`Node::observe`].
    fn observe(&self, node: NodeId, detail: Detail) -> NodeView;
    /// Describes the whole system for display. See [`Node::overview`].
    fn overview(&self) -> ClusterView;
    /// Declares the system's map, board and counters. See [`Node::scene`].
    fn scene(&self, _context: &SceneContext<'_>) -> Scene {
        Scene::default()
    }
    /// Returns the data that the system stores. See [`Node::data`].
    fn data(&self) -> StoredData;
    /// Returns true if [`Simulation::data`] includes the disks of nodes that are down.
    fn data_covers_disks(&self) -> bool {
        false
    }
    /// Returns the node that is currently the sole owner of a key. See [`Node::owns_key`].
    fn key_owner(&self, key: u64) -> Option<u32>;
    /// Looks up where the named key is stored. See [`Node::locate_key`].
    fn locate_key(&self, key: &str) -> Option<KeyLocation>;
    /// Takes a snapshot that can run independently. Its trace starts out empty.
    fn fork(&self) -> Box<dyn Simulation>;
    /// Estimates the bytes that a snapshot occupies, excluding the data that it shares with this simulation.
    fn footprint(&self) -> usize;
    /// Returns the members of a [`Composite`](crate::composite::Composite). Other simulations have none.
    fn members(&self) -> &[Member] {
        &[]
    }
    /// Makes a [`Composite`](crate::composite::Composite) that has not started keep no request traces. Only the members
    /// whose indices are in `replayed` keep the inputs for a [replay](Member::replay).
    fn disable_tracing(&mut self, _replayed: &[usize]) {}
    /// Returns a [`Cluster`] for downcasting, or `None` for other simulations.
    fn as_cluster(&self) -> Option<&dyn Any> {
        None
    }
    /// Returns a [`Composite`](crate::composite::Composite) for downcasting, or `None` for other simulations.
    fn as_composite(&self) -> Option<&dyn Any> {
        None
    }
    /// Returns the simulation of the monitoring system that observes this one, if there is one. It has the same
    /// nodes and faults as this one, followed by nodes of its own.
    fn overlay(&self) -> Option<&dyn Simulation> {
        None
    }
    /// Returns the time of the next pending event in a [nested instance](crate::instance). Running 1 ns past that time
    /// runs the event.
    fn next_nested_time(&mut self) -> Option<Nanos> {
        None
    }
    /// Moves the observations that nested instances have made while [listening](Self::record_details) to the end of `into`. Call
    /// it before [`Self::drain`], which discards them.
    fn drain_nested(&mut self, _into: &mut Vec<NestedObservation>) {}
    /// Appends a copy of a node's initial state, for [`crate::twins::reserve`].
    #[doc(hidden)]
    fn append_copy(&mut self, _node: NodeId) -> Option<CoreAccess<'_>> {
        None
    }
    /// Lets a composite exchange inputs and outputs with a [`Cluster`] whose node type it does not know.
    #[doc(hidden)]
    fn core_access(&mut self) -> Option<CoreAccess<'_>> {
        None
    }
}

/// Mutable access to a [`Core`], which only this crate can use.
#[doc(hidden)]
pub struct CoreAccess<'a>(pub(crate) &'a mut Core);

/// A simulation of nodes of type `N`. Run it through the [`Simulation`] trait; [`Node`] has an example.
pub struct Cluster<N: Node> {
    core: Core,
    nodes: Nodes<N>,
}

impl<N: Node> Clone for Cluster<N> {
    fn clone(&self) -> Self {
        Self { core: clone_core(&self.core), nodes: self.nodes.clone() }
    }
}

/// A derived `clone` is inline, so every system would compile its own copy, with those of all the fields.
#[inline(never)]
fn clone_core(core: &Core) -> Core {
    core.clone()
}

impl<N: Node> Cluster<N> {
    /// Creates a simulation at time 0, in which all nodes that are not [absent](NodeMeta::absent) are about
    /// to start.
    pub fn new(seed: u64, network: Network, nodes: Vec<(NodeMeta, N)>) -> Self {
        let (meta, nodes): (Vec<NodeMeta>, Vec<N>) = nodes.into_iter().unzip();
        let mut core = Core::new(seed, network, meta);
        for index in 0..nodes.len() {
            if !core.nodes[index].absent {
                let slot = core.allocate();
                core.enqueue(
                    slot,
                    0,
                    Event { kind: EventKind::Start, node: index as u32, ..Event::default() },
                );
            }
        }
        Self { core, nodes: Nodes::new(nodes) }
    }

    /// Returns the current state of each node.
    pub fn nodes(&self) -> &[N] {
        &self.nodes.states
    }

    /// Returns a node's state for modification before the run. A crash reverts the changes.
    pub fn node_mut(&mut self, node: NodeId) -> &mut N {
        &mut self.nodes.states[node.index()]
    }

    /// Sets a node's number of workers and the length limit of their queue. For both, 0 means unlimited.
    pub fn set_workers(&mut self, node: NodeId, workers: u32, queue_limit: u32) {
        let meta = &mut std::sync::Arc::make_mut(&mut self.core.meta)[node.index()];
        meta.workers = workers;
        meta.queue_limit = queue_limit;
        self.core.nodes[node.index()].workers = workers;
        self.core.machines[node.index()].queue_limit = queue_limit;
    }

    /// Returns the contents of a node's disk, without the writes that are only in the page cache.
    pub fn disk(&self, node: NodeId) -> &N::Disk {
        &self.nodes.disks[node.index()].durable
    }

    /// Returns the contents of a message from [`Core::in_flight`].
    pub fn message(&self, in_flight: &InFlight) -> Option<&N::Message> {
        match self.nodes.payloads.get(in_flight.slot as usize)? {
            Payload::Message(message) => Some(message),
            Payload::Timer(_) | Payload::None => None,
        }
    }

    /// Returns the time of the next pending event, which may turn out to be canceled.
    pub fn next_event_time(&mut self) -> Option<Nanos> {
        self.core.queue.next_time()
    }

    pub(crate) fn recalled_state(&self, node: NodeId) -> Option<N> {
        self.nodes.recalled_state(node.index())
    }

    pub(crate) fn core_mut(&mut self) -> &mut Core {
        &mut self.core
    }

    pub(crate) fn core_and_nodes_mut(&mut self) -> (&mut Core, &mut [N]) {
        (&mut self.core, &mut self.nodes.states)
    }

    /// Runs `handler` on a node at the current time, between two events. This lets a caller pass in input from
    /// outside the simulation. A replay does not repeat the call.
    pub fn run_handler(&mut self, node: NodeId, handler: impl FnOnce(&mut N, &mut Ctx<'_, N>)) {
        self.nodes.run_handler(&mut self.core, node.0, handler);
    }

    fn up_flags(&self) -> Vec<bool> {
        self.core.nodes.iter().map(|node| node.up).collect()
    }

    fn engine(&mut self) -> Engine<'_> {
        Engine { core: &mut self.core, nodes: &mut self.nodes }
    }

    /// Processes the event in `slot`. Returns false if nothing was recorded, for example because it was
    /// canceled or parked.
    #[inline]
    fn dispatch(&mut self, mut slot: u32) -> bool {
        let Event { kind, node, peer, .. } = self.core.slots[slot as usize];
        let record_kind = match kind {
            EventKind::Message => return self.arrive(slot, node, identity::<N>(&self.core, NodeId(peer))),
            EventKind::Timer => Kind::Timer,
            EventKind::Served => return self.serve(slot, node, identity::<N>(&self.core, NodeId(peer))),
            _ => match self.dispatch_other(slot) {
                ControlFlow::Break(recorded) => return recorded,
                ControlFlow::Continue(job_slot) => {
                    slot = job_slot;
                    Kind::Served
                }
            },
        };
        self.fire(slot, node, record_kind)
    }

    /// Processes a rare event and returns `Break(recorded)`. For a completed job, returns
    /// `Continue(job_slot)` instead, so that the caller handles it like a timer.
    #[inline(never)]
    fn dispatch_other(&mut self, slot: u32) -> ControlFlow<bool, u32> {
        let event = self.core.slots[slot as usize];
        match event.kind {
            EventKind::JobDone => ControlFlow::Continue(slot),
            EventKind::SharedJobDue => self
                .core
                .complete_shared_job(slot, event.node)
                .map_or(ControlFlow::Break(false), ControlFlow::Continue),
            EventKind::Input => self.engine().dispatch_input(slot, event),
            _ => ControlFlow::Break(self.engine().dispatch_rare(slot, event)),
        }
    }

    /// Delivers an expired timer or a completed job to its node. Returns whether an event was recorded.
    #[inline(always)]
    fn fire(&mut self, slot: u32, node: u32, kind: Kind) -> bool {
        if !self.core.fire(slot, kind) {
            return false;
        }
        let payload = std::mem::replace(&mut self.nodes.payloads[slot as usize], Payload::None);
        if let Payload::Timer(timer) = payload {
            self.nodes.run_handler(&mut self.core, node, |node, ctx| node.timer(timer, ctx));
        }
        true
    }

    /// Delivers a message to its node, or to the node's workers if it needs CPU time. Returns whether an
    /// event was recorded.
    #[inline]
    fn arrive(&mut self, slot: u32, node: u32, from: NodeId) -> bool {
        if let ControlFlow::Break(recorded) = self.core.arrive(slot) {
            return recorded;
        }
        let demand = match &self.nodes.payloads[slot as usize] {
            Payload::Message(message) => {
                if self.core.measuring
                    && let Some(exchange) = message.exchange()
                {
                    self.core.measure_arrival(NodeId(node), from, exchange);
                }
                let state = &self.nodes.states[node as usize];
                let demand = state.demand(from, message);
                if self.core.has_processors()
                    && self.core.submit_to_processor(slot, NodeId(node), demand, state.query_time(message))
                {
                    return true;
                }
                demand
            }
            _ => 0,
        };
        if demand > 0 && self.core.submit_to_workers(slot, NodeId(node), demand) {
            return true;
        }
        self.core.release(slot);
        if let Some(message) = self.nodes.take_message(slot) {
            self.nodes.run_handler(&mut self.core, node, |node, ctx| {
                // A message that needs a worker gets here only if the node's queue is full.
                if demand == 0 { node.receive(from, message, ctx) } else { node.overflow(from, message, ctx) }
            });
        }
        true
    }

    /// Delivers a message that a worker has finished processing. Returns whether an event was recorded.
    fn serve(&mut self, slot: u32, node: u32, from: NodeId) -> bool {
        if !self.core.serve(slot, NodeId(node)) {
            return false;
        }
        if let Some(message) = self.nodes.take_message(slot) {
            self.nodes.run_handler(&mut self.core, node, |node, ctx| node.receive(from, message, ctx));
        }
        true
    }
}

/// Advances the time to `until` after all events up to that time have run.
#[inline(never)]
fn advance_to(core: &mut Core, until: Nanos) -> Stop {
    // `Nanos::MAX` means no time limit, so the clock stays at the last event.
    if until != Nanos::MAX {
        core.now = core.now.max(until);
    }
    if core.queue.next_time().is_none() { Stop::Idle } else { Stop::Time }
}

impl<N: Node> Simulation for Cluster<N> {
    fn run(&mut self, until: Nanos, max_events: u64) -> Stop {
        // Canceled and parked events do not count, so the inner loop runs until one is recorded.
        for _ in (0..max_events).rev() {
            loop {
                let Some(DueEvent { time, slot }) = self.core.queue.pop(until) else {
                    return advance_to(&mut self.core, until);
                };
                self.core.now = time;
                if self.dispatch(slot) {
                    break;
                }
            }
            if self.core.events.is_multiple_of(CHECKPOINT_INTERVAL) {
                self.nodes.hash_states(&mut self.core.hash);
                if self.core.overflowed {
                    return Stop::Limit;
                }
            }
        }
        Stop::Events
    }

    fn core(&self) -> &Core {
        &self.core
    }

    fn trace_hash(&self) -> u128 {
        let mut hash = self.core.hash;
        self.nodes.hash_states(&mut hash);
        hash.value()
    }

    fn schedule_fault(&mut self, fault: Fault) -> usize {
        let index = self.core.entries.len();
        // The last argument is the version of the fault's end, which is 0 until `end_fault` moves it.
        self.core.schedule_entry(index, EventKind::EntryStart, fault.at, 0);
        if let Some(duration) = fault.duration {
            self.core.schedule_entry(index, EventKind::FaultEnd, fault.at.saturating_add(duration), 0);
        }
        self.core.entries.push(Entry::Fault(fault));
        self.core.end_versions.push(0);
        index
    }

    fn schedule_action(&mut self, at: Nanos, action: Action) -> usize {
        let index = self.core.entries.len();
        self.core.schedule_entry(index, EventKind::EntryStart, at, 0);
        self.core.entries.push(Entry::Action(at, action));
        self.core.end_versions.push(0);
        index
    }

    fn end_fault(&mut self, index: usize, at: Nanos) {
        if let Some(Entry::Fault(fault)) = self.core.entries.get_mut(index) {
            fault.duration = Some(at.saturating_sub(fault.at));
            self.core.end_versions[index] += 1;
            let version = self.core.end_versions[index];
            self.core.schedule_entry(index, EventKind::FaultEnd, at, version);
        }
    }

    fn set_restart_time(&mut self, node: NodeId, time: Nanos) {
        self.core.machines[node.index()].restart_time = time;
    }

    fn record_details(&mut self, listening: bool) {
        self.core.listening = listening;
    }

    fn watch_invariants(&mut self, watching: bool) {
        self.core.watching = watching;
    }

    fn skipped_check(&self, invariant: &str) -> Option<Text> {
        self.nodes.watch.skipped_check(invariant)
    }

    fn discarded_writes(&self) -> Option<u64> {
        self.nodes.watch.discarded_writes(&self.nodes.states)
    }

    fn drain(&mut self, into: &mut Vec<Observation>) {
        into.append(&mut self.core.observations);
    }

    fn observe(&self, node: NodeId, detail: Detail) -> NodeView {
        self.nodes.observe(node.0, &self.core.status(node), detail)
    }

    fn overview(&self) -> ClusterView {
        let mut view = self.nodes.overview(&self.up_flags());
        // The nodes' own counts lack what they have forgotten in crashes.
        for (id, value) in &mut view.values {
            *value = self.core.scene_totals.get(&*id).map_or(*value, |total| *total as f64);
        }
        view
    }

    fn scene(&self, context: &SceneContext<'_>) -> Scene {
        N::scene(&self.nodes.displayed_states(&self.up_flags()), context)
    }

    fn as_cluster(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn data(&self) -> StoredData {
        let mut up = self.up_flags();
        if N::Watch::ALLOWS_TWINS {
            // Checkers must not rely on what a Byzantine node stores.
            (0..).zip(&mut up).for_each(|(node, up)| *up &= !self.core.is_byzantine(NodeId(node)));
        }
        if self.data_covers_disks() && up.contains(&false) {
            return N::data(&self.nodes.with_recalled_state(&up), &up);
        }
        N::data(&self.nodes.states, &up)
    }

    fn data_covers_disks(&self) -> bool {
        <N::Disk as crate::node::Storage>::COUNTS_WHILE_DOWN
    }

    fn key_owner(&self, key: u64) -> Option<u32> {
        self.nodes.states.iter().position(|node| node.owns_key(key)).map(|index| index as u32)
    }

    fn locate_key(&self, key: &str) -> Option<KeyLocation> {
        let up = self.up_flags();
        N::locate_key(&self.nodes.states, &up, key)
    }

    fn fork(&self) -> Box<dyn Simulation> {
        Box::new(self.clone())
    }

    fn footprint(&self) -> usize {
        self.core.footprint() + self.nodes.footprint()
    }

    fn append_copy(&mut self, node: NodeId) -> Option<CoreAccess<'_>> {
        if !N::Watch::ALLOWS_TWINS {
            return None;
        }
        let mut states = std::mem::take(&mut self.nodes.states);
        states.push(states[node.index()].clone());
        self.nodes = Nodes::new(states);
        self.core_access()
    }

    fn core_access(&mut self) -> Option<CoreAccess<'_>> {
        Some(CoreAccess(&mut self.core))
    }
}
