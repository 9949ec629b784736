//! The board of a replica set: every member's oplog on one axis, and what has been rolled back.

use std::ops::Range;

use netsplit_sim::scene::{Bracket, Chip, Fill, Header, Marker, Note, Span, Tone, Track, Tracks};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::members::Members;
use super::{Rollback, commit_point, common_point, first_mismatch, uncommitted};
use crate::message::State;
use crate::server::Server;
use netsplit_parts::names::{format_key, format_value};

/// The axis moves in steps of this many entries, and shows at least three steps.
const STEP: u64 = 10;
/// How long rolled-back entries stay on the board.
const ROLLED_BACK_FOR: Nanos = 12 * SECOND;

/// Builds the board.
pub(super) fn board(members: &Members<'_>) -> Tracks {
    let window = window(members);
    let mut board = Tracks::new(text!("scene-mongodb-oplogs"), window.start, window.end);
    board.rows.extend(members.with_data().map(|server| oplog_row(members, server, window.start)));
    for server in members.with_data() {
        board.rows.extend(rollback(members, server).map(|rollback| rollback_row(members, server, rollback)));
        board.brackets.extend(at_risk(members, server).or_else(|| gap(members, server)));
    }
    let commit_point = Marker::line(commit_point(members).at, text!("scene-mongodb-commit-point"));
    board.markers.push(commit_point.id("commit-point"));
    board
}

/// Explains the colors and fills.
pub(super) fn legend(members: &Members<'_>) -> Vec<Chip> {
    let hue = members.newest.oplog.last().term.max(1) as u32;
    vec![
        Chip::new(text!("scene-mongodb-legend-committed")).hue(hue),
        Chip::new(text!("scene-mongodb-uncommitted")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-mongodb-legend-missing")).fill(Fill::Missing),
        Chip::new(text!("scene-mongodb-legend-rolled-back")).fill(Fill::Lost),
    ]
}

fn rollback<'a>(members: &Members<'_>, server: &'a Server) -> Option<&'a Rollback> {
    let elapsed = members.context.status(server.id.0).elapsed;
    server.last_rollback.0.as_ref().filter(|rollback| elapsed < rollback.at + ROLLED_BACK_FOR)
}

/// The visible positions: the ends of all oplogs, and everything in which they differ.
fn window(members: &Members<'_>) -> Range<u64> {
    let (mut first, mut last) = (u64::MAX, 0);
    for server in members.with_data() {
        first = first.min(common_point(server, members.newest));
        last = last.max(server.oplog.last().at);
        if let Some(Rollback { positions, .. }) = rollback(members, server) {
            (first, last) = (first.min(positions.start), last.max(positions.end));
        }
    }
    let end = (last + STEP / 2).next_multiple_of(STEP).max(3 * STEP);
    let margin = 2 + last.saturating_sub(first) / 8;
    (first.saturating_sub(margin) / STEP * STEP).min(end - 3 * STEP)..end
}

fn oplog_row(members: &Members<'_>, server: &Server, from: u64) -> Track {
    let mut row = Track::new(Header::node(server.id.0));
    let (base, uncommitted) = (server.oplog.base(), uncommitted(members, server));
    let dropped = Span::bar(from, base.at).label(text!("scene-mongodb-dropped"));
    row.push(dropped.fill(Fill::Faded));
    for span in terms(server, base.at.max(from)..uncommitted.start) {
        row.push(span);
    }
    for span in terms(server, base.at.max(uncommitted.start)..uncommitted.end) {
        row.push(span.id("uncommitted").fill(Fill::Pending));
    }
    let missing = uncommitted.end..members.newest.oplog.last().at;
    if common_point(server, members.newest) < uncommitted.end {
        return row.note(Note::new(text!("scene-mongodb-diverged"), Tone::Warning));
    }
    if !missing.is_empty() {
        let label = text!("scene-mongodb-behind", count = missing.end - missing.start);
        row.push(Span::bar(missing.start, missing.end).id("missing").fill(Fill::Missing).label(label));
    }
    row
}

/// One span for each term in a part of an oplog.
fn terms(server: &Server, mut positions: Range<u64>) -> Vec<Span> {
    let term_at = |at: u64| server.oplog.get(at + 1).map(|entry| entry.term);
    let mut spans = Vec::new();
    while let Some(term) = term_at(positions.start).filter(|_| !positions.is_empty()) {
        let end = first_mismatch(positions.start + 1..positions.end, |at| term_at(at) == Some(term));
        spans.push(Span::cells(positions.start, end).hue(term as u32));
        positions.start = end;
    }
    spans
}

fn rollback_row(members: &Members<'_>, server: &Server, rollback: &Rollback) -> Track {
    let Range { start, end } = rollback.positions;
    let has_acknowledged = server.undone.iter().any(|write| write.acknowledged);
    let note = match server.undone.iter().find(|write| write.shown) {
        _ if has_acknowledged => text!("scene-mongodb-lost-writes"),
        Some(write) => {
            text!("scene-mongodb-lost-read", key = format_key(write.key), value = format_value(write.value))
        }
        None => text!("scene-mongodb-lost-nothing"),
    };
    let is_harmful = server.undone.iter().any(|write| write.acknowledged || write.shown);
    let name = text!("scene-mongodb-rolled-back", node = members.context.name(server.id.0));
    Track::new(Header::new(name).id("rolled-back"))
        .with(Span::cells(start, end).id("rolled-back").fill(Fill::Lost))
        .note(Note::new(note, if is_harmful { Tone::Bad } else { Tone::Normal }))
}

/// Points out a member's uncommitted writes that a client relies on, because they were acknowledged or read.
fn at_risk(members: &Members<'_>, server: &Server) -> Option<Bracket> {
    let Range { start, end } = uncommitted(members, server);
    let node = members.context.name(server.id.0);
    let text = match server.acked_uncommitted.keys().filter(|at| **at > start).count() {
        0 if server.read_uncommitted.keys().any(|at| *at > start) => {
            text!("scene-mongodb-read-on", node = node)
        }
        0 => return None,
        count => text!("scene-mongodb-acknowledged-by", count = count, node = node),
    };
    Some(Bracket::new("uncommitted", start, end, Note::new(text, Tone::Warning)))
}

/// Points out the entries that a member needs next, if all other oplogs have dropped them.
fn gap(members: &Members<'_>, server: &Server) -> Option<Bracket> {
    let others = members.with_data().filter(|other| other.id != server.id);
    let (last, oldest) = (server.oplog.last().at, others.map(|other| other.oplog.base().at).min()?);
    (last < oldest && server.state != State::Startup2).then(|| {
        let text = text!("scene-mongodb-gap", node = members.context.name(server.id.0));
        Bracket::new("gap", last, oldest, Note::new(text, Tone::Bad))
    })
}
