//! Every mistake on purpose is offered with a scenario, and found within 200 seeds of it; without the mistake 1,000 seeds
//! of the same scenario find nothing. The ordinary test has a budget for each system and looks at as many seeds as fit;
//! `cargo xtask soak` looks at all of them.

#![allow(clippy::disallowed_types, clippy::disallowed_methods, reason = "how long to go on is wall time")]

#[allow(dead_code, reason = "this program uses a part of it")]
#[path = "all/common/mod.rs"]
mod common;

use std::sync::Mutex;
use std::thread;
use std::time::{Duration, Instant};

use common::{compared, story};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, Grade, gallery, sweep};
use netsplit_protocols::registry;
use netsplit_sim::declare::Kind;

/// The scenarios that offer a mistake, with their names: all of an algorithm, or all that there are.
fn stories(algorithm: Option<&str>) -> Vec<(&'static str, Scenario)> {
    let of = gallery().iter().filter(|entry| algorithm.is_none_or(|id| id == entry.algorithm));
    of.filter(|entry| entry.id.starts_with("broken-")).map(|entry| (entry.id, story(entry.id))).collect()
}

/// What speaks against a run: the first invariant that it breaks, or what its clients saw.
fn found(scenario: &Scenario, seed: u64) -> Option<&'static str> {
    let mut x = Experiment::open(&sweep::with_seed(scenario, seed)).expect("it was read");
    x.keep_no_copies();
    for second in 1.. {
        let until = x.duration().min(second * 1_000_000_000);
        while !x.advance(until, u64::MAX).done {}
        if let Some(broken) = x.breaches().iter().find(|breach| breach.grade == Grade::Broken) {
            return Some(broken.invariant);
        }
        while !x.judge(u64::MAX) {}
        if x.consistency().is_some_and(|found| found.grade == Grade::Broken) {
            return Some("clients");
        }
        if until == x.duration() {
            break;
        }
    }
    None
}

/// What the ordinary test spends on the scenarios of one system. Events would be no measure: those of one system take ten times
/// as long as those of another.
const BUDGET: Duration = Duration::from_millis(1500);

/// Finds each mistake of an algorithm within 200 seeds, and nothing in up to 1,000 seeds without it. With a budget, each of its
/// scenarios may take its share of that, and has at least the first seed that shows the mistake and 10 without it.
fn look(algorithm: &str, budget: Option<Duration>) {
    let stories = stories(Some(algorithm));
    let share = budget.map(|budget| budget / stories.len() as u32);
    for (id, story) in stories {
        let began = Instant::now();
        let (mut hits, mut seeds, mut first) = (0, 0, None);
        // Only a soak asks how many seeds show it.
        while seeds < 200 && (first.is_none() || budget.is_none()) {
            seeds += 1;
            let wrong = found(&story, seeds);
            hits += u64::from(wrong.is_some());
            first = first.or(wrong.map(|wrong| (seeds, wrong)));
        }
        assert!(hits > 0, "{id}: not found");
        let other = compared(&story);
        let mut clean = 0;
        while clean < 1000 && (clean < 10 || share.is_none_or(|share| began.elapsed() < share)) {
            clean += 1;
            assert_eq!(found(&other, clean), None, "{id} without the mistake, seed {clean}");
        }
        println!("{id}: {hits} of {seeds} seeds, first {first:?}; nothing in {clean} without it");
    }
}

/// All systems, as many at a time as there are processors.
fn look_at_all(budget: Option<Duration>) {
    let with = |id: &&str| !stories(Some(id)).is_empty();
    let open: Vec<&str> = registry::algorithms().map(|algorithm| algorithm.id).filter(with).collect();
    let open = Mutex::new(open);
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                while let Some(algorithm) = { open.lock().expect("nobody panics with it").pop() } {
                    look(algorithm, budget);
                }
            });
        }
    });
}

#[test]
fn every_mistake_has_a_scenario() {
    let stories = stories(None);
    let offers = |what: &str| {
        let is =
            |(_, story): &(&str, Scenario)| format!("{:?}", story.system.params["broken"]).contains(what);
        stories.iter().any(is)
    };
    let mut mistakes = 0;
    for algorithm in registry::algorithms() {
        let Some(param) = algorithm.params.iter().find(|param| param.id == "broken") else { continue };
        let Kind::Choice(choices) = param.kind else { panic!("{}: a choice of mistakes", algorithm.id) };
        for (mistake, _) in choices.iter().filter(|(id, _)| *id != "none") {
            assert!(offers(mistake), "{}: {mistake}", algorithm.id);
            mistakes += 1;
        }
    }
    assert!(mistakes >= stories.len() && stories.len() >= 31, "{mistakes} {}", stories.len());
}

#[test]
fn each_is_found_within_200_seeds_and_nothing_without_it() {
    look_at_all(Some(BUDGET));
}

#[test]
#[ignore = "minutes: cargo xtask soak"]
fn in_200_seeds_and_none_of_a_thousand_without() {
    look_at_all(None);
}
