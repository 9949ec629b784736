//! The `system.manifest` field: the YAML that a Kubernetes cluster starts from.
//!
//! This crate treats it as text. It is parsed when a run opens.

use crate::{AlgorithmDecl, Scenario, System};

/// The name of the field, both in `system` and in an action.
pub const FIELD: &str = "manifest";
/// The name of the field in `system` that chooses the Service that users call.
pub(crate) const SERVICE_FIELD: &str = "service";

impl System {
    /// Removes the manifest, and the choice of its Service.
    pub fn remove_manifest(&mut self) {
        (self.manifest, self.service) = (None, None);
    }
}

impl Scenario {
    /// Returns whether the system starts from a manifest, or an action in any branch applies one.
    pub fn has_manifest(&self) -> bool {
        let mut actions = self.actions.iter().chain(self.branches.iter().flat_map(|branch| &branch.actions));
        self.system.manifest.is_some() || actions.any(|action| action.params.contains_key(FIELD))
    }
}

impl AlgorithmDecl {
    /// A system that can apply a manifest can also start from one.
    pub(crate) fn accepts_manifest(&self) -> bool {
        self.actions.iter().flat_map(|action| &action.params).any(|param| param.id == FIELD)
    }
}
