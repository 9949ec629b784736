//! Chooses the links that the map draws: those with a fault, and those that have recently carried a message.

use netsplit_sim::network::DirectedLink;
use netsplit_sim::small::Map;
use netsplit_sim::trace::{Kind, Ring};
use netsplit_stage::{Link, LinkState, Snapshot, Status};

use crate::i18n::labels;
use crate::present::frame::{Frame, LinkFrame};

/// How long a link stays visible after its last message, and how many events are searched for one.
const RECENT_NS: u64 = 400_000_000;
const RECENT_EVENTS: usize = 600;
const MAX_FAULTY_LINKS: usize = 60;
/// In a larger cluster, messages are dots, and lines would only hide them.
const MAX_NODES_WITH_TRAFFIC: usize = 60;
/// More lines per node than this make a mesh. The least recently used ones are dropped.
const MAX_LINKS_PER_NODE: f64 = 1.5;

/// Describes a link from the fault on one of its directions. `all` has the other direction, if that has a fault too.
pub(super) fn faulty_link(link: &LinkFrame, all: &[LinkFrame]) -> Link {
    let is_cut = |from: u32, to: u32| all.iter().any(|it| (it.from, it.to) == (from, to) && it.is_cut());
    let (low, high) = (link.from.min(link.to), link.from.max(link.to));
    match (is_cut(low, high), is_cut(high, low)) {
        (true, true) => Link { ends: DirectedLink { from: low, to: high }, state: LinkState::Cut },
        (true, false) => Link { ends: DirectedLink { from: low, to: high }, state: LinkState::OneWayCut },
        (false, true) => Link { ends: DirectedLink { from: high, to: low }, state: LinkState::OneWayCut },
        (false, false) => Link {
            ends: DirectedLink { from: low, to: high },
            state: LinkState::Degraded(labels::fault(&link.state)),
        },
    }
}

/// Messages of the `hidden` kinds do not make a link visible.
pub(super) fn links(
    frame: &Frame,
    faulty_links: &[LinkFrame],
    trace: Option<&Ring>,
    hidden: &[u8],
    snapshot: &Snapshot,
) -> Vec<Link> {
    let mut links: Map<DirectedLink, Link> = Map::new();
    let key = |a: u32, b: u32| DirectedLink { from: a.min(b), to: a.max(b) };
    for link in faulty_links {
        if links.len() < MAX_FAULTY_LINKS {
            links.get_or_insert_with(key(link.from, link.to), || faulty_link(link, faulty_links));
        }
    }
    // A topology hides most of its clients.
    let node_count =
        snapshot.scene.topology.as_ref().map_or(snapshot.actors.len(), |topology| topology.servers.len());
    if node_count <= MAX_NODES_WITH_TRAFFIC {
        let limit = links.len() + (snapshot.actors.len() as f64 * MAX_LINKS_PER_NODE) as usize;
        let since = frame.time.saturating_sub(RECENT_NS);
        let records = trace.into_iter().flat_map(|trace| trace.iter().rev()).take(RECENT_EVENTS);
        let records = records.take_while(|record| record.time >= since).filter(|record| {
            matches!(record.kind, Kind::Arrive | Kind::Lost) && !hidden.contains(&record.label)
        });
        let in_flight = frame
            .messages
            .iter()
            .filter(|message| !hidden.contains(&message.kind))
            .map(|message| (message.from, message.to, message.lost || message.is_blocked));
        for (from, to, is_lost) in
            in_flight.chain(records.map(|record| (record.peer, record.node, record.kind == Kind::Lost)))
        {
            // The control plane talks to everyone, so it gets only the lines that the system declares.
            let is_quiet = |node: &u32| {
                snapshot.scene.control.contains(node) || snapshot.scene.quiet_nodes.contains(node)
            };
            let is_drawn = |node: u32| snapshot.actor(node).is_some() && !is_quiet(&node);
            let is_crashed =
                |node: u32| snapshot.actor(node).is_some_and(|actor| actor.status == Status::Crashed);
            if links.len() < limit && from != to && is_drawn(from) && is_drawn(to) && !is_crashed(from) {
                let is_lost = is_lost || is_crashed(to);
                links.get_or_insert_with(key(from, to), || Link {
                    ends: key(from, to),
                    state: if is_lost { LinkState::Losing } else { LinkState::Busy },
                });
            }
        }
    }
    links.into_iter().map(|(_, link)| link).collect()
}
