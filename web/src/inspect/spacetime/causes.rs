//! The side panel with the selected event's causes, effects and logical clocks.
//!
//! The *causal past* is every event that happened before the selected one, in Lamport's sense. The *chain* is
//! the sequence of causes that led to it. An *interval* is a lease, lock or wait. Intervals are called
//! `spans` in a [`Lane`], and "lasting" in message ids and CSS classes.

use std::ops::Range;

use netsplit_lab::StringId;
use netsplit_lab::catalog::ids::{EventKind, IntervalStyle};
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::present::causality::{CausalPast, CausalStep};
use netsplit_lab::present::spacetime::{ClockSample, Lane, VectorEntry};
use yew::prelude::*;

use super::model::{Diagram, DiagramMsg};
use super::selection::{CauseGroup, group_repeated_causes};
use crate::session::intent::Intent;
use crate::session::intent::files::ExportFormat;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::{decorative_svg, icon, message_glyph};

/// The formats for [`Intent::Export`], each with the message id of its button.
const EXPORT_FORMATS: [(ExportFormat, &str); 8] = [
    (ExportFormat::DiagramSvg, "save-diagram-svg"),
    (ExportFormat::DiagramPng, "save-diagram-png"),
    (ExportFormat::StageSvg, "save-stage-svg"),
    (ExportFormat::StagePng, "save-stage-png"),
    (ExportFormat::JsonLines, "save-trace"),
    (ExportFormat::ShiViz, "save-shiviz-log"),
    (ExportFormat::Csv, "save-charts"),
    (ExportFormat::Prometheus, "save-numbers"),
];

/// The legend's icon for each kind of interval, as an SVG path.
const INTERVAL_ICONS: [(IntervalStyle, &str); 3] = [
    (IntervalStyle::Lease, "M1 2H23V12H1Z"),
    (IntervalStyle::Lock, "M1 7H23"),
    (IntervalStyle::Wait, "M1 2H23V12H1ZM7 2 1 8M13 2 3 12M19 2 9 12M23 4 15 12"),
];
const CLOCK_UNCERTAINTY_ICON: &str = "M1 3v8M23 3v8M1 7H8M14 7H23M8 7a3 3 0 1 0 6 0a3 3 0 1 0-6 0";

/// Renders the panel that explains why the selected event happened, followed by the legend and export buttons.
pub fn causes_panel(run: &Run, diagram: &Diagram, dispatch: &Callback<Intent>) -> El {
    let Some((past, selected)) = diagram.causal_past.as_ref().zip(diagram.selected_step()) else {
        return fragment()
            .child(el("h2").class("sr").child(raw_message("details-diagram")))
            .child(el("p").class("empty").child(raw_message("why-none")))
            .child(interval_legend(diagram))
            .child(export_buttons(run, dispatch));
    };
    let title =
        translate("why-event", &[("who", selected.name.clone()), ("what", selected.sentence.clone())]);
    let CausalPast { of: events_in_window, older: next_older_cause, .. } = *past;
    // Event number 0 means that the chain is complete.
    let has_older_causes = next_older_cause > 0;
    let counts = [
        ("number", past.events.len().to_string()),
        ("events", events_in_window.to_string()),
        ("others", (events_in_window - past.events.len()).to_string()),
    ];
    let button = |label_id: &'static str, msg: DiagramMsg| {
        el("button").class("btn sm").emit_on_click(dispatch, msg).child(raw_message(label_id))
    };
    let groups = group_repeated_causes(&past.chain);
    el("div")
        .class("because")
        .child(el("h2").attr("aria-live", "polite").child(title.trim_end().to_owned()))
        .child(
            (!diagram.reason.is_empty())
                .then(|| el("p").child(el("b").class("c-bad").child(&diagram.reason))),
        )
        .child(diagram.shows_all.then(|| el("p").child(translate("why-past", &counts))))
        .child(has_older_causes.then(|| button("why-older", DiagramMsg::LoadOlderCauses)))
        .child(
            el("ol")
                .class("causes")
                .attr("aria-label", raw_message("why-causes"))
                .children(groups.into_iter().map(|group| cause_group(run, past, group, dispatch))),
        )
        .child(
            el("div")
                .class("row")
                .child(button("why-here", DiagramMsg::GoToSelected))
                .child(diagram.selected_arrival().map(|_| button("why-message", DiagramMsg::InspectMessage)))
                .child(button("why-all", DiagramMsg::ClearSelection)),
        )
        .child(effect_list(run, &diagram.effects, dispatch))
        .child(el("p").class("small").child(raw_message("why-clocks")))
        .child(clock_list(diagram, selected))
        .child(interval_legend(diagram))
        .child(export_buttons(run, dispatch))
}

/// Renders a group's steps once, followed by its repetitions in a collapsed `<details>` element.
fn cause_group(run: &Run, past: &CausalPast, group: CauseGroup, dispatch: &Callback<Intent>) -> El {
    let CauseGroup { start, len, repeats } = group;
    let item = |index: usize| {
        let step = &past.chain[index];
        step_item(run, step, (index + 1).to_string(), step.event == past.event, dispatch)
    };
    let items = |indices: Range<usize>| indices.map(item);
    let repetitions = || {
        let args = [("steps", translate_count("count-steps", len as u64)), ("times", repeats.to_string())];
        let summary = el("summary").child(translate("causes-again", &args));
        let steps = el("ol").children(items(start + len..start + len * (repeats + 1)));
        el("li")
            .key(format!("again {}", past.chain[start].event))
            .child(el("details").child(summary).child(steps))
    };
    fragment().children(items(start..start + len)).child((repeats > 0).then(repetitions))
}

/// Renders the events that the selected one led to, if there are any.
fn effect_list(run: &Run, effects: &[CausalStep], dispatch: &Callback<Intent>) -> Option<El> {
    let items = effects.iter().map(|step| step_item(run, step, "↓".to_owned(), false, dispatch));
    (!effects.is_empty()).then(|| {
        let heading = raw_message("why-effects");
        let list = el("ol").class("effects").attr("aria-label", heading).children(items);
        fragment().child(el("h3").child(heading)).child(list)
    })
}

/// Renders a cause or an effect as a button that selects its event.
fn step_item(
    run: &Run,
    step: &CausalStep,
    badge: String,
    is_selected: bool,
    dispatch: &Callback<Intent>,
) -> El {
    let message_kind = step.message.and_then(|kind| run.session.as_ref()?.legend.get(usize::from(kind)));
    let symbol = match message_kind {
        Some(kind) => message_glyph(kind),
        None if step.event_kind() == Some(EventKind::Schedule) => icon("i-bolt", "i16"),
        None => icon("i-message", "i16"),
    };
    let description =
        el("span").child(el("b").child(step.name.clone())).child(" ").child(step.sentence.clone());
    el("li").key(step.event.to_string()).child(
        el("button")
            .attr("aria-current", is_selected)
            .emit_on_click(dispatch, DiagramMsg::SelectEvent(step.event))
            .child(el("i").child(badge))
            .child(symbol)
            .child(description)
            .child(el("time").child(format::precise_time(step.time))),
    )
}

fn find_lane(diagram: &Diagram, node: u32) -> Option<&Lane> {
    diagram.data.lanes.iter().find(|lane| lane.node == node)
}

/// Renders an event's Lamport, vector and local clocks, or nothing if the event is outside the window.
fn clock_list(diagram: &Diagram, step: &CausalStep) -> Option<El> {
    let logical_time = diagram.data.logical_time(step.event)?;
    let name_of =
        |node: u32| find_lane(diagram, node).map_or(raw_message("why-faults"), |lane| lane.name.as_str());
    let vector: Vec<String> = logical_time
        .vector
        .iter()
        .map(|VectorEntry { node, events: count }| format!("{} {count}", name_of(*node)))
        .collect();
    let lane = find_lane(diagram, step.node);
    let local_time = match lane.and_then(|lane| local_time(lane, step.time)) {
        Some(time) => format::time(time),
        None => raw_message("why-unknown").to_owned(),
    };
    let list = el("dl")
        .class("clocks")
        .child(el("dt").child(raw_message("why-lamport")))
        .child(el("dd").child(logical_time.lamport.to_string()))
        .child(el("dt").child(raw_message("why-vector")))
        .child(el("dd").child(vector.join(", ")))
        .child(el("dt").child(raw_message("why-own")))
        .child(el("dd").child(local_time))
        .child(lane.and_then(|lane| active_intervals(lane, step.time)));
    Some(list)
}

/// Returns what a node's own clock showed at `time`, interpolating between the lane's samples. Returns
/// `None` before the first sample and after the last.
fn local_time(lane: &Lane, time: u64) -> Option<u64> {
    let next_index = lane.clock.partition_point(|sample| sample.time <= time);
    let &ClockSample { time: start_time, reading: start_reading } =
        lane.clock.get(next_index.checked_sub(1)?)?;
    match lane.clock.get(next_index) {
        Some(&ClockSample { time: end_time, reading: end_reading }) if end_time > start_time => {
            let fraction = (time - start_time) as f64 / (end_time - start_time) as f64;
            Some((start_reading as f64 + (end_reading as f64 - start_reading as f64) * fraction) as u64)
        }
        None if start_time == time => Some(start_reading),
        _ => None,
    }
}

/// Renders a row with the leases, locks and waits that a node had at `time`, if any.
fn active_intervals(lane: &Lane, time: u64) -> Option<El> {
    let active = lane.intervals.iter().filter(|interval| (interval.from..=interval.to).contains(&time));
    let labels: Vec<&str> = active.map(|interval| interval.label.as_str()).collect();
    if labels.is_empty() {
        return None;
    }
    let term = el("dt").child(translate("lasting-had", &[]));
    Some(fragment().child(term).child(el("dd").class("had").child(labels.join(", "))))
}

/// Renders a legend for the kinds of bar in the diagram, if it has any.
fn interval_legend(diagram: &Diagram) -> Option<El> {
    let item = |id: &str, svg_path: &'static str| {
        let symbol = decorative_svg("0 0 24 14", format!("on-{id}")).child(el("path").attr("d", svg_path));
        el("li").child(symbol).child(translate(&format!("lasting-{id}"), &[]))
    };
    let lanes = &diagram.data.lanes;
    let mut items = Vec::new();
    for (style, svg_path) in INTERVAL_ICONS {
        if lanes.iter().flat_map(|lane| &lane.intervals).any(|interval| interval.style() == style) {
            items.push(item(style.id(), svg_path));
        }
    }
    let shows_clock_uncertainty = lanes.iter().any(|lane| !lane.readings.is_empty());
    if shows_clock_uncertainty {
        items.push(item("clock", CLOCK_UNCERTAINTY_ICON));
    }
    if items.is_empty() {
        return None;
    }
    Some(el("ul").class("lasting").attr("aria-label", translate("lasting-key", &[])).children(items))
}

fn export_buttons(run: &Run, dispatch: &Callback<Intent>) -> El {
    // A screen's own map can be saved only while it is visible.
    let is_offered = |(format, _): &(ExportFormat, &str)| {
        !(run.screen_layout.replaces_map && matches!(format, ExportFormat::StageSvg | ExportFormat::StagePng))
    };
    let button = |(format, label_id): (ExportFormat, &'static str)| {
        el("button")
            .class("btn sm")
            .attr("data-save", format.id())
            .emit_on_click(dispatch, Intent::Export(format))
            .child(raw_message(label_id))
    };
    el("div")
        .class("files")
        .attr("role", "group")
        .attr("aria-label", raw_message("button-save"))
        .child(el("h3").child(raw_message("button-save")))
        .children(EXPORT_FORMATS.into_iter().filter(is_offered).map(button))
}
