//! Tests of the search for failures and of the shrinker, and the search's two benchmarks.

mod benchmark;
mod find;
mod interleavings;
mod shrink;

use netsplit_lab::Grade;
use netsplit_lab::batch::search::{Query, Search, Violation};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::check::promises::{DEFAULT_STEP_BUDGET, check_all};
use netsplit_lab::scenario::{self, Scenario};
use netsplit_testkit::stories::run_to_end;

fn read(document: &str) -> Scenario {
    scenario::read(document, catalog()).expect("the scenario is valid")
}

/// Raft, where the leader answers reads without checking that it still leads.
fn raft_with_local_reads() -> Scenario {
    read(r#"{"duration": "8s", "system": {"algorithm": "raft", "params": {"reads": "leader_local"}}}"#)
}

fn query(promise: &str) -> Query {
    Query { promise: Some(promise.to_owned()), ..Query::default() }
}

/// The first failing seed below `runs`, and its violation.
fn first_violation(scenario: &Scenario, query: &Query, runs: u64) -> Option<(u64, Violation)> {
    let search = Search::new(scenario, query).expect("the query is valid");
    (0..runs).find_map(|seed| Some((seed, search.attempt(seed).violation()?)))
}

/// The grade in an ordinary run of the saved document. `None` means that an invariant held.
fn grade(scenario: &Scenario, promise: &str) -> Option<Grade> {
    let experiment = run_to_end(&read(&scenario.to_json()));
    let results =
        check_all(&experiment, DEFAULT_STEP_BUDGET).into_iter().filter(|result| result.id == promise);
    // A consistency model and an invariant can have the same id.
    results.max_by_key(|result| result.number).map(|result| result.grade)
}
