//! The buttons at the bottom of the lesson panel.

use netsplit_lab::i18n::text::translate;
use yew::prelude::*;

use super::model::LessonMsg;
use super::result::result_footer;
use super::view::stuck_notice;
use crate::session::context::ui::Ui;
use crate::session::course::model::ActiveLesson;
use crate::session::intent::Intent;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::run::model::Run;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Renders the navigation buttons. The primary one is whatever the learner should do next.
pub fn footer(run: &Run, ui: &Ui, active: &ActiveLesson, dispatch: &Callback<Intent>) -> El {
    if let Some(card) = &active.result {
        return result_footer(card, ui.mode, dispatch);
    }
    let button = |class: &'static str, label_id: &str, msg: Intent| {
        el("button").class(class).emit_on_click(dispatch, msg).child(translate(label_id, &[]))
    };
    let playing = run.session.as_ref().is_some_and(|session| session.playback.playing);
    let restart = |class| button(class, "lesson-restart", LessonMsg::GoToStep(active.step_index).into());
    let (secondary, primary) = if stuck_notice(run, active).is_some() {
        (None, restart("btn solid"))
    } else if active.awaits_answer() {
        let label_id = if active.plays_on_submit() { "lesson-keep-run" } else { "lesson-keep" };
        let submit = button("btn solid", label_id, LessonMsg::SubmitAnswer.into());
        (None, submit.bool_attr("disabled", active.selected_answer.is_none()))
    } else if !active.is_step_complete() {
        let label_id = if playing { "lesson-pause" } else { "lesson-run" };
        // Do not highlight the play button while the learner still has to inject a fault.
        let class = if active.awaits_fault() && !playing { "btn line" } else { "btn solid" };
        (Some(restart("btn line")), button(class, label_id, PlaybackMsg::TogglePlay.into()))
    } else if !active.is_last_step() {
        (None, button("btn solid", "lesson-next", LessonMsg::GoToStep(active.step_index + 1).into()))
    } else {
        (None, button("btn solid", "result-show", LessonMsg::ShowResult.into()))
    };
    let back = (active.step_index > 0).then(|| {
        // Steps are numbered from 1, so the current index is the previous step's number.
        let label = translate("lesson-back", &[("step", active.step_index.to_string())]);
        let button =
            el("button").class("btn").emit_on_click(dispatch, LessonMsg::GoToStep(active.step_index - 1));
        button.child(icon("i-left", "i16")).child(label)
    });
    el("footer").child(back).child(el("span").class("grow")).child(secondary).child(primary)
}
