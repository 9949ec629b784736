//! [`Observer`]: what the diagnosis remembers of the run so far. It is part of the ledger, so it rewinds with the run.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::Simulation;
use netsplit_sim::composite::Composite;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::aftereffects::Origin;
use super::incidents::Incidents;
use super::jobs::JobMemory;
use super::limits::LimitMemory;
use super::suspects::{Overload, Suspect, Suspects};
use super::symptoms::Evidence;
use super::{Cause, Finding};
use crate::build::Layout;
use crate::ledger::WINDOW;
use crate::ledger::activity::{Activity, Sum};
use crate::ledger::span::Span;
use crate::node::Process;
use crate::report::Run;
use crate::report::lag::sample_lags;
use crate::report::load::Metrics;
use crate::spec::Category;

/// The time between two marks.
pub(super) const TICK: Nanos = 250 * MILLISECOND;
/// The metrics in which brokers count the messages that their consumers have not settled.
const UNSETTLED_SERIES: [&str; 3] = ["lag", "ready", "unacknowledged"];

/// The running sums at one time, where a window can start or end.
#[derive(Debug)]
pub(super) struct Mark {
    pub time: Nanos,
    pub activity: Activity,
    /// For each consumer and job, the messages that it has yet to work on.
    pub waiting: Vec<u32>,
    /// By part, the metrics of each load balancer.
    pub balancers: Vec<Metrics>,
    /// The users' requests that have failed.
    pub failed_requests: u64,
    /// Those of them that started after the warm-up.
    pub measured_failures: u64,
}

/// The calls to a part while it was healthy, and their time outside its workers, queues and queries.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Baseline {
    pub calls: u64,
    pub time: Nanos,
}

/// The diagnosis's record of one part.
#[derive(Clone, Debug, Default)]
pub(super) struct PartMemory {
    pub suspects: Suspects,
    /// Whether an outage has ever affected a leader or most of its nodes, so that it may have lost data.
    pub had_major_outage: bool,
    /// When late messages that its outages do not explain were last seen.
    pub late_messages_at: Option<Nanos>,
    /// When messages between a consumer and its queue were last seen to be late.
    pub late_deliveries_at: Option<Nanos>,
    /// The end of the first of the consecutive seconds in which it has had symptoms.
    pub troubled_since: Option<Nanos>,
    /// When it was last seen with work but without any success so far.
    pub unready_at: Option<Nanos>,
    pub baseline: Baseline,
    pub peak_load: f64,
    pub failure_origin: Origin,
    pub overload: Overload,
    pub limits: LimitMemory,
    pub job: JobMemory,
}

#[derive(Clone, Debug)]
pub(crate) struct Observer {
    /// The marks of the last second, oldest first. There is always at least one.
    marks: VecDeque<Arc<Mark>>,
    next_tick: Nanos,
    /// The mark up to which `incidents` covers the run.
    pub(super) diagnosed: Arc<Mark>,
    pub(super) parts: Vec<PartMemory>,
    pub(super) incidents: Incidents,
}

impl Observer {
    pub(crate) fn new(layout: &Layout) -> Self {
        let parts = layout.design.parts.len();
        let start = Arc::new(Mark {
            time: 0,
            activity: Activity::new(layout),
            waiting: vec![0; parts],
            balancers: vec![Metrics::default(); parts],
            failed_requests: 0,
            measured_failures: 0,
        });
        Self {
            marks: VecDeque::from([Arc::clone(&start)]),
            next_tick: TICK,
            diagnosed: start,
            parts: vec![PartMemory::default(); parts],
            incidents: Incidents::default(),
        }
    }

    /// Returns the oldest mark within the second before `now`, or else the latest one.
    pub(super) fn recent_mark(&self, now: Nanos) -> &Mark {
        let first_recent = self.marks.partition_point(|mark| mark.time + WINDOW < now);
        &self.marks[first_recent.min(self.marks.len() - 1)]
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.marks.len() * self.diagnosed.activity.heap_bytes() + size_of_val(&self.parts[..])
    }
}

impl PartMemory {
    /// Updates the memory of `part` with the diagnosis of the second that has just ended.
    fn record_second(&mut self, part: usize, evidence: &Evidence<'_>, findings: &[Finding]) {
        let (symptoms, sums, now) = (&evidence.parts[part], evidence.sums(part), evidence.run.now());
        if evidence.start >= evidence.run.design().warm_up {
            self.peak_load = self.peak_load.max(symptoms.busiest.map_or(0.0, |usage| usage.load));
        }
        let mut causes = findings.iter().filter(|it| it.part == part).map(|it| it.cause);
        let blamed = causes.clone().find_map(|cause| match cause {
            Cause::Outage(outage) => Some(outage),
            Cause::LimitOrOutage(_) => symptoms.outage(),
            _ => None,
        });
        let is_healthy = symptoms.is_calm() && !symptoms.is_failing && sums[Sum::Succeeded] > 0;
        self.suspects.record_second(blamed, is_healthy, now);
        let cause = causes.next();
        self.overload.record_second(cause, symptoms.is_failing, now);
        self.limits.record_second(cause.map(|cause| evidence.limit_behind_startup(part, cause)));
        self.failure_origin = evidence.failure_origin(part);
        let is_troubled = symptoms.is_troubled() && !symptoms.is_starting;
        self.troubled_since = is_troubled.then(|| self.troubled_since.unwrap_or(now));
        if symptoms.is_calm() {
            // A call that has not ended has made only half of its round trip.
            self.baseline.calls += (sums[Sum::Calls] + sums[Sum::Succeeded] + sums[Sum::Failed]).div_ceil(2);
            let overhead = symptoms.transit_time.saturating_sub(sums[Sum::QueryTime]);
            self.baseline.time = self.baseline.time.saturating_add(overhead);
        }
    }
}

/// Takes a mark if one is due, and diagnoses each second that has passed.
pub(crate) fn observe(composite: &mut Composite<Process>) {
    let now = composite.now();
    if now < composite.journal().observer.next_tick {
        return;
    }
    let ends_window = now / WINDOW > composite.journal().observer.diagnosed.time / WINDOW;
    if ends_window {
        for queue in 0..composite.journal().meters.len() {
            if let Some(held) = Run::new(composite).unsettled_messages(queue) {
                composite.journal_mut().backlogs.limit(queue, held);
            }
        }
    }
    sample_lags(composite);

    let run = Run::new(composite);
    let (mark, mut observer) = (Arc::new(run.mark()), run.ledger().observer.clone());
    for (part, memory) in observer.parts.iter_mut().enumerate() {
        run.remember(part, &mark, memory);
    }
    if ends_window {
        let evidence = run.evidence(&observer.diagnosed, &mark, 0.0);
        observer.incidents.record(&evidence, &observer.diagnosed, &mark);
        let findings = evidence.findings();
        for (part, memory) in observer.parts.iter_mut().enumerate() {
            memory.record_second(part, &evidence, &findings);
        }
        observer.diagnosed = Arc::clone(&mark);
    }
    observer.marks.retain(|old| old.time + WINDOW >= now);
    observer.marks.push_back(mark);
    observer.next_tick = (now / TICK + 1) * TICK;
    composite.journal_mut().observer = observer;
    if ends_window {
        // No later window starts before the marks that remain.
        composite.journal_mut().forget_before(now - WINDOW);
    }
}

impl Run<'_> {
    /// Returns the running sums at the current time.
    pub(super) fn mark(&self) -> Mark {
        let (parts, nodes) = (&self.design().parts, &self.composite.core().nodes);
        let mut activity = self.ledger().activity.clone();
        // The spans of a paused node stay open, but no other part is to blame for that.
        let is_running = |span: &Span| !nodes[span.node as usize].paused();
        self.open_spans().filter(is_running).for_each(|span| activity.add(&span));
        let waits = self.ledger().parallel_waits.open(self.now());
        waits.filter(is_running).for_each(|wait| activity.add_wait(&wait));
        let waiting = |part: usize| match self.ledger().backlogs.of_consumer(part) {
            Some(backlog) => backlog.waiting() + self.workers(part).queued,
            None if parts[part].category == Category::Processor => self.backlog(part),
            None => 0,
        };
        let users = self.design().parts_in(Category::Users);
        let metrics = |part: usize| match parts[part].category {
            Category::Balancer => self.metrics(part),
            _ => Metrics::default(),
        };
        Mark {
            time: self.now(),
            activity,
            waiting: (0..parts.len()).map(waiting).collect(),
            balancers: (0..parts.len()).map(metrics).collect(),
            measured_failures: users.clone().map(|part| self.ledger().meters[part].measured.failed).sum(),
            failed_requests: users.map(|part| self.ledger().meters[part].totals.failed).sum(),
        }
    }

    /// Returns true if a database, a queue or a consumer has work, but has not completed any since the run began.
    pub(super) fn is_unready(&self, part: usize, mark: &Mark) -> bool {
        let sums = &mark.activity.parts[part];
        let has_stuck_calls = sums[Sum::CallTime] > sums[Sum::QueryTime] + TICK / 2 || sums[Sum::Failed] > 0;
        let has_unread_messages = mark.waiting[part] > 0 && self.ledger().meters[part].totals.calls == 0;
        has_unread_messages || (self.stores_data(part) && has_stuck_calls && sums[Sum::Succeeded] == 0)
    }

    fn remember(&self, part: usize, mark: &Mark, memory: &mut PartMemory) {
        memory.suspects = self.suspects(part);
        memory.had_major_outage |= memory.suspects.list.iter().any(|suspect| !suspect.is_minor);
        if self.has_other_late_messages(part, memory.suspects.nodes()) {
            memory.late_messages_at = Some(mark.time);
        }
        if self.has_late_deliveries(part) {
            memory.late_deliveries_at = Some(mark.time);
        }
        if self.is_unready(part, mark) {
            memory.unready_at = Some(mark.time);
        }
        self.remember_limits(part, mark, &mut memory.limits);
        if self.design().parts[part].category == Category::Processor {
            self.remember_job(part, &memory.suspects, &mut memory.job);
        }
    }

    /// Returns the most messages that can still be waiting in a queue, according to its brokers. It asks only if
    /// the ledger counts some, and only brokers that are all in order can tell.
    fn unsettled_messages(&self, queue: usize) -> Option<u32> {
        let is_recent = |suspect: &Suspect| suspect.last_seen + WINDOW > self.now();
        if self.ledger().backlogs.waiting(queue) == 0 || self.suspects(queue).list.iter().any(is_recent) {
            return None;
        }
        let metrics = self.metrics(queue);
        let counts = UNSETTLED_SERIES.iter().filter_map(|id| Some(metrics.get(id)? as u32));
        counts.reduce(|sum, count| sum + count)
    }
}
