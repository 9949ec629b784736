//! Decides what the stage shows: when a snapshot of the run is taken, with which board and which spotlight.
//!
//! The *board* is the diagram beside the map, such as a hash ring. The *spotlight* is what the picture emphasizes.

use netsplit_lab::Frame;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::present::stage;
use netsplit_lab::present::stage::{latency_counters, simplify_for_story, stage_snapshot_with_selection};
use netsplit_lab::scene::{Board, Layout, Marker};
use netsplit_lab::stage::{Snapshot, Spotlight};
use netsplit_on_demand::{on_demand, part};

use super::model::StageState;
use super::render::is_crowd;
use crate::session::context::Context;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::Drawer;
use crate::session::intent::selection::Selection;
use crate::session::loading::parts::if_loaded;
use crate::session::simulation::Session;
use crate::ui::browser;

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
        if_loaded!(part::WORKBENCH, stage.board.list_available(experiment, frame));
    }
    let (mut spotlight, board) = spotlight_and_board(stage, cx, session);
    if stage.board.selected.is_some() {
        on_demand!(part::BOARD_TARGETS, super::targets::apply_selection(stage, cx, &mut spotlight));
    }
    let selected = stage.board.selected.as_deref();
    let mut snapshot =
        stage_snapshot_with_selection(experiment, frame, board.as_deref(), &spotlight.subjects, selected);
    stage.board.fills_stage = snapshot.scene.layout == Layout::BoardOnly;
    if cx.ui.narrates(&cx.run) && stage.partition.is_none() && !is_crowd(frame) && !cx.run.is_comparing() {
        on_demand!(part::VIEWER, {
            simplify_for_story(experiment, &mut snapshot, frame, &session.scenario, &stage.hidden_kinds)
        });
    }
    if let Some(lesson) = &cx.ui.lesson
        && !browser::is_phone()
    {
        let step = lesson.step();
        let question = step.question.as_ref().map_or("", |question| &question.text);
        snapshot.scene.counters.extend(on_demand!(
            part::VIEWER,
            latency_counters(experiment, &[question, &step.takeaway].join(" "))
        ));
    }
    if cx.run.screen_layout.shows_waits {
        on_demand!(part::NARRATION, netsplit_lab::present::stage::show_waits(experiment, &mut snapshot));
    }
    if let Some(position) = frame.lookup_position {
        mark_key(&mut snapshot, position, lookup_key);
    }
    if cx.run.screen_layout.replaces_graph && !cx.run.is_comparing() {
        remove_graph(&mut snapshot);
    }
    stage.renderer.set_snapshot(snapshot);

    stage.overlay.framing.spotlight = spotlight;
    stage.overlay.framing.hides_callout = !session.is_at_moment();
    (stage.snapshot_taken_ms, stage.snapshot_stale) = (wall_ms, false);
    board
}

/// Returns the kinds of message that the story's current moment is not about.
pub fn background_kinds(cx: &Context) -> Vec<u8> {
    if cx.ui.narrates(&cx.run)
        && !cx.run.is_comparing()
        && let Some(session) = &cx.run.session
        && let Some(cue) = session.current_moment()
        && let Some(moment) = session.scenario.moments.get(cue.index)
    {
        return on_demand!(part::VIEWER, stage::background_kinds(session.experiment(), &moment.text));
    }
    Vec::new()
}

/// Removes the messages of the [`background_kinds`] from a frame, and those of a control plane that is not in the spotlight.
pub fn hide_background(stage: &StageState, frame: &mut Frame) {
    if !stage.hidden_kinds.is_empty() {
        let (snapshot, subjects) = (stage.renderer.snapshot(), &stage.overlay.framing.spotlight.subjects);
        let is_subject = |id: &u32| snapshot.actor(*id).is_some_and(|actor| subjects.contains(&actor.name));
        let shows_control =
            subjects.iter().any(|id| id == "control-plane") || snapshot.scene.control.iter().any(is_subject);
        let is_quiet = |node: &u32| !shows_control && snapshot.scene.control.contains(node);
        frame
            .messages
            .retain(|it| !stage.hidden_kinds.contains(&it.kind) && !is_quiet(&it.from) && !is_quiet(&it.to));
    }
}

/// Returns the story's spotlight and board while it is narrated, and otherwise the user's.
fn spotlight_and_board(stage: &StageState, cx: &Context, session: &Session) -> (Spotlight, Option<String>) {
    let explains = cx.ui.drawer == Drawer::Why;
    if cx.ui.narrates(&cx.run)
        && !explains
        && let Some(moment) = session.spotlight()
    {
        // The end card is about the whole run, not about its last moment. Only a selection on the board stays.
        let mut spotlight = Spotlight { subjects: moment.subjects, callout: moment.callout };
        if session.finished() {
            spotlight.callout.clear();
            if stage.renderer.picture().targets.is_empty() {
                spotlight.subjects.clear();
            }
        }
        return (spotlight, moment.board);
    }
    let selected = cx.run.frame.nodes.iter().filter(|node| cx.ui.selection == Selection::Node(node.id));
    let subjects = if explains {
        cx.ui.explained_nodes.clone()
    } else {
        selected.map(|node| node.name.clone()).collect()
    };
    let spotlight = Spotlight { subjects, callout: String::new() };
    let choice = stage.board.choice.clone().filter(|_| cx.ui.mode == Mode::Workbench);
    (spotlight, choice.or_else(|| session.scenario.board.clone()))
}

/// Removes a board's graph with its query and its counters. The dashboard's chart replaces them, and may have
/// another query.
fn remove_graph(snapshot: &mut Snapshot) {
    let scene = &mut snapshot.scene;
    if let Some(Board::Clocks(tracks)) = &mut scene.board
        && !tracks.graphs.is_empty()
    {
        tracks.graphs.clear();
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
