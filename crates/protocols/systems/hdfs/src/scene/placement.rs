//! The board that shows where each block is stored.

use netsplit_parts::names::format_key;
use netsplit_sim::scene::{
    Arrow, Board, CellIndex, Chip, Column, Counter, Fill, Header, Note, ReplicaCount, Row, Scene, Table,
    Tone, count,
};
use netsplit_sim::small::Set;
use netsplit_sim::{NodeId, text};

use super::{Cluster, DATA_HUE};
use crate::{Block, DataNode};

/// The number of blocks that the map and the board show.
pub(super) const VISIBLE_BLOCKS: usize = 8;
const RESERVED_ROWS: usize = 6;
/// The fill of a replica that is arriving. The model copies a block in one message, so it has no progress.
const ARRIVING: Fill = Fill::Partial(50);
const IN_MEMORY: Fill = Fill::Hatched;

/// A file's current block.
pub(super) struct StoredBlock {
    pub block: Block,
    /// The file, or `None` if no NameNode knows it.
    file: Option<u64>,
    /// The number of finalized replicas on DataNodes that are up.
    live_replicas: u32,
}

/// Returns the blocks of all files. Until a NameNode knows a file, returns the blocks on the DataNodes.
pub(super) fn blocks(cluster: &Cluster<'_>) -> Vec<StoredBlock> {
    let describe = |block: Block, file: Option<u64>| {
        let live = cluster.datanodes().filter(|(node, datanode)| {
            cluster.context.is_up(*node) && datanode.finalized_replica(block).is_some()
        });
        StoredBlock { block, file, live_replicas: live.count() as u32 }
    };
    let (_, space) = cluster.committed();
    if space.files.is_empty() {
        let replicas = cluster.datanodes().flat_map(|(_, datanode)| datanode.storage.replicas.iter());
        let blocks: Set<Block> =
            replicas.map(|(id, replica)| (Block { id: *id, stamp: replica.stamp }, ())).collect();
        return blocks.keys().map(|block| describe(*block, None)).collect();
    }
    space.files.iter().filter_map(|(file, id)| Some(describe(space.block(*id)?, Some(*file)))).collect()
}

/// Returns the chip for a DataNode's replica of a block, if it has, awaits or has lost one.
pub(super) fn replica_chip(
    cluster: &Cluster<'_>,
    stored: &StoredBlock,
    (node, datanode): (u32, &DataNode),
) -> Option<Chip> {
    let (id, context) = (stored.block.id, cluster.context);
    let hop = cluster.namenode.reconstructions.get(&id).and_then(|copy| copy.current_hop());
    let fill = match datanode.storage.replicas.get(&id).filter(|replica| replica.stamp == stored.block.stamp)
    {
        Some(_) if !context.is_up(node) => Fill::Lost,
        Some(replica) if !replica.is_finalized => ARRIVING,
        Some(_) if datanode.is_unsynced(id, context.status(node).elapsed) => IN_MEMORY,
        Some(_) => Fill::Solid,
        None if hop.is_some_and(|(_, target)| target.0 == node) => ARRIVING,
        None if stored.live_replicas < cluster.plan.config.replication && had_replica(cluster, node, id) => {
            Fill::Lost
        }
        None => return None,
    };
    Some(Chip::new("").id(format!("block-{id}")).hue(DATA_HUE).fill(fill))
}

fn had_replica(cluster: &Cluster<'_>, node: u32, block_id: u64) -> bool {
    let (namenode, node) = (cluster.namenode, NodeId(node));
    namenode.holders.get(&block_id).is_some_and(|holders| holders.iter().any(|(holder, _)| *holder == node))
        || namenode.former_replicas.get(&node).is_some_and(|ids| ids.contains(&block_id))
}

pub(super) fn add_board(scene: &mut Scene, cluster: &Cluster<'_>, blocks: &[StoredBlock]) {
    let table = table(cluster, &blocks[..blocks.len().min(VISIBLE_BLOCKS)]);
    scene.board = Some(Board::Placement(table));
    scene.counters = counters(cluster, blocks);
    scene.legend = vec![
        Chip::new(text!("scene-hdfs-on-disk")).hue(DATA_HUE),
        Chip::new(text!("scene-hdfs-in-memory")).hue(DATA_HUE).fill(IN_MEMORY),
        Chip::new(text!("scene-hdfs-being-copied")).hue(DATA_HUE).fill(ARRIVING),
        Chip::new(text!("scene-hdfs-unreachable")).fill(Fill::Lost),
    ];
}

fn table(cluster: &Cluster<'_>, blocks: &[StoredBlock]) -> Table {
    let racks = cluster.racks();
    let columns = (1..).zip(&racks).flat_map(|(number, rack): (u32, _)| {
        let group = text!("scene-hdfs-rack", number = number);
        rack.iter().map(move |node| Column::new(Header::node(*node)).group(group.clone()))
    });
    let mut table = Table::new(text!("scene-hdfs-placement"), columns.collect())
        .subtitle(text!("scene-hdfs-factor", count = cluster.plan.config.replication));
    let order = racks.concat();
    let column_of = |node: NodeId| order.iter().position(|other| *other == node.0).unwrap_or(0);
    for (index, stored) in blocks.iter().enumerate() {
        let mut cells = vec![Vec::new(); order.len()];
        for datanode in cluster.datanodes() {
            cells[column_of(NodeId(datanode.0))].extend(replica_chip(cluster, stored, datanode));
        }
        let replicas = ReplicaCount { live: stored.live_replicas, wanted: cluster.plan.config.replication };
        table.rows.push(Row::new(row_header(stored), cells).replicas(replicas));
        let hop = cluster.namenode.reconstructions.get(&stored.block.id).and_then(|copy| copy.current_hop());
        let arrow = |(from, to)| {
            Arrow::new(
                CellIndex { row: index, column: column_of(from) },
                CellIndex { row: index, column: column_of(to) },
            )
            .hue(DATA_HUE)
        };
        table.arrows.extend(hop.map(arrow));
    }
    // Reserve rows in a large cluster, so that the layout stays the same while the first files are written.
    if order.len() >= RESERVED_ROWS {
        table.rows.resize(table.rows.len().max(RESERVED_ROWS), Row::default());
    }
    table
}

fn row_header(stored: &StoredBlock) -> Header {
    let id = stored.block.id;
    let file = stored.file.map(|file| Note::from(text!("scene-hdfs-file", name = format_key(file))));
    Header::new(text!("scene-hdfs-block", number = id))
        .id(format!("block-{id}"))
        .note(file.unwrap_or_default())
}

fn counters(cluster: &Cluster<'_>, blocks: &[StoredBlock]) -> Vec<Counter> {
    let up = cluster.datanodes().filter(|(node, _)| cluster.context.is_running(*node)).count();
    // A file's first block is not short of replicas while its pipeline is still writing it.
    let settled = || blocks.iter().filter(|stored| stored.file.is_some() || stored.live_replicas > 0);
    let missing = settled().filter(|stored| stored.live_replicas == 0).count();
    let under_replicated =
        settled().filter(|stored| (1..cluster.plan.config.replication).contains(&stored.live_replicas));
    vec![
        Counter::part(text!("scene-hdfs-datanodes-up"), up as u64, cluster.plan.datanodes.len() as u64),
        Counter::problem(
            text!("scene-hdfs-under-replicated"),
            under_replicated.count() as u64,
            Tone::Warning,
        )
        .unit(text!("scene-of", total = count(blocks.len() as u64))),
        Counter::problem(text!("scene-hdfs-missing"), missing as u64, Tone::Bad),
    ]
}
