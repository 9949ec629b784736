//! Why a violation is one, in sentences.

use netsplit_lab::text::{counted, plain, say};
use netsplit_lab::{Finding, Grade, Link, Row, Shown, text};
use yew::prelude::*;

use super::arrows::dependency_letter;
use crate::app::msg::Msg;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::sheets::model::{SheetData, SheetMsg};
use crate::sheets::view::side_header;
use crate::util::format;
use crate::verdict::model::grade_style;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// The operations of a violation in sentences, numbered, which of them comes before which, and why no order explains them.
pub fn witness_steps(dispatch: &Callback<Msg>, found: &Finding) -> El {
    let step = |(at, op): (usize, &Shown)| {
        let goal = op.to.unwrap_or(op.from);
        let go = el("button")
            .class("k")
            .attr(
                "aria-label",
                say("why-go", &[("number", (at + 1).to_string()), ("time", format::time(goal))]),
            )
            .emit_on_click(dispatch, PlaybackMsg::PauseAt(goal))
            .child((at + 1).to_string());
        el("li").child(go).child(el("p").child(&op.sentence))
    };
    let link = |(at, link): (usize, &Link)| {
        el("li")
            .child(el("span").class("k l").child(dependency_letter(at)))
            .child(el("p").child(&link.sentence))
    };
    let cross = el("span").class("k x").child(icon("i-bad", "i20"));
    let because = el("li").child(cross).child(el("p").class("strong").child(&found.because));
    el("ol")
        .class("chain")
        .children(found.shown.iter().enumerate().map(step))
        .children(found.links.iter().enumerate().map(link))
        .child(because)
}

/// Weaker models, the strongest first: what each says about the run so far.
fn models(run: &Run, sheets: &SheetData, dispatch: &Callback<Msg>) -> El {
    let chosen = |row: &&Row| row.id == sheets.selected_model;
    let chosen = sheets.model_verdicts.iter().find(chosen).or(sheets.model_verdicts.first());
    let entry = |row: &Row| {
        let (tone, mark) = grade_style(row.grade, true);
        let words = match (row.grade, row.number) {
            (Grade::Undecided, 0) => plain("why-undecided").to_owned(),
            (_, 0) if row.promised => plain("why-promised").to_owned(),
            (_, 0) => plain("why-kept").to_owned(),
            (_, count) => counted("why-found", count),
        };
        let on_here = chosen.is_some_and(|chosen| chosen.id == row.id);
        let radio = el("input")
            .attr("type", "radio")
            .attr("name", "model")
            .value(row.id.clone())
            .bool_attr("checked", on_here)
            .emit_on_change(dispatch, SheetMsg::SelectModel);
        el("label")
            .class(if on_here { "on" } else { "" })
            .child(radio)
            .child(el("span").child(&row.title))
            .child(el("span").class("r").child(words).child(icon(mark, tone.css_class())))
    };
    let about = |row: &Row| {
        let model = format!("model-{}", row.id.replace('_', "-"));
        let model = text::has(&model).then(|| el("p").class("muted").child(text::say(&model, &[])));
        let first = row.first.filter(|_| row.number > 0).map(|(_, time)| {
            let go = el("button").class("link").emit_on_click(dispatch, PlaybackMsg::PauseAt(time));
            fragment().child(" ").child(go.child(say("button-go", &[("time", format::time(time))])))
        });
        let found = el("p").class("strong").child(&row.sentence).child(first);
        el("div").class("about").attr("role", "status").child(found).child(model)
    };
    let rows =
        sheets.model_verdicts.iter().filter(|row| text::has(&format!("model-{}", row.id.replace('_', "-"))));
    let title = el("h3")
        .child(plain("why-less"))
        .child(el("small").child(say("why-until", &[("time", format::time(run.panels.now))])));
    el("div")
        .class("models")
        .child(title)
        .child(
            el("div")
                .attr("role", "radiogroup")
                .attr("aria-label", plain("why-model"))
                .children(rows.map(entry)),
        )
        .child(chosen.map(about))
}

/// The panel.
pub fn explanation_panel(run: &Run, sheets: &SheetData, dispatch: &Callback<Msg>, index: usize) -> El {
    let Some(found) = run.session.as_ref().and_then(|session| session.finding(index)) else {
        return fragment();
    };
    let odd = found.shown.iter().find(|op| op.odd);
    let before = odd.map_or(found.time, |op| op.from).saturating_sub(1);
    let body = el("div")
        .class("panel")
        .attr("role", "region")
        .attr("tabindex", "0")
        .attr("aria-label", plain("why-title"))
        .child(
            el("div")
                .class("pad")
                .child(el("h3").child(&found.title))
                .child(witness_steps(dispatch, &found))
                .child(el("p").class("muted").child(&found.proof))
                .child(run.panels.consistency.as_ref().map(|c| el("p").class("muted").child(&c.promise))),
        )
        .child(models(run, sheets, dispatch));
    let jump = el("button").class("btn line").emit_on_click(dispatch, PlaybackMsg::PauseAt(found.time));
    let fork = el("button").class("btn solid").emit_on_click(dispatch, PlaybackMsg::PauseAt(before));
    let foot = el("div")
        .class("foot")
        .child(jump.child(say("button-jump", &[("time", format::time(found.time))])))
        .child(fork.child(icon("i-fork", "i16")).child(plain("why-before")));
    fragment().child(side_header(dispatch, plain("why-title"))).child(body).child(foot)
}
