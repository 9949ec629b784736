//! Draws a machine's box and the tiles of its processes.

use netsplit_sim::scene::{Fill, Machine, Process, Tone};

use super::grid::{Grid, TileForm};
use crate::geometry::{Rect, point};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, is_alarming, tone_color};
use crate::shape::Color;
use crate::snapshot::{Actor, Status};

/// The smallest space between two texts on one line.
const TEXT_GAP: f64 = 5.0;
const MIN_WIDTH_FOR_BOLD_NAME: f64 = 58.0;

pub(super) fn draw_machine(
    painter: &mut Painter<'_>,
    actor: &Actor,
    machine: &Machine,
    body: Rect,
    grid: &Grid,
) {
    let corner = grid.padding.clamp(2.0, 9.0);
    painter.fill(body, corner, Color::SURFACE);
    let is_subject = painter.is_subject(&actor.name);
    match actor.state.tone {
        Tone::Bad => painter.panel(body, corner, Color::BAD.at(0.07), Color::BAD.stroke(1.3).dashed()),
        Tone::Warning => painter.outline(body, corner, Color::WARNING.stroke(1.3)),
        _ => painter.outline(body, corner, if is_subject { Color::INK } else { Color::LINE }.stroke(1.0)),
    }
    if actor.status == Status::Crashed && machine.processes.is_empty() {
        painter.hatch(grid.tile_area(body), false, Color::STRONG_LINE);
    }
    if grid.name_height > 0.0 {
        draw_header(painter, actor, body, grid);
    }
    for (index, process) in machine.processes.iter().enumerate() {
        draw_tile(painter, process, grid.tiles.cell(grid.tile_area(body), index), grid.form);
    }
    painter.taken.push(body);
    painter.anchor(&actor.name, body);
}

fn draw_header(painter: &mut Painter<'_>, actor: &Actor, body: Rect, grid: &Grid) {
    let room = body.trim(grid.padding + 1.0, 0.0, grid.padding, 0.0);
    let (name_size, note_size) = if grid.name_height >= 24.0 { (13.0, 12.0) } else { (11.0, 11.0) };
    let at = point(room.x, body.y + grid.name_height / 2.0 + 1.0);
    let font = if room.width >= MIN_WIDTH_FOR_BOLD_NAME { bold(name_size) } else { regular(11.0) };
    let name = painter.fitted(at, Align::Left, room.width, font, Color::INK, &actor.name);
    let (at, align, width) = if grid.note_height > 0.0 {
        (at.offset(0.0, grid.note_height - 1.0), Align::Left, room.width)
    } else {
        (point(room.right(), at.y), Align::Right, room.width - name.map_or(0.0, |name| name.width) - TEXT_GAP)
    };
    let note = &actor.state;
    let is_bold = note.tone != Tone::Normal && bold(note_size).width(&note.text) <= width;
    let font = if is_bold { bold(note_size) } else { regular(note_size) };
    painter.fitted(at, align, width, font, tone_color(note.tone, Color::FAINT), &note.text);
}

/// Shortens a name such as `redis-a1` to `re…a1`, or else to `a1`, if it is wider than `width`.
fn abbreviate(name: String, font: Font, width: f64) -> String {
    match name.rsplit_once(['-', '…']) {
        Some((start, suffix)) if font.width(&name) > width => {
            let lengths = start.char_indices().skip(1).map(|(index, _)| index);
            let candidates = lengths.map(|length| format!("{}…{suffix}", &start[..length]));
            candidates
                .take_while(|text| font.width(text) <= width)
                .last()
                .unwrap_or_else(|| suffix.to_owned())
        }
        _ => name,
    }
}

fn draw_tile(painter: &mut Painter<'_>, process: &Process, area: Rect, form: TileForm) {
    let Process { chip, state, .. } = process;
    let (color, corner) = (painter.color(chip.hue, chip.tone), (area.width.min(area.height) / 4.0).min(4.0));
    let is_alarming = is_alarming(state.tone);
    painter.anchor(&chip.id, area);
    if form == TileForm::Dot {
        let color = if is_alarming { tone_color(state.tone, color) } else { color };
        let is_running = matches!(chip.fill, Fill::Tinted | Fill::Solid);
        return painter.fill(area, corner, color.at(if is_running || is_alarming { 0.85 } else { 0.3 }));
    }
    let ink = painter.cells(vec![area], color, chip.fill);
    let is_subject = painter.is_subject(&chip.id);
    if is_alarming || is_subject {
        let color = if is_alarming { tone_color(state.tone, color) } else { color };
        let stroke = color.stroke(if is_subject { 2.4 } else { 1.3 });
        painter.outline(area, corner, if chip.fill == Fill::Pending { stroke.dashed() } else { stroke });
    }

    let [name, detail, note] = [&chip.label, &chip.detail, &state.text].map(|text| painter.translate(text));
    if form == TileForm::Name {
        let name = abbreviate(name, bold(11.0), area.width - 2.0);
        painter.fitted(area.center(), Align::Center, area.width - 2.0, bold(11.0), ink, &name);
        return;
    }
    let is_large = area.height >= 44.0 && area.width >= 100.0;
    let (padding, name_font) = if is_large { (9.0, bold(13.5)) } else { (4.0, bold(11.5)) };
    let room = area.inset(padding, 0.0);
    let half_spacing = if form == TileForm::TwoLines { (area.height * 0.19).max(6.5) } else { 0.0 };
    let at = point(room.x, area.center().y - half_spacing);
    let name = abbreviate(name, name_font, room.width);
    let name = painter.fitted(at, Align::Left, room.width, name_font, ink, &name);
    let (end, rest) =
        (point(room.right(), at.y), room.width - name.map_or(0.0, |name| name.width) - TEXT_GAP);
    let note_color = tone_color(state.tone, Color::MUTED);
    if form == TileForm::OneLine {
        painter.fitted(end, Align::Right, rest, regular(11.0), note_color, &note);
        return;
    }
    painter.fitted(end, Align::Right, rest, bold(11.0), color, &detail);
    let width = room.width + padding - 1.5;
    let font = regular(if is_large && regular(12.0).width(&note) <= room.width { 12.0 } else { 11.0 });
    painter.fitted(at.offset(0.0, half_spacing * 2.0), Align::Left, width, font, note_color, &note);
}
