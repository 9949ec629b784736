//! Draws a figure's chart and its space-time diagram, each at the origin.

use netsplit_scenario::Problem;
use netsplit_scenario::figure::Figure;
use netsplit_scenario::validate::unknown_name;
use netsplit_stage::chart::{Axes, Scale, TICK_FONT, linear_ticks, round_step};
use netsplit_stage::drawing::Drawing;
use netsplit_stage::{Align, Color, Rect, bold, point, rect};

use super::player::Player;
use crate::catalog::defaults::hues_are_shards;
use crate::i18n::numbers::{format_duration, format_number};
use crate::present::charts::{Chart, ChartLine};
use crate::present::spacetime::drawing::{AXIS_INTERVALS, Emphasis, Plot};
use crate::present::spacetime::{MessageArrow, space_time};
use crate::run::experiment::Experiment;

/// The diagram is about this many message delays wide.
const DIAGRAM_DELAYS: u64 = 10;
const MAX_DIAGRAM_EVENTS: usize = 1_500;

/// Returns the chart that the figure names, or else the run's first.
pub(super) fn find_chart(run: &Experiment, figure: &Figure) -> Result<Chart, Problem> {
    let mut charts = run.time_series().charts();
    let id = figure.chart.as_deref();
    match charts.iter().position(|chart| id.is_none_or(|id| chart.id == id)) {
        Some(index) => Ok(charts.swap_remove(index)),
        None => {
            let ids: Vec<&str> = charts.iter().map(|chart| chart.id.as_str()).collect();
            Err(unknown_name("unknown_name", "figure.chart", "problem-a-chart", id.unwrap_or_default(), &ids))
        }
    }
}

/// Smooths a rate. A figure has so few requests that most buckets are empty.
fn average_over_a_second(chart: &mut Chart) {
    let count = (1_000_000_000 / chart.bucket.max(1)).max(1) as usize;
    for ChartLine { values, .. } in &mut chart.lines {
        for last in (0..values.len()).rev() {
            let window = &values[(last + 1).saturating_sub(count)..=last];
            values[last] = values[last].map(|_| window.iter().flatten().sum::<f64>() / window.len() as f64);
        }
    }
}

/// Draws the chart up to the cursor, and raises `highest` to its highest value. Returns its latest values in words.
pub(super) fn draw_chart(
    drawing: &mut Drawing,
    player: &Player,
    (width, height): (f64, f64),
    highest: &mut f64,
) -> String {
    let run = player.run();
    let Ok(mut chart) = find_chart(run, player.figure()) else { return String::new() };
    if chart.unit == "/s" {
        average_over_a_second(&mut chart);
    }
    let has_unit = !chart.unit.is_empty() && chart.id != "throughput";
    let title = if has_unit { format!("{} ({})", chart.label, chart.unit) } else { chart.label.clone() };
    let color = |index: usize| match index {
        1 if chart.is_failure_line(index) => Color::BAD,
        _ if chart.is_failure_line(index) => Color::WARNING,
        _ => Color::SERIES[(index + 5) % Color::SERIES.len()],
    };

    drawing.text(point(12.0, 16.0), Align::Left, bold(12.0), Color::INK, &title);
    let mut at = point(bold(12.0).width(&title) + 28.0, 16.0);
    for (index, ChartLine { label, .. }) in chart.lines.iter().enumerate().filter(|_| chart.lines.len() > 1) {
        let needed = TICK_FONT.width(label) + 28.0;
        if at.x + needed > width + 8.0 {
            at = point(12.0, at.y + 16.0);
        }
        drawing.line(at, at.offset(12.0, 0.0), color(index).stroke(2.5));
        drawing.text(at.offset(16.0, 0.0), Align::Left, TICK_FONT, Color::MUTED, label);
        at.x += needed;
    }

    *highest = chart
        .lines
        .iter()
        .flat_map(|ChartLine { values, .. }| values)
        .flatten()
        .copied()
        .fold(highest.max(1.0), f64::max);
    let ticks = linear_ticks(0.0, *highest, 4);
    let end = run.duration() as f64;
    let area = rect(48.0, at.y + 16.0, width - 66.0, height - at.y - 40.0);
    let axes = Axes::new(area, Scale::linear(0.0, end), Scale::spanning(&ticks));
    for fault in run.faults().iter().filter(|fault| fault.from <= run.now()) {
        let left = axes.x(fault.from as f64);
        let right = axes.x(fault.to.min(run.now()) as f64);
        drawing.rects(vec![Rect { x: left, width: (right - left).max(1.5), ..area }], Color::BAD.at(0.08));
    }
    axes.draw_grid(drawing, &ticks, &format_number);
    for time in linear_ticks(0.0, end, (width / 90.0) as usize).into_iter().filter(|time| *time <= end) {
        let label = if time > 0.0 { format_duration(time as u64) } else { "0".to_owned() };
        axes.draw_x_label(drawing, time, Align::Center, &label);
    }
    let mut latest = Vec::new();
    for (index, ChartLine { label, values }) in chart.lines.iter().enumerate() {
        let time = |bucket: usize| (bucket + 1) as f64 * chart.bucket as f64;
        let samples: Vec<_> =
            values.iter().enumerate().map(|(bucket, value)| value.map(|it| (time(bucket), it))).collect();
        let pieces: Vec<Vec<_>> =
            samples.split(Option::is_none).map(|it| it.iter().flatten().copied().collect()).collect();
        axes.draw_curve(drawing, &pieces, color(index).stroke(2.0));
        latest.extend(
            values.last().copied().flatten().map(|value| format!("{label} {}", format_number(value))),
        );
    }
    format!("{title}: {}", latest.join(", "))
}

/// Draws the latest events. The window moves on by half its length whenever the cursor reaches its end.
pub(super) fn draw_diagram(drawing: &mut Drawing, player: &Player, (width, height): (f64, f64)) {
    let run = player.run();
    let parcels = &player.parcels;
    let step = round_step((DIAGRAM_DELAYS * player.pace.delay) as f64, AXIS_INTERVALS as usize);
    let usual = AXIS_INTERVALS * step as u64;
    let length =
        run.document().view.window.map(|window| window.0).filter(|length| *length > 1).unwrap_or(usual);
    let start = (run.now() / (length / 2)).saturating_sub(1) * (length / 2);
    let diagram = space_time(run, start, run.now(), MAX_DIAGRAM_EVENTS);
    let left = diagram.name_column_width().max(48.0);
    let plot = Plot::new(&diagram, rect(left, 34.0, width - left - 28.0, height - 38.0), start, length);
    let mut faults = run.faults();
    faults.retain(|fault| fault.from <= run.now());
    plot.draw_backdrop(drawing, &faults, hues_are_shards(run.document()));
    let is_shown = |arrow: &MessageArrow| !parcels.hidden.contains(&arrow.kind);
    plot.draw_traffic(drawing, &parcels.legend, Emphasis::Normal, &is_shown, &|_| false);
    plot.draw_message_names(drawing, &parcels.legend, &is_shown);
    plot.draw_labels(drawing);
}
