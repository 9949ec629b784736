//! Draws the diagram's messages and events.

use netsplit_stage::drawing::Drawing;
use netsplit_stage::{Align, Color, Font, Point, Rect, point};

use super::{LABEL_SPACE, Plot};
use crate::present::frame::LegendEntry;
use crate::present::spacetime::{ArrowPath, MessageArrow};
use crate::run::trace::NO_NODE;

/// The fraction of its arrow at which a lost message ends.
const LOST_ARROW_FRACTION: f64 = 0.82;
const ARROWHEAD_LENGTH: f64 = 7.0;
const ARROWHEAD_HALF_WIDTH: f64 = 3.0;

/// How strongly messages and events are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// Nothing is selected.
    Normal,
    /// They are outside the selected event's causal past.
    Faded,
    /// They are in the selected event's causal past.
    Strong,
}

impl Emphasis {
    /// Returns the opacity, from 0 to 1.
    pub fn opacity(self) -> f64 {
        if self == Self::Faded { 0.22 } else { 1.0 }
    }
}

impl Plot<'_> {
    /// Returns a message's arrow. That of a lost message ends short of the receiver's line.
    pub fn arrow_path(&self, arrow: &MessageArrow) -> ArrowPath {
        let ArrowPath { points, arrives: is_released } = arrow.path(|time| self.x(time), |node| self.y(node));
        let mut points: Vec<Point> = points.into_iter().map(|Point { x, y }| point(x, y)).collect();
        // A message that was held at a cut link keeps its own path, which shows it waiting between two lanes.
        if arrow.lost && arrow.held.is_none() {
            let is_vertical = points[1].x - points[0].x < 6.0;
            points[1] = points[0].mix(points[1], LOST_ARROW_FRACTION);
            // A message that was dropped as it was sent needs a slant to be seen.
            if is_vertical {
                points[1].x = points[0].x + 10.0;
            }
        }
        ArrowPath { points, arrives: is_released && !arrow.lost }
    }

    /// Returns whether a message belongs to a causal past, which is a sorted list of events. It does if its arrival
    /// does, and its sending either does too or happened before the window.
    pub fn is_in_past(&self, arrow: &MessageArrow, past: &[u64]) -> bool {
        // Event number 0 means "none".
        let has = |event: u64| event > 0 && past.binary_search(&event).is_ok();
        has(arrow.event) && (arrow.sent < self.start || has(arrow.cause))
    }

    /// Draws the messages and the events for which the filters return true.
    pub fn draw_traffic(
        &self,
        drawing: &mut Drawing,
        legend: &[LegendEntry],
        emphasis: Emphasis,
        has_arrow: &dyn Fn(&MessageArrow) -> bool,
        has_event: &dyn Fn(u64) -> bool,
    ) {
        let (opacity, width) = (emphasis.opacity(), if emphasis == Emphasis::Strong { 2.0 } else { 1.2 });
        let stroke = |color: Color| color.stroke(width).faded(opacity);
        let arrows: Vec<&MessageArrow> =
            self.diagram.arrows.iter().filter(|arrow| has_arrow(arrow)).collect();
        for (kind, entry) in legend.iter().enumerate() {
            let (mut paths, mut heads) = (Vec::new(), Vec::new());
            for arrow in arrows.iter().filter(|arrow| !arrow.lost && usize::from(arrow.kind) == kind) {
                let ArrowPath { points, arrives } = self.arrow_path(arrow);
                if arrives {
                    heads.extend(arrowhead(&points));
                }
                paths.push(points);
            }
            let color = Color::of_message(entry.role());
            drawing.lines(paths, stroke(color));
            drawing.polygons(heads, color.at(opacity));
        }

        let lost: Vec<Vec<Point>> =
            arrows.iter().filter(|arrow| arrow.lost).map(|arrow| self.arrow_path(arrow).points).collect();
        let ends: Vec<Point> = lost.iter().filter_map(|points| points.last().copied()).collect();
        drawing.lines(lost, stroke(Color::FAINT).dashed());
        drawing.crosses(&ends, 3.0, stroke(Color::BAD));

        let size = if self.lane_height() < LABEL_SPACE { 2.0 } else { 4.4 };
        let events = self.diagram.events.iter().filter(|dot| dot.node != NO_NODE && has_event(dot.event));
        let squares = events.map(|dot| Rect::around(point(self.x(dot.time), self.y(dot.node)), size, size));
        drawing.rects(squares.collect(), Color::INK.at(opacity));
    }

    /// Names the messages for which the filter returns true, where there is room.
    pub fn draw_message_names(
        &self,
        drawing: &mut Drawing,
        legend: &[LegendEntry],
        has_arrow: &dyn Fn(&MessageArrow) -> bool,
    ) {
        let font = Font { size: 12.0, bold: false };
        let mut taken: Vec<Rect> = Vec::new();
        for arrow in self.diagram.arrows.iter().filter(|arrow| has_arrow(arrow) && arrow.from != arrow.to) {
            let Some(LegendEntry { label, .. }) = legend.get(usize::from(arrow.kind)) else { continue };
            let ArrowPath { points, .. } = self.arrow_path(arrow);
            let at = points[0].mix(points[1], 0.5);
            let area = Rect::around(at, font.width(label) + 6.0, 2.0 * LABEL_SPACE);
            if area.x > self.area.x && !taken.iter().any(|other| other.overlaps(area)) {
                taken.push(area);
                drawing.backed_text(at, Align::Center, font, Color::MUTED, label);
            }
        }
    }
}

/// Returns the triangle at the end of a polyline.
fn arrowhead(points: &[Point]) -> Option<Vec<Point>> {
    let &[.., before, tip] = points else { return None };
    let corner = |across: f64| tip.step(before.direction(tip), -ARROWHEAD_LENGTH, across);
    Some(vec![tip, corner(ARROWHEAD_HALF_WIDTH), corner(-ARROWHEAD_HALF_WIDTH)])
}
