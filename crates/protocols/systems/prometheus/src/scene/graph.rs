//! The board's line chart: the result of the panel's query, over the true series.

use netsplit_sim::scene::{
    Counter, Curve, CurveKind, CurvePoint, Graph, GraphLevel, Tone, Tracks, decimal, duration,
};
use netsplit_sim::time::Nanos;
use netsplit_sim::{Simulation, text};

use super::counter;
use crate::monitoring::{Monitor, seconds};
use crate::reality::Reality;

const MAX_LINES: usize = 5;
/// The dashboard's counter warns if it differs from reality by more than this fraction.
const TOLERANCE: f64 = 0.25;

/// Formats a value in the unit of the true series `truth`.
fn format(value: Option<f64>, truth: &str) -> String {
    let Some(value) = value else { return text!("scene-prometheus-no-data") };
    let (value, unit) = match truth {
        "request_rate" | "error_rate" => (value, "/s"),
        "error_ratio" => ((value * 100.0).round(), "%"),
        _ if truth.starts_with("latency") => (value * 1000.0, " ms"),
        _ => (value, ""),
    };
    let hundredths = (value.abs() * 100.0).round() as u64;
    let digits = match hundredths {
        1..100 if !hundredths.is_multiple_of(10) => 2,
        _ => u32::from(!(hundredths.saturating_add(5) / 10).is_multiple_of(10)),
    };
    format!("{}{}{unit}", if value < 0.0 { "−" } else { "" }, decimal(value.abs(), digits))
}

/// Returns a round number that is at least `value`, or 0 if `value` is not positive.
fn round_up(value: f64) -> f64 {
    let candidates =
        (0..19).flat_map(|power| [1, 2, 3, 4, 6].map(|digit| (digit * 10u64.pow(power)) as f64 / 1e3));
    [0.0].into_iter().chain(candidates).find(|round| *round >= value * 0.999).unwrap_or(value)
}

pub(super) fn curve_points(samples: &[(Nanos, f64)]) -> Vec<CurvePoint> {
    samples.iter().map(|&(position, value)| CurvePoint { position, value }).collect()
}

/// Adds the chart to the board, and returns the latest values of the dashboard and of reality.
pub(super) fn add(board: &mut Tracks, monitor: &Monitor<'_>, reality: &Reality) -> [Counter; 2] {
    let config = monitor.settings();
    let panel = &config.panel;
    let format = |value| format(value, &panel.truth);
    let step = panel.step.unwrap_or_else(|| config.auto_step(board.from, board.to));
    let mut graph = Graph::default();

    let truth = reality.series(&panel.truth, board.from);
    let actual = truth.last().map(|(_, value)| *value);
    if let Some(&(time, _)) = truth.last() {
        let label = text!("scene-prometheus-reality-is", value = format(actual), time = duration(time));
        graph.curves.push(Curve::new("reality", label, vec![curve_points(&truth)]).is_area(true));
    }

    // The page's panel explains an invalid query.
    let mut lines = monitor.query_range(&panel.query, board.from, board.to, step).unwrap_or_default();
    lines.iter_mut().for_each(|line| line.points.retain(|(_, value)| value.is_finite()));
    let latest =
        lines.iter().filter_map(|line| line.points.last()).filter(|(at, _)| at + step > monitor.run.now());
    let displayed = latest.map(|(_, value)| *value).next();
    let segments =
        lines.iter().take(MAX_LINES).rev().flat_map(|line| line.points.chunk_by(|a, b| b.0 - a.0 <= step));
    let label = match displayed {
        Some(_) => text!("scene-prometheus-dashboard-is", value = format(displayed)),
        None => text!("scene-prometheus-dashboard-empty"),
    };
    // With a long step there are too few values for a line, so each also gets a bar across its step.
    if let [line] = lines.as_slice()
        && step > config.scrape_interval
    {
        let bar = |&(at, value): &(u64, f64)| {
            vec![CurvePoint { position: at.saturating_sub(step), value }, CurvePoint { position: at, value }]
        };
        let bars = line.points.iter().map(bar).collect();
        graph.curves.push(Curve::new("", String::new(), bars).kind(CurveKind::Measurement).is_area(true));
    }
    graph.curves.push(
        Curve::new("dashboard", label, segments.map(curve_points).collect()).kind(CurveKind::Measurement),
    );

    let values = || graph.curves.iter().flat_map(|curve| &curve.segments).flatten().map(|point| point.value);
    let (low, high) = (-round_up(-values().fold(0.0, f64::min)), round_up(values().fold(0.0, f64::max)));
    let high = if high > 0.0 && panel.truth != "error_ratio" { high } else { high.max(1.0) };
    let level = |value: f64| GraphLevel { value, label: format(Some(value)) };
    graph.levels.push(level(low));
    if panel.query.contains("histogram_quantile") {
        let bounds = config
            .buckets
            .iter()
            .map(|bound| seconds(*bound))
            .filter(|bound| (high / 8.0..=high).contains(bound));
        graph.levels.extend(bounds.map(|bound| GraphLevel {
            value: bound,
            label: text!("scene-prometheus-bucket", bound = format(Some(bound))),
        }));
        graph.levels.push(GraphLevel { value: high, label: String::new() });
    } else {
        graph.levels.push(level(high));
    }
    board.graphs.push(graph);
    if panel.truth == "request_rate" {
        board.graphs.push(counter::graph(board, monitor, reality));
    }

    // A line that has ended looks like zero.
    let apparent = displayed.or(lines.iter().any(|line| !line.points.is_empty()).then_some(0.0));
    let misleads =
        apparent.zip(actual).is_some_and(|(apparent, actual)| (apparent - actual).abs() > TOLERANCE * actual);
    let tone = if misleads { Tone::Warning } else { Tone::Normal };
    let unit = |value: Option<f64>| match panel.truth.as_str() {
        "targets_up" if value.is_some() => text!("scene-prometheus-unit-up"),
        "error_ratio" if value.is_some() => text!("scene-prometheus-unit-errors"),
        _ => String::new(),
    };
    [
        Counter::new(text!("scene-prometheus-dashboard"), format(displayed)).unit(unit(displayed)).tone(tone),
        Counter::new(text!("scene-prometheus-reality"), format(actual)).unit(unit(actual)),
    ]
}
