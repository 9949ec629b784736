//! Per-node clocks.
//!
//! A node's monotonic clock can drift relative to true time. Its wall clock is the monotonic clock plus an
//! offset. *True time* is the simulator's global clock. A node is `nominal` if its clocks show true time and
//! it is not slowed down, which allows a fast path.

use super::Core;
use crate::node::NodeId;
use crate::time::Nanos;

/// A clock that read `base_local` at true time `base_true`, and has run at a constant rate since.
///
/// Changing the rate does not reschedule timers that are already set.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Clock {
    base_true: Nanos,
    base_local: Nanos,
    /// How fast the clock runs, in parts per billion. Negative if it runs slow.
    drift_ppb: i64,
    /// The wall clock's offset in nanoseconds: the active offset faults plus `total_jumps`.
    pub(crate) offset: i64,
    /// The sum of all jumps so far, in nanoseconds.
    pub(crate) total_jumps: i64,
}

impl Clock {
    pub(crate) fn shows_true_time(&self) -> bool {
        self.drift_ppb == 0 && self.offset == 0 && self.base_local == self.base_true
    }

    pub(crate) fn monotonic(&self, now: Nanos) -> Nanos {
        let duration = now - self.base_true;
        if self.drift_ppb == 0 {
            return self.base_local + duration;
        }
        let drift = i128::from(duration) * i128::from(self.drift_ppb) / 1_000_000_000;
        (i128::from(self.base_local) + i128::from(duration) + drift) as Nanos
    }

    pub(crate) fn set_drift(&mut self, now: Nanos, drift_ppb: i64) {
        // Overlapping faults add up. They can stop a clock, but a monotonic clock must never run backward.
        let drift_ppb = drift_ppb.max(-1_000_000_000);
        if drift_ppb != self.drift_ppb {
            self.base_local = self.monotonic(now);
            self.base_true = now;
            self.drift_ppb = drift_ppb;
        }
    }

    /// Converts a duration on this clock to true time.
    ///
    /// The result is rounded up. Otherwise a timer could fire just before its deadline on this clock, and a
    /// node that sets it again for the remainder could loop forever without time advancing.
    fn true_duration(&self, local: Nanos) -> Nanos {
        if self.drift_ppb == 0 {
            return local;
        }
        let rate = (1_000_000_000 + i128::from(self.drift_ppb)).max(1) as u128;
        (u128::from(local) * 1_000_000_000).div_ceil(rate) as Nanos
    }
}

impl Core {
    /// Returns how many nanoseconds jumps and drift have moved a node's wall clock ahead.
    pub(crate) fn clock_error(&self, node: NodeId) -> i64 {
        let clock = &self.machines[node.index()].clock;
        clock.total_jumps.saturating_add(clock.monotonic(self.now) as i64 - self.now as i64)
    }

    /// Returns the reading of a node's wall clock, which saturates at 0.
    pub fn clock(&self, node: NodeId) -> Nanos {
        if self.nodes[node.index()].nominal {
            return self.now;
        }
        let clock = &self.machines[node.index()].clock;
        clock.monotonic(self.now).saturating_add_signed(clock.offset)
    }

    /// Returns the time since a node's current incarnation started, on its monotonic clock.
    pub fn elapsed(&self, node: NodeId) -> Nanos {
        let state = &self.nodes[node.index()];
        let local =
            if state.nominal { self.now } else { self.machines[node.index()].clock.monotonic(self.now) };
        local - state.started_at
    }

    /// Converts a duration on a node's clock to true time.
    #[inline]
    pub(crate) fn true_duration(&self, node: NodeId, duration: Nanos) -> Nanos {
        if self.nodes[node.index()].nominal {
            duration
        } else {
            self.machines[node.index()].clock.true_duration(duration)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_drift_below_minus_100_percent_only_stops_the_clock() {
        let mut clock = Clock::default();
        clock.set_drift(1_000, -1_500_000_000);
        assert_eq!(clock.monotonic(2_000), 1_000);
        clock.set_drift(2_000, 0);
        assert_eq!(clock.monotonic(2_500), 1_500);
    }
}
