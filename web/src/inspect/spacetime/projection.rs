//! Where times and nodes are on the diagram's canvas.

use netsplit_lab::present::spacetime::{Lane, lane_index};

use super::model::{Diagram, TimeWindow};

/// The limits of the space for the lanes' names, in CSS pixels.
const MIN_MARGIN_LEFT: f64 = 58.0;
const MAX_MARGIN_LEFT: f64 = 160.0;
/// The space for the buttons and the time axis, in CSS pixels.
pub const MARGIN_TOP: f64 = 70.0;
pub const MARGIN_RIGHT: f64 = 20.0;
pub const MARGIN_BOTTOM: f64 = 14.0;

/// Returns the width between the left and right margins.
pub fn plot_width(canvas_width: f64, margin_left: f64) -> f64 {
    (canvas_width - margin_left - MARGIN_RIGHT).max(1.0)
}

/// Maps times and nodes to canvas coordinates, in CSS pixels.
#[derive(Clone, Copy, Debug)]
pub struct Projection<'a> {
    start_time: f64,
    pixels_per_ns: f64,
    lanes: &'a [Lane],
    pub lane_height: f64,
    pub margin_left: f64,
}

impl Projection<'_> {
    /// Returns the x coordinate of a time.
    pub fn x(&self, time: u64) -> f64 {
        self.margin_left + (time as f64 - self.start_time) * self.pixels_per_ns
    }

    /// Returns the y coordinate of a node's line, in the middle of its lane.
    pub fn y(&self, node: u32) -> f64 {
        MARGIN_TOP + self.lane_height * (lane_index(self.lanes, node) as f64 + 0.5)
    }
}

impl Diagram {
    /// Returns the space for the lanes' names, in CSS pixels.
    pub fn margin_left(&self) -> f64 {
        self.data.name_column_width().clamp(MIN_MARGIN_LEFT, MAX_MARGIN_LEFT)
    }

    /// Converts an x coordinate on a canvas of the given width to a fraction of the window, from 0 to 1.
    pub fn fraction_at(x: f64, canvas_width: f64, margin_left: f64) -> f64 {
        ((x - margin_left) / plot_width(canvas_width, margin_left)).clamp(0.0, 1.0)
    }

    /// Returns the projection of the current window onto a canvas of the given size.
    pub fn projection(&self, size: (f64, f64)) -> Projection<'_> {
        self.projection_for(self.window(), size)
    }

    /// Returns the projection of any window onto a canvas of the given size.
    pub fn projection_for(&self, window: TimeWindow, (width, height): (f64, f64)) -> Projection<'_> {
        let (lanes, margin_left) = (&self.data.lanes[..], self.margin_left());
        Projection {
            margin_left,
            start_time: window.start as f64,
            pixels_per_ns: plot_width(width, margin_left) / window.length.max(1) as f64,
            lane_height: (height - MARGIN_TOP - MARGIN_BOTTOM).max(1.0) / lanes.len().max(1) as f64,
            lanes,
        }
    }
}
