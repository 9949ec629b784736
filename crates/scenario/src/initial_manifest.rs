//! The `system.manifest` field: the YAML that a Kubernetes cluster starts from.
//!
//! This crate treats it as text. It is parsed when a run opens.

use crate::{AlgorithmDecl, Params, Scenario, System};

/// The name of the field, both in `system` and in an action.
pub const FIELD: &str = "manifest";
/// The key in [`System::overrides`] that holds the text, because that released struct cannot gain a field.
const RESERVED_KEY: &str = "$manifest";

impl System {
    /// Returns the manifest that the system starts from.
    pub fn manifest(&self) -> Option<&str> {
        self.overrides.get(RESERVED_KEY)?.get(FIELD)?.as_str()
    }

    /// Sets or removes the manifest that the system starts from.
    pub fn set_manifest(&mut self, text: Option<String>) {
        self.overrides.remove(RESERVED_KEY);
        if let Some(text) = text {
            let mut fields = Params::new();
            fields.insert(FIELD.to_owned(), text.into());
            self.overrides.insert(RESERVED_KEY.to_owned(), fields);
        }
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
