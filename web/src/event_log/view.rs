//! The event log in sentences: the newest first, what comes after the cursor dim above it. Only the rows near what is
//! seen are on the page.

use netsplit_lab::LogEntry;
use netsplit_lab::text::{decimal, plain, say};
use yew::prelude::*;

use super::controls::{option, pick, typed};
use super::dom::{El, el, fragment};
use super::icons::icon;
use crate::app::{Msg, Refs};
use crate::model::eventlog::{Deed, EventLog, Filter, ROW};
use crate::model::format;
use crate::model::run::Run;

/// Rows of a page of the list.
const PAGE: i64 = 12;

/// The event log.
pub fn events(run: &Run, log: &EventLog, refs: &Refs, on: &Callback<Msg>) -> El {
    let counts = run.panels.log.counts;
    let chip = |(filter, name): (Filter, &'static str)| {
        let count = el("small").with(format::count(filter.count(&counts)));
        el("button")
            .class("chip")
            .set("aria-pressed", log.shown == filter)
            .sends(on, Deed::Filter(filter))
            .with(plain(name))
            .with(count)
    };
    let chips = el("div").class("chips").set("role", "group").set("aria-label", plain("events-filter"));
    let narrowed = !log.filter.text.is_empty() || log.filter.node.is_some();
    let none = || match (log.done, narrowed) {
        (false, _) => plain("events-looking"),
        (true, true) => plain("events-none-such"),
        (true, false) => plain("events-none"),
    };
    let empty = log.rows.is_empty();
    let bar = el("div").class("logbar").with(search(log, on)).with(nodes(run, log, on));
    let away = || {
        let button = el("button").class("btn line sm tocursor").sends(on, Deed::Follow);
        button.with(icon("i-fit", "i16")).with(plain("events-follow"))
    };
    fragment()
        .with(super::breaks::breaks(run, on))
        .with(chips.each(Filter::ALL.map(chip)))
        .with(bar.with((!log.follows && !empty).then(away)))
        .with(empty.then(|| el("p").class("empty").set("role", "status").with(none())))
        .with((!empty).then(|| list(run, log, refs, on)))
}

fn search(log: &EventLog, on: &Callback<Msg>) -> El {
    let on = on.clone();
    el("input")
        .class("box sm")
        .set("type", "search")
        .set("aria-label", plain("events-search"))
        .set("placeholder", plain("events-search"))
        .value(log.filter.text.clone())
        .on_input(Callback::from(move |event: InputEvent| on.emit(Deed::Text(typed(&event)).into())))
}

fn nodes(run: &Run, log: &EventLog, on: &Callback<Msg>) -> El {
    let now = log.filter.node;
    let entry =
        |node: &netsplit_lab::NodeFrame| option(node.id.to_string(), node.name.clone(), now == Some(node.id));
    let any = option(String::new(), plain("events-any-node").to_owned(), now.is_none());
    let on = on.clone();
    let list = el("select").class("select sm").set("aria-label", plain("label-node")).on_change(
        Callback::from(move |event: Event| on.emit(Deed::Node(typed(&event).parse().ok()).into())),
    );
    // Who may yet be added has done nothing.
    let there = |node: &&netsplit_lab::NodeFrame| node.status != "absent" || now == Some(node.id);
    pick("pick", list.with(any).each(run.frame.nodes.iter().filter(there).take(400).map(entry)))
}

fn list(run: &Run, log: &EventLog, refs: &Refs, on: &Callback<Msg>) -> El {
    let below = log.of.saturating_sub(log.first + log.rows.len());
    let space =
        format!("padding-top:{:.0}px;padding-bottom:{:.0}px", log.first as f64 * ROW, below as f64 * ROW);
    let there = log.line.filter(|line| log.rows.iter().any(|(known, _)| known == line));
    let rows = log.rows.iter().enumerate().map(|(at, (line, entry))| {
        let place = log.first + at;
        row(run, log, on, entry, *line, place < log.later).set("aria-posinset", (place + 1) as u64)
    });
    el("ol")
        .class("ev")
        .at(&refs.log)
        .set("role", "listbox")
        .set("tabindex", "0")
        .set("aria-label", plain("events-name"))
        .set("data-of", log.of as u64)
        .set("data-css", space)
        .maybe("aria-activedescendant", there.map(|line| format!("ev-{line}")))
        .on_key(keys(on))
        .each(rows.map(|row| row.set("aria-setsize", log.of as u64)))
}

/// Up and down from entry to entry, Enter to its moment.
fn keys(on: &Callback<Msg>) -> Callback<KeyboardEvent> {
    let on = on.clone();
    Callback::from(move |event: KeyboardEvent| {
        let deed = match event.key().as_str() {
            "ArrowDown" => Deed::Walk(1),
            "ArrowUp" => Deed::Walk(-1),
            "PageDown" => Deed::Walk(PAGE),
            "PageUp" => Deed::Walk(-PAGE),
            "Home" => Deed::Walk(i64::MIN / 2),
            "End" => Deed::Walk(i64::MAX / 2),
            "Enter" | " " => Deed::Go,
            _ => return,
        };
        event.prevent_default();
        on.emit(deed.into());
    })
}

fn row(run: &Run, log: &EventLog, on: &Callback<Msg>, entry: &LogEntry, line: u64, later: bool) -> El {
    let glyph = match entry.kind.as_str() {
        "fault" => "i-bolt",
        "lost" => "i-loss",
        "operation" => "i-warn",
        "notable" => "i-flag",
        _ => "i-message",
    };
    let node = run.frame.nodes.iter().find(|node| node.name == entry.node).map(|node| node.id);
    // A lost message's sentence names both ends.
    let about = if entry.kind == "lost" { "" } else { entry.node.as_str() };
    let (subject, rest) = format::subject(about, &entry.sentence);
    let time = decimal(entry.time as f64 / 1e9, 3);
    let chosen = log.line == Some(line);
    let words = el("span").with(el("b").with(subject.to_owned())).with(rest);
    let more = || {
        el("small").with(say(
            "events-at",
            &[("time", format::exact(entry.time)), ("number", entry.event.to_string())],
        ))
    };
    el("li")
        .key(line.to_string())
        .set("id", format!("ev-{line}"))
        .set("role", "option")
        .set("aria-selected", chosen)
        .class(format!("k-{}{}", entry.kind, if later { " later" } else { "" }))
        .maybe("title", (!chosen).then(|| entry.sentence.clone()))
        .sends(on, Deed::Moment(entry.time, entry.event, node, line))
        .with(el("time").with(time))
        .with(icon(glyph, "i16"))
        .with(words.with(chosen.then(more)))
}
