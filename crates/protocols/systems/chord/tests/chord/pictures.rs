//! The contents of the ring and the boards.

use netsplit_lab::Experiment;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::stage::describe_board;
use netsplit_lab::teach::story::Still;
use netsplit_testkit::documents::run;
use netsplit_testkit::stories::{run_until, story};
use serde_json::json;

fn finger_board(run: &Experiment, selected: &str) -> String {
    describe_board(&stage_snapshot(run, &run.frame(), Some("key_space"), &[selected.to_owned()])).join("\n")
}

/// Returns the board after n8 has looked up a key at 1 s, and n42 has crashed.
fn board_after_lookup(key: u32, crash_time: &str) -> String {
    let run = run(&json!({"duration": "4s",
        "system": {"algorithm": "chord", "params": {"lookup_interval": "0s", "stabilize": "1h"}},
        "faults": [{"at": crash_time, "kind": "crash", "node": "n42"}],
        "actions": [{"at": "1s", "kind": "lookup", "node": "n8", "key": key}]}));
    finger_board(&run, "n8")
}

#[test]
fn a_hop_that_avoids_a_known_dead_node_is_only_the_next_best() {
    let board = board_after_lookup(45, "0.5s");
    assert!(board.contains("n32 refers n8 to n38. It is the next best"), "{board}");
}

#[test]
fn an_owner_that_has_since_crashed_is_not_called_alive() {
    let board = board_after_lookup(40, "3s");
    assert!(board.contains("n42. But key 40 now belongs to n48."), "{board}");
}

#[test]
fn without_a_lookup_the_board_has_the_fingers_of_the_selected_node() {
    let board = finger_board(&run_until(&story("chord-stabilization"), 1), "n8");
    assert!(board.contains("8 + 32 points to n42"), "{board}");
}

#[test]
fn only_a_predecessor_outside_the_ring_has_an_arrow() {
    let has_arrow = |id, seconds| {
        let picture = Still::new(&run_until(&story(id), seconds), None).picture(720.0, 396.0);
        picture.anchors.iter().any(|(id, _)| id == "predecessors")
    };
    assert_eq!([4, 6].map(|seconds| has_arrow("broken-chord-unchecked-successor", seconds)), [true; 2]);
    assert!(!has_arrow("chord-stabilization", 9));
}

#[test]
fn a_small_stage_keeps_the_finger_table() {
    let still = Still::new(&run_until(&story("chord-introduction"), 2), None);
    for (width, height) in [(720.0, 200.0), (600.0, 300.0), (520.0, 220.0), (360.0, 280.0)] {
        let picture = still.picture(width, height);
        assert!(picture.anchors.iter().any(|(id, _)| id == "finger-table"), "{width} × {height}");
        assert_eq!(picture.problems().first(), None, "{width} × {height}");
    }
}

#[test]
fn nothing_overlaps_in_a_large_ring() {
    for (nodes, lookups) in [(17, "0s"), (32, "3s"), (100, "0s"), (1000, "3s")] {
        let system = json!({"algorithm": "chord", "nodes": nodes, "params": {"lookup_interval": lookups}});
        let problems = Still::new(&run(&json!({"duration": "0.9s", "system": system})), None).problems();
        assert_eq!(problems.first(), None, "{nodes} nodes");
    }
}
