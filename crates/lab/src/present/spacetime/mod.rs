//! The space-time diagram of a part of the run: a lane for each node, a dot for each event, an arrow for each message.
//! Made by replay; clocks count from the beginning of the part.

mod builder;
pub(crate) mod clocks;
pub mod interval_layout;
pub mod intervals;

use crate::catalog::ids::EventKind;
use crate::catalog::ids::StringId;
use serde::Serialize;

use clocks::LogicalClocks;
use intervals::{ClockReading, Interval};

pub use builder::{SpaceTimeBuilder, space_time};
pub use clocks::LogicalTime;

/// A part of the run as a diagram.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SpaceTime {
    /// From (ns).
    pub from: u64,
    /// To (ns): earlier than asked for where there is more in it than was asked for, or the run has not come so far.
    pub to: u64,
    /// Nodes, clients included, by their numbers; without those that have not been there so far in the run.
    pub lanes: Vec<Lane>,
    /// Events in the order in which they happened.
    pub events: Vec<EventDot>,
    /// Messages that were on the way in this part.
    pub arrows: Vec<MessageArrow>,
    /// There would have been more.
    pub cut: bool,
}

/// A node's line.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Lane {
    /// The node's number.
    pub node: u32,
    /// Its name.
    pub name: String,
    /// When its first life began (ns): before that it is not there.
    pub born: Option<u64>,
    /// When it was down (ns).
    pub down: Vec<(u64, u64)>,
    /// When it was paused (ns).
    pub paused: Vec<(u64, u64)>,
    /// Instants (ns) and what its own wall clock showed then (ns).
    pub clock: Vec<(u64, u64)>,
    /// What it had for a time; in a crowd nothing is known of that.
    pub spans: Vec<Interval>,
    /// What its clock said when a wait began or ended.
    pub readings: Vec<ClockReading>,
}

/// An event.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EventDot {
    /// Its number.
    pub event: u64,
    /// When (ns).
    pub time: u64,
    /// Where; `u32::MAX` for the time line of faults and actions.
    pub node: u32,
    /// "start", "arrive", "served", "timer", "synced", "broken", "fault".
    pub kind: &'static str,
    /// The event that caused it, 0 for none.
    pub cause: u64,
}

impl EventDot {
    /// The `kind` field as an enum.
    #[must_use]
    pub fn event_kind(&self) -> Option<EventKind> {
        EventKind::from_id(self.kind)
    }
}

/// A message.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MessageArrow {
    /// Sender.
    pub from: u32,
    /// Receiver.
    pub to: u32,
    /// Sent (ns).
    pub sent: u64,
    /// Arrived, or lost, or due (ns).
    pub at: u64,
    /// Kind of message: index in the legend.
    pub kind: u8,
    /// The event that sent it; 0 for one still on the way.
    pub cause: u64,
    /// The event in which it arrived; 0 for one that was lost or is still on the way.
    pub event: u64,
    /// It was lost.
    pub lost: bool,
    /// From when until when its stream held it at a cut (ns); no end where it still does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub held: Option<(u64, Option<u64>)>,
}

impl MessageArrow {
    /// The points through which it is drawn, where instants and nodes are at these places: from lane to lane, with a rest
    /// between them while it was held; and whether it reaches its receiver.
    #[must_use]
    pub fn path(&self, x: impl Fn(u64) -> f64, y: impl Fn(u32) -> f64) -> (Vec<(f64, f64)>, bool) {
        let (from, to) = ((x(self.sent), y(self.from)), (x(self.at), y(self.to)));
        let Some((since, until)) = self.held else { return (vec![from, to], true) };
        // Between the sender's lane and the next one on the way.
        let mut nodes = self.from.min(self.to)..=self.from.max(self.to);
        let other = |node: &u32| (y(*node) - from.1).abs() > f64::EPSILON;
        let next = if self.from < self.to { nodes.find(other) } else { nodes.rev().find(other) };
        let middle = (from.1 + next.map_or(to.1, &y)) / 2.0;
        let end = until.map_or(to.0, &x);
        let mut points = vec![from, (x(since).max(from.0), middle), (end.max(from.0), middle)];
        points.extend(until.map(|_| to));
        (points, until.is_some())
    }
}

/// Which of these lanes is a node's.
#[must_use]
pub fn lane_index(lanes: &[Lane], node: u32) -> usize {
    lanes.partition_point(|lane| lane.node < node)
}

impl SpaceTime {
    /// The logical clocks of one event; nothing where it is not in this part.
    #[must_use]
    pub fn logical_time(&self, event: u64) -> Option<LogicalTime> {
        let end = self.events.partition_point(|dot| dot.event <= event);
        let mut clocks = LogicalClocks::default();
        let mut last = None;
        for dot in &self.events[..end] {
            last = Some((dot.event, clocks.tick(dot.node, dot.event, dot.cause)));
        }
        last.filter(|(found, _)| *found == event).map(|(_, clock)| clock)
    }
}
