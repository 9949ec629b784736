//! The JobManager's view of the TaskManagers: heartbeats, and the state of the task in each one's slot.

use netsplit_sim::NodeId;
use netsplit_sim::node::TimerId;
use netsplit_sim::view::Text;

use super::{Cause, JobManager, Timer, set_timer};
use crate::message::{Failure, Message, Report, TaskState};
use crate::process::Context;
use crate::topology::{node_of_slot, slot_of};

/// The number of failed calls in a row after which a TaskManager is unreachable (`heartbeat.rpc-failure-threshold`).
const MAX_FAILED_CALLS: u32 = 2;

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
    failed_calls: u32,
    timeout: Option<TimerId>,
}

impl JobManager {
    /// Also repeats the commands that are unconfirmed, in case a broken connection has lost them.
    pub(super) fn send_heartbeats(&self, ctx: &mut Context<'_>) {
        for (index, slot) in self.slots.iter().enumerate() {
            match slot.state {
                SlotState::Deploying => self.submit_task(index, ctx),
                SlotState::Canceling => ctx.send(node_of_slot(index), Message::CancelTask(self.attempt)),
                SlotState::Free | SlotState::Running => {}
            }
            ctx.send(node_of_slot(index), Message::Heartbeat);
        }
        set_timer(self.config.heartbeat_interval, Timer::Heartbeat, ctx);
    }

    pub(super) fn handle_report(&mut self, index: usize, report: Report, ctx: &mut Context<'_>) {
        if report.incarnation < self.slots[index].incarnation {
            return;
        }
        if report.incarnation > self.slots[index].incarnation {
            self.lose_slot(index, "flink-task-manager-restarted", ctx);
        }
        let slot = &mut self.slots[index];
        (slot.is_alive, slot.incarnation, slot.failed_calls) = (true, report.incarnation, 0);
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
        self.slots[index].is_alive = false;
        self.free_slot(index, reason, node_of_slot(index), ctx);
    }

    pub fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        let slot = &mut self.slots[slot_of(peer)];
        slot.failed_calls += 1;
        if slot.is_alive && (slot.state != SlotState::Running || slot.failed_calls >= MAX_FAILED_CALLS) {
            self.lose_slot(slot_of(peer), "flink-unreachable", ctx);
            // The broken connection may belong to a process that has already been replaced.
            ctx.send(peer, Message::Heartbeat);
        }
    }
}
