//! A replica's state, and the dispatch of messages, timers and completed syncs to their handlers.
//!
//! A *ticket* is a number that identifies a disk sync. A heartbeat *round* is a counter that the leader sends and
//! followers echo, which shows how recent a reply is.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Context, NodeId, TimerId};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::config::{PlantedBug, RaftConfig};
use super::election::{Campaign, VoteRequest};
use super::log::Log;
use super::members::{Members, Roster};
use super::membership::Change;
use super::message::{Disk, LastLeader, Raft, Snapshot, Write};
use super::persistence::Effect;
use super::reads::PendingRead;
use super::replication::AppendResult;
use super::scene::Truncation;
use super::snapshot::PartialSnapshot;

/// The bit position of the group number in a sync ticket. The lower bits count the group's syncs.
pub const TICKET_GROUP_SHIFT: u32 = 40;

/// The value of `Replica::log_dirty_after` when the whole log has been written to disk.
pub(super) const LOG_CLEAN: u64 = u64::MAX;

/// A replica's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The election timeout has passed without contact from a leader.
    Election,
    /// The leader's next heartbeats are due.
    Heartbeat,
    /// The leader's batch of entries is due to be written and sent.
    Flush,
}

/// A replica's role in the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Responds to leaders and candidates.
    Follower,
    /// Runs a pre-vote to learn whether it could win an election.
    PreCandidate,
    /// Requests votes.
    Candidate,
    /// Accepts commands and replicates them.
    Leader,
}

/// A leader's replication state for one follower.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Progress {
    /// The index of the next entry to send (the paper's `nextIndex`).
    pub next: u64,
    /// The highest index known to match the leader's log (`matchIndex`).
    pub matched: u64,
    /// The leader's heartbeat round when `matched` last increased.
    pub matched_in_round: u64,
    /// The value of `next` at the previous heartbeat. Earlier entries are resent if the follower has stalled.
    pub next_at_heartbeat: u64,
    /// When the follower last replied, in the leader's elapsed time.
    pub heard_at: Nanos,
    /// The start of the pipelining window. Entries after this index and before `next` are in flight.
    pub window_start: u64,
    /// The value of `matched` at the previous heartbeat.
    pub matched_at_heartbeat: u64,
    /// The value of `matched` when a gap was last resent, so that each gap is resent only once.
    pub matched_at_resend: u64,
    /// The latest heartbeat round that the follower has acknowledged.
    pub round: u64,
    /// The index of the snapshot in flight, or 0.
    pub snapshot: u64,
    /// The latest snapshot transfer.
    pub chunk: SnapshotProgress,
    /// The value of `chunk` at the previous heartbeat.
    pub chunk_at_heartbeat: SnapshotProgress,
    /// Whether the leader is still searching for the point at which the logs match. It then sends one
    /// AppendEntries at a time, starting after `window_start`.
    pub probing: bool,
}

/// How much of a snapshot a follower has received.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Hash)]
pub struct SnapshotProgress {
    /// The last log index that the snapshot covers.
    pub index: u64,
    pub acknowledged_bytes: u32,
}

/// The context that a host passes to its replica.
pub type RaftCtx<'a> = Context<'a, Raft, Timer, Write>;

/// One server's Raft state. The [module documentation](super) explains how to host it.
///
/// Unless noted otherwise, times are the node's elapsed time since it started.
#[derive(Clone, Debug)]
pub struct Replica {
    pub(super) config: Arc<RaftConfig>,
    pub(super) initial_members: Members,
    pub(super) roster: Roster,
    pub(super) me: NodeId,
    /// The latest term seen (the paper's `currentTerm`).
    pub term: u64,
    /// The candidate voted for in that term (`votedFor`).
    pub vote: Option<NodeId>,
    /// The log, including entries that are not durable yet.
    pub log: Log,
    /// The latest snapshot.
    pub snapshot: Option<Arc<Snapshot>>,
    /// The configuration in effect, which is the latest in the log, whether or not it is committed.
    pub members: Members,
    /// The log index of that configuration, or 0 for the initial one.
    pub members_index: u64,
    pub role: Role,
    /// The leader of the current term, if known.
    pub leader: Option<NodeId>,
    /// The highest index known to be committed (`commitIndex`).
    pub commit: u64,
    /// The index and the term of the last entry that an earlier incarnation knew to be committed.
    commit_before_crash: DisplayOnly<CommittedEntry>,
    /// A snapshot that the host must take and load into its state machine.
    pub snapshot_to_load: Option<Arc<Snapshot>>,
    /// The ids of the reads that the host can now answer from its state machine.
    pub ready_reads: Vec<u64>,
    /// On a leader, the progress of every other replica, including non-voters, by node number.
    pub(crate) progress: Map<u32, Progress>,
    /// The index of the last durable entry.
    pub durable_index: u64,
    /// The number of conflicting entries discarded since the node started.
    pub truncated: u64,
    pub(super) last_truncation: DisplayOnly<Option<Truncation>>,
    pub(super) incoming_snapshot: Option<PartialSnapshot>,
    /// The number of snapshots installed from leaders since the node started.
    pub snapshots_installed: u64,
    /// Whether this leader has not heard from a quorum within an election timeout.
    pub(crate) in_doubt: bool,
    /// Whether the replica has been told to leave the cluster.
    pub(crate) leaving: bool,
    /// Whether a voter has reported this replica as removed, and no leader has contacted it since.
    pub(super) removed: bool,
    /// When the election timer was last set.
    pub election_started: Nanos,
    /// The current election timeout, or 0 if a failure detector has suspended it.
    pub election_timeout: Nanos,
    /// When the leader's lease expires.
    pub lease_until: Nanos,
    /// The latest term in which this replica was elected since the node started, or 0.
    pub elected_term: u64,
    /// How long its voters had been without a leader before that election, by the wall clock.
    pub leaderless_time: Nanos,
    /// The number of terms just before that election in which none of its voters heard from a leader.
    pub split_terms: u64,
    /// The lowest log index that the current event has changed. Invariant checks use it to skip unchanged entries.
    pub lowest_changed_index: Option<u64>,
    /// Whether the host's failure detector replaces periodic heartbeats.
    pub(super) uses_detector: bool,
    /// The set of votes or pre-votes received.
    pub(super) votes: u128,
    /// The index up to which the leader's own durable log counts toward a majority.
    pub(super) own_match_index: u64,
    pub(super) election_timer: Option<TimerId>,
    pub(super) heartbeat_timer: Option<TimerId>,
    /// When the leader's heartbeat timer last fired.
    pub(crate) last_heartbeat: Nanos,
    /// The number of election timeouts drawn, which keys the next draw.
    pub(super) election_timer_count: u64,
    /// When a leader last made contact, or may have.
    pub(super) leader_heard_at: Option<Nanos>,
    /// The latest leader that this replica knows of, which may be itself.
    pub(super) last_leader: LastLeader,
    /// The latest leader that any of this candidate's voters knows of.
    pub(super) voters_last_leader: LastLeader,
    /// The ticket of the latest sync requested.
    pub(super) requested_ticket: u64,
    /// The ticket of the latest sync completed.
    pub(super) synced_ticket: u64,
    /// The index after which the log differs from the disk, or [`LOG_CLEAN`] if all of it has been written.
    pub(super) log_dirty_after: u64,
    /// Whether `term`, `vote` or `leaving` differs from the disk.
    pub(super) term_dirty: bool,
    /// The log's new base, as `(index, term)`, if `snapshot` still has to be written.
    pub(super) unwritten_snapshot: Option<(u64, u64)>,
    /// Effects in order, each with the ticket that it waits for.
    /// Copies of the replica share them, because an overloaded disk has thousands.
    pub(super) deferred_effects: Arc<VecDeque<(u64, Effect)>>,
    /// The effects held back by [`Self::begin_batch`], or `None` outside a batch.
    pub(super) batched_effects: Option<Vec<Effect>>,
    pub(super) flush_scheduled: bool,
    /// The number of the latest heartbeat round.
    pub(super) round: u64,
    /// The rounds that no quorum has acknowledged yet, with their start times.
    pub(super) unconfirmed_rounds: VecDeque<(u64, Nanos)>,
    pub(super) pending_reads: Vec<PendingRead>,
    /// Whether the next flush must start a heartbeat round for pending reads.
    pub(super) needs_read_round: bool,
    /// The target and start time of a leadership transfer.
    pub(super) transfer: Option<(NodeId, Nanos)>,
    /// Whether this leader has told a transfer's target to start an election, which ends its use of leases.
    pub(super) timeout_now_sent: bool,
    pub(super) pending_changes: Vec<Change>,
    /// When this replica last asked to join or leave.
    pub(super) change_requested_at: Nanos,
}

impl Replica {
    /// Creates a follower with an empty log. If `initial_members` does not include it, it asks to join when
    /// it starts.
    pub fn new(me: NodeId, config: Arc<RaftConfig>, initial_members: Members) -> Self {
        Self {
            config,
            initial_members,
            roster: Roster::default(),
            me,
            term: 0,
            vote: None,
            log: Log::default(),
            snapshot: None,
            members: initial_members,
            members_index: 0,
            role: Role::Follower,
            leader: None,
            commit: 0,
            commit_before_crash: DisplayOnly::default(),
            snapshot_to_load: None,
            ready_reads: Vec::new(),
            progress: Map::new(),
            durable_index: 0,
            truncated: 0,
            last_truncation: DisplayOnly::default(),
            incoming_snapshot: None,
            snapshots_installed: 0,
            in_doubt: false,
            leaving: false,
            removed: false,
            election_started: 0,
            election_timeout: 0,
            lease_until: 0,
            elected_term: 0,
            leaderless_time: 0,
            split_terms: 0,
            lowest_changed_index: None,
            uses_detector: false,
            votes: 0,
            own_match_index: 0,
            election_timer: None,
            heartbeat_timer: None,
            last_heartbeat: 0,
            election_timer_count: 0,
            leader_heard_at: None,
            last_leader: LastLeader::default(),
            voters_last_leader: LastLeader::default(),
            requested_ticket: 0,
            synced_ticket: 0,
            log_dirty_after: LOG_CLEAN,
            term_dirty: false,
            unwritten_snapshot: None,
            deferred_effects: Arc::default(),
            batched_effects: None,
            flush_scheduled: false,
            round: 0,
            unconfirmed_rounds: VecDeque::new(),
            pending_reads: Vec::new(),
            needs_read_round: false,
            transfer: None,
            timeout_now_sent: false,
            pending_changes: Vec::new(),
            change_requested_at: 0,
        }
    }

    /// Makes this replica a member of one of several Raft groups. `roster` lists the group's possible
    /// members.
    ///
    /// Each `group` has its own range of sync tickets, so the host can pass every completed sync to all of
    /// its replicas. The host must tag messages and timers with the group itself.
    #[must_use]
    pub fn in_group(mut self, group: u32, roster: Roster) -> Self {
        self.roster = roster;
        self.requested_ticket = u64::from(group) << TICKET_GROUP_SHIFT;
        self.synced_ticket = self.requested_ticket;
        self
    }

    /// Returns whether `node` is a voter in the current configuration.
    pub(crate) fn is_voter(&self, node: NodeId) -> bool {
        self.members.voters() & self.roster.bit(node) != 0
    }

    /// Loads the persistent state from `disk`, without starting the replica.
    pub fn recall(&mut self, disk: &Disk) {
        self.term = disk.term;
        self.vote = disk.vote;
        self.leaving = disk.leaving;
        self.log = disk.log.clone();
        self.snapshot = disk.snapshot.clone();
        self.durable_index = self.log.last_index();
        self.commit = self.snapshot.as_ref().map_or(0, |snapshot| snapshot.index);
        self.snapshot_to_load = self.snapshot.clone();
        self.reload_members();
    }

    /// Remembers the commit index of the `crashed` incarnation for [`Self::displayed_commit`].
    pub fn keep_display_state(&mut self, crashed: &Self) {
        let commit = CommittedEntry { index: crashed.commit, term: crashed.log.term_at(crashed.commit) };
        *self.commit_before_crash = commit.max(*crashed.commit_before_crash);
    }

    /// Returns the commit index for a scene. It includes the entries of this log that a replica in `group` had committed
    /// before it crashed, because they stay committed although no replica may know it.
    pub fn displayed_commit(&self, group: &[&Self]) -> u64 {
        let forgotten = group.iter().map(|replica| *replica.commit_before_crash);
        let in_log = forgotten.filter(|entry| self.log.term_at(entry.index) == entry.term);
        in_log.map(|entry| entry.index).fold(self.commit, u64::max)
    }

    /// Starts or restarts the replica from the state on `disk`.
    pub fn start(&mut self, disk: &Disk, ctx: &mut RaftCtx<'_>) {
        self.recall(disk);
        // The whole log was just loaded, so all of it counts as changed.
        self.lowest_changed_index = Some(0);
        // The replica may have acknowledged a lease just before it crashed, so assume that it has just heard
        // a leader.
        self.leader_heard_at = (ctx.incarnation() > 0).then(|| ctx.elapsed());
        self.reset_election_timer(ctx);
        if !self.is_voter(self.me) {
            self.request_membership_change(ctx);
        }
    }

    /// Resets [`Self::lowest_changed_index`]. The host calls this before each event.
    pub fn begin_event(&mut self) {
        self.lowest_changed_index = None;
    }

    pub fn receive(&mut self, from: NodeId, message: Raft, ctx: &mut RaftCtx<'_>) {
        let accepts_stale_replies = self.config.planted_bug == PlantedBug::StaleReplies;
        match message {
            Raft::AppendEntries(append) => {
                if self.accept_leader(from, append.term, ctx) {
                    self.handle_append_entries(from, &append, ctx);
                }
            }
            Raft::InstallSnapshot { term, snapshot, offset, length, round } => {
                if self.accept_leader(from, term, ctx) {
                    self.handle_install_snapshot(from, snapshot, offset, length, round, ctx);
                }
            }
            Raft::InstallSnapshotResponse { term, index, offset, round } => {
                if term > self.term {
                    self.adopt_term(term, ctx);
                } else if term == self.term {
                    self.handle_chunk_ack(from, index, offset, round, ctx);
                }
            }
            Raft::RequestVote { term, last, last_term, is_pre_vote, transfer } => {
                self.handle_request_vote(
                    from,
                    VoteRequest { term, last_index: last, last_term, pre: is_pre_vote, transfer },
                    ctx,
                );
            }
            Raft::RequestVoteResponse { term, granted, is_pre_vote, last_leader } => {
                // A granted pre-vote carries the term that was asked about, which must not be adopted.
                if is_pre_vote && granted {
                    if self.role == Role::PreCandidate && term == self.term + 1 {
                        self.count_vote(from, ctx);
                    }
                } else if term > self.term {
                    self.adopt_term(term, ctx);
                } else if granted
                    && self.role == Role::Candidate
                    && (term == self.term || accepts_stale_replies)
                {
                    self.voters_last_leader = self.voters_last_leader.merge(last_leader);
                    self.count_vote(from, ctx);
                }
            }
            Raft::AppendEntriesResponse { term, success, index, round, previous } => {
                if term > self.term {
                    self.adopt_term(term, ctx);
                } else if term == self.term || (accepts_stale_replies && success) {
                    let result = if success {
                        AppendResult::Matched(index)
                    } else {
                        AppendResult::Rejected { hint: index, previous }
                    };
                    self.handle_append_reply(from, result, round, ctx);
                }
            }
            Raft::TimeoutNow { term } => {
                if term == self.term && self.role != Role::Leader && self.is_voter(self.me) {
                    self.become_candidate(Campaign::Transfer, ctx);
                }
            }
            Raft::ChangeMembership { node, add } => self.handle_change_request(from, node, add, ctx),
            Raft::Removed { index } => self.handle_removed(index, ctx),
        }
    }

    /// Follows the sender and returns true if its term is at least this replica's. Otherwise rejects the
    /// message.
    ///
    /// The rejection does not echo the heartbeat round. The sender may since have restarted, reset its round
    /// counter and won the current term, and would then misread the old round.
    fn accept_leader(&mut self, from: NodeId, term: u64, ctx: &mut RaftCtx<'_>) -> bool {
        if term > self.term {
            self.adopt_term(term, ctx);
        }
        if term < self.term {
            let reply = Raft::AppendEntriesResponse {
                term: self.term,
                success: false,
                index: 0,
                round: 0,
                previous: 0,
            };
            self.when_durable(Effect::Send(from, reply), ctx);
            return false;
        }
        self.follow_leader(from, ctx);
        true
    }

    pub fn timer(&mut self, timer: Timer, ctx: &mut RaftCtx<'_>) {
        match timer {
            Timer::Election => self.handle_election_timeout(ctx),
            Timer::Heartbeat => self.heartbeat(ctx),
            Timer::Flush => self.flush(ctx),
        }
    }

    /// Resumes after the host was too busy to drive the replica. The last `paused_for` nanoseconds do not
    /// count toward timeouts. Pass `timer_fired` if the host dropped a timer in the meantime, so that it is
    /// set again.
    pub(crate) fn resume(&mut self, paused_for: Nanos, timer_fired: bool, ctx: &mut RaftCtx<'_>) {
        let now = ctx.elapsed();
        if self.role == Role::Leader {
            self.progress
                .iter_mut()
                .for_each(|(_, peer)| peer.heard_at = now.min(peer.heard_at + paused_for));
            if timer_fired {
                self.heartbeat_timer = Some(ctx.set_timer(0, Timer::Heartbeat));
            }
        } else if timer_fired || paused_for > 0 {
            self.leader_heard_at = self.leader_heard_at.map(|heard_at| now.min(heard_at + paused_for));
            self.election_started = now.min(self.election_started + paused_for);
            if let Some(timer) = self.election_timer.take() {
                ctx.cancel(timer);
            }
            let remaining = (self.election_started + self.election_timeout).saturating_sub(now);
            self.election_timer = Some(ctx.set_timer(remaining, Timer::Election));
        }
    }

    /// Handles a completed sync by running the effects that waited for it. Ignores other groups' tickets.
    pub fn synced(&mut self, ticket: u64, ctx: &mut RaftCtx<'_>) {
        if ticket >> TICKET_GROUP_SHIFT != self.requested_ticket >> TICKET_GROUP_SHIFT {
            return;
        }
        self.synced_ticket = self.synced_ticket.max(ticket);
        let deferred = Arc::make_mut(&mut self.deferred_effects);
        let pop_ready = || deferred.pop_front_if(|(needed, _)| *needed <= ticket);
        for (_, effect) in Vec::from_iter(std::iter::from_fn(pop_ready)) {
            self.run_effect(effect, ctx);
        }
    }

    /// Returns the replicas that a leader replicates to. For any other role, returns the other voters.
    pub fn peers(&self) -> Vec<NodeId> {
        if self.role == Role::Leader {
            self.progress.keys().map(|peer| NodeId(*peer)).collect()
        } else {
            let initial_voters = if self.members_index == 0 { self.initial_members.voters() } else { 0 };
            self.roster
                .nodes(self.members.voters() | initial_voters)
                .filter(|node| *node != self.me)
                .collect()
        }
    }

    /// Moves to a higher term as a follower that has not voted.
    pub(super) fn adopt_term(&mut self, term: u64, ctx: &mut RaftCtx<'_>) {
        assert!(term > self.term, "the term must increase");
        let was_leader = self.role == Role::Leader;
        self.term = term;
        self.vote = None;
        self.term_dirty = true;
        self.step_down(ctx);
        if was_leader {
            ctx.notable(|| Text::new("raft-stepped-down").with("term", term));
        }
    }

    /// Returns whether this is a leader that has committed an entry in its own term, so that its commit index
    /// is current.
    pub fn has_committed_in_term(&self) -> bool {
        self.role == Role::Leader && self.log.term_at(self.commit) == self.term
    }

    /// Returns whether this replica is not a voter, or has been told that it was removed.
    pub fn is_excluded(&self) -> bool {
        self.removed || !self.is_voter(self.me)
    }

    pub fn me(&self) -> NodeId {
        self.me
    }

    /// Returns the configured lease duration, or 0 if leases are disabled.
    pub fn lease(&self) -> Nanos {
        self.config.lease
    }

    /// Returns the target of the leadership transfer in progress.
    pub fn transfer_target(&self) -> Option<NodeId> {
        self.transfer.map(|(to, _)| to)
    }

    /// Iterates over the nodes that voted for this replica.
    pub(crate) fn votes_received(&self) -> impl Iterator<Item = NodeId> {
        self.roster.nodes(self.votes)
    }

    /// Hashes the replica's state, including only the last 64 log entries.
    pub fn digest(&self) -> u64 {
        Digest::new()
            .add(self.term)
            .add(self.vote.map_or(0, |vote| u64::from(vote.0) + 1))
            .add(self.commit)
            .add(self.role as u64)
            .add(self.members.digest())
            .add(self.log.base_index())
            .all(self.log.iter().rev().take(64).map(|(_, entry)| entry.digest()))
            .add(self.log.last_index())
            .end()
    }
}

/// The last entry that a replica knew to be committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, PartialOrd, Ord)]
struct CommittedEntry {
    pub index: u64,
    pub term: u64,
}
