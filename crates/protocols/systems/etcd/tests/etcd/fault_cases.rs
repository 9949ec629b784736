//! etcd: request timeouts, restarts, clients and disks.

use netsplit_checker::Outcome;
use netsplit_lab::Experiment;
use serde_json::{Value, json};

use crate::kit::{self, Completed, Figure, SECOND};

const MILLISECOND: u64 = SECOND / 1000;
/// When the faults of both scenarios begin.
const FAULT: u64 = 6844 * MILLISECOND;
/// When the majority is back in `etcd-majority-restart`.
const RESTART: u64 = FAULT + 10 * SECOND;

pub const FIGURES: &[Figure] = &[
    Figure {
        experiment: "etcd, leader killed, client timeout 1 s",
        quantity: "time until writes succeed again",
        unit: "s",
        real: 1.42,
        measure: |seed| outage_after_leader_kill(seed, "1s"),
    },
    Figure {
        experiment: "etcd, leader killed, client timeout 15 s",
        quantity: "time until writes succeed again",
        unit: "s",
        real: 7.1,
        measure: |seed| outage_after_leader_kill(seed, "15s"),
    },
    Figure {
        experiment: "etcd, two of three members down for 10 s",
        quantity: "time from the restart to the first write",
        unit: "s",
        real: 0.54,
        measure: |seed| seconds_to_next_write(&kit::document("etcd-majority-restart"), seed, RESTART),
    },
];

fn run_until(document: &Value, seed: u64, until: u64) -> Experiment {
    let mut document = document.clone();
    document["seed"] = json!(seed);
    let mut x = kit::open(&kit::read(&document));
    kit::advance(&mut x, until);
    x
}

fn seconds_to_next_write(document: &Value, seed: u64, from: u64) -> f64 {
    let x = run_until(document, seed, from + 9 * SECOND);
    // A reply that was already in flight does not count.
    let first = kit::completed(&x, from + 5 * MILLISECOND..u64::MAX).into_iter().find(Completed::is_ok);
    first.map_or(f64::INFINITY, |write| (write.ended - from) as f64 / SECOND as f64)
}

/// The name of the member that leads when the faults begin.
fn leader(document: &Value, seed: u64) -> String {
    let nodes = run_until(document, seed, FAULT - 1).frame().nodes;
    nodes.into_iter().find(|node| node.mark == "leader").expect("a leader").name
}

fn outage_after_leader_kill(seed: u64, client_timeout: &str) -> f64 {
    let mut document = kit::document("etcd-patient-client");
    document["workload"]["timeout"] = json!(client_timeout);
    document["faults"][0]["nodes"] = json!([leader(&document, seed)]);
    seconds_to_next_write(&document, seed, FAULT)
}

fn down_nodes(x: &Experiment) -> Vec<String> {
    x.frame().nodes.into_iter().filter(|node| node.status == "crashed").map(|node| node.name).collect()
}

#[test]
fn failover_times_match_the_real_product() {
    FIGURES.iter().for_each(Figure::assert_within_a_quarter);
}

#[test]
fn a_write_forwarded_to_a_dead_leader_times_out_after_5_s_plus_two_election_timeouts() {
    for (election, request_timeout) in [("1s", 7 * SECOND), ("2s", 9 * SECOND)] {
        let mut document = kit::document("etcd-patient-client");
        document["system"]["params"]["election"] = json!(election);
        document["faults"][0]["nodes"] = json!([leader(&document, 0)]);
        let x = kit::run(&document);
        let mut slow = kit::completed(&x, 0..u64::MAX);
        slow.retain(|write| write.ended - write.began > 5 * SECOND);
        assert!(!slow.is_empty());
        for write in slow {
            assert!((write.ended - write.began).abs_diff(request_timeout) < 10 * MILLISECOND);
            assert!(matches!(write.outcome, Outcome::Unknown(_)), "it might still commit");
        }
        assert_eq!(kit::verdict(&x, "linearizable").verdict, "kept");
    }
}

#[test]
fn a_restarted_majority_elects_a_leader_within_about_one_election_timeout() {
    for seed in 0..10 {
        assert!(
            seconds_to_next_write(&kit::document("etcd-majority-restart"), seed, RESTART) < 1.3,
            "{seed}"
        );
    }
}

#[test]
fn clients_skip_a_dead_follower_without_an_error() {
    let mut document = kit::document("etcd-patient-client");
    let follower = if leader(&document, 0) == "n1" { "n2" } else { "n1" };
    document["faults"][0]["nodes"] = json!([follower]);
    let writes = kit::completed(&kit::run(&document), FAULT + 5 * MILLISECOND..u64::MAX);
    assert!(writes.len() > 200 && writes.iter().all(Completed::is_ok));
}

#[test]
fn clients_wait_while_every_member_is_down() {
    let mut document = kit::document("etcd-patient-client");
    document["faults"][0] = json!({"at": "6844ms", "for": "5s", "kind": "crash", "role": "server"});
    let writes = kit::completed(&kit::run(&document), FAULT + 5 * MILLISECOND..u64::MAX);
    assert!(writes.iter().all(Completed::is_ok));
    assert_eq!(writes.iter().filter(|write| write.ended - write.began > 4 * SECOND).count(), 3);
}

#[test]
fn a_member_exits_on_a_full_disk_until_there_is_room_again() {
    let mut document = kit::document("etcd-majority-restart");
    let leader = leader(&document, 0);
    document["workload"]["stop"] = json!("36s");
    document["faults"][0] = json!({"at": "6844ms", "for": "15s", "kind": "disk_full", "node": leader});
    let mut x = run_until(&document, 0, FAULT + 9 * SECOND);
    assert_eq!(down_nodes(&x), [leader.as_str()]);
    assert!(kit::completed(&x, FAULT + 4 * SECOND..u64::MAX).iter().any(Completed::is_ok));
    kit::advance(&mut x, FAULT + 19 * SECOND);
    assert_eq!(down_nodes(&x), [leader.as_str()], "it exits again after the first restart");
    kit::advance(&mut x, u64::MAX);
    assert!(down_nodes(&x).is_empty());
    assert_eq!(kit::verdict(&x, "durable").verdict, "kept");
}

#[test]
fn waiting_for_the_supervisor_does_not_break_liveness() {
    let mut document = kit::document("etcd-majority-restart");
    document["faults"][0] = json!({"at": "6844ms", "for": "300ms", "kind": "disk_full", "role": "server"});
    for seed in 0..5 {
        assert_ne!(kit::verdict(&kit::run_seed(&document, seed), "live").verdict, "broken");
    }
}
