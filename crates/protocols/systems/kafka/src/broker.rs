//! A broker: its replicas, its view of the cluster metadata, and its heartbeats to the active controller.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Detail, NodeView};

use super::coordinator::{LOOK, Transaction};
use super::disk::Disk;
use super::fetches::{Parked, Whose};
use super::follower::Fetcher;
use super::group::Group;
use super::leader::{Delayed, Lead};
use super::log::Log;
use super::message::Kafka;
use super::metadata::{Entry, Image};
use super::quorum::{RETRY, SILENCE};
use super::scene::ReplicaHistory;
use super::storage::CHECKPOINT;
use super::verify::Held;
use super::{Member, Plan, Timer, first_request_number, say, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// How soon a fenced broker sends the next heartbeat (`BrokerLifecycleManager`).
const SOON: Nanos = 10 * MILLISECOND;

/// A partition's replica on a broker.
#[derive(Clone, Debug, Default)]
pub struct Replica {
    /// The replica's log, in memory.
    pub log: Log,
    /// The partition's leader, as far as this broker knows.
    pub leader: Option<u32>,
    /// The leader epoch.
    pub epoch: u32,
    /// The leader state, if this broker leads the partition.
    pub lead: Option<Box<Lead>>,
    /// The end of the fetch backoff (ns of elapsed time).
    pub(super) rests: Nanos,
    pub(super) history: DisplayOnly<ReplicaHistory>,
}

/// A broker.
#[derive(Clone, Debug)]
pub struct Broker {
    pub(super) plan: Arc<Plan>,
    pub(super) me: u32,
    /// The broker's copy of the committed cluster metadata.
    pub image: Image,
    /// Fetched metadata records that are not yet known to be committed.
    pub(super) tail: VecDeque<Entry>,
    /// The epoch of the last metadata record before `tail`.
    pub(super) last: u32,
    /// The latest controller epoch that the broker knows.
    pub(super) quorum: u32,
    pub(super) controller: NodeId,
    pub(super) heard: Nanos,
    /// The broker epoch, or `None` until the broker has registered.
    pub registration: Option<u64>,
    /// Whether the broker has caught up with the metadata log since it started, and so acts on it.
    pub works: bool,
    /// Whether the broker is fenced, according to the last heartbeat response. A restarted broker starts
    /// fenced.
    pub fenced: bool,
    beats: u64,
    /// The broker's replicas, by partition.
    pub replicas: Map<u32, Replica>,
    /// Partitions that changed in the latest event.
    pub touched: Vec<u32>,
    pub(super) fetchers: Map<u32, Fetcher>,
    pub(super) parked: Vec<Parked>,
    pub(super) delayed: Map<u64, Delayed>,
    /// The last id given to an outgoing request or to a waiting incoming one.
    pub(super) numbers: u64,
    /// The id of the `AlterPartition` request in flight.
    pub(super) altering: Option<u64>,
    /// When that request was sent (ns of elapsed time).
    pub(super) altering_since: Nanos,
    /// The consumer group, if this broker is its coordinator.
    pub group: Group,
    /// A committed offset that moved backward in the latest event: partition, old offset, new offset.
    pub back: Option<(u32, u64, u64)>,
    /// The group's committed offsets by partition, if this broker is its coordinator.
    pub offsets: Map<u32, u64>,
    /// Offsets that take effect when their transaction commits, by producer id and with the producer epoch.
    pub(super) pending: Map<u64, (u32, Vec<(u32, u64)>)>,
    /// The state of each producer's transaction, if this broker is the transaction coordinator.
    pub transactions: Map<u64, Transaction>,
    /// The producer epoch that the transaction coordinator has verified, by partition and producer id.
    pub(super) granted: Map<(u32, u64), u32>,
    /// Transactional writes that are waiting for that verification.
    pub(super) held: Map<u64, Held>,
    /// The number of produce and fetch requests received from clients.
    pub served: u64,
    /// Whether the broker restarted with an empty disk.
    blank: bool,
    /// Whether the broker has finished log recovery and may register.
    pub(super) recovered: bool,
    /// A write has failed, so the process ends after the current event.
    pub(super) exiting: bool,
    /// Partitions whose new state waits for the leader epoch checkpoint.
    pub(super) unapplied: Vec<u32>,
    /// The timer that expires the sessions of group members is running.
    pub(super) watches_sessions: bool,
    /// The timer that sends transaction markers again is running.
    pub(super) retries_markers: bool,
    /// The number of records truncated because they diverged from the leader's log.
    pub truncated: u64,
}

impl Broker {
    pub(super) fn new(plan: Arc<Plan>, me: u32) -> Self {
        Self {
            me,
            image: Image::clone(&plan.image),
            tail: VecDeque::new(),
            last: 0,
            quorum: 0,
            controller: plan.controllers[0],
            heard: 0,
            registration: None,
            works: false,
            fenced: false,
            beats: 0,
            replicas: Map::new(),
            touched: Vec::new(),
            fetchers: Map::new(),
            parked: Vec::new(),
            delayed: Map::new(),
            numbers: 0,
            altering: None,
            altering_since: 0,
            group: Group::default(),
            back: None,
            offsets: Map::new(),
            pending: Map::new(),
            transactions: Map::new(),
            granted: Map::new(),
            held: Map::new(),
            served: 0,
            blank: false,
            recovered: false,
            exiting: false,
            unapplied: Vec::new(),
            watches_sessions: false,
            retries_markers: false,
            truncated: 0,
            plan,
        }
    }

    /// Allocates a request id.
    pub(super) fn number(&mut self) -> u64 {
        self.numbers += 1;
        self.numbers
    }

    /// Whether this broker leads the partition.
    #[must_use]
    pub fn leads(&self, partition: u32) -> bool {
        self.replicas.get(&partition).is_some_and(|replica| replica.lead.is_some())
    }

    fn register(&self, ctx: &mut Ctx<'_, Member>) {
        if self.recovered {
            ctx.send(self.controller, say(Kafka::Register(ctx.incarnation(), self.blank)));
        }
    }

    /// Sends a heartbeat, or a registration if the broker has none yet.
    pub(super) fn beat(&mut self, ctx: &mut Ctx<'_, Member>) {
        match self.registration {
            Some(epoch) => ctx.send(self.controller, say(Kafka::Beat(epoch, self.image.next))),
            None => self.register(ctx),
        }
        self.beat_in(self.plan.config.heartbeat(), ctx);
    }

    fn beat_in(&mut self, span: Nanos, ctx: &mut Ctx<'_, Member>) {
        self.beats += 1;
        ctx.set_timer(span, Timer::Beat(self.beats));
    }

    /// Handles a `Produce` or `TxnOffsetCommit` request. A transaction's first write to a partition waits
    /// until the coordinator has added the partition.
    pub(super) fn serve(&mut self, from: NodeId, request: Kafka, ctx: &mut Ctx<'_, Member>) {
        match &request {
            Kafka::Produce(number, piles) => {
                let first = piles.first().and_then(|pile| Some((pile.partition, pile.batches.first()?)));
                let own = first.filter(|(_, batch)| batch.transactional());
                let own = own.map(|(partition, batch)| (batch.producer, batch.life, partition));
                if own.is_none_or(|own| self.knows(from, &request, own, ctx)) {
                    self.produce(from, *number, piles, ctx);
                }
            }
            Kafka::TxnOffsetCommit { number, generation, producer, epoch, offsets } => {
                let own = (*producer, *epoch);
                if self.knows(from, &request, (own.0, own.1, self.plan.offsets()), ctx) {
                    self.hold_offsets((from, *number), *generation, own, offsets, ctx);
                }
            }
            _ => {}
        }
    }
}

impl Role<Member> for Broker {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        self.numbers = first_request_number(ctx);
        if ctx.incarnation() == 0 {
            // A run starts with a cluster that is already set up.
            (self.registration, self.works) = (Some(0), true);
            (0..self.image.partitions.len() as u32).for_each(|partition| self.take_part(partition, ctx));
        } else {
            (self.fenced, self.blank) = (true, !disk.formatted);
        }
        self.open_logs(disk, ctx);
        self.beat(ctx);
        self.observe_log(ctx);
        ctx.set_timer(SILENCE, Timer::Observe);
        ctx.set_timer(self.plan.config.lag / 2, Timer::Isr);
        ctx.set_timer(CHECKPOINT, Timer::Checkpoint);
        ctx.set_timer(self.plan.config.write_back, Timer::WriteBack);
        if self.plan.has_transactions() {
            ctx.set_timer(LOOK, Timer::Transactions);
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        for (partition, log) in disk.logs.iter() {
            let saved = disk.highs.iter().find(|(known, _)| known == partition);
            let mut log = log.clone();
            log.high = saved.map_or(0, |(_, high)| *high).min(log.end());
            let history = DisplayOnly(ReplicaHistory { flushed: log.end(), truncated: 0 });
            self.replicas.insert(*partition, Replica { log, history, ..Replica::default() });
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        self.touched.clear();
        self.back = None;
        let Envelope::Server(message) = message else { return };
        match message {
            request @ (Kafka::Produce(..) | Kafka::TxnOffsetCommit { .. }) => self.serve(from, request, ctx),
            Kafka::Fetch(number, epoch, places) => self.fetch(from, number, epoch, places, ctx),
            Kafka::Fetched(number, pieces) => self.fetched(from, number, &pieces, ctx),
            Kafka::Consume(number, places) => self.consume(from, number, places, Whose::Consumer, ctx),
            Kafka::ConsumeCommitted(number, places) => {
                self.consume(from, number, places, Whose::Committed, ctx);
            }
            Kafka::Metadata => {
                let leader = |partition: &Arc<super::Partition>| (partition.leader, partition.leader_epoch);
                ctx.send(from, say(Kafka::Leaders(self.image.partitions.iter().map(leader).collect())));
            }
            Kafka::ListOffsets(partitions) => self.list(from, &partitions, ctx),
            Kafka::OffsetFetch(number) => self.offset_fetch(from, number, ctx),
            Kafka::StableOffsetFetch(number, partitions) => {
                self.stable_offsets(from, number, &partitions, ctx)
            }
            Kafka::InitProducerId(number, producer) => self.begin_producer(from, number, producer, ctx),
            Kafka::AddPartitionsToTxn(number, producer, epoch, partition) => {
                self.add_partition((from, number), producer, epoch, partition, ctx);
            }
            Kafka::Added(number, code) => self.verified(number, code, ctx),
            Kafka::EndTxn(number, producer, epoch, commit) => {
                self.end_transaction((from, number), producer, epoch, commit, ctx);
            }
            Kafka::WriteTxnMarkers(producer, epoch, commit, partitions) => {
                self.write_markers(from, (producer, epoch, commit), &partitions, ctx);
            }
            Kafka::Marked(producer, epoch, codes) => self.marked(producer, epoch, &codes, ctx),
            Kafka::OffsetCommit(number, offsets) => self.offset_commit(from, number, &offsets, ctx),
            Kafka::Told(epoch, tale) => self.told(from, epoch, tale, ctx),
            Kafka::Registered(life, epoch) if life == ctx.incarnation() && self.registration.is_none() => {
                self.registration = Some(epoch);
                self.learn(self.image.next, ctx);
                self.beat(ctx);
            }
            // The heartbeat timer repeats the registration.
            Kafka::DuplicateRegistration | Kafka::Registered(..) => {}
            Kafka::Beaten(fenced) => {
                self.fenced = fenced;
                if fenced {
                    self.beat_in(SOON, ctx);
                }
            }
            Kafka::Altered(number, answers) => self.altered(number, &answers, ctx),
            Kafka::MemberCommit(number, generation, offsets) => match self.may_commit(from, generation) {
                Ok(()) => self.offset_commit(from, number, &offsets, ctx),
                Err(code) => ctx.send(from, say(Kafka::CommitDone(number, code))),
            },
            message => self.attend(from, message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.touched.clear();
        self.back = None;
        match timer {
            Timer::Beat(beat) if beat == self.beats => self.beat(ctx),
            Timer::Observe => {
                if ctx.elapsed() - self.heard >= SILENCE {
                    self.turn(None, ctx);
                    self.observe_log(ctx);
                }
                self.expire_fetches(ctx);
                self.expire_alter(ctx);
                ctx.set_timer(SILENCE / 2, Timer::Observe);
            }
            Timer::Ask => self.observe_log(ctx),
            Timer::Alter => self.alter(ctx),
            Timer::Isr => self.shrink(ctx),
            Timer::Park(number) => self.unpark(number, ctx),
            Timer::Fetch(leader) => self.fetch_from(leader, ctx),
            Timer::Checkpoint => self.checkpoint(ctx),
            Timer::WriteBack => self.write_back(ctx),
            Timer::Group(steps) => self.late(steps, ctx),
            Timer::Members => self.look_for_members(ctx),
            Timer::Verify(id) => self.verify(id, ctx),
            Timer::Markers => {
                self.retries_markers = false;
                self.send_markers(ctx);
            }
            Timer::Transactions => self.look_for_transactions(ctx),
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.touched.clear();
        self.back = None;
        self.after_sync(ticket, ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.touched.clear();
        // Waiting requests stay, because they may have come over a new connection from the peer's next process.
        if peer == self.controller {
            self.turn(None, ctx);
            ctx.set_timer(RETRY, Timer::Ask);
            ctx.set_timer(RETRY, Timer::Alter);
        }
        self.fetch_broke(peer.0, ctx);
        self.unverified(peer, ctx);
        self.retry_markers(ctx);
    }

    fn demand(&self, _: NodeId, _: &Envelope<Kafka>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let of = |(partition, replica): (&u32, &Replica)| {
            let led = replica.lead.as_ref().map_or(0, |lead| lead.isr.len() as u64);
            let log = &replica.log;
            [u64::from(*partition), u64::from(replica.epoch) << 8 | led, log.end(), log.high]
        };
        let counts = [self.image.next, self.numbers, self.beats, self.registration.unwrap_or(u64::MAX)];
        let offsets = self.offsets.iter().map(|(_, offset)| *offset);
        let waiting = self.parked.len() as u64 + self.delayed.len() as u64;
        let digest = Digest::new().all(self.replicas.iter().flat_map(of)).all(counts).all(offsets);
        let members =
            self.group.members.iter().map(|(node, member)| u64::from(node.0) << 1 | u64::from(member.waits));
        let digest = match self.group.generation {
            0 => digest,
            generation => digest.add(u64::from(generation) << 8 | self.group.stage as u64).all(members),
        };
        let transactions = self.transactions.values();
        let digest = digest.all(transactions.map(|it| u64::from(it.epoch) << 8 | it.partitions.len() as u64));
        digest
            .add(waiting + self.held.len() as u64)
            .add(u64::from(self.works) << 1 | u64::from(self.fenced))
            .end()
    }

    fn heap(&self) -> usize {
        // Each log is stored twice: in memory and on disk.
        let replicas: usize = self.replicas.values().map(|replica| 256 + 2 * replica.log.heap()).sum();
        replicas + 8 * self.image.partitions.len() + 96 * self.parked.len() + 128 * self.delayed.len() + 1_024
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::broker(self, look, detail)
    }
}
