//! Metrics of client operations: counts by outcome and latency histograms, both in total and per time bucket.
//!
//! Latency is measured from the invocation, and also from the *intended start*, which includes any time that
//! the client waited before it could send. The second measure avoids coordinated omission.
//!
//! Failing must not make a system look faster. An unanswered request therefore counts as taking at least the
//! client's timeout, even if it was refused at once. An open request counts with its wait so far once it is
//! *overdue*, meaning that it has waited longer than usual (see
//! [`Tally::overdue_start_times`](netsplit_sim::history::Tally::overdue_start_times)).

use std::collections::BTreeMap;
use std::rc::Rc;

use hdrhistogram::Histogram;
use netsplit_checker::Cause;
use netsplit_sim::history::Outcome;
use serde::Serialize;

use crate::run::recording::records::{Completion, OpenOperation, to_checker_cause};
use crate::run::recording::write_outage::WriteGaps;

const MICROSECOND: u64 = 1_000;
const MILLISECOND: u64 = 1_000_000;

/// The histograms' precision for the whole run, in significant decimal digits.
const TOTAL_DIGITS: u8 = 3;
/// The precision for a single bucket. It is lower because there are hundreds of buckets.
const BUCKET_DIGITS: u8 = 2;

/// The width of a chart bucket for a run of this duration (ns).
///
/// It is a round number that gives at most about 200 buckets. It is at least 100 ms unless the run is too
/// short for that.
#[must_use]
pub fn bucket_width(duration: u64) -> u64 {
    // Rounds up to 1, 2 or 5 times a power of ten.
    let round_up = |min: u64| {
        let mut unit = MICROSECOND;
        loop {
            for factor in [1, 2, 5] {
                if unit * factor >= min {
                    return unit * factor;
                }
            }
            unit *= 10;
        }
    };
    // A short run gets buckets narrower than 100 ms, so that it still has up to 40 of them.
    round_up(duration / 200).max(round_up(duration / 40).min(100 * MILLISECOND))
}

/// Latency statistics in milliseconds. Requests that failed or timed out count as at least the client's
/// timeout.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Latency {
    /// The number of requests included.
    pub count: u64,
    /// How many of them failed, timed out, or are still open and overdue.
    pub unanswered: u64,
    /// Mean.
    pub mean: f64,
    /// Median.
    pub p50: f64,
    /// 90th percentile.
    pub p90: f64,
    /// 99th percentile.
    pub p99: f64,
    /// 99.9th percentile.
    pub p999: f64,
    /// Maximum.
    pub max: f64,
}

/// Counts of operations that began after the warm-up.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Operations {
    /// Operations that were invoked.
    pub invoked: u64,
    /// Operations that succeeded.
    pub ok: u64,
    /// Operations that ended unsuccessfully for a reason other than a timeout.
    pub failed: u64,
    /// Operations that timed out. They may still have taken effect.
    pub timed_out: u64,
    /// Operations that have not completed.
    pub open: u64,
    /// The failed and timed-out operations, by the id of their cause.
    pub by_cause: BTreeMap<String, u64>,
    /// The total number of attempts after each operation's first.
    pub retries: u64,
}

/// An HDR histogram of latencies in microseconds, with the exact sum and maximum in nanoseconds.
#[derive(Clone, Debug)]
struct LatencyHistogram {
    histogram: Histogram<u32>,
    sum: u128,
    max: u64,
}

impl LatencyHistogram {
    fn new(digits: u8) -> Self {
        // These bounds are always valid, and the histogram grows beyond them as needed.
        let mut histogram = Histogram::new_with_bounds(1, 2, digits).unwrap_or_else(|_| unreachable!());
        histogram.auto(true);
        Self { histogram, sum: 0, max: 0 }
    }

    fn add(&mut self, nanos: u64) {
        self.sum += u128::from(nanos);
        self.max = self.max.max(nanos);
        // Recording cannot fail, because the histogram resizes itself.
        let _ = self.histogram.record((nanos / 1_000).max(1));
    }

    /// The latency at a quantile (ms). The histogram rounds up, so the result is capped at the exact maximum.
    fn quantile(&self, quantile: f64) -> f64 {
        let millis = self.histogram.value_at_quantile(quantile) as f64 / 1e3;
        millis.min(self.max as f64 / 1e6)
    }

    /// The estimated size in memory.
    fn bytes(&self) -> usize {
        self.histogram.distinct_values() * size_of::<u32>() + size_of::<Self>()
    }

    /// The statistics including `overdue_waits` (ns), or `None` if there are no requests.
    fn summarize(&self, answered: u64, overdue_waits: &[u64]) -> Option<Latency> {
        if !overdue_waits.is_empty() {
            let mut with_overdue = self.clone();
            overdue_waits.iter().for_each(|wait| with_overdue.add(*wait));
            return with_overdue.summarize(answered, &[]);
        }
        let count = self.histogram.len();
        (count > 0).then(|| Latency {
            count,
            unanswered: count - answered,
            mean: self.sum as f64 / count as f64 / 1e6,
            p50: self.quantile(0.5),
            p90: self.quantile(0.9),
            p99: self.quantile(0.99),
            p999: self.quantile(0.999),
            max: self.max as f64 / 1e6,
        })
    }
}

/// The operations that completed in one time interval of the charts.
#[derive(Clone, Debug)]
pub(crate) struct Bucket {
    pub ok: u64,
    pub failed: u64,
    pub timed_out: u64,
    latency: LatencyHistogram,
    /// Latency from the intended start. A histogram takes several KB, so this one is created only when an
    /// operation starts late.
    intended: Option<Box<LatencyHistogram>>,
}

impl Bucket {
    fn new() -> Self {
        Self { ok: 0, failed: 0, timed_out: 0, latency: LatencyHistogram::new(BUCKET_DIGITS), intended: None }
    }

    /// Records an operation's latency, and its delay between intended start and invocation (ns).
    fn add_latency(&mut self, latency: u64, start_delay: u64) {
        // A delay below the histogram's resolution is only rounding from clock drift.
        if start_delay >= MICROSECOND && self.intended.is_none() {
            // All earlier operations started on time, so both measures have been equal so far.
            self.intended = Some(Box::new(self.latency.clone()));
        }
        self.latency.add(latency);
        if let Some(intended) = &mut self.intended {
            intended.add(latency + start_delay);
        }
    }

    /// The latency from the invocation at a quantile (ms), or `None` if the bucket is empty.
    pub(crate) fn quantile(&self, quantile: f64) -> Option<f64> {
        (!self.latency.histogram.is_empty()).then(|| self.latency.quantile(quantile))
    }

    /// The latency statistics of several buckets together, or `None` if they are empty.
    pub(crate) fn combined_latency(buckets: &[Rc<Self>]) -> Option<Latency> {
        let mut combined = LatencyHistogram::new(BUCKET_DIGITS);
        for bucket in buckets {
            combined.histogram.add(&bucket.latency.histogram).ok()?;
            combined.sum += bucket.latency.sum;
            combined.max = combined.max.max(bucket.latency.max);
        }
        combined.summarize(buckets.iter().map(|bucket| bucket.ok).sum(), &[])
    }

    /// The 99th percentile (ms) after adding the waits of overdue requests (ns).
    pub(crate) fn p99_with(bucket: Option<&Self>, overdue_waits: impl Iterator<Item = u64>) -> f64 {
        let mut histogram =
            bucket.map_or_else(|| LatencyHistogram::new(BUCKET_DIGITS), |bucket| bucket.latency.clone());
        overdue_waits.for_each(|wait| histogram.add(wait));
        histogram.quantile(0.99)
    }

    /// The latency from the intended start at a quantile (ms), or `None` if no operation started late.
    pub(crate) fn quantile_from_intended(&self, quantile: f64) -> Option<f64> {
        self.intended.as_ref().map(|intended| intended.quantile(quantile))
    }
}

/// The metrics of all operations so far.
#[derive(Clone, Debug)]
pub(crate) struct OperationMetrics {
    pub bucket_width: u64,
    /// The buckets in time order, shared between clones. Unlike the totals, they include the warm-up.
    pub buckets: Vec<Rc<Bucket>>,
    /// The client timeout (ns).
    timeout: u64,
    /// Operations invoked before this time are excluded from the totals (ns).
    pub warm_up: u64,
    invoked: u64,
    ok: u64,
    failed: u64,
    timed_out: u64,
    retries: u64,
    /// The number of unsuccessful operations for each of [`Cause::ALL`].
    causes: [u64; 6],
    /// The gaps between successful writes, which the recorder updates.
    pub write_gaps: WriteGaps,
    latency: LatencyHistogram,
    /// Latency from the intended start.
    intended: LatencyHistogram,
    /// Latency of successful operations only. It is `None`, and would equal `latency`, until an operation
    /// fails.
    answered: Option<Box<LatencyHistogram>>,
}

impl OperationMetrics {
    pub(crate) fn new(bucket_width: u64, timeout: u64, warm_up: u64) -> Self {
        Self {
            bucket_width,
            buckets: Vec::new(),
            timeout,
            warm_up,
            invoked: 0,
            ok: 0,
            failed: 0,
            timed_out: 0,
            retries: 0,
            causes: [0; 6],
            write_gaps: WriteGaps::default(),
            latency: LatencyHistogram::new(TOTAL_DIGITS),
            intended: LatencyHistogram::new(TOTAL_DIGITS),
            answered: None,
        }
    }

    /// The estimated size of a clone: the total histograms, and the newest bucket, which the next operation
    /// will copy.
    pub(crate) fn bytes(&self) -> usize {
        let newest = self.buckets.last().map_or(0, |bucket| bucket.latency.bytes());
        let answered = self.answered.as_ref().map_or(0, |answered| answered.bytes());
        let totals = self.latency.bytes() + self.intended.bytes() + answered;
        totals + newest + self.buckets.len() * size_of::<Rc<Bucket>>()
    }

    /// The estimated size including all buckets.
    pub(crate) fn total_bytes(&self) -> usize {
        self.buckets.iter().map(|bucket| bucket.latency.bytes()).sum::<usize>() + self.bytes()
    }

    /// Counts an invocation.
    pub(crate) fn begin(&mut self, time: u64) {
        self.invoked += u64::from(time >= self.warm_up);
    }

    /// Counts a completion.
    pub(crate) fn add(&mut self, op: &OpenOperation, completion: &Completion) {
        let failure = match completion.outcome {
            Outcome::Ok(_) => None,
            Outcome::Fail(cause) | Outcome::Unknown(cause) => Some(to_checker_cause(cause)),
        };
        let elapsed = completion.time.saturating_sub(op.invoked);
        let latency = if failure.is_some() { elapsed.max(self.timeout) } else { elapsed };
        let start_delay = op.invoked.saturating_sub(op.intended);
        // A crashed client stopped waiting, so its operations have no latency.
        let has_latency = failure != Some(Cause::ClientCrash);

        let bucket = self.bucket_at(completion.time);
        match failure {
            None => bucket.ok += 1,
            Some(Cause::Timeout) => bucket.timed_out += 1,
            Some(_) => bucket.failed += 1,
        }
        if has_latency {
            bucket.add_latency(latency, start_delay);
        }

        if op.invoked < self.warm_up {
            return;
        }
        self.retries += u64::from(completion.attempts.saturating_sub(1));
        if let Some(cause) = failure {
            self.count_failure(cause);
        } else {
            self.ok += 1;
            if let Some(answered) = &mut self.answered {
                answered.add(latency);
            }
        }
        if has_latency {
            self.latency.add(latency);
            self.intended.add(latency + start_delay);
        }
    }

    fn bucket_at(&mut self, time: u64) -> &mut Bucket {
        let index = (time / self.bucket_width) as usize;
        while self.buckets.len() <= index {
            self.buckets.push(Rc::new(Bucket::new()));
        }
        Rc::make_mut(&mut self.buckets[index])
    }

    /// Counts a failure in the totals. It must be called before the failure's latency is recorded.
    fn count_failure(&mut self, cause: Cause) {
        match cause {
            Cause::Timeout => self.timed_out += 1,
            _ => self.failed += 1,
        }
        if let Some(index) = Cause::ALL.iter().position(|other| *other == cause) {
            self.causes[index] += 1;
        }
        if self.answered.is_none() {
            self.answered = Some(Box::new(self.latency.clone()));
        }
    }

    pub(crate) fn operations(&self) -> Operations {
        let invoked = self.invoked;
        let ended = self.ok + self.failed + self.timed_out;
        // Collecting into a `BTreeMap` would add a copy of the sorting code to the page.
        let mut by_cause = BTreeMap::new();
        for (cause, count) in Cause::ALL.iter().zip(self.causes).filter(|(_, count)| *count > 0) {
            by_cause.insert(cause.id().to_owned(), count);
        }
        Operations {
            invoked,
            ok: self.ok,
            failed: self.failed,
            timed_out: self.timed_out,
            open: invoked.saturating_sub(ended),
            by_cause,
            retries: self.retries,
        }
    }

    /// The latency statistics `(from the invocation, from the intended start)`, including `overdue_waits`
    /// (ns).
    pub(crate) fn latency(&self, overdue_waits: &[u64]) -> (Option<Latency>, Option<Latency>) {
        (self.latency.summarize(self.ok, overdue_waits), self.intended.summarize(self.ok, overdue_waits))
    }

    /// The fraction of completed and overdue operations that were answered within `max_latency` (ns), if
    /// there are any.
    pub(crate) fn share_within(&self, max_latency: u64, overdue_count: usize) -> Option<f64> {
        let answered = self.answered.as_deref().unwrap_or(&self.latency);
        let total = self.latency.histogram.len() + overdue_count as u64;
        let in_time = answered.histogram.count_between(0, (max_latency / MICROSECOND).max(1));
        (total > 0).then(|| in_time as f64 / total as f64)
    }

    /// The cumulative latency distribution, as `(milliseconds, fraction answered)` points. It ends below 1 if
    /// some operations failed or are overdue.
    pub(crate) fn latency_curve(&self, overdue_count: usize) -> Vec<(f64, f64)> {
        if self.ok == 0 {
            return Vec::new();
        }
        let answered = self.answered.as_deref().unwrap_or(&self.latency);
        let answered_share = self.ok as f64 / (self.latency.histogram.len() + overdue_count as u64) as f64;
        let quantiles = (0..=99).map(|percent| f64::from(percent) / 100.0).chain([0.995, 0.999, 0.9999]);
        let mut curve: Vec<(f64, f64)> =
            quantiles.map(|quantile| (answered.quantile(quantile), quantile * answered_share)).collect();
        curve.push((answered.max as f64 / 1e6, answered_share));
        curve
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bucket_widths_are_round_numbers() {
        assert_eq!(bucket_width(60_000_000_000), 500_000_000);
        assert_eq!(bucket_width(20_000_000_000), 100_000_000);
        assert_eq!(bucket_width(10_000_000_000), 100_000_000);
        assert_eq!(bucket_width(1_000_000_000), 50_000_000);
        assert!(bucket_width(0) > 0);
    }

    #[test]
    fn percentiles_are_within_a_thousandth() {
        let mut histogram = LatencyHistogram::new(3);
        (1..=1000u64).for_each(|ms| histogram.add(ms * MILLISECOND));
        let latency = histogram.summarize(1000, &[]).expect("not empty");
        assert!((latency.p50 - 500.0).abs() < 0.6, "{latency:?}");
        assert!((latency.p99 - 990.0).abs() < 1.1, "{latency:?}");
        assert!((latency.mean - 500.5).abs() < 1e-9);
        assert!((latency.max - 1000.0).abs() < 1e-9);
    }
}
