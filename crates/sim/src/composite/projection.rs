//! Translates a fault on the nodes of the front into the same fault on the nodes of a member.

use super::{Member, Wiring};
use crate::core::Core;
use crate::fault::{Fault, FaultKind, MessageName, Selector};
use crate::node::NodeId;

/// Returns the part of `fault` that affects a member, or `None` if it does not touch the member.
pub(super) fn project(fault: &Fault, front: &Core, member: &Member) -> Option<Fault> {
    let hosts = &member.wiring().hosts;
    let local = |selectors: &[Selector]| -> Vec<Selector> {
        let selected = front.selected(selectors);
        let nodes = (0..).zip(hosts).filter(|(_, host)| selected.contains(host));
        nodes.map(|(node, _)| Selector::Node(NodeId(node))).collect()
    };
    match &fault.kind {
        // Traffic enters through the front.
        FaultKind::TrafficSpike(_) | FaultKind::HotKey { .. } => None,
        FaultKind::DropMessage | FaultKind::DelayMessage(_) | FaultKind::DuplicateMessage(_) => {
            Some(Fault { message: Some(local_message(fault.message?, member)?), ..fault.clone() })
        }
        FaultKind::Partition(groups) => {
            let groups: Vec<Vec<Selector>> =
                groups.iter().map(|group| local(group)).filter(|group| !group.is_empty()).collect();
            let divides = groups.iter().any(|group| group.len() < hosts.len());
            divides.then(|| Fault {
                kind: FaultKind::Partition(groups),
                from: Vec::new(),
                to: Vec::new(),
                ..*fault
            })
        }
        kind => {
            let (from, to) = (local(&fault.from), local(&fault.to));
            // An empty `to` means all nodes, so it must not result from selecting none.
            let touches = !from.is_empty() && (fault.to.is_empty() || !to.is_empty());
            touches.then(|| Fault { kind: kind.clone(), from, to, ..*fault })
        }
    }
}

/// Returns the member's own name for a message between two hosts, or `None` if it cannot be one of the member's.
///
/// A process can host several of the member's nodes, such as a producer and a consumer, so a message in flight decides.
fn local_message(name: MessageName, member: &Member) -> Option<MessageName> {
    let Wiring { hosts, clients, delegates } = member.wiring();
    let hosted_by = |host: NodeId| (0..).map(NodeId).zip(hosts).filter(move |(_, other)| **other == host);
    let mut candidates = hosted_by(name.from)
        .flat_map(|(from, _)| hosted_by(name.to).map(move |(to, _)| MessageName { from, to, ..name }));
    let in_flight = candidates.clone().find(|local| member.simulation().core().find_message(local).is_some());
    // A server's stand-in exchanges no messages in the front.
    let is_server = |node: NodeId| !clients.contains(&node) && !delegates.contains(&node);
    in_flight.or_else(|| candidates.find(|local| is_server(local.from) || is_server(local.to)))
}
