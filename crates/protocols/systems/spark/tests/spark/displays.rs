//! The counters, the inspector and the explanations of violations agree with the run.

use netsplit_lab::Experiment;
use netsplit_lab::present::frame::{TableFrame, TableRowFrame, inspect_node};
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_sim::time::SECOND;
use netsplit_testkit::results::counter;
use netsplit_testkit::{documents, stories};
use serde_json::json;

use crate::spark::{cluster, output_fact, with};

/// Returns the values of the counters above the stage: the job's time, the tasks done and the tasks redone.
fn counters(experiment: &Experiment) -> Vec<String> {
    let snapshot = stage_snapshot(experiment, &experiment.frame(), None, &[]);
    snapshot.scene.counters.iter().map(|counter| (snapshot.translate)(&counter.value)).collect()
}

/// Returns the rows of a table in a node's inspector.
fn table(experiment: &Experiment, node: &str, title: &str) -> Vec<(String, String)> {
    let node = experiment.frame().nodes.into_iter().find(|other| other.name == node).expect("it exists");
    let TableFrame { rows, .. } = inspect_node(experiment, node.id)
        .tables
        .into_iter()
        .find(|TableFrame { title: name, .. }| name == title)
        .expect(title);
    rows.into_iter().map(|TableRowFrame { label: key, value, .. }| (key, value)).collect()
}

#[test]
fn a_task_counts_as_redone_once() {
    for (id, tasks) in [("spark-lineage", 4), ("spark-late-death", 15)] {
        let experiment = stories::run_to_end(&stories::story(id));
        assert_eq!(counter(&experiment, "tasks_redone"), tasks, "{id}");
        assert_eq!(counters(&experiment)[2], tasks.to_string(), "{id}");
    }
}

#[test]
fn a_finished_job_has_done_all_tasks_even_if_their_output_is_lost() {
    assert_eq!(counters(&stories::run_to_end(&stories::alternative("broken-spark-double-commit")))[1], "9");
}

#[test]
fn a_restart_does_not_move_the_time_of_a_driver_crash() {
    let crash = json!({"at": "7s", "for": "2s", "kind": "crash", "node": "driver1"});
    let document = with(cluster(4, 30, json!({"executor_startup": "5s"})), "faults", crash);
    let [before, after] = [8, 19].map(|seconds| counters(&documents::run_until(&document, seconds * SECOND)));
    assert!(before[0].starts_with('7') && before == after, "{before:?}, {after:?}");
}

#[test]
fn the_inspector_shows_records_and_compares_the_result() {
    let document = cluster(2, 30, json!({"map_tasks": 4, "skew": 1.0}));
    let row = |key: &str, value: &str| (key.to_owned(), value.to_owned());
    let early = documents::run_until(&document, SECOND);
    assert!(table(&early, "host1", "First input rows")[0].0.ends_with(": the"));
    assert_eq!(table(&early, "store1", "Largest values to expect"), [row("the", "1000")]);
    let finished = documents::run(&document);
    assert_eq!(table(&finished, "store1", "Largest values in the result"), [row("the", "1000, as expected")]);
}

#[test]
fn a_wrong_result_names_its_cause() {
    for (id, index, cause) in [
        ("broken-spark-double-commit", 1, "2 attempts of r1"),
        ("broken-spark-skipped-blocks", 0, "never reached"),
    ] {
        let experiment = stories::run_to_end(&stories::story(id));
        let sentence = experiment.checks().invariant_violation(index).expect("a violation").sentence;
        assert!(sentence.contains(cause), "{sentence}");
        assert!(
            table(&experiment, "store1", "Largest values in the result")[0].1.contains("instead of"),
            "{id}"
        );
    }
    let experiment = stories::run_to_end(&stories::story("broken-spark-double-commit"));
    assert_eq!(output_fact(&experiment, "Files in the result").as_deref(), Some("4 instead of 3"));
}
