//! Tests of the catalog's consistency checks, its serialization, and the JSON Schema generated from it.

use netsplit_scenario::catalogue::{PresetDecl, PresetValueDecl, RoleCount, RoleDecl};
use netsplit_scenario::{Catalogue, Problems, schema, validate};
use serde_json::{Value, json};

use crate::common;

#[test]
fn inconsistencies_in_a_catalog_are_reported() {
    let mut catalogue = common::catalogue();
    assert_eq!(validate::catalogue_problems(&catalogue), Problems::default());
    let raft = &mut catalogue.patterns[0].algorithms[0];
    raft.params[0].default = json!("1h");
    raft.nodes.default = 12;
    // This role has three problems: the reserved id, the reserved prefix, and an unknown parameter.
    raft.roles.push(RoleDecl {
        id: "client".to_owned(),
        label: String::new(),
        prefix: "c".to_owned(),
        count: RoleCount::Param("x".to_owned()),
    });
    assert_eq!(validate::catalogue_problems(&catalogue).list.len(), 5);
    catalogue.patterns.clear();
    catalogue.faults.push(catalogue.faults[0].clone());
    assert_eq!(validate::catalogue_problems(&catalogue).list.len(), 1);
}

#[test]
fn presets_are_checked_against_their_algorithm() {
    let mut catalogue = common::catalogue();
    let value = |param: &str, value| PresetValueDecl {
        param: param.to_owned(),
        value,
        source: "its manual".to_owned(),
    };
    let preset = |id: &str, values| PresetDecl {
        id: id.to_owned(),
        label: id.to_owned(),
        summary: "One.".to_owned(),
        values,
    };
    let good = preset("good", vec![value("heartbeat", json!("100 ms")), value("reads", json!("lease"))]);
    let set_presets =
        |catalogue: &mut Catalogue, presets| catalogue.patterns[0].algorithms[0].presets = presets;
    set_presets(&mut catalogue, vec![good.clone()]);
    assert_eq!(validate::catalogue_problems(&catalogue), Problems::default());
    for (bad, code, path) in [
        (vec![value("beat", json!("1ms"))], "unknown_name", "leader_election.raft.bad"),
        (vec![value("heartbeat", json!("1h"))], "out_of_range", "leader_election.raft.bad.heartbeat"),
        (vec![value("batch", json!("many"))], "wrong_type", "leader_election.raft.bad.batch"),
        (vec![value("reads", json!("dirty"))], "unknown_name", "leader_election.raft.bad.reads"),
        (vec![value("batch", json!(1)), value("batch", json!(2))], "duplicate", "leader_election.raft.bad"),
    ] {
        set_presets(&mut catalogue, vec![good.clone(), preset("bad", bad)]);
        let problems = validate::catalogue_problems(&catalogue);
        let found: Vec<_> =
            problems.list.iter().map(|problem| (problem.code.as_str(), problem.path.as_str())).collect();
        assert_eq!(found, [(code, path)], "{problems}");
    }
    set_presets(&mut catalogue, vec![good.clone(), good]);
    assert_eq!(validate::catalogue_problems(&catalogue).list.len(), 1);
}

#[test]
fn groups_and_presets_are_optional_when_deserializing() {
    let catalogue = common::catalogue();
    let text = serde_json::to_string(&catalogue).unwrap();
    let old = text.replace(r#""group":"","#, "").replace(r#""presets":[],"#, "");
    assert!(!old.contains("group\":\"\"") && !old.contains("presets"));
    assert_eq!(serde_json::from_str::<Catalogue>(&old).unwrap(), catalogue);
}

#[test]
fn parameter_values_are_compared_after_parsing() {
    let catalogue = common::catalogue();
    let params = &catalogue.patterns[0].algorithms[0].params;
    let (heartbeat, jitter) = (&params[0], &params[3]);
    assert!(heartbeat.values_equal(&json!("1000 ms"), &json!("1s")));
    assert!(!heartbeat.values_equal(&json!("1s"), &json!("2s")));
    assert!(jitter.values_equal(&json!(1), &json!(1.0)));
    assert!(!jitter.values_equal(&json!("1"), &json!("1")), "values of the wrong type are never equal");
    assert!(!jitter.values_equal(&Value::Null, &json!(0.5)));
    assert!(jitter.values_equal(&Value::Null, &Value::Null));
}

#[test]
fn schemas_cover_every_parameter_and_fault() {
    let catalogue = common::catalogue();
    let pattern = &catalogue.patterns[0];
    let raft_schema = schema::algorithm_schema(&catalogue, pattern, &pattern.algorithms[0]);
    let params = &raft_schema["properties"]["system"]["properties"]["params"]["properties"];
    assert_eq!(params["heartbeat"]["default"], json!("50ms"));
    assert_eq!(params["batch"]["maximum"], json!(1000));
    let full_schema = schema::scenario_schema(&catalogue);
    assert_eq!(full_schema["properties"]["system"]["anyOf"].as_array().unwrap().len(), 3);
    assert_eq!(full_schema["properties"]["faults"]["items"]["anyOf"].as_array().unwrap().len(), 10);
    assert_eq!(full_schema["properties"]["workload"]["properties"]["keys"]["default"], json!(10));
    // Every `$ref` resolves.
    let text = full_schema.to_string();
    for part in text.split("\"$ref\":\"#/$defs/").skip(1) {
        let name = part.split('"').next().unwrap();
        assert!(full_schema["$defs"].get(name).is_some(), "{name}");
    }
    // The schema has every top-level field of a document that uses all features.
    let rich: serde_json::Value = serde_json::from_str(include_str!("../rich.json")).unwrap();
    for name in rich.as_object().unwrap().keys() {
        assert!(full_schema["properties"].get(name).is_some(), "{name}");
    }
}
