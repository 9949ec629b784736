//! The node that runs a process: it logs inputs, retransmits messages and drives the workload.

use std::sync::Arc;

use netsplit_sim::chunked::Chunked;
use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Action, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Window;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{ClusterView, Detail, NodeView, Text};
use netsplit_sim::{Ctx, Node, NodeId, digest};

use super::Process;
use super::link::{Packet, Segment};
use super::state::{Input, Log, LogEntry, State};

/// A message is retransmitted once it has gone unacknowledged for a whole interval.
const RETRANSMIT_INTERVAL: Nanos = 500 * MILLISECOND;
/// The most messages that a responsive peer is sent again per interval. A silent peer gets only the oldest.
const RETRANSMIT_BATCH: usize = 64;
const FIRST_ROUND: Nanos = 100 * MILLISECOND;
const WORKLOAD: Purpose = Purpose::named("workload");

#[derive(Clone, Copy)]
pub enum Timer<C> {
    Retransmit,
    Round(u64),
    Command(C),
}

/// The activity on a link in the current retransmission interval.
#[derive(Clone, Copy, Default, Hash)]
struct Interval {
    first_sequence: u64,
    has_heard_peer: bool,
}

/// The inputs that a host had logged and the messages that it had sent at some instant.
#[derive(Clone)]
pub struct Backlog {
    last_ticket: Option<u64>,
    sent_counts: Vec<u64>,
}

/// A node that runs a [`Process`].
#[derive(Clone)]
pub struct Host<P: Process> {
    initial: Arc<State<P>>,
    pub(super) state: State<P>,
    round_length: Option<Nanos>,
    /// The inputs that wait for a sync, by its ticket.
    unsynced: Window<Input<P>>,
    next_ticket: u64,
    /// One for each peer. Empty unless the process is running.
    intervals: Vec<Interval>,
}

impl<P: Process> Host<P> {
    pub(super) fn new(state: State<P>, round_length: Option<Nanos>) -> Self {
        let initial = Arc::new(state.clone());
        Self {
            initial,
            state,
            round_length,
            unsynced: Window::default(),
            next_ticket: 0,
            intervals: Vec::new(),
        }
    }

    /// Returns the algorithm's state.
    pub fn process(&self) -> &P {
        &self.state.process
    }

    /// Returns the events of the process, each with its true time.
    pub fn events(&self) -> &Chunked<(Nanos, P::Event)> {
        &self.state.outbox.events
    }

    /// Returns the number of messages that the process has sent. The links' own traffic does not count.
    pub fn sent_count(&self) -> u64 {
        self.state.outbox.sent.len() as u64
    }

    /// Returns whether the process has started, and has not crashed since.
    pub fn is_up(&self) -> bool {
        !self.intervals.is_empty()
    }

    /// Returns whether the processes that are up have handled everything that they sent to each other.
    pub fn are_idle(hosts: &[Self]) -> bool {
        hosts.iter().filter(|host| host.is_up()).all(|host| {
            let mut links = host.state.outbox.links.iter().zip(hosts);
            host.unsynced.is_empty() && links.all(|(link, peer)| link.unacked.is_empty() || !peer.is_up())
        })
    }

    /// Marks the work that is outstanding now.
    pub fn backlog(&self) -> Backlog {
        let sent_counts = self.state.outbox.links.iter().map(|link| link.sent_count).collect();
        Backlog { last_ticket: self.next_ticket.checked_sub(1), sent_counts }
    }

    /// Returns whether this process has handled the inputs of its backlog, and the peers that are up its messages.
    pub fn has_cleared(&self, backlog: &Backlog, hosts: &[Self]) -> bool {
        let mut links = self.state.outbox.links.iter().zip(&backlog.sent_counts).zip(hosts);
        backlog.last_ticket.is_none_or(|ticket| self.unsynced.get(ticket).is_none())
            && links.all(|((link, count), peer)| {
                !peer.is_up() || link.unacked.keys().next().is_none_or(|oldest| oldest >= count)
            })
    }

    fn write(&self, input: Input<P>, ctx: &mut Ctx<'_, Self>) -> bool {
        ctx.write(LogEntry { initial: self.initial.clone(), input, at: ctx.time_for_scene() }).is_ok()
    }

    /// Logs an input, which takes effect once it is durable. Returns false if the disk is full.
    fn submit(&mut self, input: Input<P>, ctx: &mut Ctx<'_, Self>) -> bool {
        if !self.write(input.clone(), ctx) {
            ctx.note(|| Text::new("process-disk-full"));
            return false;
        }
        self.unsynced.add(self.next_ticket, input);
        ctx.sync(self.next_ticket);
        self.next_ticket += 1;
        true
    }

    fn apply(&mut self, input: Input<P>, ctx: &mut Ctx<'_, Self>) {
        if let Input::Data(peer, segment) = &input {
            ctx.send(*peer, Packet::Ack(segment.sequence));
        }
        let (sent_before, events_before) = (self.state.outbox.sent.len(), self.events().len());
        self.state.apply(input, ctx.time_for_scene());
        for (_, event) in (events_before..).map_while(|index| self.events().get(index)) {
            ctx.note(|| P::describe(*event));
        }
        for sent in (sent_before..).map_while(|index| self.state.outbox.sent.get(index)) {
            ctx.send(sent.peer, Packet::Data(sent.segment));
        }
    }

    fn retransmit(&mut self, ctx: &mut Ctx<'_, Self>) {
        for ((peer, link), interval) in (0..).zip(&self.state.outbox.links).zip(&mut self.intervals) {
            let overdue =
                link.unacked.iter().take_while(|(sequence, _)| **sequence < interval.first_sequence);
            for (&sequence, &message) in
                overdue.take(if interval.has_heard_peer { RETRANSMIT_BATCH } else { 1 })
            {
                ctx.send(
                    NodeId(peer),
                    Packet::Data(Segment { sequence, message, sent_at: ctx.time_for_scene() }),
                );
            }
            *interval = Interval { first_sequence: link.sent_count, has_heard_peer: false };
        }
        ctx.set_timer(RETRANSMIT_INTERVAL, Timer::Retransmit);
    }

    fn start_round(&self, round: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(length) = self.round_length else { return };
        for (delay, command) in self.process().workload(round, ctx.draw(WORKLOAD, round)) {
            ctx.set_timer(delay, Timer::Command(command));
        }
        ctx.set_timer(length, Timer::Round(round + 1));
    }
}

impl<P: Process> Node for Host<P> {
    type Message = Packet<P::Message>;
    type Timer = Timer<P::Command>;
    type Disk = Log<P>;
    type Watch = P::Watch;

    fn start(&mut self, log: &Log<P>, ctx: &mut Ctx<'_, Self>) {
        // Starting over would reuse sequence numbers.
        if !self.recall(log) && ctx.incarnation() > 0 {
            ctx.notable(|| Text::new("process-state-lost"));
            return ctx.halt();
        }
        self.intervals = vec![Interval::default(); self.state.outbox.links.len()];
        self.submit(Input::Start, ctx);
        self.retransmit(ctx);
        if self.round_length.is_some() {
            ctx.set_timer(FIRST_ROUND, Timer::Round(0));
        }
    }

    fn recall(&mut self, log: &Log<P>) -> bool {
        let Some(state) = &log.0 else { return false };
        self.state = state.clone();
        true
    }

    /// Keeps the history of a node that loses its disk on the board. No incarnation runs on this state, because `start`
    /// either replaces it or halts.
    fn keep_display_state(&mut self, crashed: Self) {
        self.state = crashed.state;
    }

    fn receive(&mut self, from: NodeId, packet: Self::Message, ctx: &mut Ctx<'_, Self>) {
        let Some(interval) = self.intervals.get_mut(from.index()) else { return };
        interval.has_heard_peer = true;
        match packet {
            Packet::Data(segment) => {
                self.submit(Input::Data(from, segment), ctx);
            }
            // Forgetting an acknowledgment only causes a retransmission, so it need not be durable.
            Packet::Ack(sequence) => {
                self.write(Input::Ack(from, sequence), ctx);
                self.apply(Input::Ack(from, sequence), ctx);
            }
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        // A sync also covers all earlier inputs, so apply them in order until this ticket's is gone.
        while self.unsynced.get(ticket).is_some()
            && let Some((_, input)) = self.unsynced.pop_first()
        {
            self.apply(input, ctx);
        }
    }

    fn timer(&mut self, timer: Self::Timer, ctx: &mut Ctx<'_, Self>) {
        match timer {
            Timer::Retransmit => self.retransmit(ctx),
            Timer::Round(round) => self.start_round(round, ctx),
            Timer::Command(command) => {
                self.submit(Input::Command(command), ctx);
            }
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        match self.process().command(action) {
            Ok(command) => self.is_up() && self.submit(Input::Command(command), ctx),
            Err(reason) => {
                ctx.notable(|| reason);
                false
            }
        }
    }

    fn digest(&self) -> u64 {
        let state = if self.is_up() { &self.state } else { &*self.initial };
        digest::hashed(&(&state.process, &state.outbox.links, &self.intervals, self.next_ticket))
    }

    fn heap_bytes(&self) -> usize {
        // The log holds a second copy of the state.
        2 * (self.state.heap_bytes() + self.unsynced.len() * size_of::<Input<P>>())
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        P::observe(self, detail)
    }

    fn overview(hosts: &[Self], _: &[bool]) -> ClusterView {
        P::overview(hosts)
    }

    fn scene(hosts: &[Self], context: &SceneContext<'_>) -> Scene {
        P::scene(hosts, context)
    }
}
