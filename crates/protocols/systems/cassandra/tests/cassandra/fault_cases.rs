//! Scenario documents that test Cassandra under specific faults and settings.

use netsplit_checker::{Event, Outcome};
use netsplit_lab::present::frame::locate_key;
use netsplit_lab::present::narration::caption;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::{Experiment, Grade};
use netsplit_sim::time::SECOND;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// The log entry for the result of the last scripted operation.
fn last_answer(experiment: &Experiment) -> String {
    experiment.event_log().page(Some("answer"), 100, 0).rows.pop().expect("an answer").sentence
}

/// The nodes that have logged a sentence with this text, in order.
fn nodes_that_logged(experiment: &Experiment, text: &str) -> Vec<String> {
    let entries = experiment
        .event_log()
        .entries(0, usize::MAX)
        .into_iter()
        .filter(|entry| entry.sentence.contains(text));
    entries.map(|entry| entry.node).collect()
}

/// Three nodes under 30 writes a second, each to a row of its own.
fn writing(params: &Value, faults: &Value) -> Value {
    json!({
        "version": 1, "seed": 1, "duration": "45s",
        "system": {"pattern": "sharding", "algorithm": "cassandra", "nodes": 3, "params": params},
        "network": {"latency": "1ms"},
        "workload": {"clients": 2, "mode": "open", "rate": 30, "keys": 1_000_000, "read_share": 0, "timeout": "3s"},
        "faults": faults,
    })
}

#[test]
fn levels_count_the_replicas_of_all_datacenters() {
    let mut document = documents::load("cassandra", "cassandra-two-datacenters");
    let overlap = results::verdict(&documents::run(&document), "overlap");
    assert!(!overlap.promised && overlap.is_violated(), "{overlap:?}");
    for (strategy, write, read, promised) in [
        ("network_topology", "quorum", "quorum", true),
        ("network_topology", "all", "one", true),
        ("network_topology", "all", "local_quorum", true),
        ("network_topology", "one", "quorum", false),
        ("network_topology", "local_quorum", "quorum", false),
        ("network_topology", "local_quorum", "local_quorum", false),
        ("network_topology", "each_quorum", "local_quorum", true),
        ("network_topology", "local_quorum", "each_quorum", true),
        ("network_topology", "local_quorum", "local_one", false),
        ("simple", "quorum", "one", true),
    ] {
        let params = &mut document["system"]["params"];
        (params["strategy"], params["write"], params["read"]) = (json!(strategy), json!(write), json!(read));
        let overlap = results::verdict(&documents::run(&document), "overlap");
        assert_eq!(overlap.promised, promised, "{strategy} {write} {read}");
        assert_ne!(overlap.verdict, Grade::Broken, "{strategy} {write} {read}");
    }
}

#[test]
fn one_replica_per_datacenter_is_no_majority() {
    let mut document = documents::load("cassandra", "cassandra-two-datacenters");
    document["system"]["params"] = json!({"zones": "datacenters", "replication": 1});
    let experiment = documents::run(&document);
    for promise in ["overlap", "no_way_back", "durable"] {
        assert!(!results::verdict(&experiment, promise).promised, "{promise}");
    }
}

#[test]
fn the_clock_that_stamps_a_write_decides_which_write_wins() {
    assert_eq!(
        last_answer(&documents::run(&documents::load("cassandra", "cassandra-client-clock"))),
        "c2 read x = A"
    );
    for (timestamps, fast_clock, winner) in
        [("client", "n1", "B"), ("coordinator", "c1", "B"), ("coordinator", "n1", "A")]
    {
        let mut document = documents::load("cassandra", "cassandra-client-clock");
        document["system"]["params"]["timestamps"] = json!(timestamps);
        document["faults"][0]["node"] = json!(fast_clock);
        assert_eq!(
            last_answer(&documents::run(&document)),
            format!("c2 read x = {winner}"),
            "{timestamps} {fast_clock}"
        );
    }
}

#[test]
fn a_clients_timestamps_increase_when_its_clock_jumps_back() {
    let mut document = documents::load("cassandra", "cassandra-client-clock");
    document["faults"][0]["for"] = json!("2s");
    document["operations"][1]["client"] = json!("c1");
    assert_eq!(last_answer(&documents::run(&document)), "c2 read x = B");
}

#[test]
fn a_second_join_is_refused_until_the_operator_retries() {
    // n4 announces its tokens at 31 s, and has joined at 61 s.
    for second_start in ["10s", "45s"] {
        let mut document = documents::load("cassandra", "cassandra-two-joins");
        document["actions"][1]["at"] = json!(second_start);
        document["duration"] = json!("190s");
        let mut experiment = documents::open(&document);
        documents::advance(&mut experiment, 55 * SECOND);
        assert_eq!(experiment.checks().remedy(), None, "n4 is still joining");
        documents::advance(&mut experiment, 120 * SECOND);
        assert_eq!(nodes_that_logged(&experiment, "refuses to join"), ["n5"]);
        assert_eq!(nodes_that_logged(&experiment, "is a member of the ring"), ["n4"]);
        let remedy = experiment.checks().remedy().expect("a restart of n5");
        experiment.edit().inject_action(remedy.to_action()).expect("a valid action");
        documents::advance(&mut experiment, u64::MAX);
        assert_eq!(nodes_that_logged(&experiment, "is a member of the ring"), ["n4", "n5"]);
        assert_eq!(experiment.checks().remedy(), None);
    }
}

#[test]
fn a_join_is_refused_while_a_node_leaves() {
    let mut document = documents::load("cassandra", "cassandra-two-joins");
    document["system"]["nodes"] = json!(4);
    document["actions"][0] = json!({"at": "1s", "kind": "decommission", "node": "n4"});
    assert_eq!(nodes_that_logged(&documents::run(&document), "refuses to join"), ["n5"]);
}

#[test]
fn restarted_nodes_remember_who_has_joined() {
    let mut document = documents::load("cassandra", "cassandra-two-joins");
    document["system"]["params"] = json!({"scale": 10, "replication": 1});
    document["duration"] = json!("20s");
    document["actions"] = json!([{"at": "1s", "kind": "add_node", "node": "n4"}]);
    document["faults"] = json!([
        {"at": "12s", "kind": "crash", "node": "n4"},
        {"at": "12s", "for": "1s", "kind": "crash", "host": true, "nodes": ["n1", "n2", "n3"]},
    ]);
    let mut experiment = documents::open(&document);
    let owners = |experiment: &Experiment| -> Vec<_> {
        (0..40).map(|key| locate_key(experiment, &format!("k{key}")).expect("a key").owner).collect()
    };
    let before_join = owners(&experiment);
    documents::advance(&mut experiment, 11 * SECOND);
    let after_join = owners(&experiment);
    assert_ne!(after_join, before_join);
    documents::advance(&mut experiment, u64::MAX);
    assert_eq!(owners(&experiment), after_join);
}

#[test]
fn a_kill_loses_at_most_100_ms_and_a_power_failure_seconds() {
    let lost = |commitlog_sync: &str, host: bool, seed: u64| {
        let crash =
            json!([{"at": "9s", "for": "1s", "kind": "crash", "nodes": ["n1", "n2", "n3"], "host": host}]);
        let mut document = writing(&json!({"commitlog_sync": commitlog_sync}), &crash);
        document["duration"] = json!("11s");
        let experiment = documents::run_seed(&document, seed);
        let last_100_ms =
            results::completed(&experiment, 9 * SECOND - SECOND / 10..9 * SECOND + SECOND / 100);
        (results::verdict(&experiment, "durable").number, last_100_ms.len() as u64)
    };
    for seed in 0..3 {
        let (killed, in_100_ms) = lost("periodic", false, seed);
        assert!(killed <= in_100_ms, "seed {seed}: {killed} of {in_100_ms}");
    }
    assert!((0..5).any(|seed| lost("periodic", true, seed).0 > 30));
    assert_eq!((lost("batch", false, 0).0, lost("batch", true, 0).0), (0, 0));
}

#[test]
fn a_full_disk_stops_a_node_until_it_is_restarted() {
    let full = json!([{"at": "2s", "for": "4s", "kind": "disk_full", "nodes": ["n1", "n2", "n3"]}]);
    let mut experiment = documents::open(&writing(&json!({}), &full));
    documents::advance(&mut experiment, 5 * SECOND);
    assert_eq!(experiment.checks().remedy(), None, "a restart would not help yet");
    documents::advance(&mut experiment, 12 * SECOND);
    assert_eq!(results::successes(&experiment, 3..12), 0);
    for second in 13..16 {
        let remedy = experiment.checks().remedy().expect("a restart");
        experiment.edit().inject_action(remedy.to_action()).expect("a valid action");
        documents::advance(&mut experiment, second * SECOND);
    }
    documents::advance(&mut experiment, 28 * SECOND);
    assert!(results::successes(&experiment, 26..28) > 40);
    assert_eq!((experiment.checks().remedy(), results::verdict(&experiment, "durable").number), (None, 0));
}

#[test]
fn a_hung_disk_blocks_writes_once_the_sync_lags_by_15_s() {
    let hung = json!([{"at": "0s", "for": "25s", "kind": "disk_stalled", "nodes": ["n1", "n2", "n3"]}]);
    let mut experiment = documents::open(&writing(&json!({}), &hung));
    documents::advance(&mut experiment, 29 * SECOND);
    assert!(results::successes(&experiment, 12..14) > 40 && results::successes(&experiment, 27..29) > 40);
    let blocked = results::completed(&experiment, 18 * SECOND..25 * SECOND);
    assert!(blocked.len() > 150 && blocked.iter().all(|write| matches!(write.outcome, Outcome::Unknown(_))));
}

#[test]
fn more_replicas_than_nodes_get_a_warning() {
    let warnings = |replication: u32| {
        let mut document = documents::load("cassandra", "cassandra-two-datacenters");
        document["system"]["params"]["replication"] = json!(replication);
        documents::open(&document).diagnostics().setting_warnings().len()
    };
    assert_eq!((warnings(2), warnings(3)), (0, 1));
}

#[test]
fn keys_are_not_expected_to_be_reachable_while_their_replicas_wait_for_an_operator() {
    let experiment = documents::run(&json!({
        "duration": "25s",
        "system": "cassandra",
        "faults": [{"at": "100ms", "for": "100ms", "kind": "disk_full", "nodes": ["n1", "n3", "n6"]}],
    }));
    assert!(experiment.checks().remedy().is_some() && results::errors(&experiment) > 0);
    assert_eq!(experiment.checks().invariant_violations(), []);
}

/// A read through n4 of a row whose nearest replica, n6, has just crashed.
fn read_past_a_dead_replica(params: &Value, more_faults: &[Value]) -> Value {
    let crash = json!({"at": "10s", "kind": "crash", "node": "n6"});
    let document = json!({
        "seed": 1, "duration": "16s", "network": {"latency": "10ms"},
        "system": {"algorithm": "cassandra", "params": {"num_tokens": 1}},
        "workload": {"clients": 1, "start": "16s"},
        "operations": [
            {"at": "0.5s", "client": "c1", "f": "write", "key": "x", "value": 1, "node": "n1"},
            {"at": "10.5s", "client": "c1", "f": "read", "key": "x", "node": "n4"},
        ],
        "faults": ([&[crash], more_faults].concat()),
    });
    documents::with_params(document, params)
}

#[test]
fn a_speculative_retry_saves_the_first_read_from_a_dead_replica() {
    for level in ["one", "quorum"] {
        let experiment = documents::run(&read_past_a_dead_replica(&json!({"read": level}), &[]));
        assert_eq!(last_answer(&experiment), "c1 read x = 1", "{level}");
        assert_eq!(nodes_that_logged(&experiment, "no response from n6 after 20.1 ms"), ["n4"], "{level}");
    }
}

#[test]
fn a_read_that_times_out_names_the_silent_replica() {
    let restart = json!({"at": "1s", "for": "1s", "kind": "crash", "node": "n4"});
    for (document, sentence) in [
        (read_past_a_dead_replica(&json!({}), &[restart]), "no response from n6 after 2.5 s"),
        (read_past_a_dead_replica(&json!({"speculative_retry": false}), &[]), "n6 has not responded"),
    ] {
        let mut experiment = documents::run_until(&document, 12 * SECOND);
        for until in [12, 16] {
            documents::advance(&mut experiment, until * SECOND);
            let actors = stage_snapshot(&experiment, &experiment.frame(), None, &[]).actors;
            assert!(
                actors.iter().any(|actor| actor.state.text.starts_with("n6 did not answer n")),
                "{sentence}"
            );
        }
        assert_eq!(nodes_that_logged(&experiment, sentence), ["n4"]);
    }
}

#[test]
fn a_row_may_vanish_after_a_delete_that_was_never_acknowledged() {
    // The delete reaches n2 just before its tombstone expires.
    let experiment =
        documents::run(&json!({"seed": 55, "duration": "11200ms", "network": {"latency": "10ms"},
        "system": {"algorithm": "cassandra", "nodes": 3,
            "params": {"days": 86400, "read": "quorum", "scale": 5, "write": "quorum"}},
        "workload": {"clients": 2, "think": "1m", "start": "11200ms"},
        "operations": [
            {"at": "100ms", "client": "c1", "f": "write", "key": "x", "value": 1, "node": "n1"},
            {"at": "900ms", "client": "c1", "f": "delete", "key": "x", "node": "n1"},
            {"at": "10900ms", "client": "c2", "f": "read", "key": "x", "node": "n2"}],
        "faults": [
            {"at": "800ms", "for": "200ms", "kind": "crash", "node": "n3"},
            {"at": "500ms", "for": "200ms", "kind": "latency", "link": "n1<>n2", "add": "9900ms"}]}));
    assert!(!results::verdict(&experiment, "overlap").is_violated(), "{}", last_answer(&experiment));
}

#[test]
fn a_row_may_vanish_after_an_unacknowledged_delete_in_a_transaction() {
    // The coordinator crashes after it has sent the commit, and the tombstone is purged before the read.
    let experiment = documents::run(&json!({"duration": "20s", "network": {"latency": "10ms"},
        "system": {"algorithm": "cassandra", "nodes": 3, "params": {"days": 86400, "lwt": true, "write": "quorum"}},
        "workload": {"clients": 2, "start": "20s"},
        "operations": [
            {"at": "100ms", "client": "c1", "f": "write", "key": "x", "value": 1, "node": "n1"},
            {"at": "1s", "client": "c1", "f": "delete", "key": "x", "node": "n1"},
            {"at": "18s", "client": "c2", "f": "read", "key": "x", "node": "n2"}],
        "faults": [{"at": "1085ms", "kind": "crash", "node": "n1"}]}));
    assert_ne!(last_answer(&experiment), "c2 read x = 1");
    assert_eq!(results::verdict(&experiment, "overlap").verdict, Grade::Kept);
}

/// The traffic spike is an event that the coordinator ignores. It comes after the write, while the read is in progress.
#[test]
fn a_read_may_miss_a_write_that_began_later() {
    let experiment = documents::run(&json!({
        "duration": "2s",
        "system": {"algorithm": "cassandra", "nodes": 5,
            "params": {"read": "quorum", "write": "quorum", "speculative_retry": false}},
        "network": {"latency": "1ms"},
        "workload": {"start": "2s"},
        "operations": [
            {"at": "1000ms", "client": "c1", "f": "read", "key": "k0", "node": "n1"},
            {"at": "1025ms", "client": "c2", "f": "write", "key": "k0", "value": 1, "node": "n2"}
        ],
        "faults": [
            {"at": "990ms", "kind": "latency", "nodes": ["n1"], "add": "10ms"},
            {"at": "1031ms", "kind": "traffic_spike"}
        ],
    }));
    results::assert_no_broken_promise(&experiment);
}

#[test]
fn transactions_on_a_hot_row_may_starve_each_other() {
    let experiment = documents::run(&json!({
        "duration": "12s",
        "system": {"algorithm": "cassandra", "params": {"lwt": true}},
        "workload": {"mode": "open", "rate": 60, "keys": 1, "timeout": "1s"},
    }));
    assert_eq!(results::successes(&experiment, 1..12), 0);
    results::assert_no_broken_promise(&experiment);
}

#[test]
fn a_node_that_has_lost_its_disk_counts_as_down_until_it_has_its_data() {
    let lost = json!([{"at": "4s", "kind": "disk_lost", "node": "n2"}]);
    let mut document = writing(&json!({}), &lost);
    document["duration"] = json!("60s");
    let experiment = documents::run(&document);
    let (streamed_at, _) = results::first_logged(&experiment, "n2", "after streaming").expect("it rebuilds");
    for peer in ["n1", "n3"] {
        let (up_at, _) = results::first_logged(&experiment, peer, "marks n2 as up").expect("it returns");
        assert!((streamed_at..streamed_at + 4.0).contains(&up_at), "{up_at} s, {streamed_at} s");
    }
    results::assert_no_broken_promise(&experiment);
}

/// Two datacenters, in which clients use only n1. The nodes `down` crash at 1 s, and are marked as down by 15 s.
fn two_datacenters(level: &str, replication: u32, function: &str, down: &[&str]) -> Experiment {
    let params = json!({"zones": "datacenters", "replication": replication, "write": level, "read": level, "scale": 2});
    let operation = |(at, key): (u32, u32)| {
        let mut operation = json!({"at": format!("{at}s"), "client": "c1", "f": function, "key": format!("k{key}"), "node": "n1"});
        if function == "write" {
            operation["value"] = json!(at);
        }
        operation
    };
    let operations = Value::from_iter([(2, 0)].into_iter().chain((20..26).zip(0..)).map(operation));
    documents::run(&json!({
        "duration": "27s", "network": {"latency": "2ms"}, "operations": operations,
        "system": {"algorithm": "cassandra", "nodes": 6, "params": params},
        "topology": {"zones": [{"name": "a", "nodes": ["n1", "n2", "n3", "c1"]}, {"name": "b", "nodes": ["n4", "n5", "n6"]}]},
        "workload": {"clients": 1, "think": "1h", "start": "27s", "timeout": "6s"},
        "faults": [{"at": "1s", "kind": "crash", "nodes": down, "host": true}],
    }))
}

/// How many of the scripted operations succeeded.
fn scripted_successes(experiment: &Experiment) -> usize {
    let records = experiment.instance().history().records().iter();
    records.filter(|record| matches!(record.entry, Event::Complete { outcome: Outcome::Ok(_), .. })).count()
}

#[test]
fn each_quorum_needs_a_quorum_in_every_datacenter() {
    for function in ["write", "read"] {
        // The first read asks n3 before it is marked as down, and does not speculate.
        let expected = if function == "read" { 6 } else { 7 };
        assert_eq!(scripted_successes(&two_datacenters("EACH_QUORUM", 3, function, &["n3"])), expected);
        // Four replicas are up, which is enough for QUORUM, and as many as the two quorums together.
        for down in [["n4", "n5"], ["n4", "n6"], ["n5", "n6"]] {
            let experiment = two_datacenters("EACH_QUORUM", 3, function, &down);
            assert_eq!(scripted_successes(&experiment), 0);
            let caption = caption(&experiment).statement.text;
            assert!(caption.contains("One datacenter has only 1 replica available"), "{caption}");
        }
    }
}

#[test]
fn local_one_does_not_use_another_datacenter() {
    for function in ["write", "read"] {
        let successes = |level, down: &[&str]| scripted_successes(&two_datacenters(level, 1, function, down));
        assert_eq!(successes("LOCAL_ONE", &["n4", "n5", "n6"]), 7);
        assert!(successes("LOCAL_ONE", &["n2", "n3"]) < 6 && successes("ONE", &["n2", "n3"]) >= 6);
    }
}
