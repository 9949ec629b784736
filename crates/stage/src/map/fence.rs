//! Draws a closed zigzag line around the nodes that a partition has cut off, where no straight line separates them.
//!
//! An *island* is as many of a side's nodes as one line can enclose without touching a stranger. Its label names a node on
//! another island of its side, because the two can still reach each other.

use netsplit_sim::text;

use super::outlines::{encloses, rounded_hull};
use super::partition::{LABEL_FONT, draw_zigzag};
use super::sides::quorum_label;
use crate::geometry::{Point, Rect};
use crate::painter::{Align, Painter};
use crate::picture::NodePlace;
use crate::shape::Color;
use crate::snapshot::Status;

const TOOTH_HEIGHT: f64 = 4.5;
/// The space between a fence and what it encloses.
const MARGIN: f64 = 3.5;
/// Nodes that are farther apart have separate fences, because the other side's lines may run between them.
const MAX_GAP: f64 = 90.0;
/// The nodes of a larger side are only shaded, because their fences would be a tangle.
const MAX_FENCED_NODES: usize = 16;

struct Island<'a> {
    nodes: Vec<&'a NodePlace>,
    areas: Vec<Rect>,
}

/// Fences in each of the `sides` but the last, with the labels inside `area`.
pub(super) fn draw(painter: &mut Painter<'_>, sides: &[Vec<u32>], nodes: &[NodePlace], area: Rect) {
    let shades = [Color::BAD, Color::WARNING, Color::MUTED].into_iter().cycle();
    for (side, shade) in sides[..sides.len() - 1].iter().zip(shades) {
        let (members, strangers): (Vec<&NodePlace>, Vec<_>) =
            nodes.iter().partition(|it| side.contains(&it.id));
        if members.len() > MAX_FENCED_NODES {
            for node in members {
                painter.fill(node.body.grow(MARGIN), node.body.height, shade.at(0.3));
                painter.anchor("partition", node.body);
            }
            continue;
        }
        let islands = islands(painter, &members, &strangers);
        for (index, island) in islands.iter().enumerate().rev() {
            let hull = closed_hull(&island.areas);
            // The clients come first, and a quorum is about servers.
            let is_main = index == islands.len() - 1;
            let quorum = quorum_label(painter, side).filter(|_| is_main);
            let partner = islands.iter().rfind(|other| other.nodes[0].id != island.nodes[0].id);
            let texts = label_texts(painter, island, partner, quorum);
            let _ = texts.iter().any(|text| label(painter, &hull, text, area, &is_nearest_to(side, nodes)));
            painter.polygon(hull.clone(), Some(shade.at(0.06)), None);
            draw_zigzag(painter, &hull, TOOTH_HEIGHT);
            painter.anchor("partition", island.areas[0]);
        }
    }
    let rest = &sides[sides.len() - 1];
    if let Some(text) = quorum_label(painter, rest) {
        let snapshot = painter.snapshot;
        let is_running =
            |id: u32| snapshot.actor(id).is_some_and(|it| it.status == Status::Up && !it.is_client);
        let servers = nodes.iter().filter(|node| rest.contains(&node.id) && is_running(node.id));
        let mut hulls = servers.map(|node| closed_hull(&[node.footprint()]));
        let _ = hulls.any(|hull| label(painter, &hull, &text, area, &is_nearest_to(rest, nodes)));
    }
}

/// Returns the labels for an island, longest first.
fn label_texts(
    painter: &Painter<'_>,
    island: &Island<'_>,
    partner: Option<&Island<'_>>,
    quorum: Option<String>,
) -> Vec<String> {
    let name = |node: &NodePlace| painter.snapshot.actor(node.id).map_or("", |it| &it.name);
    let text = painter.translate(&match (partner, &island.nodes[..]) {
        (Some(partner), _) => text!("scene-side-cut-off-with", node = name(partner.nodes[0])),
        (None, [node]) => text!("scene-node-cut-off", node = name(node)),
        (None, [a, b]) => text!("scene-pair-cut-off", first = name(a), second = name(b)),
        (None, _) => text!("scene-side-cut-off"),
    });
    let short = painter.translate(&text!("scene-side-cut-off"));
    let with_quorum = quorum.map(|quorum| [&text, &short].map(|name| format!("{name} · {quorum}")));
    with_quorum.into_iter().flatten().chain([text, short]).collect()
}

fn closed_hull(areas: &[Rect]) -> Vec<Point> {
    let mut hull = rounded_hull(areas);
    hull.push(hull[0]);
    hull
}

/// Returns the area of a node with its crown, its state and a margin.
fn extent<'a>(
    painter: &Painter<'_>,
    node: &NodePlace,
    all: impl Iterator<Item = &'a &'a NodePlace> + Clone,
) -> Rect {
    let distance =
        |node: &NodePlace, area: &Rect| area.nearest(node.body.center()).distance(node.body.center());
    // The cells of neighbors in a circle overlap.
    let is_own = |area: &Rect| {
        let is_closer = |other: &&NodePlace| {
            other.cell.contains(area.center()) && distance(other, area) < distance(node, area)
        };
        node.cell.contains(area.center()) && !all.clone().any(is_closer)
    };
    let parts =
        painter.text_areas().chain(painter.crowns.iter().copied()).filter(is_own).map(|it| it.grow(2.0));
    parts.fold(node.body.grow(if node.is_round { MARGIN } else { -1.0 }), Rect::union).grow(MARGIN)
}

fn islands<'a>(
    painter: &Painter<'_>,
    members: &[&'a NodePlace],
    strangers: &[&NodePlace],
) -> Vec<Island<'a>> {
    let is_clear = |areas: &[Rect]| {
        let hull = closed_hull(areas);
        let is_touched = |area: Rect| {
            encloses(&hull, area.center()) || hull.array_windows().any(|[a, b]| area.is_crossed_by(*a, *b))
        };
        !strangers.iter().any(|node| {
            is_touched(if node.is_round { node.footprint().grow(-2.0 * MARGIN) } else { node.body })
        })
    };
    let mut islands: Vec<Island<'a>> = Vec::new();
    for node in members {
        let area = extent(painter, node, strangers.iter().chain(members));
        let is_near =
            |island: &Island<'_>| island.areas.iter().any(|other| other.grow(MAX_GAP).overlaps(area));
        match islands
            .iter_mut()
            .find(|island| is_near(island) && is_clear(&[&island.areas[..], &[area]].concat()))
        {
            Some(island) => {
                island.nodes.push(node);
                island.areas.push(area);
            }
            None => islands.push(Island { nodes: vec![node], areas: vec![area] }),
        }
    }
    islands
}

/// Returns a test of whether the node that is nearest to a point is on `side`, so that a label there is about that side.
fn is_nearest_to(side: &[u32], nodes: &[NodePlace]) -> impl Fn(Point) -> bool {
    |at| {
        let nearest = nodes.iter().min_by_key(|node| node.footprint().nearest(at).distance(at) as u64);
        nearest.is_some_and(|node| side.contains(&node.id))
    }
}

/// Writes a whole label beside a fence, or else on it, at a place that `is_allowed`. Returns whether there was room.
fn label(
    painter: &mut Painter<'_>,
    hull: &[Point],
    text: &str,
    bounds: Rect,
    is_allowed: &dyn Fn(Point) -> bool,
) -> bool {
    let mut edges: Vec<&[Point; 2]> =
        hull.array_windows().filter(|[a, b]| a.distance(*b) > 2.0 * MARGIN).collect();
    netsplit_sim::small::sort_by_key(&mut edges, |[a, b]| (a.y + b.y) as u64);
    let mut places = Vec::new();
    for (share, fraction) in [(1.0, 0.5), (1.0, 0.1), (1.0, 0.9), (0.0, 0.5)] {
        places.extend(edges.iter().map(|[a, b]| {
            let direction = a.direction(*b);
            let reach = LABEL_FONT.width(text) * direction.y.abs() + LABEL_FONT.size * direction.x.abs();
            (
                a.mix(*b, fraction).step(direction, 0.0, -share * (reach / 2.0 + TOOTH_HEIGHT + 1.5)),
                Align::Center,
            )
        }));
    }
    places.retain(|(at, _)| is_allowed(*at));
    let fits = painter.find_place(bounds, &places, LABEL_FONT, text).is_some_and(|(_, found)| found == text);
    fits && painter.text_at_first_fit(bounds, &places, LABEL_FONT, Color::BAD, text).is_some()
}
