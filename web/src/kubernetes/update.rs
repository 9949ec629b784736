//! Handles the bar and the console.

use netsplit_lab::i18n::text::{problem_sentence, translate};
use netsplit_lab::present::kubernetes::Response;
use netsplit_lab::scenario::Action;

use super::entry::MANIFEST_PART;
use super::model::{Exchange, KubectlMsg, ManifestMsg, Panel};
use crate::app::App;
use crate::browser;
use crate::run::actions::{Effects, RunMsg};
use crate::setup::model::SetupMsg;
use crate::shell::model::Toast;

const MAX_HISTORY: usize = 30;

pub(super) fn update(app: &mut App, msg: KubectlMsg) {
    let state = &mut app.kubectl;
    state.error = None;
    match msg {
        KubectlMsg::Toggle(panel) if state.panel == Some(panel) => close_panel(app),
        KubectlMsg::Toggle(panel) => {
            state.panel = Some(panel);
            fill_form(app, None, None);
            app.focus.pending_selector = Some(match panel {
                Panel::Console => "#kubectl-line",
                _ => ".kubectl-panel :is(select,[type=number],button)",
            });
        }
        KubectlMsg::SetCluster(name) => {
            state.cluster = name;
            fill_form(app, None, None);
        }
        KubectlMsg::SetService(name) => app.dispatch.emit(SetupMsg::SetService(name).into()),
        KubectlMsg::SetTarget(target) => {
            // Replicas and images depend on the workload, but the other choices fit any target.
            let value =
                matches!(state.panel, Some(Panel::Drain | Panel::DeletePod)).then(|| state.value.clone());
            fill_form(app, Some(target), value);
        }
        KubectlMsg::SetValue(value) => {
            let target = state.target.clone();
            fill_form(app, Some(target), Some(value));
        }
        KubectlMsg::SetLine(line) => state.line = line,
        KubectlMsg::Recall(steps) => {
            let recalled = state.recalled.saturating_add_signed(steps).min(state.history.len());
            if recalled != std::mem::replace(&mut state.recalled, recalled) {
                let exchange = state.history.get(state.history.len() - recalled);
                state.line = exchange.map(|exchange| exchange.line.clone()).unwrap_or_default();
            }
        }
        KubectlMsg::Run => app.kubectl.error = run_line(app).err(),
    }
}

fn close_panel(app: &mut App) {
    browser::focus(".kubectl [aria-expanded=true]");
    app.kubectl.panel = None;
}

/// Sets the open panel's choices, using the defaults for `None`, and writes their command line.
fn fill_form(app: &mut App, target: Option<String>, value: Option<String>) {
    let state = &mut app.kubectl;
    let (Some(panel), Some(cluster)) = (state.panel, state.cluster(&app.run)) else { return };
    let first = |choices: Vec<(String, String)>| choices.into_iter().next().unwrap_or_default().0;
    state.target = target.unwrap_or_else(|| first(panel.targets(&cluster.status)));
    state.value = value.unwrap_or_else(|| first(panel.values(&cluster.status, &state.target)));
    state.line = panel.command_line(&cluster.status, &state.target, &state.value);
}

/// Runs the command line. After an error the line stays, so that the user can correct it.
fn run_line(app: &mut App) -> Result<(), String> {
    let Some(cluster) = app.kubectl.cluster(&app.run) else { return Ok(()) };
    let line = app.kubectl.line.trim().to_owned();
    if line == "clear" {
        app.kubectl.history.clear();
        app.kubectl.line.clear();
        return Ok(());
    }
    let response = cluster.interpret(&line)?;
    if let Some(last) = app.kubectl.history.last_mut().filter(|last| last.is_watching)
        && let Ok(Response::Watch(output)) = cluster.interpret(&last.line)
    {
        last.output = output;
    }
    let is_watching = matches!(response, Response::Watch(_));
    let output = match response {
        Response::NeedsManifest => {
            app.dispatch.emit(ManifestMsg::Open.into());
            return Ok(());
        }
        Response::Output(output) | Response::Watch(output) => {
            app.kubectl.panel = Some(Panel::Console);
            output
        }
        Response::Actions(actions) => {
            if actions[0].kind == "apply"
                && app.defer_until_systems_loaded(&[MANIFEST_PART], &KubectlMsg::Run.into())
            {
                return Ok(());
            }
            perform(app, actions)?;
            let is_console = app.kubectl.panel == Some(Panel::Console);
            if !is_console {
                close_panel(app);
            }
            confirm(app, !is_console)
        }
    };
    let state = &mut app.kubectl;
    state.history.drain(..state.history.len().saturating_sub(MAX_HISTORY));
    state.history.push(Exchange { line, output, is_watching });
    (state.line, state.recalled) = (String::new(), 0);
    Ok(())
}

/// Injects actions at the cursor, unless the lesson forbids them. Call [`confirm`] afterward.
pub(super) fn perform(app: &mut App, actions: Vec<Action>) -> Result<(), String> {
    for action in actions {
        if let Some(reason) = app.lesson_refusal(&RunMsg::PerformAction(action.clone()).into()) {
            return Err(reason);
        }
        let Some(session) = app.run.session.as_mut() else { break };
        session.perform_action(action).map_err(|problems| match problems.list.first() {
            Some(problem) if problem.message.id != "problem-over" => problem_sentence(&problem.message),
            _ => translate("console-run-ended", &[]),
        })?;
    }
    Ok(())
}

/// Records the performed actions as one step for undo, and returns a confirmation.
pub(super) fn confirm(app: &mut App, shows_toast: bool) -> String {
    let is_playing = app.run.session.as_ref().is_some_and(|session| session.playback.playing);
    let text = translate(if is_playing { "kubectl-sent" } else { "kubectl-sent-paused" }, &[]);
    let toast = shows_toast.then(|| Toast::undoable(text.clone(), 4000.0));
    app.apply_effects(Effects { toast, ..Effects::run_changed() });
    text
}
