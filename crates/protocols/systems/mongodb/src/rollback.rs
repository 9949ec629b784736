//! Rollback ("recover to a timestamp"), and initial sync for a member that is empty or too stale.

use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;

use super::disk::{Snapshot, Write};
use super::fetch::Step;
use super::message::{Mongo, State};
use super::oplog::{Op, OpTime, Oplog};
use super::scene::Rollback;
use super::server::{Effect, RolledBackWrite, Server, ServerCtx};
use netsplit_parts::names;
use netsplit_parts::store::Store;

/// The number of entries compared per batch (`rollbackRemoteOplogQueryBatchSize`).
const BATCH_SIZE: u64 = 2000;

impl Server {
    /// Starts a rollback, because the source does not have this member's last entry.
    pub(super) fn roll_back(&mut self, from: NodeId, ctx: &mut ServerCtx<'_>) {
        if self.state == State::Primary {
            // A primary-elect does not roll back. It ends catch-up with the entries that it has.
            return self.become_writable(ctx);
        }
        self.state = State::Rollback;
        self.election_timeout.clear();
        self.reporter.stop();
        ctx.notable(|| Text::new("mongodb-rolls-back").with("source", from));
        self.close_cursors(ctx);
        self.fetcher.step = Step::RollingBack;
        Self::send(from, Mongo::RollbackFind(self.fetcher.number, u64::MAX), ctx);
    }

    /// Sends the optimes before position `before`, newest first.
    pub(super) fn send_optimes_before(
        &self,
        from: NodeId,
        number: u32,
        before: u64,
        ctx: &mut ServerCtx<'_>,
    ) {
        let last = self.oplog.last().at.min(before.saturating_sub(1));
        let first = self.oplog.base().at.max(last.saturating_sub(BATCH_SIZE));
        let times: Vec<OpTime> = (first..=last).rev().filter_map(|at| self.oplog.optime_at(at)).collect();
        Self::send(from, Mongo::RollbackFindResponse(number, times.into()), ctx);
    }

    /// Searches a batch of the source's optimes for the common point.
    pub(super) fn search_common_point(
        &mut self,
        from: NodeId,
        number: u32,
        times: &[OpTime],
        ctx: &mut ServerCtx<'_>,
    ) {
        if !self.is_current_fetch(from, number, Step::RollingBack) || self.state != State::Rollback {
            return;
        }
        match (times.iter().find(|time| self.oplog.contains(**time)), times.last()) {
            (Some(common), _) if common.at >= self.stable_at => self.roll_back_to(*common, ctx),
            (None, Some(oldest)) if oldest.at > self.oplog.base().at => {
                Self::send(from, Mongo::RollbackFind(number, oldest.at), ctx);
            }
            // The initial sync copied data that its source later rolled back, so it must be repeated.
            _ if !self.has_stable_snapshot => self.start_initial_sync(ctx),
            // Majority-committed entries must never be rolled back.
            _ => self.fail_rollback(ctx),
        }
    }

    fn fail_rollback(&mut self, ctx: &mut ServerCtx<'_>) {
        ctx.notable(|| Text::new("mongodb-unrecoverable"));
        self.state = State::Recovering;
        self.drop_source();
        self.fetcher.is_unrecoverable = true;
    }

    /// Undoes everything after the common point: reverts to the majority-committed snapshot and replays the
    /// oplog from there.
    fn roll_back_to(&mut self, common: OpTime, ctx: &mut ServerCtx<'_>) {
        let last = self.oplog.last().at;
        self.undone.clear();
        for at in common.at + 1..=last {
            let Some(Op::Write(client, operation)) = self.oplog.get(at).map(|entry| entry.op) else {
                continue;
            };
            let (acknowledged, was_read) =
                (self.acked_uncommitted.contains(&at), self.read_uncommitted.contains(&at));
            self.undone.push(RolledBackWrite {
                key: operation.key,
                value: operation.value,
                acknowledged,
                was_read,
            });
            if acknowledged {
                self.lost_writes += 1;
            }
            ctx.notable(|| {
                let id = match (acknowledged, was_read) {
                    (true, true) => "mongodb-undoes-both",
                    (true, false) => "mongodb-undoes-acknowledged",
                    (false, true) => "mongodb-undoes-shown",
                    (false, false) => "mongodb-undoes",
                };
                let write = format!(
                    "{} = {}",
                    names::format_key(operation.key),
                    names::format_value(operation.value)
                );
                Text::new(id).with("client", client).with("write", write)
            });
        }
        self.rolled_back += last - common.at;
        *self.last_rollback = Some(Rollback { at: ctx.elapsed(), positions: common.at..last });
        self.oplog.truncate_after(common.at);
        self.rollback_id += 1;
        self.journal_buffer.push(Write::RollBack(common.at));
        self.newest = self.replayed();
        self.durable = self.durable.min(common);
        self.acked_uncommitted.retain(|at, ()| *at <= common.at);
        self.read_uncommitted.retain(|at, ()| *at <= common.at);
        ctx.notable(|| {
            Text::new("mongodb-rolled-back").with("count", last - common.at).with("common", common.at)
        });
        self.persist_recovery(ctx);
    }

    fn persist_recovery(&mut self, ctx: &mut ServerCtx<'_>) {
        if let Some(Effect::Restored(rollbacks)) = self.after_sync(Effect::Restored(self.rollback_id), ctx) {
            self.finish_recovery(rollbacks, ctx);
        }
    }

    /// Returns to `SECONDARY` once the result of a rollback or initial sync is on disk.
    pub(super) fn finish_recovery(&mut self, rollbacks: u64, ctx: &mut ServerCtx<'_>) {
        if rollbacks != self.rollback_id || !matches!(self.state, State::Rollback | State::Startup2) {
            return;
        }
        self.durable = self.oplog.last();
        self.state = State::Secondary;
        self.reset_election_timeout(ctx);
        match self.fetcher.source {
            Some(source) => self.fetch_from(source, ctx),
            None => self.choose_source(ctx),
        }
    }

    /// Handles an operator's resync, which wipes the data and starts an initial sync.
    pub(super) fn resync(&mut self, ctx: &mut ServerCtx<'_>) -> bool {
        let is_allowed = matches!(self.state, State::Secondary | State::Recovering);
        if is_allowed {
            self.start_initial_sync(ctx);
        }
        is_allowed
    }

    fn start_initial_sync(&mut self, ctx: &mut ServerCtx<'_>) {
        ctx.notable(|| Text::new("mongodb-copies-all"));
        self.close_cursors(ctx);
        self.drop_source();
        self.election_timeout.clear();
        self.state = State::Startup2;
        (self.fetcher.too_stale, self.fetcher.is_unrecoverable) = (false, false);
        self.fetcher.denylist.clear();
        self.install_snapshot(Snapshot::default());
        self.flush(ctx);
        self.choose_source(ctx);
    }

    /// Replaces the member's data and oplog with a snapshot.
    fn install_snapshot(&mut self, snapshot: Snapshot) {
        self.rollback_id += 1;
        self.oplog = Oplog::after(snapshot.last);
        (self.newest, self.stable, self.stable_at) =
            (snapshot.data.clone(), snapshot.data.clone(), snapshot.last.at);
        (self.has_stable_snapshot, self.durable, self.committed) =
            (false, OpTime::default(), OpTime::default());
        self.acked_uncommitted.clear();
        self.read_uncommitted.clear();
        self.journal_buffer.push(Write::InitialSync(Arc::new(snapshot)));
    }

    pub(super) fn handle_cloned_data(
        &mut self,
        from: NodeId,
        number: u32,
        snapshot: Arc<Snapshot>,
        ctx: &mut ServerCtx<'_>,
    ) {
        if !self.is_current_fetch(from, number, Step::InitialSync) || self.state != State::Startup2 {
            return;
        }
        let count = snapshot.data.iter().count() as u64;
        ctx.notable(|| Text::new("mongodb-copied").with("count", count).with("source", from));
        self.install_snapshot(Arc::unwrap_or_clone(snapshot));
        self.persist_recovery(ctx);
    }

    /// The data that results from replaying the oplog onto the committed snapshot.
    pub fn replayed(&self) -> Store {
        let mut data = self.stable.clone();
        for at in self.stable_at + 1..=self.oplog.last().at {
            if let Some(entry) = self.oplog.get(at) {
                entry.apply(&mut data);
            }
        }
        data
    }
}
