//! Where times and nodes are on the diagram's canvas.

use netsplit_lab::present::spacetime::drawing::Plot;
use netsplit_lab::stage::rect;

use super::model::{Diagram, TimeWindow};

/// The limits of the space for the lanes' names, in CSS pixels.
const MIN_MARGIN_LEFT: f64 = 58.0;
const MAX_MARGIN_LEFT: f64 = 160.0;
/// The space for the buttons and the time axis, in CSS pixels.
const MARGIN_TOP: f64 = 70.0;
pub const MARGIN_RIGHT: f64 = 20.0;
const MARGIN_BOTTOM: f64 = 14.0;

/// Returns the width between the left and right margins.
pub fn plot_width(canvas_width: f64, margin_left: f64) -> f64 {
    (canvas_width - margin_left - MARGIN_RIGHT).max(1.0)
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
    pub fn projection(&self, size: (f64, f64)) -> Plot<'_> {
        self.projection_for(self.window(), size)
    }

    /// Returns the projection of any window onto a canvas of the given size.
    pub fn projection_for(&self, window: TimeWindow, (width, height): (f64, f64)) -> Plot<'_> {
        let left = self.margin_left();
        let area =
            rect(left, MARGIN_TOP, plot_width(width, left), (height - MARGIN_TOP - MARGIN_BOTTOM).max(1.0));
        Plot::new(&self.data, area, window.start, window.length)
    }
}
