//! Applies edits, undo and redo to the run, and propagates their effects to the other features.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::branches::diff::describe_edit;
use netsplit_lab::scenario::Scenario;

use super::actions::{Effects, RunMsg};
use super::session::Session;
use super::session::document::LinkTarget;
use super::undo::HistoryStep;
use crate::app::App;
use crate::browser;
use crate::navigation::history::SEEK_BUDGET_MS;
use crate::playback::model::PlayState;
use crate::shell::mode::Mode;
use crate::shell::model::{Dialog, Selection, Toast};
use crate::stage::render::Line;

impl App {
    /// Applies an edit to the run. `line` is the line that the user drew on the stage to create a partition.
    pub fn update_run(&mut self, msg: RunMsg, line: Option<Line>) {
        let mut effects = self.run.update(msg);
        if let Some(fault_index) = effects.new_fault.take() {
            if let Some(line) = line {
                self.stage.overlay.drawn_lines.insert(fault_index, line);
            }
            if matches!(self.ui.dialog, Some(Dialog::Faults)) {
                self.set_dialog(None);
            }
        }
        self.apply_effects(effects);
    }

    /// Updates the other features after an edit.
    pub fn apply_effects(&mut self, effects: Effects) {
        if effects.branch_switched {
            self.reset_for_new_branch();
        }
        if effects.comparison_started {
            self.reset_comparison();
        }
        if let Some(selection) = effects.select {
            self.ui.selection = selection;
        }
        let announced_branch = effects.run_changed && self.on_run_changed();
        // Do not replace the toast that announces a new branch.
        if let Some(toast) = effects.toast.filter(|_| !announced_branch) {
            self.show_toast(toast);
        }
    }

    /// Invalidates cached views, and records the changed run for undo, the browser history and crash reports.
    /// Returns whether it announced a new branch in a toast.
    pub fn on_run_changed(&mut self) -> bool {
        let new_branch_name = self.run.session.as_mut().and_then(|session| session.take_new_branch_name());
        // The host page or the browser's history can change the run while a search of it is open.
        if self.ui.dialog == Some(Dialog::Search) {
            self.resume_after_dialog = false;
            self.set_dialog(None);
        }
        self.sheets.invalidate();
        self.run.dashboard.iter_mut().for_each(|dashboard| dashboard.is_stale = true);
        self.diagram.invalidate();
        self.event_log.invalidate();
        (self.run.last_change, self.run.selected_event) = (None, None);
        self.run.session.iter_mut().for_each(Session::refresh_lookahead);
        if let Some(session) = self.run.session.as_ref() {
            if self.run.history.record(session.document_without_cursor(), self.run.last_cursor) {
                // The toast's Undo button would now undo a different step.
                self.ui.toast = self.ui.toast.take().filter(|toast| !toast.undoable);
            }
            let now = session.now();
            // The unedited welcome scenario needs no link of its own.
            let untouched = self.ui.mode == Mode::Welcome && !self.run.history.can_step(HistoryStep::Undo);
            let link = if untouched { browser::url_suffix() } else { self.share_link(LinkTarget::Cursor) };
            self.save_link_to_history(&link);
            browser::set_crash_context(Some(link), now);
        }
        // A lesson does not show branches.
        let Some(name) = new_branch_name.filter(|_| self.ui.lesson.is_none()) else { return false };
        let message = translate("branch-left", &[("name", name)]);
        self.show_toast(Toast::undoable(message, 8000.0));
        true
    }

    /// Clears the selection, the tool and other state that may not be valid on another branch.
    pub fn reset_for_new_branch(&mut self) {
        self.stage.renderer.clear_history();
        self.stage.board.available = None;
        self.diagram.reset();
        self.stage.overlay.drawn_lines.clear();
        self.stage.tool = None;
        self.ui.sheet = None;
        self.ui.selection = Selection::None;
        self.ui.announcer.reset();
    }

    /// Undoes or redoes one edit.
    pub fn undo_or_redo(&mut self, step: HistoryStep) {
        let is_undo = step == HistoryStep::Undo;
        if is_undo && !self.run.history.can_step(step) && !self.run.suspended.is_empty() {
            return self.return_from_story();
        }
        let Some(session) = self.run.session.as_ref() else { return };
        // The previous step's seek may not have finished.
        let now = session.seek_target.unwrap_or(session.now());
        let playback = session.playback.clone();
        let previous = session.document();
        let Some((document, saved_cursor)) = self.run.history.step(step, now) else { return };
        // If the setup is unchanged, keep the cursor and the selection.
        let same_setup = document.system == previous.system
            && document.workload == previous.workload
            && document.network == previous.network
            && document.seed == previous.seed;
        let selection = self.ui.selection.clone();
        let tool = self.stage.tool.clone();
        if self.open_scenario(Scenario::clone(&document), PlayState::playing_if(playback.playing)) {
            if let Some(session) = self.run.session.as_mut() {
                session.playback.copy_speed_from(&playback);
                session.seek_eagerly(
                    if same_setup { now } else { saved_cursor },
                    SEEK_BUDGET_MS,
                    browser::now_ms,
                );
            }
            // A fault is selected by its index, which the step may have changed.
            if same_setup && !matches!(selection, Selection::Fault(_)) {
                self.ui.selection = selection;
                self.stage.tool = tool;
            }
        }
        let (before, after) = if is_undo { (&*document, &previous) } else { (&previous, &*document) };
        let description = describe_edit(before, after);

        let message_id = match (is_undo, description.is_empty()) {
            (true, true) => "undone",
            (true, false) => "undone-what",
            (false, true) => "redone",
            (false, false) => "redone-what",
        };
        self.show_toast(Toast::notice(translate(message_id, &[("what", description)]), 4000.0));
    }
}
