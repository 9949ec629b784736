//! Finds *stalls*: periods in which requests are waiting or failing, and none succeeds. Outages and the liveness check
//! are both derived from them.

use netsplit_sim::time::Nanos;

/// If no request is pending for longer than this, the clients have given up, which ends a stall.
pub(crate) const MAX_RETRY_GAP: Nanos = 1_000_000_000;
/// A wait is unusually long if it exceeds both this multiple of the median latency and [`MIN_LONG_WAIT`].
const LONG_WAIT_FACTOR: u64 = 4;
/// 50 ms.
const MIN_LONG_WAIT: Nanos = 50_000_000;

/// The time above which a wait is unusually long, given the median latency of successful requests (both).
pub(crate) fn long_wait_threshold(median: u64) -> Nanos {
    (median * LONG_WAIT_FACTOR).max(MIN_LONG_WAIT)
}

/// The start and the end of a stall.
pub(crate) type StallTimes = (Nanos, Nanos);

/// Follows a sequence of requests, and reports each stall when it ends, however short it was.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct StallTracker {
    /// The start of the current stall.
    since: Option<u64>,
    pending_count: u64,
    last_completion: u64,
}

impl StallTracker {
    /// Records the start of a request. Returns the previous stall if the clients had given up on it.
    pub(crate) fn begin(&mut self, time: u64) -> Option<StallTimes> {
        let had_given_up =
            self.pending_count == 0 && time.saturating_sub(self.last_completion) > MAX_RETRY_GAP;
        let abandoned = if had_given_up { self.since.take() } else { None };
        self.since.get_or_insert(time);
        self.pending_count += 1;
        abandoned.map(|since| (since, self.last_completion))
    }

    /// Records the end of a request. A success ends the stall, and the next one begins if other requests are pending.
    pub(crate) fn end(&mut self, time: u64, succeeded: bool) -> Option<StallTimes> {
        self.pending_count = self.pending_count.saturating_sub(1);
        self.last_completion = time;
        if !succeeded {
            return None;
        }
        let since = self.since?;
        self.since = (self.pending_count > 0).then_some(time);
        Some((since, time))
    }

    /// The stall that has not ended yet. It lasts until `now` only while a request is pending.
    pub(crate) fn current(&self, now: u64) -> Option<StallTimes> {
        Some((self.since?, if self.pending_count > 0 { now } else { self.last_completion }))
    }
}
