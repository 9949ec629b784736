//! Views of a single node, and of the ring and its replicas as a whole.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::view::{
    Body, Cell as ViewCell, ClusterView, Detail, HashStep, Item, KeyLocation, KeyMovement, LaneBand, Mark,
    NodeView, Partitioning, PeerState, RingArc, ServerShare, StoredData, TableRow, Text, localized,
};

use super::cells::Cell;
use super::gossip::Status;
use super::halt::{self, HaltReason};
use super::moves::Stage;
use super::params::PlantedBug;
use super::ring::{Ring, RingRange, ring_position};
use super::server::{PendingRequest, RequestState, Server};
use super::write::format_cell;
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    /// Cluster-wide metrics.
    pub(crate) struct Measured {
        /// The share of the ring with fewer than a quorum of live replicas (%).
        no_quorum: gauge(),
        /// Replicas that lack the newest cell of their row.
        behind: gauge(),
        /// Stored hints.
        hints: gauge(),
        /// Replicas updated by read repair.
        repaired: total(),
        /// Writes that arrived after one with a higher timestamp.
        shadowed: gauge(),
        /// Stored tombstones.
        tombstones: gauge(),
    }
}

/// The number of rows that fit on a node's card.
const MAX_VISIBLE_ROWS: usize = 12;

/// A cell's color, which is the same for equal values on all nodes.
fn hue(cell: &Cell) -> u32 {
    cell.live_value().map_or(0, |value| (value % 89) as u32 + 1)
}

fn format_with_timestamp(cell: &Cell) -> String {
    let time = format!("{}.{:06}", cell.time / 1_000_000, cell.time % 1_000_000);
    if cell.live_value().is_some() {
        localized("phrase-value-at-time", &[("value", &format_cell(cell)), ("time", &time)])
    } else {
        localized("phrase-deleted-at-time", &[("time", &time)])
    }
}

fn request_row(in_flight: &PendingRequest) -> TableRow {
    let key = names::format_key(in_flight.request.operation.key);
    match &in_flight.state {
        RequestState::Write(write) => {
            let acks = localized("phrase-answers", &[("received", &write.acks), ("needed", &write.required)]);
            TableRow {
                name: format!("{key} = {}", format_cell(&write.cell)),
                value: acks,
                hue: hue(&write.cell),
            }
        }
        RequestState::Paxos => {
            let ballot = in_flight.round.as_ref().map_or(0, |round| round.ballot.time);
            TableRow {
                name: key,
                value: localized("phrase-transaction-ballot", &[("ballot", &ballot)]),
                hue: 0,
            }
        }
        RequestState::Read(read) => TableRow {
            name: key,
            value: localized("phrase-answers", &[("received", &read.rows.len()), ("needed", &read.required)]),
            hue: 0,
        },
    }
}

pub(super) fn node_view(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-cassandra");
    view.hue = server.me.0 + 1;
    if status.up
        && server.halted.is_none()
        && matches!(server.own.status, Status::New | Status::Joining | Status::Rebuilding)
    {
        view.mark =
            Mark::Joining(if server.stage() == Stage::StreamingIn { server.moves.progress() } else { 0 });
    }
    if detail == Detail::Dot {
        return view;
    }
    let cells = &server.store.cells;
    view.caption = match (cells.len(), cells.values().next()) {
        (1, Some(cell)) if cell.live_value().is_none() => localized("phrase-deleted", &[]),
        (1, Some(cell)) => format_cell(cell),
        (0, _) if status.up => String::new(),
        (rows, _) => localized("phrase-keys", &[("number", &rows)]),
    };
    let line = match server.own.status {
        _ if !status.up => "",
        _ if matches!(server.halted, Some(HaltReason::JoinRefused(_))) => "cassandra-is-refused",
        _ if server.halted.is_some() => "cassandra-is-stopped",
        Status::Normal => "",
        Status::New => "cassandra-is-new",
        Status::Joining => "cassandra-is-joining",
        Status::Rebuilding => "cassandra-is-rebuilding",
        Status::Leaving => "cassandra-is-leaving",
        Status::Left => "cassandra-is-out",
    };
    if !line.is_empty() {
        view.items.push(Item::Line(Text::new(line)));
    }
    if !cells.is_empty() && cells.len() <= MAX_VISIBLE_ROWS {
        let to_view_cell = |(key, cell): (&u64, &Cell)| ViewCell {
            label: names::format_key(*key),
            hue: hue(cell),
            solid: !cell.deleted,
        };
        view.items
            .push(Item::Cells { label: "cassandra-rows", cells: cells.iter().map(to_view_cell).collect() });
    }
    if !status.up && cells.is_empty() {
        view.items.push(Item::fact("cassandra-rows", "0".to_owned()));
    }
    if server.store.hint_count() > 0 {
        view.items.push(Item::fact("cassandra-hints", server.store.hint_count().to_string()));
    }
    if status.up && !server.in_flight.is_empty() {
        view.items.push(Item::Table {
            label: "cassandra-open",
            rows: server.in_flight.values().take(8).map(request_row).collect(),
        });
    }
    if detail == Detail::Full && status.up {
        let peer = |(node, peer): (&u32, &super::gossip::Peer)| {
            let (state, hue) = if peer.alive { ("phrase-up", 0) } else { ("phrase-down", 1) };
            PeerState { node: *node, state: localized(state, &[]), hue }
        };
        view.items
            .push(Item::Matrix { label: "cassandra-peers", peers: server.peers.iter().map(peer).collect() });
        view.items.push(Item::fact("cassandra-mismatches", server.mismatches.to_string()));
        if !server.job.branch.is_empty() {
            view.items.push(Item::Tree { label: "cassandra-tree", rows: server.job.branch.clone() });
        }
    }
    if detail == Detail::Full && !cells.is_empty() {
        let rows = cells.iter().map(|(key, cell)| TableRow {
            name: names::format_key(*key),
            value: format_with_timestamp(cell),
            hue: hue(cell),
        });
        view.items.push(Item::Table { label: "values", rows: rows.collect() });
    }
    view
}

/// The ring as the first live member sees it.
pub(super) fn current_ring<'a>(nodes: &'a [(usize, &'a Server)], up: &[bool]) -> Option<&'a Ring> {
    let is_member = |node: &Server| matches!(node.own.status, Status::Normal | Status::Leaving);
    let member_node = nodes.iter().find(|(index, node)| up[*index] && is_member(node)).or(nodes.first());
    member_node.map(|(_, node)| &*node.ring)
}

fn arcs(ring: &Ring) -> Vec<RingArc> {
    let after = ring.joins.first().map(|(_, tokens)| tokens).or(ring.after_leaves.as_ref());
    let finer_ring = match after {
        Some(after) if after.len() > ring.current.len() => after,
        _ => &ring.current,
    };
    let arc = |(RingRange { start: from, end: to }, _): (RingRange, u32)| {
        let old = ring.current.replicas(to).next().map_or(0, |node| node.0);
        let new = after.and_then(|after| after.replicas(to).next()).map_or(old, |node| node.0);
        let moving_from = (new != old).then_some(old);
        RingArc { from: (from >> 32) as u32, to: (to >> 32) as u32, owner: new, moving_from }
    };
    finer_ring.spans().map(arc).collect()
}

/// The share of the ring with fewer than `block_for` live replicas.
pub(super) fn share_without_quorum(ring: &Ring, block_for: usize, up: &[bool]) -> f64 {
    let is_up = |node: &NodeId| up.get(node.index()).copied().unwrap_or(false);
    let ranges = ring.current.spans().enumerate();
    let without_quorum =
        ranges.filter(|(index, _)| ring.current.replicas_at(*index).filter(is_up).count() < block_for);
    without_quorum.fold(0.0, |sum, (_, (range, _))| sum + share_of(&range))
}

/// Each node's load, and the share of the ring that has changed owner since the start.
fn partitioning(nodes: &[(usize, &Server)], ring: &Ring) -> Partitioning {
    let members = nodes.iter().filter(|(_, node)| !matches!(node.own.status, Status::New | Status::Left));
    let share = |(index, node): &(usize, &Server)| ServerShare {
        node: *index as u32,
        keys: node.store.cells.len() as u64,
        requests: node.replica_requests,
    };
    let Some((_, first)) = nodes.first() else { return Partitioning::default() };
    let mut count = first.plan.members;
    let mut moved = KeyMovement { share: 0.0, theory: 0.0, modulo: 0.0 };
    for (_, node) in nodes {
        let has_joined = node.own.status == Status::Normal && node.me.0 >= first.plan.members;
        let fair_share = |count: u32| 1.0 / f64::from(count.max(1));
        let (theory, modulo) = if has_joined && node.own.tokens != node.me.0 {
            // A replacement takes over one node's share, and the number of nodes stays the same.
            (fair_share(count), fair_share(count))
        } else if has_joined {
            count += 1;
            (fair_share(count), 1.0 - fair_share(count))
        } else if node.own.status == Status::Left {
            count -= 1;
            (fair_share(count + 1), 1.0 - fair_share(count + 1))
        } else {
            continue;
        };
        // A key that has already moved does not count again.
        moved.theory += (1.0 - moved.theory) * theory;
        moved.modulo += (1.0 - moved.modulo) * modulo;
    }
    if moved.theory > 0.0 {
        let (before, after) = (&first.initial_ring.current, &ring.current);
        let finer = if before.len() > after.len() { before } else { after };
        let has_moved = |(range, _): &(RingRange, u32)| {
            before.replicas(range.end).next() != after.replicas(range.end).next()
        };
        moved.share = finer.spans().filter(has_moved).map(|(range, _)| share_of(&range)).sum();
    }
    let moved = (moved.theory > 0.0).then_some(moved);
    Partitioning { shares: members.map(share).collect(), moved, ..Partitioning::default() }
}

/// A range's size as a fraction of the ring.
pub(super) fn share_of(RingRange { start: from, end: to }: &RingRange) -> f64 {
    match to.wrapping_sub(*from) {
        0 => 1.0,
        size => size as f64 / (1u128 << 64) as f64,
    }
}

impl Overview for Server {
    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::build(nodes, clients, context)
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let remedy = halt::remedy(nodes, up);
        let mut in_service = up.to_vec();
        for (index, node) in nodes {
            in_service[*index] &= node.halted.is_none();
        }
        let up = in_service.as_slice();
        let (Some(ring), Some((_, first))) = (current_ring(nodes, up), nodes.first()) else {
            return ClusterView::default();
        };
        let mut newest_cells: Map<u64, (Option<Cell>, u32)> = Map::new();
        for (_, node) in nodes.iter().filter(|(index, _)| up[*index]) {
            for (key, cell) in node.store.cells.iter() {
                let (newest, up_to_date) = newest_cells.get_or_insert_with(*key, || (None, 0));
                if *newest < Some(*cell) {
                    (*newest, *up_to_date) = (Some(*cell), 0);
                }
                let home = ring.current.replicas(ring_position(*key)).any(|home| home == node.me);
                if home && *newest == Some(*cell) {
                    *up_to_date += 1;
                }
            }
        }
        let mut behind = 0;
        for (key, (_, up_to_date)) in newest_cells.iter() {
            let replicas = ring.current.replicas(ring_position(*key)).filter(|node| up[node.index()]).count();
            behind += replicas - (*up_to_date as usize).min(replicas);
        }
        let members = nodes.iter().filter(|(_, node)| node.own.status == Status::Normal).count();
        let down =
            nodes.iter().filter(|(index, node)| !up[*index] && node.store.token_owner.is_some()).count();
        let sum = |metric: fn(&Self) -> u64| nodes.iter().map(|(_, node)| metric(node)).sum::<u64>() as f64;
        let block_for = (first.plan.copies() / 2 + 1) as usize;
        let measured = Measured {
            no_quorum: if down == 0 { 0.0 } else { 100.0 * share_without_quorum(ring, block_for, up) },
            behind: behind as f64,
            hints: sum(|node| node.store.hint_count() as u64),
            repaired: sum(|node| node.read_repairs),
            shadowed: sum(|node| node.shadowed_writes),
            tombstones: sum(|node| node.store.cells.values().filter(|cell| cell.deleted).count() as u64),
        };
        ClusterView {
            bands: vec![LaneBand {
                lane: "members",
                label: localized("phrase-nodes", &[("number", &members)]),
                hue: 0,
            }],
            values: measured.values(),
            ring: arcs(ring),
            partitioning: partitioning(nodes, ring),
            remedy,
            ..ClusterView::default()
        }
    }

    /// Orders versions by timestamp. Each row has its own replicas, so the checker's replica i consists of
    /// the i-th replica of every row.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let Some(ring) = current_ring(nodes, up) else { return StoredData::default() };
        let mut writes: Vec<(u64, Cell)> =
            nodes.iter().flat_map(|(_, node)| node.store.cell_history.iter()).copied().collect();
        writes.sort_unstable();
        writes.dedup();
        let copies = nodes.first().map_or(0, |(_, node)| node.plan.copies());
        let mut replicas: Vec<Vec<(u64, u64)>> = vec![Vec::new(); copies as usize];
        for versions in writes.chunk_by(|a, b| a.0 == b.0) {
            let key = versions[0].0;
            let live_replicas = ring.current.replicas(ring_position(key)).filter(|node| up[node.index()]);
            let server_of =
                |home: NodeId| nodes.iter().find(|(index, _)| *index == home.index()).map(|(_, node)| *node);
            let values: Vec<Option<u64>> = live_replicas
                .filter_map(server_of)
                .map(|node| node.store.cells.get(&key).and_then(Cell::live_value))
                .collect();
            for (index, replica) in replicas.iter_mut().enumerate() {
                let values = values.get(index).or(values.first()).copied().flatten();
                replica.extend(values.map(|value| (key, value)));
            }
        }
        // Without tombstones, nothing records when a row was deleted.
        if nodes.iter().any(|(_, node)| node.config.broken == PlantedBug::NoTombstone) {
            return StoredData { versions: None, replicas };
        }
        let write = |(key, cell): &(u64, Cell)| (*key, cell.live_value().unwrap_or(StoredData::TOMBSTONE));
        StoredData { replicas, ..StoredData::from_writes(writes.iter().map(write).collect()) }
    }

    fn locate_key(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        let position = ring_position(names::parse_key(key));
        let ring = current_ring(nodes, up)?;
        let mut replicas = ring.current.replicas(position).map(|node| node.0);
        let owner = replicas.next();
        let token = (position ^ 1 << 63) as i64;
        Some(KeyLocation {
            hash: vec![HashStep { label: "cassandra-token", value: token.to_string() }],
            ring_position: Some((position >> 32) as u32),
            owner,
            replicas: replicas.collect(),
            next_owner: ring.pending(position).first().map(|node| node.0),
            route: vec![Text::new("cassandra-way-any"), Text::new("cassandra-way-copies")],
        })
    }
}
