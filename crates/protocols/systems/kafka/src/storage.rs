//! How a broker uses its disk. Records go to the page cache, and the broker never waits for them to reach the disk. It waits for a
//! sync only when it starts and when a leader epoch begins (`LeaderEpochFileCache`).

use std::sync::Arc;

use netsplit_sim::node::Ctx;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::broker::Broker;
use super::disk::{Disk, Write};
use super::log::Batch;
use super::{Member, Timer};

/// replica.high.watermark.checkpoint.interval.ms.
pub(super) const CHECKPOINT_INTERVAL: Nanos = 5 * SECOND;
/// How long a supervisor waits before it restarts a broker or controller that has exited.
const RESTART_DELAY: Nanos = 2 * SECOND;

/// The ticket of the operating system's write-back, for which the broker does not wait.
const WRITE_BACK_TICKET: u64 = 0;
/// The ticket of the sync that ends log recovery.
const RECOVERY_TICKET: u64 = 1;
/// The ticket of a new leader's epoch checkpoint.
pub(super) const LEADER_EPOCH_TICKET: u64 = 2;
/// The ticket of a follower's epoch checkpoint is this number plus the leader's index.
pub(super) const FOLLOWER_EPOCH_TICKET: u64 = 3;

/// Ends the process because its disk is full. A broker halts when its only log directory fails
/// (`LogManager.handleLogDirFailure`), and a controller when its Raft thread fails (KAFKA-14644).
pub(super) fn exit_on_full_disk(ctx: &mut Ctx<'_, Member>) {
    ctx.notable(|| Text::new("kafka-disk-full"));
    ctx.exit(RESTART_DELAY);
}

impl Broker {
    /// Writes to the page cache. Returns false if the disk is full, which ends the process after this event.
    fn write(&mut self, write: Write, ctx: &mut Ctx<'_, Member>) -> bool {
        let written = ctx.write(write).is_ok();
        if !written && !self.exiting {
            self.exiting = true;
            exit_on_full_disk(ctx);
        }
        written
    }

    /// Appends batches that already have their offsets to a replica's log. Returns false if the disk is full.
    pub(super) fn append_to_log(
        &mut self,
        partition: u32,
        batches: &Arc<[Batch]>,
        ctx: &mut Ctx<'_, Member>,
    ) -> bool {
        if !self.write(Write::Append(partition, Arc::clone(batches)), ctx) {
            return false;
        }
        if let Some(replica) = self.replicas.get_mut(&partition) {
            batches.iter().for_each(|batch| replica.log.push(*batch));
        }
        true
    }

    /// Removes a replica's records from an offset on.
    pub(super) fn truncate_log(&mut self, partition: u32, to: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(replica) = self.replicas.get_mut(&partition).filter(|replica| to < replica.log.end()) else {
            return;
        };
        let (old_end, history) = (replica.log.end(), &mut *replica.history);
        replica.log.truncate(to);
        history.truncated = old_end - replica.log.end();
        history.flushed = history.flushed.min(replica.log.end());
        let truncated = Box::new(replica.log.clone());
        self.write(Write::ReplaceLog(partition, truncated), ctx);
    }

    /// Opens the log directory. A restarted broker registers only after the sync that this starts.
    pub(super) fn open_logs(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        if !self.write(Write::Format, ctx) {
            return;
        }
        if disk.formatted {
            ctx.sync_other_file(RECOVERY_TICKET);
        } else {
            ctx.sync(RECOVERY_TICKET);
        }
    }

    /// The operating system flushes the page cache.
    pub(super) fn write_back(&mut self, ctx: &mut Ctx<'_, Member>) {
        for (_, replica) in self.replicas.iter_mut() {
            replica.history.flushed = replica.log.end();
        }
        ctx.sync(WRITE_BACK_TICKET);
        ctx.set_timer(self.plan.config.write_back, Timer::WriteBack);
    }

    /// Saves the high watermarks. A background thread does this, so no request waits for it.
    pub(super) fn checkpoint(&mut self, ctx: &mut Ctx<'_, Member>) {
        let high_watermarks =
            self.replicas.iter().map(|(partition, replica)| (*partition, replica.log.high)).collect();
        self.write(Write::HighWatermarks(high_watermarks), ctx);
        ctx.set_timer(CHECKPOINT_INTERVAL, Timer::HighWatermarkCheckpoint);
    }

    /// Continues whatever waited for a sync.
    pub(super) fn after_sync(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        match ticket {
            WRITE_BACK_TICKET => {}
            RECOVERY_TICKET => {
                self.recovered = true;
                if self.registration.is_none() {
                    self.send_heartbeat(ctx);
                }
            }
            LEADER_EPOCH_TICKET => self.apply_changes(ctx),
            _ => self.resume_fetching((ticket - FOLLOWER_EPOCH_TICKET) as u32, ctx),
        }
    }
}
