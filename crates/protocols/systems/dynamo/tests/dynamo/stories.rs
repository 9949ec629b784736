//! Checks that the stories about Dynamo turn out as their notes say.

use netsplit_lab::scenario::Scenario;
use netsplit_testkit::stories::{alternative, run_until, story};

/// The last answer that a client received, and the number of carts whose replicas differ at the end.
fn final_outcome(scenario: &Scenario) -> (String, f64) {
    let x = run_until(scenario, 60);
    let last =
        x.event_log().page(Some("answer"), 100, 0).rows.pop().map(|row| row.sentence).unwrap_or_default();
    let diverged = x.report().metrics.system_series["differ"];
    (last.split(" (request at").next().unwrap_or_default().to_owned(), diverged)
}

#[test]
fn carts_lose_or_regain_items_unless_the_alternative_is_used() {
    for (id, anomalous, fixed) in [
        ("dynamo-cart", "[ink pen book]", "[ink book]"),
        ("dynamo-fast-clock", "[pen book]", "[ink pen book]"),
        ("dynamo-two-at-once", "[ink book]", "[ink pen book]"),
    ] {
        let (bad, good) = (final_outcome(&story(id)), final_outcome(&alternative(id)));
        println!("{id}: {bad:?}, cured: {good:?}");
        assert_eq!(bad, (format!("c3 read {anomalous} from cart"), 0.0), "{id}");
        assert_eq!(good, (format!("c3 read {fixed} from cart"), 0.0), "{id}");
    }
}

#[test]
fn replicas_stay_stale_without_hints_or_anti_entropy() {
    for id in ["dynamo-hint", "dynamo-trees"] {
        let (with, without) = (final_outcome(&story(id)).1, final_outcome(&alternative(id)).1);
        assert_eq!([with, without].map(|diverged| diverged > 0.5), [false, true], "{id}");
    }
}
