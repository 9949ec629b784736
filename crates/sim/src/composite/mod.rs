//! Several systems in one run, on one clock.
//!
//! A [`Composite`] has a *front*, which is a cluster of application processes, and any number of *members*:
//! systems such as a database or a message broker, each built as it is for a run of its own.
//!
//! - **No message crosses between systems.** A process of the front [calls](crate::Context::call) a member
//!   through one of that member's own clients, so its routing and its history work unchanged. In the other
//!   direction, a member's consumer or backend [delegates](crate::Context::delegate) the application's work.
//!   A member's node and its host can also exchange [`Signal`]s.
//! - **Every node of a member has a *host* in the front.** A client, consumer or backend is part of its host's
//!   process. A server's host is a stand-in that at most passes signals on. Faults and actions are scheduled
//!   on the front, and reach a member only through these hosts.
//! - **The front's events are the composite's events.** Before the front runs an event, the members run all of
//!   theirs that are due earlier. The trace hash covers all of them.

mod exchange;
mod member;
mod projection;
mod replay;
mod signal;
mod utilization;
mod waits;

use std::any::Any;

use crate::cluster::{Cluster, CoreAccess, Simulation, Stop};
use crate::core::Core;
use crate::core::port::{Inbound, Outbound};
use crate::fault::Fault;
use crate::history::{Observation, ObservationKind};
use crate::instance::NestedObservation;
use crate::node::{Action, Ctx, Node, NodeId};
use crate::scene::{Scene, SceneContext};
use crate::time::{MICROSECOND, Nanos};
use crate::view::{ClusterView, Detail, KeyLocation, NodeView, StoredData, Text};
use crate::watch::Violation;

pub(crate) use exchange::Finished;
pub use exchange::{Body, Call, Input, JobId};
pub use member::{Member, Wiring, set_cores};
pub use replay::Feed;
pub(crate) use signal::SIGNAL_ACTION;
pub use signal::{Signal, Words};
use utilization::Utilization;
use waits::QueueWait;

/// The time that a call or a result takes to pass between the front and a member, within one process.
pub const HANDOVER: Nanos = MICROSECOND;

/// As the only argument of an action on a stand-in, addresses its whole member instead of one server.
pub const WHOLE_MEMBER: u64 = u64::MAX;

/// A node of the front.
pub trait Host: Node {
    /// A record of the run that no node can read, such as request traces. It rewinds with the simulation.
    type Journal: Clone + 'static;

    /// Handles an event that a member caused.
    fn input(&mut self, input: Input, ctx: &mut Ctx<'_, Self>);
    /// Handles a member's [report](crate::Context::report_container) that a container has started or exited.
    fn container_changed(&mut self, _key: u64, _is_running: bool, _ctx: &mut Ctx<'_, Self>) {}
    /// Handles a [signal](crate::Context::signal_host) from the node that this process hosts in a member. A
    /// `body` comes with the time at which the front gave it to that member.
    fn signaled(
        &mut self,
        _member: u32,
        _words: Words,
        _body: Option<(Body, Nanos)>,
        _ctx: &mut Ctx<'_, Self>,
    ) {
    }
    /// Updates the journal after an event of the front, and returns the invariants that are now violated.
    fn record(journal: &mut Self::Journal, nodes: &mut [Self], core: &Core) -> Vec<Violation>;
    /// See [`Simulation::skipped_check`].
    fn skipped_check(_journal: &Self::Journal, _invariant: &str) -> Option<Text> {
        None
    }
    /// Runs after [`Self::record`], so that the journal can also note the state of the members.
    fn after_event(_composite: &mut Composite<Self>) {}
    /// Lets the journal drop what only request traces need. See [`Simulation::disable_tracing`].
    fn disable_tracing(_journal: &mut Self::Journal) {}
    /// Estimates the heap bytes that a clone of the journal allocates.
    fn journal_heap(journal: &Self::Journal) -> usize;
    /// Describes the whole run, in place of [`Node::overview`].
    fn overview_of(composite: &Composite<Self>) -> ClusterView;
    /// Declares the scene of the whole run, in place of [`Node::scene`].
    fn scene_of(composite: &Composite<Self>, context: &SceneContext<'_>) -> Scene;
}

/// A simulation of a front and its members.
#[derive(Clone)]
pub struct Composite<N: Host> {
    front: Cluster<N>,
    members: Vec<Member>,
    journal: N::Journal,
    utilization: Utilization,
}

impl<N: Host> Composite<N> {
    /// Combines simulations that have not started. Set the front's restart times first.
    ///
    /// # Panics
    /// If a member is not a [`Cluster`].
    pub fn new(front: Cluster<N>, members: Vec<(Box<dyn Simulation>, Wiring)>, journal: N::Journal) -> Self {
        let member = |(index, (simulation, wiring))| Member::new(index, simulation, wiring, front.core());
        let members = (0..).zip(members).map(member).collect();
        Self { utilization: Utilization::new(front.core()), front, members, journal }
    }

    /// Returns the current state of each node of the front.
    pub fn nodes(&self) -> &[N] {
        self.front.nodes()
    }

    /// Returns the state that a node of the front would restore from its disk, if it persists any.
    pub fn recalled_state(&self, node: NodeId) -> Option<N> {
        self.front.recalled_state(node)
    }

    /// Runs a handler on a node of the front between two events, to pass it an input from outside the composite.
    pub fn run_handler(
        &mut self,
        node: NodeId,
        handler: impl FnOnce(&mut N, &mut N::Journal, &mut Ctx<'_, N>),
    ) {
        self.front.run_handler(node, |state, ctx| handler(state, &mut self.journal, ctx));
    }

    pub fn journal(&self) -> &N::Journal {
        &self.journal
    }

    pub fn journal_mut(&mut self) -> &mut N::Journal {
        &mut self.journal
    }

    /// Returns the recent load of the front's nodes.
    pub fn utilization(&self) -> &Utilization {
        &self.utilization
    }

    /// Returns the time of the front's next pending event, which may turn out to be canceled.
    pub fn next_event_time(&mut self) -> Option<Nanos> {
        self.front.next_event_time()
    }

    /// Runs the members' events until the front's next event is due, or up to but excluding `until`. Returns
    /// the time of the front's next event.
    fn run_members(&mut self, until: Nanos) -> Option<Nanos> {
        let front = self.front.core_mut();
        loop {
            let front_time = front.queue.next_time();
            let times =
                (0_u32..).zip(&self.members).filter_map(|(index, member)| Some((member.next_time()?, index)));
            match times.min() {
                Some((time, index)) if time < front_time.unwrap_or(until).min(until) => {
                    self.members[index as usize].step(time, front);
                }
                _ => return front_time,
            }
        }
    }

    /// Finishes an event of the front: runs the handler of an input, and passes calls on to the members.
    fn finish_event(&mut self) {
        if let Some((node, input)) = self.front.core_mut().port.ready.take() {
            self.front.run_handler(node, |state, ctx| match input {
                Inbound::Front(input) => state.input(input, ctx),
                Inbound::Container { key, is_running } => state.container_changed(key, is_running, ctx),
                Inbound::HostSignal { member, words, body } => state.signaled(member, words, body, ctx),
                Inbound::Operation { .. } | Inbound::Finish { .. } | Inbound::MemberSignal(_) => {}
            });
        }
        let (core, nodes) = self.front.core_and_nodes_mut();
        for &(node, output) in &core.port.outputs {
            match output {
                Outbound::Call(call, query_time) => {
                    self.members[call.member as usize].call(node, call, query_time, core);
                }
                Outbound::Finish { job, end } => {
                    self.members[job.member as usize].finish(job, end, core);
                }
                Outbound::SignalMember { member, words, body } => {
                    self.members[member as usize].signal(node, words, body, core);
                }
                Outbound::Started { .. }
                | Outbound::Delegate { .. }
                | Outbound::Container { .. }
                | Outbound::SignalHost(_) => {}
            }
        }
        core.port.outputs.clear();
        // If a fault's message belongs to a member, it is for that member to report that it found none.
        core.observations.pop_if(|last| {
            let ObservationKind::NoEffect(entry) = last.kind else { return false };
            let is_projected = |member: &Member| member.entries[entry as usize].is_some();
            last.event == core.events
                && core.entries[entry as usize].targets_message()
                && self.members.iter().any(is_projected)
        });
        for violation in N::record(&mut self.journal, nodes, core) {
            let node = violation.nodes.first().copied().unwrap_or_default();
            core.observe(node, ObservationKind::Violation(violation));
        }
        N::after_event(self);
    }
}

impl<N: Host> Simulation for Composite<N> {
    /// With members that never fall idle, `until` must be finite.
    fn run(&mut self, until: Nanos, max_events: u64) -> Stop {
        let last_event = self.events().saturating_add(max_events);
        while self.events() < last_event {
            let Some(time) = self.run_members(until).filter(|time| *time <= until) else {
                if until != Nanos::MAX {
                    self.utilization.advance(self.front.core(), until);
                    self.members.iter_mut().for_each(|member| member.measure_until(until));
                }
                let stop = self.front.run(until, 1);
                let is_busy = self.members.iter().any(|member| member.next_time().is_some());
                return if is_busy { Stop::Time } else { stop };
            };
            self.utilization.advance(self.front.core(), time);
            let events_before = self.events();
            let stop = self.front.run(time, 1);
            if self.events() > events_before {
                self.finish_event();
            }
            if stop == Stop::Limit {
                return stop;
            }
        }
        Stop::Events
    }

    fn core(&self) -> &Core {
        self.front.core()
    }

    fn trace_hash(&self) -> u128 {
        let add = |hash: u128, member: &Member| hash.rotate_left(29) ^ member.simulation().trace_hash();
        self.members.iter().fold(self.front.trace_hash(), add)
    }

    fn schedule_fault(&mut self, fault: Fault) -> usize {
        for member in &mut self.members {
            let projected = projection::project(&fault, self.front.core(), member);
            let entry = projected.map(|fault| member.modify(|simulation| simulation.schedule_fault(fault)));
            member.entries.push(entry);
        }
        self.front.schedule_fault(fault)
    }

    /// An action on a stand-in is also scheduled on the server that it stands for.
    fn schedule_action(&mut self, at: Nanos, action: Action) -> usize {
        for member in &mut self.members {
            let Wiring { hosts, clients, .. } = member.wiring();
            let node =
                hosts.iter().position(|host| Some(*host) == action.node).map(|node| NodeId(node as u32));
            let node = node.filter(|node| !clients.contains(node));
            let local = node.map(|node| match action.args[..] {
                [WHOLE_MEMBER] => Action { id: action.id.clone(), node: None, args: Vec::new() },
                _ => Action { node: Some(node), ..action.clone() },
            });
            let entry =
                local.map(|action| member.modify(|simulation| simulation.schedule_action(at, action)));
            member.entries.push(entry);
        }
        self.front.schedule_action(at, action)
    }

    fn end_fault(&mut self, index: usize, at: Nanos) {
        for member in &mut self.members {
            if let Some(&Some(entry)) = member.entries.get(index) {
                member.modify(|simulation| simulation.end_fault(entry, at));
            }
        }
        self.front.end_fault(index, at);
    }

    /// Members keep the restart times that they were created with.
    fn set_restart_time(&mut self, node: NodeId, time: Nanos) {
        self.front.set_restart_time(node, time);
    }

    fn record_details(&mut self, listening: bool) {
        self.members
            .iter_mut()
            .for_each(|member| member.modify(|simulation| simulation.record_details(listening)));
        self.front.record_details(listening);
    }

    /// The members' invariants are checked in their [replays](Member::replay).
    fn watch_invariants(&mut self, watching: bool) {
        self.front.watch_invariants(watching);
    }

    fn skipped_check(&self, invariant: &str) -> Option<Text> {
        N::skipped_check(&self.journal, invariant)
    }

    fn drain(&mut self, into: &mut Vec<Observation>) {
        self.members.iter_mut().for_each(|member| member.observations.clear());
        self.front.drain(into);
    }

    fn drain_nested(&mut self, into: &mut Vec<NestedObservation>) {
        self.members.iter_mut().for_each(|member| into.append(&mut member.observations));
    }

    fn next_nested_time(&mut self) -> Option<Nanos> {
        self.members.iter().filter_map(Member::next_time).min()
    }

    fn observe(&self, node: NodeId, detail: Detail) -> NodeView {
        let server = self.members.iter().find_map(|member| {
            let Wiring { hosts, clients, delegates } = member.wiring();
            let local = NodeId(hosts.iter().position(|host| *host == node)? as u32);
            (!clients.contains(&local) && !delegates.contains(&local)).then_some((member, local))
        });
        match server {
            Some((member, local)) => member.simulation().observe(local, detail),
            None => self.front.observe(node, detail),
        }
    }

    fn overview(&self) -> ClusterView {
        N::overview_of(self)
    }

    fn scene(&self, context: &SceneContext<'_>) -> Scene {
        N::scene_of(self, context)
    }

    fn data(&self) -> StoredData {
        StoredData::default()
    }

    fn key_owner(&self, _key: u64) -> Option<u32> {
        None
    }

    fn locate_key(&self, _key: &str) -> Option<KeyLocation> {
        None
    }

    fn fork(&self) -> Box<dyn Simulation> {
        Box::new(self.clone())
    }

    fn footprint(&self) -> usize {
        let members: usize = self.members.iter().map(Member::footprint).sum();
        self.front.footprint() + members + N::journal_heap(&self.journal)
    }

    fn members(&self) -> &[Member] {
        &self.members
    }

    fn disable_tracing(&mut self, replayed: &[usize]) {
        for (index, member) in self.members.iter_mut().enumerate() {
            member.disable_tracing(replayed.contains(&index));
        }
        N::disable_tracing(&mut self.journal);
    }

    fn core_access(&mut self) -> Option<CoreAccess<'_>> {
        self.front.core_access()
    }

    fn as_composite(&self) -> Option<&dyn Any> {
        Some(self)
    }
}
