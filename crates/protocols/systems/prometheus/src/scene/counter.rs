//! The chart of the counter that a request rate is computed from.

use netsplit_sim::scene::{Curve, CurveKind, Graph, GraphLevel, Tracks, count};
use netsplit_sim::text;

use super::graph::curve_points;
use crate::monitoring::metrics::REQUESTS;
use crate::monitoring::{Monitor, RuleKind};
use crate::reality::Reality;

pub(super) fn graph(board: &Tracks, monitor: &Monitor<'_>, reality: &Reality) -> Graph {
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
    let mut graph = Graph::default();
    graph.levels.extend([0.0, peak].map(|value| GraphLevel { value, label: count(value as u64) }));
    graph.curves.push(Curve::new("", String::new(), vec![curve_points(&actual)]).is_area(true));
    let segments = samples.chunk_by(|a, b| b.0 - a.0 <= step).map(curve_points).collect();
    graph.curves.push(Curve::new("counter", name, segments).kind(CurveKind::Measurement));
    if let Some(drop) = samples.windows(2).rfind(|pair| pair[1].1 < pair[0].1) {
        let (from, to) = (count(drop[0].1 as u64), count(drop[1].1 as u64));
        let label = text!("scene-prometheus-drop", from = from, to = to);
        graph.curves.push(Curve::new("drop", label, vec![curve_points(drop)]).kind(CurveKind::Highlight));
    }
    graph
}
