//! Draws a space-time diagram.
//!
//! The `plot` is the area with the lanes. Their `names` are to its left. Their `trailers` and the `table` are to its
//! right, or below it on a narrow board. The `backdrop` is drawn first, then the `marks`, and the `labels` take the
//! space that is left.

mod backdrop;
mod describe;
mod labels;
mod marks;
mod names;
mod plot;
mod table;
#[cfg(test)]
mod tests;
mod trailers;

use netsplit_sim::scene::{Board, SpaceTime};

pub(crate) use self::describe::describe;
pub(crate) use self::marks::add_samples;
use self::plot::Plot;
use super::Remarks;
use crate::geometry::{Rect, point};
use crate::metrics::regular;
use crate::painter::{Align, Painter};
use crate::shape::Color;

/// A narrower board has its trailers and its table below the plot.
const MIN_WIDE_WIDTH: f64 = 560.0;
const LINE_HEIGHT: f64 = 16.0;
/// Optional content must leave this much height to each lane.
const MIN_LANE_HEIGHT: f64 = 34.0;

pub(super) fn draw(painter: &mut Painter<'_>, board: &Board, mut area: Rect) -> Remarks {
    let Board::SpaceTime(diagram) = board else { return Remarks::default() };
    // A selection already sets apart what matters.
    painter.may_dim &= !diagram.events.iter().any(|event| event.is_selected);
    let is_wide = area.width >= MIN_WIDE_WIDTH;
    // Each of these steps removes its own space from `area`.
    names::draw_nodes_without_lanes(painter, diagram, &mut area);
    if let Some(table) = &diagram.table {
        table::draw(painter, table, &mut area, is_wide);
    }
    let has_trailers_below = !is_wide && trailers::draw_below(painter, diagram, &mut area);
    // If events can be selected, the explanation is about doing so, which a figure's reader cannot.
    if !(painter.snapshot.is_figure && diagram.events.iter().any(|event| event.is_selectable)) {
        draw_explanation(painter, diagram, &mut area);
    }

    let left = names::width(painter, diagram, area.width, is_wide);
    let right = if has_trailers_below { 0.0 } else { trailers::width(painter, diagram, area) };
    let plot = Plot::new(painter, diagram, area.trim(left, 0.0, right, 2.0));
    backdrop::draw(painter, &plot, area);
    names::draw(painter, &plot, area.x);
    if right > 0.0 {
        trailers::draw_beside(painter, &plot, area.right());
    }
    let (labels, mut lines) = marks::draw(painter, &plot);
    lines.extend(backdrop::cuts(&plot));
    labels::draw(painter, &plot, labels, &lines);
    Remarks::default()
}

/// Returns the height that the lanes can give up.
fn spare_height(diagram: &SpaceTime, area: Rect) -> f64 {
    area.height - (diagram.lanes.len() + 1) as f64 * MIN_LANE_HEIGHT
}

fn draw_explanation(painter: &mut Painter<'_>, diagram: &SpaceTime, area: &mut Rect) {
    let font = regular(if area.width >= 900.0 { 13.0 } else { 12.0 });
    let text = painter.translate(&diagram.explanation);
    let lines = font.wrap(&text, area.width);
    let height = lines.len() as f64 * LINE_HEIGHT + 6.0;
    let room_for_labels = diagram.lanes.len().min(3) as f64 * LINE_HEIGHT;
    if text.is_empty() || height + room_for_labels > spare_height(diagram, *area) {
        return;
    }
    painter.dimmed = false;
    for (index, line) in lines.iter().enumerate() {
        let at = point(area.x, area.y + (index as f64 + 0.5) * LINE_HEIGHT);
        painter.fitted(at, Align::Left, area.width, font, Color::MUTED, line);
    }
    *area = area.trim_top(height);
}
