//! The core's part of the three most frequent events: a timer fires, a message arrives, a worker is done. Each has one caller,
//! the cluster's loop, and is compiled into it.

use std::ops::ControlFlow;

use super::{Body, Core};
use crate::node::NodeId;
use crate::trace::Kind;

impl Core {
    /// A timer fires, or work that the node began itself is done; its slot is free then. False where that does not happen now.
    #[inline(always)]
    pub(crate) fn fire(&mut self, slot: u32, kind: Kind) -> bool {
        if !self.alive(slot) {
            return false;
        }
        // No message belongs to it, so that most of what is hashed and recorded is known beforehand.
        let Body { node, cause, .. } = self.bodies[slot as usize];
        self.release(slot);
        self.record(kind, &Body { node, cause, ..Body::BLANK });
        true
    }

    /// A message is due. Breaks where it is lost or has to wait, with whether that was an event of the run.
    #[inline(always)]
    pub(crate) fn arrive(&mut self, slot: u32) -> ControlFlow<bool> {
        if !self.is_in_order(slot) {
            return self.arrive_with_care(slot);
        }
        let body = self.bodies[slot as usize];
        self.record(Kind::Arrive, &body);
        ControlFlow::Continue(())
    }

    #[inline(never)]
    fn arrive_with_care(&mut self, slot: u32) -> ControlFlow<bool> {
        let (body, before) = (self.bodies[slot as usize], self.events);
        if !self.admit(slot, &body) {
            return ControlFlow::Break(self.events != before);
        }
        self.record(Kind::Arrive, &body);
        ControlFlow::Continue(())
    }

    /// A worker of this node is done with a message; its slot is free then. False where that does not happen now.
    #[inline(always)]
    pub(crate) fn serve(&mut self, slot: u32, node: NodeId) -> bool {
        if !self.alive(slot) {
            return false;
        }
        let body = self.bodies[slot as usize];
        self.release(slot);
        self.record(Kind::Served, &body);
        self.end_work(node);
        true
    }
}
