//! Decides what the stage shows: when a snapshot of the run is taken, with which board and which spotlight.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scene::{Board, Marker};
use netsplit_lab::stage::{Snapshot, Spotlight};

use super::model::StageState;
use super::render::is_crowd;
use crate::context::Context;
use crate::out_of_line;
use crate::run::session::Session;
use crate::shell::mode::Mode;
use crate::shell::model::Selection;

/// The intervals between snapshots while playing or seeking, in wall-clock milliseconds.
const SNAPSHOT_INTERVAL_MS: f64 = 100.0;
const CROWD_SNAPSHOT_INTERVAL_MS: f64 = 850.0;

/// Returns whether the snapshot is out of date, and has been on screen long enough to be replaced.
pub fn is_snapshot_due(stage: &StageState, cx: &Context, wall_ms: f64, is_running: bool) -> bool {
    let is_costly = is_crowd(&cx.run.frame) && stage.renderer.snapshot().scene.topology.is_none();
    let interval_ms = if is_costly { CROWD_SNAPSHOT_INTERVAL_MS } else { SNAPSHOT_INTERVAL_MS };
    stage.snapshot_stale && (!is_running || wall_ms - stage.snapshot_taken_ms >= interval_ms)
}

/// Takes a snapshot of the run, whose frame must be up to date. Returns the id of the board, if one was chosen.
pub fn take_snapshot(stage: &mut StageState, cx: &Context, wall_ms: f64, lookup_key: &str) -> Option<String> {
    let session = cx.run.session.as_ref()?;
    let (experiment, frame) = (session.experiment(), &cx.run.frame);
    stage.board.is_adjustable = cx.ui.mode == Mode::Workbench && !cx.ui.presenting && cx.ui.sheet.is_none();
    if stage.board.is_adjustable {
        out_of_line(|| stage.board.list_available(experiment, frame));
    }
    let (spotlight, board) = spotlight_and_board(stage, cx, session);
    let mut snapshot = experiment.stage_snapshot(frame, board.as_deref(), &spotlight.subjects);
    if let Some(position) = frame.sought {
        mark_key(&mut snapshot, position, lookup_key);
    }
    if cx.run.screen_layout.replaces_graph && !cx.run.is_comparing() {
        remove_graph(&mut snapshot);
    }
    stage.renderer.set_snapshot(snapshot);

    stage.overlay.framing.spotlight = spotlight;
    (stage.snapshot_taken_ms, stage.snapshot_stale) = (wall_ms, false);
    board
}

/// Returns the story's spotlight and board while it is narrated, and otherwise the user's.
fn spotlight_and_board(stage: &StageState, cx: &Context, session: &Session) -> (Spotlight, Option<String>) {
    if let Some(moment) = cx.ui.narrates(&cx.run).then(|| session.spotlight()).flatten() {
        // The end card is about the whole run, not about its last moment.
        let spotlight = Spotlight { subjects: moment.subjects, callout: moment.callout };
        return (if session.finished() { Spotlight::default() } else { spotlight }, moment.board);
    }
    let selected = cx.run.frame.nodes.iter().filter(|node| cx.ui.selection == Selection::Node(node.id));
    let spotlight =
        Spotlight { subjects: selected.map(|node| node.name.clone()).collect(), callout: String::new() };
    let choice = stage.board.choice.clone().filter(|_| cx.ui.mode == Mode::Workbench);
    (spotlight, choice.or_else(|| session.scenario.board()))
}

/// Removes a board's graph with its query and its counters. The dashboard's chart replaces them, and may have
/// another query.
fn remove_graph(snapshot: &mut Snapshot) {
    let scene = &mut snapshot.scene;
    if let Some(Board::Clocks(tracks)) = &mut scene.board
        && !std::mem::take(&mut tracks.graphs).is_empty()
    {
        tracks.title = raw_message("dashboard-board").to_owned();
        tracks.subtitle.clear();
        scene.counters.clear();
    }
}

/// Marks a key on a hash ring. Its `position` runs from 0 to 1.
fn mark_key(snapshot: &mut Snapshot, position: f64, key: &str) {
    if let Some(Board::Ring(ring)) = &mut snapshot.scene.board {
        let offset = (ring.to.saturating_sub(ring.from) as f64 * position) as u64;
        ring.markers.push(Marker::line(ring.from.saturating_add(offset), key.to_owned()));
    }
}
