//! Finds contradictions in an [`OrderGraph`]: cycles that contain two different versions.
//!
//! An edge means "is no newer than", so two versions on one cycle would each have to be the older one.

use std::collections::BTreeSet;

use super::order_graph::OrderGraph;

/// Returns the keys whose versions cannot be ordered.
pub(super) fn keys_with_cycles(graph: &OrderGraph) -> BTreeSet<u64> {
    let components = components(graph, graph.edges.len());
    let mut has_version = vec![false; components.len()];
    let mut keys = BTreeSet::new();
    for (node, component) in graph.nodes.iter().zip(&components) {
        if node.is_version && has_version[*component as usize] {
            keys.insert(node.key);
        }
        has_version[*component as usize] |= node.is_version;
    }
    keys
}

/// Returns the operations behind the earliest contradiction in the graph of a single key.
pub(super) fn earliest(graph: &OrderGraph) -> Option<Vec<u32>> {
    // Most graphs have no cycle, and one pass shows that.
    versions_in_cycle(graph, graph.edges.len())?;
    // Edges are stored in the order of discovery, so search for the shortest prefix that has a cycle.
    let (mut acyclic_len, mut cyclic_len) = (0, graph.edges.len());
    while cyclic_len - acyclic_len > 1 {
        let middle = usize::midpoint(acyclic_len, cyclic_len);
        if versions_in_cycle(graph, middle).is_some() { cyclic_len = middle } else { acyclic_len = middle }
    }
    let (one, other) = versions_in_cycle(graph, cyclic_len)?;
    let mut operations = shortest_path(graph, cyclic_len, one, other);
    operations.extend(shortest_path(graph, cyclic_len, other, one));
    // Include the writes that created the two versions.
    operations.extend([one, other].iter().filter_map(|node| graph.writers.get(*node as usize)?.as_ref()));
    Some(operations)
}

/// Returns two versions that lie on a common cycle, using only the first `edge_count` edges.
fn versions_in_cycle(graph: &OrderGraph, edge_count: usize) -> Option<(u32, u32)> {
    let components = components(graph, edge_count);
    let mut version: Vec<Option<u32>> = vec![None; components.len()];
    for (index, node) in graph.nodes[..components.len()].iter().enumerate() {
        if node.is_version
            && let Some(other) = version[components[index] as usize].replace(index as u32)
        {
            return Some((other, index as u32));
        }
    }
    None
}

/// Returns the operations that label a shortest path, found by breadth-first search.
fn shortest_path(graph: &OrderGraph, edge_count: usize, from: u32, to: u32) -> Vec<u32> {
    let outgoing = graph.outgoing_edges(edge_count);
    let mut reached_by: Vec<Option<usize>> = vec![None; graph.nodes.len()];
    let mut queue = vec![from];
    let mut index = 0;
    while index < queue.len() && reached_by[to as usize].is_none() {
        for edge in outgoing.of(queue[index]) {
            let target = graph.edges[*edge as usize].to;
            if reached_by[target as usize].is_none() {
                reached_by[target as usize] = Some(*edge as usize);
                queue.push(target);
            }
        }
        index += 1;
    }
    let (mut operations, mut node) = (Vec::new(), to);
    while let Some(edge) = reached_by[node as usize] {
        let edge = graph.edges[edge];
        operations.extend(edge.cause);
        node = edge.from;
        if node == from {
            break;
        }
    }
    operations
}

/// Returns the strongly connected component of each node, using only the first `edge_count` edges. Omits the
/// nodes after the last one that has such an edge.
fn components(graph: &OrderGraph, edge_count: usize) -> Vec<u32> {
    // The reversed graph has the same components. Its edges mostly lead to nodes that the search has just finished,
    // whereas a forward search would run to the end of the history and miss the processor's cache at each step.
    let predecessors = graph.predecessors(edge_count);
    let target = |node, index: usize| predecessors.of(node).get(index).copied();
    crate::components::strongly_connected(predecessors.node_count(), target)
}
