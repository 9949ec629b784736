//! Running sums over all spans. The difference between two of them says what happened in the time between.

use std::ops::{Index, IndexMut};
use std::sync::Arc;

use netsplit_sim::time::Nanos;

use super::span::{Action, Ending, Span, SpanKind};
use crate::build::Layout;
use crate::endpoint::EndpointId;
use crate::spec::{Category, Endpoint, Part};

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
    /// The share of that time that the steps' mean `query_time` accounts for.
    QueryTime,
    /// The attempts and the tasks that an inherited deadline ended. They do not count as failures, because the time
    /// may have been spent anywhere.
    Expired,
    /// The tasks that a rate limit rejected.
    RateLimited,
    /// The other tasks that have left the part's nodes, with any result.
    Served,
    /// The whole time of those tasks, including any that passed before the window.
    ServedTime,
    /// The tasks that found the queue full, or were shed from it.
    Rejected,
    /// Those of them that were shed.
    Shed,
    /// The tasks that failed in any other way.
    Errors,
    /// Those of them that answered with an error as soon as their own work was done.
    OwnErrors,
    QueueTime,
    /// The time that the part's own calls have waited for a connection.
    PoolTime,
    /// The waits that ended at its `pool_timeout`.
    PoolTimeouts,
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

/// The settings of one part that determine how its spans count.
#[derive(Debug)]
struct Profile {
    /// The mean work of each endpoint.
    work: Vec<(EndpointId, Nanos)>,
    /// The mean query time of each step.
    query_times: Vec<Nanos>,
    has_parallel_calls: bool,
    /// The age at which its spans count as timed out. A global balancer keeps calls open long after its callers have
    /// given up, but they hold nothing up.
    max_age: Nanos,
}

impl Profile {
    fn new(layout: &Layout, index: usize, part: &Part) -> Self {
        let work = |it: &Endpoint| (layout.endpoints.id(&it.name), it.config.work.mean() as Nanos);
        let callers = layout.design.parts.iter().filter(|_| part.category == Category::GlobalBalancer);
        Self {
            work: part.endpoints.iter().map(work).collect(),
            query_times: part.steps.iter().map(|step| step.config.query_time.mean() as Nanos).collect(),
            has_parallel_calls: part.placements().iter().any(|step| step.is_parallel),
            max_age: callers.filter_map(|caller| caller.timeout_for(index)).max().unwrap_or(Nanos::MAX),
        }
    }
}

impl Span {
    /// Returns true if it is part of a call that its parent waits for.
    pub(super) fn is_awaited_call(&self) -> bool {
        matches!(self.kind, SpanKind::Attempt | SpanKind::Backoff | SpanKind::PoolWait) && !self.is_background
    }
}

/// The tasks that one node has worked on.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Work {
    pub tasks: u64,
    pub time: Nanos,
    /// The mean time that the endpoints of those tasks are configured to take, summed over the tasks.
    pub configured: Nanos,
}

#[derive(Clone, Debug)]
pub(crate) struct Activity {
    profiles: Arc<[Profile]>,
    pub parts: Vec<PartActivity>,
    /// By node.
    pub work: Vec<Work>,
    /// The same, without the open spans.
    pub closed_work: Vec<Work>,
}

/// Adds to a sum, which may wrap around in a long overload. Differences between sums stay right.
fn add(sum: &mut u64, amount: u64) {
    *sum = sum.wrapping_add(amount);
}

/// Subtracts an earlier sum. A sum can fall, because the open spans of a node stop counting while it is paused.
fn subtract(sum: &mut u64, earlier: &u64) {
    *sum = (sum.wrapping_sub(*earlier) as i64).max(0) as u64;
}

impl Activity {
    pub(crate) fn new(layout: &Layout) -> Self {
        let part = |steps: usize| PartActivity { sums: Default::default(), waits: vec![0; steps.max(1)] };
        let parts = layout.design.parts.iter().map(|spec| part(spec.steps.len())).collect();
        let work = vec![Work::default(); layout.part_of.len()];
        let profiles = (0..).zip(&layout.design.parts).map(|(index, part)| Profile::new(layout, index, part));
        Self { profiles: profiles.collect(), parts, closed_work: work.clone(), work }
    }

    /// Returns true if a part's waits have to be [merged](super::parallel_waits) before they are added.
    pub(crate) fn has_parallel_calls(&self, part: usize) -> bool {
        self.profiles[part].has_parallel_calls
    }

    pub(crate) fn add_wait(&mut self, span: &Span) {
        let waits = &mut self.parts[usize::from(span.part)].waits;
        add(&mut waits[usize::from(span.step.unwrap_or(0))], span.end - span.start);
    }

    /// Adds a span that has ended, or the part of an open span that has passed.
    pub(crate) fn add(&mut self, span: &Span) {
        let Profile { max_age, has_parallel_calls, .. } = self.profiles[usize::from(span.part)];
        let (duration, ending) = (span.end - span.start, span.ending);
        if duration > max_age {
            return self.add(&Span { ending: Ending::Timeout, ..span.until(span.start + max_age) });
        }
        if span.is_awaited_call() && !has_parallel_calls {
            self.add_wait(span);
        }
        let profile = &self.profiles[usize::from(span.part)];
        let target = &mut self.parts[usize::from(span.target)];
        match span.kind {
            SpanKind::Attempt if ending == Ending::BreakerOpen => target[Sum::Blocked] += 1,
            SpanKind::Attempt => {
                target[Sum::Calls] += 1;
                target[Sum::Retries] += u64::from(span.attempt > 0);
                add(&mut target[Sum::CallTime], duration);
                if let (Action::Read | Action::Write, Some(step)) = (span.action, span.step) {
                    add(&mut target[Sum::QueryTime], duration.min(profile.query_times[usize::from(step)]));
                }
                target[Sum::Expired] += u64::from(ending == Ending::DeadlineExceeded);
                target[Sum::TimedOut] += u64::from(ending == Ending::Timeout);
                // If the caller crashed, the call has neither succeeded nor failed at its target.
                if !matches!(ending, Ending::Open | Ending::Crashed | Ending::DeadlineExceeded) {
                    target[if ending.is_failure() { Sum::Failed } else { Sum::Succeeded }] += 1;
                    add(&mut target[Sum::SucceededTime], if ending.is_failure() { 0 } else { duration });
                }
            }
            SpanKind::Serve if ending == Ending::RateLimited => target[Sum::RateLimited] += 1,
            SpanKind::Serve => {
                let work = span.worked.saturating_sub(span.dequeued);
                target[Sum::Served] += u64::from(ending != Ending::Open);
                let failures = match ending {
                    Ending::Overload | Ending::Shed => Sum::Rejected,
                    Ending::DeadlineExceeded => Sum::Expired,
                    _ => Sum::Errors,
                };
                target[failures] += u64::from(ending.is_failure());
                target[Sum::OwnErrors] += u64::from(ending == Ending::Error && span.end == span.worked);
                target[Sum::Shed] += u64::from(ending == Ending::Shed);
                add(&mut target[Sum::QueueTime], span.dequeued.saturating_sub(span.start));
                add(&mut target[Sum::WorkTime], work);
                let time_inside = if span.is_delegated { Sum::DelegatedTime } else { Sum::DirectTime };
                add(&mut target[time_inside], duration);
                let Work { tasks, time, configured } = &mut self.work[span.node as usize];
                *tasks += u64::from(work > 0);
                add(time, work);
                let endpoint = profile.work.iter().find(|(id, _)| *id == span.endpoint && work > 0);
                add(configured, endpoint.map_or(0, |(_, mean)| *mean));
                if ending != Ending::Open {
                    add(&mut target[Sum::ServedTime], duration);
                    self.closed_work[span.node as usize] = self.work[span.node as usize];
                }
            }
            SpanKind::PoolWait => {
                let own = &mut self.parts[usize::from(span.part)];
                add(&mut own[Sum::PoolTime], duration);
                own[Sum::PoolTimeouts] += u64::from(ending == Ending::Timeout);
            }
            SpanKind::Request | SpanKind::Backoff => {}
        }
    }

    /// Returns what has been added since `earlier`. The work of a task that was open at that time counts in full, so
    /// that the mean is that of whole tasks.
    pub(crate) fn since(&self, earlier: &Self) -> Self {
        let mut change = self.clone();
        for (part, earlier) in change.parts.iter_mut().zip(&earlier.parts) {
            part.sums.iter_mut().zip(&earlier.sums).for_each(|(sum, earlier)| subtract(sum, earlier));
            part.waits.iter_mut().zip(&earlier.waits).for_each(|(sum, earlier)| subtract(sum, earlier));
        }
        for nodes in [&mut change.work, &mut change.closed_work] {
            for (work, earlier) in nodes.iter_mut().zip(&earlier.closed_work) {
                subtract(&mut work.tasks, &earlier.tasks);
                subtract(&mut work.time, &earlier.time);
                subtract(&mut work.configured, &earlier.configured);
            }
        }
        change
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let waits: usize = self.parts.iter().map(|part| size_of_val(&part.waits[..])).sum();
        size_of_val(&self.parts[..]) + 2 * size_of_val(&self.work[..]) + waits
    }
}
