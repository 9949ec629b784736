//! Checks the captions, values and labels of every system in German.
//!
//! This is its own test program because a process can install only one language.

use std::collections::BTreeSet;
use std::path::Path;

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::gallery::{self, gallery};
use netsplit_lab::i18n::bundle;
use netsplit_lab::present::breakpoint_choices::fact_choices;
use netsplit_lab::present::frame::{
    FactFrame, NodeFrame, RangeFrame, StripFrame, TableFrame, TableRowFrame, TreeFrame, TreeRowFrame,
    inspect_node,
};
use netsplit_lab::scenario::read;
use netsplit_lab::teach::counterexample::explain;
use netsplit_words::Language;

const SECOND: u64 = 1_000_000_000;
const EVENTS_PER_STEP: u64 = 10_000;
const INSPECTED_NODES: usize = 12;

fn load(code: &str) -> Language {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    netsplit_words::load(&root, code).expect("the language loads")
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split([' ', ',']).filter(|word| word.len() > 1 && word.bytes().all(|byte| byte.is_ascii_lowercase()))
}

/// Returns the words in a language's phrases, without the English texts that it keeps for documents.
fn phrase_words(language: &Language) -> BTreeSet<&str> {
    let messages = language.messages.lines().filter_map(|line| line.split_once('\0'));
    let phrases = messages.filter(|(id, _)| id.starts_with("phrase-") && !id.contains('.'));
    phrases.flat_map(|(_, text)| words(text)).collect()
}

/// Returns the texts in a node's frame that a system may localize.
fn node_texts(node: NodeFrame) -> Vec<String> {
    let mut texts = vec![node.caption];
    texts.extend(
        node.facts.into_iter().filter(|fact| !fact.label.is_empty()).map(|FactFrame { value, .. }| value),
    );
    texts.extend(
        node.tables
            .into_iter()
            .flat_map(|TableFrame { rows, .. }| rows)
            .map(|TableRowFrame { value, .. }| value),
    );
    texts.extend(
        node.strips
            .into_iter()
            .flat_map(|StripFrame { ranges, .. }| ranges)
            .map(|RangeFrame { label, .. }| label),
    );
    texts.extend(
        node.trees
            .into_iter()
            .flat_map(|TreeFrame { rows, .. }| rows)
            .flat_map(|TreeRowFrame { label, value, .. }| [label, value]),
    );
    texts
}

#[test]
fn frames_are_translated_and_conditions_stay_english() {
    let (english, german) = (load("en"), load("de"));
    bundle::install(german.bundle().leak());
    let english_only = &phrase_words(&english) - &phrase_words(&german);
    assert!(english_only.contains("term") && english_only.contains("keys"), "{english_only:?}");

    let mut systems = BTreeSet::new();
    let mut problems = BTreeSet::new();
    for entry in gallery() {
        let is_built = catalog().algorithm(entry.pattern, entry.algorithm).is_some();
        if !is_built || !systems.insert(entry.algorithm) {
            continue;
        }
        let scenario = read(entry.json, catalog()).expect("the scenario is valid");
        let mut experiment = Experiment::open(&scenario).expect("the scenario runs");
        let mut texts = Vec::new();
        let mut serialized = String::new();
        for seconds in [2, 6, 12, 20] {
            experiment.advance(seconds * SECOND, EVENTS_PER_STEP);
            let frame = experiment.frame();
            serialized += &serde_json::to_string(&frame).expect("a frame serializes");
            for id in frame.nodes.iter().take(INSPECTED_NODES).map(|node| node.id) {
                let node = inspect_node(&experiment, id);
                let facts = fact_choices(&experiment, id);
                serialized += &serde_json::to_string(&(&node, &facts)).expect("a node serializes");
                if let Some(term) = node.caption.strip_prefix("Term ") {
                    assert!(
                        facts.contains(&FactFrame {
                            label: "caption".to_owned(),
                            value: format!("term {term}")
                        }),
                        "{facts:?}"
                    );
                }
                texts.extend(node_texts(node));
            }
            texts.extend(frame.groups.into_iter().map(|group| group.label));
        }
        texts.extend(experiment.time_series().bands().into_iter().map(|band| band.label));
        serialized += &texts.concat();

        // Look for the marker and the separator of `localized`, and for ids.
        for leak in ["\u{fdd0}", "\u{fdd1}", "phrase-"] {
            assert!(!serialized.contains(leak), "{} displays {leak:?}", entry.id);
        }
        // An argument that the system did not pass appears as `$name`.
        let is_wrong =
            |text: &&String| text.contains('$') || words(text).any(|word| english_only.contains(word));
        problems.extend(texts.iter().filter(is_wrong).map(|text| format!("{}: {text}", entry.id)));
    }
    assert!(problems.is_empty(), "untranslated or incomplete: {problems:#?}");
}

#[test]
fn a_counterexample_is_explained_in_german() {
    bundle::install(load("de").bundle().leak());
    let document = gallery::document("zookeeper-stale-read").expect("the story is in the gallery");
    let scenario = read(document, catalog()).expect("the story is valid");
    let counterexample = explain(&scenario, "linearizable").expect("a read is stale");
    assert_eq!(counterexample.headline, "Eine Störung genügt, um einen Stale Read zu verursachen");
    let captions: Vec<&str> =
        counterexample.story.moments.iter().map(|moment| moment.text.as_str()).collect();
    assert_eq!(
        captions[2..],
        [
            "Nachrichten von n5 (der Leader) an n1 werden blockiert.",
            "c2 schreibt x = 2, und n2 bestätigt den Write.",
            "n1 hört n5 nicht, nimmt aber noch Clients an: 2.7 s von 10 s.",
            "c1 liest x, und n1 liefert 1, obwohl der Write x = 2 schon vor Beginn des Lesens bestätigt war."
        ]
    );
}
