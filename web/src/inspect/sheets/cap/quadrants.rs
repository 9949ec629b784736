//! A two-by-two chart that shows what each run gave up during a partition.
//!
//! Runs that stayed available are on the right, and runs that stayed consistent are at the top. In the other
//! quadrants, the more a run lost, the farther its marker is from the top right corner.

use netsplit_lab::batch::cap::RequestTotals;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::{Measurement, PartitionCost};

use super::{stayed_available, stayed_consistent};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{path, px, rect, run_marker, svg_text};

// The top left corner of the grid, and the size of one quadrant.
const LEFT: f64 = 104.0;
const TOP: f64 = 44.0;
const WIDTH: f64 = 124.0;
const HEIGHT: f64 = 84.0;

// The point in the top right quadrant from which a line leads to each marker.
const START_X: f64 = LEFT + WIDTH * 2.0 - 16.0;
const START_Y: f64 = TOP + 12.0;

/// Renders the chart. `costs` has the cost of the selected partition for each of the `runs`.
pub(super) fn quadrant_chart(runs: &[Measurement], costs: &[&PartitionCost]) -> El {
    let describe = |(run, cost): (&Measurement, &&PartitionCost)| {
        let args = [
            ("run", run.title.clone()),
            ("answered", format::percent(answered_share(cost))),
            ("explained", format::percent(consistent_share(cost))),
        ];
        translate("cap-landed", &args)
    };
    let descriptions: Vec<String> = runs.iter().zip(costs).map(describe).collect();
    let quadrant = |x: f64, y: f64, class: &'static str| rect(class, x, y, WIDTH, px(HEIGHT));
    let axis_label = |x: f64, y: f64, anchor: &'static str, message_id: &'static str| {
        svg_text("ax", px(x), px(y)).attr("text-anchor", anchor).child(raw_message(message_id))
    };
    el("svg")
        .attr("viewBox", "0 0 368 224")
        .attr("role", "img")
        .attr("aria-label", descriptions.join(" "))
        .child(quadrant(LEFT, TOP, "fld"))
        .child(quadrant(LEFT, TOP + HEIGHT, "fld"))
        .child(quadrant(LEFT + WIDTH, TOP + HEIGHT, "fld"))
        .child(quadrant(LEFT + WIDTH, TOP, "fld best"))
        // One label above each column, then a label of two lines to the left of each row.
        .child(axis_label(LEFT + WIDTH / 2.0, TOP - 8.0, "middle", "cap-axis-silent"))
        .child(axis_label(LEFT + WIDTH * 1.5, TOP - 8.0, "middle", "cap-axis-live"))
        .child(axis_label(LEFT - 8.0, TOP + HEIGHT / 2.0 - 3.0, "end", "cap-axis-order"))
        .child(axis_label(LEFT - 8.0, TOP + HEIGHT / 2.0 + 12.0, "end", "cap-axis-every"))
        .child(axis_label(LEFT - 8.0, TOP + HEIGHT * 1.5 - 3.0, "end", "cap-axis-some"))
        .child(axis_label(LEFT - 8.0, TOP + HEIGHT * 1.5 + 12.0, "end", "cap-axis-odd"))
        .children(costs.iter().enumerate().map(|(run_index, cost)| marker(run_index, cost)))
        .child(el("circle").class("start").attr("cx", px(START_X)).attr("cy", px(START_Y)).attr("r", "5"))
}

/// Draws a run's marker and the line to it. The table's header serves as the legend for the markers.
fn marker(run_index: usize, cost: &PartitionCost) -> El {
    // The offset keeps runs with the same result from covering each other.
    let offset = run_index as f64 * 18.0;
    let x = if stayed_available(cost) {
        LEFT + WIDTH + 36.0 + offset
    } else {
        LEFT + 14.0 + answered_share(cost) * (WIDTH - 66.0) + offset
    };
    let y = if stayed_consistent(cost) {
        TOP + 24.0
    } else {
        TOP + HEIGHT + 14.0 + (1.0 - consistent_share(cost)) * (HEIGHT - 42.0)
    };
    // `ra`, `rb` and `rc` select the colors of the first, second and third run.
    let class = ["way ra", "way rb", "way rc"][run_index.min(2)];
    let line = path(class, format!("M{START_X} {START_Y}L{x:.1} {y:.1}"));
    fragment().child(line).child(run_marker(run_index, x.round(), y.round()))
}

/// The share of requests that were answered in time.
fn answered_share(cost: &PartitionCost) -> f64 {
    let RequestTotals { sent: requests, succeeded: answered } = cost.request_counts();
    if requests == 0 { 1.0 } else { answered as f64 / requests as f64 }
}

/// The share of operations that did not violate consistency.
fn consistent_share(cost: &PartitionCost) -> f64 {
    1.0 - cost.violations as f64 / cost.operations.max(1) as f64
}
