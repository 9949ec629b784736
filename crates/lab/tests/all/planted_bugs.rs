//! Checks that every planted bug has a story, that the story exposes the bug, and that it is clean without the bug.
//!
//! A planted bug is an option of an algorithm's `broken` parameter. The id of its story starts with `broken-`, and the
//! story's `compare` section turns the bug off.

use netsplit_lab::batch::sweep;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Grade, gallery};
use netsplit_protocols::registry;
use netsplit_sim::declare::Kind;
use netsplit_sim::time::SECOND;
use netsplit_testkit::stories::{alternative_of, story};
use netsplit_testkit::{for_each_in_parallel, stories};

/// Each bug must show within this many seeds.
const SEEDS_WITH_BUG: u64 = 200;

/// Returns the id and the scenario of every story about a planted bug.
fn bug_stories() -> Vec<(&'static str, Scenario)> {
    let ids = gallery().iter().map(|entry| entry.id).filter(|id| id.starts_with("broken-"));
    ids.map(|id| (id, story(id))).collect()
}

/// Runs a scenario up to its first violation. Returns the invariant's id, or "clients" for an inconsistent history.
fn first_violation(scenario: &Scenario, seed: u64) -> Option<&'static str> {
    let mut experiment = stories::open(&sweep::with_seed(scenario, seed));
    experiment.disable_snapshots();
    for second in 1.. {
        let until = experiment.duration().min(second * SECOND);
        while !experiment.advance(until, u64::MAX).done {}
        if let Some(violation) = experiment
            .checks()
            .invariant_violations()
            .iter()
            .find(|violation| violation.grade == Grade::Broken)
        {
            return Some(violation.invariant);
        }
        while !experiment.run_checker(u64::MAX) {}
        if experiment.checks().consistency().is_some_and(|consistency| consistency.grade == Grade::Broken) {
            return Some("clients");
        }
        if until == experiment.duration() {
            break;
        }
    }
    None
}

/// Checks every story. With the bug, it stops after `max_hits` violations. Without it, it runs `clean_seeds` seeds.
fn check_stories(max_hits: usize, clean_seeds: u64) {
    for_each_in_parallel(bug_stories(), |(id, buggy)| {
        let hit = |seed| Some((seed, first_violation(&buggy, seed)?));
        let hits: Vec<_> = (1..=SEEDS_WITH_BUG).filter_map(hit).take(max_hits).collect();
        assert!(!hits.is_empty(), "{id}: the bug was not found");
        let fixed = alternative_of(&buggy);
        for seed in 1..=clean_seeds {
            assert_eq!(first_violation(&fixed, seed), None, "{id} without the bug, seed {seed}");
        }
        println!(
            "{id}: {} hits, first {:?}; none in {clean_seeds} seeds without the bug",
            hits.len(),
            hits[0]
        );
    });
}

#[test]
fn every_planted_bug_has_a_story() {
    let stories = bug_stories();
    let has_story = |bug: &str| {
        stories.iter().any(|(_, scenario)| format!("{:?}", scenario.system.params["broken"]).contains(bug))
    };
    let mut bugs = 0;
    for algorithm in registry::algorithms() {
        let Some(param) = algorithm.params.iter().find(|param| param.id == "broken") else { continue };
        let Kind::Choice(choices) = param.kind else { panic!("{}: `broken` must be a choice", algorithm.id) };
        for (bug, _) in choices.iter().filter(|(id, _)| *id != "none") {
            assert!(has_story(bug), "{}: {bug}", algorithm.id);
            bugs += 1;
        }
    }
    assert!(bugs >= stories.len() && stories.len() >= 31, "{bugs} bugs, {} stories", stories.len());
}

#[test]
fn every_planted_bug_is_found_and_three_seeds_without_it_are_clean() {
    check_stories(1, 3);
}

#[test]
#[ignore = "takes minutes; run by `cargo xtask soak`"]
fn every_planted_bug_is_found_and_a_thousand_seeds_without_it_are_clean() {
    check_stories(usize::MAX, 1000);
}
