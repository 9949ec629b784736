//! Invariants that must hold under any fault, checked with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::message::Block;
use super::{DataNode, Member, NameNode};
use netsplit_parts::host::AsServer;

/// Checks the invariants after each event, and reports each one at most once.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The last block that was checked for each writer. An event that the writer ignores, such as its client's timer,
    /// leaves `Writer::acked_block` in place, and must not count as another acknowledgment.
    last_acked: Map<NodeId, Block>,
    has_reported_pipeline_full: bool,
    has_reported_last_replica: bool,
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// - `pipeline_full`: when a client receives the acknowledgment of its last packet, every DataNode in the
    ///   pipeline has the whole block, unless it has failed since.
    /// - `last_replica`: no DataNode is told to delete the only current replica of a file. A block is
    ///   therefore lost only if all of its replicas are lost before one is copied.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let datanode = |node: NodeId| nodes[node.index()].server().and_then(Member::datanode);
        let member = nodes[node_id.index()].server()?;
        if let Some((block, pipeline)) = member.writer().and_then(|writer| writer.acked_block.as_ref())
            && self.last_acked.insert(node_id, *block) != Some(*block)
        {
            // A DataNode that has restarted may have lost the replica, which is not a violation.
            let is_incomplete = |node: &&NodeId| {
                let replica = datanode(**node).and_then(|node| node.storage.replicas.get(&block.id));
                up[node.index()]
                    && replica.is_some_and(|replica| replica.stamp == block.stamp && !replica.is_finalized)
            };
            let incomplete = *pipeline.iter().find(is_incomplete)?;
            let text = Text::new("breach-hdfs-pipeline").with("node", incomplete).with("block", block.id);
            let was_reported = std::mem::replace(&mut self.has_reported_pipeline_full, true);
            return (!was_reported)
                .then(|| Violation::new("pipeline_full", &[node_id.index(), incomplete.index()], text));
        }
        let block = member.datanode()?.deleted?;
        let namenodes = nodes.iter().filter_map(|node| node.server()?.namenode());
        let newest = namenodes.filter(|node| node.is_active()).max_by_key(|node: &&NameNode| node.epoch)?;
        let is_current = newest.namespace.block(block.id) == Some(block)
            && newest.namespace.files.values().any(|id| *id == block.id);
        let has_replica = |node: &DataNode| node.finalized_replica(block).is_some();
        let all_up =
            nodes.iter().zip(up).all(|(node, up)| *up || node.server().and_then(Member::datanode).is_none());
        let has_other_replica = nodes.iter().filter_map(|node| node.server()?.datanode()).any(has_replica);
        if !is_current || has_other_replica || !all_up || self.has_reported_last_replica {
            return None;
        }
        self.has_reported_last_replica = true;
        let text = Text::new("breach-hdfs-last").with("node", node_id).with("block", block.id);
        Some(Violation::new("last_replica", &[node_id.index()], text))
    }
}
