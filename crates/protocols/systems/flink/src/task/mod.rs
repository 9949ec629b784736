//! A running task: one thread that takes records from its inputs, and hands them to its operator.
//!
//! A task works on a few records at a time, and they take effect when that work ends. It starts no work while one of
//! its outputs is full. That is backpressure, and it spreads upstream because the task then grants no credits.

mod barriers;
mod input;
mod manager;
mod meter;
mod output;

use std::sync::Arc;

use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{NodeId, digest};

use self::barriers::Barriers;
pub(crate) use self::barriers::{ChannelState, TaskSnapshot};
pub(crate) use self::input::InputChannel;
pub(crate) use self::manager::TaskManager;
use self::meter::{Activity, Meter};
pub(crate) use self::output::{OutputChannel, Outputs};
use crate::message::{Attempt, Failure, Message};
use crate::operators::Operator;
use crate::operators::kafka::Connection;
use crate::params::Config;
use crate::process::{Context, Timer, set_task_timer};
use crate::record::{Buffer, Element};
use crate::topology::TaskId;

/// The most work that a task does in one step, unless a single record takes longer.
const MAX_STEP: Nanos = 10 * MILLISECOND;
const RETRY_INTERVAL: Nanos = SECOND;

#[derive(Clone, Copy, Debug)]
pub(crate) enum TaskTimer {
    /// The work on this many records from an input is done. A source's inputs are its partitions.
    Processed {
        input: usize,
        records: usize,
    },
    /// The buffer timeout has passed.
    Flush,
    Watermark,
    /// The snapshot for this checkpoint is in the checkpoint storage.
    Uploaded(u64),
    /// Unanswered calls to the log or the store are due to be repeated.
    Retry,
}

#[derive(Clone, Debug)]
pub(crate) struct Task {
    config: Arc<Config>,
    pub attempt: Attempt,
    record_time: Nanos,
    pub inputs: Vec<InputChannel>,
    pub outputs: Outputs,
    pub operator: Operator,
    pub barriers: Barriers,
    is_working: bool,
    /// The inputs take turns, starting with this one.
    next_input: usize,
    /// The checkpoint that it started from, and when, on the monotonic clock.
    pub restored: DisplayOnly<Option<(u64, Nanos)>>,
    pub meter: DisplayOnly<Meter>,
}

impl Task {
    fn start(
        manager: &TaskManager,
        id: TaskId,
        restored: Option<(u64, Arc<TaskSnapshot>)>,
        ctx: &mut Context<'_>,
    ) -> Self {
        let (config, attempt) = (&manager.config, manager.attempt);
        let snapshot = restored.as_ref().map(|(_, snapshot)| &**snapshot);
        let input = |(index, sender): (usize, TaskId)| {
            let state = snapshot.map(|snapshot| &snapshot.inputs[index]);
            InputChannel::new(config, config.node_of(sender), state)
        };
        let inputs: Vec<InputChannel> = config.upstream(id).enumerate().map(input).collect();
        let checkpoint = restored.as_ref().map_or(0, |(checkpoint, _)| *checkpoint);
        let kafka = manager.topics.map(|topics| Connection { job: topics.job, restored: checkpoint });
        let state = snapshot.map(|snapshot| &snapshot.operator);
        set_task_timer(attempt, RETRY_INTERVAL, TaskTimer::Retry, ctx);
        Self {
            config: Arc::clone(config),
            attempt,
            record_time: manager.record_time,
            outputs: Outputs::new(config, id, attempt, snapshot),
            operator: Operator::open(config, id, attempt, state, kafka, ctx),
            barriers: Barriers::new(inputs.len()),
            inputs,
            is_working: false,
            next_input: 0,
            restored: DisplayOnly::new(restored.map(|(checkpoint, _)| (checkpoint, ctx.elapsed()))),
            meter: DisplayOnly::new(Meter::new(ctx.elapsed())),
        }
    }

    pub(crate) fn input_from(&self, peer: NodeId) -> Option<usize> {
        self.inputs.iter().position(|input| input.peer == peer)
    }

    /// Returns the input from `peer`, unless a buffer before number `sequence` is missing.
    fn input_at(&self, peer: NodeId, sequence: u64) -> Result<Option<usize>, Failure> {
        match self.input_from(peer) {
            Some(input) if sequence > self.inputs[input].received => Err(Failure::Channel(peer)),
            input => Ok(input),
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) -> Result<(), Failure> {
        match message {
            Message::BufferResponse { sequence, buffer, .. } => {
                if let Some(input) =
                    self.input_at(from, sequence)?.filter(|at| self.inputs[*at].received == sequence)
                {
                    self.barriers.save_if_overtaken(&self.config, input, &buffer);
                    self.inputs[input].push(buffer);
                }
            }
            Message::CheckpointBarrier { sequence, checkpoint, .. } => match self.input_at(from, sequence)? {
                Some(input) if self.inputs[input].received == sequence => {
                    self.handle_barrier(input, checkpoint, ctx)
                }
                _ => return Err(Failure::Channel(from)),
            },
            Message::AddCredit { limit, .. } => self.outputs.add_credit(from, limit),
            Message::TriggerCheckpoint { checkpoint, .. } => self.trigger_checkpoint(checkpoint, ctx),
            message => {
                if let Some(checkpoint) = self.operator.receive(message, ctx)? {
                    self.handle_flushed(checkpoint, ctx);
                }
            }
        }
        Ok(())
    }

    fn timer(&mut self, timer: TaskTimer, ctx: &mut Context<'_>) {
        match (timer, &mut self.operator) {
            (TaskTimer::Processed { input, records }, operator) => {
                self.is_working = false;
                match operator {
                    Operator::Source(source) => source.emit(input, records, &mut self.outputs, ctx),
                    Operator::Counter(counter) => {
                        self.inputs[input]
                            .take(records, |clicks| counter.count(clicks, &mut self.outputs, ctx));
                    }
                    Operator::Sink(sink) => {
                        self.inputs[input].take(records, |results| sink.writer.write(results, ctx))
                    }
                }
            }
            (TaskTimer::Flush, _) => self.outputs.flush(),
            (TaskTimer::Watermark, Operator::Source(source)) => {
                source.emit_watermark(&mut self.outputs, ctx);
                set_task_timer(self.attempt, self.config.watermark_interval, timer, ctx);
            }
            (TaskTimer::Uploaded(checkpoint), _) => self.handle_uploaded(checkpoint, ctx),
            (TaskTimer::Retry, Operator::Source(_) | Operator::Sink(_)) => {
                self.operator.retry(ctx);
                set_task_timer(self.attempt, RETRY_INTERVAL, timer, ctx);
            }
            (TaskTimer::Watermark | TaskTimer::Retry, _) => {}
        }
    }

    /// Does everything that has become possible. This ends each event.
    fn run(&mut self, ctx: &mut Context<'_>) {
        let activity = loop {
            self.outputs.send_buffers(ctx);
            if let Some(activity) = self.step(ctx) {
                break activity;
            }
        };
        for input in &mut self.inputs {
            if let Some(limit) = input.new_credit_limit() {
                ctx.send(input.peer, Message::AddCredit { attempt: self.attempt, limit });
            }
        }
        self.meter.record(activity, ctx.elapsed());
    }

    /// Handles one watermark or barrier, or else returns what the task does until the next event.
    fn step(&mut self, ctx: &mut Context<'_>) -> Option<Activity> {
        // As in Flink's web UI, a sink that waits for the store is busy.
        if self.is_working || matches!(&self.operator, Operator::Sink(sink) if !sink.writer.has_room()) {
            return Some(Activity::Busy);
        }
        let room = self.outputs.room();
        if room == 0 {
            return Some(Activity::Backpressured);
        }
        let Some((input, records)) = self.choose_input() else { return Some(Activity::Idle) };
        if records > 0 {
            let records = records.min(room).min((MAX_STEP / self.record_time).max(1) as usize);
            let done = Timer::Task(self.attempt, TaskTimer::Processed { input, records });
            ctx.start_work(records as Nanos * self.record_time, done);
            self.is_working = true;
            return Some(Activity::Busy);
        }
        match (self.inputs[input].pop(), &mut self.operator) {
            (Some(Element::Barrier(checkpoint)), _) => self.handle_barrier(input, checkpoint, ctx),
            (Some(element), Operator::Counter(counter)) => {
                counter.advance(input, &element, &mut self.outputs, ctx)
            }
            _ => {}
        }
        None
    }

    /// Returns the next input that has something to read, and the number of records at its head.
    fn choose_input(&mut self) -> Option<(usize, usize)> {
        let source = self.operator.as_source();
        let count = source.map_or(self.inputs.len(), |source| source.splits.len());
        let head = |input: usize| match source {
            Some(source) => Some(source.splits[input].unread()).filter(|records| *records > 0),
            None => {
                self.inputs[input].records_at_head().filter(|_| !self.barriers.blocks(&self.config, input))
            }
        };
        let mut inputs = (0..count).map(|turn| (self.next_input + turn) % count);
        let (input, records) = inputs.find_map(|input| Some((input, head(input)?)))?;
        self.next_input = input + 1;
        Some((input, records))
    }

    fn digest(&self) -> u64 {
        digest::hashed(&(&self.inputs, &self.outputs.channels, self.operator.snapshot(), &self.barriers))
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let inputs = self.inputs.iter().flat_map(InputChannel::buffers);
        let outputs = self.outputs.channels.iter().flat_map(OutputChannel::unsent);
        inputs.chain(outputs).map(Buffer::heap_bytes).sum::<usize>() + self.operator.heap_bytes()
    }
}
