//! The connections of a design as a directed graph.

use netsplit_lab::scenario::design::{Design, StepKind};

/// All connections from one part to another, in the direction in which requests or messages flow.
#[derive(Clone, Debug, PartialEq)]
pub struct Edge {
    /// The index of the source in [`Design::parts`].
    pub from: usize,
    /// The index of the target.
    pub to: usize,
    /// The numbers, from 1, of the source's steps that use the target.
    pub steps: Vec<usize>,
}

/// Returns the edges, ordered by part and then by step.
pub fn edges(design: &Design) -> Vec<Edge> {
    let mut edges: Vec<Edge> = Vec::new();
    let index_of = |name: &String| design.parts.iter().position(|part| part.name == *name);
    let mut add = |from: usize, to: usize, step: Option<usize>| match edges
        .iter_mut()
        .find(|edge| (edge.from, edge.to) == (from, to))
    {
        Some(edge) => edge.steps.extend(step),
        None => edges.push(Edge { from, to, steps: step.into_iter().collect() }),
    };
    for (index, part) in design.parts.iter().enumerate() {
        if let Some(topic) = part.reads_from.as_ref().and_then(index_of) {
            add(topic, index, None);
        }
        if let Some(callee) = part.calls.as_ref().or(part.writes_to.as_ref()).and_then(index_of) {
            add(index, callee, None);
        }
        for (number, step) in (1..).zip(&part.steps) {
            let names = [Some(&step.to), step.fallback.as_ref(), step.queue.as_ref()];
            for other in names.into_iter().flatten().filter_map(index_of) {
                match step.kind {
                    StepKind::Consume => add(other, index, None),
                    _ => add(index, other, Some(number)),
                }
            }
        }
    }
    edges
}

/// Returns the length of the longest path to each of `count` parts. The graph must have no cycles.
pub fn depths(count: usize, edges: &[Edge]) -> Vec<usize> {
    let mut depths = vec![0; count];
    for _ in 0..count {
        for edge in edges {
            depths[edge.to] = depths[edge.to].max(depths[edge.from] + 1);
        }
    }
    depths
}

/// Returns whether any edge starts or ends at a part.
pub fn is_connected(part: usize, edges: &[Edge]) -> bool {
    edges.iter().any(|edge| edge.from == part || edge.to == part)
}
