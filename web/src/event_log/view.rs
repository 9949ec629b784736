//! The event log in sentences: the newest first, what comes after the cursor dim above it. Only the rows near what is
//! seen are on the page.

use netsplit_lab::LogEntry;
use netsplit_lab::text::{decimal, plain, say};
use yew::prelude::*;

use super::model::{EventLog, EventLogMsg, KindFilter, ROW_HEIGHT};
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::breakpoints::view::breakpoint_list;
use crate::run::model::Run;
use crate::util::format;
use crate::widgets::controls::{dropdown, input_value, option};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// Rows of a page of the list.
const PAGE: i64 = 12;

/// The event log.
pub fn event_log_panel(run: &Run, log: &EventLog, refs: &Refs, dispatch: &Callback<Msg>) -> El {
    let counts = run.panels.log.counts;
    let chip = |(filter, name): (KindFilter, &'static str)| {
        let count = el("small").child(format::count(filter.count(&counts)));
        el("button")
            .class("chip")
            .attr("aria-pressed", log.kind_filter == filter)
            .emit_on_click(dispatch, EventLogMsg::SetKindFilter(filter))
            .child(plain(name))
            .child(count)
    };
    let chips = el("div").class("chips").attr("role", "group").attr("aria-label", plain("events-filter"));
    let narrowed = !log.filter.text.is_empty() || log.filter.node.is_some();
    let none = || match (log.search_complete, narrowed) {
        (false, _) => plain("events-looking"),
        (true, true) => plain("events-none-such"),
        (true, false) => plain("events-none"),
    };
    let empty = log.rows.is_empty();
    let bar = el("div").class("logbar").child(search(log, dispatch)).child(nodes(run, log, dispatch));
    let away = || {
        let button =
            el("button").class("btn line sm tocursor").emit_on_click(dispatch, EventLogMsg::FollowCursor);
        button.child(icon("i-fit", "i16")).child(plain("events-follow"))
    };
    fragment()
        .child(breakpoint_list(run, dispatch))
        .child(chips.children(KindFilter::ALL.map(chip)))
        .child(bar.child((!log.follows_cursor && !empty).then(away)))
        .child(empty.then(|| el("p").class("empty").attr("role", "status").child(none())))
        .child((!empty).then(|| list(run, log, refs, dispatch)))
}

fn search(log: &EventLog, dispatch: &Callback<Msg>) -> El {
    let dispatch = dispatch.clone();
    el("input")
        .class("box sm")
        .attr("type", "search")
        .attr("aria-label", plain("events-search"))
        .attr("placeholder", plain("events-search"))
        .value(log.filter.text.clone())
        .on_input(Callback::from(move |event: InputEvent| {
            dispatch.emit(EventLogMsg::SetSearchText(input_value(&event)).into())
        }))
}

fn nodes(run: &Run, log: &EventLog, dispatch: &Callback<Msg>) -> El {
    let now = log.filter.node;
    let entry =
        |node: &netsplit_lab::NodeFrame| option(node.id.to_string(), node.name.clone(), now == Some(node.id));
    let any = option(String::new(), plain("events-any-node").to_owned(), now.is_none());
    let dispatch = dispatch.clone();
    let list = el("select").class("select sm").attr("aria-label", plain("label-node")).on_change(
        Callback::from(move |event: Event| {
            dispatch.emit(EventLogMsg::SetNodeFilter(input_value(&event).parse().ok()).into())
        }),
    );
    // Who may yet be added has done nothing.
    let there = |node: &&netsplit_lab::NodeFrame| node.status != "absent" || now == Some(node.id);
    dropdown("pick", list.child(any).children(run.frame.nodes.iter().filter(there).take(400).map(entry)))
}

fn list(run: &Run, log: &EventLog, refs: &Refs, dispatch: &Callback<Msg>) -> El {
    let below = log.total_rows.saturating_sub(log.first_row + log.rows.len());
    let space = format!(
        "padding-top:{:.0}px;padding-bottom:{:.0}px",
        log.first_row as f64 * ROW_HEIGHT,
        below as f64 * ROW_HEIGHT
    );
    let there = log.selected_line.filter(|line| log.rows.iter().any(|(known, _)| known == line));
    let rows = log.rows.iter().enumerate().map(|(at, (line, entry))| {
        let place = log.first_row + at;
        row(run, log, dispatch, entry, *line, place < log.future_rows)
            .attr("aria-posinset", (place + 1) as u64)
    });
    el("ol")
        .class("ev")
        .node_ref(&refs.event_log)
        .attr("role", "listbox")
        .attr("tabindex", "0")
        .attr("aria-label", plain("events-name"))
        .attr("data-of", log.total_rows as u64)
        .attr("data-css", space)
        .optional_attr("aria-activedescendant", there.map(|line| format!("ev-{line}")))
        .on_key_down(keys(dispatch))
        .children(rows.map(|row| row.attr("aria-setsize", log.total_rows as u64)))
}

/// Up and down from entry to entry, Enter to its moment.
fn keys(dispatch: &Callback<Msg>) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let msg = match event.key().as_str() {
            "ArrowDown" => EventLogMsg::MoveSelection(1),
            "ArrowUp" => EventLogMsg::MoveSelection(-1),
            "PageDown" => EventLogMsg::MoveSelection(PAGE),
            "PageUp" => EventLogMsg::MoveSelection(-PAGE),
            "Home" => EventLogMsg::MoveSelection(i64::MIN / 2),
            "End" => EventLogMsg::MoveSelection(i64::MAX / 2),
            "Enter" | " " => EventLogMsg::GoToSelected,
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(msg.into());
    })
}

fn row(run: &Run, log: &EventLog, dispatch: &Callback<Msg>, entry: &LogEntry, line: u64, later: bool) -> El {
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
    let (subject, rest) = format::split_subject(about, &entry.sentence);
    let time = decimal(entry.time as f64 / 1e9, 3);
    let chosen = log.selected_line == Some(line);
    let words = el("span").child(el("b").child(subject.to_owned())).child(rest);
    let more = || {
        el("small").child(say(
            "events-at",
            &[("time", format::precise_time(entry.time)), ("number", entry.event.to_string())],
        ))
    };
    el("li")
        .key(line.to_string())
        .attr("id", format!("ev-{line}"))
        .attr("role", "option")
        .attr("aria-selected", chosen)
        .class(format!("k-{}{}", entry.kind, if later { " later" } else { "" }))
        .optional_attr("title", (!chosen).then(|| entry.sentence.clone()))
        .emit_on_click(dispatch, EventLogMsg::GoToEntry { time: entry.time, event: entry.event, node, line })
        .child(el("time").child(time))
        .child(icon(glyph, "i16"))
        .child(words.child(chosen.then(more)))
}
