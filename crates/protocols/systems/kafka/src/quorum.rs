//! The controllers' metadata log (`KRaft`, `KafkaRaftClient`). It is a pull-based variant of Raft: followers
//! fetch records, and a fetch offset acknowledges everything before it. Brokers fetch too, but do not vote.

use std::sync::Arc;

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::{self, Set};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::controller::{Controller, DelayedMetadataFetch, Effect, State};
use super::disk::Write;
use super::message::{Kafka, MetadataFetchResult};
use super::metadata::{Entry, Image, Record};
use super::raft_thread::Event;
use super::{Member, Timer, envelope};

const ELECTION: Purpose = Purpose::named("kafka.election");

/// controller.quorum.fetch.timeout.ms: a follower that gets no response for this long starts an election.
pub(super) const FETCH_TIMEOUT: Nanos = 2 * SECOND;
/// controller.quorum.election.timeout.ms: an election times out after one to two times this long.
const ELECTION_TIMEOUT: Nanos = SECOND;
/// The maximum time for which a fetch waits for new records.
pub(super) const FETCH_MAX_WAIT: Nanos = 500 * MILLISECOND;
/// controller.quorum.retry.backoff.ms.
pub(super) const RETRY_BACKOFF: Nanos = 20 * MILLISECOND;

impl Controller {
    fn other_voters(&self) -> Vec<NodeId> {
        self.plan.controllers.iter().copied().filter(|other| *other != self.id).collect()
    }

    fn majority(&self) -> usize {
        self.plan.controllers.len() / 2 + 1
    }

    fn last_epoch_and_end(&self) -> (u32, u64) {
        (self.log.last().map_or(0, |entry| entry.epoch), self.log.len() as u64)
    }

    /// Cancels the election timer, even if it has fired while the thread was blocked.
    fn cancel_election(&mut self, ctx: &mut Ctx<'_, Member>) {
        if let Some(timer) = self.election_timer.take() {
            ctx.cancel(timer);
        }
        self.thread.backlog.retain(|event| !matches!(event, Event::Timer(Timer::Election)));
    }

    /// Restarts the election timer with this timeout.
    pub(super) fn reset_election_timer(&mut self, timeout: Nanos, ctx: &mut Ctx<'_, Member>) {
        self.cancel_election(ctx);
        self.election_timer = Some(ctx.set_timer(timeout, Timer::Election));
    }

    fn reset_randomized_election_timer(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.draw_count += 1;
        let jitter = draw::below(ctx.draw(ELECTION, self.draw_count), ELECTION_TIMEOUT as u32);
        self.reset_election_timer(ELECTION_TIMEOUT + u64::from(jitter), ctx);
    }

    pub(super) fn start_pre_vote(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.leader = None;
        if self.plan.controllers.len() == 1 {
            return self.start_election(ctx);
        }
        ctx.notable(|| Text::new("kafka-stands").with("epoch", self.epoch + 1));
        self.state = State::Prospective;
        self.votes = [(self.id, ())].into_iter().collect();
        let (epoch, last) = (self.epoch, self.last_epoch_and_end());
        ctx.send_all(self.other_voters(), &envelope(Kafka::Vote { is_pre_vote: true, epoch, last }));
        self.reset_randomized_election_timer(ctx);
    }

    /// Starts a new epoch as a candidate, and votes for itself.
    pub(super) fn start_election(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.epoch += 1;
        (self.state, self.voted_for) = (State::Candidate, Some(self.id));
        self.votes = [(self.id, ())].into_iter().collect();
        self.write(Write::Vote(self.epoch, self.voted_for), ctx);
        self.run_when_durable(Effect::RequestVotes(self.epoch), ctx);
        self.reset_randomized_election_timer(ctx);
    }

    /// Becomes a follower in `epoch`, without a known leader.
    fn become_unattached(&mut self, epoch: u32, ctx: &mut Ctx<'_, Member>) {
        if self.state == State::Active {
            self.pending_responses.clear();
            ctx.notable(|| Text::new("kafka-inactive").with("epoch", epoch));
        }
        if epoch > self.epoch {
            (self.epoch, self.voted_for) = (epoch, None);
            self.write(Write::Vote(epoch, None), ctx);
        }
        (self.state, self.leader) = (State::Follower, None);
        self.delayed_fetches.clear();
        self.reset_randomized_election_timer(ctx);
    }

    pub(super) fn handle_vote_request(
        &mut self,
        from: NodeId,
        (is_pre_vote, epoch): (bool, u32),
        candidate_last: (u32, u64),
        ctx: &mut Ctx<'_, Member>,
    ) {
        let is_up_to_date = candidate_last >= self.last_epoch_and_end();
        if is_pre_vote {
            // A controller that still has a leader refuses pre-votes.
            let granted = is_up_to_date && epoch >= self.epoch && self.leader.is_none();
            return ctx.send(from, envelope(Kafka::VoteResponse { is_pre_vote, epoch: self.epoch, granted }));
        }
        if epoch > self.epoch {
            self.become_unattached(epoch, ctx);
        }
        let can_vote = self.leader.is_none() && self.voted_for.is_none_or(|other| other == from);
        let granted = is_up_to_date && epoch == self.epoch && can_vote;
        if granted {
            (self.voted_for, self.state) = (Some(from), State::Follower);
            self.write(Write::Vote(epoch, self.voted_for), ctx);
            self.reset_randomized_election_timer(ctx);
        }
        self.run_when_durable(Effect::Vote { candidate: from, epoch: self.epoch, granted }, ctx);
    }

    pub(super) fn handle_vote_response(
        &mut self,
        from: NodeId,
        (is_pre_vote, epoch): (bool, u32),
        granted: bool,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if epoch > self.epoch {
            return self.become_unattached(epoch, ctx);
        }
        let expected_state = if is_pre_vote { State::Prospective } else { State::Candidate };
        if !granted || self.state != expected_state {
            return;
        }
        self.votes.add(from);
        match self.votes.len() >= self.majority() {
            true if is_pre_vote => self.start_election(ctx),
            true => self.become_leader(ctx),
            false => {}
        }
    }

    /// Becomes the active controller.
    fn become_leader(&mut self, ctx: &mut Ctx<'_, Member>) {
        ctx.notable(|| Text::new("kafka-active").with("epoch", self.epoch));
        (self.state, self.leader) = (State::Active, Some(self.id));
        self.cancel_election(ctx);
        let now = ctx.elapsed();
        self.voter_progress = self.other_voters().into_iter().map(|other| (other, (0, now))).collect();
        self.durable_end = 0;
        self.latest_image = Image::clone(&self.plan.image);
        self.log.iter().for_each(|entry| self.latest_image.apply(&entry.record));
        self.last_heartbeats = vec![now; self.latest_image.brokers.len()];
        self.append(vec![Record::LeaderChange], ctx);
        ctx.send_all(self.other_voters(), &envelope(Kafka::BeginQuorumEpoch(self.epoch)));
        ctx.set_timer(SECOND, Timer::CheckQuorum(self.epoch));
        ctx.set_timer(self.plan.config.session, Timer::CheckBrokerSessions(self.epoch));
    }

    /// Steps down unless a majority has fetched recently, and resends `BeginQuorumEpoch` to silent voters.
    pub(super) fn check_quorum(&mut self, epoch: u32, ctx: &mut Ctx<'_, Member>) {
        if self.state != State::Active || self.epoch != epoch {
            return;
        }
        let now = ctx.elapsed();
        let recent_voters = self
            .voter_progress
            .values()
            .filter(|(_, fetched_at)| now - *fetched_at <= FETCH_TIMEOUT * 3 / 2)
            .count();
        if recent_voters + 1 < self.majority() {
            return self.become_unattached(epoch, ctx);
        }
        let silent_voters =
            self.voter_progress.iter().filter(|(_, (_, fetched_at))| now - *fetched_at > FETCH_TIMEOUT / 2);
        let silent_voters: Vec<NodeId> = silent_voters.map(|(node, _)| *node).collect();
        ctx.send_all(silent_voters, &envelope(Kafka::BeginQuorumEpoch(epoch)));
        ctx.set_timer(SECOND, Timer::CheckQuorum(epoch));
        self.write(Write::NoOp, ctx);
        self.run_when_durable(Effect::LocalAppend { epoch, end: self.log.len() as u64 }, ctx);
    }

    pub(super) fn become_follower(&mut self, leader: NodeId, epoch: u32, ctx: &mut Ctx<'_, Member>) {
        if epoch < self.epoch || leader == self.id || self.leader == Some(leader) && epoch == self.epoch {
            return;
        }
        self.become_unattached(epoch, ctx);
        self.leader = Some(leader);
        self.reset_election_timer(FETCH_TIMEOUT, ctx);
        self.fetch(ctx);
    }

    /// Fetches the records after the end of the local log.
    pub(super) fn fetch(&mut self, ctx: &mut Ctx<'_, Member>) {
        if let Some(leader) = self.leader.filter(|leader| *leader != self.id) {
            let (last_epoch, end) = self.last_epoch_and_end();
            ctx.send(leader, envelope(Kafka::MetadataLogFetch(self.epoch, end, last_epoch, self.high)));
        }
    }

    pub(super) fn handle_fetch_response(
        &mut self,
        from: NodeId,
        epoch: u32,
        response: MetadataFetchResult,
        ctx: &mut Ctx<'_, Member>,
    ) {
        match response {
            MetadataFetchResult::Redirect(Some(leader)) => self.become_follower(leader, epoch, ctx),
            MetadataFetchResult::Redirect(None) if epoch > self.epoch => self.become_unattached(epoch, ctx),
            _ if epoch != self.epoch || self.leader != Some(from) => {}
            MetadataFetchResult::Redirect(None) => {
                ctx.set_timer(RETRY_BACKOFF, Timer::FetchMetadataLog);
            }
            MetadataFetchResult::Diverged { epoch: diverging_epoch, end } => {
                let matching_entries = self.log.partition_point(|entry| entry.epoch <= diverging_epoch);
                self.log.truncate(matching_entries.min(end as usize));
                self.write(Write::TruncateMetadata(self.log.len()), ctx);
                self.run_when_durable(Effect::FetchMore(epoch), ctx);
            }
            MetadataFetchResult::Records { start_offset, entries, high_watermark } => {
                if start_offset != self.log.len() as u64 {
                    return;
                }
                if entries.is_empty() {
                    self.write(Write::NoOp, ctx);
                }
                for entry in entries.iter() {
                    self.log.push(entry.clone());
                    self.write(Write::AppendMetadata(entry.clone()), ctx);
                }
                self.high = self.high.max(high_watermark.min(self.log.len() as u64));
                self.apply_committed(ctx);
                self.reset_election_timer(FETCH_TIMEOUT, ctx);
                self.run_when_durable(Effect::FetchMore(epoch), ctx);
            }
        }
    }

    /// Handles a metadata fetch. A voter's fetch offset acknowledges that all earlier records are on its
    /// disk.
    pub(super) fn handle_fetch(
        &mut self,
        from: NodeId,
        epoch: u32,
        offset: u64,
        last_epoch: u32,
        known_high_watermark: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if epoch > self.epoch {
            self.become_unattached(epoch, ctx);
        }
        if self.state != State::Active || epoch != self.epoch {
            return ctx.send(
                from,
                envelope(Kafka::MetadataLogFetchResponse(
                    self.epoch,
                    MetadataFetchResult::Redirect(self.leader),
                )),
            );
        }
        let end = self.log.partition_point(|entry| entry.epoch <= last_epoch);
        let local_epoch = end.checked_sub(1).map_or(0, |index| self.log[index].epoch);
        if offset > end as u64 || offset > 0 && local_epoch < last_epoch {
            let diverged = MetadataFetchResult::Diverged { epoch: local_epoch, end: end as u64 };
            return ctx.send(from, envelope(Kafka::MetadataLogFetchResponse(epoch, diverged)));
        }
        if let Some(progress) = self.voter_progress.get_mut(&from) {
            *progress = (offset, ctx.elapsed());
            self.advance_high_watermark(ctx);
        }
        self.delayed_fetches.retain(|fetch| fetch.from != from);
        self.delayed_fetches.push(DelayedMetadataFetch {
            from,
            offset,
            known_high_watermark,
            deadline: ctx.elapsed() + FETCH_MAX_WAIT,
        });
        ctx.set_timer(FETCH_MAX_WAIT, Timer::FetchMaxWait(0));
        self.complete_delayed_fetches(ctx);
    }

    /// Answers the waiting fetches that have new records or a new high watermark, or that have timed out.
    pub(super) fn complete_delayed_fetches(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (end, now) = (self.log.len() as u64, ctx.elapsed());
        for fetch in std::mem::take(&mut self.delayed_fetches) {
            if fetch.offset < end || fetch.known_high_watermark < self.high || fetch.deadline <= now {
                let records: Arc<[Entry]> = self.log[fetch.offset as usize..].into();
                let response = MetadataFetchResult::Records {
                    start_offset: fetch.offset,
                    entries: records,
                    high_watermark: self.high,
                };
                ctx.send(fetch.from, envelope(Kafka::MetadataLogFetchResponse(self.epoch, response)));
            } else {
                self.delayed_fetches.push(fetch);
            }
        }
    }

    /// Appends records to the metadata log.
    pub(super) fn append(&mut self, records: Vec<Record>, ctx: &mut Ctx<'_, Member>) {
        for record in records {
            self.latest_image.apply(&record);
            let entry = Entry { epoch: self.epoch, record };
            self.log.push(entry.clone());
            self.write(Write::AppendMetadata(entry), ctx);
        }
        self.run_when_durable(Effect::LocalAppend { epoch: self.epoch, end: self.log.len() as u64 }, ctx);
        self.complete_delayed_fetches(ctx);
    }

    /// Advances the high watermark to the offset that a majority has, provided that it covers a record of the
    /// current epoch.
    pub(super) fn advance_high_watermark(&mut self, ctx: &mut Ctx<'_, Member>) {
        let mut ends: Vec<u64> = self.voter_progress.values().map(|(end, _)| *end).collect();
        ends.push(self.durable_end);
        small::sort(&mut ends);
        let majority_end = ends[(ends.len() - 1) / 2];
        let is_from_current_epoch =
            majority_end > 0 && self.log[majority_end as usize - 1].epoch == self.epoch;
        if self.state == State::Active && majority_end > self.high && is_from_current_epoch {
            self.high = majority_end;
            self.apply_committed(ctx);
            self.complete_delayed_fetches(ctx);
        }
    }

    pub(super) fn run_effect(&mut self, effect: Effect, ctx: &mut Ctx<'_, Member>) {
        match effect {
            Effect::RequestVotes(epoch) if epoch == self.epoch && self.state == State::Candidate => {
                if self.majority() == 1 {
                    return self.become_leader(ctx);
                }
                let request = Kafka::Vote { is_pre_vote: false, epoch, last: self.last_epoch_and_end() };
                ctx.send_all(self.other_voters(), &envelope(request));
            }
            Effect::Vote { candidate: to, epoch, granted } => {
                ctx.send(to, envelope(Kafka::VoteResponse { is_pre_vote: false, epoch, granted }));
            }
            Effect::LocalAppend { epoch, end } if epoch == self.epoch && self.state == State::Active => {
                self.durable_end = end;
                self.advance_high_watermark(ctx);
            }
            Effect::FetchMore(epoch) if epoch == self.epoch => self.fetch(ctx),
            Effect::RequestVotes(_) | Effect::LocalAppend { .. } | Effect::FetchMore(_) => {}
        }
    }
}

/// The controllers that have granted a vote.
pub(crate) type Votes = Set<NodeId>;
