//! Sheets beside the stage open and close.

use super::model::{Sheet, SheetMsg};
use crate::app::App;
use crate::browser;
use crate::loading::systems;
use crate::run::session::Session;
use crate::shell::model::{Drawer, Selection, Tab};

/// The systems whose runs say what partitions cost.
pub fn cap_systems(session: &Session) -> Vec<&'static str> {
    session.cap_scenarios().iter().flat_map(systems::for_scenario).collect()
}

impl App {
    /// Opens a sheet, or goes back to the stage.
    pub fn open_sheet(&mut self, sheet: Option<Sheet>) {
        let was = std::mem::replace(&mut self.ui.sheet, sheet);
        if let Some(session) = self.run.session.as_mut().filter(|_| sheet.is_some()) {
            session.playback.set_playing(false);
        }
        if let Some(Sheet::Witness(index)) = sheet {
            self.ui.selection = Selection::Violation(index);
        }
        self.sheets.witness = None;
        self.ui.drawer = Drawer::Closed;
        self.focus.pending_selector = match (was, sheet) {
            (None, Some(_)) => Some(".back"),
            (Some(Sheet::Sweep), None) => Some(".railend [title]"),
            (Some(_), None) => Some(".verdict .link"),
            _ => None,
        };
    }

    /// Brings what the open sheet shows up to the run.
    pub fn refresh_sheet(&mut self) {
        let (Some(session), Some(open)) = (self.run.session.as_ref(), self.ui.sheet) else { return };
        let needs = if self.sheets.starts_cap_analysis(open) { cap_systems(session) } else { Vec::new() };
        if needs.iter().any(|system| !systems::is_loaded(system)) {
            // It opens again with the systems that it compares now.
            self.ui.sheet = None;
            self.defer_until_systems_loaded(&needs, &SheetMsg::Open(Some(open)).into());
        } else if open == Sheet::Sweep {
            self.refresh_sweep();
        } else if !self.sheets.refresh(open, session, &self.run.panels.violations) {
            // The run has become another one, in which this did not happen.
            self.ui.sheet = None;
        }
    }

    /// Goes on with the runs that are compared while their sheet is open, for so long (ms). True where there is something new
    /// to show.
    pub fn advance_cap_analysis(&mut self, budget: f64) -> bool {
        matches!(self.ui.sheet, Some(Sheet::Cap(_)))
            && self.sheets.advance_cap_analysis(budget, browser::now_ms)
    }

    /// Something with the sheets.
    pub fn update_sheets(&mut self, msg: SheetMsg) {
        match msg {
            SheetMsg::Open(sheet) => {
                // What is read there is not to be covered.
                self.ui.toast = self.ui.toast.take().filter(|toast| toast.undoable);
                self.open_sheet(sheet);
            }
            SheetMsg::SelectModel(id) => self.sheets.selected_model = id,
            SheetMsg::GoToViolation { index, time } => {
                self.run.pause_at(time);
                (self.ui.selection, self.ui.tab) = (Selection::Violation(index), Tab::Inspector);
                if let Some(Sheet::Witness(shown)) = self.ui.sheet.as_mut() {
                    *shown = index;
                }
            }
            SheetMsg::GoToBreach { index, time } => {
                self.run.pause_at(time);
                self.ui.inspect(Selection::Breach(index));
                self.ui.sheet = None;
            }
        }
    }
}
