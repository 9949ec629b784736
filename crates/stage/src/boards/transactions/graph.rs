//! The dependencies between transactions. Two transactions face each other, with the labels on their arrows. More of
//! them form a ring, with the labels beside it.

use netsplit_sim::scene::transactions::{DependencyEdge, DependencyGraph};
use netsplit_sim::scene::{Chip, Tone};
use netsplit_sim::text;

use super::{Scale, draw_heading, elide, wrap};
use crate::geometry::{Point, Rect, point};
use crate::metrics::bold;
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;

const CURVE_SEGMENTS: u8 = 12;
/// The height on a roomy board whose rows do not need the space. It is constant, so that the graph stays in place.
const ROOMY_HEIGHT: f64 = 176.0;

/// Returns the graph's height, if the rows can do without `spare`.
pub(super) fn height(graph: &DependencyGraph, spare: f64, scale: Scale) -> f64 {
    let (compact, roomy) = match graph.vertices.len() {
        0 => (44.0, 58.0),
        1 | 2 => (98.0, 140.0),
        _ => (124.0, 156.0),
    };
    if scale.is_roomy { spare.clamp(roomy, ROOMY_HEIGHT) } else { compact }
}

pub(super) fn draw(painter: &mut Painter<'_>, graph: &DependencyGraph, area: Rect, scale: Scale) {
    let mut body = area.trim_top(scale.heading_height);
    let (mut hidden, mut footer) = (0, body);
    if !graph.vertices.is_empty() {
        body.height -= scale.line_height + scale.margin;
        footer = footer.trim_top(body.height);
        hidden = draw_edges(painter, graph, body, scale);
        painter.taken.push(body);
    }
    let conclusion = painter.translate(&graph.conclusion.text);
    let font = if graph.conclusion.tone == Tone::Normal { scale.small_font } else { bold(scale.font.size) };
    let color = tone_color(graph.conclusion.tone, Color::MUTED);
    painter.fitted(footer.center(), Align::Center, footer.width, font, color, &conclusion);
    let more = (hidden > 0).then(|| text!("scene-more", count = hidden));
    draw_heading(painter, [&graph.title, &graph.subtitle], more, area, scale);
    painter.anchor(&graph.id, area);
}

/// Draws the vertices and the edges, and returns the number of labels that did not fit.
fn draw_edges(painter: &mut Painter<'_>, graph: &DependencyGraph, area: Rect, scale: Scale) -> usize {
    let count = graph.vertices.len();
    let radius = if count > 2 { area.height * 0.14 } else { scale.margin + 6.0 };
    let ring = Rect { width: area.height, ..area };
    let center = |index: usize| {
        if count > 2 {
            return ring.center().orbit(ring.width / 2.0 - radius, index as f64 / count as f64);
        }
        let reach = (area.width / 2.0 - radius).min(200.0);
        area.center().offset(if index == 0 { -reach } else { reach }, 0.0)
    };
    let bend = if count > 2 { 4.0 } else { area.height * 0.17 };
    for DependencyEdge { from, to, .. } in &graph.edges {
        let points = curve(center(*from), center(*to), radius, bend);
        painter.arrow(points, 1.7, tone_color(graph.tone, Color::MUTED));
    }
    for (index, vertex) in graph.vertices.iter().enumerate() {
        draw_vertex(painter, vertex, center(index), radius);
    }
    if count > 2 {
        return draw_list(painter, graph, area.trim_left(ring.width + scale.margin), scale);
    }
    for DependencyEdge { from, to, label } in &graph.edges {
        // A long label has to clear the circles as well as its arrow.
        let rise = (bend + scale.line_height * 0.7).max(radius + scale.small_font.size / 2.0 + 3.0);
        let at = area.center().offset(0.0, if from < to { -rise } else { rise });
        let label = elide(scale.small_font, &painter.translate(label), area.width);
        painter.text(at, Align::Center, scale.small_font, Color::INK, &label);
    }
    0
}

/// Returns a curve between two circles that bends to its left, and so leaves room for one in the other direction.
fn curve(from: Point, to: Point, radius: f64, bend: f64) -> Vec<Point> {
    let (direction, length) = (from.direction(to), from.distance(to) - radius * 2.0 - 2.0);
    let at = |step: u8| {
        let share = f64::from(step) / f64::from(CURVE_SEGMENTS);
        from.step(direction, radius + 1.0 + length * share, -bend * (0.5 + 2.0 * share * (1.0 - share)))
    };
    (0..=CURVE_SEGMENTS).map(at).collect()
}

fn draw_vertex(painter: &mut Painter<'_>, vertex: &Chip, center: Point, radius: f64) {
    let color = painter.color(vertex.hue, vertex.tone);
    painter.circle(center, radius, Some(color.at(0.16)), Some(color.stroke(1.7)));
    let places = [(center, Align::Center)];
    let bounds = Rect::around(center, radius * 3.0, radius * 2.0);
    painter.text_at_first_fit(bounds, &places, bold((radius * 0.8).max(11.0)), Color::INK, &vertex.label);
}

/// Lists the labels, and returns the number of those that did not fit.
fn draw_list(painter: &mut Painter<'_>, graph: &DependencyGraph, area: Rect, scale: Scale) -> usize {
    let line_height = if scale.is_roomy { scale.line_height } else { 13.0 };
    let capacity = (area.height / line_height) as usize;
    let lines_per_label = (capacity / graph.edges.len().max(1)).max(1);
    let mut lines = Vec::new();
    for DependencyEdge { label, .. } in graph.edges.iter().take(capacity) {
        lines.extend(wrap(scale.small_font, &painter.translate(label), area.width, lines_per_label));
    }
    let top = area.center().y - (lines.len() as f64 - 1.0) * line_height / 2.0;
    for (index, line) in lines.iter().enumerate() {
        let at = point(area.x, top + index as f64 * line_height);
        painter.text(at, Align::Left, scale.small_font, Color::INK, line);
    }
    graph.edges.len().saturating_sub(capacity)
}
