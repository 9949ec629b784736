//! Metrics of client operations: counts by outcome and latency histograms, both in total and per time bucket.
//!
//! Latency is measured from the invocation, and also from the *intended start*, which includes any time that
//! the client waited before it could send. The second measure avoids coordinated omission.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_checker::Cause;
use netsplit_sim::history::{Outcome, Tally};
use netsplit_sim::time::{Nanos, SECOND};
use serde::Serialize;

use crate::run::marks::Period;
use crate::run::recording::latency::{BUCKET_DIGITS, Latencies, Latency, LatencyByOutcome, TOTAL_DIGITS};
use crate::run::recording::records::{Completion, OpenOperation, to_checker_cause};
use crate::run::recording::write_outage::WriteOutages;

const MICROSECOND: u64 = 1_000;
const MILLISECOND: u64 = 1_000_000;

/// The width of a chart bucket for a run of this duration.
///
/// It is a round number that gives at most about 200 buckets. It is at least 100 ms unless the run is too
/// short for that.
pub fn bucket_width(duration: Nanos) -> Nanos {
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

/// A request of the workload that has ended. Times are in nanoseconds.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EndedRequest {
    pub time: u64,
    pub latency: u64,
    /// The time from the intended start to the invocation.
    pub start_delay: u64,
    pub client: u32,
    pub is_write: bool,
    /// `None` if it succeeded.
    pub failure: Option<Cause>,
}

impl EndedRequest {
    pub(super) fn new(client: u32, op: &OpenOperation, is_write: bool, completion: &Completion) -> Self {
        Self {
            time: completion.time,
            latency: completion.time.saturating_sub(op.invoked),
            start_delay: op.invoked.saturating_sub(op.intended),
            client,
            is_write,
            failure: match completion.outcome {
                Outcome::Ok(_) => None,
                Outcome::Fail(cause) | Outcome::Unknown(cause) => Some(to_checker_cause(cause)),
            },
        }
    }

    /// Whether it ended less than a second before `now`, or later.
    pub(crate) fn is_recent(&self, now: u64) -> bool {
        self.time + SECOND > now
    }
}

/// The unsuccessful requests that were sent before any request had succeeded.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct EarlyFailures {
    pub count: u64,
    pub count_after_warm_up: u64,
    /// The time at which the last of them ended.
    pub last_end: Nanos,
    /// The time from the sending of the first of them to that of the last.
    pub sent: Option<Period>,
    pub first_success: Option<u64>,
    /// The time of the first failure of a request that was sent in the second after that success.
    pub further_failure: Option<Nanos>,
}

impl EarlyFailures {
    fn add(&mut self, request: &EndedRequest, warm_up: u64) {
        let invoked = request.time - request.latency;
        if request.failure.is_none() {
            self.first_success.get_or_insert(request.time);
        } else if self.first_success.is_none_or(|first_success| invoked < first_success) {
            self.count += 1;
            if invoked >= warm_up {
                self.count_after_warm_up += 1;
            }
            self.last_end = request.time;
            let Period { from: first, to: last } = self.sent.unwrap_or(Period { from: invoked, to: invoked });
            self.sent = Some(Period { from: first.min(invoked), to: last.max(invoked) });
        } else if self.first_success.is_some_and(|first_success| invoked < first_success + SECOND) {
            self.further_failure.get_or_insert(request.time);
        }
    }
}

/// The operations that completed in one time interval of the charts. Like a sample, it includes the end of the interval
/// but not its start.
#[derive(Clone, Debug)]
pub(crate) struct Bucket {
    pub ok: u64,
    pub failed: u64,
    pub timed_out: u64,
    pub latencies: Latencies,
}

impl Bucket {
    pub(crate) fn new() -> Self {
        Self { ok: 0, failed: 0, timed_out: 0, latencies: Latencies::new(BUCKET_DIGITS) }
    }

    pub(crate) fn add(&mut self, request: &EndedRequest) {
        match request.failure {
            None => self.ok += 1,
            Some(Cause::Timeout) => self.timed_out += 1,
            Some(_) => self.failed += 1,
        }
        self.latencies.add(request.latency, request.start_delay, request.failure.is_none());
    }
}

/// The metrics of all operations so far.
#[derive(Clone, Debug)]
pub(crate) struct OperationMetrics {
    pub bucket_width: u64,
    /// The buckets in time order, shared between clones. Unlike the totals, they include the warm-up.
    pub buckets: Vec<Rc<Bucket>>,
    /// Operations invoked before this time are excluded from the totals.
    pub warm_up: Nanos,
    invoked: u64,
    ok: u64,
    failed: u64,
    timed_out: u64,
    retries: u64,
    /// The number of unsuccessful operations for each of [`Cause::ALL`].
    causes: [u64; 6],
    /// When the first of those operations was open.
    pub first_failures: [Option<Period>; 6],
    /// The first write whose only attempt ended with an unknown outcome, while its client kept running.
    pub first_unretried_write: Option<EndedRequest>,
    /// Unlike the totals, these include the warm-up.
    pub early_failures: EarlyFailures,
    /// The recorder updates this, because it knows which operations are writes.
    pub write_outages: WriteOutages,
    pub latencies: Latencies,
}

impl OperationMetrics {
    pub(crate) fn new(bucket_width: u64, warm_up: u64) -> Self {
        Self {
            bucket_width,
            buckets: Vec::new(),
            warm_up,
            invoked: 0,
            ok: 0,
            failed: 0,
            timed_out: 0,
            retries: 0,
            causes: [0; 6],
            first_failures: [None; 6],
            first_unretried_write: None,
            early_failures: EarlyFailures::default(),
            write_outages: WriteOutages::new(warm_up),
            latencies: Latencies::new(TOTAL_DIGITS),
        }
    }

    /// The estimated size of a clone: the total histograms, and the newest bucket, which the next operation
    /// will copy.
    pub(crate) fn bytes(&self) -> usize {
        let newest = self.buckets.last().map_or(0, |bucket| bucket.latencies.bytes());
        let totals = self.latencies.bytes() + self.write_outages.bytes();
        totals + newest + self.buckets.len() * size_of::<Rc<Bucket>>()
    }

    /// The estimated size including all buckets.
    pub(crate) fn total_bytes(&self) -> usize {
        self.buckets.iter().map(|bucket| bucket.latencies.bytes()).sum::<usize>() + self.bytes()
    }

    /// Counts an invocation.
    pub(crate) fn begin(&mut self, time: u64) {
        if time >= self.warm_up {
            self.invoked += 1;
        }
    }

    /// Counts a completion.
    pub(crate) fn add(&mut self, request: &EndedRequest, attempts: u32) {
        let EndedRequest { time, latency, start_delay, failure, .. } = *request;
        let invoked = time - latency;
        self.bucket_at(time).add(request);

        self.early_failures.add(request, self.warm_up);
        if invoked < self.warm_up {
            return;
        }
        self.retries += u64::from(attempts.saturating_sub(1));
        match failure {
            None => self.ok += 1,
            Some(Cause::Timeout) => self.timed_out += 1,
            Some(_) => self.failed += 1,
        }
        if let Some(index) = Cause::ALL.iter().position(|cause| Some(*cause) == failure) {
            self.causes[index] += 1;
            self.first_failures[index].get_or_insert(Period { from: invoked, to: time });
        }
        self.latencies.add(latency, start_delay, failure.is_none());
    }

    fn bucket_at(&mut self, time: u64) -> &mut Bucket {
        let index = (time.saturating_sub(1) / self.bucket_width) as usize;
        while self.buckets.len() <= index {
            self.buckets.push(Rc::new(Bucket::new()));
        }
        Rc::make_mut(&mut self.buckets[index])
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

    /// The latency statistics `(from the invocation, from the intended start)` at the time `now`, including the
    /// requests in `tally` that are still waiting. `overdue_count` of those are overdue.
    pub(crate) fn latency(
        &self,
        tally: &Tally,
        now: u64,
        overdue_count: u64,
    ) -> (Option<Latency>, Option<Latency>) {
        let all = &self.latencies.all;
        let ages =
            all.waiting_ages(tally.open_start_times().filter(|start| *start >= self.warm_up), tally, now);
        let unanswered = self.failed + self.timed_out + overdue_count;
        let from_intended = self.latencies.intended().unwrap_or(all);
        (all.with(&ages).summarize(unanswered), from_intended.with(&ages).summarize(unanswered))
    }

    pub(crate) fn latency_by_outcome(&self) -> LatencyByOutcome {
        LatencyByOutcome {
            ok: self.latencies.successes().summarize(0),
            failed: self.latencies.failures().and_then(|failures| failures.summarize(failures.count())),
        }
    }

    /// The fraction of completed and overdue operations that were answered within `max_latency`, if
    /// there are any.
    pub(crate) fn share_within(&self, max_latency: Nanos, overdue_count: u64) -> Option<f64> {
        let total = self.latencies.all.count() + overdue_count;
        (total > 0).then(|| self.latencies.successes().count_within(max_latency) as f64 / total as f64)
    }

    /// The longest latency of a finished operation (ms).
    pub(crate) fn max_latency(&self) -> Option<f64> {
        self.latencies.all.quantile(1.0)
    }

    /// The cumulative latency distribution, as `(milliseconds, fraction answered)` points. It ends below 1 if
    /// some operations failed or are overdue.
    pub(crate) fn latency_curve(&self, overdue_count: u64) -> Vec<LatencyPoint> {
        let answered_share = self.ok as f64 / (self.latencies.all.count() + overdue_count) as f64;
        let quantiles = (0..=99).map(|percent| f64::from(percent) / 100.0).chain([0.995, 0.999, 0.9999, 1.0]);
        let point = |quantile| {
            Some(LatencyPoint {
                latency_ms: self.latencies.successes().quantile(quantile)?,
                share: quantile * answered_share,
            })
        };
        quantiles.filter_map(point).collect()
    }
}

/// One point of a cumulative latency distribution.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LatencyPoint {
    pub latency_ms: f64,
    /// The share of operations that were answered by then.
    pub share: f64,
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
}
