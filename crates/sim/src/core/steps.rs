//! The core's part of the three most frequent events: a timer fires, a message arrives, a worker is done. Each has one caller,
//! the cluster's loop, and is compiled into it.

use std::ops::ControlFlow;

use super::Core;
use crate::node::NodeId;
use crate::trace::{Kind, Record};

impl Core {
    /// A timer fires, or work that the node began itself is done; its slot is free then. False where that does not happen now.
    #[inline(always)]
    pub(crate) fn fire(&mut self, slot: u32, kind: Kind) -> bool {
        if !self.alive(slot) {
            return false;
        }
        self.record_last(kind, slot);
        true
    }

    /// A message is due. Breaks where it is lost or has to wait, with whether that was an event of the run.
    #[inline(always)]
    pub(crate) fn arrive(&mut self, slot: u32) -> ControlFlow<bool> {
        if !self.is_in_order(slot) {
            return self.arrive_with_care(slot);
        }
        self.record_slot(Kind::Arrive, slot);
        ControlFlow::Continue(())
    }

    #[inline(never)]
    fn arrive_with_care(&mut self, slot: u32) -> ControlFlow<bool> {
        let (body, before) = (self.bodies[slot as usize], self.events);
        if !self.admit(slot, &body) {
            return ControlFlow::Break(self.events != before);
        }
        self.record_slot(Kind::Arrive, slot);
        ControlFlow::Continue(())
    }

    /// A worker of this node is done with a message; its slot is free then. False where that does not happen now.
    #[inline(always)]
    pub(crate) fn serve(&mut self, slot: u32, node: NodeId) -> bool {
        if !self.alive(slot) {
            return false;
        }
        self.record_last(Kind::Served, slot);
        self.end_work(node);
        true
    }

    /// Records the event that is in a slot.
    #[inline(always)]
    fn record_slot(&mut self, kind: Kind, slot: u32) {
        let record = self.count(kind, slot);
        self.trace.push(record);
    }

    /// The same, and the slot is free then.
    #[inline(always)]
    fn record_last(&mut self, kind: Kind, slot: u32) {
        let record = self.count(kind, slot);
        self.release(slot);
        self.trace.push(record);
    }

    /// Counts and hashes the event that is in a slot; gives its record.
    #[inline(always)]
    fn count(&mut self, kind: Kind, slot: u32) -> Record {
        let body = &self.bodies[slot as usize];
        self.events += 1;
        self.hash.event(self.now, kind, body.node, body.peer, body.digest);
        Record::new(self.events, self.now, kind, body)
    }
}
