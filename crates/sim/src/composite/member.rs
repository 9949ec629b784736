//! [`Member`]: one system within a composite, and the routing of its inputs and outputs.

use std::rc::Rc;

use super::replay::{Feed, Replay};
use super::waits::Waits;
use super::{Body, Call, HANDOVER, Input, JobId, QueueWait, Signal, Utilization, Words};
use crate::chunked::Chunked;
use crate::cluster::Simulation;
use crate::core::Core;
use crate::core::port::{Delivery, Inbound, JobEnd, Outbound};
use crate::history::{Cause, Function, Observation, ObservationKind, Outcome};
use crate::instance::{InstanceEvent, NestedObservation};
use crate::node::NodeId;
use crate::small::Map;
use crate::time::Nanos;

/// Connects a member's nodes to those of the front.
#[derive(Clone, Debug, Default)]
pub struct Wiring {
    /// For each of the member's nodes, the node of the front whose faults it shares.
    pub hosts: Vec<NodeId>,
    /// The member's clients, in order. Each runs the calls of its host.
    pub clients: Vec<NodeId>,
    /// The member's nodes that delegate their work to their hosts.
    pub delegates: Vec<NodeId>,
}

/// A system that runs as part of a [`Composite`](super::Composite).
pub struct Member {
    /// Its position among the members.
    index: u32,
    simulation: Box<dyn Simulation>,
    /// The simulation at time 0.
    initial: Rc<dyn Simulation>,
    wiring: Rc<Wiring>,
    /// The time of the simulation's next pending event.
    next_time: Option<Nanos>,
    /// `None` if the member cannot be replayed.
    inputs: Option<Chunked<Delivery>>,
    /// The bodies that each client has sent, and then those of signals, each with its time. A token is a position
    /// in these lists.
    bodies: Vec<Chunked<(Body, Nanos)>>,
    /// The ticket of each open operation, by client and operation number.
    tickets: Map<(u32, u64), u64>,
    /// For each entry in the front's schedule, the index of its projection in this member's schedule.
    pub(super) entries: Vec<Option<usize>>,
    /// The observations that have not been [drained](Simulation::drain_nested).
    pub(super) observations: Vec<NestedObservation>,
    utilization: Utilization,
    /// `None` if tracing is disabled.
    waits: Option<Waits>,
}

impl Clone for Member {
    fn clone(&self) -> Self {
        Self {
            index: self.index,
            simulation: self.simulation.fork(),
            initial: Rc::clone(&self.initial),
            wiring: Rc::clone(&self.wiring),
            next_time: self.next_time,
            inputs: self.inputs.clone(),
            bodies: self.bodies.clone(),
            tickets: self.tickets.clone(),
            entries: self.entries.clone(),
            observations: Vec::new(),
            utilization: self.utilization.clone(),
            waits: self.waits.clone(),
        }
    }
}

/// Returns the engine's state for modification.
pub(super) fn core_of(simulation: &mut dyn Simulation) -> &mut Core {
    simulation.core_access().expect("a member is a cluster").0
}

/// Replaces the workers of each server with `cores` cores (at least one), on which
/// [queries](crate::Node::query_time) run concurrently. Call it before the simulation becomes a member.
///
/// # Panics
/// If the simulation is not a [`Cluster`](crate::Cluster).
pub fn set_cores(simulation: &mut dyn Simulation, cores: u32) {
    core_of(simulation).install_processors(cores.max(1));
}

impl Member {
    /// Takes over a simulation that has not started. Each node gets the restart time of its host.
    pub(super) fn new(index: u32, mut simulation: Box<dyn Simulation>, wiring: Wiring, front: &Core) -> Self {
        let core = core_of(simulation.as_mut());
        let nodes = (0..wiring.hosts.len() as u32).map(NodeId);
        core.port.attached = nodes.map(|node| wiring.delegates.contains(&node)).collect();
        for (machine, host) in core.machines.iter_mut().zip(&wiring.hosts) {
            machine.restart_time = front.machines[host.index()].restart_time;
        }
        Self {
            index,
            utilization: Utilization::new(core),
            next_time: core.queue.next_time(),
            initial: simulation.fork().into(),
            simulation,
            bodies: vec![Chunked::default(); wiring.clients.len() + 1],
            wiring: Rc::new(wiring),
            inputs: Some(Chunked::default()),
            tickets: Map::new(),
            entries: Vec::new(),
            observations: Vec::new(),
            waits: Some(Waits::default()),
        }
    }

    /// Returns the member's simulation. It has run all events before the composite's current time.
    pub fn simulation(&self) -> &dyn Simulation {
        self.simulation.as_ref()
    }

    /// Applies a change that may schedule events.
    pub(super) fn modify<R>(&mut self, change: impl FnOnce(&mut dyn Simulation) -> R) -> R {
        let result = change(self.simulation.as_mut());
        self.next_time = core_of(self.simulation.as_mut()).queue.next_time();
        result
    }

    pub(super) fn disable_tracing(&mut self, is_replayed: bool) {
        self.waits = None;
        self.inputs.take_if(|_| !is_replayed);
    }

    /// Returns how the member's nodes are connected to the front.
    pub fn wiring(&self) -> &Wiring {
        &self.wiring
    }

    /// Returns the recent load of the member's nodes.
    pub fn utilization(&self) -> &Utilization {
        &self.utilization
    }

    /// Iterates over the calls that were in a server's queue, or had been and were being served, at or after `time`.
    pub fn queue_waits(&self, time: Nanos) -> impl Iterator<Item = QueueWait> {
        self.waits.iter().flat_map(move |waits| waits.since(time))
    }

    /// Returns the body that a written or published value stands for.
    pub fn body(&self, token: u64) -> Option<Body> {
        self.timed_body(token).map(|(body, _)| body)
    }

    fn timed_body(&self, token: u64) -> Option<(Body, Nanos)> {
        let client = usize::try_from(token >> 32).ok()?.checked_sub(1)?;
        let position = (token as u32).checked_sub(1)?;
        self.bodies.get(client)?.get(position as usize).copied()
    }

    /// Replaces the contents of `feed` with the inputs that this member has received so far.
    pub fn fill(&self, feed: &Feed) {
        feed.0.replace(self.inputs.clone().unwrap_or_default());
    }

    /// Returns the member at time 0, as a separate simulation that takes its inputs from `feed`.
    ///
    /// If it is given the same faults and actions, it repeats the member's run exactly. A frontend can
    /// therefore record, check and rewind it like any single system. It must not run past the time at which
    /// the feed was last [filled](Self::fill).
    pub fn replay(&self, feed: Feed) -> Box<dyn Simulation> {
        Box::new(Replay::new(self.initial.fork(), feed))
    }

    pub(super) fn next_time(&self) -> Option<Nanos> {
        self.next_time
    }

    pub(super) fn measure_until(&mut self, time: Nanos) {
        self.utilization.advance(self.simulation.core(), time);
    }

    /// Passes an input from the front's latest event to an incarnation of one of the member's nodes.
    fn deliver(&mut self, node: NodeId, incarnation: u32, input: Inbound, front: &Core) {
        let source = InstanceEvent { instance: 0, event: front.events };
        let delivery = Delivery { at: front.now + HANDOVER, node, incarnation, input, source };
        if let Some(inputs) = &mut self.inputs {
            inputs.push(delivery);
        }
        self.modify(|simulation| core_of(simulation).deliver(delivery));
    }

    /// Adds a body to one of the lists and returns its token, or 0 if there is no body.
    fn store(&mut self, list: usize, body: Option<Body>, now: Nanos) -> u64 {
        // Tokens have the form of the values that clients generate, so views can format them.
        body.map_or(0, |body| {
            self.bodies[list].push((body, now));
            (list as u64 + 1) << 32 | self.bodies[list].len() as u64
        })
    }

    /// Sends a signal to the node that `host` hosts.
    pub(super) fn signal(&mut self, host: NodeId, words: Words, body: Option<Body>, front: &Core) {
        let node = self.wiring.hosts.iter().position(|other| *other == host);
        let node = node.expect("a node that signals a member hosts one of its nodes");
        let token = self.store(self.wiring.clients.len(), body, front.now);
        let incarnation = self.simulation.core().nodes[node].incarnation;
        self.deliver(NodeId(node as u32), incarnation, Inbound::MemberSignal(Signal { words, token }), front);
    }

    /// Starts a call at the client that is attached to `caller`.
    pub(super) fn call(&mut self, caller: NodeId, call: Call, query_time: Nanos, front: &Core) {
        let Wiring { hosts, clients, .. } = &*self.wiring;
        let client = clients.iter().position(|client| hosts[client.index()] == caller);
        let client = client.expect("a node that calls a member has a client in it");
        let node = clients[client];
        let token = self.store(client, call.body, front.now);
        let (key, value) =
            if call.function == Function::Call { (token, call.key) } else { (call.key, token) };
        let Call { ticket, function, server, .. } = call;
        // The client has had the same faults as its host, so their incarnations are equal.
        let incarnation = front.nodes[caller.index()].incarnation;
        let operation = Inbound::Operation { ticket, function, key, value, server, query_time };
        self.deliver(node, incarnation, operation, front);
    }

    pub(super) fn finish(&mut self, job: JobId, end: JobEnd, front: &Core) {
        self.deliver(NodeId(job.node), job.incarnation, Inbound::Finish { job: job.number, end }, front);
    }

    /// Runs the event at `time`, and passes its results to the front.
    pub(super) fn step(&mut self, time: Nanos, front: &mut Core) {
        self.measure_until(time);
        if front.measuring {
            crate::telemetry::enable(self.simulation.as_mut());
        }
        self.simulation.run(time, 1);
        let core = core_of(self.simulation.as_mut());
        front.overflowed |= core.overflowed;
        self.next_time = core.queue.next_time();
        if let Some(waits) = &mut self.waits {
            waits.update(core);
        }
        for mut measurement in core.port.measurements.drain(..) {
            // Clients and delegates are part of their hosts, which measure their own requests.
            let Wiring { hosts, clients, delegates } = &*self.wiring;
            let is_hosted = clients.contains(&measurement.node) || delegates.contains(&measurement.node);
            if !is_hosted || !matches!(measurement.measured, crate::telemetry::Measured::Exchange { .. }) {
                measurement.node = hosts[measurement.node.index()];
                front.port.measurements.push(measurement);
            }
        }
        if core.port.outputs.is_empty() && core.observations.is_empty() {
            return;
        }
        let (mut outputs, mut observations) =
            (std::mem::take(&mut core.port.outputs), std::mem::take(&mut core.observations));
        for (node, output) in outputs.drain(..) {
            self.route_output(node, output, front);
        }
        for observation in observations.drain(..) {
            self.route_observation(observation, front);
        }
        // Hand the buffers back, so that the next event does not allocate.
        let core = core_of(self.simulation.as_mut());
        (core.port.outputs, core.observations) = (outputs, observations);
    }

    fn route_output(&mut self, node: NodeId, output: Outbound, front: &mut Core) {
        let member = self.index;
        match output {
            Outbound::Started { ticket, number: Some(number) } => {
                self.tickets.insert((node.0, number), ticket);
                if let Some(waits) = &mut self.waits {
                    waits.follow(ticket, self.simulation.core());
                }
            }
            Outbound::Started { ticket, number: None } => {
                let outcome = Outcome::Fail(Cause::Error);
                self.send_to_host(node, Input::Returned { ticket, outcome, value: None }, front);
            }
            Outbound::Delegate { job, token, container } => {
                let incarnation = self.simulation.core().nodes[node.index()].incarnation;
                let id = JobId { member, node: node.0, incarnation, number: job, container };
                self.send_to_host(node, Input::Job { id, body: self.body(token) }, front);
            }
            Outbound::Container { key, is_running } => {
                self.deliver_to_host(node, Inbound::Container { key, is_running }, front);
            }
            Outbound::SignalHost(Signal { words, token }) => {
                let host = self.wiring.hosts[node.index()];
                front.deliver(Delivery {
                    at: self.simulation.now() + HANDOVER,
                    node: host,
                    // A server that has exited on its own is ahead of its stand-in in incarnations.
                    incarnation: front.nodes[host.index()].incarnation,
                    input: Inbound::HostSignal { member, words, body: self.timed_body(token) },
                    source: self.latest_event(),
                });
            }
            Outbound::Call(..) | Outbound::Finish { .. } | Outbound::SignalMember { .. } => {}
        }
    }

    fn route_observation(&mut self, mut observation: Observation, front: &mut Core) {
        let node = observation.node;
        match &mut observation.kind {
            &mut ObservationKind::Complete { number, outcome, .. } => {
                // If the client crashed, so did the caller.
                if let Some(ticket) = self.tickets.remove(&(node.0, number))
                    && outcome != Outcome::Unknown(Cause::ClientCrash)
                {
                    let value = if let Outcome::Ok(Some(token)) = outcome { self.body(token) } else { None };
                    self.send_to_host(node, Input::Returned { ticket, outcome, value }, front);
                }
            }
            ObservationKind::Fault { entry, .. } => *entry = self.front_entry(*entry),
            ObservationKind::NoEffect(entry) => {
                *entry = self.front_entry(*entry);
                if front.entries[*entry as usize].targets_message() {
                    front.observations.push(Observation { event: front.events, ..observation.clone() });
                }
            }
            _ => {}
        }
        if front.listening {
            self.observations.push(NestedObservation::new(self.index + 1, front.events, observation));
        }
    }

    /// Returns the index in the front's schedule of an entry in the member's.
    fn front_entry(&self, entry: u32) -> u32 {
        let position = self.entries.iter().position(|projected| *projected == Some(entry as usize));
        position.expect("a member's entries come from the front") as u32
    }

    fn latest_event(&self) -> InstanceEvent {
        InstanceEvent { instance: self.index + 1, event: self.simulation.events() }
    }

    fn send_to_host(&self, node: NodeId, input: Input, front: &mut Core) {
        self.deliver_to_host(node, Inbound::Front(input), front);
    }

    fn deliver_to_host(&self, node: NodeId, input: Inbound, front: &mut Core) {
        let core = self.simulation.core();
        front.deliver(Delivery {
            at: core.now + HANDOVER,
            node: self.wiring.hosts[node.index()],
            incarnation: core.nodes[node.index()].incarnation,
            input,
            source: self.latest_event(),
        });
    }

    pub(super) fn footprint(&self) -> usize {
        self.simulation.footprint()
            + self.inputs.as_ref().map_or(0, Chunked::heap_bytes)
            + self.waits.as_ref().map_or(0, Waits::heap_bytes)
            + self.bodies.iter().map(Chunked::heap_bytes).sum::<usize>()
    }
}
