//! Assembles the charts of the Metrics tab, and the charts that compare two runs.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::{Chart, ChartLine};
use yew::prelude::*;

use super::model::{ChartMsg, ChartSettings};
use super::readout;
use super::theory_plot::theory_plot;
use super::time_axis::{fault_strip, time_axis};
use super::time_series::{LineColors, PLOT_HEIGHT, TimeSeries};
use super::window::TimeWindow;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::session::simulation::panels::Panels;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::terms::heading_overlay;

const SECOND_NS: u64 = 1_000_000_000;
const MAX_TABLE_ROWS: usize = 60;

/// Renders all of the run's charts, followed by the plots that compare it with theory.
pub fn chart_list(run: &Run, settings: &ChartSettings, dispatch: &Callback<Intent>) -> El {
    let panels = &run.panels;
    let window = selected_window(run, settings);
    let lay_out = |chart| lay_out_chart(panels, chart, &window);
    let chart_view = |chart| {
        let drawing = lay_out(chart).draw(&panels.faults);
        interactive_chart(chart, drawing, &window, settings, dispatch)
    };

    // The client metrics normally come first. A system with a theory plot is about its own metrics, so the
    // client metrics move to the end.
    let moves_to_end =
        |chart: &&Chart| !panels.plots.is_empty() && ["throughput", "latency"].contains(&&*chart.id);
    let moved_count = panels.charts.iter().take_while(moves_to_end).count();
    let (moved_charts, other_charts) = panels.charts.split_at(moved_count);

    // The readout is the time at which the user is reading the charts. If the keyboard moved it, a hidden
    // status element announces that chart's values to screen readers.
    let announced_chart = settings
        .readout
        .as_ref()
        .and_then(|readout| panels.charts.iter().find(|chart| chart.id == readout.chart_id));
    let announcement = announced_chart.map_or_else(String::new, |chart| lay_out(chart).describe());
    let bucket_ns = panels.charts.first().map_or(1, |chart| chart.bucket);
    readout::attach_listeners(el("div"), dispatch, &window, bucket_ns)
        .class("charts")
        .child(period_note(window.readout_time.map(|_| bucket_ns)))
        .child(fault_strip(run, &window))
        .children(other_charts.iter().chain(moved_charts).map(chart_view))
        .child(time_axis(&window))
        .children(panels.plots.iter().map(theory_plot))
        .child(el("p").class("sr").attr("role", "status").child(announcement))
}

/// Lays out one of the panels' charts.
pub fn lay_out_chart<'a>(panels: &Panels, chart: &'a Chart, window: &'a TimeWindow) -> TimeSeries<'a> {
    let values = panels.charts.iter().zip(&panels.chart_values).find(|(other, _)| other.id == chart.id);
    TimeSeries::new(
        chart,
        values.map_or(&[], |(_, values)| values),
        window,
        PLOT_HEIGHT,
        LineColors::BySeries,
    )
}

/// Says which period the values in the charts' headings cover: the bucket at the readout, or else the last second.
fn period_note(bucket_ns: Option<u64>) -> El {
    el("p").class("hint period").child(match bucket_ns {
        Some(bucket_ns) => translate("charts-period-bucket", &[("time", format::duration(bucket_ns))]),
        None => raw_message("charts-period-second").to_owned(),
    })
}

/// Whether a chart has its own time axis.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TimeAxis {
    Visible,
    Hidden,
}

/// Renders a chart that has one line for each of two runs, and covers the whole run. In a stack of charts, only
/// the last one needs an axis.
pub fn comparison_chart(
    run: &Run,
    chart: &Chart,
    values: &[Option<f64>],
    plot_height: f64,
    axis: TimeAxis,
) -> El {
    let window = whole_run_window(run);
    // The headings above the two stages already explain what A and B are.
    let lines = chart.lines.iter().zip(["A", "B"]).map(|(ChartLine { values: samples, .. }, name)| {
        ChartLine { label: name.to_owned(), values: samples.clone() }
    });
    let chart = Chart { lines: lines.collect(), ..chart.clone() };
    let drawing =
        TimeSeries::new(&chart, values, &window, plot_height, LineColors::ByRun).draw(&run.panels.faults);
    el("div").class("chart").child(drawing).child((axis == TimeAxis::Visible).then(|| time_axis(&window)))
}

/// Returns a window over everything that has been simulated, but at least one second.
fn whole_run_window(run: &Run) -> TimeWindow {
    TimeWindow {
        from: 0,
        to: run.panels.frontier.max(SECOND_NS),
        now: run.panels.now,
        readout_time: None,
        warm_up: run.scenario.workload.warm_up.nanos(),
    }
}

/// Returns the window that the user selected. A window of fixed length scrolls along with the playhead.
fn selected_window(run: &Run, settings: &ChartSettings) -> TimeWindow {
    let mut window = whole_run_window(run);
    if run.chart_window_secs > 0 {
        let length = run.chart_window_secs * SECOND_NS;
        window.from = window.now.saturating_sub(length);
        window.to = window.from + length;
    }
    let readout_time = settings.readout.as_ref().map(|readout| readout.time);
    window.readout_time = readout_time.filter(|time| (window.from..=window.to).contains(time));
    window
}

/// Makes a chart's `drawing` focusable, and adds the button that toggles its table of values.
fn interactive_chart(
    chart: &Chart,
    drawing: El,
    window: &TimeWindow,
    settings: &ChartSettings,
    dispatch: &Callback<Intent>,
) -> El {
    let shows_table = settings.table_chart_id == chart.id;
    let toggle_msg = ChartMsg::ShowTable(if shows_table { String::new() } else { chart.id.clone() });
    let table_button = el("button")
        .class("btn sq sm astable")
        .attr("aria-label", translate("charts-table", &[("what", chart.label.clone())]))
        .attr("title", raw_message("button-table"))
        .attr("aria-expanded", shows_table)
        .emit_on_click(dispatch, toggle_msg)
        .child(icon("i-list", "i16"));
    el("div")
        .class("chart")
        .child(drawing.attr("tabindex", "0").attr("data-chart", &chart.id))
        .child(heading_overlay(&chart.label))
        .child(table_button)
        .child(shows_table.then(|| value_table(chart, window)))
}

/// Lists the chart's samples in the window up to the playhead, newest first.
fn value_table(chart: &Chart, window: &TimeWindow) -> El {
    let bucket_end = |bucket: usize| (bucket as u64 + 1) * chart.bucket;
    let bucket_count = chart.lines.iter().map(|line| line.values.len()).max().unwrap_or(0);
    let visible_buckets = (0..bucket_count).rev().filter(|bucket| {
        let time = bucket_end(*bucket);
        time > window.from && time <= window.to.min(window.now)
    });
    let row = |bucket: usize| {
        let cell = |samples: &[Option<f64>]| {
            let sample = samples.get(bucket).copied().flatten();
            el("td").child(sample.map_or_else(|| "–".to_owned(), format::number))
        };
        el("tr")
            .child(el("th").attr("scope", "row").child(format::time(bucket_end(bucket))))
            .children(chart.lines.iter().map(|ChartLine { values: samples, .. }| cell(samples)))
    };
    let column_header = |label: &str| el("th").attr("scope", "col").child(label.to_owned());
    let header = el("tr")
        .child(column_header(raw_message("label-until")))
        .children(chart.lines.iter().map(|ChartLine { label, .. }| column_header(label)));
    let unit_suffix = if chart.unit.is_empty() { String::new() } else { format!(", {}", chart.unit) };
    let table = el("table")
        .child(el("caption").class("sr").child(format!("{}{unit_suffix}", chart.label)))
        .child(el("thead").child(header))
        .child(el("tbody").children(visible_buckets.take(MAX_TABLE_ROWS).map(row)));
    el("div")
        .class("values")
        .attr("tabindex", "0")
        .attr("role", "region")
        .attr("aria-label", &chart.label)
        .child(table)
}
