//! What a partition's leader does: it appends, knows from the followers' fetches what they have, and says who is in sync
//! (`Partition`, `ReplicaManager`).

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::broker::{Broker, Replica};
use super::coordinator::Change;
use super::fetches::parts;
use super::log::{Batch, Fits};
use super::message::{Code, Kafka, Pile, Place, Standing};
use super::metadata::{Image, Partition};
use super::{Acks, Member, Mistake, say};

/// A follower, as its leader knows it.
#[derive(Clone, Debug)]
pub struct Remote {
    /// The broker.
    pub node: u32,
    /// It has all before this offset.
    pub end: u64,
    /// When it last had everything (ns of elapsed time).
    caught: Option<Nanos>,
    /// When it last asked, and where the log ended then.
    fetched: (Nanos, u64),
    /// Its broker epoch.
    epoch: u64,
}

/// What it takes to lead.
#[derive(Clone, Debug)]
pub struct Lead {
    /// Where its epoch begins.
    start: u64,
    /// The ISR, as the controllers have it.
    pub isr: Vec<u32>,
    /// The one that it has asked for.
    pub wish: Option<Vec<u32>>,
    /// The partition's epoch, and whether there is a newer one of which it has not heard yet.
    pub(super) epoch: u32,
    pub(super) stale: bool,
    /// The partition epoch in its latest AlterPartition request.
    pub(super) asked_in: Option<u32>,
    /// The followers.
    pub remotes: Vec<Remote>,
    /// Requests that wait until what comes before an offset is committed.
    waiting: VecDeque<(u64, u64)>,
}

/// What happens once all that a request wrote is committed.
#[derive(Clone, Debug)]
pub enum Then {
    /// A producer is told.
    Produced,
    /// A group's offsets count.
    Offsets(Arc<[(u32, u64)]>),
    /// They will, if their transaction is committed.
    Pending,
    /// A producer's transaction has changed.
    Changes(u64, Change),
    /// A producer's transaction has ended here: its epoch, and whether it was committed.
    Marks(u64, u32, bool),
    /// A group member receives this assignment.
    Assigns(Kafka),
}

/// A request that waits until its records are committed.
#[derive(Clone, Debug)]
pub struct Delayed {
    to: NodeId,
    number: u64,
    /// For so many partitions.
    left: usize,
    codes: Vec<(u32, Code)>,
    then: Then,
}

impl Remote {
    pub(super) fn caught_up(&self, end: u64, now: Nanos, lag: Nanos) -> bool {
        self.end == end || self.caught.is_some_and(|at| now - at <= lag)
    }
}

impl Lead {
    /// Whether a follower counts for the high watermark: it is in sync, or about to be.
    fn counts(&self, node: u32) -> bool {
        self.isr.contains(&node) || self.wish.as_ref().is_some_and(|wish| wish.contains(&node))
    }
}

impl Replica {
    /// Raises the high watermark as far as it goes; whether it did.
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
    /// The controllers have it lead, or have another ISR for what it leads.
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
                } else if partition == self.plan.transactions() && self.plan.config.results() {
                    self.load_transactions(ctx);
                }
            }
        }
        self.risen(partition, ctx);
    }

    /// It leads no more: whoever waits for it is told.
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

    /// Raises the high watermark, and answers those who waited for that.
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

    /// A request need not wait for this partition any more.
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

    /// A producer's records.
    pub(super) fn produce(&mut self, from: NodeId, number: u64, piles: &[Pile], ctx: &mut Ctx<'_, Member>) {
        self.served += 1;
        let (mut codes, mut waits) = (Vec::new(), Vec::new());
        // Consumers always wait for all.
        let results = piles.iter().any(|pile| self.plan.source(pile.partition).is_some());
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

    /// Answers once records are committed.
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

    /// Puts records behind all others; gives the offset before which all must be committed. Who waits for `all` of the ISR is
    /// refused where that is too small.
    pub(super) fn append(&mut self, pile: &Pile, all: bool, ctx: &mut Ctx<'_, Member>) -> Result<u64, Code> {
        let config = &self.plan.config;
        let replica = self.replicas.get_mut(&pile.partition).ok_or(Code::NotLeader)?;
        let lead = replica.lead.as_ref().ok_or(Code::NotLeader)?;
        if all && lead.isr.len() < self.plan.minimum_of(pile.partition) {
            return Err(Code::TooFew);
        }
        let checks = config.idempotent() || pile.partition >= config.partitions;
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
            // Clients treat KAFKA_STORAGE_ERROR like a lost leadership: they refresh their metadata and retry.
            return Err(Code::NotLeader);
        }
        self.touched.push(pile.partition);
        self.risen(pile.partition, ctx);
        self.wake(pile.partition, ctx);
        Ok(end)
    }

    /// A follower has all before this place.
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
