//! Notices above the stage: the step that an operator has to take, and settings that conflict.

use netsplit_lab::operator::Remedy;
use yew::prelude::*;

use super::dom::{El, el, fragment};
use super::icons::icon;
use crate::app::Msg;
use crate::model::run::{Run, RunDeed};
use crate::model::ui::Ui;

/// The notices that apply at the cursor. A lesson shows no remedy, because finding it may be the task.
pub fn notices(run: &Run, ui: &Ui, on: &Callback<Msg>) -> El {
    let notice = |sentence: &String| {
        el("div")
            .class("notice")
            .set("role", "status")
            .with(icon("i-warn", "i16"))
            .with(el("p").with(sentence))
    };
    let offer = |remedy: &Remedy| {
        let name = run.action(&remedy.action).map_or(&remedy.action, |action| &action.label);
        let label = remedy.node.as_ref().map_or_else(|| name.clone(), |node| format!("{name} ({node})"));
        let button = el("button").class("btn solid sm").sends(on, RunDeed::Act(remedy.to_action()));
        // An action needs time left in the run.
        let has_ended = run.panels.now >= run.panels.duration;
        notice(&remedy.sentence).with(button.flag("disabled", has_ended).with(label))
    };
    let remedy = run.panels.remedy.as_ref().filter(|_| ui.lesson.is_none());
    fragment().each(run.panels.warnings.iter().map(notice)).with(remedy.map(offer))
}
