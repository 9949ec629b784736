//! Consistency checks for a catalog, meant to be called from the tests of the code that builds one.

use super::validator::Validator;
use super::{ProblemMessage, Problems};
use crate::catalogue::{AlgorithmDecl, CLIENT_PREFIX, Catalogue, NodeUse, ParamDecl, ParamKind, RoleCount};
use crate::names::{NameSet, split_node};
use crate::timeline::{CHAOS, FAULT_FIELDS};
use crate::{LazyAlgorithm, limits};
use serde_json::Value;

/// Returns the inconsistencies in a catalog, with paths such as `leader_election.raft.heartbeat`.
///
/// These include defaults and preset values that are out of bounds, duplicate ids, parameters that collide
/// with built-in fields, references to parameters that do not exist, and role prefixes that are not
/// alphabetic.
pub fn catalogue_problems(catalogue: &Catalogue) -> Problems {
    let mut validator = Validator::new(catalogue);
    check_params(&mut validator, "network", &catalogue.network, &[]);
    check_params(&mut validator, "workload", &catalogue.workload, &[]);
    check_unique(&mut validator, "faults", catalogue.faults.iter().map(|fault| fault.kind.as_str()));
    for fault in &catalogue.faults {
        if fault.kind == CHAOS {
            report(&mut validator, "duplicate", "faults.chaos", "this fault kind is reserved");
        }
        check_params(&mut validator, &format!("faults.{}", fault.kind), &fault.params, &FAULT_FIELDS);
    }
    check_unique(&mut validator, "patterns", catalogue.patterns.iter().map(|pattern| pattern.id.as_str()));
    // A document may name a system without its pattern, so system names must be unique across patterns.
    check_unique(&mut validator, "systems", super::shorthand::system_names(catalogue).into_iter());
    for pattern in &catalogue.patterns {
        for algorithm in &pattern.algorithms {
            check_algorithm(&mut validator, &format!("{}.{}", pattern.id, algorithm.id), algorithm);
        }
    }
    // A catalog must use canonical spellings. With nowhere to write them, conversions become problems.
    validator.apply_conversions("", &mut Value::Null);
    validator.problems
}

fn check_algorithm(validator: &mut Validator<'_>, path: &str, algorithm: &LazyAlgorithm) {
    check_params(validator, path, &algorithm.params, &[]);
    check_presets(validator, path, algorithm);
    check_product_names(validator, path, algorithm);
    check_unique(validator, path, algorithm.actions.iter().map(|action| action.kind.as_str()));
    for action in &algorithm.actions {
        let reserved: &[&str] =
            if action.node == NodeUse::No { &["at", "kind"] } else { &["at", "kind", "node"] };
        check_params(validator, &format!("{path}.{}", action.kind), &action.params, reserved);
    }
    let nodes = algorithm.nodes;
    if nodes.min > nodes.default || nodes.default > nodes.max || nodes.max > limits::NODES {
        report(validator, "out_of_range", path, "the node counts must satisfy min <= default <= max");
    }
    check_roles(validator, path, algorithm);
}

fn check_roles(validator: &mut Validator<'_>, path: &str, algorithm: &AlgorithmDecl) {
    let roles = &algorithm.roles;
    // Every algorithm has an implicit client role, so its id and prefix are taken.
    check_unique(validator, path, roles.iter().map(|role| role.id.as_str()).chain(["client"]));
    check_unique(validator, path, roles.iter().map(|role| role.prefix.as_str()).chain([CLIENT_PREFIX]));
    for role in roles {
        if split_node(&format!("{}1", role.prefix)).is_none() {
            let text = format!("the prefix \"{}\" must consist of letters", role.prefix);
            report(validator, "wrong_type", path, &text);
        }
        if let RoleCount::Param(id) = &role.count
            && !algorithm.params.iter().any(|param| param.id == *id)
        {
            report(validator, "unknown_name", path, &format!("no parameter \"{id}\""));
        }
    }
}

/// Reports a problem in plain English. Only developers see these, so they are not translated.
fn report(validator: &mut Validator<'_>, code: &str, path: &str, text: &str) {
    validator.report(code, path, ProblemMessage::verbatim(text), "");
}

/// Checks that defaults are valid, and that ids are unique and differ from the `reserved` field names.
fn check_params(validator: &mut Validator<'_>, path: &str, decls: &[ParamDecl], reserved: &[&str]) {
    check_unique(validator, path, decls.iter().map(|decl| decl.id.as_str()).chain(reserved.iter().copied()));
    for decl in decls.iter().filter(|decl| decl.default != Value::Null) {
        validator.check_param(&format!("{path}.{}", decl.id), decl, &decl.default);
    }
}

fn check_presets(validator: &mut Validator<'_>, path: &str, algorithm: &AlgorithmDecl) {
    check_unique(validator, path, algorithm.presets.iter().map(|preset| preset.id.as_str()));
    for preset in &algorithm.presets {
        let path = format!("{path}.{}", preset.id);
        check_unique(validator, &path, preset.values.iter().map(|value| value.param.as_str()));
        for value in &preset.values {
            match algorithm.params.iter().find(|param| param.id == value.param) {
                Some(param) => validator.check_param(&format!("{path}.{}", param.id), param, &value.value),
                None => {
                    report(validator, "unknown_name", &path, &format!("no parameter \"{}\"", value.param))
                }
            }
        }
    }
}

fn check_product_names(validator: &mut Validator<'_>, path: &str, algorithm: &LazyAlgorithm) {
    let names = algorithm.names();
    for product in names.products.iter().filter(|product| !product.preset.is_empty()) {
        if !algorithm.presets.iter().any(|preset| preset.id == product.preset) {
            report(validator, "unknown_name", path, &format!("no preset \"{}\"", product.preset));
        }
    }
    for alias in &names.aliases {
        let path = format!("{path}.{}", alias.name);
        let Some(param) = algorithm.params.iter().find(|param| param.id == alias.param) else {
            report(validator, "unknown_name", &path, &format!("no parameter \"{}\"", alias.param));
            continue;
        };
        // One value can set several parameters, as Docker's `on-failure:3` sets the policy and its limit.
        let extends_namesake = !alias.values.is_empty()
            && names.aliases.iter().any(|other| other.name == alias.name && other.param == alias.name);
        let has_namesake = algorithm.params.iter().any(|other| other.id == alias.name);
        if alias.name != alias.param && has_namesake && !extends_namesake {
            report(validator, "duplicate", &path, "another parameter has this name");
        }
        if !alias.unit.is_empty() && !matches!(param.kind, ParamKind::Duration { .. }) {
            report(validator, "wrong_type", &path, "only a duration can have a unit");
        }
        let values = alias.values.iter().map(|(_, value)| value).chain(&alias.unlisted);
        values.for_each(|value| validator.check_param(&path, param, value));
    }
}

fn check_unique<'n>(validator: &mut Validator<'_>, path: &str, names: impl Iterator<Item = &'n str>) {
    let mut seen = NameSet::default();
    for name in names {
        if !seen.insert(name) {
            report(validator, "duplicate", path, &format!("\"{name}\" is declared twice"));
        }
    }
}
