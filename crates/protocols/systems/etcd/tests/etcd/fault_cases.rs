//! etcd: request timeouts, restarts, clients and disks.

use std::ops::Range;

use netsplit_checker::Outcome;
use netsplit_lab::{Experiment, Grade};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::results::Completed;
use netsplit_testkit::{Figure, documents, results};
use serde_json::{Value, json};

use crate::etcd::figures::{FAULT, FIGURES, RESTART, leader, run_seed_until, seconds_to_next_write};

fn down_nodes(experiment: &Experiment) -> Vec<String> {
    experiment
        .frame()
        .nodes
        .into_iter()
        .filter(|node| node.status == "crashed")
        .map(|node| node.name)
        .collect()
}

#[test]
fn failover_times_match_the_real_product() {
    FIGURES.iter().for_each(Figure::assert_within_a_quarter);
}

#[test]
fn a_write_forwarded_to_a_dead_leader_times_out_after_5_s_plus_two_election_timeouts() {
    for (election, request_timeout) in [("1s", 7 * SECOND), ("2s", 9 * SECOND)] {
        let mut document = documents::load("etcd", "etcd-patient-client");
        document["system"]["params"]["election"] = json!(election);
        document["faults"][0]["nodes"] = json!([leader(&document, 0)]);
        let experiment = documents::run(&document);
        let mut slow = results::completed(&experiment, 0..u64::MAX);
        slow.retain(|write| write.ended - write.began > 5 * SECOND);
        assert!(!slow.is_empty());
        for write in slow {
            assert!((write.ended - write.began).abs_diff(request_timeout) < 10 * MILLISECOND);
            assert!(matches!(write.outcome, Outcome::Unknown(_)), "it might still commit");
        }
        assert_eq!(results::verdict(&experiment, "linearizable").verdict, Grade::Kept);
    }
}

#[test]
fn a_restarted_majority_elects_a_leader_within_about_one_election_timeout() {
    for seed in 0..10 {
        assert!(
            seconds_to_next_write(&documents::load("etcd", "etcd-majority-restart"), seed, RESTART) < 1.3,
            "{seed}"
        );
    }
}

#[test]
fn clients_skip_a_dead_follower_without_an_error() {
    let mut document = documents::load("etcd", "etcd-patient-client");
    let follower = if leader(&document, 0) == "n1" { "n2" } else { "n1" };
    document["faults"][0]["nodes"] = json!([follower]);
    let writes = results::completed(&documents::run(&document), FAULT + 5 * MILLISECOND..u64::MAX);
    assert!(writes.len() > 200 && writes.iter().all(Completed::is_ok));
}

#[test]
fn clients_wait_while_every_member_is_down() {
    let mut document = documents::load("etcd", "etcd-patient-client");
    document["faults"][0] = json!({"at": "6844ms", "for": "5s", "kind": "crash", "role": "server"});
    let writes = results::completed(&documents::run(&document), FAULT + 5 * MILLISECOND..u64::MAX);
    assert!(writes.iter().all(Completed::is_ok));
    assert_eq!(writes.iter().filter(|write| write.ended - write.began > 4 * SECOND).count(), 3);
}

#[test]
fn a_member_exits_on_a_full_disk_until_there_is_room_again() {
    let mut document = documents::load("etcd", "etcd-majority-restart");
    let leader = leader(&document, 0);
    document["workload"]["stop"] = json!("36s");
    document["faults"][0] = json!({"at": "6844ms", "for": "15s", "kind": "disk_full", "node": leader});
    let mut experiment = run_seed_until(&document, 0, FAULT + 9 * SECOND);
    assert_eq!(down_nodes(&experiment), [leader.as_str()]);
    assert!(results::completed(&experiment, FAULT + 4 * SECOND..u64::MAX).iter().any(Completed::is_ok));
    documents::advance(&mut experiment, FAULT + 19 * SECOND);
    assert_eq!(down_nodes(&experiment), [leader.as_str()], "it exits again after the first restart");
    documents::advance(&mut experiment, u64::MAX);
    assert!(down_nodes(&experiment).is_empty());
    assert_eq!(results::verdict(&experiment, "durable").verdict, Grade::Kept);
}

#[test]
fn waiting_for_the_supervisor_does_not_break_liveness() {
    let mut document = documents::load("etcd", "etcd-majority-restart");
    document["faults"][0] = json!({"at": "6844ms", "for": "300ms", "kind": "disk_full", "role": "server"});
    for seed in 0..5 {
        assert_ne!(results::verdict(&documents::run_seed(&document, seed), "live").verdict, Grade::Broken);
    }
}

#[test]
fn a_restart_after_a_compaction_loses_no_write() {
    let experiment = documents::run(&json!({"seed": 39, "duration": "5800ms",
        "system": {"algorithm": "etcd", "nodes": 3, "params": {"retention": "2s"}},
        "workload": {"clients": 2, "start": "5800ms"},
        "operations": [
            {"at": "1270ms", "client": "c2", "f": "write", "key": "k2", "value": 1, "node": "n3"},
            {"at": "1680ms", "client": "c1", "f": "write", "key": "k9", "value": 2, "node": "n2"}],
        "faults": [{"at": "5600ms", "for": "100ms", "kind": "crash", "node": "leader"}]}));
    assert!(!results::verdict(&experiment, "durable").is_violated());
}

/// The events that the watcher on n1 receives in a period, after these faults.
fn watch_events(params: &Value, faults: &Value, seconds: Range<u64>) -> u64 {
    let document =
        json!({"duration": "30s", "system": {"algorithm": "etcd", "params": params}, "faults": faults});
    let mut experiment = documents::run_until(
        &documents::with_params(document, &json!({"contenders": 0})),
        seconds.start * SECOND,
    );
    let before = results::counter(&experiment, "watch_events");
    documents::advance(&mut experiment, seconds.end * SECOND);
    results::counter(&experiment, "watch_events") - before
}

#[test]
fn a_watch_leaves_a_silent_member_only_with_a_keepalive() {
    // gRPC raises the time to 10 s.
    let keepalive = json!({"DialKeepAliveTime": "2s", "DialKeepAliveTimeout": "3s"});
    for faults in [
        json!([{"at": "4s", "kind": "pause", "node": "n1"}]),
        json!([{"at": "4s", "kind": "partition", "node": "n1"}]),
        json!([{"at": "4s", "kind": "crash", "node": "n1", "host": true}]),
    ] {
        assert_eq!(watch_events(&json!({}), &faults, 5..30), 0, "{faults}");
        assert_eq!(watch_events(&keepalive, &faults, 5..16), 0, "{faults}");
        assert!(watch_events(&keepalive, &faults, 16..19) > 50, "{faults}");
    }
}

#[test]
fn a_watch_needs_no_keepalive_to_leave_a_member_that_can_tell_it() {
    for faults in [
        json!([{"at": "4s", "kind": "crash", "node": "n1"}]),
        json!([{"at": "4s", "for": "2s", "kind": "crash", "node": "n1", "host": true}]),
        json!([{"at": "4s", "kind": "cut", "link": "n1<>n2"}, {"at": "4s", "kind": "cut", "link": "n1<>n3"}]),
    ] {
        assert!(watch_events(&json!({}), &faults, 5..14) > 20, "{faults}");
    }
}
