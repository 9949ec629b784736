//! The placement board: the replicas of a few sample rows, by node and rack.

use netsplit_sim::scene::{Board, Chip, Column, Fill, Header, Note, Row, Scene, Table, Tone};
use netsplit_sim::text;

use super::cluster::Cluster;
use super::map::zone_title;
use crate::params::Strategy;
use netsplit_parts::names::format_key;

const SAMPLE_ROWS: u64 = 5;
const REPLICA_HUE: u32 = 1;

pub(super) fn add_board(scene: &mut Scene, cluster: &Cluster<'_>) {
    let zone = |node: u32| cluster.plan.zones.get(node as usize).copied().unwrap_or(0);
    let mut nodes: Vec<u32> = cluster.members().map(|(node, _)| node).collect();
    netsplit_sim::small::sort_by_key(&mut nodes, |node| u64::from(zone(*node)));
    let columns = nodes.iter().map(|node| match zone(*node) {
        0 => Column::new(Header::node(*node)),
        zone => Column::new(Header::node(*node)).group(zone_title(cluster, zone)),
    });
    let mut table =
        Table::new(text!("scene-cassandra-placement"), columns.collect()).subtitle(layout(cluster));

    // The last row is the one that was refused most recently, if there is one.
    let refusals = cluster.members().filter_map(|(_, server)| server.recent.refused);
    let refused = refusals.max_by_key(|(_, time)| *time).map(|(key, _)| key);
    let last = refused.filter(|key| *key >= SAMPLE_ROWS).unwrap_or(SAMPLE_ROWS);
    for key in (0..SAMPLE_ROWS).chain([last]) {
        let id = if Some(key) == refused { "refused-row" } else { "" };
        table.rows.push(row(cluster, &nodes, key, id));
    }
    scene.board = Some(Board::Placement(table));
    // This board does not color the nodes, so the map need not either.
    for label in scene.labels.iter_mut().filter(|label| nodes.contains(&label.node)) {
        label.hue = Some(REPLICA_HUE);
    }
    scene.legend = vec![
        Chip::new(text!("scene-kind-replica")).hue(REPLICA_HUE),
        Chip::new(text!("scene-cassandra-legend-down")).fill(Fill::Lost),
    ];
}

/// Names the settings that decide where replicas go.
pub(super) fn layout(cluster: &Cluster<'_>) -> String {
    let config = &cluster.plan.config;
    if config.strategy == Strategy::Simple && cluster.plan.zones.windows(2).any(|pair| pair[0] != pair[1]) {
        return text!("scene-cassandra-ignores-racks");
    }
    let strategy = match config.strategy {
        Strategy::NetworkTopology => "NetworkTopologyStrategy",
        Strategy::Simple => "SimpleStrategy",
    };
    let counts =
        cluster.plan.tokens.iter().take(cluster.plan.members as usize).map(|tokens| tokens.len() as u32);
    let (fewest, most) = (counts.clone().min().unwrap_or(0), counts.max().unwrap_or(0));
    if fewest < most {
        return text!("scene-cassandra-uneven-layout", strategy = strategy, fewest = fewest, most = most);
    }
    text!("scene-cassandra-layout", strategy = strategy, count = most)
}

fn row(cluster: &Cluster<'_>, nodes: &[u32], key: u64, id: &str) -> Row {
    let replicas = cluster.replicas(key);
    let cells = nodes.iter().map(|node| {
        let fill = if cluster.is_live(*node) { Fill::Solid } else { Fill::Lost };
        Vec::from_iter(replicas.contains(node).then(|| Chip::new("").hue(REPLICA_HUE).fill(fill)))
    });
    let live = replicas.iter().filter(|node| cluster.is_live(**node)).count();
    let note = if live < cluster.quorum() {
        Note::new(text!("scene-cassandra-row-no-quorum", live = live, total = replicas.len()), Tone::Bad)
    } else {
        text!("scene-cassandra-row-live", live = live, total = replicas.len()).into()
    };
    Row::new(Header::new(text!("scene-cassandra-row", key = format_key(key))).id(id), cells.collect())
        .note(note)
}
