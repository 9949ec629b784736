//! How heartbeats usually arrive, and how unlikely a silence is (Hayashibara and others, 2004).

use netsplit_sim::math;
use netsplit_sim::time::Nanos;

/// Intervals that count. The paper has 1,000; runs of minutes have fewer.
const SAMPLES: usize = 100;

/// The arrivals of one member's heartbeats.
#[derive(Clone, Debug, Default)]
pub struct Arrivals {
    last: Nanos,
    intervals: Vec<Nanos>,
    next: usize,
}

impl Arrivals {
    /// Before the first heartbeat, which is expected within about `period`.
    pub fn expecting(now: Nanos, period: Nanos) -> Self {
        // Two guesses with a high deviation, as Akka has them, so that a first silence means little.
        Self { last: now, intervals: vec![period - period / 4, period + period / 4], next: 0 }
    }

    /// A heartbeat arrived. After a silence that was taken for a failure its interval says nothing about the usual.
    pub fn beat(&mut self, now: Nanos, usual: bool) {
        let interval = now.saturating_sub(self.last);
        self.last = now;
        if !usual {
            return;
        }
        if self.intervals.len() < SAMPLES {
            self.intervals.push(interval);
        } else {
            self.intervals[self.next] = interval;
            self.next = (self.next + 1) % SAMPLES;
        }
    }

    /// For how long it has been silent.
    pub fn silent(&self, now: Nanos) -> Nanos {
        now.saturating_sub(self.last)
    }

    /// -log10 of the probability that a heartbeat is still to come after this silence: normal arrivals, with a deviation of at
    /// least `least`, and a `pause` that anybody may make.
    pub fn phi(&self, now: Nanos, least: Nanos, pause: Nanos) -> f64 {
        let count = self.intervals.len() as f64;
        let mean = self.intervals.iter().map(|interval| *interval as f64).sum::<f64>() / count;
        let square = |interval: &Nanos| (*interval as f64 - mean) * (*interval as f64 - mean);
        let deviation = math::sqrt(self.intervals.iter().map(square).sum::<f64>() / count).max(least as f64);
        let y = (self.silent(now) as f64 - mean - pause as f64) / deviation;
        // The logistic approximation of the normal law: within 0.00014.
        let later = 1.0 / (1.0 + math::exp(y * (1.5976 + 0.070_566 * y * y)));
        -math::ln(later.max(f64::MIN_POSITIVE)) / std::f64::consts::LN_10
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
        // At the mean a later heartbeat is as likely as not: phi is log10(2).
        assert!((phi(0, SECOND) - 0.301).abs() < 0.001);
        assert!(phi(0, 1100 * MILLISECOND) > 8.0 && phi(300 * MILLISECOND, 1100 * MILLISECOND) < 1.0);
        assert!(phi(300 * MILLISECOND, 4 * SECOND) > 8.0);
    }
}
