//! Finds the endpoints that a caller can ask for.

use super::wiring::conflict;
use super::{Design, Part};
use crate::validate::{Problem, unknown_name};

impl Design {
    /// Returns the parts that answer a request to `name`, behind any CDNs, load balancers and clusters.
    pub fn servers_behind(&self, name: &str) -> Vec<&Part> {
        let mut found = Vec::from_iter(self.part(name));
        let mut next = 0;
        while let Some(&part) = found.get(next) {
            for callee in part.callees().filter_map(|name| self.part(name)) {
                if found.iter().all(|known| known.name != callee.name) {
                    found.push(callee);
                }
            }
            next += 1;
        }
        found.retain(|part| part.callees().next().is_none());
        found
    }

    /// Returns the names of the endpoints that a request to `name` can ask for.
    pub fn endpoints_behind(&self, name: &str) -> Vec<&str> {
        let mut names = Vec::new();
        for endpoint in self.servers_behind(name).into_iter().flat_map(|server| &server.endpoints) {
            if !names.contains(&endpoint.name.as_str()) {
                names.push(&endpoint.name);
            }
        }
        names
    }

    /// Checks that a request to `target` can ask for `endpoint`.
    pub(super) fn check_endpoint(&self, path: &str, target: &str, endpoint: &str) -> Result<(), Problem> {
        let known = self.endpoints_behind(target);
        match self.servers_behind(target).first() {
            Some(server) if known.is_empty() => {
                Err(conflict(path, "problem-wire-no-endpoints", &[("to", server.label())], ""))
            }
            Some(_) if !known.contains(&endpoint) => {
                Err(unknown_name("unknown_name", path, "problem-an-endpoint", endpoint, &known))
            }
            _ => Ok(()),
        }
    }

    /// Removes the references to endpoints that an edit has removed or put out of reach.
    pub fn forget_missing_endpoints(&mut self) {
        let before = self.clone();
        for part in &mut self.parts {
            let known = before.endpoints_behind(part.calls.as_deref().unwrap_or_default());
            part.mix.retain(|name, _| known.contains(&name.as_str()));
            if part.mix.values().all(|weight| weight.as_f64() == Some(0.0)) {
                part.mix.clear();
            }
            part.edit_step_lists(&mut |steps| {
                for step in steps {
                    step.endpoint.take_if(|name| !before.endpoints_behind(&step.to).contains(&name.as_str()));
                }
            });
        }
    }
}
