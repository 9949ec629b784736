//! Compares the messages that are in flight between parts with the latency that their links should have.

use netsplit_sim::time::Nanos;
use netsplit_sim::{NodeId, Simulation};

use super::outage::NodeSet;
use super::symptoms::{NOTICEABLE_DELAY, SLOW_FACTOR};
use crate::report::Run;

/// A message that is on its way to a part or from it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Flight {
    /// The part at the other end, which is the same part for a message between its own nodes.
    pub peer: usize,
    /// The node at the part's own end.
    pub node: u32,
    /// The node at the other end.
    peer_node: u32,
    duration: Nanos,
    /// The median latency of its link.
    pub latency: Nanos,
}

impl Flight {
    fn is_late(&self) -> bool {
        self.duration > SLOW_FACTOR * self.latency + NOTICEABLE_DELAY
    }
}

impl Run<'_> {
    /// Returns the messages of an existing system, or those between any other part and its callers.
    fn flights(&self, part: usize) -> Vec<Flight> {
        let member = self.member(part);
        let core = member.map_or(self.composite.core(), |member| member.simulation().core());
        let host = |node: NodeId| member.map_or(node, |member| member.wiring().hosts[node.index()]).0;
        let part_of = |node: u32| usize::from(self.ledger().layout.part_of[node as usize]);
        let is_caller = |peer: usize| self.design().parts[peer].has_target(part);
        let flights = core.in_flight().filter_map(|message| {
            let (from, to) = (host(message.from), host(message.to));
            let (node, other) = if part_of(from) == part { (from, to) } else { (to, from) };
            let peer = part_of(other);
            (member.is_some() || (part_of(node) == part && is_caller(peer))).then(|| Flight {
                peer,
                node,
                peer_node: other,
                duration: message.arrives - message.sent,
                latency: core.median_latency(message.from, message.to),
            })
        });
        flights.collect()
    }

    /// Iterates over the peers of an existing system's messages that take much longer than their link usually does.
    pub(super) fn peers_with_late_messages(&self, system: usize) -> impl Iterator<Item = usize> + use<> {
        let flights = if self.member(system).is_some() { self.flights(system) } else { Vec::new() };
        flights.into_iter().filter(Flight::is_late).map(|flight| flight.peer)
    }

    /// Returns true if a part is a consumer, and a message between it and its queue is late.
    pub(super) fn has_late_deliveries(&self, part: usize) -> bool {
        let queue = self.design().parts[part].consumes();
        queue.is_some_and(|queue| self.peers_with_late_messages(queue).any(|peer| peer == part))
    }

    /// Returns true if a part has an outage of the nodes in `outage`, and its messages between other nodes are late.
    pub(super) fn has_other_late_messages(&self, part: usize, outage: NodeSet) -> bool {
        let core = self.composite.core();
        let is_in_order = |node: u32| core.nodes[node as usize].up && self.set_of(part, node) & outage == 0;
        let is_unexplained = |flight: Flight| {
            let [a, b] = [flight.node, flight.peer_node].map(NodeId);
            flight.is_late()
                && is_in_order(a.0)
                && is_in_order(b.0)
                && !core.is_cut(a, b)
                && !core.is_cut(b, a)
        };
        let route = [Some(part), self.design().router_of(part)].into_iter().flatten();
        outage != 0 && route.flat_map(|part| self.flights(part)).any(is_unexplained)
    }

    /// Returns the message with the median duration among those between a part and other parts.
    fn typical_flight(&self, part: usize) -> Option<Flight> {
        let mut flights = self.flights(part);
        // Messages to a host that is down stay in flight until their sender gives up.
        flights.retain(|flight| flight.peer != part && self.composite.core().nodes[flight.node as usize].up);
        netsplit_sim::small::sort_by_key(&mut flights, |flight| flight.duration);
        flights.get(flights.len().checked_sub(1)? / 2).copied()
    }

    /// Returns the round trip that calls to a part should have, if late messages account for much of the `transit`
    /// time that they have instead. A call that opens a connection crosses the link several times.
    pub(super) fn round_trip_of_slow_link(&self, part: usize, transit: Nanos) -> Option<Nanos> {
        let flight = self.typical_flight(part).filter(Flight::is_late)?;
        (8 * flight.duration >= transit).then_some(2 * flight.latency)
    }

    /// Returns a typical message of a part if it is on time, but its link is long enough to explain most of the
    /// `extra` time that calls take, and too long for the `usual` time that they took before.
    pub(super) fn long_flight(&self, part: usize, extra: Nanos, usual: Nanos) -> Option<Flight> {
        let is_long = |round_trip: Nanos| 2 * round_trip >= extra && round_trip > usual;
        self.typical_flight(part).filter(|flight| !flight.is_late() && is_long(2 * flight.latency))
    }
}
