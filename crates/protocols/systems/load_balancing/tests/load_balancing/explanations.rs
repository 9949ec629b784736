//! Explanations name the real cause, and offer only what the chosen product has, under its own name.

use netsplit_lab::present::narration::caption;
use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents;
use serde_json::{Value, json};

fn document(preset: &str, nodes: u32, params: &Value, faults: &Value) -> Value {
    let document = json!({
        "duration": "8s", "faults": faults, "workload": {"mode": "open", "rate": 20, "timeout": "4s"},
        "system": {"preset": preset, "nodes": nodes, "params": {"service": "5ms"}},
    });
    documents::with_params(document, params)
}

fn crash(nodes: &[&str], duration: &str) -> Value {
    json!([{"at": "1s", "for": duration, "kind": "crash", "nodes": nodes}])
}

#[track_caller]
fn assert_explains(document: &Value, says: &[&str], omits: &[&str]) {
    let text = explain(&documents::validate(document), &Question::Worst).expect("an explanation").to_string();
    says.iter().for_each(|words| assert!(text.contains(words), "lacks “{words}”:\n{text}"));
    omits.iter().for_each(|words| assert!(!text.contains(words), "says “{words}”:\n{text}"));
}

#[test]
fn a_timeout_below_the_service_time_has_the_name_that_the_product_gives_it() {
    let names =
        [("nginx", "proxy_read_timeout"), ("haproxy", "timeout server"), ("envoy", "per_try_timeout")];
    let mut hashes = Vec::new();
    for (product, name) in names {
        let params =
            json!({"product": product, "service": "300ms", "workers": 20, "response_timeout": "200ms"});
        let run = documents::run_until(&document("haproxy", 2, &params, &json!([])), 2 * SECOND);
        let caption = caption(&run);
        assert_eq!(caption.id, "why-lb-short-timeout");
        assert_eq!(caption.statement.setting.expect("a setting").name, name);
        hashes.push(run.trace_hash());
    }
    assert!(hashes.iter().all(|hash| *hash == hashes[0]), "the product changes the run");
}

#[test]
fn nginx_does_not_take_out_its_only_server() {
    assert_explains(
        &document("nginx", 1, &json!({}), &crash(&["b1"], "2s")),
        &["b1"],
        &["is unavailable for"],
    );
}

#[test]
fn nginx_is_not_offered_a_panic_threshold_or_active_checks() {
    let document = document("nginx", 3, &json!({}), &crash(&["b1", "b2", "b3"], "500ms"));
    assert_explains(&document, &["What if: fail_timeout"], &["anic", "Health check"]);
}

#[test]
fn haproxy_is_offered_redispatch_alone() {
    let document = document("haproxy", 2, &json!({}), &crash(&["b1"], "6s"));
    let says = ["on the same backend", "What if: option redispatch off → on\n"];
    assert_explains(&document, &says, &["num_retries", "Retry on"]);
}

#[test]
fn envoy_is_offered_a_lower_panic_threshold() {
    let params = json!({"check_interval": "200ms"});
    let document = document("envoy", 4, &params, &crash(&["b1", "b2", "b3"], "7s"));
    assert_explains(&document, &["What if: healthy_panic_threshold 50 → 25"], &[]);
}

#[test]
fn a_request_that_is_not_idempotent_is_not_retried() {
    let mut document = document("nginx", 2, &json!({"non_idempotent": 50, "retry_on": "error"}), &json!([]));
    document["system"]["params"]["max_fails"] = json!(0);
    document["system"]["overrides"] = json!({"b1": {"error_from": "1s"}});
    assert_explains(&document, &["if they are not idempotent", "non-idempotent requests off → on"], &[]);
}

#[test]
fn round_robin_with_a_slow_backend_is_offered_least_connections() {
    let faults = json!([{"at": "1s", "kind": "slow", "node": "b1", "factor": 200}]);
    assert_explains(&document("nginx", 3, &json!({}), &faults), &["→ Least connections"], &[]);
}
