//! Draws a [`Table`] as a slide.

use netsplit_stage::drawing::{Drawing, Paragraph};
use netsplit_stage::{Color, Rect, Size, bold, point, rect, regular};

use super::export::mark;
use super::{Heading, Table};
use crate::present::export::document::Tone;
use crate::present::export::poster;

/// The size of a slide (px).
pub const SIZE: Size = Size { width: 1280.0, height: 720.0 };
const MARGIN: f64 = 40.0;
const TITLE_HEIGHT: f64 = 56.0;
const HEADER_HEIGHT: f64 = 70.0;
const FOOTER_HEIGHT: f64 = 30.0;
const NAME_WIDTH: f64 = 210.0;
const MAX_ROW_HEIGHT: f64 = 100.0;
/// A table with more rows or columns than fit at this size gets a larger slide.
const MIN_CELL: (f64, f64) = (140.0, 52.0);
const GAP: f64 = 6.0;
const PADDING: f64 = 9.0;

pub(super) fn svg(table: &Table) -> String {
    let left = MARGIN + NAME_WIDTH;
    let top = MARGIN + TITLE_HEIGHT + HEADER_HEIGHT;
    let columns = table.columns.len() as f64;
    let rows = table.rows.len() as f64;
    let needed = (left + columns * MIN_CELL.0 + MARGIN, top + rows * MIN_CELL.1 + FOOTER_HEIGHT + MARGIN);
    let scale = (needed.0 / SIZE.width).max(needed.1 / SIZE.height).max(1.0);
    let size = Size { width: SIZE.width * scale, height: SIZE.height * scale };
    let width = (size.width - left - MARGIN) / columns;
    let height = ((size.height - top - FOOTER_HEIGHT - MARGIN) / rows).min(MAX_ROW_HEIGHT);

    let mut drawing = Drawing::default();
    let line = |y: f64, height: f64| rect(MARGIN + PADDING, y, size.width - 2.0 * MARGIN - PADDING, height);
    drawing.paragraphs(line(MARGIN, TITLE_HEIGHT), &[Paragraph::new(&table.title, bold(32.0), Color::INK)]);
    let method = Paragraph::new(&table.method, regular(14.0), Color::MUTED);
    drawing.paragraphs(line(top + rows * height + PADDING, FOOTER_HEIGHT), &[method]);
    let x = |column: usize| left + column as f64 * width;
    for (index, Heading { name, note, .. }) in table.columns.iter().enumerate() {
        write(
            &mut drawing,
            rect(x(index), top - HEADER_HEIGHT, width - GAP, HEADER_HEIGHT),
            name,
            note,
            Color::INK,
        );
    }
    for (index, (row, cells)) in table.lines().enumerate() {
        let y = top + index as f64 * height;
        write(
            &mut drawing,
            rect(MARGIN, y, NAME_WIDTH - GAP, height - GAP),
            &row.name,
            &row.note,
            Color::INK,
        );
        for (column, cell) in
            cells.iter().enumerate().filter_map(|(column, cell)| Some((column, cell.as_ref()?)))
        {
            let color = match cell.tone {
                Tone::Neutral => Color::INK,
                Tone::Good => Color::GOOD,
                Tone::Warning => Color::WARNING,
                Tone::Bad => Color::BAD,
            };
            let area = rect(x(column), y, width - GAP, height - GAP);
            drawing.boxes(
                &[area],
                8.0,
                Some(color.at(if cell.tone == Tone::Neutral { 0.05 } else { 0.1 })),
                None,
            );
            write(&mut drawing, area, &[mark(cell.tone), &cell.text].concat(), &cell.detail, color);
        }
    }
    poster::document(size, &table.title, &table.method, &[(point(0.0, 0.0), drawing.shapes().to_vec())])
}

/// Writes a bold line and a smaller one into a cell.
fn write(drawing: &mut Drawing, cell: Rect, text: &str, detail: &str, color: Color) {
    let area =
        rect(cell.x + PADDING, cell.y + PADDING, cell.width - 2.0 * PADDING, cell.height - 1.5 * PADDING);
    let lines = [
        Paragraph::new(text, bold(17.0), color),
        Paragraph::new(detail, regular(14.0), Color::MUTED).after(3.0),
    ];
    drawing.paragraphs(area, &lines[..if detail.is_empty() { 1 } else { 2 }]);
}
