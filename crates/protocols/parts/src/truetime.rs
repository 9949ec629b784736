//! A clock that says how wrong it may be.
//!
//! Corbett et al., "Spanner: Google's Globally Distributed Database", ACM TOCS 31(3), 2013, section 3. A daemon asks time masters
//! now and then. Just after that a clock is wrong by no more than the way to a master takes, and from then on by as much more as
//! the worst clock drifts: a sawtooth. How wrong the clock of a node really is, within that, is drawn anew for each answer of a
//! master. Faults come on top of it: with them a clock can be further off than it says. A [`Daemon`] corrects jumps and drift at its
//! next poll. The masters are not nodes of the run.

use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Context, Message};
use netsplit_sim::time::Nanos;

const PHASE: Purpose = Purpose::named("truetime.phase");
const LEFT: Purpose = Purpose::named("truetime.left");
const DRIFT: Purpose = Purpose::named("truetime.drift");

/// What a clock says: the true time is in here, ends included.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Interval {
    /// It is not earlier.
    pub earliest: Nanos,
    /// It is not later.
    pub latest: Nanos,
}

impl Interval {
    /// Whether this instant has surely come.
    #[must_use]
    pub fn after(self, instant: Nanos) -> bool {
        self.earliest >= instant
    }

    /// Whether this instant has surely not come yet.
    #[must_use]
    pub fn before(self, instant: Nanos) -> bool {
        self.latest < instant
    }
}

/// How good clocks are.
#[derive(Clone, Copy, Debug)]
pub struct TrueTime {
    /// How often masters are asked (ns).
    pub poll: Nanos,
    /// How much a clock may drift (ppm).
    pub drift: u64,
    /// How wrong it may be just after an answer (ns).
    pub master: Nanos,
    /// A mistake on purpose: it says half of that.
    pub halved: bool,
}

/// A machine's time daemon, which sets the clock right each time it polls the masters (section 3).
#[derive(Clone, Copy, Debug, Default)]
pub struct Daemon {
    /// The number of the latest poll, and the clock error that it found (ns).
    last_poll: Option<(u64, i64)>,
}

impl Daemon {
    /// Reads the corrected clock. A poll that came due since the last call happens now.
    pub fn now<M: Message, T: Copy, W>(&mut self, time: &TrueTime, ctx: &Context<'_, M, T, W>) -> Interval {
        let corrected = |error: i64| ctx.clock().saturating_add_signed(-error);
        let poll = (corrected(ctx.clock_error()) + ctx.draw(PHASE, 0) % time.poll) / time.poll;
        let latest = self.last_poll.filter(|(number, _)| *number == poll);
        let (_, error) = *self.last_poll.insert(latest.unwrap_or((poll, ctx.clock_error())));
        time.around(corrected(error), ctx)
    }
}

/// A part of a span, from all of it backwards to all of it forwards.
fn part(word: u64, span: Nanos) -> i64 {
    ((i128::from(word as i64) * i128::from(span)) >> 63) as i64
}

impl TrueTime {
    /// How far the true time may be from what the clock says, so long after an answer (ns).
    fn width(&self, since: Nanos) -> Nanos {
        self.master + self.drifted(since)
    }

    fn drifted(&self, span: Nanos) -> Nanos {
        (u128::from(span) * u128::from(self.drift) / 1_000_000) as Nanos
    }

    /// The most that a clock may be wrong (ns).
    #[must_use]
    pub fn widest(&self) -> Nanos {
        self.width(self.poll)
    }

    /// What this node's clock says. The scope of the context counts: a node asks in the same one always.
    #[must_use]
    pub fn now<M: Message, T: Copy, W>(&self, ctx: &Context<'_, M, T, W>) -> Interval {
        self.around(ctx.clock(), ctx)
    }

    /// The interval around a reading of this node's clock.
    fn around<M: Message, T: Copy, W>(&self, clock: Nanos, ctx: &Context<'_, M, T, W>) -> Interval {
        let shifted = clock + ctx.draw(PHASE, 0) % self.poll;
        let (answer, since) = (shifted / self.poll, shifted % self.poll);
        let wrong =
            part(ctx.draw(LEFT, answer), self.master) + part(ctx.draw(DRIFT, answer), self.drifted(since));
        let (says, width) = (clock.saturating_add_signed(wrong), self.width(since) >> u32::from(self.halved));
        Interval { earliest: says.saturating_sub(width), latest: says + width }
    }

    /// How long a node waits by its own clock, when an interval's end is so far from where it has to be (ns): the ends move more
    /// slowly than time does, or faster.
    #[must_use]
    pub fn until(&self, missing: Nanos) -> Nanos {
        missing + self.drifted(2 * missing) + Nanos::from(self.drift > 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_of_a_span_goes_both_ways() {
        assert_eq!((part(0, 1000), part(u64::MAX >> 1, 1000), part(1 << 63, 1000)), (0, 999, -1000));
        let time = TrueTime { poll: 30_000_000_000, drift: 200, master: 1_000_000, halved: false };
        assert_eq!((time.width(0), time.widest()), (1_000_000, 7_000_000));
        assert_eq!((time.until(0), time.until(5_000_000)), (1, 5_002_001));
    }
}
