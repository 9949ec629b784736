//! An exponentially weighted moving average (EWMA) of response times. Its half-life is about 0.7 times the
//! decay time.

use netsplit_sim::digest::Digest;
use netsplit_sim::math;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::system::declare::HOUR;
use netsplit_parts::declare::duration;
use netsplit_parts::parameters;

parameters! {
    /// Settings of the algorithms that track response times.
    pub struct Config {
        ewma_decay: Nanos = duration(10 * SECOND, MILLISECOND, HOUR),
    }
}

/// A backend's average response time.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Average {
    /// The average in nanoseconds, or 0 before the first response.
    pub value: f64,
    /// The time of the last update.
    stamp: Nanos,
}

impl Average {
    /// The weight of the old value, given the time since the last update.
    fn left(&self, now: Nanos, decay: Nanos) -> f64 {
        math::exp(-(now.saturating_sub(self.stamp) as f64) / decay.max(1) as f64)
    }

    /// Adds a sample. With `peak`, a sample above the average replaces it immediately.
    pub(super) fn add(&mut self, took: Nanos, now: Nanos, decay: Nanos, peak: bool) {
        let took = took as f64;
        if self.value <= 0.0 || (peak && took > self.value) {
            self.value = took;
        } else {
            let left = self.left(now, decay);
            self.value = self.value * left + took * (1.0 - left);
        }
        self.stamp = now;
    }

    /// The current value, which decays toward 0 while no samples arrive.
    pub(super) fn faded(&self, now: Nanos, decay: Nanos) -> f64 {
        self.value * self.left(now, decay)
    }
}

/// Hashes the averages of all backends.
pub(super) fn digest(all: &[Average]) -> Digest {
    Digest::new().all(all.iter().flat_map(|average| [average.value.to_bits(), average.stamp]))
}

/// Rounds a time in nanoseconds for display.
pub(super) fn shown(nanos: f64) -> netsplit_sim::view::Arg {
    // Three significant digits are enough to compare two times.
    let whole = nanos as Nanos;
    let unit = (0..17).map(|n| 10u64.pow(n)).find(|unit| whole / unit < 1000).unwrap_or(1);
    netsplit_sim::view::Arg::Time(whole / unit * unit)
}
