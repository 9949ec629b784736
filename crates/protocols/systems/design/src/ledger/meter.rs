//! Counts the calls to one part.

use std::collections::VecDeque;

use netsplit_sim::time::{Nanos, SECOND};

use super::span::{Ending, Span};

/// The period that current statistics cover.
pub(crate) const WINDOW: Nanos = SECOND;

/// A part's counts since the start of the run. Only the side effects include the requests of the warm-up.
///
/// Calls are counted at the callers, so they include those that never arrive. For users they are the users'
/// requests. A service behind a load balancer or a queue counts only what reaches it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    /// The calls that have started, counting each attempt.
    pub calls: u64,
    pub retries: u64,
    pub succeeded: u64,
    /// The calls that failed or timed out. A call whose caller crashed does not count.
    pub failed: u64,
    /// The time that callers have waited for the calls that have ended.
    pub call_time: Nanos,
    /// The calls that have left the part's nodes. It is 0 for an existing system.
    pub served: u64,
    /// The time that those calls spent in the nodes, including their queues.
    pub serve_time: Nanos,
    /// The lookups that a cache or a CDN answered itself.
    pub hits: u64,
    /// The other lookups.
    pub misses: u64,
    /// The side effects of an external API.
    pub effects: u64,
    /// The side effects that it undid.
    pub undone: u64,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Sample {
    pub end: Nanos,
    pub latency: Nanos,
    pub ending: Ending,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Meter {
    /// The counts including the warm-up.
    pub totals: Totals,
    /// The counts that are reported.
    pub measured: Totals,
    /// The start times of the latest calls. Like `ends`, it is trimmed only when it grows.
    starts: VecDeque<Nanos>,
    ends: VecDeque<Sample>,
}

impl Meter {
    fn count(&mut self, is_measured: bool, add: impl Fn(&mut Totals)) {
        add(&mut self.totals);
        if is_measured {
            add(&mut self.measured);
        }
    }

    pub(super) fn begin(&mut self, span: &Span, is_measured: bool) {
        self.count(is_measured, |totals| totals.retries += u64::from(span.attempt > 0));
        self.count_start(span.start, is_measured);
    }

    pub(super) fn count_start(&mut self, now: Nanos, is_measured: bool) {
        self.count(is_measured, |totals| totals.calls += 1);
        while self.starts.pop_front_if(|start| *start + WINDOW <= now).is_some() {}
        self.starts.push_back(now);
    }

    pub(super) fn end(&mut self, span: &Span, is_measured: bool) {
        let latency = span.end - span.start;
        self.count(is_measured, |totals| {
            let outcomes = if span.ending.is_failure() { &mut totals.failed } else { &mut totals.succeeded };
            *outcomes += 1;
            totals.call_time = totals.call_time.saturating_add(latency);
            totals.hits += u64::from(span.ending == Ending::Hit);
            totals.misses += u64::from(span.ending == Ending::Miss);
        });
        while self.ends.pop_front_if(|sample| sample.end + WINDOW <= span.end).is_some() {}
        self.ends.push_back(Sample { end: span.end, latency, ending: span.ending });
    }

    pub(super) fn served(&mut self, span: &Span, is_measured: bool) {
        self.count(is_measured, |totals| {
            totals.served += 1;
            totals.serve_time = totals.serve_time.saturating_add(span.end - span.start);
        });
        // Side effects are the evidence for guarantees, which also cover the warm-up.
        self.count(true, |totals| {
            totals.effects += u64::from(span.ending == Ending::Effect);
            totals.undone += u64::from(span.ending == Ending::Undone);
        });
    }

    /// Returns the number of calls that started within the window before `now`.
    pub(crate) fn recent_starts(&self, now: Nanos) -> usize {
        self.starts.len() - self.starts.partition_point(|start| start + WINDOW <= now)
    }

    /// Iterates over the calls that ended within the window before `now`.
    pub(crate) fn recent_ends(&self, now: Nanos) -> impl Iterator<Item = &Sample> + Clone {
        self.ends.range(self.ends.partition_point(|sample| sample.end + WINDOW <= now)..)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.starts.len() * size_of::<Nanos>() + self.ends.len() * size_of::<Sample>()
    }
}
