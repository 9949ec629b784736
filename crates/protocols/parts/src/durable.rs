//! Defers effects, such as sending an acknowledgment, until earlier disk writes are durable.
//!
//! A write survives a killed process immediately, but survives a power cut only after a sync. Each sync
//! carries a *ticket*, an increasing number that the simulator passes back when the sync completes.
//!
//! Writes that a full disk refuses stay in memory, in order, and are retried on each event of the node. Until
//! they succeed, no effect that depends on them runs, as if the disk were slow. To model a product that exits
//! on a full disk, check [`Durable::refused_writes`].

use std::collections::VecDeque;

use netsplit_sim::node::{Context, Message};

use crate::raft::TICKET_GROUP_SHIFT;

/// A queue of effects `E` that wait for disk writes `W`.
///
/// A node has one queue, or one per group ([`Self::in_group`]), and must not write or sync by any other
/// means:
///
/// 1. Call [`retry`](Self::retry) at the start of every event.
/// 2. Call [`write`](Self::write) for each write, then [`when_durable`](Self::when_durable) for each effect.
/// 3. In `Node::synced`, run the effects that [`synced`](Self::synced) returns.
#[derive(Clone, Debug)]
pub struct Durable<E, W> {
    /// The ticket of the latest sync requested.
    requested_ticket: u64,
    /// The ticket of the latest sync completed.
    synced_ticket: u64,
    /// Whether anything has been written since the latest sync was requested.
    dirty: bool,
    has_group_commit: bool,
    refused_writes: Vec<W>,
    /// Deferred effects in order, each with the ticket that it waits for.
    deferred: VecDeque<(u64, E)>,
}

impl<E, W> Default for Durable<E, W> {
    fn default() -> Self {
        Self {
            requested_ticket: 0,
            synced_ticket: 0,
            dirty: false,
            has_group_commit: false,
            refused_writes: Vec::new(),
            deferred: VecDeque::new(),
        }
    }
}

impl<E, W: Clone> Durable<E, W> {
    /// Creates one of several queues on the same node. Each `group` has its own range of tickets, so the node
    /// can pass every completed sync to all of its queues.
    pub fn in_group(group: u32) -> Self {
        let base_ticket = u64::from(group) << TICKET_GROUP_SHIFT;
        Self { requested_ticket: base_ticket, synced_ticket: base_ticket, ..Self::default() }
    }

    /// Makes the writes that arrive during a sync share the next one. See [`Context::group_sync`].
    #[must_use]
    pub fn with_group_commit(self) -> Self {
        Self { has_group_commit: true, ..self }
    }

    /// Returns the number of writes that are waiting for space on a full disk.
    pub fn refused_writes(&self) -> usize {
        self.refused_writes.len()
    }

    /// Writes to the disk. The write is queued if the disk is full or earlier writes are still queued.
    pub fn write<M: Message, T: Copy>(&mut self, write: W, ctx: &mut Context<'_, M, T, W>) {
        if self.refused_writes.is_empty() && ctx.write(write.clone()).is_ok() {
            self.dirty = true;
        } else {
            self.refused_writes.push(write);
        }
    }

    /// Retries the writes that a full disk refused. Call this at the start of every event.
    pub fn retry<M: Message, T: Copy>(&mut self, ctx: &mut Context<'_, M, T, W>) {
        if self.refused_writes.is_empty() {
            return;
        }
        let written =
            self.refused_writes.iter().take_while(|write| ctx.write((*write).clone()).is_ok()).count();
        self.refused_writes.drain(..written);
        self.dirty |= written > 0;
        let needs_sync = self.deferred.back().is_some_and(|(ticket, _)| *ticket > self.requested_ticket);
        if self.refused_writes.is_empty() && needs_sync {
            self.sync(ctx);
        }
    }

    fn sync<M: Message, T: Copy>(&mut self, ctx: &mut Context<'_, M, T, W>) {
        self.dirty = false;
        self.requested_ticket += 1;
        if self.has_group_commit {
            ctx.group_sync(self.requested_ticket);
        } else {
            ctx.sync(self.requested_ticket);
        }
    }

    /// Returns `effect` for the caller to run if all earlier writes are durable. Otherwise defers it until
    /// they are, and requests a sync if necessary.
    pub fn when_durable<M: Message, T: Copy>(
        &mut self,
        effect: E,
        ctx: &mut Context<'_, M, T, W>,
    ) -> Option<E> {
        if !self.refused_writes.is_empty() {
            // `retry` requests this sync once the disk has accepted all queued writes.
            self.deferred.push_back((self.requested_ticket + 1, effect));
            return None;
        }
        if self.dirty {
            self.sync(ctx);
        }
        if self.synced_ticket >= self.requested_ticket {
            return Some(effect);
        }
        self.deferred.push_back((self.requested_ticket, effect));
        None
    }

    /// Handles a completed sync and returns the effects that can now run, in order. Ignores other groups'
    /// tickets.
    #[must_use]
    pub fn synced(&mut self, ticket: u64) -> Vec<E> {
        if ticket >> TICKET_GROUP_SHIFT != self.requested_ticket >> TICKET_GROUP_SHIFT {
            return Vec::new();
        }
        self.synced_ticket = self.synced_ticket.max(ticket);
        std::iter::from_fn(|| Some(self.deferred.pop_front_if(|(needed, _)| *needed <= ticket)?.1)).collect()
    }
}
