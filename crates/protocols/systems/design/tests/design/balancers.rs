//! Tests a design's load balancers with writes, keys and abandoned requests.

use netsplit_lab::Experiment;
use netsplit_system_design::{Finding, SpanKind};
use netsplit_testkit::documents::run;
use serde_json::{Value, json};

use super::{design, index_of, run_of, totals};

/// Runs a shop whose payments take longer than the balancer waits.
fn slow_payments(balancer: &str, write_share: u32, mut params: Value) -> Experiment {
    params["response_timeout"] = "200ms".into();
    params["max_fails"] = 0.into();
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 10, "write_share": write_share}, "calls": "lb"},
        {"name": "lb", "system": balancer, "params": params, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": [{"do": "call", "to": "bank"}]},
        {"name": "bank", "system": "api", "params": {"work": "300ms"}}]);
    run(&design("2s", systems, json!([])))
}

fn resends(balancer: &str, write_share: u32, params: Value) -> bool {
    run_of(&slow_payments(balancer, write_share, params)).findings(Finding::ChargedTwice).count() > 0
}

#[test]
fn nginx_resends_reads_but_not_writes() {
    assert!(!resends("nginx", 1, json!({})));
    assert!(resends("nginx", 0, json!({})));
    assert!(resends("nginx", 1, json!({"retry_non_idempotent": true})));
    for hedge in ["hedged", "tied"] {
        assert!(!resends("nginx", 1, json!({"hedge": hedge})), "{hedge}");
    }
}

#[test]
fn haproxy_and_envoy_resend_writes_once_they_retry_timeouts() {
    for product in ["haproxy", "envoy"] {
        assert!(!resends(product, 1, json!({})), "{product}");
        assert!(resends(product, 1, json!({"retries": 1, "retry_on": "timeout"})), "{product}");
    }
}

#[test]
fn an_overloaded_service_drops_the_requests_that_nobody_is_waiting_for() {
    let successes = |abandoned: &str| {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 150, "timeout": "300ms"}, "calls": "lb"},
            {"name": "lb", "system": "envoy", "params": {"request_timeout": "250ms", "abandoned": abandoned}, "calls": "app"},
            {"name": "app", "system": "service", "nodes": 1,
             "params": {"workers": 1, "work": {"kind": "exponential", "mean": "10ms"}, "queue_limit": 0}}]);
        totals(&run(&design("4s", systems, json!([]))), "users").succeeded
    };
    // The service can handle 400 requests in this time.
    assert!(successes("finish") < 150);
    assert!(successes("deadline") > 300 && successes("cancel") > 300);
}

#[test]
fn a_canceled_request_stops_only_if_it_has_changed_nothing() {
    let later_calls = |first_step: Value| {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 10, "write_share": 1}, "calls": "lb"},
            {"name": "lb", "system": "envoy", "params": {"request_timeout": "50ms"}, "calls": "app"},
            {"name": "app", "system": "service", "steps": [first_step, {"do": "call", "to": "post"}]},
            {"name": "cache", "system": "cache", "params": {"work": "100ms"}},
            {"name": "bank", "system": "api", "params": {"work": "100ms"}},
            {"name": "post", "system": "api", "params": {"effect": "ship"}}]);
        totals(&run(&design("2s", systems, json!([]))), "post").calls
    };
    assert_eq!(later_calls(json!({"do": "look_aside", "to": "cache"})), 0);
    assert!(later_calls(json!({"do": "call", "to": "bank"})) > 10);
}

#[test]
fn a_tied_request_leaves_the_queue_of_a_slow_instance_and_runs_once() {
    let results = |hedge: &str| {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 40, "write_share": 0, "timeout": "600ms"}, "calls": "lb"},
            {"name": "lb", "system": "round_robin", "params": {"hedge": hedge}, "calls": "app"},
            {"name": "app", "system": "service", "params": {"workers": 1, "work": "10ms"}, "steps": [{"do": "call", "to": "bank"}]},
            {"name": "bank", "system": "api", "params": {"work": "1ms"}}]);
        let faults = json!([{"at": "0s", "kind": "slow", "node": "app.n1", "factor": 30}]);
        let experiment = run(&design("3s", systems, faults));
        (totals(&experiment, "users").failed, run_of(&experiment).findings(Finding::ChargedTwice).count())
    };
    assert!(results("off").0 > 30);
    assert_eq!(results("tied"), (0, 0));
}

#[test]
fn hashing_by_key_sends_one_key_to_one_instance() {
    for algorithm in ["maglev", "bounded_hash"] {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 20, "keys": 1}, "calls": "lb"},
            {"name": "lb", "system": algorithm, "calls": "app"},
            {"name": "app", "system": "service", "nodes": 4, "params": {"work": "1us"}}]);
        let mut document = design("1s", systems, json!([]));
        document["network"]["latency"] = "1us".into();
        let experiment = run(&document);
        let app = index_of(&experiment, "app");
        let served = run_of(&experiment)
            .ended_spans()
            .filter(|span| span.kind == SpanKind::Serve && usize::from(span.part) == app);
        let nodes: Vec<u32> = served.map(|span| span.node).collect();
        assert!(nodes.len() > 10 && nodes.iter().all(|node| *node == nodes[0]), "{algorithm}: {nodes:?}");
    }
}

#[test]
fn a_rate_limit_causes_no_retry_and_no_ejection() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 200}, "calls": "lb"},
        {"name": "lb", "system": "envoy", "params": {"retries": 2, "retry_on": "error", "outlier_errors": 5}, "calls": "api"},
        {"name": "api", "system": "service", "nodes": 2, "params": {"rate_limit": 10, "burst": 2}}]);
    let experiment = run(&design("5s", systems, json!([])));
    let [users, api] = ["users", "api"].map(|name| totals(&experiment, name));
    assert!(api.calls <= users.calls, "{api:?}, {users:?}");
    assert!((98..=104).contains(&users.succeeded), "{users:?}");
}

#[test]
fn a_retry_goes_where_the_product_sends_it() {
    let ring = json!({"lb_policy": "RING_HASH", "retry_on": "connect-failure", "max_retries": 100});
    let mut avoiding = ring.clone();
    avoiding["retry_host_predicate"] = json!("previous_hosts");
    for (product, params, has_failures) in [
        ("envoy", ring, true),
        ("envoy", avoiding, false),
        ("envoy", json!({"retry_on": "refused-stream", "retry_host_predicate": "previous_hosts"}), true),
        ("haproxy", json!({"balance": "uri", "option redispatch": 1}), true),
        ("haproxy", json!({"balance": "uri", "option redispatch": 1, "hash-type": "consistent"}), false),
    ] {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 50, "skew": 0, "retries": 0}, "calls": "lb"},
            {"name": "lb", "system": product, "params": params, "calls": "app"},
            {"name": "app", "system": "service", "nodes": 3}]);
        let faults = json!([{"at": "0s", "kind": "crash", "node": "app.n1"}]);
        let users = totals(&run(&design("1s", systems, faults)), "users");
        assert_eq!(users.failed > 0, has_failures, "{params}: {users:?}");
    }
}
