//! Generates the JSON Schema (draft 2020-12) of a scenario from the catalog.
//!
//! A *pattern* in the catalog is a problem area, such as leader election. It is unrelated to JSON Schema's
//! keyword `pattern`, which holds a regular expression.

mod descriptions;
mod design;
mod figure;
mod settings;

use crate::breakpoint::{EVENTS, GRADES};
use crate::catalogue::{
    ActionDecl, AlgorithmDecl, Catalogue, FaultDecl, NodeUse, ParamDecl, ParamKind, PatternDecl, TargetKind,
};
use crate::distribution::{MEDIAN, TAILS};
use crate::lesson::step_run_fields;
use crate::product::ProductNames;
use crate::story::BOARD_IDS;
use crate::timeline::{CHAOS, LEADER};
use crate::units::Unit;
use crate::validate::PER_NODE_PARAM;
use crate::{LazyAlgorithm, VERSION, limits};
use serde_json::{Map, Value, json};
use settings::settings;

/// The regular expression for a node's name, such as `n1` or its twin `n1'`, or `n0` and `lin-kv` in the pattern `code`.
const NODE_PATTERN: &str = "([A-Za-z]+[1-9][0-9]*'?|n0|[a-z]{3}-(kv|tso))";

/// Returns the schema of scenarios that run the given algorithm.
pub fn algorithm_schema(catalogue: &Catalogue, pattern: &PatternDecl, algorithm: &AlgorithmDecl) -> Value {
    if pattern.id == crate::design::PATTERN {
        let mut schema = scenario_schema(catalogue);
        schema["required"] = json!([crate::design::SYSTEMS]);
        return schema;
    }
    let names = pattern.algorithms.iter().find(|other| other.id == algorithm.id).map(LazyAlgorithm::names);
    let operation = if algorithm.operations.is_empty() {
        json!({"enum": crate::catalogue::OPERATIONS})
    } else {
        json!({"enum": algorithm.operations})
    };
    let names = names.cloned().unwrap_or_default();
    let schemas = AlgorithmSchemas {
        system: or_name(system(pattern, algorithm, &names), &system_names(algorithm, &names)),
        preset: one_of_values(preset_names(algorithm, &names)),
        action: action([algorithm].into_iter()),
        promise: promise(algorithm),
        operation,
        is_complete: false,
    };
    describe_fields(document(catalogue, schemas))
}

/// Returns the schema of scenarios that run any algorithm in the catalog, or a design.
pub fn scenario_schema(catalogue: &Catalogue) -> Value {
    let algorithms = catalogue
        .patterns_with_code()
        .flat_map(|pattern| pattern.algorithms.iter().map(move |algorithm| (pattern, algorithm)));
    let systems: Vec<Value> = algorithms
        .clone()
        .map(|(pattern, algorithm)| system(pattern, algorithm, algorithm.names()))
        .collect();
    let any_name = json!({"type": "string", "maxLength": limits::NAME_CHARS});
    let algorithms = algorithms.map(|(_, algorithm)| algorithm);
    let names: Vec<&str> =
        algorithms.clone().flat_map(|algorithm| system_names(algorithm, algorithm.names())).collect();
    let presets = algorithms.clone().flat_map(|algorithm| preset_names(algorithm, algorithm.names()));
    let mut action = action(algorithms.clone().map(|algorithm| &**algorithm));
    if let Some(designs) = catalogue.designs() {
        action = json!({"anyOf": [action, design::action(designs)]});
    }
    let schemas = AlgorithmSchemas {
        system: or_name(tagged("algorithm", systems), &names),
        preset: one_of_values(presets),
        action,
        promise: any_name.clone(),
        operation: any_name,
        is_complete: true,
    };
    let mut schema = document(catalogue, schemas);
    if let Some(designs) = catalogue.designs() {
        design::allow(&mut schema, designs);
    }
    schema["allOf"] = algorithms.map(algorithm_rules).collect();
    settings::deduplicate(&mut schema, "/properties/system/anyOf");
    settings::deduplicate(&mut schema, "/properties/systems/items/anyOf");
    describe_fields(schema)
}

/// Restricts a document that names `algorithm` to its guarantees and actions.
fn algorithm_rules(algorithm: &LazyAlgorithm) -> Value {
    let name = json!({"enum": system_names(algorithm, algorithm.names())});
    let by_field = json!({"type": "object", "required": ["algorithm"], "properties": {"algorithm": name}});
    let kind = one_of_values(algorithm.actions.iter().map(|action| json!(action.kind)));
    json!({
        "if": {"required": ["system"], "properties": {"system": {"anyOf": [name, by_field]}}},
        "then": {"properties": {
            "expect": {"items": promise(algorithm)},
            "actions": {"items": {"properties": {"kind": kind}}},
        }},
    })
}

fn describe_fields(mut schema: Value) -> Value {
    for (name, description) in descriptions::FIELDS {
        if let Some(Value::Object(field)) = schema["properties"].get_mut(name) {
            field.insert("description".to_owned(), json!(description));
        }
    }
    schema
}

/// Returns the schema of a parameter's value.
fn param_schema(decl: &ParamDecl) -> Value {
    let mut schema = match &decl.kind {
        ParamKind::Bool => json!({"type": "boolean"}),
        ParamKind::Int { min, max } => json!({"type": "integer", "minimum": min, "maximum": max}),
        ParamKind::Real { min, max } => json!({"type": "number", "minimum": min, "maximum": max}),
        ParamKind::Duration { min, max } => {
            json!({"$ref": "#/$defs/duration", "$comment": format!("from {min} to {max}")})
        }
        ParamKind::Choice { options } => {
            let ids = options.iter().map(|(id, _)| json!(id));
            // An option such as "1" may also be written as a JSON number.
            let numbers = options.iter().filter_map(|(id, _)| id.parse::<i64>().ok()).map(Value::from);
            json!({"enum": ids.chain(numbers).collect::<Vec<_>>()})
        }
        ParamKind::Distribution { .. } => json!({"$ref": "#/$defs/distribution"}),
        ParamKind::Text { max } => json!({"type": "string", "maxLength": max}),
        ParamKind::Node => json!({"$ref": "#/$defs/node"}),
    };
    if let Some(unit) = Unit::of(decl) {
        schema = unit.extend_schema(schema);
    }
    schema["title"] = json!(decl.label);
    let unit = if decl.unit.is_empty() { String::new() } else { format!(" ({})", decl.unit) };
    schema["description"] = json!(format!("{}{unit}", decl.help));
    if decl.default != Value::Null {
        schema["default"] = decl.default.clone();
    }
    schema
}

/// The subschemas that depend on which algorithms are allowed.
struct AlgorithmSchemas {
    /// The `system` field.
    system: Value,
    /// The top-level `preset` field.
    preset: Value,
    /// An entry of `actions`.
    action: Value,
    /// An entry of `expect`.
    promise: Value,
    /// The `f` field of an operation.
    operation: Value,
    /// Whether these cover every algorithm, and so any that a lesson switches to.
    is_complete: bool,
}

/// Returns an algorithm's id and the names of its products.
fn system_names<'a>(algorithm: &'a AlgorithmDecl, names: &'a ProductNames) -> Vec<&'a str> {
    [algorithm.id.as_str()]
        .into_iter()
        .chain(names.products.iter().map(|product| product.name.as_str()))
        .collect()
}

fn preset_names(algorithm: &AlgorithmDecl, names: &ProductNames) -> Vec<Value> {
    let products =
        names.products.iter().filter(|product| !product.preset.is_empty()).map(|product| &product.name);
    let presets = algorithm.presets.iter().map(|preset| &preset.id).chain(products);
    // A name such as "4.4" may also be written as a JSON number.
    presets.flat_map(|name| [json!(name)].into_iter().chain(crate::json::parse(name).ok())).collect()
}

/// Restricts a `system` that is a string to `names`. Editors offer `examples` as completions.
fn or_name(mut system: Value, names: &[&str]) -> Value {
    system["if"] = json!({"type": "string"});
    system["then"] = one_of_values(names.iter().map(|name| json!(name)));
    system["examples"] = json!(names);
    system
}

// Each function below returns the schema of the thing that it is named after.

/// An object that allows only the given properties.
fn object(properties: Value, required: &[&str]) -> Value {
    json!({"type": "object", "properties": properties, "required": required, "additionalProperties": false})
}

fn list(items: Value, max: usize) -> Value {
    json!({"type": "array", "items": items, "maxItems": max})
}

fn params(decls: &[ParamDecl]) -> Map<String, Value> {
    decls.iter().map(|decl| (decl.id.clone(), param_schema(decl))).collect()
}

/// An `enum`, which must not be empty or repeat a value.
fn one_of_values(values: impl IntoIterator<Item = Value>) -> Value {
    let mut unique: Vec<Value> = Vec::new();
    for value in values {
        if !unique.contains(&value) {
            unique.push(value);
        }
    }
    if unique.is_empty() { json!(false) } else { json!({"enum": unique}) }
}

/// Alternatives that differ in the field `tag`. Its values are listed together too, because editors would otherwise
/// answer a typo with those of only one alternative.
fn tagged(tag: &str, alternatives: Vec<Value>) -> Value {
    let fields = alternatives.iter().map(|schema| &schema["properties"][tag]);
    let values =
        fields.flat_map(|field| field["enum"].as_array().into_iter().flatten().chain(field.get("const")));
    json!({"properties": {tag: one_of_values(values.cloned())}, "anyOf": alternatives})
}

fn promise(algorithm: &AlgorithmDecl) -> Value {
    one_of_values(algorithm.promises.iter().map(|id| json!(id)))
}

/// The `system` field: an object, or a string that [`or_name`] checks.
fn system(pattern: &PatternDecl, algorithm: &AlgorithmDecl, names: &ProductNames) -> Value {
    let declared = pattern.algorithms.iter().find(|other| other.id == algorithm.id);
    let settings = settings(algorithm, names, declared.and_then(LazyAlgorithm::directives));
    let nodes = algorithm.nodes;
    let properties = json!({
        "pattern": {"const": pattern.id},
        "algorithm": {
            "enum": system_names(algorithm, names), "title": algorithm.label, "description": algorithm.summary,
        },
        "preset": one_of_values(preset_names(algorithm, names)),
        "nodes": {"type": "integer", "minimum": nodes.min, "maximum": nodes.max, "default": nodes.default},
        "params": settings,
        "overrides": {"type": "object", "additionalProperties": settings},
        "restart_time": {"$ref": "#/$defs/duration"},
    });
    let mut schema = object(properties, &[]);
    if let Some(value) = schema["properties"]["params"]["properties"].get_mut(PER_NODE_PARAM) {
        *value = json!({"anyOf": [value, list(value.clone(), limits::NODES as usize)]});
    }
    if algorithm.accepts_manifest() {
        schema["properties"][crate::initial_manifest::FIELD] =
            json!({"type": "string", "maxLength": limits::MANIFEST_CHARS});
        schema["properties"][crate::initial_manifest::SERVICE_FIELD] =
            json!({"type": "string", "maxLength": limits::NAME_CHARS});
    }
    if algorithm.runs_code() {
        let source = json!({"type": "string", "maxLength": limits::CODE_BYTES});
        let files = json!({"type": "object", "additionalProperties": source});
        let program = object(json!({"main": {"type": "string"}, "files": files}), &["main", "files"]);
        schema["properties"][crate::code::FIELD] = json!({"anyOf": [source, program]});
        schema["properties"][crate::recording::FIELD] = json!({"type": "string"});
    }
    schema["type"] = json!(["object", "string"]);
    schema
}

fn action<'a>(algorithms: impl Iterator<Item = &'a AlgorithmDecl>) -> Value {
    let action_schema = |action: &ActionDecl| {
        let mut properties = params(&action.params);
        properties.insert("at".to_owned(), json!({"$ref": "#/$defs/duration"}));
        properties.insert("kind".to_owned(), json!({"const": action.kind, "description": action.help}));
        let mut required = vec!["at", "kind"];
        if action.node != NodeUse::No {
            properties.insert("node".to_owned(), json!({"$ref": "#/$defs/node"}));
        }
        if matches!(action.node, NodeUse::Required | NodeUse::New) {
            required.push("node");
        }
        let mut schema = object(Value::Object(properties), &required);
        schema["title"] = json!(action.label);
        schema["description"] = json!(action.help);
        schema
    };
    let mut kinds: Vec<Value> = Vec::new();
    for schema in algorithms.flat_map(|algorithm| &algorithm.actions).map(action_schema) {
        if !kinds.contains(&schema) {
            kinds.push(schema);
        }
    }
    // An empty `anyOf` is invalid, so use `false`, which matches nothing.
    if kinds.is_empty() { json!(false) } else { json!({"anyOf": kinds}) }
}

fn fault(catalogue: &Catalogue) -> Value {
    let mut kinds: Vec<Value> = Vec::new();
    for fault in &catalogue.faults {
        let mut properties = params(&fault.params);
        properties.insert("at".to_owned(), json!({"$ref": "#/$defs/duration"}));
        let effect = descriptions::fault_effect(&fault.kind, &fault.help);
        properties.insert("kind".to_owned(), json!({"const": fault.kind, "description": effect}));
        if fault.has_duration {
            properties.insert("for".to_owned(), json!({"$ref": "#/$defs/duration"}));
        }
        for name in fault.target.fields() {
            properties.insert((*name).to_owned(), target(name));
        }
        let mut schema = object(Value::Object(properties), &["at", "kind"]);
        if fault.target.required() {
            let alternatives: Vec<Value> =
                fault.target.fields().iter().map(|name| json!({"required": [name]})).collect();
            schema["oneOf"] = json!(alternatives);
        }
        schema["title"] = json!(fault.label);
        schema["description"] = json!(effect);
        kinds.push(schema);
    }
    let eligible = catalogue.faults.iter().filter(|fault| fault.target != TargetKind::Message);
    let names: Vec<&str> = eligible.map(|fault| fault.kind.as_str()).collect();
    let chaos = json!({
        "at": {"$ref": "#/$defs/duration"},
        "for": {"$ref": "#/$defs/duration"},
        "kind": {"const": CHAOS, "description": "Generates random faults from the seed."},
        "kinds": {"type": "array", "items": {"enum": names}, "minItems": 1, "maxItems": limits::CHAOS_KINDS},
        "rate": Unit::PerSecond.extend_schema(json!({"type": "number", "minimum": 0, "maximum": limits::CHAOS_RATE})),
        "max_at_once": {"type": "integer", "minimum": 1, "maximum": limits::NODES, "default": 1},
        "each": {"$ref": "#/$defs/duration"},
        "host": {"type": "boolean", "default": false},
        "node": target("node"),
        "nodes": target("nodes"),
        "zone": target("zone"),
        "role": target("role"),
        "all": target("all"),
    });
    kinds.push(object(chaos, &["at", "kind", "kinds", "rate"]));
    let byzantine = json!({
        "at": {"$ref": "#/$defs/duration"},
        "kind": {"const": crate::twins::BYZANTINE, "description": "Runs a second copy of a server under the same identity."},
        "node": {"$ref": "#/$defs/node"},
    });
    kinds.push(object(byzantine, &["at", "kind", "node"]));
    tagged("kind", kinds)
}

/// The fault target field called `name`.
fn target(name: &str) -> Value {
    let node = json!({"anyOf": [{"$ref": "#/$defs/node"}, {"const": LEADER}]});
    let nodes = json!({"type": "array", "items": node, "minItems": 1});
    match name {
        "node" => node,
        "nodes" => nodes,
        "groups" => json!({"type": "array", "items": nodes, "minItems": 1, "maxItems": limits::GROUPS}),
        "link" | "message" => json!({"$ref": format!("#/$defs/{name}")}),
        "all" => json!({"const": true}),
        // The remaining fields are `zone` and `role`.
        _ => json!({"type": "string", "maxLength": limits::NAME_CHARS}),
    }
}

/// An entry of `topology.links`.
fn link_override(catalogue: &Catalogue) -> Value {
    let mut properties = params(&catalogue.network);
    properties.retain(|id, _| ["latency", "loss", "bandwidth", "transport"].contains(&id.as_str()));
    // An omitted property is inherited from the zone or the network, so it has no default.
    for schema in properties.values_mut().filter_map(Value::as_object_mut) {
        schema.remove("default");
    }
    properties.insert("from".to_owned(), json!({"$ref": "#/$defs/node"}));
    properties.insert("to".to_owned(), json!({"$ref": "#/$defs/node"}));
    properties.insert("one_way".to_owned(), json!({"type": "boolean"}));
    properties.insert("messages".to_owned(), message_latencies());
    object(Value::Object(properties), &["from", "to"])
}

/// A field that has the same form as the top-level field `name`.
fn top_level(name: &str) -> Value {
    json!({"$ref": format!("#/properties/{name}")})
}

fn message_latencies() -> Value {
    json!({"type": "object", "additionalProperties": {"$ref": "#/$defs/distribution"}})
}

fn document(catalogue: &Catalogue, schemas: AlgorithmSchemas) -> Value {
    let AlgorithmSchemas { system, preset, action, promise, operation, is_complete } = schemas;
    let name = json!({"type": "string", "minLength": 1, "maxLength": limits::NAME_CHARS});
    let text = |max: usize| json!({"type": "string", "maxLength": max});
    let duration = json!({"$ref": "#/$defs/duration"});
    let node = json!({"$ref": "#/$defs/node"});
    let latency = json!({"$ref": "#/$defs/distribution"});
    let faults = list(fault(catalogue), limits::FAULTS);
    let actions = list(action, limits::ACTIONS);
    let zone = object(json!({"name": name, "nodes": list(node, limits::NODES as usize)}), &["name"]);
    let zone_latency = json!({"from": name, "to": name, "latency": latency, "one_way": {"type": "boolean"}});
    let mut network = params(&catalogue.network);
    network.insert("messages".to_owned(), message_latencies());
    let client = json!({"type": "string", "pattern": "^c[1-9][0-9]*$"});
    let scripted_operation =
        json!({"at": duration, "client": client, "f": operation, "key": name, "value": true, "node": name});
    let operations = list(object(scripted_operation, &["at", "client", "f"]), limits::OPERATIONS);
    let branch = json!({
        "name": name, "of": name, "from": duration, "keep": {"type": "boolean", "default": true},
        "faults": top_level("faults"), "actions": top_level("actions"), "operations": top_level("operations"),
    });
    let integer = json!({"type": "integer", "minimum": 0});
    let properties = json!({
        "$schema": {"type": "string"},
        "version": {"const": VERSION},
        "semantics": object(json!({"engine": integer, "algorithm": integer}), &["engine", "algorithm"]),
        "title": text(limits::TEXT_CHARS),
        "notes": text(limits::NOTES_CHARS),
        "seed": {"oneOf": [
            text(limits::TEXT_CHARS),
            {"type": "integer", "minimum": 0, "exclusiveMaximum": crate::seed::NUMBER_LIMIT},
        ]},
        "duration": duration,
        "system": system,
        "preset": preset,
        "topology": object(json!({
            "zones": list(zone, limits::ZONES),
            "zone_latency": list(object(zone_latency, &["from", "to", "latency"]), limits::ZONES * limits::ZONES),
            "links": list(link_override(catalogue), limits::LINKS),
        }), &[]),
        "network": object(Value::Object(network), &[]),
        "workload": object(Value::Object(params(&catalogue.workload)), &[]),
        "operations": operations,
        "faults": faults,
        "actions": actions,
        "expect": list(promise, limits::EXPECTATIONS),
        "branches": list(object(branch, &["name", "from"]), limits::BRANCHES),
        "compare": object(json!({
            "title": text(limits::TEXT_CHARS), "algorithm": name, "nodes": integer,
            "params": {"type": "object"}, "branch": name,
        }), &[]),
        "monitoring": monitoring(),
        "board": {"enum": BOARD_IDS},
        "moments": list(moment(), limits::MOMENTS),
        "predict": {"type": "boolean"},
        "ending": ending(),
        "figure": figure::figure(),
        "topics": list(name.clone(), limits::TOPICS),
        "lesson": lesson(&catalogue.faults, is_complete),
        "view": object(json!({
            "cursor": object(json!({"time": duration, "events": integer}), &["time"]),
            "reached": duration,
            "branch": name,
            "selection": text(limits::TEXT_CHARS),
            "window": duration,
            "trace_hash": {"type": "string", "pattern": "^[0-9a-f]{8}$"},
            "speed": {"type": "number", "minimum": 1e-6, "maximum": 1e6},
            "compare": {"type": "boolean"},
            "breakpoints": list(breakpoint(), limits::BREAKPOINTS),
            "step": {"type": "integer", "minimum": 1, "maximum": limits::LESSON_STEPS},
            "story": name,
            "readable_names": {"type": "boolean"},
        }), &[]),
    });
    let mut schema = object(properties, &[]);
    // A document must select an algorithm, either directly or through a preset.
    let by_algorithm = json!({"required": ["system"], "properties": {"system": {"required": ["algorithm"]}}});
    let by_preset = json!({"required": ["system"], "properties": {"system": {"required": ["preset"]}}});
    schema["anyOf"] = json!([by_algorithm, by_preset, {"required": ["preset"]}]);
    schema["$schema"] = json!("https://json-schema.org/draft/2020-12/schema");
    schema["title"] = json!("netsplit scenario");
    schema["$defs"] = json!({
        "duration": {"type": "string", "pattern": "^(0|(([0-9]*\\.)?[0-9]+ *(ns|us|µs|μs|ms|s|min|m|h|d) *)+)$"},
        "distribution": distribution(),
    });
    for (name, definition) in name_definitions(NODE_PATTERN, NODE_PATTERN) {
        schema["$defs"][name] = definition;
    }
    schema
}

/// The definitions of the names of nodes, links and messages. `node` is the regular expression for anything
/// that may stand for nodes, and `process` is the one for the sender or receiver of a message.
fn name_definitions(node: &str, process: &str) -> [(&'static str, Value); 3] {
    let endpoint = format!("({node}|{LEADER})");
    let patterns = [
        ("node", format!("^{node}$")),
        ("link", format!("^{endpoint}<?>{endpoint}$")),
        ("message", format!("^{process}>{process}@[0-9]")),
    ];
    patterns.map(|(name, pattern)| (name, json!({"type": "string", "pattern": pattern})))
}

/// A story moment, with either a time or a condition.
fn moment() -> Value {
    let text = |max: usize| json!({"type": "string", "maxLength": max});
    let with_trigger = |name: &str, trigger: Value| {
        let fields = json!({
            name: trigger,
            "label": text(limits::LABEL_CHARS),
            "text": text(limits::TEXT_CHARS),
            "subjects": list(text(limits::NAME_CHARS), limits::SUBJECTS),
            "callout": text(limits::CALLOUT_CHARS),
            "board": {"enum": BOARD_IDS},
            "decisive": {"type": "boolean"},
            "question": question(),
            "prediction": question(),
        });
        object(fields, &[name, "text"])
    };
    json!({"anyOf": [with_trigger("at", json!({"$ref": "#/$defs/duration"})), with_trigger("when", breakpoint())]})
}

/// The question of a story's moment or of a lesson's step.
fn question() -> Value {
    let line = json!({"type": "string", "maxLength": limits::LINE_CHARS});
    let text = json!({"type": "string", "maxLength": limits::TEXT_CHARS});
    let answer = object(json!({"text": line, "right": {"type": "boolean"}, "why": text}), &["text"]);
    object(json!({"text": line, "answers": list(answer, limits::ANSWERS)}), &["text", "answers"])
}

fn monitoring() -> Value {
    let text = |max: usize| json!({"type": "string", "maxLength": max});
    let duration = json!({"$ref": "#/$defs/duration"});
    // Rules come from YAML files, and have Prometheus's durations.
    let scalar = json!({"type": ["string", "number", "boolean", "null"], "maxLength": limits::RULE_CHARS});
    let scalars = json!({"type": ["object", "null"], "additionalProperties": scalar});
    let period = json!({"type": ["string", "integer", "null"]});
    let rule = json!({
        "alert": scalar, "record": scalar, "expr": scalar, "for": period, "keep_firing_for": period,
        "labels": scalars, "annotations": scalars,
    });
    let rules = list(object(rule, &["expr"]), limits::LISTED_RULES);
    let group = json!({
        "name": scalar, "interval": period, "limit": {"type": ["integer", "null"]},
        "query_offset": period, "labels": scalars, "rules": {"anyOf": [rules, {"type": "null"}]},
        "partial_response_strategy": scalar,
    });
    let panel = json!({
        "query": text(limits::TEXT_CHARS), "step": duration, "truth": {"enum": crate::monitoring::TRUTHS},
        "variables": scalars,
    });
    let fields = json!({
        "scrape_interval": duration, "scrape_timeout": duration, "evaluation_interval": duration,
        "buckets": list(duration.clone(), limits::BUCKETS), "rules": rules,
        "groups": list(object(group, &["name"]), limits::LISTED_RULES),
        "group_wait": duration, "group_interval": duration, "panel": object(panel, &[]),
    });
    object(fields, &[])
}

/// The `ending` field. The replay's settings depend on its algorithm, so only validation checks them.
fn ending() -> Value {
    let text = |max: usize| json!({"type": "string", "maxLength": max});
    let (name, line, prose) = (text(limits::NAME_CHARS), text(limits::LINE_CHARS), text(limits::TEXT_CHARS));
    let section = json!({"type": "object"});
    let replay = json!({
        "algorithm": name, "nodes": {"type": "integer", "minimum": 0},
        "params": section, "workload": section, "network": section, "monitoring": section,
        "moments": list(moment(), limits::MOMENTS), "headline": line, "cause": prose,
    });
    let replay = object(replay, &["moments", "headline", "cause"]);
    let fields = json!({"headline": line, "cause": prose, "fix": prose, "setting": name, "replay": replay});
    object(fields, &["headline", "cause"])
}

/// The `lesson` field. Unless it [is interactive](crate::lesson::is_interactive), it may be any object.
fn lesson(faults: &[FaultDecl], is_complete: bool) -> Value {
    let run_field = |name: &str| match name {
        _ if !is_complete => json!(true),
        // A design's overrides are written as a system that has only `params`.
        "system" => {
            json!({"anyOf": [top_level(name), object(json!({"params": {"type": "object"}}), &["params"])]})
        }
        _ => top_level(name),
    };
    let line = json!({"type": "string", "maxLength": limits::LINE_CHARS});
    let text = json!({"type": "string", "maxLength": limits::TEXT_CHARS});
    let number = json!({"type": "integer", "minimum": 1});
    let duration = json!({"$ref": "#/$defs/duration"});
    let fault_kinds: Vec<&str> = faults.iter().map(|fault| fault.kind.as_str()).collect();
    let tool = json!({"anyOf": [{"enum": fault_kinds}, {"type": "string"}]});
    let solution = json!({
        "faults": run_field("faults"), "actions": run_field("actions"), "heal": duration,
        "system": run_field("system"), "systems": {"type": "array"},
    });
    let mut run: Value = step_run_fields().into_iter().map(|name| (name, run_field(name))).collect();
    run[crate::design::SYSTEMS] = json!({"type": "array"});
    let goal = json!({
        "text": line,
        "when": {"type": "array", "items": breakpoint(), "minItems": 1, "maxItems": limits::CONDITIONS},
        "faults": {"type": "integer", "minimum": 0},
        "solution": object(solution, &[]),
    });
    let step = json!({
        "title": line,
        "text": text,
        "at": duration,
        "run": object(run, &[]),
        "look_at": list(json!({"anyOf": [{"$ref": "#/$defs/node"}, {"$ref": "#/$defs/duration"}]}), limits::CONDITIONS),
        "tools": {"type": "array", "items": tool},
        "question": question(),
        "goal": object(goal, &["text", "when"]),
        "hints": list(line.clone(), limits::HINTS),
        "takeaway": line,
    });
    let step_fields = step.as_object().into_iter().flat_map(Map::keys).filter(|name| *name != "text");
    let has_field: Vec<Value> = step_fields.map(|name| json!({"required": [name]})).collect();
    let interactive_steps = json!({"type": "array", "contains": {"type": "object", "anyOf": has_field}});
    let fields = json!({
        "number": number, "after": number, "topic": {"type": "string"}, "minutes": number,
        "steps": list(object(step, &["text"]), limits::LESSON_STEPS), "first": {"type": "object"},
    });
    json!({
        "type": "object",
        // This accepts everything, and offers completions until the lesson has its first step.
        "anyOf": [{"$ref": "#/properties/lesson/then"}, true],
        "if": {"required": ["steps"], "properties": {"steps": interactive_steps}},
        "then": object(fields, &[]),
    })
}

/// A breakpoint, with one alternative for each trigger.
fn breakpoint() -> Value {
    let name = json!({"type": "string", "minLength": 1, "maxLength": limits::NAME_CHARS});
    let node = json!({"$ref": "#/$defs/node"});
    let off = json!({"type": "boolean"});
    let limit = json!({"type": "number", "minimum": -limits::BREAKPOINT_THRESHOLD, "maximum": limits::BREAKPOINT_THRESHOLD});
    let becomes = json!({"type": "string", "maxLength": limits::TEXT_CHARS});
    let share = Unit::Ratio.extend_schema(json!({"type": "number", "minimum": 0, "maximum": 1}));
    let time = json!({"$ref": "#/$defs/duration"});
    json!({"anyOf": [
        object(json!({"at": {"$ref": "#/$defs/duration"}, "off": off}), &["at"]),
        object(json!({"event": {"enum": EVENTS}, "node": node, "off": off}), &["event"]),
        object(json!({"message": name, "off": off}), &["message"]),
        object(json!({"metric": name, "above": limit, "off": off}), &["metric", "above"]),
        object(json!({"metric": name, "below": limit, "off": off}), &["metric", "below"]),
        object(json!({"fact": name, "becomes": becomes, "node": node, "off": off}), &["fact", "becomes", "node"]),
        object(json!({"promise": name, "is": {"enum": GRADES}, "off": off}), &["promise", "is"]),
        object(json!({"answered": share, "within": time, "off": off}), &["answered", "within"]),
    ]})
}

fn distribution() -> Value {
    let time = json!({"$ref": "#/$defs/duration"});
    let kind = |kind: &str, fields: Value| {
        let Value::Object(mut fields) = fields else { return json!(false) };
        fields.insert("kind".to_owned(), json!({"const": kind}));
        let required: Vec<String> = fields.keys().cloned().collect();
        let required: Vec<&str> = required.iter().map(String::as_str).collect();
        object(Value::Object(fields), &required)
    };
    let positive = Unit::Ratio.extend_schema(json!({"type": "number", "exclusiveMinimum": 0}));
    let percentiles = TAILS.map(|(tail, _)| object(json!({MEDIAN: time, tail: time}), &[MEDIAN, tail]));
    let part = object(json!({"weight": positive, "of": {"$ref": "#/$defs/distribution"}}), &["weight", "of"]);
    json!({"anyOf": [
        time,
        kind("uniform", json!({"min": time, "max": time})),
        kind("normal", json!({"mean": time, "sd": time})),
        kind("log_normal", json!({"median": time, "sigma": {"type": "number", "minimum": 0, "maximum": 5}})),
        kind("exponential", json!({"mean": time})),
        kind("pareto", json!({"scale": time, "shape": {"type": "number", "minimum": 0.1, "maximum": 100}})),
        kind("mixture", json!({"parts": list(part, limits::MIXTURE_PARTS)})),
        kind("empirical", json!({"quantiles": list(time.clone(), limits::QUANTILES)})),
        {"anyOf": percentiles},
    ]})
}
