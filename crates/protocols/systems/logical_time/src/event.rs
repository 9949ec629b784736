//! Events and their names.

use netsplit_parts::process::Host;
use netsplit_sim::time::Nanos;
use netsplit_sim::{Cluster, NodeId, Simulation, small};

use crate::clock::Clocks;
use crate::peer::Peer;

/// Returns a node's name on the board.
pub(crate) fn letter(node: NodeId) -> char {
    char::from(b'A' + node.0 as u8)
}

/// Identifies an event without relying on the clocks.
#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq)]
pub struct EventId {
    pub(crate) node: NodeId,
    /// The number of earlier events on that node.
    pub(crate) index: u32,
}

impl EventId {
    /// Returns a name such as "B3".
    pub(crate) fn name(self) -> String {
        format!("{}{}", letter(self.node), self.index + 1)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EventKind {
    Local,
    /// Sends a message to this node.
    Send(NodeId),
    /// Receives the message that this event sent.
    Receive(EventId),
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Event {
    pub id: EventId,
    pub kind: EventKind,
    pub clocks: Clocks,
    /// The length of its vector.
    pub node_count: u32,
}

impl Event {
    pub(crate) fn vector_text(&self) -> String {
        self.clocks.vector.format(self.node_count)
    }
}

/// An event with the vector timestamp that its node gave it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StampedEvent {
    /// A name such as "B3".
    pub name: String,
    pub node: NodeId,
    /// The time on the node's clock.
    pub time: Nanos,
    /// One entry for each node.
    pub vector: Vec<u32>,
    /// For a receive, the name of the send.
    pub receives: Option<String>,
}

/// Returns the events of a run so far, in the order of time. A run of another system has none.
pub fn stamped_events(simulation: &dyn Simulation) -> Vec<StampedEvent> {
    let cluster = simulation.as_cluster().and_then(|any| any.downcast_ref::<Cluster<Host<Peer>>>());
    let recorded = cluster.into_iter().flat_map(Cluster::nodes).flat_map(|host| host.events().iter());
    let stamp = |(time, event): &(Nanos, Event)| StampedEvent {
        name: event.id.name(),
        node: event.id.node,
        time: *time,
        vector: event.clocks.vector.0[..event.node_count as usize].to_vec(),
        receives: if let EventKind::Receive(send) = event.kind { Some(send.name()) } else { None },
    };
    let mut events: Vec<StampedEvent> = recorded.map(stamp).collect();
    small::sort_by_key(&mut events, |event| event.time);
    events
}
