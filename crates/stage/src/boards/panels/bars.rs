//! Draws rows of segments on a common scale, each followed by its remark.

use netsplit_sim::scene::{Bar, BarSegment, Chip, Fill, Note};

use super::{ROW_FONT, draw_names, name_width};
use crate::geometry::{Rect, point, rect};
use crate::glyphs::ICON_WIDTH;
use crate::metrics::{Font, bold};
use crate::painter::Painter;
use crate::shape::Color;

const LABEL_FONT: Font = bold(11.0);
const MAX_ROW_HEIGHT: f64 = 62.0;
/// The height of a segment without a label.
const PLAIN_HEIGHT: f64 = 9.0;
const MIN_SEGMENT_WIDTH: f64 = 4.0;
const SEGMENT_GAP: f64 = 2.0;
/// The number of halvings in the search for the largest scale that fits.
const SEARCH_STEPS: u32 = 16;

/// Returns the width that a segment keeps however short it is, so that its text stays readable.
fn min_width(painter: &Painter<'_>, chip: &Chip) -> f64 {
    let width = |text: &String| LABEL_FONT.width(&painter.translate(text));
    let text = width(&chip.label).max(width(&chip.detail));
    if text > 0.0 { text + 8.0 } else { MIN_SEGMENT_WIDTH }
}

/// A row with the space that its parts need.
struct Row<'a> {
    bar: &'a Bar,
    area: Rect,
    /// The width that is left for the segments.
    room: f64,
    min_widths: Vec<f64>,
}

impl Row<'_> {
    fn widths(&self, scale: f64) -> impl Iterator<Item = f64> {
        let segments = self.bar.segments.iter().zip(&self.min_widths);
        segments.map(move |(BarSegment { length, .. }, min)| (*length as f64 * scale).max(*min))
    }
}

pub(super) fn draw(painter: &mut Painter<'_>, bars: &[Bar], area: Rect) {
    let names = name_width(painter, bars, area);
    let height = area.height.min(MAX_ROW_HEIGHT * bars.len() as f64);
    let area = Rect::around(area.center(), area.width, height);
    let mut rows = Vec::new();
    for (bar, area) in draw_names(painter, bars, area, names, MAX_ROW_HEIGHT) {
        let note = ROW_FONT.width(&painter.translate(&bar.note.text));
        let note = if note > 0.0 { (note + ICON_WIDTH + 4.0).min(area.width * 0.7) } else { 0.0 };
        let room = (area.width - note).max(0.0);
        let mut min_widths: Vec<f64> =
            bar.segments.iter().map(|BarSegment { chip, .. }| min_width(painter, chip)).collect();
        // If the labels do not all fit, the first segments lose theirs.
        for index in 0..min_widths.len() {
            if min_widths.iter().sum::<f64>() > room {
                min_widths[index] = MIN_SEGMENT_WIDTH.min(room / min_widths.len() as f64);
            }
        }
        rows.push(Row { bar, area, room, min_widths });
    }
    let longest = bars.iter().flat_map(|bar| &bar.segments).map(|segment| segment.length).max().unwrap_or(0);
    let (mut scale, mut step) = (0.0, area.width / longest.max(1) as f64);
    for _ in 0..SEARCH_STEPS {
        step /= 2.0;
        if rows.iter().all(|row| row.widths(scale + step).sum::<f64>() <= row.room + 0.01) {
            scale += step;
        }
    }
    for row in &rows {
        draw_row(painter, row, scale);
    }
}

fn draw_row(painter: &mut Painter<'_>, row: &Row<'_>, scale: f64) {
    let (area, y) = (row.area, row.area.center().y);
    let mut x = area.x;
    for (BarSegment { chip, .. }, width) in row.bar.segments.iter().zip(row.widths(scale)) {
        let height =
            if chip.label.is_empty() { PLAIN_HEIGHT } else { (area.height * 0.86).clamp(12.5, 44.0) };
        let segment = rect(x, y - height / 2.0, width - SEGMENT_GAP.min(width / 2.0), height);
        if chip.fill == Fill::Missing {
            painter
                .line(vec![point(x, y), point(segment.right(), y)], Color::STRONG_LINE.stroke(1.4).dotted());
        } else {
            painter.chip(segment, LABEL_FONT, chip);
        }
        x += width;
    }
    let note = Note::new(painter.translate(&row.bar.note.text), row.bar.note.tone);
    let note = painter.note(point(x + 3.0, y), area.right() - x - 3.0, ROW_FONT, &note);
    painter.anchor(&row.bar.header.id, rect(area.x, y - 6.0, note.right() - area.x, 12.0));
}
