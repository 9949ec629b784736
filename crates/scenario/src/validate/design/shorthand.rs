//! Expands the shorthands in designs: `systems`, product names for settings, and a lesson's overrides.

use super::{Context, is_design};
use crate::design::overrides::{apply_all, is_part_field, split_endpoint, split_step};
use crate::design::{PartDecl, SYSTEMS, nest_parts};
use crate::lesson::is_interactive;
use crate::validate::ProblemMessage;
use crate::validate::format::field_path;
use crate::validate::shorthand::PRESET;
use crate::validate::validator::Validator;
use crate::{Duration, Scenario, json, to_value};
use netsplit_on_demand::{on_demand, part};
use serde_json::{Map, Value};

pub(super) fn expand_document(validator: &mut Validator<'_>, document: &mut Value) {
    validator.expand_design("", document, &Value::Null);
    let system = document["system"].clone();
    if is_design(&system) {
        super::objectives::expand(document);
        if document.as_object_mut().is_some_and(|map| map.shift_remove(PRESET).is_some()) {
            let message = ProblemMessage::new("problem-alone", &[("name", SYSTEMS)]);
            validator.report("conflict", PRESET, message, "a \"preset\" in one of the parts");
        }
        for path in ["compare.params", "ending.replay.params"] {
            if let Some(Value::Object(params)) = document.pointer_mut(&format!("/{}", path.replace('.', "/")))
            {
                validator.expand_design_params(path, &field_path(path, SYSTEMS), params, &system);
            }
        }
    }
    let lesson = document.get_mut("lesson").filter(|lesson| is_interactive(lesson));
    let steps = lesson.and_then(|lesson| lesson.get_mut("steps")?.as_array_mut());
    let mut active_system = system.clone();
    for (index, step) in steps.into_iter().flatten().take(crate::limits::LESSON_STEPS).enumerate() {
        let path = format!("lesson.steps[{index}]");
        if let Some(run) = step.get_mut("run") {
            validator.expand_design(&format!("{path}.run"), run, &system);
            active_system = run.get("system").unwrap_or(&system).clone();
        }
        if let Some(solution) = step.pointer_mut("/goal/solution") {
            validator.expand_design(&format!("{path}.goal.solution"), solution, &active_system);
        }
    }
}

/// Once an override is in its part, nothing says that it is newer than the part's other settings, so it has to be
/// translated first. Invalid overrides stay as they are, for validation to report in their parts.
pub(super) fn expand_overrides(
    validator: &Validator<'_>,
    scenario: &Scenario,
    overrides: &mut Map<String, Value>,
) {
    let Some(design) = scenario.design() else { return };
    let mut inherited = Value::Null;
    inherited["params"][SYSTEMS] = to_value(&design.parts);
    let (mut nested, mut expanded) = (validator.nested(), overrides.clone());
    nested.has_checks = validator.has_checks;
    nested.expand_design_params("system.params", SYSTEMS, &mut expanded, &inherited);
    if nested.problems.is_empty() {
        *overrides = expanded;
    }
}

impl Validator<'_> {
    /// Expands the design in an object that has `system` or `systems`. A `system` that has only `params`
    /// stands for the design `inherited` with these overrides.
    fn expand_design(&mut self, path: &str, object: &mut Value, inherited: &Value) {
        let Some(map) = object.as_object_mut() else { return };
        let parts_path = field_path(path, SYSTEMS);
        if map.contains_key(SYSTEMS) && map.contains_key("system") {
            self.report("conflict", &parts_path, "problem-design-both", "only one of the two");
        }
        nest_parts(map);
        let Some(system) = map.get_mut("system") else { return };
        let has_only_params =
            system.as_object().is_some_and(|map| map.len() == 1 && system["params"].is_object());
        let inherits = has_only_params && is_design(inherited);
        if !inherits && !is_design(system) {
            return;
        }
        let Some(Value::Object(params)) = system.get_mut("params") else { return };
        self.expand_design_params(
            &field_path(&field_path(path, "system"), "params"),
            &parts_path,
            params,
            inherited,
        );
        if inherits {
            // The inherited overrides are applied to the parts, so that only the author's own remain. Those of
            // a solution are the settings that a student may change.
            let mut parts = inherited["params"].get(SYSTEMS).cloned().unwrap_or(Value::Array(Vec::new()));
            apply_all(&mut parts, &mut inherited["params"].as_object().into_iter().flatten());
            // Convert the copy now, because no later check sees a value that an override hides.
            if let Some(catalog) = self.catalogue.designs() {
                let context = Context { catalog, run_end: Duration::ZERO, spikes: Vec::new() };
                context.check_parts(&mut self.nested(), &mut parts);
            }
            params.entry(SYSTEMS).or_insert(parts);
            let params = std::mem::take(params);
            system.clone_from(inherited);
            system["params"] = params.into();
        }
    }

    /// Replaces product names in a list of parts and in overrides. If `params` has no list, its overrides
    /// apply to the design `inherited`.
    fn expand_design_params(
        &mut self,
        path: &str,
        parts_path: &str,
        params: &mut Map<String, Value>,
        inherited: &Value,
    ) {
        let parts = params.get_mut(SYSTEMS).and_then(Value::as_array_mut);
        for (index, part) in parts.into_iter().flatten().enumerate() {
            let params_path = format!("{parts_path}[{index}].params");
            if self.has_checks {
                on_demand!(part::DESIGN_CHECKS, self.translate_part(&params_path, part));
            }
            let Some(decl) = self.part_decl(part) else { continue };
            // A preset such as MongoDB's "4.4" may be written as a JSON number.
            if let Some(preset) = part.get_mut(PRESET).filter(|preset| preset.is_number()) {
                *preset = json::compact(preset).into();
            }
            if let Some(params) = part.get_mut("params") {
                self.rename_settings(&params_path, params, &decl.algorithm);
            }
        }
        // An override can change a part's system, and with it the names that the part accepts.
        let overridden_parts = |params: &Map<String, Value>| {
            let mut parts = params.get(SYSTEMS).unwrap_or(&inherited["params"][SYSTEMS]).clone();
            apply_all(&mut parts, &mut params.iter());
            parts
        };
        let mut parts = overridden_parts(params);
        if self.has_checks && params.keys().any(|key| key != SYSTEMS) {
            for part in parts.as_array().into_iter().flatten().take(crate::limits::PARTS) {
                on_demand!(part::DESIGN_CHECKS, self.translate_overrides(path, params, part));
            }
            parts = overridden_parts(params);
        }
        for (key, value) in std::mem::take(params) {
            let key_path = field_path(path, &key);
            let renamed = self.rename_override(&key_path, &key, &value, &parts);
            for (key, value) in renamed.unwrap_or_else(|| vec![(key, value)]) {
                if params.contains_key(&key) {
                    let message = ProblemMessage::new("problem-design-set-twice", &[("name", &key)]);
                    self.report("duplicate", &key_path, message, "only one of the two");
                }
                params.insert(key, value);
            }
        }
    }

    /// Translates an override such as `kafka.min.insync.replicas`. Returns `None` if it is not a parameter.
    fn rename_override(
        &mut self,
        path: &str,
        key: &str,
        value: &Value,
        parts: &Value,
    ) -> Option<Vec<(String, Value)>> {
        let (name, setting) = key.split_once('.')?;
        let part = parts.as_array()?.iter().take(crate::limits::PARTS).find(|part| part["name"] == name)?;
        if value.is_null() || is_part_field(part, setting) || split_step(setting).is_some() {
            return None;
        }
        if split_endpoint(part, setting).is_some() {
            return None;
        }
        let decl = self.part_decl(part)?;
        let assignments = self.resolve_setting(path, setting, value, &decl.algorithm)?;
        Some(assignments.into_iter().map(|(id, value)| (format!("{name}.{id}"), value)).collect())
    }

    pub(super) fn part_decl(&self, part: &Value) -> Option<&'static PartDecl> {
        self.catalogue.designs()?.find(part["system"].as_str()?)
    }
}
