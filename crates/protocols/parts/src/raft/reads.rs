//! Linearizable reads that bypass the log: ReadIndex and leases (dissertation, section 6.4).
//!
//! A leader can answer a read from its state machine if three conditions hold:
//!
//! 1. It has committed an entry in its own term. Until then, its commit index may be out of date.
//! 2. Its state has reached the commit index that it had when the read arrived.
//! 3. It was still the leader after the read arrived.
//!
//! ReadIndex confirms the last condition with a round of heartbeats that a majority acknowledges. A lease
//! relies on time instead: a follower that acknowledges a heartbeat grants no vote for the minimum election
//! timeout.
//!
//! The *host* is the node that embeds the replica. A *planted bug* is a deliberate
//! mistake for learners to find.

use netsplit_sim::NodeId;

use super::config::PlantedBug;
use super::replica::{RaftCtx, Replica, Role};

/// A read that is waiting for the leader to confirm its leadership.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingRead {
    /// The host's id for the read.
    id: u64,
    /// The heartbeat round that a quorum must acknowledge. `None` until the leader has committed an entry in
    /// its term.
    round: Option<u64>,
    /// The read index: the commit index that the state must reach.
    index: u64,
}

impl Replica {
    /// Starts a read on the leader. `id` appears in [`Self::ready_reads`] once the host can safely answer it.
    pub fn read(&mut self, id: u64, ctx: &mut RaftCtx<'_>) {
        let skips_term_check = self.config.planted_bug == PlantedBug::EarlyReadIndex;
        if !self.has_committed_in_term() && !skips_term_check {
            self.pending_reads.push(PendingRead { id, round: None, index: 0 });
            self.ensure_entry_in_term("raft-no-op-for-read", ctx);
        } else if self.has_lease(ctx) {
            self.ready_reads.push(id);
        } else {
            // Wait for the round that the next flush starts.
            self.pending_reads.push(PendingRead { id, round: Some(self.round + 1), index: self.commit });
            self.needs_read_round = true;
            self.schedule_flush(ctx);
        }
    }

    /// Returns whether the leader holds a lease, so that no other leader can have been elected.
    fn has_lease(&self, ctx: &RaftCtx<'_>) -> bool {
        self.config.lease > 0 && self.has_committed_in_term() && ctx.elapsed() < self.lease_until
    }

    /// Starts a new round, so that replies to later heartbeats can be distinguished from replies to earlier
    /// ones.
    pub(super) fn start_heartbeat_round(&mut self, ctx: &RaftCtx<'_>) {
        self.round += 1;
        self.unconfirmed_rounds.push_back((self.round, ctx.elapsed()));
    }

    /// Starts a round for the reads that were waiting for the first commit in this term.
    pub(super) fn start_deferred_reads(&mut self, ctx: &mut RaftCtx<'_>) {
        if !self.has_committed_in_term() {
            return;
        }
        for read in self.pending_reads.iter_mut().filter(|read| read.round.is_none()) {
            read.round = Some(self.round + 1);
            read.index = self.commit;
            self.needs_read_round = true;
        }
        if self.needs_read_round {
            self.schedule_flush(ctx);
        }
    }

    /// Extends the lease and releases reads for every round that a quorum has now acknowledged.
    pub(super) fn process_round_acks(&mut self, ctx: &RaftCtx<'_>) {
        if self.role != Role::Leader {
            return;
        }
        let awaited_rounds = self.pending_reads.iter().filter_map(|read| read.round);
        let oldest_unconfirmed = self.unconfirmed_rounds.front().map(|(round, _)| *round);
        let Some(earliest) = awaited_rounds.chain(oldest_unconfirmed).min() else { return };
        if !self.quorum_has_reached(earliest, self.round, |progress| progress.round) {
            return;
        }
        let confirmed_round = self.quorum_value(|node: NodeId| {
            if node == self.me {
                self.round
            } else {
                self.progress.get(&node.0).map_or(0, |progress| progress.round)
            }
        });
        while let Some(&(round, sent_at)) = self.unconfirmed_rounds.front()
            && round <= confirmed_round
        {
            self.unconfirmed_rounds.pop_front();
            let lease_start =
                if self.config.planted_bug == PlantedBug::LeaseFromAck { ctx.elapsed() } else { sent_at };
            let lease_duration = match self.config.planted_bug {
                PlantedBug::LeaseTooLong => self.config.election_max,
                _ => self.config.lease,
            };
            // Once a leadership transfer has sent TimeoutNow, its target can be elected at any moment.
            if !self.timeout_now_sent || self.config.planted_bug == PlantedBug::LeaseOutlivesTransfer {
                self.lease_until = self.lease_until.max(lease_start.saturating_add(lease_duration));
            }
        }
        let commit = self.commit;
        let ready = &mut self.ready_reads;
        self.pending_reads.retain(|read| {
            let is_ready = read.round.is_some_and(|needed| needed <= confirmed_round) && read.index <= commit;
            if is_ready {
                ready.push(read.id);
            }
            !is_ready
        });
    }
}
