//! The row with a run's title and actions, and the menus that the title opens.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::catalogue::PatternDecl;
use netsplit_lab::teach::scorecard::FRAGMENT as SCORECARD_FRAGMENT;
use netsplit_on_demand::part;
use yew::prelude::*;

use crate::author::story_editor::entry::{EditorMsg, open_label_id};
use crate::inspect::search::entry::return_button;
use crate::inspect::search::model::SearchMsg;
use crate::inspect::sheets::model::SheetMsg;
use crate::learn::lesson::position::{position_label, progress_bar};
use crate::learn::lesson::saved::lesson_start_over_button;
use crate::play::playback::view::{history_button, history_step};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Menu, Sheet};
use crate::session::intent::route::{ADD_COLUMN, ADD_ROW};
use crate::session::intent::setup::SetupMsg;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts::if_loaded;
use crate::session::menu::{
    MenuBody, group_heading, item, item_list, link_item, menu_button, radio_item, separator, submenu_item,
    with_key,
};
use crate::session::navigation::manual::system_url;
use crate::session::run::model::Run;
use crate::session::run::title::{RunTitle, displayed_title, run_title};
use crate::session::run::undo::HistoryStep;
use crate::session::save_status::run_status;
use crate::ui::widgets::controls::{input_value, text_field};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::compare::model::CompareMsg;
use crate::workbench::screen::{Region, RegionView};

/// One of the run's actions. The bar shows it if there is room, and the title's menu otherwise.
struct RunAction {
    class: &'static str,
    icon: &'static str,
    label_id: &'static str,
    key: &'static str,
    msg: Intent,
}

fn run_actions(run: &Run, ui: &Ui) -> Vec<RunAction> {
    let action = |class, icon, label_id, key, msg| RunAction { class, icon, label_id, key, msg };
    let mut actions = Vec::new();
    if let Some(label_id) = open_label_id(run, ui) {
        actions.push(action("btn", "i-edit", label_id, "", EditorMsg::Open.into()));
    }
    if ui.mode == Mode::Story {
        actions.push(action("btn", "i-sliders", "first-workbench", "", UiMsg::OpenWorkbench.into()));
    } else if ui.offers_search() && !run.is_recording() {
        let compare_id = if run.is_comparing() { "compare-end" } else { "button-compare" };
        actions.push(action("btn find-open", "i-bolt", "find-title", "Y", SearchMsg::Open.into()));
        actions.push(action("btn", "i-compare", compare_id, "M", CompareMsg::Toggle.into()));
    }
    actions.push(action("btn present", "i-present", "run-present", "A", UiMsg::SetPresenting(true).into()));
    actions
}

/// Renders the bar. A screen can add actions before the usual ones.
pub fn run_bar(run: &Run, ui: &Ui, region: RegionView<'_>, dispatch: &Callback<Intent>) -> El {
    let RunTitle { title, system, subtitle, is_modified } = displayed_title(run);
    let system = match ui.lesson.as_deref() {
        Some(active) => position_label(active),
        None if is_modified => translate("run-modified", &[("system", system)]),
        None => system,
    };
    let menu = menu_button(Menu::Run, ui, dispatch)
        .class("sub")
        .attr("aria-label", translate("run-menu", &[("system", system.clone())]))
        .attr("title", subtitle)
        .child(el("span").child(system))
        .child(icon("i-down", "i14"));
    let button = |RunAction { class, icon: icon_id, label_id, key, msg }| {
        el("button")
            .class(class)
            .optional_attr("aria-keyshortcuts", (!key.is_empty()).then_some(key))
            .emit_on_click(dispatch, msg)
            .child(icon(icon_id, ""))
            .child(raw_message(label_id))
    };
    // A story has no status line or expanded timeline from which to take a fault back.
    let undo = (ui.mode == Mode::Story && is_modified && run.history.can_step(HistoryStep::Undo))
        .then(|| history_button(run, dispatch, HistoryStep::Undo, "btn").child(raw_message("button-undo")));
    let share = el("button").class("btn line").emit_on_click(dispatch, Intent::Share);
    let save_status =
        || if_loaded!(part::WORKBENCH, lesson_start_over_button(ui, dispatch).or_else(|| run_status(ui)));
    el("section")
        .class("run-bar")
        .attr("aria-label", raw_message("run-bar"))
        .child(el("div").class("title").child(el("h1").attr("title", &title).child(title)).child(menu))
        .child(ui.lesson.as_deref().and_then(progress_bar))
        .child(region(Region::SaveStatus).or_else(save_status))
        .child(el("span").class("grow"))
        .child(region(Region::Actions))
        .child(return_button(run, "btn line find-back", dispatch))
        .child(
            el("div").class("run-actions").child(undo).children(run_actions(run, ui).into_iter().map(button)),
        )
        .child(
            (!run.is_recording()).then(|| share.child(icon("i-share", "")).child(raw_message("top-share"))),
        )
}

/// Renders the button that ends a presentation.
pub fn exit_button(dispatch: &Callback<Intent>) -> El {
    let label = raw_message("run-present-end");
    let button = el("button").class("btn sq present-exit").attr("aria-label", label).attr("title", label);
    button.emit_on_click(dispatch, UiMsg::SetPresenting(false)).child(icon("i-x", ""))
}

/// Renders the title's menu. `screen_items` come before Undo and Redo.
pub fn run_menu(run: &Run, ui: &Ui, screen_items: Option<El>, dispatch: &Callback<Intent>) -> MenuBody {
    let RunTitle { title, subtitle, .. } = displayed_title(run);
    let plain =
        |icon_id, label_id, msg: Intent| item(icon_id, raw_message(label_id)).emit_on_click(dispatch, msg);
    let keyed = |RunAction { icon, label_id, key, msg, .. }| {
        let item = plain(icon, label_id, msg);
        if key.is_empty() { item } else { with_key(item, key) }
    };
    let history_item = |step| {
        let (icon_id, verb, msg) = history_step(step);
        let change = run.step_label(step).map(|change| fragment().child(" ").child(el("em").child(change)));
        item(icon_id, fragment().child(verb).child(change))
            .bool_attr("disabled", !run.history.can_step(step))
            .emit_on_click(dispatch, msg)
    };
    let system = &run.scenario.system;
    let is_editable = ui.options.editable && !run.is_recording();
    let is_free = is_editable && ui.mode == Mode::Workbench && ui.lesson.is_none();
    let is_built_in = run.catalog.patterns.iter().any(|pattern| pattern.id == system.pattern);
    let reset =
        SetupMsg::ChooseAlgorithm { pattern: system.pattern.clone(), algorithm: system.algorithm.clone() };
    let sweep = || plain("i-seeds", "gallery-seeds", SheetMsg::Open(Some(Sheet::Sweep)).into());
    // A new tab keeps the run playing.
    let about_model = |url: String| {
        let link = link_item(&url, "i-help", raw_message("run-about-model")).attr("target", "_blank");
        link.emit_on_click(dispatch, UiMsg::CloseMenu).child(icon("i-ext", "i14"))
    };
    let to_scorecard = |path: &str, label_id| {
        link_item(&format!("{SCORECARD_FRAGMENT}/{path}"), "i-table", raw_message(label_id))
            .emit_on_click(dispatch, UiMsg::CloseMenu)
    };
    let has_faults = !run.panels.faults.is_empty() || !run.scenario.actions.is_empty();
    let has_notes = !run.scenario.notes.is_empty() && ui.mode == Mode::Workbench;
    let actions = run_actions(run, ui).into_iter().map(keyed);
    let items = fragment()
        .child(el("div").class("run-actions").attr("role", "group").children(actions).child(separator()))
        .child(is_free.then(|| submenu_item("i-edit", raw_message("run-rename"), Menu::Rename, dispatch)))
        .child(has_notes.then(|| plain("i-page", "run-notes", UiMsg::ShowNotes(true).into())))
        .child(system_url(&system.pattern, &system.algorithm).map(about_model))
        .child(is_free.then(|| submenu_item("i-gallery", raw_message("run-switch"), Menu::Systems, dispatch)))
        .child(is_free.then(separator))
        .child(ui.offers_story_mode(run).then(|| plain("i-play", "run-watch", UiMsg::EnterStoryMode.into())))
        .child(is_free.then(|| with_key(sweep(), "N")))
        .child((is_free && is_built_in).then(|| to_scorecard(ADD_ROW, "run-add-row")))
        .child((is_free && is_built_in && has_faults).then(|| to_scorecard(ADD_COLUMN, "run-add-column")))
        .child(screen_items)
        .child(is_editable.then(|| {
            fragment().child(separator()).children([HistoryStep::Undo, HistoryStep::Redo].map(history_item))
        }))
        .child((is_free && is_built_in).then(|| plain("i-restart", "run-reset", reset.into())));
    MenuBody { content: item_list(&title, items), title: subtitle, detail: Some(String::new()) }
}

/// Renders the field for the run's title.
pub fn rename_form(run: &Run, dispatch: &Callback<Intent>) -> MenuBody {
    let label = raw_message("run-title");
    let on_change = dispatch.reform(|event: Event| SetupMsg::SetTitle(input_value(&event)).into());
    let field =
        text_field("title", run.scenario.title.clone(), on_change).class("box").attr("aria-label", label);
    let content = el("div").class("menu-form").child(field.attr("placeholder", run_title(run).title));
    MenuBody { title: label.to_owned(), detail: Some(String::new()), content }
}

/// Renders every system, grouped by pattern.
pub fn systems_menu(run: &Run, dispatch: &Callback<Intent>) -> MenuBody {
    let group = |pattern: &PatternDecl| {
        let current = pattern.offered_id(&run.scenario.system.algorithm);
        let systems = pattern.offered().map(|algorithm| {
            let choose =
                SetupMsg::ChooseAlgorithm { pattern: pattern.id.clone(), algorithm: algorithm.id.clone() };
            let is_chosen = algorithm.id == current;
            radio_item(is_chosen, &algorithm.label).attr("data-system", &algorithm.id).emit_on_click(
                dispatch,
                if is_chosen { Intent::from(UiMsg::CloseMenu) } else { choose.into() },
            )
        });
        let group = el("div").attr("role", "group").attr("aria-label", &pattern.label);
        group.child(group_heading(&pattern.label)).children(systems)
    };
    MenuBody::list(raw_message("run-switch"), fragment().children(run.catalog.patterns.iter().map(group)))
}
