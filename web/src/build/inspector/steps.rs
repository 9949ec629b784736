//! The list of a service's steps, and the settings of the open one.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::catalogue::ParamDecl;
use netsplit_lab::scenario::design::{Category, Design, Part, Step, StepKind};
use serde_json::Value;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::build::edit::{Edit, WHEN};
use crate::build::fields::{Form, select};
use crate::build::model::BuildMsg;
use crate::build::page::Page;
use crate::settings::params::describe_value;
use crate::widgets::controls::{dropdown, input_value};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// The parameter that a step's summary always names. It names the others only if they are set.
const TIMEOUT: &str = "timeout";

pub(super) fn step_list(page: &Page<'_>, part: &Part, is_editable: bool) -> El {
    let item = |(index, step): (usize, &Step)| {
        let is_open = page.editor.open_step == Some(index);
        let heading = page
            .button("build-step", BuildMsg::ToggleStep(index))
            .attr("aria-expanded", is_open)
            .child(
                el("span")
                    .class(if is_open { "build-number on" } else { "build-number" })
                    .child((index + 1).to_string()),
            )
            .child(el("b").child(step_title(page.editor.design(), step)))
            .child(el("small").child(summary(step)));
        let form = || el("fieldset").bool_attr("disabled", !is_editable).child(step_form(page, part, index));
        el("li").class(if is_open { "open" } else { "" }).child(heading).child(is_open.then(form))
    };
    fragment()
        .child(el("ol").class("build-steps").children(part.steps.iter().enumerate().map(item)))
        .child(
            part.steps.is_empty().then(|| el("p").class("hint under").child(raw_message("build-no-steps"))),
        )
        .child(is_editable.then(|| add_menu(page, part)).flatten())
}

/// Says what a step does, and for which requests.
pub fn step_title(design: &Design, step: &Step) -> String {
    let target = design.part(&step.to).map_or(step.to.as_str(), Part::label);
    let when = step.params.get(WHEN).and_then(Value::as_str).unwrap_or("always");
    let action = translate(&step_message(step.kind), &[("to", target.to_owned())]);
    translate("build-step-when", &[("when", when.to_owned()), ("step", action)])
}

/// Returns whether a parameter can affect a step.
fn is_relevant(decl: &ParamDecl, step: &Step) -> bool {
    let is_lookup = matches!(step.kind, StepKind::Read | StepKind::LookAside | StepKind::CheckMarker);
    step.params.contains_key(&decl.id)
        || match decl.id.as_str() {
            "two_phase" => step.kind == StepKind::Call,
            "server" => step.kind == StepKind::Read,
            "idempotency_key" | "compensate" => !is_lookup,
            _ => true,
        }
}

fn step_message(kind: StepKind) -> String {
    format!("build-do-{}", kind.id().replace('_', "-"))
}

fn summary(step: &Step) -> String {
    let describe = |decl: &ParamDecl| {
        let value = step.params.get(&decl.id).unwrap_or(&decl.default);
        let is_notable = decl.id == TIMEOUT || !decl.values_equal(value, &decl.default);
        (is_notable && decl.id != WHEN).then(|| match value {
            Value::Bool(true) => decl.label.clone(),
            _ => format!("{}: {}", decl.label, describe_value(decl, value)),
        })
    };
    designs().step_params().iter().filter_map(describe).collect::<Vec<_>>().join(" · ")
}

/// Lists the other parts in these categories as `(name, label)`, after an empty choice if it is `optional`.
pub(super) fn part_options(
    page: &Page<'_>,
    caller: &Part,
    categories: &[Category],
    optional: bool,
) -> Vec<(String, String)> {
    let fits = |part: &&Part| {
        let cluster = page.editor.design().cluster_of(designs(), &part.name);
        part.name != caller.name
            && cluster.is_none_or(|cluster| cluster.name == caller.name)
            && designs().find(&part.system).is_some_and(|decl| decl.is_any(categories))
    };
    let parts = page
        .editor
        .design()
        .parts
        .iter()
        .filter(fits)
        .map(|part| (part.name.clone(), part.label().to_owned()));
    optional.then(|| (String::new(), translate("build-none", &[]))).into_iter().chain(parts).collect()
}

fn step_form(page: &Page<'_>, part: &Part, index: usize) -> El {
    let step = &part.steps[index];
    let form = Form { prefix: format!("{}.{}", part.name, index + 1), dispatch: page.dispatch };
    let targets = step.kind.targets();
    let target = page.editor.design().part(&step.to).and_then(|part| designs().find(&part.system));
    let has_queue = !part_options(page, part, &[Category::Queue], false).is_empty();
    let is_possible = |kind: &&StepKind| {
        target.is_some_and(|target| target.is_any(kind.targets()))
            && (**kind != StepKind::Outbox || has_queue)
    };
    let kind_option =
        |kind: &StepKind| (kind.id().to_owned(), translate(&format!("{}.name", step_message(*kind)), &[]));
    let kinds: Vec<(String, String)> = StepKind::ALL.iter().filter(is_possible).map(kind_option).collect();
    let part_choice =
        |id: &str, label: String, categories: &[Category], current: Option<&str>, optional: bool| {
            let options = part_options(page, part, categories, optional);
            (options.len() > 1 + usize::from(optional))
                .then(|| form.choice(id, &label, &options, current.unwrap_or_default()))
        };
    let edit_button = |edit: Edit, icon_id: &str, label: &'static str, is_enabled: bool| {
        let button = page.button("btn sm sq line", BuildMsg::Edit(edit)).bool_attr("disabled", !is_enabled);
        button.attr("aria-label", label).attr("title", label).child(icon(icon_id, "i16"))
    };
    let params: Vec<ParamDecl> =
        designs().step_params().iter().filter(|decl| is_relevant(decl, step)).cloned().collect();
    let swap = |index: usize| Edit::SwapSteps { part: part.name.clone(), index };
    let remove = BuildMsg::Edit(Edit::RemoveStep { part: part.name.clone(), index });
    let buttons = el("div")
        .class("acts")
        .child(edit_button(swap(index.saturating_sub(1)), "i-up", raw_message("build-step-up"), index > 0))
        .child(edit_button(
            swap(index),
            "i-down",
            raw_message("build-step-down"),
            index + 1 < part.steps.len(),
        ))
        .child(page.button("btn sm line", remove).child(raw_message("build-step-remove")));
    fragment()
        .child(
            (kinds.len() > 1)
                .then(|| form.choice("do", &translate("build-step-action", &[]), &kinds, step.kind.id())),
        )
        .child(part_choice("to", translate("build-step-target", &[]), targets, Some(&step.to), false))
        .child(step.queue.as_deref().and_then(|queue| {
            part_choice("queue", translate("design-kind-queue", &[]), &[Category::Queue], Some(queue), false)
        }))
        .child(part_choice(
            "fallback",
            translate("build-step-fallback", &[]),
            targets,
            step.fallback.as_deref(),
            true,
        ))
        .child(form.params(&params, &step.params))
        .child(buttons)
}

/// Renders the list of the parts that a new step can use.
fn add_menu(page: &Page<'_>, service: &Part) -> Option<El> {
    let design = page.editor.design();
    let accepts = |part: &&Part| design.clone().connect(designs(), &service.name, &part.name).is_ok();
    let label = translate("build-step-add", &[]);
    let mut options = vec![(String::new(), label.clone())];
    options
        .extend(design.parts.iter().filter(accepts).map(|part| (part.name.clone(), part.label().to_owned())));
    let part = service.name.clone();
    let on_change = page.dispatch.reform(move |event: Event| {
        let to = input_value(&event);
        if let Some(list) = event.target_dyn_into::<HtmlSelectElement>() {
            list.set_value("");
        }
        BuildMsg::Edit(Edit::AddStep { part: part.clone(), to }).into()
    });
    (options.len() > 1).then(|| dropdown("pick", select(&label, &options, "").on_change(on_change)))
}
