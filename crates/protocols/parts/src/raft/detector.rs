//! Lets the host's failure detector replace Raft's heartbeats.
//!
//! The *host* is the node that embeds the replica.
//!
//! In this mode, a follower that knows a leader has no election timer until the host suspects that leader.
//! The leader sends heartbeats only to followers that are behind.

use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;

use super::replica::{Progress, RaftCtx, Replica, Role};

impl Replica {
    /// Makes the replica rely on its host's failure detector instead of periodic heartbeats.
    #[must_use]
    pub fn with_detector(mut self) -> Self {
        self.uses_detector = true;
        self
    }

    /// Reports that the host suspects the leader. The replica campaigns after a delay drawn from
    /// `distribution`, unless it hears from the leader or the host calls [`Self::trust`] first.
    pub fn suspect(&mut self, distribution: &Distribution, ctx: &mut RaftCtx<'_>) {
        if self.role == Role::Follower && self.election_timer.is_none() {
            self.set_election_timer(distribution, ctx);
        }
    }

    /// Reports that the leader is alive after all, which cancels the pending election.
    pub fn trust(&mut self, ctx: &mut RaftCtx<'_>) {
        if self.role == Role::Follower && self.leader.is_some() {
            self.cancel_election_timer(ctx);
        }
    }

    /// Sends AppendEntries to one replica, even if there are no new entries. Does nothing unless this replica
    /// is the leader.
    pub fn send_heartbeat(&mut self, to: NodeId, ctx: &mut RaftCtx<'_>) {
        if self.role == Role::Leader {
            self.replicate_or_heartbeat(to, ctx);
        }
    }

    pub(super) fn cancel_election_timer(&mut self, ctx: &mut RaftCtx<'_>) {
        if let Some(timer) = self.election_timer.take() {
            ctx.cancel(timer);
        }
        // A timeout of 0 tells views that no timer is running.
        self.election_timeout = 0;
    }

    /// Returns whether a follower may lack an entry or the latest commit index.
    pub(super) fn is_behind(&self, progress: &Progress) -> bool {
        // Announcing a commit starts a heartbeat round, so an older round may mean an older commit index.
        progress.matched < self.log.last_index() || progress.round < self.round
    }
}
