//! Envoy's outlier detection (source/common/upstream/outlier_detection_impl.cc).
//!
//! A backend is ejected immediately after a number of consecutive failures, or during a periodic sweep if its
//! success rate is too far below the mean. Its nth ejection lasts n times the base time, up to 300 s.
//!
//! A sweep restores backends whose ejection has expired, and decrements the ejection count of those in
//! rotation. A successful active health check restores a backend immediately
//! (`successful_active_health_check_uneject_host`). Both reset its consecutive failures.
//!
//! Only a percentage of the backends can be ejected at once. With Envoy's default of 10% and fewer than ten
//! backends, none can be, because `always_eject_one_host` is off.

use netsplit_sim::math;
use netsplit_sim::time::{Nanos, SECOND};

/// The longest ejection (Envoy `max_ejection_time`).
pub(in crate::system) const LONGEST: Nanos = 300 * SECOND;
/// The requests that a backend needs in an interval for its success rate to count
/// (`success_rate_request_volume`).
const VOLUME: u32 = 100;
/// The backends with enough requests that are needed to compare rates (`success_rate_minimum_hosts`).
const HOSTS: usize = 5;

/// The outlier detection state of one backend.
#[derive(Clone, Copy, Debug, Default)]
pub(in super::super) struct Outlier {
    /// The number of consecutive failures.
    row: u32,
    /// The successful requests in this interval, out of `all`.
    good: u32,
    all: u32,
    /// The multiplier for the ejection time.
    times: u32,
    /// The start of the current ejection, if any.
    since: Option<Nanos>,
}

impl Outlier {
    pub(super) fn is_out(&self) -> bool {
        self.since.is_some()
    }

    /// Records an outcome, and returns whether the backend has reached `errors` consecutive failures. The
    /// count then resets, even if the backend cannot be ejected.
    pub(super) fn ended(&mut self, well: bool, errors: u32) -> bool {
        self.all += 1;
        if well {
            self.good += 1;
            self.row = 0;
        } else {
            self.row += 1;
        }
        let full = errors > 0 && self.row >= errors && self.since.is_none();
        if full {
            self.row = 0;
        }
        full
    }

    pub(super) fn eject(&mut self, now: Nanos) {
        self.since = Some(now);
        self.times += 1;
    }

    /// Ends the ejection, and returns whether there was one.
    pub(super) fn returns(&mut self) -> bool {
        let was_out = self.since.take().is_some();
        if was_out {
            self.row = 0;
        }
        was_out
    }

    /// Runs one sweep, and returns whether the ejection expired.
    pub(super) fn sweep(&mut self, now: Nanos, base: Nanos) -> bool {
        match self.since {
            Some(since) if now >= since.saturating_add(time(base, self.times)) => self.returns(),
            Some(_) => false,
            None => {
                self.times = self.times.saturating_sub(1);
                false
            }
        }
    }

    /// Ends the interval and returns its success rate, if it had enough requests.
    pub(super) fn rate(&mut self) -> Option<f64> {
        let (good, all) = (std::mem::take(&mut self.good), std::mem::take(&mut self.all));
        (all >= VOLUME).then(|| f64::from(good) / f64::from(all))
    }

    pub(super) fn word(&self) -> u64 {
        let since = self.since.map_or(0, |since| since + 1);
        u64::from(self.row) ^ u64::from(self.all) << 20 ^ u64::from(self.times) << 40 ^ since.rotate_left(13)
    }
}

/// The duration of an ejection with the multiplier `times`.
fn time(base: Nanos, times: u32) -> Nanos {
    base.saturating_mul(u64::from(times)).min(LONGEST.max(base))
}

/// The success rate below which a backend is an outlier: mean − standard deviation × `factor` / 1000.
pub(super) fn threshold(rates: &[f64], factor: u32) -> Option<f64> {
    if factor == 0 || rates.len() < HOSTS {
        return None;
    }
    let count = rates.len() as f64;
    let mean = rates.iter().sum::<f64>() / count;
    let variance = rates.iter().map(|rate| (rate - mean) * (rate - mean)).sum::<f64>() / count;
    Some(mean - math::sqrt(variance) * f64::from(factor) / 1000.0)
}

/// Whether another backend can be ejected when `out` of `all` already are.
pub(super) fn may_eject(out: usize, all: usize, max_percent: u32) -> bool {
    (out + 1) * 100 <= all * max_percent as usize
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ejections_grow_and_are_forgiven() {
        let mut outlier = Outlier::default();
        for _ in 0..4 {
            assert!(!outlier.ended(false, 5));
        }
        assert!(outlier.ended(false, 5));
        outlier.eject(100);
        assert!(!outlier.sweep(129, 30) && outlier.is_out());
        assert!(outlier.sweep(130, 30) && !outlier.is_out());
        outlier.eject(200);
        assert!(!outlier.sweep(259, 30));
        assert!(outlier.sweep(260, 30));
        // Two sweeps without an ejection reset the multiplier.
        outlier.sweep(270, 30);
        outlier.sweep(280, 30);
        outlier.eject(300);
        assert!(outlier.sweep(330, 30));
        assert_eq!(time(30 * SECOND, 100), LONGEST);
    }

    #[test]
    fn failures_count_from_none_after_an_ejection_and_after_a_refused_one() {
        let mut outlier = Outlier::default();
        let rows =
            |outlier: &mut Outlier, failures| (0..failures).filter(|_| outlier.ended(false, 3)).count();
        assert_eq!(rows(&mut outlier, 3), 1);
        outlier.eject(100);
        // Requests that were in flight fail too.
        assert_eq!(rows(&mut outlier, 9), 0);
        assert!(outlier.sweep(130, 30));
        assert_eq!(rows(&mut outlier, 2), 0);
        assert_eq!(rows(&mut outlier, 1), 1);
        // If the ejection is denied, it takes another three failures to trigger the next one.
        assert_eq!(rows(&mut outlier, 2), 0);
        assert_eq!(rows(&mut outlier, 1), 1);
    }

    #[test]
    fn a_tenth_of_few_is_none() {
        assert!(
            !may_eject(0, 9, 10) && may_eject(0, 10, 10) && may_eject(1, 20, 10) && !may_eject(2, 20, 10)
        );
    }

    #[test]
    fn rates_are_compared_among_enough() {
        assert_eq!(threshold(&[1.0, 1.0, 1.0, 0.2], 1900), None);
        let rates = [1.0, 1.0, 1.0, 1.0, 1.0, 0.2];
        // Mean 0.8667, standard deviation 0.2981.
        let threshold = threshold(&rates, 1900).unwrap();
        assert!((threshold - 0.3002).abs() < 1e-3, "{threshold}");
    }
}
