//! Draws everything behind the operation bars of the witness chart: faults, the time ruler, lanes and folds.
//!
//! A fold is a narrow column that stands for a period that the time axis skips.

use netsplit_lab::i18n::numbers::format_duration;
use netsplit_lab::i18n::text::{translate, translate_count};
use netsplit_lab::{FaultBlock, Nanos, VisibleSpan};

use super::folded_axis::Segment;
use super::layout::{ChartLayout, LANES_TOP};
use crate::ui::util::{format, scale};
use crate::ui::widgets::dom::{El, fragment};
use crate::ui::widgets::svg::{path, px, rect, svg_text};

/// The approximate width of a character in a fault's label (px).
const CHAR_WIDTH: f64 = 5.8;
/// The width that the ruler allows for each tick (px).
const TICK_SPACING: f64 = 64.0;

/// Draws the background. `now` is the time of the playhead.
pub fn background(layout: &ChartLayout, faults: &[FaultBlock], now: Nanos) -> El {
    fragment()
        .child(fault_shading(layout, faults))
        .child(ruler(layout, now))
        .child(lanes(layout))
        .child(folds(layout))
}

/// Draws each fault as a line above the chart and a shaded area. Only its first visible part gets a label.
fn fault_shading(layout: &ChartLayout, faults: &[FaultBlock]) -> El {
    let top = LANES_TOP - 4.0;
    let bottom = layout.lanes_bottom();
    let mut layer = fragment();
    let mut next_label_x = 0.0;
    for fault in faults.iter().filter(|fault| !fault.no_effect && fault.to > fault.from) {
        for (index, part) in layout.axis.visible_parts(fault.from, fault.to).enumerate() {
            let left = part.left;
            let right = part.right.max(left + 2.0);
            layer = layer
                .child(rect("wshade", left, top, right - left, px(bottom - top)))
                .child(path("wfault", format!("M{left:.1} 22H{right:.1}")));
            if index > 0 {
                continue;
            }
            // A vertical line marks the start of the fault, unless it was active from the beginning.
            if fault.from > 0 && layout.axis.is_visible(fault.from) {
                layer = layer.child(path("washedge", format!("M{left:.1} {top}V{bottom:.1}")));
            }
            let start = format::duration(fault.from / 1_000_000 * 1_000_000);
            let label = translate("lanes-fault", &[("what", fault.label.clone()), ("time", start)]);
            let label_x = left.max(next_label_x);
            let label_end = label_x + label.chars().count() as f64 * CHAR_WIDTH;
            if label_end < layout.right {
                layer = layer.child(svg_text("wfaultl", px(label_x), "15".to_owned()).child(label));
                next_label_x = label_end + 16.0;
            }
        }
    }
    layer
}

/// Draws a grid line at each tick, and labels the ticks that have enough room.
fn ruler(layout: &ChartLayout, now: u64) -> El {
    let axis = &layout.axis;
    let bottom = layout.lanes_bottom();
    let mut layer = fragment();
    let mut previous_label_end = 0.0;
    for &Segment { from, to, left, right } in axis.segments() {
        let max_ticks = (((right - left) / TICK_SPACING) as usize).max(1);
        for tick in scale::time_ticks(from, to, max_ticks) {
            let x = axis.x(tick);
            layer = layer
                .child(path("gridl", format!("M{:.1} {}V{bottom:.1}", x.round() + 0.5, LANES_TOP - 8.0)));
            let avoids_playhead = (x - axis.x(now)).abs() > 50.0 || !axis.is_visible(now);
            let fits_segment = x - 18.0 > left - 8.0 && x + 18.0 < right + 8.0;
            let avoids_previous_label = x - 20.0 > previous_label_end;
            if avoids_playhead && fits_segment && avoids_previous_label {
                previous_label_end = x + 22.0;
                let label = svg_text("ax", px(x), "44".to_owned()).attr("text-anchor", "middle");
                layer = layer.child(label.child(format_duration(tick)));
            }
        }
    }
    layer
}

/// Draws each client's name and center line.
fn lanes(layout: &ChartLayout) -> El {
    let mut layer = fragment();
    for (index, client) in layout.context.clients.iter().enumerate() {
        let y = layout.lane_y(index);
        layer = layer
            .child(svg_text("wclient", "16".to_owned(), px(y + 5.0)).child(client))
            .child(path("gridl", format!("M{} {:.1}H{}", layout.left, y.round() + 0.5, layout.right)));
    }
    layer
}

/// Draws each fold as a hatched column, labeled with the time and the number of operations that it hides.
fn folds(layout: &ChartLayout) -> El {
    let bottom = layout.lanes_bottom();
    let width = layout.axis.fold_width;
    let mut layer = fragment();
    for neighbors in layout.context.spans.windows(2) {
        let VisibleSpan { to: fold_start, hidden_after: hidden_operations, .. } = neighbors[0];
        let VisibleSpan { from: fold_end, .. } = neighbors[1];
        let x = layout.axis.x(fold_start);
        let center_x = x + width / 2.0;
        let hatching = (0..((bottom - LANES_TOP) / 12.0) as usize).map(|line| {
            let y = LANES_TOP + 10.0 + line as f64 * 12.0;
            format!("M{:.1} {y:.1}l12 -6", center_x - 6.0)
        });
        let hidden_time = format::duration((fold_end - fold_start) / 10_000_000 * 10_000_000);
        let label = |y: f64, text: String| {
            svg_text("foldt", px(center_x), px(y)).attr("text-anchor", "middle").child(text)
        };
        layer = layer
            .child(rect("foldb", x, LANES_TOP - 8.0, width, px(bottom - LANES_TOP + 8.0)))
            .child(path("foldl", hatching.collect()))
            .child(label(34.0, hidden_time))
            .child(
                (hidden_operations > 0)
                    .then(|| label(46.0, translate_count("lanes-hidden", hidden_operations as u64))),
            );
    }
    layer
}
