//! The driver, which keeps all of a job's state in memory. This module starts and ends jobs, and dispatches events.

mod commit;
mod executors;
mod stages;
mod task_set;
mod tasks;

use std::sync::Arc;

use netsplit_parts::declare::Role;
use netsplit_sim::node::{Action, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Detail, NodeView, Text};
use netsplit_sim::{NodeId, digest};

use crate::SUBMIT_JOB;
use crate::history::{Event, History, JobEnd};
use crate::member::{Context, Disk, Environment, Member, Timer, Write};
use crate::message::{ExecutorId, JobId, Message, TaskId};
use executors::Executor;
use stages::Stage;
use tasks::RunningTask;

/// The pause between repeated jobs.
const JOB_GAP: Nanos = 3 * SECOND;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum JobState {
    /// No job is running, and none will start by itself.
    #[default]
    Idle,
    /// The job will be repeated shortly.
    Scheduled,
    Running,
    /// All tasks have finished, and the store is publishing their files.
    Committing,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Job {
    pub id: JobId,
    pub state: JobState,
    /// Grows whenever map output is lost or a stage finishes. Each task carries the epoch of its stage attempt, so
    /// the driver can tell whether the task predates a failure.
    pub epoch: u32,
    stages: Vec<Stage>,
    /// The epoch in which each executor last failed. Its results from that epoch or an earlier one are not trusted.
    failure_epochs: Map<ExecutorId, u32>,
    /// The epoch in which each executor's map output was last given up.
    files_lost_epochs: Map<ExecutorId, u32>,
    /// The attempt that may commit each partition of the result.
    committers: Map<u32, TaskId>,
}

impl Job {
    fn is_running(&self, id: JobId) -> bool {
        self.id == id && self.state == JobState::Running
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Driver {
    pub env: Arc<Environment>,
    pub job: Job,
    /// The registered executor of each host.
    pub executors: Vec<Option<Executor>>,
    /// The attempts that occupy a core, which includes those of failed stage attempts and earlier jobs.
    pub running: Map<TaskId, RunningTask>,
    /// The latest result that counted, for the invariant checker.
    pub last_accepted: Option<(TaskId, ExecutorId)>,
    pub history: History,
    /// The history's time when the process started.
    pub started_at: Nanos,
    /// The note that says why the latest job was aborted, if it was.
    pub abort_reason: DisplayOnly<Option<Text>>,
    last_id: u64,
    /// The host that gets the next offer, so that tasks are dealt out in turn.
    next_host: usize,
}

impl Driver {
    pub(crate) fn new(env: Arc<Environment>) -> Self {
        Self {
            executors: vec![None; env.hosts as usize],
            env,
            job: Job::default(),
            running: Map::new(),
            last_accepted: None,
            history: History::default(),
            started_at: 0,
            abort_reason: DisplayOnly::new(None),
            last_id: 0,
            next_host: 0,
        }
    }

    pub(crate) fn has_job(&self) -> bool {
        matches!(self.job.state, JobState::Running | JobState::Committing)
    }

    fn next_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }

    fn log(&mut self, event: Event, ctx: &mut Context<'_>) {
        let at = self.started_at + ctx.elapsed();
        self.history.apply(at, event);
        let needs_sync = matches!(event, Event::JobStarted(_) | Event::JobEnded(_) | Event::TaskEnded(..));
        if ctx.write(Write::History(at, event)).is_ok() && needs_sync {
            ctx.sync(0);
        }
    }

    fn submit_job(&mut self, ctx: &mut Context<'_>) {
        let stages = self.env.plan.stages.iter().map(|stage| Stage::new(stage.tasks)).collect();
        self.job = Job { id: self.next_id(), state: JobState::Running, stages, ..Job::default() };
        *self.abort_reason = None;
        self.log(Event::JobStarted(self.job.id), ctx);
        ctx.note(|| Text::new("spark-starts-job").with("job", self.history.totals.jobs_started));
        if self.env.config.speculation {
            ctx.set_timer(self.env.config.speculation_interval, Timer::CheckSpeculation(self.job.id));
        }
        self.submit_stage(self.env.plan.result_stage(), ctx);
    }

    fn finish_job(&mut self, ctx: &mut Context<'_>) {
        self.log(Event::JobEnded(JobEnd::Succeeded), ctx);
        let duration = self.history.totals.job_duration.unwrap_or_default();
        ctx.notable(|| Text::new("spark-finishes-job").with("duration", Arg::Time(duration)));
        self.job.state = if self.env.config.repeat { JobState::Scheduled } else { JobState::Idle };
        if self.env.config.repeat {
            ctx.set_timer(JOB_GAP, Timer::NextJob);
        }
    }

    fn abort_job(&mut self, reason: Text, ctx: &mut Context<'_>) {
        ctx.notable(|| reason.clone());
        *self.abort_reason = Some(reason);
        self.job.state = JobState::Idle;
        self.kill_tasks(|_| true, ctx);
        self.log(Event::JobEnded(JobEnd::Aborted), ctx);
    }
}

impl Role<Member> for Driver {
    fn recall(&mut self, disk: &Disk) -> bool {
        self.history = disk.history.clone();
        true
    }

    fn start(&mut self, _: &Disk, ctx: &mut Context<'_>) {
        self.started_at = ctx.clock().max(self.history.last_event_at);
        self.last_id = u64::from(ctx.incarnation()) << 32;
        ctx.set_timer(self.env.config.timeout_interval, Timer::ExpireDeadHosts);
        if ctx.incarnation() == 0 {
            self.submit_job(ctx);
        } else if self.history.has_open_job() {
            ctx.notable(|| Text::new("spark-forgot-job"));
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::RegisterExecutor { executor, cores } => self.register(executor, cores, ctx),
            Message::Heartbeat(executor, progress) => self.record_heartbeat(executor, &progress, ctx),
            Message::Disconnected(executor) if self.is_registered(executor) => {
                self.connection_lost(from, ctx)
            }
            Message::TaskRunning(id) => {
                if let Some(task) = self.running.get_mut(&id) {
                    task.has_started = true;
                }
            }
            Message::StatusUpdate(executor, task, end) => self.update_status(executor, task, end, ctx),
            Message::GetMapOutputStatuses(task) if self.job.is_running(task.job) => {
                ctx.send(from, Message::MapOutputStatuses(task.id, self.locate_input(task.stage)));
            }
            Message::IsExecutorAlive(task, executor) => {
                ctx.send(from, Message::ExecutorLiveness(task, self.is_registered(executor)));
            }
            Message::AskPermissionToCommitOutput(task) => self.decide_commit(from, task, ctx),
            Message::StoreReply(job, has_succeeded) => self.end_job_commit(job, has_succeeded, ctx),
            _ => {}
        }
        self.offer_cores(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::NextJob if self.job.state == JobState::Scheduled => self.submit_job(ctx),
            Timer::ExpireDeadHosts => self.expire_dead_hosts(ctx),
            Timer::CheckSpeculation(job) if self.job.is_running(job) => self.check_speculation(ctx),
            Timer::ResubmitFailedStages(job) if self.job.is_running(job) => self.resubmit_failed_stages(ctx),
            Timer::JobCommitTimeout(job) => self.end_job_commit(job, false, ctx),
            _ => {}
        }
        self.offer_cores(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        if peer == self.env.store() {
            self.end_job_commit(self.job.id, false, ctx);
        } else {
            self.remove_executor(peer, Text::new("spark-executor-disconnected"), ctx);
        }
        self.offer_cores(ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Context<'_>) -> bool {
        let submits = action.id == SUBMIT_JOB && !self.has_job();
        if submits {
            self.submit_job(ctx);
            self.offer_cores(ctx);
        }
        submits
    }

    fn digest(&self) -> u64 {
        let job = &self.job;
        digest::hashed(&(self.last_id, self.last_accepted, job.state, job.epoch, &job.committers))
    }

    fn heap_bytes(&self) -> usize {
        // The disk has a second copy of the history.
        2 * self.history.heap_bytes()
            + self.job.stages.iter().map(Stage::heap_bytes).sum::<usize>()
            + self.running.len() * size_of::<(TaskId, RunningTask)>()
            + size_of_val(&*self.executors)
            + size_of::<Self>()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        crate::view::driver(self, status, detail)
    }
}
