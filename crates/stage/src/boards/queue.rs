//! Draws a queue board: trays of squares, one square per message or request.

use netsplit_sim::scene::{Board, Fill, Phase, Queue, Tone, Tray, TrayContents};

use super::{Needs, Remarks, headers, round_step, select};
use crate::comparison::item_count;
use crate::geometry::{Rect, point, rect};
use crate::metrics::{Font, regular};
use crate::painter::{Align, Painter, is_alarming, tone_color};
use crate::shape::Color;

pub(super) const HEADING_HEIGHT: f64 = 18.0;
const MIN_TRAY_HEIGHT: f64 = 17.0;
const TALL_TRAY_HEIGHT: f64 = 100.0;
const NOTE_FONT: Font = regular(11.5);
/// The distances between neighboring squares that are tried, in order. Below the last, squares are merged.
const PITCHES: [f64; 6] = [17.0, 13.0, 10.0, 8.0, 6.5, 5.0];
/// The distance at which merged squares have to fit.
const MERGED_PITCH: f64 = 8.0;
const MAX_SQUARES_PER_TRAY: f64 = 1200.0;

pub(super) fn needs(queue: &Queue) -> Needs {
    let trays = queue.phases.iter().map(|phase| phase.items.len()).max().unwrap_or(0) as f64;
    Needs {
        roomy_height: HEADING_HEIGHT + (trays * 32.0).max(150.0),
        min_height: HEADING_HEIGHT + (trays.min(12.0) * MIN_TRAY_HEIGHT).max(50.0),
        width: 220.0 + 110.0 * queue.phases.len() as f64,
    }
}

/// Divides an area among phases by their weights, leaving a gap between neighbors.
pub(super) fn phase_areas<T>(phases: &[Phase<T>], area: Rect, gap: f64) -> Vec<Rect> {
    let total: u32 = phases.iter().map(|phase| phase.weight).sum();
    let unit = (area.width - gap * phases.len().saturating_sub(1) as f64) / f64::from(total.max(1));
    let mut x = area.x;
    let next = |phase: &Phase<T>| {
        let width = unit * f64::from(phase.weight);
        x += width + gap;
        rect(x - width - gap, area.y, width, area.height)
    };
    phases.iter().map(next).collect()
}

struct PlacedTray<'a> {
    tray: &'a Tray,
    /// The index of its phase.
    phase: usize,
    is_bright: bool,
    name: Rect,
    frame: Rect,
    /// The parts of the frame for the squares and for the note.
    squares: Rect,
    note: Rect,
}

pub(super) fn draw(painter: &mut Painter<'_>, board: &Board, area: Rect) -> Remarks {
    let Board::Queue(queue) = board else { return Remarks::default() };
    let gap = (area.width * 0.035).clamp(14.0, 44.0);
    let (mut trays, mut hidden) = (Vec::new(), 0);
    for (index, (phase, column)) in queue.phases.iter().zip(phase_areas(&queue.phases, area, gap)).enumerate()
    {
        let body = column.trim_top(HEADING_HEIGHT);
        let placed = place_trays(painter, phase, index, body);
        hidden += phase.items.len() - placed.len();
        painter.dimmed = false;
        let heading_width = (column.width + gap - 5.0).min(area.right() - column.x);
        headers::draw_phase(
            painter,
            &phase.header,
            rect(column.x, column.y, heading_width, HEADING_HEIGHT - 3.0),
        );
        if index > 0 {
            let y = body.center().y;
            let ends = vec![point(body.x - gap + 3.0, y), point(body.x - 3.0, y)];
            painter.arrow(ends, 1.2, Color::STRONG_LINE);
        }
        painter.anchor(&phase.header.id, body);
        trays.extend(placed);
    }

    // All trays share one scale, so that their contents can be compared.
    let fullness = |pitch: f64| {
        let ratio = |placed: &PlacedTray<'_>| {
            let capacity = (placed.squares.width / pitch).floor() * (placed.squares.height / pitch).floor();
            let compared = painter.snapshot.compared_queues.get(placed.phase).copied().unwrap_or(0);
            item_count(placed.tray).max(compared) as f64 / capacity.clamp(1.0, MAX_SQUARES_PER_TRAY)
        };
        trays.iter().map(ratio).fold(0.0, f64::max)
    };
    let fits_every_tray = |pitch: f64| trays.iter().all(|placed| placed.squares.height >= pitch);
    let largest_pitch = |per_square: u64| {
        PITCHES.into_iter().find(|pitch| fits_every_tray(*pitch) && fullness(*pitch) <= per_square as f64)
    };
    let per_square = if largest_pitch(1).is_some() { 1 } else { round_step(fullness(MERGED_PITCH)) };
    let pitch = largest_pitch(per_square).unwrap_or(MERGED_PITCH);
    for placed in &trays {
        draw_tray(painter, placed, pitch, per_square);
    }
    Remarks { scale: Some((queue.scale, per_square)).filter(|(id, _)| !id.is_empty()), hidden }
}

fn place_trays<'a>(
    painter: &Painter<'_>,
    phase: &'a Phase<Tray>,
    phase_index: usize,
    area: Rect,
) -> Vec<PlacedTray<'a>> {
    let is_subject = |index: usize| headers::is_subject(painter, &phase.items[index].header);
    let is_important = |index: usize| is_subject(index) || phase.items[index].note.tone == Tone::Bad;
    let visible = select(phase.items.len(), (area.height / MIN_TRAY_HEIGHT + 0.01) as usize, &is_important);
    let names: Vec<_> = visible.iter().map(|index| &phase.items[*index].header).collect();
    let name_width = headers::column_width_with_short_notes(painter, &names, area.width);
    let height = area.height / visible.len().max(1) as f64;
    let gap = (height * 0.14).min(8.0);
    let has_notes = phase.items.iter().any(|tray| !tray.note.text.is_empty());
    let place = |(order, index): (usize, usize)| {
        let row = rect(area.x, area.y + height * order as f64, area.width, height - gap);
        let frame = row.trim_left(name_width);
        let inner = frame.grow(-(frame.height * 0.12).min(6.0));
        // The note goes below the squares in a tall tray, and beside them in a flat one.
        let (squares, note) = if !has_notes {
            (inner, inner)
        } else if inner.height >= 44.0 {
            (inner.trim_bottom(15.0), inner.trim_top(inner.height - 13.0))
        } else {
            let width = (inner.width * 0.45).min(190.0);
            (inner.trim_right(width), inner.trim_left(inner.width - width))
        };
        let is_bright = is_important(index) || painter.is_subject(&phase.header.id);
        PlacedTray {
            tray: &phase.items[index],
            phase: phase_index,
            is_bright,
            name: Rect { width: name_width, ..row },
            frame,
            squares,
            note,
        }
    };
    visible.into_iter().enumerate().map(place).collect()
}

fn draw_tray(painter: &mut Painter<'_>, placed: &PlacedTray<'_>, pitch: f64, per_square: u64) {
    let PlacedTray { tray, frame, squares, .. } = *placed;
    painter.dimmed = false;
    headers::draw_row(painter, &tray.header, placed.name);
    painter.focus(placed.is_bright);
    let border = if is_alarming(tray.note.tone) {
        tone_color(tray.note.tone, Color::LINE).stroke(1.4)
    } else {
        Color::LINE.stroke(1.0)
    };
    painter.outline(frame, (frame.height / 4.0).min(7.0), border);

    let (columns, rows) = (((squares.width / pitch) as u64).max(1), ((squares.height / pitch) as u64).max(1));
    let top = squares.center().y - rows as f64 * pitch / 2.0;
    let side = pitch * 0.78;
    // A wide tray fills column by column, like a bar. A narrow one fills row by row.
    let square = |slot: u64| {
        let (column, row) =
            if columns > rows * 2 { (slot / rows, slot % rows) } else { (slot % columns, slot / columns) };
        let x = squares.x + column as f64 * pitch + 1.0;
        rect(x, top + row as f64 * pitch + (pitch - side) / 2.0, side, side)
    };
    let mut used = 0;
    for TrayContents { count, hue, fill } in &tray.contents {
        let end = (used + count.div_ceil(per_square)).min(columns * rows);
        let (color, cells) = (painter.color(*hue, Tone::Normal), (used..end).map(square).collect());
        // Hatching and crosses would be illegible at this size.
        match fill {
            Fill::Lost => painter.cells(cells, Color::BAD, Fill::Solid),
            Fill::Hatched => painter.cells(cells, color, Fill::Tinted),
            _ => painter.cells(cells, color, *fill),
        };
        used = end;
    }
    let (color, note) = (tone_color(tray.note.tone, Color::MUTED), painter.translate(&tray.note.text));
    let filled = (0..used).map(square).reduce(Rect::union);
    let (area, align) = match filled {
        None => (frame.inset(3.0, 0.0), Align::Center),
        Some(_) if placed.note.x > squares.x => (placed.note.trim_left(6.0), Align::Right),
        Some(_) => (placed.note, Align::Left),
    };
    painter.fitted(align.position(area), align, area.width, NOTE_FONT, color, &note);
    // A callout may use the empty part of a tall tray.
    let is_tall = frame.height >= TALL_TRAY_HEIGHT;
    painter.taken.extend(if is_tall { filled } else { Some(frame) });
    let contents =
        |filled: Rect| if is_tall { filled } else { Rect { width: filled.right() - frame.x, ..frame } };
    painter.anchor(&tray.header.id, filled.map_or(frame, contents));
}
