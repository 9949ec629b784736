//! The board that compares the size of each replica's latest message with the size of one update.

use netsplit_sim::scene::{Board, Chip, Counter, Header, Scene, Span, Track, Tracks, count, decimal};
use netsplit_sim::text;

use crate::replica::Replica;
use crate::settings::ReplicationMode;
use crate::update::Update;

/// The axis grows in steps of this many bytes.
const AXIS_STEP: u64 = 6_000;

fn size(bytes: u64) -> String {
    if bytes < 1000 {
        format!("{} B", count(bytes))
    } else {
        format!("{} KB", decimal(bytes as f64 / 1000.0, 1))
    }
}

/// Adds the board, with its counters and legend.
pub(super) fn add(scene: &mut Scene, replicas: &[&Replica]) {
    let largest = replicas.iter().map(|replica| u64::from(*replica.last_message_bytes)).max().unwrap_or(0);
    let end = (largest + 1).next_multiple_of(AXIS_STEP);
    let mut tracks = Tracks::new(text!("scene-crdt-messages"), 0, end).axis(text!("scene-crdt-bytes"));
    for replica in replicas {
        let bytes = u64::from(*replica.last_message_bytes);
        let label = match replica.config.by {
            ReplicationMode::State => text!("scene-crdt-full-state", size = size(bytes)),
            ReplicationMode::Delta => text!("scene-crdt-delta", size = size(bytes)),
            ReplicationMode::Operations => text!("scene-crdt-operations", size = size(bytes)),
        };
        let bar = Span::bar(0, bytes).id("message").label(label).hue(1);
        tracks.rows.push(Track::new(Header::node(replica.me)).with(bar));
    }
    let update = u64::from(Update::BASE_BYTES);
    let bar = Span::bar(0, update).label(size(update)).hue(3);
    tracks.rows.push(Track::new(Header::new(text!("scene-crdt-one-update"))).with(bar));
    scene.board = Some(Board::Logs(tracks));

    let sent: u64 = replicas.iter().map(|replica| replica.sent).sum();
    let updates =
        replicas.iter().map(|replica| replica.durable.state.seen.vector()[replica.me as usize]).sum();
    scene.counters = vec![
        Counter::count(text!("scene-crdt-updates"), updates),
        Counter::count(text!("scene-crdt-traffic"), (sent + 500) / 1000).unit("KB"),
    ];
    scene.legend = vec![
        Chip::new(text!("scene-crdt-legend-message")).hue(1),
        Chip::new(text!("scene-crdt-one-update")).hue(3),
    ];
}
