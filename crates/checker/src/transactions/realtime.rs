//! Finds cycles that real time closes: dependency paths that lead to a transaction that committed before the
//! path's first transaction was invoked.
//!
//! One real-time edge per cycle is enough. Given two such edges A → B and C → D, either A → D or C → B also
//! holds, which gives a shorter cycle. The graph therefore never needs to store real-time edges.
//!
//! The search runs on the [product](Graph::product) of the graph and a cycle shape. Its nodes are *states*,
//! and `state / layers` is the transaction. A *component* is a strongly connected component.

use super::cycles::{Path, PathRules, Search};
use super::graph::{CycleShape, Graph};
use super::history::{NONE, Transactions};

/// The maximum number of paths that one search reports.
pub(super) const MAX_PATHS: usize = 10;

/// Returns, for each component, the earliest `end` among the states that it can reach.
///
/// For a state without a commit, `end` returns [`NONE`], which is later than every position.
fn earliest_reachable_end(states: &Graph, components: &[u32], end: impl Fn(u32) -> u32) -> Vec<u32> {
    let count = components.iter().max().map_or(0, |last| *last as usize + 1);
    // Sort the states by component with a counting sort.
    let mut starts = vec![0_u32; count + 1];
    for component in components {
        starts[*component as usize + 1] += 1;
    }
    for component in 0..count {
        starts[component + 1] += starts[component];
    }
    let mut by_component = vec![0_u32; components.len()];
    for (state, component) in components.iter().enumerate() {
        let slot = &mut starts[*component as usize];
        by_component[*slot as usize] = state as u32;
        *slot += 1;
    }
    // Edges only lead to the same or a lower component, whose result is already final.
    let mut earliest = vec![NONE; count];
    for state in by_component {
        let component = components[state as usize] as usize;
        let reached =
            states.outgoing(state).iter().map(|edge| earliest[components[edge.to() as usize] as usize]).min();
        earliest[component] = earliest[component].min(end(state)).min(reached.unwrap_or(NONE));
    }
    earliest
}

/// Returns whether any dependency path contradicts real time. `components` must be those of `graph`.
pub(super) fn contradicts(graph: &Graph, components: &[u32], history: &Transactions) -> bool {
    let earliest = earliest_reachable_end(graph, components, |node| {
        history.txns.get(node as usize).map_or(NONE, |txn| txn.end)
    });
    history.txns.iter().zip(components).any(|(txn, component)| earliest[*component as usize] < txn.begin)
}

/// Returns paths of `shape` that real time closes, shortest first.
///
/// No path starts or ends at a transaction of an earlier path. If `through` is given, each path starts or
/// ends at a transaction that it marks.
pub(super) fn find(
    graph: &Graph,
    shape: CycleShape,
    history: &Transactions,
    through: Option<&[bool]>,
    budget: &mut u64,
) -> Vec<Path> {
    let states = graph.product(shape);
    let layers = shape.layers();
    let count = history.txns.len();
    let components = states.components();
    let is_marked = |transaction: u32| through.is_none_or(|through| through[transaction as usize]);
    let end = |state: u32, wanted: &dyn Fn(u32) -> bool| {
        let transaction = state / layers;
        match history.txns.get(transaction as usize) {
            Some(txn) if shape.may_end_in(state % layers) && wanted(transaction) => txn.end,
            _ => NONE,
        }
    };
    let earliest_any = earliest_reachable_end(&states, &components, |state| end(state, &|_| true));
    let earliest_marked = earliest_reachable_end(&states, &components, |state| end(state, &is_marked));
    let reaches_earlier_commit = |transaction: &u32| {
        let component = components[(transaction * layers) as usize] as usize;
        let reached =
            if is_marked(*transaction) { earliest_any[component] } else { earliest_marked[component] };
        reached < history.txns[*transaction as usize].begin
    };
    let mut starts: Vec<u32> =
        (0..count as u32).filter(reaches_earlier_commit).map(|transaction| transaction * layers).collect();
    let mut search = Search::new(&states, shape, count);
    let mut paths: Vec<Path> = Vec::new();
    while paths.len() < MAX_PATHS && !starts.is_empty() {
        let is_reported = |transaction: u32| paths.iter().any(|path| path.contains(transaction));
        let is_complete = |start: u32, state: u32| {
            let (from, to) = (start / layers, state / layers);
            shape.may_end_in(state % layers)
                && history.txns[to as usize].end < history.txns[from as usize].begin
                && (is_marked(from) || is_marked(to))
                && !is_reported(to)
        };
        let rules =
            PathRules { may_start_with: &|_| true, may_visit: &|_, _| true, is_complete: &is_complete };
        // The first path is needed even if the budget runs out.
        let must_find = paths.is_empty();
        let Some(path) = search.shortest(&starts, &rules, must_find, budget) else { break };
        starts.retain(|start| !path.contains(start / layers));
        paths.push(path);
    }
    paths
}
