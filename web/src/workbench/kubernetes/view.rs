//! Renders the panel of a `kubectl` command, and the console.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::present::kubernetes::spec::MAX_REPLICAS;
use netsplit_lab::present::kubernetes::{Kubectl, Response};
use netsplit_on_demand::{on_demand, part};
use yew::prelude::*;

use super::manifest;
use super::menu::{COMMANDS, has_commands};
use super::model::{KubectlMsg, KubectlState, Panel};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::ui::widgets::controls::{dropdown, input_value, option, verbatim_field};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The models that the views read.
pub(super) struct Page<'a> {
    pub state: &'a KubectlState,
    pub run: &'a Run,
    pub ui: &'a Ui,
    pub dispatch: &'a Callback<Intent>,
}

/// Renders the open panel, or else the notice about the run's manifest.
pub(super) fn section(page: &Page<'_>) -> Option<El> {
    let cluster = page.state.cluster(page.run).filter(|_| has_commands(page))?;
    let content = match page.state.panel {
        Some(open) => panel(page, &cluster, open),
        // The code for manifests is loaded only if the run has one.
        None if page.run.scenario.has_manifest() && page.ui.allows("apply") => {
            on_demand!(part::MANIFEST, manifest::notice(page))?
        }
        None => return None,
    };
    let class = if page.state.panel == Some(Panel::Console) { "kubectl console" } else { "kubectl" };
    Some(el("section").class(class).attr("aria-label", "kubectl").child(content))
}

/// Renders a drop-down list, unless there is nothing to choose.
fn select(
    page: &Page<'_>,
    label_id: &'static str,
    mut choices: Vec<(String, String)>,
    current: &str,
    to_msg: fn(String) -> KubectlMsg,
) -> Option<El> {
    // The chosen object can disappear during playback. The list must still agree with the command line.
    if !choices.is_empty() && !current.is_empty() && choices.iter().all(|(value, _)| value != current) {
        choices.push((current.to_owned(), current.to_owned()));
    }
    if choices.len() < 2 {
        return None;
    }
    let options =
        choices.into_iter().map(|(value, label)| option(value.clone(), label, value == current).key(value));
    let select = el("select")
        .class("select sm")
        .attr("aria-label", raw_message(label_id))
        .emit_on_change(page.dispatch, to_msg);
    Some(dropdown("pick", select.children(options)))
}

/// Renders a field in which Enter runs the command.
fn input(page: &Page<'_>, value: &String, to_msg: fn(String) -> KubectlMsg) -> El {
    let (dispatch, has_history) = (page.dispatch.clone(), page.state.panel == Some(Panel::Console));
    let on_key_down = Callback::from(move |event: KeyboardEvent| {
        let msg = match event.key().as_str() {
            "Enter" if !event.is_composing() => KubectlMsg::Run,
            "ArrowUp" if has_history => KubectlMsg::Recall(1),
            "ArrowDown" if has_history => KubectlMsg::Recall(-1),
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(msg.into());
    });
    let on_input = page.dispatch.reform(move |event: InputEvent| to_msg(input_value(&event)).into());
    el("input").class("box sm").value(value).on_input(on_input).on_key_down(on_key_down)
}

fn panel(page: &Page<'_>, cluster: &Kubectl<'_>, panel: Panel) -> El {
    let state = page.state;
    let (target_label, help) = match panel {
        Panel::Scale => ("kubectl-param-workload", "kubectl-help-scale"),
        Panel::RollOut => ("kubectl-param-workload", "kubectl-help-roll-out"),
        Panel::RollBack => ("kubectl-param-workload", "kubectl-help-roll-back"),
        Panel::Drain => ("kubectl-node", "kubectl-help-drain"),
        Panel::DeletePod => ("kubectl-param-pod", "kubectl-help-delete"),
        Panel::Console => ("", "kubectl-help-console"),
    };
    let value = if panel == Panel::Scale {
        let replicas = input(page, &state.value, KubectlMsg::SetValue)
            .attr("type", "number")
            .attr("min", "0")
            .attr("max", u64::from(MAX_REPLICAS));
        Some(el("label").child(raw_message("kubectl-param-replicas")).child(replicas))
    } else {
        select(
            page,
            "kubectl-variant",
            panel.values(&cluster.status, &state.target),
            &state.value,
            KubectlMsg::SetValue,
        )
    };
    let line = verbatim_field(input(page, &state.line, KubectlMsg::SetLine))
        .attr("id", "kubectl-line")
        .attr("aria-label", raw_message("kubectl-line"))
        .attr("aria-describedby", "kubectl-help")
        .attr("placeholder", "kubectl get pods");
    let run = el("button")
        .class("btn solid sm")
        .emit_on_click(page.dispatch, KubectlMsg::Run)
        .child(raw_message("kubectl-run"));
    let close = el("button")
        .class("btn sm sq")
        .attr("aria-label", raw_message("button-close"))
        .emit_on_click(page.dispatch, KubectlMsg::Close)
        .child(icon("i-x", "i16"));
    let title =
        COMMANDS.iter().find(|(own, ..)| *own == panel).map(|(.., label_id, _)| raw_message(label_id));
    let form = el("div")
        .class("kubectl-form")
        .child(title.map(|title| el("b").child(title)))
        .child(select(
            page,
            target_label,
            panel.targets(&cluster.status),
            &state.target,
            KubectlMsg::SetTarget,
        ))
        .child(value)
        .child(line)
        .child(run);
    let note = match &state.error {
        Some(error) => el("p").class("c-bad").child(error),
        None if cluster.status.is_drain_blocked => el("p").child(raw_message("kubectl-blocked")),
        None => el("p").child(raw_message(help)),
    };
    el("div")
        .class("kubectl-panel")
        .child((panel == Panel::Console && !state.history.is_empty()).then(|| transcript(page, cluster)))
        .child(form)
        .child(close)
        .child(note.attr("id", "kubectl-help").attr("role", "status"))
}

fn transcript(page: &Page<'_>, cluster: &Kubectl<'_>) -> El {
    let history = &page.state.history;
    let exchanges = history.iter().enumerate().map(|(index, exchange)| {
        let is_live = exchange.is_watching && index + 1 == history.len();
        let output = match is_live.then(|| cluster.interpret(&exchange.line)) {
            Some(Ok(Response::Watch(output)) | Err(output)) => output,
            _ => exchange.output.clone(),
        };
        fragment().child(el("b").child(format!("$ {}", exchange.line))).child(el("samp").child(output))
    });
    el("div")
        .class("kubectl-output")
        .attr("role", "log")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message("kubectl-console"))
        .child(el("pre").children(exchanges))
}
