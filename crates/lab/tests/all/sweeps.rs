//! A sweep reports the same verdicts and invariant violations as full runs do.

use netsplit_lab::batch::sweep;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::check::promises::{DEFAULT_STEP_BUDGET, check_one};
use netsplit_lab::scenario::{Duration, Fault, Scenario, Target, read};
use netsplit_lab::{Experiment, Grade, capabilities_of};
use netsplit_testkit::{sample, systems};

/// Returns the sorted `(promise, verdict)` pairs of a fully recorded run, including violated invariants.
fn full_verdicts(scenario: &Scenario, seed: u64) -> Vec<(String, Grade)> {
    let mut experiment = Experiment::open(&sweep::with_seed(scenario, seed)).expect("valid");
    while !experiment.advance(experiment.duration(), u64::MAX).done {}
    let mut verdicts = Vec::new();
    for verdict in experiment.report().verdicts {
        // For a system without clients, and for a design's end-to-end guarantees, a sweep also counts the runs in which an
        // unpromised property held.
        let is_end_to_end = experiment.design().is_some() && !verdict.promise.contains('.');
        let has_held = (is_end_to_end || !experiment.instance().has_clients())
            && !verdict.promised
            && verdict.number == 0;
        // Nor does it hide a suspected violation behind "not guaranteed".
        let is_suspected = verdict.number > 0
            && check_one(&experiment, &verdict.promise, DEFAULT_STEP_BUDGET)
                .is_some_and(|it| it.grade == Grade::Undecided);
        let grade = match (has_held, is_suspected) {
            (true, _) => Grade::Kept,
            (_, true) => Grade::Undecided,
            _ => verdict.verdict,
        };
        verdicts.push((verdict.promise, grade));
    }
    verdicts.sort();
    verdicts
}

fn sweep_verdicts(scenario: &Scenario, seed: u64) -> Vec<(String, Grade)> {
    sweep::run_seed(scenario, seed).expect("valid").verdicts.into_iter().collect()
}

#[test]
fn sweep_verdicts_match_those_of_full_runs() {
    for mut scenario in sample(systems::defaults()) {
        scenario.duration = Duration::from_secs(6);
        let mut cut = Fault::new(Duration::from_secs(2), "partition");
        let names = initial_nodes(&scenario);
        let count = if capabilities_of(&scenario).has_immune_clients { 3 } else { names.len() };
        cut.target = Target::Groups(vec![names[..1].to_vec(), names[1..count].to_vec()]);
        cut.lasts = Some(Duration::from_secs(2));
        scenario.faults.push(cut);
        for seed in [1, 2] {
            let name = &scenario.system.algorithm;
            assert_eq!(sweep_verdicts(&scenario, seed), full_verdicts(&scenario, seed), "{name} {seed}");
        }
    }
}

/// Returns the names of the nodes that are present at the start.
fn initial_nodes(scenario: &Scenario) -> Vec<String> {
    let nodes = Experiment::open(scenario).expect("valid").frame().nodes;
    nodes.into_iter().filter(|node| node.status != "absent").map(|node| node.name).collect()
}

#[test]
fn a_violated_invariant_is_counted() {
    for id in ["broken-bully", "broken-log-not-persisted", "broken-adopts-any"] {
        let text = netsplit_lab::gallery::find(id).expect("in the gallery").json;
        let scenario = read(text, catalog()).expect("valid");
        let seed = scenario.seed.value();
        let (sweep_verdicts, full_verdicts) =
            (sweep_verdicts(&scenario, seed), full_verdicts(&scenario, seed));
        assert_eq!(sweep_verdicts, full_verdicts, "{id}");
        assert!(
            sweep_verdicts.iter().any(|(_, verdict)| *verdict == Grade::Broken),
            "{id}: {sweep_verdicts:?}"
        );
        let result = sweep::run_seed(&scenario, seed).expect("valid");
        assert!(!result.violated.is_empty(), "{id}");
    }
}

#[test]
fn a_setting_with_a_value_for_each_node_keeps_the_monitoring() {
    let scenario = read(r#"{"system": "bitcoin", "monitoring": {}}"#, catalog()).expect("valid");
    let settings = serde_json::Map::from_iter([("hash_rate".to_owned(), serde_json::json!([70, 30]))]);
    let changed = sweep::with_settings(&scenario, settings).expect("valid");
    assert_eq!((changed.system.nodes, changed.monitoring.is_some()), (Some(2), true));
}
