//! Whether facts of the form "this version is no newer than that one" can all be true.

use std::collections::BTreeSet;

use super::facts::Facts;

/// The keys some of whose versions would be older and newer than each other.
pub(super) fn keys(facts: &Facts) -> BTreeSet<u64> {
    let components = components(facts, facts.edges.len());
    let (mut full, mut keys) = (vec![false; facts.nodes.len()], BTreeSet::new());
    for (node, (key, version)) in facts.nodes.iter().enumerate() {
        if *version && core::mem::replace(&mut full[components[node] as usize], true) {
            keys.insert(*key);
        }
    }
    keys
}

/// The operations that make the earliest circle of one key, as short as it comes.
pub(super) fn first(facts: &Facts) -> Option<Vec<u32>> {
    // Facts are in the order in which they became known.
    let (mut none, mut some) = (0, facts.edges.len());
    while some - none > 1 {
        let middle = usize::midpoint(none, some);
        if pair(facts, middle).is_some() { some = middle } else { none = middle }
    }
    let (one, other) = pair(facts, some)?;
    let mut operations = path(facts, some, one, other);
    operations.extend(path(facts, some, other, one));
    // Who wrote the versions in question belongs to the story.
    operations.extend([one, other].iter().filter_map(|node| facts.writers.get(*node as usize)?.as_ref()));
    Some(operations)
}

/// Two versions that the first so many facts make one.
fn pair(facts: &Facts, edges: usize) -> Option<(u32, u32)> {
    let components = components(facts, edges);
    let mut version: Vec<Option<u32>> = vec![None; facts.nodes.len()];
    for (node, (_, is_version)) in facts.nodes.iter().enumerate() {
        if *is_version && let Some(other) = version[components[node] as usize].replace(node as u32) {
            return Some((other, node as u32));
        }
    }
    None
}

/// The operations on a shortest way from one node to another.
fn path(facts: &Facts, edges: usize, from: u32, to: u32) -> Vec<u32> {
    let next = facts.next(edges);
    let mut came: Vec<Option<usize>> = vec![None; facts.nodes.len()];
    let mut queue = vec![from];
    let mut at = 0;
    while at < queue.len() && came[to as usize].is_none() {
        for edge in next.of(queue[at]) {
            let target = facts.edges[*edge as usize].1;
            if came[target as usize].is_none() {
                came[target as usize] = Some(*edge as usize);
                queue.push(target);
            }
        }
        at += 1;
    }
    let (mut operations, mut node) = (Vec::new(), to);
    while let Some(edge) = came[node as usize] {
        let (before, _, op) = facts.edges[edge];
        operations.extend(op);
        node = before;
        if node == from {
            break;
        }
    }
    operations
}

/// The component of each node, by the first so many facts.
fn components(facts: &Facts, edges: usize) -> Vec<u32> {
    let next = facts.next(edges);
    let target = |node, at: usize| next.of(node).get(at).map(|edge| facts.edges[*edge as usize].1);
    crate::components::components(facts.nodes.len(), target)
}
