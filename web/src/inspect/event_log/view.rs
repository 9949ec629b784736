//! Renders the Events tab: the breakpoints, the filters and the list of entries.
//!
//! The newest entry is at the top, and entries after the cursor (the playhead) are dimmed. The model builds
//! only the rows near the viewport, and padding stands in for the rest. A `line` is an entry's number in the
//! unfiltered log.

use netsplit_lab::check::failures;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::event_log::{FilteredLog, LogKind, LogRow};
use netsplit_lab::{LogEntry, NodeFrame};
use yew::prelude::*;

use super::model::{EventLog, EventLogMsg, KindFilter, ROW_HEIGHT};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::inquiry::explain_failure;
use crate::session::intent::mode::Mode;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::controls::{dropdown, input_value, option};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::breakpoints::view::breakpoint_list;
use crate::workbench::stage::surfaces::Refs;

/// The distance that Page Up and Page Down move the selection.
const ROWS_PER_PAGE: i64 = 12;
/// The node filter offers at most this many nodes.
const MAX_NODE_OPTIONS: usize = 400;

/// Renders the tab.
pub fn event_log_panel(run: &Run, ui: &Ui, log: &EventLog, refs: &Refs, dispatch: &Callback<Intent>) -> El {
    // The expanded timeline opens the breakpoints, but an embed has no such timeline.
    let has_breakpoints =
        run.breakpoints.expanded || !run.breakpoints.list.is_empty() || ui.mode == Mode::Embed;
    let has_text_or_node_filter = !log.filter.text.is_empty() || log.filter.node.is_some();
    let empty_text = || match (log.search_complete, has_text_or_node_filter) {
        (false, _) => raw_message("events-looking"),
        (true, true) => raw_message("events-none-such"),
        (true, false) => raw_message("events-none"),
    };
    let is_empty = log.rows.is_empty();
    let filter_bar = el("div")
        .class("logbar")
        .child(search_field(log, dispatch))
        .child(kind_filter(run, log, dispatch))
        .child(node_filter(run, log, dispatch));
    let follow_button = || {
        let button =
            el("button").class("btn line sm tocursor").emit_on_click(dispatch, EventLogMsg::FollowCursor);
        button.child(icon("i-fit", "i16")).child(raw_message("events-follow"))
    };
    fragment()
        .child(failure_button(run, log, dispatch))
        .child(has_breakpoints.then(|| breakpoint_list(run, dispatch)))
        .child(filter_bar.child((!log.follows_cursor && !is_empty).then(follow_button)))
        .child(is_empty.then(|| el("p").class("empty").attr("role", "status").child(empty_text())))
        .child((!is_empty).then(|| entry_list(run, log, refs, dispatch)))
}

fn search_field(log: &EventLog, dispatch: &Callback<Intent>) -> El {
    el("input")
        .class("box sm")
        .attr("type", "search")
        .attr("aria-label", raw_message("events-search"))
        .attr("placeholder", raw_message("events-search"))
        .value(log.filter.text.clone())
        .on_input(dispatch.reform(|event: InputEvent| EventLogMsg::SetSearchText(input_value(&event)).into()))
}

fn kind_filter(run: &Run, log: &EventLog, dispatch: &Callback<Intent>) -> El {
    let kind_option = |(filter, label_id): (KindFilter, &'static str)| {
        let count = format::count(filter.count(&run.panels.log.counts));
        option(label_id.to_owned(), format!("{} ({count})", raw_message(label_id)), log.kind_filter == filter)
    };
    let choose = |chosen_id: String| {
        let chosen = KindFilter::ALL.into_iter().find(|(_, label_id)| *label_id == chosen_id);
        EventLogMsg::SetKindFilter(chosen.unwrap_or_default().0)
    };
    let select = el("select").class("select sm").attr("aria-label", raw_message("events-filter"));
    dropdown("pick", select.emit_on_change(dispatch, choose).children(KindFilter::ALL.map(kind_option)))
}

fn node_filter(run: &Run, log: &EventLog, dispatch: &Callback<Intent>) -> El {
    let selected_node = log.filter.node;
    let node_option =
        |node: &NodeFrame| option(node.id.to_string(), node.name.clone(), selected_node == Some(node.id));
    let any_node = option(String::new(), raw_message("events-any-node").to_owned(), selected_node.is_none());
    let on_change =
        dispatch.reform(|event: Event| EventLogMsg::SetNodeFilter(input_value(&event).parse().ok()).into());
    let select =
        el("select").class("select sm").attr("aria-label", raw_message("label-node")).on_change(on_change);
    // Leave out the nodes that are not in the cluster, unless one of them is selected.
    let is_listed = |node: &&NodeFrame| node.is_present() || selected_node == Some(node.id);
    let nodes = run.frame.nodes.iter().filter(is_listed).take(MAX_NODE_OPTIONS);
    dropdown("pick", select.child(any_node).children(nodes.map(node_option)))
}

/// If the selected entry is a failed request, offers to explain it.
fn failure_button(run: &Run, log: &EventLog, dispatch: &Callback<Intent>) -> Option<El> {
    let LogRow { entry, .. } = log.rows.iter().find(|row| log.selected_line == Some(row.line))?;
    let experiment = run.session.as_ref()?.experiment();
    if run.panels.now != entry.time
        || failures::last_failure_of(experiment, run.node_id(&entry.node)?) != Some(entry.time)
    {
        return None;
    }
    let button = el("button").class("btn solid sm log-why");
    Some(
        button
            .emit_on_click(dispatch, explain_failure(Some(entry.node.clone())))
            .child(raw_message("explain-failure")),
    )
}

fn entry_list(run: &Run, log: &EventLog, refs: &Refs, dispatch: &Callback<Intent>) -> El {
    let rows_below = log.total_rows.saturating_sub(log.first_row + log.rows.len());
    let padding = format!(
        "padding-top:{:.0}px;padding-bottom:{:.0}px",
        log.first_row as f64 * ROW_HEIGHT,
        rows_below as f64 * ROW_HEIGHT
    );
    // `aria-activedescendant` may only name a row that is in the DOM.
    let active_line =
        log.selected_line.filter(|selected| log.rows.iter().any(|LogRow { line, .. }| line == selected));
    let rows = log.rows.iter().zip(log.first_row..).map(|(LogRow { line, entry }, row_index)| {
        row(run, log, dispatch, entry, *line, row_index)
            .attr("aria-posinset", (row_index + 1) as u64)
            .attr("aria-setsize", log.total_rows as u64)
    });
    el("ol")
        .class("ev")
        .node_ref(&refs.event_log)
        .attr("role", "listbox")
        .attr("tabindex", "0")
        .attr("aria-label", raw_message("events-name"))
        .attr("data-of", log.total_rows as u64)
        .attr("data-css", padding)
        .optional_attr("aria-activedescendant", active_line.map(|line| format!("ev-{line}")))
        .on_key_down(key_handler(dispatch))
        .children(rows)
}

/// The navigation keys move the selection. Enter or Space pauses the run at the selected entry.
fn key_handler(dispatch: &Callback<Intent>) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let msg = match event.key().as_str() {
            "ArrowDown" => EventLogMsg::MoveSelection(1),
            "ArrowUp" => EventLogMsg::MoveSelection(-1),
            "PageDown" => EventLogMsg::MoveSelection(ROWS_PER_PAGE),
            "PageUp" => EventLogMsg::MoveSelection(-ROWS_PER_PAGE),
            // The model clamps these huge distances to the first and last row.
            "Home" => EventLogMsg::MoveSelection(i64::MIN / 2),
            "End" => EventLogMsg::MoveSelection(i64::MAX / 2),
            "Enter" | " " => EventLogMsg::GoToSelected,
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(msg.into());
    })
}

fn row(
    run: &Run,
    log: &EventLog,
    dispatch: &Callback<Intent>,
    entry: &LogEntry,
    line: u64,
    row_index: usize,
) -> El {
    let is_in_future = row_index < log.future_rows;
    let is_violation =
        run.session.as_ref().is_some_and(|it| FilteredLog::is_violation(it.experiment(), line));
    let icon_id = match entry.kind() {
        _ if is_violation => "i-bad",
        LogKind::Fault => "i-bolt",
        LogKind::Lost => "i-loss",
        LogKind::Operation => "i-warn",
        LogKind::Notable => "i-flag",
        _ => "i-message",
    };
    let node = run.frame.nodes.iter().find(|node| node.name == entry.node).map(|node| node.id);
    let parts = entry.sentence_parts();
    let time = format::short_time(entry.time, 3);
    let is_selected = log.selected_line == Some(line);
    // A violation is a sentence of its own, and its node is only where it was detected.
    let sentence = if is_violation {
        el("span")
            .child(el("b").class("violation").child(raw_message("events-violation")))
            .child(" ")
            .child(&entry.sentence)
    } else {
        el("span").child(el("b").child(parts.subject)).child(parts.predicate)
    };
    let details = || {
        el("small").child(translate(
            "events-at",
            &[("time", format::precise_time(entry.time)), ("number", entry.event.to_string())],
        ))
    };
    el("li")
        .key(line.to_string())
        .attr("id", format!("ev-{line}"))
        .attr("role", "option")
        .attr("aria-selected", is_selected)
        .class(format!("k-{}{}", entry.kind, if is_in_future { " later" } else { "" }))
        .optional_attr("title", (!is_selected).then(|| entry.sentence.clone()))
        .emit_on_click(dispatch, EventLogMsg::GoToEntry { time: entry.time, event: entry.event, node, line })
        .child(el("time").child(time))
        .child(icon(icon_id, "i16"))
        .child(sentence.child(is_selected.then(details)))
}
