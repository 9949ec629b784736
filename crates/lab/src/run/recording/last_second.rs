//! The clients' requests in the last second, which is the only source of the figures that are shown for that period.
//!
//! The *last second* includes the cursor's time, but not the time one second earlier. A request belongs to it if it
//! succeeded or failed then, so it counts only once. The p99 latency also includes waiting requests of any age,
//! as [`latency`](super::latency) describes.

use netsplit_sim::history::Tally;
use netsplit_sim::time::{Nanos, SECOND};

use crate::run::recording::chunked_list::ChunkedList;
use crate::run::recording::metrics::{Bucket, EndedRequest};

/// The number of requests beyond which those before the frontier's last second are dropped from a [`RequestLog`].
const MAX_LOGGED_REQUESTS: usize = 1 << 16;

/// The clients' requests in the second up to the cursor. Unlike the totals, they include the warm-up.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct LastSecond {
    /// The length of the period, which is less than a second at the start of a run.
    pub(crate) length: Nanos,
    /// The number of requests that succeeded.
    pub ok: u64,
    /// The number that failed for a reason other than a timeout.
    pub failed: u64,
    /// The number that timed out.
    pub timed_out: u64,
    /// The median latency of the requests that ended (ms).
    pub p50: Option<f64>,
    /// The 99th percentile of latency (ms), including the requests that are still waiting.
    pub p99: Option<f64>,
    /// The same, but measured from the intended start.
    pub(crate) p99_from_intended: Option<f64>,
    /// The 99th percentile of the successes (ms).
    pub p99_ok: Option<f64>,
    /// The 99th percentile of the failures and timeouts (ms).
    pub p99_failed: Option<f64>,
}

impl LastSecond {
    /// Summarizes the requests that `ended` in the second up to `now`. `open_starts` has the start times of the open
    /// requests of the same clients.
    pub(crate) fn new(ended: &Bucket, open_starts: &[u64], tally: &Tally, now: u64) -> Self {
        let latencies = &ended.latencies;
        let p99 = latencies.all.p99_with_waiting(open_starts, tally, now);
        let intended = latencies.intended().and_then(|intended| intended.quantile(0.99));
        Self {
            length: now.min(SECOND),
            ok: ended.ok,
            failed: ended.failed,
            timed_out: ended.timed_out,
            p50: latencies.all.quantile(0.5),
            p99,
            p99_from_intended: p99.map(|p99| p99.max(intended.unwrap_or(0.0))),
            p99_ok: latencies.successes().quantile(0.99),
            p99_failed: latencies.failures().and_then(|failures| failures.quantile(0.99)),
        }
    }

    /// The number of requests that failed or timed out.
    pub fn unsuccessful(&self) -> u64 {
        self.failed + self.timed_out
    }

    /// Converts one of the counts into a rate per second.
    pub fn rate(&self, count: u64) -> f64 {
        count as f64 * 1e9 / self.length.max(1) as f64
    }
}

/// The latest requests that have ended up to the frontier, in order.
#[derive(Clone, Debug)]
pub(crate) struct RequestLog {
    requests: ChunkedList<EndedRequest>,
    /// The number of earlier requests that have been dropped.
    dropped: u64,
}

impl RequestLog {
    pub(super) fn new() -> Self {
        Self { requests: ChunkedList::new(), dropped: 0 }
    }

    /// Adds a request. Unless `keeps_past` is set, the log holds only the last second.
    pub(super) fn push(&mut self, request: EndedRequest, keeps_past: bool) {
        // One request from before the last second stays, which shows that the second is complete.
        while (!keeps_past || self.requests.len() >= MAX_LOGGED_REQUESTS)
            && self.requests.get(1).is_some_and(|second| !second.is_recent(request.time))
        {
            self.requests.pop_front();
            self.dropped += 1;
        }
        self.requests.push(request);
    }

    /// The number of requests that have ended, including the dropped ones.
    pub(crate) fn total(&self) -> u64 {
        self.dropped + self.requests.len() as u64
    }

    /// The requests after the run's first `count`, except those that have been dropped.
    pub(crate) fn after(&self, count: u64) -> impl Iterator<Item = &EndedRequest> {
        self.requests.range(count.saturating_sub(self.dropped) as usize, self.requests.len())
    }

    /// The time of the last success among the run's first `count` requests, and whether a failure follows it. If it has been
    /// dropped, the time of the oldest request stands in for it.
    pub(crate) fn last_success(&self, count: u64) -> (Option<u64>, bool) {
        let end = (count.saturating_sub(self.dropped) as usize).min(self.requests.len());
        let requests = || self.requests.range(0, end);
        let stand_in = if self.dropped > 0 { requests().next() } else { None };
        let success = requests().rfind(|it| it.failure.is_none()).or(stand_in);
        (success.map(|it| it.time), requests().next_back().is_some_and(|it| it.failure.is_some()))
    }

    /// Those of the run's first `count` requests that ended after `time`, newest first, except any that have been dropped.
    pub(crate) fn ended_after(&self, count: u64, time: u64) -> impl Iterator<Item = &EndedRequest> {
        let end = (count.saturating_sub(self.dropped) as usize).min(self.requests.len());
        self.requests.range(0, end).rev().take_while(move |request| request.time > time)
    }

    /// Forgets all requests after the run's first `count`.
    pub(super) fn truncate(&mut self, count: u64) {
        self.dropped = self.dropped.min(count);
        self.requests.truncate((count - self.dropped) as usize);
    }

    /// Those of the run's first `count` requests that ended in the second up to `now`, or `None` if some of them may have
    /// been dropped.
    pub(crate) fn last_second(&self, count: u64, now: u64) -> Option<Vec<EndedRequest>> {
        let from = self.requests.partition_point(|request| !request.is_recent(now));
        let to = count.checked_sub(self.dropped)? as usize;
        (from > 0 || self.dropped == 0).then(|| self.requests.range(from, to).copied().collect())
    }

    /// The estimated size in memory.
    pub(super) fn bytes(&self) -> usize {
        self.requests.len() * size_of::<EndedRequest>()
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::time::MILLISECOND;

    use super::*;

    #[test]
    fn a_second_is_either_complete_or_missing() {
        let mut log = RequestLog::new();
        let total = MAX_LOGGED_REQUESTS as u64 + 5_000;
        for number in 1..=total {
            let time = number * MILLISECOND;
            log.push(
                EndedRequest { time, latency: 1, start_delay: 0, client: 0, is_write: false, failure: None },
                true,
            );
        }
        let count_at = |log: &RequestLog, number| Some(log.last_second(number, number * MILLISECOND)?.len());
        let counts = [total, 6_001, 6_000, 10].map(|number| count_at(&log, number));
        assert_eq!(counts, [Some(1_000), Some(1_000), None, None]);
        log.truncate(10);
        assert_eq!((log.total(), count_at(&log, 10)), (10, None));
    }
}
