//! Plots the cumulative latency distribution of two compared runs on a logarithmic axis, and marks their p99.

use netsplit_lab::batch::compare::LatencyCurve;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::recording::LatencyPoint;
use netsplit_lab::stage::chart::{Axes, Scale, TICK_FONT, log_ticks};
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::{Align, Color, Rect, bold, point, rect};

use super::results::to_rounded_ns;
use crate::inspect::charts::time_series::run_stroke;
use crate::inspect::charts::window::{PLOT_LEFT, PLOT_RIGHT};
use crate::session::simulation::second_run::ComparisonResults;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::shapes::shape_group;
use crate::ui::widgets::svg::run_marker;

/// The plot area, in a drawing that is 344 by 190 units.
const AREA: Rect = rect(PLOT_LEFT, 30.0, PLOT_RIGHT - PLOT_LEFT, 142.0);
/// The maximum number of labels on the latency axis.
const MAX_TICKS: usize = 5;
const P99: f64 = 0.99;

pub(super) fn latency_chart(results: &ComparisonResults) -> El {
    let curves = [&results.latency_curves.a, &results.latency_curves.b];
    let mut drawing = Drawing::default();
    drawing.text(point(16.0, 9.0), Align::Left, bold(12.0), Color::INK, raw_message("compare-curve"));
    let mut markers = Vec::new();
    let description = if curves.iter().all(|curve| curve.is_empty()) {
        drawing.text(
            AREA.center(),
            Align::Center,
            TICK_FONT,
            Color::FAINT,
            raw_message("label-no-values-yet"),
        );
        raw_message("compare-no-curve").to_owned()
    } else {
        let axes = draw_curves(&mut drawing, curves);
        let (p99s, y) = (curves.map(|curve| p99(curve).map(|ms| axes.x(ms))), axes.y(P99));
        markers.extend((0..2).filter_map(|run| Some(run_marker(run, p99s[run]?.round(), y.round()))));
        // The arrow is left out if the markers are too close together.
        if let [Some(a), Some(b)] = p99s
            && !results.is_pending
            && (a - b).abs() > 40.0
        {
            draw_ratio(&mut drawing, results, (a.min(b) + 2.0, a.max(b) - 2.0), y + 16.0);
        }
        translate("compare-curves", &[("a", describe(curves[0])), ("b", describe(curves[1]))])
    };
    let svg = el("svg").attr("viewBox", "0 0 344 190").attr("role", "img").attr("aria-label", description);
    el("div").class("chart").child(svg.child(shape_group(drawing.shapes())).children(markers))
}

/// Returns the latency (ms) within which 99% of the operations were answered, if that many ever were.
fn p99(curve: &LatencyCurve) -> Option<f64> {
    curve.iter().find(|point| point.share >= P99).map(|point| point.latency_ms)
}

fn describe(curve: &LatencyCurve) -> String {
    match (p99(curve), curve.last()) {
        (Some(ms), _) => translate("compare-within", &[("time", format::duration(to_rounded_ns(ms)))]),
        (None, Some(LatencyPoint { share, .. })) => {
            translate("compare-ever", &[("share", format::percent(*share))])
        }
        (None, None) => raw_message("compare-no-values").to_owned(),
    }
}

fn draw_curves(drawing: &mut Drawing, curves: [&LatencyCurve; 2]) -> Axes {
    let latencies = curves.into_iter().flatten().map(|point| point.latency_ms).filter(|ms| *ms > 0.0);
    // If every latency is zero, there is no smallest positive one.
    let min_ms = latencies.clone().reduce(f64::min).unwrap_or(1.0);
    let ticks = log_ticks(min_ms, latencies.fold(min_ms, f64::max));
    let axes = Axes::new(AREA, Scale::spanning(&ticks).logarithmic(), Scale::linear(0.0, 1.0));
    axes.draw_grid(drawing, &[0.0, 0.5, P99], &format::percent);
    for &ms in ticks.iter().step_by(ticks.len().div_ceil(MAX_TICKS)) {
        drawing.line(axes.point((ms, 0.0)), axes.point((ms, 1.0)), Color::HAIRLINE.stroke(1.0));
        axes.draw_x_label(drawing, ms, Align::Center, &format::duration((ms * 1e6).round() as u64));
    }
    for (run, curve) in curves.into_iter().enumerate() {
        let mut samples = Vec::from_iter(curve.iter().map(|point| (point.latency_ms, point.share)));
        // If some operations were never answered, the curve levels off below 100%.
        let unanswered = curve.last().filter(|last| last.share < 1.0);
        samples.extend(unanswered.map(|last| (ticks[ticks.len() - 1], last.share)));
        axes.draw_curve(drawing, &[samples], run_stroke(run));
    }
    axes
}

/// Draws a double-headed arrow between the p99 markers, labeled with their ratio.
fn draw_ratio(drawing: &mut Drawing, results: &ComparisonResults, (left, right): (f64, f64), y: f64) {
    let ratio =
        results.rows.iter().find(|row| row.id == "latency_ms.p99").map_or("", |row| &row.relative_change);
    let head =
        |x: f64, length: f64| vec![point(x + length, y - 4.0), point(x, y), point(x + length, y + 4.0)];
    let shaft = vec![point(left, y), point(right, y)];
    drawing.lines(vec![head(left, 5.0), shaft, head(right, -5.0)], Color::INK.stroke(1.25));
    drawing.text(
        point(left.midpoint(right), y + 11.0),
        Align::Center,
        bold(12.0),
        Color::INK,
        &format!("p99 {ratio}"),
    );
}
