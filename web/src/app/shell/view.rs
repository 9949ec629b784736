//! Small parts of the shell: the scenario's notes and the toast.

use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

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
    let button = if toast.kind == ToastKind::Undoable {
        el("button").class("btn sm").emit_on_click(dispatch, UiMsg::Undo).child(raw_message("button-undo"))
    } else {
        el("button")
            .class("btn sm sq")
            .attr("aria-label", raw_message("button-close"))
            .emit_on_click(dispatch, WindowMsg::DismissToast)
            .child(icon("i-x", "i16"))
    };
    let retry = || {
        el("button")
            .class("btn sm")
            .emit_on_click(dispatch, WindowMsg::RetryDownload)
            .child(raw_message("boot-retry"))
    };
    el("div")
        .class("toast")
        .attr("role", "status")
        .child(el("span").child(&toast.text))
        .child((toast.kind == ToastKind::DownloadFailed).then(retry))
        .child(button)
}

/// Builds the overlay that the style sheet shows while a file is dragged over the page.
pub fn drop_hint() -> El {
    el("div").class("drop-hint").child(el("p").child(raw_message("file-drop-hint")))
}
