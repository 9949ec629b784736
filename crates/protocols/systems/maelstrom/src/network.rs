//! Maelstrom's network: only the servers, and the links between them, can fail.
//!
//! A client's messages arrive at once. A service's messages take the network's latency, and always arrive.

use netsplit_sim::NodeId;
use netsplit_sim::core::Core;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};

use crate::directory::Directory;

/// Adds the links to clients and services to a scenario's network.
pub(crate) fn with_reliable_links(mut network: Network, directory: &Directory) -> Network {
    let client_link = network.profiles.len() as u16;
    let service_link = client_link + 1;
    for latency in [Distribution::Constant(0), network.profiles[0].latency.clone()] {
        network.profiles.push(Profile::new(latency, Transport::Datagram));
    }
    for from in directory.nodes() {
        for to in directory.nodes() {
            if directory.is_client(from) != directory.is_client(to) {
                network.by_link.insert(DirectedLink { from: from.0, to: to.0 }, client_link);
            } else if directory.is_service(from) || directory.is_service(to) {
                network.by_link.insert(DirectedLink { from: from.0, to: to.0 }, service_link);
            }
        }
    }
    network
}

/// Restricts a fault to the servers. Returns at least one fault, which may have no target.
///
/// A partition then lists every server. [`as_cut`] separates only its first group, so it is followed by a partition
/// of the remaining groups, and so on.
pub(crate) fn confine(fault: Fault, directory: &Directory, core: &Core) -> Vec<Fault> {
    let servers = |selectors: &[Selector]| -> Vec<Selector> {
        let nodes = core.selected(selectors).into_iter();
        nodes.filter(|node: &NodeId| directory.is_server(*node)).map(Selector::Node).collect()
    };
    let mut others = servers(&[Selector::All]);
    let FaultKind::Partition(groups) = &fault.kind else {
        let is_link_fault = matches!(
            fault.kind,
            FaultKind::OneWay
                | FaultKind::Cut
                | FaultKind::Flap(_)
                | FaultKind::Loss(_)
                | FaultKind::Duplicate(_)
                | FaultKind::Reorder { .. }
                | FaultKind::Latency(_)
                | FaultKind::Bandwidth(_)
        );
        let to = if is_link_fault && fault.to.is_empty() { others } else { servers(&fault.to) };
        // An empty `to` would select every node.
        let from = if is_link_fault && to.is_empty() { Vec::new() } else { servers(&fault.from) };
        let message =
            fault.message.filter(|name| directory.is_server(name.from) && directory.is_server(name.to));
        return vec![Fault { from, to, message, ..fault }];
    };
    let mut sides: Vec<Vec<Selector>> = groups.iter().map(|group| servers(group)).collect();
    others.retain(|server| !sides.iter().any(|side| side.contains(server)));
    sides.push(others);
    sides.retain(|side| !side.is_empty());
    let partition =
        |first: usize| Fault { kind: FaultKind::Partition(sides[first..].to_vec()), ..fault.clone() };
    (0..sides.len().saturating_sub(1).max(1)).map(partition).collect()
}

/// Turns a partition into a cut between its first group and its other groups. The engine's own partitions would
/// also cut off the nodes that are in no group.
pub(crate) fn as_cut(fault: Fault) -> Fault {
    let FaultKind::Partition(sides) = &fault.kind else { return fault };
    let (from, to) = match &sides[..] {
        [first, rest @ ..] if !rest.is_empty() => (first.clone(), rest.concat()),
        _ => (Vec::new(), Vec::new()),
    };
    Fault { kind: FaultKind::Cut, from, to, directed: false, ..fault }
}
