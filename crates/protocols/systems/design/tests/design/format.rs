//! Endpoints, groups and regions in documents: links, dotted names and mistakes.

use netsplit_lab::catalog::{declarations::catalog, design::designs};
use netsplit_lab::scenario::{self, Decoded};
use netsplit_testkit::documents;
use serde_json::{Value, json};

fn document() -> Value {
    json!({"version": 1, "systems": [
        {"name": "users", "system": "users", "calls": "global", "mix": {"v1.get": 2, "v1": 1}},
        {"name": "global", "system": "global_balancer", "regions": ["web"]},
        {"name": "web", "system": "service", "endpoints": [
            {"name": "v1", "steps": [{"do": "look_aside", "to": "cache"}]},
            {"name": "v1.get", "work": "2ms", "steps": [{"do": "parallel", "repeat": 2, "steps": [
                {"do": "look_aside", "to": "cache"}, {"do": "call", "to": "api"},
            ]}]},
        ]},
        {"name": "cache", "system": "cache"},
        {"name": "api", "system": "api"},
    ]})
}

#[test]
fn a_link_keeps_everything_and_every_setting_has_a_dotted_name() {
    let mut scenario = documents::validate(&document());
    assert_eq!(
        scenario::decode(&scenario::encode(&scenario), catalog()),
        Decoded::Scenario(scenario.clone().into())
    );
    let mut design = scenario.design().expect("a design");
    scenario.set_design(&design);
    assert_eq!(scenario::to_value(&scenario), document());

    assert!(design.params(designs()).iter().all(|param| design.set(&param.id, &param.default)));
    assert!(design.set("web.v1.get.1.2.retries", &json!(3)));
    assert_eq!(design.parts[2].leaf_steps()[2].params["retries"], 3);
    scenario.set_design(&design);
    assert_eq!(scenario::validate(scenario::to_value(&scenario), catalog()).err(), None);
}

#[test]
fn each_mistake_names_its_cause() {
    for (overrides, expected) in [
        (json!({"users.mix": {"v1.got": 1}}), "problem-unknown-near"),
        (json!({"users.mix": {"v1": 0}}), "problem-design-empty-mix"),
        (json!({"global.regions": ["web", "web"]}), "problem-wire-region-twice"),
        (json!({"global.regions": ["web", "cache"]}), "problem-wire-region"),
        (json!({"global.calls": "web"}), "problem-design-regions"),
        (json!({"web.steps": [{"do": "call", "to": "api"}]}), "problem-design-steps-and-endpoints"),
        (json!({"web.v1.name": "v1.get"}), "problem-design-endpoint-twice"),
        (json!({"web.v1.get.1.timeout": "1s"}), "problem-alone"),
        (json!({"web.v1.get.1.2.to": "global"}), "problem-wire-cycle"),
        (json!({"web.v1.get.1.2.endpoint": "pay"}), "problem-wire-no-endpoints"),
        // Neither another endpoint's lookup nor a parallel one comes earlier.
        (json!({"web.v1.get.1.2.when": "miss"}), "problem-wire-miss"),
        (json!({"web.v1.get.1.2.repeat": 501}), "problem-wire-repeats"),
        (json!({"web.v1.get.1.2.repeat": 500, "users.rate": 1000}), "problem-design-calls"),
        (json!({"web.v1.get.1.2.two_phase": true}), "problem-wire-two-phase-once"),
        (json!({"web.v1.get.1.2.compensate": true, "web.v1.get.1.wait_for": 1}), "problem-wire-not-awaited"),
    ] {
        let mut scenario = documents::validate(&document());
        scenario.system.params.extend(overrides.as_object().expect("an object").clone());
        let problems = scenario::validate(scenario::to_value(&scenario), catalog()).expect_err(expected);
        assert_eq!(problems.list[0].message.id, expected, "{problems}");
    }
}
