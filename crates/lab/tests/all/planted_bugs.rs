//! Checks that every planted bug has a story, that the story exposes the bug on its own seed, and that it is clean
//! without the bug.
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
use netsplit_testkit::{for_each_in_parallel, sample_size, stories};

/// Returns the id and the scenario of every story about a planted bug.
fn bug_stories() -> Vec<(&'static str, Scenario)> {
    let ids = gallery().iter().map(|entry| entry.id).filter(|id| id.starts_with("broken-"));
    ids.map(|id| (id, story(id))).collect()
}

/// Runs a scenario up to its first violation. Returns the invariant's id, or "clients" for an inconsistent history.
fn first_violation(scenario: &Scenario) -> Option<&'static str> {
    let mut experiment = stories::open(scenario);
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

/// Checks that every story shows its bug on its own seed, and that `clean_seeds` seeds are clean without the bug.
fn check_stories(clean_seeds: u64) {
    for_each_in_parallel(bug_stories(), |(id, buggy)| {
        assert!(first_violation(&buggy).is_some(), "{id} does not show its bug on its own seed");
        let fixed = alternative_of(&buggy);
        assert_eq!(first_violation(&fixed), None, "{id} without the bug, on its own seed");
        for seed in (1..=clean_seeds).filter(|seed| *seed != buggy.seed.value()) {
            let violation = first_violation(&sweep::with_seed(&fixed, seed));
            assert_eq!(violation, None, "{id} without the bug, seed {seed}");
        }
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
        for bug in choices.iter().filter(|id| **id != "none") {
            assert!(has_story(bug), "{}: {bug}", algorithm.id);
            bugs += 1;
        }
    }
    assert!(bugs >= stories.len() && stories.len() >= 31, "{bugs} bugs, {} stories", stories.len());
}

#[test]
fn every_planted_bug_shows_on_its_own_seed_and_other_seeds_without_it_are_clean() {
    check_stories(sample_size(3));
}

#[test]
#[ignore = "takes minutes; run by `cargo xtask soak`"]
fn every_planted_bug_shows_on_its_own_seed_and_a_thousand_seeds_without_it_are_clean() {
    check_stories(1000);
}
