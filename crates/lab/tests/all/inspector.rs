//! Checks the inspector's details of a node: timers, disk, clock and incarnations.

use netsplit_lab::present::frame::{Incarnation, NodeInternals, TimerFrame, WritesFrame, inspect_node};
use netsplit_lab::scenario::{Duration, Fault, Target};
use netsplit_lab::{Experiment, NodeFrame, default_scenario};
use netsplit_testkit::systems;
use serde_json::json;

const SECOND: u64 = 1_000_000_000;

fn fault(kind: &str, at: u64, lasts: u64, node: &str) -> Fault {
    let mut fault = Fault::new(Duration::from_secs(at), kind);
    (fault.lasts, fault.target) = (Some(Duration::from_secs(lasts)), Target::Node(node.to_owned()));
    fault
}

fn internals(experiment: &Experiment, node: &str) -> NodeInternals {
    let id = experiment
        .frame()
        .nodes
        .iter()
        .find(|candidate| candidate.name == node)
        .map(|candidate| candidate.id)
        .expect("a node");
    *inspect_node(experiment, id).internals.expect("`inspect` includes the internals")
}

#[test]
fn incarnations_are_listed_up_to_the_cursor() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.faults = vec![fault("crash", 2, 1, "n2"), fault("crash", 5, 2, "n2")];
    let mut experiment = Experiment::open(&scenario).expect("valid");
    let period = |from: u64, to: Option<u64>| (from * SECOND, to.map(|to| to * SECOND));
    let incarnations = |experiment: &Experiment, node: &str| -> Vec<_> {
        internals(experiment, node)
            .incarnations
            .iter()
            .map(|Incarnation { from, to, .. }| (*from, *to))
            .collect()
    };
    experiment.seek(8 * SECOND);
    let expected = [period(0, Some(2)), period(3, Some(5)), period(7, None)];
    assert_eq!(incarnations(&experiment, "n2"), expected);
    assert_eq!(incarnations(&experiment, "n1"), [period(0, None)]);
    experiment.seek(6 * SECOND);
    assert_eq!(incarnations(&experiment, "n2"), expected[..2]);
    experiment.seek(4 * SECOND);
    assert_eq!(incarnations(&experiment, "n2"), [expected[0], period(3, None)]);
    // Editing the past discards the later incarnations.
    experiment.edit().remove_fault(1);
    experiment.seek(8 * SECOND);
    assert_eq!(incarnations(&experiment, "n2"), [expected[0], period(3, None)]);
}

#[test]
fn the_inspector_shows_clocks_disks_and_timers() {
    let mut scenario = default_scenario("leader_election", "raft");
    let mut skew = fault("clock_offset", 1, 100, "n3");
    skew.params.insert("offset".to_owned(), json!("80ms"));
    scenario.faults = vec![skew, fault("disk_stalled", 2, 100, "n2")];
    let mut experiment = Experiment::open(&scenario).expect("valid");
    experiment.seek(4 * SECOND);
    let clock = |node| internals(&experiment, node).clock - 4 * SECOND;
    assert_eq!((clock("n1"), clock("n3")), (0, 80_000_000));
    let stalled = internals(&experiment, "n2");
    assert!(stalled.writes.unsynced > 0 && stalled.next_sync.is_none(), "{stalled:?}");
    let followers = ["n1", "n2", "n3", "n4", "n5"].map(|node| internals(&experiment, node).timers);
    let running: Vec<_> = followers.iter().flatten().collect();
    assert!(!running.is_empty(), "a follower's election timer");
    assert!(
        running
            .iter()
            .all(|TimerFrame { label, remaining, total }| label == "election" && remaining <= total),
        "{running:?}"
    );
    assert_eq!(experiment.frame().nodes[0].internals, None, "ordinary frames omit the internals");
}

/// A crashed node shows its durable state, but none of its volatile state.
#[test]
fn a_crashed_node_shows_its_disk_contents() {
    // The flag is true if the system has durable state, whose caption and log must survive the crash.
    for (pattern, algorithm, has_disk) in [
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
        let mut experiment =
            Experiment::open(&scenario).unwrap_or_else(|problems| panic!("{algorithm}: {problems}"));
        experiment.advance(5_000_000_000, u64::MAX);
        // Skip lease holders, which store nothing, in favor of the lock servers.
        let is_server = |node: &NodeFrame| !node.client && node.status == "up" && node.role != "worker";
        let server = experiment.frame().nodes.iter().position(is_server).expect("it exists");
        let before = inspect_node(&experiment, server as u32);
        let crash = Fault { target: Target::Node(before.name.clone()), ..Fault::new(Duration(0), "crash") };
        experiment.inject(crash).expect("valid");
        experiment.advance(5_000_001_000, u64::MAX);
        let after = inspect_node(&experiment, server as u32);
        assert_eq!(after.status, "crashed");
        let rows = after.facts.len() + after.tables.len();
        if !has_disk {
            assert!(
                rows == 0 && after.caption.is_empty() && after.cells.is_empty(),
                "{algorithm}: {after:?}"
            );
            continue;
        }
        assert!(rows > 0 && after.name_in_words.contains("on disk"), "{algorithm}: {after:?}");
        assert!(after.facts.len() < before.facts.len(), "{algorithm}: {:?}", after.facts);
        assert_eq!(after.caption, before.caption, "{algorithm}");
        assert_eq!(after.cells.is_empty(), before.cells.is_empty(), "{algorithm}");
    }
}

#[test]
fn no_disk_looks_empty_after_a_crash() {
    let mut empty = Vec::new();
    for mut scenario in systems::defaults() {
        scenario.duration = Duration::from_secs(10);
        scenario.faults = Vec::new();
        let mut experiment = Experiment::open(&scenario).expect("valid");
        experiment.advance(5 * SECOND, u64::MAX);
        let servers = experiment.frame().nodes.into_iter().filter(|node| !node.client && node.status == "up");
        let has_synced_writes = |node: &NodeFrame| {
            let WritesFrame { total: writes, unsynced } = inspect_node(&experiment, node.id)
                .internals
                .expect("`inspect` includes the internals")
                .writes;
            writes > unsynced
        };
        let with_data: Vec<NodeFrame> = servers.filter(has_synced_writes).collect();
        for node in &with_data {
            let crash = Fault::new(Duration(0), "crash");
            experiment.inject(Fault { target: Target::Node(node.name.clone()), ..crash }).expect("valid");
        }
        experiment.advance(5 * SECOND + 1000, u64::MAX);
        for node in with_data {
            let after = inspect_node(&experiment, node.id);
            let rows = after.facts.len() + after.tables.len() + after.cells.len();
            if rows == 0 || !after.name_in_words.contains("on disk") {
                empty
                    .push(format!("{}: {} ({})", scenario.system.algorithm, after.name, after.name_in_words));
            }
        }
    }
    assert!(
        empty.is_empty(),
        "these have written to their disks, so `observe` has to give them a `caption` and an item from what `recall` read: \
         {empty:#?}"
    );
}
