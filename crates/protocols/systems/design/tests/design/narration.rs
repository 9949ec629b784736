//! Checks the rules that explanations of designs name, and the changes that they suggest.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::gallery;
use netsplit_lab::present::design::caption_beside_diagnosis;
use netsplit_lab::present::narration;
use netsplit_lab::teach::explanation::{Explanation, Question, explain};
use serde_json::{Value, json};

use super::design;

fn explain_worst(document: &str) -> Explanation {
    let scenario = netsplit_lab::scenario::read(document, catalog()).unwrap();
    explain(&scenario, &Question::Worst).unwrap()
}

fn suggests(explanation: &Explanation, setting: &str) -> bool {
    explanation.what_if.iter().any(|it| it.params.contains_key(setting) && !it.trade_off.is_empty())
}

/// A service with these settings, whose second endpoint is this one and gets all requests.
fn shop(params: Value, mut endpoint: Value, faults: Value) -> Value {
    endpoint["name"] = json!("GET /a");
    let endpoints = json!([{"name": "GET /", "steps": []}, endpoint]);
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 50}, "calls": "shop", "mix": {"GET /a": 1}},
        {"name": "shop", "system": "service", "nodes": 1, "params": params, "endpoints": endpoints},
        {"name": "stock", "system": "service", "nodes": 1},
        {"name": "db", "system": "postgresql", "nodes": 1, "params": {"cores": 16}},
    ]);
    design("5s", systems, faults)
}

#[test]
fn each_finding_has_its_own_rule_and_fix() {
    for (story, words, setting) in [
        ("orders-double-charge", "no idempotency key", "checkout.1.idempotency_key"),
        ("orders-saga", "only in memory", "orders.1.two_phase"),
        ("memcache-stale-set", "never expire", "cache.leases"),
        ("clicks-billed-twice", "before a checkpoint", "flink.sink"),
    ] {
        let explanation = explain_worst(gallery::document(story).unwrap());
        assert!(explanation.rule.contains(words) && suggests(&explanation, setting), "{explanation}");
    }
}

#[test]
fn each_limit_suggests_its_own_setting() {
    let read = json!({"steps": [{"do": "read", "to": "db", "query_time": "30ms"}]});
    for (params, endpoint, setting) in [
        (json!({}), json!({"rate_limit": 30}), "shop.GET /a.rate_limit"),
        (json!({"pool_size": 1, "pool_timeout": "50ms"}), read, "shop.pool_size"),
        (json!({"cpu": 0.04, "max_queue_wait": "50ms"}), json!({"work": "1ms"}), "shop.cpu"),
    ] {
        let explanation = explain_worst(&shop(params, endpoint, json!([])).to_string());
        assert!(suggests(&explanation, setting), "{explanation}");
    }
}

#[test]
fn a_silent_part_is_explained_by_the_timeout_of_a_nested_step() {
    let calls = json!([{"do": "read", "to": "db"}, {"do": "call", "to": "stock"}]);
    let endpoint = json!({"steps": [{"do": "parallel", "steps": calls}]});
    let pause = json!([{"at": "1s", "kind": "pause", "node": "stock"}]);
    let explanation = explain_worst(&shop(json!({}), endpoint, pause).to_string());
    assert_eq!(explanation.setting.as_ref().unwrap().id, "shop.GET /a.1.2.timeout", "{explanation}");
    // Failing fast saves no request that needs the call.
    assert!(explanation.fix.is_none() && explanation.prevention.contains("Circuit breaker"), "{explanation}");
}

#[test]
fn repeated_calls_that_violate_a_latency_objective_are_batched() {
    let endpoint = json!({"steps": [{"do": "read", "to": "db", "query_time": "10ms", "repeat": 5}]});
    let mut document = shop(json!({}), endpoint, json!([]));
    document["objectives"] = json!(["p50 < 40ms"]);
    let explanation = explain_worst(&document.to_string());
    assert!(suggests(&explanation, "shop.GET /a.1.repeat"), "{explanation}");
}

#[test]
fn refused_connections_suggest_pools_that_fit_the_server() {
    let endpoint = json!({"steps": [{"do": "read", "to": "db", "query_time": "100ms"}]});
    let mut document = shop(json!({"pool_size": 40}), endpoint, json!([]));
    document["systems"][3]["params"]["max_connections"] = json!(7);
    let explanation = explain_worst(&document.to_string());
    assert!(suggests(&explanation, "shop.pool_size"), "{explanation}");
}

#[test]
fn connections_to_a_former_primary_suggest_a_shorter_lifetime() {
    let endpoint = json!({"steps": [{"do": "write", "to": "db"}]});
    let mut document = shop(json!({"pool_size": 10, "pool_lifetime": "15s"}), endpoint, json!([]));
    document["duration"] = json!("22s");
    document["systems"][3]["nodes"] = json!(3);
    document["actions"] = json!([{"at": "2s", "kind": "promote", "node": "db.n2"}]);
    let explanation = explain_worst(&document.to_string());
    assert!(suggests(&explanation, "shop.pool_lifetime"), "{explanation}");
    assert!(!explanation.to_string().contains("Client retry"), "{explanation}");
}

#[test]
fn a_change_that_saves_most_requests_says_how_many() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 50}, "calls": "orders"},
        {"name": "orders", "system": "service", "params": {"pool_size": 10}, "steps": [{"do": "write", "to": "db"}]},
        {"name": "db", "system": "postgresql", "params": {"max_connections": 100}},
    ]);
    let actions = json!([{"at": "5s", "kind": "promote", "node": "db.n2"}]);
    let document =
        json!({"duration": "40s", "network": {"latency": "500us"}, "systems": systems, "actions": actions});
    let explanation = explain_worst(&document.to_string());
    let effect = &explanation.what_if[0].effect;
    assert!(effect.contains("Failed requests: ") && !effect.contains("More requests"), "{explanation}");
}

#[test]
fn changes_without_a_fault_are_judged_by_the_whole_run() {
    let endpoint = json!({"steps": [{"do": "read", "to": "db", "timeout": "5s", "query_time": "400ms"}]});
    let mut document = shop(json!({"workers": 20, "pool_size": 20, "queue_limit": 5}), endpoint, json!([]));
    document["systems"][3]["params"]["max_connections"] = json!(10);
    let explanation = explain_worst(&document.to_string());
    assert!(explanation.what_if[0].effect.starts_with("Failed requests: "), "{explanation}");
    assert!(!explanation.to_string().contains("first step"), "{explanation}");
}

#[test]
fn the_session_timeout_decides_a_backlog_after_a_consumers_crash() {
    let mut document: Value = serde_json::from_str(gallery::document("payment-saga").unwrap()).unwrap();
    document.as_object_mut().unwrap().retain(|key, _| ["seed", "network", "systems"].contains(&key.as_str()));
    document["duration"] = json!("110s");
    document["faults"] = json!([{"at": "10s", "for": "90s", "kind": "crash", "node": "saga.n1"}]);
    let explanation = explain_worst(&document.to_string());
    assert!(explanation.rule.contains("session"), "{explanation}");
}

#[test]
fn the_caption_beside_a_diagnosis_does_not_repeat_it() {
    let document = shop(json!({"workers": 1}), json!({"work": "100ms"}), json!([]));
    let run = netsplit_testkit::documents::run(&document);
    assert!(narration::caption(&run).statement.text.contains("bottleneck"), "{:?}", narration::caption(&run));
    assert!(!caption_beside_diagnosis(&run).statement.text.contains("bottleneck"));
}

#[test]
fn mild_queueing_that_violates_a_latency_objective_gets_more_capacity() {
    let mut document = shop(json!({"workers": 1}), json!({"work": "12ms"}), json!([]));
    document["objectives"] = json!(["p90 < 25ms"]);
    let explanation = explain_worst(&document.to_string());
    assert!(suggests(&explanation, "shop.workers") || suggests(&explanation, "shop.nodes"), "{explanation}");
}
