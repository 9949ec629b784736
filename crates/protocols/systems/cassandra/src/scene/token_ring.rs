//! The key space board: the owner of each token range, the ranges that each node replicates, and the ranges
//! without a quorum.

use netsplit_sim::scene::{Board, Chip, Fill, Header, Marker, Scene, Span, Tone, Track, Tracks};
use netsplit_sim::text;

use super::cluster::{Cluster, FocusRow};
use super::placement::layout;
use crate::ring::{Tokens, ring_position};
use netsplit_parts::merkle::RingRange;
use netsplit_parts::names::format_key;

/// The axis uses the upper half of a token's bits.
const SHIFT: u32 = 32;
const AXIS_END: u64 = 1 << (64 - SHIFT);
/// A ring with more ranges than this is sampled at this many points.
const MAX_SLICES: u64 = 200;
/// With more ranges than this, they have no room for the names of their owners.
const MAX_LABELED_SLICES: usize = 24;
/// A cluster with more nodes than this gets rows only for the nodes that are down.
const MAX_NODE_ROWS: usize = 6;

/// A part of the axis that has one set of replicas.
struct Slice {
    from: u64,
    to: u64,
    /// The replicas, owner first.
    replicas: Vec<u32>,
}

pub(super) fn add_board(scene: &mut Scene, cluster: &Cluster<'_>, row: &FocusRow<'_>) {
    let slices = slices(&cluster.ring.current);
    let mut tracks = Tracks::new(text!("scene-cassandra-ring"), 0, AXIS_END).subtitle(layout(cluster));
    tracks.rows.push(owner_row(cluster, &slices));
    let shows_all = cluster.members().count() <= MAX_NODE_ROWS;
    let nodes = cluster.members().map(|(node, _)| node).filter(|node| shows_all || !cluster.is_live(*node));
    tracks.rows.extend(nodes.take(MAX_NODE_ROWS).map(|node| node_row(cluster, &slices, node)));
    if row.followed.is_featured {
        let label = text!("scene-cassandra-token-of", key = format_key(row.followed.key));
        tracks.markers.push(Marker::line(ring_position(row.followed.key) >> SHIFT, label).id("key"));
    }
    scene.board = Some(Board::Ring(tracks));
    scene.legend = vec![
        Chip::new(text!("scene-cassandra-legend-owned")).hue(1),
        Chip::new(text!("scene-cassandra-legend-replicated")).hue(1).fill(Fill::Tinted),
        Chip::new(text!("scene-cassandra-legend-down")).fill(Fill::Tinted).tone(Tone::Bad),
        Chip::new(text!("scene-cassandra-legend-no-quorum")).tone(Tone::Bad),
    ];
}

fn slices(tokens: &Tokens) -> Vec<Slice> {
    let mut bounds = vec![0];
    if tokens.len() as u64 > MAX_SLICES {
        bounds.extend((1..MAX_SLICES).map(|index| index * AXIS_END / MAX_SLICES));
    } else {
        bounds.extend(tokens.spans().map(|(RingRange { end, .. }, _)| end >> SHIFT));
    }
    bounds.push(AXIS_END);
    bounds.dedup();
    let slice = |pair: &[u64]| {
        let replicas = tokens.replicas(pair[0].midpoint(pair[1]) << SHIFT).map(|node| node.0).collect();
        Slice { from: pair[0], to: pair[1], replicas }
    };
    bounds.windows(2).map(slice).collect()
}

/// Colors the ranges by owner. If some have no quorum, these are red and all others gray.
fn owner_row(cluster: &Cluster<'_>, slices: &[Slice]) -> Track {
    let has_quorum = |slice: &Slice| {
        slice.replicas.iter().filter(|node| cluster.is_live(**node)).count() >= cluster.quorum()
    };
    let is_available = slices.iter().all(has_quorum);
    let name =
        if is_available { text!("scene-cassandra-owner") } else { text!("scene-cassandra-legend-no-quorum") };
    let mut track = Track::new(Header::new(name));
    for slice in slices {
        let span = Span::bar(slice.from, slice.to);
        track.push(match slice.replicas.first() {
            Some(owner) if is_available && slices.len() <= MAX_LABELED_SLICES => {
                span.hue(owner + 1).label(cluster.context.name(*owner))
            }
            Some(owner) if is_available => span.hue(owner + 1),
            _ if has_quorum(slice) => span.fill(Fill::Missing),
            _ => span.id("no-quorum").tone(Tone::Bad),
        });
    }
    track
}

fn node_row(cluster: &Cluster<'_>, slices: &[Slice], node: u32) -> Track {
    let id = format!("ranges-{}", cluster.context.name(node));
    let mut track = Track::new(Header::node(node).id(id));
    for slice in slices.iter().filter(|slice| slice.replicas.contains(&node)) {
        let span = Span::bar(slice.from, slice.to).hue(node + 1);
        track.push(match slice.replicas.first() {
            _ if !cluster.is_live(node) => span.fill(Fill::Tinted).tone(Tone::Bad),
            Some(owner) if *owner == node => span,
            _ => span.fill(Fill::Tinted),
        });
    }
    track
}
