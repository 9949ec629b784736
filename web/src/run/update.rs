//! Applies edits, undo and redo to the run, and propagates their effects to the other features.

use netsplit_lab::differs;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::text::say;

use super::actions::{Effects, RunMsg};
use super::session::Session;
use super::session::document::LinkTarget;
use super::undo::HistoryStep;
use crate::app::App;
use crate::browser;
use crate::navigation::history::SEEK_BUDGET_MS;
use crate::shell::mode::Mode;
use crate::shell::model::{Dialog, Selection, Toast};
use crate::stage::render::Line;

impl App {
    /// Does something to what happens in the run; `line` is what a hand drew for it.
    pub fn update_run(&mut self, msg: RunMsg, line: Option<Line>) {
        let mut done = self.run.update(msg);
        if let Some(made) = done.new_fault.take() {
            if let Some(line) = line {
                self.stage.overlay.drawn_lines.insert(made, line);
            }
            if matches!(self.ui.dialog, Some(Dialog::Faults)) {
                self.set_dialog(None);
            }
        }
        self.apply_effects(done);
    }

    /// What follows from a deed for the other rooms.
    pub fn apply_effects(&mut self, done: Effects) {
        if done.branch_switched {
            self.reset_for_new_branch();
        }
        if done.comparison_started {
            self.reset_comparison();
        }
        if let Some(selection) = done.select {
            self.ui.selection = selection;
        }
        let left = done.run_changed && self.on_run_changed();
        if let Some(said) = done.toast.filter(|_| !left) {
            self.show_toast(said);
        }
    }

    /// What reproduces the run is kept for the case that the engine stops by itself, and to be undone. True where the run as
    /// it was stays as a branch, which is said.
    pub fn on_run_changed(&mut self) -> bool {
        let left = self.run.session.as_mut().and_then(|session| session.take_new_branch_name());
        self.sheets.invalidate();
        self.diagram.invalidate();
        self.event_log.invalidate();
        (self.run.last_change, self.run.selected_event) = (None, None);
        self.run.session.iter_mut().for_each(Session::refresh_lookahead);
        if let Some(session) = self.run.session.as_ref() {
            if self.run.history.record(session.document_without_cursor(), self.run.last_cursor) {
                // What a toast offered to undo is no longer the latest step.
                self.ui.toast = self.ui.toast.take().filter(|toast| !toast.undoable);
            }
            let now = session.now();
            // Nobody has changed anything of what a first visit plays.
            let untouched = self.ui.mode == Mode::Welcome && !self.run.history.can_step(HistoryStep::Undo);
            let link = if untouched { browser::url_suffix() } else { self.share_link(LinkTarget::Cursor) };
            self.save_link_to_history(&link);
            browser::set_crash_context(Some(link), now);
        }
        let Some(name) = left else { return false };
        let words = say("branch-left", &[("name", name)]);
        self.show_toast(Toast::undoable(words, 8000.0));
        true
    }

    /// Another course of events is shown: what was looked at in the one before may not be there.
    pub fn reset_for_new_branch(&mut self) {
        self.stage.renderer.clear_history();
        self.diagram.reset();
        self.stage.overlay.drawn_lines.clear();
        self.stage.tool = None;
        self.ui.sheet = None;
        self.ui.selection = Selection::None;
        self.ui.announcer.reset();
    }

    /// One step of what was done back, or forward again; the cursor stays where it is if the run has been so far.
    pub fn undo_or_redo(&mut self, step: HistoryStep) {
        let back = step == HistoryStep::Undo;
        let Some(session) = self.run.session.as_ref() else { return };
        // The step before may still be on its way to where it belongs.
        let now = session.seek_target.unwrap_or(session.now());
        let playback = session.playback.clone();
        let was = session.document();
        let Some((document, left)) = self.run.history.step(step, now) else { return };
        // A run that differs in its faults only goes on being looked at where it is.
        let alike = document.system == was.system
            && document.workload == was.workload
            && document.network == was.network
            && document.seed == was.seed;
        let kept = (self.ui.selection.clone(), self.stage.tool.clone());
        if self.open_scenario(Scenario::clone(&document), playback.playing) {
            if let Some(session) = self.run.session.as_mut() {
                session.playback.copy_speed_from(&playback);
                session.seek_eagerly(if alike { now } else { left }, SEEK_BUDGET_MS, browser::now_ms);
            }
            if alike && !matches!(kept.0, Selection::Fault(_)) {
                (self.ui.selection, self.stage.tool) = kept;
            }
        }
        let (before, after) = if back { (&*document, &was) } else { (&was, &*document) };
        let what = differs::step(before, after);
        let id = match (back, what.is_empty()) {
            (true, true) => "undone",
            (true, false) => "undone-what",
            (false, true) => "redone",
            (false, false) => "redone-what",
        };
        self.show_toast(Toast::notice(say(id, &[("what", what)]), 4000.0));
    }
}
