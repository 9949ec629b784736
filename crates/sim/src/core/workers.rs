//! Each node's pool of workers and its FIFO queue.
//!
//! A message with a nonzero [`demand`](crate::Node::demand) occupies a worker for that long before the node's
//! handler sees it. If all workers are busy, the message waits in a list that is linked through the event
//! slots, which are the numbered entries of `Core::slots`. The event's `aux` field holds the demand.

use super::{Core, Event, EventKind, Machine, NONE, NodeState};
use crate::node::NodeId;
use crate::time::{Nanos, nanos_from_f64};

impl Core {
    /// Assigns a message to an idle worker, or queues it. Returns false if the queue is full.
    #[inline]
    pub(crate) fn submit_to_workers(&mut self, slot: u32, node: NodeId, demand: Nanos) -> bool {
        let state = &mut self.nodes[node.index()];
        let machine = &mut self.machines[node.index()];
        let has_idle_worker = state.workers == 0 || state.busy < state.workers;
        // For both `workers` and `queue_limit`, 0 means unlimited.
        if !has_idle_worker && machine.queue_limit > 0 && state.queued >= machine.queue_limit {
            return false;
        }
        let event = &mut self.slots[slot as usize];
        event.kind = EventKind::Served;
        event.cause = self.events;
        event.aux = demand;
        if has_idle_worker {
            state.busy += 1;
            self.queue.push(start_service(event, state, machine, self.now), slot);
            return true;
        }
        enqueue(&mut self.slots, state, machine, slot);
        true
    }

    /// Moves a worker that has finished to the next waiting message, or makes it idle.
    #[inline(always)]
    pub(super) fn release_worker(&mut self, node: NodeId) {
        let state = &mut self.nodes[node.index()];
        let machine = &mut self.machines[node.index()];
        match dequeue(&mut self.slots, state, machine) {
            Some((slot, event)) => self.queue.push(start_service(event, state, machine, self.now), slot),
            None => state.busy -= 1,
        }
    }

    /// Returns how long work that starts now takes on a dedicated core.
    #[inline]
    pub(crate) fn work_duration(&self, node: NodeId, demand: Nanos) -> Nanos {
        apply_slowdown(&self.nodes[node.index()], &self.machines[node.index()], demand)
    }

    /// Removes the first message from a node's queue, and returns its slot.
    pub(crate) fn pop_waiting(&mut self, node: NodeId) -> Option<u32> {
        dequeue(&mut self.slots, &mut self.nodes[node.index()], &mut self.machines[node.index()])
            .map(|(slot, _)| slot)
    }
}

/// Starts processing a message, and returns the time at which the worker finishes.
#[inline(always)]
fn start_service(event: &mut Event, state: &NodeState, machine: &mut Machine, now: Nanos) -> Nanos {
    event.incarnation = state.incarnation;
    let demand = event.aux;
    machine.count_job(state, demand);
    now.saturating_add(apply_slowdown(state, machine, demand))
}

#[inline(always)]
fn apply_slowdown(state: &NodeState, machine: &Machine, demand: Nanos) -> Nanos {
    // Avoid floating point unless necessary, so that the demand stays exact.
    if state.nominal || !machine.is_slowed() {
        demand
    } else {
        nanos_from_f64(demand as f64 * machine.slowdown)
    }
}

/// Appends a message to a node's queue.
#[inline(always)]
pub(super) fn enqueue(slots: &mut [Event], state: &mut NodeState, machine: &mut Machine, slot: u32) {
    state.queued += 1;
    slots[slot as usize].next = NONE;
    // The tail of an empty queue is `NONE`, which is out of bounds.
    let previous_tail = std::mem::replace(&mut machine.queue_tail, slot);
    match slots.get_mut(previous_tail as usize) {
        Some(last) => last.next = slot,
        None => machine.queue_head = slot,
    }
}

/// Removes the first message from a node's queue, and returns its slot and its event.
#[inline(always)]
fn dequeue<'a>(
    slots: &'a mut [Event],
    state: &mut NodeState,
    machine: &mut Machine,
) -> Option<(u32, &'a mut Event)> {
    let slot = machine.queue_head;
    let event = slots.get_mut(slot as usize).filter(|_| state.queued > 0)?;
    machine.queue_head = event.next;
    if event.next == NONE {
        machine.queue_tail = NONE;
    }
    state.queued -= 1;
    Some((slot, event))
}
