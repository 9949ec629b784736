//! A topic that a stream processor reads or writes, in a design: its connectors on the map, and a board with how far
//! each partition has been read and what open transactions hold back.

use netsplit_sim::scene::{
    Board, Chip, Counter, Fill, Group, NodeLabel, Note, Scene, Span, Tone, Track, Tracks, count,
};
use netsplit_sim::text;

use super::{FIRST_HUE, Snapshot, axis};
use crate::Log;
use crate::connector::Direction;
use crate::group_ids::Subscriber;

/// Adds a column with the connectors that read, or with those that write.
pub(super) fn draw_connectors(snapshot: &Snapshot<'_>, direction: Direction, scene: &mut Scene) {
    let (id, title, kind) = match direction {
        Direction::Source => ("sources", text!("scene-kafka-sources"), text!("scene-kafka-consumer")),
        Direction::Sink => ("sinks", text!("scene-kafka-sinks"), text!("scene-kafka-producer")),
    };
    let mut group = Group::boxed(id, title).column();
    for (node, connector) in
        snapshot.cluster.connectors().filter(|(_, connector)| connector.direction == direction)
    {
        let records = count(connector.records);
        let state = match direction {
            _ if !connector.is_used() => text!("scene-kafka-no-task").into(),
            Direction::Source => Note::new(text!("scene-kafka-records-read", count = records), Tone::Good),
            Direction::Sink => Note::new(text!("scene-kafka-records-sent", count = records), Tone::Good),
        };
        group.nodes.push(node);
        scene.labels.push(NodeLabel::new(node, kind.clone()).card(true).state(state));
    }
    if !group.nodes.is_empty() {
        scene.columns.push(group);
    }
}

pub(super) fn draw(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    let plan = snapshot.cluster.plan;
    let logs = || {
        (0..plan.config.partitions)
            .filter_map(|partition| Some((partition, snapshot.cluster.log(partition)?)))
    };
    let (from, to) = axis(0, logs().map(|(_, log)| log.end()).max().unwrap_or(0));
    let mut board = Tracks::new(text!("scene-kafka-topic"), from, to)
        .axis(text!("scene-kafka-offset"))
        .scale("scene-kafka-scale");
    for subscriber in plan.subscribers() {
        let listed = logs().filter(|(partition, _)| snapshot.is_listed(*partition));
        board.rows.extend(listed.map(|(partition, log)| row(snapshot, subscriber, partition, log, from)));
    }
    scene.board = Some(Board::Logs(board));
    scene.legend = vec![
        Chip::new(text!("scene-kafka-legend-read")).hue(FIRST_HUE),
        Chip::new(text!("scene-kafka-legend-waiting")).fill(Fill::Pending),
    ];
    let lag =
        snapshot.cluster.largest_lag(&|subscriber, partition| position(snapshot, subscriber, partition));
    scene.counters = vec![Counter::count(snapshot.lag_label(), lag)];
    if plan.connectors.sinks > 0 {
        scene.legend.extend([
            Chip::new(text!("scene-kafka-legend-held-back")).hue(FIRST_HUE).fill(Fill::Hatched),
            Chip::new(text!("scene-kafka-legend-aborted")).fill(Fill::Lost),
        ]);
        let held_back = logs().map(|(_, log)| log.high - log.last_stable_offset()).sum();
        scene.counters.push(Counter::count(text!("scene-kafka-held-back"), held_back));
    }
}

/// Returns the offset up to which a subscriber has fetched a partition. A group without a consumer for the partition
/// is at its committed offset.
fn position(snapshot: &Snapshot<'_>, subscriber: Subscriber, partition: u32) -> u64 {
    let cluster = &snapshot.cluster;
    let Subscriber::Group(id) = subscriber else { return cluster.source_position(partition).unwrap_or(0) };
    let positions =
        cluster.consumers_of(id).filter_map(|(_, consumer)| consumer.positions.get(&partition)?.next);
    let committed = || cluster.committed_offsets().get(&cluster.plan.offset_key(id, partition)).copied();
    positions.max().or_else(committed).unwrap_or(0)
}

fn row(
    snapshot: &Snapshot<'_>,
    subscriber: Subscriber,
    partition: u32,
    log: &Log,
    visible_from: u64,
) -> Track {
    let mut row = Track::new(snapshot.header(subscriber, partition));
    let read_until = position(snapshot, subscriber, partition).min(log.end());
    let held_from = if log.last_stable_offset() < log.high {
        log.last_stable_offset().max(read_until)
    } else {
        log.end()
    };
    let mut drawn_until = 0;
    for (from, to) in aborted_ranges(log, visible_from, held_from) {
        row.push(Span::cells(drawn_until, from.min(read_until)).hue(FIRST_HUE));
        row.push(Span::bar(drawn_until.max(read_until), from).id("lag").fill(Fill::Pending));
        row.push(Span::bar(from, to).id("aborted").fill(Fill::Lost));
        row.note = Note::new(text!("scene-kafka-legend-aborted"), Tone::Bad);
        drawn_until = to;
    }
    row.push(Span::cells(drawn_until, read_until).hue(FIRST_HUE));
    row.push(Span::bar(drawn_until.max(read_until), held_from).id("lag").fill(Fill::Pending));
    let held_back = Span::bar(held_from, log.end()).id("held-back").hue(FIRST_HUE).fill(Fill::Hatched);
    row.push(held_back.label(text!("scene-kafka-uncommitted")));
    row
}

/// Returns the ranges between the offsets `from` and `until` that have aborted records, in order. The transactions of
/// several sinks overlap, so their ranges are merged.
fn aborted_ranges(log: &Log, from: u64, until: u64) -> Vec<(u64, u64)> {
    let mut ranges: Vec<(u64, u64)> = Vec::new();
    for aborted in log.transactions.aborted(from).filter(|aborted| aborted.first < until) {
        match ranges.last_mut() {
            Some(later) if later.0 <= aborted.marker => later.0 = later.0.min(aborted.first),
            _ => ranges.push((aborted.first, until.min(aborted.marker + 1))),
        }
    }
    ranges.reverse();
    ranges
}
