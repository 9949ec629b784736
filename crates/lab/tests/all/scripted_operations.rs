//! A scripted operation runs as the function that it names, or a warning says why it does not.

use netsplit_checker::{Call, Event};
use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::catalogue::OPERATIONS;
use netsplit_sim::history::Function;
use netsplit_sim::time::MILLISECOND;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

fn operation(name: &str, at_ms: u64) -> Value {
    let value = match name {
        "cas" | "insert" => json!([1, 2]),
        "transfer" => json!(["k1", 1]),
        "txn" => json!([["r", "k0"]]),
        _ => json!(1),
    };
    json!({"at": format!("{at_ms}ms"), "client": "c1", "f": name, "key": "k0", "value": value})
}

/// The name of the function that a client has invoked at this time.
fn invoked_at(run: &Experiment, at_ms: u64) -> Option<&'static str> {
    let history = run.instance().history();
    let records = history.records().iter().filter(|record| record.time == at_ms * MILLISECOND);
    records.filter(|record| history.is_workload(record)).find_map(|record| match &record.entry {
        Event::Invoke(Call::Read { .. }) => Some("read"),
        Event::Invoke(Call::Write { value: Call::DELETED, .. }) => Some("delete"),
        Event::Invoke(Call::Write { .. }) => Some("write"),
        Event::Invoke(Call::Cas { .. }) => Some("cas"),
        Event::Invoke(Call::Work) => Some("call"),
        Event::Invoke(Call::Other(call)) => Some(Function::ALL[usize::from(call.function)].id()),
        Event::Complete { .. } => None,
    })
}

#[test]
fn no_system_silently_runs_an_operation_as_another() {
    let mut checked = 0;
    for pattern in &catalog().patterns {
        for algorithm in pattern.algorithms.iter().filter(|it| it.limits.accepts_operations) {
            let declared = Vec::from_iter(algorithm.operations.iter().map(String::as_str));
            let names = if declared.is_empty() { OPERATIONS.to_vec() } else { declared };
            let operations = Vec::from_iter(names.iter().zip(1..).map(|(name, at)| operation(name, at)));
            let run = documents::run(&json!({
                "duration": "50ms",
                "system": {"pattern": pattern.id, "algorithm": algorithm.id},
                "workload": {"clients": 1, "start": "1h"},
                "operations": operations,
            }));
            let warnings = run.diagnostics().document_warnings();
            if warnings.iter().any(|warning| warning.contains("the run has no client c1")) {
                continue;
            }
            for (name, at) in names.into_iter().zip(1..) {
                let warning = warnings.iter().find(|warning| warning.contains(&format!("\"{name}\"")));
                let is_right = match (name, invoked_at(&run, at), warning) {
                    (_, None, Some(warning)) => warning.contains("is never sent"),
                    (_, Some("call"), Some(warning)) => warning.contains("plain call"),
                    ("get" | "read", Some("read" | "call"), None) => true,
                    // The history records a published record as a write to its key.
                    ("put" | "publish", Some("write"), None) => true,
                    (_, invoked, warning) => invoked == Some(name) && warning.is_none(),
                };
                assert!(is_right, "{}: {name} ran as {:?}, {warnings:?}", algorithm.id, invoked_at(&run, at));
                checked += 1;
            }
        }
    }
    assert!(checked > 200, "{checked}");
}

#[test]
fn an_append_to_a_register_leaves_its_value_and_gets_one_warning() {
    let run = documents::run(&json!({
        "semantics": {"engine": 7, "algorithm": 6},
        "duration": "2s",
        "system": {"algorithm": "raft", "nodes": 1},
        "workload": {"clients": 1, "start": "1h"},
        "operations": [
            {"at": "1s", "client": "c1", "f": "put", "key": "x", "value": "A"},
            {"at": "1.2s", "client": "c1", "f": "append", "key": "x", "value": "B"},
            {"at": "1.3s", "client": "c1", "f": "append", "key": "x", "value": "C"},
            {"at": "1.4s", "client": "c1", "f": "get", "key": "x"},
        ],
    }));
    let answers = results::scripted_answers(&run);
    assert!(answers.contains('A') && !answers.contains(['B', 'C']), "{answers}");
    let in_workbench = run.diagnostics().ignored_settings();
    assert!(in_workbench.iter().any(|warning| warning.contains("is never sent")), "{in_workbench:?}");
    let warnings = [run.diagnostics().document_warnings(), run.diagnostics().run_warnings()].concat();
    let [older_version, refusal] = &warnings[..] else { panic!("{warnings:?}") };
    assert!(older_version.contains("different version"), "{older_version}");
    assert_eq!(
        refusal,
        "operations[1] is never sent, because raft has no operation \"append\". Its operations are: read, write."
    );
}
