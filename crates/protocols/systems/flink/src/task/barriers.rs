//! A task's part in a checkpoint.
//!
//! In an *aligned* checkpoint, the task stops reading an input at its barrier, and takes its snapshot when all inputs
//! have reached theirs. In an *unaligned* one, it takes the snapshot at the first barrier, and adds all records that
//! were sent before a barrier but are not yet processed.

use std::sync::Arc;

use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::{Task, TaskTimer};
use crate::message::Message;
use crate::operators::{Operator, OperatorState};
use crate::params::{Config, PlantedBug};
use crate::process::{Context, set_task_timer};
use crate::record::{Buffer, Record};
use crate::topology::JOB_MANAGER;

/// One end of a channel in a snapshot.
#[derive(Clone, Debug, Hash)]
pub(crate) struct ChannelState {
    /// The number of records that the operator has emitted into the channel, or has processed from it.
    pub position: u64,
    /// The records at this end that an unaligned barrier has overtaken.
    pub in_flight: Vec<Record>,
}

#[derive(Clone, Debug, Hash)]
pub(crate) struct TaskSnapshot {
    pub operator: OperatorState,
    pub inputs: Vec<ChannelState>,
    pub outputs: Vec<ChannelState>,
}

impl TaskSnapshot {
    pub(crate) fn in_flight(&self) -> usize {
        self.inputs.iter().chain(&self.outputs).map(|channel| channel.in_flight.len()).sum()
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.in_flight() * size_of::<Record>() + self.operator.heap_bytes()
    }
}

/// A snapshot that has not been acknowledged yet.
#[derive(Clone, Debug, Hash)]
struct Pending {
    snapshot: TaskSnapshot,
    is_uploaded: bool,
    /// Whether the store has all results from before the barrier. Only a sink waits for this.
    is_flushed: bool,
}

#[derive(Clone, Debug, Hash)]
pub(crate) struct Barriers {
    /// The latest checkpoint that has reached the task. It replaces any earlier one.
    pub checkpoint: u64,
    /// Whether each input has delivered that checkpoint's barrier.
    pub arrived: Vec<bool>,
    /// When the first of them did, on the monotonic clock.
    pub first_arrival: DisplayOnly<Nanos>,
    pending: Option<Pending>,
}

fn aligns(config: &Config) -> bool {
    !config.unaligned && config.broken != PlantedBug::FirstBarrier
}

impl Barriers {
    pub(super) fn new(inputs: usize) -> Self {
        Self { checkpoint: 0, arrived: vec![true; inputs], first_arrival: DisplayOnly::new(0), pending: None }
    }

    fn have_all_arrived(&self) -> bool {
        !self.arrived.contains(&false)
    }

    pub(crate) fn is_aligning(&self, config: &Config) -> bool {
        aligns(config) && !self.have_all_arrived()
    }

    pub(crate) fn blocks(&self, config: &Config, input: usize) -> bool {
        self.arrived[input] && self.is_aligning(config)
    }

    /// Adds a buffer to an unaligned snapshot if it has arrived before its own channel's barrier.
    pub(super) fn save_if_overtaken(&mut self, config: &Config, input: usize, buffer: &Buffer) {
        if let Some(pending) = self.pending.as_mut().filter(|_| config.unaligned && !self.arrived[input]) {
            pending.snapshot.inputs[input].in_flight.extend(buffer.records());
        }
    }
}

impl Task {
    /// Starts a checkpoint at a source, even one that is backpressured.
    pub(super) fn trigger_checkpoint(&mut self, checkpoint: u64, ctx: &mut Context<'_>) {
        if checkpoint > self.barriers.checkpoint {
            self.barriers.checkpoint = checkpoint;
            self.take_snapshot(ctx);
        }
    }

    pub(super) fn handle_barrier(&mut self, input: usize, checkpoint: u64, ctx: &mut Context<'_>) {
        let barriers = &mut self.barriers;
        let is_first = checkpoint > barriers.checkpoint;
        if is_first {
            let (arrived, first_arrival) = (vec![false; self.inputs.len()], DisplayOnly::new(ctx.elapsed()));
            *barriers = Barriers { checkpoint, arrived, first_arrival, pending: None };
        } else if checkpoint < barriers.checkpoint || barriers.arrived[input] {
            return;
        }
        barriers.arrived[input] = true;
        if barriers.is_aligning(&self.config) {
            let peer = self.inputs[input].peer;
            ctx.note(|| Text::new("flink-blocks").with("checkpoint", checkpoint).with("peer", peer));
        } else if is_first || aligns(&self.config) {
            self.take_snapshot(ctx);
        }
        self.acknowledge_if_done(ctx);
    }

    /// A sink starts its pre-commit, any other task forwards the barrier, and then the state is copied.
    fn take_snapshot(&mut self, ctx: &mut Context<'_>) {
        let checkpoint = self.barriers.checkpoint;
        ctx.note(|| Text::new("flink-snapshots").with("checkpoint", checkpoint));
        let is_flushed = match &mut self.operator {
            Operator::Sink(sink) => sink.writer.flush(checkpoint, ctx),
            _ => true,
        };
        let snapshot = TaskSnapshot {
            outputs: self.outputs.broadcast_barrier(checkpoint, ctx),
            inputs: self.inputs.iter().map(|input| input.snapshot(self.config.unaligned)).collect(),
            operator: self.operator.snapshot(),
        };
        self.barriers.pending = Some(Pending { snapshot, is_uploaded: false, is_flushed });
        set_task_timer(self.attempt, self.config.snapshot_time, TaskTimer::Uploaded(checkpoint), ctx);
    }

    pub(super) fn handle_uploaded(&mut self, checkpoint: u64, ctx: &mut Context<'_>) {
        let is_latest = checkpoint == self.barriers.checkpoint;
        let Some(pending) = self.barriers.pending.as_mut().filter(|_| is_latest) else { return };
        pending.is_uploaded = true;
        if self.config.broken == PlantedBug::LateOffsets && self.operator.as_source().is_some() {
            pending.snapshot.operator = self.operator.snapshot();
        }
        self.acknowledge_if_done(ctx);
    }

    /// Completes a sink's snapshot with the transaction that it has now pre-committed.
    pub(super) fn handle_flushed(&mut self, checkpoint: u64, ctx: &mut Context<'_>) {
        let is_latest = checkpoint == self.barriers.checkpoint;
        let Some(pending) = self.barriers.pending.as_mut().filter(|_| is_latest) else { return };
        pending.is_flushed = true;
        pending.snapshot.operator = self.operator.snapshot();
        self.acknowledge_if_done(ctx);
    }

    fn acknowledge_if_done(&mut self, ctx: &mut Context<'_>) {
        let has_all_barriers = self.barriers.have_all_arrived();
        let is_done = |pending: &mut Pending| pending.is_uploaded && pending.is_flushed && has_all_barriers;
        if let Some(Pending { snapshot, .. }) = self.barriers.pending.take_if(is_done) {
            let (attempt, checkpoint, snapshot) =
                (self.attempt, self.barriers.checkpoint, Arc::new(snapshot));
            ctx.send(JOB_MANAGER, Message::AcknowledgeCheckpoint { attempt, checkpoint, snapshot });
        }
    }
}
