//! Builds scripts, and reads their results from the board.

use netsplit_lab::Experiment;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::stage::describe_board;
use serde_json::{Value, json};

/// Returns a scenario that runs one statement per second. Each starts with its session, as in `A BEGIN; B COMMIT`.
pub fn script(params: &Value, statements: &str, faults: &Value) -> Value {
    let action = |(second, line): (u32, &str)| {
        let (session, statement) = line.trim().split_once(' ').expect("a session and a statement");
        let node = format!("s{}", session.as_bytes()[0] - b'A' + 1);
        json!({"at": format!("{second}s"), "kind": "sql", "node": node, "statement": statement})
    };
    let actions: Vec<Value> = (1..).zip(statements.split(';')).map(action).collect();
    json!({"duration": "60s", "system": {"algorithm": "isolation", "params": params}, "actions": actions, "faults": faults})
}

pub fn board(run: &Experiment) -> Vec<String> {
    describe_board(&stage_snapshot(run, &run.frame(), None, &[]))
}

/// Asserts that, for each pair, the board has a line that starts with the first text and contains the second.
#[track_caller]
pub fn assert_shows(run: &Experiment, expected: &[(&str, &str)]) {
    let lines = board(run);
    for (start, text) in expected {
        assert!(
            lines.iter().any(|line| line.starts_with(start) && line.contains(text)),
            "{start} {text}: {lines:#?}"
        );
    }
}

pub fn counter_values(run: &Experiment) -> Vec<String> {
    stage_snapshot(run, &run.frame(), None, &[])
        .scene
        .counters
        .into_iter()
        .map(|counter| counter.value)
        .collect()
}

pub fn violated(run: &Experiment) -> Vec<&'static str> {
    run.checks().invariant_violations().iter().map(|violation| violation.invariant).collect()
}
