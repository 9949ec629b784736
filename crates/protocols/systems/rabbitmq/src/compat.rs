//! Deprecated names, kept so that programs written against earlier versions still compile.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Set;
use netsplit_sim::time::Nanos;

#[deprecated = "use `PartitionState`"]
#[doc(hidden)]
pub use crate::PartitionState as Union;

#[deprecated = "use `FifoClient`"]
#[doc(hidden)]
pub use crate::FifoClient as Line;

#[deprecated = "use `Alarms`"]
#[doc(hidden)]
pub use crate::Alarms as Full;

#[deprecated = "use `Capacity`"]
#[doc(hidden)]
pub use crate::Capacity as Room;

impl crate::Consumer {
    #[deprecated = "use `prefetch_limit`"]
    #[doc(hidden)]
    pub fn most(&self) -> usize {
        self.prefetch_limit()
    }

    #[deprecated = "use `holds_message`"]
    #[doc(hidden)]
    pub fn has(&self, message_id: u64) -> bool {
        self.holds_message(message_id)
    }
}

impl crate::Detector {
    #[deprecated = "use `record_heartbeat`"]
    #[doc(hidden)]
    pub fn heard(&mut self, peer: NodeId, now: Nanos) -> bool {
        self.record_heartbeat(peer, now)
    }

    #[deprecated = "use `record_disconnect`"]
    #[doc(hidden)]
    pub fn lost(&mut self, peer: NodeId) {
        self.record_disconnect(peer)
    }

    #[deprecated = "use `poll`"]
    #[doc(hidden)]
    pub fn look(&mut self, now: Nanos) -> Vec<(NodeId, bool)> {
        self.poll(now)
    }
}

impl crate::Fifo {
    #[deprecated = "use `stored_count`"]
    #[doc(hidden)]
    pub fn kept(&self) -> usize {
        self.stored_count()
    }

    #[deprecated = "use `last_applied_command`"]
    #[doc(hidden)]
    pub fn done_of(&self, broker: u32, incarnation: u32) -> u64 {
        self.last_applied_command(broker, incarnation)
    }
}

impl crate::Gate {
    #[deprecated = "use `blocked_nodes`"]
    #[doc(hidden)]
    pub fn shut(&self) -> Set<u32> {
        self.blocked_nodes()
    }
}

impl crate::Plan {
    #[deprecated = "use `declaring_broker`"]
    #[doc(hidden)]
    pub fn first(&self, queue: u32) -> u32 {
        self.declaring_broker(queue)
    }

    #[deprecated = "use `has_replica`"]
    #[doc(hidden)]
    pub fn has(&self, broker: u32, queue: u32) -> bool {
        self.has_replica(broker, queue)
    }
}

impl crate::Broker {
    #[deprecated = "use `free_disk_mb`"]
    #[doc(hidden)]
    pub fn free(&self) -> Option<u64> {
        self.free_disk_mb()
    }
}
