//! The leader's state for one follower (LearnerHandler.java).

use netsplit_sim::time::Nanos;

/// A follower's connection and progress, as the leader tracks them.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Learner {
    pub connection: u64,
    pub messages_sent: u32,
    pub messages_received: u32,
    pub accepted_epoch: u64,
    /// The follower's current epoch and last zxid, from its ACKEPOCH.
    pub history: Option<(u64, u64)>,
    pub counts_toward_quorum: bool,
    /// Whether the follower has been sent its missing history, and so receives new proposals.
    pub forwarding: bool,
    /// Whether the follower has acknowledged NEWLEADER.
    pub synced: bool,
    pub acked_zxid: u64,
    /// The proposal whose acknowledgment is being timed: (zxid, time sent).
    pub timed_proposal: Option<(u64, Nanos)>,
    /// The latest proposal after that one, which is timed next.
    pub next_timed_proposal: Option<(u64, Nanos)>,
    pub last_heard: Nanos,
    pub connected_at: Nanos,
}

impl Learner {
    /// Records a proposal sent to a synchronized follower. Only one is timed at once (SyncLimitCheck in
    /// LearnerHandler.java).
    pub(super) fn record_proposal(&mut self, zxid: u64, now: Nanos) {
        if !self.synced {
            return;
        }
        match self.timed_proposal {
            None => self.timed_proposal = Some((zxid, now)),
            Some(_) => self.next_timed_proposal = Some((zxid, now)),
        }
    }

    pub(super) fn record_ack(&mut self, zxid: u64) {
        self.acked_zxid = self.acked_zxid.max(zxid);
        if self.timed_proposal.is_some_and(|(timed_zxid, _)| timed_zxid == zxid) {
            self.timed_proposal = self.next_timed_proposal.take();
        }
    }

    /// Whether the follower should be disconnected because it has been silent, or has owed an acknowledgment,
    /// for too long.
    pub(super) fn has_timed_out(&self, now: Nanos, init_limit: Nanos, sync_limit: Nanos) -> bool {
        let (start, limit) =
            if self.synced { (self.last_heard, sync_limit) } else { (self.connected_at, init_limit) };
        let is_ack_overdue =
            self.timed_proposal.is_some_and(|(_, sent)| now.saturating_sub(sent) >= sync_limit);
        now.saturating_sub(start) >= limit || is_ack_overdue
    }
}
