//! Every scenario of the gallery is valid, and produces the trace hash recorded in `tests/golden.txt`.
//!
//! `cargo xtask renew` records the hashes again (`NETSPLIT_BLESS=1`). If the hash of an existing scenario
//! changes, a semantics number must increase.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::PathBuf;

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::scenario::{self, Duration, Scenario};
use netsplit_lab::teach::figure::{Block, Input, unmet_claims};
use netsplit_lab::teach::story::{Lookahead, MomentTime};
use netsplit_lab::{default_scenario, gallery};
use netsplit_testkit::stories::run_to_end;
use netsplit_testkit::{for_each_in_parallel, sample};

fn golden_path() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/golden.txt")
}

fn scenarios() -> Vec<(String, Scenario)> {
    let catalog = owned_catalog();
    let mut scenarios: Vec<(String, Scenario)> = gallery()
        .iter()
        .map(|entry| {
            let read = scenario::read(entry.json, &catalog);
            (entry.id.to_owned(), read.unwrap_or_else(|problems| panic!("{}: {problems}", entry.id)))
        })
        .collect();
    for pattern in &catalog.patterns {
        for algorithm in &pattern.algorithms {
            let mut scenario = default_scenario(&pattern.id, &algorithm.id);
            if algorithm.limits.default_duration.is_none() {
                scenario.duration = Duration::from_secs(10);
            }
            scenarios.push((format!("default/{}/{}", pattern.id, algorithm.id), scenario));
        }
    }
    scenarios
}

#[test]
fn the_gallery_matches_its_golden_hashes() {
    let recorded: BTreeMap<String, String> = std::fs::read_to_string(golden_path())
        .unwrap_or_default()
        .lines()
        .filter_map(|line| line.split_once(' '))
        .map(|(id, fingerprint)| (id.to_owned(), fingerprint.to_owned()))
        .collect();
    let mut actual = BTreeMap::new();
    let mut table = String::new();
    for (id, scenario) in scenarios() {
        let experiment = run_to_end(&scenario);
        let report = experiment.report();
        let operations = &report.metrics.operations;
        let _ = writeln!(
            table,
            "{id}: {} events, {} ok, {} failed, {} timed out, {:?}",
            report.events,
            operations.ok,
            operations.failed,
            operations.timed_out,
            report.metrics.system_series
        );
        // A textbook example has no clients, and only a handful of events.
        let has_own_work = !netsplit_lab::capabilities_of(&scenario).accepts_clients;
        assert!(report.events > if has_own_work { 5 } else { 50 }, "{id}: hardly anything happens");
        // A batch job has tasks instead of clients, a streaming job has results, and a blockchain has blocks.
        let has_blocks = report.metrics.system_series.contains_key("fork_rate");
        let finished_tasks = report.metrics.system_series.get("tasks_finished").copied().unwrap_or_default();
        let has_results = report.metrics.system_series.contains_key("input_lag")
            && report.metrics.system_series["results"] > 0.0;
        let is_job =
            ["tasks_finished", "input_lag"].iter().any(|id| report.metrics.system_series.contains_key(*id));
        let has_other_results =
            has_own_work && !is_job && report.metrics.system_series.values().any(|value| *value > 0.0);
        assert!(
            operations.ok > 0 || has_blocks || has_results || finished_tasks > 0.0 || has_other_results,
            "{id}: no operation is ok"
        );
        assert!(report.no_effect.is_empty(), "{id}: without effect: {:?}", report.no_effect);
        assert!(
            experiment.event_log().page(None, 1000, 0).rows.iter().all(|entry| !entry.sentence.is_empty()),
            "{id}"
        );
        actual.insert(id, format!("{} {}", report.trace_hash, report.events));
    }
    println!("{table}");
    if std::env::var_os("NETSPLIT_BLESS").is_some() {
        let text: String = actual.iter().map(|(id, fingerprint)| format!("{id} {fingerprint}\n")).collect();
        std::fs::write(golden_path(), text).expect("the test's folder is writable");
        return;
    }
    let changed: Vec<&String> = actual.keys().filter(|id| recorded.get(*id) != actual.get(*id)).collect();
    assert!(changed.is_empty(), "not as in tests/golden.txt (`cargo xtask renew` writes it): {changed:?}");
    assert_eq!(recorded.len(), actual.len(), "tests/golden.txt has scenarios that no longer exist");
}

#[test]
fn each_pattern_has_two_scenarios_and_each_scenario_has_notes() {
    for pattern in owned_catalog().patterns.iter().filter(|pattern| !pattern.algorithms.is_empty()) {
        let count = gallery().iter().filter(|entry| entry.pattern == pattern.id).count();
        assert!(count >= 2, "{}: {count}", pattern.id);
    }
    for entry in gallery() {
        let sentences = entry.notes.matches(". ").count() + 1;
        assert!(
            entry.title.len() > 15 && !entry.notes.is_empty() && sentences <= 5,
            "{}: {sentences}",
            entry.id
        );
    }
}

#[test]
fn every_gallery_scenario_fits_in_a_link() {
    for (id, mut scenario) in scenarios() {
        scenario.remove_unasked_predictions();
        let link = scenario::encode(&scenario);
        assert!(link.len() < 2000, "{id}: {}", link.len());
    }
}

/// A scenario without key moments must have one of these topics.
const NON_STORY_TOPICS: [&str; 2] = ["set-up", "deliberate mistake"];

#[test]
fn a_scenario_has_key_moments_or_a_topic_that_exempts_it() {
    let catalog = owned_catalog();
    for entry in gallery() {
        let (id, scenario) = (entry.id, scenario::read(entry.json, &catalog).expect("valid"));
        let pattern = catalog.pattern(entry.pattern).map(|pattern| pattern.label.to_lowercase());
        assert_eq!(scenario.topics.first(), pattern.as_ref(), "{id}: the first topic is the pattern");
        let non_story_topic =
            NON_STORY_TOPICS.iter().find(|topic| scenario.topics.iter().any(|other| other == *topic));
        let has_planted_bug = scenario.system.params.get("broken").is_some_and(|broken| broken != "none");
        // A scenario with a planted bug may also be a story.
        assert!(has_planted_bug || non_story_topic != Some(&"deliberate mistake"), "{id}");
        assert!(!has_planted_bug || non_story_topic != Some(&"set-up"), "{id}");
        let count = scenario.moments.len();
        if non_story_topic.is_some() {
            assert_eq!(count, 0, "{id}: its topic says that it has no moments");
            continue;
        }
        assert!((3..=7).contains(&count), "{id}: {count} moments");
        assert_eq!(scenario.view.speed, None, "{id}: a story has its own pace");
        for moment in &scenario.moments {
            // Labels must fit on the timeline, and texts must be short enough to read during playback.
            let (label, text) = (moment.label.chars().count(), moment.text.chars().count());
            assert!((1..=32).contains(&label), "{id}: \"{}\"", moment.label);
            assert!(text <= 150 && moment.text.ends_with('.'), "{id}: {}", moment.text);
        }
    }
}

#[test]
fn the_moments_of_a_story_occur_in_order() {
    for (id, scenario) in sample(scenarios()).filter(|(_, scenario)| !scenario.moments.is_empty()) {
        let mut lookahead = Lookahead::new(&scenario).expect("valid");
        while !lookahead.advance(u64::MAX) {}
        let mut previous = 0;
        for (moment, moment_time) in scenario.moments.iter().zip(lookahead.moments()) {
            let MomentTime::At(at) = *moment_time else {
                panic!("{id}: \"{}\" {moment_time:?}", moment.text)
            };
            assert!(
                at > previous,
                "{id}: \"{}\" comes at {at} ns, and the one before it at {previous}",
                moment.text
            );
            previous = at;
        }
    }
}

#[test]
fn each_pattern_has_a_figure_on_the_home_page_whose_claims_are_true() {
    let lines = include_str!("../../../../web/starts.txt").lines();
    let starts: Vec<Vec<&str>> = lines.map(|line| line.split(' ').collect()).collect();
    let catalog = owned_catalog();
    assert!(catalog.patterns.iter().map(|pattern| &pattern.id).eq(starts.iter().map(|ids| ids[0])));
    // What each figure's captions say that the reader will see.
    let claims: serde_json::Value = serde_json::from_str(include_str!("home_claims.json")).expect("JSON");
    for_each_in_parallel(starts, |ids| {
        let source = serde_json::json!({"story": ids[1], "figure": {"expect": claims[ids[1]]}}).to_string();
        let player = Block::parse(&source).and_then(|block| block.open()).expect("a valid figure");
        assert_eq!(player.run().document().system.pattern, ids[0]);
        assert!(gallery::document(ids[2]).is_some(), "{ids:?}");
        let unmet = unmet_claims(&player).expect("valid claims");
        assert!(!player.figure().expect.is_empty() && unmet.is_empty(), "{ids:?}: {unmet}");
    });
}

#[test]
fn a_stored_first_screen_plays_as_a_figure() {
    let block = Block::parse(include_str!("../released/one-primary.json"));
    let mut player = block.and_then(|block| block.open()).expect("a valid figure");
    assert!(player.caption().is_some_and(|line| line.text.starts_with("n1 goes on telling c1")));
    assert_eq!(player.figure().numbers[0].of, "lag");
    player.take(Input::Press(0)).expect("a valid fault");
    assert_eq!(player.run().document().faults[0].kind, "partition");
}

#[test]
fn stories_that_build_on_each_other_start_with_their_introduction() {
    let stories: Vec<_> = gallery().iter().filter(|entry| entry.json.contains("\"moments\"")).collect();
    for system in ["spark", "flink", "bitcoin"] {
        let first = stories.iter().position(|entry| entry.algorithm == system).expect("it has stories");
        assert_eq!(stories[first].id, format!("{system}-introduction"));
        let mut later = stories[first..].iter().skip_while(|entry| entry.algorithm == system);
        assert!(later.all(|entry| entry.algorithm != system), "{system}'s stories are not consecutive");
    }
}

/// The page opens the gallery's stories before it has downloaded the validator's checks.
#[test]
fn the_checks_leave_every_story_as_it_is() {
    use netsplit_lab::scenario::{json, read, to_value, validate};
    let catalog = netsplit_lab::catalog::declarations::catalog();
    validate::skip_checks_until(|| false);
    for entry in netsplit_lab::gallery() {
        let checked = read(entry.json, catalog).expect("a valid story");
        for document in [json::parse(entry.json).expect("JSON"), to_value(&checked)] {
            assert!(validate(document, catalog).is_ok_and(|story| story == checked), "{}", entry.id);
        }
    }
    assert!(read(r#"{"version": 1, "system": "raft", "duration": "0s"}"#, catalog).is_err());
}
