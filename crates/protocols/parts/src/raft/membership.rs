//! Membership changes.
//!
//! By default, a leader adds or removes one server at a time (dissertation, sections 4.1 to 4.3). It first
//! commits an entry in its own term, which fixes a bug found in 2015. With joint consensus, it can change any
//! number of servers at once (paper, section 6). A new server catches up as a non-voter, in rounds
//! (dissertation, section 4.2.1).
//!
//! A *configuration* ([`Members`]) holds the voters as bit sets, and `roster` maps nodes to bits.
//! A *planted bug* is a deliberate mistake for learners to find.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::config::PlantedBug;
use super::members::Members;
use super::message::{Payload, Raft};
use super::replica::{Progress, RaftCtx, Replica, Role};

/// The number of catch-up rounds after which a new server is rejected as too slow. It may ask again.
const MAX_CATCH_UP_ROUNDS: u32 = 10;

/// A membership change that the leader has been asked for but has not started.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Change {
    node: NodeId,
    /// True to add the node, false to remove it.
    add: bool,
    /// The number of the current catch-up round, from 1.
    round: u32,
    /// The leader's last index when the round started. The round ends when the node has that entry.
    round_target: u64,
    round_started: Nanos,
}

impl Replica {
    /// Returns the configuration that was in effect at `index`.
    pub(super) fn members_at(&self, index: u64) -> Members {
        let (members, _) = self.latest_members(index);
        members
    }

    /// Returns the latest configuration at or before `until`, with the index at which it took effect.
    fn latest_members(&self, until: u64) -> (Members, u64) {
        let entries = self.log.iter().rev().filter(|(index, _)| *index <= until);
        let in_log = entries.into_iter().find_map(|(index, entry)| match entry.payload {
            Payload::Members(members) => Some((members, index)),
            _ => None,
        });
        let snapshot = self.snapshot.as_ref().filter(|snapshot| snapshot.index <= until);
        let fallback =
            snapshot.map_or((self.initial_members, 0), |snapshot| (snapshot.members, snapshot.index));
        in_log.unwrap_or(fallback)
    }

    /// Returns the latest configuration that this replica knows to be committed.
    pub fn committed_members(&self) -> Members {
        self.members_at(self.commit)
    }

    /// Switches to the latest configuration in the log, whether or not it is committed.
    pub(super) fn reload_members(&mut self) {
        let end_of_log = u64::MAX;
        (self.members, self.members_index) = self.latest_members(end_of_log);
    }

    /// Returns the previous configuration while the current one is uncommitted, and an empty one afterward.
    /// The leader keeps replicating to removed servers until then.
    pub(super) fn previous_members(&self) -> Members {
        let is_uncommitted = self.members_index > self.commit;
        if is_uncommitted { self.members_at(self.members_index - 1) } else { Members::default() }
    }

    /// Returns whether this replica may start an election. A server whose removal is uncommitted still may,
    /// because it might be the only one that can commit that entry (dissertation, section 4.2.2).
    pub(super) fn can_campaign(&self) -> bool {
        !self.removed
            && (self.is_voter(self.me) || self.previous_members().voters() & self.roster.bit(self.me) != 0)
    }

    /// Tells a candidate if a committed configuration excludes it. Leaders no longer contact it, so it would
    /// otherwise campaign forever. etcd does the same when a removed server connects.
    pub(super) fn notify_if_removed(&self, candidate: NodeId, ctx: &mut RaftCtx<'_>) {
        let index = self.members_index;
        if index > 0 && index <= self.commit && !self.is_voter(candidate) {
            ctx.send(candidate, Raft::Removed { index });
        }
    }

    /// Handles the news that the committed configuration at `index` excludes this replica. Unless it knows a
    /// later configuration, it stops campaigning until it hears from a leader.
    pub(super) fn handle_removed(&mut self, index: u64, ctx: &mut RaftCtx<'_>) {
        if self.role != Role::Leader && self.members_index <= index {
            self.removed = true;
            self.step_down(ctx);
        }
    }

    /// Switches the leader to a configuration that it has just appended.
    pub(super) fn activate_members(&mut self, members: Members, index: u64, ctx: &RaftCtx<'_>) {
        self.members = members;
        self.members_index = index;
        for node in self.roster.nodes(members.voters()) {
            self.track_progress(node, ctx);
        }
    }

    /// Starts replicating to `node`, beginning with the last entry, unless the leader already does.
    fn track_progress(&mut self, node: NodeId, ctx: &RaftCtx<'_>) {
        if node != self.me {
            let progress = Progress::new(self.log.last_index().saturating_sub(1), ctx.elapsed());
            self.progress.get_or_insert_with(node.0, || progress);
        }
    }

    /// Asks the leader to remove this replica, and keeps asking until it has. Returns false if the replica is
    /// already leaving or is not a voter.
    pub fn leave(&mut self, ctx: &mut RaftCtx<'_>) -> bool {
        if self.leaving || !self.is_voter(self.me) {
            return false;
        }
        self.leaving = true;
        // `leaving` is stored in the same disk record as the term.
        self.term_dirty = true;
        self.persist(ctx);
        self.request_membership_change(ctx);
        true
    }

    /// Removes the voter that has been silent the longest, if that is more than two election timeouts.
    /// Returns false if there is none or this replica is not the leader.
    pub fn remove_silent(&mut self, ctx: &mut RaftCtx<'_>) -> bool {
        let now = ctx.elapsed();
        let voters = self.progress.iter().filter(|(node, _)| self.is_voter(NodeId(**node)));
        let least_recent = voters.min_by_key(|(_, progress)| progress.heard_at);
        let is_silent =
            |progress: &Progress| now.saturating_sub(progress.heard_at) > 2 * self.config.election_max;
        match least_recent.filter(|(_, progress)| is_silent(progress)).map(|(node, _)| NodeId(*node)) {
            Some(node) if self.role == Role::Leader => {
                let add = false;
                self.queue_change(node, add, ctx);
                true
            }
            _ => false,
        }
    }

    /// Asks to join if this replica is not a voter, or to be removed if it is leaving.
    pub(super) fn request_membership_change(&mut self, ctx: &mut RaftCtx<'_>) {
        let add = !self.is_voter(self.me);
        // There is nothing to ask for if a voter is staying, or if a leaving replica is already out.
        if add == self.leaving {
            return;
        }
        self.change_requested_at = ctx.elapsed();
        if self.role == Role::Leader {
            self.queue_change(self.me, add, ctx);
            return;
        }
        let recipients = self.leader.map_or_else(|| self.peers(), |leader| vec![leader]);
        ctx.send_all(recipients, &Raft::ChangeMembership { node: self.me, add });
    }

    pub(super) fn retry_leave_request(&mut self, ctx: &mut RaftCtx<'_>) {
        let waited = ctx.elapsed().saturating_sub(self.change_requested_at);
        if self.leaving && self.is_voter(self.me) && waited >= self.config.election_min {
            self.request_membership_change(ctx);
        }
    }

    /// Queues a change on the leader. A follower forwards it, but only if it came directly from the affected
    /// node.
    pub(super) fn handle_change_request(
        &mut self,
        from: NodeId,
        node: NodeId,
        add: bool,
        ctx: &mut RaftCtx<'_>,
    ) {
        if self.role == Role::Leader {
            self.queue_change(node, add, ctx);
        } else if from == node
            && let Some(leader) = self.leader.filter(|leader| *leader != from)
        {
            ctx.send(leader, Raft::ChangeMembership { node, add });
        }
    }

    fn queue_change(&mut self, node: NodeId, add: bool, ctx: &mut RaftCtx<'_>) {
        assert!(self.role == Role::Leader, "only a leader changes the membership");
        let is_member = self.members.new & self.roster.bit(node) != 0;
        let is_already_done = is_member == add;
        if is_already_done || self.pending_changes.iter().any(|change| change.node == node) {
            return;
        }
        if add {
            self.track_progress(node, ctx);
            self.replicate_or_heartbeat(node, ctx);
        }
        self.pending_changes.push(Change {
            node,
            add,
            round: 1,
            round_target: self.log.last_index(),
            round_started: ctx.elapsed(),
        });
        self.advance_membership_changes(ctx);
    }

    /// Appends a new configuration if a requested change is ready and it is safe to start one.
    pub(super) fn advance_membership_changes(&mut self, ctx: &mut RaftCtx<'_>) {
        if self.role != Role::Leader || self.pending_changes.is_empty() {
            return;
        }
        self.reject_slow_servers(ctx.elapsed());
        let mut ready = self.advance_catch_up(ctx.elapsed());
        let bug = self.config.planted_bug;
        let committed_in_term = self.has_committed_in_term() || bug == PlantedBug::EarlyMembershipChange;
        let previous_change_committed =
            self.members_index <= self.commit || bug == PlantedBug::OverlappingMembershipChanges;
        let is_safe_to_start = committed_in_term && previous_change_committed && !self.members.is_joint();
        if ready.is_empty() {
            return;
        }
        if !is_safe_to_start {
            return self.ensure_entry_in_term("raft-no-op-for-change", ctx);
        }
        if !self.config.joint_consensus {
            ready.truncate(1);
        }
        let mut new = self.members.new;
        for change in &ready {
            let bit = self.roster.bit(change.node);
            new = if change.add { new | bit } else { new & !bit };
        }
        self.pending_changes.retain(|change| ready.iter().all(|started| started.node != change.node));
        // Never remove the last voter.
        if new == 0 {
            return;
        }
        let old = if self.config.joint_consensus { self.members.new } else { 0 };
        let Change { node, add, .. } = ready[0];
        ctx.notable(|| Text::new(if add { "raft-adds" } else { "raft-removes" }).with("server", node));
        self.propose(Payload::Members(Members { new, old }), ctx);
    }

    /// Drops the requests of new servers whose last allowed catch-up round was still too slow.
    fn reject_slow_servers(&mut self, now: Nanos) {
        self.pending_changes.retain(|change| {
            let matched = self.progress.get(&change.node.0).map_or(0, |progress| progress.matched);
            let too_slow = change.add
                && matched >= change.round_target
                && change.round >= MAX_CATCH_UP_ROUNDS
                && now.saturating_sub(change.round_started) >= self.config.election_min;
            if too_slow && !self.members.contains(change.node) {
                self.progress.remove(&change.node.0);
            }
            !too_slow
        });
    }

    /// Starts new catch-up rounds where needed, and returns the changes that are ready. A removal is always
    /// ready.
    fn advance_catch_up(&mut self, now: Nanos) -> Vec<Change> {
        let mut ready = Vec::new();
        for change in &mut self.pending_changes {
            let matched = self.progress.get(&change.node.0).map_or(0, |progress| progress.matched);
            if !change.add {
                ready.push(*change);
            } else if matched >= change.round_target {
                // If a round took less than an election timeout, the remaining entries will arrive about as
                // quickly.
                if now.saturating_sub(change.round_started) < self.config.election_min {
                    ready.push(*change);
                } else {
                    change.round += 1;
                    change.round_target = self.log.last_index();
                    change.round_started = now;
                }
            }
        }
        ready
    }

    /// Takes the leader's next step after the latest configuration has been committed.
    pub(super) fn members_committed(&mut self, ctx: &mut RaftCtx<'_>) {
        if self.role != Role::Leader {
            return;
        }
        if self.members.is_joint() {
            // Leave the joint configuration, even if an earlier leader started the change.
            self.propose(Payload::Members(Members { new: self.members.new, old: 0 }), ctx);
            return;
        }
        // A final heartbeat tells the removed servers that the change is committed.
        let is_removed = |node: NodeId| {
            !self.is_voter(node) && self.pending_changes.iter().all(|change| change.node != node)
        };
        let removed: Vec<NodeId> = self.peers().into_iter().filter(|node| is_removed(*node)).collect();
        for node in removed {
            self.replicate_or_heartbeat(node, ctx);
            self.progress.remove(&node.0);
        }
        if !self.is_voter(self.me) {
            for peer in self.peers() {
                self.replicate_or_heartbeat(peer, ctx);
            }
            let term = self.term;
            ctx.notable(|| Text::new("raft-left").with("term", term));
            self.step_down(ctx);
        }
    }
}
