//! The guarantees in the table of single failures, checked against the replays.

use netsplit_lab::batch::review::{Format, Outcome, Report, Review, Tone};
use netsplit_lab::scenario;
use netsplit_testkit::documents;
use netsplit_testkit::results::verdict;
use serde_json::{Value, json};

use super::{add_parts, complete, half_loaded, single};

/// Reviews a design in which some failure violates a guarantee, and compares each cell with its replay.
fn review_violating(document: &Value, id: &str) -> (Review, Report) {
    let (review, report) = complete(document, 1);
    let mut total = 0;
    for cell in report.failures.parts.iter().flat_map(|row| &row.cells) {
        let Some(run) = &cell.run else { continue };
        let replay = documents::run(&scenario::to_value(&review.scenario(run)));
        let count = cell.violated_guarantees.iter().find(|it| it.id == id).map_or(0, |it| it.count);
        assert_eq!(count, verdict(&replay, id).number, "{cell:?}");
        total += count;
    }
    assert!(total > 0 && report.headlines[1].tone == Tone::Bad, "{:?}", report.failures);
    (review, report)
}

#[test]
fn a_failure_that_charges_customers_twice_has_not_held() {
    let mut document = half_loaded();
    document["systems"][1]["steps"] =
        json!([{"do": "call", "to": "pay", "background": true, "timeout": "200ms", "retries": 2}]);
    add_parts(&mut document, [json!({"name": "pay", "system": "api", "params": {"work": "100ms"}})]);
    let (review, report) = review_violating(&document, "charged_once");
    let slow = &report.failures.parts[1].cells[2];
    assert_eq!(
        (slow.outcome, slow.tone(), slow.text.as_str()),
        (Outcome::Held, Tone::Bad, "1 guarantee violated")
    );
    let orders = slow.violated_guarantees[0].count;
    assert!(review.export(Format::Text, "").contains(&format!("{orders} orders are charged more than once")));

    // Nearly all of those orders were charged three times.
    let replay = documents::run(&scenario::to_value(&review.scenario(slow.run.as_ref().unwrap())));
    let run = replay.design().unwrap();
    assert!((2 * orders - 10..=2 * orders).contains(&run.duplicate_charges()));
    assert_eq!([1, 2].map(|part| run.duplicate_charges_at(part)), [0, run.duplicate_charges()]);
}

#[test]
fn lost_writes_are_listed() {
    let mut document = half_loaded();
    document["systems"][1]["steps"] = json!([{"do": "write", "to": "db"}]);
    let params = json!({"own_disk": false, "wal_writer_delay": "2s"});
    add_parts(&mut document, [json!({"name": "db", "system": "postgresql", "nodes": 1, "params": params})]);
    review_violating(&document, "acknowledged_kept");
}

#[test]
fn a_run_waits_until_a_paid_order_is_overdue() {
    let mut document = half_loaded();
    document["systems"][1]["steps"] = json!([{"do": "call", "to": "pay"}, {"do": "call", "to": "post"}]);
    let api =
        |name, effect| json!({"name": name, "system": "api", "params": {"work": "1ms", "effect": effect}});
    add_parts(&mut document, [api("pay", "charge"), api("post", "ship")]);
    let (_, report) = review_violating(&document, "paid_shipped");
    assert!(report.failures.parts[2].cells[0].violated_guarantees[0].count > 150);
}

#[test]
fn a_redelivery_that_harms_no_user_is_only_a_warning() {
    let mut document = half_loaded();
    document["systems"][1]["steps"] = json!([{"do": "publish", "to": "orders"}]);
    let consume = json!([{"do": "consume", "to": "orders"}]);
    add_parts(
        &mut document,
        [
            json!({"name": "mail", "system": "service", "nodes": 1, "params": {"workers": 50, "work": "500ms"}, "steps": consume}),
            json!({"name": "orders", "system": "rabbitmq"}),
        ],
    );
    let (_, report) = complete(&document, 1);
    let killed = &report.failures.parts[1].cells[0];
    assert_eq!((killed.outcome, killed.tone()), (Outcome::Held, Tone::Warning), "{killed:?}");
    assert!(killed.violated_guarantees[0].text.ends_with("settings allow"), "{killed:?}");
    assert!(killed.text.starts_with("Held; ") && killed.text.contains("warning"), "{killed:?}");
}

#[test]
fn advice_that_charges_customers_twice_says_so() {
    let mut document =
        single(json!({"rate": 20}), json!({"workers": 128}), json!(["errors < 1%", "p99 < 1s"]));
    document["systems"][1]["steps"] =
        json!([{"do": "call", "to": "pay", "timeout": "5s", "retries": 1, "on_failure": "continue"}]);
    let params = json!({"work": {"p50": "200ms", "p99": "400ms"}, "workers": 1000});
    add_parts(&mut document, [json!({"name": "pay", "system": "api", "params": params})]);
    let (review, report) = complete(&document, 1);
    let power_cut = &report.failures.parts[1].cells[1];
    let replay =
        documents::run(&scenario::to_value(&review.scenario(power_cut.reason_run.as_ref().unwrap())));
    let orders = verdict(&replay, "charged_once").number;
    let advice = format!(
        "a timeout of 250 ms for calls to pay. However, this also violates a guarantee: {orders} orders are charged \
         more than once."
    );
    assert!(orders > 0 && power_cut.explanation.contains(&advice), "{power_cut:?}");
}

#[test]
fn sizes_that_charge_customers_twice_say_so() {
    // A single worker never makes a call wait for another, so none times out.
    let objectives = json!(["p90 < 2s", "errors < 20%"]);
    let mut document = single(json!({"rate": 2}), json!({"workers": 1, "work": "1ms"}), objectives);
    document["systems"][1]["steps"] = json!([{"do": "call", "to": "pay", "timeout": "200ms", "retries": 1}]);
    let params = json!({"work": "150ms", "workers": 1});
    add_parts(&mut document, [json!({"name": "pay", "system": "api", "params": params})]);
    let summary = complete(&document, 1).1.sizing.summary.to_string();
    assert!(summary.contains("the sizes with a spare violate a guarantee: "), "{summary}");
    assert!(summary.ends_with(" orders are charged more than once."), "{summary}");
}
