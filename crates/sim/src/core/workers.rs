//! Nodes' workers, and the messages that wait for them.

use super::{Core, Due, NONE};
use crate::node::NodeId;
use crate::time::{Nanos, nanos_from_f64};

impl Core {
    /// A message that costs work has arrived: a worker begins with it, or it waits. False where the queue is full.
    pub(crate) fn take_on(&mut self, slot: u32, demand: Nanos) -> bool {
        let body = &mut self.bodies[slot as usize];
        let at = body.node as usize;
        let state = &self.nodes[at];
        let free = state.workers == 0 || state.busy < state.workers;
        if !free {
            let limit = self.meta[at].queue_limit;
            if limit > 0 && state.queued >= limit {
                return false;
            }
        }
        body.due = Due::Served;
        body.cause = self.events;
        body.aux = demand;
        if free {
            self.nodes[at].busy += 1;
            self.start_work(slot, NodeId(at as u32));
        } else {
            self.queue_work(slot, NodeId(at as u32));
        }
        true
    }

    /// A worker is done with a message; it begins with the next one that waits.
    #[inline(always)]
    pub(super) fn end_work(&mut self, node: NodeId) {
        match self.next_work(node) {
            Some(next) => self.start_work(next, node),
            None => self.nodes[node.index()].busy -= 1,
        }
    }

    /// A worker that is counted as busy begins with a message.
    #[inline(always)]
    fn start_work(&mut self, slot: u32, node: NodeId) {
        let life = self.nodes[node.index()].life;
        let at = self.now.saturating_add(self.slowed(node, self.bodies[slot as usize].aux));
        let body = &mut self.bodies[slot as usize];
        (body.life, body.at) = (life, at);
        self.queue.push(at, slot);
    }

    /// How long work takes that begins now and has a processor of its own.
    #[inline]
    pub(crate) fn slowed(&self, node: NodeId, demand: Nanos) -> Nanos {
        // Where nothing slows it, whole nanoseconds stay whole.
        if self.nodes[node.index()].steady {
            return demand;
        }
        let gear = &self.gear[node.index()];
        if gear.is_slowed() { nanos_from_f64(demand as f64 * gear.slow) } else { demand }
    }

    /// Work that waits at a node's processor: the next one's handle.
    #[inline(always)]
    pub(crate) fn next_work(&mut self, node: NodeId) -> Option<u32> {
        let state = &mut self.nodes[node.index()];
        if state.queued == 0 {
            return None;
        }
        let gear = &mut self.gear[node.index()];
        let slot = gear.queue_head;
        if slot == NONE {
            return None;
        }
        gear.queue_head = self.bodies[slot as usize].next;
        if gear.queue_head == NONE {
            gear.queue_tail = NONE;
        }
        state.queued -= 1;
        Some(slot)
    }

    /// Adds work to a node's queue.
    fn queue_work(&mut self, slot: u32, node: NodeId) {
        self.bodies[slot as usize].next = NONE;
        self.nodes[node.index()].queued += 1;
        let gear = &mut self.gear[node.index()];
        let tail = std::mem::replace(&mut gear.queue_tail, slot);
        if tail == NONE {
            gear.queue_head = slot;
        } else {
            self.bodies[tail as usize].next = slot;
        }
    }
}
