//! Draws the table of named values.

use netsplit_sim::scene::space_time::SideTable;
use netsplit_sim::scene::{Chip, Fill, Note, Tone};
use netsplit_sim::text;

use crate::geometry::{Rect, point, rect};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;

const PADDING: f64 = 10.0;
const MIN_ROW_HEIGHT: f64 = 17.0;
const MAX_ROW_HEIGHT: f64 = 32.0;

/// Draws the table at the right of `area`, or in two columns at its bottom.
pub(super) fn draw(painter: &mut Painter<'_>, table: &SideTable, area: &mut Rect, is_wide: bool) {
    let columns = if is_wide { 1 } else { 2 };
    let fixed_lines = 1 + usize::from(table.total.is_some()) + usize::from(!table.note.text.is_empty());
    let wanted_lines = fixed_lines + table.rows.len().div_ceil(columns);
    let panel = take_space(area, wanted_lines, is_wide);
    painter.fill(panel, 8.0, Color::INK.at(0.045));
    painter.anchor(&table.id, panel);
    let inner = panel.inset(PADDING, 4.0);
    let lines = wanted_lines.min((inner.height / MIN_ROW_HEIGHT) as usize);
    let Some(body_lines) = lines.checked_sub(fixed_lines) else { return };
    let height = (inner.height / lines as f64).min(MAX_ROW_HEIGHT);
    let line = |index: usize| rect(inner.x, inner.y + index as f64 * height, inner.width, height);
    let size = if is_wide && inner.width >= 200.0 { 13.5 } else { 12.0 };

    draw_row(painter, &Chip::new(table.title.clone()), line(0), bold(size));
    let capacity = body_lines * columns;
    for (index, row) in table.rows.iter().take(capacity).enumerate() {
        let more = Chip::new(text!("scene-more", count = table.rows.len() - index)).fill(Fill::Faded);
        let row = if index + 1 == capacity && table.rows.len() > capacity { &more } else { row };
        let step = (inner.width + PADDING * 2.0) / columns as f64;
        let x = inner.x + (index / body_lines) as f64 * step;
        let cell = Rect { x, width: step - PADDING * 2.0, ..line(1 + index % body_lines) };
        draw_row(painter, row, cell, regular(size));
    }
    if let Some(total) = &table.total {
        let cell = line(1 + body_lines);
        painter
            .line(vec![point(cell.x, cell.y), point(cell.right(), cell.y)], Color::STRONG_LINE.stroke(1.0));
        draw_row(painter, total, cell, bold(size + 1.0));
    }
    let note = Note::new(painter.translate(&table.note.text), table.note.tone);
    if !note.text.is_empty() {
        painter.note(point(inner.x, line(lines - 1).center().y), inner.width, regular(size - 1.0), &note);
    }
}

fn take_space(area: &mut Rect, lines: usize, is_wide: bool) -> Rect {
    if is_wide {
        let width = (area.width * 0.26).clamp(170.0, 240.0);
        area.width -= width + PADDING;
        rect(area.right() + PADDING, area.y, width, area.height - 2.0)
    } else {
        let height = (lines as f64 * (MIN_ROW_HEIGHT + 1.0) + PADDING).min(area.height * 0.45);
        area.height -= height + 4.0;
        rect(area.x, area.bottom() + 4.0, area.width, height)
    }
}

fn draw_row(painter: &mut Painter<'_>, row: &Chip, cell: Rect, font: Font) {
    let color = match (row.fill, row.hue, row.tone) {
        (Fill::Solid, 0, Tone::Normal) => Color::INK,
        (Fill::Solid, hue, tone) => painter.color(hue, tone),
        _ => Color::FAINT,
    };
    let (name, value, y) = (painter.translate(&row.label), painter.translate(&row.detail), cell.center().y);
    let value =
        painter.fitted(point(cell.right(), y), Align::Right, cell.width, bold(font.size), color, &value);
    let room = cell.width - value.map_or(0.0, |value| value.width + 4.0);
    painter.fitted(point(cell.x, y), Align::Left, room, font, color, &name);
    painter.taken.push(cell);
    painter.anchor(&row.id, cell);
}
