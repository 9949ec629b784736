//! Extends the schema to [designs](crate::design). Only validation checks the connections between parts.

use super::{
    NODE_PATTERN, list, name_definitions, object, one_of_values, params, preset_names, settings, tagged,
};
use crate::catalogue::AlgorithmDecl;
use crate::design::{Category, DesignCatalog, PartDecl, SYSTEMS, StepKind, objectives, provenance};
use crate::limits;
use crate::timeline::LEADER;
use crate::units::Unit;
use serde_json::{Value, json};

/// The regular expression for the name of a part or a machine.
const PART_PATTERN: &str = "[a-z]([a-z0-9_-]*[a-z0-9_])?";

/// The regular expression for an objective. Only validation checks the ranges of its numbers.
const OBJECTIVE_PATTERN: &str = concat!(
    "^((.+:)? *([pP] *[0-9.]+( +of +[^ <]+)? *<=? *([0-9.]+ *[a-zµμ]+ *)+",
    "|(([eE]rrors|ERRORS)( +of +[^ <]+)? *<|[aA]vailability( +of +[^ >]+)? *>)=? *[0-9.]+ *% *)",
    "| *[lL]ag +of +[^ <]+ *<=? *[0-9]+ *)$"
);

/// Makes a document's schema accept `systems`, and the names that designs use for nodes.
pub(super) fn allow(schema: &mut Value, catalog: &DesignCatalog) {
    let process = format!("({PART_PATTERN}\\.)?{NODE_PATTERN}");
    let node = format!("({process}|{PART_PATTERN}(\\.{LEADER})?)");
    for (name, definition) in name_definitions(&node, &process) {
        schema["$defs"][name] = definition;
    }
    schema["$defs"]["part_name"] = json!({"type": "string", "pattern": format!("^{PART_PATTERN}$"), "maxLength": limits::PART_NAME_CHARS});
    schema["$defs"]["steps"] = list(
        tagged("do", vec![step(catalog, StepKind::ALL), step(catalog, StepKind::GROUPS)]),
        limits::SERVICE_STEPS,
    );
    let parts: Vec<Value> = catalog.parts().iter().map(|decl| part(decl, catalog)).collect();
    schema["properties"][SYSTEMS] = list(tagged("system", parts), limits::PARTS);
    let objective =
        json!({"type": "string", "pattern": OBJECTIVE_PATTERN, "examples": ["p99 < 300ms", "errors < 1%"]});
    schema["properties"][objectives::FIELD] = list(objective, limits::EXPECTATIONS);
    let count = json!({"type": "integer", "minimum": 0, "maximum": u32::MAX});
    let sampling = json!({"type": "number", "minimum": 1, "maximum": 1_000_000});
    let mut origin = json!({"requests": count, "sampling": sampling, "endpoints": count, "matched": count});
    origin["latency"] = json!({"$ref": "#/$defs/duration"});
    schema["properties"][provenance::FIELD] = object(origin, &["requests"]);
    schema["properties"]["expect"]["items"]["maxLength"] = json!(limits::TEXT_CHARS);
    // A misspelled "leader" looks like the name of a part, which only a design has.
    let node = json!({"type": "string", "pattern": format!("^({LEADER}|{NODE_PATTERN})$")});
    let targets = json!({"node": node, "nodes": {"items": node}, "groups": {"items": {"items": node}}});
    schema["if"] = json!({"required": ["system"]});
    schema["then"] = json!({"properties": {"faults": {"items": {"properties": targets}}}});
    schema["not"] = json!({"required": ["system", SYSTEMS]});
    if let Some(alternatives) = schema["anyOf"].as_array_mut() {
        alternatives.push(json!({"required": [SYSTEMS]}));
    }
}

/// An entry of `actions`. In a design, `node` is required because it says which part the action is for.
pub(super) fn action(catalog: &DesignCatalog) -> Value {
    let mut kinds: Vec<&str> = Vec::new();
    let mut fields = json!({"at": {"$ref": "#/$defs/duration"}, "node": {"$ref": "#/$defs/node"}});
    for action in catalog.parts().iter().flat_map(|decl| &decl.algorithm.actions) {
        for (id, schema) in params(&action.params) {
            fields[id] = schema;
        }
        if !kinds.contains(&action.kind.as_str()) {
            kinds.push(&action.kind);
        }
    }
    fields["kind"] = json!({"enum": kinds});
    object(fields, &["at", "kind", "node"])
}

fn part(decl: &PartDecl, catalog: &DesignCatalog) -> Value {
    let part_name = json!({"$ref": "#/$defs/part_name"});
    let mut algorithm = AlgorithmDecl::clone(&decl.algorithm);
    algorithm.params.retain(|param| !decl.controlled.contains(&param.id));
    let mut names = decl.algorithm.names().clone();
    names.aliases.retain(|alias| !decl.controlled.contains(&alias.param));
    let mut fields = json!({
        "name": part_name,
        "title": {"type": "string", "maxLength": limits::NAME_CHARS},
        "system": {"enum": decl.names().collect::<Vec<_>>()},
        "preset": one_of_values(preset_names(&algorithm, &names)),
        "params": settings(&algorithm, &names, decl.algorithm.directives()),
        "restart_time": {"$ref": "#/$defs/duration"},
        "machines": part_name,
    });
    if let Some(count) = decl.node_count() {
        fields["nodes"] =
            json!({"type": "integer", "minimum": count.min, "maximum": count.max, "default": count.default});
    }
    if decl.category == Category::Processor {
        fields["reads_from"] = part_name.clone();
        fields["writes_to"] = part_name.clone();
    }
    if decl.category == Category::Users {
        let weight =
            Unit::Ratio.extend_schema(json!({"type": "number", "minimum": 0, "maximum": limits::MIX_WEIGHT}));
        fields["mix"] = json!({"type": "object", "additionalProperties": weight});
    }
    if decl.category == Category::GlobalBalancer {
        fields["regions"] = list(part_name.clone(), limits::PARTS);
    }
    if !decl.category.callees().is_empty() {
        fields["calls"] = part_name;
    }
    if decl.category == Category::Service {
        fields["steps"] = json!({"$ref": "#/$defs/steps"});
        let mut endpoint = Value::from(params(&catalog.endpoint_params));
        endpoint["name"] = endpoint_name();
        endpoint["steps"] = fields["steps"].clone();
        fields["endpoints"] = list(marked_object(endpoint, &["name"]), limits::ENDPOINTS);
    }
    let mut schema = marked_object(fields, &["name", "system"]);
    schema["title"] = json!(algorithm.label);
    schema["description"] = json!(algorithm.summary);
    schema
}

/// An object whose settings can be marked as guessed or measured. Only validation checks their names.
fn marked_object(mut fields: Value, required: &[&str]) -> Value {
    for name in provenance::LISTS {
        let description = format!("The names of the settings whose values were {name}.");
        fields[name] = json!({"type": "array", "items": {"type": "string"}, "description": description});
    }
    object(fields, required)
}

fn endpoint_name() -> Value {
    json!({"type": "string", "minLength": 1, "maxLength": limits::NAME_CHARS})
}

fn step(catalog: &DesignCatalog, kinds: &[StepKind]) -> Value {
    let mut fields = params(catalog.step_params());
    fields.retain(|id, _| kinds.iter().any(|kind| kind.has_param(id)));
    fields.insert("do".to_owned(), json!({"enum": kinds.iter().map(|kind| kind.id()).collect::<Vec<_>>()}));
    if kinds == StepKind::GROUPS {
        fields.insert("steps".to_owned(), json!({"$ref": "#/$defs/steps"}));
        return marked_object(fields.into(), &["do"]);
    }
    fields.insert("endpoint".to_owned(), endpoint_name());
    for name in ["to", "fallback", "queue"] {
        fields.insert(name.to_owned(), json!({"$ref": "#/$defs/part_name"}));
    }
    marked_object(fields.into(), &["do", "to"])
}
