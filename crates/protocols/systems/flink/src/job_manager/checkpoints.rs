//! The checkpoint coordinator. It runs one checkpoint at a time.

use std::sync::Arc;

use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::{Cause, JobManager, JobState, Timer, set_timer};
use crate::message::Message;
use crate::process::{Context, Write, persist};
use crate::task::TaskSnapshot;
use crate::topology::{OperatorKind, node_of_slot};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum CheckpointStatus {
    /// Some tasks have not acknowledged it.
    InProgress,
    /// It is being written to the disk, and can no longer expire.
    Storing,
    Completed,
    Expired,
    /// A task has failed, or the disk is full.
    Aborted,
}

#[derive(Clone, Debug, Hash)]
pub(crate) struct Checkpoint {
    pub id: u64,
    pub status: CheckpointStatus,
    /// The time of the trigger, on the JobManager's monotonic clock.
    pub triggered_at: Nanos,
    /// For each task that has acknowledged it: how long that took, and the task's snapshot.
    pub acks: Vec<Option<(Nanos, Arc<TaskSnapshot>)>>,
}

impl Checkpoint {
    pub(crate) fn snapshot(&self, slot: usize) -> Option<&Arc<TaskSnapshot>> {
        self.acks[slot].as_ref().map(|(_, snapshot)| snapshot)
    }

    /// Returns the time from the trigger to the latest acknowledgment.
    pub(crate) fn duration(&self) -> Nanos {
        self.acks.iter().flatten().map(|(duration, _)| *duration).max().unwrap_or(0)
    }

    pub(crate) fn is_pending(&self) -> bool {
        matches!(self.status, CheckpointStatus::InProgress | CheckpointStatus::Storing)
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Checkpoints {
    /// The checkpoint that was triggered last.
    pub latest: Option<Checkpoint>,
    pub last_completed: Option<Arc<Checkpoint>>,
    /// Whether an interval has ended while `latest` was pending.
    is_next_due: bool,
    failures_in_a_row: u32,
    pub completed: u32,
    pub failed: u32,
}

impl Checkpoints {
    pub(super) fn restored(last_completed: Option<Arc<Checkpoint>>) -> Self {
        Self { latest: last_completed.as_deref().cloned(), last_completed, ..Self::default() }
    }

    pub(crate) fn pending(&self) -> Option<&Checkpoint> {
        self.latest.as_ref().filter(|checkpoint| checkpoint.is_pending())
    }

    pub(super) fn is_storing(&self) -> bool {
        self.pending().is_some_and(|checkpoint| checkpoint.status == CheckpointStatus::Storing)
    }

    fn find(&mut self, id: u64, status: CheckpointStatus) -> Option<&mut Checkpoint> {
        self.latest.as_mut().filter(|checkpoint| (checkpoint.id, checkpoint.status) == (id, status))
    }

    /// Gives up the checkpoint in progress, because the job fails over. That does not count as its own failure.
    pub(super) fn abort(&mut self) {
        self.is_next_due = false;
        if let Some(checkpoint) =
            self.latest.as_mut().filter(|latest| latest.status == CheckpointStatus::InProgress)
        {
            checkpoint.status = CheckpointStatus::Aborted;
        }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let checkpoints = self.pending().into_iter().chain(self.last_completed.as_deref());
        checkpoints
            .flat_map(|checkpoint| checkpoint.acks.iter().flatten())
            .map(|(_, snapshot)| snapshot.heap_bytes())
            .sum()
    }
}

impl JobManager {
    /// Triggers a checkpoint at the sources, as soon as none is pending.
    pub(super) fn request_checkpoint(&mut self, ctx: &mut Context<'_>) {
        self.checkpoints.is_next_due = self.checkpoints.pending().is_some();
        if self.checkpoints.is_next_due {
            return;
        }
        let id = self.checkpoints.latest.as_ref().map_or(0, |checkpoint| checkpoint.id) + 1;
        let (status, acks) = (CheckpointStatus::InProgress, vec![None; self.slots.len()]);
        self.checkpoints.latest = Some(Checkpoint { id, status, triggered_at: ctx.elapsed(), acks });
        ctx.note(|| Text::new("flink-triggers").with("checkpoint", id));
        let sources = self.config.tasks_of(OperatorKind::Source).map(|task| self.config.node_of(task));
        ctx.send_all(sources, &Message::TriggerCheckpoint { attempt: self.attempt, checkpoint: id });
        set_timer(self.config.checkpoint_timeout, Timer::CheckpointTimeout(id), ctx);
    }

    pub(super) fn handle_ack(
        &mut self,
        slot: usize,
        id: u64,
        snapshot: Arc<TaskSnapshot>,
        ctx: &mut Context<'_>,
    ) {
        let Some(checkpoint) = self.checkpoints.find(id, CheckpointStatus::InProgress) else { return };
        checkpoint.acks[slot] = Some((ctx.elapsed() - checkpoint.triggered_at, snapshot));
        if checkpoint.acks.iter().any(Option::is_none) {
            return;
        }
        let stored = Checkpoint { status: CheckpointStatus::Completed, ..checkpoint.clone() };
        if persist(Write::Checkpoint(Arc::new(stored)), id, ctx) {
            checkpoint.status = CheckpointStatus::Storing;
        } else {
            checkpoint.status = CheckpointStatus::Aborted;
            ctx.notable(|| Text::new("flink-cannot-store").with("checkpoint", id));
            self.count_failed_checkpoint(ctx);
        }
    }

    /// Completes a checkpoint that has reached the disk. Only now may the sinks commit.
    pub(crate) fn complete_checkpoint(&mut self, id: u64, ctx: &mut Context<'_>) {
        let Some(checkpoint) = self.checkpoints.find(id, CheckpointStatus::Storing) else { return };
        checkpoint.status = CheckpointStatus::Completed;
        let duration = Arg::Time(checkpoint.duration());
        ctx.note(|| Text::new("flink-completes").with("checkpoint", id).with("duration", duration));
        self.checkpoints.last_completed = Some(Arc::new(checkpoint.clone()));
        self.checkpoints.completed += 1;
        self.checkpoints.failures_in_a_row = 0;
        if self.state == JobState::Running {
            let message = Message::NotifyCheckpointComplete { attempt: self.attempt, checkpoint: id };
            ctx.send_all((0..self.slots.len()).map(node_of_slot), &message);
        }
        if self.checkpoints.is_next_due {
            self.request_checkpoint(ctx);
        }
        self.schedule(ctx);
    }

    pub(super) fn expire_checkpoint(&mut self, id: u64, ctx: &mut Context<'_>) {
        let Some(checkpoint) = self.checkpoints.find(id, CheckpointStatus::InProgress) else { return };
        checkpoint.status = CheckpointStatus::Expired;
        let timeout = Arg::Time(self.config.checkpoint_timeout);
        ctx.notable(|| Text::new("flink-expires").with("checkpoint", id).with("timeout", timeout));
        self.count_failed_checkpoint(ctx);
    }

    fn count_failed_checkpoint(&mut self, ctx: &mut Context<'_>) {
        self.checkpoints.failed += 1;
        self.checkpoints.failures_in_a_row += 1;
        if self.checkpoints.failures_in_a_row > self.config.tolerable_failures {
            self.checkpoints.failures_in_a_row = 0;
            self.fail_over(Cause::Checkpoint, ctx);
        } else if self.checkpoints.is_next_due {
            self.request_checkpoint(ctx);
        }
    }
}
