//! Node views and cluster metrics for display.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, LaneBand, Mark, NodeView, PeerState, StoredData, TableRow,
    localized,
};

use super::{Block, DataNode, JournalNode, Member, NameNode, State, operator};
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

/// The maximum number of blocks drawn on a DataNode.
const VISIBLE_BLOCKS: usize = 12;

measures! {
    /// Metrics from the active NameNode.
    pub(crate) struct Measured {
        /// Under-replicated files.
        lacking: gauge(),
        /// Files without any replica.
        missing: gauge(),
        /// DataNodes that are not marked as dead.
        alive: gauge(),
    }
}

pub(super) fn datanode(datanode: &DataNode, _: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Backend, "role-datanode");
    if detail == Detail::Dot {
        return view;
    }
    let replicas = &datanode.storage.replicas;
    view.caption = localized("phrase-blocks", &[("number", &replicas.len())]);
    let last = replicas.iter().skip(replicas.len().saturating_sub(VISIBLE_BLOCKS));
    let cell = |(id, replica): (&u64, &super::Replica)| Cell {
        label: id.to_string(),
        hue: *id as u32,
        solid: replica.is_finalized,
    };
    view.items.push(Item::Cells { label: "hdfs-blocks", cells: last.map(cell).collect() });
    view.items.push(Item::fact("hdfs-pipelines", datanode.receivers.len().to_string()));
    view
}

pub(super) fn namenode(namenode: &NameNode, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = match namenode.state {
        State::Active if namenode.in_safe_mode => "role-safe-mode",
        State::Active => "role-active",
        State::Standby => "role-standby",
        State::Aborted => "role-ended",
        _ => "role-takes-over",
    };
    let mut view = NodeView::new(Body::Balancer, role);
    view.hue = namenode.epoch as u32;
    view.mark = if namenode.is_active() { Mark::Leader } else { Mark::None };
    if detail == Detail::Dot {
        return view;
    }
    if !status.up {
        view.caption = localized("phrase-edits", &[("number", &namenode.recalled_edits)]);
        view.items.push(Item::fact("hdfs-edits", namenode.recalled_edits.to_string()));
        return view;
    }
    view.caption = localized("phrase-epoch", &[("epoch", &namenode.epoch)]);
    view.items.push(Item::fact("hdfs-files", namenode.namespace.files.len().to_string()));
    let states = namenode.nodes.iter().map(|(node, descriptor)| {
        let state = match descriptor {
            descriptor if namenode.is_stale(descriptor, status.elapsed) => "phrase-stale",
            descriptor if descriptor.is_live => "phrase-live",
            _ => "phrase-dead",
        };
        PeerState { node: node.0, state: localized(state, &[]), hue: u32::from(state != "phrase-live") }
    });
    view.items.push(Item::Matrix { label: "hdfs-datanodes", peers: states.collect() });
    if detail == Detail::Full {
        let rows = namenode.namespace.files.iter().filter_map(|(file, id)| {
            let block = namenode.namespace.block(*id)?;
            let nodes: Vec<String> =
                namenode.replicas(block).map(|node| format!("n{}", node.0 + 1)).collect();
            Some(TableRow {
                name: names::format_key(*file),
                value: localized("phrase-block-locations", &[("block", &id), ("nodes", &nodes.join(" "))]),
                hue: *id as u32,
            })
        });
        view.items.push(Item::Table { label: "hdfs-where", rows: rows.collect() });
    }
    view
}

pub(super) fn journal(journal_node: &JournalNode, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-journal");
    let journal = &journal_node.storage.journal;
    view.hue = journal.promised as u32;
    if detail > Detail::Dot {
        view.caption = localized("phrase-epoch", &[("epoch", &journal.promised)]);
        view.items.push(Item::fact("hdfs-promised", journal.promised.to_string()));
        view.items.push(Item::fact("hdfs-edits", journal.edits.len().to_string()));
    }
    view
}

/// The running NameNodes that consider themselves active.
fn active_namenodes<'a>(
    nodes: &[(usize, &'a Member)],
    up: &[bool],
) -> impl Iterator<Item = (usize, &'a NameNode)> {
    let running = nodes.iter().filter(|(index, _)| up[*index]);
    running.filter_map(|(index, node)| Some((*index, node.namenode()?))).filter(|(_, node)| node.is_active())
}

/// The running, active NameNode with the highest epoch.
fn active_namenode<'a>(nodes: &[(usize, &'a Member)], up: &[bool]) -> Option<(usize, &'a NameNode)> {
    active_namenodes(nodes, up).max_by_key(|(_, node)| node.epoch)
}

impl Overview for Member {
    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(nodes, clients, context).unwrap_or_default()
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView { remedy: operator::remedy(nodes, up), ..ClusterView::default() };
        for (index, node) in active_namenodes(nodes, up) {
            let first = nodes.iter().position(|(_, node)| node.namenode().is_some()).unwrap_or(0);
            view.bands.push(LaneBand {
                lane: "active",
                label: format!("nn{}", index - first + 1),
                hue: node.epoch as u32,
            });
        }
        let Some((_, node)) = active_namenode(nodes, up) else { return view };
        let blocks = node.namespace.files.values().filter_map(|id| node.namespace.block(*id));
        let counts: Vec<usize> = blocks.map(|block| node.replicas(block).count()).collect();
        view.values = Measured {
            lacking: counts.iter().filter(|count| **count < node.replication_factor()).count() as f64,
            missing: counts.iter().filter(|count| **count == 0).count() as f64,
            alive: node.nodes.values().filter(|descriptor| descriptor.is_live).count() as f64,
        }
        .values();
        view
    }

    /// The writes in rename order, except for current files whose block no DataNode has.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let Some((_, node)) = active_namenode(nodes, up) else { return StoredData::default() };
        let is_stored = |block: Block| {
            nodes
                .iter()
                .filter_map(|(_, node)| node.datanode())
                .any(|node| node.finalized_replica(block).is_some())
        };
        let is_lost = |file: u64, id: u64| {
            let is_current = node.namespace.files.get(&file) == Some(&id);
            is_current && node.namespace.block(id).is_some_and(|block| !is_stored(block))
        };
        let surviving = node.namespace.history.iter().filter(|(file, _, id)| !is_lost(*file, *id));
        StoredData::from_writes(surviving.map(|(file, value, _)| (*file, *value)).collect())
    }
}
