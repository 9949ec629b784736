//! Where each product sends a retry.

use netsplit_lab::Experiment;
use netsplit_lab::present::narration::caption;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// Four backends, of which b2 refuses connections from 1 s on, without a health check that would notice.
fn pool(preset: &str, mut params: Value) -> Value {
    params["service"] = json!("10ms");
    params.as_object_mut().expect("an object").entry("check_interval").or_insert(json!("0s"));
    json!({
        "duration": "6s", "network": {"latency": "1ms"},
        "system": {"preset": preset, "nodes": 4, "params": params},
        "workload": {"mode": "open", "rate": 40, "clients": 16, "timeout": "5s"},
        "faults": [{"at": "1s", "kind": "crash", "node": "b2"}],
    })
}

/// The number of whole seconds that the slowest finished request took.
fn longest_wait(experiment: &Experiment) -> u64 {
    let requests = results::completed(experiment, 0..Nanos::MAX);
    requests.iter().map(|request| request.ended - request.began).max().expect("a request") / SECOND
}

#[test]
fn envoy_may_retry_the_same_host_unless_it_has_a_predicate() {
    let policy = json!({"retry_on": "connect-failure", "num_retries": 1});
    let mut params = json!({"lb_policy": "RANDOM", "max_retries": 100, "retry_policy": policy});
    let run = documents::run(&pool("envoy", params.clone()));
    // A quarter of the requests are retried, and a quarter of those reach b2 again.
    let (retries, failures) = (results::counter(&run, "retries") as f64, results::errors(&run) as f64);
    assert!((0.1..0.4).contains(&(failures / retries)), "{failures} of {retries}");

    params["retry_policy"]["retry_host_predicate"] =
        json!([{"name": "envoy.retry_host_predicates.previous_hosts"}]);
    assert_eq!(results::errors(&documents::run(&pool("envoy", params))), 0);
}

#[test]
fn envoy_retries_a_refused_connection_only_if_a_condition_covers_it() {
    for (conditions, is_retried) in [
        ("refused-stream", false),
        ("retriable-4xx,unavailable,503", false),
        ("connect-failure,refused-stream,unavailable,cancelled,retriable-status-codes", true),
        ("reset-before-request", true),
        ("reset", true),
        ("gateway-error", true),
    ] {
        let mut document = pool("envoy", json!({"retry_on": conditions}));
        document["duration"] = json!("2s");
        assert_eq!(results::counter(&documents::run(&document), "retries") > 0, is_retried, "{conditions}");
    }
}

#[test]
fn haproxy_retries_a_hashed_or_sticky_server_before_it_redispatches() {
    let consistent = json!({"balance": "source", "hash-type": "consistent"});
    // The settings, the argument of `option redispatch`, whether requests fail, and the longest wait in seconds.
    for (mut params, redispatch, has_failures, wait) in [
        (json!({"balance": "source"}), json!(true), true, 2),
        (consistent.clone(), json!(true), false, 2),
        (consistent, json!(1), false, 0),
        (json!({"cookie": "SERVER insert"}), json!(true), false, 2),
        (json!({"balance": "roundrobin"}), json!(true), false, 0),
        (json!({"balance": "leastconn"}), json!(true), false, 0),
    ] {
        params["option redispatch"] = redispatch;
        let run = documents::run(&pool("haproxy", params.clone()));
        assert_eq!((results::errors(&run) > 0, longest_wait(&run)), (has_failures, wait), "{params}");
    }
}

#[test]
fn haproxy_leaves_a_hashed_server_as_soon_as_it_is_down() {
    let params = json!({"balance": "source", "option redispatch": true, "check_interval": "100ms"});
    let run = documents::run(&pool("haproxy", params));
    assert_eq!((results::errors(&run), longest_wait(&run)), (0, 1));
}

#[test]
fn the_caption_says_why_retries_do_not_help() {
    for (preset, params, reason) in [
        ("haproxy", json!({"balance": "source", "option redispatch": true}), "picks b2 again"),
        (
            "envoy",
            json!({"lb_policy": "RANDOM", "retry_on": "5xx", "outlier_detection": false}),
            "can end up there again",
        ),
    ] {
        let caption = caption(&documents::run(&pool(preset, params)));
        assert!(caption.statement.text.contains(reason), "{caption:?}");
    }
}

#[test]
fn a_hash_of_the_key_spreads_one_clients_requests() {
    for (key, has_both_outcomes) in [("$remote_addr", false), ("$request_uri", true)] {
        let mut document = pool("nginx", json!({"hash": key, "max_fails": 0, "retries": 0}));
        (document["workload"]["clients"], document["workload"]["keys"]) = (json!(1), json!(100));
        let (successes, failures) = results::successes_and_failures(&documents::run(&document), 2..6);
        assert_eq!(successes > 0 && failures > 0, has_both_outcomes, "{key}");
    }
}
