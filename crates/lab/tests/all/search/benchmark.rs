//! The benchmarks that `cargo xtask search` runs, and a sample of each for CI. docs/search.md has the results.
//!
//! `NETSPLIT_ONLY` is a comma-separated list of the story ids or systems to include, and `NETSPLIT_RUNS` replaces
//! the number of runs.

use std::sync::Mutex;

use netsplit_lab::batch::search::{DEFAULT_RUNS, Query, shrink};
use netsplit_lab::scenario::{Duration, Scenario};
use netsplit_lab::{Grade, gallery};
use netsplit_protocols::registry::{self, Algorithm};
use netsplit_protocols::systems;
use netsplit_sim::declare::Settings;
use netsplit_testkit::stories::{alternative_of, story};
use netsplit_testkit::{documents, for_each_in_parallel};
use serde_json::json;

use crate::search::{first_violation, grade};

fn is_selected(name: &str) -> bool {
    std::env::var("NETSPLIT_ONLY").map_or(true, |only| only.split(',').any(|wanted| wanted == name))
}

fn requested_runs() -> u64 {
    std::env::var("NETSPLIT_RUNS").map_or(DEFAULT_RUNS, |runs| runs.parse().expect("a number of runs"))
}

/// A bug that the search found.
struct Hit {
    runs: u64,
    promise: String,
    shrunk: Scenario,
}

/// Removes a story's faults, and searches for any violation. The search is not told what the bug violates.
fn search_for_bug(id: &str, runs: u64) -> Option<Hit> {
    let scenario = Scenario { faults: Vec::new(), ..story(id) };
    let (seed, violation) = first_violation(&scenario, &Query::default(), runs)?;
    let shrunk = if seed == 0 {
        violation.scenario
    } else {
        shrink(&violation.scenario, Some(&violation.promise)).expect("the violation replays").scenario
    };
    let without_bug = Scenario { system: alternative_of(&scenario).system, ..shrunk.clone() };
    assert_ne!(
        grade(&without_bug, &violation.promise),
        Some(Grade::Broken),
        "{id}: {} is also violated without the bug: {}",
        violation.promise,
        without_bug.to_json()
    );
    Some(Hit { runs: seed + 1, promise: violation.promise, shrunk })
}

#[test]
#[ignore = "takes minutes; run `cargo xtask search`"]
fn planted_bugs_are_found() {
    let ids =
        gallery().iter().map(|entry| entry.id).filter(|id| id.starts_with("broken-") && is_selected(id));
    let rows = Mutex::new(Vec::new());
    for_each_in_parallel(ids, |id| {
        let hit = search_for_bug(id, requested_runs());
        eprintln!("{id}: {:?}", hit.as_ref().map(|hit| (hit.runs, hit.shrunk.faults.len())));
        rows.lock().expect("no thread panics with the lock").push((id, hit));
    });
    let mut rows = rows.into_inner().expect("no thread panics with the lock");
    rows.sort_by_key(|(id, _)| *id);
    // The first run has no faults, so a scenario that fails in it is no test of the search.
    let total = rows.len();
    rows.retain(|(_, hit)| hit.as_ref().is_none_or(|hit| hit.runs > 1));

    println!("| Scenario | Runs | Violation | Faults after shrinking |\n| --- | --- | --- | --- |");
    for (id, hit) in &rows {
        match hit {
            Some(Hit { runs, promise, shrunk }) => {
                let kinds: Vec<&str> = shrunk.faults.iter().map(|fault| fault.kind.as_str()).collect();
                let faults = format!("{}: {}", kinds.len(), kinds.join(", "));
                println!("| `{id}` | {runs} | `{promise}` | {} |", faults.trim_end_matches(": "));
            }
            None => println!("| `{id}` | Not found | | |"),
        }
    }
    let mut sizes: Vec<usize> =
        rows.iter().flat_map(|(_, hit)| hit).map(|hit| hit.shrunk.faults.len()).collect();
    sizes.sort_unstable();
    let median = sizes.get(sizes.len() / 2).copied().unwrap_or(0);
    println!("\n{} of {total} scenarios pass without their faults.", rows.len());
    println!("The search found {} of those bugs. The median number of faults is {median}.", sizes.len());
}

/// Designs in which a service uses a cache, a database and a queue.
fn correct_designs() -> Vec<Scenario> {
    let stores = [("postgresql", "kafka"), ("mongodb", "rabbitmq"), ("cassandra", "kafka")];
    let design = |(store, queue)| {
        documents::validate(&json!({"systems": [
            {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 0.5}, "calls": "app"},
            {"name": "app", "system": "service", "steps": [
                {"do": "look_aside", "to": "cache"},
                {"do": "read", "to": "db", "when": "miss"},
                {"do": "write", "to": "db", "when": "write"},
                {"do": "publish", "to": "queue", "when": "write"}]},
            {"name": "cache", "system": "cache"},
            {"name": "db", "system": store},
            {"name": "queue", "system": queue}]}))
    };
    stores.map(design).into()
}

/// One client that writes one key. A key that never recovers then stalls every request.
fn with_one_key(mut scenario: Scenario) -> Scenario {
    (scenario.workload.clients, scenario.workload.keys, scenario.workload.read_share) = (1, 1, 0.0);
    scenario
}

/// Each of a system's algorithms with its default settings and workload, and again with one key if it has keys.
fn correct_scenarios(name: &str) -> Vec<Scenario> {
    let is_own = |algorithm: &&Algorithm| registry::folder(algorithm.pattern.id, algorithm.id) == Some(name);
    let mut scenarios = if name == "design" { correct_designs() } else { Vec::new() };
    for algorithm in registry::algorithms().filter(is_own) {
        let scenario = Scenario::new(algorithm.pattern.id, algorithm.id);
        let has_keys = (algorithm.uses)(&Settings::defaults(algorithm.params)).keys;
        scenarios.extend(has_keys.then(|| with_one_key(scenario.clone())));
        scenarios.push(scenario);
    }
    scenarios
}

/// Searches each system, dividing the runs among its algorithms. The user's own programs have no correct default.
fn assert_correct_systems_hold(runs: u64, duration: Duration) {
    let failures = Mutex::new(Vec::new());
    let selected = systems::FOLDERS.iter().filter(|name| **name != "maelstrom" && is_selected(name));
    for_each_in_parallel(selected, |name| {
        let scenarios = correct_scenarios(name);
        assert!(!scenarios.is_empty(), "{name} is not searched");
        let runs = runs.div_ceil(scenarios.len() as u64);
        for mut scenario in scenarios {
            // Bitcoin finds a block only every 600 seconds.
            scenario.duration = Duration(duration.0 * if *name == "bitcoin" { 600 } else { 1 });
            let Some((seed, violation)) = first_violation(&scenario, &Query::default(), runs) else {
                eprintln!("{name}, {}: nothing in {runs} runs", scenario.system.algorithm);
                continue;
            };
            let shrunk =
                shrink(&violation.scenario, Some(&violation.promise)).expect("the violation replays");
            let failure =
                format!("{name}, seed {seed}, {}: {}", violation.promise, shrunk.scenario.to_json());
            eprintln!("{failure}");
            failures.lock().expect("no thread panics with the lock").push(failure);
        }
    });
    assert_eq!(failures.into_inner().expect("no thread panics with the lock"), Vec::<String>::new());
}

#[test]
#[ignore = "takes about half an hour; run `cargo xtask search`"]
fn correct_systems_survive_a_long_search() {
    assert_correct_systems_hold(requested_runs(), Duration::from_secs(30));
}

#[test]
fn correct_systems_survive_a_short_search() {
    assert_correct_systems_hold(12, Duration::from_secs(6));
}

#[test]
fn finds_a_sample_of_the_planted_bugs() {
    let sample =
        ["broken-no-log-check", "broken-chain-resend", "broken-zookeeper-fsync", "broken-two-phase-early"];
    for_each_in_parallel(sample, |id| {
        let hit = search_for_bug(id, 1000).unwrap_or_else(|| panic!("{id} was not found"));
        assert!(hit.runs > 1, "{id} fails without faults");
        assert!((1..=3).contains(&hit.shrunk.faults.len()), "{id}: {}", hit.shrunk.to_json());
    });
}
