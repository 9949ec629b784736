//! Renders the drawer of "What happened" and "Show why": the steps, the cause, the cost, and other settings.

use netsplit_lab::i18n::numbers::format_time;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::narration::SettingName;
use netsplit_lab::teach::explanation::{
    Cost, Explanation, FaultSummary, Phase, Question, Step, StepKind, WhatIf,
};

use super::entry::Why;
use super::model::WhyMsg;
use crate::inspect::search::entry::simplify_button;
use crate::inspect::sheets::model::SheetMsg;
use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::intent::inquiry::Inquiry;
use crate::session::intent::overlay::Sheet;
use crate::session::settings::key::reference;
use crate::session::workers::job::Job;
use crate::ui::widgets::controls::{dropdown, option};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

pub fn drawer(why: &Why, cx: &Context) -> Option<El> {
    let (inquiry, job) = why.open.as_ref()?;
    let job = job.borrow();
    let explanation = job.result.as_ref().ok();
    let body = match &job.result {
        Ok(explanation) => sections(why, inquiry, explanation, cx),
        Err(reason) => el("section").child(el("p").attr("role", "alert").child(reason)),
    };
    let status = match explanation {
        Some(explanation) if job.is_running() => {
            let id =
                if explanation.steps.is_empty() { "explain-finding-cause" } else { "explain-finding-fix" };
            fragment().child(el("progress").attr("aria-hidden", true)).child(raw_message(id))
        }
        _ => fragment().child(explanation.map(Explanation::method).unwrap_or_default()),
    };
    let can_simplify = inquiry.run_index == 0
        && explanation.is_some_and(|it| it.promise.is_some())
        && !cx.run.is_recording();
    let actions = el("div")
        .class("acts")
        .child(evidence_button(inquiry, explanation, cx))
        .child(can_simplify.then(|| simplify_button(&cx.dispatch)))
        .child(update_button(inquiry, cx));
    let title_id = if is_about_fault(inquiry) {
        "caption-what-happened"
    } else if cx.run.is_comparing() {
        "explain-title-of"
    } else {
        "explain-title"
    };
    let title = translate(title_id, &[("run", if inquiry.run_index == 0 { "A" } else { "B" }.to_owned())]);
    let panel = el("div")
        .class("panel explanation")
        .attr("role", "region")
        .attr("tabindex", "0")
        .attr("aria-label", &title)
        .child(body)
        .child(
            el("footer").child(el("p").class("muted").attr("role", "status").child(status)).child(actions),
        );
    let subject = explanation.filter(|_| is_about_fault(inquiry)).and_then(|it| fault_choice(&it.faults, cx));
    Some(
        fragment()
            .child(el("div").class("tabs named").child(el("h2").child(title)).child(subject))
            .child(panel),
    )
}

fn is_about_fault(inquiry: &Inquiry) -> bool {
    matches!(inquiry.question, Question::Fault(_) | Question::LastFault)
}

/// Names the fault that the report is about, and offers the run's other faults.
fn fault_choice(faults: &[FaultSummary], cx: &Context) -> Option<El> {
    let current = faults.iter().find(|fault| fault.is_subject)?;
    if faults.iter().all(|fault| fault.is_subject) {
        let labels = Vec::from_iter(faults.iter().map(|fault| fault.description.as_str())).join(", ");
        return Some(el("p").attr("title", &labels).child(labels));
    }
    let to_option = |fault: &FaultSummary| {
        let label = format!("{}, {}", fault.description, format_time(fault.at_ns));
        option(fault.number.to_string(), label, fault.number == current.number)
    };
    let select = el("select")
        .class("select sm")
        .attr("aria-label", raw_message("report-fault-choice"))
        .emit_on_change(&cx.dispatch, |number| WhyMsg::ChooseFault(number.parse().unwrap_or(1)));
    Some(dropdown("pick", select.children(faults.iter().map(to_option))))
}

/// Renders the button that opens the evidence. A witness opens at the violation that the explanation ends with.
fn evidence_button(inquiry: &Inquiry, explanation: Option<&Explanation>, cx: &Context) -> Option<El> {
    let (mut msg, label_id) = inquiry.evidence.clone()?;
    if let Intent::Feature(feature_msg) = &msg
        && let Some(SheetMsg::Open(Some(Sheet::Witness(_)))) = feature_msg.get()
        && let Some(harm) = explanation.and_then(|it| it.steps.last())
        && let Some(index) = cx.run.panels.violations.iter().position(|mark| mark.time == harm.at_ns)
    {
        msg = SheetMsg::Open(Some(Sheet::Witness(index))).into();
    }
    Some(
        el("button")
            .class("btn line sm evidence")
            .emit_on_click(&cx.dispatch, msg)
            .child(raw_message(label_id)),
    )
}

/// Offers to extend a fault's report, once the playhead has moved past its end.
fn update_button(inquiry: &Inquiry, cx: &Context) -> Option<El> {
    if !is_about_fault(inquiry) || cx.run.panels.now <= cx.ui.explained_until? {
        return None;
    }
    let button = el("button").class("btn line sm").emit_on_click(&cx.dispatch, inquiry.clone());
    Some(button.child(raw_message("report-update")))
}

fn sections(why: &Why, inquiry: &Inquiry, explanation: &Explanation, cx: &Context) -> El {
    let paragraph = |text: &String| (!text.is_empty()).then(|| el("p").child(text));
    let is_harm = !is_about_fault(inquiry);
    let rule = (explanation.deciding_step.is_none() && !explanation.rule.is_empty()).then(|| {
        el("p").class("deciding").child(rule_text(
            explanation,
            &explanation.rule,
            explanation.setting.as_ref(),
        ))
    });
    let steps = explanation
        .steps
        .iter()
        .enumerate()
        .map(|(index, step)| step_item(why, explanation, index, step, cx));
    let account = el("section")
        .child((!explanation.headline.is_empty()).then(|| el("h3").child(&explanation.headline)))
        .child((!is_harm).then(|| phase_bar(&explanation.phases)).flatten())
        .child(el("ol").class("why-steps").children(steps))
        .child(rule);
    let cause = (!explanation.cause.is_empty()).then(|| {
        el("section")
            .child(el("h4").child(raw_message("explain-heading-cause")))
            .child(paragraph(&explanation.cause))
    });
    let cost = (!explanation.costs.is_empty()).then(|| {
        let timing = fragment()
            .child(paragraph(&format!("{}.", explanation.outcome)))
            .child(phase_bar(&explanation.phases));
        el("section")
            .child((is_harm && !explanation.outcome.is_empty()).then_some(timing))
            .child(cost_table(explanation))
    });
    let can_replay = inquiry.run_index == 0 && cx.ui.lesson.is_none();
    let cards = explanation
        .what_if
        .iter()
        .enumerate()
        .map(|(index, it)| what_if_card(it, can_replay.then_some(index), cx));
    let what_if = (!explanation.what_if.is_empty() || !explanation.prevention.is_empty()).then(|| {
        let method = (!explanation.what_if.is_empty())
            .then(|| el("small").child(raw_message("report-what-if-method")));
        el("section")
            .child(el("h4").child(raw_message("report-heading-what-if")).child(method))
            .child(paragraph(&explanation.prevention))
            .child(fragment().children(cards))
    });
    fragment().child(account).child(cause).child(cost).child(what_if)
}

fn setting_name(setting: &SettingName) -> El {
    el("span").attr("title", &setting.label).child(reference(setting))
}

fn rule_text(explanation: &Explanation, rule: &str, setting: Option<&SettingName>) -> El {
    let setting = setting.map(|setting| fragment().child(" (").child(setting_name(setting)).child(")"));
    let heading = el("b").child(explanation.rule_heading()).child(": ");
    fragment().child(heading).child(rule.to_owned()).child(setting)
}

/// Renders a step, with its rule if that decided the outcome or if the user has chosen the step.
fn step_item(why: &Why, explanation: &Explanation, index: usize, step: &Step, cx: &Context) -> El {
    let label = Some(step.kind.label()).filter(|label| !label.is_empty());
    let rule = if step.rule.is_empty() {
        None
    } else if explanation.deciding_step == Some(index) {
        Some(el("span").class("deciding").child(rule_text(explanation, &step.rule, step.setting.as_ref())))
    } else {
        (why.step == Some(index)).then(|| el("small").child(&step.rule))
    };
    let text = el("span")
        .child(label.map(|label| el("b").child(label).child(" ")))
        .child(&step.text)
        .child(" ")
        .child(rule);
    let dot = match step.kind {
        StepKind::Fault => "fault",
        StepKind::Harm => "bad",
        StepKind::Waiting | StepKind::Degraded => "waiting",
        _ => "",
    };
    let button = el("button")
        .attr("aria-current", why.step == Some(index))
        .emit_on_click(&cx.dispatch, WhyMsg::GoToStep(index))
        .child(el("time").child(format_time(step.at_ns)))
        .child(" ")
        .child(el("i").class(dot))
        .child(text);
    el("li").child(button)
}

/// Renders the phases to scale, with a legend that has their lengths.
fn phase_bar(phases: &[Phase]) -> Option<El> {
    let total = phases.last()?.to_ns - phases.first()?.from_ns;
    let swatch = |phase: &Phase| el("i").attr("data-phase", &phase.id);
    let segment = |phase: &Phase| {
        let permille = (phase.to_ns - phase.from_ns) as f64 / total as f64 * 1000.0;
        swatch(phase).attr("data-css", format!("--share:{}", permille as u32))
    };
    let entry = |phase: &Phase| {
        el("span")
            .child(swatch(phase))
            .child(&phase.label)
            .child(" ")
            .child(el("b").child(phase.length()))
            .child(" ")
    };
    let bar = el("div").class("phase-bar").attr("aria-hidden", true).children(phases.iter().map(segment));
    Some(fragment().child(bar).child(el("p").class("phase-names").children(phases.iter().map(entry))))
}

fn cost_table(explanation: &Explanation) -> El {
    let head =
        el("tr").children(explanation.cost_headings().map(|it| el("th").attr("scope", "col").child(it)));
    let row = |cost: &Cost| {
        el("tr")
            .child(el("th").attr("scope", "row").child(&cost.label))
            .child(el("td").child(&cost.text))
            .child(el("td").child(&cost.text_without_fault))
    };
    el("table")
        .class("fault-cost")
        .child(el("thead").child(head))
        .child(el("tbody").children(explanation.costs.iter().map(row)))
}

/// Renders a change of settings. It can be replayed if it has an `index`.
fn what_if_card(what_if: &WhatIf, index: Option<usize>, cx: &Context) -> El {
    let changes = what_if.changes.iter().map(|change| {
        let from = el("span").class("from").child(&change.from).child(" → ");
        el("p").child(setting_name(&change.setting)).child(" ").child(from).child(el("b").child(&change.to))
    });
    let replay = index.map(|index| {
        el("button")
            .class("btn sm")
            .attr("aria-label", translate("explain-replay", &[("settings", what_if.label.clone())]))
            .emit_on_click(&cx.dispatch, WhyMsg::Replay(index))
            .child(icon("i-play", "i14"))
            .child(raw_message("report-replay"))
    });
    let trade_off = (!what_if.trade_off.is_empty()).then(|| {
        el("small").child(raw_message("report-heading-trade-off")).child(": ").child(&what_if.trade_off)
    });
    el("div")
        .class("what-if")
        .child(replay)
        .child(fragment().children(changes))
        .child(el("p").child(&what_if.effect))
        .child(trade_off)
}
