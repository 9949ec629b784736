//! Reliable causal broadcast for operation-based replication. Each update is applied exactly once at every
//! replica, and only after all updates that it depends on.
//!
//! The network guarantees none of this. A site therefore resends its updates until each peer acknowledges
//! them, and a receiver buffers an update until its version vector is satisfied.

use std::sync::Arc;

use super::clock::{SITES, Vector};
use super::update::Update;

/// The maximum number of updates per message.
const BATCH: usize = 64;

/// The progress of local updates to one peer, as sequence numbers.
#[derive(Clone, Copy, Debug, Default)]
struct Link {
    acked: u64,
    sent: u64,
    sent_at_last_tick: u64,
}

/// The volatile state of the broadcast.
#[derive(Clone, Debug, Default)]
pub(crate) struct Broadcast {
    links: [Link; SITES],
    /// Received updates whose dependencies are missing.
    buffered: Vec<Arc<Update>>,
    /// The last local update that is durable and can be sent.
    last_durable: u64,
    /// The last local update that all peers have acknowledged.
    acked_by_all: u64,
}

impl Broadcast {
    /// Creates the state after a restart, with `update_count` local updates on disk.
    pub(crate) fn after_restart(update_count: u64) -> Self {
        Self { last_durable: update_count, ..Self::default() }
    }

    /// Marks the local updates up to `number` as durable.
    pub(crate) fn mark_durable(&mut self, number: u64) {
        self.last_durable = number.max(self.last_durable);
    }

    /// Returns the next batch for a site, and marks it as sent.
    #[must_use]
    pub(crate) fn next_batch(&mut self, site: u32, local_updates: &[Arc<Update>]) -> Arc<[Arc<Update>]> {
        let link = &mut self.links[site as usize];
        let unsent = local_updates
            .iter()
            .filter(|update| (link.sent + 1..=self.last_durable).contains(&update.dot.number));
        let batch: Arc<[Arc<Update>]> = unsent.take(BATCH).cloned().collect();
        link.sent = batch.last().map_or(link.sent, |last| last.dot.number);
        batch
    }

    /// Schedules the retransmission of updates that have been unacknowledged for a full interval.
    pub(crate) fn schedule_retransmission(&mut self) {
        for link in &mut self.links {
            if link.acked < link.sent_at_last_tick {
                link.sent = link.acked;
            }
            link.sent_at_last_tick = link.sent;
        }
    }

    /// Records that a site has acknowledged up to `number`. `peers` lists all peers.
    pub(crate) fn record_ack(&mut self, site: u32, number: u64, peers: impl Iterator<Item = u32>) {
        let link = &mut self.links[site as usize];
        link.acked = number.max(link.acked);
        link.sent = link.sent.max(link.acked);
        self.acked_by_all = peers.map(|peer| self.links[peer as usize].acked).min().unwrap_or(0);
    }

    /// The last local update that a site has acknowledged.
    pub(crate) fn acked_by(&self, site: u32) -> u64 {
        self.links[site as usize].acked
    }

    /// The last local update that all peers have acknowledged.
    pub(crate) fn acked_by_all(&self) -> u64 {
        self.acked_by_all
    }

    /// Buffers an update that has not been applied yet.
    pub(crate) fn buffer(&mut self, update: &Arc<Update>) {
        if !self.buffered.iter().any(|buffered| buffered.dot == update.dot) {
            self.buffered.push(Arc::clone(update));
        }
    }

    /// Removes and returns a buffered update whose dependencies are all in `seen`.
    pub(crate) fn pop_deliverable(&mut self, seen: &Vector) -> Option<Arc<Update>> {
        let index = self.buffered.iter().position(|update| update.is_deliverable_after(seen))?;
        Some(self.buffered.remove(index))
    }

    pub(crate) fn buffered(&self) -> &[Arc<Update>] {
        &self.buffered
    }
}
