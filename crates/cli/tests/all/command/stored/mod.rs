//! Files that users have stored keep opening. Earlier versions made the files in this folder: if a test fails, fix the
//! code instead of replacing its file.

use std::fs;

use serde_json::Value;

use crate::command::{netsplit, small_scenario, stderr, stdout, temp_file};

fn stored(name: &str) -> String {
    format!("{}/tests/all/command/stored/{name}", env!("CARGO_MANIFEST_DIR"))
}

fn read(name: &str) -> String {
    fs::read_to_string(stored(name)).expect("the file exists")
}

/// Copies a stored file with one change, and returns the copy's path.
fn edited(name: &str, from: &str, to: &str) -> String {
    let text = read(name);
    assert!(text.contains(from), "{from} is missing from {name}");
    let label: String = to.chars().filter(char::is_ascii_alphanumeric).collect();
    temp_file(&format!("stored-{label}-{name}"), &text.replace(from, to))
}

/// Runs a command with `--json`, and returns its result and its standard error.
#[track_caller]
fn run_json(arguments: &[&str], exit_code: i32) -> (Value, String) {
    let output = netsplit(&[arguments, &["--json"]].concat());
    assert_eq!(output.status.code(), Some(exit_code), "{}", stderr(&output));
    (serde_json::from_slice(&output.stdout).expect("one JSON object"), stderr(&output))
}

#[track_caller]
fn assert_different_releases(a: &str, b: &str) {
    let output = netsplit(&["merge", a, b]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("run this scenario differently"), "{}", stderr(&output));
}

#[test]
fn sweep_parts_merge_if_they_agree_with_each_other() {
    let both = |from, to| ["sweep-a.jsonl", "sweep-b.jsonl"].map(|name| edited(name, from, to));
    let [a, b] = ["sweep-a.jsonl", "sweep-b.jsonl"].map(stored);
    let (expected, _) = run_json(&["merge", &a, &b], 0);
    assert_eq!(expected["verdicts"]["linearizable"]["kept"], 3);

    let [other_version_a, other_version_b] = both("\"0.1.0\"", "\"0.0.9\"");
    assert_eq!(run_json(&["merge", &other_version_a, &other_version_b], 0).0, expected);
    let (merged, notes) = run_json(&["merge", &a, &other_version_b], 0);
    assert!(merged == expected && notes.contains("(0.0.9, 0.1.0)"), "{notes}");

    let [other_engine_a, other_engine_b] = both("\"engine\":5", "\"engine\":4");
    assert_eq!(run_json(&["merge", &other_engine_a, &other_engine_b], 0).0, expected);
    assert_different_releases(&a, &other_engine_b);

    // The parts share a seed, for which a later release reports one more metric.
    let with_metric = edited("sweep-b.jsonl", "\"values\":{", "\"values\":{\"added\":1,");
    assert_eq!(run_json(&["merge", &a, &with_metric], 0).0["spreads"]["added"]["count"], 2);
}

#[test]
fn sweep_parts_with_different_definitions_are_not_averaged() {
    // A part with the current analysis version and other figures for seed 1, which both stored parts contain.
    let fresh = temp_file("stored-fresh.jsonl", "");
    let scenario = temp_file("stored-small.json", &small_scenario());
    let output = netsplit(&["sweep", &scenario, "--seeds", "0..1", "--out", &fresh]);
    assert!(output.status.success(), "{}", stderr(&output));
    let first_line = |text: String| serde_json::from_str::<Value>(text.lines().next().expect("a header"));
    let mut header = first_line(read("sweep-b.jsonl")).expect("JSON");
    header["analysis"] =
        first_line(fs::read_to_string(&fresh).expect("written")).expect("JSON")["analysis"].take();
    header["to"] = 2.into();
    let mut result: Value =
        serde_json::from_str(read("sweep-b.jsonl").lines().nth(1).expect("a seed")).expect("JSON");
    result["values"]["latency_ms.p99"] = 60.into();
    result["values"]["longest_write_outage_ms"] = 300.into();
    result["verdicts"]["live"] = "undecided".into();
    let new = temp_file("stored-new.jsonl", &format!("{header}\n{result}\n"));

    let [a, b] = ["sweep-a.jsonl", "sweep-b.jsonl"].map(stored);
    let (old, notes) = run_json(&["merge", &a, &b], 0);
    assert_eq!(old["spreads"]["latency_ms.p99"]["count"], 3);
    assert!(
        notes.contains("all parts come from an earlier release") && notes.contains("latency_ms.p99"),
        "{notes}"
    );
    assert_eq!(run_json(&["merge", &fresh], 0).1, "");
    let (mixed, notes) = run_json(&["merge", &a, &new, &b], 0);
    assert_eq!(mixed, run_json(&["merge", &new, &b, &a], 0).0);
    assert_eq!(mixed["spreads"]["latency_ms.p99"]["mean"], 60.0);
    assert_eq!(mixed["spreads"]["longest_write_outage_ms"]["mean"], 300.0);
    assert_eq!(mixed["spreads"]["operations.ok"], old["spreads"]["operations.ok"]);
    assert_eq!(mixed["verdicts"]["live"]["undecided"], 1);
    assert!(notes.contains("2 of the 3 seeds") && notes.contains("latency_ms.p99"), "{notes}");

    result["trace_hash"] = "0".repeat(32).into();
    let other_run = temp_file("stored-other-run.jsonl", &format!("{header}\n{result}\n"));
    assert!(stderr(&netsplit(&["merge", &a, &other_run])).contains("conflicting results for seed 1"));
}

#[test]
fn search_parts_merge_if_they_agree_with_each_other() {
    let [a, b] = ["search-a.json", "search-b.json"].map(stored);
    let (merged, _) = run_json(&["merge", &b, &a], 1);
    assert_eq!([&merged["seed"], &merged["runs"]], [5, 6]);
    assert_eq!(merged["headline"], "Three faults are enough to lose an acknowledged write");

    let scenario = r#"{"duration":"2s","system":{"algorithm":"raft","nodes":3},"workload":{"clients":1}}"#;
    let scenario = temp_file("stored-raft.json", scenario);
    let (current, _) =
        run_json(&["find", &scenario, "--promise", "durable", "--faults", "disk_lost", "--runs", "1"], 0);
    assert_eq!(current["search_id"], merged["search_id"]);
    let semantics = r#""semantics":{"engine":0,"algorithm":0},"search_id""#;
    let other_semantics = edited("search-b.json", "\"search_id\"", semantics);
    assert_different_releases(&temp_file("stored-search.json", &current.to_string()), &other_semantics);
    assert!(run_json(&["merge", &a, &other_semantics], 1).1.contains("do not record their semantics"));
}

#[test]
fn recordings_keep_their_history_and_verdict() {
    let (kafka, _) = run_json(&["maelstrom", "replay", &stored("recording-kafka.jsonl")], 1);
    assert_eq!([&kafka["operations"]["ok"], &kafka["failures"][0]["time"]], [22, 873_591_209]);
    assert_eq!(kafka["failures"][0]["id"], "committed_offset");

    // In this run, n1 read a message from n0 before it had answered init.
    let (echo, _) = run_json(&["maelstrom", "replay", &stored("recording-slow-init.jsonl")], 0);
    assert_eq!(echo["trace_hash"], "bfbfb5225659afcd9766978550512a00");
    assert!(echo["operations"]["ok"] == 6 && echo["warnings"][0].is_null(), "{echo}");
}

#[test]
fn a_recording_from_another_engine_opens_with_a_warning() {
    // The checksum covers the semantics numbers.
    let text = read("recording-slow-init.jsonl").replace("\"engine\":5", "\"engine\":4");
    let file = temp_file("stored-other-engine.jsonl", &text.replace("2b8bc055884cc870", "b9981246471691eb"));
    let (report, _) = run_json(&["maelstrom", "replay", &file], 0);
    assert_eq!(report["operations"]["ok"], 6);
    assert!(report["warnings"][0].as_str().is_some_and(|text| text.contains("other semantics")), "{report}");
}

#[test]
fn lesson_results_still_pass() {
    let output = netsplit(&["lesson", "--grade", &stored("lesson-results.txt")]);
    assert!(stderr(&output).contains("Submissions passed: 3 of 3"), "{}", stdout(&output));
}

#[test]
fn a_review_part_with_outdated_results_merges_with_a_current_one() {
    let header: Value = serde_json::from_str(read("review.jsonl").lines().next().unwrap()).unwrap();
    let design = temp_file("stored-review.json", &header["scenario"].to_string());
    let part = temp_file("stored-review.part", "");
    assert!(netsplit(&["review", &design, "--seeds", "1..2", "--out", &part]).status.success());
    let (merged, notes) = run_json(&["merge", &stored("review.jsonl"), &part], 0);
    assert!(notes.contains("repeats its runs"), "{notes}");
    assert_eq!(merged, run_json(&["review", &design, "--seeds", "0..2"], 0).0);
}
