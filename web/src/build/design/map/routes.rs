//! Finds the wires over which the requests to an endpoint arrive, and those that they go on to use.

use netsplit_lab::scenario::design::{Category, Design};

use crate::build::design::graph::Edge;
use crate::build::design::kinds::category_of;

/// The call graph of a design. Its vertices are *stops*: a part, and the endpoint that it serves or passes on.
pub struct Routes {
    /// The index of each stop's part, and the name of its endpoint.
    stops: Vec<(usize, String)>,
    /// The indices of the calling and the called stop, and of the edge between their parts.
    calls: Vec<([usize; 2], usize)>,
}

impl Routes {
    pub(super) fn new(design: &Design, edges: &[Edge]) -> Self {
        let mut routes = Self { stops: Vec::new(), calls: Vec::new() };
        for (index, part) in design.parts.iter().enumerate() {
            let is_users = category_of(part) == Category::Users;
            if is_users || part.callees().next().is_none() {
                let mut names = design.endpoints_behind(&part.name);
                names.retain(|name| part.weight_of(name) > 0.0);
                if names.is_empty() {
                    names.push("");
                }
                for name in names {
                    routes.find_or_add_stop(design, index, name);
                }
            }
        }
        let mut caller = 0;
        while let Some((from, name)) = routes.stops.get(caller).cloned() {
            let part = &design.parts[from];
            let endpoint = part.endpoints.iter().position(|endpoint| endpoint.name == name);
            for (index, edge) in edges.iter().enumerate().filter(|(_, edge)| edge.from == from) {
                let steps = edge.steps.iter().filter(|(_, path)| path.endpoint == endpoint);
                let requested = steps
                    .filter_map(|(_, path)| Some(part.step(path)?.endpoint.as_deref().unwrap_or_default()));
                for name in requested.chain(edge.steps.is_empty().then_some(name.as_str())) {
                    let callee = routes.find_or_add_stop(design, edge.to, name);
                    routes.calls.push(([caller, callee], index));
                }
            }
            caller += 1;
        }
        routes
    }

    /// Returns the index of the stop that handles a request for the endpoint `name`, and adds it if it is new.
    fn find_or_add_stop(&mut self, design: &Design, index: usize, name: &str) -> usize {
        let part = &design.parts[index];
        let is_kept = part.callees().next().is_some() || part.endpoints.iter().any(|it| it.name == name);
        let name = if is_kept { name } else { part.endpoints.first().map_or("", |first| &first.name) };
        self.stops.iter().position(|stop| stop.0 == index && stop.1 == name).unwrap_or_else(|| {
            self.stops.push((index, name.to_owned()));
            self.stops.len() - 1
        })
    }

    /// Returns the indices of the edges on the path of a service's endpoint. They may repeat.
    pub(super) fn path(&self, service: usize, endpoint: &str) -> Vec<usize> {
        let mut edges = Vec::new();
        // Follow the calls downstream to the callees, and then upstream to the callers.
        for (near, far) in [(0, 1), (1, 0)] {
            let mut is_seen = vec![false; self.stops.len()];
            let mut open =
                Vec::from_iter(self.stops.iter().position(|stop| stop.0 == service && stop.1 == endpoint));
            while let Some(stop) = open.pop() {
                for (ends, edge) in self.calls.iter().filter(|(ends, _)| ends[near] == stop) {
                    edges.push(*edge);
                    if !is_seen[ends[far]] {
                        is_seen[ends[far]] = true;
                        open.push(ends[far]);
                    }
                }
            }
        }
        edges
    }
}
