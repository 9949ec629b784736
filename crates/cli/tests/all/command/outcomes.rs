//! A property that is violated, excused or undecided never looks as if it held.

use serde_json::{Value, json};

use super::{netsplit, partition_scenario, stderr, stdout, temp_file};
use crate::documents::parse_json;

/// A run without requests, which cannot decide a property that the system does not guarantee either.
fn idle() -> Value {
    json!({"duration": "1s", "system": "single_leader", "workload": {"start": "1s"}, "expect": ["linearizable"]})
}

#[test]
fn an_undecided_expectation_exits_with_3_and_an_excused_one_warns() {
    let few_requests = json!({"duration": "1s", "expect": ["p99 < 1s"], "systems": [
        {"name": "users", "system": "users", "params": {"rate": 5}, "calls": "shop"},
        {"name": "shop", "system": "service"}]});
    let lost_disks = json!({"duration": "3s", "system": {"algorithm": "raft", "nodes": 3}, "expect": ["durable"],
        "faults": [{"at": "1500ms", "kind": "disk_lost", "all": true}]});
    for (document, code, message) in [
        (few_requests, 3, "undecided: p99 < 1s"),
        (idle(), 3, "undecided: linearizable"),
        (lost_disks, 0, "warning: assumption not met: durable"),
    ] {
        let (path, part) = (temp_file("unmet.json", &document.to_string()), temp_file("unmet.jsonl", ""));
        assert!(netsplit(&["sweep", &path, "--seeds=1..2", "--out", &part]).status.success());
        for arguments in [&["run", &path][..], &["sweep", &path, "--seeds=1..2"], &["merge", &part]] {
            let output = netsplit(arguments);
            assert!(output.status.code() == Some(code) && stderr(&output).contains(message), "{output:?}");
        }
    }
}

#[test]
fn a_pool_that_is_too_small_for_an_ejection_fails_the_expectation() {
    for (nodes, code, verdict) in [(9, 1, "not guaranteed, violated in this run"), (10, 0, "held")] {
        let document = json!({"duration": "12s", "expect": ["survives_backend_failure"],
            "workload": {"mode": "open", "rate": 40},
            "system": {"algorithm": "round_robin", "preset": "envoy", "nodes": nodes,
                "overrides": {"b2": {"error_from": "1s"}}}});
        let output = netsplit(&["run", &temp_file("small-pool.json", &document.to_string())]);
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        assert!(stdout(&output).contains(&format!("survives_backend_failure ({verdict})")), "{output:?}");
    }
}

#[test]
fn a_request_that_fails_after_its_write_has_an_unknown_outcome() {
    let history = temp_file("reset.jsonl", "");
    let text = stdout(&netsplit(&["run", "gallery:orders-dual-write", "--history", &history]));
    assert!(text.contains("refused or reset: "), "{text}");
    let history = std::fs::read_to_string(history).expect("the file is accessible");
    let types: Vec<Value> = history.lines().map(|line| parse_json(line)["type"].clone()).collect();
    assert!(types.contains(&json!("info")) && !types.contains(&json!("fail")));
}

#[test]
fn a_diagnosis_groups_the_digits_of_a_rate() {
    let document = json!({"duration": "3s", "systems": [
        {"name": "users", "system": "users", "params": {"rate": 1400}, "calls": "shop"},
        {"name": "shop", "system": "service", "params": {"workers": 2, "work": "10ms"}}]});
    let text = stdout(&netsplit(&["run", &temp_file("high-rate.json", &document.to_string())]));
    assert!(text.contains("arriving at up to 1,"), "{text}");
}

#[test]
fn a_sweep_counts_the_violations_of_a_property_that_is_not_guaranteed() {
    let path = temp_file("unpromised.json", &partition_scenario(&[]));
    let text = stdout(&netsplit(&["sweep", &path, "--seeds=0..2"]));
    assert!(text.contains("linearizable: not guaranteed in 2 of 2 runs (violated in 2)"), "{text}");
    let summary = parse_json(&stdout(&netsplit(&["sweep", &path, "--seeds=0..2", "--json"])));
    assert_eq!(summary["violations"]["linearizable"], 2);
    assert_eq!(summary["violations"]["eventual"], 0);
}

#[test]
fn a_sweep_does_not_suggest_that_an_invariant_is_guaranteed_in_some_runs() {
    let scenario = json!({
        "duration": "1s", "workload": {"keys": 1},
        "network": {"latency": {"kind": "exponential", "mean": "20ms"}},
        "system": {"algorithm": "quorum_registers", "params": {"r": 1, "w": 1}},
    });
    let path = temp_file("sometimes.json", &scenario.to_string());
    let text = stdout(&netsplit(&["sweep", &path, "--seeds=0..8"]));
    assert!(text.contains("tags_rise: violated in 4 of 8 runs (not guaranteed)"), "{text}");
}

#[test]
fn compare_says_that_a_property_is_undecided() {
    let (a, b) =
        (temp_file("stale.json", &partition_scenario(&[])), temp_file("idle.json", &idle().to_string()));
    let text = stdout(&netsplit(&["compare", &a, &b]));
    assert!(text.contains("violated in A, undecided in B"), "{text}");
    let result = parse_json(&stdout(&netsplit(&["compare", &a, &b, "--json"])));
    let expected = json!({"promise": "linearizable", "a": "never_promised", "b": "undecided"});
    assert!(result["outcomes"].as_array().unwrap().contains(&expected), "{result}");
}
