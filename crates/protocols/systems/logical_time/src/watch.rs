//! Checks each event's timestamps against its immediate causes: the previous event on its node, and the send of the
//! message that it receives. Happens-before is the transitive closure of those, so both guarantees follow by induction.

use netsplit_parts::process::Host;
use netsplit_sim::NodeId;
use netsplit_sim::chunked::Chunked;
use netsplit_sim::view::Text;
use netsplit_sim::watch::{self, Violation};

use crate::clock::MAX_NODES;
use crate::event::{Event, EventKind};
use crate::peer::Peer;
use crate::{CLOCK_CONDITION, VECTOR_ORDER};

#[derive(Clone, Default)]
pub(crate) struct Watch {
    /// The events of each node that have been checked.
    events: [Chunked<Event>; MAX_NODES],
}

impl Watch {
    pub(crate) fn check(&mut self, event: &Event) -> Option<Violation> {
        let me = event.id.node.index();
        let send = match event.kind {
            EventKind::Receive(send) => self.events[send.node.index()].get(send.index as usize),
            _ => None,
        };
        let causes = [self.events[me].iter().next_back().copied(), send.copied()];
        let causes = || causes.iter().flatten();
        self.events[me].push(*event);

        if let Some(cause) = causes().find(|cause| cause.clocks.lamport >= event.clocks.lamport) {
            let text = Text::new("logical-time-breach-lamport")
                .with("cause", cause.id.name())
                .with("effect", event.id.name())
                .with("first", cause.clocks.lamport)
                .with("second", event.clocks.lamport);
            return Some(Violation::new(CLOCK_CONDITION, &[me, cause.id.node.index()], text));
        }
        let inherited = |node: usize| causes().map(|cause| cause.clocks.vector.0[node]).max().unwrap_or(0);
        let past =
            std::array::from_fn(
                |node| if node == me { self.events[me].len() as u32 } else { inherited(node) },
            );
        (event.clocks.vector.0 != past).then(|| {
            let text = Text::new("logical-time-breach-vector").with("event", event.id.name());
            Violation::new(VECTOR_ORDER, &[me], text.with("vector", event.vector_text()))
        })
    }
}

impl watch::Watch<Host<Peer>> for Watch {
    fn after(&mut self, hosts: &[Host<Peer>], node: NodeId, _: &[bool]) -> Option<Violation> {
        let journal = hosts.get(node.index())?.events();
        let mut violation = None;
        while let Some((_, event)) = journal.get(self.events[node.index()].len()) {
            violation = violation.or(self.check(event));
        }
        violation
    }

    fn heap_bytes(&self) -> usize {
        self.events.iter().map(Chunked::heap_bytes).sum()
    }
}
