//! Checks that scenario documents work in every language. They refer to a node's facts by their English
//! names, even if the page displays a translation.

use std::path::Path;

use netsplit_lab::catalog::declarations;
use netsplit_lab::i18n::{bundle, text};
use netsplit_lab::present::breakpoint_choices::{fact_choices, fact_label};
use netsplit_lab::present::frame::FactFrame;
use netsplit_lab::scenario::read;
use netsplit_lab::teach::counterexample::explain;
use netsplit_lab::teach::story::Lookahead;
use netsplit_lab::{Experiment, gallery};

/// The number of events to simulate in each call to `Lookahead::advance`.
const EVENTS_PER_STEP: u64 = 100_000;

fn install_spanish() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let spanish = netsplit_words::load(&root, "es").expect("the locale files are readable");
    bundle::install(Box::leak(spanish.bundle().into_boxed_str()));
}

#[test]
fn stories_and_breakpoints_use_english_facts_when_the_language_is_spanish() {
    install_spanish();
    assert_eq!((text::language().as_str(), text::to_english("Líder").as_str()), ("es", "Leader"));

    // This story's moments are triggered by node states, which the document names in English.
    let document = gallery::document("leader-crash").expect("the story is in the gallery");
    assert!(document.contains(r#""fact":"state""#));
    let scenario = read(document, declarations::catalog()).expect("the story is valid");
    let mut lookahead = Lookahead::new(&scenario).expect("the story runs");
    while !lookahead.advance(EVENTS_PER_STEP) {}
    assert!(lookahead.moments().iter().all(|moment| moment.at().is_some()), "{:?}", lookahead.moments());

    let mut experiment = Experiment::open(&scenario).expect("the story runs");
    experiment.seek(1_000_000_000);
    let leader =
        experiment.frame().nodes.into_iter().find(|node| node.state == "Líder").expect("there is a leader");
    assert!(leader.caption.starts_with("mandato "), "{}", leader.caption);
    let choices = fact_choices(&experiment, leader.id);
    assert!(
        choices.contains(&FactFrame { label: "state".to_owned(), value: "Leader".to_owned() }),
        "{choices:?}"
    );
    assert_eq!(fact_label("state"), "estado");
}

#[test]
fn a_counterexample_is_explained_in_spanish() {
    install_spanish();
    let document = gallery::document("zookeeper-stale-read").expect("the story is in the gallery");
    let scenario = read(document, declarations::catalog()).expect("the story is valid");
    let counterexample = explain(&scenario, "linearizable").expect("a read is stale");
    assert_eq!(counterexample.headline, "Basta un fallo para provocar una lectura obsoleta");
    let captions: Vec<&str> =
        counterexample.story.moments.iter().map(|moment| moment.text.as_str()).collect();
    assert_eq!(
        captions[2..],
        [
            "Se bloquean los mensajes de n5 (el líder) a n1.",
            "c2 escribe x = 2 y n2 confirma la escritura.",
            "n1 no oye a n5, pero aún acepta clientes: 2.7 s de 10 s.",
            "c1 lee x y n1 devuelve 1, aunque la escritura x = 2 se confirmó antes de que empezara esta lectura."
        ]
    );
}
