//! The timeline's geometry: maps times to x coordinates and lanes to y coordinates.

use netsplit_lab::{FaultBlock, small};

use crate::browser;
use crate::run::model::Run;
use crate::shell::model::Ui;
use crate::widgets::dom::{El, fragment};
use crate::widgets::svg::{estimate_text_width, path, px, svg_text};

pub(super) const RULER_HEIGHT: f64 = 22.0;
const LANE_HEIGHT: f64 = 24.0;
/// Height of a further row of faults; there are so many rows at most.
pub(super) const FAULT_ROW_HEIGHT: f64 = 18.0;
const MAX_FAULT_ROWS: usize = 6;

/// Width of the lane labels and of the right margin.
pub fn gutters(slim: bool) -> (f64, f64) {
    if slim { (0.0, 0.0) } else { (104.0, 20.0) }
}

/// Where an instant is.
pub struct Axis {
    pub(super) left: f64,
    pub(super) width: f64,
    pub(super) duration: u64,
    pub(super) total_width: f64,
    /// Where the playhead is.
    playhead_x: f64,
    /// The row of each fault in their lane, by its place in the list.
    pub(super) fault_rows: Vec<usize>,
}

impl Axis {
    /// The page's own.
    pub(super) fn new(run: &Run, ui: &Ui) -> Self {
        let whole = Some(ui.timeline_size.0)
            .filter(|w| *w > 10.0)
            .or_else(|| browser::window().inner_width().ok().and_then(|w| w.as_f64()))
            .unwrap_or(1200.0);
        let (left, right) = gutters(ui.compact);
        let width = (whole - left - right).max(10.0);
        let mut axis = Self {
            left,
            width,
            duration: run.timeline_end,
            total_width: whole,
            playhead_x: 0.0,
            fault_rows: Vec::new(),
        };
        axis.playhead_x = axis.x(run.panels.now);
        if !ui.compact {
            axis.fault_rows = rows(&axis, &run.panels.faults);
        }
        axis
    }

    /// Upper edge of a lane (px); the faults' lane is the first.
    pub fn lane_top(&self, lane: usize) -> f64 {
        let more = self.fault_rows.iter().copied().max().unwrap_or(0);
        RULER_HEIGHT + LANE_HEIGHT * lane as f64 + if lane > 0 { FAULT_ROW_HEIGHT * more as f64 } else { 0.0 }
    }

    /// Pixels from here to the right end.
    pub fn space_right_of(&self, x: f64) -> f64 {
        self.total_width - x
    }

    /// Where words begin that belong at `x`: none that the playhead would cross, but behind it.
    pub(super) fn avoid_playhead(&self, x: f64, words: &str) -> f64 {
        let crossed = (x - 5.0..x + estimate_text_width(words) + 4.0).contains(&self.playhead_x);
        if crossed { self.playhead_x + 6.0 } else { x }
    }

    pub fn x(&self, at: u64) -> f64 {
        self.left + self.width * (at as f64 / self.duration.max(1) as f64).clamp(0.0, 1.0)
    }
}

pub fn lane_label(axis: &Axis, label: &str, at: usize) -> El {
    let (y, whole) = (axis.lane_top(at), axis.total_width);
    let name =
        svg_text("ax", "16".to_owned(), px(y + 16.0)).attr("fill", "var(--ink-2)").child(label.to_owned());
    fragment().child(path("gridl", format!("M16 {:.1}H{:.0}", y + 0.5, whole - 16.0))).child(name)
}

pub(super) fn fault_extent(axis: &Axis, fault: &FaultBlock) -> (f64, f64) {
    let a = axis.x(fault.from);
    (a, (axis.x(fault.to) - a).max(7.0))
}

/// The row of each fault: the first one in which nothing else is in force with it.
fn rows(axis: &Axis, faults: &[FaultBlock]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..faults.len()).collect();
    small::sort_by_key(&mut order, |at| faults[*at].from);
    let mut ends: Vec<f64> = Vec::new();
    let mut rows = vec![0; faults.len()];
    for at in order {
        let (x, width) = fault_extent(axis, &faults[at]);
        let free = ends.iter().position(|end| *end <= x);
        let row = free.unwrap_or(ends.len()).min(MAX_FAULT_ROWS - 1);
        if row == ends.len() {
            ends.push(0.0);
        }
        ends[row] = f64::max(ends[row], x + width);
        rows[at] = row;
    }
    rows
}
