//! Deprecated names, kept so that programs written against earlier versions still compile.

use netsplit_parts::store::Store;
use netsplit_sim::node::NodeId;

use crate::sharded::routing_table::RecoveryKind;
use crate::sharded::{Chunk, KeyPosition, RoutingTable, Version};
use crate::{MemberConfig, OpTime, Peer};

#[deprecated = "use `ElectionReason`"]
#[doc(hidden)]
pub use crate::ElectionReason as Why;

#[deprecated = "use `RolledBackWrite`"]
#[doc(hidden)]
pub use crate::RolledBackWrite as Undone;

#[deprecated = "use `MemberConfig`"]
#[doc(hidden)]
pub use crate::MemberConfig as Seat;

pub(crate) mod sharded {
    #[deprecated = "use `Command`"]
    #[doc(hidden)]
    pub use crate::sharded::Command as Ask;

    #[deprecated = "use `ConfigServer`"]
    #[doc(hidden)]
    pub use crate::sharded::ConfigServer as Catalogue;

    #[deprecated = "use `RoutingTable`"]
    #[doc(hidden)]
    pub use crate::sharded::RoutingTable as Chart;

    #[deprecated = "use `KeyPosition`"]
    #[doc(hidden)]
    pub use crate::sharded::KeyPosition as Place;

    #[deprecated = "use `IncomingMigration`"]
    #[doc(hidden)]
    pub use crate::sharded::IncomingMigration as Receipt;

    #[deprecated = "use `Response`"]
    #[doc(hidden)]
    pub use crate::sharded::Response as Told;
}

impl crate::Server {
    #[deprecated = "use `peer`"]
    #[doc(hidden)]
    pub fn knows(&self, node: NodeId) -> Option<&Peer> {
        self.peer(node)
    }
}

impl crate::Oplog {
    #[deprecated = "use `optime_at`"]
    #[doc(hidden)]
    pub fn time(&self, at: u64) -> Option<OpTime> {
        self.optime_at(at)
    }

    #[deprecated = "use `contains`"]
    #[doc(hidden)]
    pub fn has(&self, time: OpTime) -> bool {
        self.contains(time)
    }

    #[deprecated = "use `truncate_after`"]
    #[doc(hidden)]
    pub fn cut(&mut self, keep: u64) {
        self.truncate_after(keep)
    }

    #[deprecated = "use `drop_until`"]
    #[doc(hidden)]
    pub fn forget(&mut self, until: u64) {
        self.drop_until(until)
    }
}

impl crate::ReplicaSet {
    #[deprecated = "use `member`"]
    #[doc(hidden)]
    pub fn seat(&self, node: NodeId) -> Option<&MemberConfig> {
        self.member(node)
    }

    #[deprecated = "use `initial_primary`"]
    #[doc(hidden)]
    pub fn first(&self) -> Option<NodeId> {
        self.initial_primary()
    }
}

impl crate::sharded::RoutingTable {
    #[deprecated = "use `chunk_at`"]
    #[doc(hidden)]
    pub fn at(&self, position: KeyPosition) -> Option<(&Chunk, KeyPosition)> {
        self.chunk_at(position)
    }

    #[deprecated = "use `shard_version`"]
    #[doc(hidden)]
    pub fn of(&self, shard: u8) -> Version {
        self.shard_version(shard)
    }
}

impl crate::sharded::Move {
    #[deprecated = "use `contains`"]
    #[doc(hidden)]
    pub fn has(&self, position: KeyPosition) -> bool {
        self.contains(position)
    }

    #[deprecated = "use `from_recovery_documents`"]
    #[doc(hidden)]
    pub fn noted(documents: &Store, kind: RecoveryKind) -> impl Iterator<Item = Self> + '_ {
        Self::from_recovery_documents(documents, kind)
    }
}

impl crate::sharded::Shard {
    #[deprecated = "use `serves`"]
    #[doc(hidden)]
    pub fn answers(&self, position: KeyPosition) -> bool {
        self.serves(position)
    }
}

impl crate::sharded::ConfigServer {
    #[deprecated = "use `routing_table`"]
    #[doc(hidden)]
    pub fn chart(&self) -> RoutingTable {
        self.routing_table()
    }
}

impl crate::sharded::Plan {
    #[deprecated = "use `position_of`"]
    #[doc(hidden)]
    pub fn place(&self, key: u64) -> KeyPosition {
        self.position_of(key)
    }
}
