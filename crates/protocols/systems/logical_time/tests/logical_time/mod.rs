//! Checks the stories' claims, selecting, and the user's actions.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::defaults::workbench_scenario;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scene::Tone;
use netsplit_lab::scene::space_time::{Delivery, Symbol};
use netsplit_lab::stage::{Options, Picture};
use netsplit_lab::{Experiment, Grade, scenario};
use netsplit_sim::scene::space_time::LaneSpan;
use netsplit_testkit::stories::{alternative, run_and_check, run_to_end, run_until, story};
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

use crate::space_time::diagram;

fn label(run: &Experiment, id: &str) -> String {
    diagram(run, None).events.into_iter().find(|event| event.id == id).expect(id).label
}

/// Returns the names of the events in the regions for the past, the concurrent events and the future.
fn regions(run: &Experiment, selected: &str) -> Vec<String> {
    let mut diagram = diagram(run, Some(selected));
    diagram.events.sort_by_key(|event| event.lane);
    let mut lists = Vec::new();
    for region in &diagram.regions {
        let mut names = Vec::new();
        for event in &diagram.events {
            let LaneSpan { first: from, last: to } = region.spans[event.lane];
            if from < event.at && event.at < to {
                assert_eq!(
                    (event.hue, event.symbol == Symbol::Ring),
                    (region.hue, region.id == "concurrent")
                );
                names.push(event.id.as_str());
            }
        }
        lists.push(names.join(" "));
    }
    lists
}

fn one_message(to: &str) -> Value {
    json!({"system": {"algorithm": "logical_time", "params": {"rate": 0}}, "duration": "5s",
        "actions": [{"at": "1s", "kind": "send", "node": "n3", "to": to}]})
}

#[test]
fn selecting_an_event_shows_its_past_its_future_and_what_is_concurrent() {
    let run = run_to_end(&story("vector-clocks"));
    assert_eq!(["B2", "B3", "A3"].map(|id| label(&run, id)), ["[1, 2, 0]", "[1, 3, 1]", "[3, 0, 0]"]);
    assert_eq!(regions(&run, "B3"), ["A1 B1 B2 C1", "A2 A3 C2 C3", "A4 A5 B4 B5 C4"]);
    assert!(regions(&run, "B9").is_empty());
}

#[test]
fn lamport_times_3_and_5_belong_to_concurrent_events() {
    let story = story("lamport-clocks");
    let (lamport, vector) = (run_to_end(&story), run_to_end(&story.with_fix().expect("a replay")));
    assert_eq!(["A2", "B1", "A3", "C2"].map(|id| label(&lamport, id)), ["L = 2", "L = 3", "L = 3", "L = 5"]);
    assert_eq!(["A3", "C2"].map(|id| label(&vector, id)), ["[3, 0, 0]", "[2, 2, 2]"]);
    assert_eq!(regions(&vector, "C2"), ["A1 A2 B1 B2 C1", "A3", ""]);
}

#[test]
fn skipping_the_maximum_stamps_a_receipt_before_its_send() {
    let id = "broken-lamport-clock";
    for (scenario, receipt, grade) in
        [(story(id), "L = 1", Grade::Broken), (alternative(id), "L = 4", Grade::Kept)]
    {
        let run = run_and_check(&scenario, 2);
        assert_eq!(["A3", "B1"].map(|id| label(&run, id)), ["L = 3", receipt]);
        assert_eq!(results::verdict(&run, "clock_condition").verdict, grade);
        assert_eq!(diagram(&run, None).arrows[0].tone == Tone::Bad, grade == Grade::Broken);
    }
}

#[test]
fn the_workbench_starts_with_ten_events() {
    assert_eq!(diagram(&run_until(&workbench_scenario("time", "logical_time"), 20), None).events.len(), 10);
}

#[test]
fn every_button_fits_on_half_a_phone() {
    let run = run_to_end(&story("lamport-clocks"));
    let (snapshot, mut options) = (stage_snapshot(&run, &run.frame(), None, &[]), Options::new(360.0, 220.0));
    options.is_editable = true;
    let picture = Picture::new(&snapshot, &options);
    assert_eq!(picture.targets.iter().filter_map(|target| target.button(&snapshot)).count(), 9);
}

#[test]
fn a_lost_message_is_received_once_after_the_partition_heals() {
    let mut document = one_message("n2");
    document["faults"] = json!([{"at": "0s", "for": "3s", "kind": "partition", "groups": [["n2"]]}]);
    assert_eq!(
        diagram(&documents::run_until(&document, 2_000_000_000), None).arrows[0].delivery,
        Delivery::Lost
    );
    assert_eq!(regions(&documents::run(&document), "C1"), ["", "", "B1"]);
}

#[test]
fn a_message_needs_another_node_that_exists() {
    let problems = scenario::validate(one_message("n9"), catalog()).expect_err("no such node").to_string();
    assert!(problems.contains("actions[0].to") && problems.contains("n1 to n3"), "{problems}");
    let run = documents::run(&one_message("n3"));
    assert!(diagram(&run, None).events.is_empty());
    assert!(results::first_logged(&run, "n3", "cannot send a message to itself").is_some());
}
