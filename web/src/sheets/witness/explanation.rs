//! Why a violation is one, in sentences.

use netsplit_lab::text::{counted, plain, say};
use netsplit_lab::{Finding, Grade, Link, Row, Shown, text};
use yew::prelude::*;

use super::arrows::letter;
use super::head;
use crate::app::Msg;
use crate::model::run::{Run, TimeDeed};
use crate::model::sheets::{SheetDeed, Sheets};
use crate::model::{format, summary};
use crate::view::dom::{El, el, fragment};
use crate::view::icons::icon;

/// The operations of a violation in sentences, numbered, which of them comes before which, and why no order explains them.
pub fn chain(on: &Callback<Msg>, found: &Finding) -> El {
    let step = |(at, op): (usize, &Shown)| {
        let goal = op.to.unwrap_or(op.from);
        let go = el("button")
            .class("k")
            .set(
                "aria-label",
                say("why-go", &[("number", (at + 1).to_string()), ("time", format::instant(goal))]),
            )
            .sends(on, TimeDeed::SeekTo(goal))
            .with((at + 1).to_string());
        el("li").with(go).with(el("p").with(&op.sentence))
    };
    let link = |(at, link): (usize, &Link)| {
        el("li").with(el("span").class("k l").with(letter(at))).with(el("p").with(&link.sentence))
    };
    let cross = el("span").class("k x").with(icon("i-bad", "i20"));
    let because = el("li").with(cross).with(el("p").class("strong").with(&found.because));
    el("ol")
        .class("chain")
        .each(found.shown.iter().enumerate().map(step))
        .each(found.links.iter().enumerate().map(link))
        .with(because)
}

/// Weaker models, the strongest first: what each says about the run so far.
fn models(run: &Run, sheets: &Sheets, on: &Callback<Msg>) -> El {
    let chosen = |row: &&Row| row.id == sheets.model;
    let chosen = sheets.judged.iter().find(chosen).or(sheets.judged.first());
    let entry = |row: &Row| {
        let (tone, mark) = summary::look(row.grade, true);
        let words = match (row.grade, row.number) {
            (Grade::Undecided, 0) => plain("why-undecided").to_owned(),
            (_, 0) if row.promised => plain("why-promised").to_owned(),
            (_, 0) => plain("why-kept").to_owned(),
            (_, count) => counted("why-found", count),
        };
        let on_here = chosen.is_some_and(|chosen| chosen.id == row.id);
        let radio = el("input")
            .set("type", "radio")
            .set("name", "model")
            .value(row.id.clone())
            .flag("checked", on_here)
            .tells(on, SheetDeed::Model);
        el("label")
            .class(if on_here { "on" } else { "" })
            .with(radio)
            .with(el("span").with(&row.title))
            .with(el("span").class("r").with(words).with(icon(mark, tone.class())))
    };
    let about = |row: &Row| {
        let model = format!("model-{}", row.id.replace('_', "-"));
        let model = text::has(&model).then(|| el("p").class("muted").with(text::say(&model, &[])));
        let first = row.first.filter(|_| row.number > 0).map(|(_, time)| {
            let go = el("button").class("link").sends(on, TimeDeed::SeekTo(time));
            fragment().with(" ").with(go.with(say("button-go", &[("time", format::instant(time))])))
        });
        let found = el("p").class("strong").with(&row.sentence).with(first);
        el("div").class("about").set("role", "status").with(found).with(model)
    };
    let rows = sheets.judged.iter().filter(|row| text::has(&format!("model-{}", row.id.replace('_', "-"))));
    let title = el("h3")
        .with(plain("why-less"))
        .with(el("small").with(say("why-until", &[("time", format::instant(run.panels.now))])));
    el("div")
        .class("models")
        .with(title)
        .with(el("div").set("role", "radiogroup").set("aria-label", plain("why-model")).each(rows.map(entry)))
        .with(chosen.map(about))
}

/// The panel.
pub fn why(run: &Run, sheets: &Sheets, on: &Callback<Msg>, index: usize) -> El {
    let Some(found) = run.session.as_ref().and_then(|session| session.finding(index)) else {
        return fragment();
    };
    let odd = found.shown.iter().find(|op| op.odd);
    let before = odd.map_or(found.time, |op| op.from).saturating_sub(1);
    let body = el("div")
        .class("panel")
        .set("role", "region")
        .set("tabindex", "0")
        .set("aria-label", plain("why-title"))
        .with(
            el("div")
                .class("pad")
                .with(el("h3").with(&found.title))
                .with(chain(on, &found))
                .with(el("p").class("muted").with(&found.proof))
                .with(run.panels.consistency.as_ref().map(|c| el("p").class("muted").with(&c.promise))),
        )
        .with(models(run, sheets, on));
    let jump = el("button").class("btn line").sends(on, TimeDeed::SeekTo(found.time));
    let fork = el("button").class("btn solid").sends(on, TimeDeed::SeekTo(before));
    let foot = el("div")
        .class("foot")
        .with(jump.with(say("button-jump", &[("time", format::instant(found.time))])))
        .with(fork.with(icon("i-fork", "i16")).with(plain("why-before")));
    fragment().with(head(on, plain("why-title"))).with(body).with(foot)
}
