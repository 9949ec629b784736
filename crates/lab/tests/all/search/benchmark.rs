//! The benchmarks that `cargo xtask search` runs, and a sample of each for CI. docs/search.md has the results.
//!
//! `NETSPLIT_ONLY` is a comma-separated list of the story ids or systems to include, and `NETSPLIT_RUNS` replaces
//! the number of runs.

use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;

use netsplit_lab::batch::search::{DEFAULT_RUNS, Query, Search, shrink};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::{self, Duration, Scenario};
use netsplit_lab::{Grade, gallery};
use netsplit_protocols::registry::{self, Algorithm};
use netsplit_protocols::systems;
use netsplit_sim::declare::Settings;
use netsplit_testkit::stories::{alternative_of, story};
use netsplit_testkit::{documents, for_each_in_parallel};
use serde_json::json;

use crate::random_settings;
use crate::search::{first_violation, grade};

/// The default number of runs with random settings, per system.
const RANDOM_SETTINGS_RUNS: u64 = 800;
/// The number of runs that share one draw of the settings.
const RUNS_PER_DRAW: u64 = 20;
/// The database and the queue of each correct design.
const DESIGN_PARTS: [(&str, &str); 3] =
    [("single_leader", "kafka"), ("mongodb", "rabbitmq"), ("cassandra", "kafka")];

fn is_selected(name: &str) -> bool {
    std::env::var("NETSPLIT_ONLY").map_or(true, |only| only.split(',').any(|wanted| wanted == name))
}

fn requested_runs(default: u64) -> u64 {
    std::env::var("NETSPLIT_RUNS").map_or(default, |runs| runs.parse().expect("a number of runs"))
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
        let hit = search_for_bug(id, requested_runs(DEFAULT_RUNS));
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

/// A design in which a service uses a cache, a database and a queue.
fn correct_design((store, queue): (&str, &str)) -> Scenario {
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
}

/// A correct design whose database and queue have random settings.
fn random_design(seed: u64) -> Scenario {
    let (store, queue) = DESIGN_PARTS[seed as usize % DESIGN_PARTS.len()];
    let mut design = correct_design((store, queue));
    for (part, system) in [("db", store), ("queue", queue)] {
        let algorithm = registry::algorithms().find(|algorithm| algorithm.id == system).expect("a system");
        for (id, value) in random_settings::params(algorithm, seed) {
            let mut changed = design.clone();
            changed.system.params.insert(format!("{part}.{id}"), value);
            // A design sets some parameters itself, and refuses those.
            design = scenario::validate(scenario::to_value(&changed), catalog()).unwrap_or(design);
        }
    }
    design
}

fn algorithms_of(name: &str) -> Vec<&'static Algorithm> {
    let is_own = |algorithm: &&Algorithm| registry::folder(algorithm.pattern.id, algorithm.id) == Some(name);
    registry::algorithms().filter(is_own).collect()
}

/// One client that writes one key. A key that never recovers then stalls every request.
fn with_one_key(mut scenario: Scenario) -> Scenario {
    (scenario.workload.clients, scenario.workload.keys, scenario.workload.read_share) = (1, 1, 0.0);
    scenario
}

/// Each of a system's algorithms with its default settings and workload, and again with one key if it has keys.
fn default_scenarios(name: &str) -> Vec<Scenario> {
    let mut scenarios = if name == "design" { DESIGN_PARTS.map(correct_design).into() } else { Vec::new() };
    for algorithm in algorithms_of(name) {
        let scenario = Scenario::new(algorithm.pattern.id, algorithm.id);
        let has_keys = (algorithm.uses)(&Settings::defaults(algorithm.params)).keys;
        scenarios.extend(has_keys.then(|| with_one_key(scenario.clone())));
        scenarios.push(scenario);
    }
    scenarios
}

/// A system's algorithms in turn, each time with other random settings. Settings that get a warning are skipped.
fn random_scenarios(name: &str, count: u64) -> Vec<Scenario> {
    let algorithms = algorithms_of(name);
    let scenario = |seed: u64| {
        if name == "design" {
            return random_design(seed);
        }
        let system = random_settings::system(algorithms[seed as usize % algorithms.len()], seed);
        documents::validate(&json!({"seed": seed, "system": system}))
    };
    let has_no_warning =
        |scenario: &Scenario| documents::open_scenario(scenario).diagnostics().setting_warnings().is_empty();
    (0..100 * count).map(scenario).filter(has_no_warning).take(count as usize).collect()
}

/// Describes the first violation or panic among these seeds. A panic is caught so that it hides no other finding.
fn first_failure(scenario: &Scenario, seeds: Range<u64>) -> Option<String> {
    let search_and_shrink = || {
        let search = Search::new(scenario, &Query::default()).expect("the query is valid");
        let (seed, violation) =
            seeds.clone().find_map(|seed| Some((seed, search.attempt(seed).violation()?)))?;
        let shrunk = shrink(&violation.scenario, Some(&violation.promise)).expect("the violation replays");
        Some(format!("seed {seed}, {}: {}", violation.promise, shrunk.scenario.to_json()))
    };
    catch_unwind(AssertUnwindSafe(search_and_shrink))
        .unwrap_or_else(|_| Some(format!("seeds {seeds:?}, panic: {}", scenario.to_json())))
}

/// Searches each system, dividing the runs among its scenarios. The user's own programs have no correct default.
fn assert_correct_systems_hold(
    runs: u64,
    duration: Duration,
    scenarios_of: impl Fn(&str) -> Vec<Scenario> + Sync,
) {
    let failures = Mutex::new(Vec::new());
    let selected = systems::FOLDERS.iter().filter(|name| **name != "maelstrom" && is_selected(name));
    for_each_in_parallel(selected, |name| {
        let scenarios = scenarios_of(name);
        assert!(!scenarios.is_empty(), "{name} is not searched");
        let runs = runs.div_ceil(scenarios.len() as u64);
        for (index, mut scenario) in (0..).zip(scenarios) {
            // Bitcoin finds a block only every 600 seconds.
            scenario.duration = Duration(duration.0 * if *name == "bitcoin" { 600 } else { 1 });
            // Each scenario has its own seeds, and so its own faults.
            let Some(failure) = first_failure(&scenario, index * runs..(index + 1) * runs) else {
                eprintln!("{name}, {}: nothing in {runs} runs", scenario.system.algorithm);
                continue;
            };
            let failure = format!("{name}, {failure}");
            eprintln!("{failure}");
            failures.lock().expect("no thread panics with the lock").push(failure);
        }
    });
    assert_eq!(failures.into_inner().expect("no thread panics with the lock"), Vec::<String>::new());
}

#[test]
#[ignore = "takes about half an hour; run `cargo xtask search`"]
fn correct_systems_survive_a_long_search() {
    assert_correct_systems_hold(requested_runs(DEFAULT_RUNS), Duration::from_secs(30), default_scenarios);
}

#[test]
#[ignore = "takes about ten minutes; run `cargo xtask search`"]
fn correct_systems_survive_random_settings() {
    let runs = requested_runs(RANDOM_SETTINGS_RUNS);
    let draws = runs.div_ceil(RUNS_PER_DRAW);
    assert_correct_systems_hold(runs, Duration::from_secs(30), |name| random_scenarios(name, draws));
}

#[test]
fn correct_systems_survive_a_short_search() {
    assert_correct_systems_hold(12, Duration::from_secs(6), default_scenarios);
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
