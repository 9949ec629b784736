//! The row above the map: the key settings on the left, and the partition and the details on the right.

use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use crate::inspect::search::model::SearchMsg;
use crate::learn::lesson::fault_hint::{fault_hint, is_hint_in_panel};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Dialog, Drawer};
use crate::session::intent::ui::UiMsg;
use crate::session::run::model::Run;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::setup::chips::setting_chips;
use crate::workbench::stage::partition::{PartitionTool, partition_button, partition_instructions};

/// Renders the row. A screen can add its own `screen_tools`.
pub fn tool_row(
    run: &Run,
    ui: &Ui,
    partition: Option<&PartitionTool>,
    screen_tools: Option<El>,
    dispatch: &Callback<Intent>,
) -> El {
    let button = |icon_id, label_id, msg: Intent| {
        el("button")
            .class("btn")
            .emit_on_click(dispatch, msg)
            .child(icon(icon_id, ""))
            .child(raw_message(label_id))
    };
    let drawer_button = |drawer: Drawer, icon_id, label_id| {
        button(icon_id, label_id, UiMsg::ToggleDrawer(drawer).into())
            .attr("data-drawer", label_id)
            .attr("aria-expanded", ui.is_drawer_open(drawer))
    };
    // Elsewhere, the status line and the run's bar have these.
    let lesson_button = |kind: &'static str, icon_id, label_id, msg: Intent| {
        (ui.lesson.is_some() && ui.allows(kind))
            .then(|| button(icon_id, label_id, msg).attr("data-tool", kind))
    };
    let is_embed = ui.mode == Mode::Embed;
    let is_recording = run.is_recording();
    let settings = match partition {
        Some(tool) => partition_instructions(tool, &run.frame, dispatch),
        None if ui.offers_settings() && !is_recording => fragment()
            .child(setting_chips(run, ui, dispatch))
            .child(drawer_button(Drawer::Settings, "i-sliders", "tools-settings")),
        None => fragment().child(map_hint(run, ui)),
    };
    let map_tool = if ui.shows_diagram() {
        Some(button("i-left", "tools-map", UiMsg::ShowMap.into()))
    } else {
        (ui.allows("partition") && !is_recording).then(|| partition_button(partition.is_some(), dispatch))
    };
    let all_faults =
        || button("i-more", "menu-all-faults", UiMsg::SetDialog(Some(Dialog::Faults(None))).into());
    let details = || drawer_button(Drawer::Details, "i-panel", "tools-details");
    // A phone leaves this button out while there is nothing to heal.
    let heal = lesson_button("heal", "i-heal", "lesson-heal", RunMsg::HealAll.into()).map(|heal| {
        heal.bool_attr("data-idle", !run.panels.active_faults.iter().any(netsplit_lab::FaultBlock::can_heal))
    });
    let tools = el("div")
        .class("map-tools")
        .child(lesson_button("search", "i-bolt", "find-title", SearchMsg::Open.into()))
        .child(lesson_button("simplify", "i-shrink", "find-simplify", SearchMsg::Simplify.into()))
        .child(heal)
        .child(map_tool)
        .child((is_embed && ui.offers_search()).then(all_faults))
        .child((!is_embed && ui.offers_details()).then(details));
    el("section")
        .class("tool-row")
        .attr("aria-label", raw_message("tools-name"))
        .child(
            el("div")
                .class("key-settings")
                .child(settings)
                .child(screen_tools.filter(|_| partition.is_none())),
        )
        .child(tools)
}

/// Says that a click on the map opens a menu.
fn map_hint(run: &Run, ui: &Ui) -> Option<El> {
    match &ui.lesson {
        Some(_) if is_hint_in_panel(ui) => None,
        Some(active) => fault_hint(run, ui, active),
        None => (ui.options.editable && !run.is_recording() && !ui.shows_diagram())
            .then(|| el("p").class("tool-hint").child(raw_message("tools-hint"))),
    }
}
