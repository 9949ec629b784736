//! Draws the outlines around changing sets of nodes, such as the in-sync replicas.

use netsplit_sim::scene::{Outline, Tone};

use crate::geometry::{Point, Rect, point};
use crate::metrics::bold;
use crate::painter::{Align, Painter, text_bounds};
use crate::picture::NodePlace;

const CORNER_RADIUS: f64 = 10.0;

/// Draws the outlines, and returns each closed path. An outline that would enclose a stranger is drawn around
/// each member separately.
pub(super) fn draw<'a>(painter: &mut Painter<'a>, nodes: &[NodePlace]) -> Vec<(&'a Outline, Vec<Point>)> {
    let mut drawn = Vec::new();
    for (index, outline) in painter.snapshot.scene.outlines.iter().enumerate() {
        // Later outlines are wider, so that shared edges stay visible.
        let margin = 1.0 + 3.0 * index as f64;
        let area = |node: &NodePlace| {
            node.footprint().trim_bottom(-2.0).grow(margin + if node.is_round { 0.0 } else { 2.0 })
        };
        let (members, others): (Vec<&NodePlace>, Vec<_>) =
            nodes.iter().partition(|node| outline.nodes.contains(&node.id));
        let areas: Vec<Rect> = members.into_iter().map(area).collect();
        let Some(bounds) = areas.iter().copied().reduce(Rect::union) else { continue };
        let mut hulls = vec![rounded_hull(&areas)];
        // An outline that marks its members as faulty must not cover even a part of another node.
        let reach = if outline.tone == Tone::Bad { 0.45 } else { 0.0 };
        let is_covered = |body: Rect| {
            (0..8).any(|step| {
                encloses(&hulls[0], body.center().orbit(body.height * reach, f64::from(step) / 8.0))
            })
        };
        if others.iter().any(|node| is_covered(node.body)) {
            hulls = areas.iter().map(|area| rounded_hull(&[*area])).collect();
        }
        painter.focus(true);
        let color = painter.color(outline.hue, outline.tone);
        let stroke = if index % 2 == 0 && outline.tone != Tone::Bad {
            color.stroke(1.4)
        } else {
            color.stroke(1.4).dashed()
        };
        for mut hull in hulls {
            painter.polygon(hull.clone(), Some(color.at(0.07)), Some(stroke));
            hull.push(hull[0]);
            drawn.push((outline, hull));
        }
        painter.anchor(&outline.id, bounds);
    }
    drawn
}

/// Writes each outline's name on its edge, as high up as there is room.
pub(super) fn draw_labels(painter: &mut Painter<'_>, drawn: &[(&Outline, Vec<Point>)], bounds: Rect) {
    painter.focus(true);
    for parts in drawn.chunk_by(|a, b| std::ptr::eq(a.0, b.0)) {
        let edges = parts.iter().flat_map(|(_, hull)| hull.windows(2));
        let mut spots: Vec<Point> = edges
            .filter(|edge| edge[0].distance(edge[1]) > CORNER_RADIUS)
            .map(|edge| edge[0].mix(edge[1], 0.5))
            .collect();
        netsplit_sim::small::sort_by_key(&mut spots, |spot| spot.y as u64);
        let mut places: Vec<(Point, Align)> = Vec::new();
        places.extend(spots.first().map(|top| (top.offset(0.0, -8.0), Align::Center)));
        places.extend(spots.iter().map(|spot| (*spot, Align::Center)));
        for spot in &spots {
            places.extend([(spot.offset(6.0, 0.0), Align::Left), (spot.offset(-6.0, 0.0), Align::Right)]);
        }
        let outline = parts[0].0;
        let (color, label) = (painter.color(outline.hue, outline.tone), painter.translate(&outline.label));
        places.retain(|(at, align)| painter.is_free(text_bounds(*at, *align, bold(11.5), &label).grow(2.0)));
        painter.text_at_first_fit(bounds, &places, bold(11.5), color, &label);
    }
}

/// Returns a positive number if the path from `a` through `b` to `c` turns clockwise on the screen.
fn turn(a: Point, b: Point, c: Point) -> f64 {
    (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x)
}

pub(super) fn encloses(hull: &[Point], at: Point) -> bool {
    hull.iter().zip(hull.iter().cycle().skip(1)).all(|(a, b)| turn(*a, *b, at) >= 0.0)
}

/// Returns the convex hull of rounded rectangles, clockwise. For each direction, it takes the corner that
/// reaches farthest.
pub(super) fn rounded_hull(areas: &[Rect]) -> Vec<Point> {
    const DIRECTIONS: u32 = 48;
    let inner = areas.iter().map(|area| area.grow(-CORNER_RADIUS));
    let corners: Vec<Point> = inner
        .flat_map(|a| {
            [point(a.x, a.y), point(a.right(), a.y), point(a.right(), a.bottom()), point(a.x, a.bottom())]
        })
        .collect();
    let support = |step: u32| {
        let turns = (f64::from(step) + 0.5) / f64::from(DIRECTIONS);
        let direction = point(0.0, 0.0).orbit(1.0, turns);
        let reach = |corner: &Point| corner.x * direction.x + corner.y * direction.y;
        let farthest = corners.iter().copied().reduce(|a, b| if reach(&b) > reach(&a) { b } else { a });
        farthest.unwrap_or_default().orbit(CORNER_RADIUS, turns)
    };
    (0..DIRECTIONS).map(support).collect()
}
