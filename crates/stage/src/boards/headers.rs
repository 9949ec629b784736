//! Draws the names of a board's rows and columns, to match the map.

use netsplit_sim::scene::{Header, Note, Tone};
use netsplit_sim::text;
use netsplit_sim::view::Mark;

use crate::geometry::{Rect, point};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;
use crate::snapshot::{Actor, Snapshot, Status};

const NAME_FONT: Font = bold(12.0);
const NOTE_FONT: Font = regular(11.0);
const SYMBOL_WIDTH: f64 = 17.0;
/// The space that a wide board keeps for the note after a row's name.
const NOTE_WIDTH: f64 = 74.0;
/// The space for a note such as "100%", and the width from which a board can spare it.
const SHORT_NOTE_WIDTH: f64 = 20.0;
const MIN_WIDTH_FOR_SHORT_NOTES: f64 = 240.0;
const WIDE_BOARD: f64 = 700.0;

fn actor<'a>(snapshot: &'a Snapshot, header: &Header) -> Option<&'a Actor> {
    snapshot.actor(header.node?)
}

/// Returns a header's translated name. For a node, `with_kind` selects "Broker b1" instead of "b1".
pub(crate) fn name(snapshot: &Snapshot, header: &Header, with_kind: bool) -> String {
    match actor(snapshot, header) {
        Some(actor) if header.label.is_empty() && with_kind => actor.title(),
        Some(actor) if header.label.is_empty() => actor.name.clone(),
        _ => snapshot.text(&header.label),
    }
}

pub(crate) fn is_subject(painter: &Painter<'_>, header: &Header) -> bool {
    painter.is_subject(&header.id) || header.node.is_some_and(|node| painter.is_node_subject(node))
}

pub(super) fn is_crashed(painter: &Painter<'_>, header: &Header) -> bool {
    actor(painter.snapshot, header).is_some_and(|actor| actor.status == Status::Crashed)
}

/// Returns the width of a column of row names. It ignores the nodes' states, so that the board does not shift.
pub(super) fn column_width(painter: &Painter<'_>, headers: &[&Header], board_width: f64) -> f64 {
    let is_wide = board_width >= WIDE_BOARD;
    let width = |header: &&Header| {
        let has_symbol = header.node.is_some() || header.hue > 0;
        let has_note = is_wide && (header.node.is_some() || !header.note.text.is_empty());
        NAME_FONT.width(&name(painter.snapshot, header, is_wide))
            + if has_symbol { SYMBOL_WIDTH } else { 0.0 }
            + if has_note { NOTE_WIDTH } else { 0.0 }
    };
    let widest = headers.iter().map(width).fold(0.0, f64::max);
    if widest > 0.0 { (((widest + 8.0) / 8.0).ceil() * 8.0).min(board_width * 0.34) } else { 0.0 }
}

/// Like [`column_width`], but a board that is not wide also keeps room for short notes.
pub(super) fn column_width_with_short_notes(
    painter: &Painter<'_>,
    headers: &[&Header],
    board_width: f64,
) -> f64 {
    let has_notes = (MIN_WIDTH_FOR_SHORT_NOTES..WIDE_BOARD).contains(&board_width)
        && headers.iter().any(|header| !header.note.text.is_empty());
    column_width(painter, headers, board_width) + if has_notes { SHORT_NOTE_WIDTH } else { 0.0 }
}

/// Draws a row's name, a symbol if it is a node that leads, has stopped or is cut off, and its note.
pub(super) fn draw_row(painter: &mut Painter<'_>, header: &Header, area: Rect) {
    draw_name_and_note(painter, header, area, false);
}

/// Like [`draw_row`], but with the note or the node's state below the name.
pub(super) fn draw_tall_row(painter: &mut Painter<'_>, header: &Header, area: Rect) {
    draw_name_and_note(painter, header, area, true);
}

fn draw_name_and_note(painter: &mut Painter<'_>, header: &Header, area: Rect, is_tall: bool) {
    let (snapshot, y) = (painter.snapshot, area.center().y - if is_tall { 7.0 } else { 0.0 });
    let actor = actor(snapshot, header);
    let mut room = area.trim_right(4.0);
    if header.hue > 0 {
        let color = painter.color(header.hue, Tone::Normal);
        painter.circle(point(room.x + 4.5, y), 4.5, Some(color.into()), None);
        room = room.trim_left(14.0);
    }
    let full_name = name(snapshot, header, true);
    let note_width = if is_tall { 0.0 } else { NOTE_WIDTH * 0.8 };
    let has_room_for_kind = NAME_FONT.width(&full_name) + SYMBOL_WIDTH + note_width <= room.width;
    let name = if has_room_for_kind { full_name } else { name(snapshot, header, false) };
    let font = if NAME_FONT.width(&name) <= room.width { NAME_FONT } else { NOTE_FONT };
    let Some(name) = painter.fitted(point(room.x, y), Align::Left, room.width, font, Color::INK, &name)
    else {
        return;
    };
    let mut x = name.right() + 5.0;

    let mut note = match actor {
        Some(actor) if is_tall => actor.state.clone(),
        _ => header.note.clone(),
    };
    if let Some(actor) = actor
        && x + 12.0 <= area.right()
    {
        let symbol = point(x + 6.0, y);
        match actor.status {
            Status::Crashed => painter.cross(symbol, 3.8, Color::BAD),
            Status::Paused => painter.pause_bars(symbol, 4.0, Color::BAD),
            Status::Up if actor.has_crown() => {
                let color = painter.color(actor.hue, Tone::Normal);
                painter.crown(symbol, 0.5, color, actor.mark == Mark::LeaderInDoubt);
            }
            Status::Up => {}
        }
        if actor.status != Status::Up {
            let id = if actor.status == Status::Crashed { "scene-crashed" } else { "scene-paused" };
            note = Note::new(text!(id), Tone::Bad);
        }
        if actor.status != Status::Up || actor.has_crown() {
            painter.taken.push(Rect::around(symbol, 12.0, 12.0));
            x += SYMBOL_WIDTH;
        }
        if actor.status == Status::Up && snapshot.is_cut_off(actor.id) {
            // A narrow column has room only for a small one beside a crown.
            let (at, scale) = if x + 12.0 <= area.right() { (x + 6.0, 0.7) } else { (x + 0.5, 0.45) };
            painter.zigzag_symbol(point(at, y), scale);
            painter.taken.push(Rect::around(point(at, y), 16.0 * scale, 8.0));
            x += SYMBOL_WIDTH;
        }
    }
    let (color, text) = (tone_color(note.tone, Color::FAINT), painter.translate(&note.text));
    let at = if is_tall { point(room.x, y + 14.0) } else { point(x, y) };
    painter.fitted(at, Align::Left, room.right() - at.x, NOTE_FONT, color, &text);
}

/// Draws the heading of a phase: its name, and its note if that fits.
pub(super) fn draw_phase(painter: &mut Painter<'_>, header: &Header, area: Rect) {
    let (name, note) = (name(painter.snapshot, header, true), painter.translate(&header.note.text));
    let at = point(area.x, area.center().y);
    let font = if NAME_FONT.width(&name) + NOTE_FONT.width(&note) + 6.0 <= area.width {
        NAME_FONT
    } else {
        NOTE_FONT
    };
    let name = painter.fitted(at, Align::Left, area.width, font, Color::INK, &name);
    let (x, color) =
        (name.map_or(at.x, |name| name.right() + 6.0), tone_color(header.note.tone, Color::MUTED));
    painter.fitted(point(x, at.y), Align::Left, area.right() - x, NOTE_FONT, color, &note);
}
