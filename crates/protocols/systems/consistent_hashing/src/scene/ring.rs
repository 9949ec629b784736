//! The board that shows the hash ring, and below it each node's ranges.

use netsplit_parts::client::{Client, OpenOperation};
use netsplit_parts::followed_key::FollowedKey;
use netsplit_parts::names::format_key;
use netsplit_sim::scene::{
    Board, Chip, Fill, Header, Marker, Scene, SceneContext, Span, Tone, Track, Tracks,
};
use netsplit_sim::text;
use netsplit_sim::view::RingArc;

use crate::Shard;
use crate::ownership::Rings;

/// The length of the axis, which holds the upper 32 bits of a hash.
const RING_LENGTH: u64 = 1 << 32;
/// A ring with more arcs is sampled, because they would be narrower than a pixel.
const MAX_ARCS: usize = 512;
/// With more nodes, only the ring itself is shown.
const MAX_NODE_ROWS: usize = 8;
/// With more clients, their keys change too often to be marked.
const MAX_MARKED_CLIENTS: usize = 2;

/// Unrolls the ring. The first arc wraps around, so it appears at both ends.
fn ranges(arcs: &[RingArc]) -> Vec<(u64, u64, &RingArc)> {
    let mut ranges = Vec::new();
    let mut from = 0;
    for arc in arcs.iter().step_by(arcs.len().div_ceil(MAX_ARCS).max(1)) {
        ranges.push((from, u64::from(arc.to), arc));
        from = u64::from(arc.to);
    }
    ranges.extend(arcs.first().map(|arc| (from, RING_LENGTH, arc)));
    ranges
}

pub(super) fn add_board(
    scene: &mut Scene,
    arcs: &[RingArc],
    servers: &[&Shard],
    clients: &[(usize, &Client)],
    followed: &FollowedKey<'_>,
    context: &SceneContext<'_>,
) {
    let Some(first) = servers.first() else { return };
    let mut tracks = Tracks::new(text!("scene-hash-ring-board"), 0, RING_LENGTH)
        .subtitle(text!("scene-hash-ring-points", count = first.config.virtual_nodes));
    tracks.rows.push(Track::new(Header::new(text!("scene-hash-ring-owner")).id("ring")));
    let listed = if servers.len() <= MAX_NODE_ROWS { servers } else { &[] };
    tracks.rows.extend(listed.iter().map(|server| Track::new(Header::node(server.ownership.me))));
    for (from, to, arc) in ranges(arcs) {
        let server = arc.moving_from.unwrap_or(arc.owner);
        let original = first.ownership.rings.before.owner((u64::from(arc.to) << 32).saturating_sub(1));
        let mut span = Span::bar(from, to).hue(server + 1);
        if !context.is_up(server) {
            span = span.fill(Fill::Lost).id("unavailable");
        } else if server != original {
            span = span.id("moved");
        }
        let incoming =
            arc.moving_from.map(|_| Span::bar(from, to).hue(arc.owner + 1).fill(Fill::Pending).id("moving"));
        tracks.rows[0].push(incoming.as_ref().unwrap_or(&span).clone().label(context.name(arc.owner)));
        let mut add = |node: u32, span: Span| {
            if let Some(row) = tracks.rows.iter_mut().find(|row| row.header.node == Some(node)) {
                row.push(span);
            }
        };
        add(server, span);
        if let Some(incoming) = incoming {
            add(arc.owner, incoming);
        } else if server != original {
            add(original, Span::bar(from, to).fill(Fill::Missing));
        }
    }
    tracks.markers = key_markers(clients, followed, context);
    scene.board = Some(Board::Ring(tracks));
    scene.legend = vec![
        Chip::new(text!("scene-hash-ring-legend-owned")).hue(1),
        Chip::new(text!("scene-hash-ring-legend-copying")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-hash-ring-legend-handed-over")).fill(Fill::Missing),
        Chip::new(text!("scene-hash-ring-legend-unavailable")).fill(Fill::Lost),
    ];
}

fn key_markers(
    clients: &[(usize, &Client)],
    followed: &FollowedKey<'_>,
    context: &SceneContext<'_>,
) -> Vec<Marker> {
    let traffic = &context.core.traffic;
    let position = |key: u64| Rings::position(key) >> 32;
    let followed_marker = followed.marker(position(followed.key));
    if traffic.hot_permille > 0 {
        let label = text!(
            "scene-hash-ring-hot-key",
            key = format_key(traffic.hot_key),
            percent = traffic.hot_permille / 10
        );
        let hot_marker = Marker::line(position(traffic.hot_key), label).id("hot-key").tone(Tone::Warning);
        return [hot_marker]
            .into_iter()
            .chain(followed_marker.filter(|_| followed.key != traffic.hot_key))
            .collect();
    }
    if !context.is_story || clients.len() > MAX_MARKED_CLIENTS {
        return Vec::from_iter(followed_marker);
    }
    let latest_key = |(_, client): &(usize, &Client)| {
        let open = client.oldest_open().map(|OpenOperation { operation, .. }| operation);
        Some(open.or(client.latest_result().map(|(operation, _)| operation))?.key)
    };
    let mut keys: Vec<u64> = clients.iter().filter_map(latest_key).collect();
    keys.dedup();
    let marker = |key: u64| {
        let name = format_key(key);
        Marker::pointer(position(key), format!("hash({name})")).id(format!("key-{name}"))
    };
    keys.into_iter().map(marker).collect()
}
