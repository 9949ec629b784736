//! Elections (protocol version 1), triggered by a timeout, a priority takeover, a catch-up takeover or
//! `replSetStepUp`.
//!
//! A candidate first holds a "dry run": it asks for votes without starting a new term, so that a member that cannot win
//! disturbs nobody. The winner is "primary-elect" while it catches up, which means fetching any newer entries.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::disk::Write;
use super::message::{Mongo, State, VoteRequest, VoteResponse};
use super::oplog::{Noop, Op, OpTime};
use super::params::PlantedBug;
use super::server::{Effect, Server, ServerCtx, Timer};

/// How long a member waits before it replaces a primary that is still catching up (`catchUpTakeoverDelayMillis`).
const CATCH_UP_TAKEOVER_DELAY: Nanos = 30 * SECOND;
/// How long a primary that steps down waits for a successor to catch up (`secondaryCatchUpPeriodSecs`).
const STEP_DOWN_WAIT: Nanos = 10 * SECOND;
/// How long it then stays out of elections (`stepDownSecs`).
const STEP_DOWN_FREEZE: Nanos = 60 * SECOND;

const ELECTION: Purpose = Purpose::named("mongodb.election");

/// The maximum number of entries that a member may lag behind and still attempt a priority takeover.
const MAX_TAKEOVER_LAG: u64 = 1000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ElectionReason {
    /// The election timeout expired without contact with a primary.
    Timeout,
    /// Priority takeover: the member's priority is higher than the primary's.
    PriorityTakeover,
    /// Catch-up takeover: the member is ahead of a primary that is still catching up.
    CatchUpTakeover,
    /// An operator ran `replSetStepUp`.
    StepUp,
}

/// The state of an election that this member has called.
#[derive(Clone, Debug)]
pub(crate) struct Candidacy {
    pub term: u64,
    /// Whether this is a dry run, which does not start a new term.
    pub is_dry_run: bool,
    /// The members that voted yes.
    pub votes: Vec<NodeId>,
    pub(crate) refused_by: Vec<NodeId>,
    /// In a catch-up takeover, the primary whose vote is required.
    primary: Option<NodeId>,
}

impl Server {
    /// A random offset for the election timeout, which makes split votes rare
    /// (`electionTimeoutOffsetLimitFraction`).
    fn election_offset(&mut self, ctx: &ServerCtx<'_>) -> Nanos {
        self.election_draws += 1;
        let limit = u32::try_from(self.config.election / 100 * 15).unwrap_or(u32::MAX);
        u64::from(draw::below(ctx.draw(ELECTION, self.election_draws), limit.max(1)))
    }

    /// Resets the election timeout, or stops it if this member is not an electable secondary.
    pub(super) fn reset_election_timeout(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.state == State::Secondary && self.member_config().electable() {
            let due = ctx.elapsed() + self.config.election + self.election_offset(ctx);
            self.election_timeout.set(due, Timer::Election, ctx);
            *self.election_timeout_start = ctx.elapsed();
        } else {
            self.election_timeout.clear();
        }
    }

    pub(super) fn election_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.election_timeout.fired(Timer::Election, ctx) {
            // Abandon the previous election, whose missing votes have timed out.
            self.candidacy = None;
            self.start_dry_run(ElectionReason::Timeout, ctx);
        }
    }

    /// The message id of the reason why this member cannot stand now, if any. `reason` adds the checks
    /// for a takeover.
    pub(super) fn reason_not_to_stand(
        &self,
        reason: Option<ElectionReason>,
        now: Nanos,
    ) -> Option<&'static str> {
        let peer_optimes = self.peers.iter().filter(|peer| peer.up).map(|peer| peer.heartbeat_optime);
        let (local_last, latest) =
            (self.applied(), peer_optimes.max().unwrap_or_default().max(self.applied()));
        let primary_optime = self.primary.and_then(|primary| self.peer(primary)).map(|peer| peer.applied);
        if !self.member_config().electable() {
            Some("mongodb-hindered-priority")
        } else if self.state != State::Secondary {
            Some("mongodb-hindered-state")
        } else if !self.sees_majority() {
            Some("mongodb-hindered-majority")
        } else if self.frozen_until > now {
            Some("mongodb-hindered-frozen")
        } else if reason == Some(ElectionReason::PriorityTakeover)
            && (local_last.term != latest.term || local_last.at + MAX_TAKEOVER_LAG < latest.at)
        {
            Some("mongodb-hindered-behind")
        } else if reason == Some(ElectionReason::CatchUpTakeover)
            && (local_last < latest
                || primary_optime.is_none_or(|optime| local_last <= optime)
                || local_last.term >= self.term)
        {
            Some("mongodb-hindered-caught-up")
        } else {
            None
        }
    }

    /// Starts a dry-run election if this member is eligible. Returns whether it did.
    pub(super) fn start_dry_run(&mut self, reason: ElectionReason, ctx: &mut ServerCtx<'_>) -> bool {
        self.takeover.clear();
        self.reset_election_timeout(ctx);
        if self.candidacy.is_some() {
            return false;
        }
        if let Some(message_id) = self.reason_not_to_stand(Some(reason), ctx.elapsed()) {
            ctx.note(|| Text::new(message_id));
            return false;
        }
        let term = self.term;
        ctx.note(|| {
            let id = match reason {
                ElectionReason::Timeout => "mongodb-asks-silence",
                ElectionReason::PriorityTakeover => "mongodb-asks-priority",
                ElectionReason::CatchUpTakeover => "mongodb-asks-fresher",
                ElectionReason::StepUp => "mongodb-asks-asked",
            };
            Text::new(id).with("term", term)
        });
        let primary = if reason == ElectionReason::CatchUpTakeover { self.primary } else { None };
        self.candidacy =
            Some(Candidacy { term, is_dry_run: true, votes: vec![self.id], refused_by: Vec::new(), primary });
        self.request_votes(true, ctx);
        true
    }

    fn request_votes(&mut self, is_dry_run: bool, ctx: &mut ServerCtx<'_>) {
        self.vote_request_number += 1;
        let request = VoteRequest {
            number: self.vote_request_number,
            term: self.term,
            is_dry_run,
            last: self.applied(),
        };
        let voters = self
            .set
            .0
            .iter()
            .filter(|member| member.votes && member.node != self.id)
            .map(|member| member.node);
        for voter in voters.collect::<Vec<_>>() {
            Self::send(voter, Mongo::RequestVotes(request), ctx);
        }
        self.count_votes(ctx);
    }

    /// Starts the real election by incrementing the term and persisting a vote for itself.
    fn start_real_election(&mut self, ctx: &mut ServerCtx<'_>) {
        self.term += 1;
        let term = self.term;
        self.vote = Some((term, self.id));
        ctx.note(|| Text::new("mongodb-stands").with("term", term));
        self.candidacy = Some(Candidacy {
            term,
            is_dry_run: false,
            votes: Vec::new(),
            refused_by: Vec::new(),
            primary: None,
        });
        self.journal_buffer.push(Write::Vote(term, self.id));
        if let Some(Effect::RequestVotes(term)) = self.after_sync(Effect::RequestVotes(term), ctx) {
            self.ask_for_votes(term, ctx);
        }
    }

    /// Requests votes once this member's own vote is on disk.
    pub(super) fn ask_for_votes(&mut self, term: u64, ctx: &mut ServerCtx<'_>) {
        let own_id = self.id;
        if let Some(candidacy) =
            self.candidacy.as_mut().filter(|candidacy| !candidacy.is_dry_run && candidacy.term == term)
        {
            candidacy.votes.push(own_id);
            self.request_votes(false, ctx);
        }
    }

    pub(super) fn handle_vote_request(
        &mut self,
        from: NodeId,
        request: VoteRequest,
        ctx: &mut ServerCtx<'_>,
    ) {
        self.update_term(request.term, ctx);
        let priority = |node| self.set.member(node).map_or(0, |member| member.priority);
        let healthy_primary = self.peers.iter().find(|peer| {
            peer.up
                && peer.state == State::Primary
                && peer.node != from
                && priority(peer.node) >= priority(from)
        });
        let earlier_vote = self.vote.filter(|(term, _)| !request.is_dry_run && *term == request.term);
        let refusal = if request.term < self.term {
            Some(Text::new("mongodb-refuses-term").with("term", self.term))
        } else if request.last < self.applied() && self.config.broken != PlantedBug::VotesForStaleCandidate {
            Some(
                Text::new("mongodb-refuses-stale")
                    .with("last", request.last.at)
                    .with("mine", self.applied().at),
            )
        } else if let Some((term, other)) = earlier_vote {
            Some(Text::new("mongodb-refuses-voted").with("other", other).with("term", term))
        } else if self.arbiter()
            && let Some(primary) = healthy_primary
        {
            Some(Text::new("mongodb-refuses-sees").with("primary", primary.node))
        } else {
            None
        };
        let vote = VoteResponse { number: request.number, term: self.term };
        if let Some(refusal) = refusal {
            ctx.note(|| refusal.with("candidate", from));
            return Self::send(from, Mongo::VoteDenied(vote), ctx);
        }
        if request.is_dry_run {
            return Self::send(from, Mongo::VoteGranted(vote), ctx);
        }
        self.vote = Some((request.term, from));
        self.journal_buffer.push(Write::Vote(request.term, from));
        if let Some(Effect::SendVote(to, message)) =
            self.after_sync(Effect::SendVote(from, Mongo::VoteGranted(vote)), ctx)
        {
            Self::send(to, message, ctx);
        }
    }

    pub(super) fn handle_vote_response(
        &mut self,
        from: NodeId,
        vote: VoteResponse,
        is_granted: bool,
        ctx: &mut ServerCtx<'_>,
    ) {
        self.record_contact(from, ctx);
        self.update_term(vote.term, ctx);

        if vote.number != self.vote_request_number {
            return;
        }
        let Some(candidacy) = &mut self.candidacy else { return };
        // Count each vote once and only for its own term, because messages can be duplicated or delayed.
        let voters = if is_granted { &mut candidacy.votes } else { &mut candidacy.refused_by };
        if !voters.contains(&from) && (!is_granted || vote.term == candidacy.term) {
            voters.push(from);
        }
        self.count_votes(ctx);
    }

    fn count_votes(&mut self, ctx: &mut ServerCtx<'_>) {
        let (majority, voter_count) =
            (self.set.majority(), self.set.0.iter().filter(|member| member.votes).count());
        let Some(candidacy) = &self.candidacy else { return };
        let (is_dry_run, votes) = (candidacy.is_dry_run, candidacy.votes.len());
        let has_primary_vote = candidacy.primary.is_none_or(|primary| candidacy.votes.contains(&primary));
        let vetoed = candidacy.primary.is_some_and(|primary| candidacy.refused_by.contains(&primary));
        if votes >= majority && has_primary_vote {
            self.candidacy = None;
            if is_dry_run { self.start_real_election(ctx) } else { self.become_primary_elect(votes, ctx) }
        } else if vetoed || candidacy.refused_by.len() + majority > voter_count {
            self.candidacy = None;
            ctx.note(|| Text::new("mongodb-too-few"));
        }
    }

    /// Becomes primary-elect. Before accepting writes, it catches up with the most advanced reachable member.
    fn become_primary_elect(&mut self, votes: usize, ctx: &mut ServerCtx<'_>) {
        let term = self.term;
        ctx.notable(|| Text::new("mongodb-elected").with("term", term).with("votes", votes as u64));
        (self.state, self.writable, self.primary) = (State::Primary, false, Some(self.id));
        // Nothing may commit until this term has its first entry.
        self.first_optime_of_term = OpTime::NEVER;
        (self.catch_up_target, self.is_catching_up) = (OpTime::default(), true);
        self.election_timeout.clear();
        self.takeover.clear();
        self.drop_source();
        self.restart_heartbeats(true, ctx);
        self.watch_liveness(ctx);
        if self.peers.is_empty() || !self.config.catch_up {
            return self.become_writable(ctx);
        }
        self.choose_source(ctx);
    }

    /// Sets the catch-up target, or ends catch-up, once every member's heartbeat has been answered or has
    /// failed.
    pub(super) fn catch_up(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.state != State::Primary
            || !self.is_catching_up
            || !self.peers.iter().all(|peer| peer.updated_since_restart)
        {
            return;
        }
        let latest = self
            .peers
            .iter()
            .filter(|peer| peer.up)
            .map(|peer| peer.heartbeat_optime)
            .max()
            .unwrap_or_default();
        if latest <= self.oplog.last() {
            return self.become_writable(ctx);
        }
        if self.catch_up_target != latest {
            self.catch_up_target = latest;
            let missing = latest.at.saturating_sub(self.oplog.last().at);
            ctx.notable(|| Text::new("mongodb-catches-up").with("count", missing));
        }
    }

    /// Starts accepting writes. Committing the term's first entry also commits all earlier entries.
    pub(super) fn become_writable(&mut self, ctx: &mut ServerCtx<'_>) {
        self.is_catching_up = false;
        self.drop_source();
        self.first_optime_of_term = self.append_as_primary(Op::Noop(Noop::NewPrimary), ctx);
        self.writable = true;
        let term = self.term;
        ctx.notable(|| Text::new("mongodb-leads").with("term", term));
        self.flush(ctx);
        self.update_commit_point();
        self.schedule_noop(ctx);
    }

    /// Steps down. Writes that were waiting for their write concern may still commit, or may be rolled back.
    pub(super) fn step_down(&mut self, ctx: &mut ServerCtx<'_>) {
        (self.state, self.writable, self.is_catching_up) = (State::Secondary, false, false);
        self.primary = None;
        self.liveness_check.clear();
        self.noop.clear();
        self.step_down_deadline.clear();
        self.fail_waiters(ctx);
        self.drop_source();
        self.reset_election_timeout(ctx);
        self.schedule_source_choice(ctx);
    }

    /// Adopts a higher term, and steps down if this member is the primary.
    pub(super) fn update_term(&mut self, term: u64, ctx: &mut ServerCtx<'_>) {
        if term <= self.term {
            return;
        }
        if self.state == State::Primary {
            ctx.notable(|| Text::new("mongodb-new-term").with("term", term));
            self.step_down(ctx);
        }
        self.term = term;
        self.candidacy = None;
    }

    /// Schedules a priority or catch-up takeover, if needed, after a heartbeat response from the primary.
    pub(super) fn consider_takeover(&mut self, primary: NodeId, ctx: &mut ServerCtx<'_>) {
        if self.state != State::Secondary || self.primary != Some(primary) || self.takeover.is_set() {
            return;
        }
        let own_config = self.member_config();
        let has_higher_priority =
            self.set.member(primary).is_some_and(|member| member.priority < own_config.priority);
        let is_primary_behind = self.peer(primary).is_some_and(|peer| peer.applied < self.oplog.last());
        let can_take_over_catch_up =
            self.config.catch_up && is_primary_behind && self.oplog.last().term < self.term;
        let rank = self.set.rank(own_config.priority);
        let delay = if can_take_over_catch_up && !(has_higher_priority && rank == 0) {
            CATCH_UP_TAKEOVER_DELAY
        } else if has_higher_priority && own_config.electable() {
            self.config.election * (rank + 1) + self.election_offset(ctx)
        } else {
            return;
        };
        self.takeover_reason = if can_take_over_catch_up && !has_higher_priority {
            ElectionReason::CatchUpTakeover
        } else {
            ElectionReason::PriorityTakeover
        };
        self.takeover.set(ctx.elapsed() + delay, Timer::Takeover, ctx);
    }

    pub(super) fn takeover_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.takeover.fired(Timer::Takeover, ctx)
            && self.state == State::Secondary
            && self.primary.is_some()
        {
            self.start_dry_run(self.takeover_reason, ctx);
        }
    }

    /// Handles `replSetStepUp`. An election handoff skips the dry run, because the old primary knows that
    /// this member is caught up.
    pub(super) fn handle_step_up(&mut self, handed_over: bool, ctx: &mut ServerCtx<'_>) -> bool {
        if !handed_over {
            return self.start_dry_run(ElectionReason::StepUp, ctx);
        }
        let can_stand = self.candidacy.is_none() && self.reason_not_to_stand(None, ctx.elapsed()).is_none();
        if can_stand {
            self.reset_election_timeout(ctx);
            self.start_real_election(ctx);
        }
        can_stand
    }

    /// Handles `replSetStepDown`: blocks writes, and hands over once a majority has caught up.
    pub(super) fn request_step_down(&mut self, ctx: &mut ServerCtx<'_>) -> bool {
        let was_writable = self.writable;
        if was_writable {
            self.writable = false;
            self.step_down_deadline.set(ctx.elapsed() + STEP_DOWN_WAIT, Timer::StepDown, ctx);
            ctx.note(|| Text::new("mongodb-leaving"));
        }
        was_writable
    }

    /// Cancels the step-down because the secondaries did not catch up in time.
    pub(super) fn step_down_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.step_down_deadline.fired(Timer::StepDown, ctx) && self.state == State::Primary {
            self.writable = true;
            ctx.notable(|| Text::new("mongodb-stays"));
        }
    }

    pub(super) fn try_finish_step_down(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.step_down_deadline.is_set() {
            return;
        }
        let last = self.oplog.last();
        let is_caught_up = |node: NodeId| self.peer(node).is_some_and(|peer| peer.applied >= last);
        let voters = self.set.0.iter().filter(|member| member.votes && !member.arbiter);
        let caught_up = voters.filter(|member| member.node == self.id || is_caught_up(member.node)).count();
        let can_take_over = |node: NodeId| {
            self.peer(node).is_some_and(|peer| peer.up && peer.electable && peer.state == State::Secondary)
        };
        let mut successor: Option<(u64, NodeId)> = None;
        for member in self.set.0.iter().filter(|member| {
            member.node != self.id && is_caught_up(member.node) && can_take_over(member.node)
        }) {
            if successor.is_none_or(|(priority, _)| member.priority > priority) {
                successor = Some((member.priority, member.node));
            }
        }
        if caught_up >= self.set.write_majority()
            && let Some((_, successor)) = successor
        {
            ctx.notable(|| Text::new("mongodb-hands-over").with("next", successor));
            self.frozen_until = ctx.elapsed() + STEP_DOWN_FREEZE;
            self.step_down(ctx);
            Self::send(successor, Mongo::StepUp, ctx);
        }
    }
}
