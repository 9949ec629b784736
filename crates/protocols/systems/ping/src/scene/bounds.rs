//! The board that compares each machine's estimate of one clock with that clock's true offset.

use netsplit_sim::node::NodeId;
use netsplit_sim::scene::{
    AxisTick, Board, Chip, Header, Marker, Note, Scene, Span, Tone, Track, Tracks, duration,
};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::{Cluster, signed_milliseconds};
use crate::estimate::Estimate;

pub(super) const ID: &str = "estimate";

/// The number of ticks on each side of zero.
const TICKS: i64 = 2;

pub(super) fn add_to(scene: &mut Scene, cluster: &Cluster<'_>) {
    // The clock that is furthest off, or that of n2 if all are correct.
    let target =
        cluster.nodes().max_by_key(|node| (cluster.error(*node).unsigned_abs(), *node == 1)).unwrap_or(1);
    let estimate = |node: u32| {
        cluster.machines[node as usize].filtered(NodeId(target), cluster.context.status(node).clock)
    };
    let observers: Vec<(u32, Option<Estimate>)> =
        cluster.nodes().filter(|node| *node != target).map(|node| (node, estimate(node))).collect();
    let reach = observers.iter().map(|(node, estimate)| {
        let bound =
            estimate.map_or(0, |estimate| estimate.offset.unsigned_abs().saturating_add(estimate.error));
        bound.max(cluster.true_offset(*node, target).unsigned_abs())
    });
    let zero = half_width(reach.max().unwrap_or(0));

    let name = cluster.context.name(target);
    let mut board = Tracks::new(text!("scene-ping-bounds", node = name), 0, 2 * zero)
        .subtitle(text!("scene-ping-bounds-subtitle"))
        .axis(text!("scene-ping-offset-axis"));
    let ticks = (-TICKS..=TICKS).map(|tick| tick * zero as i64 / TICKS);
    board.ticks = ticks
        .map(|offset| AxisTick {
            position: zero.saturating_add_signed(offset),
            label: format!("{} ms", signed_milliseconds(offset)),
        })
        .collect();
    let truth = |node: u32| cluster.true_offset(node, target);
    board.rows =
        observers.iter().map(|&(node, estimate)| row(cluster, node, estimate, truth(node), zero)).collect();
    if let Some(&(node, estimate)) = observers.first() {
        board
            .markers
            .push(Marker::line(zero.saturating_add_signed(truth(node)), text!("scene-ping-true-offset")));
        scene.counters = cluster.offset_counters(node, target, estimate);
    }
    scene.board = Some(Board::Clocks(board));
    scene.legend = vec![
        Chip::new(text!("scene-ping-within-bound")).tone(Tone::Good),
        Chip::new(text!("scene-ping-outside-bound")).tone(Tone::Bad),
    ];
}

/// Half the length of an axis that reaches this far from zero. It grows by doubling, so that it rarely changes.
fn half_width(reach: Nanos) -> Nanos {
    const SMALLEST: Nanos = 50 * MILLISECOND;
    SMALLEST * (reach + reach / 8).div_ceil(SMALLEST).next_power_of_two()
}

fn row(cluster: &Cluster<'_>, node: u32, estimate: Option<Estimate>, truth: i64, zero: Nanos) -> Track {
    let label = text!("scene-ping-estimate-of", node = cluster.context.name(node));
    let row = Track::new(Header::new(label).hue(node + 1));
    let Some(estimate) = estimate else { return row.note(text!("scene-ping-no-sample")) };
    let note = if estimate.allows(truth) {
        Note::new(
            format!("{} ± {}", signed_milliseconds(estimate.offset), duration(estimate.error)),
            Tone::Good,
        )
    } else {
        Note::new(text!("scene-ping-off-by", error = duration(truth.abs_diff(estimate.offset))), Tone::Bad)
    };
    let center = zero.saturating_add_signed(estimate.offset);
    let (from, to) = (center.saturating_sub(estimate.error), center.saturating_add(estimate.error));
    row.with(Span::interval(from, to, zero.saturating_add_signed(truth)).id(ID).tone(note.tone)).note(note)
}
