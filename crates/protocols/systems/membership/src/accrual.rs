//! The phi accrual failure detector (Hayashibara et al., 2004). It learns the distribution of heartbeat
//! intervals, and rates how unlikely the current silence is.

use netsplit_sim::math;
use netsplit_sim::time::Nanos;

/// The size of the sampling window. The paper uses 1,000, but a run of a few minutes has fewer heartbeats.
const SAMPLES: usize = 100;

/// The recent intervals between one member's heartbeats.
#[derive(Clone, Debug, Default)]
pub(crate) struct Arrivals {
    last: Nanos,
    intervals: Vec<Nanos>,
    next: usize,
}

impl Arrivals {
    /// Creates the state before the first heartbeat, which is expected after about `period`.
    pub(crate) fn expecting(now: Nanos, period: Nanos) -> Self {
        // As in Akka, seed the window with two widely spread samples, so that an early silence raises little
        // suspicion.
        Self { last: now, intervals: vec![period - period / 4, period + period / 4], next: 0 }
    }

    /// Records a heartbeat. If `was_alive` is false, the member had been declared dead, so the interval is
    /// not sampled.
    pub(crate) fn beat(&mut self, now: Nanos, was_alive: bool) {
        let interval = now.saturating_sub(self.last);
        self.last = now;
        if !was_alive {
            return;
        }
        if self.intervals.len() < SAMPLES {
            self.intervals.push(interval);
        } else {
            self.intervals[self.next] = interval;
            self.next = (self.next + 1) % SAMPLES;
        }
    }

    /// Returns the time since the last heartbeat.
    pub(crate) fn silence(&self, now: Nanos) -> Nanos {
        now.saturating_sub(self.last)
    }

    /// Returns -log10 of the probability that a heartbeat arrives later than `now`. Intervals are assumed to
    /// be normally distributed, with a standard deviation of at least `min_deviation` and with `pause` added
    /// to the mean.
    pub(crate) fn phi(&self, now: Nanos, min_deviation: Nanos, pause: Nanos) -> f64 {
        let count = self.intervals.len() as f64;
        let mean = self.intervals.iter().map(|interval| *interval as f64).sum::<f64>() / count;
        let square = |interval: &Nanos| (*interval as f64 - mean) * (*interval as f64 - mean);
        let deviation =
            math::sqrt(self.intervals.iter().map(square).sum::<f64>() / count).max(min_deviation as f64);
        let y = (self.silence(now) as f64 - mean - pause as f64) / deviation;
        // A logistic approximation of the normal distribution, accurate to 0.00014.
        let p_later = 1.0 / (1.0 + math::exp(y * (1.5976 + 0.070_566 * y * y)));
        -math::ln(p_later.max(f64::MIN_POSITIVE)) / std::f64::consts::LN_10
    }
}

#[cfg(test)]
mod tests {
    use super::Arrivals;
    use netsplit_sim::time::{MILLISECOND, SECOND};

    #[test]
    fn phi_rises_with_silence_and_with_regularity() {
        let arrivals = |jitter: u64| {
            let mut arrivals = Arrivals::expecting(0, SECOND);
            (1..=200).for_each(|at| arrivals.beat(at * SECOND + at % 2 * jitter, true));
            arrivals
        };
        let phi = |jitter, silent| arrivals(jitter).phi(200 * SECOND + silent, 10 * MILLISECOND, 0);
        // At the mean interval the probability is one half, so phi is log10(2).
        assert!((phi(0, SECOND) - 0.301).abs() < 0.001);
        assert!(phi(0, 1100 * MILLISECOND) > 8.0 && phi(300 * MILLISECOND, 1100 * MILLISECOND) < 1.0);
        assert!(phi(300 * MILLISECOND, 4 * SECOND) > 8.0);
    }
}
