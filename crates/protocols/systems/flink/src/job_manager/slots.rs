//! The JobManager's view of the TaskManagers: heartbeats, and the state of the task in each one's slot.
//!
//! Only heartbeats decide that a TaskManager is gone. Any other call that fails ends its task, but leaves the slot in
//! the pool. So a restart can deploy to a dead TaskManager, which counts as another failure (FLINK-9120).

use netsplit_sim::NodeId;
use netsplit_sim::node::TimerId;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::{Cause, JobManager, Timer, set_timer};
use crate::message::{Failure, Message, Report, TaskState};
use crate::process::Context;
use crate::topology::{node_of_slot, slot_of};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum SlotState {
    #[default]
    Free,
    Deploying,
    Running,
    Canceling,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Slot {
    pub state: SlotState,
    pub is_alive: bool,
    pub incarnation: u32,
    /// The number of heartbeats in a row that its machine has refused.
    pub failed_heartbeats: u32,
    /// When its TaskManager last reported, on the monotonic clock.
    pub last_report: DisplayOnly<Nanos>,
    timeout: Option<TimerId>,
}

impl JobManager {
    /// Sends each TaskManager a heartbeat, and repeats any unconfirmed command in case a broken connection lost it.
    pub(super) fn send_heartbeats(&mut self, ctx: &mut Context<'_>) {
        for index in 0..self.slots.len() {
            let node = node_of_slot(index);
            match self.slots[index].state {
                SlotState::Deploying => self.submit_task(index, ctx),
                SlotState::Canceling => ctx.send(node, Message::CancelTask(self.attempt)),
                SlotState::Free | SlotState::Running => {}
            }
            ctx.send(node, Message::Heartbeat);
            if self.slots[index].is_alive && ctx.is_refused_by(node) {
                self.count_failed_heartbeat(index, ctx);
            }
        }
        set_timer(self.config.heartbeat_interval, Timer::Heartbeat, ctx);
    }

    fn count_failed_heartbeat(&mut self, index: usize, ctx: &mut Context<'_>) {
        self.slots[index].failed_heartbeats += 1;
        if self.slots[index].failed_heartbeats == self.config.heartbeat_failures {
            self.lose_slot(index, "flink-unreachable", ctx);
        } else {
            ctx.note(|| Text::new("flink-heartbeat-fails").with("task", node_of_slot(index)));
        }
    }

    pub(super) fn handle_report(&mut self, index: usize, report: Report, ctx: &mut Context<'_>) {
        if report.incarnation < self.slots[index].incarnation {
            return;
        }
        if report.incarnation > self.slots[index].incarnation {
            self.lose_slot(index, "flink-task-manager-restarted", ctx);
        }
        let slot = &mut self.slots[index];
        (slot.is_alive, slot.incarnation, slot.failed_heartbeats) = (true, report.incarnation, 0);
        *slot.last_report = ctx.elapsed();
        let timeout = set_timer(self.config.heartbeat_timeout, Timer::HeartbeatTimeout(index), ctx);
        if let Some(previous) = slot.timeout.replace(timeout) {
            ctx.cancel(previous);
        }
        match (slot.state, report.state) {
            // The task has survived being given up, or belongs to an earlier JobManager.
            (SlotState::Free, TaskState::Running) => {
                ctx.send(node_of_slot(index), Message::CancelTask(report.attempt))
            }
            _ if report.attempt != self.attempt => {}
            (SlotState::Deploying, TaskState::Running) => slot.state = SlotState::Running,
            (_, TaskState::Failed(Failure::Channel(peer))) => {
                self.free_slot(index, "flink-task-failed", peer, ctx)
            }
            (_, TaskState::Failed(_) | TaskState::Canceled) => {
                self.free_slot(index, "flink-task-failed", node_of_slot(index), ctx)
            }
            _ => {}
        }
    }

    /// Frees a slot. If its task was supposed to run, the job fails over. `reason` is the note that says why, and
    /// `culprit` is the node at which the trouble began.
    fn free_slot(&mut self, index: usize, reason: &'static str, culprit: NodeId, ctx: &mut Context<'_>) {
        let state = std::mem::take(&mut self.slots[index].state);
        if matches!(state, SlotState::Deploying | SlotState::Running) {
            ctx.notable(|| Text::new(reason).with("task", node_of_slot(index)));
            self.fail_over(Cause::Task(culprit), ctx);
        }
    }

    pub(super) fn lose_slot(&mut self, index: usize, reason: &'static str, ctx: &mut Context<'_>) {
        let slot = &mut self.slots[index];
        if slot.is_alive && matches!(slot.state, SlotState::Free | SlotState::Canceling) {
            ctx.note(|| Text::new(reason).with("task", node_of_slot(index)));
        }
        slot.is_alive = false;
        self.free_slot(index, reason, node_of_slot(index), ctx);
    }

    /// Ends a task whose deployment or cancellation has failed. A running task has no call that could fail.
    pub(crate) fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        if self.slots[slot_of(peer)].state != SlotState::Running {
            self.free_slot(slot_of(peer), "flink-deploy-fails", peer, ctx);
            self.schedule(ctx);
        }
    }

    /// Fails the attempt if a TaskManager is still missing (`NoResourceAvailableException`).
    pub(super) fn expire_slot_request(&mut self, ctx: &mut Context<'_>) {
        let Some(missing) = self.slots.iter().position(|slot| !slot.is_alive).map(node_of_slot) else {
            return self.request_slots(ctx);
        };
        let timeout = Arg::Time(self.config.slot_timeout);
        ctx.notable(|| Text::new("flink-no-slot").with("task", missing).with("timeout", timeout));
        self.fail_over(Cause::Task(missing), ctx);
    }
}
