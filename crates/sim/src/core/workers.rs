//! Nodes' workers, and the messages that wait for them.

use super::{Body, Core, Due, Gear, NONE, NodeState};
use crate::node::NodeId;
use crate::time::{Nanos, nanos_from_f64};

impl Core {
    /// A message that costs work has arrived: a worker begins with it, or it waits. False where the queue is full.
    #[inline]
    pub(crate) fn take_on(&mut self, slot: u32, node: NodeId, demand: Nanos) -> bool {
        let (state, gear) = (&mut self.nodes[node.index()], &mut self.gear[node.index()]);
        let free = state.workers == 0 || state.busy < state.workers;
        if !free && gear.queue_limit > 0 && state.queued >= gear.queue_limit {
            return false;
        }
        let body = &mut self.bodies[slot as usize];
        (body.due, body.cause, body.aux) = (Due::Served, self.events, demand);
        if free {
            state.busy += 1;
            self.queue.push(begin(body, state, gear, self.now), slot);
            return true;
        }
        state.queued += 1;
        body.next = NONE;
        match self.bodies.get_mut(std::mem::replace(&mut gear.queue_tail, slot) as usize) {
            Some(last) => last.next = slot,
            None => gear.queue_head = slot,
        }
        true
    }

    /// A worker is done with a message; it begins with the next one that waits.
    #[inline(always)]
    pub(super) fn end_work(&mut self, node: NodeId) {
        let (state, gear) = (&mut self.nodes[node.index()], &mut self.gear[node.index()]);
        match next(&mut self.bodies, state, gear) {
            Some((slot, body)) => self.queue.push(begin(body, state, gear, self.now), slot),
            None => state.busy -= 1,
        }
    }

    /// How long work takes that begins now and has a processor of its own.
    #[inline]
    pub(crate) fn slowed(&self, node: NodeId, demand: Nanos) -> Nanos {
        slowed(&self.nodes[node.index()], &self.gear[node.index()], demand)
    }

    /// Takes the next work that waits at a node's processor; gives its slot.
    pub(crate) fn next_work(&mut self, node: NodeId) -> Option<u32> {
        next(&mut self.bodies, &mut self.nodes[node.index()], &mut self.gear[node.index()])
            .map(|(slot, _)| slot)
    }
}

/// A worker begins with a message; gives the instant at which it is done.
#[inline(always)]
fn begin(body: &mut Body, state: &NodeState, gear: &Gear, now: Nanos) -> Nanos {
    body.life = state.life;
    now.saturating_add(slowed(state, gear, body.aux))
}

#[inline(always)]
fn slowed(state: &NodeState, gear: &Gear, demand: Nanos) -> Nanos {
    // Where nothing slows it, whole nanoseconds stay whole.
    if state.steady || !gear.is_slowed() { demand } else { nanos_from_f64(demand as f64 * gear.slow) }
}

/// Takes the first message out of a node's queue: its slot and its body.
#[inline(always)]
fn next<'a>(bodies: &'a mut [Body], state: &mut NodeState, gear: &mut Gear) -> Option<(u32, &'a mut Body)> {
    let slot = gear.queue_head;
    let body = bodies.get_mut(slot as usize).filter(|_| state.queued > 0)?;
    gear.queue_head = body.next;
    if body.next == NONE {
        gear.queue_tail = NONE;
    }
    state.queued -= 1;
    Some((slot, body))
}
