//! One attempt of a task on an executor: it processes its input in batches, and then writes its output.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{TimerId, WorkId};
use netsplit_sim::time::{Nanos, SECOND};

use super::fetch::Fetcher;
use crate::input::RECORDS_PER_PARTITION;
use crate::member::{Context, Environment, Timer};
use crate::message::{Message, Progress, Source, TaskDescription, TaskEnd};
use crate::operators::{self, Row, TaskInput};
use crate::params::PlantedBug;

const VARIATION: Purpose = Purpose::named("spark.variation");
/// The number of batches in a partition of normal size. Progress is known only to the nearest batch.
const BATCHES: u32 = 10;
/// A task is displayed as blocked once it has had no rows to process for this long.
const BLOCKED_AFTER: Nanos = SECOND;

/// The reply or the pause that a task is waiting for. It may process rows in the meantime.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Wait {
    Nothing,
    Locations,
    Blocks,
    /// The driver's answer to whether an unreachable executor is alive.
    Liveness,
    FetchRetry,
    Disk,
    OutputWrite,
    CommitPermission,
    Commit,
}

/// The host's next step for a task that has handled an event.
pub(super) enum Step {
    Continue,
    WriteMapOutput(Arc<[Row]>),
    End(TaskEnd),
}

#[derive(Clone, Debug)]
pub(crate) struct Task {
    pub(super) env: Arc<Environment>,
    pub description: TaskDescription,
    pub wait: Wait,
    pub(super) fetcher: Fetcher,
    pub input: TaskInput,
    rows_received: u32,
    rows_started: u32,
    rows_processed: u32,
    batch_size: u32,
    nanos_per_row: f64,
    started_at: Nanos,
    /// When the task last finished a batch, or else started.
    progressed_at: Nanos,
    work: Option<WorkId>,
    timer: Option<TimerId>,
}

impl Task {
    pub(super) fn new(env: Arc<Environment>, description: TaskDescription, ctx: &Context<'_>) -> Self {
        let plan = &env.plan;
        let (rows, normal_rows, row_time) = if plan.stage(description.stage).parents.is_empty() {
            let rows = operators::read(plan, description.stage, description.partition);
            (rows, RECORDS_PER_PARTITION, plan.map_time as f64 / f64::from(RECORDS_PER_PARTITION))
        } else {
            (Vec::new(), plan.average_rows, plan.row_time as f64)
        };
        let factor =
            1.0 + env.config.variation * (2.0 * draw::unit(ctx.draw(VARIATION, description.id)) - 1.0);
        Self {
            description,
            wait: Wait::Nothing,
            fetcher: Fetcher::default(),
            rows_received: rows.len() as u32,
            rows_started: 0,
            rows_processed: 0,
            input: [rows, Vec::new()],
            batch_size: normal_rows.div_ceil(BATCHES),
            nanos_per_row: factor * row_time,
            started_at: ctx.elapsed(),
            progressed_at: ctx.elapsed(),
            work: None,
            timer: None,
            env,
        }
    }

    pub(super) fn start(&mut self, cached_sources: Option<Arc<[Source]>>, ctx: &mut Context<'_>) -> Step {
        match cached_sources {
            Some(sources) => self.start_fetching(sources, ctx),
            None if self.env.plan.stage(self.description.stage).parents.is_empty() => self.advance(ctx),
            None => {
                let request = Message::GetMapOutputStatuses(self.description);
                self.ask(self.env.driver(), request, Wait::Locations, ctx)
            }
        }
    }

    pub(super) fn stop(&mut self, ctx: &mut Context<'_>) {
        self.wait_for(Wait::Nothing, None, ctx);
        if let Some(work) = self.work.take() {
            ctx.stop_work(work);
        }
    }

    pub(super) fn wait_for(&mut self, wait: Wait, limit: Option<Nanos>, ctx: &mut Context<'_>) {
        if let Some(timer) = self.timer.take() {
            ctx.cancel(timer);
        }
        self.wait = wait;
        self.timer = limit.map(|limit| ctx.set_timer(limit, Timer::WaitExpired(self.description.id)));
    }

    pub(super) fn ask(&mut self, peer: NodeId, request: Message, wait: Wait, ctx: &mut Context<'_>) -> Step {
        self.env.send(peer, request, ctx);
        self.wait_for(wait, Some(self.env.config.network_timeout), ctx);
        Step::Continue
    }

    pub(super) fn add_input(&mut self, parent_index: usize, rows: &[Row]) {
        self.input[parent_index].extend_from_slice(rows);
        self.rows_received += rows.len() as u32;
    }

    /// Starts the next batch. During the last batch of what has arrived, it fetches more.
    pub(super) fn advance(&mut self, ctx: &mut Context<'_>) -> Step {
        if self.work.is_none() && self.rows_started < self.rows_received {
            let rows = self.batch_size.min(self.rows_received - self.rows_started);
            self.rows_started += rows;
            let demand = (f64::from(rows) * self.nanos_per_row).round() as Nanos;
            self.work = Some(ctx.start_work(demand, Timer::Processed(self.description.id, rows)));
        }
        if self.wait != Wait::Nothing || self.rows_started < self.rows_received {
            Step::Continue
        } else if self.source().is_some() {
            self.fetch(ctx)
        } else if self.work.is_none() {
            self.write_output(ctx)
        } else {
            Step::Continue
        }
    }

    pub(super) fn finish_batch(&mut self, rows: u32, ctx: &mut Context<'_>) -> Step {
        (self.work, self.progressed_at) = (None, ctx.elapsed());
        self.rows_processed += rows;
        self.advance(ctx)
    }

    fn write_output(&mut self, ctx: &mut Context<'_>) -> Step {
        let (plan, stage) = (&self.env.plan, self.description.stage);
        let rows = operators::compute(plan, stage, std::mem::take(&mut self.input)).into();
        if stage == plan.result_stage() {
            let request = Message::WriteOutput(self.description, rows);
            return self.ask(self.env.store(), request, Wait::OutputWrite, ctx);
        }
        self.wait_for(Wait::Disk, None, ctx);
        Step::WriteMapOutput(rows)
    }

    pub(super) fn receive_store_reply(&mut self, has_succeeded: bool, ctx: &mut Context<'_>) -> Step {
        match self.wait {
            Wait::OutputWrite | Wait::Commit if !has_succeeded => Step::End(TaskEnd::Exception),
            Wait::OutputWrite if self.env.config.broken == PlantedBug::CommitsEveryAttempt => {
                self.commit(ctx)
            }
            Wait::OutputWrite => {
                let request = Message::AskPermissionToCommitOutput(self.description);
                self.ask(self.env.driver(), request, Wait::CommitPermission, ctx)
            }
            Wait::Commit => self.succeed(),
            _ => Step::Continue,
        }
    }

    pub(super) fn receive_permission(&mut self, is_allowed: bool, ctx: &mut Context<'_>) -> Step {
        match self.wait {
            Wait::CommitPermission if is_allowed => self.commit(ctx),
            Wait::CommitPermission => Step::End(TaskEnd::CommitDenied),
            _ => Step::Continue,
        }
    }

    fn commit(&mut self, ctx: &mut Context<'_>) -> Step {
        self.ask(self.env.store(), Message::CommitTask(self.description), Wait::Commit, ctx)
    }

    pub(super) fn succeed(&self) -> Step {
        Step::End(TaskEnd::Success { rows: self.rows_processed })
    }

    /// Handles the end of the pause before a retry, or a request that got no reply.
    pub(super) fn end_wait(&mut self, ctx: &mut Context<'_>) -> Step {
        match self.wait {
            Wait::FetchRetry => self.fetch(ctx),
            Wait::Blocks => self.handle_io_error(ctx),
            Wait::Liveness => self.receive_liveness(true, ctx),
            _ => Step::End(TaskEnd::Exception),
        }
    }

    pub(super) fn lose_connection(&mut self, peer: NodeId, ctx: &mut Context<'_>) -> Step {
        let awaited = match self.wait {
            Wait::Blocks => self.source().map(|source| source.executor.host),
            Wait::OutputWrite | Wait::Commit => Some(self.env.store()),
            _ => None,
        };
        if awaited == Some(peer) { self.end_wait(ctx) } else { Step::Continue }
    }

    pub(super) fn progress(&self, now: Nanos) -> Progress {
        Progress { task: self.description.id, rows: self.rows_processed, runtime: now - self.started_at }
    }

    /// Returns the host whose blocks are holding up the task.
    pub(crate) fn blocked_by(&self, now: Nanos) -> Option<NodeId> {
        let is_starved = self.work.is_none() && now > self.progressed_at + BLOCKED_AFTER;
        self.source().filter(|_| is_starved).map(|source| source.executor.host)
    }

    /// Estimates how much of its input the task has processed.
    pub(crate) fn percent_done(&self) -> u8 {
        let processed = f64::from(self.rows_processed) / f64::from(self.rows_received.max(1));
        (100.0 * processed * self.fetcher.share_fetched()) as u8
    }

    pub(super) fn heap_bytes(&self) -> usize {
        size_of::<Self>() + self.input.iter().map(|rows| size_of_val(&**rows)).sum::<usize>()
    }
}
