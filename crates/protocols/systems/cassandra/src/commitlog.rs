//! When a node's writes reach its disk, and what happens if the disk hangs or fills up.
//!
//! The commit log is a memory-mapped file, but replay stops at its last sync marker. In periodic mode the marker advances every
//! 100 ms and the file is synced every 10 s (`AbstractCommitLogService`). A killed process therefore loses up to 100 ms of writes,
//! and a power failure up to 10 s. Hints stay in a buffer for up to 10 s (`hints_flush_period`).

use netsplit_sim::node::{Ctx, NodeId, Storage};
use netsplit_sim::time::Nanos;

use super::cells::Change;
use super::draw_phase;
use super::halt::HaltReason;
use super::message::{Cassandra, Row};
use super::params::CommitLog;
use super::server::{Server, Timer};

/// The writes that a killed process would lose, and the age of the last sync.
#[derive(Clone, Debug, Default)]
pub(super) struct Buffers {
    /// Commit log entries behind the last sync marker.
    unmarked: Vec<Change>,
    /// Changes to the hint files since their last flush.
    hints: Vec<Change>,
    /// When the commit log was last synced (ns of elapsed time).
    pub(super) synced_at: Nanos,
}

impl Buffers {
    pub(super) fn len(&self) -> usize {
        self.unmarked.len() + self.hints.len()
    }

    /// The approximate size of a clone, in bytes.
    pub(super) fn heap_bytes(&self) -> usize {
        self.len() * size_of::<Change>()
    }
}

impl Server {
    /// Applies a change in memory, and queues it for the disk.
    pub(super) fn apply_change(&mut self, change: Change, ctx: &mut Ctx<'_, Self>) {
        self.store.apply(change);
        if matches!(change, Change::Hint(..) | Change::DeleteHint(..)) {
            return self.buffers.hints.push(change);
        }
        self.buffers.unmarked.push(change);
        if self.config.commitlog_sync == CommitLog::Batch || ctx.disk_is_full() {
            self.advance_marker(ctx);
        } else if self.buffers.unmarked.len() == 1 {
            let interval = self.config.marker_interval();
            let since_marker = (ctx.elapsed() + draw_phase(interval, 4, ctx)) % interval;
            ctx.set_timer(interval - since_marker, Timer::SyncMarker);
        }
    }

    /// Makes all commit log entries so far replayable after a crash of the process.
    pub(super) fn advance_marker(&mut self, ctx: &mut Ctx<'_, Self>) {
        let entries = std::mem::take(&mut self.buffers.unmarked);
        self.write_out(entries, ctx);
    }

    pub(super) fn flush_hints(&mut self, ctx: &mut Ctx<'_, Self>) {
        let hints = std::mem::take(&mut self.buffers.hints);
        self.write_out(hints, ctx);
    }

    /// Hands changes to the page cache. The defaults of `commit_failure_policy` and `disk_failure_policy` stop the node if that fails.
    fn write_out(&mut self, changes: Vec<Change>, ctx: &mut Ctx<'_, Self>) {
        for change in changes {
            self.disk.write(change, ctx);
        }
        if self.disk.refused_writes() > 0 {
            self.halt(HaltReason::DiskFull, ctx);
        }
    }

    /// The periodic sync.
    pub(super) fn sync_commitlog(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.advance_marker(ctx);
        // This response belongs to no request. It only asks for the sync.
        if self.disk.when_durable((self.me, Cassandra::Row(0, Row::MutationResponse)), ctx).is_some() {
            self.buffers.synced_at = ctx.elapsed();
        }
    }

    /// Acknowledges a write. In periodic mode that happens at once, unless the sync lags behind (`PeriodicCommitLogService`).
    pub(super) fn acknowledge(&mut self, to: NodeId, message: Cassandra, ctx: &mut Ctx<'_, Self>) {
        let sync_lags = ctx.elapsed().saturating_sub(self.buffers.synced_at) > self.config.max_sync_lag();
        if self.config.commitlog_sync == CommitLog::Periodic && !sync_lags {
            return self.send(to, message, ctx);
        }
        self.send_after_sync(to, message, ctx);
    }

    /// Sends a message once the whole commit log is durable.
    pub(super) fn send_after_sync(&mut self, to: NodeId, message: Cassandra, ctx: &mut Ctx<'_, Self>) {
        self.advance_marker(ctx);
        if let Some((to, message)) = self.disk.when_durable((to, message), ctx) {
            self.send(to, message, ctx);
        }
    }
}
