//! The timeline's geometry: maps times to x coordinates and lanes to y coordinates.

use netsplit_lab::{FaultBlock, Nanos, small};

use crate::session::context::ui::Ui;
use crate::session::run::model::Run;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, fragment};
use crate::ui::widgets::svg::{estimate_text_width, path, px, svg_text};

pub(super) const RULER_HEIGHT: f64 = 22.0;
const LANE_HEIGHT: f64 = 20.0;
/// Overlapping faults are stacked in rows of this height, which make their lane taller.
const FAULT_ROW_HEIGHT: f64 = 18.0;
const MAX_FAULT_ROWS: usize = 6;

/// The space on each side of a time axis (px).
#[derive(Clone, Copy)]
pub struct Gutters {
    pub left: f64,
    pub right: f64,
}

/// Returns the timeline's gutters. The left one holds the lane labels, which the compact timeline omits.
pub fn gutters(ui: &Ui) -> Gutters {
    if ui.has_full_timeline() {
        Gutters { left: 104.0, right: 20.0 }
    } else {
        Gutters { left: 0.0, right: 0.0 }
    }
}

/// The vertical extent of a lane's content (px).
#[derive(Clone, Copy)]
pub(super) struct LaneArea {
    pub top: f64,
    pub height: f64,
}

/// The timeline's coordinate system. Lengths are in pixels.
pub struct Axis {
    /// The x coordinate of time zero.
    pub(super) left: f64,
    /// The length of the axis, without the gutters.
    pub(super) width: f64,
    /// The time at the right end of the axis.
    pub(super) duration: Nanos,
    /// The width of the whole timeline, including the gutters.
    pub(super) total_width: f64,
    playhead_x: f64,
    /// The row of each fault, in the order of `Panels::faults`. It is empty for the compact timeline.
    pub(super) fault_rows: Vec<usize>,
}

impl Axis {
    /// Fits the axis to the timeline's measured width, or to the window if it has not been measured yet.
    pub(super) fn new(run: &Run, ui: &Ui) -> Self {
        let (measured_width, _) = ui.timeline_size;
        let total_width = Some(measured_width)
            .filter(|width| *width > 10.0)
            .or_else(|| browser::window().inner_width().ok().and_then(|width| width.as_f64()))
            .unwrap_or(1200.0);
        let Gutters { left, right } = gutters(ui);
        let width = (total_width - left - right).max(10.0);
        let mut axis = Self {
            left,
            width,
            duration: run.timeline_end,
            total_width,
            playhead_x: 0.0,
            fault_rows: Vec::new(),
        };
        axis.playhead_x = axis.x(run.panels.now);
        if ui.has_full_timeline() {
            axis.fault_rows = assign_fault_rows(&axis, &run.panels.faults);
        }
        axis
    }

    /// Returns the top edge of a lane. Lane 0 is the fault lane.
    pub fn lane_top(&self, lane: usize) -> f64 {
        let extra_fault_rows = self.fault_rows.iter().copied().max().unwrap_or(0);
        let extra_height = if lane > 0 { FAULT_ROW_HEIGHT * extra_fault_rows as f64 } else { 0.0 };
        RULER_HEIGHT + LANE_HEIGHT * lane as f64 + extra_height
    }

    /// Returns the part of a lane that bands and bars fill.
    pub(super) fn lane_area(&self, lane: usize) -> LaneArea {
        LaneArea { top: self.lane_top(lane) + 2.5, height: 16.0 }
    }

    /// Returns the top of the row that holds the fault at `position` in `Panels::faults`.
    pub(super) fn fault_row_top(&self, position: usize) -> f64 {
        RULER_HEIGHT + FAULT_ROW_HEIGHT * self.fault_rows[position] as f64
    }

    /// Returns the distance from `x` to the right edge of the timeline.
    pub fn space_right_of(&self, x: f64) -> f64 {
        self.total_width - x
    }

    /// Returns where a label should start: at `x`, or to the right of the playhead if that would cross it.
    pub(super) fn avoid_playhead(&self, x: f64, label: &str) -> f64 {
        let is_crossed = (x - 5.0..x + estimate_text_width(label) + 4.0).contains(&self.playhead_x);
        if is_crossed { self.playhead_x + 6.0 } else { x }
    }

    /// Returns the x coordinate of `time`, clamped to the axis.
    pub fn x(&self, time: Nanos) -> f64 {
        self.left + self.width * (time as f64 / self.duration.max(1) as f64).clamp(0.0, 1.0)
    }
}

/// Draws a lane's name and the line above the lane.
pub fn lane_label(axis: &Axis, label: &str, lane: usize) -> El {
    let y = axis.lane_top(lane);
    let text =
        svg_text("ax", "16".to_owned(), px(y + 14.5)).attr("fill", "var(--ink-2)").child(label.to_owned());
    fragment().child(path("gridl", format!("M16 {:.1}H{:.0}", y + 0.5, axis.total_width - 16.0))).child(text)
}

/// The horizontal extent of a fault's block (px).
pub(super) struct Extent {
    pub x: f64,
    pub width: f64,
}

/// Places a fault on the axis. A minimum width keeps instantaneous faults visible.
pub(super) fn fault_extent(axis: &Axis, fault: &FaultBlock) -> Extent {
    let x = axis.x(fault.from);
    Extent { x, width: (axis.x(fault.to) - x).max(7.0) }
}

/// Puts each fault, in order of start time, into the first row in which it overlaps no other. If all rows are
/// taken, it shares the last one.
fn assign_fault_rows(axis: &Axis, faults: &[FaultBlock]) -> Vec<usize> {
    let mut by_start_time: Vec<usize> = (0..faults.len()).collect();
    small::sort_by_key(&mut by_start_time, |index| faults[*index].from);
    let mut row_ends: Vec<f64> = Vec::new();
    let mut rows = vec![0; faults.len()];
    for index in by_start_time {
        let Extent { x, width } = fault_extent(axis, &faults[index]);
        let free_row = row_ends.iter().position(|end| *end <= x);
        let row = free_row.unwrap_or(row_ends.len()).min(MAX_FAULT_ROWS - 1);
        if row == row_ends.len() {
            row_ends.push(0.0);
        }
        row_ends[row] = f64::max(row_ends[row], x + width);
        rows[index] = row;
    }
    rows
}
