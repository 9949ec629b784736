//! Invariants that must hold under any fault, checked with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::{DataNode, Member, NameNode};
use netsplit_parts::host::AsServer;

/// Checks the invariants after each event, and reports each one at most once.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    told: [bool; 2],
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// - `pipeline_full`: when a client receives the acknowledgment of its last packet, every DataNode in the
    ///   pipeline has the whole block, unless it has failed since.
    /// - `last_replica`: no DataNode is told to delete the only current replica of a file. A block is
    ///   therefore lost only if all of its replicas are lost before one is copied.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let datanode = |node: NodeId| nodes[node.index()].server().and_then(Member::datanode);
        let me = nodes[who.index()].server()?;
        if let Some((block, pipeline)) = me.writer().and_then(|writer| writer.written.as_ref()) {
            // A DataNode that has restarted may have lost the replica, which is not a violation.
            let lacks = |node: &&NodeId| {
                let held = datanode(**node).and_then(|node| node.held.replicas.get(&block.id));
                up[node.index()] && held.is_some_and(|held| held.stamp == block.stamp && !held.whole)
            };
            let lacks = *pipeline.iter().find(lacks)?;
            let text = Text::new("breach-hdfs-pipeline").with("node", lacks).with("block", block.id);
            let told = std::mem::replace(&mut self.told[0], true);
            return (!told).then(|| Violation::new("pipeline_full", &[who.index(), lacks.index()], text));
        }
        let block = me.datanode()?.deleted?;
        let namenodes = nodes.iter().filter_map(|node| node.server()?.namenode());
        let newest = namenodes.filter(|node| node.is_active()).max_by_key(|node: &&NameNode| node.epoch)?;
        let counts = newest.space.block(block.id) == Some(block)
            && newest.space.files.values().any(|id| *id == block.id);
        let has = |node: &DataNode| node.whole(block).is_some();
        let all_up =
            nodes.iter().zip(up).all(|(node, up)| *up || node.server().and_then(Member::datanode).is_none());
        let elsewhere = nodes.iter().filter_map(|node| node.server()?.datanode()).any(has);
        if !counts || elsewhere || !all_up || std::mem::replace(&mut self.told[1], true) {
            return None;
        }
        let text = Text::new("breach-hdfs-last").with("node", who).with("block", block.id);
        Some(Violation::new("last_replica", &[who.index()], text))
    }
}
