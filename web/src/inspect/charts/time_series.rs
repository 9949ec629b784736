//! Draws one line chart over time, with the faults shaded behind it.
//!
//! A line has one optional sample per *bucket*, a fixed slice of time. Its *current value* is the sample at
//! the *readout*, the time that the user is pointing at. Without a readout, it is the run's value at the
//! playhead, or else the latest sample before it.
//!
//! Lengths are in SVG units, and a chart is 344 units wide. The CSS classes are `tt` (title) and `tv` (value).

use std::ops::Range;

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::stage::chart::{Axes, Scale, TICK_FONT, linear_ticks, log_ticks};
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::{Align, Color, Rect, Stroke, point, rect};
use netsplit_lab::{Chart, ChartLine, FaultBlock};

use super::window::{FaultSpan, PLOT_LEFT, PLOT_RIGHT, TimeWindow};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::shapes::shape_group;
use crate::ui::widgets::svg::{px, svg_text};

/// The default height of the plot area.
pub const PLOT_HEIGHT: f64 = 108.0;
/// A lower plot has fewer ticks.
const LOW_PLOT_HEIGHT: f64 = 32.0;
const LINE_WIDTH: f64 = 1.5;
/// The dashes that tell more than three lines apart in a legend, besides their colors.
const DASHES: [Option<[f64; 2]>; 6] =
    [None, Some([6.0, 2.0]), Some([2.0, 2.0]), Some([10.0, 3.0]), Some([4.0, 4.0]), Some([1.5, 3.0])];
const LEGEND_ROW_HEIGHT: f64 = 16.0;
/// The number of characters that fit in the row of the title.
const HEADER_CHARS: usize = 54;

/// Determines how the lines of a chart are told apart.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LineColors {
    /// The lines belong to one run, and are styled by their meaning and order.
    BySeries,
    /// Each line belongs to one of two compared runs, and has that run's color.
    ByRun,
}

/// The place where a chart names its lines.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LabelPlacement {
    /// Next to the chart's title. This fits up to three short labels.
    Header,
    /// The same labels in a row of their own, because they would overlap the title.
    BelowTitle,
    /// In legend rows above the plot, for long labels.
    Rows,
    /// Next to each line's current value.
    OnLines,
}

struct Line<'a> {
    label: &'a str,
    samples: &'a [Option<f64>],
    current_value: Option<f64>,
    stroke: Stroke,
}

impl Line<'_> {
    fn counts_failures(&self) -> bool {
        self.stroke.paint.color == Color::BAD
    }
}

/// A chart that has been laid out and is ready to draw.
pub struct TimeSeries<'a> {
    chart: &'a Chart,
    window: &'a TimeWindow,
    lines: Vec<Line<'a>>,
    label_placement: LabelPlacement,
    /// The plot, and a little room above its highest tick.
    area: Rect,
    axes: Axes,
    ticks: Vec<f64>,
    has_visible_samples: bool,
}

impl<'a> TimeSeries<'a> {
    /// Lays out `chart` with a plot area of the given height. `values` are those of its lines at the playhead.
    pub fn new(
        chart: &'a Chart,
        values: &[Option<f64>],
        window: &'a TimeWindow,
        height: f64,
        colors: LineColors,
    ) -> Self {
        let mut lines = styled_lines(chart, values, window, colors);
        let buckets = visible_buckets(chart, window);
        let label_placement = if lines.len() > 1 && lines.iter().any(|line| line.label.len() > 10) {
            LabelPlacement::Rows
        } else if lines.len() > 3 {
            LabelPlacement::OnLines
        } else if header_chars(chart, &lines, &buckets) > HEADER_CHARS {
            LabelPlacement::BelowTitle
        } else {
            LabelPlacement::Header
        };
        if label_placement == LabelPlacement::Rows && lines.len() > 3 {
            lines.iter_mut().zip(DASHES.iter().cycle()).for_each(|(line, dash)| line.stroke.dash = *dash);
        }
        let header_height = if height < PLOT_HEIGHT { 20.0 } else { 24.0 };
        let legend_rows = match label_placement {
            LabelPlacement::Rows => lines.len(),
            LabelPlacement::BelowTitle => 1,
            LabelPlacement::Header | LabelPlacement::OnLines => 0,
        };
        let top = header_height + LEGEND_ROW_HEIGHT * legend_rows as f64;

        let mut visible_samples: Vec<f64> = Vec::new();
        for line in &lines {
            visible_samples.extend(line.samples.iter().skip(buckets.start).take(buckets.len()).flatten());
        }
        let ticks = y_ticks(chart, &visible_samples, height);
        let has_visible_samples = !visible_samples.is_empty();
        let (area, y) = (rect(PLOT_LEFT, top, PLOT_RIGHT - PLOT_LEFT, height), Scale::spanning(&ticks));
        let axes = Axes::new(
            Rect { y: top + 6.0, height: height - 6.0, ..area },
            Scale::linear(window.from as f64, window.to as f64),
            if chart.log { y.logarithmic() } else { y },
        );
        Self { chart, window, lines, label_placement, area, axes, ticks, has_visible_samples }
    }

    /// Describes the current values for screen readers.
    pub fn describe(&self) -> String {
        let describe_line = |line: &Line<'_>| {
            Some(format!("{} {} {}", line.label, format::number(line.current_value?), self.chart.unit))
        };
        let values: Vec<String> = self.lines.iter().filter_map(describe_line).collect();
        let values =
            if values.is_empty() { raw_message("label-no-values").to_owned() } else { values.join(", ") };
        match self.window.readout_time {
            Some(time) => {
                let args =
                    [("what", self.chart.label.clone()), ("time", format::time(time)), ("values", values)];
                translate("charts-read", &args)
            }
            None => format!("{}: {values}", self.chart.label),
        }
    }

    /// Draws the chart as an SVG element.
    pub fn draw(&self, faults: &[FaultBlock]) -> El {
        let (mut drawing, area) = (Drawing::default(), self.area);
        self.draw_faults(&mut drawing, faults);
        self.axes.draw_grid(&mut drawing, &self.ticks, &format::number);
        for line in &self.lines {
            self.axes.draw_curve(&mut drawing, &self.pieces(line), line.stroke);
        }
        if !self.has_visible_samples {
            let note = raw_message(if self.window.now == 0 { "charts-play" } else { "label-no-values-yet" });
            drawing.text(area.center(), Align::Center, TICK_FONT, Color::FAINT, note);
        }
        self.dim_areas(&mut drawing);
        if self.label_placement == LabelPlacement::OnLines {
            self.label_lines(&mut drawing);
        }
        self.vertical_line(&mut drawing, self.window.x(self.window.now), Color::INK.stroke(1.25));
        let legend = (self.label_placement == LabelPlacement::Rows).then(|| self.legend_rows(&mut drawing));
        let bottom_margin = if area.height < PLOT_HEIGHT { 4.0 } else { 8.0 };
        el("svg")
            .attr("viewBox", format!("0 0 344 {:.0}", area.bottom() + bottom_margin))
            .attr("role", "img")
            .attr("aria-label", self.describe())
            .child(svg_text("tt", "16".to_owned(), "13".to_owned()).child(&self.chart.label))
            .child(self.header_values())
            .child(legend)
            .child(shape_group(drawing.shapes()))
            .child(self.window.readout_time.map(|_| self.readout()))
    }

    /// Returns a line's visible samples, split wherever one is missing.
    fn pieces(&self, line: &Line<'_>) -> Vec<Vec<(f64, f64)>> {
        let (bucket_ns, buckets) = (self.chart.bucket.max(1), visible_buckets(self.chart, self.window));
        let samples = line.samples.iter().enumerate().skip(buckets.start).take(buckets.len());
        let time = |index: usize| (index as f64 + 0.5) * bucket_ns as f64;
        let samples: Vec<_> = samples.map(|(index, value)| value.map(|it| (time(index), it))).collect();
        samples.split(Option::is_none).map(|piece| piece.iter().flatten().copied().collect()).collect()
    }

    /// Draws the unit at the top right, after the current values if the header has room for them.
    fn header_values(&self) -> El {
        let labeled_value = |line: &Line<'_>| {
            let value = line.current_value?;
            let counts_failures = line.counts_failures();
            if counts_failures && value <= 0.0 {
                return None;
            }
            // A run's letter goes first, because after a number it would read as a unit.
            let (prefix, suffix) = match self.lines.len() {
                // The chart's title already names a single line.
                1 => (String::new(), ""),
                _ if line.label.len() == 1 => (format!("{}:\u{a0}", line.label), ""),
                _ => (String::new(), line.label),
            };
            let number = el("tspan")
                .attr("fill", if counts_failures { "var(--bad)" } else { "var(--ink)" })
                .attr("font-weight", "600")
                .child(format!("\u{a0}\u{a0}{prefix}{}", format::number(value)));
            Some(fragment().child(number).child(muted_suffix(suffix)))
        };
        let is_below_title = self.label_placement == LabelPlacement::BelowTitle;
        let values = (is_below_title || self.label_placement == LabelPlacement::Header)
            .then(|| fragment().children(self.lines.iter().filter_map(labeled_value)));
        svg_text("tv", "328".to_owned(), if is_below_title { "29" } else { "13" }.to_owned())
            .attr("text-anchor", "end")
            .child(values)
            .child(muted_suffix(&self.chart.unit))
    }

    fn legend_rows(&self, drawing: &mut Drawing) -> El {
        let row = |(index, line): (usize, &Line<'_>)| {
            let y = 29.0 + LEGEND_ROW_HEIGHT * index as f64;
            let value = line.current_value.map_or_else(|| "–".to_owned(), format::number);
            drawing.line(point(16.0, y - 4.0), point(36.0, y - 4.0), line.stroke);
            fragment()
                .child(svg_text("tv", "44".to_owned(), px(y)).child(line.label.to_owned()))
                .child(svg_text("tv n", "328".to_owned(), px(y)).attr("text-anchor", "end").child(value))
        };
        fragment().children(self.lines.iter().enumerate().map(row))
    }

    /// Labels each line at its current value. The labels include the values while there is a readout.
    fn label_lines(&self, drawing: &mut Drawing) {
        let (has_readout, readout_x) = (self.window.readout_time.is_some(), self.window.readout_x());
        // Near the right edge, the labels move to the left of the readout.
        let (x, align) = if has_readout && readout_x > 270.0 {
            (readout_x - 4.0, Align::Right)
        } else {
            ((readout_x + 4.0).min(PLOT_RIGHT), Align::Left)
        };
        let mut used_ys: Vec<f64> = Vec::new();
        for line in &self.lines {
            let Some(value) = line.current_value else { continue };
            // Move up until the label overlaps no other. If there is no such place, omit it.
            let mut y = self.axes.y(value).clamp(self.area.y + 8.0, self.area.bottom() - 2.0);
            while used_ys.iter().any(|used_y| (used_y - y).abs() < TICK_FONT.size) {
                y -= TICK_FONT.size;
            }
            if y >= self.area.y {
                used_ys.push(y);
                let value = if has_readout { format::number(value) } else { String::new() };
                let text = format!("{} {value}", line.label);
                drawing.backed_text(point(x, y), align, TICK_FONT, line.stroke.paint.color, text.trim_end());
            }
        }
    }

    /// Returns the part of the plot between two x coordinates.
    fn between(&self, left: f64, right: f64) -> Rect {
        Rect { x: left, width: (right - left).max(1.0), ..self.area }
    }

    fn draw_faults(&self, drawing: &mut Drawing, faults: &[FaultBlock]) {
        for FaultSpan { left, right, .. } in self.window.fault_spans(faults) {
            drawing.rects(vec![self.between(left, right)], Color::BAD.at(0.09));
            for x in [left, right] {
                self.vertical_line(drawing, x, Color::BAD.stroke(1.0).dotted().faded(0.6));
            }
        }
    }

    /// Dims the time after the playhead, and the warm-up.
    fn dim_areas(&self, drawing: &mut Drawing) {
        let [playhead_x, warm_up_x] = [self.window.now, self.window.warm_up].map(|time| self.window.x(time));
        let spans = [(PLOT_LEFT, warm_up_x), (playhead_x, PLOT_RIGHT)].into_iter();
        let areas =
            spans.filter(|(left, right)| right - left > 1.0).map(|(left, right)| self.between(left, right));
        drawing.rects(areas.collect(), Color::SURFACE.at(0.62));
        if warm_up_x > PLOT_LEFT {
            self.vertical_line(drawing, warm_up_x, Color::HAIRLINE.stroke(1.0));
        }
    }

    fn vertical_line(&self, drawing: &mut Drawing, x: f64, stroke: Stroke) {
        drawing.line(point(x, self.area.y), point(x, self.area.bottom()), stroke);
    }

    /// Draws the readout as a vertical line with a dot on each series.
    fn readout(&self) -> El {
        let (mut drawing, x) = (Drawing::default(), self.window.readout_x());
        let dots = self.lines.iter().filter_map(|line| Some(point(x, self.axes.y(line.current_value?))));
        self.vertical_line(&mut drawing, x, Color::MUTED.stroke(1.0).dashed());
        drawing.dots(&dots.collect::<Vec<_>>(), 2.5, Color::INK.into());
        shape_group(drawing.shapes()).class("chart-readout")
    }
}

/// Returns the style of a line that belongs to one of two compared runs.
pub fn run_stroke(run: usize) -> Stroke {
    let stroke = Color::RUNS[run.min(1)].stroke(LINE_WIDTH);
    if run == 0 { stroke.dashed() } else { stroke }
}

/// Estimates the length of the title and the values together. It allows for every value in the visible `buckets`, so that
/// the layout does not change with each one.
fn header_chars(chart: &Chart, lines: &[Line<'_>], buckets: &Range<usize>) -> usize {
    let chars = |text: &str| text.chars().count();
    let value_chars = |line: &Line<'_>| {
        let samples = line.samples.iter().skip(buckets.start).take(buckets.len()).flatten();
        let peak = samples.copied().chain(line.current_value).fold(0.0, f64::max);
        if line.counts_failures() && peak <= 0.0 {
            return 0;
        }
        let label = if lines.len() == 1 { 0 } else { 1 + chars(line.label) };
        2 + chars(&format::number(peak.round())).max(3) + label
    };
    chars(&chart.label) + lines.iter().map(value_chars).sum::<usize>() + 1 + chars(&chart.unit)
}

/// Assigns each line its style and current value.
///
/// With up to three series, failures are red and dashed, and the other lines are solid, lighter and dotted in
/// turn. With more, each series gets a hue.
fn styled_lines<'a>(
    chart: &'a Chart,
    values: &[Option<f64>],
    window: &TimeWindow,
    colors: LineColors,
) -> Vec<Line<'a>> {
    let mut neutral_strokes = [Color::INK, Color::FAINT].map(|color| color.stroke(LINE_WIDTH)).into_iter();
    let mut lines = Vec::new();
    for (index, ChartLine { label, values: samples }) in chart.lines.iter().enumerate() {
        let stroke = if colors == LineColors::ByRun {
            run_stroke(index)
        } else if chart.lines.len() > 3 {
            Color::of_hue(index as u32 + 1, true).stroke(LINE_WIDTH)
        } else if chart.is_failure_line(index) {
            Color::BAD.stroke(LINE_WIDTH).dashed()
        } else {
            neutral_strokes.next().unwrap_or(Color::MUTED.stroke(LINE_WIDTH).dotted())
        };
        let at_playhead = values.get(index).copied().filter(|_| window.readout_time.is_none());
        let current_value =
            at_playhead.unwrap_or_else(|| current_sample(samples, chart.bucket.max(1), window));
        lines.push(Line { label, samples, current_value, stroke });
    }
    lines
}

fn current_sample(samples: &[Option<f64>], bucket_ns: u64, window: &TimeWindow) -> Option<f64> {
    if let Some(time) = window.readout_time {
        return samples.get((time / bucket_ns) as usize).copied().flatten();
    }
    // Look back over a few completed buckets, because a single one may have no sample.
    let completed_buckets = ((window.now / bucket_ns) as usize).min(samples.len());
    samples[..completed_buckets].iter().rev().take(4).flatten().next().copied()
}

/// Returns the indexes of the buckets that overlap the window.
fn visible_buckets(chart: &Chart, window: &TimeWindow) -> Range<usize> {
    let bucket_ns = chart.bucket.max(1);
    (window.from / bucket_ns) as usize..(window.to / bucket_ns) as usize + 1
}

/// Chooses ticks for the y axis that cover all `samples`.
fn y_ticks(chart: &Chart, samples: &[f64], plot_height: f64) -> Vec<f64> {
    let max = samples.iter().copied().fold(0.0, f64::max);
    if chart.log {
        let min_positive = samples.iter().copied().filter(|sample| *sample > 0.0).fold(f64::MAX, f64::min);
        let axis_max = max.max(1.0);
        // Without a positive sample, `min_positive` is still `f64::MAX`.
        return log_ticks(min_positive.min(axis_max), axis_max);
    }
    // A count, such as the number of leaders, only gets whole numbers as ticks.
    let is_count = chart.unit.is_empty() && samples.iter().all(|sample| sample.fract() == 0.0);
    let max_steps = if plot_height < LOW_PLOT_HEIGHT { 2 } else { 3 };
    let mut ticks = linear_ticks(0.0, if is_count { max.max(1.0) } else { max }, max_steps);
    if is_count {
        ticks.retain(|tick| tick.fract() == 0.0);
    }
    ticks
}

/// Renders a unit or label in a muted color, to follow a number.
fn muted_suffix(text: &str) -> El {
    let text = if text.is_empty() { String::new() } else { format!("\u{a0}{text}") };
    el("tspan").attr("fill", "var(--ink-3)").child(text)
}
