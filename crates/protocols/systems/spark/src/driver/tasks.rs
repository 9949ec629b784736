//! Launches attempts on free cores, and handles their ends.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::task_set::TaskSet;
use super::{Driver, JobState};
use crate::history::{Attempt, AttemptKind, AttemptState, Event};
use crate::member::{Context, Timer};
use crate::message::{ExecutorId, Message, TaskDescription, TaskEnd};
use crate::params::PlantedBug;

#[derive(Clone, Copy, Debug)]
pub(crate) struct RunningTask {
    pub description: TaskDescription,
    pub executor: ExecutorId,
    core: u32,
    launched_at: Nanos,
    /// Whether the executor has reported it as running.
    pub has_started: bool,
    /// The processing rate in the latest heartbeat, or 0 before the first.
    pub rows_per_nano: f64,
}

impl Driver {
    pub(super) fn task_text(&self, id: &'static str, task: &TaskDescription, host: NodeId) -> Text {
        Text::new(id).with("task", self.env.plan.task_name(task.stage, task.partition)).with("host", host)
    }

    /// Returns the task set that launched an attempt, unless that set has finished or failed.
    fn task_set_of(&mut self, task: &TaskDescription) -> Option<&mut TaskSet> {
        let is_running = self.job.is_running(task.job);
        let stage = self.job.stages.get_mut(usize::from(task.stage))?;
        stage.task_set.as_mut().filter(|_| is_running && stage.attempt == task.stage_attempt)
    }

    /// Offers one core of each executor in turn, until no more tasks can be launched.
    pub(super) fn offer_cores(&mut self, ctx: &mut Context<'_>) {
        let has_waiting_tasks = |driver: &Self| {
            let mut task_sets = driver.job.stages.iter().filter_map(|stage| stage.task_set.as_ref());
            driver.job.state == JobState::Running && task_sets.any(TaskSet::has_waiting_tasks)
        };
        let hosts = self.executors.len();
        let mut refusals = 0;
        while refusals < hosts && has_waiting_tasks(self) {
            refusals = if self.launch_on(self.next_host, ctx).is_some() { 0 } else { refusals + 1 };
            self.next_host = (self.next_host + 1) % hosts;
        }
    }

    fn launch_on(&mut self, host: usize, ctx: &mut Context<'_>) -> Option<()> {
        let executor = self.executors[host].as_mut().filter(|executor| executor.free_cores != 0)?;
        let (stage_id, stage, (partition, is_copy)) =
            (0..).zip(&mut self.job.stages).find_map(|(id, stage)| {
                let task = stage.task_set.as_mut()?.dequeue(executor.id.host)?;
                Some((id, stage, task))
            })?;
        let core = executor.free_cores.trailing_zeros();
        executor.free_cores &= !(1 << core);
        let was_launched = std::mem::replace(&mut stage.partitions[partition as usize].was_launched, true);
        let (kind, note) = match (is_copy, was_launched) {
            (true, _) => (AttemptKind::Speculative, "spark-launches-copy"),
            (false, true) => (AttemptKind::Redo, "spark-launches-again"),
            (false, false) => (AttemptKind::First, "spark-launches"),
        };
        let (executor, stage_attempt, epoch) = (executor.id, stage.attempt, stage.task_set.as_ref()?.epoch);
        let id = self.next_id();
        let description =
            TaskDescription { id, job: self.job.id, stage: stage_id, stage_attempt, partition, epoch };
        let launched_at = ctx.elapsed();
        let running =
            RunningTask { description, executor, core, launched_at, has_started: false, rows_per_nano: 0.0 };
        self.running.insert(id, running);
        let attempt = Attempt { stage: stage_id, partition, host: executor.host, core, kind };
        self.log(Event::TaskStarted(id, attempt), ctx);
        ctx.note(|| self.task_text(note, &description, executor.host));
        ctx.send(executor.host, Message::LaunchTask(executor, description));
        Some(())
    }

    pub(super) fn update_status(
        &mut self,
        executor: ExecutorId,
        task: TaskDescription,
        end: TaskEnd,
        ctx: &mut Context<'_>,
    ) {
        if let Some(running) = self.running.remove(&task.id) {
            if let Some(executor) = &mut self.executors[executor.host.index()] {
                executor.free_cores |= 1 << running.core;
            }
            // Spark offers the core at once, while another thread decodes the failure (`TaskResultGetter`). So the
            // next pending task gets it, before the failed one is queued again or its stage attempt ends.
            if !matches!(end, TaskEnd::Success { .. }) && self.job.state == JobState::Running {
                self.launch_on(executor.host.index(), ctx);
            }
            self.end_task(running, end, ctx);
        } else if let TaskEnd::Success { rows } = end
            && self.job.is_running(task.job)
        {
            if self.env.config.broken == PlantedBug::CountsLateResult {
                self.accept_result(executor, task, rows, ctx);
            } else {
                ctx.notable(|| self.task_text("spark-ignores-late-result", &task, executor.host));
            }
        }
    }

    fn end_task(&mut self, running: RunningTask, end: TaskEnd, ctx: &mut Context<'_>) {
        let RunningTask { description: task, executor, launched_at, .. } = running;
        if !self.job.is_running(task.job) {
            return;
        }
        let (state, note) = match end {
            TaskEnd::Success { rows } => {
                ctx.note(|| self.task_text("spark-task-succeeded", &task, executor.host));
                let duration = ctx.elapsed() - launched_at;
                if let Some(task_set) = self.task_set_of(&task) {
                    task_set.succeed(task.partition, rows, duration);
                }
                let slot =
                    |task: &TaskDescription| (task.job, task.stage, task.stage_attempt, task.partition);
                self.kill_tasks(|other| slot(other) == slot(&task), ctx);
                return self.accept_result(executor, task, rows, ctx);
            }
            TaskEnd::FetchFailed { .. } => (AttemptState::FetchFailed, "spark-task-fetch-failed"),
            TaskEnd::Exception | TaskEnd::ExecutorLost => (AttemptState::Failed, "spark-task-failed"),
            TaskEnd::NeverStarted => (AttemptState::Canceled, "spark-task-never-started"),
            TaskEnd::CommitDenied | TaskEnd::Killed => (AttemptState::Canceled, "spark-task-canceled"),
        };
        self.log(Event::TaskEnded(task.id, state), ctx);
        ctx.note(|| self.task_text(note, &task, executor.host));
        self.release_commit(&task);
        if let TaskEnd::FetchFailed { parent, location } = end {
            return self.handle_fetch_failure(task, parent, location, ctx);
        }
        let failures =
            self.task_set_of(&task).map_or(0, |set| set.fail(task.partition, state == AttemptState::Failed));
        if failures >= self.env.config.task_failures {
            let text = self.task_text("spark-aborts-task", &task, executor.host).with("count", failures);
            self.abort_job(text.with("cause", self.failure_cause(&task, end)), ctx);
        }
    }

    /// Names the cause of a failed attempt. A task without parents makes no requests, so only its disk can fail it.
    fn failure_cause(&self, task: &TaskDescription, end: TaskEnd) -> &'static str {
        match end {
            TaskEnd::ExecutorLost => "executor",
            _ if self.env.plan.stage(task.stage).parents.is_empty() => "disk",
            _ => "error",
        }
    }

    /// Asks executors to kill attempts. Each keeps its core until the executor confirms.
    pub(super) fn kill_tasks(&self, is_target: impl Fn(&TaskDescription) -> bool, ctx: &mut Context<'_>) {
        for task in self.running.values().filter(|task| is_target(&task.description)) {
            ctx.send(task.executor.host, Message::KillTask(task.description.id));
        }
    }

    pub(super) fn fail_running_tasks(&mut self, executor: ExecutorId, ctx: &mut Context<'_>) {
        let lost: Vec<RunningTask> =
            self.running.values().filter(|task| task.executor == executor).copied().collect();
        self.running.retain(|_, task| task.executor != executor);
        for task in lost {
            let end = if task.has_started { TaskEnd::ExecutorLost } else { TaskEnd::NeverStarted };
            self.end_task(task, end, ctx);
        }
    }

    /// Makes the map stages that are still running repeat the tasks whose output was on a lost executor.
    pub(super) fn requeue_finished_tasks(&mut self, executor: ExecutorId) {
        for stage in self.job.stages.iter_mut().take(usize::from(self.env.plan.result_stage())) {
            let Some(task_set) = &mut stage.task_set else { continue };
            for (number, partition) in (0..).zip(&stage.partitions) {
                if partition.output.is_some_and(|(_, at)| at == executor) {
                    task_set.requeue(number);
                }
            }
        }
    }

    pub(super) fn check_speculation(&mut self, ctx: &mut Context<'_>) {
        let env = self.env.clone();
        ctx.set_timer(env.config.speculation_interval, Timer::CheckSpeculation(self.job.id));
        for running in self.running.values().copied().collect::<Vec<_>>() {
            let (task, runtime) = (running.description, ctx.elapsed() - running.launched_at);
            let speculate = |set: &mut TaskSet| {
                set.speculate(task.partition, runtime, running.rows_per_nano, &env.config)
            };
            if let Some(threshold) = self.task_set_of(&task).and_then(speculate) {
                let text = self.task_text("spark-speculates", &task, running.executor.host);
                ctx.notable(|| text.with("threshold", Arg::Time(threshold)));
            }
        }
    }
}
