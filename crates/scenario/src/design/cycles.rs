//! Finds cycles in a design, in which a request or a message would travel forever.

use super::{Design, SYSTEMS, StepKind};
use crate::validate::{Problem, ProblemMessage};

/// A connection in the direction in which requests or messages flow.
struct Edge<'a> {
    from: &'a str,
    to: &'a str,
    /// The field that makes the connection.
    path: String,
}

fn edges(design: &Design) -> Vec<Edge<'_>> {
    let mut edges = Vec::new();
    for (index, part) in design.parts.iter().enumerate() {
        let from = part.name.as_str();
        let path = |field: &str| format!("{SYSTEMS}[{index}].{field}");
        if let Some(to) = &part.calls {
            edges.push(Edge { from, to, path: path("calls") });
        }
        if let Some(to) = &part.writes_to {
            edges.push(Edge { from, to, path: path("writes_to") });
        }
        if let Some(topic) = &part.reads_from {
            edges.push(Edge { from: topic, to: from, path: path("reads_from") });
        }
        edges.extend(part.regions.iter().map(|to| Edge { from, to, path: path("regions") }));
        for (position, step) in part.step_tree() {
            let path = position.in_document(&format!("{SYSTEMS}[{index}]"));
            let fields = [
                ("to", Some(&step.to)),
                ("fallback", step.fallback.as_ref()),
                ("queue", step.queue.as_ref()),
            ];
            for (field, other) in fields {
                let Some(other) = other.map(String::as_str) else { continue };
                let is_input = step.kind == StepKind::Consume && field == "to";
                let (from, to) = if is_input { (other, from) } else { (from, other) };
                edges.push(Edge { from, to, path: format!("{path}.{field}") });
            }
        }
    }
    edges
}

/// Returns a problem that names the first cycle, at the connection that closes it.
pub(super) fn cycle_problem(design: &Design) -> Option<Problem> {
    let edges = edges(design);
    let mut visited = Vec::new();
    design.parts.iter().find_map(|part| {
        let mut route = Vec::new();
        let closing = search(&edges, &part.name, &mut route, &mut visited)?;
        let cycle = route.into_iter().skip_while(|name| *name != closing.to).chain([closing.to]);
        let labels: Vec<&str> = cycle.filter_map(|name| Some(design.part(name)?.label())).collect();
        let message = ProblemMessage::new("problem-wire-cycle", &[("cycle", &labels.join(" → "))]);
        Some(Problem::new("conflict", &closing.path, message, ""))
    })
}

/// Searches depth first for an edge that leads back into `route`, and leaves the way to it in `route`.
fn search<'e, 'a>(
    edges: &'e [Edge<'a>],
    name: &'a str,
    route: &mut Vec<&'a str>,
    visited: &mut Vec<&'a str>,
) -> Option<&'e Edge<'a>> {
    if visited.contains(&name) {
        return None;
    }
    visited.push(name);
    route.push(name);
    for edge in edges.iter().filter(|edge| edge.from == name) {
        let closing =
            if route.contains(&edge.to) { Some(edge) } else { search(edges, edge.to, route, visited) };
        if closing.is_some() {
            return closing;
        }
    }
    route.pop();
    None
}
