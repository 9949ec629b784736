//! The board: every server's log on one axis, and the writes that a failover has discarded.

use std::ops::Range;

use netsplit_sim::scene::{Bracket, Chip, Fill, Header, Note, Span, Tone, Track, Tracks};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::{Discarded, Snapshot, acknowledged, common_prefix, first_mismatch, uncopied, writes_at_risk};
use crate::message::Entry;
use crate::server::Server;
use netsplit_parts::names::{format_key, format_value};

/// Logs up to this length show each write's key and value.
const SHORT_LOG: u64 = 5;
/// The axis moves in steps of this many entries, and shows at least three steps.
const STEP: u64 = 10;
/// How long discarded entries stay on the board.
const DISCARDED_FOR: Nanos = 12 * SECOND;

/// Builds the board.
pub(super) fn board(snapshot: &Snapshot<'_>) -> Tracks {
    let window = window(snapshot);
    let mut board = Tracks::new(text!("scene-sl-logs"), window.start, window.end).scale("scene-sl-scale");
    board.axis = text!("scene-sl-axis");
    if window.end > SHORT_LOG {
        board.subtitle = text!("scene-sl-subtitle");
    }
    board.rows.extend(snapshot.servers.iter().map(|server| log_row(snapshot, server, &window)));
    for server in &snapshot.servers {
        board.rows.extend(discarded(snapshot, server).map(|it| discarded_row(snapshot, server, it, &window)));
    }
    board.brackets.extend(snapshot.servers.iter().filter_map(|server| bracket(snapshot, server)));
    board
}

/// Explains the colors and fills.
pub(super) fn legend(snapshot: &Snapshot<'_>) -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-sl-legend-write")).hue(snapshot.newest.epoch.max(1) as u32),
        Chip::new(text!("scene-sl-legend-waiting")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-sl-legend-missing")).fill(Fill::Missing),
        Chip::new(text!("scene-sl-legend-discarded")).fill(Fill::Lost),
    ]
}

/// Returns the entries that a server has dropped recently.
pub(super) fn discarded<'a>(snapshot: &Snapshot<'_>, server: &'a Server) -> Option<&'a Discarded> {
    let elapsed = snapshot.context.status(server.me.0).elapsed;
    server.discarded.0.as_ref().filter(|discarded| elapsed < discarded.at + DISCARDED_FOR)
}

/// The visible positions: the ends of all logs, and everything in which they differ.
fn window(snapshot: &Snapshot<'_>) -> Range<u64> {
    let (mut first, mut last) = (u64::MAX, 0);
    for server in &snapshot.servers {
        first = first.min(common_prefix(server, snapshot.newest));
        last = last.max(server.log.len() as u64);
        if let Some(Discarded { positions, .. }) = discarded(snapshot, server) {
            (first, last) = (first.min(positions.start), last.max(positions.end));
        }
    }
    if last < SHORT_LOG {
        return 0..SHORT_LOG;
    }
    let end = (last + STEP / 2).next_multiple_of(STEP).max(3 * STEP);
    (first.saturating_sub(2) / STEP * STEP).min(end - 3 * STEP)..end
}

fn log_row(snapshot: &Snapshot<'_>, server: &Server, window: &Range<u64>) -> Track {
    let mut row = Track::new(Header::node(server.me.0));
    let (length, acknowledged) = (server.log.len() as u64, acknowledged(server));
    let uncopied =
        if writes_at_risk(snapshot, server) > 0 { uncopied(snapshot, server).start } else { acknowledged };
    let parts = [
        (window.start..uncopied, "", Fill::Solid),
        (uncopied..acknowledged, "uncopied", Fill::Solid),
        (acknowledged..length, "waiting", Fill::Pending),
    ];
    for (positions, id, fill) in parts {
        for span in entries(server, positions, window) {
            row.push(span.id(id).fill(fill));
        }
    }
    let (newest, common) = (snapshot.newest, common_prefix(server, snapshot.newest));
    if common < length {
        let text = text!("scene-sl-diverged", count = length - common, leader = snapshot.name(newest));
        return row.note(Note::new(text, Tone::Warning));
    }
    let missing = length..newest.log.len() as u64;
    if !missing.is_empty() {
        let label = text!("scene-sl-behind", count = missing.end - missing.start);
        row.push(Span::bar(missing.start, missing.end).id("missing").fill(Fill::Missing).label(label));
    }
    row
}

/// One span per entry of a short log, or per epoch of a longer one.
fn entries(server: &Server, mut positions: Range<u64>, window: &Range<u64>) -> Vec<Span> {
    let mut spans = Vec::new();
    while let Some(entry) = server.log.get(positions.start as usize).filter(|_| !positions.is_empty()) {
        let from = positions.start;
        let span = if window.end == SHORT_LOG {
            Span::cells(from, from + 1).label(describe(entry))
        } else {
            let same_epoch =
                |index| server.log.get(index as usize).is_some_and(|next| next.epoch == entry.epoch);
            Span::cells(from, first_mismatch(from + 1..positions.end, same_epoch))
                .label(entry.epoch.to_string())
        };
        positions.start = span.to;
        spans.push(span.hue(entry.epoch as u32));
    }
    spans
}

fn describe(entry: &Entry) -> String {
    format!("{} = {}", format_key(entry.operation.key), format_value(entry.operation.value))
}

fn discarded_row(
    snapshot: &Snapshot<'_>,
    server: &Server,
    discarded: &Discarded,
    window: &Range<u64>,
) -> Track {
    let Range { start, end } = discarded.positions;
    let (lost, leader) = (snapshot.count_lost(&discarded.entries), snapshot.name(snapshot.newest));
    let note = match (&*discarded.entries, (end - start).saturating_sub(lost)) {
        ([entry], _) if window.end == SHORT_LOG => describe(entry),
        _ if lost == 0 => text!("scene-sl-never-acknowledged"),
        (_, 0) => text!("scene-sl-never-copied", count = lost, leader = leader),
        (_, others) => text!("scene-sl-partly-lost", count = lost, others = others),
    };
    Track::new(Header::new(text!("scene-sl-discarded-by", node = snapshot.name(server))).id("discarded"))
        .with(Span::cells(start, end).id("discarded").fill(Fill::Lost))
        .note(Note::new(note, Tone::Bad))
}

/// Points out a leader's writes that are at risk, or else those that wait for followers.
fn bracket(snapshot: &Snapshot<'_>, leader: &Server) -> Option<Bracket> {
    let Range { start, end } = uncopied(snapshot, leader);
    let count = leader.pending_writes.len() as u64;
    let at_risk = writes_at_risk(snapshot, leader);
    if at_risk > 0 {
        let text = text!("scene-sl-only-on", count = at_risk, node = snapshot.name(leader));
        Some(Bracket::new("uncopied", start, end, Note::new(text, Tone::Warning)))
    } else if count > 0 && leader.needed() > 0 {
        let note = Note::new(text!("scene-sl-unconfirmed", count = count), Tone::Waiting);
        let first = acknowledged(leader);
        Some(Bracket::new("waiting", first, first + count, note))
    } else {
        None
    }
}
