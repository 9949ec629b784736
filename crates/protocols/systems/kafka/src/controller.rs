//! A `KRaft` controller. The active controller tracks broker sessions and elects each partition's leader
//! (`QuorumController`, `ReplicationControlManager`).

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, TimerId};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::disk::{Disk, Write};
use super::message::{Kafka, Tale, Verdict, Wish};
use super::metadata::{Entry, Image, Partition, Record};
use super::quorum::{SILENCE, Votes};
use super::raft_thread::{Event, RaftThread};
use super::storage::exit_on_full_disk;
use super::{Member, Plan, Timer, say, view};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// A controller's Raft state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// Follows the active controller, or waits for one to be elected.
    Follower,
    /// Requests pre-votes.
    Prospective,
    /// Requests votes.
    Candidate,
    /// Leads the quorum and makes all metadata changes.
    Active,
}

/// An action that waits until earlier writes are durable.
#[derive(Clone, Copy, Debug)]
pub enum Effect {
    /// Request votes for this epoch.
    Stand(u32),
    /// Answer a vote request: candidate, epoch, and whether the vote is granted.
    Vote(NodeId, u32, bool),
    /// Record that the active controller of this epoch has this many records on its own disk.
    Own(u32, u64),
    /// Fetch more records from the active controller of this epoch.
    Next(u32),
}

/// A metadata fetch that is waiting for new records.
#[derive(Clone, Debug)]
pub(super) struct Parked {
    pub(super) from: NodeId,
    pub(super) offset: u64,
    pub(super) known: u64,
    pub(super) until: Nanos,
}

/// A controller.
#[derive(Clone, Debug)]
pub struct Controller {
    pub(super) plan: Arc<Plan>,
    pub(super) me: NodeId,
    /// The Raft state.
    pub state: State,
    /// The current Raft epoch.
    pub epoch: u32,
    pub(super) voted: Option<NodeId>,
    /// The active controller, if known.
    pub leader: Option<NodeId>,
    pub(super) votes: Votes,
    /// The metadata log.
    pub log: Vec<Entry>,
    /// The high watermark: the number of committed records.
    pub high: u64,
    /// The number of records on this controller's disk. Tracked only while it is active.
    pub(super) durable: u64,
    /// Each other voter's log end offset and the time of its last fetch (ns of elapsed time).
    pub(super) heard: Map<NodeId, (u64, Nanos)>,
    pub(super) parked: Vec<Parked>,
    pub(super) timer: Option<TimerId>,
    pub(super) disk: Durable<Effect, Write>,
    pub(super) thread: RaftThread,
    pub(super) draws: u64,
    /// The committed metadata.
    pub image: Image,
    /// The metadata including uncommitted records. Maintained only by the active controller.
    pub(super) latest: Image,
    /// When each broker last sent a heartbeat (ns of elapsed time).
    pub(super) contact: Vec<Nanos>,
    /// Pending responses, each with the high watermark that it waits for.
    pub(super) answers: VecDeque<(u64, NodeId, Kafka)>,
}

impl Controller {
    pub(super) fn new(plan: Arc<Plan>, me: NodeId) -> Self {
        Self {
            me,
            state: State::Follower,
            epoch: 0,
            voted: None,
            leader: None,
            votes: Votes::new(),
            log: Vec::new(),
            high: 0,
            durable: 0,
            heard: Map::new(),
            parked: Vec::new(),
            timer: None,
            disk: Durable::default(),
            thread: RaftThread::default(),
            draws: 0,
            image: Image::clone(&plan.image),
            latest: Image::default(),
            contact: Vec::new(),
            answers: VecDeque::new(),
            plan,
        }
    }

    /// Applies newly committed records and sends the responses that waited for them.
    pub(super) fn commit(&mut self, ctx: &mut Ctx<'_, Member>) {
        while self.image.next < self.high {
            let Some(entry) = self.log.get(self.image.next as usize) else { return };
            self.image.apply(&entry.record);
        }
        while self.answers.front().is_some_and(|(needs, ..)| *needs <= self.high) {
            if let Some((_, to, answer)) = self.answers.pop_front() {
                ctx.send(to, say(answer));
            }
        }
    }

    /// Sends a response once every record appended so far is committed.
    fn answer(&mut self, to: NodeId, answer: Kafka, ctx: &mut Ctx<'_, Member>) {
        self.answers.push_back((self.log.len() as u64, to, answer));
        self.commit(ctx);
    }

    fn works(&self, broker: u32) -> bool {
        !self.latest.brokers[broker as usize].fenced
    }

    /// Builds the change records for the partitions to which `target` gives a new ISR.
    fn changes(
        &self,
        crashed: Option<u32>,
        may: impl Fn(u32) -> bool,
        target: impl Fn(&Partition) -> Option<Vec<u32>>,
    ) -> Vec<Record> {
        let change = |(number, old): (u32, &Arc<Partition>)| {
            // The last known leader is elected as soon as it is unfenced, even with an empty disk
            // (`PartitionChangeBuilder.canElectLastKnownLeader`).
            let new = self.plan.rules_of(number).change(old, target(old)?, crashed, &may, |_| true)?;
            Some(Record::Partition(number, Arc::new(new)))
        };
        (0..).zip(&self.latest.partitions).filter_map(change).collect()
    }

    /// A broker has restarted. It is refused while its old session lasts (`ClusterControlManager.registerBroker`). Afterwards it
    /// is in no ISR or ELR, because an unclean shutdown may have cost it records.
    fn register(&mut self, from: NodeId, life: u32, blank: bool, ctx: &mut Ctx<'_, Member>) {
        let (broker, known) = (from.0, self.latest.brokers[from.index()]);
        if life < known.life {
            return;
        }
        if life > known.life && !known.fenced {
            ctx.note(|| Text::new("kafka-duplicate").with("node", from));
            return ctx.send(from, say(Kafka::DuplicateRegistration));
        }
        if life > known.life {
            let elr = self.plan.config.elr;
            let without = |old: &Partition| {
                let has = old.isr.contains(&broker) || elr && old.elr.contains(&broker);
                has.then(|| old.isr.iter().copied().filter(|member| *member != broker).collect())
            };
            let may = |other: u32| other != broker && self.works(other);
            let mut records = self.changes(Some(broker).filter(|_| elr), may, without);
            records.push(Record::Register(broker, life, blank));
            self.append(records, ctx);
            self.contact[from.index()] = ctx.elapsed();
        }
        let epoch = self.latest.brokers[from.index()].epoch;
        self.answer(from, Kafka::Registered(life, epoch), ctx);
    }

    fn beat(&mut self, from: NodeId, epoch: u64, known: u64, ctx: &mut Ctx<'_, Member>) {
        let broker = self.latest.brokers[from.index()];
        if broker.epoch != epoch {
            return;
        }
        self.contact[from.index()] = ctx.elapsed();
        if broker.fenced && known > epoch {
            ctx.notable(|| Text::new("kafka-unfences").with("node", from));
            let may = |other: u32| other == from.0 || self.works(other);
            let leaderless = |old: &Partition| old.leader.is_none().then(|| old.isr.clone());
            let mut records = vec![Record::Unfence(from.0)];
            records.extend(self.changes(None, may, leaderless));
            for record in &records {
                if let Record::Partition(partition, new) = record
                    && broker.blank
                    && new.leader == Some(from.0)
                {
                    let name = || self.plan.name(*partition);
                    ctx.notable(|| {
                        Text::new("kafka-elects-blank").with("node", from).with("partition", name())
                    });
                }
            }
            self.append(records, ctx);
        }
        let fenced = !self.works(from.0);
        self.answer(from, Kafka::Beaten(fenced), ctx);
    }

    /// Fences the brokers whose sessions have expired.
    fn sessions(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, session) = (ctx.elapsed(), self.plan.config.session);
        for broker in 0..self.contact.len() as u32 {
            if self.contact[broker as usize] + session >= now || !self.works(broker) {
                continue;
            }
            ctx.notable(|| Text::new("kafka-fences").with("node", NodeId(broker)));
            let may = |other: u32| other != broker && self.works(other);
            let without = |old: &Partition| {
                let rest = || old.isr.iter().copied().filter(|member| *member != broker).collect();
                old.isr.contains(&broker).then(rest)
            };
            let mut records = self.changes(None, may, without);
            records.push(Record::Fence(broker));
            self.append(records, ctx);
        }
        let live = (0..self.contact.len()).filter(|broker| self.works(*broker as u32));
        let next = live.map(|broker| self.contact[broker] + session).min().unwrap_or(now + session);
        ctx.set_timer(next.saturating_sub(now) + 1, Timer::Session(self.epoch));
    }

    /// Handles a leader's `AlterPartition` request to change ISRs.
    fn alter(&mut self, from: NodeId, number: u64, epoch: u64, wishes: &[Wish], ctx: &mut Ctx<'_, Member>) {
        let known = self.latest.brokers[from.index()].epoch == epoch;
        let mut answers = Vec::new();
        for wish in wishes {
            let old = Arc::clone(&self.latest.partitions[wish.partition as usize]);
            let newest = old.leader_epoch == wish.leader_epoch && old.epoch == wish.epoch;
            let fits = known && newest && old.leader == Some(from.0);
            if !fits || !wish.isr.iter().all(|member| self.works(*member)) {
                answers.push((wish.partition, if fits { Verdict::Ineligible } else { Verdict::Stale }));
                continue;
            }
            let may = |other: u32| self.works(other);
            let new = self.plan.rules_of(wish.partition).change(&old, wish.isr.clone(), None, may, |_| false);
            let new = new.map_or(old, Arc::new);
            answers.push((wish.partition, Verdict::Granted(Arc::clone(&new))));
            self.append(vec![Record::Partition(wish.partition, new)], ctx);
        }
        self.answer(from, Kafka::Altered(number, answers.into()), ctx);
    }

    pub(super) fn handle_message(&mut self, from: NodeId, message: Kafka, ctx: &mut Ctx<'_, Member>) {
        match message {
            Kafka::Vote { pre, epoch, last } => self.asked(from, (pre, epoch), last, ctx),
            Kafka::Voted { pre, epoch, granted } => self.voted(from, (pre, epoch), granted, ctx),
            Kafka::BeginQuorumEpoch(epoch) => self.follow(from, epoch, ctx),
            Kafka::FetchMetadata(epoch, offset, last, known) => {
                self.serve(from, epoch, (offset, last, known), ctx);
            }
            Kafka::Told(epoch, tale) => self.told(from, epoch, tale, ctx),
            _ if self.state != State::Active => {
                ctx.send(from, say(Kafka::Told(self.epoch, Tale::Ask(self.leader))));
            }
            Kafka::Register(life, blank) => self.register(from, life, blank, ctx),
            Kafka::Beat(epoch, known) => self.beat(from, epoch, known, ctx),
            Kafka::AlterPartition(number, epoch, wishes) => self.alter(from, number, epoch, &wishes, ctx),
            _ => {}
        }
    }

    pub(super) fn handle_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Election => {
                self.timer = None;
                self.stand(ctx);
            }
            Timer::Lead(epoch) => self.check(epoch, ctx),
            Timer::Session(epoch) if epoch == self.epoch && self.state == State::Active => self.sessions(ctx),
            Timer::Park(_) => self.wake(ctx),
            Timer::Ask => self.fetch(ctx),
            _ => {}
        }
    }
}

impl Role<Member> for Controller {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        if ctx.disk_is_full() {
            exit_on_full_disk(ctx);
        } else if ctx.incarnation() == 0 && self.plan.controllers.first() == Some(&self.me) {
            self.campaign(ctx);
        } else {
            self.expect(SILENCE, ctx);
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        (self.epoch, self.voted) = disk.vote;
        self.log.clone_from(&disk.entries);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        if let Envelope::Server(message) = message {
            self.submit(Event::Message(from, message), ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.submit(Event::Timer(timer), ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.after_sync(ticket, ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if self.leader == Some(peer) {
            ctx.set_timer(super::quorum::RETRY, Timer::Ask);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Kafka>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let counts = [self.log.len() as u64, self.high, self.durable, self.draws, self.state as u64];
        let heard = self.heard.iter().flat_map(|(node, (end, at))| [u64::from(node.0), *end, *at]);
        let voted = self.voted.map_or(0, |node| u64::from(node.0) + 1);
        Digest::new().all(counts).all(heard).add(u64::from(self.epoch)).add(voted).end()
    }

    fn heap(&self) -> usize {
        let images = 24 * (self.image.partitions.len() + self.image.brokers.len()) * 2;
        32 * self.log.len() + images + 64 * (self.parked.len() + self.thread.backlog.len()) + 1_024
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::controller(self, look, detail)
    }
}
