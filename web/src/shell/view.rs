//! Small parts of the shell: the scenario's notes, the toast and the navigation bar for phones.

use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use super::model::{Drawer, ShellMsg, Tab, Ui};
use crate::browser;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::search::model::SearchMsg;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// Matches windows that are wide enough to show the side panel permanently.
const SIDE_PANEL_VISIBLE_QUERY: &str = "(min-width:1180px)";

/// A place where the scenario's notes can appear. Neither covers the stage.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum NotesLocation {
    /// The top of the side panel, used whenever that panel is visible.
    SidePanel,
    AboveStage,
}

/// Renders the scenario's notes, if they currently belong at `location` and have not been dismissed.
pub fn scenario_notes(run: &Run, ui: &Ui, dispatch: &Callback<Msg>, location: NotesLocation) -> Option<El> {
    let notes = run.scenario.notes.as_str();
    if !ui.show_notes || notes.is_empty() || ui.fullscreen || ui.sheet.is_some() {
        return None;
    }
    let in_panel = location == NotesLocation::SidePanel;
    // The inspector tab already includes the notes.
    let is_duplicate = in_panel && ui.tab == Tab::Inspector;
    let belongs_in_panel = browser::media_matches(SIDE_PANEL_VISIBLE_QUERY);
    if in_panel != belongs_in_panel || is_duplicate {
        return None;
    }
    let close = el("button")
        .class("btn sm sq")
        .attr("aria-label", raw_message("notes-close"))
        .emit_on_click(dispatch, ShellMsg::DismissNotes)
        .child(icon("i-x", "i16"));
    // Above the stage, the text may scroll, so it must be reachable by keyboard.
    let notes = el("p").optional_attr("tabindex", (!in_panel).then_some("0")).child(notes.to_owned());
    Some(
        el("div")
            .class("about-run")
            .attr("role", "note")
            .attr("aria-label", raw_message("notes-name"))
            .child(notes)
            .child(close),
    )
}

/// Renders the toast, if there is one.
pub fn toast_view(ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let Some(toast) = &ui.toast else { return fragment() };
    let button = if toast.undoable {
        el("button").class("btn sm").emit_on_click(dispatch, ShellMsg::Undo).child(raw_message("button-undo"))
    } else {
        el("button")
            .class("btn sm sq")
            .attr("aria-label", raw_message("button-close"))
            .emit_on_click(dispatch, ShellMsg::DismissToast)
            .child(icon("i-x", "i16"))
    };
    el("div")
        .class(if toast.at_bottom { "toast at-bottom" } else { "toast" })
        .attr("role", "status")
        .child(el("span").child(&toast.text))
        .child(button)
}

/// Renders the bottom navigation bar for phones.
pub fn phone_nav(
    ui: &Ui,
    (rail_label_id, rail_icon): (&'static str, &'static str),
    dispatch: &Callback<Msg>,
) -> El {
    let (drawer, tab) = (ui.drawer, ui.tab);
    let analysis_open = drawer == Drawer::Analysis;
    let open_tab = |tab: Tab| {
        let dispatch = dispatch.clone();
        // Open the drawer if it is closed, and close it if its current tab is tapped again.
        let toggle_drawer = !analysis_open || ui.tab == tab;
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(ShellMsg::SelectTab(tab).into());
            if toggle_drawer {
                dispatch.emit(ShellMsg::ToggleDrawer(Drawer::Analysis).into());
            }
        })
    };
    let nav_button = |label_id: &'static str, icon_id: &'static str, pressed: bool| {
        el("button").attr("aria-pressed", pressed).child(icon(icon_id, "i22")).child(raw_message(label_id))
    };
    // With the drawer already closed, the diagram is what covers the map.
    let show_map = if drawer == Drawer::Closed && ui.shows_diagram() {
        ShellMsg::SelectTab(Tab::Metrics)
    } else {
        ShellMsg::ToggleDrawer(Drawer::Closed)
    };
    el("nav")
        .class("mnav")
        .attr("aria-label", raw_message("nav-name"))
        .child(
            nav_button("label-stage", "i-elect", drawer == Drawer::Closed).emit_on_click(dispatch, show_map),
        )
        .child(
            nav_button(rail_label_id, rail_icon, drawer == Drawer::Setup)
                .emit_on_click(dispatch, ShellMsg::ToggleDrawer(Drawer::Setup)),
        )
        .child(
            nav_button("label-metrics", "i-chart", analysis_open && tab == Tab::Metrics)
                .on_click(open_tab(Tab::Metrics)),
        )
        .child(
            nav_button("label-events", "i-list", analysis_open && tab == Tab::Events)
                .on_click(open_tab(Tab::Events)),
        )
        .child(ui.offers_search().then(|| {
            let button =
                el("button").attr("aria-haspopup", "dialog").emit_on_click(dispatch, SearchMsg::Open);
            button.child(icon("i-search", "i22")).child(raw_message("find-short"))
        }))
}
