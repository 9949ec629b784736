//! Finds short cycles of a given [`CycleShape`].
//!
//! The search runs on the [product](Graph::product) of the dependency graph and the shape's automaton, whose
//! nodes are called *states*. It uses breadth-first search from every candidate state, with a length limit
//! that doubles until a cycle is found.
//!
//! Each node of the dependency graph has one state per *layer* (automaton state), so `state / layers` is the
//! node and `state % layers` is the layer. Nodes from `transaction_count` on are *helpers*, which only bundle
//! edges.

use super::graph::{AntiDependencies, CycleShape, Edge, Graph, RW, VIA_HELPER};

/// A transaction on a path, with the kind of the edge that leaves it.
#[derive(Clone, Copy)]
pub(super) struct Hop {
    pub transaction: u32,
    pub kind: u8,
}

/// A path of dependencies. It is a cycle if `end` is its first transaction.
pub(super) struct Path {
    pub hops: Vec<Hop>,
    pub end: u32,
}

impl Path {
    pub(crate) fn contains(&self, transaction: u32) -> bool {
        self.end == transaction || self.hops.iter().any(|hop| hop.transaction == transaction)
    }
}

/// How the search reached a state.
#[derive(Clone, Copy, Default)]
struct Visit {
    /// The search that wrote this entry. Entries from earlier rounds count as unvisited.
    round: u32,
    parent: u32,
    kind: u8,
}

/// The paths that a search accepts.
pub(super) struct PathRules<'a> {
    /// Whether a path may start with this edge.
    pub may_start_with: &'a dyn Fn(Edge) -> bool,
    /// Given the start state, whether a path may visit another state.
    pub may_visit: &'a dyn Fn(u32, u32) -> bool,
    /// Given the start state, whether a path ends at another state.
    pub is_complete: &'a dyn Fn(u32, u32) -> bool,
}

/// A reusable breadth-first search over a product graph.
pub(super) struct Search<'a> {
    graph: &'a Graph,
    layers: u32,
    transaction_count: u32,
    visits: Vec<Visit>,
    round: u32,
    frontier: Vec<u32>,
    next_frontier: Vec<u32>,
    /// Whether a search stopped at the length limit, so that a longer path may exist.
    hit_limit: bool,
}

impl<'a> Search<'a> {
    /// `graph` must be the [`Graph::product`] for `shape`.
    pub(crate) fn new(graph: &'a Graph, shape: CycleShape, transaction_count: usize) -> Self {
        Self {
            graph,
            layers: shape.layers(),
            transaction_count: transaction_count as u32,
            visits: vec![Visit::default(); graph.nodes()],
            round: 0,
            frontier: Vec::new(),
            next_frontier: Vec::new(),
            hit_limit: false,
        }
    }

    /// Returns the shortest accepted path from any of `starts`.
    ///
    /// If the budget runs out, returns the shortest one found so far. If there is none yet and `must_find` is
    /// set, ignores the budget and returns the first path that it finds.
    pub(crate) fn shortest(
        &mut self,
        starts: &[u32],
        rules: &PathRules,
        must_find: bool,
        budget: &mut u64,
    ) -> Option<Path> {
        let mut limit = 1;
        let mut best = None;
        loop {
            self.hit_limit = false;
            for start in starts {
                if let Some(path) = self.search_from(*start, rules, limit, budget) {
                    // From now on, only a shorter path is of interest.
                    limit = path.hops.len() - 1;
                    best = Some(path);
                }
                if *budget == 0 || limit == 0 {
                    break;
                }
            }
            if best.is_some() || !self.hit_limit || *budget == 0 {
                break;
            }
            limit *= 2;
        }
        if best.is_none() && must_find {
            let mut unlimited = u64::MAX;
            best =
                starts.iter().find_map(|start| self.search_from(*start, rules, usize::MAX, &mut unlimited));
        }
        best
    }

    /// Returns the shortest accepted path from `start` with at most `limit` dependencies.
    fn search_from(&mut self, start: u32, rules: &PathRules, limit: usize, budget: &mut u64) -> Option<Path> {
        self.round += 1;
        self.frontier.clear();
        self.frontier.push(start);
        for length in 0..limit {
            let mut index = 0;
            self.next_frontier.clear();
            while index < self.frontier.len() {
                let state = self.frontier[index];
                index += 1;
                let edges = self.graph.outgoing(state);
                *budget = budget.saturating_sub(1 + edges.len() as u64);
                if *budget == 0 {
                    return None;
                }
                for edge in edges {
                    let to = edge.to();
                    if self.visits[to as usize].round == self.round || !(rules.may_visit)(start, to) {
                        continue;
                    }
                    let is_first_edge = length == 0 && state == start;
                    if is_first_edge && !(rules.may_start_with)(*edge) {
                        continue;
                    }
                    self.visits[to as usize] = Visit { round: self.round, parent: state, kind: edge.kind() };
                    let is_transaction = to / self.layers < self.transaction_count;
                    if is_transaction && (rules.is_complete)(start, to) {
                        return Some(self.trace_back(start, to));
                    }
                    // An edge out of a helper node adds nothing to the length.
                    if edge.kind() == VIA_HELPER {
                        self.frontier.push(to);
                    } else {
                        self.next_frontier.push(to);
                    }
                }
            }
            if self.next_frontier.is_empty() {
                return None;
            }
            core::mem::swap(&mut self.frontier, &mut self.next_frontier);
        }
        self.hit_limit = true;
        None
    }

    /// Reconstructs the path from `start` to `end`, omitting helper nodes.
    fn trace_back(&self, start: u32, end: u32) -> Path {
        let mut hops = Vec::new();
        let mut state = end;
        let mut dependency_kind = 0;
        loop {
            let Visit { parent, kind, .. } = self.visits[state as usize];
            if kind != VIA_HELPER {
                dependency_kind = kind;
            }
            if parent / self.layers < self.transaction_count {
                hops.push(Hop { transaction: parent / self.layers, kind: dependency_kind });
            }
            state = parent;
            if state == start {
                break;
            }
        }
        hops.reverse();
        Path { hops, end: end / self.layers }
    }
}

/// Returns one cycle of `shape` for each strongly connected component that has one.
///
/// A component is ignored if `skip` is true for its first transaction. If `through` is given, a cycle must
/// pass through a transaction that it marks.
pub(super) fn find(
    graph: &Graph,
    shape: CycleShape,
    transaction_count: usize,
    through: Option<&[bool]>,
    skip: &dyn Fn(u32) -> bool,
    budget: &mut u64,
) -> Vec<Path> {
    let layers = shape.layers();
    let states = graph.product(shape);
    // A cycle with exactly one anti-dependency starts in layer 0 and ends in layer 1, so it is not a cycle of
    // the product graph. Its components come from the dependency graph instead.
    let closes_in_same_state = shape.anti_dependencies != AntiDependencies::ExactlyOne;
    let components = if closes_in_same_state { states.components() } else { graph.components() };
    let component =
        |state: u32| components[(if closes_in_same_state { state } else { state / layers }) as usize];
    // A cycle with one anti-dependency can be rotated to start with it, unless `through` fixes its start.
    let may_start_with = |edge: Edge| closes_in_same_state || through.is_some() || edge.kind() == RW;
    let mut starts: Vec<u32> = Vec::new();
    for state in 0..transaction_count as u32 * layers {
        let can_start = |edge: &Edge| component(edge.to()) == component(state) && may_start_with(*edge);
        let is_marked = through.is_none_or(|through| through[(state / layers) as usize]);
        let is_start_layer = closes_in_same_state || state % layers == 0;
        if is_marked && is_start_layer && states.outgoing(state).iter().any(can_start) {
            starts.push(state);
        }
    }
    crate::sort::by_key(&mut starts, |state| component(*state).into());
    let mut start_groups: Vec<Vec<u32>> =
        starts.chunk_by(|a, b| component(*a) == component(*b)).map(<[u32]>::to_vec).collect();
    start_groups.sort_unstable();
    let rules = PathRules {
        may_start_with: &may_start_with,
        may_visit: &|start, state| component(start) == component(state),
        is_complete: &|start, state| state == start + shape.closing_layer(),
    };
    let mut search = Search::new(&states, shape, transaction_count);
    start_groups.retain(|group| !skip(group[0] / layers));
    // A start state with an edge inside its component of the product graph is sure to lie on a cycle.
    let must_find = closes_in_same_state;
    start_groups.iter().filter_map(|group| search.shortest(group, &rules, must_find, budget)).collect()
}
