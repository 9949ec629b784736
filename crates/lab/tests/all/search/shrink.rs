//! Tests of the shrinker.

use netsplit_lab::Grade;
use netsplit_lab::batch::search::{Shrinker, Shrunk, shrink};
use netsplit_lab::scenario::Scenario;
use netsplit_testkit::for_each_in_parallel;
use netsplit_testkit::stories::story;

use crate::search::{first_violation, grade, query, raft_with_local_reads};

/// Checks with ordinary runs that the result fails, and that it no longer does if any one entry is removed.
fn assert_minimal(shrunk: &Shrunk) {
    let Shrunk { scenario, promise, .. } = shrunk;
    assert!(shrunk.minimal);
    assert_eq!(grade(scenario, promise), Some(shrunk.grade), "{}", scenario.to_json());
    let assert_passes = |remove: &dyn Fn(&mut Scenario)| {
        let mut smaller = scenario.clone();
        remove(&mut smaller);
        assert_ne!(grade(&smaller, promise), Some(shrunk.grade), "{}", smaller.to_json());
    };
    for index in 0..scenario.faults.len() {
        assert_passes(&|scenario| drop(scenario.faults.remove(index)));
    }
    for index in 0..scenario.operations.len() {
        assert_passes(&|scenario| drop(scenario.operations.remove(index)));
    }
}

#[test]
fn a_stale_read_shrinks_to_a_few_faults_and_requests() {
    let (_, violation) =
        first_violation(&raft_with_local_reads(), &query("linearizable"), 200).expect("found");
    let shrunk = shrink(&violation.scenario, Some("linearizable")).expect("it fails");
    assert_minimal(&shrunk);
    let scenario = &shrunk.scenario;
    assert!(
        scenario.faults.len() <= 2 && (2..=4).contains(&scenario.operations.len()),
        "{}",
        scenario.to_json()
    );
    assert!(
        scenario.duration.0 <= violation.scenario.duration.0 / 2
            && scenario.workload.start >= scenario.duration
    );
    let kept_kinds = shrunk.kept_faults.iter().map(|index| &shrunk.original.faults[*index].kind);
    assert!(kept_kinds.eq(scenario.faults.iter().map(|fault| &fault.kind)));
}

#[test]
fn shrinks_chaos_entries_scripts_and_runs_without_faults() {
    let ids = [
        "broken-no-log-check",
        "broken-cassandra-no-tombstone",
        "broken-quorum-no-query",
        "broken-spanner-no-wait",
    ];
    for_each_in_parallel(ids, |id| {
        let shrunk = shrink(&story(id), None).expect("the story fails");
        assert_eq!(shrunk.grade, Grade::Broken, "{id}");
        assert!(shrunk.scenario.faults.iter().all(|fault| fault.chaos().is_none()), "{id}");
        assert!(shrunk.scenario.duration < shrunk.original.duration, "{id}");
        assert_minimal(&shrunk);
    });
}

#[test]
fn an_unfinished_result_still_fails_and_is_not_called_minimal() {
    let mut shrinker = Shrinker::new(&story("broken-no-log-check"), None).expect("the story fails");
    for _ in 0..5 {
        assert!(!shrinker.step());
    }
    let result = shrinker.result();
    assert!(!result.minimal);
    assert_eq!((result.runs, grade(&result.scenario, &result.promise)), (6, Some(Grade::Broken)));
}

#[test]
fn a_run_that_passes_cannot_be_shrunk() {
    let error = |promise| shrink(&raft_with_local_reads(), promise).expect_err("it passes").to_string();
    assert!(error(Some("linearizable")).contains("does not violate \"linearizable\""));
    assert!(error(Some("nonsense")).contains("has no guarantee or invariant \"nonsense\""));
    assert!(error(None).contains("violates no guarantee"));
}
