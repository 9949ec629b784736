//! A topological order that is maintained while edges are added (Pearce and Kelly, 2006).
//!
//! An edge that already points forward takes constant time. Any other edge reorders only nodes that lie
//! between its two ends.

use super::history::NONE;

/// The neighbors of each node, as linked lists that share one vector.
#[derive(Clone, Debug, Default)]
struct AdjacencyLists {
    /// For each node, the index of its newest entry, or [`NONE`].
    heads: Vec<u32>,
    entries: Vec<Entry>,
}

#[derive(Clone, Copy, Debug)]
struct Entry {
    neighbor: u32,
    next: u32,
}

impl AdjacencyLists {
    fn add(&mut self, node: u32, neighbor: u32) {
        self.entries.push(Entry { neighbor, next: self.heads[node as usize] });
        self.heads[node as usize] = self.entries.len() as u32 - 1;
    }

    fn neighbors(&self, node: u32) -> impl Iterator<Item = u32> {
        let mut index = self.heads[node as usize];
        core::iter::from_fn(move || {
            let entry = self.entries.get(index as usize)?;
            index = entry.next;
            Some(entry.neighbor)
        })
    }

    /// Returns the nodes that can be reached from `node` through nodes that satisfy `within`.
    fn reachable(&self, node: u32, visited: &mut [bool], within: impl Fn(usize) -> bool) -> Vec<u32> {
        let mut queue = vec![node];
        let mut index = 0;
        visited[node as usize] = true;
        while index < queue.len() {
            for other in self.neighbors(queue[index]) {
                if within(other as usize) && !visited[other as usize] {
                    visited[other as usize] = true;
                    queue.push(other);
                }
            }
            index += 1;
        }
        queue.iter().for_each(|node| visited[*node as usize] = false);
        queue
    }
}

/// An acyclic graph with an order of its nodes in which every edge points forward.
#[derive(Clone, Debug, Default)]
pub(super) struct TopologicalOrder {
    /// The position of each node in the order.
    positions: Vec<u32>,
    outgoing: AdjacencyLists,
    incoming: AdjacencyLists,
    /// The nodes that the current search has reached. All are false between searches.
    visited: Vec<bool>,
}

impl TopologicalOrder {
    /// Adds a node at the end of the order.
    pub(crate) fn add_node(&mut self) -> u32 {
        let node = self.positions.len() as u32;
        self.positions.push(node);
        self.visited.push(false);
        self.outgoing.heads.push(NONE);
        self.incoming.heads.push(NONE);
        node
    }

    /// Adds an edge. Returns false, and changes nothing, if the edge would close a cycle.
    #[must_use]
    pub(crate) fn add(&mut self, from: u32, to: u32) -> bool {
        let (first, last) = (self.positions[to as usize], self.positions[from as usize]);
        if first <= last {
            let after = self.outgoing.reachable(to, &mut self.visited, |node| self.positions[node] <= last);
            if from == to || after.contains(&from) {
                return false;
            }
            let before =
                self.incoming.reachable(from, &mut self.visited, |node| self.positions[node] >= first);
            self.reorder(before, after);
        }
        self.outgoing.add(from, to);
        self.incoming.add(to, from);
        true
    }

    /// Moves all of `earlier` before all of `later`, reusing the positions that they occupy.
    fn reorder(&mut self, mut earlier: Vec<u32>, mut later: Vec<u32>) {
        earlier.sort_unstable_by_key(|node| self.positions[*node as usize]);
        later.sort_unstable_by_key(|node| self.positions[*node as usize]);
        earlier.append(&mut later);
        let mut positions: Vec<u32> = earlier.iter().map(|node| self.positions[*node as usize]).collect();
        positions.sort_unstable();
        for (node, position) in earlier.iter().zip(positions) {
            self.positions[*node as usize] = position;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::Rng;

    #[test]
    fn an_edge_is_rejected_if_it_closes_a_cycle() {
        let mut rng = Rng(7);
        let mut rejected = 0;
        for _ in 0..500 {
            let count = 2 + rng.below(9) as u32;
            let mut order = TopologicalOrder::default();
            for node in 0..count {
                assert_eq!(order.add_node(), node);
            }
            // The transitive closure of the edges so far.
            let mut reached = vec![vec![false; count as usize]; count as usize];
            for _ in 0..30 {
                let [from, to] = [(); 2].map(|()| rng.below(u64::from(count)) as usize);
                let cycle = from == to || reached[to][from];
                assert_eq!(order.add(from as u32, to as u32), !cycle);
                rejected += u32::from(cycle);
                if cycle {
                    continue;
                }
                let beyond = reached[to].clone();
                for (_, row) in reached.iter_mut().enumerate().filter(|(one, row)| *one == from || row[from])
                {
                    row.iter_mut().zip(&beyond).for_each(|(reached, beyond)| *reached |= *beyond);
                    row[to] = true;
                }
                for (from, row) in reached.iter().enumerate() {
                    let forward = |to: usize| order.positions[from] < order.positions[to];
                    assert!(row.iter().enumerate().all(|(to, reached)| !reached || forward(to)));
                }
            }
        }
        assert!(rejected > 1_000);
    }
}
