//! The board that compares the replicas of one partition.

use netsplit_sim::scene::{
    Board, Bracket, Chip, Counter, Fill, Header, Marker, Note, Scene, Span, Tone, Track, Tracks, count,
};
use netsplit_sim::text;

use super::copies::{SingleCopy, common_prefix};
use super::{FIRST_HUE, Snapshot, axis, map};
use crate::{Acks, Broker, Replica};

/// Ranges below this fraction of the axis are ordinary replication lag, and are not pointed out.
const NOTICEABLE: u64 = 25;
/// Neither are ranges with fewer records than this.
const MIN_NOTICEABLE: u64 = 10;

pub(super) fn draw(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    let partition = snapshot.featured_partition();
    let lost = snapshot.lost();
    // The producers do not count per partition, so the loss can only be located if there is just one.
    let lost_row =
        (lost > 0 && snapshot.cluster.plan.config.partitions == 1).then(|| lost_row(snapshot, lost));
    let ends = snapshot.logs(partition).map(|(_, log)| log.end());
    let (from, to) = axis(
        0,
        ends.chain(lost_row.iter().flat_map(|row| &row.spans).map(|span| span.to)).max().unwrap_or(0),
    );
    let noticeable = ((to - from) / NOTICEABLE).max(MIN_NOTICEABLE);

    let mut board = Tracks::new(text!("scene-kafka-log", number = partition), from, to)
        .axis(text!("scene-kafka-offset"))
        .scale("scene-kafka-scale");
    if snapshot.cluster.plan.config.acks == Acks::All {
        board.subtitle = text!("scene-kafka-acks-all");
    }
    let brokers = snapshot
        .cluster
        .brokers()
        .filter(|broker| snapshot.partition(partition).replicas.contains(&broker.id));
    board.rows = brokers.map(|broker| replica_row(snapshot, broker, partition, noticeable)).collect();
    board.rows.extend(lost_row);
    board.markers = markers(snapshot, partition);
    let single_copy = snapshot.single_copy(partition).filter(|range| range.to >= range.from + noticeable);
    board.brackets.extend(match single_copy {
        Some(SingleCopy { broker: node, from, to }) => {
            let note =
                Note::new(text!("scene-kafka-only-on", broker = snapshot.context.name(node)), Tone::Warning);
            Some(Bracket::new("single-copy", from, to, note))
        }
        None => page_cache(snapshot, partition).filter(|bracket| bracket.to >= bracket.from + noticeable),
    });
    scene.board = Some(Board::Logs(board));
    scene.legend = legend(snapshot, partition);
    scene.counters =
        counters(snapshot, partition, lost, single_copy.map_or(0, |range| range.to - range.from));
}

fn markers(snapshot: &Snapshot<'_>, partition: u32) -> Vec<Marker> {
    let led_log = snapshot.cluster.log(partition).filter(|_| snapshot.cluster.has_leader(partition));
    let high_watermark =
        led_log.map(|log| Marker::line(log.high, text!("scene-kafka-high-watermark")).id("high-watermark"));
    let position = snapshot.consumers().find_map(|(node, consumer)| {
        let label = text!("scene-kafka-reads-here", consumer = snapshot.context.name(node));
        Some(Marker::pointer(consumer.positions.get(&partition)?.next?, label))
    });
    high_watermark.into_iter().chain(position).collect()
}

fn replica_row(snapshot: &Snapshot<'_>, broker: &Broker, partition: u32, noticeable: u64) -> Track {
    let mut row = Track::new(Header::node(broker.id).note(map::role(snapshot, broker, partition)));
    let (Some(replica), Some(authority)) = (broker.replicas.get(&partition), snapshot.cluster.log(partition))
    else {
        return row.note(Note::new(text!("scene-kafka-empty-disk"), Tone::Bad));
    };
    let (end, shared) = (replica.log.end(), common_prefix(&replica.log, authority));
    // A follower learns the high watermark late, and a restarted broker has only its checkpoint.
    let committed = if snapshot.cluster.has_leader(partition) {
        replica.log.high.max(authority.high.min(shared))
    } else {
        end
    };
    if shared == end && authority.end() >= end + noticeable {
        let label = text!("scene-kafka-ends-at", offset = count(end));
        row.push(Span::cells(end, authority.end()).fill(Fill::Missing).label(label));
    }
    push_records(&mut row, replica, committed, shared);
    if shared < end {
        row.note = Note::new(text!("scene-kafka-diverged"), Tone::Warning);
    } else if replica.history.truncated >= MIN_NOTICEABLE {
        row.note =
            Note::new(text!("scene-kafka-truncated", count = count(replica.history.truncated)), Tone::Bad);
    }
    row
}

/// Adds a replica's records, colored by leader epoch. Those from `shared` on are not in the leader's log.
fn push_records(row: &mut Track, replica: &Replica, committed: u64, shared: u64) {
    let (log, flushed) = (&replica.log, replica.history.flushed);
    let mut from = 0;
    while let Some(epoch) = log.epoch_at(from) {
        let cuts = [log.end_of_epoch(epoch).1, committed, flushed, shared];
        let to = cuts.into_iter().filter(|cut| *cut > from).fold(log.end(), u64::min);
        let fill = match (from < committed, from < flushed) {
            (false, _) => Fill::Pending,
            (true, false) => Fill::Tinted,
            (true, true) => Fill::Solid,
        };
        let span = Span::cells(from, to).hue(FIRST_HUE + epoch).fill(fill);
        row.push(if from < shared { span } else { span.id("diverged").tone(Tone::Warning) });
        from = to;
    }
}

/// Draws the lost records at the offsets that they had.
fn lost_row(snapshot: &Snapshot<'_>, lost: u64) -> Track {
    let from = snapshot.first_lost_offset().unwrap_or(0);
    Track::new(Header::new(text!("scene-kafka-lost-row")))
        .with(Span::cells(from, from + lost).id("lost").fill(Fill::Lost))
        .note(Note::new(text!("scene-kafka-lost-note", count = count(lost)), Tone::Bad))
}

/// Brackets the records that no replica has written to disk.
fn page_cache(snapshot: &Snapshot<'_>, partition: u32) -> Option<Bracket> {
    // In a story about something else, the bracket would distract.
    if !snapshot.context.subjects.is_empty() && !snapshot.context.is_subject("page-cache") {
        return None;
    }
    let replicas = snapshot.cluster.brokers().filter_map(|broker| broker.replicas.get(&partition));
    let flushed = replicas.map(|replica| replica.history.flushed).max()?;
    Some(Bracket::new(
        "page-cache",
        flushed,
        snapshot.cluster.log(partition)?.end(),
        text!("scene-kafka-not-on-disk"),
    ))
}

fn legend(snapshot: &Snapshot<'_>, partition: u32) -> Vec<Chip> {
    let mut legend = vec![
        Chip::new(text!("scene-kafka-legend-disk")).hue(FIRST_HUE),
        Chip::new(text!("scene-kafka-legend-cache")).hue(FIRST_HUE).fill(Fill::Tinted),
        Chip::new(text!("scene-uncommitted")).hue(FIRST_HUE).fill(Fill::Pending),
    ];
    let latest_epoch =
        snapshot.cluster.log(partition).and_then(|log| log.epoch_at(log.end().checked_sub(1)?));
    if let Some(epoch) = latest_epoch.filter(|epoch| *epoch > 0) {
        legend.push(Chip::new(text!("scene-kafka-legend-epoch")).hue(FIRST_HUE + epoch));
    }
    if snapshot.diverged(partition).is_some_and(|(from, to)| from < to) {
        legend.push(Chip::new(text!("scene-kafka-legend-diverged")).tone(Tone::Warning));
    }
    legend
}

fn counters(snapshot: &Snapshot<'_>, partition: u32, lost: u64, single_copy: u64) -> Vec<Counter> {
    let metadata = snapshot.partition(partition);
    // A crashed broker counts until the controller removes it from the ISR.
    let in_sync = metadata.isr.len();
    let risk = if lost == 0 && single_copy > 0 {
        Counter::problem(text!("scene-kafka-single-copy"), single_copy, Tone::Warning)
    } else {
        Counter::problem(text!("scene-kafka-lost"), lost, Tone::Bad)
    };
    let written = match snapshot.cluster.plan.config.acks {
        Acks::None => text!("scene-kafka-all-sent"),
        _ => text!("scene-kafka-acknowledged"),
    };
    let mut isr = Counter::part(text!("scene-kafka-in-sync"), in_sync as u64, metadata.replicas.len() as u64);
    if metadata.isr.iter().any(|broker| !snapshot.context.is_up(*broker)) {
        isr.tone = Tone::Warning;
    }
    vec![Counter::count(written, snapshot.acknowledged()), isr, risk]
}
