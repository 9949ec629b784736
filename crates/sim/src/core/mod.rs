//! The part of the engine that does not depend on the node type: events, links, disks, processors, clocks and
//! faults.
//!
//! Nothing here is generic, so it is compiled once for all systems. Each pending event occupies a numbered
//! *slot* in the [`Core`]. The event's payload, a message or a timer value, is stored by the
//! [`Cluster`](crate::Cluster) under the same number.
//!
//! Most operations have an inlined fast path for the fault-free case, and a `_slow` function for everything
//! else.
//!
//! Assertions check preconditions that only a bug in the engine can violate. They stay on in releases, except on
//! the fast paths, which use `debug_assert!`.

mod clock;
mod disk;
mod dispatch;
mod effects;
mod event;
mod node_state;
pub(crate) mod port;
mod processor;
mod send;
mod slowed_work;
mod stream;
mod twins;
mod work;
mod workers;

use std::sync::Arc;

use crate::draw;
use crate::fault::Entry;
use crate::history::{Cause, Observation, ObservationKind, Operation, Outcome, Tally};
use crate::lists::Lists;
use crate::network::Network;
use crate::node::{NodeId, NodeStatus, Traffic};
use crate::queue::Queue;
use crate::small::Map;
use crate::time::Nanos;
use crate::trace::{Hash, Kind, Record, Ring};
use crate::view::Text;
use node_state::{Endpoint, Machine};
use stream::Stream;

pub use disk::WriteCounts;
pub use effects::LinkEffect;
pub(crate) use event::{Event, EventKind};
use node_state::NodeState;
pub use node_state::{KeepaliveTimeout, NodeMeta};
pub use send::InFlight;
pub use slowed_work::SlowedWork;
pub use twins::TwinPair;

/// Marks the absence of a slot or node number.
pub(crate) const NONE: u32 = u32::MAX;

/// The trace holds the last `1 << TRACE_BITS` records.
const TRACE_BITS: u32 = 14;

const NORMAL_TRAFFIC: Traffic = Traffic { extra_permille: 0, hot_permille: 0, hot_key: 0 };

/// Whether a note is worth pausing playback for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Importance {
    Routine,
    Notable,
}

/// A duplicated datagram whose payload the cluster still has to clone.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingCopy {
    pub original_slot: u32,
    pub copy_slot: u32,
}

/// The state of a simulation, apart from the nodes' own data. Read it through
/// [`Simulation::core`](crate::Simulation::core).
#[derive(Clone, Debug)]
pub struct Core {
    /// The current true time.
    pub now: Nanos,
    /// The number of events processed so far, which is also the number of the latest one.
    pub events: u64,
    /// The runtime state of each node.
    pub nodes: Vec<NodeState>,
    pub(crate) endpoints: Vec<Endpoint>,
    pub(crate) machines: Vec<Machine>,
    /// The configuration of each node.
    pub meta: Arc<Vec<NodeMeta>>,
    /// The network's configuration, without the effects of faults.
    pub network: Arc<Network>,
    /// The schedule: all faults and actions, in the order in which they were added.
    pub entries: Vec<Entry>,
    /// The indices in `entries` of the active faults, in ascending order.
    pub active: Vec<u32>,
    /// Each active crash or pause that a restart has already ended on a node, with that node.
    pub(crate) ended_by_restart: Vec<(u32, NodeId)>,
    /// The combined effect of the active traffic faults.
    pub traffic: Traffic,
    /// Running totals of client operations.
    pub tally: Tally,
    /// The totals of `Context::count_for_scene`, by name. No hash covers them.
    pub(crate) scene_totals: Map<&'static str, u64>,
    /// The lists that operations use as arguments and results.
    pub lists: Lists,
    /// The most recent events.
    pub trace: Ring,
    pub(crate) hash: Hash,
    /// See [`Simulation::record_details`](crate::Simulation::record_details).
    pub(crate) listening: bool,
    /// The message id that wraps notes while [`Context::labeled`](crate::Context::labeled) runs.
    pub(crate) note_label: Option<&'static str>,
    /// See [`Simulation::watch_invariants`](crate::Simulation::watch_invariants).
    pub(crate) watching: bool,
    /// See [`telemetry::enable`](crate::telemetry::enable).
    pub(crate) measuring: bool,
    /// Each node's processor. Empty if the nodes use plain workers.
    processors: Vec<processor::Processor>,
    pub(crate) observations: Vec<Observation>,
    pub(crate) queue: Queue,
    pub(crate) slots: Vec<Event>,
    /// The head of the list of free slots, which is linked through [`Event::next`].
    free_slot: u32,
    pub(crate) pending_copies: Vec<PendingCopy>,
    pub(crate) link_effects: Vec<LinkEffect>,
    /// See [`Self::first_blocked_times`].
    first_blocked_times: Vec<Nanos>,
    /// Whether the network has blocked no message since the faults last changed.
    awaits_blocked_message: bool,
    /// Whether links currently do nothing but delay messages, which enables a fast path for sending.
    delay_only: bool,
    /// The latency of all links, if `delay_only` holds and the latency is a single constant.
    constant_latency: Option<Nanos>,
    /// Indexed by sender, then by receiver.
    streams: Vec<Map<u32, Stream>>,
    /// The time at which each `(from, to)` link with limited bandwidth finishes sending its backlog.
    link_free_at: Map<(u32, u32), Nanos>,
    /// Whether the message being sent is a TCP handshake packet, which travels outside any stream. It is a field
    /// so that the fast path for all other messages does not have to pass it along.
    pub(crate) sending_handshake: bool,
    /// Whether the slots have run out.
    pub(crate) overflowed: bool,
    /// How many times each entry's end has been rescheduled. An end event with an older version is ignored.
    pub(crate) end_versions: Vec<u64>,
    pub(crate) twins: Option<Arc<twins::Twins>>,
    /// Boxed, to keep the fields that every event needs close together.
    pub(crate) port: Box<port::Port>,
}

impl Core {
    pub(crate) fn new(seed: u64, network: Network, meta: Vec<NodeMeta>) -> Self {
        let new_endpoint = |meta: &NodeMeta| Endpoint {
            node_key: draw::join(draw::mix(seed ^ 0x5eed), draw::hash_bytes(meta.name.as_bytes())),
            // The maximum stands for never.
            last_listed_at: u64::MAX,
        };
        let endpoints: Vec<Endpoint> = meta.iter().map(new_endpoint).collect();
        let nodes: Vec<NodeState> = meta
            .iter()
            .zip(&endpoints)
            .map(|(meta, endpoint)| NodeState::new(meta, endpoint.node_key))
            .collect();
        Self {
            now: 0,
            events: 0,
            streams: vec![Map::new(); nodes.len()],
            machines: meta.iter().map(Machine::new).collect(),
            nodes,
            endpoints,
            meta: Arc::new(meta),
            entries: Vec::new(),
            active: Vec::new(),
            ended_by_restart: Vec::new(),
            traffic: NORMAL_TRAFFIC,
            tally: Tally::default(),
            scene_totals: Map::new(),
            lists: Lists::default(),
            trace: Ring::new(TRACE_BITS),
            hash: Hash::default(),
            listening: false,
            note_label: None,
            watching: false,
            measuring: false,
            processors: Vec::new(),
            observations: Vec::new(),
            queue: Queue::default(),
            slots: Vec::new(),
            free_slot: NONE,
            pending_copies: Vec::new(),
            link_effects: Vec::new(),
            first_blocked_times: Vec::new(),
            awaits_blocked_message: false,
            delay_only: network.is_delay_only(),
            constant_latency: network.constant_latency().filter(|_| network.is_delay_only()),
            network: Arc::new(network),
            link_free_at: Map::new(),
            sending_handshake: false,
            overflowed: false,
            end_versions: Vec::new(),
            twins: None,
            port: Box::default(),
        }
    }

    pub(crate) fn status(&self, node: NodeId) -> NodeStatus {
        let state = &self.nodes[node.index()];
        NodeStatus {
            clock: self.clock(node),
            elapsed: self.elapsed(node),
            up: state.up,
            busy: state.busy,
            waiting: state.queued,
        }
    }

    /// Returns the longest restart delay that any node has passed to [`Context::exit`](crate::Context::exit)
    /// so far.
    pub fn longest_supervisor_delay(&self) -> Nanos {
        self.machines.iter().map(|machine| machine.max_supervisor_delay).max().unwrap_or(0)
    }

    /// Returns the time by which links with limited bandwidth have transmitted everything that was sent so far.
    pub fn links_drained_at(&self) -> Nanos {
        self.link_free_at.values().copied().max().unwrap_or(0)
    }

    /// Returns the time at which a restarting node will be running again, or `None` if it is not restarting.
    pub fn starts_at(&self, node: NodeId) -> Option<Nanos> {
        self.machines[node.index()].starts_at
    }

    /// Returns how long a node's process takes to restart.
    pub fn restart_time(&self, node: NodeId) -> Nanos {
        self.machines[node.index()].restart_time
    }

    /// Returns the key for the draws of a node's current incarnation.
    pub(crate) fn draw_key(&self, node: NodeId) -> u64 {
        self.nodes[node.index()].incarnation_key
    }

    /// Counts an event, and adds it to the hash and the trace.
    #[inline(always)]
    pub(crate) fn record(&mut self, kind: Kind, event: &Event) {
        self.events += 1;
        self.hash.add_event(self.now, kind, event.node, event.peer, event.digest);
        self.trace.push(Record::new(self.events, self.now, kind, event));
    }

    pub(crate) fn observe(&mut self, node: NodeId, kind: ObservationKind) {
        self.observations.push(Observation { event: self.events, time: self.now, node, kind });
    }

    /// Records an observation only if optional observations are on; see `Simulation::record_details`.
    pub(crate) fn observe_if_listening(&mut self, node: NodeId, kind: ObservationKind) {
        if self.listening {
            self.observe(node, kind);
        }
    }

    pub(crate) fn invoke(&mut self, node: NodeId, operation: Operation, intended: Nanos) {
        // `intended` is on the node's clock. Convert it to true time by way of how late the operation is.
        let lateness = self.elapsed(node).saturating_sub(intended);
        self.tally.begin(self.now, node, operation.number);
        self.observe(node, ObservationKind::Invoke { operation, due: self.now.saturating_sub(lateness) });
    }

    pub(crate) fn complete(&mut self, node: NodeId, number: u64, outcome: Outcome, attempts: u32) {
        self.tally.end(self.now, node, number, outcome);
        self.observe(node, ObservationKind::Complete { number, outcome, attempts });
    }

    /// Ends all open operations of a crashed client with an unknown outcome.
    pub(crate) fn abandon_operations(&mut self, node: NodeId) {
        while let Some(number) = self.tally.first_open(node) {
            let attempts = 1;
            self.complete(node, number, Outcome::Unknown(Cause::ClientCrash), attempts);
        }
    }

    pub(crate) fn observe_note(&mut self, node: NodeId, text: Text, importance: Importance) {
        let text = match self.note_label {
            Some(label) => text.with(Text::LABEL, label.to_owned()),
            None => text,
        };
        self.observe(node, ObservationKind::Note { text, is_notable: importance == Importance::Notable });
    }

    /// Estimates the bytes that a clone occupies.
    pub(crate) fn footprint(&self) -> usize {
        let stream_bytes = self.streams.iter().map(|outgoing| outgoing.len() * size_of::<(u32, Stream)>());
        let list_bytes = self
            .machines
            .iter()
            .map(|machine| size_of::<u32>() * (machine.parked.len() + machine.receivers.len()));
        stream_bytes.chain(list_bytes).sum::<usize>()
            + self.tally.heap_bytes()
            + self.lists.heap_bytes()
            + size_of::<Self>()
            + self.nodes.len() * (size_of::<NodeState>() + size_of::<Endpoint>() + size_of::<Machine>())
            + self.slots.len() * size_of::<Event>()
            + self.queue.heap_bytes()
            + self.entries.len() * size_of::<Entry>()
            + self.link_free_at.len() * size_of::<((u32, u32), Nanos)>()
    }

    /// Returns whether a node is down because it called [`Context::halt`](crate::Context::halt).
    pub fn has_halted(&self, node: NodeId) -> bool {
        self.machines[node.index()].has_halted
    }

    /// Describes the limit that stopped the run, if it has reached one.
    pub fn limit_reached(&self) -> Option<&'static str> {
        self.overflowed.then_some("more than 16,777,214 events pending at once")
    }
}
