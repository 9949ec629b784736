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
use super::leader::Stage;
use super::message::{Zab, epoch};
use super::params::Broken;
use super::server::{Server, ZkCtx};

impl Server {
    /// Once a quorum has connected, chooses an epoch above any that its members have accepted.
    pub(super) fn discover(&mut self, ctx: &mut ZkCtx<'_>) {
        if self.leading.epoch > 0 || self.leading.learners.len() + 1 < self.majority() {
            return;
        }
        let mut latest = self.accepted;
        if self.config.broken != Broken::Epochs {
            latest = self.leading.learners.values().map(|l| l.accepted).fold(latest, u64::max);
        }
        self.accepted = latest + 1;
        self.leading.epoch = self.accepted;
        self.save_epochs(ctx);
        self.when_durable(Effect::OwnEpoch(self.accepted), ctx);
    }

    pub(super) fn announce(&mut self, ctx: &mut ZkCtx<'_>) {
        self.leading.announced = true;
        self.down_all(&Zab::LeaderInfo(self.leading.epoch), |_| true, ctx);
        self.synchronise(ctx);
    }

    pub(super) fn acknowledged_epoch(&mut self, from: NodeId, history: (u64, u64), ctx: &mut ZkCtx<'_>) {
        let compares = self.config.broken != Broken::Epochs;
        if compares && history > (self.current, self.last()) {
            ctx.note(|| Text::new("zk-behind").with("follower", from));
            self.look(ctx);
            return;
        }
        if self.leading.stage == Stage::Discovery {
            self.synchronise(ctx);
        } else {
            self.bring_in_line(from.0, ctx);
        }
    }

    fn synchronise(&mut self, ctx: &mut ZkCtx<'_>) {
        let counted = self.learners(|l| l.history.is_some() && l.counts).len();
        if self.leading.stage != Stage::Discovery || !self.leading.announced || counted + 1 < self.majority()
        {
            return;
        }
        self.leading.stage = Stage::Synchronisation;
        self.current = self.leading.epoch;
        self.save_epochs(ctx);
        for to in self.learners(|l| l.history.is_some()) {
            self.bring_in_line(to, ctx);
        }
        self.when_durable(Effect::OwnNewLeader(self.leading.epoch), ctx);
    }

    /// Synchronizes a follower: sends DIFF, TRUNC or SNAP, then the uncommitted proposals, then NEWLEADER.
    ///
    /// The choice follows `syncFollower` in LearnerHandler.java since 3.5.0 (ZOOKEEPER-1413). A follower with
    /// extra transactions gets TRUNC only if the leader's next transaction, if any, is in the same epoch.
    /// Otherwise it gets a snapshot. After a TRUNC, ZooKeeper sends the missing transactions as proposals,
    /// while this model sends one DIFF.
    fn bring_in_line(&mut self, to: u32, ctx: &mut ZkCtx<'_>) {
        let Some((_, theirs)) = self.leading.learners.get(&to).and_then(|l| l.history) else { return };
        let committed =
            if self.leading.stage == Stage::Broadcast { self.place(self.commit) } else { self.log.len() };
        let mut proposed = committed;
        if self.config.broken != Broken::Synchronisation {
            // Find the last transaction that both logs share.
            let shared = self.place(theirs).min(committed);
            let last = if shared == 0 { self.base.zxid } else { self.zxid_at(shared - 1) };
            let lacks = self.log.slice(shared, committed);
            let crosses = lacks.first().is_some_and(|next| epoch(next.zxid) != epoch(theirs));
            if theirs < self.base.zxid || last < theirs && crosses {
                // The snapshot contains only committed transactions, because it cannot be truncated later.
                proposed = self.place(self.tree.zxid);
                if last < theirs {
                    let (follower, of) = (NodeId(to), epoch(theirs));
                    ctx.notable(|| Text::new("zk-crosses").with("follower", follower).with("epoch", of));
                }
                self.down(to, Zab::Snap(Arc::new(self.tree.clone())), ctx);
            } else {
                if last < theirs {
                    self.down(to, Zab::Trunc(last), ctx);
                }
                if last == theirs || !lacks.is_empty() {
                    self.down(to, Zab::Diff(lacks.into()), ctx);
                }
            }
        }
        for txn in self.log.slice(proposed, self.log.len()) {
            self.down(to, Zab::Proposal(txn), ctx);
        }
        if let Some(learner) = self.leading.learners.get_mut(&to) {
            learner.forwarding = true;
        }
        self.down(to, Zab::NewLeader(self.leading.epoch), ctx);
    }

    fn zxid_at(&self, place: usize) -> u64 {
        self.log.get(place).map_or(0, |txn| txn.zxid)
    }

    /// Once a quorum, including the leader, is synchronized, commits the leader's history and starts the
    /// broadcast phase.
    pub(super) fn establish(&mut self, ctx: &mut ZkCtx<'_>) {
        let synced = self.learners(|l| l.synced).len();
        if self.leading.stage != Stage::Synchronisation
            || !self.leading.entered
            || synced + 1 < self.majority()
        {
            return;
        }
        self.leading.stage = Stage::Broadcast;
        self.leading.durable = self.leading.epoch << 32;
        self.commit = self.last();
        self.apply(ctx);
        self.serving = true;
        let (epoch, now) = (self.leading.epoch, ctx.elapsed());
        ctx.notable(|| Text::new("zk-leads").with("epoch", epoch).with("servers", synced as u64 + 1));
        // A new leader resets the timeout of every session.
        let sessions: Vec<u64> = self.tree.sessions.keys().copied().collect();
        for session in sessions {
            self.leading.sessions.insert(session, 0);
            self.touch(session, now);
        }
        self.down_all(&Zab::UpToDate(self.commit), |l| l.synced, ctx);
    }
}
