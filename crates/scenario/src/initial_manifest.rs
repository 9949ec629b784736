//! The `system.manifest` field: the YAML that a Kubernetes cluster starts from.
//!
//! This crate treats it as text. It is parsed when a run opens.

use crate::{AlgorithmDecl, Scenario, System, reserved};

/// The name of the field, both in `system` and in an action.
pub const FIELD: &str = "manifest";
/// The name of the field in `system` that chooses the Service that users call.
pub const SERVICE_FIELD: &str = "service";

impl System {
    /// Returns the manifest that the system starts from.
    pub fn manifest(&self) -> Option<&str> {
        self.reserved(reserved::MANIFEST)?.as_str()
    }

    /// Sets or removes the manifest that the system starts from. Removing it also removes [`Self::service`].
    pub fn set_manifest(&mut self, text: Option<String>) {
        self.set_reserved(reserved::MANIFEST, text.map(Into::into));
    }

    /// Returns the manifest's Service that users call, if the scenario chooses one.
    pub fn service(&self) -> Option<&str> {
        self.overrides.get(reserved::MANIFEST)?.get(SERVICE_FIELD)?.as_str()
    }

    /// Chooses the Service that users call, or leaves the choice to netsplit. It does nothing without a manifest.
    pub fn set_service(&mut self, name: Option<String>) {
        let Some(fields) = self.overrides.get_mut(reserved::MANIFEST) else { return };
        match name {
            Some(name) => fields.insert(SERVICE_FIELD.to_owned(), name.into()),
            None => fields.remove(SERVICE_FIELD),
        };
    }
}

impl Scenario {
    /// Returns whether the system starts from a manifest, or an action in any branch applies one.
    pub fn has_manifest(&self) -> bool {
        let mut actions = self.actions.iter().chain(self.branches.iter().flat_map(|branch| &branch.actions));
        self.system.manifest().is_some() || actions.any(|action| action.params.contains_key(FIELD))
    }
}

impl AlgorithmDecl {
    /// A system that can apply a manifest can also start from one.
    pub(crate) fn accepts_manifest(&self) -> bool {
        self.actions.iter().flat_map(|action| &action.params).any(|param| param.id == FIELD)
    }
}
