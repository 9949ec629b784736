//! Zab's broadcast phase on the leader (Junqueira, Reed and Serafini 2011, phase 3), and `sync`.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::small;

use super::disk::Effect;
use super::leader::{PendingSync, Phase};
use super::message::{Txn, Zab, counter, epoch, epoch_start};
use super::server::{Server, ZkCtx};
use super::tree::Change;

impl Server {
    /// Proposes a client's write as a transaction. A duplicate is ignored. A request is refused if its
    /// session has moved to another server, except for opening and closing the session (checkSession in
    /// PrepRequestProcessor.java). Real ZooKeeper does not deduplicate requests: its clients must check
    /// before they retry.
    pub(super) fn propose(
        &mut self,
        server: NodeId,
        client: NodeId,
        number: u64,
        change: Change,
        ctx: &mut ZkCtx<'_>,
    ) {
        if self.leading.phase != Phase::Broadcast {
            return;
        }
        let outstanding = self.log.slice(self.count_up_to(self.tree.zxid), self.log.len());
        // The bits above the low 24 tell manual requests from the workload's, which are ordered separately.
        let is_same_sequence = |txn: &&Txn| txn.client == client && txn.number >> 24 == number >> 24;
        let mut from_client = outstanding.iter().filter(is_same_sequence);
        if self.tree.cached_result(client, number).is_some()
            || from_client.clone().any(|txn| txn.number == number)
        {
            return;
        }
        let is_overtaken = from_client.any(|txn| txn.number > number);
        let is_refused = match change {
            Change::Create(_, session) => self.belongs_elsewhere(session, server),
            Change::Delete(path) => {
                let owner = self.tree.children.get(&path).map(|znode| znode.owner);
                owner.is_some_and(|session| self.belongs_elsewhere(session, server))
            }
            Change::CreateSession | Change::CloseSession(..) => false,
            Change::Noop | Change::SetData(..) | Change::SetDataIfVersion(..) => {
                self.is_out_of_order(server, client, number, is_overtaken)
            }
        };
        if is_refused {
            if server == self.id {
                self.handle_session_moved(client, number, ctx);
            } else {
                self.send_to_learner(server.0, Zab::SessionMoved(client, number), ctx);
            }
            return;
        }
        let last = self.last_zxid();
        let count = if epoch(last) == self.leading.epoch { counter(last) } else { 0 };
        let txn = Txn { zxid: epoch_start(self.leading.epoch) | (count + 1), client, number, change };
        if change == Change::CreateSession {
            self.leading.session_owners.insert(txn.zxid, server);
        }
        let keep = self.log.len();
        self.log.push(txn);
        self.save_log(keep, Arc::new([txn]), ctx);
        let now = ctx.elapsed();
        for to in self.learners(|learner| learner.forwarding) {
            if let Some(learner) = self.leading.learners.get_mut(&to) {
                learner.record_proposal(txn.zxid, now);
            }
            self.send_to_learner(to, Zab::Proposal(txn), ctx);
        }
        self.when_durable(Effect::OwnAck(txn.zxid), ctx);
    }

    /// Commits, in order, the transactions that a quorum has on disk.
    pub(super) fn commit_acknowledged(&mut self, ctx: &mut ZkCtx<'_>) {
        if self.leading.phase != Phase::Broadcast {
            return;
        }
        let mut acked: Vec<u64> = self
            .leading
            .learners
            .values()
            .map(|learner| if learner.synced { learner.acked_zxid } else { 0 })
            .collect();
        acked.push(self.leading.durable_zxid);
        acked.resize(self.peers.len() + 1, 0);
        small::sort(&mut acked);
        let quorum_zxid = acked[acked.len() - self.majority()];
        let mut index = self.count_up_to(self.commit);
        while let Some(txn) = self.log.get(index).copied().filter(|txn| txn.zxid <= quorum_zxid) {
            index += 1;
            self.commit = txn.zxid;
            self.send_to_learners(&Zab::Commit(txn.zxid), |learner| learner.forwarding, ctx);
            self.apply_committed(ctx);
        }
        while let Some(PendingSync { zxid, server, client, number }) =
            self.leading.pending_syncs.first().copied()
        {
            if zxid > self.commit {
                break;
            }
            self.leading.pending_syncs.remove(0);
            self.answer_sync(server, client, number, ctx);
        }
    }

    /// Answers a `sync` in the commit stream, after all earlier proposals. It involves no quorum, so a leader
    /// that does not know it has been deposed answers too.
    pub(super) fn handle_sync(&mut self, server: NodeId, client: NodeId, number: u64, ctx: &mut ZkCtx<'_>) {
        let last = self.last_zxid();
        if last <= self.commit {
            self.answer_sync(server, client, number, ctx);
        } else {
            self.leading.pending_syncs.push(PendingSync { zxid: last, server, client, number });
        }
    }

    fn answer_sync(&mut self, server: NodeId, client: NodeId, number: u64, ctx: &mut ZkCtx<'_>) {
        if server == self.id {
            self.mark_ready(client, number, 0, ctx);
        } else {
            self.send_to_learner(server.0, Zab::Sync(client, number), ctx);
        }
    }
}
