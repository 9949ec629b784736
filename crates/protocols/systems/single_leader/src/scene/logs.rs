//! The board: every server's log on one axis, and the writes that a failover has discarded.

use std::ops::Range;

use netsplit_sim::scene::{Bracket, Chip, Fill, Folding, Header, Note, Span, Tone, Track, Tracks};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::{Discarded, Snapshot, acknowledged, common_prefix, uncopied, writes_at_risk};
use crate::message::Entry;
use crate::server::Server;
use netsplit_parts::log_board::{runs, write_label};

/// How long discarded entries stay on the board.
const DISCARDED_FOR: Nanos = 12 * SECOND;

pub(super) fn board(snapshot: &Snapshot<'_>) -> Tracks {
    let last = snapshot.servers.iter().map(|server| server.log.len() as u64).max().unwrap_or(0);
    let mut board = Tracks::new(text!("scene-sl-logs"), 0, last).folding(Folding::new("scene-sl-writes"));
    board = board.axis(text!("scene-sl-axis"));
    board.rows.extend(snapshot.servers.iter().map(|server| log_row(snapshot, server)));
    for server in &snapshot.servers {
        board.rows.extend(discarded(snapshot, server).map(|it| discarded_row(snapshot, server, it)));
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
    server.discarded.as_ref().filter(|discarded| elapsed < discarded.at + DISCARDED_FOR)
}

fn log_row(snapshot: &Snapshot<'_>, server: &Server) -> Track {
    let mut row = Track::new(Header::node(server.me.0));
    let length = server.log.len() as u64;
    let acknowledged = acknowledged(server);
    let uncopied =
        if writes_at_risk(snapshot, server) > 0 { uncopied(snapshot, server).start } else { acknowledged };
    let parts = [
        (0..uncopied, "", Fill::Solid),
        (uncopied..acknowledged, "uncopied", Fill::Solid),
        (acknowledged..length, "waiting", Fill::Pending),
    ];
    for (positions, id, fill) in parts {
        for span in entries(server, positions) {
            row.push(span.id(id).fill(fill));
        }
    }
    let newest = snapshot.newest;
    let common = common_prefix(server, snapshot.newest);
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

/// One span for each of the latest entries, and one per epoch for the others.
fn entries(server: &Server, positions: Range<u64>) -> Vec<Span> {
    let entry = |position: u64| server.log.get(position as usize);
    let span = |run: Range<u64>| {
        let first = entry(run.start)?;
        let span = Span::cells(run.start, run.end).detail(text!("scene-sl-in-epoch", epoch = first.epoch));
        Some(span.hue(first.epoch as u32).label(if run.end - run.start == 1 {
            describe(first)
        } else {
            String::new()
        }))
    };
    runs(positions, &[], &|position| entry(position).map_or(0, |it| it.epoch))
        .into_iter()
        .filter_map(span)
        .collect()
}

fn describe(entry: &Entry) -> String {
    write_label(entry.operation.key, entry.operation.value)
}

fn discarded_row(snapshot: &Snapshot<'_>, server: &Server, discarded: &Discarded) -> Track {
    let Range { start, end } = discarded.positions;
    let lost = snapshot.count_lost(&discarded.entries);
    let leader = snapshot.name(snapshot.newest);
    let label = if let [entry] = &*discarded.entries { describe(entry) } else { String::new() };
    let note = match (end - start).saturating_sub(lost) {
        _ if lost == 0 => text!("scene-sl-never-acknowledged"),
        0 => text!("scene-sl-never-copied", count = lost, leader = leader),
        others => text!("scene-sl-partly-lost", count = lost, others = others),
    };
    Track::new(Header::new(text!("scene-sl-discarded-by", node = snapshot.name(server))).id("discarded"))
        .with(Span::cells(start, end).id("discarded").fill(Fill::Lost).label(label))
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
    } else if count > 0 && leader.required_confirmations() > 0 {
        let note = Note::new(text!("scene-sl-unconfirmed", count = count), Tone::Waiting);
        let first = acknowledged(leader);
        Some(Bracket::new("waiting", first, first + count, note))
    } else {
        None
    }
}
