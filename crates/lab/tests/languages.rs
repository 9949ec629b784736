//! Documents mean the same in every language: what they ask of a node has English names, whatever the page says.

use std::path::Path;

use netsplit_lab::catalog::declarations;
use netsplit_lab::i18n::{bundle, text};
use netsplit_lab::present::breakpoint_choices::{fact_choices, fact_label};
use netsplit_lab::scenario::read;
use netsplit_lab::teach::story::Lookahead;
use netsplit_lab::{Experiment, gallery};

/// Events between two looks.
const SLICE: u64 = 100_000;

#[test]
fn a_story_is_told_and_a_node_is_asked_in_spanish() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let spanish = netsplit_words::load(&root, "es").expect("its files can be read");
    bundle::install(Box::leak(spanish.bundle().into_boxed_str()));
    assert_eq!((text::language().as_str(), text::to_english("Líder").as_str()), ("es", "Leader"));

    // Its moments wait for states of nodes.
    let document = gallery::document("leader-crash").expect("a story of the gallery");
    assert!(document.contains(r#""fact":"state""#));
    let scenario = read(document, declarations::catalog()).expect("it is valid");
    let mut ahead = Lookahead::new(&scenario).expect("it runs");
    while !ahead.advance(SLICE) {}
    assert!(ahead.moments().iter().all(|falls| falls.at().is_some()), "{:?}", ahead.moments());

    let mut x = Experiment::open(&scenario).expect("it runs");
    x.seek(1_000_000_000);
    let leader = x.frame().nodes.into_iter().find(|node| node.state == "Líder").expect("somebody leads");
    assert!(leader.caption.starts_with("mandato "), "{}", leader.caption);
    let said = fact_choices(&x, leader.id);
    assert!(said.contains(&("state".to_owned(), "Leader".to_owned())), "{said:?}");
    assert_eq!(fact_label("state"), "estado");
}
