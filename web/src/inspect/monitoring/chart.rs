//! The chart: the query's series over the true series. A single series is labeled directly, and several get a legend.

use netsplit_lab::i18n::numbers::HOUR;
use netsplit_lab::i18n::text::raw_message;

use super::examples::selects_subset;
use super::legend::{MAX_SERIES, legend, series_class};
use super::plot::{Plot, Sampling};
use super::view::Page;
use crate::ui::util::{format, scale};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{estimate_text_width, path, px, svg_text};

const LABEL_HEIGHT: f64 = 15.0;
/// How much wider a label is than an axis's text.
const BOLD_WIDTH: f64 = 1.1;
/// How far a label moves to avoid one stroke of a line (px).
const CROSSING_COST: usize = 30;
/// The space above the highest tick, which a label may use (px).
const TOP: f64 = 20.0;
/// A narrower plot has no room for a note beside its labels (px).
const MIN_WIDTH_FOR_NOTE: f64 = 500.0;
/// Points that are closer together get no dots (px).
const MIN_DOT_SPACING: f64 = 12.0;
/// From this time on, the axis shows minutes and seconds (ns).
const CLOCK_TIME: u64 = 120_000_000_000;

/// The chart's coordinate system.
struct Axes {
    from: u64,
    to: u64,
    /// The values of the horizontal grid lines, in ascending order. There are at least two.
    ticks: Vec<f64>,
    left: f64,
    right: f64,
    bottom: f64,
}

impl Axes {
    fn new(plot: &Plot, now: u64, (width, height): (f64, f64)) -> Self {
        let points = plot.lines.iter().take(MAX_SERIES).flat_map(|line| &line.points).chain(&plot.truth);
        let points = points.filter(|(_, value)| value.is_finite());
        let (min, max) =
            points.fold((0.0_f64, 0.0_f64), |(min, max), (_, value)| (min.min(*value), max.max(*value)));
        let ticks = value_ticks(min, max, (height / 42.0).clamp(2.0, 6.0) as usize);
        let label_width =
            ticks.iter().map(|tick| estimate_text_width(&plot.unit.format(*tick))).fold(18.0, f64::max);
        let from = plot.query_sampling.from;
        Self {
            from,
            to: now.max(from + 1_000_000_000),
            ticks,
            left: label_width + 12.0,
            right: width - 4.0,
            bottom: height - 18.0,
        }
    }

    fn x(&self, time: u64) -> f64 {
        self.left
            + (self.right - self.left) * time.saturating_sub(self.from) as f64 / (self.to - self.from) as f64
    }

    fn y(&self, value: f64) -> f64 {
        let (min, max) = (self.ticks[0], self.ticks[self.ticks.len() - 1]);
        self.bottom - (self.bottom - TOP) * ((value - min) / (max - min)).clamp(0.0, 1.0)
    }

    /// Returns the path data of a line through `points`. A single point becomes a dot.
    fn line(&self, points: &[(u64, f64)]) -> String {
        let pairs: Vec<String> = points
            .iter()
            .map(|(time, value)| format!("{:.1} {:.1}", self.x(*time), self.y(*value)))
            .collect();
        format!("M{}h0", pairs.join("L"))
    }
}

/// Returns round values that enclose `min` and `max`, which in turn enclose zero.
fn value_ticks(min: f64, max: f64, max_steps: usize) -> Vec<f64> {
    // A query can return any number, and the range must neither overflow nor vanish.
    let (min, max) = if max - min < 1e-9 { (0.0, 1.0) } else { (min.max(-1e300), max.min(1e300)) };
    let step = scale::round_step(max - min, max_steps);
    let (first, last) = ((min / step).floor() as i32, (max / step - 1e-9).ceil() as i32);
    (first..=last.max(first + 1)).map(|index| f64::from(index) * step).collect()
}

struct Label {
    class: &'static str,
    text: String,
    y: f64,
}

pub fn chart(page: &Page<'_>) -> El {
    let plot = &page.state.plot;
    let (width, height) = (page.chart_size.0.max(120.0), page.chart_size.1.max(60.0));
    let axes = Axes::new(plot, page.run.panels.now, (width, height));
    let has_legend = plot.lines.len() > 1;
    let labels = if has_legend { Vec::new() } else { labels(page, &axes) };
    let texts: Vec<&str> = labels.iter().map(|label| label.text.as_str()).collect();
    let description = if has_legend { plot.query_value() } else { texts.join(". ") };
    let lines = plot.lines.iter().take(MAX_SERIES).enumerate();
    let label = |label: &Label| svg_text(label.class, px(axes.right - 2.0), px(label.y)).child(&label.text);
    let drawing = el("svg")
        .attr("viewBox", format!("0 0 {width:.0} {height:.0}"))
        .attr("role", "img")
        .attr("aria-label", description)
        .child(grid(plot, &axes))
        .child(truth(plot, &axes))
        .children(lines.map(|(index, line)| {
            series(&line.points, plot.query_sampling, &axes, !has_legend)
                .class(series_class(index))
                .child(el("title").child(&line.name))
        }))
        .child(blind_spot_note(page, &axes))
        .child(el("g").class("series-labels").children(labels.iter().map(label)));
    // A lesson asks its reader to work out what is wrong with its own query.
    let is_exercise = page.ui.lesson.is_some() && page.state.panel.query == page.state.config.panel.query;
    let hint = plot.hint.as_ref().filter(|_| !is_exercise);
    let chart = el("div")
        .class(if has_legend { "dashboard-chart several" } else { "dashboard-chart" })
        .node_ref(&page.refs.dashboard_chart)
        .child(drawing)
        .child(hint.map(|text| el("p").class("chart-hint").attr("role", "status").child(text)));
    fragment().child(chart).child(has_legend.then(|| legend(plot)))
}

/// Explains why a query for errors finds none although requests fail, if there is room left of the labels.
fn blind_spot_note(page: &Page<'_>, axes: &Axes) -> Option<El> {
    // A lesson asks its reader to work this out.
    if page.ui.lesson.is_some() || !page.state.misses_errors() || axes.right - axes.left < MIN_WIDTH_FOR_NOTE
    {
        return None;
    }
    let line = |(id, y): (&'static str, f64)| {
        svg_text("chart-note", px(axes.left + 8.0), px(y)).child(raw_message(id))
    };
    let lines = [
        ("dashboard-blind-spot", TOP + LABEL_HEIGHT),
        ("dashboard-blind-spot-cause", TOP + 2.0 * LABEL_HEIGHT),
    ];
    Some(fragment().children(lines.map(line)))
}

fn grid(plot: &Plot, axes: &Axes) -> El {
    let text = |x, y, anchor: &'static str, text: String| {
        svg_text("ax", px(x), px(y)).attr("text-anchor", anchor).child(text)
    };
    let value_tick = |tick: &f64| {
        fragment()
            .child(path("gridl", format!("M{:.0} {:.0}H{:.0}", axes.left, axes.y(*tick), axes.right)))
            .child(text(axes.left - 7.0, axes.y(*tick) + 4.0, "end", plot.unit.format(*tick)))
    };
    let times = scale::time_ticks(axes.from, axes.to, ((axes.right - axes.left) / 64.0) as usize);
    let times = times.into_iter().filter(|time| axes.x(*time) < axes.right - 52.0);
    let baseline = axes.bottom + 15.0;
    fragment()
        .children(axes.ticks.iter().map(value_tick))
        .children(times.map(|time| text(axes.x(time), baseline, "middle", time_label(time, axes.to))))
        .child(text(axes.right, baseline, "end", raw_message("dashboard-now").to_owned()))
}

/// Formats a tick on a time axis that ends at `end`.
fn time_label(time: u64, end: u64) -> String {
    if end < CLOCK_TIME {
        return format::duration(time);
    }
    let mut clock = format::clock(time);
    if time < HOUR && time.is_multiple_of(1_000_000_000) {
        clock.truncate(clock.len() - ".000".len());
    }
    clock
}

fn truth(plot: &Plot, axes: &Axes) -> El {
    let (mut outline, mut area) = (String::new(), String::new());
    for segment in plot.truth_sampling.segments(&plot.truth) {
        let line = axes.line(segment);
        area += &format!("{line}V{:.1}H{:.1}z", axes.y(0.0), axes.x(segment[0].0));
        outline += &line;
    }
    el("g").class("series-truth").child(path("series-area", area)).child(path("series-line", outline))
}

fn series(points: &[(u64, f64)], sampling: Sampling, axes: &Axes, has_dots: bool) -> El {
    let points: &Vec<_> = &points.iter().copied().filter(|(_, value)| value.is_finite()).collect();
    let is_sparse = has_dots && axes.x(axes.from + sampling.step) - axes.left >= MIN_DOT_SPACING;
    let dotted = sampling.segments(points).filter(|segment| is_sparse || segment.len() == 1).flatten();
    el("g")
        .child(path("series-line", sampling.segments(points).map(|segment| axes.line(segment)).collect()))
        .child(path("series-dots", dotted.map(|point| axes.line(&[*point])).collect()))
}

/// Returns a label near the end of the true series, and one for the query's only series.
fn labels(page: &Page<'_>, axes: &Axes) -> Vec<Label> {
    let plot = &page.state.plot;
    let label = |class, name: &str, value: String, points: &[(u64, f64)]| {
        let y = axes.y(points.last().map_or(0.0, |(_, value)| *value)) - 7.0;
        Label { class, text: format!("{name}: {value}"), y }
    };
    let mut labels = Vec::new();
    if let Some(value) = plot.truth_value() {
        let is_subset = selects_subset(&page.state.panel.query, &page.run.scenario);
        let name = raw_message(if is_subset { "dashboard-really-whole" } else { "dashboard-really" });
        labels.push(label("series-truth", name, value, &plot.truth));
    }
    let points = plot.lines.first().map_or(&[][..], |line| &line.points);
    labels.push(label("series-0", raw_message("dashboard-shows"), plot.query_value(), points));
    place(&mut labels, plot, axes);
    labels
}

/// Moves each label to the nearest height at which it covers no other label and as few lines as possible.
fn place(labels: &mut [Label], plot: &Plot, axes: &Axes) {
    let series = plot.lines.iter().map(|line| &line.points).chain([&plot.truth]);
    let mut taken: Vec<f64> = Vec::new();
    labels.sort_by(|a, b| b.y.total_cmp(&a.y));
    for label in labels {
        let left = axes.right - estimate_text_width(&label.text) * BOLD_WIDTH;
        let strokes: Vec<(f64, f64)> = series
            .clone()
            .flat_map(|points| points.windows(2))
            .filter(|pair| axes.x(pair[1].0) > left)
            .map(|pair| (axes.y(pair[0].1), axes.y(pair[1].1)))
            .collect();
        let cost = |y: f64| {
            let crosses = |(a, b): &&(f64, f64)| a.min(*b) < y + 5.0 && a.max(*b) > y - 13.0;
            let crossings = strokes.iter().filter(crosses).take(4).count();
            let covers_label = taken.iter().any(|other| (other - y).abs() < LABEL_HEIGHT);
            (covers_label, crossings * CROSSING_COST + (y - label.y).abs() as usize)
        };
        let heights = (12..axes.bottom as u32 - 4).step_by(3).map(f64::from);
        label.y = heights.min_by_key(|y| cost(*y)).unwrap_or(label.y);
        taken.push(label.y);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_time_axis_shows_minutes_and_seconds() {
        let label = |second: u64, end: u64| time_label(second * 1_000_000_000, end * 1_000_000_000);
        assert_eq!([label(90, 100), label(90, 140), label(130, 140)], ["90 s", "01:30", "02:10"]);
    }

    #[test]
    fn the_axis_has_a_few_finite_ticks_for_any_result() {
        assert_eq!(value_ticks(-3.0, 4.0, 4), [-4.0, -2.0, 0.0, 2.0, 4.0]);
        for (min, max) in [(0.0, 0.0), (0.0, 5e-324), (f64::MIN, f64::MAX), (-1.0, 0.0)] {
            let ticks = value_ticks(min, max, 4);
            assert!((2..8).contains(&ticks.len()) && ticks.iter().all(|tick| tick.is_finite()), "{ticks:?}");
        }
    }
}
