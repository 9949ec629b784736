//! Every story's pictures show their subjects, nothing overlaps or is cut off, and no line of a small map crosses
//! a node or a label, on every screen size and in every language.

use std::path::Path;
use std::process::Command;

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::bundle;
use netsplit_lab::scenario::{self, Scenario};
use netsplit_lab::stage::{describe_board, legend};
use netsplit_lab::teach::story::{STAGE_SIZES, StageSize, Still, stills};
use netsplit_lab::{Experiment, gallery, workbench_scenario};
use netsplit_testkit::sample;
use serde_json::json;

/// A process can install only one language, so the test runs itself again with this variable set.
const LANGUAGE_VARIABLE: &str = "NETSPLIT_PICTURES_LANGUAGE";
const MAX_CALLOUT_WORDS: usize = 8;
/// A larger map may have crossings.
const MAX_NODES_WITHOUT_CROSSINGS: usize = 10;

fn stories() -> Vec<(&'static str, Scenario)> {
    let read = |entry: &netsplit_lab::GalleryEntry| {
        (entry.id, scenario::read(entry.json, catalog()).expect(entry.id))
    };
    gallery().iter().map(read).filter(|(_, scenario)| !scenario.moments.is_empty()).collect()
}

fn crossings(still: &Still) -> Vec<String> {
    let mut crossings = Vec::new();
    for StageSize { name: size, width, height } in STAGE_SIZES {
        let picture = still.picture(width, height);
        if picture.nodes.len() <= MAX_NODES_WITHOUT_CROSSINGS {
            crossings.extend(picture.crossings(&still.snapshot).iter().map(|it| format!("{size}: {it}")));
        }
    }
    crossings
}

fn picture_problems(scenario: &Scenario) -> Vec<String> {
    let stills = stills(scenario).expect("a valid story");
    let mut problems = Vec::new();
    if stills.len() < scenario.moments.len() {
        problems.push("a moment never occurs".to_owned());
    }
    for still in stills {
        let mut found = still.problems();
        found.extend(crossings(&still));
        if !(2..=3).contains(&still.snapshot.scene.counters.len()) {
            found.push("it needs two or three counters".to_owned());
        }
        if legend(&still.snapshot).is_empty() || describe_board(&still.snapshot).is_empty() {
            found.push("it needs a legend and a board with a description".to_owned());
        }
        for line in describe_board(&still.snapshot) {
            let has_raw_text =
                ["speech-", "scene-", "colored by", " → "].iter().any(|raw| line.contains(raw));
            let lacks_argument = line.split('$').skip(1).any(|rest| rest.starts_with(char::is_lowercase));
            if has_raw_text || lacks_argument || !line.ends_with(['.', '?', '!']) {
                found.push(format!("this is not a sentence: {line}"));
            }
        }
        problems.extend(
            found.iter().map(|problem| format!("moment {}: {problem}", still.moment.unwrap_or(0) + 1)),
        );
    }
    problems
}

#[test]
fn every_moment_is_drawn_without_problems() {
    let language = std::env::var(LANGUAGE_VARIABLE).ok();
    if let Some(code) = &language {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        bundle::install(netsplit_words::load(&root, code).expect("a language").bundle().leak());
    }
    let mut problems = Vec::new();
    // A translation changes only the lengths of the texts.
    let stories = if language.is_some() { sample(stories()).collect() } else { stories() };
    for (id, story) in sample(stories) {
        problems.extend(picture_problems(&story).iter().map(|problem| format!("{id}, {problem}")));
        let replay_problems = story.with_fix().map(|replay| picture_problems(&replay)).unwrap_or_default();
        problems.extend(replay_problems.iter().map(|problem| format!("{id} with the fix, {problem}")));
    }
    assert!(problems.is_empty(), "in {language:?}:\n{}", problems.join("\n"));
}

/// Returns the stage after a sixth of a run, or after four seconds if that is earlier.
fn early_still(scenario: &Scenario) -> Still {
    let mut run = Experiment::open(scenario).expect("a valid setup");
    run.disable_snapshots();
    let time = (run.duration() / 6).min(4_000_000_000);
    while !run.advance(time, 1 << 20).done {}
    Still::new(&run, None)
}

#[test]
fn no_line_crosses_a_node_or_a_label_in_the_workbench() {
    let mut problems = Vec::new();
    for algorithm in sample(netsplit_protocols::registry::algorithms()) {
        let setup = workbench_scenario(algorithm.pattern.id, algorithm.id);
        let healthy = early_still(&setup);
        problems.extend(crossings(&healthy).iter().map(|it| format!("{}, {it}", algorithm.id)));

        let Some(server) = healthy.snapshot.actors.iter().find(|actor| !actor.is_client) else { continue };
        let mut document = scenario::to_value(&setup);
        let at = format!("{}ms", healthy.time / 2_000_000);
        document["faults"] = json!([{"at": at, "kind": "crash", "node": server.name}]);
        // Some systems have no node that can crash.
        let Ok(crash) = scenario::read(&document.to_string(), catalog()) else { continue };
        let found = crossings(&early_still(&crash));
        problems.extend(found.iter().map(|it| format!("{} after a crash, {it}", algorithm.id)));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn check_language(code: &str) {
    let mut test = Command::new(std::env::current_exe().expect("the test's path"));
    let output = test
        .args(["--exact", "pictures::every_moment_is_drawn_without_problems"])
        .env(LANGUAGE_VARIABLE, code)
        .output();
    let report = String::from_utf8(output.expect("the test starts").stdout).expect("text");
    assert!(report.contains("1 passed"), "{report}");
}

#[test]
fn german_pictures_have_no_problems() {
    check_language("de");
}

#[test]
fn spanish_pictures_have_no_problems() {
    check_language("es");
}

#[test]
fn every_story_has_spotlights_and_an_ending() {
    let mut problems = Vec::new();
    for (id, story) in stories() {
        let spotlights = |story: &Scenario| {
            (0..story.moments.len()).filter_map(|index| story.spotlight(index)).collect::<Vec<_>>()
        };
        if spotlights(&story).iter().filter(|spotlight| spotlight.decisive).count() != 1 {
            problems.push(format!("{id}: exactly one moment must be decisive"));
        }
        if story.ending.as_ref().is_none_or(|ending| ending.cause.is_empty() || ending.headline.is_empty()) {
            problems.push(format!("{id}: the ending needs a headline and a cause"));
        }
        for spotlight in [Some(story.clone()), story.with_fix()].iter().flatten().flat_map(spotlights) {
            let words =
                spotlight.callout.split_whitespace().filter(|word| word.contains(char::is_alphanumeric));
            if spotlight.subjects.is_empty() || !(1..=MAX_CALLOUT_WORDS).contains(&words.count()) {
                problems
                    .push(format!("{id}: \"{}\" needs subjects, and one to eight words", spotlight.callout));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_system_has_an_introduction() {
    let folder = |story: &Scenario| {
        netsplit_protocols::registry::folder(&story.system.pattern, &story.system.algorithm)
    };
    let stories = stories();
    for (id, story) in &stories {
        let is_introduction = |other: &Scenario| other.topics.iter().any(|topic| topic == "introduction");
        assert!(
            stories.iter().any(|(_, other)| folder(other) == folder(story) && is_introduction(other)),
            "{id}"
        );
    }
}

#[test]
fn a_subject_that_is_not_in_the_picture_is_a_problem() {
    let document = r#"{"version": 1, "system": {"algorithm": "raft"},
        "moments": [{"at": "1s", "text": "A leader.", "subjects": ["n1", "n9"], "callout": "Here"}]}"#;
    let problems = picture_problems(&scenario::read(document, catalog()).expect("valid"));
    assert_eq!(problems, ["moment 1: desktop: the subject \"n9\" is not in the picture"]);
}
