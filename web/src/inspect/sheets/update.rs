//! Handles sheet messages and keeps the open sheet up to date.

use netsplit_lab::capabilities_of;
use netsplit_lab::i18n::text::translate;

use super::model::{SheetData, SheetMsg, cap_systems};
use crate::session::context::Context;
use crate::session::intent::overlay::{Drawer, Sheet, Toast, ToastKind};
use crate::session::intent::selection::Selection;
use crate::session::loading::parts;
use crate::ui::browser;

/// Opens a sheet and pauses playback. `None` returns to the stage.
fn open_sheet(sheets: &mut SheetData, cx: &mut Context, sheet: Option<Sheet>) {
    if matches!(sheet, Some(Sheet::Cap(_))) && capabilities_of(&cx.run.scenario).has_slow_events {
        return cx.show_toast(Toast::notice(translate("cap-not-with-code", &[]), 8000.0));
    }
    let previous = std::mem::replace(&mut cx.ui.sheet, sheet);
    if sheet.is_some()
        && let Some(session) = &mut cx.run.session
    {
        session.playback.set_playing(false);
    }
    if let Some(Sheet::Witness(index)) = sheet {
        cx.ui.selection = Selection::Violation(index);
    } else {
        cx.ui.selection = Selection::None;
    }
    sheets.witness = None;
    cx.ui.drawer = Drawer::Closed;
    // Focus moves to the back button when a sheet opens, and to the control that opens it when it closes.
    cx.focus.pending_selector = match (previous, sheet) {
        (None, Some(_)) => Some(".back"),
        (Some(Sheet::Sweep), None) => Some(".run-bar .sub"),
        // The other sheets are opened from the status line.
        (Some(_), None) => Some(".status-summary"),
        (Some(_), Some(_)) | (None, None) => None,
    };
}

/// Updates the open sheet's data, or closes the sheet if it can no longer be shown.
pub fn refresh_sheet(sheets: &mut SheetData, cx: &mut Context) {
    let (Some(session), Some(sheet)) = (cx.run.session.as_ref(), cx.ui.sheet) else { return };
    let required_systems = if sheets.starts_cap_analysis(sheet) { cap_systems(session) } else { Vec::new() };
    if required_systems.iter().any(|system| !parts::is_loaded(system)) {
        // Close the sheet for now, and reopen it when the missing systems have loaded.
        cx.ui.sheet = None;
        cx.defer_until_loaded(&required_systems, &SheetMsg::Open(Some(sheet)).into());
    } else if sheet != Sheet::Sweep {
        let can_be_shown = sheets.refresh(sheet, session, &cx.run.panels.violations);
        if !can_be_shown {
            // An edit has removed the violation.
            cx.ui.sheet = None;
        }
    }
}

/// Runs the CAP analysis for about `budget_ms` if its sheet is open. Returns whether there are new results.
pub fn advance_cap_analysis(sheets: &mut SheetData, cx: &Context, budget_ms: f64) -> bool {
    matches!(cx.ui.sheet, Some(Sheet::Cap(_))) && sheets.advance_cap_analysis(budget_ms, browser::now_ms)
}

pub fn update_sheets(sheets: &mut SheetData, cx: &mut Context, msg: SheetMsg) {
    match msg {
        SheetMsg::Open(sheet) => {
            // Dismiss the toast so that it does not cover the sheet, unless it offers an undo.
            cx.ui.toast.take_if(|toast| toast.kind != ToastKind::Undoable);
            open_sheet(sheets, cx, sheet);
        }
        SheetMsg::SelectModel(id) => sheets.selected_model = id,
        SheetMsg::GoToViolation { index, time } => {
            cx.run.pause_at(time);
            if let Some(Sheet::Witness(witness_index)) = cx.ui.sheet.as_mut() {
                (*witness_index, cx.ui.selection) = (index, Selection::Violation(index));
            } else {
                cx.ui.inspect(Selection::Violation(index));
            }
        }
        SheetMsg::GoToInvariantViolation { index, time } => {
            cx.run.pause_at(time);
            cx.ui.inspect(Selection::InvariantViolation(index));
            cx.ui.sheet = None;
        }
    }
}
