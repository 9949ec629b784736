//! A TaskManager with one slot. It outlives the attempts of its task.

use std::sync::Arc;

use netsplit_parts::connector::{Request, Response, Topics};
use netsplit_sim::composite::Signal;
use netsplit_sim::node::TimerId;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, digest};

use super::Task;
use crate::message::{Attempt, Failure, Message, Report, TaskState};
use crate::operators::kafka;
use crate::params::Config;
use crate::process::{Context, Timer};
use crate::topology::{JOB_MANAGER, TaskId};

#[derive(Clone, Debug)]
pub(crate) struct TaskManager {
    pub config: Arc<Config>,
    pub id: TaskId,
    pub record_time: Nanos,
    /// `None` unless the job runs in a design.
    pub topics: Option<Topics>,
    pub attempt: Attempt,
    pub state: TaskState,
    pub task: Option<Box<Task>>,
    /// The number of late records that the previous task had dropped when it ended.
    pub previous_late_records: DisplayOnly<u64>,
    /// The credit limits from receivers whose attempt was deployed before this task's.
    early_credits: Map<NodeId, (Attempt, u64)>,
    heartbeat_timeout: Option<TimerId>,
    /// When that timeout began, on the monotonic clock.
    pub last_heartbeat: DisplayOnly<Nanos>,
}

impl TaskManager {
    pub(crate) fn new(config: &Arc<Config>, id: TaskId, record_time: Nanos, topics: Option<Topics>) -> Self {
        Self {
            config: Arc::clone(config),
            id,
            record_time,
            topics,
            attempt: 0,
            state: TaskState::NotDeployed,
            task: None,
            previous_late_records: DisplayOnly::new(0),
            early_credits: Map::new(),
            heartbeat_timeout: None,
            last_heartbeat: DisplayOnly::new(0),
        }
    }

    /// Returns the number of late records that the latest task has dropped. A new task starts from its checkpoint's
    /// count, because it reads the later records again.
    pub(crate) fn late_records(&self) -> u64 {
        let counter = self.task.as_ref().and_then(|task| task.operator.as_counter());
        counter.map_or(*self.previous_late_records, |counter| counter.state.dropped)
    }

    fn report(&self, kind: fn(Report) -> Message, ctx: &mut Context<'_>) {
        let report = Report { incarnation: ctx.incarnation(), attempt: self.attempt, state: self.state };
        ctx.send(JOB_MANAGER, kind(report));
    }

    pub(crate) fn start(&self, ctx: &mut Context<'_>) {
        self.report(Message::RegisterTaskManager, ctx);
    }

    fn expect_heartbeat(&mut self, ctx: &mut Context<'_>) {
        *self.last_heartbeat = ctx.elapsed();
        let timeout = ctx.set_timer(self.config.heartbeat_timeout, Timer::HeartbeatTimeout);
        if let Some(previous) = self.heartbeat_timeout.replace(timeout) {
            ctx.cancel(previous);
        }
    }

    pub(crate) fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::Heartbeat => {
                self.expect_heartbeat(ctx);
                self.report(Message::HeartbeatResponse, ctx);
            }
            Message::SubmitTask { attempt, incarnation, restored } => {
                if attempt > self.attempt && incarnation == ctx.incarnation() {
                    self.close_task(ctx);
                    (self.attempt, self.state) = (attempt, TaskState::Running);
                    self.task = Some(Box::new(Task::start(self, self.id, restored, ctx)));
                    self.expect_heartbeat(ctx);
                    self.use_early_credits(ctx);
                }
                self.report(Message::UpdateTaskExecutionState, ctx);
            }
            Message::CancelTask(attempt) if attempt >= self.attempt => {
                if attempt > self.attempt || self.task.is_some() {
                    self.close_task(ctx);
                    (self.attempt, self.state) = (attempt, TaskState::Canceled);
                    ctx.note(|| Text::new("flink-cancels"));
                }
                self.report(Message::UpdateTaskExecutionState, ctx);
            }
            Message::AddCredit { attempt, limit } if attempt > self.attempt => {
                self.early_credits.insert(from, (attempt, limit));
            }
            message if message.task_attempt() == Some(self.attempt) => {
                self.with_task(ctx, |task, ctx| task.receive(from, message, ctx));
            }
            _ => {}
        }
    }

    /// Handles a response from the Kafka client in this process.
    pub(crate) fn receive_from_kafka(&mut self, signal: Signal, ctx: &mut Context<'_>) {
        let (attempt, response) = Response::decode(signal);
        if attempt == self.attempt {
            self.with_task(ctx, |task, ctx| {
                if let Some(checkpoint) = task.operator.receive_from_kafka(response, ctx)? {
                    task.handle_flushed(checkpoint, ctx);
                }
                Ok(())
            });
        }
    }

    /// Ends the task, if there is one, and closes its Kafka client.
    fn close_task(&mut self, ctx: &mut Context<'_>) {
        *self.previous_late_records = self.late_records();
        if let Some(task) = self.task.take().filter(|_| self.topics.is_some()) {
            kafka::call(task.attempt, Request::Close, ctx);
        }
    }

    fn use_early_credits(&mut self, ctx: &mut Context<'_>) {
        let credits = self.early_credits.clone();
        self.with_task(ctx, |task, _| {
            for (receiver, (_, limit)) in credits.iter().filter(|(_, (attempt, _))| *attempt == task.attempt)
            {
                task.outputs.add_credit(*receiver, *limit);
            }
            Ok(())
        });
    }

    pub(crate) fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Task(attempt, timer) if attempt == self.attempt => self.with_task(ctx, |task, ctx| {
                task.timer(timer, ctx);
                Ok(())
            }),
            Timer::HeartbeatTimeout => self.with_task(ctx, |_, _| Err(Failure::JobManagerLost)),
            _ => {}
        }
    }

    /// A broken input fails the task. A broken output only stops getting credits, as in
    /// `PartitionRequestQueue.channelInactive`. Calls to the log and the store are retried.
    pub(crate) fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        self.with_task(ctx, |task, _| {
            if task.input_from(peer).is_some() { Err(Failure::Channel(peer)) } else { Ok(()) }
        });
    }

    /// Lets the task, if there is one, handle an event. It then either continues or fails.
    fn with_task(
        &mut self,
        ctx: &mut Context<'_>,
        handle: impl FnOnce(&mut Task, &mut Context<'_>) -> Result<(), Failure>,
    ) {
        let Some(task) = &mut self.task else { return };
        let Err(failure) = handle(task, ctx) else { return task.run(ctx) };
        self.close_task(ctx);
        self.state = TaskState::Failed(failure);
        ctx.note(|| match failure {
            Failure::Channel(peer) => Text::new("flink-fails-channel").with("peer", peer),
            Failure::JobManagerLost => Text::new("flink-fails-heartbeat"),
            Failure::Write => Text::new("flink-fails-write"),
        });
        self.report(Message::UpdateTaskExecutionState, ctx);
    }

    pub(crate) fn digest(&self) -> u64 {
        digest::hashed(&(self.attempt, self.state, self.task.as_ref().map(|task| task.digest())))
    }
}
