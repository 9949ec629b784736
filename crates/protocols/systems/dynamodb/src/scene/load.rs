//! The key space: each partition's range of hashes, and how much of its write capacity it uses.

use netsplit_parts::names::format_key;
use netsplit_sim::scene::{
    Board, Chip, Counter, Fill, Header, Marker, Scene, Span, Tone, Track, Tracks, count,
};
use netsplit_sim::text;

use super::Cluster;
use crate::params::{Layout, PARTITION_LIMITS};

/// The length of the axis, which stands for all hashes.
const WIDTH: u64 = 1 << HASH_BITS;
const HASH_BITS: u32 = 16;
/// A partition's limit in write units per second.
const LIMIT: u64 = PARTITION_LIMITS[1];

/// A partition's part of the axis, and its writes in the last full second.
struct Load {
    partition: u32,
    from: u64,
    to: u64,
    units: u64,
    throttled_writes: u64,
    hot_key: Option<u64>,
}

fn load(cluster: &Cluster<'_>, partition: u32) -> Load {
    let edge = |partition: u32| WIDTH * u64::from(partition) / u64::from(cluster.layout.config.partitions);
    let leader = cluster.leader(0, partition);
    let units = leader.map_or(0, |leader| leader.meter.last(cluster.elapsed(leader)) / 2);
    Load {
        partition,
        from: edge(partition),
        to: edge(partition + 1),
        units,
        throttled_writes: leader.map_or(0, |leader| leader.recent.throttled.last(cluster.elapsed(leader))),
        hot_key: leader.and_then(|leader| leader.recent.hot_key()).filter(|_| units >= LIMIT / 4),
    }
}

pub(super) fn add_to(scene: &mut Scene, cluster: &Cluster<'_>) {
    let config = &cluster.layout.config;
    let loads: Vec<Load> = (0..config.partitions).map(|partition| load(cluster, partition)).collect();
    let used: u64 = loads.iter().map(|load| load.units).sum();
    let mut table = Track::new(Header::new(text!("scene-dynamodb-whole-table")).id("table-capacity"));
    push_gauge(&mut table, Span::bar(0, WIDTH).fill(Fill::Tinted), used, config.write_units);

    let mut board =
        Tracks::new(text!("scene-dynamodb-load"), 0, WIDTH).subtitle(text!("scene-dynamodb-load-subtitle"));
    board.rows =
        vec![range_row(cluster, &loads), usage_row(cluster, &loads), throttled_row(cluster, &loads), table];
    board.markers.extend(loads.iter().filter_map(|load| load.hot_key).map(|key| {
        let label = text!("scene-dynamodb-hot-key", key = format_key(key));
        Marker::pointer(position(key), label).id("hot-key").tone(Tone::Warning)
    }));
    let followed = cluster.key.filter(|key| loads.iter().all(|load| load.hot_key != Some(*key)));
    board.markers.extend(followed.map(|key| {
        Marker::pointer(position(key), text!("scene-key-marker", key = format_key(key))).id("key")
    }));
    scene.board = Some(Board::KeySpace(board));

    let busiest = loads.iter().map(|load| load.units).max().unwrap_or(0);
    let throttled = cluster.context.total(super::THROTTLED_REQUESTS);
    scene.counters = vec![
        percentage(text!("scene-dynamodb-table-usage"), used, config.write_units),
        percentage(text!("scene-dynamodb-busiest"), busiest, LIMIT),
        Counter::problem(text!("scene-dynamodb-throttled-total"), throttled, Tone::Bad),
    ];
    scene.legend = vec![
        Chip::new(text!("scene-dynamodb-used")).hue(1),
        Chip::new(text!("scene-dynamodb-unused")).fill(Fill::Missing),
        Chip::new(text!("scene-dynamodb-throttled")).fill(Fill::Lost),
    ];
}

fn position(key: u64) -> u64 {
    Layout::hash(key) >> (u64::BITS - HASH_BITS)
}

fn percentage(label: String, used: u64, limit: u64) -> Counter {
    let tone = if used >= limit { Tone::Warning } else { Tone::Normal };
    Counter::count(label, used * 100 / limit.max(1)).unit("%").tone(tone)
}

/// Fills `bar` in proportion to `used`, and labels the longer of its two parts.
fn push_gauge(row: &mut Track, bar: Span, used: u64, limit: u64) {
    let (to, level) = (bar.to, bar.from + (bar.to - bar.from) * used.min(limit) / limit.max(1));
    let label = text!("scene-dynamodb-units-used", part = count(used), total = count(limit));
    let (used_label, unused_label) =
        if used * 2 >= limit { (label, String::new()) } else { (String::new(), label) };
    let mut filled = bar.label(used_label);
    filled.to = level;
    let unused = Span::bar(level, to).id(filled.id.clone()).fill(Fill::Missing).label(unused_label);
    row.push(filled);
    row.push(unused);
}

fn range_row(cluster: &Cluster<'_>, loads: &[Load]) -> Track {
    let ranges = loads.iter().map(|load| {
        let label = text!("scene-dynamodb-partition", name = cluster.layout.name(load.partition));
        let bar = Span::bar(load.from, load.to).id(cluster.partition_id(load.partition));
        bar.hue(load.partition + 1).fill(Fill::Tinted).label(label)
    });
    ranges.fold(Track::new(Header::new(text!("scene-dynamodb-hash-range"))), Track::with)
}

fn usage_row(cluster: &Cluster<'_>, loads: &[Load]) -> Track {
    let mut row = Track::new(Header::new(text!("scene-dynamodb-write-units")).id("load"));
    for load in loads {
        // The id also keeps the empty gauges of neighboring partitions from being merged.
        let bar =
            Span::bar(load.from, load.to).id(cluster.partition_id(load.partition)).hue(load.partition + 1);
        push_gauge(&mut row, bar, load.units, LIMIT);
    }
    row
}

fn throttled_row(cluster: &Cluster<'_>, loads: &[Load]) -> Track {
    let bars = loads.iter().map(|load| {
        let units = (load.throttled_writes * cluster.layout.config.item).min(LIMIT);
        let bar = Span::bar(load.from, load.from + (load.to - load.from) * units / LIMIT).id("throttled");
        bar.fill(Fill::Lost)
            .label(text!("scene-dynamodb-writes-rejected", count = count(load.throttled_writes)))
    });
    bars.fold(Track::new(Header::new(text!("scene-dynamodb-throttled"))), Track::with)
}
