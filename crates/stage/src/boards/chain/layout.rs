//! Chooses the blocks of a chain board that fit, and places them in a column per height and a row per branch.

use netsplit_sim::scene::{Block, Chain};
use netsplit_sim::small::{self, Set};

use super::FOOTER_HEIGHT;
use crate::geometry::{Rect, point};
use crate::metrics::bold;
use crate::painter::Painter;

const MAX_COLUMN_WIDTH: f64 = 84.0;
const MAX_BLOCK_HEIGHT: f64 = 38.0;
const MAX_ROW_HEIGHT: f64 = 96.0;
/// The part of a column that its block covers.
const BLOCK_SHARE: f64 = 0.72;
/// The extra width, in columns, where heights are skipped and where the shared history ends.
const GAP_WIDTH: f64 = 0.45;

pub(super) struct Layout {
    /// The area of each block, or `None` if it is hidden.
    pub places: Vec<Option<Rect>>,
}

impl Layout {
    pub(crate) fn new(painter: &Painter<'_>, chain: &Chain, area: Rect) -> Self {
        let label_width =
            chain.blocks.last().map_or(0.0, |block| bold(11.0).width(&painter.translate(&block.chip.label)));
        let capacity = area.width / ((label_width + 9.0).max(30.0) / BLOCK_SHARE);
        let trunk_end = chain.blocks.iter().rfind(|block| block.row.is_none()).map(|block| block.height);
        let mut heights: Set<u64> = Set::new();
        for index in by_importance(painter, chain) {
            let height = chain.blocks[index].height;
            let is_new = heights.add(height);
            if is_new && columns(&heights, trunk_end).last().is_some_and(|(_, at)| at + 1.0 > capacity) {
                heights.remove(&height);
            }
        }
        let columns = columns(&heights, trunk_end);
        let column_width =
            (area.width / columns.last().map_or(1.0, |(_, at)| at + 1.0)).min(MAX_COLUMN_WIDTH);

        // Remarks go above the top row and below the bottom one.
        let rows = f64::from(chain.blocks.iter().filter_map(|block| block.row).max().unwrap_or(0).max(1) + 1);
        let margin = (area.height * 0.22).clamp(12.0, 36.0);
        let room = area.height - 2.0 * margin;
        let block_height = ((room + FOOTER_HEIGHT) / rows - FOOTER_HEIGHT - 2.0).min(column_width * 0.62);
        let block_height = block_height.clamp(14.0, MAX_BLOCK_HEIGHT);
        let row_height = ((room - block_height) / (rows - 1.0)).clamp(block_height + 1.0, MAX_ROW_HEIGHT);
        let place = |block: &Block| {
            let (_, column) = columns.iter().find(|(height, _)| *height == block.height)?;
            let above_center = block.row.map_or(0.0, |row| f64::from(row) - (rows - 1.0) / 2.0);
            let center =
                point(area.x + (column + 0.5) * column_width, area.center().y - above_center * row_height);
            Some(Rect::around(center, column_width * BLOCK_SHARE, block_height))
                .filter(|place| area.encloses(*place))
        };
        Self { places: chain.blocks.iter().map(place).collect() }
    }
}

/// Returns each height with its position, in columns.
fn columns(heights: &Set<u64>, trunk_end: Option<u64>) -> Vec<(u64, f64)> {
    let mut columns: Vec<(u64, f64)> = Vec::new();
    for &height in heights.keys() {
        let position = columns.last().map_or(0.0, |&(previous, at)| {
            let has_gap = height > previous + 1 || Some(previous) == trunk_end;
            at + 1.0 + if has_gap { GAP_WIDTH } else { 0.0 }
        });
        columns.push((height, position));
    }
    columns
}

/// Returns the indices of the blocks, starting with those that the picture needs most. Newer blocks win a tie.
fn by_importance(painter: &Painter<'_>, chain: &Chain) -> Vec<usize> {
    let children = |index: usize| chain.blocks.iter().filter(|block| block.parent == Some(index)).count();
    let ends_arrow =
        |index| chain.reorganization.iter().any(|switch| [switch.from, switch.to].contains(&index));
    let newest_with =
        |id: &String| chain.blocks.iter().rposition(|block| block.chip.id == *id || block.ids.contains(id));
    let subjects: Vec<usize> = painter.spotlight.subjects.iter().filter_map(newest_with).collect();
    let rank = |index: usize| {
        let block = &chain.blocks[index];
        match children(index) {
            _ if subjects.contains(&index) => 0,
            _ if ends_arrow(index) || !block.note.text.is_empty() => 1,
            _ if block.is_key => 2,
            0 => 3,
            _ => 4,
        }
    };
    let count = chain.blocks.len();
    // Each key packs the rank and the reversed index into one number, so that the sort needs no comparator.
    let mut keys: Vec<usize> = (0..count).map(|index| rank(index) * count + (count - 1 - index)).collect();
    small::sort(&mut keys);
    keys.into_iter().map(|key| count - 1 - key % count).collect()
}
