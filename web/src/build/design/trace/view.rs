//! The page of a trace: its headline, the controls that choose a request, and where the request's time went.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::design::Ending;
use yew::prelude::*;

use super::table::{KINDS, waterfall_table};
use super::update::TraceMsg;
use super::{Subject, TraceSheet};
use crate::build::design::model::BuildMsg;
use crate::build::design::page::Page;
use crate::session::intent::ui::UiMsg;
use crate::session::settings::params::describe_int_range;
use crate::ui::util::format;
use crate::ui::widgets::controls::{input_value, text_field};
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::svg::run_marker_icon;

pub fn trace_view(page: &Page<'_>, sheet: &TraceSheet) -> El {
    let legend = KINDS.map(|(_, name)| {
        el("li")
            .child(el("i").class(format!("build-bar {name}")))
            .child(translate(&format!("build-time-{name}"), &[]))
    });
    let caption = el("div")
        .class("build-caption")
        .child(page.run.is_comparing().then(|| run_switch(page, sheet)))
        .child(request_field(page, sheet))
        .child(similar_requests(page, sheet))
        .child(el("ul").children(legend));
    el("div")
        .class("build-trace")
        .attr("tabindex", "0")
        .attr("role", "group")
        .attr("aria-label", request_name(sheet.trace.request))
        .child(header(page, sheet))
        .child(caption)
        .child(waterfall_table(page, sheet))
        .child(breakdown(sheet))
        .child(
            (!page.run.is_comparing())
                .then(|| el("p").class("hint").child(translate("build-follow-hint", &[]))),
        )
}

fn request_name(request: u32) -> String {
    translate("build-request", &[("number", request.to_string())])
}

fn show(sheet: &TraceSheet, request: u32) -> TraceMsg {
    TraceMsg::Show { run: sheet.run, request, until: 0 }
}

fn header(page: &Page<'_>, sheet: &TraceSheet) -> El {
    let root = sheet.trace.root();
    let outcome = match root.ending {
        Ending::Open => "open",
        ending if ending.is_failure() => "failed",
        _ => "ok",
    };
    let args = [
        ("number", sheet.trace.request.to_string()),
        ("outcome", outcome.to_owned()),
        ("time", format::duration(root.end - root.start)),
        ("start", format::time(root.start)),
    ];
    let (outcome, started) = (translate("build-outcome", &args), translate("build-started", &args));
    let (headline, detail) = if sheet.subject.is_finding() {
        let is_hidden = !root.ending.is_failure() && root.ending != Ending::Open;
        let note = if is_hidden { raw_message("build-no-error") } else { &started };
        (sheet.subject.headline(sheet.count as u64), format!("{outcome}. {note}"))
    } else {
        (outcome, started)
    };
    let back = page.button("btn line", BuildMsg::Cancel).attr("aria-label", raw_message("build-back"));
    el("div")
        .class("build-trace-head")
        .child(if sheet.subject == Subject::Slow { icon("i-slow", "c-ink") } else { icon("i-bad", "c-bad") })
        .child(el("h2").attr("tabindex", "-1").child(headline))
        .child(back.child(icon("i-left", "i16")).child(el("span").child(raw_message("build-back"))))
        .child(el("p").child(detail))
}

/// Renders the buttons that show the request with the same number in either run of a comparison.
fn run_switch(page: &Page<'_>, sheet: &TraceSheet) -> El {
    let button = |run: usize| {
        page.button("", TraceMsg::Show { run, request: sheet.trace.request, until: 0 })
            .attr("aria-pressed", run == sheet.run)
            .child(run_marker_icon(run))
            .child(["A", "B"][run])
    };
    el("div").class("seg").children([0, 1].map(button))
}

/// Renders the field for any request's number, between buttons for the previous and the next request.
fn request_field(page: &Page<'_>, sheet: &TraceSheet) -> El {
    let (run, request, last) = (sheet.run, sheet.trace.request, sheet.request_count);
    let dispatch = page.dispatch.clone();
    let on_change = Callback::from(move |event: Event| {
        let text = input_value(&event);
        dispatch.emit(match text.trim().parse().ok().filter(|request| (1..=last).contains(request)) {
            Some(request) => TraceMsg::Show { run, request, until: 0 }.into(),
            None => {
                let args = [("value", text), ("possible", describe_int_range(1, last.into()))];
                UiMsg::ShowToast(translate("control-wrong", &args)).into()
            }
        });
    });
    let field =
        text_field("request", request.to_string(), on_change).class("box sm").attr("inputmode", "numeric");
    // A disabled button would lose the keyboard focus.
    let step = |target: u32, icon_id, label: &'static str| {
        page.button("btn sm sq", show(sheet, target))
            .attr("aria-disabled", target == request)
            .attr("aria-label", label)
            .attr("title", label)
            .child(icon(icon_id, "i16"))
    };
    el("div")
        .class("build-request")
        .child(el("label").child(raw_message("build-request-field")).child(field))
        .child(step((request - 1).max(1), "i-left", raw_message("build-previous")))
        .child(step((request + 1).min(last), "i-right", raw_message("build-next-request")))
}

fn similar_requests(page: &Page<'_>, sheet: &TraceSheet) -> Option<El> {
    let button = |request: &u32| {
        page.button("", show(sheet, *request))
            .attr("aria-pressed", *request == sheet.trace.request)
            .attr("aria-label", request_name(*request))
            .child(request.to_string())
    };
    let label = match sheet.subject {
        Subject::Failed | Subject::Slow => sheet.subject.headline(sheet.count as u64),
        _ => translate("build-affected", &[]),
    };
    (!sheet.similar.is_empty()).then(|| {
        let buttons = el("div").class("seg").children(sheet.similar.iter().map(button));
        el("div").class("build-similar").child(el("span").child(label)).child(buttons)
    })
}

/// Renders the user's waiting time, divided by what the request was doing.
fn breakdown(sheet: &TraceSheet) -> El {
    let shares = || {
        KINDS.iter().map(|(kind, name)| (sheet.trace.time_spent(*kind), *name)).filter(|(time, _)| *time > 0)
    };
    let bar = |(time, name): (u64, &str)| {
        el("i").class(format!("build-bar {name}")).attr("data-css", format!("flex-grow:{}", time / 1000 + 1))
    };
    let label = |(time, name): (u64, &str)| {
        el("li").child(translate(&format!("build-spent-{name}"), &[("time", format::duration(time))]))
    };
    let latency = sheet.rows[0].duration();
    // The bar has the same scale as the waterfall above it.
    let share = format!("--share:{:.3}", latency as f64 / sheet.axis_length() as f64);
    el("div")
        .class("build-breakdown")
        .child(el("h3").child(translate("build-breakdown", &[("time", format::duration(latency))])))
        .child(el("div").attr("data-css", share).children(shares().map(bar)))
        .child(el("ul").children(shares().map(label)))
}
