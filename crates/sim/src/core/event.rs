//! Pending events: their representation, the allocation of slots, and scheduling.
//!
//! A *slot* is an index into `Core::slots`, and the queue orders slots by time. Freed slots are reused, so a
//! run in a steady state does not allocate. An event is never removed from the queue early. Instead it is
//! marked as canceled, and its slot is freed when it comes due.

use super::{Core, NONE};
use crate::node::{NodeId, TimerId};
use crate::queue::MAX_PENDING;
use crate::time::Nanos;

/// The type of the event in a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EventKind {
    /// The slot is unused.
    Free,
    /// The event is still queued, but will be ignored.
    Canceled,
    /// A node starts at the beginning of the run.
    Start,
    /// A delayed restart completes.
    Restart,
    /// A process exits voluntarily.
    Exit,
    /// A message arrives.
    Message,
    /// A worker finishes processing a message. A message that is waiting for a worker has this kind too.
    Served,
    /// A timer fires.
    Timer,
    /// A job completes, and its node is notified.
    JobDone,
    /// A job that is running on shared cores. It has a slot, but is not in the queue.
    SharedJob,
    /// The next of a node's shared jobs completes.
    SharedJobDue,
    /// A disk sync completes.
    Synced,
    /// A node learns that a connection broke.
    ConnectionLost,
    /// A fault starts, or an action runs.
    EntryStart,
    FaultEnd,
    /// An input arrives from another simulation. See [`super::port`].
    Input,
}

/// A pending event, without its payload.
///
/// All kinds share this layout. Fast paths set only the fields that their kind uses, so others can be stale.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Event {
    pub kind: EventKind,
    pub message_kind: u8,
    /// See [`MessageName::copy`](crate::fault::MessageName::copy).
    pub copy: u8,
    /// Whether the event belongs to a stream connection, which `epoch` identifies.
    pub on_stream: bool,
    /// Whether the message is a SYN, which the receiver's kernel handles.
    pub syn: bool,
    /// How many times a stream has retransmitted the message because the receiver was unreachable.
    pub retries: u8,
    /// The node at which the event happens. For a message, this is the receiver.
    pub node: u32,
    /// The sender of a message, or the other end of a connection.
    pub peer: u32,
    /// The incarnation of `node` that the event is meant for.
    pub incarnation: u32,
    /// Incremented whenever the slot is freed, so that a stale `TimerId` or `WorkId` does not match.
    pub generation: u32,
    /// The next slot in the free list, or in a node's queue of waiting messages.
    pub next: u32,
    /// See [`MessageName::count`](crate::fault::MessageName::count).
    pub count: u32,
    /// The number of the stream's connection.
    pub epoch: u32,
    /// A message's sequence number within its connection, or an entry's index in the schedule.
    pub position: u32,
    /// The time at which a message was sent. For `Synced`, the number of writes that the sync covers.
    pub sent: Nanos,
    /// The time at which a message or sync is due. Not maintained for timers and workers.
    pub at: Nanos,
    /// The digest of a message.
    pub digest: u64,
    /// The number of the event that scheduled this one.
    pub cause: u64,
    /// A value whose meaning depends on `kind`:
    ///
    /// - `Message`: the time at which the sender closes the connection, or 0 for never.
    /// - `Served`, `JobDone`, `SharedJob`: the demand, which is the CPU time needed.
    /// - `Synced`: the ticket.
    /// - `Exit`: the supervisor's restart delay.
    /// - `FaultEnd`: the version, compared with `Core::end_versions`.
    pub aux: u64,
}

impl Default for Event {
    fn default() -> Self {
        Self::BLANK
    }
}

impl Event {
    pub(super) const BLANK: Self = Self {
        kind: EventKind::Free,
        message_kind: 0,
        copy: 0,
        on_stream: false,
        syn: false,
        retries: 0,
        node: 0,
        peer: NONE,
        incarnation: 0,
        generation: 0,
        next: NONE,
        count: 0,
        epoch: 0,
        position: 0,
        sent: 0,
        at: 0,
        digest: 0,
        cause: 0,
        aux: 0,
    };

    /// Returns true if the sender of this message has closed its connection by `now`.
    pub(super) fn is_closed(&self, now: Nanos) -> bool {
        let closes_at = self.aux;
        closes_at > 0 && now >= closes_at
    }
}

impl Core {
    /// Takes a slot from the free list, or creates one.
    #[inline]
    pub(crate) fn allocate(&mut self) -> u32 {
        let slot = self.free_slot;
        // An empty free list is `NONE`, which is out of bounds.
        match self.slots.get(slot as usize) {
            Some(event) => {
                self.free_slot = event.next;
                slot
            }
            None => self.add_slot(),
        }
    }

    #[cold]
    #[inline(never)]
    pub(super) fn add_slot(&mut self) -> u32 {
        // At the limit, reuse the last slot instead of panicking. The run stops at its next checkpoint.
        if self.slots.len() >= MAX_PENDING {
            if !self.overflowed {
                self.overflowed = true;
                self.queue.disable_calendar();
            }
            return (MAX_PENDING - 1) as u32;
        }
        self.slots.push(Event::BLANK);
        (self.slots.len() - 1) as u32
    }

    /// Returns a slot to the free list.
    #[inline]
    pub(crate) fn release(&mut self, slot: u32) {
        let next_free = self.free_slot;
        let event = &mut self.slots[slot as usize];
        event.kind = EventKind::Free;
        event.generation = event.generation.wrapping_add(1);
        event.next = next_free;
        self.free_slot = slot;
    }

    /// Stores an event in a slot, preserving the slot's `generation` and `next`.
    ///
    /// It assigns each field separately, because assigning the whole struct would copy it through the stack.
    #[inline]
    pub(crate) fn fill(&mut self, slot: u32, at: Nanos, event: Event) {
        let stored = &mut self.slots[slot as usize];
        stored.at = at;
        stored.kind = event.kind;
        stored.message_kind = event.message_kind;
        stored.copy = event.copy;
        stored.on_stream = event.on_stream;
        stored.syn = event.syn;
        stored.retries = event.retries;
        stored.node = event.node;
        stored.peer = event.peer;
        stored.incarnation = event.incarnation;
        stored.count = event.count;
        stored.epoch = event.epoch;
        stored.position = event.position;
        stored.sent = event.sent;
        stored.digest = event.digest;
        stored.cause = event.cause;
        stored.aux = event.aux;
    }

    /// Stores an event in a slot and schedules it.
    #[inline]
    pub(crate) fn enqueue(&mut self, slot: u32, at: Nanos, event: Event) {
        self.fill(slot, at, event);
        self.queue.push(at, slot);
    }

    /// Schedules the event that is already stored in a slot.
    #[inline]
    pub(crate) fn schedule(&mut self, slot: u32, at: Nanos) {
        self.slots[slot as usize].at = at;
        self.queue.push(at, slot);
    }

    /// Schedules the start or the end of the entry at `index`. An end carries its current version.
    pub(crate) fn schedule_entry(&mut self, index: usize, kind: EventKind, at: Nanos, version: u64) {
        let slot = self.allocate();
        self.fill(slot, at, Event { kind, position: index as u32, aux: version, node: NONE, ..Event::BLANK });
        // At equal times, entries run in schedule order, and an entry starts before it ends.
        let order = 2 * index as u64 + u64::from(kind == EventKind::FaultEnd);
        self.queue.push_schedule(at, order, slot);
    }

    /// Schedules a timer. The caller stores the timer's value under the returned slot.
    pub(crate) fn set_timer(&mut self, node: NodeId, delay: Nanos) -> TimerId {
        let slot = self.free_slot;
        let state = &self.nodes[node.index()];
        // The fast path needs a free slot and a clock that shows true time.
        let Some(event) = self.slots.get_mut(slot as usize).filter(|_| state.nominal) else {
            return self.set_timer_slow(node, delay);
        };
        self.free_slot = event.next;
        event.kind = EventKind::Timer;
        event.node = node.0;
        event.incarnation = state.incarnation;
        event.cause = self.events;
        let id = TimerId { slot, generation: event.generation };
        self.queue.push(self.now.saturating_add(delay), slot);
        id
    }

    /// Schedules a timer if there is no free slot or the node's clock may be drifting.
    #[inline(never)]
    fn set_timer_slow(&mut self, node: NodeId, delay: Nanos) -> TimerId {
        let at = self.now.saturating_add(self.true_duration(node, delay));
        let slot = self.allocate();
        let generation = self.slots[slot as usize].generation;
        self.enqueue(slot, at, self.local_event(EventKind::Timer, node));
        TimerId { slot, generation }
    }

    pub(crate) fn cancel_timer(&mut self, node: NodeId, timer: TimerId) {
        let timer = self.own_timer(node, timer);
        let event = &mut self.slots[timer.slot as usize];
        if event.generation == timer.generation && event.kind == EventKind::Timer {
            event.kind = EventKind::Canceled;
        }
    }

    /// Schedules the node's process to exit now, ahead of all ordinary events.
    /// If `restart_after` is 0, the process has no supervisor and stays down.
    pub(crate) fn exit(&mut self, node: NodeId, restart_after: Nanos) {
        let slot = self.allocate();
        let machine = &mut self.machines[node.index()];
        machine.max_supervisor_delay = machine.max_supervisor_delay.max(restart_after);
        self.fill(slot, self.now, Event { aux: restart_after, ..self.local_event(EventKind::Exit, node) });
        self.queue.push_first(self.now, slot);
    }

    /// Builds an event for the node's current incarnation, caused by the event that is being handled.
    #[inline(always)]
    pub(super) fn local_event(&self, kind: EventKind, node: NodeId) -> Event {
        let incarnation = self.nodes[node.index()].incarnation;
        Event { kind, node: node.0, incarnation, cause: self.events, ..Event::BLANK }
    }
}
