//! Leader election (paper, sections 5.2 and 5.4.1).
//!
//! It includes three extensions from the dissertation: pre-vote (section 9.6), rejecting candidates while a
//! leader is active (section 4.2.3), and leadership transfer (section 3.10).
//!
//! The *host* is the node that embeds the replica. A *planted bug* is a deliberate mistake for learners to find.

use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw::Purpose;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::config::PlantedBug;
use super::message::{LastLeader, Payload, Raft};
use super::persistence::Effect;
use super::replica::{LOG_CLEAN, Progress, RaftCtx, Replica, Role, Timer};

const ELECTION: Purpose = Purpose::named("raft.election");

/// The fields of [`Raft::RequestVote`].
#[derive(Clone, Copy)]
pub(super) struct VoteRequest {
    pub term: u64,
    pub last_index: u64,
    pub last_term: u64,
    pub pre: bool,
    pub transfer: bool,
}

/// The reason for requesting votes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Campaign {
    /// A poll that tests whether an election would succeed.
    PreVote,
    /// A regular election.
    Election,
    /// An election that the leader asked for with TimeoutNow.
    Transfer,
}

impl Replica {
    pub(super) fn reset_election_timer(&mut self, ctx: &mut RaftCtx<'_>) {
        let distribution =
            Distribution::Uniform { min: self.config.election_min, max: self.config.election_max };
        self.set_election_timer(&distribution, ctx);
    }

    /// Restarts the election timer with a timeout drawn from `distribution`.
    pub(super) fn set_election_timer(&mut self, distribution: &Distribution, ctx: &mut RaftCtx<'_>) {
        self.cancel_election_timer(ctx);
        self.election_timer_count += 1;
        let timeout = distribution.sample(ctx.draw(ELECTION, self.election_timer_count));
        self.election_started = ctx.elapsed();
        self.election_timeout = timeout;
        self.election_timer = Some(ctx.set_timer(timeout, Timer::Election));
    }

    pub(super) fn handle_election_timeout(&mut self, ctx: &mut RaftCtx<'_>) {
        self.election_timer = None;
        if self.role == Role::Leader {
            return;
        }
        self.leader = None;
        if !self.can_campaign() {
            // A non-voter cannot campaign. If it is waiting to join, it repeats its request.
            self.step_down(ctx);
            if self.election_timer.is_none() {
                self.reset_election_timer(ctx);
            }
            self.request_membership_change(ctx);
        } else if self.config.pre_vote {
            self.role = Role::PreCandidate;
            self.votes = 0;
            self.reset_election_timer(ctx);
            let term = self.term;
            ctx.note(|| Text::new("raft-asks").with("term", term + 1));
            self.request_votes(term + 1, Campaign::PreVote, ctx);
            self.count_vote(self.me, ctx);
        } else {
            self.become_candidate(Campaign::Election, ctx);
        }
    }

    pub(super) fn become_candidate(&mut self, campaign: Campaign, ctx: &mut RaftCtx<'_>) {
        assert!(self.role != Role::Leader, "a leader must not campaign");
        self.term += 1;
        self.vote = Some(self.me);
        self.role = Role::Candidate;
        self.leader = None;
        self.votes = 0;
        self.voters_last_leader = self.last_leader;
        self.term_dirty = true;
        self.reset_election_timer(ctx);
        let term = self.term;
        ctx.note(|| Text::new("raft-stands").with("term", term));
        self.when_durable(Effect::OwnVote(term), ctx);
        self.request_votes(term, campaign, ctx);
    }

    fn request_votes(&mut self, term: u64, campaign: Campaign, ctx: &mut RaftCtx<'_>) {
        let is_pre_vote = campaign == Campaign::PreVote;
        let transfer = campaign == Campaign::Transfer;
        let last = self.log.last_index();
        let last_term = self.log.last_term();
        let request = Raft::RequestVote { term, last, last_term, is_pre_vote, transfer };
        // The requests may go out before the candidate's own vote is durable, because figure 2 only requires
        // that before replies. Its log must be durable, though, or it could win votes with entries that a
        // crash then erases.
        let log_is_durable = self.log_dirty_after == LOG_CLEAN && self.durable_index >= last;
        let send_now = is_pre_vote || (!self.config.persists_before_sending && log_is_durable);
        for peer in self.roster.nodes(self.members.voters() & !self.roster.bit(self.me)) {
            if send_now {
                ctx.send(peer, request.clone());
            } else {
                self.when_durable(Effect::Send(peer, request.clone()), ctx);
            }
        }
    }

    pub(super) fn count_vote(&mut self, from: NodeId, ctx: &mut RaftCtx<'_>) {
        assert!(matches!(self.role, Role::PreCandidate | Role::Candidate), "only a candidate counts votes");
        self.votes |= self.roster.bit(from);
        // A candidate must wait until its own vote is durable. Otherwise it could crash and vote again in
        // this term.
        let has_own_vote = self.role == Role::PreCandidate || self.votes & self.roster.bit(self.me) != 0;
        if !has_own_vote || !self.members.is_quorum(self.votes) {
            return;
        }
        match self.role {
            Role::PreCandidate => self.become_candidate(Campaign::Election, ctx),
            Role::Candidate => self.become_leader(ctx),
            Role::Follower | Role::Leader => {}
        }
    }

    fn become_leader(&mut self, ctx: &mut RaftCtx<'_>) {
        assert!(self.members.is_quorum(self.votes), "a leader must have a quorum of votes");
        self.role = Role::Leader;
        self.leader = Some(self.me);
        self.own_match_index = 0;
        self.measure_leaderless_gap(ctx.clock());
        if let Some(timer) = self.election_timer.take() {
            ctx.cancel(timer);
        }
        let initial_progress = Progress::new(self.log.last_index(), ctx.elapsed());
        let replicas = self.members.voters() | self.previous_members().voters();
        let peers = self.roster.nodes(replicas).filter(|node| *node != self.me);
        self.progress = peers.map(|node| (node.0, initial_progress)).collect();
        self.unconfirmed_rounds.clear();
        self.lease_until = 0;
        self.timeout_now_sent = false;
        let term = self.term;
        let votes = u64::from(self.votes.count_ones());
        ctx.notable(|| Text::new("raft-leads").with("term", term).with("votes", votes));
        self.start_heartbeat_round(ctx);
        if self.config.starts_term_with_no_op {
            self.append(Payload::Noop, ctx);
        } else {
            // No new entry announces the leader, or makes it count its own log.
            for peer in self.peers() {
                self.replicate_or_heartbeat(peer, ctx);
            }
            self.when_durable(Effect::OwnLog { term, index: self.log.last_index() }, ctx);
        }
        self.flush(ctx);
        self.heartbeat_timer = Some(ctx.set_timer(self.config.heartbeat, Timer::Heartbeat));
    }

    pub(super) fn step_down(&mut self, ctx: &mut RaftCtx<'_>) {
        if self.role == Role::Leader {
            // This replica was the leader until now.
            self.last_leader.until = ctx.clock();
            self.progress.clear();
            self.pending_reads.clear();
            self.pending_changes.clear();
            self.transfer = None;
            self.lease_until = 0;
            if let Some(timer) = self.heartbeat_timer.take() {
                ctx.cancel(timer);
            }
            self.persist(ctx);
        }
        // A follower's timer is already running, unless the host's failure detector had suspended it.
        let timer_is_suspended = self.uses_detector && self.election_timer.is_none();
        if self.role != Role::Follower || timer_is_suspended {
            self.reset_election_timer(ctx);
        }
        self.role = Role::Follower;
        self.leader = None;
        self.in_doubt = false;
        self.votes = 0;
    }

    /// Records, for metrics, how long and for how many terms the cluster had no leader before this one.
    ///
    /// The new leader may have missed its predecessor. But the predecessor reached a majority, so at least
    /// one voter heard it.
    fn measure_leaderless_gap(&mut self, clock: Nanos) {
        let previous = self.voters_last_leader;
        let measure_from = self.config.measure_from;
        let has_start = previous.term > 0 || measure_from > 0;
        self.leaderless_time =
            if has_start { clock.saturating_sub(previous.until.max(measure_from)) } else { 0 };
        // The terms in between ended without a leader, for example because of a split vote.
        self.split_terms = if previous.term > 0 { (self.term - previous.term).saturating_sub(1) } else { 0 };
        self.elected_term = self.term;
        self.last_leader = LastLeader { term: self.term, until: clock };
    }

    /// Handles contact from the leader of the current term.
    pub(super) fn follow_leader(&mut self, from: NodeId, ctx: &mut RaftCtx<'_>) {
        if self.role == Role::Leader {
            self.step_down(ctx);
        }
        self.role = Role::Follower;
        self.removed = false;
        self.leader = Some(from);
        self.leader_heard_at = Some(ctx.elapsed());
        self.last_leader = LastLeader { term: self.term, until: ctx.clock() };
        if self.uses_detector {
            self.cancel_election_timer(ctx);
        } else {
            self.reset_election_timer(ctx);
        }
    }

    /// Shortens the running election timeout, as if this much more of it had passed.
    pub fn advance_election(&mut self, by: Nanos, ctx: &mut RaftCtx<'_>) {
        let Some(timer) = self.election_timer.take() else { return };
        ctx.cancel(timer);
        self.election_timeout = self.election_timeout.saturating_sub(by);
        let remaining = (self.election_started + self.election_timeout).saturating_sub(ctx.elapsed());
        self.election_timer = Some(ctx.set_timer(remaining, Timer::Election));
    }

    /// Returns whether a leader was heard within the minimum election timeout, so that no other can have been
    /// elected.
    ///
    /// A replica that has restarted or moved to a newer term knows no leader. It returns true only if the old
    /// leader may still be serving reads under a lease.
    fn has_recent_leader(&self, ctx: &RaftCtx<'_>) -> bool {
        let is_recent = |heard_at| ctx.elapsed().saturating_sub(heard_at) < self.config.election_min;
        let has_leader_or_lease = self.leader.is_some() || self.config.lease > 0;
        if self.role == Role::Leader {
            return true;
        }
        let expects_heartbeats = !self.uses_detector;
        expects_heartbeats && has_leader_or_lease && self.leader_heard_at.is_some_and(is_recent)
    }

    pub(super) fn handle_request_vote(
        &mut self,
        candidate: NodeId,
        request: VoteRequest,
        ctx: &mut RaftCtx<'_>,
    ) {
        let VoteRequest { term, last_index, last_term, pre: is_pre_vote, transfer } = request;
        // A lease is safe only if voters protect the leader. A transfer is the leader's own request.
        let protects_leader =
            (is_pre_vote || self.config.has_sticky_leader || self.config.lease > 0) && !transfer;
        if protects_leader && term > self.term && self.has_recent_leader(ctx) {
            self.reject_disruptive_candidate(candidate, request, ctx);
            return;
        }
        if term > self.term && !is_pre_vote {
            self.adopt_term(term, ctx);
        }
        let log_is_up_to_date = (last_term, last_index) >= (self.log.last_term(), self.log.last_index())
            || self.config.planted_bug == PlantedBug::NoLogCheck;
        let can_vote = if is_pre_vote {
            term > self.term
        } else {
            term == self.term && self.vote.is_none_or(|vote| vote == candidate) && self.role != Role::Leader
        };
        let granted = log_is_up_to_date && can_vote;
        if !granted {
            ctx.note(|| self.rejection_text(candidate, request));
            self.notify_if_removed(candidate, ctx);
        }
        if is_pre_vote {
            // A pre-vote changes no state, so the reply does not wait for the disk.
            let term = if granted { term } else { self.term };
            ctx.send(
                candidate,
                Raft::RequestVoteResponse { term, granted, is_pre_vote, last_leader: self.last_leader },
            );
            return;
        }
        if granted {
            self.role = Role::Follower;
            if self.vote.is_none() {
                self.vote = Some(candidate);
                self.term_dirty = true;
            }
            self.reset_election_timer(ctx);
        }
        let reply = Raft::RequestVoteResponse {
            term: self.term,
            granted,
            is_pre_vote,
            last_leader: self.last_leader,
        };
        self.when_durable(Effect::Send(candidate, reply), ctx);
    }

    /// Turns down a candidate without adopting its term, because the current leader seems to be alive.
    fn reject_disruptive_candidate(
        &mut self,
        candidate: NodeId,
        request: VoteRequest,
        ctx: &mut RaftCtx<'_>,
    ) {
        ctx.note(|| {
            let text = match self.leader {
                _ if self.role == Role::Leader => Text::new("raft-refuses-leads").with("now", self.term),
                Some(leader) => Text::new("raft-refuses-hears").with("leader", leader),
                None => Text::new("raft-refuses-lease"),
            };
            text.with("candidate", candidate).with("term", request.term)
        });
        if request.pre {
            ctx.send(
                candidate,
                Raft::RequestVoteResponse {
                    term: self.term,
                    granted: false,
                    is_pre_vote: true,
                    last_leader: self.last_leader,
                },
            );
        }
        if self.uses_detector {
            // There are no periodic heartbeats that would tell the candidate about the leader.
            self.send_heartbeat(candidate, ctx);
        }
        self.notify_if_removed(candidate, ctx);
    }

    /// Explains why a vote was denied.
    fn rejection_text(&self, candidate: NodeId, request: VoteRequest) -> Text {
        let conflicting_vote = self.vote.filter(|vote| !request.pre && *vote != candidate);
        // A pre-vote asks about a term that has not begun yet.
        let reason = if request.term < self.term || (request.pre && request.term == self.term) {
            Text::new("raft-refuses-old").with("now", self.term)
        } else if self.role == Role::Leader {
            Text::new("raft-refuses-leads").with("now", self.term)
        } else if let Some(other) = conflicting_vote {
            Text::new("raft-refuses-voted").with("other", other)
        } else if request.last_term < self.log.last_term() {
            Text::new("raft-refuses-log-term")
                .with("last", request.last_term)
                .with("mine", self.log.last_term())
        } else {
            Text::new("raft-refuses-log").with("last", request.last_index).with("mine", self.log.last_index())
        };
        reason.with("candidate", candidate).with("term", request.term)
    }

    /// Starts transferring leadership to the most up-to-date voter. The host should stop proposing commands
    /// while there is a [`Self::transfer_target`].
    ///
    /// Returns false if this replica is not the leader, a transfer is in progress, or there is no other
    /// voter.
    pub fn transfer_leadership(&mut self, ctx: &mut RaftCtx<'_>) -> bool {
        if self.role != Role::Leader || self.transfer.is_some() {
            return false;
        }
        let voters = self.progress.iter().filter(|(peer, _)| self.is_voter(NodeId(**peer)));
        let target = voters.max_by_key(|(_, progress)| progress.matched).map(|(peer, _)| NodeId(*peer));
        self.transfer = target.map(|to| (to, ctx.elapsed()));
        self.advance_transfer(ctx);
        target.is_some()
    }

    /// Sends TimeoutNow once the target has the whole log. Abandons the transfer after an election timeout.
    pub(super) fn advance_transfer(&mut self, ctx: &mut RaftCtx<'_>) {
        let Some((to, started_at)) = self.transfer else { return };
        if ctx.elapsed().saturating_sub(started_at) > self.config.election_max {
            self.transfer = None;
        } else if self.progress.get(&to.0).is_some_and(|progress| progress.matched == self.log.last_index()) {
            // The target can now be elected at any moment, so the lease is no longer safe.
            self.timeout_now_sent = true;
            if self.config.planted_bug != PlantedBug::LeaseOutlivesTransfer {
                self.lease_until = 0;
            }
            ctx.send(to, Raft::TimeoutNow { term: self.term });
        }
    }
}
