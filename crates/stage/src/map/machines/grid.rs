//! Chooses the grid of machines, and the grid of tiles inside each one.

use crate::geometry::{Rect, rect};

const MAX_TILE: (f64, f64) = (150.0, 56.0);
/// A taller tile is no easier to read.
const AMPLE_TILE_HEIGHT: f64 = 40.0;
/// A smaller dot is hard to see.
const MIN_DOT_SIZE: f64 = 5.0;
/// In a narrower box, the note gets its own line below the name.
const MIN_WIDTH_FOR_ONE_LINE: f64 = 215.0;
/// A box does not shrink below this width to fit its tiles.
const ROOMY_HEADER_WIDTH: f64 = 300.0;
/// The detail that is lost if lines have to pass behind one machine to reach another.
const HIDDEN_LINES_COST: f64 = 2.2;
/// The lines to more machines than this are hard to follow in any arrangement.
const MAX_IN_ONE_LINE: usize = 8;

/// How much a tile says about its process.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum TileForm {
    /// The name and the detail, with the state below them.
    TwoLines,
    /// The name and the state.
    OneLine,
    Name,
    /// Only the color and the fill.
    #[default]
    Dot,
}

#[derive(Clone, Copy)]
struct FormOption {
    form: TileForm,
    min_width: f64,
    min_height: f64,
    lost_detail: f64,
}

const FORMS: [FormOption; 6] = [
    FormOption { form: TileForm::TwoLines, min_width: 92.0, min_height: 40.0, lost_detail: 0.0 },
    FormOption { form: TileForm::TwoLines, min_width: 72.0, min_height: 29.0, lost_detail: 0.6 },
    FormOption { form: TileForm::OneLine, min_width: 104.0, min_height: 15.0, lost_detail: 1.2 },
    FormOption { form: TileForm::TwoLines, min_width: 56.0, min_height: 29.0, lost_detail: 2.0 },
    FormOption { form: TileForm::Name, min_width: 24.0, min_height: 14.0, lost_detail: 3.0 },
    FormOption { form: TileForm::Dot, min_width: 0.0, min_height: 0.0, lost_detail: 5.0 },
];

/// Equal cells in rows.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Cells {
    per_row: usize,
    rows: usize,
    width: f64,
    height: f64,
    gap: f64,
}

impl Cells {
    /// Fills an area with `count` cells. The gap shrinks with the cells.
    pub(crate) fn new(area: Rect, count: usize, per_row: usize, max_gap: f64) -> Self {
        let per_row = per_row.max(1);
        let rows = count.div_ceil(per_row).max(1);
        let (across, down) = (per_row as f64, rows as f64);
        let gap = ((area.width / across).min(area.height / down) * 0.13).min(max_gap);
        let (width, height) = ((area.width + gap) / across - gap, (area.height + gap) / down - gap);
        Self { per_row, rows, width, height, gap }
    }

    pub(crate) fn at_most(self, (width, height): (f64, f64)) -> Self {
        Self { width: self.width.min(width), height: self.height.min(height), ..self }
    }

    fn total_size(&self) -> (f64, f64) {
        let length = |size: f64, count: usize| (size + self.gap) * count as f64 - self.gap;
        (length(self.width, self.per_row), length(self.height, self.rows))
    }

    /// Returns a cell of the grid that starts at the top left of `area`.
    pub(crate) fn cell(&self, area: Rect, index: usize) -> Rect {
        let (column, row) = ((index % self.per_row) as f64, (index / self.per_row) as f64);
        let (x, y) = (column * (self.width + self.gap), row * (self.height + self.gap));
        rect(area.x + x, area.y + y, self.width, self.height)
    }

    /// Returns a cell of the grid that is centered in `area`.
    pub(crate) fn centered_cell(&self, area: Rect, index: usize) -> Rect {
        let (width, height) = self.total_size();
        self.cell(Rect::around(area.center(), width, height), index)
    }
}

/// The sizes that all machines share.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Grid {
    pub boxes: Cells,
    pub tiles: Cells,
    pub form: TileForm,
    /// The space between a box's edge and its contents.
    pub padding: f64,
    /// The height of the line with the name, or 0 if names are not shown.
    pub name_height: f64,
    /// The height of the line with the note, or 0 if the note is beside the name.
    pub note_height: f64,
    pub lost_detail: f64,
}

impl Grid {
    /// Returns the grid that loses the least detail. Lines arrive from above if the map `flows_down`, and
    /// otherwise from the left.
    pub(crate) fn choose(area: Rect, machines: usize, slots: usize, flows_down: bool) -> Self {
        let mut best = Self { lost_detail: f64::MAX, ..Self::default() };
        for per_row in 1..=machines.max(1) {
            let boxes = Cells::new(area, machines, per_row, if flows_down { 7.0 } else { 16.0 });
            let hides_lines = if flows_down { boxes.rows > 1 } else { per_row > 1 };
            for tiles_per_row in 1..=slots.max(1) {
                let mut grid = Self::new(boxes, slots, tiles_per_row);
                grid.lost_detail +=
                    if hides_lines || machines > MAX_IN_ONE_LINE { HIDDEN_LINES_COST } else { 0.0 };
                if grid.lost_detail < best.lost_detail {
                    best = grid;
                }
            }
        }
        best
    }

    fn new(boxes: Cells, slots: usize, tiles_per_row: usize) -> Self {
        let has_name = boxes.width >= 54.0 && boxes.height >= 27.0;
        let is_narrow = boxes.width < MIN_WIDTH_FOR_ONE_LINE;
        let has_note_line = is_narrow && boxes.width >= 100.0 && boxes.height >= 62.0;
        let name_height = if is_narrow { 17.0 } else { (boxes.height * 0.3).clamp(16.0, 34.0) };
        let mut grid = Self {
            padding: (boxes.height * 0.1).min(boxes.width * 0.035).min(12.0),
            name_height: if has_name { name_height } else { 0.0 },
            note_height: if has_note_line { 14.0 } else { 0.0 },
            ..Self::default()
        };
        let room = grid.tile_area(rect(0.0, 0.0, boxes.width, boxes.height));
        grid.tiles = Cells::new(room, slots, tiles_per_row, 9.0).at_most(MAX_TILE);
        let Cells { width, height, .. } = grid.tiles;
        let fitting = FORMS.into_iter().find(|form| width >= form.min_width && height >= form.min_height);
        let FormOption { form, lost_detail: form_cost, .. } = fitting.unwrap_or(FORMS[FORMS.len() - 1]);
        grid.form = form;
        let (tiles_width, tiles_height) = grid.tiles.total_size();
        let snug_width = (tiles_width + grid.padding * 2.0).max(ROOMY_HEADER_WIDTH);
        grid.boxes = boxes.at_most((snug_width, boxes.height - room.height + tiles_height));
        // Among tiles of the same form, the larger ones win, and then those in fewer rows.
        let size = (width / if form == TileForm::Dot { 1.0 } else { 2.6 }).min(height) / AMPLE_TILE_HEIGHT;
        grid.lost_detail = form_cost
            + 0.5 * (1.0 - size).max(0.0)
            + 0.002 * grid.tiles.rows as f64
            + (MIN_DOT_SIZE - width.min(height)).max(0.0) * 2.0
            + if has_name { 0.0 } else { 2.5 }
            + if is_narrow && !has_note_line { 0.8 } else { 0.0 };
        grid
    }

    /// Returns the part of a machine's box that holds its tiles.
    pub(crate) fn tile_area(&self, body: Rect) -> Rect {
        let header = (self.name_height + self.note_height).max(self.padding);
        body.trim(self.padding, header, self.padding, self.padding)
    }
}
