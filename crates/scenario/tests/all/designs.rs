//! Designs: reading and writing, overrides, names, and connecting parts. `design_problems.txt` has the refusals.

use netsplit_scenario::design::{Design, DesignCatalog, Part, StepKind};
use netsplit_scenario::{Decoded, Scenario, decode, encode, lesson, schema, to_value, validate};
use serde_json::{Value, json};

use crate::design_catalog::{catalogue, designs};

fn shop_document() -> Value {
    json!({
        "version": 1,
        "systems": [
            {"name": "users", "system": "users", "params": {"rate": 400}, "calls": "lb"},
            {"name": "lb", "title": "90 s", "system": "round_robin", "calls": "shop"},
            {"name": "shop", "system": "service", "nodes": 2, "restart_time": "2s", "machines": "web", "steps": [
                {"do": "look_aside", "to": "cache", "timeout": "50ms"},
                {"do": "read", "to": "db", "when": "miss"},
                {"do": "outbox", "to": "db", "queue": "orders"},
            ]},
            {"name": "cache", "system": "cache", "machines": "web"},
            {"name": "db", "system": "postgresql", "nodes": 3},
            {"name": "orders", "system": "kafka"},
        ],
        "faults": [{"at": "20s", "kind": "loss", "link": "shop<>db.leader"}],
    })
}

/// The shop, with these top-level fields added.
fn shop_with(fields: Value) -> Scenario {
    let mut document = shop_document();
    document.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    validate(document, &catalogue()).unwrap_or_else(|problems| panic!("{problems}"))
}

fn shop() -> Scenario {
    shop_with(json!({}))
}

#[test]
fn a_design_survives_json_and_links_as_it_was_written() {
    let scenario = shop();
    assert!(scenario.is_design());
    assert_eq!(to_value(&scenario), shop_document());
    assert_eq!(decode(&encode(&scenario), &catalogue()), Decoded::Scenario(Box::new(scenario.clone())));

    let mut rebuilt = scenario.clone();
    rebuilt.set_design(&scenario.design().unwrap());
    assert_eq!(rebuilt, scenario);
    assert_eq!(Scenario::new("leader_election", "raft").design(), None);
}

#[test]
fn an_empty_design_is_written_as_an_empty_list() {
    let mut scenario = Scenario::default();
    scenario.set_design(&Design::default());
    assert_eq!(scenario.to_json(), r#"{"version":1,"systems":[]}"#);
    assert_eq!(validate(to_value(&scenario), &catalogue()), Ok(scenario));
}

#[test]
fn a_part_stands_for_its_product_with_the_preset_under_its_own_settings() {
    let parts = json!([{"name": "db", "system": "postgresql", "params": {"heartbeat.ms": 90_000}}]);
    let design = shop_with(json!({"systems": parts, "faults": []})).design().unwrap();
    let db = &design.parts[0];
    assert_eq!(db.system, "postgresql");
    let system = designs().system(db).unwrap();
    assert_eq!((system.pattern.as_str(), system.algorithm.as_str()), ("leader_election", "raft"));
    assert_eq!(to_value(&system.params), json!({"batch": 8, "heartbeat": "90s"}));
    assert_eq!(designs().params(db).iter().find(|param| param.id == "batch").unwrap().default, 8);
    assert!(designs().system(&Part::new("db", "raft")).unwrap().params.is_empty());
    assert_eq!(designs().system(&Part::new("shop", "service")), None);
}

#[test]
fn overrides_change_the_design_and_its_json() {
    let mut scenario = shop();
    let overrides = [
        ("shop.workers", json!(8)),
        ("shop.nodes", json!(4)),
        ("shop.steps", json!([{"do": "write", "to": "db"}])),
        ("shop.1.retries", json!(2)),
        ("users.rate", Value::Null),
    ];
    scenario.system.params.extend(overrides.map(|(key, value)| (key.to_owned(), value)));
    let written = to_value(&scenario);
    let expected = json!({
        "name": "shop", "system": "service", "nodes": 4, "params": {"workers": 8}, "restart_time": "2s",
        "machines": "web", "steps": [{"do": "write", "to": "db", "retries": 2}],
    });
    assert_eq!(written["systems"][2], expected);
    assert!(scenario.design().unwrap().parts[0].params.is_empty());
    assert_eq!(validate(written, &catalogue()).unwrap().design(), scenario.design());
}

#[test]
fn an_override_that_names_no_part_is_kept_for_validation() {
    let mut scenario = shop();
    scenario.system.params.insert("shpo.workers".to_owned(), json!(8));
    let problems = validate(to_value(&scenario), &catalogue()).unwrap_err();
    assert!(problems.to_string().contains(r#"did you mean "shop"?"#), "{problems}");
}

#[test]
fn every_declared_parameter_is_an_override_with_the_current_value() {
    let design = shop().design().unwrap();
    let params = design.params(designs());
    let default = |id: &str| params.iter().find(|param| param.id == id).map(|param| param.default.clone());
    assert_eq!(default("users.rate"), Some(json!(400)));
    assert_eq!(default("shop.nodes"), Some(json!(2)));
    assert_eq!(default("shop.1.timeout"), Some(json!("50ms")));
    assert_eq!((default("lb.nodes"), default("orders.consumers")), (None, None));

    let mut explicit = design.clone();
    assert!(params.iter().all(|param| explicit.set(&param.id, &param.default)));
    let mut scenario = shop();
    scenario.set_design(&explicit);
    let mut scenario = validate(to_value(&scenario), &catalogue()).unwrap();
    catalogue().leave_out_defaults(&mut scenario);
    assert_eq!(scenario.design().as_ref(), Some(&design));

    for (key, value) in [("shop.4.retries", json!(1)), ("shop.nodes", json!("two")), ("workers", json!(1))] {
        assert!(!design.clone().set(key, &value), "{key}");
    }
}

#[test]
fn comparisons_and_replays_take_overrides_under_product_names() {
    let replay = json!({
        "params": {"shop.2.retries": 3, "shop.2.when": null}, "headline": "It holds.", "cause": "Retries.",
        "moments": [{"at": "1s", "text": "Start."}],
    });
    let scenario = shop_with(json!({
        "compare": {"params": {"db.heartbeat.ms": 100, "shop.1.timeout": "1m30s"}},
        "ending": {"headline": "It fails.", "cause": "No retries.", "replay": replay},
    }));
    let compared = &scenario.compare.as_ref().unwrap().params;
    assert_eq!(to_value(compared), json!({"db.heartbeat": "100ms", "shop.1.timeout": "90s"}));
    let fixed = scenario.with_fix().unwrap().design().unwrap();
    assert_eq!(to_value(&fixed.parts[2].steps[1].params), json!({"retries": 3}));
}

#[test]
fn a_lesson_overrides_the_design_of_the_active_run() {
    let solution = json!({"system": {"params": {"shop.workers": 8}}});
    let step = json!({
        "text": "Add workers.", "look_at": ["shop"], "tools": ["purge"],
        "run": {"system": {"params": {"users.rate": 900}}},
        "goal": {"text": "Survive.", "when": [{"promise": "db.durable", "is": "kept"}], "solution": solution},
    });
    let mut scenario = shop_with(json!({"lesson": {"steps": [step]}}));
    assert_eq!(validate(to_value(&scenario), &catalogue()).as_ref(), Ok(&scenario));
    let step = lesson::from_scenario(&scenario).unwrap().steps.remove(0);

    let overrides = step.run.into_iter().collect();
    let run = lesson::step_document(to_value(&scenario).as_object().unwrap(), &overrides);
    assert_eq!(validate(run.into(), &catalogue()).unwrap().design().unwrap().parts[0].params["rate"], 900);

    scenario.system = step.goal.unwrap().solution.system.unwrap();
    assert_eq!(scenario.system.params.keys().collect::<Vec<_>>(), ["shop.workers", "systems"]);
    let parts = scenario.design().unwrap().parts;
    assert_eq!((&parts[0].params["rate"], &parts[2].params["workers"]), (&json!(900), &json!(8)));
}

#[test]
fn names_expand_to_processes() {
    let nodes = shop().design().unwrap().nodes(designs());
    assert_eq!(nodes.expand("db"), ["db.n1", "db.n2", "db.n3"]);
    assert_eq!(nodes.expand("db.n2"), ["db.n2"]);
    assert_eq!(nodes.expand("lb"), ["lb.lb1"]);
    assert_eq!(nodes.expand("web1"), ["shop.n1", "cache.n1"]);
    assert_eq!(nodes.expand("web2"), ["shop.n2"]);
    assert!(nodes.expand("db.n4").is_empty() && nodes.expand("db.leader").is_empty());
    assert_eq!((nodes.leader_of("db.leader"), nodes.leader_of("shop.leader")), (Some("db"), None));
    assert_eq!((nodes.machine_of("shop.n2"), nodes.machine_of("db.n1")), (Some("web2"), None));
}

fn unconnected(catalog: &DesignCatalog) -> Design {
    let mut parts: Vec<Part> =
        catalog.parts().iter().map(|decl| Part::new(&decl.algorithm.id, &decl.algorithm.id)).collect();
    parts.push(Part::new("worker", "service"));
    Design::new(parts)
}

#[test]
fn connecting_parts_adds_the_usual_steps() {
    let mut design = unconnected(designs());
    for to in ["raft", "cache", "raft", "cache", "kafka"] {
        design.connect(designs(), "service", to).unwrap();
    }
    let expected = json!([
        {"do": "look_aside", "to": "cache"},
        {"do": "read", "to": "raft", "when": "miss"},
        {"do": "write", "to": "raft"},
        {"do": "invalidate", "to": "cache"},
        {"do": "publish", "to": "kafka"},
    ]);
    assert_eq!(to_value(&design.part("service").unwrap().steps), expected);
    design.connect(designs(), "kafka", "worker").unwrap();
    assert_eq!(design.part("worker").unwrap().steps[0].kind, StepKind::Consume);

    let before = design.clone();
    let reason = design.connect(designs(), "worker", "service").unwrap_err().to_string();
    assert!(reason.ends_with("service → kafka → worker → service"), "{reason}");
    assert_eq!(design, before);
}

#[test]
fn any_sequence_of_connections_stays_valid_or_says_why_not() {
    let mut design = unconnected(designs());
    let names: Vec<String> = design.parts.iter().map(|part| part.name.clone()).collect();
    let mut refusals = Vec::new();
    for index in 0..2_000_usize {
        let random = index.wrapping_mul(2_654_435_761) >> 7;
        let (from, to) = (&names[random % names.len()], &names[random / 16 % names.len()]);
        if index % 200 == 0 {
            design = unconnected(designs());
        }
        match design.connect(designs(), from, to) {
            Ok(()) => {
                let document = json!({"systems": to_value(&design.parts)});
                assert_eq!(validate(document, &catalogue()).err(), None, "{from} to {to}");
            }
            Err(reason) => {
                assert!(reason.to_string().contains(' '), "{} has no text", reason.id);
                refusals.push(reason.id);
            }
        }
    }
    for id in ["call", "backends", "passive", "consumer", "calls-consumer", "cycle"] {
        assert!(refusals.contains(&format!("problem-wire-{id}").as_str()), "{id}");
    }
}

#[test]
fn the_schema_describes_parts_and_steps() {
    let schema = schema::scenario_schema(&catalogue());
    let parts = schema["properties"]["systems"]["items"]["anyOf"].as_array().unwrap();
    let fields = |system: &str| {
        let part = parts.iter().find(|part| part["properties"]["system"]["enum"][0] == system);
        &part.unwrap()["properties"]
    };
    assert_eq!(fields("raft")["system"]["enum"], json!(["raft", "postgresql"]));
    assert_eq!(schema["$defs"]["steps"]["items"]["anyOf"][0]["properties"]["retries"]["maximum"], 10);
    assert!(fields("round_robin").get("nodes").is_none() && fields("round_robin").get("calls").is_some());
    assert_eq!(fields("kafka")["params"]["properties"], json!({}));
    for reference in schema.to_string().split("\"$ref\":\"#/$defs/").skip(1) {
        let name = reference.split('"').next().unwrap();
        assert!(schema["$defs"].get(name).is_some(), "{name}");
    }
}
