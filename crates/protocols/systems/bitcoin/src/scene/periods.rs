//! The board for the difficulty: the time per block, above the hash rate and the difficulty periods.

use netsplit_sim::scene::{
    AxisTick, Chip, Curve, CurveKind, CurvePoint, Fill, Graph, GraphLevel, Header, Marker, Span, Track,
    Tracks, count, decimal,
};
use netsplit_sim::small;
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::tree::ROW_HUES;
use super::{World, percent, percent_text};
use crate::block::START_HEIGHT;
use crate::difficulty::relative;
use crate::metrics::minutes_per_block;
use crate::params::MINUTE;

const DAY: Nanos = 24 * 60 * MINUTE;
/// The board shows at most this many periods.
const MAX_PERIODS: u64 = 40;
const MAX_POINTS: u64 = 48;
/// With Bitcoin's settings, each point of the curve is the mean of 144 blocks.
const POINTS_PER_PERIOD: u64 = 14;
/// With fewer blocks, the curve would show mostly noise.
const MIN_BLOCKS_PER_POINT: u64 = 48;
const HASH_RATE_HUE: u32 = ROW_HUES[0];
const DIFFICULTY_HUE: u32 = ROW_HUES[1];

pub(super) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-bitcoin-legend-hash-rate")).hue(HASH_RATE_HUE).fill(Fill::Tinted),
        Chip::new(text!("scene-bitcoin-legend-period")).hue(DIFFICULTY_HUE).fill(Fill::Tinted),
    ]
}

pub(super) fn board(world: &World<'_>) -> Tracks {
    let (best, length, now) = (world.best, world.config.retarget_blocks, world.context.now());
    let first_height = ((best.height / length + 1).saturating_sub(MAX_PERIODS) * length).max(START_HEIGHT);
    let from = best.at(first_height).time.min(now);
    // The axis grows in steps of half a period, with room for the curve's label.
    let step = (length * world.config.block_interval / 2).min(7 * DAY);
    let to = (now + (now - from) / 8 + 1).next_multiple_of(step);
    let mut tracks = Tracks::new(text!("scene-bitcoin-pace"), from, to)
        .subtitle(text!("scene-bitcoin-periods-key", count = count(length)));
    tracks.ticks = ticks(from, to);
    tracks.graphs.push(pace(world, first_height));
    tracks.rows = vec![hash_rate(world), difficulty(world, first_height)];
    let latest_change = best.at(best.height / length * length);
    if latest_change.difficulty != latest_change.previous().difficulty {
        tracks.markers.push(Marker::line(latest_change.time, text!("scene-bitcoin-retarget")).id("retarget"));
    }
    tracks
}

fn ticks(from: Nanos, to: Nanos) -> Vec<AxisTick> {
    let steps = [MINUTE, 10 * MINUTE, 60 * MINUTE, DAY / 4, DAY, 7 * DAY];
    let step = steps.into_iter().find(|step| (to - from) / step <= 8).unwrap_or(14 * DAY);
    let label = |time: Nanos| match step {
        DAY.. => text!("scene-bitcoin-day", day = time / DAY),
        _ => format!("{}:{:02}", time / MINUTE / 60, time / MINUTE % 60),
    };
    (from.div_ceil(step)..=to / step)
        .map(|index| AxisTick { position: index * step, label: label(index * step) })
        .collect()
}

fn pace(world: &World<'_>, first_height: u64) -> Graph {
    let best = world.best;
    let min_stride = world.config.retarget_blocks.div_ceil(POINTS_PER_PERIOD).max(MIN_BLOCKS_PER_POINT);
    let stride = min_stride * (best.height - first_height).div_ceil(min_stride * MAX_POINTS).max(1);
    let ends =
        (first_height / stride + 2..=(best.height + 1) / stride).map(|index| best.at(index * stride - 1));
    let mut points: Vec<CurvePoint> = ends
        .map(|end| {
            let minutes = end.time.saturating_sub(end.at(end.height - stride).time) as f64 / MINUTE as f64;
            CurvePoint { position: end.time, value: minutes / stride as f64 }
        })
        .collect();
    let current = minutes_per_block(best);
    points.extend(current.map(|minutes| CurvePoint { position: best.time, value: minutes }));
    let target = world.config.block_interval as f64 / MINUTE as f64;
    let level = |factor: f64| GraphLevel {
        value: target * factor,
        label: format!("{} min", decimal(target * factor, u32::from(target < 2.0))),
    };
    let highest =
        points.iter().map(|CurvePoint { value: minutes, .. }| minutes / target).fold(3.0, f64::max).ceil();
    let label = current.map(|minutes| format!("{} min", decimal(minutes, 1))).unwrap_or_default();
    let mut graph = Graph { levels: [0.0, 1.0, 2.0, highest].map(level).into(), ..Graph::default() };
    graph.curves.push(Curve::new("pace", label, vec![points]).kind(CurveKind::Measurement));
    graph
}

/// Shows the hash rate falling as each miner that is now stopped has stopped.
fn hash_rate(world: &World<'_>) -> Track {
    let mut stops: Vec<(Nanos, f64)> =
        world.nodes.iter().filter_map(|node| Some((node.saved.stopped_at?, node.share()))).collect();
    small::sort_by_key(&mut stops, |(time, _)| *time);
    let mut track = Track::new(Header::new(text!("scene-bitcoin-hash-rate")));
    let (mut from, mut share) = (0, 1.0);
    for (until, lost) in stops.into_iter().chain([(world.context.now(), 0.0)]) {
        let id = if from == 0 { "" } else { "hash-rate" };
        track.push(
            Span::bar(from, until).id(id).label(percent_text(share)).hue(HASH_RATE_HUE).fill(Fill::Tinted),
        );
        (from, share) = (until, f64::max(share - lost, 0.0));
    }
    track
}

fn difficulty(world: &World<'_>, first_height: u64) -> Track {
    let (best, length) = (world.best, world.config.retarget_blocks);
    let mut track = Track::new(Header::new(text!("scene-bitcoin-difficulty")));
    for period in first_height / length..=best.height / length {
        let (first, mined) = (best.at(period * length), (best.height + 1 - period * length).min(length));
        let is_current = period == best.height / length;
        let until = if is_current { world.context.now() } else { best.at((period + 1) * length).time };
        let difficulty = relative(first.difficulty);
        let progress =
            text!("scene-bitcoin-period", percent = percent(difficulty), count = count(length + 1 - mined));
        let label = if is_current { progress } else { percent_text(difficulty) };
        let span = Span::bar(first.time, until).id(if is_current { "period" } else { "" }).label(label);
        track.spans.push(span.hue(DIFFICULTY_HUE).fill(Fill::Tinted));
    }
    track
}
