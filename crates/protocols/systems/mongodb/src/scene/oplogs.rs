//! The board of a replica set: every member's oplog on one axis, and what has been rolled back.

use std::ops::Range;

use netsplit_sim::scene::{Bracket, Chip, Fill, Folding, Header, Marker, Note, Span, Tone, Track, Tracks};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::members::Members;
use super::{Rollback, commit_point, common_point, uncommitted};
use crate::message::State;
use crate::oplog::Op;
use crate::server::Server;
use netsplit_parts::log_board::{command_label, runs};
use netsplit_parts::names::{format_key, format_value};

/// How long rolled-back entries stay on the board.
const ROLLED_BACK_FOR: Nanos = 12 * SECOND;

pub(super) fn board(members: &Members<'_>) -> Tracks {
    let last = members.with_data().map(|server| server.oplog.last().at).max().unwrap_or(0);
    let folding = Folding::new("scene-log-entries").quorum(members.newest.set.majority() as u32);
    let mut board = Tracks::new(text!("scene-mongodb-oplogs"), 0, last).folding(folding);
    board.rows.extend(members.with_data().map(|server| oplog_row(members, server)));
    for server in members.with_data() {
        board.rows.extend(rollback(members, server).map(|rollback| rollback_row(members, server, rollback)));
        board.brackets.extend(at_risk(members, server).or_else(|| gap(members, server)));
    }
    let commit_point = Marker::line(commit_point(members).at, text!("scene-mongodb-commit-point"));
    board.markers.push(commit_point.id("commit-point"));
    board
}

pub(super) fn legend(members: &Members<'_>) -> Vec<Chip> {
    let hue = members.newest.oplog.last().term.max(1) as u32;
    vec![
        Chip::new(text!("scene-mongodb-legend-committed")).hue(hue),
        Chip::new(text!("scene-uncommitted")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-mongodb-legend-missing")).fill(Fill::Missing),
        Chip::new(text!("scene-mongodb-legend-rolled-back")).fill(Fill::Lost),
    ]
}

fn rollback<'a>(members: &Members<'_>, server: &'a Server) -> Option<&'a Rollback> {
    let elapsed = members.context.status(server.id.0).elapsed;
    server.last_rollback.as_ref().filter(|rollback| elapsed < rollback.at + ROLLED_BACK_FOR)
}

fn oplog_row(members: &Members<'_>, server: &Server) -> Track {
    let mut row = Track::new(Header::node(server.id.0));
    let (base, uncommitted) = (server.oplog.base(), uncommitted(members, server));
    row.push(Span::bar(0, base.at).label(text!("scene-mongodb-dropped")).fill(Fill::Faded));
    let key =
        |at: u64| server.oplog.get(at + 1).map_or(0, |entry| entry.term) + u64::from(at >= uncommitted.start);
    for run in runs(base.at..uncommitted.end, &[], &key) {
        let Some(first) = server.oplog.get(run.start + 1) else { continue };
        let span = Span::cells(run.start, run.end).hue(first.term as u32);
        let span = span.detail(text!("scene-mongodb-in-term", term = first.term)).label(match &first.op {
            _ if run.end - run.start > 1 => String::new(),
            Op::Noop(_) => "no-op".to_owned(),
            Op::Write(_, operation) => command_label(operation),
        });
        row.push(if run.start < uncommitted.start {
            span
        } else {
            span.id("uncommitted").fill(Fill::Pending)
        });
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

fn rollback_row(members: &Members<'_>, server: &Server, rollback: &Rollback) -> Track {
    let Range { start, end } = rollback.positions;
    let has_acknowledged = server.undone.iter().any(|write| write.acknowledged);
    let note = match server.undone.iter().find(|write| write.was_read) {
        _ if has_acknowledged => text!("scene-mongodb-lost-writes"),
        Some(write) => {
            text!("scene-mongodb-lost-read", key = format_key(write.key), value = format_value(write.value))
        }
        None => text!("scene-mongodb-lost-nothing"),
    };
    let is_harmful = server.undone.iter().any(|write| write.acknowledged || write.was_read);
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
