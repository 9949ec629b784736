//! Expands shorthands into their canonical form before a document is checked.
//!
//! The shorthands are a system given only by name, presets, product names for systems and settings, a
//! list of values for the nodes, and durations such as `"1m30s"`. A canonical document passes through unchanged. Links
//! and saved files are written from the result, so they never contain shorthands.
//!
//! A *pattern* is a problem area, such as leader election, that groups algorithms. A *preset* is a named set
//! of parameter values that reproduces a real product's defaults.

use super::format::{distinct, field_path};
use super::validator::Validator;
use super::{ProblemMessage, design};
use crate::catalogue::{Catalogue, PatternDecl, PresetDecl};
use crate::lesson::is_interactive;
use crate::{Duration, LazyAlgorithm, duration, json};
use serde_json::{Map, Value};

/// The field that names a preset, in `system` or at the top level.
pub(super) const PRESET: &str = "preset";

/// Fields that hold names or user data. Their values are left alone even if they look like durations.
const VERBATIM_FIELDS: [&str; 13] = [
    "code",
    "recording",
    "title",
    "seed",
    "key",
    "value",
    "becomes",
    "name",
    "zone",
    "from",
    "to",
    "labels",
    "annotations",
];

/// The parameter that may be a list with one value per node.
pub(crate) const PER_NODE_PARAM: &str = "hash_rate";

/// An algorithm and the pattern that it belongs to.
type SystemRef<'a> = (&'a PatternDecl, &'a LazyAlgorithm);

impl<'a> Validator<'a> {
    pub(super) fn expand_shorthands(&mut self, document: &mut Value) {
        design::expand(self, document);
        let Some(map) = document.as_object_mut() else { return };
        let preset = map.remove(PRESET);
        if preset.is_some() && !map.contains_key("system") {
            map.insert("system".to_owned(), Map::new().into());
        }
        let selected = map.get_mut("system").and_then(|system| self.expand_system("system", system, preset));
        if let Some((pattern, main_algorithm)) = selected {
            self.expand_compare(map, main_algorithm);
            self.expand_replay(map, pattern, main_algorithm);
            if main_algorithm.runs_code() {
                super::code::add_defaults(map, main_algorithm);
            }
            if let Some(duration) = main_algorithm.limits.default_duration {
                map.entry("duration").or_insert(duration.to_string().into());
            }
        }
        for pointer in ["/compare/params", "/ending/replay/params"] {
            document.pointer_mut(pointer).into_iter().for_each(normalize_durations);
        }
        // These sections store some durations as raw JSON, which deserialization would not normalize.
        normalize_durations_in(document, &["system", "faults", "actions"]);
        for branch in entries_mut(document, "branches") {
            normalize_durations_in(branch, &["faults", "actions"]);
        }
        if let Some(figure) = document.get_mut(crate::figure::FIELD) {
            crate::figure::expand(figure);
            entries_mut(figure, "buttons")
                .for_each(|button| normalize_durations_in(button, &["fault", "action"]));
        }
        if let Some(lesson) = document.get_mut("lesson").filter(|lesson| is_interactive(lesson)) {
            self.expand_lesson(lesson);
        }
    }

    fn expand_compare(&mut self, document: &mut Map<String, Value>, main_algorithm: &'a LazyAlgorithm) {
        let inherited = system_params(document);
        let Some(Value::Object(compare)) = document.get_mut("compare") else { return };
        let compared = match compare.get("algorithm") {
            Some(id) => all_algorithms(self.catalogue).map(|(_, it)| it).find(|it| *id == *it.id),
            None => Some(main_algorithm),
        };
        let Some(compared) = compared else { return };
        let compared = self.expand_directives("compare", compare, &inherited, compared);
        if let Some(params) = compare.get_mut("params") {
            self.rename_settings("compare.params", params, compared);
        }
    }

    /// Replaces the directives in the `params` of `owner`, and sets its `algorithm` if they choose another one.
    /// Returns the algorithm that applies.
    fn expand_directives(
        &mut self,
        path: &str,
        owner: &mut Map<String, Value>,
        inherited: &Map<String, Value>,
        algorithm: &'a LazyAlgorithm,
    ) -> &'a LazyAlgorithm {
        let Some(Value::Object(params)) = owner.get_mut("params") else { return algorithm };
        let Some(chosen) =
            self.translate_directives(&field_path(path, "params"), params, inherited, algorithm)
        else {
            return algorithm;
        };
        owner.insert("algorithm".to_owned(), chosen.id.as_str().into());
        chosen
    }

    /// Replaces the directives in the settings of one node, which cannot have an algorithm of its own.
    fn expand_node_directives(
        &mut self,
        path: &str,
        params: &mut Value,
        inherited: &Map<String, Value>,
        algorithm: &LazyAlgorithm,
    ) {
        if let Value::Object(params) = params
            && self.translate_directives(path, params, inherited, algorithm).is_some()
        {
            params.clear();
            self.report("conflict", path, "problem-directive-one-node", "");
        }
    }

    fn expand_lesson(&mut self, lesson: &mut Value) {
        for (index, step) in entries_mut(lesson, "steps").enumerate() {
            let path = format!("lesson.steps[{index}]");
            if let Some(system) = step.get_mut("run").and_then(|run| run.get_mut("system")) {
                self.expand_system(&format!("{path}.run.system"), system, None);
            }
            normalize_durations_in(step, &["at", "run"]);
            let Some(goal) = step.get_mut("goal") else { continue };
            if let Some(system) = goal.get_mut("solution").and_then(|solution| solution.get_mut("system")) {
                self.expand_system(&format!("{path}.goal.solution.system"), system, None);
            }
            normalize_durations_in(goal, &["when", "solution"]);
        }
    }

    /// Rewrites `system` as an object with a pattern, an algorithm and canonical parameters, including the
    /// preset's values. `outer_preset` is the document's top-level `preset` field. Returns the algorithm, if
    /// one was found.
    fn expand_system(
        &mut self,
        path: &str,
        system: &mut Value,
        outer_preset: Option<Value>,
    ) -> Option<SystemRef<'a>> {
        let catalogue = self.catalogue;
        if let Some(name) = system.as_str() {
            let key = if catalogue.pattern(name).is_some() { "pattern" } else { "algorithm" };
            let mut map = Map::new();
            map.insert(key.to_owned(), name.into());
            *system = map.into();
        }
        let map = system.as_object_mut()?;
        let (preset_path, preset) = match (map.remove(PRESET), outer_preset) {
            (Some(inner), Some(_)) => {
                let message = ProblemMessage::new(
                    "problem-set-twice",
                    &[("name", PRESET), ("first", &field_path(path, PRESET))],
                );
                self.report("duplicate", PRESET, message, "only one of the two");
                (field_path(path, PRESET), Some(inner))
            }
            (Some(inner), None) => (field_path(path, PRESET), Some(inner)),
            (None, outer) => (PRESET.to_owned(), outer),
        };
        // A preset such as MongoDB's "4.4" may be written as a JSON number.
        let preset = preset.map(|name| if name.is_number() { json::compact(&name).into() } else { name });

        // Among the parameters, it is an override, as a fix or `--set` writes it.
        if let Some(id) =
            map.get_mut("params").and_then(|params| params.as_object_mut()?.shift_remove("algorithm"))
        {
            map.insert("algorithm".to_owned(), id);
        }

        // Select the algorithm by its id, by a product's name, or else by the preset.
        let pattern_id = map.get("pattern");
        let candidates =
            all_algorithms(catalogue).filter(|(pattern, _)| pattern_id.is_none_or(|id| *id == *pattern.id));
        let mut product_preset = None;
        let selected = match (map.get("algorithm"), &preset) {
            (Some(name), _) => {
                let name = name.as_str()?;
                candidates.clone().find(|(_, algorithm)| algorithm.id == name).or_else(|| {
                    let (pattern, algorithm) = find_by_product(candidates, name)?;
                    product_preset = find_preset(algorithm, name);
                    Some((pattern, algorithm))
                })?
            }
            (None, Some(preset)) => {
                let known: Vec<&str> =
                    candidates.clone().flat_map(|(_, algorithm)| preset_names(algorithm)).collect();
                let name = self.check_one_of(&preset_path, preset, "problem-a-preset", &distinct(known))?;
                let mut with_preset =
                    candidates.filter(|(_, algorithm)| find_preset(algorithm, name).is_some());
                find_by_product(with_preset.clone(), name).or_else(|| with_preset.next())?
            }
            (None, None) => return None,
        };
        let (pattern, algorithm) = selected;
        map.insert("pattern".to_owned(), pattern.id.as_str().into());
        map.insert("algorithm".to_owned(), algorithm.id.as_str().into());

        let algorithm = self.expand_directives(path, map, &Map::new(), algorithm);
        expand_per_node_list(map, algorithm);
        if let Some(params) = map.get_mut("params") {
            self.rename_settings(&field_path(path, "params"), params, algorithm);
        }
        let common = map.get("params").and_then(Value::as_object).cloned().unwrap_or_default();
        for (node, params) in map.get_mut("overrides").and_then(Value::as_object_mut).into_iter().flatten() {
            let path = field_path(&field_path(path, "overrides"), node);
            self.expand_node_directives(&path, params, &common, algorithm);
            self.rename_settings(&path, params, algorithm);
        }
        // An explicit preset takes precedence over the one that a product's name implies.
        let preset = match &preset {
            Some(name) => {
                let known = distinct(preset_names(algorithm).collect());
                self.check_one_of(&preset_path, name, "problem-a-preset", &known)
                    .and_then(|name| find_preset(algorithm, name))
            }
            None => product_preset.and_then(|preset| find_preset(algorithm, &preset.id)),
        };
        if let Some(preset) = preset {
            apply_preset(map, preset);
        }
        Some((pattern, algorithm))
    }
}

/// Returns a copy of the parameters of a document's system.
pub(super) fn system_params(document: &Map<String, Value>) -> Map<String, Value> {
    document.get("system").and_then(|system| system["params"].as_object()).cloned().unwrap_or_default()
}

/// Rewrites a list of values as overrides for the first nodes. Unless `system` sets the number of nodes, the list does.
fn expand_per_node_list(system: &mut Map<String, Value>, algorithm: &LazyAlgorithm) {
    let Some(params) = system.get_mut("params").and_then(Value::as_object_mut) else { return };
    let Some(values) = params.get(PER_NODE_PARAM).and_then(Value::as_array).cloned() else { return };
    let is_declared = algorithm.params.iter().any(|param| param.id == PER_NODE_PARAM);
    if !is_declared || values.is_empty() {
        return;
    }
    let Some(role) = algorithm.roles.first() else { return };
    params.remove(PER_NODE_PARAM);
    system.entry("nodes").or_insert(values.len().into());
    let Some(overrides) = system.entry("overrides").or_insert(Map::new().into()).as_object_mut() else {
        return;
    };
    for (index, value) in values.into_iter().enumerate() {
        let node = overrides.entry(format!("{}{}", role.prefix, index + 1)).or_insert(Map::new().into());
        if let Some(node) = node.as_object_mut() {
            node.entry(PER_NODE_PARAM).or_insert(value);
        }
    }
}

/// Returns every name that selects an algorithm: first the algorithms' ids, then the products' names.
pub(super) fn system_names(catalogue: &Catalogue) -> Vec<&str> {
    let ids = all_algorithms(catalogue).map(|(_, algorithm)| algorithm.id.as_str());
    let products = all_algorithms(catalogue).flat_map(|(_, algorithm)| &algorithm.names().products);
    ids.chain(products.map(|product| product.name.as_str())).collect()
}

/// Looks up an algorithm by its id or by a product's name.
pub(crate) fn find_system<'a>(catalogue: &'a Catalogue, name: &str) -> Option<SystemRef<'a>> {
    let all = all_algorithms(catalogue);
    all.clone().find(|(_, algorithm)| algorithm.id == name).or_else(|| find_by_product(all, name))
}

fn all_algorithms(catalogue: &Catalogue) -> impl Iterator<Item = SystemRef<'_>> + Clone {
    catalogue
        .patterns_with_code()
        .flat_map(|pattern| pattern.algorithms.iter().map(move |algorithm| (pattern, algorithm)))
}

fn find_by_product<'a>(
    mut candidates: impl Iterator<Item = SystemRef<'a>>,
    name: &str,
) -> Option<SystemRef<'a>> {
    candidates.find(|(_, algorithm)| algorithm.names().product(name).is_some())
}

/// Returns the names that `preset` accepts: first the products that have a preset, then the presets' ids.
pub(super) fn preset_names(algorithm: &LazyAlgorithm) -> impl Iterator<Item = &str> {
    let products = algorithm.names().products.iter().filter(|product| !product.preset.is_empty());
    products
        .map(|product| product.name.as_str())
        .chain(algorithm.presets.iter().map(|preset| preset.id.as_str()))
}

/// Looks up a preset by its id or by its product's name.
pub(crate) fn find_preset<'a>(algorithm: &'a LazyAlgorithm, name: &str) -> Option<&'a PresetDecl> {
    let id = algorithm.names().product(name).map_or(name, |product| &product.preset);
    algorithm.presets.iter().find(|preset| preset.id == id)
}

/// Adds the preset's values for the parameters that `system` does not set itself.
fn apply_preset(system: &mut Map<String, Value>, preset: &PresetDecl) {
    if !system.contains_key("params") {
        system.insert("params".to_owned(), Map::new().into());
    }
    let Some(params) = system.get_mut("params").and_then(Value::as_object_mut) else { return };
    for entry in &preset.values {
        if !params.contains_key(&entry.param) {
            params.insert(entry.param.clone(), entry.value.clone());
        }
    }
}

fn entries_mut<'v>(object: &'v mut Value, list: &str) -> impl Iterator<Item = &'v mut Value> + use<'v> {
    object.get_mut(list).and_then(Value::as_array_mut).into_iter().flatten()
}

fn normalize_durations_in(object: &mut Value, fields: &[&str]) {
    for name in fields {
        object.get_mut(*name).into_iter().for_each(normalize_durations);
    }
}

/// Rewrites durations such as `"1m30s"` with a single unit, anywhere inside a value.
fn normalize_durations(value: &mut Value) {
    match value {
        Value::String(text) if !duration::is_canonical(text) => {
            if let Ok(duration) = text.parse::<Duration>() {
                *text = duration.to_string();
            }
        }
        Value::Array(list) => list.iter_mut().for_each(normalize_durations),
        Value::Object(map) => {
            // The field of a design's override, such as `db.title`, comes after the last dot.
            let is_verbatim =
                |name: &str| name.rsplit('.').next().is_some_and(|name| VERBATIM_FIELDS.contains(&name));
            let fields = map.iter_mut().filter(|(name, _)| !is_verbatim(name));
            fields.for_each(|(_, value)| normalize_durations(value));
        }
        _ => {}
    }
}
