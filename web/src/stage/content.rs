//! Decides what the stage shows: when a snapshot of the run is taken, with which board and which spotlight.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scene::{Board, Marker};
use netsplit_lab::stage::{Snapshot, Spotlight};

use super::render::is_crowd;
use crate::app::App;
use crate::out_of_line;
use crate::run::session::Session;
use crate::shell::mode::Mode;
use crate::shell::model::Selection;

/// The intervals between snapshots while playing or seeking, in wall-clock milliseconds.
const SNAPSHOT_INTERVAL_MS: f64 = 100.0;
const CROWD_SNAPSHOT_INTERVAL_MS: f64 = 850.0;

impl App {
    /// Returns whether the snapshot is out of date, and has been on screen long enough to be replaced.
    pub fn is_snapshot_due(&self, wall_ms: f64, is_running: bool) -> bool {
        let is_costly = is_crowd(&self.run.frame) && self.stage.renderer.snapshot().scene.topology.is_none();
        let interval_ms = if is_costly { CROWD_SNAPSHOT_INTERVAL_MS } else { SNAPSHOT_INTERVAL_MS };
        self.stage.snapshot_stale && (!is_running || wall_ms - self.stage.snapshot_taken_ms >= interval_ms)
    }

    /// Takes a snapshot of each run on display. The frames must be up to date.
    pub fn take_stage_snapshots(&mut self, wall_ms: f64) {
        let Some(session) = self.run.session.as_ref() else { return };
        let (experiment, frame) = (session.experiment(), &self.run.frame);
        self.stage.board.is_adjustable =
            self.ui.mode == Mode::Workbench && !self.ui.presenting && self.ui.sheet.is_none();
        if self.stage.board.is_adjustable {
            out_of_line(|| self.stage.board.list_available(experiment, frame));
        }
        let (spotlight, board) = self.spotlight_and_board(session);
        let mut snapshot = experiment.stage_snapshot(frame, board.as_deref(), &spotlight.subjects);
        if let Some(position) = frame.sought {
            mark_key(&mut snapshot, position, &self.charts.lookup_key);
        }
        if self.run.dashboard.as_ref().is_some_and(|dashboard| dashboard.placement.has_chart)
            && !self.run.is_comparing()
        {
            remove_graph(&mut snapshot);
        }
        self.stage.renderer.set_snapshot(snapshot);
        if let Some(second_run) = session.second_run() {
            let frame = &self.comparison.frame;
            let snapshot =
                second_run.experiment().stage_snapshot(frame, board.as_deref(), &spotlight.subjects);
            self.comparison.renderer.set_snapshot(snapshot);
        }
        self.stage.overlay.framing.spotlight = spotlight;
        (self.stage.snapshot_taken_ms, self.stage.snapshot_stale) = (wall_ms, false);
    }

    /// Returns the story's spotlight and board while it is narrated, and otherwise the user's.
    fn spotlight_and_board(&self, session: &Session) -> (Spotlight, Option<String>) {
        if let Some(moment) = self.ui.narrates(&self.run).then(|| session.spotlight()).flatten() {
            // The end card is about the whole run, not about its last moment.
            let spotlight = Spotlight { subjects: moment.subjects, callout: moment.callout };
            return (if session.finished() { Spotlight::default() } else { spotlight }, moment.board);
        }
        let selected =
            self.run.frame.nodes.iter().filter(|node| self.ui.selection == Selection::Node(node.id));
        let spotlight =
            Spotlight { subjects: selected.map(|node| node.name.clone()).collect(), callout: String::new() };
        let choice = self.stage.board.choice.clone().filter(|_| self.ui.mode == Mode::Workbench);
        (spotlight, choice.or_else(|| session.scenario.board()))
    }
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
