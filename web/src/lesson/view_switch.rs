//! Buttons that switch a lesson between the map, the event log and the space-time diagram.
//!
//! On a narrow screen the side panel is a closed drawer, so a learner could not find the tabs that a step names.

use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use super::model::{ActiveLesson, LessonMsg};
use crate::msg::Msg;
use crate::shell::model::{Drawer, Tab, Ui};
use crate::widgets::dom::{El, el};

/// Renders the buttons if the step has unlocked the panels. The style sheet hides them on wide screens.
pub fn view_switch(ui: &Ui, active: &ActiveLesson, dispatch: &Callback<Msg>) -> Option<El> {
    if !active.has_tool("panels") || active.blocks_playback() {
        return None;
    }
    let current = (ui.shows_diagram() || ui.is_drawer_open(Drawer::Details)).then_some(ui.tab);
    let tabs = Tab::ALL.into_iter().filter(|(tab, _)| matches!(tab, Tab::Events | Tab::SpaceTime));
    let views = [(None, "label-stage")].into_iter().chain(tabs.map(|(tab, label_id)| (Some(tab), label_id)));
    let buttons = views.map(|(tab, label_id)| {
        el("button")
            .attr("aria-pressed", tab == current)
            .emit_on_click(dispatch, LessonMsg::ShowTab(tab))
            .child(raw_message(label_id))
    });
    let group = el("div").class("seg view-switch").attr("role", "group");
    Some(group.attr("aria-label", raw_message("nav-name")).children(buttons))
}
