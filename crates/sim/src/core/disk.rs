//! Disks and the page cache.
//!
//! Each node has one disk, which performs writes and syncs in order. This module tracks their timing and
//! which writes are durable; the cluster stores the data. Writes are numbered from 0.
//!
//! A write goes to the page cache, where it survives a killed process but not a power failure. It becomes
//! durable when a later sync completes, or when the kernel writes it back. Write-back follows Linux's
//! defaults: every 5 s, the kernel flushes files that have been dirty for 30 s. A node cannot observe
//! write-back, so it is computed on demand instead of being an event.

use super::{Core, Event, EventKind};
use crate::draw::{self, Purpose};
use crate::node::{DiskFull, NodeId};
use crate::time::{Nanos, SECOND};

const WRITE: Purpose = Purpose::named("sim.disk.write");
const SYNC: Purpose = Purpose::named("sim.disk.sync");

/// How long data stays dirty before it is written back (`vm.dirty_expire_centisecs`).
const DIRTY_EXPIRE: Nanos = 30 * SECOND;
/// How often the kernel checks for such data (`vm.dirty_writeback_centisecs`).
const WRITEBACK_INTERVAL: Nanos = 5 * SECOND;

/// The timing and durability state of a disk.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    /// When the device finishes the operations queued so far.
    free_at: Nanos,
    /// The number of writes so far.
    pub(crate) written: u64,
    /// The number of writes that are durable, or were lost in a power failure.
    settled: u64,
    /// When the page cache last became dirty. Meaningless while it is clean.
    dirty_since: Nanos,
    /// The number of syncs started so far.
    syncs: u64,
    /// When the device begins the latest of them.
    last_sync_begins: Nanos,
    /// The slots of the syncs that are waiting for a stall to end.
    pub(crate) stalled_syncs: Vec<u32>,
}

impl Disk {
    /// Returns when the device becomes idle, or `Nanos::MAX` if a sync is waiting for a stall to end.
    pub(crate) fn busy_until(&self) -> Nanos {
        if self.stalled_syncs.is_empty() { self.free_at } else { Nanos::MAX }
    }
}

impl Core {
    /// Returns how long a node's disk needs for the writes and syncs that are queued, unless it stalls.
    pub fn disk_backlog(&self, node: NodeId) -> Nanos {
        self.machines[node.index()].disk.free_at.saturating_sub(self.now)
    }

    /// Counts a write to the page cache, and keeps the device busy for a randomly drawn time.
    pub(crate) fn disk_write(&mut self, node: NodeId) -> Result<(), DiskFull> {
        let key = self.draw_key(node);
        if self.nodes[node.index()].is_disk_full {
            return Err(DiskFull);
        }
        let disk = &mut self.machines[node.index()].disk;
        let bits = draw::keyed(draw::join(key, WRITE.0), disk.written);
        let duration = self.meta[node.index()].write_time.sample(bits);
        if disk.settled == disk.written {
            disk.dirty_since = self.now;
        }
        disk.written += 1;
        disk.free_at = disk.free_at.max(self.now).saturating_add(duration);
        Ok(())
    }

    /// Starts a sync of all writes so far. The node receives `ticket` back when it completes.
    pub(crate) fn disk_sync(&mut self, node: NodeId, ticket: u64) {
        self.disk_sync_before(node, ticket, self.machines[node.index()].disk.written);
    }

    /// Starts a sync that makes all writes numbered below `before` durable.
    pub(crate) fn disk_sync_before(&mut self, node: NodeId, ticket: u64, before: u64) {
        let key = self.draw_key(node);
        let disk = &mut self.machines[node.index()].disk;
        let bits = draw::keyed(draw::join(key, SYNC.0), disk.syncs);
        let duration = self.meta[node.index()].sync_time.sample(bits);
        disk.syncs += 1;
        disk.last_sync_begins = disk.free_at.max(self.now);
        disk.free_at = disk.last_sync_begins.saturating_add(duration);
        self.report_sync_when_idle(node, ticket, before);
    }

    /// Adds all writes so far to a sync that the device has not begun yet, or else starts one.
    pub(crate) fn disk_group_sync(&mut self, node: NodeId, ticket: u64) {
        let disk = &self.machines[node.index()].disk;
        if disk.last_sync_begins > self.now {
            self.report_sync_when_idle(node, ticket, disk.written);
        } else {
            self.disk_sync(node, ticket);
        }
    }

    /// Schedules the completion of a sync for when the device has finished its queued operations.
    fn report_sync_when_idle(&mut self, node: NodeId, ticket: u64, before: u64) {
        let at = self.machines[node.index()].disk.free_at;
        let slot = self.allocate();
        // A sync reuses the `sent` and `aux` fields for its number of writes and its ticket.
        let event = Event { sent: before, aux: ticket, ..self.local_event(EventKind::Synced, node) };
        self.enqueue(slot, at, event);
    }

    /// Marks all writes numbered below `before` as durable.
    pub(crate) fn mark_durable(&mut self, node: NodeId, before: u64) {
        let disk = &mut self.machines[node.index()].disk;
        assert!(before <= disk.written, "only past writes can become durable");
        if before > disk.settled {
            (disk.settled, disk.dirty_since) = (before, self.now);
        }
    }

    /// Returns true if the kernel's write-back of the node's dirty pages is due.
    fn is_written_back(&self, node: NodeId) -> bool {
        let disk = &self.machines[node.index()].disk;
        let expires_at = disk.dirty_since.saturating_add(DIRTY_EXPIRE);
        disk.settled < disk.written
            && !self.nodes[node.index()].is_disk_stalled
            && self.now >= expires_at.next_multiple_of(WRITEBACK_INTERVAL)
    }

    /// Applies the write-back if it is due, and then returns the total number of writes, which are now all
    /// durable.
    pub(crate) fn write_back(&mut self, node: NodeId) -> Option<u64> {
        let written = self.is_written_back(node).then_some(self.machines[node.index()].disk.written)?;
        self.mark_durable(node, written);
        Some(written)
    }

    /// Counts a node's disk writes.
    pub fn write_counts(&self, node: NodeId) -> WriteCounts {
        let disk = &self.machines[node.index()].disk;
        WriteCounts {
            total: disk.written,
            at_risk: if self.is_written_back(node) { 0 } else { disk.written - disk.settled },
        }
    }

    /// Returns the time at which a node's next sync completes, or `None` if there is none or its disk is
    /// stalled.
    pub fn next_sync(&self, node: NodeId) -> Option<Nanos> {
        let state = &self.nodes[node.index()];
        let is_pending_sync = |event: &&Event| {
            let upcoming = event.kind == EventKind::Synced && event.at >= self.now;
            upcoming
                && event.node == node.0
                && event.incarnation == state.incarnation
                && !state.is_disk_stalled
        };
        self.slots.iter().filter(is_pending_sync).map(|event| event.at).min()
    }

    /// Discards the pending disk operations of a process that has ended.
    pub(crate) fn abandon_syncs(&mut self, node: NodeId) {
        let disk = &mut self.machines[node.index()].disk;
        (disk.free_at, disk.last_sync_begins) = (0, 0);
        for slot in std::mem::take(&mut disk.stalled_syncs) {
            self.release(slot);
        }
    }
}

/// A node's disk writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriteCounts {
    pub total: u64,
    /// Those that a power failure would lose now.
    pub at_risk: u64,
}
