//! Decides where the panel goes, and how it shares the stage with the board.
//!
//! A *graph* is the chart on the Prometheus system's own board. Only one of the two charts is shown: the graph
//! while a story's callouts point at it, and otherwise the panel's.

use netsplit_lab::stage::Rect;

use super::entry::Slot;

/// The height of a panel without a chart (px).
const EDITOR_HEIGHT: f64 = 112.0;
/// On a lower stage, the chart also replaces the rows that accompany a graph (px).
const MIN_SHARED_HEIGHT: f64 = 520.0;
/// From this window height on, the panel fits below both the map and the board (px).
const TALL_WINDOW: f64 = 1100.0;

/// The page's current layout.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    Workbench,
    Lesson,
    /// A story, an embed or a presentation, in which the stage spans the window.
    FullWidth,
}

pub struct Surroundings {
    pub layout: Layout,
    pub window: (f64, f64),
    /// The size of the picture, which presentation mode enlarges by `scale`.
    pub stage: (f64, f64),
    pub scale: f64,
    /// Whether there is a single stage that can give up half of its width.
    pub can_split_stage: bool,
    pub has_board: bool,
    pub has_graph: bool,
    /// Whether a story's callouts may point at the board.
    pub is_narrated: bool,
    pub is_edited: bool,
    pub prefers_folded: Option<bool>,
}

#[derive(Clone, Copy, Default, PartialEq)]
pub struct Placement {
    pub slot: Slot,
    /// The part of the stage that the panel covers.
    pub area: Option<Rect>,
    pub(super) scale: f64,
    pub replaces_board: bool,
    pub(super) is_folded: bool,
    pub has_chart: bool,
}

impl Surroundings {
    pub(super) fn place(&self) -> Placement {
        let slot = self.slot();
        let height = self.window.1;
        let displaces_board = match slot {
            Slot::Stage => self.has_graph && self.stage.1 < MIN_SHARED_HEIGHT,
            Slot::Side => false,
            Slot::BelowStage => self.has_board && height < TALL_WINDOW,
        };
        let needs_board = self.is_narrated || (self.layout == Layout::Lesson && !self.has_graph);
        let starts_folded = (displaces_board && needs_board) || height < 480.0;
        let is_folded = slot == Slot::BelowStage && self.prefers_folded.unwrap_or(starts_folded);
        let keeps_graph = slot == Slot::Stage && self.has_graph && self.is_narrated && !self.is_edited;
        let has_chart = !is_folded && !keeps_graph;
        let replaces_board = has_chart && displaces_board;
        let area = (slot == Slot::Stage).then(|| self.area(has_chart, self.has_board && !replaces_board));
        Placement { slot, area, scale: self.scale, replaces_board, is_folded, has_chart }
    }

    /// Depends on the window and not on the stage, because the slot affects the stage's size.
    fn slot(&self) -> Slot {
        let (width, height) = self.window;
        let min_height = if self.has_graph { 620.0 } else { 700.0 };
        let can_split = self.can_split_stage && height >= min_height;
        match self.layout {
            Layout::Workbench if !self.has_graph => Slot::Side,
            Layout::Workbench | Layout::Lesson if can_split && self.has_graph && width >= 1280.0 => {
                Slot::Stage
            }
            Layout::FullWidth if can_split && width >= 1100.0 => Slot::Stage,
            _ => Slot::BelowStage,
        }
    }

    fn area(&self, has_chart: bool, is_below_board: bool) -> Rect {
        let (right, bottom) = (self.stage.0 - 12.0, self.stage.1 - 2.0);
        let width = (right * if self.has_graph { 0.5 } else { 0.46 }).round();
        let height = match (has_chart, is_below_board) {
            (false, _) => EDITOR_HEIGHT,
            (true, true) => (bottom * if self.has_graph { 0.6 } else { 0.48 }).round(),
            (true, false) => bottom - 2.0,
        };
        Rect { x: right - width, y: bottom - height, width, height }
    }
}
