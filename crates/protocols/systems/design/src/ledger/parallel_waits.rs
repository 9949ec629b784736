//! Merges the calls that a request makes to one part at the same time, so that its worker's wait counts only once.

use std::collections::BTreeMap;

use netsplit_sim::time::Nanos;

use super::span::Span;

/// By the parent's span and the target: the number of open calls, and a span for the wait that has not been counted.
#[derive(Clone, Debug, Default)]
pub(crate) struct ParallelWaits(BTreeMap<(u64, u8), (u32, Span)>);

impl ParallelWaits {
    pub(super) fn begin(&mut self, call: &Span) {
        self.0.entry((call.parent, call.target)).or_insert((0, *call)).0 += 1;
    }

    /// Removes a call that has ended or is no longer awaited, and returns the wait up to `now`.
    pub(super) fn end(&mut self, call: &Span, now: Nanos) -> Option<Span> {
        let key = (call.parent, call.target);
        let (calls, wait) = self.0.get_mut(&key).filter(|_| call.is_awaited_call())?;
        let passed = wait.until(now);
        (*calls, wait.start) = (*calls - 1, now);
        if *calls == 0 {
            self.0.remove(&key);
        }
        Some(passed)
    }

    pub(crate) fn open(&self, now: Nanos) -> impl Iterator<Item = Span> {
        self.0.values().map(move |(_, wait)| wait.until(now))
    }
}
