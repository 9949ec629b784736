//! Latency histograms, and the rule for requests that are still waiting.
//!
//! A finished request counts with its real duration, whatever its outcome. Fast failures therefore lower the overall
//! latency, which is why [`LatencyByOutcome`] reports them apart from the successes.
//!
//! A request that is still waiting counts with its age, as [`LatencyHistogram::waiting_ages`] describes. Otherwise
//! latency would seem to fall while a queue grows.

use hdrhistogram::Histogram;
use netsplit_sim::history::Tally;
use netsplit_sim::time::Nanos;
use serde::Serialize;

/// The histograms' precision for the whole run, in significant decimal digits.
pub(super) const TOTAL_DIGITS: u8 = 3;
/// The precision for a single bucket. It is lower because there are hundreds of buckets.
pub(crate) const BUCKET_DIGITS: u8 = 2;

/// Latency statistics in milliseconds. A finished request counts with its real duration, and one that is still waiting
/// with its age.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Latency {
    /// The number of requests included.
    pub count: u64,
    /// How many of them failed, timed out, or are still open and overdue.
    pub unanswered: u64,
    pub mean: f64,
    pub p50: f64,
    pub p90: f64,
    pub p99: f64,
    /// 99.9th percentile.
    pub p999: f64,
    pub max: f64,
}

impl Latency {
    /// The statistics of these latencies, or `None` if there are none.
    pub(crate) fn of_successes(mut latencies: impl Iterator<Item = Nanos>) -> Option<Self> {
        LatencyHistogram::of(&mut latencies).summarize(0)
    }
}

/// The latency of finished requests, separately for successes and failures.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct LatencyByOutcome {
    /// The requests that succeeded, or `None` if there are none.
    pub ok: Option<Latency>,
    /// The requests that failed or timed out, or `None` if there are none.
    pub failed: Option<Latency>,
}

impl LatencyByOutcome {
    /// The figures that comparisons and sweeps show, each with its path in a report.
    pub(crate) fn percentiles(&self) -> [(&'static str, Option<f64>); 4] {
        [
            ("latency_by_outcome_ms.ok.p50", self.ok.map(|latency| latency.p50)),
            ("latency_by_outcome_ms.ok.p99", self.ok.map(|latency| latency.p99)),
            ("latency_by_outcome_ms.failed.p50", self.failed.map(|latency| latency.p50)),
            ("latency_by_outcome_ms.failed.p99", self.failed.map(|latency| latency.p99)),
        ]
    }
}

/// An HDR histogram of latencies in microseconds, with the exact sum and maximum in nanoseconds.
#[derive(Clone, Debug)]
pub(crate) struct LatencyHistogram {
    histogram: Histogram<u32>,
    sum: u128,
    max: u64,
}

impl LatencyHistogram {
    pub(crate) fn new(digits: u8) -> Self {
        // These bounds are always valid, and the histogram grows beyond them as needed.
        let mut histogram = Histogram::new_with_bounds(1, 2, digits).unwrap_or_else(|_| unreachable!());
        histogram.auto(true);
        Self { histogram, sum: 0, max: 0 }
    }

    /// A histogram of these latencies, with the precision of a report.
    pub(crate) fn of(latencies: &mut dyn Iterator<Item = Nanos>) -> Self {
        let mut histogram = Self::new(TOTAL_DIGITS);
        latencies.for_each(|nanos| histogram.add(nanos));
        histogram
    }

    pub(crate) fn add(&mut self, nanos: u64) {
        self.sum += u128::from(nanos);
        self.max = self.max.max(nanos);
        // Recording cannot fail, because the histogram resizes itself.
        let _ = self.histogram.record((nanos / 1_000).max(1));
    }

    pub(super) fn merge(&mut self, other: &Self) {
        self.sum += other.sum;
        self.max = self.max.max(other.max);
        let _ = self.histogram.add(&other.histogram);
    }

    /// A copy that also has these latencies.
    pub(super) fn with(&self, latencies: &[Nanos]) -> Self {
        let mut copy = self.clone();
        latencies.iter().for_each(|nanos| copy.add(*nanos));
        copy
    }

    pub(crate) fn count(&self) -> u64 {
        self.histogram.len()
    }

    /// The number of latencies up to `nanos`.
    pub(super) fn count_within(&self, nanos: u64) -> u64 {
        self.histogram.count_between(0, (nanos / 1_000).max(1))
    }

    /// The number of latencies of `nanos` or more.
    pub(crate) fn count_from(&self, nanos: u64) -> u64 {
        if nanos > self.max { 0 } else { self.histogram.count_between(nanos / 1_000, self.max / 1_000) }
    }

    /// The latency at a quantile (ms), or `None` if the histogram is empty. The histogram rounds up, so the result is
    /// capped at the exact maximum.
    pub(crate) fn quantile(&self, quantile: f64) -> Option<f64> {
        let millis = self.histogram.value_at_quantile(quantile) as f64 / 1e3;
        (self.count() > 0).then(|| millis.min(self.max as f64 / 1e6))
    }

    /// The mean latency (ms), or `None` if the histogram is empty.
    pub(crate) fn mean(&self) -> Option<f64> {
        (self.count() > 0).then(|| self.sum as f64 / self.count() as f64 / 1e6)
    }

    /// The ages of the open requests that count beside the finished ones in this histogram: those that are overdue,
    /// or older than its 99th percentile. The others have only just begun, and would make the system look faster than it
    /// is. `open_starts` has the start times of some of the open requests in `tally`.
    pub(super) fn waiting_ages(
        &self,
        open_starts: impl Iterator<Item = u64>,
        tally: &Tally,
        now: Nanos,
    ) -> Vec<Nanos> {
        let last_overdue_start = tally.overdue_start_times(now).max();
        let p99 = self.quantile(0.99).unwrap_or(f64::INFINITY);
        let counts = |start: &u64| Some(*start) <= last_overdue_start || (now - start) as f64 / 1e6 > p99;
        open_starts.filter(counts).map(|start| now - start).collect()
    }

    /// The 99th percentile (ms) of these latencies and the [waiting ages](Self::waiting_ages).
    pub(super) fn p99_with_waiting(&self, open_starts: &[u64], tally: &Tally, now: u64) -> Option<f64> {
        self.with(&self.waiting_ages(open_starts.iter().copied(), tally, now)).quantile(0.99)
    }

    /// The estimated size in memory.
    pub(super) fn bytes(&self) -> usize {
        self.histogram.distinct_values() * size_of::<u32>() + size_of::<Self>()
    }

    /// The statistics, or `None` if the histogram is empty.
    pub(super) fn summarize(&self, unanswered: u64) -> Option<Latency> {
        Some(Latency {
            count: self.count(),
            unanswered,
            mean: self.mean()?,
            p50: self.quantile(0.5)?,
            p90: self.quantile(0.9)?,
            p99: self.quantile(0.99)?,
            p999: self.quantile(0.999)?,
            max: self.max as f64 / 1e6,
        })
    }
}

/// The 99th percentile (ms) that a bucket of the charts would have with these finished and open calls.
pub(crate) fn recent_p99(
    latencies: impl Iterator<Item = u64>,
    open_starts: &[u64],
    tally: &Tally,
    now: u64,
) -> Option<f64> {
    let mut finished = LatencyHistogram::new(BUCKET_DIGITS);
    latencies.for_each(|nanos| finished.add(nanos));
    finished.p99_with_waiting(open_starts, tally, now)
}

/// The latencies of a set of finished requests. A histogram takes several KB, so those that would equal `all` are not
/// stored.
#[derive(Clone, Debug)]
pub(crate) struct Latencies {
    pub all: LatencyHistogram,
    /// `[successes, failures]`, once a request has failed.
    by_outcome: Option<Box<[LatencyHistogram; 2]>>,
    /// Latency from the intended start, once a request has started late.
    from_intended: Option<Box<LatencyHistogram>>,
}

impl Latencies {
    pub(super) fn new(digits: u8) -> Self {
        Self { all: LatencyHistogram::new(digits), by_outcome: None, from_intended: None }
    }

    /// Records a request's latency, and its delay between intended start and invocation.
    pub(super) fn add(&mut self, latency: Nanos, start_delay: u64, succeeded: bool) {
        if !succeeded && self.by_outcome.is_none() {
            let failures = LatencyHistogram::new(self.all.histogram.sigfig());
            self.by_outcome = Some(Box::new([self.all.clone(), failures]));
        }
        // A delay below the histogram's resolution is only rounding from clock drift.
        if start_delay >= 1_000 && self.from_intended.is_none() {
            self.from_intended = Some(Box::new(self.all.clone()));
        }
        self.all.add(latency);
        if let Some(by_outcome) = &mut self.by_outcome {
            by_outcome[usize::from(!succeeded)].add(latency);
        }
        if let Some(from_intended) = &mut self.from_intended {
            from_intended.add(latency + start_delay);
        }
    }

    pub(crate) fn successes(&self) -> &LatencyHistogram {
        self.by_outcome.as_deref().map_or(&self.all, |[successes, _]| successes)
    }

    /// `None` if no request failed.
    pub(crate) fn failures(&self) -> Option<&LatencyHistogram> {
        self.by_outcome.as_deref().map(|[_, failures]| failures)
    }

    /// The latencies from the intended start, or `None` if no request started late.
    pub(crate) fn intended(&self) -> Option<&LatencyHistogram> {
        self.from_intended.as_deref()
    }

    /// The estimated size in memory.
    pub(super) fn bytes(&self) -> usize {
        let by_outcome = self.by_outcome.iter().flat_map(|pair| pair.iter());
        by_outcome.chain(self.intended()).chain([&self.all]).map(LatencyHistogram::bytes).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_are_within_a_thousandth() {
        let mut histogram = LatencyHistogram::new(TOTAL_DIGITS);
        (1..=1000u64).for_each(|ms| histogram.add(ms * 1_000_000));
        let latency = histogram.summarize(0).expect("not empty");
        assert!((latency.p50 - 500.0).abs() < 0.6, "{latency:?}");
        assert!((latency.p99 - 990.0).abs() < 1.1, "{latency:?}");
        assert!((latency.mean - 500.5).abs() < 1e-9);
        assert!((latency.max - 1000.0).abs() < 1e-9);
    }
}
