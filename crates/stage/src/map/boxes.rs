//! Draws the boxes around groups, and the stripes that cross them.

use netsplit_sim::scene::{Note, StripeCell, Tone};
use netsplit_sim::text;

use super::place::{PlacedBox, PlacedStripes};
use super::plan::Plan;
use crate::geometry::{Rect, point, rect};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::picture::{BoxPlace, NodePlace};
use crate::shape::Color;

/// Returns whether a box is marked as failed. A box with a single server leaves that to the node.
fn has_failed(painter: &Painter<'_>, nodes: &[u32]) -> bool {
    nodes.len() > 1 && painter.snapshot.are_all_crashed(nodes)
}

fn focus(painter: &mut Painter<'_>, nodes: &[u32], bright_nodes: &[u32]) {
    painter.focus(has_failed(painter, nodes) || nodes.iter().any(|node| bright_nodes.contains(node)));
}

pub(super) fn draw_frames(
    painter: &mut Painter<'_>,
    boxes: &[PlacedBox<'_>],
    bright_nodes: &[u32],
) -> Vec<BoxPlace> {
    let mut places = Vec::new();
    for &PlacedBox { group, ref title, area, header } in boxes {
        let mut nodes = group.all_nodes();
        nodes.retain(|id| painter.snapshot.actor(*id).is_some());
        focus(painter, &nodes, bright_nodes);
        let corner = (header.height / 2.0).max(3.0);
        if has_failed(painter, &nodes) {
            painter.panel(area, corner, Color::BAD.at(0.09), Color::BAD.stroke(1.8));
        } else if group.hue == 0 {
            let border = if painter.is_subject(&group.id) { Color::STRONG_LINE } else { Color::LINE };
            painter.panel(area, corner, Color::INK.at(0.025), border.stroke(1.0));
        } else {
            let color = painter.color(group.hue, Tone::Normal);
            painter.panel(area, corner, color.at(0.06), color.stroke(1.0).faded(0.6));
        }
        painter.anchor(&group.id, area);
        places.push(BoxPlace { id: group.id.clone(), label: painter.translate(title), area, header, nodes });
    }
    places
}

pub(super) fn draw_titles(
    painter: &mut Painter<'_>,
    boxes: &[PlacedBox<'_>],
    &Plan { density, flows_down, .. }: &Plan<'_>,
    bright_nodes: &[u32],
) {
    for PlacedBox { group, title, header, .. } in boxes.iter().filter(|placed| placed.header.height > 0.0) {
        let nodes = group.all_nodes();
        focus(painter, &nodes, bright_nodes);
        let has_failed = has_failed(painter, &nodes);
        let room = header.trim(density.gap + 3.0, 0.0, density.gap, 0.0);
        let (at, label) = (point(room.x, room.center().y + 1.5), painter.translate(title));
        let font =
            bold(if density.shows_kinds() && bold(13.0).width(&label) <= room.width { 13.0 } else { 11.0 });
        let ink = if has_failed { Color::BAD } else { Color::INK };
        let Some(title) = painter.fitted(at, Align::Left, room.width, font, ink, &label) else { continue };
        let failure = Note::new(text!("scene-box-down"), Tone::Bad);
        let note = if has_failed && group.note.tone != Tone::Bad { &failure } else { &group.note };
        let (x, color, text) =
            (title.right() + 7.0, tone_color(note.tone, Color::FAINT), painter.translate(&note.text));
        // Lines that come from above pass between the title and the note.
        let (start, align) = if flows_down { (room.right(), Align::Right) } else { (x, Align::Left) };
        let note_font = regular((font.size - 1.0).max(11.0));
        painter.fitted(point(start, at.y), align, room.right() - x, note_font, color, &text);
    }
}

pub(super) fn draw_stripes(painter: &mut Painter<'_>, placed: &PlacedStripes<'_>, nodes: &[NodePlace]) {
    let PlacedStripes { stripes, area, label_width } = *placed;
    let has_subject = stripes.iter().any(|stripe| painter.is_subject(&stripe.id));
    let height = area.height / stripes.len() as f64;
    for (index, stripe) in stripes.iter().enumerate() {
        painter.dimmed = has_subject && !painter.is_subject(&stripe.id);
        let strip = rect(area.x, area.y + height * index as f64 + 1.0, area.width - 3.0, height - 3.0);
        let color = painter.color(stripe.hue, Tone::Normal);
        painter.panel(strip, 6.0, color.at(0.14), color.stroke(1.0).faded(0.5));
        let label = painter.translate(&stripe.label);
        let at = point(strip.x + 6.0, strip.center().y);
        painter.fitted(at, Align::Left, label_width - 8.0, bold(11.5), Color::INK, &label);
        for cell in &stripe.cells {
            if let Some(node) = nodes.iter().find(|node| node.id == cell.node) {
                let width = node.cell.width.min((strip.right() - node.cell.center().x) * 2.0);
                let area =
                    Rect::around(point(node.cell.center().x, strip.center().y), width - 2.0, strip.height);
                draw_stripe_cell(painter, cell, area, color);
            }
        }
        painter.taken.push(strip);
        painter.anchor(&stripe.id, strip);
    }
}

fn draw_stripe_cell(painter: &mut Painter<'_>, cell: &StripeCell, mut area: Rect, color: Color) {
    let symbol = point(area.x + 9.0, area.center().y);
    if painter.snapshot.is_crashed(cell.node) {
        return painter.cross(symbol, 4.0, Color::BAD);
    } else if cell.leads {
        painter.crown(symbol, 0.55, color, false);
    } else {
        painter.circle(symbol, 4.5, None, Some(color.stroke(1.5)));
    }
    area = area.trim_left(20.0);
    if let Some(chip) = &cell.chip {
        let width = painter.chip_width(chip, bold(11.0)).min(area.width);
        painter.chip(rect(area.right() - width, area.y + 1.5, width, area.height - 3.0), bold(11.0), chip);
        area.width -= width + 4.0;
    }
    let (font, ink) = if cell.leads { (bold(11.0), Color::INK) } else { (regular(11.0), Color::MUTED) };
    let text = painter.translate(&cell.state.text);
    let ink = tone_color(cell.state.tone, ink);
    painter.fitted(point(area.x, symbol.y), Align::Left, area.width, font, ink, &text);
}
