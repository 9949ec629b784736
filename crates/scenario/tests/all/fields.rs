//! Every field of a document is validated, has a schema, and is written back as it was read.

use netsplit_scenario::record::field_names;
use netsplit_scenario::{Compare, Moment, Scenario, System, View, Workload, from_value, schema, validate};
use serde_json::{Value, json};

use crate::design_catalog::catalogue;

/// Returns, for each struct, a pointer to it in a document, a pointer to its schema, and the names of its fields.
fn records() -> [(&'static str, &'static str, Vec<&'static str>); 6] {
    // The test catalog has no system that accepts these.
    let mut system = field_names::<System>();
    system.retain(|name| !["code", "recording", "manifest", "service"].contains(name));
    [
        ("", "", field_names::<Scenario>()),
        ("/system", "/properties/system/anyOf/0", system),
        ("/workload", "/properties/workload", field_names::<Workload>()),
        ("/compare", "/properties/compare", field_names::<Compare>()),
        ("/moments/0", "/properties/moments/items/anyOf/0", field_names::<Moment>()),
        ("/view", "/properties/view", field_names::<View>()),
    ]
}

#[test]
fn every_field_is_validated() {
    for (pointer, _, names) in records() {
        for name in names {
            let mut document = json!({
                "system": {"pattern": "leader_election", "algorithm": "raft"},
                "workload": {}, "compare": {}, "moments": [{"at": "1s", "text": "A"}], "view": {},
            });
            // No field accepts this value.
            document.pointer_mut(pointer).unwrap()[name] = json!([[null]]);
            let problems = validate(document, &catalogue()).err().unwrap_or_default();
            let is_reported = problems.list.iter().any(|problem| problem.path.contains(name));
            assert!(is_reported, "check {pointer}/{name} in src/validate");
        }
    }
}

#[test]
fn every_field_has_a_schema() {
    let schema = schema::scenario_schema(&catalogue());
    for (pointer, schema_pointer, names) in records() {
        for name in names {
            // A moment has one schema with `at`, and another with `when`.
            let schema_pointer =
                if name == "when" { "/properties/moments/items/anyOf/1" } else { schema_pointer };
            let field = &schema.pointer(schema_pointer).unwrap()["properties"][name];
            assert!(!field.is_null(), "add {pointer}/{name} to src/schema/mod.rs");
            let needs_description = pointer.is_empty() && field["description"].is_null();
            assert!(!needs_description, "describe {name} in src/schema/descriptions.rs");
        }
    }
}

#[test]
fn sections_keep_their_spelling() {
    let read = |sections: &str| -> Scenario {
        let text = format!(r#"{{"version":1,"systems":[],{sections}}}"#);
        from_value(&serde_json::from_str::<Value>(&text).unwrap()).unwrap()
    };
    let unsorted = r#""objectives":["p99<0.3s"],"imported":{"matched":1,"requests":2}"#;
    let scenario = read(&format!(r#"{unsorted},"monitoring":{{"rules":[],"group_wait":"1000ms"}}"#));
    let written = format!(r#"{unsorted},"monitoring":{{"group_wait":"1000ms","rules":[]}}}}"#);
    assert!(scenario.to_json().ends_with(&written), "{}", scenario.to_json());
    assert_eq!(scenario.all_objectives()[0].to_string(), "p99 < 300ms");
    assert_eq!(scenario.imported.as_ref().unwrap().requests, 2);
    assert_eq!(scenario.monitoring_settings().group_wait.to_string(), "1s");

    let story = read(r#""ending":{"headline":"A","cause":"B","fix":""}"#);
    assert!(story.to_json().ends_with(r#""ending":{"cause":"B","fix":"","headline":"A"}}"#));
}

#[test]
fn replacing_the_system_keeps_the_monitoring_unless_the_algorithm_changes() {
    let mut scenario = Scenario::new("leader_election", "raft");
    scenario.monitoring = from_value(&json!({})).unwrap();
    scenario.replace_system(System { nodes: Some(3), ..scenario.system.clone() });
    assert!(scenario.monitoring.is_some());
    scenario.replace_system(Scenario::new("leader_election", "bully").system);
    assert!(scenario.monitoring.is_none());
}
