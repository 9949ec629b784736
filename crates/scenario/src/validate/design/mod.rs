//! Validates [designs](crate::design).
//!
//! The page downloads this code only when it opens a design, which requires that the rest of the validator
//! calls it only through [`expand`], [`check`] and the trait [`DesignScope`].

mod directives;
mod fan_out;
mod names;
mod objectives;
mod parts;
mod provenance;
mod shorthand;
mod steps;
mod traffic;

use super::ProblemMessage;
use super::format::field_path;
use super::validator::Validator;
use crate::design::overrides::{self, Override};
use crate::design::{ALGORITHM, Design, DesignCatalog, PATTERN, SYSTEMS};
use crate::{Duration, Scenario};
use netsplit_on_demand::{on_demand, part};
use serde_json::{Map, Value, json};
use std::rc::Rc;

pub(super) use names::{DesignScope, NodeUsage};

/// The only field of `workload` that applies to a design, whose traffic comes from its users.
const WARM_UP: &str = "warm_up";

/// Returns whether a canonical `system` field holds a design.
pub(super) fn is_design(system: &Value) -> bool {
    system["pattern"] == PATTERN && system["algorithm"] == ALGORITHM
}

/// Rewrites every design in the document in its canonical form, as a `system` whose parameters hold the parts.
pub(super) fn expand(validator: &mut Validator<'_>, document: &mut Value) {
    let has_design = |run: &Value| run.get(SYSTEMS).is_some() || is_design(&run["system"]);
    let mut steps = document["lesson"]["steps"].as_array().into_iter().flatten();
    if has_design(document) || steps.any(|step| has_design(&step["run"])) {
        on_demand!(part::DESIGN, shorthand::expand_document(validator, document));
    }
}

/// If the scenario is a design, translates the product names in new overrides for it.
pub(super) fn expand_overrides(
    validator: &Validator<'_>,
    scenario: &Scenario,
    overrides: &mut Map<String, Value>,
) {
    if scenario.is_design() {
        on_demand!(part::DESIGN, shorthand::expand_overrides(validator, scenario, overrides));
    }
}

/// Checks the design in the document's `system`, and puts its names in scope.
pub(super) fn check(validator: &mut Validator<'_>, document: &Value, run_end: Duration) {
    on_demand!(part::DESIGN_CHECKS, check_document(validator, document, run_end));
}

fn check_document(validator: &mut Validator<'_>, document: &Value, run_end: Duration) {
    let Some(catalog) = validator.catalogue.designs() else { return };
    let system = &document["system"];
    validator.check_object("system", system, &["pattern", "algorithm", "params"]);
    let params = system.get("params").and_then(|params| validator.check_map("system.params", params));
    let context =
        Context { catalog, run_end, spikes: traffic::spikes(validator.catalogue, &document["faults"]) };
    let (parts, design) = context.check_variant(validator, &json!([]), params.unwrap_or(&Map::new()), None);

    let workload = document["workload"].as_object().into_iter().flat_map(Map::keys);
    for name in workload.filter(|name| *name != WARM_UP) {
        validator.report("conflict", &field_path("workload", name), "problem-design-workload", WARM_UP);
    }
    if document["compare"].get("nodes").is_some() {
        let accepted = "an entry of \"params\" such as \"db.nodes\"";
        validator.report("conflict", "compare.nodes", "problem-design-nodes", accepted);
    }
    if let Some(params) = document["compare"]["params"].as_object() {
        context.check_variant(validator, &parts, params, Some("compare.params"));
    }
    if let Some(design) = &design {
        objectives::check_list(validator, document, design);
    }
    if let Some(origin) = document.get(crate::design::provenance::FIELD) {
        provenance::check_origin(validator, origin);
    }
    let promises = validator.scope.algorithm.map(|algorithm| algorithm.promises.clone()).unwrap_or_default();
    validator.scope.is_system_invalid = design.is_none();
    validator.scope.no_operations_message = Some("problem-design-operations");
    validator.scope.design = Some(Rc::new(names::Names::new(catalog, promises, design)));
}

/// The context for checking a list of parts.
struct Context {
    catalog: &'static DesignCatalog,
    run_end: Duration,
    spikes: Vec<traffic::Spike>,
}

impl Context {
    /// Checks the parts that result from applying `params` to the list `base`. `params_path` is their location,
    /// or `None` for the document's own `system.params`. Returns the parts, and the design if it is well formed.
    fn check_variant(
        &self,
        validator: &mut Validator<'_>,
        base: &Value,
        params: &Map<String, Value>,
        params_path: Option<&str>,
    ) -> (Value, Option<Design>) {
        let mut parts = params.get(SYSTEMS).unwrap_or(base).clone();
        let targets = overrides::apply_all(&mut parts, &mut params.iter());
        let key_path = |key: &str| field_path(params_path.unwrap_or("system.params"), key);
        for Override { key, .. } in targets.iter().filter(|target| target.path.is_none()) {
            report_stray_override(validator, &key_path(key), key, &parts);
        }
        // A problem in a value that an override set is reported at that override.
        let at_override = |path: &str| {
            targets.iter().rev().find_map(|target| {
                let rest = path.strip_prefix(target.path.as_deref()?)?;
                (rest.is_empty() || rest.starts_with(['.', '['])).then(|| key_path(target.key) + rest)
            })
        };
        let mut nested = validator.nested();
        let design = self.check_parts(&mut nested, &mut parts);
        if params_path.is_some() {
            // Skip the problems that the document's own design has too.
            let known = &validator.problems.list;
            nested
                .problems
                .list
                .retain(|problem| at_override(&problem.path).is_some() || !known.contains(problem));
        }
        validator.merge(nested, &|path| match (at_override(path), params_path) {
            (Some(path), _) => path,
            (None, None) => path.to_owned(),
            (None, Some(params_path)) if params.contains_key(SYSTEMS) => format!("{params_path}.{path}"),
            (None, Some(params_path)) => params_path.to_owned(),
        });
        (parts, design)
    }
}

/// Reports an override that names no existing part or step.
fn report_stray_override(validator: &mut Validator<'_>, path: &str, key: &str, parts: &Value) {
    let names = parts.as_array().into_iter().flatten().take(crate::limits::PARTS);
    let names: Vec<&str> = names.filter_map(|part| part["name"].as_str()).collect();
    let accepted = "a name such as \"shop.workers\", or \"shop.1.retries\" for a step";
    match key.split_once('.') {
        Some((name, _)) if !names.contains(&name) => {
            validator.report_unknown("unknown_name", path, "problem-a-part", name, &names);
        }
        Some((name, setting)) if setting.contains('.') => {
            let message = ProblemMessage::new("problem-design-no-step", &[("name", name)]);
            validator.report("unknown_name", path, message, accepted);
        }
        _ => validator.report("unknown_field", path, "problem-design-override", accepted),
    }
}
