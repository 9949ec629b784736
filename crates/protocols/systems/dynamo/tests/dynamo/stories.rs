//! Checks that the stories about Dynamo turn out as their notes say.

use netsplit_lab::scenario::Scenario;
use netsplit_testkit::stories::{alternative, run_until, story};

/// The last answer that a client received, and the number of carts whose replicas differ at the end.
fn ends(scenario: &Scenario) -> (String, f64) {
    let x = run_until(scenario, 60);
    let last =
        x.event_log().page(Some("answer"), 100, 0).rows.pop().map(|row| row.sentence).unwrap_or_default();
    let differ = x.report().metrics.own["differ"];
    (last.split(" (request at").next().unwrap_or_default().to_owned(), differ)
}

#[test]
fn carts_lose_or_regain_items_and_the_cure_prevents_it() {
    for (id, broken, cured) in [
        ("dynamo-cart", "[ink pen book]", "[ink book]"),
        ("dynamo-fast-clock", "[pen book]", "[ink pen book]"),
        ("dynamo-two-at-once", "[ink book]", "[ink pen book]"),
    ] {
        let (bad, good) = (ends(&story(id)), ends(&alternative(id)));
        println!("{id}: {bad:?}, cured: {good:?}");
        assert_eq!(bad, (format!("c3 read {broken} from cart"), 0.0), "{id}");
        assert_eq!(good, (format!("c3 read {cured} from cart"), 0.0), "{id}");
    }
}

#[test]
fn hints_and_trees_mend_what_stays_behind_without_them() {
    for id in ["dynamo-hint", "dynamo-trees"] {
        let (with, without) = (ends(&story(id)).1, ends(&alternative(id)).1);
        assert_eq!([with, without].map(|differ| differ > 0.5), [false, true], "{id}");
    }
}
