//! Stores the fields that [`Scenario`](crate::Scenario) cannot gain, because it was released with only public fields.
//!
//! In JSON they are ordinary fields. In memory, each is under a key of [`System::overrides`] that no node can have as its
//! name. A [story](crate::story) is under a key of `Scenario::lesson` instead, because it has to survive a change of system.

use crate::{Params, System};
use serde_json::Value;

pub(crate) const CODE: &str = "$code";
pub(crate) const RECORDING: &str = "$recording";
pub(crate) const MANIFEST: &str = "$manifest";
pub(crate) const MONITORING: &str = "$monitoring";
pub(crate) const OBJECTIVES: &str = "$objectives";
pub(crate) const ORIGIN: &str = "$imported";
pub(crate) const READABLE_NAMES: &str = "$readable_names";
const PREFIX: char = '$';

/// Returns the name that a reserved key's field has in JSON.
pub(crate) fn field_name(key: &str) -> &str {
    key.strip_prefix(PREFIX).unwrap_or(key)
}

impl System {
    /// Returns the [overrides](Self::overrides) of single nodes, without the reserved keys.
    pub fn node_overrides(&self) -> impl Iterator<Item = (&String, &Params)> {
        self.overrides.iter().filter(|(node, _)| !node.starts_with(PREFIX))
    }

    /// Keeps only the parameters that `is_kept` accepts, including those of single nodes.
    pub fn retain_params(&mut self, is_kept: &dyn Fn(&str) -> bool) {
        let overrides = self.overrides.iter_mut().filter(|(node, _)| !node.starts_with(PREFIX));
        for params in overrides.map(|(_, params)| params).chain([&mut self.params]) {
            params.retain(|id, _| is_kept(id));
        }
    }

    pub(crate) fn reserved(&self, key: &str) -> Option<&Value> {
        self.overrides.get(key)?.get(field_name(key))
    }

    pub(crate) fn take_reserved(&mut self, key: &str) -> Option<Value> {
        self.overrides.remove(key)?.get_mut(field_name(key)).map(Value::take)
    }

    /// Sets a reserved key's field. `None` removes everything under the key.
    pub(crate) fn set_reserved(&mut self, key: &str, value: Option<Value>) {
        let mut fields = self.overrides.remove(key).unwrap_or_default();
        if let Some(value) = value {
            fields.insert(field_name(key).to_owned(), value);
            self.overrides.insert(key.to_owned(), fields);
        }
    }

    /// Sets or removes everything under a reserved key.
    pub(crate) fn set_reserved_object(&mut self, key: &str, fields: Option<Params>) {
        match fields {
            Some(fields) => self.overrides.insert(key.to_owned(), fields),
            None => self.overrides.remove(key),
        };
    }
}
