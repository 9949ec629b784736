//! The board of checkpoints, logs and watermarks. Sequence number `s` covers the axis from `s - 1` to `s`.

use netsplit_sim::scene::{Chip, Fill, Header, Marker, Span, Track, Tracks};
use netsplit_sim::text;

use super::{Observer, state};
use crate::replica::Replica;
use crate::view::view_hue;

const CHECKPOINT_HUE: u32 = 3;
/// The axis reaches back at most this many checkpoints to include a lagging replica.
const MAX_PAST_CHECKPOINTS: u64 = 5;

pub(crate) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-pbft-legend-checkpoint")).hue(CHECKPOINT_HUE).fill(Fill::Tinted),
        Chip::new(text!("scene-pbft-legend-executed")).hue(1),
        Chip::new(text!("scene-pbft-legend-unexecuted")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-pbft-legend-missing")).fill(Fill::Missing),
    ]
}

pub(crate) fn board(observer: &Observer<'_>) -> Tracks {
    let (_, first) = observer.replicas[0];
    let furthest = observer.correct().max_by_key(|replica| replica.log.stable).unwrap_or(first);
    let (low, high) = (furthest.log.stable.sequence, furthest.high_watermark());
    let interval = furthest.config.checkpoint_interval;
    let oldest =
        observer.correct().map(|replica| replica.log.snapshot.checkpoint.sequence).min().unwrap_or(low);
    let from = oldest.saturating_sub(2 * interval).max(low.saturating_sub(MAX_PAST_CHECKPOINTS * interval));
    let mut board = Tracks::new(text!("scene-pbft-logs"), from, high + interval.div_ceil(4))
        .axis(text!("scene-pbft-axis"));
    let executed = observer.highest(|replica| replica.executed);
    board.rows = observer.replicas.iter().map(|(node, replica)| track(*node, replica, executed)).collect();
    board.markers = vec![
        Marker::line(low, text!("scene-pbft-low-watermark")).id("low-watermark"),
        Marker::line(high, text!("scene-pbft-high-watermark")).id("high-watermark"),
    ];
    board
}

fn track(node: u32, replica: &Replica, highest_executed: u64) -> Track {
    let sequence = replica.log.snapshot.checkpoint.sequence;
    let checkpoint = Span::bar(0, sequence).id("checkpoint").hue(CHECKPOINT_HUE).fill(Fill::Tinted);
    let mut track = Track::new(Header::node(node))
        .with(checkpoint.label(text!("scene-pbft-checkpoint", sequence = sequence)))
        .with(Span::bar(replica.executed, highest_executed).id("missing").fill(Fill::Missing));
    for entry in replica.log.slots.values().filter_map(|slot| slot.committed.or(slot.accepted)) {
        let (id, fill) = if entry.sequence <= replica.executed {
            ("executed", Fill::Solid)
        } else {
            ("unexecuted", Fill::Pending)
        };
        track.push(
            Span::cells(entry.sequence - 1, entry.sequence).id(id).hue(view_hue(entry.view)).fill(fill),
        );
    }
    if replica.log.is_changing_view || replica.lacks_state() { track.note(state(replica)) } else { track }
}
