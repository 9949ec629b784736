//! Handles the commands' panels and the console.

use netsplit_lab::i18n::text::{problem_sentence, translate};
use netsplit_lab::present::kubernetes::Response;
use netsplit_lab::scenario::Action;
use netsplit_on_demand::part;

use super::model::{Exchange, KubectlMsg, KubectlState, ManifestMsg, Panel};
use crate::session::context::Context;
use crate::session::intent::overlay::Toast;
use crate::session::intent::setup::SetupMsg;
use crate::session::navigation::edit::apply_effects;
use crate::session::run::actions::Effects;
use crate::ui::browser;

const MAX_HISTORY: usize = 30;

pub(super) fn update(state: &mut KubectlState, cx: &mut Context, msg: KubectlMsg) {
    state.error = None;
    match msg {
        KubectlMsg::Close => close_panel(state),
        KubectlMsg::Open(panel) => {
            state.panel = Some(panel);
            fill_form(state, cx, None, None);
            // The focus goes to the panel, and not back to the menu's button.
            cx.focus.opener = None;
            cx.focus.pending_selector = Some(match panel {
                Panel::Console => "#kubectl-line",
                _ => ".kubectl-panel :is(select,[type=number],button)",
            });
        }
        KubectlMsg::SetCluster(name) => {
            state.cluster = name;
            fill_form(state, cx, None, None);
        }
        KubectlMsg::SetService(name) => cx.dispatch.emit(SetupMsg::SetService(name).into()),
        KubectlMsg::SetTarget(target) => {
            // Replicas and images depend on the workload, but the other choices fit any target.
            let value =
                matches!(state.panel, Some(Panel::Drain | Panel::DeletePod)).then(|| state.value.clone());
            fill_form(state, cx, Some(target), value);
        }
        KubectlMsg::SetValue(value) => {
            let target = state.target.clone();
            fill_form(state, cx, Some(target), Some(value));
        }
        KubectlMsg::SetLine(line) => state.line = line,
        KubectlMsg::Recall(steps) => {
            let recalled = state.recalled.saturating_add_signed(steps).min(state.history.len());
            if recalled != state.recalled {
                state.recalled = recalled;
                let exchange = state.history.get(state.history.len() - recalled);
                state.line = exchange.map(|exchange| exchange.line.clone()).unwrap_or_default();
            }
        }
        KubectlMsg::Run => state.error = run_line(state, cx).err(),
    }
}

fn close_panel(state: &mut KubectlState) {
    browser::focus(".kubectl-open");
    state.panel = None;
}

/// Sets the open panel's choices, using the defaults for `None`, and writes their command line.
fn fill_form(state: &mut KubectlState, cx: &Context, target: Option<String>, value: Option<String>) {
    let (Some(panel), Some(cluster)) = (state.panel, state.cluster(&cx.run)) else { return };
    let first = |choices: Vec<(String, String)>| choices.into_iter().next().unwrap_or_default().0;
    state.target = target.unwrap_or_else(|| first(panel.targets(&cluster.status)));
    state.value = value.unwrap_or_else(|| first(panel.values(&cluster.status, &state.target)));
    state.line = panel.command_line(&cluster.status, &state.target, &state.value);
}

/// Runs the command line. After an error the line stays, so that the user can correct it.
fn run_line(state: &mut KubectlState, cx: &mut Context) -> Result<(), String> {
    let Some(cluster) = state.cluster(&cx.run) else { return Ok(()) };
    let line = state.line.trim().to_owned();
    if line == "clear" {
        state.history.clear();
        state.line.clear();
        return Ok(());
    }
    let response = cluster.interpret(&line)?;
    if let Some(last) = state.history.last_mut().filter(|last| last.is_watching)
        && let Ok(Response::Watch(output)) = cluster.interpret(&last.line)
    {
        last.output = output;
    }
    let is_watching = matches!(response, Response::Watch(_));
    let output = match response {
        Response::NeedsManifest => {
            cx.dispatch.emit(ManifestMsg::Open.into());
            return Ok(());
        }
        Response::Output(output) | Response::Watch(output) => {
            state.panel = Some(Panel::Console);
            output
        }
        Response::Actions(actions) => {
            if actions[0].kind == "apply" && cx.defer_until_loaded(&[part::MANIFEST], &KubectlMsg::Run.into())
            {
                return Ok(());
            }
            perform(cx, actions)?;
            let is_console = state.panel == Some(Panel::Console);
            if !is_console {
                close_panel(state);
            }
            confirm(cx, !is_console)
        }
    };
    state.history.drain(..state.history.len().saturating_sub(MAX_HISTORY));
    state.history.push(Exchange { line, output, is_watching });
    (state.line, state.recalled) = (String::new(), 0);
    Ok(())
}

/// Injects actions at the cursor, unless the lesson forbids them. Call [`confirm`] afterward.
pub(super) fn perform(cx: &mut Context, actions: Vec<Action>) -> Result<(), String> {
    for action in actions {
        if cx.ui.lesson.as_ref().is_some_and(|lesson| !lesson.has_tool(&action.kind)) {
            return Err(translate("lesson-later", &[]));
        }
        let Some(session) = cx.run.session.as_mut() else { break };
        session.perform_action(action).map_err(|problems| match problems.list.first() {
            Some(problem) if problem.message.id != "problem-over" => problem_sentence(&problem.message),
            _ => translate("console-run-ended", &[]),
        })?;
    }
    Ok(())
}

/// Records the performed actions as one step for undo, and returns a confirmation.
pub(super) fn confirm(cx: &mut Context, shows_toast: bool) -> String {
    let is_playing = cx.run.session.as_ref().is_some_and(|session| session.playback.playing);
    let text = translate(if is_playing { "kubectl-sent" } else { "kubectl-sent-paused" }, &[]);
    let toast = shows_toast.then(|| Toast::undoable(text.clone(), 4000.0));
    apply_effects(cx, Effects { toast, ..Effects::run_changed() });
    text
}
