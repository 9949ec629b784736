//! Draws the space-time diagram as shapes, for the page's canvas and for SVG files. Lengths are in pixels.
//!
//! Time runs from left to right, and each node has a horizontal *lane*. A diagram has three layers:
//! the [backdrop](Plot::draw_backdrop), the [traffic](Plot::draw_traffic) and the [labels](Plot::draw_labels).

mod intervals;
mod traffic;

use netsplit_sim::time::Nanos;
use netsplit_stage::drawing::Drawing;
use netsplit_stage::{Align, Color, Font, Point, Rect, point, rect};

pub use traffic::Emphasis;

use super::{Lane, SpaceTime, lane_index};
use crate::i18n::numbers::format_time;
use crate::present::causality::CausalStep;
use crate::run::marks::Period;
use crate::run::timeline::faults::FaultBlock;
use crate::run::trace::NO_NODE;

/// The number of intervals between the labels of the time axis.
pub(crate) const AXIS_INTERVALS: u64 = 6;
/// The space that a lane's name or a step's number needs.
const LABEL_SPACE: f64 = 14.0;
/// If lanes are closer together than this, only those with a name get a line.
const MIN_LINE_SPACING: f64 = 4.0;
const SMALL_FONT: Font = Font { size: 11.0, bold: false };

/// A diagram, and the area in which a window of its time is drawn. The lanes' names are to the left of that area, and
/// the time axis is above it.
#[derive(Clone, Copy, Debug)]
pub struct Plot<'a> {
    diagram: &'a SpaceTime,
    area: Rect,
    /// The start and the length of the window.
    start: Nanos,
    length: u64,
}

impl<'a> Plot<'a> {
    /// Creates a plot of the `length` nanoseconds from `start` on.
    pub fn new(diagram: &'a SpaceTime, area: Rect, start: u64, length: u64) -> Self {
        Self { diagram, area, start, length: length.max(1) }
    }

    /// Returns the area of the lanes.
    pub fn area(&self) -> Rect {
        self.area
    }

    /// Returns the height of one lane.
    pub fn lane_height(&self) -> f64 {
        self.area.height / self.diagram.lanes.len().max(1) as f64
    }

    /// Returns the x coordinate of a time.
    pub fn x(&self, time: u64) -> f64 {
        self.area.x + (time as f64 - self.start as f64) * self.area.width / self.length as f64
    }

    /// Returns the y coordinate of a node's line, in the middle of its lane.
    pub fn y(&self, node: u32) -> f64 {
        self.area.y + self.lane_height() * (lane_index(&self.diagram.lanes, node) as f64 + 0.5)
    }

    /// Draws the time axis, the `faults`, the nodes' lines and their leases, locks and waits.
    pub fn draw_backdrop(&self, drawing: &mut Drawing, faults: &[FaultBlock], hues_are_shards: bool) {
        for tick in 0..=AXIS_INTERVALS {
            let time = self.start + self.length / AXIS_INTERVALS * tick;
            let top = point(self.x(time), self.area.y);
            drawing.line(top, point(top.x, self.area.bottom()), Color::HAIRLINE.stroke(1.0));
            // The last label would otherwise reach beyond the margin.
            let (x, align) =
                if tick == AXIS_INTERVALS { (top.x + 16.0, Align::Right) } else { (top.x, Align::Center) };
            drawing.text(point(x, top.y - 22.0), align, SMALL_FONT, Color::MUTED, &format_time(time));
        }
        // A Byzantine server would shade the rest of the run, and its twin's lane already shows it.
        faults.iter().filter(|fault| fault.can_heal()).for_each(|fault| self.draw_fault(drawing, fault));
        self.draw_lanes(drawing);
        intervals::draw_bars(self, drawing, hues_are_shards);
    }

    /// Shades the time during which a fault is active, and draws its name above.
    fn draw_fault(&self, drawing: &mut Drawing, fault: &FaultBlock) {
        let (left, right) = (self.x(fault.from).max(self.area.x), self.x(fault.to).min(self.area.right()));
        if right > left || (fault.from == fault.to && right >= left) {
            let shade = Rect { x: left, width: (right - left).max(1.0), ..self.area };
            drawing.rects(vec![shade], Color::BAD.at(0.07));
            drawing.text(point(left + 3.0, shade.y - 8.0), Align::Left, SMALL_FONT, Color::BAD, &fault.label);
        }
    }

    /// Draws a dashed line across all lanes at each event that belongs to no node, such as a fault.
    pub(crate) fn draw_fault_events(&self, drawing: &mut Drawing) {
        let events = self.diagram.events.iter().filter(|dot| dot.node == NO_NODE);
        let across = |x: f64| vec![point(x, self.area.y), point(x, self.area.bottom())];
        drawing.lines(events.map(|dot| across(self.x(dot.time))).collect(), Color::BAD.stroke(1.0).dashed());
    }

    /// Draws each node's line, which is dotted while the node is down and thick while it is paused.
    fn draw_lanes(&self, drawing: &mut Drawing) {
        let lanes_per_line = if self.lane_height() < MIN_LINE_SPACING { self.lanes_per_name() } else { 1 };
        let (mut lines, mut down, mut paused) = (Vec::new(), Vec::new(), Vec::new());
        for (index, lane) in self.diagram.lanes.iter().enumerate() {
            let y = self.y(lane.node);
            let stretch = |&Period { from, to }: &Period| {
                vec![point(self.x(from).max(self.area.x), y), point(self.x(to), y)]
            };
            if let Some(joined) = self.join_time(lane).filter(|_| index % lanes_per_line == 0) {
                lines.push(stretch(&Period { from: joined, to: self.start + self.length }));
            }
            down.extend(lane.down.iter().map(stretch));
            paused.extend(lane.paused.iter().map(stretch));
        }
        let crashes: Vec<Point> = down.iter().map(|stretch| stretch[0]).collect();
        drawing.lines(lines, Color::STRONG_LINE.stroke(1.0));
        // Erase the solid line first.
        drawing.lines(down.clone(), Color::STAGE.stroke(4.0));
        drawing.lines(down, Color::BAD.stroke(1.5).dotted());
        drawing.crosses(&crashes, 4.0, Color::BAD.stroke(1.5));
        drawing.lines(paused, Color::BAD.stroke(5.0).faded(0.4));
    }

    /// Returns when a lane's node first started, or `None` if it has not by the end of the window.
    fn join_time(&self, lane: &Lane) -> Option<u64> {
        lane.started.filter(|time| *time < self.start + self.length)
    }

    /// Returns n such that naming every n-th lane keeps the names from overlapping.
    fn lanes_per_name(&self) -> usize {
        (LABEL_SPACE / self.lane_height()).ceil().max(1.0) as usize
    }

    /// Draws the labels of the intervals and the names of the nodes, erasing anything that extends into the left margin.
    pub fn draw_labels(&self, drawing: &mut Drawing) {
        intervals::draw_labels(self, drawing);
        let margin = rect(0.0, self.area.y, self.area.x - 8.0, self.area.height);
        drawing.rects(vec![margin], Color::STAGE.into());
        for lane in self.diagram.lanes.iter().step_by(self.lanes_per_name()) {
            let color = if self.join_time(lane).is_some() { Color::INK } else { Color::FAINT };
            let at = point(self.area.x - 12.0, self.y(lane.node));
            drawing.text(at, Align::Right, Font { size: 12.0, bold: true }, color, &lane.name);
        }
    }

    /// Draws the steps of a causal chain as numbered circles, and emphasizes the `selected` event.
    pub fn draw_chain(&self, drawing: &mut Drawing, chain: &[CausalStep], selected: u64) {
        let mut previous = point(f64::NEG_INFINITY, f64::NEG_INFINITY);
        let mut number_below = false;
        for (index, step) in chain.iter().enumerate().filter(|(_, step)| step.node != NO_NODE) {
            let at = point(self.x(step.time), self.y(step.node));
            // Numbers that would overlap alternate between above and below the line.
            let is_near_previous = (previous.y - at.y).abs() < 1.0 && at.x - previous.x < LABEL_SPACE;
            (number_below, previous) = (is_near_previous && !number_below, at);
            let (radius, fill) =
                if step.event == selected { (7.0, Color::FOCUS) } else { (4.0, Color::STAGE) };
            drawing.circle(at, radius, fill, Color::INK.stroke(2.0));
            let y = if number_below { at.y + radius + 8.0 } else { at.y - radius - 8.0 };
            let font = Font { bold: true, ..SMALL_FONT };
            drawing.text(point(at.x, y), Align::Center, font, Color::INK, &(index + 1).to_string());
        }
    }
}
