//! Consensus and election algorithms: assumptions, disks and conflicting settings.

use netsplit_lab::Grade;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// The algorithms that sync a write before they acknowledge it.
const DURABLE: [&str; 6] = ["raft", "etcd", "zookeeper", "paxos", "multi_paxos", "leases"];

/// The same fault on every node that has a disk.
fn on_all_disks(algorithm: &str, mut fault: Value) -> Value {
    if algorithm == "leases" {
        fault["nodes"] = json!(["l1", "l2", "l3", "s1"]);
    } else {
        fault["role"] = json!("server");
    }
    json!([fault])
}

#[test]
fn a_slow_or_lossy_network_breaks_assumptions_without_any_fault() {
    for (algorithm, network, promise) in [
        ("ring", json!({"loss": 0.3}), "one_coordinator"),
        ("ring", json!({"latency": "400ms"}), "one_coordinator"),
        ("raft", json!({"loss": 0.9}), "live"),
        ("paxos", json!({"latency": "400ms"}), "live"),
        ("leases", json!({"latency": "600ms"}), "live"),
    ] {
        let mut document = documents::leader_election(algorithm, &json!({}));
        document["network"] = network;
        assert_eq!(
            results::verdict(&documents::run(&document), promise).verdict,
            Grade::AssumptionBroken,
            "{document}"
        );
    }
}

#[test]
fn an_election_cannot_be_blamed_while_every_node_is_down() {
    for algorithm in ["bully", "ring"] {
        let mut document = documents::leader_election(algorithm, &json!({}));
        document["faults"] = json!([{"at": "3s", "for": "15s", "kind": "crash", "role": "server"}]);
        assert_eq!(
            results::verdict(&documents::run(&document), "live").verdict,
            Grade::AssumptionBroken,
            "{algorithm}"
        );
    }
}

#[test]
fn acknowledged_writes_survive_killed_processes_and_power_failures() {
    for (algorithm, host) in DURABLE.into_iter().flat_map(|algorithm| [(algorithm, false), (algorithm, true)])
    {
        let mut document = documents::leader_election(algorithm, &json!({"sync": "20ms"}));
        document["faults"] =
            on_all_disks(algorithm, json!({"at": "6s", "for": "2s", "kind": "crash", "host": host}));
        let experiment = documents::run(&document);
        assert!(
            results::successes(&experiment, 0..6) > 0 && results::successes(&experiment, 15..25) > 0,
            "{document}"
        );
        let promise = if algorithm == "leases" { "linearizable" } else { "durable" };
        assert_eq!(results::verdict(&experiment, promise).verdict, Grade::Kept, "{document}");
    }
}

#[test]
fn acknowledging_before_the_sync_loses_writes_only_in_a_power_failure() {
    for algorithm in ["raft", "zookeeper"] {
        let loses_writes = |host: bool| {
            let mut document =
                documents::leader_election(algorithm, &json!({"sync": "300ms", "broken": "ack_before_sync"}));
            if algorithm == "raft" {
                document["system"]["params"]["election_min"] = json!("1s");
                document["system"]["params"]["election_max"] = json!("2s");
            }
            document["workload"] = json!({"read_share": 0, "keys": 100, "stop": "6s"});
            document["faults"] =
                on_all_disks(algorithm, json!({"at": "6s", "for": "1s", "kind": "crash", "host": host}));
            results::verdict(&documents::run(&document), "durable").number > 0
        };
        assert!(loses_writes(true) && !loses_writes(false), "{algorithm}");
    }
}

#[test]
fn no_write_succeeds_while_all_disks_are_full_or_hung() {
    for algorithm in DURABLE {
        for kind in ["disk_full", "disk_stalled"] {
            let mut document = documents::leader_election(algorithm, &json!({}));
            document["workload"] = json!({"read_share": 0});
            document["faults"] =
                on_all_disks(algorithm, json!({"at": "5500ms", "for": "4500ms", "kind": kind}));
            let experiment = documents::run(&document);
            assert_eq!(results::successes(&experiment, 6..10), 0, "{document}");
            assert!(results::successes(&experiment, 20..25) > 0, "{document}");
        }
    }
}

#[test]
fn conflicting_settings_get_a_warning_and_defaults_do_not() {
    for (algorithm, params, phrase) in [
        ("raft", json!({"heartbeat": "150ms"}), "heartbeat interval"),
        ("raft", json!({"election_max": "100ms"}), "maximum election timeout"),
        ("raft", json!({"batch": "1s"}), "collects commands"),
        ("multi_paxos", json!({"heartbeat": "1s"}), "heartbeat interval"),
        ("etcd", json!({"heartbeat": "201ms"}), "five times"),
        ("leases", json!({"poll": "2s"}), "always expires"),
        ("ring", json!({"retry": "20ms"}), "around the ring"),
        ("ping", json!({"turnaround": "2s"}), "times out"),
        ("ping", json!({"least": "1s"}), "too narrow"),
    ] {
        let warnings = |params| {
            let mut document = documents::leader_election(algorithm, &params);
            if algorithm == "ping" {
                document["system"]["pattern"] = json!("time");
            }
            documents::open(&document).diagnostics().setting_warnings()
        };
        assert!(warnings(json!({})).is_empty(), "{algorithm}");
        let found = warnings(params);
        assert!(found.len() == 1 && found[0].contains(phrase), "{algorithm}: {found:?}");
    }
}
