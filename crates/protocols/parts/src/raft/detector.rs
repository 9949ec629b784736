//! A failure detector of the host's in the place of heartbeats: a follower that has a leader waits for nothing until its host
//! suspects that leader, and a leader that has nothing new to say is silent.

use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;

use super::replica::{Progress, RaftCtx, Replica, Role};

impl Replica {
    /// The same with a failure detector of its host's.
    #[must_use]
    pub fn with_detector(mut self) -> Self {
        self.detector = true;
        self
    }

    /// The host takes its leader for dead: it asks for votes after a time by this law, unless it has heard the leader by then, or is
    /// to trust it.
    pub fn suspect(&mut self, law: &Distribution, ctx: &mut RaftCtx<'_>) {
        if self.role == Role::Follower && self.election.is_none() {
            self.wait_for(law, ctx);
        }
    }

    /// Its leader lives after all.
    pub fn trust(&mut self, ctx: &mut RaftCtx<'_>) {
        if self.role == Role::Follower && self.leader.is_some() {
            self.rest(ctx);
        }
    }

    /// A leader says to another replica that it leads, whatever else there is to say.
    pub fn greet(&mut self, to: NodeId, ctx: &mut RaftCtx<'_>) {
        if self.role == Role::Leader {
            self.replicate(to, true, ctx);
        }
    }

    /// It waits for nothing.
    pub(super) fn rest(&mut self, ctx: &mut RaftCtx<'_>) {
        if let Some(timer) = self.election.take() {
            ctx.cancel(timer);
        }
        self.election_span = 0;
    }

    /// Whether a leader's heartbeat has something to say to another replica: it may lack an entry, or not know what is committed.
    pub(super) fn owes(&self, progress: &Progress) -> bool {
        progress.matched < self.log.last() || progress.round < self.round
    }
}
