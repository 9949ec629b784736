//! A controller's single Raft thread. It syncs the metadata log itself, so every message and timer waits while a sync is in
//! progress. A controller whose disk hangs therefore looks dead to the others.

use std::collections::VecDeque;

use netsplit_sim::node::{Ctx, NodeId};

use super::controller::{Controller, Effect};
use super::disk::Write;
use super::message::Kafka;
use super::storage::exit_on_full_disk;
use super::{Member, Timer};

/// An event for the Raft thread to handle.
#[derive(Clone, Debug)]
pub(super) enum Event {
    Message(NodeId, Kafka),
    Timer(Timer),
}

/// The state of the thread.
#[derive(Clone, Debug, Default)]
pub(super) struct RaftThread {
    /// The number of effects that wait for a sync. The thread is blocked while there are any.
    pending_effects: usize,
    /// Events that arrived while it was blocked, oldest first.
    pub(super) backlog: VecDeque<Event>,
}

impl Controller {
    /// Handles an event, or queues it while the thread is blocked.
    pub(super) fn submit(&mut self, event: Event, ctx: &mut Ctx<'_, Member>) {
        self.thread.backlog.push_back(event);
        self.work_off_backlog(ctx);
    }

    fn work_off_backlog(&mut self, ctx: &mut Ctx<'_, Member>) {
        while self.thread.pending_effects == 0 && self.disk.refused_writes() == 0 {
            match self.thread.backlog.pop_front() {
                Some(Event::Message(from, message)) => self.handle_message(from, message, ctx),
                Some(Event::Timer(timer)) => self.handle_timer(timer, ctx),
                None => break,
            }
        }
    }

    /// Writes to the page cache, and exits if the disk is full.
    pub(super) fn write(&mut self, write: Write, ctx: &mut Ctx<'_, Member>) {
        self.disk.write(write, ctx);
        if self.disk.refused_writes() == 1 {
            exit_on_full_disk(ctx);
        }
    }

    /// Carries out an effect as soon as all earlier writes are durable.
    pub(super) fn run_when_durable(&mut self, effect: Effect, ctx: &mut Ctx<'_, Member>) {
        match self.disk.when_durable(effect, ctx) {
            Some(effect) => self.run_effect(effect, ctx),
            None => self.thread.pending_effects += 1,
        }
    }

    /// Carries out the effects that waited for a sync, and then handles what has queued up.
    pub(super) fn after_sync(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        for effect in self.disk.synced(ticket) {
            self.thread.pending_effects -= 1;
            self.run_effect(effect, ctx);
        }
        self.work_off_backlog(ctx);
    }
}
