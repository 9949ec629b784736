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

/// The progress of local updates to one peer: acknowledged (`has`), sent, and sent as of the previous tick
/// (`before`).
#[derive(Clone, Copy, Debug, Default)]
struct Link {
    has: u64,
    sent: u64,
    before: u64,
}

/// The volatile state of the broadcast.
#[derive(Clone, Debug, Default)]
pub struct Cast {
    links: [Link; SITES],
    /// Received updates whose dependencies are missing.
    early: Vec<Arc<Update>>,
    /// The last local update that is durable and can be sent.
    open: u64,
    /// The last local update that all peers have acknowledged.
    least: u64,
}

impl Cast {
    /// Creates the state after a restart, with `own` local updates on disk.
    #[must_use]
    pub fn since(own: u64) -> Self {
        Self { open: own, ..Self::default() }
    }

    /// Marks the local updates up to `number` as durable.
    pub fn open(&mut self, number: u64) {
        self.open = number.max(self.open);
    }

    /// Returns the next batch for a site, and marks it as sent.
    #[must_use]
    pub fn due(&mut self, site: u32, own: &[Arc<Update>]) -> Arc<[Arc<Update>]> {
        let link = &mut self.links[site as usize];
        let new = own.iter().filter(|update| (link.sent + 1..=self.open).contains(&update.dot.number));
        let due: Arc<[Arc<Update>]> = new.take(BATCH).cloned().collect();
        link.sent = due.last().map_or(link.sent, |last| last.dot.number);
        due
    }

    /// Schedules the retransmission of updates that have been unacknowledged for a full interval.
    pub fn again(&mut self) {
        for link in &mut self.links {
            if link.has < link.before {
                link.sent = link.has;
            }
            link.before = link.sent;
        }
    }

    /// Records that a site has acknowledged up to `number`. `others` lists all peers.
    pub fn got(&mut self, site: u32, number: u64, others: impl Iterator<Item = u32>) {
        let link = &mut self.links[site as usize];
        link.has = number.max(link.has);
        link.sent = link.sent.max(link.has);
        self.least = others.map(|other| self.links[other as usize].has).min().unwrap_or(0);
    }

    /// The last local update that a site has acknowledged.
    #[must_use]
    pub fn has(&self, site: u32) -> u64 {
        self.links[site as usize].has
    }

    /// The last local update that all peers have acknowledged.
    #[must_use]
    pub fn least(&self) -> u64 {
        self.least
    }

    /// Buffers an update that has not been applied yet.
    pub fn hold(&mut self, update: &Arc<Update>) {
        if !self.early.iter().any(|known| known.dot == update.dot) {
            self.early.push(Arc::clone(update));
        }
    }

    /// Removes and returns a buffered update whose dependencies are all in `seen`.
    pub fn next(&mut self, seen: &Vector) -> Option<Arc<Update>> {
        let at = self.early.iter().position(|update| update.may_follow(seen))?;
        Some(self.early.remove(at))
    }

    /// The buffered updates.
    #[must_use]
    pub fn early(&self) -> &[Arc<Update>] {
        &self.early
    }
}
