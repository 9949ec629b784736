//! The latest few broadcasts, and what each node has done with them.

use netsplit_parts::process::diagram::LaneEvent;
use netsplit_parts::process::{Host, diagram};
use netsplit_sim::time::Nanos;

use crate::member::{Event, Member};
use crate::message::MessageId;

pub(crate) const MAX_BROADCASTS: usize = 4;

pub(crate) struct Burst {
    pub start: Nanos,
    pub ids: Vec<MessageId>,
    /// The events of those broadcasts in order.
    pub events: Vec<LaneEvent<Event>>,
}

fn message_of(event: Event) -> MessageId {
    let (Event::Broadcast(id, _) | Event::Hold(id, _) | Event::Deliver(id)) = event;
    id
}

impl Burst {
    pub(crate) fn latest(hosts: &[Host<Member>]) -> Self {
        let mut events = diagram::recent_events(hosts);
        let broadcasts = events
            .iter()
            .rev()
            .filter(|LaneEvent { event, .. }| matches!(event, Event::Broadcast(..)))
            .take(MAX_BROADCASTS);
        let start = diagram::burst_start(broadcasts.clone().map(|event| event.time));
        let ids: Vec<_> =
            broadcasts.filter(|event| event.time >= start).map(|event| message_of(event.event)).collect();
        events.retain(|event| ids.contains(&message_of(event.event)));
        Self { start, ids, events }
    }

    pub(crate) fn deliveries(&self, lane: usize) -> impl Iterator<Item = (Nanos, MessageId)> {
        self.events.iter().filter_map(move |entry| match *entry {
            LaneEvent { lane: node, time: at, event: Event::Deliver(id) } if node == lane => Some((at, id)),
            _ => None,
        })
    }

    pub(crate) fn first_receipt(&self, lane: usize, id: MessageId) -> Option<Nanos> {
        self.events.iter().find_map(|entry| match *entry {
            LaneEvent { lane: node, time: at, event: Event::Hold(other, _) | Event::Deliver(other) }
                if (node, other) == (lane, id) =>
            {
                Some(at)
            }
            _ => None,
        })
    }

    /// Returns a message's place among a node's deliveries.
    fn position(&self, lane: usize, id: MessageId) -> Option<usize> {
        self.deliveries(lane).position(|(_, other)| other == id)
    }

    /// Returns a direct cause of `id` that a node had not delivered when it delivered `id`.
    pub(crate) fn skipped_cause(&self, lane: usize, id: MessageId) -> Option<MessageId> {
        let position = self.position(lane, id)?;
        let at_sender = self.events.iter().filter(|LaneEvent { lane: node, event, .. }| {
            *node == id.sender.index() && !matches!(event, Event::Hold(..))
        });
        let mut causes = at_sender.map(|event| message_of(event.event)).take_while(|cause| *cause != id);
        causes.find(|cause| self.position(lane, *cause).is_none_or(|other| other > position))
    }

    /// Returns whether two nodes have delivered some messages in opposite orders.
    pub(crate) fn orders_differ(&self, lane: usize, other: usize) -> bool {
        !self.deliveries(lane).filter_map(|(_, id)| self.position(other, id)).is_sorted()
    }
}
