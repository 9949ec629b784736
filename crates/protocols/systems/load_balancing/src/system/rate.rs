//! Estimates how often something has happened in the last second, for display.

use netsplit_sim::time::{Nanos, SECOND};

/// Event counts for the current and the previous second of a node's elapsed time.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Rate {
    second: u64,
    current: u32,
    previous: u32,
}

impl Rate {
    /// Counts one event.
    pub(super) fn record(&mut self, now: Nanos) {
        *self = self.advanced_to(now / SECOND);
        self.current = self.current.saturating_add(1);
    }

    /// Returns the events in the second before `now`, assuming that earlier ones were evenly spaced.
    pub(super) fn last_second(self, now: Nanos) -> u64 {
        let Self { current, previous, .. } = self.advanced_to(now / SECOND);
        u64::from(current) + (u64::from(previous) * (SECOND - now % SECOND)).div_ceil(SECOND)
    }

    fn advanced_to(self, second: u64) -> Self {
        match second.saturating_sub(self.second) {
            0 => self,
            1 => Self { second, current: 0, previous: self.current },
            _ => Self { second, current: 0, previous: 0 },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_leave_the_window_gradually() {
        let mut rate = Rate::default();
        (0..10).for_each(|tenth| rate.record(tenth * SECOND / 10));
        assert_eq!([2, 3, 4].map(|halves| rate.last_second(halves * SECOND / 2)), [10, 5, 0]);
    }
}
