//! Tracks the areas in which dots would be hidden.

use crate::Disc;

/// The side length of a grid cell, in CSS pixels.
pub(crate) const CELL_SIZE: f64 = 3.0;

/// A coarse grid of the areas where something is drawn on top of the dots. Skipping a hidden dot is cheaper
/// than erasing it afterward.
#[derive(Default)]
pub struct OcclusionMask {
    columns: usize,
    /// Whether each cell's center is covered, in row-major order.
    cells: Vec<bool>,
}

impl OcclusionMask {
    /// Resizes the mask to `width` by `height` CSS pixels, and makes it cover exactly the given discs.
    pub fn rebuild(&mut self, width: f64, height: f64, discs: impl Iterator<Item = Disc>) {
        let cell_count = |length: f64| (length.max(0.0) / CELL_SIZE).ceil() as usize;
        self.columns = cell_count(width);
        self.cells.clear();
        self.cells.resize(self.columns * cell_count(height), false);
        // The first column whose center is at or to the right of `x`.
        let column_at = |x: f64| ((x / CELL_SIZE - 0.5).ceil().max(0.0) as usize).min(self.columns);
        for disc in discs {
            let first_row = cell_count(disc.y - disc.r).saturating_sub(1);
            for (row, cells) in self.cells.chunks_exact_mut(self.columns.max(1)).enumerate().skip(first_row) {
                let dy = (row as f64 + 0.5) * CELL_SIZE - disc.y;
                if dy > disc.r {
                    break;
                }
                let half_chord = (disc.r * disc.r - dy * dy).max(0.0).sqrt();
                let (left, right) = (column_at(disc.x - half_chord), column_at(disc.x + half_chord));
                if dy >= -disc.r {
                    cells[left..right.max(left)].fill(true);
                }
            }
        }
    }

    /// Returns whether the point is covered. Points outside the mask are not.
    pub(crate) fn covers(&self, x: f64, y: f64) -> bool {
        let index = (y / CELL_SIZE) as usize * self.columns + (x / CELL_SIZE) as usize;
        x >= 0.0
            && y >= 0.0
            && x < self.columns as f64 * CELL_SIZE
            && self.cells.get(index).copied().unwrap_or(false)
    }
}
