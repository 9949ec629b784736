//! Loads and runs stories, which are the scenarios of the gallery.
//!
//! The functions that run a story accept any other scenario too. All of them panic if it is invalid.

use std::ops::Range;

use netsplit_lab::catalog::declarations;
use netsplit_lab::run::branches::compared_scenario;
use netsplit_lab::scenario::{self, Scenario};
use netsplit_lab::{Experiment, default_scenario, gallery};
use netsplit_sim::time::SECOND;

/// Loads the story with this id.
pub fn story(id: &str) -> Scenario {
    let entry = gallery().iter().find(|entry| entry.id == id).unwrap_or_else(|| panic!("no story `{id}`"));
    scenario::read(entry.json, declarations::catalog()).unwrap_or_else(|problems| panic!("{id}: {problems}"))
}

/// Returns an algorithm's default scenario, adjusted so that plenty happens within a few seconds.
pub fn busy_scenario(pattern: &str, algorithm: &str) -> Scenario {
    crate::systems::speed_up(default_scenario(pattern, algorithm))
}

/// Loads the scenario that the story with this id is compared with, which usually has the fix for its problem.
pub fn alternative(id: &str) -> Scenario {
    alternative_of(&story(id))
}

/// Returns the scenario that results from applying a scenario's `compare` section.
pub fn alternative_of(scenario: &Scenario) -> Scenario {
    compared_scenario(scenario).unwrap_or_else(|problems| panic!("{problems}"))
}

/// Asserts that a story's title, notes or moments contain this text.
pub fn assert_story_mentions(id: &str, text: &str) {
    let Scenario { title, notes, moments, .. } = story(id);
    let mut passages = vec![title, notes];
    passages.extend(moments.into_iter().map(|moment| moment.text));
    let is_mentioned = passages.iter().any(|passage| passage.contains(text));
    assert!(is_mentioned, "{id} does not mention \"{text}\": {passages:#?}");
}

/// Opens a scenario without running it.
pub fn open(scenario: &Scenario) -> Experiment {
    Experiment::open(scenario).unwrap_or_else(|problems| panic!("{}: {problems}", scenario.title))
}

/// Runs a scenario for this many simulated seconds, or to its end if that comes first.
pub fn run_until(scenario: &Scenario, seconds: u64) -> Experiment {
    let mut experiment = open(scenario);
    let until = experiment.duration().min(seconds.saturating_mul(SECOND));
    while !experiment.advance(until, u64::MAX).done {}
    experiment
}

/// Runs a scenario to its end.
pub fn run_to_end(scenario: &Scenario) -> Experiment {
    run_until(scenario, u64::MAX)
}

/// Like [`run_until`], and then runs the consistency checker in small steps, as the page does.
pub fn run_and_check(scenario: &Scenario, seconds: u64) -> Experiment {
    let mut experiment = run_until(scenario, seconds);
    while !experiment.run_checker(1000) {}
    experiment
}

/// Opens a scenario and seeks to a time in nanoseconds, as when a user clicks on the timeline.
pub fn seek_to(scenario: &Scenario, time: u64) -> Experiment {
    let mut experiment = open(scenario);
    experiment.seek(time);
    experiment
}

/// Opens a scenario and seeks to its end.
pub fn seek_to_end(scenario: &Scenario) -> Experiment {
    seek_to(scenario, scenario.duration.0)
}

/// Returns the number of operations that succeed within a period of a scenario, given in seconds.
pub fn successes_during(scenario: &Scenario, seconds: Range<u64>) -> u64 {
    let successes_until = |second| run_until(scenario, second).report().metrics.operations.ok;
    successes_until(seconds.end) - successes_until(seconds.start)
}
