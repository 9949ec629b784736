//! Node views and cluster metrics for display.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{Body, Cell, ClusterView, Detail, Item, Mark, NodeView, StoredData, localized};

use super::{Block, DataNode, JournalNode, Member, NameNode, State, operator};
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

/// The maximum number of blocks drawn on a DataNode.
const CELLS: usize = 12;

measures! {
    /// Metrics from the active NameNode.
    pub struct Measured {
        /// Under-replicated files.
        lacking: gauge(),
        /// Files without any replica.
        missing: gauge(),
        /// DataNodes that are not marked as dead.
        alive: gauge(),
    }
}

pub(super) fn datanode(me: &DataNode, _: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Backend, "role-datanode");
    if detail == Detail::Dot {
        return view;
    }
    let replicas = &me.held.replicas;
    view.caption = localized("phrase-blocks", &[("number", &replicas.len())]);
    let last = replicas.iter().skip(replicas.len().saturating_sub(CELLS));
    let cell = |(id, replica): (&u64, &super::Replica)| Cell {
        label: id.to_string(),
        hue: *id as u32,
        solid: replica.whole,
    };
    view.items.push(Item::Cells("hdfs-blocks", last.map(cell).collect()));
    view.items.push(Item::Fact("hdfs-pipelines", me.relays.len().to_string()));
    view
}

pub(super) fn namenode(me: &NameNode, look: &NodeStatus, detail: Detail) -> NodeView {
    let role = match me.state {
        State::Active if me.safe => "role-safe-mode",
        State::Active => "role-active",
        State::Standby => "role-standby",
        State::Ended => "role-ended",
        _ => "role-takes-over",
    };
    let mut view = NodeView::new(Body::Balancer, role);
    view.hue = me.epoch as u32;
    view.mark = if me.is_active() { Mark::Leader } else { Mark::None };
    if detail == Detail::Dot {
        return view;
    }
    if !look.up {
        view.caption = localized("phrase-edits", &[("number", &me.recalled_edits)]);
        view.items.push(Item::Fact("hdfs-edits", me.recalled_edits.to_string()));
        return view;
    }
    view.caption = localized("phrase-epoch", &[("epoch", &me.epoch)]);
    view.items.push(Item::Fact("hdfs-files", me.space.files.len().to_string()));
    let states = me.nodes.iter().map(|(node, heard)| {
        let state = match heard {
            heard if me.is_stale(heard, look.elapsed) => "phrase-stale",
            heard if heard.known => "phrase-live",
            _ => "phrase-dead",
        };
        (node.0, localized(state, &[]), u32::from(state != "phrase-live"))
    });
    view.items.push(Item::Matrix("hdfs-datanodes", states.collect()));
    if detail == Detail::Full {
        let rows = me.space.files.iter().filter_map(|(file, id)| {
            let block = me.space.block(*id)?;
            let nodes: Vec<String> = me.replicas(block).map(|node| format!("n{}", node.0 + 1)).collect();
            Some((
                names::format_key(*file),
                localized("phrase-block-locations", &[("block", &id), ("nodes", &nodes.join(" "))]),
                *id as u32,
            ))
        });
        view.items.push(Item::Table("hdfs-where", rows.collect()));
    }
    view
}

pub(super) fn journal(me: &JournalNode, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-journal");
    let journal = &me.held.journal;
    view.hue = journal.promised as u32;
    if detail > Detail::Dot {
        view.caption = localized("phrase-epoch", &[("epoch", &journal.promised)]);
        view.items.push(Item::Fact("hdfs-promised", journal.promised.to_string()));
        view.items.push(Item::Fact("hdfs-edits", journal.edits.len().to_string()));
    }
    view
}

/// The running, active NameNode with the highest epoch.
fn newest<'a>(nodes: &'a [(usize, &'a Member)], up: &[bool]) -> Option<(usize, &'a NameNode)> {
    let all = nodes.iter().filter(|(at, _)| up[*at]).filter_map(|(at, node)| Some((*at, node.namenode()?)));
    all.filter(|(_, node)| node.is_active()).max_by_key(|(_, node)| node.epoch)
}

impl Overview for Member {
    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(nodes, clients, context).unwrap_or_default()
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView { remedy: operator::remedy(nodes, up), ..ClusterView::default() };
        let all =
            nodes.iter().filter(|(at, _)| up[*at]).filter_map(|(at, node)| Some((*at, node.namenode()?)));
        for (at, node) in all.filter(|(_, node)| node.is_active()) {
            let first = nodes.iter().position(|(_, node)| node.namenode().is_some()).unwrap_or(0);
            view.bands.push(("active", format!("nn{}", at - first + 1), node.epoch as u32));
        }
        let Some((_, node)) = newest(nodes, up) else { return view };
        let blocks = node.space.files.values().filter_map(|id| node.space.block(*id));
        let counts: Vec<usize> = blocks.map(|block| node.replicas(block).count()).collect();
        view.values = Measured {
            lacking: counts.iter().filter(|count| **count < node.goal()).count() as f64,
            missing: counts.iter().filter(|count| **count == 0).count() as f64,
            alive: node.nodes.values().filter(|heard| heard.known).count() as f64,
        }
        .values();
        view
    }

    /// The writes in rename order, except for current files whose block no DataNode has.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let Some((_, node)) = newest(nodes, up) else { return StoredData::default() };
        let held = |block: Block| {
            nodes.iter().filter_map(|(_, node)| node.datanode()).any(|node| node.whole(block).is_some())
        };
        let lost = |file: u64, id: u64| {
            let present = node.space.files.get(&file) == Some(&id);
            present && node.space.block(id).is_some_and(|block| !held(block))
        };
        let there = node.space.history.iter().filter(|(file, _, id)| !lost(*file, *id));
        StoredData::from_writes(there.map(|(file, value, _)| (*file, *value)).collect())
    }
}
