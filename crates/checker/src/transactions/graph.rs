//! The dependency graph of a history. Its first nodes are the transactions.
//!
//! When many transactions depend on many others, *helper* nodes are placed between them, which keeps the
//! number of edges linear in the size of the history. An edge into a helper has the kind of the dependency,
//! and an edge out of a helper has the kind [`VIA_HELPER`].
//!
//! Edge kinds are bit flags, so that a `u8` can also hold a set of kinds.

use super::history::NONE;
use crate::components::strongly_connected;

/// Write-write dependency: the target overwrote a version that the source wrote.
pub(super) const WW: u8 = 1;
/// Write-read dependency: the target read a version that the source wrote.
pub(super) const WR: u8 = 2;
/// Anti-dependency: the target overwrote a version that the source read.
pub(super) const RW: u8 = 4;
/// The source preceded the target in the same process.
pub(super) const SESSION: u8 = 8;
/// An edge from a helper to a transaction or to an earlier helper.
pub(super) const VIA_HELPER: u8 = 16;
/// The kinds that follow from reads and writes alone.
pub(super) const DATA: u8 = WW | WR | RW;

/// With at most this many sources or targets, [`GraphBuilder::add_all`] needs no helpers.
const MAX_DIRECT_FAN: usize = 4;

/// A target node in the high bits and an edge kind in the low byte.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Edge(u64);

impl Edge {
    fn new(to: u32, kind: u8) -> Self {
        Self(u64::from(to) << 8 | u64::from(kind))
    }

    pub(crate) fn to(self) -> u32 {
        (self.0 >> 8) as u32
    }

    pub(crate) fn kind(self) -> u8 {
        self.0 as u8
    }
}

/// Collects the edges of a [`Graph`].
pub(super) struct GraphBuilder {
    nodes: u32,
    /// Each edge with its source node.
    edges: Vec<(u32, Edge)>,
}

impl GraphBuilder {
    pub(crate) fn new(nodes: usize) -> Self {
        Self { nodes: nodes as u32, edges: Vec::new() }
    }

    /// Adds an edge, unless it is a self-loop or one end is [`NONE`].
    pub(crate) fn add(&mut self, from: u32, to: u32, kind: u8) {
        if from != to && from != NONE && to != NONE {
            self.edges.push((from, Edge::new(to, kind)));
        }
    }

    pub(crate) fn add_helper(&mut self) -> u32 {
        self.nodes += 1;
        self.nodes - 1
    }

    /// Connects every source to every target except itself, using a linear number of edges.
    pub(crate) fn add_all(&mut self, sources: &[u32], targets: &mut Vec<u32>, kind: u8) {
        targets.sort_unstable();
        targets.dedup();
        let target_count = targets.len() as u32;
        if sources.len().min(targets.len()) <= MAX_DIRECT_FAN {
            for source in sources {
                targets.iter().for_each(|target| self.add(*source, *target, kind));
            }
            return;
        }
        // Build one chain of helpers for the prefixes of `targets` and one for the suffixes. A source that is
        // also a target links to the prefix before it and the suffix after it.
        let prefixes = self.nodes;
        for target in &*targets {
            self.add_chained_helper(prefixes, *target);
        }
        let suffixes = self.nodes;
        for target in targets.iter().rev() {
            self.add_chained_helper(suffixes, *target);
        }
        for source in sources {
            let (before, after) = match targets.binary_search(source) {
                Ok(index) => (index as u32, target_count - 1 - index as u32),
                Err(_) => (0, target_count),
            };
            if before > 0 {
                self.add(*source, prefixes + before - 1, kind);
            }
            if after > 0 {
                self.add(*source, suffixes + after - 1, kind);
            }
        }
    }

    /// Adds a helper that leads to `to` and, unless it is the chain's `first` node, to the previous helper.
    fn add_chained_helper(&mut self, first: u32, to: u32) -> u32 {
        let helper = self.add_helper();
        self.add(helper, to, VIA_HELPER);
        if helper > first {
            self.add(helper, helper - 1, VIA_HELPER);
        }
        helper
    }

    /// Builds the graph. Of several data dependencies between the same two nodes, only the most basic is
    /// kept: [`WW`], then [`WR`], then [`RW`].
    pub(crate) fn build(self) -> Graph {
        let nodes = self.nodes as usize;
        let mut starts = vec![0_u32; nodes + 1];
        for (from, _) in &self.edges {
            starts[*from as usize + 1] += 1;
        }
        for node in 0..nodes {
            starts[node + 1] += starts[node];
        }
        let mut next_slots = starts.clone();
        let mut edges = vec![Edge(0); self.edges.len()];
        for (from, edge) in self.edges {
            let slot = &mut next_slots[from as usize];
            edges[*slot as usize] = edge;
            *slot += 1;
        }
        // Sort each node's edges and drop the redundant ones in place.
        let mut kept = 0;
        for node in 0..nodes {
            let (from, to) = (starts[node] as usize, starts[node + 1] as usize);
            edges[from..to].sort_unstable();
            starts[node] = kept as u32;
            for index in from..to {
                let edge = edges[index];
                let is_redundant_after = |last: Edge| {
                    let both_are_data = (last.kind() | edge.kind()) & !DATA == 0;
                    last == edge || (last.to() == edge.to() && both_are_data)
                };
                let is_first_edge = kept == starts[node] as usize;
                if is_first_edge || !is_redundant_after(edges[kept - 1]) {
                    edges[kept] = edge;
                    kept += 1;
                }
            }
        }
        starts[nodes] = kept as u32;
        edges.truncate(kept);
        Graph { starts, edges }
    }
}

/// A directed graph in compressed sparse row form.
pub(super) struct Graph {
    /// The edges of node `n` are `edges[starts[n]..starts[n + 1]]`.
    starts: Vec<u32>,
    edges: Vec<Edge>,
}

impl Graph {
    pub(crate) fn nodes(&self) -> usize {
        self.starts.len() - 1
    }

    pub(crate) fn edges(&self) -> usize {
        self.edges.len()
    }

    pub(crate) fn outgoing(&self, node: u32) -> &[Edge] {
        &self.edges[self.starts[node as usize] as usize..self.starts[node as usize + 1] as usize]
    }

    /// The strongly connected component of each node, in reverse topological order.
    pub(crate) fn components(&self) -> Vec<u32> {
        strongly_connected(self.nodes(), |node, index| self.outgoing(node).get(index).map(|edge| edge.to()))
    }

    /// Returns a builder that already contains this graph's edges.
    pub(crate) fn to_builder(&self) -> GraphBuilder {
        let mut builder = GraphBuilder::new(self.nodes());
        for node in 0..self.nodes() as u32 {
            builder.edges.extend(self.outgoing(node).iter().map(|edge| (node, *edge)));
        }
        builder
    }

    /// Returns the product of this graph and the automaton of `shape`, which contains only the paths that the
    /// shape allows. Its nodes are *states*, numbered `node * layers + layer`.
    pub(crate) fn product(&self, shape: CycleShape) -> Self {
        let layers = shape.layers();
        let mut product = Self { starts: vec![0], edges: Vec::new() };
        for node in 0..self.nodes() as u32 {
            for layer in 0..layers {
                let next = |edge: &Edge| {
                    let next = shape.next(layer, edge.kind())?;
                    Some(Edge::new(edge.to() * layers + next, edge.kind()))
                };
                product.edges.extend(self.outgoing(node).iter().filter_map(next));
                product.starts.push(product.edges.len() as u32);
            }
        }
        product
    }
}

/// A class of cycles, recognized by an automaton with one or two states, called *layers*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CycleShape {
    /// The edge kinds that the cycle may use.
    pub kinds: u8,
    pub anti_dependencies: AntiDependencies,
}

/// The constraint on a cycle's anti-dependencies ([`RW`] edges).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AntiDependencies {
    /// No constraint beyond the allowed kinds.
    Any,
    /// Layer 1 means that the path has used its one anti-dependency.
    ExactlyOne,
    /// Layer 1 means that the previous edge was an anti-dependency.
    Nonadjacent,
}

impl CycleShape {
    pub(crate) fn layers(self) -> u32 {
        if self.anti_dependencies == AntiDependencies::Any { 1 } else { 2 }
    }

    /// Returns the layer after an edge of this kind, or `None` if the edge is not allowed.
    fn next(self, layer: u32, kind: u8) -> Option<u32> {
        match (self.anti_dependencies, layer, kind) {
            (_, _, VIA_HELPER) => Some(layer),
            _ if kind & self.kinds == 0 => None,
            (AntiDependencies::Any, ..) => Some(0),
            // The two constrained shapes allow an anti-dependency only in layer 0.
            (_, 0, RW) => Some(1),
            (_, _, RW) => None,
            (AntiDependencies::ExactlyOne, ..) => Some(layer),
            (AntiDependencies::Nonadjacent, ..) => Some(0),
        }
    }

    /// The layer in which a cycle that starts in layer 0 ends.
    pub(crate) fn closing_layer(self) -> u32 {
        u32::from(self.anti_dependencies == AntiDependencies::ExactlyOne)
    }

    /// Returns whether a path can end in `layer` when a real-time edge closes the cycle.
    pub(crate) fn may_end_in(self, layer: u32) -> bool {
        self.anti_dependencies != AntiDependencies::ExactlyOne || layer == 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the transactions that `node` leads to, directly or through helpers.
    fn reached(graph: &Graph, node: u32, transactions: u32) -> Vec<u32> {
        let mut all: Vec<u32> = Vec::new();
        let mut open: Vec<u32> = graph.outgoing(node).iter().map(|edge| edge.to()).collect();
        while let Some(node) = open.pop() {
            if node < transactions {
                all.push(node);
            } else {
                open.extend(graph.outgoing(node).iter().map(|edge| edge.to()));
            }
        }
        all.sort_unstable();
        all
    }

    #[test]
    fn add_all_uses_linearly_many_edges_and_no_self_loops() {
        for count in [3_u32, 40] {
            let mut builder = GraphBuilder::new(100);
            // Half of the sources are also targets.
            let sources: Vec<u32> = (0..count).collect();
            let mut targets: Vec<u32> = (count / 2..count / 2 + count).collect();
            builder.add_all(&sources, &mut targets, RW);
            assert!(builder.edges.len() <= 6 * count as usize, "{}", builder.edges.len());
            let graph = builder.build();
            for source in sources {
                let expected: Vec<u32> = targets.iter().copied().filter(|target| *target != source).collect();
                assert_eq!(reached(&graph, source, 100), expected, "{source} of {count}");
            }
        }
    }

    #[test]
    fn parallel_edges_keep_the_most_basic_kind() {
        let mut builder = GraphBuilder::new(3);
        for kind in [RW, WW, WR] {
            builder.add(0, 1, kind);
        }
        builder.add(0, 2, RW);
        builder.add(0, 0, WW);
        let graph = builder.build();
        assert_eq!(graph.outgoing(0), [Edge::new(1, WW), Edge::new(2, RW)]);
    }
}
