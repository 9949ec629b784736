//! Chandy–Lamport snapshots: the figures of the stories, several initiators, and conservation under random faults.

use netsplit_lab::Experiment;
use netsplit_testkit::results::{counter, first_logged, verdict};
use netsplit_testkit::stories::{run_to_end, story};
use netsplit_testkit::{documents, seeds};
use serde_json::{Value, json};

use crate::space_time::diagram;

fn scripted(actions: &Value) -> Value {
    let system = json!({"algorithm": "snapshots", "params": {"rate": 0, "jitter": "0s"}});
    json!({"system": system, "duration": "3s", "network": {"latency": "100ms"}, "actions": actions})
}

fn figures(run: &Experiment) -> [u64; 3] {
    ["snapshots_completed", "markers", "recorded_total"].map(|id| counter(run, id))
}

fn violations(run: &Experiment) -> [u64; 2] {
    ["snapshot_total", "consistent_cut"].map(|id| verdict(run, id).number)
}

#[test]
fn six_markers_record_three_balances_and_one_transfer() {
    let run = run_to_end(&story("snapshots-introduction"));
    for (node, text) in [
        ("n1", "balance of $90"),
        ("n2", "balance of $85"),
        ("n3", "balance of $100"),
        ("n1", "$25 in the channel from n2"),
    ] {
        assert!(first_logged(&run, node, text).is_some(), "{node}: {text}");
    }
    assert_eq!(figures(&run), [1, 6, 300]);
}

#[test]
fn a_marker_that_overtakes_a_transfer_hides_it() {
    let story = story("snapshots-without-fifo");
    let run = run_to_end(&story);
    assert_eq!(figures(&run), [1, 6, 275]);
    assert_eq!(violations(&run), [1, 0]);
    assert_eq!(figures(&run_to_end(&story.with_fix().expect("a replay"))), [1, 6, 300]);
}

#[test]
fn ignoring_the_channels_hides_a_transfer() {
    assert_eq!(figures(&run_to_end(&story("broken-snapshot-channels"))), [1, 6, 275]);
}

#[test]
fn a_transfer_that_overtakes_a_marker_counts_twice() {
    let mut document = scripted(&json!([
        {"at": "1s", "kind": "snapshot", "node": "n1"},
        {"at": "1.02s", "kind": "transfer", "node": "n1"},
    ]));
    document["faults"] = json!([{"at": "1.01s", "kind": "delay_message", "message": "n1>n2@1"}]);
    assert_eq!(figures(&documents::run(&document)), [1, 6, 300]);
    let run = documents::run(&documents::with_params(document, &json!({"fifo": false})));
    assert_eq!(figures(&run), [1, 6, 310]);
    assert_eq!(violations(&run), [1, 1]);
}

#[test]
fn concurrent_initiators_share_a_snapshot_and_one_initiator_can_overlap_two() {
    for (second, expected) in [("n3", [1, 6, 300]), ("n1", [2, 12, 300])] {
        let run = documents::run(&scripted(&json!([
            {"at": "1s", "kind": "snapshot", "node": "n1"},
            {"at": "1.01s", "kind": "transfer", "node": "n2", "to": "n1", "amount": 40},
            {"at": "1.02s", "kind": "snapshot", "node": second},
        ])));
        assert_eq!(figures(&run), expected);
        assert_eq!(violations(&run), [0, 0]);
    }
}

#[test]
fn an_impossible_transfer_is_refused_with_its_reason() {
    for (to, amount, reason) in [("n2", 101, "its balance is $100"), ("n1", 5, "one of the other nodes")] {
        let run = documents::run(&scripted(
            &json!([{"at": "1s", "kind": "transfer", "node": "n1", "to": to, "amount": amount}]),
        ));
        assert!(first_logged(&run, "n1", reason).is_some(), "{reason}");
        assert!(first_logged(&run, to, "receives").is_none());
        assert_eq!(counter(&run, "balances"), 300);
        let is_drawn = diagram(&run, None).events.iter().any(|event| event.label.contains("101"));
        assert_eq!(is_drawn, amount == 101);
    }
}

#[test]
fn snapshots_finish_and_conserve_money_under_random_faults() {
    let kinds = ["crash", "partition", "loss", "duplicate", "pause", "disk_stalled", "disk_full"];
    for seed in seeds(24, 2000).range() {
        let nodes = 2 + seed % 4;
        let document = json!({
            "system": {"algorithm": "snapshots", "nodes": nodes, "params": {"rate": 2}},
            "duration": "15s",
            "faults": [{"at": "1s", "for": "6s", "kind": "chaos", "kinds": kinds, "rate": 2, "max_at_once": 3, "host": true}],
        });
        let run = documents::run_seed(&document, seed);
        let [completed, markers, total] = figures(&run);
        assert_eq!(violations(&run), [0, 0], "seed {seed}");
        assert_eq!(total, 100 * nodes, "seed {seed}");
        // Only the last few snapshots are still running.
        assert!(completed >= 4 && markers <= (completed + nodes) * nodes * (nodes - 1), "seed {seed}");
    }
}

#[test]
fn losing_a_disk_does_not_rewrite_the_past() {
    let mut document = scripted(&json!([
        {"at": "1s", "kind": "transfer", "node": "n1"},
        {"at": "1.5s", "kind": "snapshot", "node": "n1"},
    ]));
    let arrows = diagram(&documents::run(&document), None).arrows;
    document["faults"] = json!([{"at": "2s", "kind": "disk_lost", "node": "n1"}]);
    let run = documents::run(&document);
    assert_eq!((counter(&run, "balances"), figures(&run)), (300, [1, 6, 300]));
    assert_eq!(diagram(&run, None).arrows, arrows);
}

#[test]
fn a_transfer_that_arrives_together_with_the_first_marker_is_drawn_across_the_cut() {
    let run = documents::run(&scripted(&json!([
        {"at": "1s", "kind": "snapshot", "node": "n1"},
        {"at": "1s", "kind": "transfer", "node": "n2", "to": "n3"},
    ])));
    assert!(first_logged(&run, "n3", "$10 in the channel from n2").is_some());
    let board = diagram(&run, None);
    let transfer = board.arrows.iter().find(|arrow| arrow.id == "n2-pays-n3").expect("an arrow");
    assert!(transfer.to.position > board.regions[0].spans[2].last);
}
