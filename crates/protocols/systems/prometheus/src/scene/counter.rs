//! The strip below a chart of the request rate, which shows the counter that the rate is computed from.

use netsplit_sim::scene::{Curve, Graph, Tracks, count};
use netsplit_sim::text;

use super::{DROP_HUE, SAMPLE_HUE};
use crate::monitoring::metrics::REQUESTS;
use crate::monitoring::{Monitor, RuleKind};
use crate::reality::Reality;

/// The strip's height and its distance from the chart above it, as fractions of that chart's height.
const HEIGHT: f64 = 1.0;
const GAP: f64 = 0.25;

/// Adds the strip to a `graph` whose axis runs from 0 to `high`. A graph has only one vertical axis, so the
/// counter is scaled to fit below zero.
pub(super) fn add(graph: &mut Graph, high: f64, board: &Tracks, monitor: &Monitor<'_>, reality: &Reality) {
    let config = monitor.settings();
    let mut rules = config.rules.iter().filter(|rule| rule.kind == RuleKind::Recording);
    let (name, query, step) = match rules.find(|rule| config.panel.query.contains(&rule.name)) {
        Some(rule) => (rule.name.clone(), rule.name.clone(), config.evaluation_interval),
        None => {
            (text!("scene-prometheus-scraped-counter"), format!("sum({REQUESTS})"), config.scrape_interval)
        }
    };
    let lines = monitor.query_range(&query, board.from, board.to, step).unwrap_or_default();
    let mut samples = lines.into_iter().next().map(|line| line.points).unwrap_or_default();
    samples.retain(|(_, value)| value.is_finite());
    let actual = reality.counter_sum(board.from);

    let peak = actual.iter().chain(&samples).fold(1.0, |peak, (_, value)| value.max(peak));
    let place = |value: f64| high * (HEIGHT * (value / peak - 1.0) - GAP);
    let placed = |points: &[(u64, f64)]| points.iter().map(|(at, value)| (*at, place(*value))).collect();
    graph.levels.splice(0..0, [0.0, peak].map(|value| (place(value), count(value as u64))));
    graph.curves.push(Curve::new("", String::new(), vec![placed(&actual)]).is_area(true));
    let segments = samples.chunk_by(|a, b| b.0 - a.0 <= step).map(placed).collect();
    graph.curves.push(Curve::new("counter", name, segments).hue(SAMPLE_HUE));
    if let Some(drop) = samples.windows(2).rfind(|pair| pair[1].1 < pair[0].1) {
        let (from, to) = (count(drop[0].1 as u64), count(drop[1].1 as u64));
        let label = text!("scene-prometheus-drop", from = from, to = to);
        graph.curves.push(Curve::new("drop", label, vec![placed(drop)]).hue(DROP_HUE));
    }
}
