//! The controllers' metadata log (`KRaft`, `KafkaRaftClient`). It is a pull-based variant of Raft: followers
//! fetch records, and a fetch offset acknowledges everything before it. Brokers fetch too, but do not vote.

use std::sync::Arc;

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::{self, Set};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::controller::{Controller, Effect, Parked, State};
use super::disk::Write;
use super::message::{Kafka, Tale};
use super::metadata::{Entry, Image, Record};
use super::raft_thread::Event;
use super::{Member, Timer, say};

const ELECTION: Purpose = Purpose::named("kafka.election");

/// controller.quorum.fetch.timeout.ms: a follower that gets no response for this long starts an election.
pub(super) const SILENCE: Nanos = 2 * SECOND;
/// controller.quorum.election.timeout.ms: an election times out after one to two times this long.
const ROUND: Nanos = SECOND;
/// The maximum time for which a fetch waits for new records.
pub(super) const WAIT: Nanos = 500 * MILLISECOND;
/// controller.quorum.retry.backoff.ms.
pub(super) const RETRY: Nanos = 20 * MILLISECOND;

impl Controller {
    fn others(&self) -> Vec<NodeId> {
        self.plan.controllers.iter().copied().filter(|other| *other != self.me).collect()
    }

    fn majority(&self) -> usize {
        self.plan.controllers.len() / 2 + 1
    }

    fn last(&self) -> (u32, u64) {
        (self.log.last().map_or(0, |entry| entry.epoch), self.log.len() as u64)
    }

    /// Cancels the election timer, even if it has fired while the thread was blocked.
    fn cancel_election(&mut self, ctx: &mut Ctx<'_, Member>) {
        if let Some(timer) = self.timer.take() {
            ctx.cancel(timer);
        }
        self.thread.backlog.retain(|event| !matches!(event, Event::Timer(Timer::Election)));
    }

    /// Restarts the election timer with this timeout.
    pub(super) fn expect(&mut self, span: Nanos, ctx: &mut Ctx<'_, Member>) {
        self.cancel_election(ctx);
        self.timer = Some(ctx.set_timer(span, Timer::Election));
    }

    fn round(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.draws += 1;
        let more = draw::below(ctx.draw(ELECTION, self.draws), ROUND as u32);
        self.expect(ROUND + u64::from(more), ctx);
    }

    /// Starts a pre-vote.
    pub(super) fn stand(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.leader = None;
        if self.plan.controllers.len() == 1 {
            return self.campaign(ctx);
        }
        ctx.notable(|| Text::new("kafka-stands").with("epoch", self.epoch + 1));
        self.state = State::Prospective;
        self.votes = [(self.me, ())].into_iter().collect();
        let (epoch, last) = (self.epoch, self.last());
        ctx.send_all(self.others(), &say(Kafka::Vote { pre: true, epoch, last }));
        self.round(ctx);
    }

    /// Starts a new epoch as a candidate, and votes for itself.
    pub(super) fn campaign(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.epoch += 1;
        (self.state, self.voted) = (State::Candidate, Some(self.me));
        self.votes = [(self.me, ())].into_iter().collect();
        self.write(Write::Vote(self.epoch, self.voted), ctx);
        self.later(Effect::Stand(self.epoch), ctx);
        self.round(ctx);
    }

    /// Becomes a follower in `epoch`, without a known leader.
    fn adopt(&mut self, epoch: u32, ctx: &mut Ctx<'_, Member>) {
        if self.state == State::Active {
            self.answers.clear();
            ctx.notable(|| Text::new("kafka-inactive").with("epoch", epoch));
        }
        if epoch > self.epoch {
            (self.epoch, self.voted) = (epoch, None);
            self.write(Write::Vote(epoch, None), ctx);
        }
        (self.state, self.leader) = (State::Follower, None);
        self.parked.clear();
        self.round(ctx);
    }

    pub(super) fn asked(
        &mut self,
        from: NodeId,
        (pre, epoch): (bool, u32),
        last: (u32, u64),
        ctx: &mut Ctx<'_, Member>,
    ) {
        let complete = last >= self.last();
        if pre {
            // A controller that still has a leader refuses pre-votes.
            let granted = complete && epoch >= self.epoch && self.leader.is_none();
            return ctx.send(from, say(Kafka::Voted { pre, epoch: self.epoch, granted }));
        }
        if epoch > self.epoch {
            self.adopt(epoch, ctx);
        }
        let free = self.leader.is_none() && self.voted.is_none_or(|other| other == from);
        let granted = complete && epoch == self.epoch && free;
        if granted {
            (self.voted, self.state) = (Some(from), State::Follower);
            self.write(Write::Vote(epoch, self.voted), ctx);
            self.round(ctx);
        }
        self.later(Effect::Vote(from, self.epoch, granted), ctx);
    }

    pub(super) fn voted(
        &mut self,
        from: NodeId,
        (pre, epoch): (bool, u32),
        granted: bool,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if epoch > self.epoch {
            return self.adopt(epoch, ctx);
        }
        let waits = if pre { State::Prospective } else { State::Candidate };
        if !granted || self.state != waits {
            return;
        }
        self.votes.add(from);
        match self.votes.len() >= self.majority() {
            true if pre => self.campaign(ctx),
            true => self.lead(ctx),
            false => {}
        }
    }

    /// Becomes the active controller.
    fn lead(&mut self, ctx: &mut Ctx<'_, Member>) {
        ctx.notable(|| Text::new("kafka-active").with("epoch", self.epoch));
        (self.state, self.leader) = (State::Active, Some(self.me));
        self.cancel_election(ctx);
        let now = ctx.elapsed();
        self.heard = self.others().into_iter().map(|other| (other, (0, now))).collect();
        self.durable = 0;
        self.latest = Image::clone(&self.plan.image);
        self.log.iter().for_each(|entry| self.latest.apply(&entry.record));
        self.contact = vec![now; self.latest.brokers.len()];
        self.append(vec![Record::LeaderChange], ctx);
        ctx.send_all(self.others(), &say(Kafka::BeginQuorumEpoch(self.epoch)));
        ctx.set_timer(SECOND, Timer::Lead(self.epoch));
        ctx.set_timer(self.plan.config.session, Timer::Session(self.epoch));
    }

    /// Steps down unless a majority has fetched recently, and resends `BeginQuorumEpoch` to silent voters.
    pub(super) fn check(&mut self, epoch: u32, ctx: &mut Ctx<'_, Member>) {
        if self.state != State::Active || self.epoch != epoch {
            return;
        }
        let now = ctx.elapsed();
        let near = self.heard.values().filter(|(_, at)| now - *at <= SILENCE * 3 / 2).count();
        if near + 1 < self.majority() {
            return self.adopt(epoch, ctx);
        }
        let silent = self.heard.iter().filter(|(_, (_, at))| now - *at > SILENCE / 2);
        let silent: Vec<NodeId> = silent.map(|(node, _)| *node).collect();
        ctx.send_all(silent, &say(Kafka::BeginQuorumEpoch(epoch)));
        ctx.set_timer(SECOND, Timer::Lead(epoch));
        self.write(Write::NoOp, ctx);
        self.later(Effect::Own(epoch, self.log.len() as u64), ctx);
    }

    pub(super) fn follow(&mut self, leader: NodeId, epoch: u32, ctx: &mut Ctx<'_, Member>) {
        if epoch < self.epoch || leader == self.me || self.leader == Some(leader) && epoch == self.epoch {
            return;
        }
        self.adopt(epoch, ctx);
        self.leader = Some(leader);
        self.expect(SILENCE, ctx);
        self.fetch(ctx);
    }

    /// Fetches the records after the end of the local log.
    pub(super) fn fetch(&mut self, ctx: &mut Ctx<'_, Member>) {
        if let Some(leader) = self.leader.filter(|leader| *leader != self.me) {
            let (last, end) = self.last();
            ctx.send(leader, say(Kafka::FetchMetadata(self.epoch, end, last, self.high)));
        }
    }

    pub(super) fn told(&mut self, from: NodeId, epoch: u32, tale: Tale, ctx: &mut Ctx<'_, Member>) {
        match tale {
            Tale::Ask(Some(leader)) => self.follow(leader, epoch, ctx),
            Tale::Ask(None) if epoch > self.epoch => self.adopt(epoch, ctx),
            _ if epoch != self.epoch || self.leader != Some(from) => {}
            Tale::Ask(None) => {
                ctx.set_timer(RETRY, Timer::Ask);
            }
            Tale::Parts(known, end) => {
                let own = self.log.partition_point(|entry| entry.epoch <= known);
                self.log.truncate(own.min(end as usize));
                self.write(Write::Cut(self.log.len()), ctx);
                self.later(Effect::Next(epoch), ctx);
            }
            Tale::Records(at, entries, high) => {
                if at != self.log.len() as u64 {
                    return;
                }
                if entries.is_empty() {
                    self.write(Write::NoOp, ctx);
                }
                for entry in entries.iter() {
                    self.log.push(entry.clone());
                    self.write(Write::Entry(entry.clone()), ctx);
                }
                self.high = self.high.max(high.min(self.log.len() as u64));
                self.commit(ctx);
                self.expect(SILENCE, ctx);
                self.later(Effect::Next(epoch), ctx);
            }
        }
    }

    /// Handles a metadata fetch. A voter's fetch offset acknowledges that all earlier records are on its
    /// disk.
    pub(super) fn serve(
        &mut self,
        from: NodeId,
        epoch: u32,
        (offset, last, known): (u64, u32, u64),
        ctx: &mut Ctx<'_, Member>,
    ) {
        if epoch > self.epoch {
            self.adopt(epoch, ctx);
        }
        if self.state != State::Active || epoch != self.epoch {
            return ctx.send(from, say(Kafka::Told(self.epoch, Tale::Ask(self.leader))));
        }
        let end = self.log.partition_point(|entry| entry.epoch <= last);
        let own = end.checked_sub(1).map_or(0, |at| self.log[at].epoch);
        if offset > end as u64 || offset > 0 && own < last {
            return ctx.send(from, say(Kafka::Told(epoch, Tale::Parts(own, end as u64))));
        }
        if let Some(heard) = self.heard.get_mut(&from) {
            *heard = (offset, ctx.elapsed());
            self.advance(ctx);
        }
        self.parked.retain(|parked| parked.from != from);
        self.parked.push(Parked { from, offset, known, until: ctx.elapsed() + WAIT });
        ctx.set_timer(WAIT, Timer::Park(0));
        self.wake(ctx);
    }

    /// Answers the waiting fetches that have new records or a new high watermark, or that have timed out.
    pub(super) fn wake(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (end, now) = (self.log.len() as u64, ctx.elapsed());
        for parked in std::mem::take(&mut self.parked) {
            if parked.offset < end || parked.known < self.high || parked.until <= now {
                let records: Arc<[Entry]> = self.log[parked.offset as usize..].into();
                let tale = Tale::Records(parked.offset, records, self.high);
                ctx.send(parked.from, say(Kafka::Told(self.epoch, tale)));
            } else {
                self.parked.push(parked);
            }
        }
    }

    /// Appends records to the metadata log.
    pub(super) fn append(&mut self, records: Vec<Record>, ctx: &mut Ctx<'_, Member>) {
        for record in records {
            self.latest.apply(&record);
            let entry = Entry { epoch: self.epoch, record };
            self.log.push(entry.clone());
            self.write(Write::Entry(entry), ctx);
        }
        self.later(Effect::Own(self.epoch, self.log.len() as u64), ctx);
        self.wake(ctx);
    }

    /// Advances the high watermark to the offset that a majority has, provided that it covers a record of the
    /// current epoch.
    pub(super) fn advance(&mut self, ctx: &mut Ctx<'_, Member>) {
        let mut ends: Vec<u64> = self.heard.values().map(|(end, _)| *end).collect();
        ends.push(self.durable);
        small::sort(&mut ends);
        let most = ends[(ends.len() - 1) / 2];
        let own = most > 0 && self.log[most as usize - 1].epoch == self.epoch;
        if self.state == State::Active && most > self.high && own {
            self.high = most;
            self.commit(ctx);
            self.wake(ctx);
        }
    }

    pub(super) fn now(&mut self, effect: Effect, ctx: &mut Ctx<'_, Member>) {
        match effect {
            Effect::Stand(epoch) if epoch == self.epoch && self.state == State::Candidate => {
                if self.majority() == 1 {
                    return self.lead(ctx);
                }
                ctx.send_all(self.others(), &say(Kafka::Vote { pre: false, epoch, last: self.last() }));
            }
            Effect::Vote(to, epoch, granted) => {
                ctx.send(to, say(Kafka::Voted { pre: false, epoch, granted }));
            }
            Effect::Own(epoch, end) if epoch == self.epoch && self.state == State::Active => {
                self.durable = end;
                self.advance(ctx);
            }
            Effect::Next(epoch) if epoch == self.epoch => self.fetch(ctx),
            Effect::Stand(_) | Effect::Own(..) | Effect::Next(_) => {}
        }
    }
}

/// The controllers that have granted a vote.
pub type Votes = Set<NodeId>;
