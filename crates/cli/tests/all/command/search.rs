//! Tests of `find` and `shrink`, and of `merge` on the results of `find`.

use std::path::Path;
use std::process::Output;

use serde_json::{Value, json};

use crate::command::{netsplit, stderr, stdout, temp_file};

/// The options of a search that succeeds within a few runs: Raft cannot survive the loss of most of its disks.
const LOSE_DISKS: [&str; 4] = ["--promise", "durable", "--faults", "disk_lost"];

/// Writes a short Raft scenario with these faults, and returns its path.
fn raft_file(name: &str, faults: Value) -> String {
    let scenario = json!({
        "duration": "2s",
        "system": {"algorithm": "raft", "nodes": 3},
        "workload": {"clients": 1},
        "faults": faults,
    });
    temp_file(&format!("search-{name}.json"), &scenario.to_string())
}

/// A path at which there is no file.
fn unused_path(name: &str) -> String {
    let path = temp_file(&format!("search-{name}.json"), "");
    std::fs::remove_file(&path).expect("the file exists");
    path
}

fn find(scenario: &str, options: &[&str], more_options: &[&str]) -> Output {
    netsplit(&[&["find", scenario][..], options, more_options].concat())
}

/// Checks the exit code, and parses standard output.
fn json_of(output: &Output, code: i32) -> Value {
    assert_eq!(output.status.code(), Some(code), "{}", stderr(output));
    serde_json::from_slice(&output.stdout).expect("one JSON object")
}

fn assert_bad_input(output: &Output, cause: &str) {
    assert_eq!(output.status.code(), Some(2), "{cause}: {}", stdout(output));
    assert!(stderr(output).contains(cause), "{cause}: {}", stderr(output));
    assert_eq!(stdout(output), "");
}

/// The grade that `netsplit run` gives to durability.
fn durability_grade(scenario: &str) -> Value {
    let report = json_of(&netsplit(&["run", scenario, "--json"]), 0);
    let verdicts = report["verdicts"].as_array().expect("a list");
    verdicts.iter().find(|verdict| verdict["promise"] == "durable").expect("a verdict")["verdict"].clone()
}

fn read_json(path: &str) -> Value {
    serde_json::from_str(&std::fs::read_to_string(path).expect("the file exists")).expect("JSON")
}

/// Saves the result of searching these seeds, and returns the file's path.
fn search_part(name: &str, scenario: &str, options: &[&str], seeds: &str) -> String {
    let output = find(scenario, options, &["--seeds", seeds, "--json"]);
    temp_file(&format!("search-{name}-{seeds}.json"), &stdout(&output))
}

#[test]
fn find_reports_a_violation_that_run_reproduces() {
    let (scenario, out) = (raft_file("found", json!([])), unused_path("found-out"));
    let result = json_of(&find(&scenario, &LOSE_DISKS, &["--runs", "40", "--out", &out, "--json"]), 1);
    assert_eq!(result["found"], true);
    assert_eq!(result["runs"], result["seed"].as_u64().expect("a seed") + 1);
    assert_eq!(result["promise"], "durable");
    assert_eq!(result["grade"], "assumption_broken");
    assert_eq!(result["seeds"], json!({"from": 0, "to": 40}));
    assert_eq!(result["coverage"]["outside_faults"], json!(["disk_lost"]));
    assert_eq!(result["headline"], result["scenario"]["title"]);
    assert_eq!(result["after"]["faults"], result["scenario"]["faults"].as_array().expect("a list").len());
    assert!(result["steps"][0]["at_ns"].is_u64() && result["steps"][0]["text"].is_string(), "{result}");

    assert_eq!(read_json(&out), result["scenario"]);
    assert_eq!(durability_grade(&out), "assumption_broken");
    assert_eq!(durability_grade(result["link"].as_str().expect("a link")), "assumption_broken");
}

#[test]
fn find_explains_a_violation_and_says_when_it_leaves_the_assumptions() {
    let output = find(&raft_file("text", json!([])), &LOSE_DISKS, &["--runs", "40"]);
    assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
    let (text, note) = (stdout(&output), stderr(&output));
    for part in ["Found a violation after ", "\n  1. ", "\ndurable: assumption not met\n", "\n#s=1."] {
        assert!(text.contains(part), "{part}: {text}");
    }
    assert!(note.contains("goes outside the assumptions, because disk_lost can break"), "{note}");
}

#[test]
fn find_prints_the_same_result_for_any_number_of_jobs() {
    let scenario = raft_file("jobs", json!([]));
    let search = |jobs: &str| find(&scenario, &LOSE_DISKS, &["--runs", "40", "--jobs", jobs, "--json"]);
    let (serial, parallel) = (search("1"), search("3"));
    assert_eq!(json_of(&serial, 1)["found"], true);
    assert_eq!(stdout(&serial), stdout(&parallel));
}

#[test]
fn find_says_what_it_tried_if_it_finds_nothing() {
    let (scenario, out) = (raft_file("nothing", json!([])), unused_path("nothing-out"));
    let options = ["--promise", "durable", "--runs", "4", "--out", out.as_str()];
    let result = json_of(&find(&scenario, &options, &["--json"]), 0);
    assert_eq!(result["found"], false);
    assert_eq!(result["runs"], 4);
    assert_eq!(result["promise"], "durable");
    for field in ["seed", "grade", "scenario"] {
        assert_eq!(result.get(field), Some(&Value::Null), "{field}");
    }

    let output = find(&scenario, &options, &[]);
    let text = stdout(&output);
    assert!(output.status.success() && text.starts_with("No violation found in 4 runs"), "{text}");
    assert!(text.contains("not proof") && text.contains("Not tried:\n  faults: disk_lost"), "{text}");
    assert!(!stderr(&output).contains("outside the assumptions"), "{}", stderr(&output));
    assert!(!Path::new(&out).exists());
}

#[test]
fn find_names_the_cause_of_bad_input() {
    let scenario = raft_file("bad", json!([]));
    let in_missing_folder = format!("{}/out.json", unused_path("folder"));
    for (options, cause) in [
        (["--promise", "durabel"], "no guarantee or invariant \"durabel\""),
        (["--faults", "crash,meteor"], "\"meteor\" is not a kind of fault"),
        (["--runs", "0"], "--runs"),
        (["--seeds", "5..5"], "is empty"),
        (["--seeds", "0..2000000000"], "at most"),
        (["--from", "3s"], "the run ends at 2s"),
        (["--out", in_missing_folder.as_str()], "its folder does not exist"),
    ] {
        assert_bad_input(&find(&scenario, &options, &[]), cause);
    }
}

#[test]
fn merged_parts_equal_one_search() {
    let scenario = raft_file("merge", json!([]));
    let whole = find(&scenario, &LOSE_DISKS, &["--seeds", "0..40", "--json"]);
    let seed = json_of(&whole, 1)["seed"].as_u64().expect("a seed");
    let part = |from: u64, to: u64| search_part("merge", &scenario, &LOSE_DISKS, &format!("{from}..{to}"));
    // Seed 0 adds no faults, so the first part is not empty. The last part usually has a violation of its own.
    let (before, failing, after) = (part(0, seed), part(seed, seed + 1), part(seed + 1, 40));

    // PowerShell's `>` operator writes UTF-16.
    let text = format!("\u{feff}{}", std::fs::read_to_string(&failing).expect("the file exists"));
    let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    std::fs::write(&failing, utf16).expect("the file is writable");

    let merged = netsplit(&["merge", &after, &failing, &before, "--json"]);
    assert_eq!(merged.status.code(), Some(1), "{}", stderr(&merged));
    assert_eq!(stdout(&merged), stdout(&whole));
    // The seeds after the failing one cannot change the result, but those before it can.
    assert_eq!(
        stdout(&netsplit(&["merge", &before, &failing, "--seeds", "0..40", "--json"])),
        stdout(&whole)
    );
    let without_start = netsplit(&["merge", &failing, "--seeds", "0..40"]);
    assert_bad_input(&without_start, &format!("missing seeds: 0..{seed}."));
}

#[test]
fn merge_reports_gaps_and_parts_that_do_not_belong() {
    let scenario = raft_file("gaps", json!([]));
    let [first, second, third] =
        ["0..1", "1..2", "2..3"].map(|seeds| search_part("gaps", &scenario, &[], seeds));
    let merged = json_of(&netsplit(&["merge", &first, &second, &third, "--json"]), 0);
    assert_eq!(merged["found"], false);
    assert_eq!(merged["runs"], 3);

    assert_bad_input(&netsplit(&["merge", &first, &third, "--seeds", "0..5"]), "missing seeds: 1..2, 3..5.");
    let other = search_part("other", &scenario, &["--faults", "crash"], "1..2");
    assert_bad_input(&netsplit(&["merge", &first, &other]), "does not match");
    let truncated = temp_file("search-truncated.json", "{\"found\": false,");
    assert_bad_input(&netsplit(&["merge", &truncated, &first]), "not the complete output");
}

#[test]
fn shrink_keeps_only_the_fault_that_matters() {
    let faults = json!([
        {"at": "500ms", "kind": "slow", "node": "n2", "for": "100ms"},
        {"at": "1200ms", "kind": "disk_lost", "nodes": ["n1", "n2", "n3"]},
    ]);
    let (scenario, out) = (raft_file("shrink", faults), unused_path("shrink-out"));
    let result =
        json_of(&netsplit(&["shrink", &scenario, "--promise", "durable", "--out", &out, "--json"]), 0);
    assert_eq!(result["promise"], "durable");
    assert_eq!(result["before"]["faults"], 2);
    assert_eq!(result["after"]["faults"], 1);
    assert_eq!(result["scenario"]["faults"][0]["kind"], "disk_lost");
    assert_eq!(read_json(&out), result["scenario"]);
    assert_eq!(durability_grade(&out), result["grade"]);

    // Without --promise, it picks the violation by itself.
    let text = stdout(&netsplit(&["shrink", &scenario]));
    assert!(text.starts_with("Shrunk from 2 faults and a random workload in 2 s to 1 fault"), "{text}");
}

#[test]
fn shrink_needs_a_violation() {
    let (scenario, out) = (raft_file("holds", json!([])), unused_path("holds-out"));
    assert_bad_input(&netsplit(&["shrink", &scenario, "--out", &out]), "violates no guarantee");
    assert_bad_input(
        &netsplit(&["shrink", &scenario, "--promise", "durable"]),
        "does not violate \"durable\"",
    );
    assert_bad_input(&netsplit(&["shrink", &scenario, "--promise", "durabel"]), "Choose one of");
    assert!(!Path::new(&out).exists());
}

#[test]
fn undecided_runs_are_no_evidence() {
    let scenario = temp_file("search-one-copy.json", r#"{"duration": "3s", "system": "consistent_hashing"}"#);
    let output = find(&scenario, &LOSE_DISKS, &["--runs", "6"]);
    let text = stdout(&output);
    assert_eq!(output.status.code(), Some(3), "{text}");
    assert!(text.contains("inconclusive") && !text.contains("evidence"), "{text}");

    let whole = json_of(&find(&scenario, &LOSE_DISKS, &["--runs", "6", "--json"]), 3);
    let runs = &whole["undecided"][0]["runs"];
    assert!(text.contains(&format!("Undecided:\n  durable, in {runs} of 6 runs.")), "{text}");
    let [first, second, overlapping] =
        ["0..3", "3..6", "2..5"].map(|seeds| search_part("undecided", &scenario, &LOSE_DISKS, seeds));
    assert_eq!(json_of(&netsplit(&["merge", &second, &first, &second, "--json"]), 3), whole);
    assert_bad_input(&netsplit(&["merge", &first, &overlapping]), "the seeds 2..3");
}

#[test]
fn a_guarantee_that_the_clients_never_use_is_listed_but_fails_only_a_search_for_it() {
    let document = json!({"duration": "2s", "system": "raft", "workload": {"read_share": 1}});
    let scenario = temp_file("search-only-reads.json", &document.to_string());
    let result = json_of(&find(&scenario, &["--runs", "2", "--json"], &[]), 0);
    assert_eq!(result["undecided"][0]["promise"], "durable", "{result}");
    assert!(stdout(&find(&scenario, &["--runs", "2"], &[])).contains("The undecided runs are no evidence"));
    let named = json_of(&find(&scenario, &["--runs", "2", "--json"], &["--promise", "durable"]), 3);
    assert_eq!(named["inconclusive"], true);
}
