//! The board's *targets*: the elements that the user can select, and the buttons that perform actions.
//!
//! The canvas shows them, and a transparent button over each takes clicks, taps and keys.

use netsplit_lab::scenario::Action;
use netsplit_lab::stage::{Spotlight, Target};
use yew::prelude::*;

use super::model::{StageMsg, StageState};
use crate::session::context::Context;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::setup::SetupMsg;
use crate::session::run::model::Run;
use crate::session::simulation::Session;
use crate::ui::widgets::dom::{El, el};

/// Selects an element, or deselects it if it is selected.
pub fn toggle(stage: &mut StageState, id: String) {
    let board = &mut stage.board;
    board.selected = (board.selected.as_ref() != Some(&id)).then_some(id);
    board.selection_scope = None;
}

/// Lets the selection replace the spotlight, until the run, the story's moment or the lesson's step changes.
pub fn apply_selection(stage: &mut StageState, cx: &Context, spotlight: &mut Spotlight) {
    let (scenario, step) = (&cx.run.scenario, cx.ui.lesson.as_ref().map_or(0, |lesson| lesson.step_index));
    let scope = format!("{} {} {step} {}", scenario.system.algorithm, scenario.title, spotlight.callout);
    let scope_when_selected = stage.board.selection_scope.get_or_insert_with(|| scope.clone());
    if *scope_when_selected == scope {
        *spotlight = Spotlight::default();
    } else {
        stage.board.selected = None;
    }
}

/// Moves a paused run to the arrival of the messages that a button has just sent, so that the user sees the result.
pub fn deliver_new_messages(cx: &mut Context) {
    let Some(session) = cx.run.session.as_mut().filter(|session| !session.playback.playing) else { return };
    let frame = session.frame();
    let new = frame
        .messages
        .iter()
        .filter(|message| message.sent == frame.time && !message.lost && !message.is_blocked);
    if let Some(arrival) = new.map(|message| message.due).max() {
        session.seek(arrival);
    }
}

/// Renders the buttons. `controls` positions them.
pub fn target_buttons(run: &Run, ui: &Ui, stage: &StageState, dispatch: &Callback<Intent>) -> El {
    // A run that has ended gets more time for the action.
    let extends = ui.lesson.is_none() && run.session.as_ref().is_some_and(Session::can_extend);
    let button = |(index, target): (usize, &Target)| {
        // A button with a changing destination keeps the focus, and is not a toggle.
        let control = target.id.split_once('=').map(|(name, _)| name);
        let element = el("button")
            .key(control.unwrap_or(&target.id).to_owned())
            .attr("data-target", index as u64)
            .attr("data-id", &target.id)
            .attr("data-css", "pointer-events:auto;cursor:pointer")
            .attr("aria-label", &target.name);
        let Some((button, actor)) = target.button(stage.renderer.snapshot()) else {
            return element
                .optional_attr(
                    "aria-pressed",
                    control.is_none().then(|| stage.board.selected.as_ref() == Some(&target.id)),
                )
                .emit_on_click(dispatch, StageMsg::Select(target.id.clone()));
        };
        let mut action =
            Action { kind: button.action.to_owned(), node: Some(actor.name.clone()), ..Action::default() };
        for (id, value) in &button.params {
            let value = value.parse::<u64>().map_or_else(|_| value.as_str().into(), Into::into);
            action.params.insert((*id).to_owned(), value);
        }
        let dispatch = dispatch.clone();
        let perform = Callback::from(move |msg: Intent| {
            if extends {
                dispatch.emit(SetupMsg::DoubleDuration.into());
            }
            dispatch.emit(msg);
            dispatch.emit(StageMsg::DeliverNewMessages.into());
        });
        element.emit_on_click(&perform, RunMsg::PerformAction(action))
    };
    el("div")
        .class("boxes board-targets")
        .children(stage.renderer.picture().targets.iter().enumerate().map(button))
}
