//! Chooses and names the parts of the design.

use super::{PartModel, Usage};
use crate::join::graph::{Graph, Identity, NodeId};
use crate::span::{Names, Peer, Role};
use crate::{Caveat, Summary};
use netsplit_scenario::design::{Part, Step, StepKind};
use netsplit_scenario::{LEADER, limits};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

/// Selects the busiest parts that users reach and that fit into a design, and removes the calls to all others.
pub(super) fn select(graph: &mut Graph, summary: &mut Summary) -> BTreeSet<NodeId> {
    let mut traffic: Vec<usize> = graph.nodes.iter().map(|node| node.requests.len()).collect();
    for call in graph.calls().filter(|call| graph.nodes[call.target.node].requests.is_empty()) {
        traffic[call.target.node] += 1;
    }
    for node in &mut graph.nodes {
        if matches!(node.identity, Identity::Consumer(_, queue) if traffic[queue] == 0) {
            node.caveats.insert(Caveat::UntracedProducer);
            node.requests.iter_mut().for_each(|request| request.is_from_users = true);
        }
    }
    let is_entry = |id: &NodeId| graph.nodes[*id].requests.iter().any(|request| request.is_from_users);
    let ranked = |id: NodeId| (traffic[id], Reverse(id));
    let mut candidates: BinaryHeap<_> = (0..traffic.len()).filter(is_entry).map(ranked).collect();
    let (mut selected, mut room) = (BTreeSet::new(), limits::PARTS);
    while let Some((calls, Reverse(id))) = candidates.pop()
        && calls > 0
    {
        // An entry point also needs users and a load balancer.
        let size = if is_entry(&id) { 3 } else { 1 };
        if size <= room && !selected.contains(&id) {
            selected.insert(id);
            room -= size;
            candidates.extend(graph.nodes[id].successors.iter().copied().map(ranked));
        }
    }
    summary.omitted_parts = traffic.iter().filter(|calls| **calls > 0).count() - selected.len();
    for (id, node) in graph.nodes.iter_mut().enumerate() {
        if !selected.contains(&id) {
            node.requests.clear();
        }
        for request in &mut node.requests {
            let count = request.calls.len();
            request.calls.retain(|call| selected.contains(&call.target.node));
            if request.calls.len() < count {
                node.caveats.insert(Caveat::OmittedCalls);
            }
        }
    }
    selected
}

/// Creates the parts, with no steps other than `consume`.
pub(super) fn declare(
    graph: &Graph,
    selected: &BTreeSet<NodeId>,
    names: &Names,
) -> BTreeMap<NodeId, PartModel> {
    let (mut parts, mut taken) = (BTreeMap::<NodeId, PartModel>::new(), BTreeSet::new());
    for &id in selected {
        let node = &graph.nodes[id];
        let (role, service, mut caveats) =
            (node.identity.role(), node.identity.service(), node.caveats.clone());
        let (title, system) = match node.identity {
            Identity::Peer(Peer { product: Some(product), .. }) => {
                // Only Kafka delivers each message to several services.
                let system = if node.successors.len() > 1 { "kafka" } else { product.system };
                if role != Role::Cache && !product.title.eq_ignore_ascii_case(system) {
                    caveats.insert(Caveat::SubstituteProduct);
                }
                (product.title, system)
            }
            Identity::Peer(_) if names.text(service).is_empty() => ("api", "api"),
            Identity::Peer(_) => (names.text(service), "api"),
            _ => (names.text(service), "service"),
        };
        let (name, number) = unique_name(title, &mut taken);
        let mut part = Part::new(name, system);
        if number > 1 {
            part.title = format!("{title} ({number})");
        } else if title != part.name {
            part.title = title.to_owned();
        }
        if let Identity::Consumer(_, queue) = node.identity {
            part.steps.extend(parts.get(&queue).map(|queue| Step::new(StepKind::Consume, &queue.part.name)));
            if selected.iter().any(|other| *other != id && graph.nodes[*other].identity.service() == service)
            {
                caveats.insert(Caveat::SplitConsumer);
            }
        }
        parts.insert(id, PartModel { part, role, endpoints: Vec::new(), caveats, usage: Usage::default() });
    }
    parts
}

/// Returns the parts that the inferred steps lead to, starting with the entry points.
pub(super) fn in_use(mut rest: Vec<PartModel>) -> Vec<PartModel> {
    let mut used: Vec<PartModel> = rest.extract_if(.., |model| model.user_requests() > 0).collect();
    let mut next = 0;
    while let Some(PartModel { part, .. }) = used.get(next) {
        let steps = part.leaf_steps();
        let is_next = |other: &Part| {
            other.input() == Some(&part.name) || steps.iter().any(|step| step.to == other.name)
        };
        let reached: Vec<PartModel> = rest.extract_if(.., |other| is_next(&other.part)).collect();
        used.extend(reached);
        next += 1;
    }
    used
}

/// Reserves a valid part name that resembles `title`. Also returns its number among those with the same stem.
pub(crate) fn unique_name(title: &str, taken: &mut BTreeSet<String>) -> (String, usize) {
    let words = title.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').filter(|word| !word.is_empty());
    let mut stem = words.collect::<Vec<_>>().join("-").to_ascii_lowercase();
    if stem == LEADER || !stem.starts_with(|c: char| c.is_ascii_lowercase()) {
        stem.insert_str(0, if stem.is_empty() { "service" } else { "service-" });
    }
    stem.truncate(limits::PART_NAME_CHARS - "-99".len());
    let (mut name, mut number) = (stem.clone(), 1);
    while !taken.insert(name.clone()) {
        number += 1;
        name = format!("{stem}-{number}");
    }
    (name, number)
}
