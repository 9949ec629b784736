//! Numbers about operations: throughput, errors by cause, latency from the invocation and from the intended
//! start, in all and over time.
//!
//! Who loses a request is not faster for it: one without an answer counts as what it took, and as no less than the
//! client's timeout, whether it timed out or was refused at once. One that is still open counts as what it has waited,
//! once that is longer than usual ([`netsplit_sim::history::Tally::late`]).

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

/// Width of a bucket for a run of this length: a round number near a two-hundredth of it, 100 ms at least where
/// the run is long enough for that.
#[must_use]
pub fn bucket_width(duration: u64) -> u64 {
    let round = |least: u64| {
        let mut unit = 1_000;
        loop {
            for step in [1, 2, 5] {
                if unit * step >= least {
                    return unit * step;
                }
            }
            unit *= 10;
        }
    };
    round(duration / 200).max(round(duration / 40).min(100 * MILLISECOND))
}

/// Latency in milliseconds. Requests without an answer count as at least their timeout.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Latency {
    /// Requests that are counted.
    pub count: u64,
    /// Those of them without an answer: failed, timed out, or open for longer than usual.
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
    /// Longest.
    pub max: f64,
}

/// Counts of operations that began after the warm-up.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Operations {
    /// Begun.
    pub invoked: u64,
    /// Done.
    pub ok: u64,
    /// Failed: surely without effect, or an error was answered.
    pub failed: u64,
    /// Ended without an answer in time; may have had an effect.
    pub timed_out: u64,
    /// Still open when the run ended.
    pub open: u64,
    /// Those that were not ok, by cause.
    pub by_cause: BTreeMap<String, u64>,
    /// Attempts beyond the first.
    pub retries: u64,
}

/// A histogram whose mean and greatest value are exact.
#[derive(Clone, Debug)]
struct Spans {
    histogram: Histogram<u32>,
    sum: u128,
    max: u64,
}

impl Spans {
    fn new(digits: u8) -> Self {
        // Bounds that are valid by construction: 1 µs to 2 µs, growing as needed.
        let mut histogram = Histogram::new_with_bounds(1, 2, digits).unwrap_or_else(|_| unreachable!());
        histogram.auto(true);
        Self { histogram, sum: 0, max: 0 }
    }

    fn add(&mut self, nanos: u64) {
        self.sum += u128::from(nanos);
        self.max = self.max.max(nanos);
        // It grows as needed; it would refuse only what is beyond 64 bits.
        let _ = self.histogram.record((nanos / 1_000).max(1));
    }

    fn at(&self, quantile: f64) -> f64 {
        let value = self.histogram.value_at_quantile(quantile) as f64 / 1e3;
        value.min(self.max as f64 / 1e6)
    }

    /// About how many bytes it takes.
    fn bytes(&self) -> usize {
        self.histogram.distinct_values() * 4 + size_of::<Self>()
    }

    /// What it comes to, with operations that have waited for so long (ns) and were not counted yet.
    fn latency(&self, answered: u64, open: &[u64]) -> Option<Latency> {
        if !open.is_empty() {
            let mut all = self.clone();
            open.iter().for_each(|waited| all.add(*waited));
            return all.latency(answered, &[]);
        }
        let count = self.histogram.len();
        (count > 0).then(|| Latency {
            count,
            unanswered: count - answered,
            mean: self.sum as f64 / count as f64 / 1e6,
            p50: self.at(0.5),
            p90: self.at(0.9),
            p99: self.at(0.99),
            p999: self.at(0.999),
            max: self.max as f64 / 1e6,
        })
    }
}

/// One bucket of time.
#[derive(Clone, Debug)]
pub(crate) struct Bucket {
    pub ok: u64,
    pub failed: u64,
    pub timed_out: u64,
    latency: Spans,
    /// The same from the intended start, where some operation here began late. Most runs have none, and a histogram
    /// takes several KB.
    intended: Option<Box<Spans>>,
}

impl Bucket {
    fn new() -> Self {
        Self { ok: 0, failed: 0, timed_out: 0, latency: Spans::new(2), intended: None }
    }

    /// Counts an operation that took so long from its invocation, and began so late (ns).
    fn took(&mut self, span: u64, late: u64) {
        // Less than the histogram can tell apart is the rounding of clocks that drift.
        if late >= MICROSECOND && self.intended.is_none() {
            self.intended = Some(Box::new(self.latency.clone()));
        }
        self.latency.add(span);
        if let Some(intended) = &mut self.intended {
            intended.add(span + late);
        }
    }

    /// Latency from the invocation (ms).
    pub(crate) fn quantile(&self, quantile: f64) -> Option<f64> {
        (!self.latency.histogram.is_empty()).then(|| self.latency.at(quantile))
    }

    /// The 99th percentile (ms) including open requests, given by the time that each has waited (ns).
    pub(crate) fn p99_with(bucket: Option<&Self>, open: impl Iterator<Item = u64>) -> f64 {
        let mut all = bucket.map_or_else(|| Spans::new(2), |bucket| bucket.latency.clone());
        open.for_each(|waited| all.add(waited));
        all.at(0.99)
    }

    /// Latency from the intended start (ms), where some operation began late.
    pub(crate) fn quantile_from_intended(&self, quantile: f64) -> Option<f64> {
        self.intended.as_ref().map(|intended| intended.at(quantile))
    }
}

/// Everything counted so far.
#[derive(Clone, Debug)]
pub(crate) struct OperationMetrics {
    pub bucket_width: u64,
    /// By time; copies share all but the newest. The warm-up is in them: charts mark it.
    pub buckets: Vec<Rc<Bucket>>,
    /// How long a client waits for an answer (ns).
    timeout: u64,
    /// Operations that began before are in no total (ns).
    pub warm_up: u64,
    invoked: u64,
    ok: u64,
    failed: u64,
    timed_out: u64,
    retries: u64,
    causes: [u64; 6],
    /// The gaps between successful writes, which the recorder updates.
    pub write_gaps: WriteGaps,
    latency: Spans,
    intended: Spans,
    /// Latency of those that were answered, where some were not.
    answered: Option<Box<Spans>>,
}

impl OperationMetrics {
    pub(crate) fn new(bucket: u64, timeout: u64, warm_up: u64) -> Self {
        Self {
            bucket_width: bucket,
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
            latency: Spans::new(3),
            intended: Spans::new(3),
            answered: None,
        }
    }

    /// About how many bytes a copy takes: its own histograms, and the bucket that is shared until the next operation.
    pub(crate) fn bytes(&self) -> usize {
        let newest = self.buckets.last().map_or(0, |bucket| bucket.latency.bytes());
        let answered = self.answered.as_ref().map_or(0, |answered| answered.bytes());
        let own = self.latency.bytes() + self.intended.bytes() + answered;
        own + newest + self.buckets.len() * size_of::<Rc<Bucket>>()
    }

    /// About how many bytes all of it takes.
    pub(crate) fn total_bytes(&self) -> usize {
        self.buckets.iter().map(|bucket| bucket.latency.bytes()).sum::<usize>() + self.bytes()
    }

    /// Counts an operation that begins.
    pub(crate) fn begin(&mut self, time: u64) {
        self.invoked += u64::from(time >= self.warm_up);
    }

    /// Counts an operation that ended.
    pub(crate) fn add(&mut self, op: &OpenOperation, end: &Completion) {
        let at = (end.time / self.bucket_width) as usize;
        while self.buckets.len() <= at {
            self.buckets.push(Rc::new(Bucket::new()));
        }
        let bucket = Rc::make_mut(&mut self.buckets[at]);
        let why = match end.outcome {
            Outcome::Ok(_) => None,
            Outcome::Fail(why) | Outcome::Unknown(why) => Some(to_checker_cause(why)),
        };
        let counts = op.invoked >= self.warm_up;
        let one = u64::from(counts);
        self.retries += one * u64::from(end.attempts.saturating_sub(1));
        let (all, part) = match why {
            None => (&mut self.ok, &mut bucket.ok),
            Some(Cause::Timeout) => (&mut self.timed_out, &mut bucket.timed_out),
            Some(_) => (&mut self.failed, &mut bucket.failed),
        };
        *all += one;
        *part += 1;
        let took = end.time.saturating_sub(op.invoked);
        let span = if why.is_some() { took.max(self.timeout) } else { took };
        let late = op.invoked.saturating_sub(op.intended);
        // Who has crashed waits for nothing.
        let waited = why != Some(Cause::ClientCrash);
        if waited {
            bucket.took(span, late);
        }
        if !counts {
            return;
        }
        self.causes.iter_mut().zip(Cause::ALL).filter(|(_, of)| Some(*of) == why).for_each(|(n, _)| *n += 1);
        if why.is_some() && self.answered.is_none() {
            self.answered = Some(Box::new(self.latency.clone()));
        }
        if let (None, Some(answered)) = (why, &mut self.answered) {
            answered.add(span);
        }
        if waited {
            self.latency.add(span);
            self.intended.add(span + late);
        }
    }

    pub(crate) fn operations(&self) -> Operations {
        let invoked = self.invoked;
        let ended = self.ok + self.failed + self.timed_out;
        // One by one: collecting them would sort them, and bring a sort along.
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

    /// Latency from the invocation, and from the intended start: a client that had to wait before it could ask counts the
    /// wait. `open` are the operations that have waited for longer than usual, and how long (ns).
    pub(crate) fn latency(&self, open: &[u64]) -> (Option<Latency>, Option<Latency>) {
        (self.latency.latency(self.ok, open), self.intended.latency(self.ok, open))
    }

    /// The share of all operations that were answered within so long (ns); `open` of those that have not ended have waited for
    /// longer than usual. Nothing where none has ended.
    pub(crate) fn share_within(&self, span: u64, open: usize) -> Option<f64> {
        let answered = self.answered.as_deref().unwrap_or(&self.latency);
        let all = self.latency.histogram.len() + open as u64;
        let soon = answered.histogram.count_between(0, (span / MICROSECOND).max(1));
        (all > 0).then(|| soon as f64 / all as f64)
    }

    /// The share of all operations that were answered within so many milliseconds, for a chart. It ends below 1 where some
    /// were not; `open` of those that have not ended have waited for longer than usual.
    pub(crate) fn latency_curve(&self, open: usize) -> Vec<(f64, f64)> {
        if self.ok == 0 {
            return Vec::new();
        }
        let answered = self.answered.as_deref().unwrap_or(&self.latency);
        let all = self.ok as f64 / (self.latency.histogram.len() + open as u64) as f64;
        let shares = (0..=99).map(|percent| f64::from(percent) / 100.0).chain([0.995, 0.999, 0.9999]);
        let mut curve: Vec<(f64, f64)> = shares.map(|share| (answered.at(share), share * all)).collect();
        curve.push((answered.max as f64 / 1e6, all));
        curve
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buckets_are_round() {
        assert_eq!(bucket_width(60_000_000_000), 500_000_000);
        assert_eq!(bucket_width(20_000_000_000), 100_000_000);
        assert_eq!(bucket_width(10_000_000_000), 100_000_000);
        assert_eq!(bucket_width(1_000_000_000), 50_000_000);
        assert!(bucket_width(0) > 0);
    }

    #[test]
    fn percentiles_are_within_a_thousandth() {
        let mut spans = Spans::new(3);
        (1..=1000u64).for_each(|ms| spans.add(ms * MILLISECOND));
        let latency = spans.latency(1000, &[]).expect("not empty");
        assert!((latency.p50 - 500.0).abs() < 0.6, "{latency:?}");
        assert!((latency.p99 - 990.0).abs() < 1.1, "{latency:?}");
        assert!((latency.mean - 500.5).abs() < 1e-9);
        assert!((latency.max - 1000.0).abs() < 1e-9);
    }
}
