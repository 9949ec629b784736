//! Tests of handwritten scenario files: shorthands, warnings, `--set`, and what `run` and `sweep` report.

use std::io::Write as _;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

/// Runs the command with `input` on standard input. Returns its exit code, standard output and standard error.
pub(crate) fn netsplit(arguments: &[&str], input: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the binary starts");
    child.stdin.take().expect("stdin is piped").write_all(input.as_bytes()).expect("the process reads stdin");
    let output = child.wait_with_output().expect("the process exits");
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (output.status.code().expect("the process has an exit code"), text(&output.stdout), text(&output.stderr))
}

pub(crate) fn parse_json(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_else(|error| panic!("{error}: {text}"))
}

const FAILOVER: &str = r#"// See https://raft.github.io
{
  "system": "raft",
  "duration": "3s500ms",
  "faults": [
    {"at": "2s", "kind": "crash", "node": "leader"}, /* never restarted */
    {"at": "1m30s", "kind": "crash", "node": "n1"},
  ],
}"#;

#[test]
fn warnings_do_not_affect_the_exit_code() {
    let (status, out, _) = netsplit(&["validate", "-"], FAILOVER);
    assert_eq!(status, 0);
    assert!(out.starts_with("warning: faults[1] is scheduled for 90s") && out.ends_with("/ raft\n"), "{out}");
    let (status, out, _) =
        netsplit(&["validate", "-", "--json"], r#"{"system": "raft", "seed": 1, "seed": 2}"#);
    let warnings = ["seed appears more than once. Only the last value is used."];
    let expected =
        json!({"valid": true, "pattern": "leader_election", "algorithm": "raft", "warnings": warnings});
    assert_eq!((status, parse_json(&out)), (0, expected));
}

#[test]
fn run_reports_the_leader_and_the_write_outage() {
    let (status, out, error) = netsplit(&["run", "-"], FAILOVER);
    assert!(status == 0 && error.starts_with("warning: faults[1]"), "{error}");
    assert!(out.contains("longest write outage: ") && out.contains("the leader at "), "{out}");
    let report = parse_json(&netsplit(&["run", "-", "--json"], FAILOVER).1);
    assert!(report["metrics"]["longest_write_outage_ms"].as_f64().is_some_and(|ms| ms > 150.0), "{report}");
    assert_eq!(report["leader_faults"][0]["at_ns"], 2_000_000_000);
}

#[test]
fn run_reports_the_required_operator_action() {
    let file = r#"{"system": "postgres", "duration": "10s", "faults": [{"at": "1s", "kind": "crash", "node": "leader"}]}"#;
    let (_, out, _) = netsplit(&["run", "-"], file);
    assert!(out.contains("operator action required: ") && out.contains(r#"(action "promote" on n"#), "{out}");
}

#[test]
fn set_overrides_a_parameter_by_either_name() {
    let file = r#"{"system": {"algorithm": "kafka", "params": {"min_insync": 1, "partitions": 2}}}"#;
    let (_, out, _) =
        netsplit(&["run", "-", "--expand", "--set", "min.insync.replicas=2", "--set", "acks=1"], file);
    assert_eq!(parse_json(&out)["system"]["params"], json!({"min_insync": 2, "partitions": 2, "acks": "1"}));
    for (first, second, problem) in [
        ("min_insync=2", "min.insync.replicas=3", "already set"),
        ("acks=1", "acks=0", "set twice"),
        ("acks=1", "min.insync.replica=2", r#"did you mean "min.insync.replicas"?"#),
    ] {
        let (status, _, error) =
            netsplit(&["sweep", "-", "--seeds", "0..1", "--set", first, "--set", second], file);
        assert!(status == 2 && error.contains(problem), "{error}");
    }
}

#[test]
fn parts_without_the_write_outage_still_merge() {
    let path = |name: &str| format!("{}/{name}.jsonl", env!("CARGO_TARGET_TMPDIR"));
    let (old, new) = (path("without-outage"), path("with-outage"));
    assert_eq!(netsplit(&["sweep", "-", "--seeds", "0..2", "--out", &old], FAILOVER).0, 0);
    assert_eq!(netsplit(&["sweep", "-", "--seeds", "1..3", "--out", &new], FAILOVER).0, 0);
    let strip = |line: &str| {
        let mut line = parse_json(line);
        if let Some(values) = line.get_mut("values").and_then(Value::as_object_mut) {
            values.remove("longest_write_outage_ms").expect("a sweep measures it");
        }
        format!("{line}\n")
    };
    let stripped: String =
        std::fs::read_to_string(&old).expect("the sweep wrote the file").lines().map(strip).collect();
    std::fs::write(&old, stripped).expect("the file is writable");
    let (status, out, error) = netsplit(&["merge", &old, &new, "--json"], "");
    assert_eq!(status, 0, "{error}");
    let spreads = &parse_json(&out)["spreads"];
    assert_eq!([&spreads["operations.ok"]["count"], &spreads["longest_write_outage_ms"]["count"]], [3, 2]);
}
