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
use netsplit_sim::small::Set;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::credit::Credit;
use super::detector::{self, Detector};
use super::fifo::{Effect, Fifo};
use super::gate::Gate;
use super::home::Union;
use super::line::{Line, Origin};
use super::message::{Rabbit, Talk};
use super::order::{Order, Verdict};
use super::params::Mistake;
use super::room::{Full, Room};
use super::{DEAD, Disk, MAIN, Member, Plan, QUEUES, Timer, Write, remedy, say, view};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::raft::{self, Command, Payload, Raft, RaftCtx, Replica};

/// A broker's replica of a queue.
#[derive(Clone, Debug)]
pub struct Queue {
    /// The replicated log.
    pub replica: Replica,
    /// The queue state that results from applying the log.
    pub fifo: Fifo,
    /// The number of log entries applied to `fifo`.
    pub applied: u64,
    /// The number of entries that were on disk when this process started. Replaying them must not repeat
    /// their side effects.
    pub(super) replayed: u64,
    /// Whether the replica holds back its writes until the sync in progress completes.
    is_batching: bool,
}

impl Queue {
    /// Collects the writes that arrive during a sync, so that they share the next one.
    fn batch_while_syncing(&mut self) {
        if self.replica.is_syncing() && !std::mem::replace(&mut self.is_batching, true) {
            self.replica.begin_batch();
        }
    }

    /// Handles a completed sync, and writes the batch that has formed in the meantime.
    fn synced(&mut self, ticket: u64, ctx: &mut RaftCtx<'_>) {
        self.replica.synced(ticket, ctx);
        if !self.replica.is_syncing() && std::mem::take(&mut self.is_batching) {
            self.replica.finish_batch(ctx);
        }
    }
}

/// An applied log entry: queue, index, and the digest of all effects up to that entry.
pub type Applied = (u32, u64, u64);

/// A broker.
#[derive(Clone, Debug)]
pub struct Broker {
    pub(super) plan: Arc<Plan>,
    /// The broker's index.
    pub me: u32,
    pub(super) life: u32,
    /// Its replicas of the main queue and the dead-letter queue.
    pub queues: Vec<Queue>,
    /// Its pending commands for each queue.
    pub(super) lines: Vec<Line>,
    /// The failure detector for the other brokers.
    pub peers: Detector,
    /// The consumer sessions that are open on this broker.
    pub sessions: Set<u64>,
    /// The ids of the dead letters that this broker is forwarding to the dead-letter queue.
    pub(super) burying: Set<u64>,
    /// Its memory and disk capacity.
    pub(super) room: Room,
    /// The active alarms and blocked connections.
    pub gate: Gate,
    /// The publishers' credit for a classic queue.
    pub credit: Credit,
    /// Its view of partitions in the cluster.
    pub union: Union,
    /// The number of events that it has handled.
    pub events: u64,
    /// The entries applied in the latest event.
    pub fresh: Vec<Applied>,
    /// The effects of those entries, each with its queue.
    pub effects: Vec<(u32, Effect)>,
}

/// Runs Raft code in a context that is scoped to one queue. Notes from the dead-letter queue are labeled as
/// such.
pub(super) fn within<R>(queue: u32, ctx: &mut Ctx<'_, Member>, run: impl FnOnce(&mut RaftCtx<'_>) -> R) -> R {
    ctx.scoped(
        u64::from(queue),
        &move |message: Raft| say(Rabbit::Raft(queue, message)),
        &move |timer| Timer::Raft(queue, timer),
        &move |write| Write::Log(queue, write),
        |ctx| if queue == DEAD { ctx.labeled("rabbitmq-dead-letter-queue", run) } else { run(ctx) },
    )
}

/// How often a broker checks alarms, timeouts and partitions (ns).
const LOOK: Nanos = SECOND;
const POLL_PHASE: Purpose = Purpose::named("rabbitmq.poll");

/// The election timeouts after the leader's heartbeats stop, and after the connection to it breaks (`long`
/// and `short` in `election_timeout_action`, with a broadcast time of 100 ms). The first is longer than the
/// poll interval, so that the next poll can cancel a false alarm.
const SILENT: Distribution = Distribution::Uniform { min: detector::POLL, max: detector::POLL + SECOND };
const BROKEN: Distribution = Distribution::Uniform { min: 100 * MILLISECOND, max: 600 * MILLISECOND };

impl Broker {
    pub(super) fn new(plan: Arc<Plan>, me: u32, room: Room) -> Self {
        let rules = Arc::new(super::params::rules());
        let queue = |number: u32| {
            let replica = Replica::new(NodeId(me), Arc::clone(&rules), plan.members(number));
            let waiting = if number == MAIN { plan.config.waiting } else { 0 };
            Queue {
                replica: replica.with_detector().in_group(number, raft::Roster::default()),
                fifo: Fifo::new(&plan.config, waiting, plan.keys),
                applied: 0,
                replayed: 0,
                is_batching: false,
            }
        };
        Self {
            me,
            life: 0,
            queues: (0..QUEUES).map(queue).collect(),
            lines: (0..QUEUES).map(|_| Line::default()).collect(),
            peers: Detector::default(),
            sessions: Set::new(),
            burying: Set::new(),
            room,
            gate: Gate::default(),
            credit: Credit::default(),
            union: Union::default(),
            events: 0,
            fresh: Vec::new(),
            effects: Vec::new(),
            plan,
        }
    }

    /// Whether this broker leads a quorum queue, or hosts a classic one.
    #[must_use]
    pub fn leads(&self, queue: u32) -> bool {
        if self.is_raft(queue) {
            self.queues[queue as usize].replica.role == raft::Role::Leader
        } else {
            self.plan.has(self.me, queue)
        }
    }

    /// Whether a queue is a quorum queue.
    pub(super) fn is_raft(&self, queue: u32) -> bool {
        queue != MAIN || !self.is_classic()
    }

    fn begin(&mut self) {
        self.events += 1;
        self.fresh.clear();
        self.effects.clear();
        self.queues.iter_mut().for_each(|own| own.replica.begin_event());
    }

    /// Finishes an event: applies committed entries, resends commands to new leaders, forwards dead letters
    /// and reads from unblocked connections.
    fn settle(&mut self, ctx: &mut Ctx<'_, Member>) {
        loop {
            for queue in 0..QUEUES {
                self.apply(queue, ctx);
            }
            self.find_leaders(ctx);
            self.bury(ctx);
            self.read_on(ctx);
            // A classic queue commits immediately, so these steps may have produced more entries to apply.
            let main = &self.queues[MAIN as usize];
            if !self.is_classic() || main.applied == main.replica.commit {
                break;
            }
        }
        self.queues.iter_mut().for_each(Queue::batch_while_syncing);
    }

    fn talk(&mut self, from: NodeId, talk: Talk, ctx: &mut Ctx<'_, Member>) {
        match talk {
            Talk::Beat(start, clients) => {
                self.hear_of(from, start, clients, ctx);
                if self.peers.heard(from, ctx.elapsed()) {
                    if let Some(full) = self.gate.full.get(&self.me) {
                        ctx.send(from, say(Rabbit::Talk(Talk::Alarm(*full))));
                    }
                    for queue in 0..QUEUES {
                        within(queue, ctx, |ctx| {
                            self.queues[queue as usize].replica.send_heartbeat(from, ctx)
                        });
                    }
                    self.look_after(ctx);
                }
            }
            Talk::Alarm(full) => self.alarm(from.0, full),
            Talk::Order(queue, command) => self.propose(queue, command, ctx),
            Talk::Ordered(queue, life, done) => self.ordered(queue, life, done, ctx),
            Talk::Credit(publisher) => self.renew(publisher),
            Talk::Consume(session, _) if self.is_classic() && self.home().is_none() => {
                ctx.send(from, say(Rabbit::Talk(Talk::Close(session))));
            }
            Talk::Consume(session, prefetch) => {
                self.sessions.add(session);
                self.order(MAIN, Order::Checkout(session, prefetch), Origin::Nobody, ctx);
            }
            Talk::Settle(session, place, verdict) if self.sessions.contains(&session) => {
                self.settle_for(session, place, verdict, ctx);
            }
            Talk::Close(newest) => {
                // Canceled sessions share the connection.
                let is_closed = |session: &u64| node_of(*session) == from && *session <= newest;
                for session in self.sessions.keys().copied().filter(is_closed).collect::<Vec<_>>() {
                    self.close(session, ctx);
                }
            }
            Talk::Deliver(session, _) | Talk::Cancel(session) if self.sessions.contains(&session) => {
                ctx.send(node_of(session), say(Rabbit::Talk(talk)));
            }
            // Consumers' replies go to an exchange that has no queue.
            Talk::Publish(_) | Talk::Settle(..) | Talk::Deliver(..) | Talk::Cancel(_) => {}
        }
    }

    fn settle_for(&mut self, session: u64, place: u64, verdict: Verdict, ctx: &mut Ctx<'_, Member>) {
        let consumer = self.queues[MAIN as usize].fifo.consumers.get(&session);
        if self.is_raft(MAIN) && consumer.is_none_or(|it| it.canceled && !it.held.contains_key(&place)) {
            let text = || Text::new("rabbitmq-late-ack").with("consumer", node_of(session));
            return ctx.note(|| text().with("place", place));
        }
        let order = Order::Settle(session, place, verdict);
        if self.plan.config.broken == Mistake::OwnAck && !self.leads(MAIN) {
            self.queues[MAIN as usize].fifo.apply(&order.command(Default::default()));
            self.follow(MAIN, true, ctx);
        } else {
            self.order(MAIN, order, Origin::Nobody, ctx);
        }
    }

    pub(super) fn close(&mut self, session: u64, ctx: &mut Ctx<'_, Member>) {
        if self.sessions.remove(&session).is_some() {
            self.order(MAIN, Order::Down(session), Origin::Nobody, ctx);
        }
    }

    fn publish(&mut self, request: Request, ctx: &mut Ctx<'_, Member>) {
        let asked = request.operation;
        if self.union.paused {
            reply(&request, Answer::Refused(Cause::Unavailable), ctx);
        } else if self.is_classic() && self.union.lost.contains(&self.plan.first(MAIN)) {
            // A `basic.nack` leaves the connection open.
            reply(&request, Answer::Refused(Cause::Error), ctx);
        } else if asked.function == Function::Publish {
            if self.is_classic() {
                self.spend(request.client, asked.value, ctx);
            }
            let order = Order::Enqueue(asked.key, asked.value);
            self.order(MAIN, order, Origin::Client(request), ctx);
        } else {
            reply(&request, Answer::Refused(Cause::Error), ctx);
        }
    }

    /// Schedules an election in each queue that this peer led, because its process is gone.
    pub(super) fn suspect_dead_leader(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        for (queue, own) in (0..).zip(&mut self.queues).filter(|(_, own)| own.replica.leader == Some(peer)) {
            within(queue, ctx, |ctx| own.replica.suspect(&BROKEN, ctx));
        }
    }

    /// Polls the failure detector, and tells each replica if its leader has fallen silent or is back.
    fn poll(&mut self, ctx: &mut Ctx<'_, Member>) {
        for (peer, alive) in self.peers.look(ctx.elapsed()) {
            for queue in 0..QUEUES {
                let replica = &mut self.queues[queue as usize].replica;
                if replica.leader != Some(peer) {
                    continue;
                }
                if alive {
                    within(queue, ctx, |ctx| replica.trust(ctx));
                } else {
                    within(queue, ctx, |ctx| replica.suspect(&SILENT, ctx));
                }
            }
        }
    }

    fn look(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.look_after(ctx);
        self.look_at_room(ctx);
        self.look_at_cluster(ctx);
        self.order_again(ctx);
    }

    pub(super) fn read(&mut self, from: NodeId, message: Envelope<Rabbit>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.publish(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel(..)) => {}
            Envelope::Server(Rabbit::Raft(queue, message)) => {
                let replica = &mut self.queues[queue as usize].replica;
                within(queue, ctx, |ctx| replica.receive(from, message, ctx));
            }
            Envelope::Server(Rabbit::Talk(talk)) => self.talk(from, talk, ctx),
        }
    }
}

/// The node that owns a consumer session.
#[must_use]
pub fn node_of(session: u64) -> NodeId {
    NodeId((session >> 32) as u32)
}

pub(super) fn reply(request: &Request, answer: Answer, ctx: &mut Ctx<'_, Member>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

impl Role<Member> for Broker {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.begin();
        self.life = ctx.incarnation();
        for queue in 0..QUEUES {
            if self.plan.has(self.me, queue) {
                self.start_queue(queue, disk.log(queue), ctx);
            }
        }
        if self.life > 0 {
            self.order(MAIN, Order::Reborn, Origin::Nobody, ctx);
            if ctx.disk_is_full() {
                self.look_at_room(ctx);
            }
        }
        ctx.set_timer(0, Timer::Beat);
        ctx.set_timer(LOOK, Timer::Look);
        // Brokers do not boot at the same instant, so their polls are out of phase.
        ctx.set_timer(ctx.draw(POLL_PHASE, u64::from(self.life)) % detector::POLL, Timer::Poll);
        self.settle(ctx);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        for (queue, own) in (0..).zip(&mut self.queues) {
            own.replica.recall(disk.log(queue));
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Rabbit>, ctx: &mut Ctx<'_, Member>) {
        self.begin();
        if from.0 < self.plan.brokers {
            self.read(from, message, ctx);
        } else {
            self.count(from, true);
            self.hear(from, message, ctx);
        }
        self.settle(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.begin();
        match timer {
            Timer::Raft(queue, timer) => {
                let replica = &mut self.queues[queue as usize].replica;
                within(queue, ctx, |ctx| replica.timer(timer, ctx));
            }
            Timer::Beat => {
                for peer in (0..self.plan.brokers).filter(|peer| *peer != self.me) {
                    ctx.send(NodeId(peer), say(Rabbit::Talk(self.beat())));
                }
                ctx.set_timer(detector::BEAT, Timer::Beat);
            }
            Timer::Look => {
                self.look(ctx);
                ctx.set_timer(LOOK, Timer::Look);
            }
            Timer::Poll => {
                self.poll(ctx);
                ctx.set_timer(detector::POLL, Timer::Poll);
            }
            Timer::Subscribe | Timer::Processed => {}
        }
        self.settle(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.begin();
        for (queue, own) in (0..).zip(&mut self.queues) {
            within(queue, ctx, |ctx| own.synced(ticket, ctx));
        }
        self.settle(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.begin();
        if peer.0 < self.plan.brokers {
            self.peers.lost(peer);
            self.alarm(peer.0, Full::default());
            self.lose(peer, ctx);
            self.suspect_dead_leader(peer, ctx);
            self.look_after(ctx);
        } else {
            self.count(peer, false);
            self.hung_up(peer);
            let open: Vec<u64> =
                self.sessions.keys().copied().filter(|session| node_of(*session) == peer).collect();
            for session in open {
                self.close(session, ctx);
                // The consumer may have reconnected in the meantime, and must then subscribe again.
                ctx.send(peer, say(Rabbit::Talk(Talk::Close(session))));
            }
        }
        self.settle(ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        self.begin();
        let done = match action.id.as_str() {
            "transfer_leadership" => {
                let replica = &mut self.queues[MAIN as usize].replica;
                within(MAIN, ctx, |ctx| replica.transfer_leadership(ctx))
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
        self.settle(ctx);
        done
    }

    fn demand(&self, _: NodeId, _: &Envelope<Rabbit>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let queue = |own: &Queue| [own.replica.digest(), own.fifo.print, own.applied];
        let pending = self.lines.iter().map(Line::digest);
        Digest::new()
            .all(self.queues.iter().flat_map(queue))
            .all(pending)
            .add(self.sessions.len() as u64)
            .end()
    }

    fn heap(&self) -> usize {
        // The log is in memory and on disk.
        let queue = |own: &Queue| size_of::<Queue>() + 2 * own.replica.log.heap() + own.fifo.heap();
        let lines = self.lines.iter().map(Line::heap).sum::<usize>();
        size_of::<Self>() + self.queues.iter().map(queue).sum::<usize>() + lines + self.peers.heap()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::broker(self, look, detail)
    }
}

impl Broker {
    fn start_queue(&mut self, queue: u32, disk: &raft::Disk, ctx: &mut Ctx<'_, Member>) {
        let (is_raft, declares) = (self.is_raft(queue), self.plan.first(queue) == self.me && self.life == 0);
        let own = &mut self.queues[queue as usize];
        own.replayed = disk.log.last_index();
        if !is_raft {
            own.replica.recall(disk);
            return self.recover_classic(ctx);
        }
        within(queue, ctx, |ctx| {
            own.replica.start(disk, ctx);
            if declares {
                // The replica on the broker that declares a queue is its first leader.
                let term = own.replica.term;
                own.replica.receive(NodeId(self.me), Raft::TimeoutNow { term }, ctx);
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
        if self.is_raft(queue) {
            let replica = &mut self.queues[queue as usize].replica;
            within(queue, ctx, |ctx| replica.propose(Payload::Command(command), ctx));
        } else if self.journal(command, ctx).is_err() {
            return;
        }
        let (order, writer) = Order::of(&command);
        if let Order::Enqueue(_, content) = order
            && queue == MAIN
            && self.is_classic()
        {
            self.take(writer.broker, content, ctx);
        }
        if self.plan.config.broken == Mistake::EarlyConfirm && writer.broker == self.me {
            self.confirm_early(queue, writer.number, ctx);
        }
    }
}
