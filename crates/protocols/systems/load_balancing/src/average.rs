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
    pub(crate) struct Config {
        ewma_decay: Nanos = duration(10 * SECOND, MILLISECOND, HOUR),
    }
}

/// A backend's average response time.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Average {
    /// The average in nanoseconds, or 0 before the first response.
    pub value: f64,
    /// The time of the last update.
    updated_at: Nanos,
}

impl Average {
    /// The weight of the old value, given the time since the last update.
    fn decay_factor(&self, now: Nanos, decay: Nanos) -> f64 {
        math::exp(-(now.saturating_sub(self.updated_at) as f64) / decay.max(1) as f64)
    }

    /// Blends a sample into the average. The first sample replaces it.
    pub(super) fn add(&mut self, latency: Nanos, now: Nanos, decay: Nanos) {
        let latency = latency as f64;
        if self.value <= 0.0 {
            self.value = latency;
        } else {
            let decay_factor = self.decay_factor(now, decay);
            self.value = self.value * decay_factor + latency * (1.0 - decay_factor);
        }
        self.updated_at = now;
    }

    /// Like [`Self::add`], but a sample above the average replaces it.
    pub(super) fn add_keeping_peak(&mut self, latency: Nanos, now: Nanos, decay: Nanos) {
        if latency as f64 > self.value {
            *self = Self { value: latency as f64, updated_at: now };
        } else {
            self.add(latency, now, decay);
        }
    }

    /// The current value, which decays toward 0 while no samples arrive.
    pub(super) fn decayed(&self, now: Nanos, decay: Nanos) -> f64 {
        self.value * self.decay_factor(now, decay)
    }
}

/// Hashes the averages of all backends.
pub(super) fn digest(averages: &[Average]) -> Digest {
    Digest::new().all(averages.iter().flat_map(|average| [average.value.to_bits(), average.updated_at]))
}

/// Rounds a time in nanoseconds for display.
pub(super) fn display_time(nanos: f64) -> netsplit_sim::view::Arg {
    // Three significant digits are enough to compare two times.
    let whole = nanos as Nanos;
    let unit = (0..17).map(|n| 10u64.pow(n)).find(|unit| whole / unit < 1000).unwrap_or(1);
    netsplit_sim::view::Arg::Time(whole / unit * unit)
}
