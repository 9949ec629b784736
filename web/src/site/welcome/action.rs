//! The live cluster's fault button, and what the page says and offers afterward.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::teach::first_screen::{FirstScreen, Outcome};
use yew::prelude::*;

use super::WelcomeMsg;
use crate::session::intent::Intent;
use crate::session::intent::ui::UiMsg;
use crate::session::navigation::story_link::scenario_link;
use crate::session::run::model::Run;
use crate::session::simulation::Session;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Renders the button for the suggested action. Once it has been used, an undo button replaces it, and when the
/// effect is visible, an explanation with the next steps.
pub fn suggested_action(run: &Run, screen: &FirstScreen, dispatch: &Callback<Intent>) -> El {
    let button = |class, icon_id, label: String, msg: Intent| {
        el("button").class(class).emit_on_click(dispatch, msg).child(icon(icon_id, "")).child(label)
    };
    let paragraph = |heading_id, text: &String| {
        el("p").attr("role", "status").child(el("b").child(translate(heading_id, &[]))).child(" ").child(text)
    };
    let edit_time = first_edit_time(run);
    let now = run.session.as_ref().map_or(0, Session::now);
    let declared_outcome = Outcome::from_scenario(&run.scenario);
    let declared_fix = declared_outcome.as_ref().and_then(|outcome| outcome.fix.as_ref());
    let applied_fix = declared_fix.filter(|fix| fix.notes == run.scenario.notes);
    let outcome = declared_outcome
        .as_ref()
        .filter(|outcome| edit_time.is_some_and(|time| now >= time + outcome.delay.0));

    let offered_fix = outcome.and(declared_fix);
    let main_button = match (edit_time, applied_fix, offered_fix) {
        (None, ..) => button("btn solid", "i-bolt", screen.button.clone(), WelcomeMsg::RunAction.into()),
        (_, Some(_), _) => {
            let restart = WelcomeMsg::OpenPattern(run.scenario.system.pattern.clone());
            button("btn line", "i-restart", translate("first-restart", &[]), restart.into())
        }
        (_, _, Some(fix)) => button("btn solid", "i-check", fix.button.clone(), WelcomeMsg::ApplyFix.into()),
        _ => button("btn line", "i-undo", translate("first-back", &[]), UiMsg::Undo.into()),
    };
    let explanation = match (outcome, applied_fix) {
        (Some(_), Some(fix)) => paragraph("first-fixed", &fix.text),
        (Some(outcome), None) => paragraph("first-happened", &outcome.text),
        (None, _) => paragraph("first-look", &screen.hint),
    };
    let lesson_link = outcome.map(|outcome| {
        scenario_link(&outcome.lesson, dispatch).class("link").child(translate("first-lesson", &[]))
    });
    // The style sheet draws this element as a line from the button to the node that it affects.
    let pointer = (edit_time.is_none() && screen.node().is_some()).then(|| el("i").attr("aria-hidden", true));
    el("div")
        .class(if edit_time.is_some() { "live-action used" } else { "live-action" })
        .child(pointer)
        .child(main_button)
        .child(explanation)
        .child(lesson_link)
}

/// Returns the time of the visitor's first fault or action (ns).
pub fn first_edit_time(run: &Run) -> Option<u64> {
    let document = run.session.as_ref()?.experiment().document();
    let faults = document.faults.iter().map(|fault| fault.at.0);
    // The button's action has no parameters, unlike those of a script that the scenario comes with.
    let actions = document.actions.iter().filter(|action| action.params.is_empty());
    faults.chain(actions.map(|action| action.at.0)).min()
}
