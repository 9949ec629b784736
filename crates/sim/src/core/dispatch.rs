//! The core's bookkeeping for the three most frequent events: timers, message arrivals and finished workers.
//!
//! These functions are inlined into the cluster's event loop, which then calls the node's handler.
//!
//! Each pending event occupies a numbered *slot* in the core. An event for a paused node is *parked* until
//! the node resumes. To *record* an event is to count it and add it to the trace and the run's hash.

use std::ops::ControlFlow;

use super::{Core, Event};
use crate::node::NodeId;
use crate::trace::Kind;

impl Core {
    /// Returns true if the event's node can handle it now. Otherwise parks or discards the event.
    #[inline(always)]
    pub(crate) fn check_runnable(&mut self, slot: u32) -> bool {
        let event = &self.slots[slot as usize];
        let state = &self.nodes[event.node as usize];
        if event.incarnation == state.incarnation && state.runnable {
            return true;
        }
        self.park_or_discard(slot);
        false
    }

    /// Parks an event if its node is paused, or discards it if its incarnation has ended.
    #[cold]
    #[inline(never)]
    fn park_or_discard(&mut self, slot: u32) {
        let event = &self.slots[slot as usize];
        let state = &self.nodes[event.node as usize];
        if event.incarnation == state.incarnation && state.up {
            self.machines[event.node as usize].parked.push(slot);
        } else {
            self.release(slot);
        }
    }

    /// Records an expired timer or a completed job, and frees its slot. Returns false if the node cannot
    /// handle it now.
    #[inline(always)]
    pub(crate) fn fire(&mut self, slot: u32, kind: Kind) -> bool {
        if !self.check_runnable(slot) {
            return false;
        }
        // The slot's message fields are stale. Using constants instead also lets the compiler simplify the
        // hashing.
        let Event { node, cause, .. } = self.slots[slot as usize];
        self.release(slot);
        self.record(kind, &Event { node, cause, ..Event::BLANK });
        true
    }

    /// Records the arrival of a message, and returns `Continue` if the caller should deliver it.
    ///
    /// Returns `Break(recorded)` if the message was lost or has to wait. `recorded` is true if an event was
    /// recorded.
    #[inline(always)]
    pub(crate) fn arrive(&mut self, slot: u32) -> ControlFlow<bool> {
        if !self.is_unobstructed_datagram(slot) {
            return self.arrive_slow(slot);
        }
        let event = self.slots[slot as usize];
        self.record(Kind::Arrive, &event);
        ControlFlow::Continue(())
    }

    /// Returns true for a datagram that no fault can affect, so that it needs no further checks.
    #[inline(always)]
    fn is_unobstructed_datagram(&self, slot: u32) -> bool {
        let event = &self.slots[slot as usize];
        self.nodes[event.node as usize].unobstructed && !event.on_stream
    }

    #[inline(never)]
    fn arrive_slow(&mut self, slot: u32) -> ControlFlow<bool> {
        let event = self.slots[slot as usize];
        let events_before = self.events;
        if !self.admit(slot, &event) {
            // Dropping a message records an event, but postponing it does not.
            return ControlFlow::Break(self.events != events_before);
        }
        self.record(Kind::Arrive, &event);
        ControlFlow::Continue(())
    }

    /// Records that a worker finished a message, and frees its slot. Returns false if the node cannot handle
    /// it now.
    #[inline(always)]
    pub(crate) fn serve(&mut self, slot: u32, node: NodeId) -> bool {
        if !self.check_runnable(slot) {
            return false;
        }
        if self.has_processors() {
            return self.serve_on_processor(slot, node);
        }
        let event = self.slots[slot as usize];
        self.release(slot);
        self.record(Kind::Served, &event);
        self.release_worker(node);
        true
    }
}
