//! The schema of a system's `params`.

use super::{object, param_schema, params};
use crate::catalogue::{AlgorithmDecl, ParamDecl, ParamKind};
use crate::directives::Directives;
use crate::product::{LIST_SEPARATORS, ProductNames, split_at_count};
use crate::validate::distinct;
use serde_json::{Value, json};

/// An algorithm's parameters, under both their ids and their product names, and its products' directives.
pub(super) fn settings(
    algorithm: &AlgorithmDecl,
    names: &ProductNames,
    directives: Option<&Directives>,
) -> Value {
    let mut schema = object(params(&algorithm.params).into(), &[]);
    let find_param = |id: &str| algorithm.params.iter().find(|decl| decl.id == id);
    for alias in &names.aliases {
        if let Some(decl) = find_param(&alias.name).or_else(|| find_param(&alias.param)) {
            schema["properties"][&alias.name] = product_setting(&alias.name, decl, names);
        }
    }
    if !names.aliases.is_empty() {
        // A product's name may also be written as a command-line flag, with a leading `--`.
        let flags: Vec<String> = names.aliases.iter().map(|alias| alias.name.replace('.', "\\.")).collect();
        schema["patternProperties"] = json!({format!("^--({})$", flags.join("|")): true});
    }
    if let Some(directives) = directives {
        allow_directives(&mut schema, directives);
    }
    schema
}

/// Allows the modeled directives with any value, because only validation can tell which lines are modeled.
fn allow_directives(schema: &mut Value, directives: &Directives) {
    for (name, property) in schema["properties"].as_object_mut().into_iter().flatten() {
        if directives.adds_values_to(name) {
            *property = json!({"title": property["title"], "description": property["description"]});
        }
    }
    let names = distinct(directives.modeled_names().collect());
    for name in &names {
        let property = &mut schema["properties"][*name];
        if property.is_null() {
            *property = json!({"description": "A directive of the real product."});
        }
    }
    // A name can continue with the directive's arguments, or with a directive inside its block.
    schema["patternProperties"][format!("^({})[ .]", names.join("|"))] = true.into();
}

/// The product's setting `name`, which sets `decl`. Products spell numbers and durations in many ways, so the
/// schema only checks choices.
fn product_setting(name: &str, decl: &ParamDecl, names: &ProductNames) -> Value {
    let is_id = name == decl.id;
    let mut schema = json!({"type": ["string", "number", "boolean"], "title": decl.label});
    if matches!(decl.kind, ParamKind::Distribution { .. }) {
        schema["type"] = json!(["string", "number", "object"]);
    }
    if is_id {
        schema["description"] = param_schema(decl)["description"].take();
        schema["default"] = decl.default.clone();
    } else {
        schema["description"] = json!(format!("The real product's name for `{}`. {}", decl.id, decl.help));
    }

    let aliases = names.aliases.iter().filter(|alias| alias.name == name);
    // An entry without values accepts the parameter's own.
    let has_own_values = is_id || aliases.clone().any(|alias| alias.values.is_empty());
    let is_list = aliases.clone().any(|alias| alias.unlisted.is_some());
    let mut choices: Vec<&str> =
        aliases.flat_map(|alias| &alias.values).map(|(text, _)| text.as_str()).collect();
    if has_own_values {
        let ParamKind::Choice { options } = &decl.kind else { return schema };
        choices.extend(options.iter().map(|(id, _)| id.as_str()));
    }
    let choices = distinct(choices);
    let patterns: Vec<String> = choices.iter().map(|choice| choice_pattern(choice)).collect();
    if !choices.contains(&"true") && !choices.contains(&"false") {
        schema["type"] = json!(["string", "number"]);
    }
    // The pattern decides. The `enum` only makes the error message readable.
    let choice = patterns.join("|");
    let pattern =
        if is_list { format!("^(({choice})([{LIST_SEPARATORS}]+|$))+$") } else { format!("^({choice})$") };
    schema["if"] = json!({"pattern": pattern});
    schema["else"] = json!({"enum": choices});
    schema["examples"] = json!(choices);
    schema
}

/// Returns a regular expression that matches `choice` in any case.
fn choice_pattern(choice: &str) -> String {
    if let Some((name, unit)) = split_at_count(choice) {
        return choice_pattern(name) + "[0-9]+" + unit;
    }
    let char_pattern = |c: char| match c {
        'a'..='z' | 'A'..='Z' => format!("[{}{}]", c.to_ascii_lowercase(), c.to_ascii_uppercase()),
        _ if r"\^$.|?*+()[]{}".contains(c) => format!("\\{c}"),
        _ => c.to_string(),
    };
    choice.chars().map(char_pattern).collect()
}

/// Replaces repeated settings, such as those of every load balancer, by references to their first occurrence.
/// `list` is the JSON Pointer of the alternatives for a system or a part.
pub(super) fn deduplicate(schema: &mut Value, list: &str) {
    let mut seen: Vec<(Value, String)> = Vec::new();
    for index in 0..schema.pointer(list).and_then(Value::as_array).map_or(0, Vec::len) {
        for field in ["params", "overrides/additionalProperties"] {
            let pointer = format!("{list}/{index}/properties/{field}");
            let Some(settings) = schema.pointer_mut(&pointer) else { continue };
            match seen.iter().find(|(other, _)| other == settings && other["properties"] != json!({})) {
                Some((_, first)) => *settings = json!({"$ref": format!("#{first}")}),
                None => seen.push((settings.clone(), pointer)),
            }
        }
    }
}
