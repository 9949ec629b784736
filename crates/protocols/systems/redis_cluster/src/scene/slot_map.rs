//! The board that shows which hash slots each server holds.

use netsplit_parts::followed_key::FollowedKey;
use netsplit_sim::scene::{
    AxisTick, Board, Bracket, Chip, Fill, Header, Note, Scene, Span as Bar, Tone, Track, Tracks, Transfer,
    TransferRows, count,
};
use netsplit_sim::text;

use super::Cluster;
use crate::slots::SLOTS;
use crate::{Server, Span, describe_key};

/// Converts an inclusive range of slots to positions on the axis.
fn extent(span: Span) -> (u64, u64) {
    (span.from.into(), u64::from(span.to) + 1)
}

pub(super) fn add_board(scene: &mut Scene, cluster: &Cluster<'_>, followed: &FollowedKey<'_>) {
    let mut tracks = Tracks::new(text!("scene-redis-slots"), 0, SLOTS.into()).axis(text!("scene-redis-slot"));
    if cluster.servers.first().is_some_and(|server| server.plan.config.replicas > 0) {
        tracks.subtitle = text!("scene-redis-asynchronous");
    }
    tracks.ticks = (0..=4)
        .map(|quarter| quarter * u64::from(SLOTS) / 4)
        .map(|slot| AxisTick { position: slot, label: count(slot) })
        .collect();
    tracks.rows = cluster.servers.iter().map(|server| row(cluster, server)).collect();
    tracks.brackets = brackets(cluster);
    let slot = cluster.servers.first().map_or(0, |server| u64::from(server.plan.slot_of(followed.key)));
    if let Some(mut marker) = followed.marker(slot) {
        let has_tags = cluster.servers.first().is_some_and(|server| server.plan.config.tags);
        marker.label =
            text!("scene-redis-key-slot", key = describe_key(followed.key, has_tags), slot = count(slot));
        tracks.markers.push(marker);
    }
    for (target, server) in cluster.servers.iter().enumerate() {
        for (span, source) in server.importing.runs_in(Span::ALL) {
            let Some(source) = cluster.servers.iter().position(|other| Some(other.id) == source) else {
                continue;
            };
            let (from, to) = extent(span);
            let hue = cluster.shard_number(server);
            tracks.rows[target].push(Bar::bar(from, to).id("migrating").hue(hue).fill(Fill::Pending));
            tracks.transfers.push(Transfer::new(TransferRows { source, target }, from, to).hue(hue));
        }
    }
    scene.board = Some(Board::KeySpace(tracks));
    scene.legend = vec![
        Chip::new(text!("scene-redis-legend-master")).hue(1),
        Chip::new(text!("scene-redis-legend-replica")).hue(1).fill(Fill::Tinted),
        Chip::new(text!("scene-redis-legend-migrating")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-redis-legend-unreachable")).fill(Fill::Lost),
    ];
}

fn row(cluster: &Cluster<'_>, server: &Server) -> Track {
    let is_up = cluster.context.is_up(server.id);
    let hue = cluster.shard_number(server);
    let mut row = Track::new(Header::node(server.id)).note(row_note(cluster, server));
    for span in server.slots.of(server.shard_master()) {
        let (from, to) = extent(span);
        let bar = Bar::bar(from, to).id(format!("slots-{}", cluster.context.name(server.id))).hue(hue);
        row.push(match (is_up, server.leads()) {
            (false, _) => bar.fill(Fill::Lost).label(text!("scene-crashed")),
            (true, false) => bar.fill(Fill::Tinted).label(text!("scene-redis-replica")),
            (true, true) if !server.is_cluster_ok => bar.fill(Fill::Hatched).label(refusal(server)),
            (true, true) => bar.label(text!("scene-redis-slot-count", slots = count(span.width().into()))),
        });
    }
    row
}

/// Says why a master answers every command with CLUSTERDOWN.
fn refusal(server: &Server) -> String {
    if server.reaches_majority() {
        text!("scene-redis-cluster-down")
    } else {
        text!("scene-redis-in-minority")
    }
}

fn row_note(cluster: &Cluster<'_>, server: &Server) -> Note {
    let is_unacknowledged = server.plan.config.wait > 0;
    match (cluster.stranded_writes(server), *server.discarded) {
        (0, 0) => Note::default(),
        (0, writes) if is_unacknowledged => text!("scene-redis-dropped", count = writes).into(),
        (0, writes) => Note::new(text!("scene-redis-lost", count = writes), Tone::Bad),
        (writes, _) if is_unacknowledged => text!("scene-redis-unconfirmed", count = writes).into(),
        (writes, _) => Note::new(text!("scene-redis-only-here", count = writes), Tone::Warning),
    }
}

/// Points out the slots that two masters claim, and those whose master is down.
fn brackets(cluster: &Cluster<'_>) -> Vec<Bracket> {
    let bracket = |(span, owner): (Span, Option<u32>)| {
        let is_rival = |server: &&Server| {
            Some(server.id) != owner
                && cluster.context.is_up(server.id)
                && cluster.owners.count(server.id) == 0
                && server.slots.owner(span.from) == Some(server.id)
        };
        let (id, note) = if !owner.is_some_and(|owner| cluster.context.is_up(owner)) {
            ("unserved", Note::new(text!("scene-redis-no-master"), Tone::Bad))
        } else if cluster.servers.iter().any(is_rival) {
            ("two-masters", Note::new(text!("scene-redis-two-masters"), Tone::Warning))
        } else {
            return None;
        };
        let (from, to) = extent(span);
        Some(Bracket::new(id, from, to, note))
    };
    cluster.owners.runs_in(Span::ALL).into_iter().filter_map(bracket).collect()
}
