//! The leader's state for one follower (LearnerHandler.java).

use netsplit_sim::time::Nanos;

/// A follower's connection and progress, as the leader tracks them.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Learner {
    pub link: u64,
    pub sent: u32,
    pub got: u32,
    pub accepted: u64,
    /// The follower's current epoch and last zxid, from its ACKEPOCH.
    pub history: Option<(u64, u64)>,
    pub counts: bool,
    /// Whether the follower has been sent its missing history, and so receives new proposals.
    pub forwarding: bool,
    /// Whether the follower has acknowledged NEWLEADER.
    pub synced: bool,
    pub acked: u64,
    /// The proposal whose acknowledgment is being timed, and the latest one after it: (zxid, time sent).
    pub waits: [Option<(u64, Nanos)>; 2],
    pub heard: Nanos,
    pub since: Nanos,
}

impl Learner {
    /// Records a proposal sent to a synchronized follower. Only one is timed at once (SyncLimitCheck in
    /// LearnerHandler.java).
    pub(super) fn proposed(&mut self, zxid: u64, now: Nanos) {
        if self.synced {
            self.waits[usize::from(self.waits[0].is_some())] = Some((zxid, now));
        }
    }

    pub(super) fn acknowledged(&mut self, zxid: u64) {
        self.acked = self.acked.max(zxid);
        if self.waits[0].is_some_and(|(waits, _)| waits == zxid) {
            self.waits = [self.waits[1], None];
        }
    }

    /// Whether the follower should be disconnected because it has been silent, or has owed an acknowledgment,
    /// for too long.
    pub(super) fn late(&self, now: Nanos, init: Nanos, sync: Nanos) -> bool {
        let (start, limit) = if self.synced { (self.heard, sync) } else { (self.since, init) };
        let waits = self.waits[0].is_some_and(|(_, sent)| now.saturating_sub(sent) >= sync);
        now.saturating_sub(start) >= limit || waits
    }
}
