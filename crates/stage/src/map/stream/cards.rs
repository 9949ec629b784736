//! Draws the cards of a streaming job's tasks, and of the nodes around it.

use netsplit_sim::scene::{StreamTask, Tone};
use netsplit_sim::text;

use super::items::barrier_color;
use crate::geometry::{Point, Rect, point, rect};
use crate::glyphs::ICON_WIDTH;
use crate::map::nodes::{draw_badge, draw_body};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, is_alarming, tone_color};
use crate::shape::Color;
use crate::snapshot::{Actor, Status};

const SMALL_FONT: Font = regular(11.0);
/// The heights from which a card has room for its title, its state, and a separate line for its load.
const TITLE_HEIGHT: f64 = 12.0;
const STATE_HEIGHT: f64 = 30.0;
const LOAD_HEIGHT: f64 = 62.0;
/// The height from which there is room for a margin below the bar.
const PADDED_HEIGHT: f64 = 40.0;

fn draw_frame(painter: &mut Painter<'_>, actor: &Actor, body: Rect) {
    draw_body(painter, actor, body, false);
    if painter.is_subject(&actor.name) && !is_alarming(actor.state.tone) {
        painter.outline(body, (body.height / 5.0).min(8.0), Color::INK.stroke(1.8));
    }
    if actor.has_fault() && body.height >= TITLE_HEIGHT {
        draw_badge(painter, actor, point(body.right() - 1.0, body.y + 2.0), (body.height * 0.25).min(8.0));
    }
    painter.taken.push(body);
    painter.anchor(&actor.name, body);
}

/// Draws a node's state. A wait has the color of a barrier, because that is what a task waits for.
fn draw_state(painter: &mut Painter<'_>, actor: &Actor, at: Point, width: f64, font: Font) {
    let (state, text) = (&actor.state, actor.state.text.as_str());
    if state.tone == Tone::Waiting {
        let font = if bold(font.size).width(text) <= width { bold(font.size) } else { font };
        let Some(shown) = font.shorten(text, width - 4.0) else { return };
        let tag = rect(at.x - 2.0, at.y - 7.0, font.width(shown) + 6.0, 14.0);
        painter.fill(tag, 3.0, barrier_color());
        painter.fitted(at.offset(1.0, 0.0), Align::Left, width - 4.0, font, barrier_color().contrast(), text);
    } else if font.shorten(text, width - ICON_WIDTH) == font.shorten(text, width) {
        painter.note(at, width, font, state);
    } else {
        painter.fitted(at, Align::Left, width, font, tone_color(state.tone, Color::MUTED), text);
    }
}

/// Draws a card with one line: the node's kind, and its state.
pub(super) fn draw_other(painter: &mut Painter<'_>, actor: &Actor, body: Rect) {
    draw_frame(painter, actor, body);
    if body.height < TITLE_HEIGHT {
        return;
    }
    let is_unique = painter.snapshot.actors.iter().filter(|other| other.kind == actor.kind).count() == 1;
    let (font, room) = (bold(if body.width > 250.0 { 12.0 } else { 11.0 }), body.inset(7.0, 0.0));
    let shows_kind = is_unique && !actor.kind.is_empty() && font.width(&actor.kind) <= room.width;
    let (at, title) = (point(room.x, room.center().y), if shows_kind { &actor.kind } else { &actor.name });
    if let Some(title) = painter.fitted(at, Align::Left, room.width, font, Color::INK, title) {
        let at = point(title.right() + 5.0, at.y);
        draw_state(painter, actor, at, room.right() - at.x, regular(font.size));
    }
}

pub(super) fn draw_task(painter: &mut Painter<'_>, actor: &Actor, task: &StreamTask, body: Rect) {
    draw_frame(painter, actor, body);
    if body.height < TITLE_HEIGHT {
        return;
    }
    let is_tall = body.height >= LOAD_HEIGHT;
    let padding = if is_tall && body.width > 150.0 { 10.0 } else { (body.width * 0.05).min(6.0) };
    let room = body.inset(padding, 0.0);
    let (title_y, state_y, bar) = match body.height {
        LOAD_HEIGHT.. => (0.18, 0.42, rect(room.x, body.y + body.height * 0.6, room.width, 4.0)),
        PADDED_HEIGHT.. => (0.24, 0.56, rect(room.x, body.bottom() - 8.0, room.width, 3.0)),
        STATE_HEIGHT.. => (0.25, 0.62, rect(room.x, body.bottom() - 4.5, room.width, 3.0)),
        _ => (0.46, 0.0, rect(room.x, body.bottom() - 3.0, room.width, 2.0)),
    };
    let line = |fraction: f64| point(room.x, body.y + body.height * fraction);
    let (font, title) = (bold(if is_tall { 13.0 } else { 11.0 }), painter.translate(&task.title));
    // The number tells the tasks of an operator apart.
    let number = title.rsplit(' ').next().unwrap_or_default();
    let title = if font.width(&title) <= room.width { &title } else { number };
    let ink = if actor.status == Status::Crashed { Color::MUTED } else { Color::INK };
    let title = painter.fitted(line(title_y), Align::Left, room.width, font, ink, title);
    let title_end = title.map_or(room.x, Rect::right) + 4.0;
    if body.height >= STATE_HEIGHT {
        let is_wide = is_tall && regular(12.0).width(&actor.state.text) + ICON_WIDTH <= room.width;
        let font = if is_wide { regular(12.0) } else { SMALL_FONT };
        draw_state(painter, actor, line(state_y), room.width, font);
    } else {
        let at = point(title_end + 2.0, line(title_y).y);
        draw_state(painter, actor, at, room.right() - title_end, SMALL_FONT);
    }
    if task.load.text.is_empty() || actor.status == Status::Crashed {
        return;
    }

    let color = tone_color(task.load.tone, Color::STRONG_LINE);
    painter.fill(bar, 2.0, Color::LINE);
    painter.fill(Rect { width: bar.width * f64::from(task.percent.min(100)) / 100.0, ..bar }, 2.0, color);
    let (color, label) = (tone_color(task.load.tone, Color::MUTED), painter.translate(&task.load.text));
    let percent = painter.translate(&text!("scene-percent", percent = task.percent));
    let (left, y) = if is_tall { (room.x, line(0.83).y) } else { (title_end, line(title_y).y) };
    let right = room.right() - if actor.has_fault() && !is_tall { 4.0 } else { 0.0 };
    let width = right - left - bold(11.0).width(&percent) - 3.0;
    if is_tall && task.load.tone != Tone::Normal && SMALL_FONT.width(&label) > width {
        // The bar shows the amount anyway.
        painter.fitted(point(left, y), Align::Left, room.width, SMALL_FONT, color, &label);
    } else if body.height >= STATE_HEIGHT && width >= 0.0 {
        painter.text(point(right, y), Align::Right, bold(11.0), color, &percent);
        let (x, align) = if is_tall { (left, Align::Left) } else { (left + width, Align::Right) };
        painter.fitted(point(x, y), align, width, SMALL_FONT, color, &label);
    }
}
