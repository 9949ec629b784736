//! How the log reaches the disk: at once, through the WAL writer, or not at all while the disk is full.
//!
//! Commits that arrive during a sync share the next one, as in PostgreSQL's `XLogFlush` and MySQL's `ordered_commit`. A
//! sync does not wait for more commits, because `commit_delay` and `binlog_group_commit_sync_delay` default to 0.

use netsplit_sim::node::Ctx;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::FullDisk;
use super::message::{Entry, Write};
use super::server::{AfterSync, Server, Timer};

/// The size of one commit in the log.
pub(super) const COMMIT_BYTES: u64 = 128;
/// Commits in one 8 kB page of WAL.
const COMMITS_PER_PAGE: u64 = 8192 / COMMIT_BYTES;
/// MySQL checks this often whether a full disk has room again.
const FULL_DISK_RETRY: Nanos = 60 * SECOND;
/// A supervisor restarts a server this long after it panicked.
const RESTART_DELAY: Nanos = 5 * SECOND;

impl Server {
    /// Makes the disk hold the first `keep` entries of the log followed by `entries`, and runs `action` after the sync.
    /// Returns false, and writes nothing, if the disk is full.
    pub(super) fn save(
        &mut self,
        keep: u64,
        entries: &[Entry],
        action: AfterSync,
        ctx: &mut Ctx<'_, Self>,
    ) -> bool {
        let from = keep.min(self.written);
        let mut to_write =
            if from < keep { self.log.slice(from as usize, keep as usize) } else { Vec::new() };
        to_write.extend(entries);
        let write = Write::Log { epoch: self.epoch, was_leader: self.leads(), keep: from, entries: to_write };
        if ctx.write(write).is_err() {
            self.panic_if_full(ctx);
            return false;
        }
        self.written = keep + entries.len() as u64;
        self.after_sync(action, ctx);
        true
    }

    /// Ends the process if the disk is full and this server cannot run without it. Returns whether it does.
    pub(super) fn panic_if_full(&self, ctx: &mut Ctx<'_, Self>) -> bool {
        let panics = self.rules.full_disk == FullDisk::Panic && ctx.disk_is_full();
        if panics {
            ctx.notable(|| Text::new("sl-panics"));
            ctx.exit(RESTART_DELAY);
        }
        panics
    }

    /// Schedules the next flush, if some entries are only in memory.
    pub(super) fn schedule_flush(&mut self, ctx: &mut Ctx<'_, Self>) {
        if self.written >= self.log.len() as u64 || self.flush_scheduled {
            return;
        }
        self.flush_scheduled = true;
        let period = self.rules.wal_writer_delay;
        let delay =
            if self.rules.waits_for_local_sync { FULL_DISK_RETRY } else { period - ctx.elapsed() % period };
        ctx.set_timer(delay, Timer::Flush);
    }

    /// Writes out entries that are only in memory. Like `XLogBackgroundFlush`, the WAL writer stops at the last complete
    /// page, and writes a partial page only if no complete one is waiting.
    pub(super) fn flush(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.flush_scheduled = false;
        let length = self.log.len() as u64;
        if !self.leads() || self.written >= length {
            return;
        }
        let full_pages_end = length - length % COMMITS_PER_PAGE;
        let end = if full_pages_end > self.written && !self.rules.waits_for_local_sync {
            full_pages_end
        } else {
            length
        };
        self.save(end, &[], AfterSync::LeaderDurable { epoch: self.epoch, index: end }, ctx);
        self.schedule_flush(ctx);
    }
}
