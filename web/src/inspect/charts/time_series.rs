//! Draws one line chart over time, with the faults shaded behind it.
//!
//! A line has one optional sample per *bucket*, a fixed slice of time. Its *current value* is the sample at
//! the *readout*, the time that the user is pointing at. Without a readout, it is the run's value at the
//! playhead, or else the latest sample before it.
//!
//! Lengths are in SVG units, and a chart is 344 units wide. The CSS classes are `tt` (title), `tv` (value),
//! `ax` (axis label), `gridl` (grid line), `ln` (line), `lnlab` (a line's label), `wash` (fault shading),
//! `nowl` (playhead), `readl` (readout) and `keyed` (a chart with legend rows).

use std::ops::Range;

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::{Chart, FaultBlock};

use super::window::{FaultSpan, PLOT_LEFT, PLOT_RIGHT, TimeWindow};
use crate::ui::util::{format, math, scale};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{path, px, rect, svg_text};

/// The default height of the plot area.
pub const PLOT_HEIGHT: f64 = 108.0;
/// The vertical space that a tick label needs.
const TICK_LABEL_HEIGHT: f64 = 16.0;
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
    class: String,
}

/// A chart that has been laid out and is ready to draw.
pub struct TimeSeries<'a> {
    chart: &'a Chart,
    window: &'a TimeWindow,
    lines: Vec<Line<'a>>,
    label_placement: LabelPlacement,
    /// The top of the plot area.
    top: f64,
    /// The height of the plot area.
    height: f64,
    /// The ticks of the y axis in ascending order. The first and last are the ends of the axis.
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
        let lines = styled_lines(chart, values, window, colors);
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
        Self { chart, window, lines, label_placement, top, height, ticks, has_visible_samples }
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
        let bottom_margin = if self.height < PLOT_HEIGHT { 4.0 } else { 8.0 };
        let lines =
            self.lines.iter().map(|line| el("path").class(&line.class).attr("d", self.path_data(line)));
        el("svg")
            .class(if self.label_placement == LabelPlacement::Rows { "keyed" } else { "" })
            .attr("viewBox", format!("0 0 344 {:.0}", self.bottom() + bottom_margin))
            .attr("role", "img")
            .attr("aria-label", self.describe())
            .child(svg_text("tt", "16".to_owned(), "13".to_owned()).child(&self.chart.label))
            .child(self.header_values())
            .child((self.label_placement == LabelPlacement::Rows).then(|| self.legend_rows()))
            .children(self.window.fault_spans(faults).iter().map(|span| self.fault_shading(span)))
            .child(self.grid())
            .children(lines)
            .child((!self.has_visible_samples).then(|| self.empty_note()))
            .child(self.dimmed_areas())
            .child((self.label_placement == LabelPlacement::OnLines).then(|| self.labels_on_lines()))
            .child(self.vertical_line("nowl", self.window.x(self.window.now)))
            .child(self.window.readout_time.map(|_| self.readout()))
    }

    fn bottom(&self) -> f64 {
        self.top + self.height
    }

    /// Returns the y coordinate of `value`, clamped to the axis.
    fn y(&self, value: f64) -> f64 {
        let (min, max) = (self.ticks[0], self.ticks[self.ticks.len() - 1]);
        let share = if self.chart.log {
            math::log10(value.max(min) / min) / math::log10(max / min)
        } else {
            (value - min) / (max - min)
        };
        // The highest tick is 6 units below the top of the plot area.
        self.bottom() - share.clamp(0.0, 1.0) * (self.height - 6.0)
    }

    /// Builds the SVG path of a line, with a gap wherever a sample is missing.
    fn path_data(&self, line: &Line<'_>) -> String {
        let bucket_ns = self.chart.bucket.max(1);
        let buckets = visible_buckets(self.chart, self.window);
        let mut data = String::new();
        let mut is_pen_down = false;
        for (index, sample) in line.samples.iter().enumerate().skip(buckets.start).take(buckets.len()) {
            if let Some(value) = sample {
                let x = self.window.x(index as u64 * bucket_ns + bucket_ns / 2);
                // Each piece starts with a tiny segment, so that an isolated sample appears as a dot.
                let (command, dot) = if is_pen_down { ("L", "") } else { ("M", "h.01") };
                data.push_str(&format!("{command}{x:.1} {:.1}{dot}", self.y(*value)));
            }
            is_pen_down = sample.is_some();
        }
        data
    }

    /// Draws the unit at the top right, after the current values if the header has room for them.
    fn header_values(&self) -> El {
        let labeled_value = |line: &Line<'_>| {
            let value = line.current_value?;
            let counts_failures = line.class.contains("bad");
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

    fn legend_rows(&self) -> El {
        let row = |(index, line): (usize, &Line<'_>)| {
            let y = 29.0 + LEGEND_ROW_HEIGHT * index as f64;
            let value = line.current_value.map_or_else(|| "–".to_owned(), format::number);
            fragment()
                .child(el("path").class(&line.class).attr("d", format!("M16 {:.1}H36", y - 4.0)))
                .child(svg_text("tv", "44".to_owned(), px(y)).child(line.label.to_owned()))
                .child(svg_text("tv n", "328".to_owned(), px(y)).attr("text-anchor", "end").child(value))
        };
        fragment().children(self.lines.iter().enumerate().map(row))
    }

    /// Labels each line at its current value. The labels include the values while there is a readout.
    fn labels_on_lines(&self) -> El {
        let has_readout = self.window.readout_time.is_some();
        let readout_x = self.window.readout_x();
        // Near the right edge, the labels move to the left of the readout.
        let (x, anchor) = if has_readout && readout_x > 270.0 {
            (readout_x - 4.0, "end")
        } else {
            ((readout_x + 4.0).min(PLOT_RIGHT), "start")
        };
        let mut used_ys: Vec<f64> = Vec::new();
        let label = |line: &Line<'_>| {
            let value = line.current_value?;
            // Move up until the label overlaps no other. If there is no such place, omit it.
            let mut y = self.y(value).clamp(self.top + 8.0, self.bottom() - 2.0);
            while used_ys.iter().any(|used_y| (used_y - y).abs() < 10.0) {
                y -= 10.0;
                if y < self.top {
                    return None;
                }
            }
            used_ys.push(y);
            let text = if has_readout {
                format!("{} {}", line.label, format::number(value))
            } else {
                line.label.to_owned()
            };
            let label =
                el("text").class(line.class.replace("ln", "lnlab")).attr("x", px(x)).attr("y", px(y + 3.0));
            Some(label.attr("text-anchor", anchor).child(text))
        };
        fragment().children(self.lines.iter().filter_map(label))
    }

    fn fault_shading(&self, &FaultSpan { left, right, .. }: &FaultSpan) -> El {
        let (top, bottom) = (self.top, self.bottom());
        fragment()
            .child(rect("wash", left, top, (right - left).max(1.0), px(self.height)))
            .child(path("washedge", format!("M{left:.1} {top}V{bottom}M{right:.1} {top}V{bottom}")))
    }

    /// Draws labeled horizontal grid lines, skipping ticks if their labels would overlap.
    fn grid(&self) -> El {
        let max_labels = (self.height / TICK_LABEL_HEIGHT) as usize + 1;
        let grid_line = |tick: &f64| {
            let y = self.y(*tick).round() + 0.5;
            let label = svg_text("ax", "42".to_owned(), px(y + 3.5)).attr("text-anchor", "end");
            fragment()
                .child(path("gridl", format!("M{PLOT_LEFT} {y}H{PLOT_RIGHT}")))
                .child(label.child(format::number(*tick)))
        };
        fragment().children(self.ticks.iter().step_by(self.ticks.len().div_ceil(max_labels)).map(grid_line))
    }

    fn empty_note(&self) -> El {
        let text = if self.window.now == 0 {
            raw_message("charts-play")
        } else {
            raw_message("label-no-values-yet")
        };
        svg_text("ax", px(f64::midpoint(PLOT_LEFT, PLOT_RIGHT)), px(self.top + self.height / 2.0))
            .attr("text-anchor", "middle")
            .child(text)
    }

    /// Dims the time after the playhead, and the warm-up.
    fn dimmed_areas(&self) -> El {
        let dimmed = |left: f64, right: f64| rect("future", left, self.top, right - left, px(self.height));
        let playhead_x = self.window.x(self.window.now);
        let future = (playhead_x < PLOT_RIGHT - 1.0).then(|| dimmed(playhead_x, PLOT_RIGHT));
        let warm_up_x = self.window.x(self.window.warm_up);
        let warm_up = (warm_up_x > PLOT_LEFT).then(|| {
            let edge = path("gridl", format!("M{warm_up_x:.1} {}V{}", self.top, self.bottom()));
            fragment().child(dimmed(PLOT_LEFT, warm_up_x)).child(edge)
        });
        fragment().child(future).child(warm_up)
    }

    fn vertical_line(&self, class: &'static str, x: f64) -> El {
        path(class, format!("M{x:.1} {}V{}", self.top - 2.0, self.bottom() + 2.0))
    }

    /// Draws the readout as a vertical line with a dot on each series.
    fn readout(&self) -> El {
        let x = self.window.readout_x();
        let dot = |line: &Line<'_>| {
            let y = self.y(line.current_value?);
            Some(el("circle").class("readdot").attr("cx", px(x)).attr("cy", px(y)).attr("r", "2.5"))
        };
        fragment().child(self.vertical_line("readl", x)).children(self.lines.iter().filter_map(dot))
    }
}

/// Estimates the length of the title and the values together. It allows for every value in the visible `buckets`, so that
/// the layout does not change with each one.
fn header_chars(chart: &Chart, lines: &[Line<'_>], buckets: &Range<usize>) -> usize {
    let chars = |text: &str| text.chars().count();
    let value_chars = |line: &Line<'_>| {
        let samples = line.samples.iter().skip(buckets.start).take(buckets.len()).flatten();
        let peak = samples.copied().chain(line.current_value).fold(0.0, f64::max);
        if line.class.contains("bad") && peak <= 0.0 {
            return 0;
        }
        let label = if lines.len() == 1 { 0 } else { 1 + chars(line.label) };
        2 + chars(&format::number(peak.round())).max(3) + label
    };
    chars(&chart.label) + lines.iter().map(value_chars).sum::<usize>() + 1 + chars(&chart.unit)
}

/// Assigns each line its CSS class and current value.
///
/// With up to three series, failures are red and dashed, and the other lines are solid, lighter and dotted in
/// turn. With more, each series gets a hue.
fn styled_lines<'a>(
    chart: &'a Chart,
    values: &[Option<f64>],
    window: &TimeWindow,
    colors: LineColors,
) -> Vec<Line<'a>> {
    let mut neutral_classes = ["ln", "ln soft"].into_iter();
    let mut lines = Vec::new();
    for (index, (label, samples)) in chart.lines.iter().enumerate() {
        let class = if colors == LineColors::ByRun {
            // The colors of run A and run B.
            ["ln ra", "ln rb"][index.min(1)].to_owned()
        } else if chart.lines.len() > 3 {
            format!("ln s{}", index % 6 + 1)
        } else if chart.is_failure_line(index) {
            "ln bad".to_owned()
        } else {
            neutral_classes.next().unwrap_or("ln soft dots").to_owned()
        };
        let at_playhead = values.get(index).copied().filter(|_| window.readout_time.is_none());
        let current_value =
            at_playhead.unwrap_or_else(|| current_sample(samples, chart.bucket.max(1), window));
        lines.push(Line { label, samples, current_value, class });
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
        return scale::log_ticks(min_positive.min(axis_max), axis_max);
    }
    // A count, such as the number of leaders, only gets whole numbers as ticks.
    let is_count = chart.unit.is_empty() && samples.iter().all(|sample| sample.fract() == 0.0);
    let max_steps = if plot_height < 2.0 * TICK_LABEL_HEIGHT { 2 } else { 3 };
    let mut ticks = scale::linear_ticks(if is_count { max.max(1.0) } else { max }, max_steps);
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
