//! Notices above the stage: warnings about conflicting settings, and the remedy that an operator should apply.

use netsplit_lab::check::remedy::Remedy;
use yew::prelude::*;

use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::run::model::Run;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The notices that apply at the playhead. A lesson has none, because it chooses bad settings on purpose, and finding
/// the remedy may be the task.
pub fn operator_notices(run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> El {
    if ui.lesson.is_some() {
        return fragment();
    }
    let notice = |sentence: &String| {
        el("div")
            .class("notice")
            .attr("role", "status")
            .child(icon("i-warn", "i16"))
            .child(el("p").child(sentence))
    };
    let remedy_notice = |remedy: &Remedy| {
        // In a design, the action belongs to the system of one of the parts.
        let algorithms = run.catalog.patterns.iter().flat_map(|pattern| &pattern.algorithms);
        let of_part = || algorithms.flat_map(|system| &system.actions).find(|it| it.kind == remedy.action);
        let action = run.find_action(&remedy.action).or_else(of_part);
        let name = action.map_or(&remedy.action, |action| &action.label);
        let label = remedy.node.as_ref().map_or_else(|| name.clone(), |node| format!("{name} ({node})"));
        let button = el("button")
            .class("btn solid sm")
            .emit_on_click(dispatch, RunMsg::PerformAction(remedy.to_action()));
        // An action needs time left in the run.
        let has_ended = run.panels.now >= run.panels.duration;
        notice(&remedy.sentence).child(button.bool_attr("disabled", has_ended).child(label))
    };
    let remedy = run.panels.remedy.as_ref();
    fragment().children(run.panels.warnings.iter().map(notice)).child(remedy.map(remedy_notice))
}
