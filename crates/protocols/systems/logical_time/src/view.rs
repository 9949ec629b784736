//! The contents of the inspector, the event log and the charts.

use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_parts::process::Host;
use netsplit_sim::view::{Body, Detail, Item, NodeView, Text};

use crate::event::{Event, EventKind};
use crate::peer::Peer;

measures! {
    /// The series that the page charts.
    pub(crate) struct Metrics {
        stamped_events: total(),
        sends: total(),
        concurrent_pairs: gauge(),
    }
}

pub(crate) fn metrics(hosts: &[Host<Peer>]) -> Metrics {
    let peers = || hosts.iter().map(Host::process);
    let events: u64 = peers().map(|peer| u64::from(peer.event_count)).sum();
    // The entries of a vector add up to the size of the event's past, including the event itself.
    let ordered_pairs: u64 = peers().flat_map(|peer| *peer.vector_sum).sum();
    Metrics {
        stamped_events: events as f64,
        sends: hosts.iter().map(Host::sent_count).sum::<u64>() as f64,
        concurrent_pairs: (events * (events + 1) / 2).saturating_sub(ordered_pairs) as f64,
    }
}

pub(crate) fn observe(peer: &Peer, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-server");
    if detail != Detail::Dot {
        view.caption = peer.clocks.vector.format(peer.node_count);
        view.items.push(Item::fact("logical-time-lamport", peer.clocks.lamport.to_string()));
        view.items.push(Item::fact("logical-time-vector", view.caption.clone()));
    }
    view
}

pub(crate) fn describe(event: &Event) -> Text {
    let text = match event.kind {
        EventKind::Local => Text::new("logical-time-local"),
        EventKind::Send(to) => Text::new("logical-time-sends").with("to", to),
        EventKind::Receive(send) => Text::new("logical-time-receives").with("from", send.node),
    };
    text.with("event", event.id.name())
        .with("lamport", event.clocks.lamport)
        .with("vector", event.vector_text())
}
