//! Draws the pointers and hops between the nodes of a ring.

use netsplit_sim::math::sqrt;
use netsplit_sim::network::DirectedLink;
use netsplit_sim::scene::Tone;
use netsplit_sim::scene::overlay::{Link, LinkKind, RingOverlay};

use super::layout::{Layout, clockwise};
use crate::boards::routing::{BADGE_RADIUS, draw_badge};
use crate::geometry::{Point, Rect, smoothstep};
use crate::painter::Painter;
use crate::picture::Picture;
use crate::shape::Color;

/// The distance between the points of a curve.
const STEP: f64 = 2.5;

/// Draws the links, and returns the hops with their paths.
pub(super) fn draw<'a>(
    painter: &mut Painter<'_>,
    servers: &[u32],
    ring: &'a RingOverlay,
    layout: &Layout<'_>,
    picture: &mut Picture,
) -> Vec<(&'a Link, Vec<Point>)> {
    let mut hops = Vec::new();
    let index = |node: u32| servers.iter().position(|server| *server == node);
    for link in &ring.links {
        let Some((from, to)) = index(link.from).zip(index(link.to)) else { continue };
        let mut points = path(layout, link.kind, from, to);
        let ends = [layout.node(from), layout.node(to)];
        points.retain(|at| ends.iter().all(|end| at.distance(*end) > layout.node_radius + 1.0));
        let [first, .., last] = points[..] else { continue };
        let middle = points[points.len() / 2];
        let is_neutral = link.hue == 0 && link.tone == Tone::Normal;
        if !is_neutral && (link.kind == LinkKind::Hop || layout.has_names()) {
            painter.key_lines.extend([[first, middle], [middle, last]]);
        }
        let is_faint = is_neutral && link.kind != LinkKind::Successor;
        let color = if is_faint { Color::STRONG_LINE } else { painter.color(link.hue, link.tone) };
        let is_thin = is_faint
            || if link.kind == LinkKind::Hop { link.tone != Tone::Normal } else { !layout.has_names() };
        painter.anchor(&link.id, Rect::around(middle, 12.0, 12.0));
        if link.kind == LinkKind::Predecessor {
            // The nodes' labels are outside the ring too.
            painter.taken.extend(points.iter().step_by(3).map(|at| Rect::around(*at, 3.0, 3.0)));
        }
        painter.record_link(picture, [link.from, link.to], &points);
        if link.kind == LinkKind::Hop {
            picture.lines.push(DirectedLink { from: link.from, to: link.to });
            hops.push((link, points.clone()));
        }
        stroke(painter, link.kind, points, color, if is_thin { 0.6 } else { 1.0 });
    }
    hops
}

fn curve(length: f64, point_at: &dyn Fn(f64) -> Point) -> Vec<Point> {
    let steps = (length / STEP) as u32 + 1;
    (0..=steps).map(|step| point_at(f64::from(step) / f64::from(steps))).collect()
}

/// Returns the path between the centers of two nodes.
fn path(layout: &Layout<'_>, kind: LinkKind, from: usize, to: usize) -> Vec<Point> {
    let Layout { center, radius, node_radius, .. } = *layout;
    let (start, end, turns) = (layout.node(from), layout.node(to), layout.turns[from]);
    let angle = clockwise(turns, layout.turns[to]);
    if from == to {
        let size = node_radius * 1.3 + 4.0;
        return curve(size * 6.0, &|part| center.orbit(radius - size, turns).orbit(size, turns + part));
    }
    if matches!(kind, LinkKind::Hop | LinkKind::Shortcut) {
        // A short line bends inward, around the nodes that it passes.
        let middle = start.mix(end, 0.5);
        let bend = (middle.distance(center) - (radius - node_radius - 24.0)).max(0.0);
        let control = middle.step(middle.direction(center), bend * 2.0, 0.0);
        return curve(start.distance(end) + bend * 2.0, &|part| {
            start.mix(control, part).mix(control.mix(end, part), part)
        });
    }
    if kind == LinkKind::Predecessor {
        let (angle, height) = (1.0 - angle, node_radius + 8.0);
        return curve(radius * angle * 7.0 + height * 3.0, &|part| {
            layout.area.grow(-2.0).nearest(arch(layout, turns, -angle, height, part))
        });
    }
    let depth = match kind {
        LinkKind::Successor if to == (from + 1) % layout.turns.len() => 0.0,
        LinkKind::Successor => (node_radius * 1.7).max(9.0) + radius * angle * 0.25,
        _ => (node_radius * 2.1).max(14.0) + radius * angle * 0.45,
    };
    curve(radius * angle * 7.0 + depth * 3.0, &|part| arch(layout, turns, angle, -depth, part))
}

/// Returns a point of a curve that spans `angle` and rises `height` outside the ring. The curve leaves the ring steeply,
/// to clear the neighbors of its ends.
fn arch(layout: &Layout<'_>, start: f64, angle: f64, height: f64, part: f64) -> Point {
    let along = smoothstep(part);
    let rise = height * 2.0 * sqrt(along * (1.0 - along).max(0.0));
    layout.center.orbit(layout.radius + rise, start + angle * along)
}

/// Draws a path in the style of a kind of link. `weight` scales the line and its arrowhead.
pub(super) fn stroke(
    painter: &mut Painter<'_>,
    kind: LinkKind,
    mut points: Vec<Point>,
    color: Color,
    weight: f64,
) {
    let line = match kind {
        LinkKind::Shortcut => return painter.line(points, color.stroke(1.3).dotted()),
        LinkKind::Backup => color.stroke(1.7 * weight).dashed(),
        _ => color.stroke(2.4 * weight),
    };
    let ([first, .., tip], size) = (&points[..], 3.0 + 6.0 * weight) else { return };
    let (first, tip) = (*first, *tip);
    while points.pop_if(|at| at.distance(tip) < size).is_some() {}
    let base = points.last().copied().unwrap_or(first);
    points.push(tip.step(tip.direction(base), size * 0.7, 0.0));
    painter.line(points, line);
    painter.arrowhead(base, tip, size, color);
}

/// Puts each hop's number on its path, and then the icons of the hops that have failed.
pub(super) fn draw_badges(painter: &mut Painter<'_>, hops: &[(&Link, Vec<Point>)]) {
    for is_icon in [false, true] {
        for (link, points) in hops.iter().filter(|(link, _)| link.label.is_empty() == is_icon) {
            let mut places = [5, 4, 6, 3, 7].into_iter().map(|tenths| points[points.len() * tenths / 10]);
            let size = BADGE_RADIUS * 2.0;
            if let Some(at) = places.find(|at| painter.is_free(Rect::around(*at, size, size))) {
                painter.circle(at, BADGE_RADIUS + 1.0, Some(Color::STAGE.into()), None);
                // The badge hides the lines behind it.
                painter.segments.retain(|segment| segment.from.distance(at) > BADGE_RADIUS + STEP);
                draw_badge(painter, at, &link.label, link.hue, link.tone);
            }
        }
    }
}
