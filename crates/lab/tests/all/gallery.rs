//! Every scenario of the gallery is valid, and produces the trace hash recorded in `tests/golden.txt`.
//!
//! `cargo xtask renew` records the hashes again (`NETSPLIT_BLESS=1`). If the hash of an existing scenario
//! changes, a semantics number must increase.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::PathBuf;

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::scenario::{self, Action, Duration, Scenario, Target};
use netsplit_lab::teach::first_screen::FirstScreen;
use netsplit_lab::teach::story::{Lookahead, MomentTime};
use netsplit_lab::{Experiment, default_scenario, gallery};
use netsplit_testkit::stories::run_to_end;

fn golden() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/golden.txt")
}

fn all() -> Vec<(String, Scenario)> {
    let catalogue = owned_catalog();
    let mut all: Vec<(String, Scenario)> = gallery()
        .iter()
        .map(|entry| {
            let read = scenario::read(entry.json, &catalogue);
            (entry.id.to_owned(), read.unwrap_or_else(|problems| panic!("{}: {problems}", entry.id)))
        })
        .collect();
    for pattern in &catalogue.patterns {
        for algorithm in &pattern.algorithms {
            let mut scenario = default_scenario(&pattern.id, &algorithm.id);
            scenario.duration = Duration::from_secs(10);
            all.push((format!("default/{}/{}", pattern.id, algorithm.id), scenario));
        }
    }
    all
}

#[test]
fn the_gallery_runs_as_it_always_did() {
    let known: BTreeMap<String, String> = std::fs::read_to_string(golden())
        .unwrap_or_default()
        .lines()
        .filter_map(|line| line.split_once(' '))
        .map(|(id, rest)| (id.to_owned(), rest.to_owned()))
        .collect();
    let mut lines = BTreeMap::new();
    let mut table = String::new();
    for (id, scenario) in all() {
        let x = run_to_end(&scenario);
        let report = x.report();
        let operations = &report.metrics.operations;
        let _ = writeln!(
            table,
            "{id}: {} events, {} ok, {} failed, {} timed out, {:?}",
            report.events, operations.ok, operations.failed, operations.timed_out, report.metrics.own
        );
        assert!(report.events > 50, "{id}: hardly anything happens");
        assert!(operations.ok > 0, "{id}: no operation is ok");
        assert!(report.no_effect.is_empty(), "{id}: without effect: {:?}", report.no_effect);
        assert!(
            x.event_log().page(None, 1000, 0).rows.iter().all(|entry| !entry.sentence.is_empty()),
            "{id}"
        );
        lines.insert(id, format!("{} {}", report.trace_hash, report.events));
    }
    println!("{table}");
    if std::env::var_os("NETSPLIT_BLESS").is_some() {
        let text: String = lines.iter().map(|(id, rest)| format!("{id} {rest}\n")).collect();
        std::fs::write(golden(), text).expect("the test's folder is writable");
        return;
    }
    let differ: Vec<&String> = lines.keys().filter(|id| known.get(*id) != lines.get(*id)).collect();
    assert!(differ.is_empty(), "not as in tests/golden.txt (`cargo xtask renew` writes it): {differ:?}");
    assert_eq!(known.len(), lines.len(), "tests/golden.txt has scenarios that are gone");
}

#[test]
fn the_gallery_shows_each_pattern_twice_and_says_what_one_sees() {
    for pattern in owned_catalog().patterns.iter().filter(|pattern| !pattern.algorithms.is_empty()) {
        let count = gallery().iter().filter(|entry| entry.pattern == pattern.id).count();
        assert!(count >= 2, "{}: {count}", pattern.id);
    }
    for entry in gallery() {
        let sentences = entry.notes.matches(". ").count() + 1;
        assert!(entry.title.len() > 15 && (2..=3).contains(&sentences), "{}: {sentences}", entry.id);
    }
}

#[test]
fn a_gallery_scenario_fits_a_link() {
    for (id, scenario) in all() {
        let link = scenario::encode(&scenario);
        assert!(link.len() < 2000, "{id}: {}", link.len());
    }
}

/// What tells no story says so by its topics.
const NO_STORIES: [&str; 2] = ["set-up", "deliberate mistake"];

#[test]
fn a_scenario_tells_a_story_or_says_that_it_tells_none() {
    let catalogue = owned_catalog();
    for entry in gallery() {
        let (id, scenario) = (entry.id, scenario::read(entry.json, &catalogue).expect("valid"));
        let pattern = catalogue.pattern(entry.pattern).map(|pattern| pattern.label.to_lowercase());
        assert_eq!(scenario.topics.first(), pattern.as_ref(), "{id}: the first topic is the pattern");
        let said = NO_STORIES.iter().find(|topic| scenario.topics.iter().any(|known| known == *topic));
        let mistake = scenario.system.params.get("broken").is_some_and(|broken| broken != "none");
        // A mistake may have a story as well.
        assert!(mistake || said != Some(&"deliberate mistake"), "{id}");
        assert!(!mistake || said != Some(&"set-up"), "{id}");
        let count = scenario.moments.len();
        if said.is_some() {
            assert_eq!(count, 0, "{id}: it tells a story after all");
            continue;
        }
        assert!((3..=7).contains(&count), "{id}: {count} moments");
        assert_eq!(scenario.view.speed, None, "{id}: a story has its own pace");
        let mut ahead = Lookahead::new(&scenario).expect("valid");
        while !ahead.advance(u64::MAX) {}
        let mut before = 0;
        for (moment, falls) in scenario.moments.iter().zip(ahead.moments()) {
            let MomentTime::At(at) = *falls else { panic!("{id}: \"{}\" {falls:?}", moment.text) };
            assert!(
                at > before,
                "{id}: \"{}\" comes at {at} ns, and the one before it at {before}",
                moment.text
            );
            before = at;
            // They stand on a time line, and are said while the run goes on.
            let (label, text) = (moment.label.chars().count(), moment.text.chars().count());
            assert!((1..=26).contains(&label), "{id}: \"{}\"", moment.label);
            assert!(
                text <= 120 && moment.text.ends_with('.') && !moment.text.contains(". "),
                "{id}: {}",
                moment.text
            );
        }
    }
}

#[test]
fn each_pattern_has_a_first_screen_whose_number_answers_to_its_button() {
    let catalogue = owned_catalog();
    let mut patterns: Vec<&str> = Vec::new();
    for entry in gallery() {
        let scenario = scenario::read(entry.json, &catalogue).expect("valid");
        let Some(first) = FirstScreen::from_scenario(&scenario) else { continue };
        patterns.push(entry.pattern);
        let words = [&first.label, &first.button, &first.look];
        assert!(words.iter().all(|text| !text.is_empty()), "{}: {first:?}", entry.id);
        let mut x = Experiment::open(&scenario).expect("valid");
        x.seek(3_000_000_000);
        let before = x.time_series().recent_values(&first.number, 10);
        if x.inject(first.fault.clone()).is_err() {
            let Target::Node(node) = &first.fault.target else { panic!("{}: {:?}", entry.id, first.fault) };
            let act =
                Action { kind: first.fault.kind.clone(), node: Some(node.clone()), ..Action::default() };
            x.inject_action(act).unwrap_or_else(|problems| panic!("{}: {problems}", entry.id));
        }
        x.seek(6_000_000_000);
        let after = x.time_series().recent_values(&first.number, 30);
        let mean = before.iter().sum::<f64>() / before.len() as f64;
        let shown = after.iter().any(|value| *value > 2.0 * mean + 1.0 || *value < 0.3 * mean);
        assert!(shown && before.len() > 5, "{}: {before:?}, then {after:?}", entry.id);
    }
    patterns.sort_unstable();
    let mut all: Vec<&str> = catalogue.patterns.iter().map(|pattern| pattern.id.as_str()).collect();
    all.sort_unstable();
    assert_eq!(patterns, all);
}
