//! The side panel of the witness sheet. It explains the violation in sentences, and shows whether the run
//! satisfies weaker consistency models.
//!
//! The witness is the set of operations that proves the violation. A [`Finding`] has those operations in
//! `shown`, and the dependencies between them in `links`.

use netsplit_lab::i18n::text::{has_message, raw_message, translate, translate_count};
use netsplit_lab::run::marks::EventMark;
use netsplit_lab::{CheckResult, Dependency, Finding, Grade, WitnessOperation};
use yew::prelude::*;

use super::arrows::dependency_letter;
use crate::inspect::search::entry::simplify_button;
use crate::inspect::sheets::model::{SheetData, SheetMsg};
use crate::inspect::sheets::view::side_header;
use crate::session::intent::Intent;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::run::guarantees::grade_style;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Renders the proof of a violation as a list: the numbered operations, the lettered dependencies between
/// them, and the reason why no valid order exists.
pub fn witness_steps(dispatch: &Callback<Intent>, finding: &Finding) -> El {
    let operation_step = |(index, operation): (usize, &WitnessOperation)| {
        let time = operation.to.unwrap_or(operation.from);
        let seek_button = el("button")
            .class("k")
            .attr(
                "aria-label",
                translate("why-go", &[("number", (index + 1).to_string()), ("time", format::time(time))]),
            )
            .emit_on_click(dispatch, PlaybackMsg::PauseAt(time))
            .child((index + 1).to_string());
        el("li").child(seek_button).child(el("p").child(&operation.sentence))
    };
    let dependency_step = |(index, dependency): (usize, &Dependency)| {
        el("li")
            .child(el("span").class("k l").child(dependency_letter(index)))
            .child(el("p").child(&dependency.sentence))
    };
    let cross = el("span").class("k x").child(icon("i-bad", "i20"));
    let conclusion = el("li").child(cross).child(el("p").class("strong").child(&finding.reason));
    el("ol")
        .class("chain")
        .children(finding.operations.iter().enumerate().map(operation_step))
        .children(finding.links.iter().enumerate().map(dependency_step))
        .child(conclusion)
}

/// Returns the id of the message that defines a consistency model, or `None` if the check is not a model.
fn model_definition_id(verdict: &CheckResult) -> Option<String> {
    Some(format!("model-{}", verdict.id.replace('_', "-"))).filter(|id| has_message(id))
}

/// Lists the consistency models, strongest first, each with its verdict on the run up to the playhead.
fn model_picker(run: &Run, sheets: &SheetData, dispatch: &Callback<Intent>) -> El {
    if run.screen_layout.grades_requirements {
        return fragment();
    }
    let verdicts = &sheets.model_verdicts;
    let selected = verdicts.iter().find(|verdict| verdict.id == sheets.selected_model).or(verdicts.first());
    let entry = |verdict: &CheckResult| {
        let (tone, icon_id) = grade_style(verdict.grade);
        let violation_count = verdict.number;
        let result = match (verdict.grade, violation_count) {
            (Grade::Undecided, 0) => raw_message("why-undecided").to_owned(),
            (_, 0) if verdict.promised => raw_message("why-promised").to_owned(),
            (_, 0) => raw_message("why-kept").to_owned(),
            (_, count) => translate_count("why-found", count),
        };
        let is_selected = selected.is_some_and(|selected| selected.id == verdict.id);
        let radio = el("input")
            .attr("type", "radio")
            .attr("name", "model")
            .value(verdict.id.clone())
            .bool_attr("checked", is_selected)
            .emit_on_change(dispatch, SheetMsg::SelectModel);
        el("label")
            .class(if is_selected { "on" } else { "" })
            .child(radio)
            .child(el("span").child(&verdict.title))
            .child(el("span").class("r").child(result).child(icon(icon_id, tone.css_class())))
    };
    let details = |verdict: &CheckResult| {
        let definition =
            model_definition_id(verdict).map(|id| el("p").class("muted").child(translate(&id, &[])));
        let first_violation_link =
            verdict.first.filter(|_| verdict.number > 0).map(|EventMark { event: _event, time }| {
                let link = el("button").class("link").emit_on_click(dispatch, PlaybackMsg::PauseAt(time));
                fragment()
                    .child(" ")
                    .child(link.child(translate("button-go", &[("time", format::time(time))])))
            });
        let result = el("p").class("strong").child(&verdict.sentence).child(first_violation_link);
        el("div").class("about").attr("role", "status").child(result).child(definition)
    };
    let models = verdicts.iter().filter(|verdict| model_definition_id(verdict).is_some());
    let title = el("h3")
        .child(raw_message("why-less"))
        .child(el("small").child(translate("why-until", &[("time", format::time(run.panels.now))])));
    el("div")
        .class("models")
        .child(title)
        .child(
            el("div")
                .attr("role", "radiogroup")
                .attr("aria-label", raw_message("why-model"))
                .children(models.map(entry)),
        )
        .child(selected.map(details))
}

/// Renders the side panel for the violation with this index.
pub fn explanation_panel(run: &Run, sheets: &SheetData, dispatch: &Callback<Intent>, index: usize) -> El {
    let Some(finding) = run.session.as_ref().and_then(|session| session.finding(index)) else {
        return fragment();
    };
    // `odd` marks the operation that no valid order explains.
    let violating_operation = finding.operations.iter().find(|operation| operation.is_culprit);
    let time_before_violation =
        violating_operation.map_or(finding.time, |operation| operation.from).saturating_sub(1);
    let body = el("div")
        .class("panel")
        .attr("role", "region")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message("why-title"))
        .child(
            el("div")
                .class("pad")
                .child(el("h3").child(&finding.title))
                .child(witness_steps(dispatch, &finding))
                .child(el("p").class("muted").child(&finding.proof))
                .child(
                    run.panels
                        .consistency
                        .as_ref()
                        .map(|consistency| promise_note(run, &consistency.promise)),
                ),
        )
        .child(model_picker(run, sheets, dispatch));
    let jump_button =
        el("button").class("btn line").emit_on_click(dispatch, PlaybackMsg::PauseAt(finding.time));
    let rewind_button =
        el("button").class("btn solid").emit_on_click(dispatch, PlaybackMsg::PauseAt(time_before_violation));
    let footer = el("div")
        .class("foot")
        .child(jump_button.child(translate("button-jump", &[("time", format::time(finding.time))])))
        .child(rewind_button.child(icon("i-fork", "i16")).child(raw_message("why-before")));
    fragment()
        .child(side_header(dispatch, raw_message("why-title")))
        .child(body)
        .child(el("div").class("foot simplify").child(simplify_button(dispatch)))
        .child(footer)
}

/// Renders the system's guarantee. A workload's rule gets a label, or it would read as a claim about this run.
fn promise_note(run: &Run, promise: &str) -> El {
    let label = run.screen_layout.grades_requirements.then(|| translate("why-requirement", &[]) + " ");
    el("p").class("muted").child(label.unwrap_or_default() + promise)
}
