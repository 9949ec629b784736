//! Checks that the verdicts cover keys that are deleted, and that a run without operations passes nothing.

use netsplit_lab::check::promises::{DEFAULT_STEP_BUDGET, check_all};
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// Runs one client's operations on x, each given as `(second, function, value, node)`.
fn run(algorithm: &str, operations: &[(u64, &str, Option<u64>, &str)], faults: &Value) -> Experiment {
    let to_json = |(at, f, value, node): &(u64, &str, Option<u64>, &str)| {
        let mut operation = json!({"at": format!("{at}s"), "client": "c1", "f": f, "key": "x"});
        if let Some(value) = value {
            operation["value"] = json!(value);
        }
        if !node.is_empty() {
            operation["node"] = json!(node);
        }
        operation
    };
    let mut experiment = documents::run(&json!({
        "duration": "7s",
        "system": {"algorithm": algorithm},
        "workload": {"clients": 1, "start": "1h"},
        "operations": operations.iter().map(to_json).collect::<Value>(),
        "faults": faults,
    }));
    while !experiment.run_checker(100_000) {}
    experiment
}

/// Keeps what n1 sends from 2 s on away from n3.
fn delay() -> Value {
    json!([{"at": "2s", "kind": "latency", "link": "n1>n3", "add": "1900ms"}])
}

fn assert_stale(experiment: &Experiment) {
    let violated = check_all(experiment, DEFAULT_STEP_BUDGET).into_iter().filter(|result| result.number > 0);
    let ids: Vec<String> = violated.map(|result| result.id).take(4).collect();
    assert_eq!(ids, ["linearizable", "sequential", "read_your_writes", "fresh_reads"]);
}

#[test]
fn a_later_delete_does_not_hide_a_stale_read() {
    let operations = [
        (1, "write", Some(1), "n1"),
        (3, "write", Some(2), "n1"),
        (4, "read", None, "n3"),
        (6, "delete", None, "n1"),
    ];
    assert_stale(&run("cassandra", &operations, &delay()));
}

#[test]
fn a_read_that_misses_a_delete_is_stale_and_its_witness_shows_the_delete() {
    let operations = [(1, "write", Some(1), "n1"), (3, "delete", None, "n1"), (4, "read", None, "n3")];
    let experiment = run("cassandra", &operations, &delay());
    assert_stale(&experiment);
    let finding = experiment.checks().finding(0).expect("a violation");
    assert_eq!(finding.sentence, "c1 read x = 1, although the deletion of x had already been acknowledged.");
    assert_eq!(finding.operations[1].label, "delete x");
    let witness = results::verdict(&experiment, "linearizable").witness;
    assert!(witness[1].starts_with("c1 deleted x, acknowledged at 3."), "{witness:?}");
}

#[test]
fn repeated_deletes_violate_nothing_in_a_healthy_run() {
    let operations =
        [(2, "delete", None, ""), (3, "write", Some(1), ""), (4, "delete", None, ""), (5, "read", None, "")];
    for algorithm in ["cassandra", "dynamodb"] {
        let checked = check_all(&run(algorithm, &operations, &json!([])), DEFAULT_STEP_BUDGET);
        for id in ["sequential", "read_your_writes", "fresh_reads", "lost_updates", "durable"] {
            let result = checked.iter().find(|result| result.id == id).expect(id);
            assert_eq!(result.grade, Grade::Kept, "{algorithm}: {result:?}");
        }
    }
}

#[test]
fn isolation_levels_are_undecided_without_a_committed_transaction() {
    let experiment = run("spanner", &[], &json!([]));
    let checked = check_all(&experiment, DEFAULT_STEP_BUDGET);
    for id in ["strict_serializable", "serializable", "read_committed"] {
        let result = checked.iter().find(|result| result.id == id).expect(id);
        assert_eq!(result.grade, Grade::Undecided, "{id}");
        assert!(result.sentence.contains("needs successful client operations"), "{result:?}");
    }
    assert_eq!(experiment.checks().consistency().map(|verdict| verdict.grade), Some(Grade::Undecided));
}

#[test]
fn a_delete_that_every_replica_applies_is_not_lost_for_lack_of_a_tombstone() {
    let experiment = documents::run(&json!({
        "duration": "3s",
        "system": {"algorithm": "cassandra", "params": {"broken": "no_tombstone"}},
        "workload": {"clients": 1, "start": "1h"},
        "operations": [
            {"at": "1s", "client": "c1", "f": "write", "key": "x", "value": 1},
            {"at": "2s", "client": "c1", "f": "delete", "key": "x"},
        ],
    }));
    let checked = check_all(&experiment, DEFAULT_STEP_BUDGET);
    assert_eq!(checked.iter().find(|result| result.id == "durable").map(|it| it.grade), Some(Grade::Kept));
}
