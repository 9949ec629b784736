//! Finds the settings of a design that the learner has changed.

use netsplit_scenario::design::SYSTEMS;
use netsplit_scenario::{Params, Scenario};
use serde_json::Value;

use crate::catalog::declarations::catalog;

/// The dotted names of the settings that differ between two designs. Adding or removing a part or a step
/// changes all of its settings.
pub(super) fn changed_settings(initial: &Scenario, current: &Scenario) -> Vec<String> {
    let before = settings(initial);
    let after = settings(current);
    let changed = before.iter().filter(|(name, value)| after.get(*name) != Some(value));
    let added = after.iter().filter(|(name, _)| !before.contains_key(*name));
    changed.chain(added).map(|(name, _)| name.clone()).collect()
}

/// The settings that do not have their default value, by dotted name.
fn settings(scenario: &Scenario) -> Params {
    // This also applies the overrides, so it does not matter how a setting was written.
    let mut scenario = scenario.clone();
    catalog().leave_out_defaults(&mut scenario);
    let mut settings = Params::new();
    for part in scenario.system.params.get(SYSTEMS).and_then(Value::as_array).into_iter().flatten() {
        flatten(part["name"].as_str().unwrap_or_default(), part, &mut settings);
    }
    settings
}

/// Adds the fields of a part, of its parameters or of a step to `settings`.
fn flatten(prefix: &str, object: &Value, settings: &mut Params) {
    for (field, value) in object.as_object().into_iter().flatten() {
        match (field.as_str(), value) {
            ("params", _) => flatten(prefix, value, settings),
            ("steps", Value::Array(steps)) => {
                for (number, step) in (1..).zip(steps) {
                    flatten(&format!("{prefix}.{number}"), step, settings);
                }
            }
            _ => _ = settings.insert(format!("{prefix}.{field}"), value.clone()),
        }
    }
}
