//! Draws latency and goodput against load as SVG.

use netsplit_scenario::design::{Metric, Objective};
use netsplit_stage::svg::escape;

use super::labels::{Labels, Point, points_between, width};
use super::report::{LoadPoint, Report, Spread};
use super::text::{message, millis, number};
use crate::check::objectives;
use crate::i18n::text::translate;

/// The edges of the plot, in a picture of 460 by 240.
const LEFT: i32 = 48;
const RIGHT: i32 = 440;
const TOP: i32 = 26;
const BOTTOM: i32 = 200;

/// A chart of a review.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Chart {
    /// The heading, such as "p99 latency".
    pub title: String,
    /// The unit, in words.
    pub subtitle: String,
    /// An `<svg>` element whose colors are the page's CSS variables. Each dot's `data-point` is its index in
    /// [`Capacity::points`](super::Capacity::points).
    pub svg: String,
}

pub(super) fn draw(report: &Report, objectives: &[Objective]) -> [Chart; 2] {
    let overall = |metric| objectives.iter().find(|it| it.endpoint.is_none() && it.metric == metric);
    let points = &report.capacity.points;
    let max_load = points.last().map_or(0.0, |point| point.load).max(report.load);

    let p99_objective = overall(Metric::Latency(99.0));
    let limit = p99_objective.map_or(0.0, |objective| objective.limit);
    let highest_p99 = |up_to: f64| {
        let spreads = points.iter().filter(|point| point.load <= up_to).filter_map(|point| point.p99_ms);
        spreads.map(|spread| spread.max).fold(limit, f64::max)
    };
    // The latency under overload would flatten the rest of the curve, so it may leave the plot.
    let relevant = highest_p99(report.capacity.highest_load.unwrap_or(0.0).max(report.load));
    let mut latency =
        Plot::new(report, max_load, highest_p99(max_load).clamp(relevant * 1.2, relevant * 2.5));
    latency.objective(p99_objective, &|_| (limit, limit));
    latency.series(&|point| point.p99_ms, millis);

    let mut goodput =
        Plot::new(report, max_load, points.iter().map(|it| it.goodput.max).fold(max_load, f64::max));
    goodput.objective(overall(Metric::Errors), &|percent| (0.0, max_load * (1.0 - percent / 100.0)));
    goodput.series(&|point| Some(point.goodput), number);
    [latency.finish("review-p99", "review-p99-unit"), goodput.finish("review-goodput", "review-goodput-unit")]
}

/// Returns a round distance between ticks that divides `max` into at most five steps.
fn tick_step(max: f64) -> f64 {
    let decades = std::iter::successors(Some(0.001), |decade| Some(decade * 10.0)).take(16);
    decades
        .flat_map(|decade| [decade, decade * 2.0, decade * 5.0])
        .find(|step| step * 5.0 >= max)
        .unwrap_or(max)
}

struct Plot<'a> {
    report: &'a Report,
    max_load: f64,
    max_value: f64,
    svg: String,
    labels: Labels,
    /// The objective's label and the points of its line. It is placed last, because it has the most choice.
    objective: Option<(String, Vec<Point>)>,
}

impl<'a> Plot<'a> {
    /// Draws the axes, and marks today's load and the highest one.
    fn new(report: &'a Report, max_load: f64, max_value: f64) -> Self {
        let step = tick_step(max_value);
        let steps = (max_value / step).ceil().max(1.0);
        let labels = Labels::new([LEFT, TOP, RIGHT, BOTTOM]);
        let mut plot =
            Self { report, max_load, max_value: steps * step, svg: String::new(), labels, objective: None };
        for value in (0..=steps as u32).map(|index| f64::from(index) * step) {
            plot.line(&format!("M{LEFT} {}H{RIGHT}", plot.y(value)), "line", "");
            plot.text((LEFT - 8, plot.y(value) + 4), "end", "ink-3", &number(value));
        }
        for load in
            (0..=5).map(|index| f64::from(index) * tick_step(max_load)).filter(|load| *load <= max_load)
        {
            plot.text((plot.x(load), BOTTOM + 17), "middle", "ink-3", &number(load));
        }
        plot.text(((LEFT + RIGHT) / 2, BOTTOM + 35), "middle", "ink-3", &message("review-offered-load"));
        plot.mark_loads();
        plot
    }

    fn mark_loads(&mut self) {
        let capacity = &self.report.capacity;
        let mark = |id, load, color| (self.x(load), translate(id, &[("load", number(load))]), color);
        let mut marks = vec![mark("review-chart-today", self.report.load, "ink-3")];
        if let Some(highest) =
            capacity.highest_load.filter(|_| capacity.is_final && capacity.violated_at.is_some())
        {
            marks.insert(
                usize::from(highest >= self.report.load),
                mark("review-chart-highest", highest, "ink"),
            );
            self.area(&format!("M{0} {TOP}H{RIGHT}V{BOTTOM}H{0}", self.x(highest)), "bad", ".06");
        }
        // Each label is centered on its line, as far as the other label and the picture's edges allow.
        let (mut free_from, mut needed) = (0, marks.iter().map(|mark| width(&mark.1)).sum::<i32>());
        for (x, label, color) in marks {
            let start = (x - width(&label) / 2).min(RIGHT + 20 - needed).max(free_from);
            self.line(&format!("M{x} {}V{BOTTOM}", TOP - 5), color, "");
            self.labels.avoid_line((x, TOP), (x, BOTTOM));
            self.text((start + width(&label) / 2, TOP - 11), "middle", color, &label);
            (free_from, needed) = (start + width(&label), needed - width(&label));
        }
    }

    fn x(&self, load: f64) -> i32 {
        LEFT + (load / self.max_load * f64::from(RIGHT - LEFT)).round() as i32
    }

    fn y(&self, value: f64) -> i32 {
        BOTTOM - ((value / self.max_value).min(1e3) * f64::from(BOTTOM - TOP)).round() as i32
    }

    fn line(&mut self, path: &str, color: &str, attributes: &str) {
        self.svg += &format!(r#"<path d="{path}" fill="none" stroke="var(--{color})" {attributes}/>"#);
    }

    fn area(&mut self, path: &str, color: &str, opacity: &str) {
        self.svg += &format!(r#"<path d="{path}Z" fill="var(--{color})" opacity="{opacity}"/>"#);
    }

    fn text(&mut self, (x, y): Point, anchor: &str, color: &str, text: &str) {
        let (weight, text) = (if color == "ink" { 600 } else { 400 }, escape(text));
        self.svg += &format!(
            r#"<text x="{x}" y="{y}" text-anchor="{anchor}" fill="var(--{color})" font-weight="{weight}">{text}</text>"#
        );
    }

    /// Draws a label inside the plot, with an outline that hides the grid behind it.
    fn label(&mut self, text: &str, color: &str, beside: &[Point], is_required: bool) {
        if let Some((at, anchor)) = self.labels.place(text, beside, is_required) {
            self.svg += r#"<g stroke="var(--stage)" stroke-width="3" stroke-linejoin="round" paint-order="stroke" pointer-events="none">"#;
            self.text(at, anchor, color, text);
            self.svg += "</g>";
        }
    }

    /// Draws an objective as a line. `ends` turns its limit into the values at both ends of the axis.
    fn objective(&mut self, objective: Option<&Objective>, ends: &dyn Fn(f64) -> (f64, f64)) {
        let Some(objective) = objective else { return };
        let (from, to) = ends(objective.limit);
        self.line(
            &format!("M{LEFT} {}L{RIGHT} {}", self.y(from), self.y(to)),
            "bad",
            r#"stroke-dasharray="5 4""#,
        );
        let label = translate("review-chart-objective", &[("name", objectives::label(objective))]);
        let (from, to) = ((LEFT, self.y(from)), (RIGHT, self.y(to)));
        self.labels.avoid_line(from, to);
        // The goodput curve hides a rising line except at its right end, so the search for a spot starts there.
        let line = if to.1 < from.1 { points_between(to, from) } else { points_between(from, to) };
        self.objective = Some((label, line));
    }

    fn series(&mut self, spread_of: &dyn Fn(&LoadPoint) -> Option<Spread>, format: fn(f64) -> String) {
        let report = self.report;
        let points = report.capacity.points.iter().enumerate();
        let points: Vec<_> =
            points.filter_map(|(index, it)| Some((index, it.load, spread_of(it)?))).collect();
        if points.is_empty() {
            return;
        }
        let [mut medians, mut upper, mut lower] = [const { String::new() }; 3];
        for (_, load, spread) in &points {
            let corner = |value| format!("{} {} ", self.x(*load), self.y(value));
            medians += &corner(spread.median);
            upper += &corner(spread.max);
            lower.insert_str(0, &corner(spread.min));
        }
        // A nested picture clips the curve.
        self.svg +=
            &format!(r#"<svg y="{TOP}" width="460" height="{BOTTOM}" viewBox="0 {TOP} 460 {BOTTOM}">"#);
        self.area(&format!("M{upper}{lower}"), "blue", ".2");
        self.line(&format!("M{medians}"), "blue", r#"stroke-width="2" stroke-linejoin="round""#);
        self.svg += "</svg>";
        for pair in points.windows(2) {
            let [from, to] =
                [pair[0], pair[1]].map(|(_, load, spread)| (self.x(load), self.y(spread.median)));
            self.labels.avoid_line(from, to);
        }
        for (index, load, spread) in points {
            let (x, y, value) = (self.x(load), self.y(spread.median), format(spread.median));
            if y < TOP {
                continue;
            }
            let is_marked = [Some(report.load), report.capacity.highest_load].contains(&Some(load));
            let (radius, load) = (if is_marked { 4 } else { 2 }, number(load));
            self.svg += &format!(
                r#"<circle data-point="{index}" cx="{x}" cy="{y}" r="{radius}" fill="var(--blue)" stroke="transparent" stroke-width="12"><title>{load}/s: {value}</title></circle>"#
            );
            if is_marked {
                self.label(&value, "ink", &[(x, y)], false);
            }
        }
    }

    fn finish(mut self, title: &str, subtitle: &str) -> Chart {
        if let Some((label, mut spots)) = self.objective.take() {
            // Without room beside its line, the label serves as a legend in the corner.
            spots.push((LEFT, TOP));
            self.label(&label, "bad", &spots, true);
        }
        let (title, subtitle) = (message(title), message(subtitle));
        let svg = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 460 240" font-size="12" role="img" aria-label="{}">{}</svg>"#,
            escape(&title),
            self.svg
        );
        Chart { title, subtitle, svg }
    }
}
