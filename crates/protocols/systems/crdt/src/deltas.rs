//! The delta buffer: the volatile state of algorithm 2 in "Delta state replicated data types".
//!
//! A replica keeps its recent deltas, numbered consecutively, and each peer's acknowledged position. It sends
//! a peer the join of all later deltas, or the full state if some are gone, as after a crash.

use std::sync::Arc;

use super::clock::SITES;
use super::durable::DurableState;
use super::settings::Rules;
use super::state::State;

/// The buffered deltas and each peer's acknowledgment.
#[derive(Clone, Debug, Default)]
pub(crate) struct Deltas {
    /// The sequence number of the first buffered delta.
    first: u64,
    buffer: Vec<Arc<State>>,
    /// For each site, the first delta that it has not acknowledged.
    acks: [u64; SITES],
}

impl Deltas {
    /// Creates an empty buffer after a restart. The next delta has the number `count`.
    pub(crate) fn after_restart(count: u64) -> Self {
        Self { first: count, ..Self::default() }
    }

    pub(crate) fn push(&mut self, delta: Arc<State>) {
        self.buffer.push(delta);
    }

    pub(crate) fn len(&self) -> usize {
        self.buffer.len()
    }

    /// The first delta that a site has not acknowledged.
    pub(crate) fn acked_by(&self, site: u32) -> u64 {
        self.acks[site as usize]
    }

    /// Records that a site has all deltas before `number`.
    pub(crate) fn ack(&mut self, site: u32, number: u64) {
        let acked = &mut self.acks[site as usize];
        *acked = number.max(*acked);
    }

    /// The joined deltas or full state that a site needs, or `None` if it is up to date.
    pub(crate) fn missing_deltas(
        &self,
        site: u32,
        durable: &DurableState,
        rules: Rules,
    ) -> Option<Arc<State>> {
        let from = self.acks[site as usize];
        if from >= durable.count {
            return None;
        }
        if from < self.first || self.buffer.is_empty() {
            return Some(Arc::clone(&durable.state));
        }
        let mut group = self.buffer[(from - self.first) as usize..].iter();
        let mut joined = Arc::clone(group.next()?);
        for delta in group {
            Arc::make_mut(&mut joined).join(delta, rules, &mut Vec::new());
        }
        Some(joined)
    }

    /// Discards the deltas that all these sites have acknowledged.
    pub(crate) fn trim(&mut self, peers: impl Iterator<Item = u32>) {
        let acked_by_all = peers.map(|site| self.acks[site as usize]).min().unwrap_or(0);
        let discarded = acked_by_all.saturating_sub(self.first).min(self.buffer.len() as u64);
        self.buffer.drain(..discarded as usize);
        self.first += discarded;
    }
}
