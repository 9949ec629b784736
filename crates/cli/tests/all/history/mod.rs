//! End-to-end tests of `netsplit check-history`, and the helpers that they share.

mod formats;
mod hints;
mod objects;
mod transactions;
mod verdicts;

use std::io::Write as _;
use std::process::{Command, Output, Stdio};

use serde_json::{Value, json};

/// Runs `netsplit check-history` with `history` on standard input.
fn check(history: &[u8], arguments: &[&str]) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_netsplit"))
        .args(["check-history", "-"])
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the binary starts");
    let mut input = child.stdin.take().expect("stdin is piped");
    // The write may fail, because the command stops reading at the first error.
    let _ = input.write_all(history);
    drop(input);
    child.wait_with_output().expect("the process exits")
}

/// Checks a history with the register model. Returns the verdict and the exit code.
fn verdict(history: &str, arguments: &[&str]) -> (String, Option<i32>) {
    let output = check(history.as_bytes(), &[&["--model", "register", "--json"], arguments].concat());
    let report: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{history}\n{}", String::from_utf8_lossy(&output.stderr)));
    (report["verdict"].as_str().expect("a string").to_owned(), output.status.code())
}

/// Formats records as JSON Lines. Each record is given as `(process, type, f, value)`.
fn json_lines(records: &[(u64, &str, &str, Value)]) -> String {
    let line = |(process, record_type, f, value): &(u64, &str, &str, Value)| {
        json!({"process": process, "type": record_type, "f": f, "value": value}).to_string() + "\n"
    };
    records.iter().map(line).collect()
}

const LINEARIZABLE: (&str, Option<i32>) = ("linearizable", Some(0));
const VIOLATED: (&str, Option<i32>) = ("violated", Some(1));

fn assert_verdict(history: &str, arguments: &[&str], expected: (&str, Option<i32>)) {
    let actual = verdict(history, arguments);
    assert_eq!((actual.0.as_str(), actual.1), expected, "{history}");
}
