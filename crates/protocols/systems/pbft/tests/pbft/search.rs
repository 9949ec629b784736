//! The search finds a violation only with too many twins or a planted bug.

use netsplit_lab::Grade;
use netsplit_lab::batch::search::{Query, Search};
use netsplit_testkit::results::counter;
use netsplit_testkit::stories::run_to_end;
use netsplit_testkit::{documents, quick_or_soak};
use serde_json::{Value, json};

/// The number of runs with twins that are replayed to see what happens in them.
const MEASURED_RUNS: u64 = 300;

fn search(replicas: u32, params: &Value, query: &Query) -> Search {
    let document =
        json!({"duration": "10s", "system": {"algorithm": "pbft", "nodes": replicas, "params": params}});
    Search::new(&documents::validate(&document), query).expect("a valid search")
}

fn first_violation(search: &Search) -> Option<Grade> {
    (0..200).find_map(|seed| search.attempt(seed).violation()).map(|violation| violation.grade)
}

#[test]
fn f_twins_violate_nothing() {
    for (replicas, runs) in [(4, quick_or_soak(16, 12_000)), (7, quick_or_soak(4, 2_000))] {
        let search = search(replicas, &json!({"checkpoint_interval": 8}), &Query::default());
        let mut with_twins = 0;
        let mut coverage = ["view", "stable_checkpoint", "state_transfers"].map(|metric| (metric, 0));
        for seed in 0..runs {
            assert_eq!(search.attempt(seed).violation(), None, "{replicas} replicas, seed {seed}");
            let scenario = search.scenario(seed);
            let has_twins = scenario.faults.iter().any(|fault| fault.kind == "byzantine");
            with_twins += u64::from(has_twins);
            if has_twins && with_twins <= MEASURED_RUNS {
                let experiment = run_to_end(&scenario);
                for (metric, count) in &mut coverage {
                    *count += u64::from(counter(&experiment, metric) > 0);
                }
            }
        }
        let measured = with_twins.min(MEASURED_RUNS);
        println!(
            "{replicas} replicas: {runs} runs, {with_twins} with twins, and of the first {measured} of those {coverage:?}"
        );
        assert!(with_twins > 0 && coverage.iter().all(|(_, count)| *count >= measured / 10));
    }
}

#[test]
fn one_more_twin_violates_agreement() {
    let query = Query {
        promise: Some("execution_order".to_owned()),
        faults: Some(vec!["too_many_byzantine".to_owned()]),
        outside_assumptions: true,
        ..Query::default()
    };
    assert_eq!(first_violation(&search(4, &json!({}), &query)), Some(Grade::AssumptionBroken));
}

#[test]
fn every_planted_bug_is_found_from_the_default_scenario() {
    for bug in ["small_quorum", "second_pre_prepare", "early_new_view"] {
        let search = search(4, &json!({"broken": bug}), &Query::default());
        assert_eq!(first_violation(&search), Some(Grade::Broken), "{bug}");
    }
}
