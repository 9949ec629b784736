//! Draws the lanes' names. They stand in for the map, so they show faults, and the user clicks them to reach a node.

use netsplit_sim::scene::{Header, Layout, Note, SpaceTime, Tone};
use netsplit_sim::text;

use super::plot::Plot;
use crate::boards::headers;
use crate::geometry::{Rect, point, rect};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;
use crate::snapshot::{Actor, LinkState, Partition, Snapshot};

const NAME_FONT: Font = bold(13.0);
const NOTE_FONT: Font = regular(11.0);
const CARD_HEIGHT: f64 = 26.0;
const GAP: f64 = 5.0;
/// The width that a wide board keeps for a note such as "crashed", so that the plot does not shift.
const MIN_NOTE_WIDTH: f64 = 56.0;
/// The space before the plot in which faulty links are drawn.
const GUTTER: f64 = 10.0;

fn card_width(name: &str) -> f64 {
    (NAME_FONT.width(name) + 10.0).max(CARD_HEIGHT)
}

pub(super) fn width(painter: &Painter<'_>, diagram: &SpaceTime, board_width: f64, is_wide: bool) -> f64 {
    let width = |header: &Header| {
        let card = card_width(&headers::name(painter.snapshot, header, false));
        let note = NOTE_FONT.width(&painter.translate(&header.note.text));
        if is_wide { card + GAP + note.max(MIN_NOTE_WIDTH) } else { card.max(note) }
    };
    diagram.lanes.iter().map(|lane| width(&lane.header)).fold(0.0, f64::max).min(board_width * 0.2) + GUTTER
}

pub(super) fn draw(painter: &mut Painter<'_>, plot: &Plot<'_>, left: f64) {
    let (snapshot, pitch) = (painter.snapshot, plot.pitch());
    for (index, lane) in plot.diagram.lanes.iter().enumerate() {
        let cell = rect(left, plot.y(index) - pitch / 2.0, plot.area.x - GUTTER - left, pitch);
        let card = draw_header(painter, &lane.header, cell);
        // The trailer is a better target for a callout, if there is one.
        if lane.note.text.is_empty() {
            painter.anchor(&lane.header.id, card);
        }
        if lane.header.node.is_none() && !painter.is_editable {
            nodes_without_lanes(snapshot, plot.diagram).for_each(|actor| painter.anchor(&actor.name, card));
        }
    }
    draw_network_faults(painter, plot, left);
}

/// Draws a name with its note beside or below it, and returns the bounds of the name.
fn draw_header(painter: &mut Painter<'_>, header: &Header, cell: Rect) -> Rect {
    let actor = header.node.and_then(|node| painter.snapshot.actor(node));
    let name = headers::name(painter.snapshot, header, false);
    let note = match actor {
        Some(actor) if actor.has_fault() => Note::new(actor.state.text.clone(), Tone::Bad),
        // Menus and the event log use the node's own name.
        Some(actor) if painter.is_editable && actor.name != name && header.note.text.is_empty() => {
            actor.name.clone().into()
        }
        _ => Note::new(painter.translate(&header.note.text), header.note.tone),
    };
    let width = card_width(&name).min(cell.width);
    let is_stacked = cell.width - width < MIN_NOTE_WIDTH && cell.height >= 33.0;
    let height = (cell.height - if is_stacked { 15.0 } else { 1.0 }).min(CARD_HEIGHT);
    let lift = if is_stacked { (height / 2.0 + 14.0 - cell.height / 2.0).max(0.0) } else { 0.0 };
    let card = rect(cell.x, cell.center().y - height / 2.0 - lift, width, height);
    draw_card(painter, card, &name, actor, header.hue);
    let places = [point(card.right() + GAP, card.center().y), point(card.x, card.bottom() + 7.5)];
    painter.taken.push(card);
    let color = tone_color(note.tone, Color::FAINT);
    let bounds = cell.trim_right(-GUTTER);
    painter.text_at_first_fit(bounds, &places.map(|at| (at, Align::Left)), NOTE_FONT, color, &note.text);
    card
}

fn draw_card(painter: &mut Painter<'_>, card: Rect, name: &str, actor: Option<&Actor>, hue: u32) {
    let has_fault = actor.is_some_and(Actor::has_fault);
    if let Some(actor) = actor {
        let color = if hue == 0 { Color::STRONG_LINE } else { painter.color(hue, Tone::Normal) };
        let stroke = if has_fault { Color::BAD.stroke(1.5).dashed() } else { color.stroke(1.2) };
        painter.panel(card, card.height / 2.0, Color::RAISED, stroke);
        painter.place_node(actor.id, card);
    }
    let fits = |font: &Font| font.size <= card.height && font.width(name) <= card.width;
    if let Some(font) = [NAME_FONT, NOTE_FONT].into_iter().find(fits) {
        let ink = if has_fault { Color::BAD } else { Color::INK };
        painter.text(card.center(), Align::Center, font, ink, name);
    }
}

fn draw_zigzag(painter: &mut Painter<'_>, left: f64, y: f64, width: f64) {
    let area = rect(left, y - 2.0, width, 4.0);
    let corner = |step: u32| point(left + f64::from(step) * 5.0, area.y + f64::from(step % 2) * area.height);
    painter.line((0..=(width / 5.0) as u32).map(corner).collect(), Color::BAD.stroke(1.6));
    painter.anchor("partition", area);
}

/// Draws a zigzag between the names on different sides. If the sides alternate, that would make every node look
/// isolated, so each lane is labeled with its side instead.
fn draw_partition(painter: &mut Painter<'_>, plot: &Plot<'_>, partition: &Partition, left: f64) {
    let lanes = &plot.diagram.lanes;
    let side_of = |lane: usize| partition.side_of(lanes[lane].header.node?);
    let borders =
        (1..lanes.len()).filter(|lane| side_of(lane - 1).zip(side_of(*lane)).is_some_and(|(a, b)| a != b));
    let has_room = plot.pitch() >= NOTE_FONT.size + GAP && painter.snapshot.partitions.len() == 1;
    if !has_room || borders.clone().count() <= partition.sides.len() {
        for lane in borders {
            draw_zigzag(painter, left, plot.y(lane) - plot.pitch() / 2.0, plot.area.x - left);
        }
        return;
    }
    for (lane, side) in (0..lanes.len()).filter_map(|lane| Some((lane, side_of(lane)?))) {
        let label = painter.translate(&text!("space-time-board-side", number = side + 1));
        let at = point(plot.area.x, plot.y(lane) - 9.0);
        if let Some(bounds) =
            painter.text_at_first_fit(plot.area, &[(at, Align::Left)], NOTE_FONT, Color::BAD, &label)
        {
            draw_zigzag(painter, at.x, plot.y(lane), bounds.width);
        }
    }
}

/// Draws the partitions, and a bracket for each faulty link.
fn draw_network_faults(painter: &mut Painter<'_>, plot: &Plot<'_>, left: f64) {
    let (snapshot, lanes) = (painter.snapshot, &plot.diagram.lanes);
    for partition in &snapshot.partitions {
        draw_partition(painter, plot, partition, left);
    }
    let y_of = |node| lanes.iter().position(|lane| lane.header.node == Some(node)).map(|lane| plot.y(lane));
    for link in &snapshot.links {
        let color = match link.state {
            LinkState::Cut | LinkState::OneWayCut => Color::BAD,
            LinkState::Degraded(_) => Color::WARNING,
            _ => continue,
        };
        if painter.is_editable
            && let Some((from, to)) = y_of(link.ends.from).zip(y_of(link.ends.to))
        {
            let (inner, outer) = (plot.area.x, plot.area.x - GAP);
            let corners = vec![point(inner, from), point(outer, from), point(outer, to), point(inner, to)];
            painter.line(corners, color.stroke(1.4).dashed());
        }
    }
}

fn nodes_without_lanes<'a>(snapshot: &'a Snapshot, diagram: &SpaceTime) -> impl Iterator<Item = &'a Actor> {
    snapshot.actors.iter().filter(|actor| diagram.lanes.iter().all(|lane| lane.header.node != Some(actor.id)))
}

/// Draws the nodes that have no lane of their own in a row at the bottom, if the user may want to reach them.
pub(super) fn draw_nodes_without_lanes(painter: &mut Painter<'_>, diagram: &SpaceTime, area: &mut Rect) {
    let count = nodes_without_lanes(painter.snapshot, diagram).count();
    if count == 0 || !painter.is_editable || painter.snapshot.scene.layout != Layout::BoardOnly {
        return;
    }
    area.height -= CARD_HEIGHT;
    let step = (area.width / count as f64).min(42.0);
    for (index, actor) in nodes_without_lanes(painter.snapshot, diagram).enumerate() {
        let card = rect(area.x + index as f64 * step, area.bottom() + 4.0, step * 0.85, CARD_HEIGHT - 4.0);
        draw_card(painter, card, &actor.name, Some(actor), 0);
    }
}
