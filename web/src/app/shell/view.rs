//! Small parts of the shell: the scenario's notes and the toast.

use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use crate::author::share::model::ShareMsg;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::overlay::{Tab, ToastKind};
use crate::session::intent::selection::Selection;
use crate::session::intent::ui::{UiMsg, WindowMsg};
use crate::session::run::model::Run;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Renders the scenario's notes above the stage, unless they have been dismissed or the inspector shows them.
pub fn scenario_notes(run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> Option<El> {
    let notes = run.scenario.notes.as_str();
    let is_in_inspector = ui.shows_tab(Tab::Inspector) && ui.selection == Selection::None;
    if !ui.show_notes || notes.is_empty() || ui.fullscreen || ui.sheet.is_some() || is_in_inspector {
        return None;
    }
    let close = el("button")
        .class("btn sm sq")
        .attr("aria-label", raw_message("notes-close"))
        .emit_on_click(dispatch, UiMsg::ShowNotes(false))
        .child(icon("i-x", "i16"));
    // The text may scroll, so it must be reachable by keyboard.
    let notes = el("p").attr("tabindex", "0").child(notes.to_owned());
    let note =
        el("div").class("about-run").attr("role", "note").attr("aria-label", raw_message("notes-name"));
    Some(note.child(notes).child(close))
}

/// Renders the toast, if there is one.
pub fn toast_view(ui: &Ui, dispatch: &Callback<Intent>) -> El {
    let Some(toast) = &ui.toast else { return fragment() };
    let button = |label_id, msg: Intent| {
        el("button").class("btn sm").emit_on_click(dispatch, msg).child(raw_message(label_id))
    };
    let close = el("button")
        .class("btn sm sq")
        .attr("aria-label", raw_message("button-close"))
        .emit_on_click(dispatch, WindowMsg::DismissToast)
        .child(icon("i-x", "i16"));
    let controls = match toast.kind {
        ToastKind::Notice | ToastKind::Loading => vec![close],
        ToastKind::Undoable => vec![button("button-undo", UiMsg::Undo.into())],
        ToastKind::DownloadFailed => vec![button("boot-retry", WindowMsg::RetryDownload.into()), close],
        ToastKind::Exporting(percent) => vec![
            el("progress").attr("max", "100").attr("value", percent.to_string()).attr("aria-hidden", true),
            button("button-cancel", ShareMsg::CancelExport.into()),
        ],
    };
    el("div").class("toast").attr("role", "status").child(el("span").child(&toast.text)).children(controls)
}

/// Builds the overlay that the style sheet shows while a file is dragged over the page.
pub fn drop_hint() -> El {
    el("div").class("drop-hint").child(el("p").child(raw_message("file-drop-hint")))
}
