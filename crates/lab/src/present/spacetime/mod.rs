//! The space-time diagram of a time window: a lane per node, a dot per event and an arrow per message.
//!
//! The diagram is built by replay, and its logical clocks start at the beginning of the window.

mod builder;
pub(crate) mod clocks;
pub mod drawing;
pub mod interval_layout;
pub mod intervals;

use crate::run::numbering::EVENTS_PER_INSTANCE;
use serde::Serialize;

use clocks::LogicalClocks;
use intervals::{ClockReading, Interval};

pub use builder::{SpaceTimeBuilder, space_time};
pub use clocks::LogicalTime;

/// The space-time diagram of a time window.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SpaceTime {
    /// The start of the window (ns).
    pub from: u64,
    /// The end of the window (ns). It is earlier than requested if the event limit was reached, or if the
    /// run has not been simulated that far.
    pub to: u64,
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
    /// The time at which the node first started (ns).
    #[serde(rename = "born")]
    pub started: Option<u64>,
    /// The `(start, end)` of each period in which the node was down (ns).
    pub down: Vec<(u64, u64)>,
    /// The `(start, end)` of each period in which the node was paused (ns).
    pub paused: Vec<(u64, u64)>,
    /// Samples of the node's wall clock, as `(true time, clock reading)` in ns.
    pub clock: Vec<(u64, u64)>,
    /// The node's leases, locks and waits. Empty in large clusters, where they are not tracked.
    #[serde(rename = "spans")]
    pub intervals: Vec<Interval>,
    /// The node's clock uncertainty at the start and end of each wait.
    pub readings: Vec<ClockReading>,
}

/// An event in the diagram.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EventDot {
    /// The event number.
    pub event: u64,
    /// The time of the event (ns).
    pub time: u64,
    /// The node's index, or `u32::MAX` for a fault and for an action that names no node.
    pub node: u32,
    /// The id of an [`EventKind`](netsplit_sim::trace::Kind), such as "arrive" or "timer".
    pub kind: &'static str,
    /// The number of the event that caused this one, or 0 if there is none.
    pub cause: u64,
}

/// A message in the diagram.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MessageArrow {
    /// The sender's index.
    pub from: u32,
    /// The receiver's index.
    pub to: u32,
    /// The send time (ns).
    pub sent: u64,
    /// The time at which the message arrived, was lost or is due (ns).
    pub at: u64,
    /// The legend index of the message kind.
    pub kind: u8,
    /// The event that sent the message, or 0 if it is still in flight.
    pub cause: u64,
    /// The event in which the message arrived, or 0 if it was lost or is still in flight.
    pub event: u64,
    /// Whether the message was lost.
    pub lost: bool,
    /// The `(start, end)` of the period in which a TCP stream held the message at a cut link (ns). The end
    /// is `None` if the message was never released.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub held: Option<(u64, Option<u64>)>,
}

impl MessageArrow {
    /// Returns the points of the arrow's polyline, and false if it ends while the message is still held.
    ///
    /// `x` maps a time to a horizontal position, and `y` maps a node to a vertical one. A held message runs
    /// horizontally between two lanes while it waits.
    pub fn path(&self, x: impl Fn(u64) -> f64, y: impl Fn(u32) -> f64) -> (Vec<(f64, f64)>, bool) {
        let (from, to) = ((x(self.sent), y(self.from)), (x(self.at), y(self.to)));
        let Some((since, until)) = self.held else { return (vec![from, to], true) };
        // The message waits halfway between the sender's lane and the next lane toward the receiver.
        let mut nodes = self.from.min(self.to)..=self.from.max(self.to);
        let on_other_lane = |node: &u32| (y(*node) - from.1).abs() > f64::EPSILON;
        let next_node =
            if self.from < self.to { nodes.find(on_other_lane) } else { nodes.rev().find(on_other_lane) };
        let middle = (from.1 + next_node.map_or(to.1, &y)) / 2.0;
        let end = until.map_or(to.0, &x);
        let mut points = vec![from, (x(since).max(from.0), middle), (end.max(from.0), middle)];
        if until.is_some() {
            points.push(to);
        }
        (points, until.is_some())
    }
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
    pub fn main_events(&self) -> Option<(u64, u64)> {
        let mut events = self.events.iter().map(|dot| dot.event).filter(|event| *event < EVENTS_PER_INSTANCE);
        let first = events.next()?;
        Some((first, events.next_back().unwrap_or(first)))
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
