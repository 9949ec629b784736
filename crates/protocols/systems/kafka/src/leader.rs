//! A partition's leader. It appends records, tracks its followers' progress from their fetches, and advances
//! the high watermark (`Partition`, `ReplicaManager`).

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::broker::{Broker, Replica};
use super::connector::CONNECTOR;
use super::coordinator::Change;
use super::fetches::parts;
use super::log::{Batch, Fits};
use super::message::{Code, Kafka, Pile, Place, Standing};
use super::metadata::{Image, Partition};
use super::{Acks, Member, Mistake, say};

/// The leader's view of one follower.
#[derive(Clone, Debug)]
pub struct Remote {
    /// The follower's broker index.
    pub node: u32,
    /// The follower's log end offset.
    pub end: u64,
    /// When the follower was last caught up (ns of elapsed time).
    caught: Option<Nanos>,
    /// The time of its last fetch, and the leader's log end offset at that time.
    fetched: (Nanos, u64),
    /// Its broker epoch.
    epoch: u64,
}

/// The state that only a partition's leader keeps.
#[derive(Clone, Debug)]
pub struct Lead {
    /// The offset at which this leader epoch starts.
    start: u64,
    /// The ISR as confirmed by the controller.
    pub isr: Vec<u32>,
    /// The proposed ISR, while a change is pending.
    pub wish: Option<Vec<u32>>,
    /// The partition epoch. `stale` is set if the controller has a newer one that has not arrived yet.
    pub(super) epoch: u32,
    pub(super) stale: bool,
    /// The partition epoch in the latest `AlterPartition` request.
    pub(super) asked_in: Option<u32>,
    /// The followers.
    pub remotes: Vec<Remote>,
    /// Delayed requests, ordered by the high watermark that they need: offset and request id.
    waiting: VecDeque<(u64, u64)>,
}

/// The action to take once a request's records are committed.
#[derive(Clone, Debug)]
pub enum Then {
    /// Acknowledge the produce request.
    Produced,
    /// Apply these committed offsets.
    Offsets(Arc<[(u32, u64)]>),
    /// Respond with the group's committed offsets.
    OffsetFetch,
    /// Acknowledge offsets that take effect when their transaction commits.
    Pending,
    /// Apply a change to this producer's transaction.
    Changes(u64, Change),
    /// Acknowledge transaction markers: producer id, epoch, and whether they commit.
    Marks(u64, u32, bool),
    /// Send this assignment to a group member.
    Assigns(Kafka),
}

/// A request that waits until its records are committed.
#[derive(Clone, Debug)]
pub struct Delayed {
    to: NodeId,
    number: u64,
    /// The number of partitions that the request is still waiting for.
    left: usize,
    codes: Vec<(u32, Code)>,
    then: Then,
}

impl Delayed {
    /// Whether the request commits offsets outside a transaction.
    pub(super) fn is_offset_commit(&self) -> bool {
        matches!(self.then, Then::Offsets(_))
    }
}

fn is_from_connector(pile: &Pile) -> bool {
    pile.batches.first().is_some_and(|batch| batch.producer & CONNECTOR != 0)
}

impl Remote {
    pub(super) fn caught_up(&self, end: u64, now: Nanos, lag: Nanos) -> bool {
        self.end == end || self.caught.is_some_and(|at| now - at <= lag)
    }
}

impl Lead {
    /// Whether a follower is in the current or the proposed ISR, so that the high watermark waits for it.
    fn counts(&self, node: u32) -> bool {
        self.isr.contains(&node) || self.wish.as_ref().is_some_and(|wish| wish.contains(&node))
    }
}

impl Replica {
    /// Advances the high watermark as far as possible, and returns whether it moved.
    fn raise(&mut self, partition: u32, plan: &super::Plan, image: &Image, now: Nanos) -> bool {
        let Some(lead) = &self.lead else { return false };
        if lead.isr.len() < plan.minimum_of(partition) {
            return false;
        }
        let end = self.log.end();
        let eligible = |remote: &Remote| {
            let known = image.brokers[remote.node as usize];
            !known.fenced && known.epoch == remote.epoch
        };
        let waits = |remote: &&Remote| {
            lead.counts(remote.node) || remote.caught_up(end, now, plan.config.lag) && eligible(remote)
        };
        let mut high = lead.remotes.iter().filter(waits).map(|remote| remote.end).fold(end, u64::min);
        if plan.config.broken == Mistake::Majority {
            let mut ends: Vec<u64> = lead.remotes.iter().map(|remote| remote.end).chain([end]).collect();
            netsplit_sim::small::sort(&mut ends);
            high = ends[(ends.len() - 1) / 2];
        }
        let higher = high > self.log.high;
        self.log.high = self.log.high.max(high);
        higher
    }
}

impl Broker {
    /// Becomes the partition's leader, or updates the ISR if the broker already leads in this epoch.
    pub(super) fn take_lead(&mut self, partition: u32, said: &Partition, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let Some(replica) = self.replicas.get_mut(&partition) else { return };
        let epoch = said.leader_epoch;
        match &mut replica.lead {
            Some(lead) if replica.epoch == epoch => {
                if said.epoch > lead.epoch {
                    (lead.epoch, lead.isr, lead.wish, lead.stale) =
                        (said.epoch, said.isr.clone(), None, false);
                }
            }
            _ => {
                let end = replica.log.end();
                let remote = |node: &u32| {
                    let caught = said.isr.contains(node).then_some(now);
                    Remote { node: *node, end: 0, caught, fetched: (0, end), epoch: u64::MAX }
                };
                let others = said.replicas.iter().filter(|node| **node != self.me);
                let lead = Lead {
                    start: end,
                    isr: said.isr.clone(),
                    wish: None,
                    epoch: said.epoch,
                    stale: false,
                    asked_in: None,
                    remotes: others.map(remote).collect(),
                    waiting: VecDeque::new(),
                };
                (replica.leader, replica.epoch, replica.lead) = (Some(self.me), epoch, Some(Box::new(lead)));
                replica.log.assign(epoch);
                if epoch > 0 {
                    ctx.notable(|| {
                        let text = Text::new("kafka-leads").with("partition", self.plan.name(partition));
                        text.with("epoch", epoch).with("end", end).with("isr", super::names(&said.isr))
                    });
                }
                if self.plan.config.broken == Mistake::Forgets {
                    replica.log.forget();
                }
                if partition == self.plan.offsets() {
                    self.load_offsets();
                    self.load_group(ctx);
                } else if partition == self.plan.transactions() {
                    self.load_transactions(ctx);
                }
            }
        }
        self.risen(partition, ctx);
    }

    /// Steps down as leader, and fails the requests that are waiting on the partition.
    pub(super) fn let_go(&mut self, partition: u32, led: Lead, ctx: &mut Ctx<'_, Member>) {
        for (_, id) in led.waiting {
            self.settle(id, partition, Code::NotLeader, ctx);
        }
        self.granted.retain(|(known, _), _| *known != partition);
        if partition == self.plan.offsets() {
            self.disband(ctx);
        } else if partition == self.plan.transactions() {
            self.transactions.clear();
        }
        self.wake(partition, ctx);
    }

    /// Advances the high watermark, and completes the requests that waited for it.
    pub(super) fn risen(&mut self, partition: u32, ctx: &mut Ctx<'_, Member>) {
        let (plan, image) = (&self.plan, &self.image);
        let Some(replica) = self.replicas.get_mut(&partition) else { return };
        if !replica.raise(partition, plan, image, ctx.elapsed()) {
            return;
        }
        self.touched.push(partition);
        loop {
            let Some(replica) = self.replicas.get_mut(&partition) else { return };
            let (high, Some(lead)) = (replica.log.high, &mut replica.lead) else { return };
            let Some((_, id)) = lead.waiting.front().copied().filter(|(offset, _)| *offset <= high) else {
                break;
            };
            lead.waiting.pop_front();
            let enough = lead.isr.len() >= self.plan.minimum_of(partition);
            self.settle(id, partition, if enough { Code::Done } else { Code::TooFewAfter }, ctx);
        }
        self.wake(partition, ctx);
    }

    /// Records one partition's outcome for a delayed request, and completes the request after the last one.
    fn settle(&mut self, id: u64, partition: u32, code: Code, ctx: &mut Ctx<'_, Member>) {
        let Some(delayed) = self.delayed.get_mut(&id) else { return };
        delayed.codes.push((partition, code));
        delayed.left -= 1;
        if delayed.left > 0 {
            return;
        }
        let Some(Delayed { to, number, codes, then, .. }) = self.delayed.remove(&id) else { return };
        match then {
            Then::Produced => ctx.send(to, say(Kafka::Produced(number, codes.into()))),
            Then::Offsets(offsets) => {
                if code == Code::Done {
                    self.count_offsets(&offsets);
                }
                ctx.send(to, say(Kafka::CommitDone(number, code)));
            }
            Then::OffsetFetch if code.is_done() => self.send_offsets(to, number, ctx),
            Then::OffsetFetch => ctx.send(to, say(Kafka::Committed(number, None))),
            Then::Pending => ctx.send(to, say(Kafka::CommitDone(number, code))),
            Then::Assigns(assignment) if code.is_done() => ctx.send(to, say(assignment)),
            Then::Assigns(_) => self.stand(to, Standing::Elsewhere, ctx),
            Then::Changes(producer, change) => self.changed((to, number), producer, change, code, ctx),
            Then::Marks(producer, epoch, commit) => {
                if codes.contains(&(self.plan.offsets(), Code::Done)) {
                    self.end_offsets(producer, epoch, commit);
                }
                ctx.send(to, say(Kafka::Marked(producer, epoch, codes.into())));
            }
        }
    }

    /// Handles a produce request.
    pub(super) fn produce(&mut self, from: NodeId, number: u64, piles: &[Pile], ctx: &mut Ctx<'_, Member>) {
        self.served += 1;
        let (mut codes, mut waits) = (Vec::new(), Vec::new());
        // Consumers and connectors always write their results with acks=all.
        let results =
            piles.iter().any(|pile| self.plan.source(pile.partition).is_some() || is_from_connector(pile));
        let acks = if results { Acks::All } else { self.plan.config.acks };
        for pile in piles {
            match self.append(pile, acks == Acks::All, ctx) {
                Ok(end) => waits.push((pile.partition, end)),
                Err(code) => codes.push((pile.partition, code)),
            }
        }
        match acks {
            Acks::None => {}
            Acks::Leader => {
                codes.extend(waits.into_iter().map(|(partition, _)| (partition, Code::Done)));
                ctx.send(from, say(Kafka::Produced(number, codes.into())));
            }
            Acks::All if waits.is_empty() => ctx.send(from, say(Kafka::Produced(number, codes.into()))),
            Acks::All => self.delay((from, number), codes, waits, Then::Produced, ctx),
        }
    }

    /// Delays a response until the records are committed.
    pub(super) fn delay(
        &mut self,
        (to, number): (NodeId, u64),
        codes: Vec<(u32, Code)>,
        waits: Vec<(u32, u64)>,
        then: Then,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let id = self.number();
        self.delayed.insert(id, Delayed { to, number, left: waits.len(), codes, then });
        for (partition, end) in waits {
            let replica = self.replicas.get_mut(&partition);
            let Some((high, lead)) = replica.and_then(|it| Some((it.log.high, it.lead.as_mut()?))) else {
                continue;
            };
            if high >= end {
                self.settle(id, partition, Code::Done, ctx);
            } else {
                let at = lead.waiting.partition_point(|(other, _)| *other <= end);
                lead.waiting.insert(at, (end, id));
            }
        }
    }

    /// Appends records to the log, and returns the high watermark at which they are committed. With `all`
    /// (acks=all), the write is refused if the ISR is below the minimum.
    pub(super) fn append(&mut self, pile: &Pile, all: bool, ctx: &mut Ctx<'_, Member>) -> Result<u64, Code> {
        let config = &self.plan.config;
        let replica = self.replicas.get_mut(&pile.partition).ok_or(Code::NotLeader)?;
        let lead = replica.lead.as_ref().ok_or(Code::NotLeader)?;
        if all && lead.isr.len() < self.plan.minimum_of(pile.partition) {
            return Err(Code::TooFew);
        }
        let checks = config.idempotent() || pile.partition >= config.partitions || is_from_connector(pile);
        let first = pile.batches.first().filter(|first| checks && first.producer > 0);
        match first.map(|first| replica.log.fits(first)) {
            Some(Fits::Gap) => return Err(Code::OutOfOrder),
            Some(Fits::Old) if config.broken != Mistake::Zombies => return Err(Code::Fenced),
            Some(Fits::Again(end)) => return Ok(end),
            Some(Fits::Next | Fits::Old) | None => {}
        }
        let mut end = replica.log.end();
        let place = |batch: &Batch| {
            let placed = Batch { base: end, epoch: replica.epoch, ..*batch };
            end = placed.end();
            placed
        };
        let batches: Arc<[Batch]> = pile.batches.iter().map(place).collect();
        if !self.append_to_log(pile.partition, &batches, ctx) {
            // Clients treat `KAFKA_STORAGE_ERROR` like a leader change: they refresh their metadata and
            // retry.
            return Err(Code::NotLeader);
        }
        self.touched.push(pile.partition);
        self.risen(pile.partition, ctx);
        self.wake(pile.partition, ctx);
        Ok(end)
    }

    /// Records a follower's fetch position, and proposes adding the follower to the ISR if it has caught up.
    pub(super) fn follows(&mut self, node: u32, epoch: u64, place: &Place, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let Some(replica) = self.replicas.get_mut(&place.partition) else { return };
        if replica.epoch != place.epoch || parts(replica, place).is_some() {
            return;
        }
        let (end, high) = (replica.log.end(), replica.log.high);
        let Some(lead) = &mut replica.lead else { return };
        let Some(remote) = lead.remotes.iter_mut().find(|remote| remote.node == node) else { return };
        if place.offset >= end {
            remote.caught = Some(now);
        } else if place.offset >= remote.fetched.1 {
            remote.caught = remote.caught.max(Some(remote.fetched.0));
        }
        (remote.end, remote.fetched, remote.epoch) = (place.offset, (now, end), epoch);
        let known = self.image.brokers[node as usize];
        let fits =
            place.offset >= high && place.offset >= lead.start && !known.fenced && known.epoch == epoch;
        if fits && lead.wish.is_none() && !lead.isr.contains(&node) {
            let mut isr = lead.isr.clone();
            isr.push(node);
            lead.wish = Some(isr);
            self.alter(ctx);
        }
        self.risen(place.partition, ctx);
    }
}
