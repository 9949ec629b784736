//! Draws latency and goodput against load as SVG.

use netsplit_scenario::design::{Metric, Objective};
use netsplit_stage::chart::{Axes, Labels, Scale, TICK_FONT, linear_ticks};
use netsplit_stage::drawing::Drawing;
use netsplit_stage::svg::{coordinate, escape, group};
use netsplit_stage::{Align, Color, Font, Point, Rect, Stroke, bold, point, rect, regular};

use super::report::{LoadPoint, Report, Spread};
use super::text::{message, millis, number};
use crate::check::objectives;
use crate::i18n::text::translate;

/// The width and the height of a chart, and the plot inside it.
const SIZE: (f64, f64) = (460.0, 240.0);
const PLOT: Rect = rect(48.0, 26.0, 392.0, 174.0);
const MAX_TICK_STEPS: usize = 5;
/// The number of places along an objective's line that are tried for its label.
const LABEL_PLACES: u32 = 50;

/// A chart of a review.
#[derive(Clone, Debug, PartialEq, Eq)]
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
    let overall = |metric| {
        objectives.iter().find(|it| it.endpoint.is_none() && it.part.is_none() && it.metric == metric)
    };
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

struct Plot<'a> {
    report: &'a Report,
    axes: Axes,
    max_load: f64,
    max_value: f64,
    drawing: Drawing,
    labels: Labels,
    /// The objective's label and the points of its line. It is placed last, because it has the most choice.
    objective: Option<(String, Vec<Point>)>,
    /// The elements that the user can point at.
    targets: String,
}

impl<'a> Plot<'a> {
    /// Draws the axes, and marks today's load and the highest one.
    fn new(report: &'a Report, max_load: f64, max_value: f64) -> Self {
        let mut drawing = Drawing::default();
        let ticks = linear_ticks(0.0, max_value, MAX_TICK_STEPS);
        let axes = Axes::new(PLOT, Scale::linear(0.0, max_load), Scale::spanning(&ticks));
        axes.draw_grid(&mut drawing, &ticks, &number);
        for load in linear_ticks(0.0, max_load, MAX_TICK_STEPS).into_iter().filter(|load| *load <= max_load) {
            axes.draw_x_label(&mut drawing, load, Align::Center, &number(load));
        }
        axes.draw_x_title(&mut drawing, &message("review-offered-load"));
        let labels = Labels::new(PLOT, Color::STAGE);
        let max_value = ticks[ticks.len() - 1];
        let mut plot = Self {
            report,
            axes,
            max_load,
            max_value,
            drawing,
            labels,
            objective: None,
            targets: String::new(),
        };
        plot.mark_loads();
        plot
    }

    fn mark_loads(&mut self) {
        let capacity = &self.report.capacity;
        let mark = |id, load, font: Font, color| {
            (self.axes.x(load), translate(id, &[("load", number(load))]), font, color)
        };
        let mut marks = vec![mark("review-chart-today", self.report.load, TICK_FONT, Color::FAINT)];
        if let Some(highest) =
            capacity.highest_load.filter(|_| capacity.is_final && capacity.violated_at.is_some())
        {
            let mark = mark("review-chart-highest", highest, bold(12.0), Color::INK);
            let overload = Rect { x: mark.0, width: PLOT.right() - mark.0, ..PLOT };
            self.drawing.rects(vec![overload], Color::BAD.at(0.06));
            marks.insert(usize::from(highest >= self.report.load), mark);
        }
        // Each label is centered on its line, as far as the other label and the picture's edges allow.
        let room = |label: &str, font: Font| font.width(label) + 10.0;
        let mut free_from = 0.0;
        let mut needed = marks.iter().map(|mark| room(&mark.1, mark.2)).sum::<f64>();
        for (x, label, font, color) in marks {
            let width = room(&label, font);
            let start = (x - width / 2.0).min(SIZE.0 - needed).max(free_from);
            let line = vec![vec![point(x, PLOT.y - 5.0), point(x, PLOT.bottom())]];
            self.labels.avoid(&line);
            self.drawing.lines(line, color.stroke(1.0));
            self.drawing.text(point(start + width / 2.0, PLOT.y - 15.0), Align::Center, font, color, &label);
            free_from = start + width;
            needed -= width;
        }
    }

    fn curve(&mut self, samples: Vec<(f64, f64)>, stroke: Stroke) {
        self.labels.avoid(&self.axes.draw_curve(&mut self.drawing, &[samples], stroke));
    }

    /// Draws an objective as a line. `ends` turns its limit into the values at both ends of the axis.
    fn objective(&mut self, objective: Option<&Objective>, ends: &dyn Fn(f64) -> (f64, f64)) {
        let Some(objective) = objective else { return };
        let (first, last) = ends(objective.limit);
        let mut ends = [(0.0, first), (self.max_load, last)];
        self.curve(ends.to_vec(), Color::BAD.stroke(1.0).dashed());
        // The goodput curve hides a rising line except at its right end, so the search for a place starts there.
        if last > first {
            ends.reverse();
        }
        let [from, to] = ends.map(|sample| self.axes.point(sample));
        let places = (0..=LABEL_PLACES).map(|step| from.mix(to, f64::from(step) / f64::from(LABEL_PLACES)));
        let label = translate("review-chart-objective", &[("name", objectives::label(objective, None))]);
        self.objective = Some((label, places.collect()));
    }

    fn series(&mut self, spread_of: &dyn Fn(&LoadPoint) -> Option<Spread>, format: fn(f64) -> String) {
        let report = self.report;
        let points = report.capacity.points.iter().enumerate();
        let points: Vec<_> =
            points.filter_map(|(index, it)| Some((index, it.load, spread_of(it)?))).collect();
        let samples = |value: fn(&Spread) -> f64| -> Vec<(f64, f64)> {
            points.iter().map(|(_, load, spread)| (*load, value(spread))).collect()
        };
        let upper = samples(|it| it.max);
        let lower = samples(|it| it.min);
        self.axes.fill_between(&mut self.drawing, &upper, &lower, Color::ACCENT.at(0.2));
        self.curve(samples(|it| it.median), Color::ACCENT.stroke(2.0));
        for (index, load, spread) in points.iter().filter(|(.., spread)| spread.median <= self.max_value) {
            let at = self.axes.point((*load, spread.median));
            let value = format(spread.median);
            let is_marked = [Some(report.load), report.capacity.highest_load].contains(&Some(*load));
            let radius = if is_marked { 4 } else { 2 };
            let load = number(*load);
            let [x, y] = [at.x, at.y].map(coordinate);
            let fill = Color::ACCENT.css_variable();
            self.targets += &format!(
                r#"<circle data-point="{index}" cx="{x}" cy="{y}" r="{radius}" fill="{fill}" stroke="transparent" stroke-width="12"><title>{load}/s: {value}</title></circle>"#
            );
            if is_marked {
                self.labels.draw(&mut self.drawing, &[at], (bold(12.0), Color::INK), &value, false);
            }
        }
    }

    fn finish(mut self, title: &str, subtitle: &str) -> Chart {
        if let Some((label, mut places)) = self.objective.take() {
            // Without room beside its line, the label serves as a legend in the corner.
            places.push(point(PLOT.x, PLOT.y));
            self.labels.draw(&mut self.drawing, &places, (regular(12.0), Color::BAD), &label, true);
        }
        let title = message(title);
        let subtitle = message(subtitle);
        let (width, height) = SIZE;
        let svg = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" role="img" aria-label="{}">{}{}</svg>"#,
            escape(&title),
            group(self.drawing.shapes(), &Color::css_variable),
            self.targets
        );
        Chart { title, subtitle, svg }
    }
}
