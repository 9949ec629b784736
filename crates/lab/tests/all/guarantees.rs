//! Checks that every guarantee can fail: each has a run in which its sentence is false, and its check notices.
//!
//! A system lists those runs in `tests/scenarios/violations.json`, as an array of [`Entry`].

use std::collections::BTreeSet;

use netsplit_lab::check::promises::{DEFAULT_STEP_BUDGET, check_one};
use netsplit_lab::{Grade, scenario};
use netsplit_protocols::systems::{FOLDERS, SYSTEMS};
use netsplit_sim::declare::Settings;
use netsplit_testkit::{documents, for_each_in_parallel, results, sample, stories};
use serde::Deserialize;
use serde_json::{Value, json};

/// Some guarantees, with exactly one of `story`, `scenario` and `cannot_fail`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    guarantees: Vec<String>,
    /// The id of a gallery scenario that violates all of them.
    story: Option<String>,
    /// A document that violates all of them.
    scenario: Option<Value>,
    /// Overrides for the system's parameters.
    params: Option<Value>,
    /// Why the check cannot prove the violation, so that it has to leave the guarantees undecided.
    undecided: Option<String>,
    /// Why no setting, fault or planted bug violates them, and which test covers their check instead.
    cannot_fail: Option<String>,
}

impl Entry {
    fn document(&self) -> Option<Value> {
        let document = match (&self.story, &self.scenario, &self.cannot_fail) {
            (Some(id), None, None) => scenario::to_value(&stories::story(id)),
            (None, Some(document), None) => document.clone(),
            (None, None, Some(reason)) if !reason.is_empty() => return None,
            _ => panic!("{:?} needs exactly one of `story`, `scenario` and `cannot_fail`", self.guarantees),
        };
        Some(self.params.iter().fold(document, documents::with_params))
    }
}

fn entries(folder: &str) -> Vec<Entry> {
    serde_json::from_value(documents::load(folder, "violations"))
        .unwrap_or_else(|error| panic!("{folder}: {error}"))
}

#[test]
fn every_declared_guarantee_has_an_entry() {
    for (folder, algorithms) in FOLDERS.iter().zip(SYSTEMS) {
        let mut declared = BTreeSet::new();
        for algorithm in *algorithms {
            let by_default = (algorithm.promises)(&Settings::defaults(algorithm.params));
            declared.extend(by_default.iter().map(|promise| promise.id));
            // Each guarantee that only other settings add has an invariant.
            declared.extend(algorithm.invariants.iter().map(|invariant| invariant.promise));
        }
        for entry in entries(folder) {
            declared.retain(|id| !entry.guarantees.iter().any(|listed| listed == id));
            if let Some(document) = entry.document() {
                let id = documents::validate(&document).system.algorithm;
                assert!(
                    algorithms.iter().any(|algorithm| algorithm.id == id),
                    "{folder} lists a run of {id}"
                );
            }
        }
        assert!(declared.is_empty(), "{folder}/tests/scenarios/violations.json lacks {declared:?}");
    }
}

#[test]
fn each_check_notices_the_run_that_violates_its_guarantee() {
    let all = FOLDERS.iter().flat_map(|folder| entries(folder).into_iter().map(move |entry| (folder, entry)));
    for_each_in_parallel(sample(all), |(folder, entry)| {
        let Some(document) = entry.document() else { return };
        let run = stories::run_to_end(&documents::validate(&document));
        for id in &entry.guarantees {
            let result = check_one(&run, id, DEFAULT_STEP_BUDGET);
            let is_noticed = result.as_ref().is_some_and(|result| match result.grade {
                grade if entry.undecided.is_some() => grade == Grade::Undecided,
                Grade::Kept => false,
                // Replicas that differ at the end of a run could still converge, so this check only counts them.
                Grade::Undecided => id == "eventual" && result.number > 0,
                Grade::Broken | Grade::AssumptionBroken | Grade::NeverPromised => result.number > 0,
            });
            assert!(is_noticed, "{folder}, {id}: {result:?}\n{document}");
        }
    });
}

#[test]
fn the_stall_of_one_client_is_named_and_excused_by_its_servers_crash() {
    let run = documents::run(&json!({
        "version": 1, "duration": "40s",
        "system": {"pattern": "eventual_consistency", "algorithm": "anti_entropy_lww", "nodes": 3},
        "workload": {"clients": 3, "mode": "open", "rate": 30, "timeout": "1s"},
        "faults": [{"at": "1s", "kind": "crash", "node": "n1"}],
    }));
    let verdict = results::verdict(&run, "available");
    assert_eq!(verdict.verdict, Grade::AssumptionBroken);
    assert!(verdict.found.as_ref().is_some_and(|found| found.starts_with("As seen by c1")), "{verdict:?}");
}

#[test]
fn a_stall_that_was_never_ruled_out_is_not_called_unexplained() {
    let run = documents::run(&json!({
        "version": 1, "duration": "15s",
        "system": {"pattern": "sharding", "algorithm": "cache_servers"},
        "workload": {"mode": "open", "rate": 10, "timeout": "1s", "read_share": 0},
        "faults": [{"at": "1s", "kind": "crash", "node": "d1"}],
    }));
    let found = results::verdict(&run, "live").found.unwrap_or_default();
    assert!(found.starts_with("No request succeeded") && !found.contains("no fault"), "{found}");
}
