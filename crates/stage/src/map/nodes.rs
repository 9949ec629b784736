//! Draws one node, as a circle, a card or a tile.

use netsplit_sim::scene::{Fill, Tone};
use netsplit_sim::view::Mark;

use super::density::{Density, KIND_FONT};
use crate::geometry::{Point, Rect, point, rect};
use crate::glyphs::{ICON_WIDTH, text_color};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter, is_alarming, tone_color};
use crate::picture::{NodePlace, Ports};
use crate::shape::Color;
use crate::snapshot::{Actor, Status};

/// A smaller node is a dot without a name.
pub(crate) const MIN_NAMED_SIZE: f64 = 18.0;
/// A smaller circle has room only for its name.
const MIN_RADIUS_FOR_QUANTITY: f64 = 17.0;
/// A card with less room has only its name in its first line.
const MIN_WIDTH_FOR_BUFFER: f64 = 105.0;
/// A lower card or tile has only one line.
const MIN_HEIGHT_FOR_TWO_LINES: f64 = 30.0;
/// The space between a circle and a state beside it, which the timer's arc takes a part of.
const STATE_GAP: f64 = 9.0;

pub(super) fn draw(painter: &mut Painter<'_>, actor: &Actor, place: &NodePlace, density: Density) {
    if place.body.width <= MIN_NAMED_SIZE {
        let is_crashed = actor.status == Status::Crashed;
        let color = match actor.hue {
            _ if is_crashed => Color::BAD,
            0 => Color::STRONG_LINE,
            hue => painter.color(hue, Tone::Normal),
        };
        painter.fill(place.body, if place.is_round { place.body.width / 2.0 } else { 1.0 }, color);
    } else if place.is_round {
        draw_circle(painter, actor, place, density);
    } else if matches!(place.ports, Ports::Tile(_)) {
        draw_tile(painter, actor, place.body);
    } else {
        draw_card(painter, actor, place.body);
    }
    painter.taken.push(place.body);
    // A callout must not point at the empty corner of a circle's bounding box.
    painter.anchor(&actor.name, place.body.grow(if place.is_round { place.body.width * -0.1 } else { 0.0 }));
}

/// Draws the edges of further cards, for a card that stands for several nodes.
pub(super) fn draw_cards_behind(painter: &mut Painter<'_>, body: Rect) {
    for shift in [body.height * 0.12, body.height * 0.06] {
        let card = body.trim(shift, shift, -shift, -shift);
        painter.panel(card, 8.0, Color::STAGE, Color::STRONG_LINE.stroke(1.0));
    }
    // A dimmed card is translucent.
    let dimmed = std::mem::take(&mut painter.dimmed);
    painter.fill(body, 8.0, Color::STAGE);
    painter.dimmed = dimmed;
}

/// Draws a buffer that is `percent` full, with the number of its items to its left. Returns the width that it took.
fn draw_buffer(painter: &mut Painter<'_>, right: Point, percent: u8, actor: &Actor) -> f64 {
    const SLOTS: u8 = 8;
    let color =
        painter.color(1, if actor.state.tone == Tone::Warning { Tone::Warning } else { Tone::Normal });
    let left = right.x - f64::from(SLOTS) * 6.0;
    for slot in 0..SLOTS {
        let is_filled = u32::from(slot) * 100 < u32::from(percent) * u32::from(SLOTS);
        let area = rect(left + f64::from(slot) * 6.0, right.y - 6.0, 4.5, 12.0);
        painter.fill(area, 1.0, if is_filled { color } else { Color::LINE });
    }
    right.x
        - painter.text(point(left - 4.0, right.y), Align::Right, KIND_FONT, Color::MUTED, &actor.quantity).x
        + 4.0
}

/// Draws a node's background and outline, and returns its color.
pub(crate) fn draw_body(painter: &mut Painter<'_>, actor: &Actor, body: Rect, is_round: bool) -> Color {
    let corner = if is_round { body.width / 2.0 } else { (body.height / 5.0).min(8.0) };
    let width = if is_round && body.width > 40.0 { 2.0 } else { 1.4 };
    if actor.status == Status::Crashed {
        painter.panel(body, corner, Color::STAGE, Color::BAD.stroke(1.4).dashed());
        painter.hatch(body.grow(-1.5), is_round, Color::STRONG_LINE);
        return Color::FAINT;
    }
    let color = if actor.hue == 0 { Color::STRONG_LINE } else { painter.color(actor.hue, Tone::Normal) };
    let is_alarming = !is_round && is_alarming(actor.state.tone);
    painter.fill(body, corner, if actor.hue == 0 { Color::RAISED } else { Color::STAGE });
    let stroke = if is_alarming { tone_color(actor.state.tone, color) } else { color }.stroke(width);
    let stroke = if actor.status == Status::Paused { Color::BAD.stroke(width) } else { stroke };
    let tint = if painter.snapshot.scene.topology.is_some() { super::topology::TINT } else { 0.14 };
    painter.panel(body, corner, color.at(if actor.hue == 0 { 0.0 } else { tint }), stroke);
    if actor.hue == 0 { Color::MUTED } else { color }
}

/// Draws the badge of a node that is crashed, paused or impaired.
pub(crate) fn draw_badge(painter: &mut Painter<'_>, actor: &Actor, center: Point, radius: f64) {
    painter.circle(center, radius, Some(Color::STAGE.into()), Some(Color::BAD.stroke(1.3)));
    match actor.status {
        Status::Crashed => painter.cross(center, radius * 0.42, Color::BAD),
        Status::Paused => painter.pause_bars(center, radius * 0.48, Color::BAD),
        Status::Up => {
            let stem = vec![center.offset(0.0, radius * -0.55), center.offset(0.0, radius * 0.15)];
            painter.line(stem, Color::BAD.stroke(1.8));
            painter.circle(center.offset(0.0, radius * 0.48), 1.1, Some(Color::BAD.into()), None);
        }
    }
    painter.taken.push(Rect::around(center, radius * 2.0, radius * 2.0));
}

fn draw_circle(painter: &mut Painter<'_>, actor: &Actor, place: &NodePlace, density: Density) {
    let (center, radius) = (place.body.center(), place.body.width / 2.0);
    let color = draw_body(painter, actor, place.body, true);
    let is_up = actor.status != Status::Crashed;
    if is_up && actor.mark == Mark::Candidate {
        painter.circle(center, radius - 3.5, None, Some(color.stroke(1.2).dashed()));
    }
    let arc = match actor.mark {
        Mark::Joining(permille) => Some((f64::from(permille) / 1000.0, color.stroke(2.0))),
        _ => actor.timer.map(|remaining| (f64::from(remaining), actor.timer_stroke())),
    };
    let has_room = density.state_height > 0.0 || actor.is_counting_down();
    if let Some((fraction, stroke)) = arc
        && is_up
        && has_room
    {
        painter.line(center.arc(radius + 3.5, 0.0, fraction.clamp(0.0, 1.0)), stroke);
    }
    let scale = (density.crown_height / 18.0).max(0.35);
    let at = point(center.x, place.body.y - 7.0 * scale - 1.5);
    let crown = Rect::around(at, 24.0 * scale, 16.0 * scale);
    if actor.has_crown() {
        painter.crown(at, scale, color, actor.mark == Mark::LeaderInDoubt);
        painter.taken.push(crown);
        painter.crowns.push(crown);
    } else if density.crown_height > 0.0 {
        painter.reserved.push((crown, Some(place.id)));
    }

    let ink = if is_up { Color::INK } else { Color::MUTED };
    if !actor.quantity.is_empty() && radius >= MIN_RADIUS_FOR_QUANTITY {
        let font = bold((radius * 0.2 + 8.0).min(15.0));
        let (above, below) = (center.offset(0.0, font.size / -2.0), center.offset(0.0, 7.0));
        painter.fitted(above, Align::Center, radius * 1.8, font, ink, &actor.name);
        painter.fitted(below, Align::Center, radius * 1.8, KIND_FONT, Color::MUTED, &actor.quantity);
    } else if density.shows_kinds() && !actor.kind.is_empty() && KIND_FONT.width(&actor.kind) <= radius * 1.85
    {
        painter.text(center.offset(0.0, -8.0), Align::Center, KIND_FONT, Color::MUTED, &actor.kind);
        let font = bold(radius * 0.2 + 9.5);
        painter.fitted(center.offset(0.0, 7.5), Align::Center, radius * 1.8, font, ink, &actor.name);
    } else {
        let font = bold((radius * 0.7).clamp(11.0, 15.0));
        let font = if font.width(&actor.name) <= radius * 1.8 { font } else { regular(11.0) };
        painter.fitted(center, Align::Center, place.cell.width, font, ink, &actor.name);
    }
    if actor.has_fault() {
        draw_badge(painter, actor, center.orbit(radius + 2.0, 0.125), (radius * 0.3).max(5.0));
    }
    if density.state_height > 0.0 {
        draw_state(painter, actor, place, density);
    }
}

/// Writes a circle's state where its cell has room for it: below it, above it, or in several lines beside it.
fn draw_state(painter: &mut Painter<'_>, actor: &Actor, place: &NodePlace, density: Density) {
    let (NodePlace { body, cell, .. }, text) = (*place, &actor.state.text);
    let (center, font) = (body.center(), regular(if density.radius > 28.0 { 12.0 } else { 11.0 }));
    let color = tone_color(actor.state.tone, Color::MUTED);
    if !place.has_state_beside() {
        let y = match center.y < cell.center().y + density.crown_height / 2.0 {
            true => cell.bottom() - 6.5,
            false if actor.has_crown() || actor.size.is_some() => cell.y + 6.5,
            false => cell.y + 4.5 + density.crown_height,
        };
        let usual = Rect::around(point(center.x, y), density.cell_width.min(cell.width) * 0.85, font.size);
        painter.reserved.push((usual, None));
        // A long state moves off center before it is shortened.
        let half = font.width(font.shorten(text, cell.width - 2.0).unwrap_or_default()) / 2.0 + 1.0;
        let x = center.x.max(cell.x + half).min(cell.right() - half);
        painter.fitted(point(x, y), Align::Center, cell.width - 2.0, font, color, text);
        return;
    }
    let reach = body.width / 2.0 + STATE_GAP;
    let (x, align, width) = if center.x < cell.center().x {
        (center.x + reach, Align::Left, cell.right() - center.x - reach)
    } else {
        (center.x - reach, Align::Right, center.x - reach - cell.x)
    };
    let usual = Rect::around(body.nearest(point(x, center.y)), 0.0, font.size * 2.0 + 2.0);
    let shift = width.min(density.cell_width * 0.6) * if align == Align::Left { 1.0 } else { -1.0 };
    painter.reserved.push((usual.union(Rect { x: x + shift, ..usual }), None));
    let max_lines = if density.shows_kinds() { 3 } else { 2 };
    let mut shortened = Some(text.as_str());
    while let Some(candidate) = shortened {
        // Each clause starts a line if there are enough of them.
        let mut lines = font.wrap(candidate, width);
        if lines.len() > 1 {
            let clauses: Vec<String> =
                candidate.split_inclusive(", ").flat_map(|it| font.wrap(it.trim_end(), width)).collect();
            lines = if clauses.len() <= max_lines { clauses } else { lines };
        }
        if lines.len() <= max_lines && lines.iter().all(|line| font.width(line) <= width) {
            for (index, line) in lines.iter().enumerate() {
                let offset = (index as f64 - (lines.len() - 1) as f64 / 2.0) * (font.size + 2.0);
                painter.text(point(x, center.y + offset), align, font, color, line);
            }
            break;
        }
        shortened = font.shorten(candidate, font.width(candidate) - 1.0);
    }
    if shortened.unwrap_or_default() != text {
        painter.omitted.push(text.clone());
    }
}

/// Draws one of many clients in its hue. A warning makes it solid, and a state that is too long becomes a symbol.
fn draw_tile(painter: &mut Painter<'_>, actor: &Actor, body: Rect) {
    let (center, tone) = (body.center(), actor.state.tone);
    let (color, corner) = (painter.color(actor.hue, Tone::Normal), (body.height / 7.0).min(6.0));
    let fill = if tone == Tone::Warning && actor.hue != 0 && !actor.has_fault() {
        Fill::Solid
    } else {
        Fill::Tinted
    };
    if actor.has_fault() || actor.hue == 0 {
        draw_body(painter, actor, body, false);
    } else if tone == Tone::Bad {
        painter.panel(body, corner, color.at(0.18), Color::BAD.stroke(1.6));
    } else {
        painter.fill(body, corner, color.at(if fill == Fill::Solid { 1.0 } else { 0.18 }));
    }
    let (ink, has_second_line) = (text_color(color, fill), body.height >= MIN_HEIGHT_FOR_TWO_LINES);
    let font = bold(if body.height >= 40.0 { 13.0 } else { 11.0 });
    if let Some(name) = font.shorten(&actor.name, body.width) {
        let at = center.offset(0.0, if has_second_line { -7.0 } else { 0.0 });
        painter.cell_text(at, font, ink, fill, name);
    }
    let (at, text) = (center.offset(0.0, 7.5), &actor.state.text);
    let state = if has_second_line { KIND_FONT.shorten(text, body.width - 4.0) } else { None };
    let state_ink = if fill == Fill::Solid { ink } else { Color::MUTED };
    match state {
        _ if actor.has_fault() && has_second_line => draw_badge(painter, actor, at, 6.0),
        Some(state) => painter.cell_text(at, KIND_FONT, state_ink, fill, state),
        None if has_second_line && fill != Fill::Solid => painter.tone_icon(at, tone),
        None => {}
    }
    if state.unwrap_or_default() != text {
        painter.omitted.push(text.clone());
    }
}

fn draw_card(painter: &mut Painter<'_>, actor: &Actor, body: Rect) {
    let color = draw_body(painter, actor, body, false);
    let has_second_line = body.height >= MIN_HEIGHT_FOR_TWO_LINES;
    let padding = (body.height * 0.2).min(10.0);
    let mut room = body.trim(padding, 0.0, padding * 0.6, 0.0);
    let title_y = if has_second_line { body.y + body.height * 0.3 } else { body.center().y };
    let font = bold(if body.height >= 40.0 { 13.0 } else { 11.0 });
    // A tiny card gives up some of its padding for the name.
    room = room.grow((font.width(&actor.name) - room.width).clamp(0.0, 1.5));

    // One symbol at the right of the title, if the name leaves room for it.
    let symbol = point(room.right() - 7.0, title_y);
    let (state_font, width) =
        (regular(if body.height >= 50.0 { 12.0 } else { 11.0 }), body.width - padding * 1.5);
    // The state's symbol moves up there if the state needs its whole line.
    let fills_line = actor.is_client && state_font.shorten(&actor.state.text, width - ICON_WIDTH).is_none();
    let shows_tone = (!has_second_line || fills_line) && actor.state.tone != Tone::Normal;
    let has_symbol = actor.has_fault() || actor.has_crown() || shows_tone;
    if has_symbol && font.width(&actor.name) + ICON_WIDTH <= room.width {
        if actor.has_fault() {
            draw_badge(painter, actor, symbol, 6.5);
        } else if actor.has_crown() {
            painter.crown(symbol, 0.6, color, actor.mark == Mark::LeaderInDoubt);
        } else {
            painter.tone_icon(symbol, actor.state.tone);
        }
        room.width -= ICON_WIDTH;
    }
    if let Some(percent) = actor.size
        && room.width >= MIN_WIDTH_FOR_BUFFER
    {
        room.width -= draw_buffer(painter, point(room.right(), title_y), percent, actor);
    }
    let title = Some(actor.title()).filter(|title| font.width(title) <= room.width);
    let ink = if actor.status == Status::Crashed { Color::MUTED } else { Color::INK };
    let title = title.as_ref().unwrap_or(&actor.name);
    painter.fitted(point(room.x, title_y), Align::Left, room.width, font, ink, title);
    if !has_second_line {
        return;
    }

    let at = point(room.x, body.y + body.height * 0.71);
    if fills_line && actor.chips.is_empty() {
        let color = if is_alarming(actor.state.tone) {
            tone_color(actor.state.tone, Color::MUTED)
        } else {
            Color::MUTED
        };
        painter.fitted(at, Align::Left, width, state_font, color, &actor.state.text);
        return;
    }
    let state_matters = actor.state.tone != Tone::Normal && actor.status != Status::Crashed;
    if actor.chips.is_empty() || state_matters {
        painter.note(at, width, state_font, &actor.state);
        return;
    }
    let (font, height) = (bold(11.0), (body.height * 0.4).max(13.0));
    let widths: Vec<f64> =
        actor.chips.iter().map(|chip| (painter.chip_width(chip, font) - 4.0).max(height)).collect();
    let squeeze = (width / widths.iter().map(|width| width + 2.0).sum::<f64>()).min(1.0);
    let mut x = at.x;
    for (chip, width) in actor.chips.iter().zip(widths) {
        // The chip's id belongs to its counterpart on the board, which makes the better target for a callout.
        let chip = chip.clone().id("");
        painter.chip(rect(x, at.y - height / 2.0, width * squeeze, height), font, &chip);
        x += (width + 2.0) * squeeze;
    }
}
