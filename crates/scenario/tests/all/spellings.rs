//! Numbers and Booleans in other spellings, hyphens in names, and the suggestions for unknown names.

use netsplit_scenario::validate::nearest;
use netsplit_scenario::{Catalogue, json, validate};
use serde_json::{Value, json};

use crate::{common, design_catalog};

/// Rewrites every number and Boolean of a document, except in the fields that accept any type.
fn respell(value: &mut Value, spell: &dyn Fn(&Value) -> Value) {
    match value {
        Value::Number(_) | Value::Bool(_) => *value = spell(value),
        Value::Array(list) => list.iter_mut().for_each(|value| respell(value, spell)),
        Value::Object(map) => {
            let typed =
                map.iter_mut().filter(|(name, _)| !["seed", "value", "lesson"].contains(&name.as_str()));
            typed.for_each(|(_, value)| respell(value, spell));
        }
        _ => {}
    }
}

fn assert_spellings_agree(document: &Value, catalogue: &Catalogue) {
    let expected = validate(document.clone(), catalogue).unwrap_or_else(|problems| panic!("{problems}"));
    let quoted = |value: &Value| Value::from(value.to_string());
    let fractional = |value: &Value| value.as_f64().map_or_else(|| value.clone(), Value::from);
    let mut respelled = document.clone();
    respell(&mut respelled, &quoted);
    assert_eq!(validate(respelled, catalogue).map(|scenario| scenario.to_json()), Ok(expected.to_json()));
    let mut respelled = document.clone();
    respell(&mut respelled, &fractional);
    // A real-valued parameter keeps its ".0".
    let without_fractions = |json: String| json.replace(".0,", ",").replace(".0}", "}");
    let actual = validate(respelled, catalogue).map(|scenario| without_fractions(scenario.to_json()));
    assert_eq!(actual, Ok(without_fractions(expected.to_json())));
}

#[test]
fn every_number_and_boolean_of_a_scenario_may_be_quoted_or_have_a_fraction() {
    assert_spellings_agree(&json::parse(include_str!("../rich.json")).unwrap(), &common::catalogue());
}

#[test]
fn so_may_those_of_a_design_and_its_overrides() {
    let parts = json!([
        {"name": "users", "system": "users", "calls": "order-service"},
        {"name": "order-service", "system": "service", "nodes": 2, "params": {"workers": 8},
         "steps": [{"do": "read", "to": "db", "retries": 2, "two_phase": false}]},
        {"name": "db", "system": "postgresql", "nodes": 3}]);
    let compare = json!({"params": {"order-service.nodes": 4, "order-service.1.retries": 1, "order-service.workers": 2}});
    let faults = json!([{"at": "1s", "kind": "loss", "link": "order-service.n1>db", "share": 0.5}]);
    let catalogue = design_catalog::catalogue();
    assert_spellings_agree(
        &json!({"version": 1, "systems": parts, "compare": compare, "faults": faults}),
        &catalogue,
    );
    let system = json!({"pattern": "architecture", "algorithm": "design", "params": {"systems": parts, "db.nodes": 5}});
    assert_spellings_agree(&json!({"system": system}), &catalogue);
}

#[test]
fn a_replay_and_a_lesson_inherit_converted_values() {
    let read = |nodes: Value, other_nodes: Value| {
        let params = json!({"db.nodes": other_nodes});
        let document = json!({
            "systems": [{"name": "db", "system": "postgresql", "nodes": nodes}],
            "faults": [{"at": "1s", "kind": "crash", "node": "db.n4"}],
            "ending": {"headline": "A", "cause": "B", "replay": {
                "params": params, "headline": "C", "cause": "D", "moments": [{"at": "1s", "text": "E"}]}},
            "lesson": {"steps": [{"text": "F", "run": {"system": {"params": params}}}]}});
        validate(document, &design_catalog::catalogue()).unwrap()
    };
    assert_eq!(read(json!("4"), json!("5")), read(json!(4), json!(5)));
}

#[test]
fn conversions_do_not_count_as_problems() {
    let count_problems = |share: Value| {
        let fault = json!({"at": "soon", "kind": "loss", "link": "n1>n2", "share": share});
        let document = json!({"system": "raft", "faults": vec![fault; 600]});
        let problems = validate(document, &common::catalogue()).unwrap_err();
        problems.list.len() + problems.more
    };
    assert_eq!(count_problems(json!("0.5")), count_problems(json!(0.5)));
}

#[test]
fn a_value_without_a_clear_meaning_is_still_refused() {
    for (nodes, code) in [
        (json!("three"), "wrong_type"),
        (json!(2.5), "wrong_type"),
        (json!(true), "wrong_type"),
        (json!("1e9"), "out_of_range"),
    ] {
        let document = json!({"system": {"algorithm": "raft", "nodes": nodes}});
        assert_eq!(validate(document, &common::catalogue()).unwrap_err().list[0].code, code, "{nodes}");
    }
}

#[test]
fn a_suggestion_prefers_the_same_words() {
    let known = ["retry_budget", "retries", "timeout", "to", "queue_limit", "breaker", "breaker_pause"];
    for (name, expected) in [
        ("retry", Some("retries")),
        ("max_retries", Some("retries")),
        ("retryBudget", Some("retry_budget")),
        ("limit-queue", Some("queue_limit")),
        ("timeoutMs", Some("timeout")),
        ("circuit_breaker", Some("breaker")),
        ("circuit_breaker_pause", Some("breaker_pause")),
        ("time_to_live", None),
    ] {
        assert_eq!(nearest(name, &known).as_deref(), expected, "{name}");
    }
}

#[test]
fn a_synonym_or_a_misplaced_field_gets_a_hint() {
    for (field, value, expected) in [
        ("replicas", json!(3), "did you mean \"nodes\""),
        ("workers", json!(3), "belongs inside \"params\""),
        ("params", json!({"nodes": 3}), "belongs beside \"params\""),
        ("params", json!({"threads": 3}), "did you mean \"workers\""),
    ] {
        let document = json!({"systems": [{"name": "app", "system": "service", field: value}]});
        let problems = validate(document, &design_catalog::catalogue()).unwrap_err().to_string();
        assert!(problems.contains(expected), "{problems}");
    }
}
