//! Deprecated names, kept so that programs written against earlier releases still compile.

#[deprecated = "use `PlantedBug`"]
#[doc(hidden)]
pub use crate::PlantedBug as Mistake;

#[deprecated = "use `DatanodeCommand`"]
#[doc(hidden)]
pub use crate::DatanodeCommand as Order;

#[deprecated = "use `Pipeline`"]
#[doc(hidden)]
pub use crate::Pipeline as Pipe;

#[deprecated = "use `Namespace`"]
#[doc(hidden)]
pub use crate::Namespace as Space;

impl crate::DataNode {
    #[deprecated = "use `finalized_replica`"]
    #[doc(hidden)]
    pub fn whole(&self, block: crate::Block) -> Option<&crate::Replica> {
        self.finalized_replica(block)
    }
}

impl crate::NameNode {
    #[deprecated = "use `replication_factor`"]
    #[doc(hidden)]
    pub fn goal(&self) -> usize {
        self.replication_factor()
    }
}

impl crate::Plan {
    #[deprecated = "use `local_datanode`"]
    #[doc(hidden)]
    pub fn beside(&self, client: netsplit_sim::NodeId) -> Option<netsplit_sim::NodeId> {
        self.local_datanode(client)
    }
}
