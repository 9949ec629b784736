//! Renders the bar of `kubectl` buttons, and the panel that they open.

use std::hint::black_box;

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::kubernetes::spec::MAX_REPLICAS;
use netsplit_lab::present::kubernetes::{ACTIONS, Kubectl, Response};
use yew::prelude::*;

use super::manifest;
use super::model::{KubectlMsg, KubectlState, ManifestMsg, Panel};
use crate::msg::Msg;
use crate::run::model::Run;
use crate::shell::model::Ui;
use crate::widgets::controls::{dropdown, input_value, option};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// Each button's panel, kind of action, icon, label and command.
const BUTTONS: [(Panel, &str, &str, &str, &str); 5] = [
    (Panel::Scale, "scale", "i-plus", "kubernetes-action-scale", "kubectl scale"),
    (Panel::RollOut, "set_image", "i-redo", "kubernetes-action-set-image", "kubectl set image"),
    (Panel::RollBack, "rollout_undo", "i-undo", "kubernetes-action-rollout-undo", "kubectl rollout undo"),
    (Panel::Drain, "drain_node", "i-minus", "kubernetes-action-drain-node", "kubectl drain"),
    (Panel::DeletePod, "delete_pod", "i-x", "kubernetes-action-delete-pod", "kubectl delete pod"),
];

/// The models that the views read.
pub(super) struct Page<'a> {
    pub state: &'a KubectlState,
    pub run: &'a Run,
    pub ui: &'a Ui,
    pub dispatch: &'a Callback<Msg>,
}

/// Renders the bar. During a lesson, it has only the buttons that the lesson has introduced.
pub(super) fn bar(page: &Page<'_>) -> Option<El> {
    let (state, dispatch) = (page.state, page.dispatch);
    let is_unlocked = |kind: &str| {
        page.ui.lesson.as_ref().is_none_or(|lesson| lesson.has_tool(kind) && !lesson.blocks_playback())
    };
    if !page.ui.options.editable || !ACTIONS.iter().any(|action| is_unlocked(action.id)) {
        return None;
    }
    let cluster = state.cluster(page.run)?;
    let button = |kind: &'static str, icon_id, label_id, command: &'static str| {
        el("button")
            .class("btn line sm")
            .attr("data-tool", kind)
            .attr("title", command)
            .child(icon(icon_id, "i16"))
            .child(raw_message(label_id))
    };
    let panel_button = |(panel, kind, icon_id, label_id, command)| {
        button(kind, icon_id, label_id, command)
            .attr("aria-expanded", state.panel == Some(panel))
            .emit_on_click(dispatch, KubectlMsg::Toggle(panel))
    };
    let yaml_button = button("apply", "i-open", "manifest-title", "kubectl apply")
        .attr("aria-haspopup", "dialog")
        .emit_on_click(dispatch, ManifestMsg::Open);
    let clusters = page.run.session.as_ref()?.experiment().kubernetes_clusters();
    let clusters = clusters.into_iter().map(|name| (name.to_owned(), name.to_owned())).collect();
    let buttons = el("div")
        .class("kubectl-buttons")
        .child(el("b").attr("aria-hidden", true).child("kubectl"))
        .child(select(page, "kubectl-cluster", clusters, &state.cluster, KubectlMsg::SetCluster))
        .child(service_choice(page, &cluster))
        .children(BUTTONS.into_iter().filter(|(_, kind, ..)| is_unlocked(kind)).map(panel_button))
        .child(is_unlocked("apply").then_some(yaml_button))
        .child(panel_button((Panel::Console, "console", "i-right", "kubectl-console", "kubectl")));
    let panel = state.panel.map(|open| panel(page, &cluster, open));
    // The code for manifests is loaded only if the run has one.
    let has_notice = page.run.scenario.has_manifest() && state.panel.is_none() && is_unlocked("apply");
    let notice =
        has_notice.then(|| black_box::<fn(&Page<'_>) -> Option<El>>(manifest::notice)(page)).flatten();
    let class = if state.panel == Some(Panel::Console) { "kubectl console" } else { "kubectl" };
    Some(el("section").class(class).attr("aria-label", "kubectl").child(buttons).child(notice).child(panel))
}

/// Renders the choice of the Service that users call, if the manifest has several. A lesson keeps its own.
fn service_choice(page: &Page<'_>, cluster: &Kubectl<'_>) -> Option<El> {
    let (names, current) = cluster.status.entry_choices();
    let choice = |name: &str| (name.to_owned(), translate("kubectl-calls", &[("name", name.to_owned())]));
    let choices = names.into_iter().filter(|_| page.ui.lesson.is_none()).map(choice).collect();
    select(page, "kubectl-service", choices, current, KubectlMsg::SetService)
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
    let line = input(page, &state.line, KubectlMsg::SetLine)
        .attr("id", "kubectl-line")
        .attr("aria-label", raw_message("kubectl-line"))
        .attr("aria-describedby", "kubectl-help")
        .attr("placeholder", "kubectl get pods")
        .attr("autocomplete", "off")
        .attr("autocapitalize", "off")
        .attr("autocorrect", "off")
        .attr("spellcheck", "false");
    let run = el("button")
        .class("btn solid sm")
        .emit_on_click(page.dispatch, KubectlMsg::Run)
        .child(raw_message("kubectl-run"));
    let form = el("div")
        .class("kubectl-form")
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
