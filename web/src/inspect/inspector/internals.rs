//! The inspector sections for a node's simulated machine: its timers, disk, clock and incarnations.
//!
//! An incarnation is one run of the node's process, from a start until the next crash. Field names and
//! message ids call it a "life".

use std::cmp::Ordering;

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::present::frame::{TimerFrame, WritesFrame};
use netsplit_lab::{Incarnation, Nanos, NodeInternals};

use super::view::{property_row, section_title};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{hatch, path, px, rect, svg_text};

/// The width of each drawing, in SVG units.
const WIDTH: f64 = 312.0;
// Only the most recent incarnations and writes are drawn.
const MAX_INCARNATIONS: usize = 24;
const MAX_WRITES: u64 = 10;

fn drawing(height: u32, description: &str) -> El {
    el("svg")
        .attr("viewBox", format!("0 0 {WIDTH} {height}"))
        .attr("role", "img")
        .attr("aria-label", description.to_owned())
}

/// Draws a label centered on `x`, moving it inward if it is near an edge.
fn axis_label(x: f64, y: u32, text: String) -> El {
    svg_text("ax", px(x.clamp(18.0, WIDTH - 18.0)), y.to_string()).attr("text-anchor", "middle").child(text)
}

/// Renders a progress bar for each running timer.
pub fn timers(internals: &NodeInternals) -> Option<El> {
    if internals.timers.is_empty() {
        return None;
    }
    let timer_row = |TimerFrame { label, remaining, total }: &TimerFrame| {
        let name = format::sentence_case(label);
        let bar = el("progress").attr("max", total.to_string()).attr("value", remaining.to_string());
        let args = [("left", format::duration(*remaining)), ("whole", format::duration(*total))];
        el("div")
            .class("kv timer")
            .child(el("span").child(&name))
            .child(bar.attr("aria-label", name))
            .child(el("b").child(translate("inside-left", &args)))
    };
    let title = section_title(raw_message("inside-timers"), String::new());
    Some(el("section").child(title).children(internals.timers.iter().map(timer_row)))
}

/// Renders the latest writes as two rows of cells, for memory and for disk. The newest write is on the right.
pub fn disk(internals: &NodeInternals) -> Option<El> {
    let WritesFrame { total: total_writes, unsynced: unsynced_writes } = internals.writes;
    if total_writes == 0 {
        return None;
    }
    let cell_count = total_writes.min(MAX_WRITES);
    let durable_cells = cell_count.saturating_sub(unsynced_writes);
    let cell_row = |label: &'static str, unsynced_class: &'static str| {
        let cell = |index: u64| el("i").class(if index < durable_cells { "" } else { unsynced_class });
        let cells = el("span").class("cells").attr("aria-hidden", true).children((0..cell_count).map(cell));
        el("div").class("kv").child(el("span").child(label)).child(cells)
    };
    let sync_status = if unsynced_writes > 0 {
        let next_sync = internals.next_sync.map_or_else(
            || raw_message("inside-no-sync").to_owned(),
            |time| translate("inside-next-sync", &[("time", format::precise_time(time))]),
        );
        let args = [("count", unsynced_writes.to_string()), ("sync", next_sync)];
        el("p").class("advice").child(translate("inside-unsynced", &args))
    } else {
        el("p").class("muted").child(raw_message("inside-synced"))
    };
    let section = el("section")
        .class("disk")
        .child(section_title(raw_message("inside-disk-title"), translate_count("count-writes", total_writes)))
        .child(cell_row(raw_message("inside-memory"), "unsynced"))
        .child(cell_row(raw_message("inside-disk"), "missing"))
        .child(sync_status);
    Some(section)
}

/// Compares the node's clock with the true time `now`.
pub fn clock(internals: &NodeInternals, now: Nanos) -> El {
    let offset_ns = internals.clock as f64 - now as f64;
    let args = [("time", format::duration(offset_ns.abs() as u64))];
    let summary = match internals.clock.cmp(&now) {
        Ordering::Greater => translate("inside-ahead", &args),
        Ordering::Less => translate("inside-behind", &args),
        Ordering::Equal => raw_message("inside-true-time").to_owned(),
    };
    el("section")
        .child(section_title(raw_message("inside-clock"), summary.clone()))
        .child(property_row(raw_message("inside-own-clock"), format::precise_time(internals.clock)))
        .child((internals.clock != now).then(|| clock_offset_scale(offset_ns, summary)))
}

/// Draws the clock's offset on a scale that is centered on the true time.
fn clock_offset_scale(offset_ns: f64, summary: String) -> El {
    // Each half of the scale covers the smallest power of ten that fits, but at least a millisecond.
    let mut range_ns = 1e6;
    while range_ns < offset_ns.abs() {
        range_ns *= 10.0;
    }
    let center_x = WIDTH / 2.0;
    let clock_x = center_x + offset_ns / range_ns * (center_x - 10.0);
    // Nine evenly spaced ticks, from x = 10 to x = 302.
    let ticks: String = (0..9).map(|tick| format!("M{:.1} 26v8", 10.0 + 36.5 * f64::from(tick))).collect();
    let range = format::duration(range_ns as u64);
    drawing(56, &translate("inside-clock-off", &[("off", summary)]))
        .child(path("gridl", format!("M10 30H302{ticks}")))
        .child(path("off", format!("M{center_x} 30H{clock_x:.1}")))
        .child(path("nowl", format!("M{center_x} 20v20")))
        .child(el("circle").class("own").attr("cx", px(clock_x)).attr("cy", "30").attr("r", "6"))
        .child(axis_label(10.0, 52, format!("−{range}")))
        .child(axis_label(WIDTH, 52, format!("+{range}")))
        .child(axis_label(center_x, 52, raw_message("inside-true").to_owned()))
}

/// Summarizes the latest incarnation. If the node has ever crashed, this also draws its history.
pub fn incarnations(internals: &NodeInternals, now: u64) -> Option<El> {
    let incarnations = &internals.incarnations;
    let latest = incarnations.last()?;
    // `to` is the time of the crash, so it is `None` while the node is running.
    let message_id = if latest.to.is_none() { "inside-since" } else { "inside-down" };
    let args = [
        ("life", incarnation_name(incarnations.len() - 1)),
        ("time", format::time(latest.to.unwrap_or(latest.from))),
    ];
    let mut summary = translate(message_id, &args);
    let last_crashed = incarnations.iter().rev().find(|incarnation| incarnation.to.is_some());
    let lost_writes = last_crashed.map_or(0, |incarnation| incarnation.lost);
    if lost_writes > 0 {
        summary = format!("{summary}; {}", translate_count("inside-lost", lost_writes));
    }
    let has_history = incarnations.len() > 1 || latest.to.is_some();
    let history = has_history.then(|| drawing(40, &summary).child(incarnation_bars(incarnations, now)));
    Some(el("section").child(section_title(raw_message("inside-lives"), summary)).child(history))
}

fn incarnation_name(index: usize) -> String {
    translate("inside-life", &[("number", (index + 1).to_string())])
}

/// Draws a bar for each incarnation, a cross for each crash, and hatching while the node was down.
fn incarnation_bars(incarnations: &[Incarnation], now: u64) -> El {
    let first_index = incarnations.len().saturating_sub(MAX_INCARNATIONS);
    let start = incarnations[first_index].from;
    let x = |time: u64| WIDTH * (time - start) as f64 / (now - start).max(1) as f64;
    let mut next_label_x = 0.0;
    let mut bars = fragment();
    for (index, incarnation) in incarnations.iter().enumerate().skip(first_index) {
        let (left, right) = (x(incarnation.from), x(incarnation.to.unwrap_or(now)));
        let is_running = incarnation.to.is_none();
        let (bar_class, name_class) = if is_running { ("life now", "lifel now") } else { ("life", "lifel") };
        let bar = rect(bar_class, left, 2.0, (right - left).max(1.5), px(14.0)).attr("rx", "2");
        let name = (right - left > 96.0)
            .then(|| svg_text(name_class, px(left + 7.0), px(13.0)).child(incarnation_name(index)));
        let downtime = incarnation.to.map(|crash_time| {
            let restart_time = incarnations.get(index + 1).map_or(now, |next| next.from);
            let cross_x = (right + 4.0).min(WIDTH - 8.0);
            let label_fits = right >= next_label_x;
            if label_fits {
                next_label_x = right + 48.0;
            }
            fragment()
                .child(hatch(right, 2.0, x(restart_time) - right, 14.0))
                .child(path("off", format!("M{cross_x:.1} 5l8 8m0-8l-8 8")))
                .child(label_fits.then(|| axis_label(right, 34, format::time(crash_time))))
        });
        bars = bars.child(bar).child(name).child(downtime);
    }
    bars
}
