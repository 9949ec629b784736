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
pub(in crate::system) const MAX_EJECTION_TIME: Nanos = 300 * SECOND;
/// The requests that a backend needs in an interval for its success rate to count
/// (`success_rate_request_volume`).
const MIN_REQUEST_VOLUME: u32 = 100;
/// The backends with enough requests that are needed to compare rates (`success_rate_minimum_hosts`).
const MIN_HOSTS: usize = 5;

/// The outlier detection state of one backend.
#[derive(Clone, Copy, Debug, Default)]
pub(in super::super) struct Outlier {
    pub(super) consecutive_failures: u32,
    /// The successful requests in this interval, out of `requests`.
    successes: u32,
    requests: u32,
    /// The multiplier for the ejection time.
    multiplier: u32,
    /// The start of the current ejection, if any.
    ejected_at: Option<Nanos>,
}

impl Outlier {
    /// Returns the start and the length of the current ejection, if any.
    pub(super) fn ejection(&self, base: Nanos) -> Option<(Nanos, Nanos)> {
        self.ejected_at.map(|start| (start, ejection_time(base, self.multiplier)))
    }

    pub(super) fn is_out(&self) -> bool {
        self.ejected_at.is_some()
    }

    /// Records an outcome, and returns whether the backend has reached `errors` consecutive failures. The
    /// count then resets, even if the backend cannot be ejected.
    pub(super) fn record_outcome(&mut self, is_success: bool, errors: u32) -> bool {
        self.requests += 1;
        if is_success {
            self.successes += 1;
            self.consecutive_failures = 0;
        } else {
            self.consecutive_failures += 1;
        }
        let reached_limit = errors > 0 && self.consecutive_failures >= errors && self.ejected_at.is_none();
        if reached_limit {
            self.consecutive_failures = 0;
        }
        reached_limit
    }

    pub(super) fn eject(&mut self, now: Nanos) {
        self.ejected_at = Some(now);
        self.multiplier += 1;
    }

    /// Ends the ejection, and returns whether there was one.
    pub(super) fn end_ejection(&mut self) -> bool {
        let was_out = self.ejected_at.take().is_some();
        if was_out {
            self.consecutive_failures = 0;
        }
        was_out
    }

    /// Runs one sweep, and returns whether the ejection expired.
    pub(super) fn sweep(&mut self, now: Nanos, base: Nanos) -> bool {
        match self.ejected_at {
            Some(since) if now >= since.saturating_add(ejection_time(base, self.multiplier)) => {
                self.end_ejection()
            }
            Some(_) => false,
            None => {
                self.multiplier = self.multiplier.saturating_sub(1);
                false
            }
        }
    }

    /// Ends the interval and returns its success rate, if it had enough requests.
    pub(super) fn take_success_rate(&mut self) -> Option<f64> {
        let successes = std::mem::take(&mut self.successes);
        let total = std::mem::take(&mut self.requests);
        (total >= MIN_REQUEST_VOLUME).then(|| f64::from(successes) / f64::from(total))
    }

    pub(super) fn digest(&self) -> u64 {
        let since = self.ejected_at.map_or(0, |since| since + 1);
        u64::from(self.consecutive_failures)
            ^ u64::from(self.requests) << 20
            ^ u64::from(self.multiplier) << 40
            ^ since.rotate_left(13)
    }
}

/// The duration of an ejection with this multiplier.
fn ejection_time(base: Nanos, multiplier: u32) -> Nanos {
    base.saturating_mul(u64::from(multiplier)).min(MAX_EJECTION_TIME.max(base))
}

/// The success rate below which a backend is an outlier: mean − standard deviation × `factor` / 1000.
pub(super) fn threshold(rates: &[f64], factor: u32) -> Option<f64> {
    if factor == 0 || rates.len() < MIN_HOSTS {
        return None;
    }
    let count = rates.len() as f64;
    let mean = rates.iter().sum::<f64>() / count;
    let variance = rates.iter().map(|rate| (rate - mean) * (rate - mean)).sum::<f64>() / count;
    Some(mean - math::sqrt(variance) * f64::from(factor) / 1000.0)
}

/// Whether another backend can be ejected when `ejected` of `total` already are.
pub(in crate::system) fn may_eject(ejected: usize, total: usize, max_percent: u32) -> bool {
    (ejected + 1) * 100 <= total * max_percent as usize
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ejection_time_grows_and_resets() {
        let mut outlier = Outlier::default();
        for _ in 0..4 {
            assert!(!outlier.record_outcome(false, 5));
        }
        assert!(outlier.record_outcome(false, 5));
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
        assert_eq!(ejection_time(30 * SECOND, 100), MAX_EJECTION_TIME);
    }

    #[test]
    fn consecutive_failures_reset_after_an_ejection_or_a_denied_one() {
        let mut outlier = Outlier::default();
        let triggers = |outlier: &mut Outlier, failures| {
            (0..failures).filter(|_| outlier.record_outcome(false, 3)).count()
        };
        assert_eq!(triggers(&mut outlier, 3), 1);
        outlier.eject(100);
        // Requests that were in flight fail too.
        assert_eq!(triggers(&mut outlier, 9), 0);
        assert!(outlier.sweep(130, 30));
        assert_eq!(triggers(&mut outlier, 2), 0);
        assert_eq!(triggers(&mut outlier, 1), 1);
        // If the ejection is denied, it takes another three failures to trigger the next one.
        assert_eq!(triggers(&mut outlier, 2), 0);
        assert_eq!(triggers(&mut outlier, 1), 1);
    }

    #[test]
    fn ten_percent_of_fewer_than_ten_backends_allows_no_ejection() {
        assert!(
            !may_eject(0, 9, 10) && may_eject(0, 10, 10) && may_eject(1, 20, 10) && !may_eject(2, 20, 10)
        );
    }

    #[test]
    fn success_rate_threshold_needs_five_hosts() {
        assert_eq!(threshold(&[1.0, 1.0, 1.0, 0.2], 1900), None);
        let rates = [1.0, 1.0, 1.0, 1.0, 1.0, 0.2];
        // Mean 0.8667, standard deviation 0.2981.
        let threshold = threshold(&rates, 1900).unwrap();
        assert!((threshold - 0.3002).abs() < 1e-3, "{threshold}");
    }
}
