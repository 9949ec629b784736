//! TrueTime: a clock that reports its own uncertainty (Corbett et al., "Spanner: Google's Globally
//! Distributed Database", ACM TOCS 31(3), 2013, section 3).
//!
//! Each machine polls time masters periodically. Right after a poll, the uncertainty is the communication
//! delay to a master. It then grows at the worst-case drift rate until the next poll, which makes a sawtooth.
//! The clock's actual error within that bound is drawn at random for each poll. The masters are not simulated
//! as nodes.
//!
//! Clock faults add to this error, so they can push the true time outside the reported interval. A [`Daemon`]
//! corrects injected jumps and drift at its next poll.

use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Context, Message};
use netsplit_sim::time::Nanos;

const POLL_PHASE: Purpose = Purpose::named("truetime.phase");
const RESIDUAL_ERROR: Purpose = Purpose::named("truetime.left");
const DRIFT_ERROR: Purpose = Purpose::named("truetime.drift");

/// A clock reading: an inclusive interval that should contain the true time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Interval {
    /// The lower bound on the true time.
    pub earliest: Nanos,
    /// The upper bound on the true time.
    pub latest: Nanos,
}

impl Interval {
    /// Returns whether `time` has definitely arrived, like the paper's `TT.after`.
    pub fn after(self, time: Nanos) -> bool {
        self.earliest >= time
    }

    /// Returns whether `time` has definitely not arrived, like the paper's `TT.before`.
    pub fn before(self, time: Nanos) -> bool {
        self.latest < time
    }
}

/// The settings that determine clock uncertainty.
#[derive(Clone, Copy, Debug)]
pub struct TrueTime {
    /// The interval between polls of the time masters.
    pub poll_interval: Nanos,
    /// The worst-case drift rate, in parts per million.
    pub drift: u64,
    /// The uncertainty right after a poll.
    pub uncertainty_at_poll: Nanos,
    /// A planted bug: report only half of the real uncertainty.
    pub halves_uncertainty: bool,
}

/// A machine's time daemon, which corrects the clock each time it polls the masters.
#[derive(Clone, Copy, Debug, Default)]
pub struct Daemon {
    /// The number of the latest poll, and the clock error that it found.
    last_poll: Option<(Nanos, i64)>,
}

impl Daemon {
    /// Reads the corrected clock. A poll that came due since the last call happens now.
    pub fn now<M: Message, T: Copy, W>(&mut self, time: &TrueTime, ctx: &Context<'_, M, T, W>) -> Interval {
        let corrected = |error: i64| ctx.clock().saturating_add_signed(-error);
        // The random phase keeps nodes from polling at the same time.
        let poll_number = (corrected(ctx.clock_error()) + ctx.draw(POLL_PHASE, 0) % time.poll_interval)
            / time.poll_interval;
        let error = match self.last_poll {
            Some((number, error)) if number == poll_number => error,
            _ => ctx.clock_error(),
        };
        self.last_poll = Some((poll_number, error));
        time.interval_around(corrected(error), ctx)
    }
}

/// Maps a random `u64` uniformly to `-bound..bound`.
fn signed_error(random: u64, bound: Nanos) -> i64 {
    // As an `i64` divided by 2^63, the draw is a fraction from -1 to 1.
    ((i128::from(random as i64) * i128::from(bound)) >> 63) as i64
}

impl TrueTime {
    /// Returns the paper's ε, which is half the width of the interval.
    fn uncertainty(&self, since_poll: Nanos) -> Nanos {
        self.uncertainty_at_poll + self.max_drift(since_poll)
    }

    fn max_drift(&self, duration: Nanos) -> Nanos {
        (u128::from(duration) * u128::from(self.drift) / 1_000_000) as Nanos
    }

    /// Returns the uncertainty at its peak, just before a poll.
    pub fn max_uncertainty(&self) -> Nanos {
        self.uncertainty(self.poll_interval)
    }

    fn interval_around<M: Message, T: Copy, W>(&self, clock: Nanos, ctx: &Context<'_, M, T, W>) -> Interval {
        // The random phase keeps nodes from polling at the same time.
        let shifted = clock + ctx.draw(POLL_PHASE, 0) % self.poll_interval;
        let poll_number = shifted / self.poll_interval;
        let since_poll = shifted % self.poll_interval;
        let residual_error = signed_error(ctx.draw(RESIDUAL_ERROR, poll_number), self.uncertainty_at_poll);
        let drift_error = signed_error(ctx.draw(DRIFT_ERROR, poll_number), self.max_drift(since_poll));
        let reading = clock.saturating_add_signed(residual_error + drift_error);
        let real_uncertainty = self.uncertainty(since_poll);
        let uncertainty = if self.halves_uncertainty { real_uncertainty / 2 } else { real_uncertainty };
        Interval { earliest: reading.saturating_sub(uncertainty), latest: reading + uncertainty }
    }

    /// Returns how long a node must wait for an end of the interval to advance by `distance`. This can exceed
    /// `distance`, because drift and growing uncertainty can each slow that end down.
    pub fn wait_time(&self, distance: Nanos) -> Nanos {
        // The last term adds 1 ns, because `max_drift` rounds down.
        distance + self.max_drift(2 * distance) + Nanos::from(self.drift > 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_cover_both_signs() {
        assert_eq!([0, u64::MAX >> 1, 1 << 63].map(|random| signed_error(random, 1000)), [0, 999, -1000]);
    }

    #[test]
    fn uncertainty_and_waits_grow_with_drift() {
        let time = TrueTime {
            poll_interval: 30_000_000_000,
            drift: 200,
            uncertainty_at_poll: 1_000_000,
            halves_uncertainty: false,
        };
        assert_eq!((time.uncertainty(0), time.max_uncertainty()), (1_000_000, 7_000_000));
        assert_eq!((time.wait_time(0), time.wait_time(5_000_000)), (1, 5_002_001));
    }
}
