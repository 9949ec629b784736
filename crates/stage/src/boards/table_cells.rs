//! Draws the contents of one cell of a table.

use netsplit_sim::scene::{Board, Chip, Fill, Tone};

use crate::geometry::{Rect, rect};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;

const FONT: Font = bold(12.0);
const CHIP_GAP: f64 = 3.0;
const MIN_TILE_WIDTH: f64 = 13.0;
const MAX_TILE_WIDTH: f64 = 40.0;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum CellStyle {
    /// One small square in the middle: a replica.
    Square,
    /// One chip that fills the cell: a belief.
    Filled,
    /// A row of chips: the versions of a value, or the letters of a text.
    Chips,
}

impl CellStyle {
    pub(crate) fn of(board: &Board) -> Self {
        match board {
            Board::Placement(_) => Self::Square,
            Board::Views(_) => Self::Filled,
            _ => Self::Chips,
        }
    }

    pub(crate) fn max_row_height(self) -> f64 {
        if self == Self::Filled { 46.0 } else { 56.0 }
    }

    /// Returns the smallest and the largest useful width of a cell.
    pub(crate) fn width_range(self, painter: &Painter<'_>, chips: &[Chip]) -> (f64, f64) {
        let ranges = chips.iter().map(|chip| chip_width_range(painter, chip));
        let (min, max) = ranges.fold((0.0, 0.0), |a, b| (a.0 + b.0 + CHIP_GAP, a.1 + b.1 + CHIP_GAP));
        match self {
            Self::Square => (15.0, 46.0),
            // A label that is too long gives way to the tone's icon, which is better than losing a column.
            Self::Filled => (min.clamp(20.0, 44.0), (max + 10.0).max(96.0)),
            Self::Chips => (min.clamp(24.0, 220.0) + 2.0, max.max(60.0) + 12.0),
        }
    }
}

/// Returns whether a chip is a letter of a text, which has its id below it.
fn is_tile(painter: &Painter<'_>, chip: &Chip) -> bool {
    chip.label.chars().count() == 1 && FONT.width(&painter.translate(&chip.detail)) <= 36.0
}

fn chip_width_range(painter: &Painter<'_>, chip: &Chip) -> (f64, f64) {
    if is_tile(painter, chip) {
        let detail_width = regular(11.0).width(&painter.translate(&chip.detail)) + 4.0;
        return (MIN_TILE_WIDTH.max(detail_width), MAX_TILE_WIDTH);
    }
    (bold(11.0).width(&painter.translate(&chip.label)).max(12.0) + 6.0, painter.chip_width(chip, FONT) + 8.0)
}

/// Draws a cell, and returns the area that its chips cover.
pub(super) fn draw(
    painter: &mut Painter<'_>,
    style: CellStyle,
    chips: &[Chip],
    cell: Rect,
    is_bright: bool,
) -> Option<Rect> {
    let focus = |painter: &mut Painter<'_>, chip: &Chip| {
        painter.focus(
            is_bright || painter.is_subject(&chip.id) || chip.fill == Fill::Lost || chip.tone == Tone::Bad,
        );
    };
    let Some(first) = chips.first() else {
        painter.circle(cell.center(), 1.3, Some(Color::LINE.into()), None);
        return None;
    };
    let padding = (cell.height * 0.09).clamp(1.0, 4.0);
    if style != CellStyle::Chips {
        let side = (cell.width.min(cell.height) - padding * 2.0).min(25.0);
        let area = if style == CellStyle::Square {
            Rect::around(cell.center(), side, side)
        } else {
            cell.inset(1.5, padding * 0.6)
        };
        focus(painter, first);
        painter.chip(area, FONT, first);
        return Some(area);
    }

    let ranges: Vec<(f64, f64)> = chips.iter().map(|chip| chip_width_range(painter, chip)).collect();
    let total = |count: usize| {
        ranges[..count].iter().fold((0.0, 0.0), |a, b| (a.0 + b.0 + CHIP_GAP, a.1 + b.1 + CHIP_GAP))
    };
    let overflow_width = |count: usize| if count < chips.len() { 28.0 } else { 0.0 };
    let count = (1..=chips.len())
        .rev()
        .find(|count| total(*count).0 + overflow_width(*count) <= cell.width)
        .unwrap_or(1);
    let (min, max) = total(count);
    let growth = ((cell.width - overflow_width(count) - min) / (max - min).max(1.0)).clamp(0.0, 1.0);
    let height = (cell.height - padding * 2.0).min(if is_tile(painter, first) { 50.0 } else { 36.0 });
    let mut covered = rect(cell.x, cell.center().y - height / 2.0, 0.0, height);
    for (chip, (min, max)) in chips.iter().zip(ranges).take(count) {
        let width = (min + (max - min) * growth).min(cell.width - CHIP_GAP);
        let area =
            Rect { x: covered.right() + if covered.width > 0.0 { CHIP_GAP } else { 0.0 }, width, ..covered };
        focus(painter, chip);
        let tile_font = bold((height * 0.42).min(width * 0.7).clamp(11.0, 20.0));
        painter.chip(area, if is_tile(painter, chip) { tile_font } else { FONT }, chip);
        covered = covered.union(area);
    }
    if count < chips.len() {
        let at = crate::geometry::point(covered.right() + 3.0, cell.center().y);
        let more = format!("+{}", chips.len() - count);
        painter.fitted(at, Align::Left, cell.right() - at.x, bold(11.0), Color::MUTED, &more);
    }
    Some(covered)
}
