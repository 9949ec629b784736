//! The map of an overlay network: nodes on a ring of identifiers, with their pointers inside it and their labels outside.

mod layout;
mod links;

use netsplit_sim::scene::overlay::{LinkKind, RingOverlay};
use netsplit_sim::scene::{Chip, Span, SpanForm, Tone, Topology};

use self::layout::Layout;
use super::density::Density;
use super::{lines, nodes, partition};
use crate::geometry::{Point, Rect, point};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::picture::{NodePlace, Options, Picture};
use crate::shape::Color;
use crate::snapshot::Status;

/// A ring with more nodes than this names only those that a lookup or the spotlight involves.
const MAX_LABELED_NODES: usize = 64;
/// The widths and heights for a ring, best first. They have room for its labels, for a callout beside it, and for no more
/// than the names of ten nodes.
pub(crate) const SIZES: [(f64, f64); 3] = [(300.0, 215.0), (280.0, 160.0), (210.0, 160.0)];
const RANGE_WIDTH: f64 = 5.0;

pub(super) fn draw(
    painter: &mut Painter<'_>,
    topology: &Topology,
    ring: &RingOverlay,
    options: &Options,
    picture: &mut Picture,
) {
    let area = picture.map_area;
    let layout = Layout::new(ring, area);
    // A node's place is its identifier, so the user cannot move it.
    for (index, id) in topology.servers.iter().enumerate() {
        let body = Rect::around(layout.node(index), layout.node_radius * 2.0, layout.node_radius * 2.0);
        picture.nodes.push(NodePlace::circle(*id, body));
    }
    let has_successors = ring.links.iter().any(|link| link.kind == LinkKind::Successor);
    // Next to successor arrows, a solid circle would hide the gaps in the ring.
    let track = if has_successors { Color::LINE.stroke(1.0).dotted() } else { Color::LINE.stroke(2.0) };
    painter.circle(layout.center, layout.radius, None, Some(track));
    painter.anchor("ring", Rect::around(layout.center.orbit(layout.radius, 0.75), 8.0, 8.0));
    let faults = lines::draw_links(painter, picture, &[]);
    for span in ring.spans.iter().filter(|span| span.form != SpanForm::Point) {
        let (from, to) = (layout.key_turns(span.from), layout.key_turns(span.to));
        let arc = layout.center.arc(layout.radius, from, from + layout::clockwise(from, to));
        painter.line(arc, painter.color(span.hue, span.tone).stroke(RANGE_WIDTH));
    }
    let hops = links::draw(painter, &topology.servers, ring, &layout, picture);
    for place in &picture.nodes {
        match painter.snapshot.actor(place.id) {
            Some(actor) if actor.status == Status::Crashed && !layout.has_names() => {
                painter.cross(place.body.center(), layout.node_radius * 0.8, Color::BAD);
                painter.taken.push(place.body);
                painter.anchor(&actor.name, place.body);
            }
            Some(actor) => nodes::draw(painter, actor, place, Density::dots(layout.node_radius)),
            None => {}
        }
    }
    for span in ring.spans.iter().filter(|span| span.form == SpanForm::Point) {
        draw_key(painter, span, &layout);
    }
    links::draw_badges(painter, &hops);
    draw_labels(painter, &topology.servers, ring, &layout);
    partition::draw(painter, options, picture, &picture.nodes.clone(), area);
    lines::draw_labels(painter, &faults, area);
    let corner = point((layout.center.x - layout.radius * 1.8).max(area.x), area.y + 9.0);
    let title = painter.translate(&topology.title);
    painter.text_at_first_fit(area, &[(corner, Align::Left)], regular(11.5), Color::MUTED, &title);
}

fn draw_diamond(painter: &mut Painter<'_>, center: Point) {
    let corners = [0.0, 0.25, 0.5, 0.75].map(|turns| center.orbit(7.0, turns));
    painter.polygon(corners.to_vec(), Some(Color::INK.into()), Some(Color::STAGE.stroke(1.0)));
}

fn draw_key(painter: &mut Painter<'_>, span: &Span, layout: &Layout<'_>) {
    let turns = layout.key_turns(span.from);
    let is_on_node = !painter.is_free(Rect::around(layout.center.orbit(layout.radius, turns), 2.0, 2.0));
    let center =
        layout.center.orbit(layout.radius + if is_on_node { layout.node_radius + 2.0 } else { 0.0 }, turns);
    draw_diamond(painter, center);
    let area = Rect::around(center, 12.0, 12.0);
    painter.taken.push(area);
    let label = label_at(painter, layout, turns, bold(12.5), Color::INK, &painter.translate(&span.label));
    painter.anchor(&span.id, label.unwrap_or(area));
}

/// Writes a text outside the ring. A muted one must be close to it, and only one in plain ink may move inside.
fn label_at(
    painter: &mut Painter<'_>,
    layout: &Layout<'_>,
    turns: f64,
    font: Font,
    color: Color,
    text: &str,
) -> Option<Rect> {
    let outward = point(0.0, 0.0).orbit(1.0, turns);
    let place = |gap: f64| {
        let side = gap.signum();
        let edge = layout.center.orbit(layout.radius + layout.node_radius * side + gap, turns);
        let shift = (outward.x * 2.5).clamp(-1.0, 1.0) * font.width(text) / 2.0;
        let at = edge.offset(shift * side, outward.y * side * font.size / 2.0);
        let margin = font.width(text) / 2.0 + 1.0;
        (layout.area.inset(margin, 7.0).nearest(at), Align::Center)
    };
    let places = [4.0, 9.0, 16.0, 26.0, -6.0, -14.0, -28.0].map(place);
    let count = match color {
        Color::INK => places.len(),
        Color::MUTED => 2,
        _ => 4,
    };
    painter.text_at_first_fit(layout.area, &places[..count], font, color, text)
}

/// Writes the states of large nodes, or the names of small ones. The important ones get the first choice of places.
fn draw_labels(painter: &mut Painter<'_>, servers: &[u32], ring: &RingOverlay, layout: &Layout<'_>) {
    let hops = ring.links.iter().filter(|link| link.kind == LinkKind::Hop);
    let route: Vec<u32> = hops.flat_map(|link| [link.from, link.to]).collect();
    for wants_important in [true, false] {
        for (index, node) in servers.iter().enumerate() {
            let Some(actor) = painter.snapshot.actor(*node) else { continue };
            let is_up = actor.status != Status::Crashed;
            let is_important = route.contains(node)
                || ring.spans.iter().any(|span| span.to == u64::from(ring.identifiers[index]))
                || is_up && (actor.state.tone == Tone::Bad || painter.is_subject(&actor.name));
            let is_labeled = is_important
                || layout.has_names()
                || is_up && ring.spans.is_empty() && servers.len() <= MAX_LABELED_NODES;
            let text = if layout.has_names() { &actor.state.text } else { &actor.name };
            if is_labeled && is_important == wants_important && !text.is_empty() {
                let (font, ink) =
                    if is_important { (bold(12.0), Color::INK) } else { (regular(11.0), Color::MUTED) };
                label_at(painter, layout, layout.turns[index], font, tone_color(actor.state.tone, ink), text);
            }
        }
    }
}

/// Draws a legend's sample of the link or the span that has the chip's id.
pub(crate) fn draw_sample(painter: &mut Painter<'_>, ring: &RingOverlay, chip: &Chip, area: Rect) {
    let across = vec![area.center().offset(-9.0, 0.0), area.center().offset(9.0, 0.0)];
    let color = painter.color(chip.hue, chip.tone);
    match ring.spans.iter().find(|span| span.id == chip.id) {
        Some(span) if span.form == SpanForm::Point => draw_diamond(painter, area.center()),
        Some(_) => painter.line(across, color.stroke(RANGE_WIDTH)),
        None => {
            let kind = ring.links.iter().rfind(|link| link.id == chip.id).map(|link| link.kind);
            links::stroke(painter, kind.unwrap_or_default(), across, color, 1.0);
        }
    }
}
