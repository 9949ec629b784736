//! The board that shows the results topic, and the open transactions that hold its readers back.

use netsplit_sim::scene::{
    Board, Chip, Counter, Fill, Header, Marker, Note, Scene, Span, Tone, Track, Tracks, count,
};
use netsplit_sim::text;

use super::{FIRST_HUE, Snapshot, axis};
use crate::coordinator::node_of;
use crate::{Isolation, Log, Reader};

/// Healthy transactions rarely hold back this many results in a partition.
const BACKLOG: u64 = 50;

/// Returns the log of each results partition, with the offset key of its input.
fn logs<'a>(snapshot: &Snapshot<'a>) -> impl Iterator<Item = (u32, &'a Log)> {
    let plan = snapshot.cluster.plan;
    let sources = plan.offset_keys().filter(|_| plan.config.results());
    sources.filter_map(|source| Some((source, snapshot.cluster.log(plan.result_partition(source))?)))
}

fn held_back(log: &Log) -> u64 {
    log.high.saturating_sub(log.last_stable_offset())
}

/// Whether an open transaction keeps this reader from a noticeable number of results.
pub(super) fn is_blocked(snapshot: &Snapshot<'_>, reader: &Reader) -> bool {
    reader.isolation == Isolation::ReadCommitted && logs(snapshot).any(|(_, log)| held_back(log) >= BACKLOG)
}

pub(super) fn draw(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    let (from, to) = axis(0, logs(snapshot).map(|(_, log)| log.end()).max().unwrap_or(0));
    let mut board = Tracks::new(text!("scene-kafka-results"), from, to)
        .axis(text!("scene-kafka-offset"))
        .scale("scene-kafka-scale");
    let is_listed =
        |(key, _): &(u32, &Log)| snapshot.is_listed(snapshot.cluster.plan.split_offset_key(*key).1);
    for (source, log) in logs(snapshot).filter(is_listed) {
        board.rows.push(row(snapshot, source, log, from));
    }
    let blocked =
        logs(snapshot).filter(|(_, log)| held_back(log) >= BACKLOG).max_by_key(|(_, log)| held_back(log));
    if let Some((_, log)) = blocked {
        board.markers.push(
            Marker::line(log.last_stable_offset(), text!("scene-kafka-stable-offset"))
                .id("last-stable-offset"),
        );
    }
    scene.board = Some(Board::Logs(board));
    scene.legend = vec![
        Chip::new(text!("scene-kafka-legend-readable")).hue(FIRST_HUE),
        Chip::new(text!("scene-kafka-legend-held-back")).hue(FIRST_HUE).fill(Fill::Hatched),
        Chip::new(text!("scene-kafka-legend-aborted")).fill(Fill::Lost),
    ];

    let readers = || snapshot.cluster.nodes.iter().filter_map(|(_, member)| member.reader());
    let tone = if blocked.is_some() { Tone::Warning } else { Tone::Normal };
    scene.counters = vec![
        Counter::count(text!("scene-kafka-results-total"), readers().map(Reader::total_results).sum()),
        Counter::count(text!("scene-kafka-held-back"), logs(snapshot).map(|(_, log)| held_back(log)).sum())
            .tone(tone),
        Counter::problem(
            text!("scene-kafka-duplicates"),
            readers().map(Reader::total_duplicates).sum(),
            Tone::Bad,
        ),
    ];
}

fn row(snapshot: &Snapshot<'_>, source: u32, log: &Log, visible_from: u64) -> Track {
    let plan = snapshot.cluster.plan;
    let mut row = Track::new(Header::new(plan.name(plan.result_partition(source))));
    row.push(Span::cells(0, log.last_stable_offset()).id("results").hue(FIRST_HUE));
    let hidden =
        Span::bar(log.last_stable_offset(), log.end()).id("held-back").hue(FIRST_HUE).fill(Fill::Hatched);
    let label = text!("scene-kafka-held-note", count = count(held_back(log)));
    row.push(if held_back(log) >= BACKLOG { hidden.tone(Tone::Warning).label(label) } else { hidden });

    let writer = |producer: u64| snapshot.context.name(node_of(producer).0);
    let oldest_open = log.transactions.open.iter().min_by_key(|(_, (first, _))| *first);
    let is_stuck =
        |producer: u64| held_back(log) >= BACKLOG || !snapshot.context.is_running(node_of(producer).0);
    if let Some(aborted) = log.transactions.aborted(visible_from).next() {
        row.push(Span::point(aborted.first).id("aborted").fill(Fill::Lost));
        row.note = text!("scene-kafka-aborted", consumer = writer(aborted.producer)).into();
    }
    if let Some((producer, _)) = oldest_open.filter(|(producer, _)| is_stuck(**producer)) {
        row.note = Note::new(text!("scene-kafka-left-open", consumer = writer(*producer)), Tone::Warning);
    }
    row
}
