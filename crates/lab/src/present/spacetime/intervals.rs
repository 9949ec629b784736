//! Tracks leases, locks and deliberate waits, such as commit wait, for the space-time diagram.
//!
//! A system only has to include [`Item::Interval`], [`Item::TimelineInterval`] or [`Item::Clock`] in a node's view.
//! During replay, the tracker reads a node's view after each of its events, and again whenever an interval
//! expires on the node's own clock. [`interval_layout`](crate::present::spacetime::interval_layout) positions
//! the results.
//!
//! *True time* is the simulation's time, from which a node's clock can differ.

use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, IntervalStyle, Item, Text, TimelineInterval};
use netsplit_sim::{NodeId, Simulation};
use serde::Serialize;

use crate::catalog::ids::StringId;
use crate::i18n::text;

/// Larger clusters are not tracked, because their lanes are too close together to show intervals.
const MAX_TRACKED_NODES: usize = 40;

/// A period in which a node held a lease or lock, or waited.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Interval {
    /// The id of an [`IntervalStyle`]: "lease", "lock" or "wait".
    #[serde(rename = "form")]
    pub style: &'static str,
    /// A description of the interval.
    pub label: String,
    /// The hue class, which selects the bar's color.
    pub hue: u32,
    /// The start time, clipped to the window.
    pub from: Nanos,
    /// The end time, clipped to the window.
    pub to: Nanos,
    /// Whether the interval started before the window.
    pub before: bool,
    /// Whether the interval continues after the window.
    pub after: bool,
    /// The time at which the interval expired on the node's own clock, if the node kept it beyond that.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(rename = "over")]
    pub expired_at: Option<Nanos>,
}

impl Interval {
    /// The interval's style as an enum.
    pub fn style(&self) -> IntervalStyle {
        IntervalStyle::from_id(self.style).unwrap_or(IntervalStyle::Lease)
    }
}

/// The uncertainty interval of a node's clock at the start or end of a wait.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ClockReading {
    /// The true time of the reading.
    pub at: Nanos,
    /// The earliest possible time according to the clock.
    pub earliest: Nanos,
    /// The latest possible time according to the clock.
    pub latest: Nanos,
    /// The timestamp that the node is waiting for.
    #[serde(rename = "date")]
    pub timestamp: Nanos,
    /// True at the end of the wait, and false at its start.
    #[serde(rename = "ends")]
    pub is_end: bool,
}

impl ClockReading {
    /// Returns true if the clock guarantees that the awaited timestamp has passed.
    pub fn is_surely_past(&self) -> bool {
        self.earliest >= self.timestamp
    }
}

/// An interval that is still in the node's view.
struct OpenInterval {
    item: TimelineInterval,
    interval: Interval,
    /// The true time at which it expires on the node's clock. `u64::MAX` if it has expired or has no
    /// deadline.
    expires_at: Nanos,
}

/// The intervals and clock readings of one node so far.
#[derive(Default)]
struct NodeIntervals {
    open: Vec<OpenInterval>,
    closed: Vec<Interval>,
    readings: Vec<ClockReading>,
}

/// Collects the intervals of each node during a replay.
pub(crate) struct IntervalTracker(Vec<NodeIntervals>);

impl IntervalTracker {
    pub(crate) fn new(nodes: usize) -> Self {
        let tracked = if nodes > MAX_TRACKED_NODES { 0 } else { nodes };
        Self((0..tracked).map(|_| NodeIntervals::default()).collect())
    }

    /// Returns true if the cluster is too large to track.
    pub(crate) fn is_disabled(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the time of the next expiry, or `u64::MAX` if there is none.
    pub(crate) fn next_expiry(&self) -> Nanos {
        self.0.iter().flat_map(|track| &track.open).map(|open| open.expires_at).min().unwrap_or(u64::MAX)
    }

    /// Records the intervals that are already open at the start of the window.
    pub(crate) fn observe_initial(&mut self, simulation: &dyn Simulation) {
        (0..self.0.len()).for_each(|node| self.update(simulation, node, true));
    }

    /// Observes every node. Call this after a fault, which may affect any of them.
    pub(crate) fn observe_all(&mut self, simulation: &dyn Simulation) {
        (0..self.0.len()).for_each(|node| self.observe(simulation, node));
    }

    /// Observes the nodes that have an interval whose expiry time has been reached.
    pub(crate) fn observe_expired(&mut self, simulation: &dyn Simulation) {
        let now = simulation.core().now;
        for node in 0..self.0.len() {
            if self.0[node].open.iter().any(|open| open.expires_at <= now) {
                self.observe(simulation, node);
            }
        }
    }

    /// Opens, updates and closes a node's intervals to match its current view.
    pub(crate) fn observe(&mut self, simulation: &dyn Simulation, node: usize) {
        self.update(simulation, node, false);
    }

    fn update(&mut self, simulation: &dyn Simulation, node: usize, at_window_start: bool) {
        let Some(track) = self.0.get_mut(node) else { return };
        let (core, id) = (simulation.core(), NodeId(node as u32));
        let (now, clock) = (core.now, core.clock(id));
        let (mut items, clock_bounds) =
            if core.nodes[node].up { observe_intervals(simulation, id) } else { (Vec::new(), None) };
        // Only a wait has clock readings: one when it starts, and one when it `is_end`.
        let reading = |item: &TimelineInterval, is_end: bool| {
            let timestamp = item.until.filter(|_| item.style == IntervalStyle::Wait)?;
            let (earliest, latest) = clock_bounds?;
            Some(ClockReading { at: now, earliest, latest, timestamp, is_end })
        };
        for mut open in std::mem::take(&mut track.open) {
            let Some(index) = items.iter().position(|item| is_same_interval(item, &open.item)) else {
                track.readings.extend(reading(&open.item, true));
                track.closed.push(Interval { to: now, ..open.interval });
                continue;
            };
            open.item = items.remove(index);
            open.expires_at = expiry_time(&open.item, now, clock);
            // Convert a deadline that has passed on the node's clock to true time, and keep the first result.
            let passed_deadline =
                open.item.until.filter(|until| open.item.style != IntervalStyle::Wait && *until <= clock);
            let expired_at =
                passed_deadline.map(|until| now.saturating_sub(clock - until).max(open.interval.from));
            open.interval.expired_at =
                expired_at.map(|expired_at| open.interval.expired_at.unwrap_or(expired_at));
            track.open.push(open);
        }
        // The remaining items are new.
        for item in items {
            if !at_window_start {
                track.readings.extend(reading(&item, false));
            }
            let style = item.style.id();
            let label = text::render_text(&item.text, |node| core.meta[node as usize].name.clone());
            let interval = Interval {
                style,
                label,
                hue: item.hue,
                from: now,
                before: at_window_start,
                ..Interval::default()
            };
            track.open.push(OpenInterval { expires_at: expiry_time(&item, now, clock), item, interval });
        }
    }

    /// Closes all intervals and returns each node's intervals and clock readings, clipped to the window.
    pub(crate) fn finish(self, from: u64, to: u64) -> Vec<(Vec<Interval>, Vec<ClockReading>)> {
        let finish = |mut track: NodeIntervals| {
            track.closed.extend(track.open.into_iter().map(|open| Interval {
                to,
                after: true,
                ..open.interval
            }));
            track.closed.iter_mut().for_each(|interval| interval.from = interval.from.max(from));
            (track.closed, track.readings)
        };
        self.0.into_iter().map(finish).collect()
    }
}

/// Returns the true time at which `item` expires on the node's clock, assuming that the clock does not
/// drift. Returns `u64::MAX` for a wait, and for an interval that has expired or has no deadline.
fn expiry_time(item: &TimelineInterval, now: Nanos, clock: u64) -> Nanos {
    let until = item.until.filter(|until| item.style != IntervalStyle::Wait && *until > clock);
    until.map_or(u64::MAX, |until| now.saturating_add(until - clock))
}

/// Returns true if both items describe the same interval. A lease or lock may be extended, but a wait with a
/// different deadline is a new wait.
fn is_same_interval(a: &TimelineInterval, b: &TimelineInterval) -> bool {
    (a.style, a.hue) == (b.style, b.hue)
        && a.text == b.text
        && (a.style != IntervalStyle::Wait || a.until == b.until)
}

/// Returns the intervals in a node's view, and its clock's `(earliest, latest)` bounds if it shows them.
fn observe_intervals(simulation: &dyn Simulation, id: NodeId) -> (Vec<TimelineInterval>, Option<(u64, u64)>) {
    let view = simulation.observe(id, Detail::Card);
    let (mut items, mut clock_bounds) = (Vec::new(), None);
    for item in view.items {
        match item {
            Item::Clock { earliest, latest, .. } => clock_bounds = Some((earliest, latest)),
            Item::Interval { label, end: to, .. } => {
                let text = Text::new(label);
                items.push(TimelineInterval {
                    style: IntervalStyle::Lease,
                    text,
                    hue: view.hue,
                    until: Some(to),
                });
            }
            Item::TimelineInterval(item) => items.push(item),
            _ => {}
        }
    }
    (items, clock_bounds)
}
