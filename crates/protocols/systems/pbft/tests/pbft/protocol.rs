//! Quorums, clients and recovery.

use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::{Experiment, Grade};
use netsplit_sim::declare::Value as Setting;
use netsplit_sim::scene::Tone;
use netsplit_system_pbft::PBFT;
use netsplit_testkit::results::{assert_no_broken_promise, counter, first_logged, successes, verdict};
use netsplit_testkit::{SetupBuilder, documents, sample};
use serde_json::{Value, json};

/// Two busy clients, and a checkpoint every four requests.
fn run(replicas: u32, seconds: u64, faults: &Value) -> Experiment {
    documents::run(&json!({
        "duration": format!("{seconds}s"),
        "system": {"algorithm": "pbft", "nodes": replicas, "params": {"checkpoint_interval": 4}},
        "workload": {"clients": 2, "think": "100ms"},
        "faults": faults,
    }))
}

fn names(numbers: impl Iterator<Item = u32>) -> Vec<String> {
    numbers.map(|number| format!("n{number}")).collect()
}

/// A quorum of 2f + 1 would let both sides commit unless n is 3f + 1.
#[test]
fn f_twins_cannot_form_two_quorums_in_a_cluster_of_any_size() {
    for n in 4..=13 {
        let f = (n - 1) / 3;
        let twin = |node| json!({"at": "0s", "kind": "byzantine", "node": node});
        let mut faults: Vec<Value> = names(1..=f).into_iter().map(twin).collect();
        let side = [names(1..=f + (n - f) / 2), vec!["c1".to_owned()]].concat();
        faults.push(json!({"at": "0s", "kind": "partition", "groups": [side]}));
        let run = run(n, 1, &json!(faults));
        // If neither side has a quorum, no request is executed at all.
        let expected = if run.tally().ok > 0 { Grade::Kept } else { Grade::Undecided };
        assert_eq!(verdict(&run, "execution_order").verdict, expected, "{n} replicas");
    }
}

#[test]
fn a_cluster_of_any_size_works_without_f_replicas() {
    for n in sample(4..=13) {
        let faults = json!([{"at": "0s", "kind": "crash", "nodes": names(2..=1 + (n - 1) / 3)}]);
        assert!(successes(&run(n, 1, &faults), 0..1) > 5, "{n} replicas");
    }
}

#[test]
fn a_client_needs_replies_from_two_identities() {
    for (muted, has_results) in [(3..=4, true), (2..=4, false)] {
        let mut faults = vec![json!({"at": "0s", "kind": "byzantine", "node": "n1"})];
        faults.push(json!({"at": "0s", "kind": "crash", "node": "c2"}));
        faults.extend(muted.map(|n| json!({"at": "0s", "kind": "one_way", "link": format!("n{n}>c1")})));
        let experiment = run(4, 1, &json!(faults));
        assert!(counter(&experiment, "executed") > 0);
        assert_eq!(successes(&experiment, 0..1) > 0, has_results);
    }
}

#[test]
fn lost_messages_are_retransmitted() {
    let experiment = run(4, 6, &json!([{"at": "0s", "kind": "loss", "all": true, "p": 0.2}]));
    assert_no_broken_promise(&experiment);
    assert!(successes(&experiment, 4..6) > 4);
}

#[test]
fn the_cluster_survives_a_power_failure_at_any_step_of_a_view_change() {
    for at in sample((1200..1400).step_by(10)) {
        let faults = json!([
            {"at": "500ms", "kind": "crash", "node": "n1"},
            {"at": format!("{at}ms"), "kind": "unsynced_lost", "nodes": ["n2", "n3", "n4"]},
        ]);
        let experiment = run(4, 4, &faults);
        assert_no_broken_promise(&experiment);
        assert!(successes(&experiment, 3..4) > 5, "at {at} ms");
    }
}

#[test]
fn a_backup_that_leaves_the_view_alone_follows_by_checkpoints_and_votes_in_the_next_view() {
    let faults = json!([
        {"at": "0s", "for": "1s", "kind": "one_way", "link": "n2>n4"},
        {"at": "0s", "for": "1s", "kind": "one_way", "link": "n3>n4"},
        {"at": "0s", "for": "1s", "kind": "one_way", "link": "n4>n1"},
        {"at": "2s", "kind": "crash", "node": "n3"},
    ]);
    let experiment = run(4, 4, &faults);
    let time_of = |node, text| first_logged(&experiment, node, text).expect(text).0;
    assert!(time_of("n4", "asks for view 1") < 1.0 && time_of("n4", "installs the state") < 2.0);
    assert!(time_of("n2", "becomes the primary of view 1") > 2.0);
    assert!(successes(&experiment, 3..4) > 5);
}

#[test]
fn the_primary_stops_at_the_high_watermark() {
    let faults = json!([{"at": "0s", "kind": "crash", "nodes": ["n2", "n3", "n4"]}]);
    let experiment = run(4, 10, &faults);
    let assigns = |number| first_logged(&experiment, "n1", &format!("sequence number {number} ")).is_some();
    assert!(assigns(8) && !assigns(9));
}

#[test]
fn an_impossible_quorum_gets_a_warning() {
    let warns = |size| {
        !(PBFT.warnings)(&SetupBuilder::new(&PBFT).nodes(4).param("quorum", Setting::Int(size)).build())
            .is_empty()
    };
    assert_eq!([0, 2, 3, 4, 5].map(warns), [false, true, false, false, true]);
}

#[test]
fn retransmissions_do_not_overload_a_view_change_with_a_long_log() {
    let params = json!({"checkpoint_interval": 512, "service": "200us"});
    let experiment = documents::run(&json!({
        "seed": 141,
        "duration": "30s",
        "system": {"algorithm": "pbft", "nodes": 5, "params": params},
        "faults": [{
            "at": "2s", "for": "18s", "kind": "chaos", "kinds": ["crash", "restart", "pause"],
            "rate": 0.6, "max_at_once": 2, "each": "3s", "host": true,
        }],
    }));
    assert!(successes(&experiment, 28..30) > 20);
}

#[test]
fn the_picture_reports_a_disagreement_after_one_side_has_run_far_ahead() {
    for (liars, has_diverged) in [(1, false), (2, true)] {
        let twin = |node| json!({"at": "0s", "kind": "byzantine", "node": node});
        let mut faults: Vec<Value> = names(1..=liars).into_iter().map(twin).collect();
        faults.push(json!({"at": "0s", "kind": "partition", "groups": [["n1", "n2", "n3", "c1"]]}));
        faults.push(json!({"at": "1s", "kind": "pause", "node": "n4"}));
        let run = run(4, 6, &json!(faults));
        let scene = stage_snapshot(&run, &run.frame(), None, &[]).scene;
        assert_eq!(scene.counters[2].tone == Tone::Bad, has_diverged, "{liars} liars");
    }
}
