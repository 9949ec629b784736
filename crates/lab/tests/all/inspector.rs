//! Checks the inspector's details of a node: timers, disk, clock and incarnations.

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::present::frame::{Incarnation, NodeInternals};
use netsplit_lab::scenario::{Duration, Fault, Target};
use netsplit_lab::{Experiment, NodeFrame, default_scenario};
use serde_json::json;

const SECOND: u64 = 1_000_000_000;

fn fault(kind: &str, at: u64, lasts: u64, node: &str) -> Fault {
    let mut fault = Fault::new(Duration::from_secs(at), kind);
    (fault.lasts, fault.target) = (Some(Duration::from_secs(lasts)), Target::Node(node.to_owned()));
    fault
}

fn inside(experiment: &Experiment, node: &str) -> NodeInternals {
    let id = experiment.frame().nodes.iter().find(|n| n.name == node).map(|n| n.id).expect("a node");
    *experiment.inspect(id).inside.expect("for the inspector")
}

#[test]
fn lives_are_those_up_to_the_cursor() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.faults = vec![fault("crash", 2, 1, "n2"), fault("crash", 5, 2, "n2")];
    let mut experiment = Experiment::open(&scenario).expect("valid");
    let life = |from: u64, to: Option<u64>| (from * SECOND, to.map(|to| to * SECOND));
    let lives = |experiment: &Experiment, node: &str| -> Vec<_> {
        inside(experiment, node).lives.iter().map(|Incarnation { from, to, .. }| (*from, *to)).collect()
    };
    experiment.seek(8 * SECOND);
    let all = [life(0, Some(2)), life(3, Some(5)), life(7, None)];
    assert_eq!(lives(&experiment, "n2"), all);
    assert_eq!(lives(&experiment, "n1"), [life(0, None)]);
    experiment.seek(6 * SECOND);
    assert_eq!(lives(&experiment, "n2"), all[..2]);
    experiment.seek(4 * SECOND);
    assert_eq!(lives(&experiment, "n2"), [all[0], life(3, None)]);
    // Another course of events forgets what followed.
    experiment.remove_fault(1);
    experiment.seek(8 * SECOND);
    assert_eq!(lives(&experiment, "n2"), [all[0], life(3, None)]);
}

#[test]
fn a_clock_a_disk_and_a_timer() {
    let mut scenario = default_scenario("leader_election", "raft");
    let mut skew = fault("clock_offset", 1, 100, "n3");
    skew.params.insert("offset".to_owned(), json!("80ms"));
    scenario.faults = vec![skew, fault("disk_stalled", 2, 100, "n2")];
    let mut experiment = Experiment::open(&scenario).expect("valid");
    experiment.seek(4 * SECOND);
    let clock = |node| inside(&experiment, node).clock - 4 * SECOND;
    assert_eq!((clock("n1"), clock("n3")), (0, 80_000_000));
    let stalled = inside(&experiment, "n2");
    assert!(stalled.writes.1 > 0 && stalled.next_sync.is_none(), "{stalled:?}");
    let followers = ["n1", "n2", "n3", "n4", "n5"].map(|node| inside(&experiment, node).timers);
    let running: Vec<_> = followers.iter().flatten().collect();
    assert!(!running.is_empty(), "a follower's election timer");
    assert!(running.iter().all(|(label, left, of)| label == "election" && left <= of), "{running:?}");
    assert_eq!(experiment.frame().nodes[0].inside, None, "only where it is asked for");
}

/// A node that is down shows what its disk holds, and nothing that only its memory had.
#[test]
fn what_a_crashed_node_has_on_its_disk_is_shown() {
    // What says that something is there, before and after the crash: the caption, or the log.
    for (pattern, algorithm, kept) in [
        ("leader_election", "raft", true),
        ("leader_election", "etcd", true),
        ("leader_election", "zookeeper", true),
        ("leader_election", "multi_paxos", true),
        ("leader_election", "paxos", true),
        ("leader_election", "leases", true),
        ("replication", "async_primary_backup", true),
        ("eventual_consistency", "anti_entropy_lww", true),
        ("sharding", "consistent_hashing", true),
        ("leader_election", "bully", false),
        ("load_balancing", "round_robin", false),
    ] {
        let mut scenario = default_scenario(pattern, algorithm);
        scenario.duration = Duration::from_secs(10);
        scenario.faults = Vec::new();
        let mut x = Experiment::open(&scenario).unwrap_or_else(|problems| panic!("{algorithm}: {problems}"));
        x.advance(5_000_000_000, u64::MAX);
        // A lease's holder keeps nothing; the lock servers do.
        let serves = |node: &NodeFrame| !node.client && node.status == "up" && node.role != "worker";
        let server = x.frame().nodes.iter().position(serves).expect("one");
        let before = x.inspect(server as u32);
        let crash = Fault { target: Target::Node(before.name.clone()), ..Fault::new(Duration(0), "crash") };
        x.inject(crash).expect("valid");
        x.advance(5_000_001_000, u64::MAX);
        let after = x.inspect(server as u32);
        assert_eq!(after.status, "crashed");
        let rows = after.facts.len() + after.tables.len();
        if !kept {
            assert!(
                rows == 0 && after.caption.is_empty() && after.cells.is_empty(),
                "{algorithm}: {after:?}"
            );
            continue;
        }
        assert!(rows > 0 && after.name_in_words.contains("on its disk"), "{algorithm}: {after:?}");
        assert!(after.facts.len() < before.facts.len(), "{algorithm}: {:?}", after.facts);
        assert_eq!(after.caption, before.caption, "{algorithm}");
        assert_eq!(after.cells.is_empty(), before.cells.is_empty(), "{algorithm}");
    }
}

#[test]
fn no_disk_looks_empty_after_a_crash() {
    let mut empty = Vec::new();
    for pattern in owned_catalog().patterns {
        for algorithm in &pattern.algorithms {
            let mut scenario = default_scenario(&pattern.id, &algorithm.id);
            scenario.duration = Duration::from_secs(10);
            scenario.faults = Vec::new();
            let mut x = Experiment::open(&scenario).expect("valid");
            x.advance(5 * SECOND, u64::MAX);
            let all = x.frame().nodes.into_iter().filter(|node| !node.client && node.status == "up");
            let wrote = |node: &NodeFrame| {
                let (writes, lost) = x.inspect(node.id).inside.expect("for the inspector").writes;
                writes > lost
            };
            let kept: Vec<NodeFrame> = all.filter(wrote).collect();
            for node in &kept {
                let crash = Fault::new(Duration(0), "crash");
                x.inject(Fault { target: Target::Node(node.name.clone()), ..crash }).expect("valid");
            }
            x.advance(5 * SECOND + 1000, u64::MAX);
            for node in kept {
                let after = x.inspect(node.id);
                let rows = after.facts.len() + after.tables.len() + after.cells.len();
                if rows == 0 || !after.name_in_words.contains("on its disk") {
                    empty.push(format!("{}: {} ({})", algorithm.id, after.name, after.name_in_words));
                }
            }
        }
    }
    assert!(
        empty.is_empty(),
        "these have written to their disks, so `observe` has to give them a `caption` and an item from what `recall` read: \
         {empty:#?}"
    );
}
