//! Runs stages in dependency order, tracks where their output is, and reruns them when it is lost.
//!
//! Nothing is recomputed until it is needed. A stage that has finished is submitted again only when its child
//! fails to fetch from it, or is about to start and finds output missing.

use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::Text;

use super::task_set::TaskSet;
use super::{Driver, JobState};
use crate::history::{AttemptState, Event, StageAttempt};
use crate::member::{Context, Timer};
use crate::message::{ExecutorId, Locations, Source, TaskDescription, TaskId};
use crate::params::PlantedBug;
use crate::plan::StageId;

/// One loss makes many tasks fail, so the driver collects their reports for this long (`RESUBMIT_TIMEOUT`).
const RESUBMIT_DELAY: Nanos = 200 * MILLISECOND;

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Partition {
    /// The attempt whose output counts, and its executor.
    pub output: Option<(TaskId, ExecutorId)>,
    pub was_launched: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Stage {
    pub partitions: Vec<Partition>,
    /// The number of partitions without output.
    missing: u32,
    /// The latest attempt, if it is still launching tasks. Tasks of earlier attempts may be running too.
    pub task_set: Option<TaskSet>,
    /// The number of the latest attempt, counted from 1.
    pub attempt: u32,
    last_failed_attempt: u32,
    consecutive_failures: u32,
    is_waiting_for_parents: bool,
    is_waiting_for_resubmission: bool,
}

impl Stage {
    pub(crate) fn new(tasks: u32) -> Self {
        Self { partitions: vec![Partition::default(); tasks as usize], missing: tasks, ..Self::default() }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        size_of_val(&*self.partitions) + self.task_set.as_ref().map_or(0, TaskSet::heap_bytes)
    }
}

impl Driver {
    pub(super) fn stage_mut(&mut self, stage: StageId) -> &mut Stage {
        &mut self.job.stages[usize::from(stage)]
    }

    fn stage_text(&self, id: &'static str, stage: StageId) -> Text {
        let text = Text::new(id).with("stage", self.env.plan.stage(stage).operator.name());
        text.with("attempt", self.job.stages[usize::from(stage)].attempt)
    }

    /// Starts an attempt for the partitions that have no output, after doing the same for the stage's parents.
    pub(super) fn submit_stage(&mut self, id: StageId, ctx: &mut Context<'_>) {
        let stage = self.stage_mut(id);
        if stage.task_set.is_some() || stage.is_waiting_for_parents || stage.is_waiting_for_resubmission {
            return;
        }
        if stage.missing == 0 {
            return self.submit_waiting_child(id, ctx);
        }
        for &parent in self.env.plan.stage(id).parents {
            if self.stage_mut(parent).missing > 0 {
                self.stage_mut(id).is_waiting_for_parents = true;
                self.submit_stage(parent, ctx);
            }
        }
        let epoch = self.job.epoch;
        let stage = self.stage_mut(id);
        if stage.is_waiting_for_parents {
            return;
        }
        stage.attempt += 1;
        let missing = (0..).zip(&stage.partitions).filter(|(_, partition)| partition.output.is_none());
        stage.task_set = Some(TaskSet::new(epoch, missing.map(|(number, _)| number)));
        let attempt = StageAttempt { stage: id, tasks: stage.missing, is_retry: stage.attempt > 1 };
        self.log(Event::StageStarted(attempt), ctx);
        ctx.notable(|| self.stage_text("spark-submits-stage", id).with("count", attempt.tasks));
    }

    fn submit_waiting_child(&mut self, id: StageId, ctx: &mut Context<'_>) {
        if let Some(child) = self.env.plan.child(id)
            && self.stage_mut(child).is_waiting_for_parents
        {
            self.stage_mut(child).is_waiting_for_parents = false;
            self.submit_stage(child, ctx);
        }
    }

    /// Registers a task's output, and moves on if that completes the stage attempt.
    pub(super) fn accept_result(
        &mut self,
        executor: ExecutorId,
        task: TaskDescription,
        rows: u32,
        ctx: &mut Context<'_>,
    ) {
        let is_result = task.stage == self.env.plan.result_stage();
        let has_failed_since =
            self.job.failure_epochs.get(&executor).is_some_and(|epoch| task.epoch <= *epoch);
        self.log(Event::TaskEnded(task.id, AttemptState::Succeeded(rows)), ctx);
        if has_failed_since && !is_result && self.env.config.broken != PlantedBug::CountsLateResult {
            self.log(Event::OutputLost(task.id), ctx);
            ctx.note(|| self.task_text("spark-ignores-old-epoch", &task, executor.host));
        } else {
            self.last_accepted = Some((task.id, executor));
            let stage = self.stage_mut(task.stage);
            let previous = stage.partitions[task.partition as usize].output.replace((task.id, executor));
            stage.missing -= u32::from(previous.is_none());
        }
        let stage = self.stage_mut(task.stage);
        if let Some(task_set) = &mut stage.task_set {
            task_set.mark_done(task.partition);
        }
        if is_result && stage.missing == 0 {
            self.end_stage_attempt(task.stage, "spark-finishes-stage", ctx);
            self.commit_job(ctx);
        } else if stage.task_set.as_ref().is_some_and(TaskSet::is_done) {
            stage.consecutive_failures = 0;
            self.job.epoch += 1;
            self.end_stage_attempt(task.stage, "spark-finishes-stage", ctx);
            // This starts the child, unless output was lost in the meantime.
            self.submit_stage(task.stage, ctx);
        }
    }

    fn end_stage_attempt(&mut self, id: StageId, note: &'static str, ctx: &mut Context<'_>) {
        if self.stage_mut(id).task_set.take().is_some() {
            self.log(Event::StageEnded(id), ctx);
            ctx.notable(|| self.stage_text(note, id));
        }
    }

    /// Fails the task's stage attempt, and forgets the output that it could not fetch. The attempt's other tasks
    /// keep running, and their results still count.
    pub(super) fn handle_fetch_failure(
        &mut self,
        task: TaskDescription,
        parent: StageId,
        location: Option<(ExecutorId, u32)>,
        ctx: &mut Context<'_>,
    ) {
        let stage = self.stage_mut(task.stage);
        if task.stage_attempt != stage.attempt {
            return;
        }
        if stage.last_failed_attempt != task.stage_attempt {
            stage.last_failed_attempt = task.stage_attempt;
            stage.consecutive_failures += 1;
        }
        let failures = stage.consecutive_failures;
        self.end_stage_attempt(task.stage, "spark-fails-stage", ctx);
        if failures >= self.env.config.stage_attempts {
            return self
                .abort_job(self.stage_text("spark-aborts-stage", task.stage).with("count", failures), ctx);
        }
        self.stage_mut(parent).is_waiting_for_resubmission = true;
        if !self.stage_mut(task.stage).is_waiting_for_resubmission {
            self.stage_mut(task.stage).is_waiting_for_resubmission = true;
            ctx.set_timer(RESUBMIT_DELAY, Timer::ResubmitFailedStages(task.job));
        }
        if let Some((executor, partition)) = location {
            self.mark_executor_failed(executor, task.epoch, true, ctx);
            self.forget_outputs(executor, |stage, number| (stage, number) == (parent, partition), ctx);
        }
    }

    pub(super) fn resubmit_failed_stages(&mut self, ctx: &mut Context<'_>) {
        for id in 0..=self.env.plan.result_stage() {
            if self.stage_mut(id).is_waiting_for_resubmission {
                self.stage_mut(id).is_waiting_for_resubmission = false;
                self.submit_stage(id, ctx);
            }
        }
    }

    /// Records that an executor failed in an epoch. Further reports from that epoch change nothing, because the
    /// executor may have written new output since.
    pub(super) fn mark_executor_failed(
        &mut self,
        executor: ExecutorId,
        epoch: u32,
        loses_files: bool,
        ctx: &mut Context<'_>,
    ) {
        let advance = |epochs: &mut Map<ExecutorId, u32>| {
            let is_new = epochs.get(&executor).is_none_or(|latest| *latest < epoch);
            if is_new {
                epochs.insert(executor, epoch);
            }
            is_new
        };
        if self.job.state == JobState::Running {
            advance(&mut self.job.failure_epochs);
            if loses_files && advance(&mut self.job.files_lost_epochs) {
                self.job.epoch += 1;
                self.forget_outputs(executor, |_, _| true, ctx);
            }
        }
    }

    /// Unregisters the executor's map output for the stages and partitions that `is_lost` selects.
    fn forget_outputs(
        &mut self,
        executor: ExecutorId,
        is_lost: impl Fn(StageId, u32) -> bool,
        ctx: &mut Context<'_>,
    ) {
        let mut lost = Vec::new();
        for (id, stage) in (0..self.env.plan.result_stage()).zip(&mut self.job.stages) {
            for (number, partition) in (0..).zip(&mut stage.partitions) {
                if let Some((task, _)) =
                    partition.output.take_if(|(_, at)| *at == executor && is_lost(id, number))
                {
                    stage.missing += 1;
                    lost.push(task);
                }
            }
        }
        if !lost.is_empty() {
            // The new epoch makes executors discard the locations that they have cached.
            self.job.epoch += 1;
            ctx.note(|| {
                Text::new("spark-forgets-output").with("count", lost.len() as u64).with("host", executor.host)
            });
        }
        lost.into_iter().for_each(|task| self.log(Event::OutputLost(task), ctx));
    }

    /// Lists the output of a stage's parents by executor.
    pub(super) fn locate_input(&self, id: StageId) -> Locations {
        let mut groups: Map<(ExecutorId, StageId), Vec<u32>> = Map::new();
        for &parent in self.env.plan.stage(id).parents {
            for (number, partition) in (0..).zip(&self.job.stages[usize::from(parent)].partitions) {
                let Some((_, executor)) = partition.output else { return Locations::Missing(parent) };
                groups.get_or_insert_with((executor, parent), Vec::new).push(number);
            }
        }
        let source = |((executor, stage), numbers): (_, Vec<u32>)| Source {
            executor,
            stage,
            partitions: numbers.into(),
        };
        Locations::Complete { epoch: self.job.epoch, sources: groups.into_iter().map(source).collect() }
    }
}
