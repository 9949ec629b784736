//! The generic part of the engine: nodes, the payloads behind the core's handles, and dispatch. Thin, so that
//! each algorithm adds little code; everything else sees it through one object-safe trait.
//!
//! # One event
//!
//! `Cluster::run` pops a 16-byte key from [`crate::queue`]. The key's slot names a body in the core (who, when, cause,
//! digest) and a payload here (the message or the timer). `dispatch` applies crashes, pauses, cuts and the processor's
//! queue, records the event in trace and hash, and calls the node. What the node does through its [`Context`] goes
//! straight back into the core. A node that schedules its own work (`Context::work`) bypasses the processor's queue.
//!
//! Within one instant the order is: faults and actions in the document's order; then what was waiting (a resumed node, a
//! repaired stream); then everything else in the order in which it was scheduled.
//!
//! Messages, timers and workers are compiled for each system. Everything rarer (lives, syncs, faults, actions) is
//! compiled once and reaches the nodes through `nodes::Population`.

mod bench;
mod lifecycle;
mod nodes;
mod schedule;

use std::ops::ControlFlow;

use crate::core::{Body, Core, Due, NodeMeta};
use crate::fault::{Entry, Fault};
use crate::history::Observation;
use crate::network::Network;
use crate::node::{Action, Node, NodeId};
use crate::time::Nanos;
use crate::trace::Kind;
use crate::view::{ClusterView, Data, Detail, NodeView, Whereabouts};
pub use bench::{Bench, Done};
use lifecycle::World;
use nodes::{Nodes, Payload, Population};

/// Every so many events, the digests of all nodes' states join the hash.
const CHECKPOINT: u64 = 1 << 14;

/// Why a run stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// Everything due up to the given time has run.
    Time,
    /// The budget of events is used up; more is due.
    Events,
    /// Nothing will ever happen again.
    Idle,
    /// A documented limit was reached.
    Limit,
}

/// A run, whatever its algorithm. Virtual calls are per batch or per view, never per event.
pub trait Simulation {
    /// Runs everything due up to `until` (included), but at most so many events.
    fn run(&mut self, until: Nanos, max_events: u64) -> Stop;
    /// The part of the engine that is the same for all.
    fn core(&self) -> &Core;
    /// Now (ns).
    fn now(&self) -> Nanos {
        self.core().now
    }
    /// Events processed.
    fn events(&self) -> u64 {
        self.core().events
    }
    /// Hash of all events so far and of every node's state now.
    fn trace_hash(&self) -> u128;
    /// Adds a fault to the time line; its index in [`Core::entries`]. It must not begin before now.
    fn schedule_fault(&mut self, fault: Fault) -> usize;
    /// Adds an action to the time line.
    fn schedule_action(&mut self, at: Nanos, action: Action) -> usize;
    /// Ends the fault at this index at `at` instead of when it was to end.
    fn end_fault(&mut self, index: usize, at: Nanos);
    /// Sets how long a node's process takes to start after a crash. The default is no time at all.
    fn set_restart_time(&mut self, _node: NodeId, _time: Nanos) {}
    /// Whether notes, losses and faults are observed as well as operations and the starts and ends of processes.
    fn listen(&mut self, listening: bool);
    /// Whether invariants are watched. What a watch knows hangs on all that came before: where it is to be right, it
    /// watches from the start of the run, also while nobody listens.
    fn watch(&mut self, watching: bool);
    /// Takes the observations made since the last call.
    fn drain(&mut self, into: &mut Vec<Observation>);
    /// How a node wants to be seen.
    fn observe(&self, node: NodeId, detail: Detail) -> NodeView;
    /// Truths that no node knows.
    fn overview(&self) -> ClusterView;
    /// What data there is, and in which order it was written.
    fn data(&self) -> Data;
    /// Whether [`Self::data`] takes the disks of nodes that are down into account.
    fn data_covers_disks(&self) -> bool {
        false
    }
    /// The node that alone answers for a key now.
    fn keeper(&self, key: u64) -> Option<u32>;
    /// Where the key of this name is, in a system that splits its keys.
    fn find(&self, key: &str) -> Option<Whereabouts>;
    /// A copy of this moment, without the trace.
    fn fork(&self) -> Box<dyn Simulation>;
    /// About how many bytes a copy takes: what it does not share with this one.
    fn footprint(&self) -> usize;
}

/// Nodes of one algorithm in one simulated world.
#[derive(Clone)]
pub struct Cluster<N: Node> {
    core: Core,
    nodes: Nodes<N>,
}

impl<N: Node> Cluster<N> {
    /// A world at time 0: every node that is not absent starts there.
    #[must_use]
    pub fn new(seed: u64, network: Network, nodes: Vec<(NodeMeta, N)>) -> Self {
        let (meta, nodes): (Vec<NodeMeta>, Vec<N>) = nodes.into_iter().unzip();
        let mut core = Core::new(seed, network, meta);
        for index in 0..nodes.len() {
            if !core.nodes[index].absent {
                let slot = core.allocate();
                core.enqueue(slot, 0, Body { due: Due::Start, node: index as u32, ..Body::default() });
            }
        }
        Self { core, nodes: Nodes::new(nodes) }
    }

    /// The nodes' states, for invariants that look at all of them.
    #[must_use]
    pub fn nodes(&self) -> &[N] {
        &self.nodes.states
    }

    /// A node's state, to set it up before the run.
    pub fn node_mut(&mut self, node: NodeId) -> &mut N {
        &mut self.nodes.states[node.index()]
    }

    /// Gives a node so many workers (0: unlimited) and a queue of at most so much work (0: unlimited).
    pub fn set_workers(&mut self, node: NodeId, workers: u32, queue_limit: u32) {
        let meta = &mut std::sync::Arc::make_mut(&mut self.core.meta)[node.index()];
        (meta.workers, meta.queue_limit) = (workers, queue_limit);
        self.core.nodes[node.index()].workers = workers;
        self.core.gear[node.index()].queue_limit = queue_limit;
    }

    /// What a node's disk holds durably.
    #[must_use]
    pub fn disk(&self, node: NodeId) -> &N::Disk {
        &self.nodes.disks[node.index()].durable
    }

    fn world(&mut self) -> World<'_> {
        World { core: &mut self.core, nodes: &mut self.nodes }
    }

    /// Runs one event; false where nothing of the run happened (cancelled, parked, lost).
    #[inline]
    fn dispatch(&mut self, mut slot: u32) -> bool {
        let Body { due, node, peer, .. } = self.core.bodies[slot as usize];
        let kind = match due {
            Due::Message => return self.arrive(slot, node, NodeId(peer)),
            Due::Timer => Kind::Timer,
            Due::Served => return self.serve(slot, node, NodeId(peer)),
            _ => match self.dispatch_other(slot) {
                ControlFlow::Break(happened) => return happened,
                ControlFlow::Continue(work) => {
                    slot = work;
                    Kind::Served
                }
            },
        };
        self.fire(slot, node, kind)
    }

    /// Runs a rare event, or gives the slot of the work that is done: that goes the way of a timer, also where the node is paused.
    #[inline(never)]
    fn dispatch_other(&mut self, slot: u32) -> ControlFlow<bool, u32> {
        let body = self.core.bodies[slot as usize];
        match body.due {
            Due::Work => ControlFlow::Continue(slot),
            Due::Tick => {
                self.core.end_shared(slot, body.node).map_or(ControlFlow::Break(false), ControlFlow::Continue)
            }
            _ => ControlFlow::Break(self.world().rare(slot, body)),
        }
    }

    /// A timer fires, or work that the node began itself is done.
    #[inline(always)]
    fn fire(&mut self, slot: u32, node: u32, kind: Kind) -> bool {
        if !self.core.fire(slot, kind) {
            return false;
        }
        let payload = std::mem::replace(&mut self.nodes.payloads[slot as usize], Payload::None);
        if let Payload::Timer(timer) = payload {
            self.nodes.with(&mut self.core, node, |node, ctx| node.timer(timer, ctx));
        }
        true
    }

    #[inline]
    fn arrive(&mut self, slot: u32, node: u32, from: NodeId) -> bool {
        if let ControlFlow::Break(happened) = self.core.arrive(slot) {
            return happened;
        }
        let demand = match &self.nodes.payloads[slot as usize] {
            Payload::Message(message) => self.nodes.states[node as usize].demand(from, message),
            _ => 0,
        };
        if demand > 0 && self.core.take_on(slot, NodeId(node), demand) {
            return true;
        }
        self.core.release(slot);
        if let Some(message) = self.nodes.take_message(slot) {
            self.nodes.with(&mut self.core, node, |node, ctx| {
                if demand == 0 { node.receive(from, message, ctx) } else { node.overflow(from, message, ctx) }
            });
        }
        true
    }

    fn serve(&mut self, slot: u32, node: u32, from: NodeId) -> bool {
        if !self.core.serve(slot, NodeId(node)) {
            return false;
        }
        if let Some(message) = self.nodes.take_message(slot) {
            self.nodes.with(&mut self.core, node, |node, ctx| node.receive(from, message, ctx));
        }
        true
    }
}

/// Nothing more is due up to this instant: time goes on to it.
#[inline(never)]
fn rest(core: &mut Core, until: Nanos) -> Stop {
    if until != Nanos::MAX {
        core.now = core.now.max(until);
    }
    if core.queue.next_time().is_none() { Stop::Idle } else { Stop::Time }
}

impl<N: Node> Simulation for Cluster<N> {
    fn run(&mut self, until: Nanos, max_events: u64) -> Stop {
        for _ in (0..max_events).rev() {
            loop {
                let Some((time, slot)) = self.core.queue.pop(until) else {
                    return rest(&mut self.core, until);
                };
                self.core.now = time;
                if self.dispatch(slot) {
                    break;
                }
            }
            if self.core.events.is_multiple_of(CHECKPOINT) {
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
        self.core.place(index, Due::Begin, fault.at, 0);
        if let Some(duration) = fault.duration {
            self.core.place(index, Due::End, fault.at.saturating_add(duration), 0);
        }
        self.core.entries.push(Entry::Fault(fault));
        self.core.ends.push(0);
        index
    }

    fn schedule_action(&mut self, at: Nanos, action: Action) -> usize {
        let index = self.core.entries.len();
        self.core.place(index, Due::Begin, at, 0);
        self.core.entries.push(Entry::Action(at, action));
        self.core.ends.push(0);
        index
    }

    fn end_fault(&mut self, index: usize, at: Nanos) {
        if let Some(Entry::Fault(fault)) = self.core.entries.get_mut(index) {
            fault.duration = Some(at.saturating_sub(fault.at));
            self.core.ends[index] += 1;
            let stamp = self.core.ends[index];
            self.core.place(index, Due::End, at, stamp);
        }
    }

    fn set_restart_time(&mut self, node: NodeId, time: Nanos) {
        self.core.gear[node.index()].restart_time = time;
    }

    fn listen(&mut self, listening: bool) {
        self.core.listening = listening;
    }

    fn watch(&mut self, watching: bool) {
        self.core.watching = watching;
    }

    fn drain(&mut self, into: &mut Vec<Observation>) {
        into.append(&mut self.core.observations);
    }

    fn observe(&self, node: NodeId, detail: Detail) -> NodeView {
        self.nodes.observe(node.0, &self.core.look(node), detail)
    }

    fn overview(&self) -> ClusterView {
        let up: Vec<bool> = self.core.nodes.iter().map(|node| node.up).collect();
        self.nodes.overview(&up)
    }

    fn data(&self) -> Data {
        let up: Vec<bool> = self.core.nodes.iter().map(|node| node.up).collect();
        if self.data_covers_disks() && up.contains(&false) {
            return N::data(&self.nodes.with_remains(&up), &up);
        }
        N::data(&self.nodes.states, &up)
    }

    fn data_covers_disks(&self) -> bool {
        <N::Disk as crate::node::Storage>::COUNTS_WHILE_DOWN
    }

    fn keeper(&self, key: u64) -> Option<u32> {
        self.nodes.states.iter().position(|node| node.keeps(key)).map(|at| at as u32)
    }

    fn find(&self, key: &str) -> Option<Whereabouts> {
        let up: Vec<bool> = self.core.nodes.iter().map(|node| node.up).collect();
        N::find(&self.nodes.states, &up, key)
    }

    fn fork(&self) -> Box<dyn Simulation> {
        Box::new(self.clone())
    }

    fn footprint(&self) -> usize {
        self.core.footprint() + self.nodes.footprint()
    }
}
