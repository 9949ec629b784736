//! Small parts of the shell: the scenario's notes, the toast and the navigation bar for phones.

use netsplit_lab::text::plain;
use yew::prelude::*;

use super::model::{Drawer, ShellMsg, Tab, Ui};
use crate::app::msg::Msg;
use crate::browser;
use crate::run::model::Run;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// Where the right panel is in sight.
const SIDE: &str = "(min-width:1180px)";

/// What the scenario is about, until somebody has read it: at the head of the right panel or, where that is not in sight,
/// above the stage. It covers nothing of what it tells of.
pub fn scenario_notes(run: &Run, ui: &Ui, dispatch: &Callback<Msg>, panel: bool) -> Option<El> {
    let words = run.scenario.notes.as_str();
    if !ui.show_notes || words.is_empty() || ui.fullscreen || ui.sheet.is_some() {
        return None;
    }
    // The inspector has it as well.
    if panel != browser::media_matches(SIDE) || panel && ui.tab == Tab::Inspector {
        return None;
    }
    let close = el("button")
        .class("btn sm sq")
        .attr("aria-label", plain("notes-close"))
        .emit_on_click(dispatch, ShellMsg::DismissNotes)
        .child(icon("i-x", "i16"));
    // On a phone it is scrolled.
    let words = el("p").optional_attr("tabindex", (!panel).then_some("0")).child(words.to_owned());
    Some(
        el("div")
            .class("about-run")
            .attr("role", "note")
            .attr("aria-label", plain("notes-name"))
            .child(words)
            .child(close),
    )
}

/// The line at the lower edge.
pub fn toast_view(ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let Some(toast) = &ui.toast else { return fragment() };
    let button = if toast.undoable {
        el("button").class("btn sm").emit_on_click(dispatch, ShellMsg::Undo).child(plain("button-undo"))
    } else {
        el("button")
            .class("btn sm sq")
            .attr("aria-label", plain("button-close"))
            .emit_on_click(dispatch, ShellMsg::DismissToast)
            .child(icon("i-x", "i16"))
    };
    el("div").class("toast").attr("role", "status").child(el("span").child(&toast.text)).child(button)
}

/// The bar at the bottom of a phone.
pub fn phone_nav(ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let (drawer, tab) = (ui.drawer, ui.tab);
    let analysis = drawer == Drawer::Analysis;
    let pick = |tab: Tab| {
        let dispatch = dispatch.clone();
        let toggle_drawer = !analysis || ui.tab == tab;
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(ShellMsg::SelectTab(tab).into());
            if toggle_drawer {
                dispatch.emit(ShellMsg::ToggleDrawer(Drawer::Analysis).into());
            }
        })
    };
    let entry = |name: &'static str, id: &'static str, pressed: bool| {
        el("button").attr("aria-pressed", pressed).child(icon(id, "i22")).child(plain(name))
    };
    el("nav")
        .class("mnav")
        .attr("aria-label", plain("nav-name"))
        .child(
            entry("label-stage", "i-elect", drawer == Drawer::Closed)
                .emit_on_click(dispatch, ShellMsg::ToggleDrawer(Drawer::Closed)),
        )
        .child(
            entry("label-setup", "i-sliders", drawer == Drawer::Setup)
                .emit_on_click(dispatch, ShellMsg::ToggleDrawer(Drawer::Setup)),
        )
        .child(
            entry("label-metrics", "i-chart", analysis && tab == Tab::Metrics).on_click(pick(Tab::Metrics)),
        )
        .child(entry("label-events", "i-list", analysis && tab == Tab::Events).on_click(pick(Tab::Events)))
}
