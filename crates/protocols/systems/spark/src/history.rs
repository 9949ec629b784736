//! The driver's event log, from which the boards and the metrics are derived.
//!
//! As in Spark, the log outlives the driver, but is only for people to read: no job can resume from it.

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use crate::message::{JobId, TaskId};
use crate::plan::StageId;

/// The reason why an attempt was launched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AttemptKind {
    First,
    /// An earlier attempt failed, or its output was lost.
    Redo,
    /// Another attempt is running, but slowly.
    Speculative,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AttemptState {
    Running,
    /// It has processed this many rows.
    Succeeded(u32),
    /// It succeeded, but its output is no longer available.
    OutputLost,
    FetchFailed,
    Failed,
    /// It never started, was killed or denied its commit, or its job ended first.
    Canceled,
}

impl AttemptState {
    pub(crate) fn has_output(self) -> bool {
        matches!(self, Self::Succeeded(_))
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Attempt {
    pub stage: StageId,
    pub partition: u32,
    pub host: NodeId,
    pub core: u32,
    pub kind: AttemptKind,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct StageAttempt {
    pub stage: StageId,
    pub tasks: u32,
    pub is_retry: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum JobEnd {
    Succeeded,
    Aborted,
    /// The driver cannot log this, so it is inferred from a job that is left open.
    DriverLost,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Event {
    JobStarted(JobId),
    JobEnded(JobEnd),
    StageStarted(StageAttempt),
    StageEnded(StageId),
    TaskStarted(TaskId, Attempt),
    TaskEnded(TaskId, AttemptState),
    OutputLost(TaskId),
    ExecutorLost(NodeId),
    ExecutorAdded(NodeId),
}

/// Something that has a start, and an end unless it is still going on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Period<T> {
    pub from: Nanos,
    pub to: Option<Nanos>,
    pub of: T,
}

impl<T> Period<T> {
    fn starting(from: Nanos, of: T) -> Self {
        Self { from, to: None, of }
    }
}

/// Counts over all jobs of the run.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Totals {
    pub jobs_started: u32,
    pub jobs_finished: u32,
    pub tasks_finished: u32,
    pub tasks_failed: u32,
    /// The tasks that were started again, however often.
    pub tasks_redone: u32,
    pub speculative_copies: u32,
    /// The duration of the latest successful job.
    pub job_duration: Option<Nanos>,
}

/// The details of the latest job, and the totals of all.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    pub totals: Totals,
    pub job: JobId,
    pub started_at: Nanos,
    pub end: Option<(Nanos, JobEnd)>,
    pub last_event_at: Nanos,
    /// The time of the job's latest event. Executors also come and go while there is no job.
    pub last_job_event_at: Nanos,
    pub stages: Vec<Period<StageAttempt>>,
    pub attempts: Map<TaskId, Period<(Attempt, AttemptState)>>,
    /// The stage and partition of each task that was started again.
    pub redone: Map<(StageId, u32), ()>,
    /// The periods in which the driver had no executor on a host, after losing one.
    pub outages: Vec<Period<NodeId>>,
}

impl History {
    pub(crate) fn has_open_job(&self) -> bool {
        self.totals.jobs_started > 0 && self.end.is_none()
    }

    /// Adds an event. Earlier ones may be missing if the disk was full.
    pub(crate) fn apply(&mut self, at: Nanos, event: Event) {
        self.last_event_at = at;
        if !matches!(event, Event::ExecutorLost(_) | Event::ExecutorAdded(_)) {
            self.last_job_event_at = at;
        }
        match event {
            Event::JobStarted(job) => {
                let mut outages = std::mem::take(&mut self.outages);
                outages.retain(|outage| outage.to.is_none());
                self.totals.jobs_started += 1;
                *self = Self {
                    totals: self.totals,
                    job,
                    started_at: at,
                    last_event_at: at,
                    last_job_event_at: at,
                    outages,
                    ..Self::default()
                };
            }
            Event::JobEnded(end) => self.end_job(at, end),
            Event::StageStarted(attempt) => self.stages.push(Period::starting(at, attempt)),
            Event::StageEnded(stage) => {
                for attempt in self.stages.iter_mut().filter(|attempt| attempt.of.stage == stage) {
                    attempt.to.get_or_insert(at);
                }
            }
            Event::TaskStarted(task, attempt) => {
                let is_newly_redone = attempt.kind == AttemptKind::Redo
                    && self.redone.insert((attempt.stage, attempt.partition), ()).is_none();
                self.totals.tasks_redone += u32::from(is_newly_redone);
                self.totals.speculative_copies += u32::from(attempt.kind == AttemptKind::Speculative);
                self.attempts.insert(task, Period::starting(at, (attempt, AttemptState::Running)));
            }
            Event::TaskEnded(task, state) => {
                self.totals.tasks_finished += u32::from(state.has_output());
                self.totals.tasks_failed +=
                    u32::from(matches!(state, AttemptState::Failed | AttemptState::FetchFailed));
                if let Some(attempt) = self.attempts.get_mut(&task) {
                    (attempt.to, attempt.of.1) = (Some(at), state);
                }
            }
            Event::OutputLost(task) => {
                if let Some(attempt) = self.attempts.get_mut(&task) {
                    attempt.of.1 = AttemptState::OutputLost;
                }
            }
            Event::ExecutorLost(host) => self.outages.push(Period::starting(at, host)),
            Event::ExecutorAdded(host) => {
                for outage in self.outages.iter_mut().filter(|outage| outage.of == host) {
                    outage.to.get_or_insert(at);
                }
            }
        }
    }

    fn end_job(&mut self, at: Nanos, end: JobEnd) {
        self.end = Some((at, end));
        if end == JobEnd::Succeeded {
            self.totals.jobs_finished += 1;
            self.totals.job_duration = Some(at.saturating_sub(self.started_at));
        }
        for attempt in &mut self.stages {
            attempt.to.get_or_insert(at);
        }
        for (_, attempt) in self.attempts.iter_mut().filter(|(_, attempt)| attempt.to.is_none()) {
            (attempt.to, attempt.of.1) = (Some(at), AttemptState::Canceled);
        }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.attempts.len() * size_of::<(TaskId, Period<(Attempt, AttemptState)>)>()
            + self.redone.len() * size_of::<(StageId, u32)>()
            + size_of_val(&*self.stages)
            + size_of_val(&*self.outages)
    }
}
