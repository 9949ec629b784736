//! Lays out the dashboard's chart: the query's series over the true series. The panel and slides both show it.
//!
//! The *true series* is what really happened in the simulation, whether or not Prometheus saw it.

use netsplit_lab::i18n::numbers::HOUR;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::stage::chart::{Axes, Labels, Scale, TICK_FONT, linear_ticks};
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::{Align, Color, Point, Rect, Stroke, bold, point};

use super::plot::{Plot, Sampling};
use crate::ui::util::{format, scale};

/// The most series that the chart and its table show. Each has a style of its own.
pub const MAX_SERIES: usize = 20;
/// Series are solid, dashed or dotted.
const _: () = assert!(MAX_SERIES <= Color::SERIES.len() * 3);
pub const TRUTH: Stroke = Color::BAD.stroke(1.5);

/// The space above the highest tick, which a label may use, and the space for the time axis (px).
const TOP: f64 = 20.0;
const BOTTOM: f64 = 18.0;
/// How far a label may move up or down to avoid a line (px).
const MAX_LABEL_SHIFT: u32 = 60;
/// Points that are closer together get no dots (px).
const MIN_DOT_SPACING: f64 = 12.0;
const SECOND: u64 = 1_000_000_000;
/// From this time on, the axis shows minutes and seconds.
const CLOCK_TIME: u64 = 120 * SECOND;

/// The layers of the chart, in drawing order.
pub struct ChartDrawing {
    /// The area inside the axes.
    pub plot_area: Rect,
    /// The axes and the true series.
    pub background: Drawing,
    pub series: Vec<Drawing>,
    pub labels: Drawing,
    /// The labels' texts. A chart with several series has a legend instead.
    pub label_texts: Vec<String>,
}

/// Returns the style of one of several series.
pub fn series_stroke(index: usize) -> Stroke {
    let stroke = Color::SERIES[index % Color::SERIES.len()].stroke(1.75);
    match index / Color::SERIES.len() {
        0 => stroke,
        1 => stroke.dashed(),
        _ => stroke.dotted(),
    }
}

impl ChartDrawing {
    /// Lays out a plot up to the time `now`, with a name for its true series.
    pub fn new(plot: &Plot, now: u64, area: Rect, truth_name: &str) -> Self {
        let mut background = Drawing::default();
        let axes = draw_axes(&mut background, plot, now, area);
        let mut labels = Labels::new(Rect { height: area.height - BOTTOM, ..area }, Color::SURFACE);
        let truth = pieces(&plot.truth, plot.truth_sampling);
        axes.fill_below(&mut background, &truth, Color::BAD.at(0.15));
        labels.avoid(&axes.draw_curve(&mut background, &truth, TRUTH));

        let (is_single, Sampling { from, step, .. }) = (plot.lines.len() <= 1, plot.query_sampling);
        let has_dots = is_single && axes.x((from + step) as f64) - axes.area().x >= MIN_DOT_SPACING;
        let mut series = Vec::new();
        for (index, line) in plot.lines.iter().take(MAX_SERIES).enumerate() {
            let drawing = series.push_mut(Drawing::default());
            let pieces = pieces(&line.points, plot.query_sampling);
            let stroke = if is_single { Color::SERIES[0].stroke(2.25) } else { series_stroke(index) };
            labels.avoid(&axes.draw_curve(drawing, &pieces, stroke));
            let dotted_pieces = if has_dots { &pieces[..] } else { &[] };
            let dots = dotted_pieces.iter().flatten().map(|sample| axes.point(*sample));
            drawing.dots(&dots.collect::<Vec<_>>(), 3.0, stroke.paint);
        }

        let (plot_area, label_texts) = (axes.area(), Vec::new());
        let mut chart = Self { plot_area, background, series, labels: Drawing::default(), label_texts };
        let mut label = |name: &str, value: String, points: &[(u64, f64)], color: Color| {
            let end = point(plot_area.right(), axes.y(points.last().map_or(0.0, |(_, value)| *value)));
            let text = chart.label_texts.push_mut(format!("{name}: {value}"));
            labels.draw(&mut chart.labels, &heights_around(end), (bold(12.0), color), text, true);
        };
        if is_single {
            if let Some(value) = plot.truth_value() {
                label(truth_name, value, &plot.truth, Color::BAD);
            }
            let points = plot.lines.first().map_or(&[][..], |line| &line.points);
            label(raw_message("dashboard-shows"), plot.query_value(), points, Color::SERIES[0]);
        }
        chart
    }
}

/// Returns points above and below one, the nearest first.
fn heights_around(center: Point) -> Vec<Point> {
    let shifts = (0..=MAX_LABEL_SHIFT).step_by(4).map(f64::from).flat_map(|shift| [-shift, shift]);
    shifts.map(|shift| point(center.x, center.y + shift)).collect()
}

/// Splits a series at its gaps. An infinite value is a gap too.
fn pieces(points: &[(u64, f64)], sampling: Sampling) -> Vec<Vec<(f64, f64)>> {
    let points: Vec<_> = points.iter().copied().filter(|(_, value)| value.is_finite()).collect();
    let samples = |piece: &[(u64, f64)]| piece.iter().map(|(time, value)| (*time as f64, *value)).collect();
    sampling.segments(&points).map(samples).collect()
}

fn draw_axes(drawing: &mut Drawing, plot: &Plot, now: u64, area: Rect) -> Axes {
    let points = plot.lines.iter().take(MAX_SERIES).flat_map(|line| &line.points).chain(&plot.truth);
    let values = points.map(|(_, value)| *value).filter(|value| value.is_finite());
    let (min, max) = values.fold((0.0_f64, 0.0_f64), |(min, max), value| (min.min(value), max.max(value)));
    let ticks = linear_ticks(min, max, (area.height / 42.0).clamp(2.0, 6.0) as usize);
    let left = ticks.iter().map(|tick| TICK_FONT.width(&plot.unit.format(*tick))).fold(18.0, f64::max) + 12.0;
    let (width, height) = (area.width - left - 4.0, area.height - TOP - BOTTOM);
    let (from, to) = (plot.query_sampling.from, now.max(plot.query_sampling.from + SECOND));
    let plot_area = Rect { x: area.x + left, y: area.y + TOP, width, height };
    let axes = Axes::new(plot_area, Scale::linear(from as f64, to as f64), Scale::spanning(&ticks));
    axes.draw_grid(drawing, &ticks, &|tick| plot.unit.format(tick));
    for time in scale::time_ticks(from, to, (width / 64.0) as usize) {
        if axes.x(time as f64) < plot_area.right() - 52.0 {
            axes.draw_x_label(drawing, time as f64, Align::Center, &time_label(time, to));
        }
    }
    axes.draw_x_label(drawing, to as f64, Align::Right, raw_message("dashboard-now"));
    axes
}

/// Formats a tick on a time axis that ends at `end`.
fn time_label(time: u64, end: u64) -> String {
    if end < CLOCK_TIME {
        return format::duration(time);
    }
    let mut clock = format::clock(time);
    if time < HOUR && time.is_multiple_of(SECOND) {
        clock.truncate(clock.len() - ".000".len());
    }
    clock
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_time_axis_shows_minutes_and_seconds() {
        let label = |second: u64, end: u64| time_label(second * SECOND, end * SECOND);
        assert_eq!([label(90, 100), label(90, 140), label(130, 140)], ["90 s", "01:30", "02:10"]);
    }
}
