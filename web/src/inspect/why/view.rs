//! Renders the "Show why" drawer: the steps, the cause and the fix.

use netsplit_lab::i18n::numbers::format_time;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::teach::explanation::{Explanation, Step};

use super::entry::Why;
use super::model::WhyMsg;
use crate::inspect::search::entry::simplify_button;
use crate::inspect::sheets::model::SheetMsg;
use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::intent::inquiry::Inquiry;
use crate::session::intent::overlay::Sheet;
use crate::session::workers::job::Job;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

pub fn drawer(why: &Why, cx: &Context) -> Option<El> {
    let (inquiry, job) = why.open.as_ref()?;
    let job = job.borrow();
    let (body, actions) = match &job.result {
        Ok(explanation) => (account(why, explanation, cx), replay_button(inquiry, explanation, cx)),
        Err(reason) => (el("p").attr("role", "alert").child(reason), None),
    };
    let explanation = job.result.as_ref().ok();
    let status = match explanation {
        Some(explanation) if job.is_running() => {
            let id =
                if explanation.steps.is_empty() { "explain-finding-cause" } else { "explain-finding-fix" };
            fragment().child(el("progress").attr("aria-hidden", true)).child(raw_message(id))
        }
        _ => fragment().child(explanation.map(Explanation::method).unwrap_or_default()),
    };
    let evidence = inquiry.evidence.clone().map(|(mut msg, label_id)| {
        if let Intent::Feature(feature_msg) = &msg
            && let Some(SheetMsg::Open(Some(Sheet::Witness(_)))) = feature_msg.get()
            && let Some(harm) = explanation.and_then(|it| it.steps.last())
            && let Some(index) = cx.run.panels.violations.iter().position(|mark| mark.time == harm.at_ns)
        {
            msg = SheetMsg::Open(Some(Sheet::Witness(index))).into();
        }
        el("button")
            .class("btn line sm evidence")
            .emit_on_click(&cx.dispatch, msg)
            .child(raw_message(label_id))
    });
    let can_simplify = inquiry.run_index == 0
        && explanation.is_some_and(|it| it.promise.is_some())
        && cx.run.scenario.system.recording().is_none();
    let panel = el("div")
        .class("panel explanation")
        .attr("role", "region")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message("explain-title"))
        .child(body)
        .child(el("p").class("muted").attr("role", "status").child(status))
        .child(
            el("div")
                .class("acts")
                .child(evidence)
                .child(can_simplify.then(|| simplify_button(&cx.dispatch))),
        );
    let run = ("run", if inquiry.run_index == 0 { "A" } else { "B" }.to_owned());
    let title = translate(if cx.run.is_comparing() { "explain-title-of" } else { "explain-title" }, &[run]);
    let title = el("div").class("tabs named").child(el("h2").child(title));
    Some(fragment().child(title).child(panel).child(actions))
}

fn account(why: &Why, explanation: &Explanation, cx: &Context) -> El {
    let item = |(index, step): (usize, &Step)| {
        let is_harm = index + 1 == explanation.steps.len();
        let button = el("button")
            .attr("aria-current", why.step == Some(index))
            .emit_on_click(&cx.dispatch, WhyMsg::GoToStep(index))
            .child(el("time").child(format_time(step.at_ns)))
            .child(" ")
            .child(&step.text);
        el("li")
            .child(el("span").class(if is_harm { "k bad" } else { "k" }).child((index + 1).to_string()))
            .child(button)
    };
    let section = |title_id: &'static str, text: &String| {
        (!text.is_empty())
            .then(|| fragment().child(el("h4").child(raw_message(title_id))).child(el("p").child(text)))
    };
    fragment()
        .child((!explanation.headline.is_empty()).then(|| el("h3").child(&explanation.headline)))
        .child(el("ol").class("chain").children(explanation.steps.iter().enumerate().map(item)))
        .child(section("explain-heading-cause", &explanation.cause))
        .child(section("explain-heading-fix", &explanation.prevention))
}

fn replay_button(inquiry: &Inquiry, explanation: &Explanation, cx: &Context) -> Option<El> {
    explanation.fix.as_ref().filter(|_| inquiry.run_index == 0 && cx.ui.lesson.is_none())?;
    let button = el("button").class("btn solid").emit_on_click(&cx.dispatch, WhyMsg::ReplayWithFix);
    Some(
        el("div").class("foot").child(
            button
                .child(icon("i-play", "i16"))
                .child(translate("explain-replay", &[("settings", explanation.fix_label.clone())])),
        ),
    )
}
