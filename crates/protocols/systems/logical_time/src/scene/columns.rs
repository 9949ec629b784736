//! Puts the latest events into columns, in the order in which they occurred.

use netsplit_parts::process::diagram::LaneEvent;
use netsplit_parts::process::{Host, diagram};
use netsplit_sim::scene::space_time::LanePoint;
use netsplit_sim::small;
use netsplit_sim::time::{MILLISECOND, Nanos};

use crate::event::{Event, EventId, EventKind};
use crate::peer::Peer;

/// The width of a column on the axis. Events are in the middle of theirs.
pub(crate) const COLUMN: u64 = 2;
/// The position of the left edge. A message whose send is no longer shown comes from position 0.
pub(crate) const LEFT: u64 = COLUMN;
const MIN_COLUMNS: u64 = 6;
const MAX_COLUMNS: u64 = 14;
/// Concurrent events share a column if they are less than this far apart.
const SAME_COLUMN: Nanos = 150 * MILLISECOND;

pub(crate) struct Placed {
    pub event: Event,
    pub time: Nanos,
    pub at: u64,
}

impl Placed {
    pub(crate) fn point(&self) -> LanePoint {
        LanePoint { lane: self.event.id.node.index(), position: self.at }
    }
}

pub(crate) fn place(hosts: &[Host<Peer>]) -> Vec<Placed> {
    let mut events = diagram::recent_events(hosts);
    // A message without latency arrives at the time of its send. An effect has a larger past than its cause.
    small::sort_by_key(&mut events, |event| event.event.clocks.vector.0.iter().copied().map(u64::from).sum());
    small::sort_by_key(&mut events, |event| event.time);
    let (mut placed, mut at) = (Vec::<Placed>::new(), LEFT + COLUMN / 2);
    for LaneEvent { time, event, .. } in events {
        let mut column = placed.iter().rev().take_while(|other| other.at == at);
        if column
            .any(|other| other.event.clocks.vector < event.clocks.vector || time - other.time >= SAME_COLUMN)
        {
            at += COLUMN;
        }
        placed.push(Placed { event, time, at });
    }
    let overflow = right_edge(&placed).saturating_sub(LEFT + MAX_COLUMNS * COLUMN);
    placed.retain(|it| it.at > LEFT + overflow);
    placed.iter_mut().for_each(|it| it.at -= overflow);
    placed
}

pub(crate) fn right_edge(events: &[Placed]) -> u64 {
    events.last().map_or(0, |last| last.at + COLUMN / 2).max(LEFT + MIN_COLUMNS * COLUMN)
}

pub(crate) fn find(events: &[Placed], id: EventId) -> Option<&Placed> {
    events.iter().find(|it| it.event.id == id)
}

/// Returns whether an event is a receipt whose Lamport timestamp is not greater than that of its send.
pub(crate) fn is_stamped_too_low(events: &[Placed], event: &Event) -> bool {
    let EventKind::Receive(send) = event.kind else { return false };
    find(events, send).is_some_and(|send| send.event.clocks.lamport >= event.clocks.lamport)
}
