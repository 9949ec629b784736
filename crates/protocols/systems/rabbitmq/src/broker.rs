//! A broker, which hosts queue replicas and serves the publishers and consumers that are connected to it.
//!
//! The entries that arrive during a sync are written together and share the next one (group commit), as in Ra's
//! write-ahead log (`complete_batch` in `ra_log_wal.erl`).

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw::Purpose;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Set;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::alarm::{Alarms, Capacity};
use super::back_pressure::Gate;
use super::command::{CommandKind, Settlement};
use super::credit::Credit;
use super::detector::{self, Detector};
use super::fifo::{Effect, Fifo};
use super::fifo_client::{FifoClient, Origin};
use super::message::{BrokerMessage, Rabbit};
use super::params::PlantedBug;
use super::partition::PartitionState;
use super::{DEAD, Disk, MAIN, Member, Plan, QUEUES, Timer, Write, envelope, remedy, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::raft::{self, Command, Payload, Raft, RaftCtx, Replica};

#[derive(Clone, Debug)]
pub struct Queue {
    /// The replicated log.
    pub(crate) replica: Replica,
    /// The queue state that results from applying the log.
    pub fifo: Fifo,
    /// The number of log entries applied to `fifo`.
    pub(crate) applied: u64,
    /// The number of entries that were on disk when this process started. Replaying them must not repeat
    /// their side effects.
    pub(super) entries_at_start: u64,
    /// Whether the replica holds back its writes until the sync in progress completes.
    is_batching: bool,
}

impl Queue {
    /// Collects the writes that arrive during a sync, so that they share the next one.
    fn batch_while_syncing(&mut self) {
        if self.replica.is_syncing() && !self.is_batching {
            self.is_batching = true;
            self.replica.begin_batch();
        }
    }

    /// Handles a completed sync, and writes the batch that has formed in the meantime.
    fn synced(&mut self, ticket: u64, ctx: &mut RaftCtx<'_>) {
        self.replica.synced(ticket, ctx);
        if !self.replica.is_syncing() && self.is_batching {
            self.is_batching = false;
            self.replica.finish_batch(ctx);
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Applied {
    pub queue: u32,
    pub index: u64,
    /// The digest of all effects up to this entry.
    pub digest: u64,
}

#[derive(Clone, Debug)]
pub struct Broker {
    pub(super) plan: Arc<Plan>,
    /// The broker's index.
    pub(crate) me: u32,
    pub(super) incarnation: u32,
    /// Its replicas of the main queue and the dead-letter queue.
    pub queues: Vec<Queue>,
    /// Its pending commands for each queue.
    pub(super) fifo_clients: Vec<FifoClient>,
    /// The failure detector for the other brokers.
    pub(crate) peers: Detector,
    /// When the failure detector is next polled (ns of elapsed time).
    pub(crate) next_poll: DisplayOnly<Nanos>,
    /// The consumer sessions that are open on this broker.
    pub(crate) sessions: Set<u64>,
    /// The ids of the dead letters that this broker is forwarding to the dead-letter queue.
    pub(super) dead_letters_in_flight: Set<u64>,
    /// Its memory and disk capacity.
    pub(super) capacity: Capacity,
    /// The active alarms and blocked connections.
    pub(crate) gate: Gate,
    /// The publishers' credit for a classic queue.
    pub(crate) credit: Credit,
    /// Its view of partitions in the cluster.
    pub(crate) partition_state: PartitionState,
    /// The number of events that it has handled.
    pub(crate) events: u64,
    /// The entries applied in the latest event.
    pub(crate) applied_in_event: Vec<Applied>,
    /// The effects of those entries, each with its queue.
    pub(crate) effects: Vec<(u32, Effect)>,
}

/// Runs Raft code in a context that is scoped to one queue. Notes from the dead-letter queue are labeled as
/// such.
pub(super) fn in_queue_scope<R>(
    queue: u32,
    ctx: &mut Ctx<'_, Member>,
    run: impl FnOnce(&mut RaftCtx<'_>) -> R,
) -> R {
    ctx.scoped(
        u64::from(queue),
        &move |message: Raft| envelope(Rabbit::Raft(queue, message)),
        &move |timer| Timer::Raft(queue, timer),
        &move |write| Write::Log(queue, write),
        |ctx| if queue == DEAD { ctx.labeled("rabbitmq-dead-letter-queue", run) } else { run(ctx) },
    )
}

/// How often a broker checks alarms, timeouts and partitions.
const CHECK_INTERVAL: Nanos = SECOND;
const POLL_PHASE: Purpose = Purpose::named("rabbitmq.poll");

/// The election timeouts after the leader's heartbeats stop, and after the connection to it breaks (`long`
/// and `short` in `election_timeout_action`, with a broadcast time of 100 ms). The first is longer than the
/// poll interval, so that the next poll can cancel a false alarm.
const LONG_ELECTION_TIMEOUT: Distribution =
    Distribution::Uniform { min: detector::POLL_INTERVAL, max: detector::POLL_INTERVAL + SECOND };
const SHORT_ELECTION_TIMEOUT: Distribution =
    Distribution::Uniform { min: 100 * MILLISECOND, max: 600 * MILLISECOND };

impl Broker {
    pub(super) fn new(plan: Arc<Plan>, id: u32, capacity: Capacity) -> Self {
        let rules = Arc::new(super::params::raft_config());
        let new_queue = |queue: u32| {
            let replica = Replica::new(NodeId(id), Arc::clone(&rules), plan.members(queue));
            let waiting = if queue == MAIN { plan.config.waiting } else { 0 };
            Queue {
                replica: replica.with_detector().in_group(queue, raft::Roster::default()),
                fifo: Fifo::new(&plan.config, waiting, plan.keys),
                applied: 0,
                entries_at_start: 0,
                is_batching: false,
            }
        };
        Self {
            me: id,
            incarnation: 0,
            queues: (0..QUEUES).map(new_queue).collect(),
            fifo_clients: (0..QUEUES).map(|_| FifoClient::default()).collect(),
            peers: Detector::default(),
            next_poll: DisplayOnly::new(0),
            sessions: Set::new(),
            dead_letters_in_flight: Set::new(),
            capacity,
            gate: Gate::default(),
            credit: Credit::default(),
            partition_state: PartitionState::default(),
            events: 0,
            applied_in_event: Vec::new(),
            effects: Vec::new(),
            plan,
        }
    }

    /// Whether this broker leads a quorum queue, or hosts a classic one.
    pub(crate) fn leads(&self, queue: u32) -> bool {
        if self.is_quorum_queue(queue) {
            self.queues[queue as usize].replica.role == raft::Role::Leader
        } else {
            self.plan.has_replica(self.me, queue)
        }
    }

    pub(super) fn is_quorum_queue(&self, queue: u32) -> bool {
        queue != MAIN || !self.is_classic()
    }

    fn begin_event(&mut self) {
        self.events += 1;
        self.applied_in_event.clear();
        self.effects.clear();
        self.queues.iter_mut().for_each(|local_queue| local_queue.replica.begin_event());
    }

    /// Finishes an event: applies committed entries, resends commands to new leaders, forwards dead letters
    /// and reads from unblocked connections.
    fn finish_event(&mut self, ctx: &mut Ctx<'_, Member>) {
        loop {
            for queue in 0..QUEUES {
                self.apply(queue, ctx);
            }
            self.update_leaders(ctx);
            self.forward_dead_letters(ctx);
            self.read_unblocked(ctx);
            // A classic queue commits immediately, so these steps may have produced more entries to apply.
            let main = &self.queues[MAIN as usize];
            if !self.is_classic() || main.applied == main.replica.commit {
                break;
            }
        }
        self.queues.iter_mut().for_each(Queue::batch_while_syncing);
    }

    fn handle_message(&mut self, from: NodeId, message: BrokerMessage, ctx: &mut Ctx<'_, Member>) {
        match message {
            BrokerMessage::NodeHeartbeat(incarnation, clients) => {
                self.handle_heartbeat(from, incarnation, clients, ctx);
                if self.peers.record_heartbeat(from, ctx.elapsed()) {
                    if let Some(alarms) = self.gate.alarms.get(&self.me) {
                        ctx.send(from, envelope(Rabbit::Broker(BrokerMessage::ResourceAlarm(*alarms))));
                    }
                    for queue in 0..QUEUES {
                        in_queue_scope(queue, ctx, |ctx| {
                            self.queues[queue as usize].replica.send_heartbeat(from, ctx)
                        });
                    }
                    self.check_consumers(ctx);
                }
            }
            BrokerMessage::ResourceAlarm(alarms) => self.set_alarms(from.0, alarms),
            BrokerMessage::QueueCommand(queue, command) => self.propose(queue, command, ctx),
            BrokerMessage::QueueCommandsApplied(queue, incarnation, last_applied) => {
                self.handle_applied(queue, incarnation, last_applied, ctx)
            }
            BrokerMessage::Credit(publisher) => self.grant_credit(publisher),
            BrokerMessage::Consume(session, _) if self.is_classic() && self.reachable_home().is_none() => {
                ctx.send(from, envelope(Rabbit::Broker(BrokerMessage::Close(session))));
            }
            BrokerMessage::Consume(session, prefetch) => {
                self.sessions.add(session);
                self.send_command(MAIN, CommandKind::Checkout { session, prefetch }, Origin::Internal, ctx);
            }
            BrokerMessage::Settle(session, message_id, verdict) if self.sessions.contains(&session) => {
                self.handle_settlement(session, message_id, verdict, ctx);
            }
            BrokerMessage::Close(newest_session) => {
                // Canceled sessions share the connection.
                let is_closed = |session: &u64| node_of(*session) == from && *session <= newest_session;
                for session in self.sessions.keys().copied().filter(is_closed).collect::<Vec<_>>() {
                    self.close_session(session, ctx);
                }
            }
            BrokerMessage::Deliver(session, _) | BrokerMessage::Cancel(session)
                if self.sessions.contains(&session) =>
            {
                ctx.send(node_of(session), envelope(Rabbit::Broker(message)));
            }
            // Consumers' replies go to an exchange that has no queue.
            BrokerMessage::Publish(_)
            | BrokerMessage::Settle(..)
            | BrokerMessage::Deliver(..)
            | BrokerMessage::Cancel(_) => {}
        }
    }

    fn handle_settlement(
        &mut self,
        session: u64,
        message_id: u64,
        verdict: Settlement,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let consumer = self.queues[MAIN as usize].fifo.consumers.get(&session);
        if self.is_quorum_queue(MAIN)
            && consumer.is_none_or(|consumer| consumer.canceled && !consumer.held.contains_key(&message_id))
        {
            let text = || Text::new("rabbitmq-late-ack").with("consumer", node_of(session));
            return ctx.note(|| text().with("place", message_id));
        }
        let settle = CommandKind::Settle { session, message_id, verdict };
        if self.plan.config.broken == PlantedBug::AckAppliedLocally && !self.leads(MAIN) {
            self.queues[MAIN as usize].fifo.apply(&settle.encode(Default::default()));
            self.run_effects(MAIN, true, ctx);
        } else {
            self.send_command(MAIN, settle, Origin::Internal, ctx);
        }
    }

    pub(super) fn close_session(&mut self, session: u64, ctx: &mut Ctx<'_, Member>) {
        if self.sessions.remove(&session).is_some() {
            self.send_command(MAIN, CommandKind::Down(session), Origin::Internal, ctx);
        }
    }

    fn publish(&mut self, request: Request, ctx: &mut Ctx<'_, Member>) {
        let operation = request.operation;
        if self.partition_state.paused {
            request.reply(Answer::Refused(Cause::Unavailable), ctx);
        } else if self.is_classic() && self.partition_state.lost.contains(&self.plan.declaring_broker(MAIN)) {
            // A `basic.nack` leaves the connection open.
            request.reply(Answer::Refused(Cause::Error), ctx);
        } else if operation.function == Function::Publish {
            if self.is_classic() {
                self.spend_credit(request.client, operation.value, ctx);
            }
            let enqueue = CommandKind::Enqueue { key: operation.key, value: operation.value };
            self.send_command(MAIN, enqueue, Origin::Publisher(request), ctx);
        } else {
            request.reply(Answer::Refused(Cause::Error), ctx);
        }
    }

    /// Schedules an election in each queue that this peer led, because its process is gone.
    pub(super) fn suspect_dead_leader(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        for (queue, local_queue) in
            (0..).zip(&mut self.queues).filter(|(_, local_queue)| local_queue.replica.leader == Some(peer))
        {
            in_queue_scope(queue, ctx, |ctx| local_queue.replica.suspect(&SHORT_ELECTION_TIMEOUT, ctx));
        }
    }

    fn schedule_poll(&mut self, delay: Nanos, ctx: &mut Ctx<'_, Member>) {
        *self.next_poll = ctx.elapsed() + delay;
        ctx.set_timer(delay, Timer::PollFailureDetector);
    }

    /// Polls the failure detector, and tells each replica if its leader has fallen silent or is back.
    fn poll_detector(&mut self, ctx: &mut Ctx<'_, Member>) {
        for (peer, alive) in self.peers.poll(ctx.elapsed()) {
            for queue in 0..QUEUES {
                let replica = &mut self.queues[queue as usize].replica;
                if replica.leader != Some(peer) {
                    continue;
                }
                if alive {
                    in_queue_scope(queue, ctx, |ctx| replica.trust(ctx));
                } else {
                    in_queue_scope(queue, ctx, |ctx| replica.suspect(&LONG_ELECTION_TIMEOUT, ctx));
                }
            }
        }
    }

    fn run_periodic_checks(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.check_consumers(ctx);
        self.check_alarms(ctx);
        self.handle_partitions(ctx);
        self.resend_stalled(ctx);
    }

    pub(super) fn dispatch(&mut self, from: NodeId, message: Envelope<Rabbit>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.publish(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(Rabbit::Raft(queue, message)) => {
                let replica = &mut self.queues[queue as usize].replica;
                in_queue_scope(queue, ctx, |ctx| replica.receive(from, message, ctx));
            }
            Envelope::Server(Rabbit::Broker(message)) => self.handle_message(from, message, ctx),
        }
    }
}

/// The node that owns a consumer session, which is in the upper 32 bits of the session's id.
pub(crate) fn node_of(session: u64) -> NodeId {
    NodeId((session >> 32) as u32)
}

impl Role<Member> for Broker {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.begin_event();
        self.incarnation = ctx.incarnation();
        for queue in 0..QUEUES {
            if self.plan.has_replica(self.me, queue) {
                self.start_queue(queue, disk.log(queue), ctx);
            }
        }
        if self.incarnation > 0 {
            self.send_command(MAIN, CommandKind::BrokerRestarted, Origin::Internal, ctx);
            if ctx.disk_is_full() {
                self.check_alarms(ctx);
            }
        }
        ctx.set_timer(0, Timer::Heartbeat);
        ctx.set_timer(CHECK_INTERVAL, Timer::Housekeeping);
        // Brokers do not boot at the same instant, so their polls are out of phase.
        self.schedule_poll(ctx.draw(POLL_PHASE, u64::from(self.incarnation)) % detector::POLL_INTERVAL, ctx);
        self.finish_event(ctx);
    }

    fn keep_display_state(&mut self, crashed: &Self) {
        for (queue, crashed) in self.queues.iter_mut().zip(&crashed.queues) {
            queue.replica.keep_display_state(&crashed.replica);
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        for (queue, local_queue) in (0..).zip(&mut self.queues) {
            local_queue.replica.recall(disk.log(queue));
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Rabbit>, ctx: &mut Ctx<'_, Member>) {
        self.begin_event();
        if from.0 < self.plan.brokers {
            self.dispatch(from, message, ctx);
        } else {
            self.set_client_connected(from, true);
            self.receive_from_client(from, message, ctx);
        }
        self.finish_event(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.begin_event();
        match timer {
            Timer::Raft(queue, timer) => {
                let replica = &mut self.queues[queue as usize].replica;
                in_queue_scope(queue, ctx, |ctx| replica.timer(timer, ctx));
            }
            Timer::Heartbeat => {
                for peer in (0..self.plan.brokers).filter(|peer| *peer != self.me) {
                    ctx.send(NodeId(peer), envelope(Rabbit::Broker(self.heartbeat())));
                }
                ctx.set_timer(detector::HEARTBEAT_INTERVAL, Timer::Heartbeat);
            }
            Timer::Housekeeping => {
                self.run_periodic_checks(ctx);
                ctx.set_timer(CHECK_INTERVAL, Timer::Housekeeping);
            }
            Timer::PollFailureDetector => {
                self.poll_detector(ctx);
                self.schedule_poll(detector::POLL_INTERVAL, ctx);
            }
            Timer::Subscribe | Timer::Processed => {}
        }
        self.finish_event(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.begin_event();
        for (queue, local_queue) in (0..).zip(&mut self.queues) {
            in_queue_scope(queue, ctx, |ctx| local_queue.synced(ticket, ctx));
        }
        self.finish_event(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.begin_event();
        if peer.0 < self.plan.brokers {
            self.peers.record_disconnect(peer);
            self.set_alarms(peer.0, Alarms::default());
            self.handle_peer_loss(peer, ctx);
            self.suspect_dead_leader(peer, ctx);
            self.check_consumers(ctx);
        } else {
            self.set_client_connected(peer, false);
            self.forget_connection(peer);
            let open: Vec<u64> =
                self.sessions.keys().copied().filter(|session| node_of(*session) == peer).collect();
            for session in open {
                self.close_session(session, ctx);
                // The consumer may have reconnected in the meantime, and must then subscribe again.
                ctx.send(peer, envelope(Rabbit::Broker(BrokerMessage::Close(session))));
            }
        }
        self.finish_event(ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        self.begin_event();
        let was_handled = match action.id.as_str() {
            "transfer_leadership" => {
                let replica = &mut self.queues[MAIN as usize].replica;
                in_queue_scope(MAIN, ctx, |ctx| replica.transfer_leadership(ctx))
            }
            remedy::RESTART if self.is_classic() => {
                self.rejoin(ctx);
                true
            }
            remedy::RESTART => {
                ctx.exit(0);
                true
            }
            remedy::ADD_CAPACITY => self.add_capacity(ctx),
            _ => false,
        };
        self.finish_event(ctx);
        was_handled
    }

    fn demand(&self, _: NodeId, _: &Envelope<Rabbit>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let queue_fields = |local_queue: &Queue| {
            [local_queue.replica.digest(), local_queue.fifo.effects_digest, local_queue.applied]
        };
        let pending = self.fifo_clients.iter().map(FifoClient::digest);
        Digest::new()
            .all(self.queues.iter().flat_map(queue_fields))
            .all(pending)
            .add(self.sessions.len() as u64)
            .end()
    }

    fn heap_bytes(&self) -> usize {
        // The log is in memory and on disk.
        let queue_size = |local_queue: &Queue| {
            size_of::<Queue>() + 2 * local_queue.replica.log.heap_bytes() + local_queue.fifo.heap_bytes()
        };
        let pending_size = self.fifo_clients.iter().map(FifoClient::heap_bytes).sum::<usize>();
        size_of::<Self>()
            + self.queues.iter().map(queue_size).sum::<usize>()
            + pending_size
            + self.peers.heap_bytes()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::broker(self, status, detail)
    }
}

impl Broker {
    fn start_queue(&mut self, queue: u32, disk: &raft::Disk, ctx: &mut Ctx<'_, Member>) {
        let is_quorum_queue = self.is_quorum_queue(queue);
        let is_declaring_broker = self.plan.declaring_broker(queue) == self.me && self.incarnation == 0;
        let local_queue = &mut self.queues[queue as usize];
        local_queue.entries_at_start = disk.log.last_index();
        if !is_quorum_queue {
            local_queue.replica.recall(disk);
            return self.recover_classic(ctx);
        }
        in_queue_scope(queue, ctx, |ctx| {
            local_queue.replica.start(disk, ctx);
            if is_declaring_broker {
                // The replica on the broker that declares a queue is its first leader.
                let term = local_queue.replica.term;
                local_queue.replica.receive(NodeId(self.me), Raft::TimeoutNow { term }, ctx);
            }
        });
    }

    /// Appends a broker's command to the log, with a timestamp from the leader's clock. Does nothing on other
    /// brokers.
    pub(super) fn propose(&mut self, queue: u32, mut command: Command, ctx: &mut Ctx<'_, Member>) {
        if !self.leads(queue) || self.queues[queue as usize].replica.transfer_target().is_some() {
            return;
        }
        command.operation.expected = ctx.clock();
        if self.is_quorum_queue(queue) {
            let replica = &mut self.queues[queue as usize].replica;
            in_queue_scope(queue, ctx, |ctx| replica.propose(Payload::Command(command), ctx));
        } else if self.append_to_journal(command, ctx).is_err() {
            return;
        }
        let (command_kind, sender) = CommandKind::decode(&command);
        if let CommandKind::Enqueue { value: payload, .. } = command_kind
            && queue == MAIN
            && self.is_classic()
        {
            self.count_accepted(sender.broker, payload, ctx);
        }
        if self.plan.config.broken == PlantedBug::EarlyConfirm && sender.broker == self.me {
            self.confirm_early(queue, sender.number, ctx);
        }
    }
}
