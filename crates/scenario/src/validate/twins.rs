//! Validates the [`BYZANTINE`] faults, and puts the names of their twins in scope.

use netsplit_on_demand::{on_demand, part};
use serde_json::Value;

use super::format::field_path;
use super::validator::Validator;
use crate::limits;
use crate::names::NameSet;
use crate::twins::{BYZANTINE, twin_name};

pub(super) fn is_byzantine(fault: &Value) -> bool {
    fault.get("kind").and_then(Value::as_str) == Some(BYZANTINE)
}

impl Validator<'_> {
    /// Checks the Byzantine faults in a list. It must come before any section that may name their twins.
    pub(super) fn declare_twins(&mut self, path: &str, faults: &Value) {
        if let Some(faults) = faults.as_array().filter(|faults| faults.iter().any(is_byzantine)) {
            on_demand!(part::TWINS, self.check_twins(path, faults));
        }
    }

    fn check_twins(&mut self, path: &str, faults: &[Value]) {
        let mut servers = NameSet::default();
        for (index, fault) in
            faults.iter().enumerate().take(limits::FAULTS).filter(|(_, it)| is_byzantine(it))
        {
            let path = format!("{path}[{index}]");
            let Some(server) = self.check_byzantine_fault(&path, fault) else { continue };
            if !servers.insert(server) {
                self.report(
                    "duplicate",
                    &field_path(&path, "node"),
                    "problem-twin-twice",
                    "each server at most once",
                );
            }
            self.scope.nodes.added.insert(&twin_name(server));
        }
    }

    /// Returns the fault's server if it is valid.
    fn check_byzantine_fault<'v>(&mut self, path: &str, fault: &'v Value) -> Option<&'v str> {
        let algorithm = self.scope.algorithm?;
        if !self.scope.limits.allows_twins {
            self.report("conflict", &field_path(path, "kind"), "problem-no-twins", "another kind of fault");
            // The twin's name stays valid, so that the other faults do not repeat this problem.
            return fault["node"].as_str();
        }
        let map = self.check_object(path, fault, &["at", "kind", "node"])?;
        let accepted = "the name of one server, such as n1";
        let (node, path) = (self.require(path, map, "node", accepted)?, field_path(path, "node"));
        if node.as_str().is_some_and(|name| !algorithm.is_valid_node_name(name)) {
            self.report("conflict", &path, "problem-twin-target", accepted);
            return None;
        }
        self.check_node(&path, node)
    }
}
