//! The table on which both data types draw their states.

use netsplit_lab::stage::{Align, Color, Rect, point, rect};

use crate::canvas::{Canvas, STRONG, View};

const HEADER_HEIGHT: f64 = 28.0;

/// Equal cells, with a heading for each row and column.
pub(super) struct Grid {
    first_cell: Rect,
    /// The height at which a legend can start.
    pub bottom: f64,
}

impl Grid {
    /// Draws the headings. A wide picture also gets a panel with the `title`.
    pub(crate) fn draw(
        canvas: &mut Canvas,
        view: &View<'_>,
        title: &str,
        rows: &[String],
        columns: &[String],
    ) -> Self {
        let (margin, top, height) = match view.is_wide() {
            true => (20.0, 40.0, 330.0),
            false => (2.0, 0.0, if view.is_print { 172.0 } else { 200.0 }),
        };
        let mut bottom = top + HEADER_HEIGHT + height + 2.0;
        if view.is_wide() {
            canvas.panel(rect(1.0, 1.0, view.width - 2.0, bottom + 8.0), title, "");
            bottom += 14.0;
        }
        let left = 2.0 * margin + 6.0 + rows.iter().map(|row| STRONG.width(row)).fold(0.0, f64::max);
        let width = (view.width - left - margin) / columns.len() as f64;
        let grid =
            Self { first_cell: rect(left, top + HEADER_HEIGHT, width, height / rows.len() as f64), bottom };
        for (index, heading) in columns.iter().enumerate() {
            let at = point(grid.cell(0, index).center().x, top + HEADER_HEIGHT / 2.0);
            canvas.centered(at, STRONG, Color::MUTED, heading);
        }
        for (index, heading) in rows.iter().enumerate() {
            canvas.text(
                point(margin, grid.cell(index, 0).center().y),
                Align::Left,
                STRONG,
                Color::INK,
                heading,
            );
        }
        grid
    }

    pub(crate) fn cell(&self, row: usize, column: usize) -> Rect {
        let cell = self.first_cell;
        Rect { x: cell.x + cell.width * column as f64, y: cell.y + cell.height * row as f64, ..cell }
    }
}
