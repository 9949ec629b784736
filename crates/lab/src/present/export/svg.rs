//! Exports the space-time diagram and the stage as standalone SVG images.
//!
//! The images need no style sheet or script, and include a description for screen readers. Lengths are in
//! pixels.

use netsplit_stage::drawing::Drawing;
use netsplit_stage::{Options, Size, point, rect};

use super::poster;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::frame::{Frame, LegendEntry};
use crate::present::spacetime::SpaceTime;
use crate::present::spacetime::drawing::{Emphasis, Plot};
use crate::present::stage::{messages_in_flight, plain_snapshot};

const PLOT_WIDTH: f64 = 1_106.0;
const LANE_HEIGHT: f64 = 46.0;
const TOP_MARGIN: f64 = 48.0;
const MIN_LEFT_MARGIN: f64 = 70.0;
const RIGHT_MARGIN: f64 = 24.0;
const BOTTOM_MARGIN: f64 = 8.0;

/// Renders a space-time diagram. If `past`, a sorted list of event numbers, is not empty, all other events
/// and their messages are faded.
pub fn space_time(diagram: &SpaceTime, legend: &[LegendEntry], title: &str, past: &[u64]) -> String {
    let left = diagram.name_column_width().max(MIN_LEFT_MARGIN);
    let area = rect(left, TOP_MARGIN, PLOT_WIDTH, LANE_HEIGHT * diagram.lanes.len() as f64);
    let plot = Plot::new(diagram, area, diagram.from, diagram.to - diagram.from);
    let mut drawing = Drawing::default();
    plot.draw_backdrop(&mut drawing, &[], false);
    plot.draw_fault_events(&mut drawing);
    let passes: &[Emphasis] =
        if past.is_empty() { &[Emphasis::Normal] } else { &[Emphasis::Faded, Emphasis::Strong] };
    for &emphasis in passes {
        let wants_past = emphasis == Emphasis::Strong;
        plot.draw_traffic(
            &mut drawing,
            legend,
            emphasis,
            &|arrow| plot.is_in_past(arrow, past) == wants_past,
            &|event| past.binary_search(&event).is_ok() == wants_past,
        );
    }
    plot.draw_labels(&mut drawing);
    let size = Size { width: area.right() + RIGHT_MARGIN, height: area.bottom() + BOTTOM_MARGIN };
    poster::document(size, title, &describe(diagram), &[(point(0.0, 0.0), drawing.shapes().to_vec())])
}

fn describe(diagram: &SpaceTime) -> String {
    let args = [
        ("from", format_time(diagram.from)),
        ("to", format_time(diagram.to)),
        ("nodes", diagram.lanes.len().to_string()),
        ("events", diagram.events.len().to_string()),
        ("messages", diagram.arrows.len().to_string()),
        ("lost", diagram.arrows.iter().filter(|arrow| arrow.lost).count().to_string()),
    ];
    translate("svg-space-time", &args)
}

/// Renders the nodes, cut links and messages of one frame. A frame has no board; [`poster::svg`] draws that too.
pub fn stage(frame: &Frame, legend: &[LegendEntry], title: &str) -> String {
    let options = Options::new(poster::DEFAULT_SIZE.width, poster::DEFAULT_SIZE.height);
    poster::svg(&plain_snapshot(frame), &options, &messages_in_flight(frame, legend), title, "")
}
