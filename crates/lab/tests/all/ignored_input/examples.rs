//! The effects of particular overrides, and the wording of the warnings.

use netsplit_lab::{Experiment, workbench_scenario};
use netsplit_protocols::registry;
use netsplit_testkit::{documents, stories};
use serde_json::{Value, json};

fn warnings(document: &Value) -> Vec<String> {
    documents::open(document).diagnostics().document_warnings()
}

fn only_warning(document: &Value) -> String {
    let [warning] = warnings(document).try_into().expect("one warning");
    warning
}

fn kafka(overrides: &Value) -> Value {
    json!({"duration": "2s", "system": {"algorithm": "kafka", "overrides": overrides}})
}

#[test]
fn one_broker_can_have_its_own_cpu_time() {
    let slow = kafka(&json!({"b1": {"service": "20ms"}}));
    let succeeded = |document: &Value| documents::run(document).report().metrics.operations.ok;
    assert!(succeeded(&slow) < succeeded(&kafka(&json!({}))));
    assert_eq!(warnings(&slow), [""; 0]);
}

#[test]
fn an_override_that_gets_a_warning_does_not_reach_its_node() {
    let plain = documents::run(&kafka(&json!({}))).trace_hash();
    for (params, reason) in [
        (json!({"acks": "1"}), "does not use a separate value for each node"),
        (json!({"processing": "1s"}), "only other kinds of node"),
    ] {
        let document = kafka(&json!({"b1": params, "b2": {}}));
        assert!(only_warning(&document).contains(reason), "{params}");
        assert_eq!(documents::run(&document).trace_hash(), plain, "{params}");
    }
}

#[test]
fn an_override_for_a_node_that_the_run_lacks_gets_a_warning() {
    let document = json!({
        "system": {"algorithm": "pbft", "overrides": {"c9": {"resend_interval": "20ms"}}},
        "operations": [{"at": "1s", "client": "c9", "f": "read"}],
    });
    assert!(warnings(&document).concat().contains("for c9 has no effect, because the run has no such node"));
}

#[test]
fn an_operation_of_a_client_that_the_run_lacks_gets_a_warning() {
    let read = |client: &str| json!({"at": "1s", "client": client, "f": "read"});
    let document = json!({"system": "raft", "operations": [read("c3"), read("c4"), read("c4")]});
    let warning = only_warning(&document);
    assert!(
        warning.starts_with("operations[1] is never sent, because the run has no client c4"),
        "{warning}"
    );
    let branch = json!({"name": "read", "from": "0s", "operations": [read("c4")]});
    assert!(
        only_warning(&json!({"system": "raft", "branches": [branch]}))
            .starts_with("branches[0].operations[0]")
    );
}

#[test]
fn a_workload_field_that_another_one_turns_off_gets_a_warning() {
    for (workload, reason) in [
        (json!({"rate": 7}), "workload.rate has no effect, because each client in a closed loop"),
        (json!({"mode": "open", "think": "1s"}), "workload.think has no effect"),
        (json!({"retry_budget": 0.1}), "because workload.retries is 0"),
        (json!({"clients": 0, "keys": 3}), "workload.keys has no effect, because the run has no clients"),
        (json!({"value_bytes": 1_000_000}), "because no system uses this setting"),
    ] {
        let warning = only_warning(&json!({"system": "raft", "workload": workload}));
        assert!(warning.contains(reason), "{warning}");
    }
}

#[test]
fn a_field_that_only_the_compared_run_uses_gets_no_warning() {
    let mut document = json!({"system": "round_robin", "workload": {"keys": 1000}});
    assert!(only_warning(&document).contains("treats all keys alike"));
    document["compare"] = json!({"algorithm": "maglev"});
    assert_eq!(warnings(&document), [""; 0]);
}

#[test]
fn a_new_scenario_has_no_unused_fields() {
    for algorithm in registry::algorithms().filter(|it| it.start.rate > 0.0 || !it.start.params.is_empty()) {
        let run = stories::open(&workbench_scenario(algorithm.pattern.id, algorithm.id));
        assert!(!run.diagnostics().document_warnings().concat().contains("no effect"), "{}", algorithm.id);
    }
}

/// Runs one operation whose first reply is lost.
fn with_lost_reply(function: &str, retries: u32) -> Experiment {
    documents::run(&json!({
        "system": {"algorithm": "crdt_counter", "nodes": 2}, "duration": "200ms", "network": {"latency": "10ms"},
        "workload": {"timeout": "50ms", "retries": retries, "start": "1s"},
        "operations": [{"at": "10ms", "client": "c1", "f": function, "key": "likes"}],
        "faults": [{"at": "15ms", "for": "20ms", "kind": "one_way", "link": "n1>c1"}],
    }))
}

#[test]
fn a_write_that_its_client_does_not_retry_gets_a_warning() {
    let warnings =
        |function, retries| with_lost_reply(function, retries).diagnostics().run_warnings().concat();
    assert!(warnings("add", 1).starts_with("c1 gave up on a write at"), "{}", warnings("add", 1));
    assert_eq!(warnings("add", 0), "");
    assert_eq!(warnings("read", 1), "");
}

#[test]
fn a_backend_keeps_to_its_own_connection_limit() {
    let succeeded = |params: Value, overrides: Value| {
        let system =
            json!({"algorithm": "round_robin", "nodes": 2, "params": params, "overrides": overrides});
        let workload = json!({"clients": 20, "think": "0s", "timeout": "10s"});
        let document = json!({"system": system, "workload": workload, "duration": "10s", "network": {"latency": "10us"}});
        documents::run(&document).report().metrics.operations.ok
    };
    // Each open connection completes ten requests per second.
    let params = json!({"service": "100ms", "workers": 20, "maxconn": 1});
    assert!((195..=200).contains(&succeeded(params.clone(), json!({}))));
    assert!((490..=500).contains(&succeeded(params, json!({"b2": {"maxconn": 4}}))));
}

#[test]
fn one_backend_can_have_its_own_health_checks() {
    let failed = |params: Value, overrides: Value| {
        let document = json!({
            "system": {"algorithm": "round_robin", "params": params, "overrides": overrides},
            "duration": "4s",
            "workload": {"mode": "open", "rate": 100},
            "faults": [{"at": "1s", "kind": "crash", "node": "b2"}],
        });
        assert_eq!(warnings(&document), [""; 0]);
        documents::run(&document).report().metrics.operations.failed
    };
    let unchecked = failed(json!({}), json!({}));
    for check in [json!({"max_fails": 2, "fail_timeout": "30s"}), json!({"inter": 100, "fall": 2})] {
        assert!(failed(json!({}), json!({"b2": check})) < unchecked / 4, "{check}");
        assert!(failed(json!({}), json!({"b1": check})) > unchecked / 2, "{check}");
    }
    assert_eq!(failed(json!({"max_fails": 2}), json!({"b2": {"max_fails": 0}})), unchecked);
}

#[test]
fn an_override_of_a_health_check_that_is_off_gets_a_warning() {
    for own in [json!({"rise": 5}), json!({"fail_timeout": "30s"})] {
        let document = json!({"system": {"algorithm": "round_robin", "overrides": {"b2": own}}});
        let warnings = warnings(&document);
        assert!(matches!(&warnings[..], [only] if only.contains("has no effect on b2")), "{warnings:?}");
    }
}
