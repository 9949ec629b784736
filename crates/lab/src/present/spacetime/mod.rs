//! The space-time diagram of a time window: a lane per node, a dot per event and an arrow per message.
//!
//! The diagram is built by replay, and its logical clocks start at the beginning of the window.

mod builder;
pub(crate) mod clocks;
pub mod drawing;
pub mod interval_layout;
pub mod intervals;

use std::ops::RangeInclusive;

use netsplit_sim::time::Nanos;
use netsplit_stage::{Point, point};

use crate::run::marks::Period;
use crate::run::numbering::EVENTS_PER_INSTANCE;
use serde::Serialize;
use serde_tuple::Serialize_tuple;

use clocks::LogicalClocks;
use intervals::{ClockReading, Interval};

pub use builder::{SpaceTimeBuilder, space_time};
pub use clocks::{LogicalTime, VectorEntry};

/// The space-time diagram of a time window.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SpaceTime {
    /// The start of the window.
    pub from: Nanos,
    /// The end of the window. It is earlier than requested if the event limit was reached, or if the
    /// run has not been simulated that far.
    pub to: Nanos,
    /// One lane per node, including clients, sorted by node index, except that a twin follows its original.
    /// Nodes that have never started are omitted.
    pub lanes: Vec<Lane>,
    /// The events of all instances, in the order in which they happened. Within one instance, their numbers ascend.
    pub events: Vec<EventDot>,
    /// The messages that were in flight during the window.
    pub arrows: Vec<MessageArrow>,
    /// Whether the event limit truncated the window.
    #[serde(rename = "cut")]
    pub is_truncated: bool,
}

/// One node's line in the diagram.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Lane {
    /// The node's index.
    pub node: u32,
    /// The node's name.
    pub name: String,
    /// The time at which the node first started.
    #[serde(rename = "born")]
    pub started: Option<Nanos>,
    /// The periods in which the node was down.
    pub down: Vec<Period>,
    /// The periods in which the node was paused.
    pub paused: Vec<Period>,
    /// Samples of the node's wall clock.
    pub clock: Vec<ClockSample>,
    /// The node's leases, locks and waits. Empty in large clusters, where they are not tracked.
    #[serde(rename = "spans")]
    pub intervals: Vec<Interval>,
    /// The node's clock uncertainty at the start and end of each wait.
    pub readings: Vec<ClockReading>,
}

/// A reading of a node's wall clock, with the true time at which it was taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize_tuple)]
pub struct ClockSample {
    pub time: Nanos,
    pub reading: Nanos,
}

/// An event in the diagram.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EventDot {
    /// The event number.
    pub event: u64,
    /// The time of the event.
    pub time: Nanos,
    /// The node's index, or [`NO_NODE`](crate::NO_NODE) for a fault and for an action that names no node.
    pub node: u32,
    /// The id of an [`EventKind`](netsplit_sim::trace::Kind), such as "arrive" or "timer".
    pub kind: &'static str,
    /// The number of the event that caused this one, or [`NO_EVENT`](crate::NO_EVENT).
    pub cause: u64,
}

/// A message in the diagram.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MessageArrow {
    /// The sender's index.
    pub from: u32,
    /// The receiver's index.
    pub to: u32,
    /// The send time.
    pub sent: Nanos,
    /// The time at which the message arrived, was lost or is due.
    pub at: Nanos,
    /// The legend index of the message kind.
    pub kind: u8,
    /// The event that sent the message, or [`NO_EVENT`](crate::NO_EVENT) if it is still in flight.
    pub cause: u64,
    /// The event in which the message arrived, or [`NO_EVENT`](crate::NO_EVENT) if it was lost or is still in flight.
    pub event: u64,
    /// Whether the message was lost.
    pub lost: bool,
    /// The period in which a TCP stream held the message at a cut link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub held: Option<HeldPeriod>,
}

impl MessageArrow {
    /// Returns the arrow's polyline.
    ///
    /// `x` maps a time to a horizontal position, and `y` maps a node to a vertical one. A held message runs
    /// horizontally between two lanes while it waits.
    pub fn path(&self, x: impl Fn(u64) -> f64, y: impl Fn(u32) -> f64) -> ArrowPath {
        let from = point(x(self.sent), y(self.from));
        let to = point(x(self.at), y(self.to));
        let Some(held) = self.held else { return ArrowPath { points: vec![from, to], arrives: true } };
        // The message waits halfway between the sender's lane and the next lane toward the receiver.
        let mut nodes = self.from.min(self.to)..=self.from.max(self.to);
        let on_other_lane = |node: &u32| (y(*node) - from.y).abs() > f64::EPSILON;
        let next_node =
            if self.from < self.to { nodes.find(on_other_lane) } else { nodes.rev().find(on_other_lane) };
        let middle = (from.y + next_node.map_or(to.y, &y)) / 2.0;
        let end = held.end.map_or(to.x, &x);
        let mut points = vec![from, point(x(held.start).max(from.x), middle), point(end.max(from.x), middle)];
        if held.end.is_some() {
            points.push(to);
        }
        ArrowPath { points, arrives: held.end.is_some() }
    }
}

/// The polyline of a message's arrow.
#[derive(Clone, Debug, PartialEq)]
pub struct ArrowPath {
    pub points: Vec<Point>,
    /// Whether it reaches the receiver, instead of ending where the message is held or lost.
    pub arrives: bool,
}

/// The time that a message waited at a cut link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize_tuple)]
pub struct HeldPeriod {
    pub start: Nanos,
    /// `None` if the message was not released.
    pub end: Option<Nanos>,
}

/// Returns the index of a node's lane in `lanes`, which must be in the order of [`SpaceTime::lanes`].
pub fn lane_index(lanes: &[Lane], node: u32) -> usize {
    // A twin's lane is out of order, which can mislead the binary search.
    lanes
        .binary_search_by_key(&node, |lane| lane.node)
        .unwrap_or_else(|nearest| lanes.iter().position(|lane| lane.node == node).unwrap_or(nearest))
}

impl SpaceTime {
    /// Returns the first and the last of the main instance's events, by which a range of the trace is chosen.
    pub fn main_events(&self) -> Option<RangeInclusive<u64>> {
        let mut events = self.events.iter().map(|dot| dot.event).filter(|event| *event < EVENTS_PER_INSTANCE);
        let first = events.next()?;
        Some(first..=events.next_back().unwrap_or(first))
    }

    /// Estimates the width that the longest name of a lane needs in bold 12-pixel type, with its padding (px).
    pub fn name_column_width(&self) -> f64 {
        let longest = self.lanes.iter().map(|lane| lane.name.len()).max().unwrap_or(0);
        16.0 + 8.0 * longest as f64
    }

    /// Returns the logical clocks of `event`, or `None` if it is not in the diagram.
    pub fn logical_time(&self, event: u64) -> Option<LogicalTime> {
        let last = self.events.iter().position(|dot| dot.event == event)?;
        let mut clocks = LogicalClocks::default();
        let mut time = None;
        for dot in &self.events[..=last] {
            time = Some(clocks.tick(dot.node, dot.event, dot.cause));
        }
        time
    }
}
