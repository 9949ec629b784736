//! The HDFS scene: racks of DataNodes, with a board of block locations or of the edit log.
//!
//! Stories can spotlight these ids:
//!
//! - `rack-1`, `rack-2` and so on, and `journal` for the JournalNodes when the board is the edit log
//! - `block-1`: a block's row and its replicas
//! - `copy-1`: the re-replication of a block
//! - `pipeline`: a write pipeline
//! - `uncommitted` and `rejected`: edits that a NameNode has yet to commit, or could not commit

mod edit_log;
mod map;
mod placement;

use netsplit_parts::client::Client;
use netsplit_sim::NodeId;
use netsplit_sim::scene::{BoardKind, Scene, SceneContext};

use crate::{DataNode, Member, NameNode, Namespace, Plan};

/// The color of block data.
const DATA_HUE: u32 = 2;

/// The state of the cluster at one instant.
struct Cluster<'a> {
    nodes: &'a [(usize, &'a Member)],
    plan: &'a Plan,
    /// The NameNode with the newest namespace.
    namenode: &'a NameNode,
    context: &'a SceneContext<'a>,
}

impl<'a> Cluster<'a> {
    fn datanodes(&self) -> impl Iterator<Item = (u32, &'a DataNode)> + use<'a> {
        self.nodes.iter().filter_map(|(index, node)| Some((*index as u32, node.datanode()?)))
    }

    fn namenodes(&self) -> impl Iterator<Item = (u32, &'a NameNode)> + use<'a> {
        self.nodes.iter().filter_map(|(index, node)| Some((*index as u32, node.namenode()?)))
    }

    /// Returns the number of committed edits, and their namespace. Edits that a crashed NameNode has forgotten count as
    /// long as a JournalNode has them.
    fn committed(&self) -> (u64, &'a Namespace) {
        let journals = self.nodes.iter().filter_map(|(_, node)| node.journal());
        let journaled = journals.map(|node| node.storage.journal.edits.len() as u64).max().unwrap_or(0);
        self.namenodes()
            .map(|(_, node)| &*node.committed_before_crash)
            .filter(|(edits, _)| (self.namenode.applied + 1..=journaled).contains(edits))
            .max_by_key(|(edits, _)| *edits)
            .map_or((self.namenode.applied, &self.namenode.namespace), |(edits, space)| (*edits, &**space))
    }

    /// Returns the DataNodes of each rack.
    fn racks(&self) -> Vec<Vec<u32>> {
        let mut racks: Vec<Vec<u32>> = Vec::new();
        for NodeId(node) in &self.plan.datanodes {
            let zone = |node: u32| self.plan.racks[node as usize];
            match racks.iter_mut().find(|rack| zone(rack[0]) == zone(*node)) {
                Some(rack) => rack.push(*node),
                None => racks.push(vec![*node]),
            }
        }
        racks
    }
}

pub(crate) fn build(
    nodes: &[(usize, &Member)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Option<Scene> {
    let namenodes = nodes.iter().filter_map(|(_, node)| node.namenode());
    let namenode = namenodes.rev().max_by_key(|node| (node.applied, node.is_active(), node.epoch))?;
    let cluster = Cluster { nodes, plan: &namenode.plan, namenode, context };
    let blocks = placement::blocks(&cluster);
    let shows_edit_log = context.wants(BoardKind::Logs);
    let mut scene = map::build(&cluster, &blocks, shows_edit_log);
    map::label_clients(&mut scene, clients, context);
    if shows_edit_log {
        edit_log::add_board(&mut scene, &cluster);
    } else {
        placement::add_board(&mut scene, &cluster, &blocks);
    }
    Some(scene)
}
