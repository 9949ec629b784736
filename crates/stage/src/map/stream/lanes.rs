//! Places each channel's lane, and the lines that connect it to its tasks.
//!
//! A lane always runs to the right. If the map flows down, the lanes are stacked above their receiver.

use netsplit_sim::scene::{Channel, StreamGraph};

use super::layout::{Gap, Layout, runs_on};
use crate::geometry::{Point, Rect, point, rect, smoothstep};

const MAX_PITCH: f64 = 30.0;
const MAX_THICKNESS: f64 = 21.0;
const MIN_THICKNESS_FOR_SQUARES: f64 = 6.0;
const CURVE_STEPS: u32 = 12;
/// The space after the end of a lane, for its arrow or for the bar that blocks it.
const GATE_WIDTH: f64 = 7.0;

pub(super) struct Lane<'a> {
    pub channel: &'a Channel,
    pub gap: Gap,
    pub area: Rect,
    /// The line from the sender's card to the lane.
    pub entry: Vec<Point>,
    /// The line from the lane to the receiver's card.
    pub exit: Vec<Point>,
}

/// A channel's place among those that share a card.
struct Order {
    index: f64,
    count: f64,
}

impl Order {
    fn new(graph: &StreamGraph, channel: &Channel, card: fn(&Channel) -> u32) -> Self {
        let siblings = || graph.channels.iter().filter(|other| card(other) == card(channel));
        let index = siblings().take_while(|other| other.id != channel.id).count();
        Self { index: index as f64, count: siblings().count() as f64 }
    }

    fn pitch(&self, length: f64) -> f64 {
        (length / self.count).min(MAX_PITCH)
    }

    /// Returns its distance from the middle of an edge of this length.
    fn offset(&self, length: f64) -> f64 {
        (self.index - (self.count - 1.0) / 2.0) * self.pitch(length)
    }
}

/// Returns an S-shaped curve that starts and ends in the direction of the flow.
fn curve(from: Point, to: Point, flows_down: bool) -> Vec<Point> {
    let at = |step: u32| {
        let fraction = f64::from(step) / f64::from(CURVE_STEPS);
        let (straight, eased) = (from.mix(to, fraction), from.mix(to, smoothstep(fraction)));
        if flows_down { point(eased.x, straight.y) } else { point(straight.x, eased.y) }
    };
    (0..=CURVE_STEPS).map(at).collect()
}

impl<'a> Lane<'a> {
    /// Returns whether the lane is too thin for a border and for squares.
    pub(crate) fn is_thin(&self) -> bool {
        self.area.height < MIN_THICKNESS_FOR_SQUARES
    }

    pub(crate) fn new(graph: &StreamGraph, layout: &Layout, channel: &'a Channel) -> Option<Self> {
        let operator = graph.operators.iter().position(|operator| runs_on(operator, channel.from))?;
        let (gap, sender, receiver) =
            (*layout.gaps.get(operator)?, layout.body(channel.from)?, layout.body(channel.to)?);
        let (output, input) =
            (Order::new(graph, channel, |it| it.from), Order::new(graph, channel, |it| it.to));
        let room = gap.area;
        if !layout.flows_down {
            let y = receiver.center().y + input.offset(receiver.height);
            let thickness = (input.pitch(receiver.height) * 0.8).min(MAX_THICKNESS);
            let lead = room.width * if gap.fans_out { 0.27 } else { 0.08 };
            let area = rect(room.x + lead, y - thickness / 2.0, room.width - lead - GATE_WIDTH, thickness);
            let start = point(sender.right(), sender.center().y + output.offset(sender.height));
            let (entry, exit) =
                (curve(start, point(area.x, y), false), vec![point(area.right(), y), point(receiver.x, y)]);
            return Some(Self { channel, gap, area, entry, exit });
        }
        let stack = room.trim(0.0, (room.height * 0.36).min(28.0), 0.0, (room.height * 0.1).min(5.0));
        let (y, pitch) = (stack.center().y + input.offset(stack.height), input.pitch(stack.height));
        let (margin, thickness) = ((receiver.width * 0.09).min(18.0), (pitch * 0.8).min(16.0));
        let area = rect(receiver.x + margin, y - thickness / 2.0, receiver.width - margin * 2.0, thickness);
        // The line of a lower lane passes to the left of those above it.
        let x = area.x - margin * (input.index + 1.0) / (input.count + 1.0);
        let start = point(sender.x + sender.width * 0.2 + output.offset(sender.width * 0.3), sender.bottom());
        let mut entry = curve(start, point(x, stack.y), true);
        entry.extend([point(x, y), point(area.x, y)]);
        let x = area.right() + margin * 0.6;
        Some(Self {
            channel,
            gap,
            area,
            entry,
            exit: vec![point(area.right(), y), point(x, y), point(x, receiver.y)],
        })
    }
}
