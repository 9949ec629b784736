//! The board of the revisions that members have applied and watchers have received. Revision `r` covers the
//! axis from `r - 1` to `r`.

use netsplit_sim::scene::{
    Chip, Fill, Folding, Header, Marker, Note, SceneContext, Span, Tone, Track, Tracks, count,
};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::{Nodes, is_blocked};
use crate::session::WatchGap;
use crate::{Server, Session};
use netsplit_parts::log_board::{LATEST_ENTRIES, write_label};
use netsplit_parts::names::is_name;
use netsplit_parts::raft::Payload;
use netsplit_parts::raft::scene::{LogWindow, log_window, write_id};

const HUE: u32 = 2;
const MAX_WATCHER_ROWS: usize = 2;
/// A node that lacks fewer revisions is merely waiting for messages in flight.
pub(super) const NOTABLE_LAG: u64 = 5;
/// How long a gap in a watch stays on the stage.
const GAP_SHOWN_FOR: Nanos = 5 * SECOND;
/// The most unapplied entries that a row shows.
const MAX_PENDING: usize = 64;

pub(super) fn board(nodes: &Nodes<'_>, context: &SceneContext<'_>) -> Tracks {
    let revision = nodes.revision();
    let watchers = || nodes.watchers.iter().take(MAX_WATCHER_ROWS);
    let members = || nodes.servers.iter().filter(|(node, _)| context.is_up(*node)).map(|(_, server)| *server);
    let watched = watchers()
        .filter(|(_, session)| session.revision > 0)
        .map(|(node, session)| recent_gap(*node, session, context).map_or(session.revision, |gap| gap.after));
    let first = members().map(|server| server.store.revision).chain(watched).fold(revision, u64::min);
    let last = members().map(|server| server.store.revision + pending(server)).fold(revision, u64::max);
    let LogWindow { from: recent, .. } = log_window(first, last);

    let board = Tracks::new(text!("scene-etcd-history"), 0, last);
    let mut board = board.axis(text!("scene-etcd-revision")).folding(Folding::new("scene-etcd-revisions"));
    for (node, server) in &nodes.servers {
        let track = Track::new(Header::node(*node));
        board.rows.push(if context.is_up(*node) {
            member_row(track, server, recent, revision).note(member_note(*node, server, nodes, context))
        } else {
            track.with(Span::bar(0, last).fill(Fill::Missing).label(text!("scene-etcd-offline")))
        });
    }
    for (node, session) in watchers() {
        board.rows.push(watcher_row(*node, session, recent_gap(*node, session, context), revision));
    }
    let label = text!("scene-etcd-current", revision = count(revision));
    board.markers.push(Marker::line(revision, label).id("revision"));
    board
}

pub(super) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-etcd-legend-applied")).hue(HUE),
        Chip::new(text!("scene-etcd-legend-pending")).hue(HUE).fill(Fill::Pending),
        Chip::new(text!("scene-raft-legend-missing")).fill(Fill::Missing),
        Chip::new(text!("scene-etcd-legend-gap")).fill(Fill::Lost),
    ]
}

/// Returns the revisions that a watch has just lost to compaction.
pub(super) fn recent_gap(node: u32, session: &Session, context: &SceneContext<'_>) -> Option<WatchGap> {
    let elapsed = context.status(node).elapsed;
    session.last_gap.filter(|gap| gap.until > gap.after && elapsed.saturating_sub(gap.at) < GAP_SHOWN_FOR)
}

/// Counts the commands in a member's log that it has not applied.
fn pending(server: &Server) -> u64 {
    let latest = server.replica.log.iter().rev().take(MAX_PENDING);
    let unapplied = latest.take_while(|(index, _)| *index > server.applied);
    unapplied.filter(|(_, entry)| matches!(entry.payload, Payload::Command(_))).count() as u64
}

/// Builds a member's row. It labels the latest writes, and those to named keys after the revision `recent`.
fn member_row(mut track: Track, server: &Server, recent: u64, revision: u64) -> Track {
    let store = &server.store;
    // The compact revision itself is still available.
    let mut position = store.compacted.saturating_sub(1);
    let compacted = Span::bar(0, position).id("compacted").fill(Fill::Faded);
    track.push(compacted.label(text!("scene-etcd-compacted")));
    for event in store.since(recent + 1).filter(|event| event.put) {
        if !is_name(event.key) && event.revision + LATEST_ENTRIES <= store.revision {
            continue;
        }
        track.push(Span::cells(position, event.revision - 1).hue(HUE));
        let id = if is_name(event.key) { write_id(event.key) } else { String::new() };
        let cell = Span::cells(event.revision - 1, event.revision).id(id).hue(HUE);
        track.push(cell.label(write_label(event.key, event.value)));
        position = event.revision;
    }
    track.push(Span::cells(position, store.revision).hue(HUE));
    let end = store.revision + pending(server);
    track.push(Span::cells(store.revision, end).id("pending").hue(HUE).fill(Fill::Pending));
    track.with(missing(end, revision))
}

fn member_note(node: u32, server: &Server, nodes: &Nodes<'_>, context: &SceneContext<'_>) -> Note {
    let is_behind = server.store.revision < nodes.revision();
    let is_cut_off = nodes.newest.is_some_and(|newest| !context.can_reach(newest.replica.me().0, node));
    if is_blocked(node, server, context) {
        Note::new(text!("scene-etcd-fsync"), Tone::Bad)
    } else if (server.replica.leader.is_none() || is_cut_off) && server.pending_reads() > 0 {
        Note::new(text!("scene-etcd-read-waits"), Tone::Waiting)
    } else if is_behind && is_cut_off {
        Note::new(text!("scene-etcd-stale"), Tone::Warning)
    } else {
        Note::default()
    }
}

fn watcher_row(node: u32, session: &Session, gap: Option<WatchGap>, revision: u64) -> Track {
    let received = |from: u64, to: u64| Span::cells(from, to).hue(HUE).fill(Fill::Tinted);
    let mut track = Track::new(Header::node(node));
    if let Some(gap) = gap {
        track.push(received(0, gap.after));
        track.push(Span::cells(gap.after, gap.until).id("gap").fill(Fill::Lost));
        track.note = Note::new("ErrCompacted".to_owned(), Tone::Bad);
    }
    track.push(received(gap.map_or(0, |gap| gap.until), session.revision));
    track.with(missing(session.revision, revision))
}

fn missing(from: u64, to: u64) -> Span {
    let span = Span::bar(from, to).id("missing").fill(Fill::Missing);
    match to.saturating_sub(from) {
        ..NOTABLE_LAG => span,
        lag => span.label(text!("scene-etcd-behind", count = count(lag))),
    }
}
