//! A graph of constraints on the version order.
//!
//! The version order of a key is the order in which its writes took effect. A *bound* is a node that is at
//! least as new as several versions, so that one edge from it constrains them all.

/// A version of a key, or an auxiliary node that is an upper bound for a set of its versions.
#[derive(Clone, Copy)]
pub(super) struct Node {
    pub key: u64,
    pub is_version: bool,
}

/// The constraint that `from` is no newer than `to`.
#[derive(Clone, Copy)]
pub(super) struct Edge {
    pub from: u32,
    pub to: u32,
    /// The index of the operation that implies the constraint, if there is one.
    pub cause: Option<u32>,
}

#[derive(Clone, Default)]
pub(super) struct OrderGraph {
    pub nodes: Vec<Node>,
    /// In the order of discovery.
    pub edges: Vec<Edge>,
    /// For each version node, the index of the operation that wrote it. `None` for an initial value.
    pub writers: Vec<Option<u32>>,
    /// For each version node, its position in the version order, if that is known. Edges already lead from
    /// each such version to the next.
    pub ranks: Vec<Option<u32>>,
}

/// One entry for each edge, grouped by node in compressed sparse row form.
pub(super) struct Adjacency {
    /// The entries of node `n` are `entries[starts[n]..starts[n + 1]]`.
    starts: Vec<u32>,
    entries: Vec<u32>,
}

impl Adjacency {
    /// One more than the highest node that has an edge.
    pub(crate) fn node_count(&self) -> usize {
        self.starts.len() - 1
    }

    pub(crate) fn of(&self, node: u32) -> &[u32] {
        &self.entries[self.starts[node as usize] as usize..self.starts[node as usize + 1] as usize]
    }
}

impl OrderGraph {
    /// Adds a version that the operation `writer` created. All versions must be added before any bound.
    pub(crate) fn add_version(&mut self, key: u64, writer: Option<u32>) -> u32 {
        self.writers.push(writer);
        self.ranks.push(None);
        self.add_node(Node { key, is_version: true })
    }

    pub(crate) fn add_bound(&mut self, key: u64) -> u32 {
        self.add_node(Node { key, is_version: false })
    }

    /// Records the order of a key's versions, given oldest first.
    pub(crate) fn add_chain(&mut self, versions: impl Iterator<Item = u32>) {
        let mut previous = None;
        for (rank, version) in (0..).zip(versions) {
            self.ranks[version as usize] = Some(rank);
            if let Some(previous) = previous.replace(version) {
                self.add_edge(previous, version, None);
            }
        }
    }

    /// The newer of two nodes of the same key, if both are versions with a known rank.
    pub(crate) fn newer_version(&self, one: u32, other: u32) -> Option<u32> {
        let rank = |node: u32| self.ranks.get(node as usize).copied().flatten();
        Some(if rank(one)? > rank(other)? { one } else { other })
    }

    fn add_node(&mut self, node: Node) -> u32 {
        self.nodes.push(node);
        self.nodes.len() as u32 - 1
    }

    pub(crate) fn add_edge(&mut self, from: u32, to: u32, cause: Option<u32>) {
        self.edges.push(Edge { from, to, cause });
    }

    /// Lists the indexes of each node's outgoing edges, among the first `edge_count` edges.
    pub(crate) fn outgoing_edges(&self, edge_count: usize) -> Adjacency {
        self.adjacency(edge_count, |index, edge| (edge.from, index))
    }

    /// Lists the sources of each node's incoming edges, among the first `edge_count` edges.
    pub(crate) fn predecessors(&self, edge_count: usize) -> Adjacency {
        self.adjacency(edge_count, |_, edge| (edge.to, edge.from))
    }

    /// Groups the first `edge_count` edges. `place` maps an edge and its index to a node and an entry for that node.
    fn adjacency(&self, edge_count: usize, place: impl Fn(u32, &Edge) -> (u32, u32)) -> Adjacency {
        let placed = || (0..).zip(&self.edges[..edge_count]).map(|(index, edge)| place(index, edge));
        let ends = self.edges[..edge_count].iter().map(|edge| edge.from.max(edge.to) as usize + 1);
        let node_count = ends.max().unwrap_or(0);
        let mut starts = vec![0_u32; node_count + 1];
        for (node, _) in placed() {
            starts[node as usize + 1] += 1;
        }
        for node in 0..node_count {
            starts[node + 1] += starts[node];
        }
        let mut next_slots = starts.clone();
        let mut entries = vec![0; edge_count];
        for (node, entry) in placed() {
            let slot = &mut next_slots[node as usize];
            entries[*slot as usize] = entry;
            *slot += 1;
        }
        Adjacency { starts, entries }
    }

    pub(crate) fn for_key(&self, key: u64) -> Self {
        let mut subgraph = Self::default();
        let mut new_ids = vec![0_u32; self.nodes.len()];
        for (index, node) in self.nodes.iter().enumerate() {
            if node.key == key {
                new_ids[index] = subgraph.add_node(*node);
                subgraph.writers.push(self.writers.get(index).copied().flatten());
            }
        }
        for edge in self.edges.iter().filter(|edge| self.nodes[edge.from as usize].key == key) {
            subgraph.add_edge(new_ids[edge.from as usize], new_ids[edge.to as usize], edge.cause);
        }
        subgraph
    }
}
