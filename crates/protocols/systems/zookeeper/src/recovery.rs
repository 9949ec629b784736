//! Zab's recovery: the steps from a leader's election to its first proposal.
//!
//! These are discovery (phase 1) and synchronization (phase 2) in Junqueira, Reed and Serafini 2011, as
//! implemented in Leader.java and LearnerHandler.java (Medeiros 2012, section 4). The election picks the
//! server with the latest history, so the leader synchronizes its followers to its own, and steps down if a
//! follower has a later one.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::view::Text;

use super::disk::Effect;
use super::leader::Phase;
use super::message::{Zab, epoch, epoch_start};
use super::params::PlantedBug;
use super::server::{Server, ZkCtx};

impl Server {
    /// Once a quorum has connected, chooses an epoch above any that its members have accepted.
    pub(super) fn discover(&mut self, ctx: &mut ZkCtx<'_>) {
        if self.leading.epoch > 0 || self.leading.learners.len() + 1 < self.majority() {
            return;
        }
        let mut latest = self.accepted_epoch;
        if self.config.broken != PlantedBug::IgnoresEpochs {
            latest =
                self.leading.learners.values().map(|learner| learner.accepted_epoch).fold(latest, u64::max);
        }
        self.accepted_epoch = latest + 1;
        self.leading.epoch = self.accepted_epoch;
        self.save_epochs(ctx);
        self.when_durable(Effect::OwnEpoch(self.accepted_epoch), ctx);
    }

    pub(super) fn announce_epoch(&mut self, ctx: &mut ZkCtx<'_>) {
        self.leading.announced = true;
        self.send_to_learners(&Zab::LeaderInfo(self.leading.epoch), |_| true, ctx);
        self.start_synchronization(ctx);
    }

    pub(super) fn handle_ack_epoch(&mut self, from: NodeId, history: (u64, u64), ctx: &mut ZkCtx<'_>) {
        let checks_history = self.config.broken != PlantedBug::IgnoresEpochs;
        if checks_history && history > (self.current_epoch, self.last_zxid()) {
            ctx.note(|| Text::new("zk-behind").with("follower", from));
            self.start_looking(ctx);
            return;
        }
        if self.leading.phase == Phase::Discovery {
            self.start_synchronization(ctx);
        } else {
            self.sync_follower(from.0, ctx);
        }
    }

    fn start_synchronization(&mut self, ctx: &mut ZkCtx<'_>) {
        let counted =
            self.learners(|learner| learner.history.is_some() && learner.counts_toward_quorum).len();
        if self.leading.phase != Phase::Discovery || !self.leading.announced || counted + 1 < self.majority()
        {
            return;
        }
        self.leading.phase = Phase::Synchronization;
        self.current_epoch = self.leading.epoch;
        self.save_epochs(ctx);
        for to in self.learners(|learner| learner.history.is_some()) {
            self.sync_follower(to, ctx);
        }
        self.when_durable(Effect::OwnNewLeader(self.leading.epoch), ctx);
    }

    /// Synchronizes a follower: sends DIFF, TRUNC or SNAP, then the uncommitted proposals, then NEWLEADER.
    ///
    /// The choice follows `syncFollower` in LearnerHandler.java since 3.5.0 (ZOOKEEPER-1413). A follower with
    /// extra transactions gets TRUNC only if the leader's next transaction, if any, is in the same epoch.
    /// Otherwise it gets a snapshot. After a TRUNC, ZooKeeper sends the missing transactions as proposals,
    /// while this model sends one DIFF.
    fn sync_follower(&mut self, to: u32, ctx: &mut ZkCtx<'_>) {
        let Some((_, follower_zxid)) = self.leading.learners.get(&to).and_then(|learner| learner.history)
        else {
            return;
        };
        let committed = if self.leading.phase == Phase::Broadcast {
            self.count_up_to(self.commit)
        } else {
            self.log.len()
        };
        let mut first_proposal = committed;
        if self.config.broken != PlantedBug::SkipsSynchronization {
            // Find the last transaction that both logs share.
            let shared = self.count_up_to(follower_zxid).min(committed);
            let last_shared = if shared == 0 { self.snapshot.zxid } else { self.zxid_at(shared - 1) };
            let missing = self.log.slice(shared, committed);
            let crosses_epoch = missing.first().is_some_and(|next| epoch(next.zxid) != epoch(follower_zxid));
            if follower_zxid < self.snapshot.zxid || last_shared < follower_zxid && crosses_epoch {
                // The snapshot contains only committed transactions, because it cannot be truncated later.
                first_proposal = self.count_up_to(self.tree.zxid);
                if last_shared < follower_zxid {
                    let (follower, follower_epoch) = (NodeId(to), epoch(follower_zxid));
                    ctx.notable(|| {
                        Text::new("zk-crosses").with("follower", follower).with("epoch", follower_epoch)
                    });
                }
                self.send_to_learner(to, Zab::Snap(Arc::new(self.tree.clone())), ctx);
            } else {
                if last_shared < follower_zxid {
                    self.send_to_learner(to, Zab::Trunc(last_shared), ctx);
                }
                if last_shared == follower_zxid || !missing.is_empty() {
                    self.send_to_learner(to, Zab::Diff(missing.into()), ctx);
                }
            }
        }
        for txn in self.log.slice(first_proposal, self.log.len()) {
            self.send_to_learner(to, Zab::Proposal(txn), ctx);
        }
        if let Some(learner) = self.leading.learners.get_mut(&to) {
            learner.forwarding = true;
        }
        self.send_to_learner(to, Zab::NewLeader(self.leading.epoch), ctx);
    }

    fn zxid_at(&self, index: usize) -> u64 {
        self.log.get(index).map_or(0, |txn| txn.zxid)
    }

    /// Once a quorum, including the leader, is synchronized, commits the leader's history and starts the
    /// broadcast phase.
    pub(super) fn establish(&mut self, ctx: &mut ZkCtx<'_>) {
        let synced = self.learners(|learner| learner.synced).len();
        if self.leading.phase != Phase::Synchronization
            || !self.leading.has_synced_epoch
            || synced + 1 < self.majority()
        {
            return;
        }
        self.leading.phase = Phase::Broadcast;
        self.leading.durable_zxid = epoch_start(self.leading.epoch);
        self.commit = self.last_zxid();
        self.apply_committed(ctx);
        self.serving = true;
        let (epoch, now) = (self.leading.epoch, ctx.elapsed());
        ctx.notable(|| Text::new("zk-leads").with("epoch", epoch).with("servers", synced as u64 + 1));
        // A new leader resets the timeout of every session.
        let sessions: Vec<u64> = self.tree.sessions.keys().copied().collect();
        for session in sessions {
            self.leading.session_deadlines.insert(session, 0);
            self.touch_session(session, now);
        }
        self.send_to_learners(&Zab::UpToDate(self.commit), |learner| learner.synced, ctx);
    }
}
