//! Running sums over all spans. The difference between two of them says what happened in the time between.

use std::ops::{Index, IndexMut};

use netsplit_sim::time::Nanos;

use super::span::{Ending, Span, SpanKind};
use crate::build::Layout;

/// A count of spans, or the sum of their durations.
#[derive(Clone, Copy)]
pub(crate) enum Sum {
    /// The attempts to call the part. This and the next seven are measured at its callers.
    Calls,
    /// The attempts that repeat an earlier one.
    Retries,
    Succeeded,
    /// The whole time of the successful attempts, including any that passed before the window.
    SucceededTime,
    Failed,
    /// The failed attempts that timed out.
    TimedOut,
    /// The calls that an open circuit breaker kept from the part.
    Blocked,
    CallTime,
    /// The tasks that have left the part's nodes, with any result.
    Served,
    /// The whole time of those tasks, including any that passed before the window.
    ServedTime,
    /// The tasks that found the queue full, or were shed from it.
    Rejected,
    /// The tasks that failed in any other way.
    Errors,
    QueueTime,
    WorkTime,
    /// The time in the part's nodes of the tasks that came straight from a caller.
    DirectTime,
    /// The same for the tasks that a load balancer, a cluster or a queue handed over.
    DelegatedTime,
    /// The messages that a queue has accepted.
    Messages,
}

/// The sums of one part.
#[derive(Clone, Debug)]
pub(crate) struct PartActivity {
    sums: [u64; Sum::Messages as usize + 1],
    /// For each step, the time that requests have waited in it. Users and CDNs have one step.
    pub waits: Vec<Nanos>,
}

impl Index<Sum> for PartActivity {
    type Output = u64;
    fn index(&self, sum: Sum) -> &u64 {
        &self.sums[sum as usize]
    }
}

impl IndexMut<Sum> for PartActivity {
    fn index_mut(&mut self, sum: Sum) -> &mut u64 {
        &mut self.sums[sum as usize]
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Activity {
    pub parts: Vec<PartActivity>,
    /// For each node, the number of tasks that it has worked on, and the time that this work took.
    pub work: Vec<[u64; 2]>,
    /// The same, without the open spans.
    pub closed_work: Vec<[u64; 2]>,
}

/// Adds to a sum, which may wrap around in a long overload. Differences between sums stay right.
fn add(sum: &mut u64, amount: u64) {
    *sum = sum.wrapping_add(amount);
}

/// Subtracts earlier sums. A sum can fall, because the open spans of a node stop counting while it is paused.
fn subtract(sums: &mut [u64], earlier: &[u64]) {
    for (sum, earlier) in sums.iter_mut().zip(earlier) {
        *sum = (sum.wrapping_sub(*earlier) as i64).max(0) as u64;
    }
}

impl Activity {
    pub(crate) fn new(layout: &Layout) -> Self {
        let part = |steps: usize| PartActivity { sums: Default::default(), waits: vec![0; steps.max(1)] };
        let parts = layout.design.parts.iter().map(|spec| part(spec.steps.len())).collect();
        let work = vec![[0; 2]; layout.part_of.len()];
        Self { parts, closed_work: work.clone(), work }
    }

    /// Adds a span that has ended, or the part of an open span that has passed.
    pub(crate) fn add(&mut self, span: &Span) {
        let (duration, ending) = (span.end - span.start, span.ending);
        let own = &mut self.parts[usize::from(span.part)];
        if matches!(span.kind, SpanKind::Attempt | SpanKind::Backoff | SpanKind::PoolWait)
            && !span.is_background
        {
            add(&mut own.waits[usize::from(span.step.unwrap_or(0))], duration);
        }
        let target = &mut self.parts[usize::from(span.target)];
        match span.kind {
            SpanKind::Attempt if ending == Ending::BreakerOpen => target[Sum::Blocked] += 1,
            SpanKind::Attempt => {
                target[Sum::Calls] += 1;
                target[Sum::Retries] += u64::from(span.attempt > 0);
                add(&mut target[Sum::CallTime], duration);
                target[Sum::TimedOut] += u64::from(ending == Ending::Timeout);
                // If the caller crashed, the call has neither succeeded nor failed at its target.
                if !matches!(ending, Ending::Open | Ending::Crashed) {
                    target[if ending.is_failure() { Sum::Failed } else { Sum::Succeeded }] += 1;
                    add(&mut target[Sum::SucceededTime], if ending.is_failure() { 0 } else { duration });
                }
            }
            SpanKind::Serve => {
                let work = span.worked.saturating_sub(span.dequeued);
                target[Sum::Served] += u64::from(ending != Ending::Open);
                target[if matches!(ending, Ending::Overload | Ending::Shed) {
                    Sum::Rejected
                } else {
                    Sum::Errors
                }] += u64::from(ending.is_failure());
                add(&mut target[Sum::QueueTime], span.dequeued.saturating_sub(span.start));
                add(&mut target[Sum::WorkTime], work);
                add(
                    &mut target[if span.is_delegated { Sum::DelegatedTime } else { Sum::DirectTime }],
                    duration,
                );
                let [tasks, time] = &mut self.work[span.node as usize];
                *tasks += u64::from(work > 0);
                add(time, work);
                if ending != Ending::Open {
                    add(&mut target[Sum::ServedTime], duration);
                    self.closed_work[span.node as usize] = self.work[span.node as usize];
                }
            }
            SpanKind::Request | SpanKind::Backoff | SpanKind::PoolWait => {}
        }
    }

    /// Returns what has been added since `earlier`. The work of a task that was open at that time counts in full, so
    /// that the mean is that of whole tasks.
    pub(crate) fn since(&self, earlier: &Self) -> Self {
        let mut change = self.clone();
        for (part, earlier) in change.parts.iter_mut().zip(&earlier.parts) {
            subtract(&mut part.sums, &earlier.sums);
            subtract(&mut part.waits, &earlier.waits);
        }
        subtract(change.work.as_flattened_mut(), earlier.closed_work.as_flattened());
        subtract(change.closed_work.as_flattened_mut(), earlier.closed_work.as_flattened());
        change
    }

    pub(crate) fn heap(&self) -> usize {
        let waits: usize = self.parts.iter().map(|part| size_of_val(&part.waits[..])).sum();
        size_of_val(&self.parts[..]) + 2 * size_of_val(&self.work[..]) + waits
    }
}
