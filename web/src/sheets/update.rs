//! Sheets beside the stage open and close.

use super::App;
use crate::browser;
use crate::model::session::Session;
use crate::model::sheets::{Sheet, SheetDeed};
use crate::model::ui::{Drawer, Selection};
use crate::parts;

/// The systems whose runs say what partitions cost.
pub(super) fn compared(session: &Session) -> Vec<&'static str> {
    session.capped().iter().flat_map(parts::run).collect()
}

impl App {
    /// Opens a sheet, or goes back to the stage.
    pub(super) fn turn(&mut self, sheet: Option<Sheet>) {
        let was = std::mem::replace(&mut self.ui.sheet, sheet);
        if let Some(session) = self.run.session.as_mut().filter(|_| sheet.is_some()) {
            session.playback.set_playing(false);
        }
        if let Some(Sheet::Why(index)) = sheet {
            self.ui.selection = Selection::Violation(index);
        }
        self.sheets.around = None;
        self.ui.drawer = Drawer::Closed;
        self.focus.goal = match (was, sheet) {
            (None, Some(_)) => Some(".back"),
            (Some(Sheet::Sweep), None) => Some(".railend [title]"),
            (Some(_), None) => Some(".verdict .link"),
            _ => None,
        };
    }

    /// Brings what the open sheet shows up to the run.
    pub(super) fn refresh_sheet(&mut self) {
        let (Some(session), Some(open)) = (self.run.session.as_ref(), self.ui.sheet) else { return };
        let needs = if self.sheets.begins(open) { compared(session) } else { Vec::new() };
        if needs.iter().any(|system| !parts::ready(system)) {
            // It opens again with the systems that it compares now.
            self.ui.sheet = None;
            self.waits_for(&needs, &SheetDeed::Turn(Some(open)).into());
        } else if open == Sheet::Sweep {
            self.bring_sweep();
        } else if !self.sheets.bring(open, session, &self.run.panels.violations) {
            // The run has become another one, in which this did not happen.
            self.ui.sheet = None;
        }
    }

    /// Goes on with the runs that are compared while their sheet is open, for so long (ms). True where there is something new
    /// to show.
    pub(super) fn measure(&mut self, budget: f64) -> bool {
        matches!(self.ui.sheet, Some(Sheet::Cap(_))) && self.sheets.measure(budget, browser::wall)
    }
}
