//! Handles sheet messages and keeps the open sheet up to date.

use netsplit_lab::i18n::text::translate;

use super::model::{Sheet, SheetMsg};
use crate::app::App;
use crate::browser;
use crate::loading::systems;
use crate::run::session::Session;
use crate::shell::model::{Drawer, Selection, Tab, Toast};

/// Lists the systems that must be loaded before the CAP analysis can run.
pub fn cap_systems(session: &Session) -> Vec<&'static str> {
    session.cap_scenarios().iter().flat_map(systems::for_scenario).collect()
}

impl App {
    /// Opens a sheet and pauses playback. `None` returns to the stage.
    pub fn open_sheet(&mut self, sheet: Option<Sheet>) {
        if matches!(sheet, Some(Sheet::Cap(_))) && self.run.scenario.system.runs_code() {
            return self.show_toast(Toast::notice(translate("cap-not-with-code", &[]), 8000.0));
        }
        let previous = std::mem::replace(&mut self.ui.sheet, sheet);
        if let Some(session) = self.run.session.as_mut().filter(|_| sheet.is_some()) {
            session.playback.set_playing(false);
        }
        if let Some(Sheet::Witness(index)) = sheet {
            self.ui.selection = Selection::Violation(index);
        } else if self.code.is_some() {
            // A selection would keep the side panel open over the editor.
            self.ui.selection = Selection::None;
        }
        self.sheets.witness = None;
        self.ui.drawer = Drawer::Closed;
        // Focus moves to the back button when a sheet opens, and to the control that opens it when it closes.
        self.focus.pending_selector = match (previous, sheet) {
            (None, Some(_)) => Some(".back"),
            // The sweep button, at the bottom of the setup panel.
            (Some(Sheet::Sweep), None) => Some(".railend [title]"),
            // The other sheets are opened from links in the verdict bar.
            (Some(_), None) => Some(".verdict .link"),
            (Some(_), Some(_)) | (None, None) => None,
        };
    }

    /// Updates the open sheet's data, or closes the sheet if it can no longer be shown.
    pub fn refresh_sheet(&mut self) {
        let (Some(session), Some(sheet)) = (self.run.session.as_ref(), self.ui.sheet) else { return };
        let required_systems =
            if self.sheets.starts_cap_analysis(sheet) { cap_systems(session) } else { Vec::new() };
        if required_systems.iter().any(|system| !systems::is_loaded(system)) {
            // Close the sheet for now, and reopen it when the missing systems have loaded.
            self.ui.sheet = None;
            self.defer_until_systems_loaded(&required_systems, &SheetMsg::Open(Some(sheet)).into());
        } else if sheet == Sheet::Sweep {
            self.refresh_sweep();
        } else {
            let can_be_shown = self.sheets.refresh(sheet, session, &self.run.panels.violations);
            if !can_be_shown {
                // An edit has removed the violation.
                self.ui.sheet = None;
            }
        }
    }

    /// Runs the CAP analysis for about `budget_ms` if its sheet is open. Returns whether there are new results.
    pub fn advance_cap_analysis(&mut self, budget_ms: f64) -> bool {
        matches!(self.ui.sheet, Some(Sheet::Cap(_)))
            && self.sheets.advance_cap_analysis(budget_ms, browser::now_ms)
    }

    /// Handles a sheet message.
    pub fn update_sheets(&mut self, msg: SheetMsg) {
        match msg {
            SheetMsg::Open(sheet) => {
                // Dismiss the toast so that it does not cover the sheet, unless it offers an undo.
                self.ui.toast = self.ui.toast.take().filter(|toast| toast.undoable);
                self.open_sheet(sheet);
            }
            SheetMsg::SelectModel(id) => self.sheets.selected_model = id,
            SheetMsg::GoToViolation { index, time } => {
                self.run.pause_at(time);
                self.ui.selection = Selection::Violation(index);
                self.ui.tab = Tab::Inspector;
                if let Some(Sheet::Witness(witness_index)) = self.ui.sheet.as_mut() {
                    *witness_index = index;
                }
            }
            SheetMsg::GoToInvariantViolation { index, time } => {
                self.run.pause_at(time);
                self.ui.inspect(Selection::InvariantViolation(index));
                self.ui.sheet = None;
            }
        }
    }
}
