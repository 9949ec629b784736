//! Scenario documents that test Kafka under specific faults and settings.

use std::ops::Range;

use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::{Experiment, Grade, gallery};
use netsplit_sim::time::SECOND;
use netsplit_testkit::results::Completed;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// Loads a scenario, replaces its faults and overrides some of its settings.
fn variation(name: &str, params: &Value, faults: Value) -> Value {
    let mut document = documents::with_params(documents::load("kafka", name), params);
    document["faults"] = faults;
    document
}

/// Three brokers with one partition and min.insync.replicas 2, for 45 s.
fn run_with_faults(faults: Value) -> Experiment {
    documents::run(&variation("kafka-kill-processes", &json!({}), faults))
}

pub(super) fn story_document(id: &str) -> Value {
    let entry = gallery().iter().find(|entry| entry.id == id).expect("a story");
    serde_json::from_str(entry.json).expect("JSON")
}

fn lost_writes(experiment: &Experiment) -> u64 {
    results::verdict(experiment, "durable").number
}

/// The second and the node of each note that contains this phrase.
fn notes(experiment: &Experiment, phrase: &str) -> Vec<(u64, String)> {
    let entries = experiment
        .event_log()
        .entries(0, usize::MAX)
        .into_iter()
        .filter(|entry| entry.sentence.contains(phrase));
    entries.map(|entry| (entry.time / SECOND, entry.node)).collect()
}

/// How much a metric grows within a period, given in seconds.
fn growth(document: &Value, id: &str, seconds: Range<u64>) -> u64 {
    let mut experiment = documents::open(document);
    documents::advance(&mut experiment, seconds.start * SECOND);
    let before = results::counter(&experiment, id);
    documents::advance(&mut experiment, seconds.end * SECOND);
    results::counter(&experiment, id) - before
}

#[test]
fn killing_all_brokers_loses_nothing_but_a_power_failure_does() {
    let mut document = documents::load("kafka", "kafka-kill-processes");
    for seed in 1..4 {
        let experiment = documents::run_seed(&document, seed);
        assert_eq!(
            (results::verdict(&experiment, "durable").verdict, lost_writes(&experiment)),
            (Grade::Kept, 0)
        );
        assert!(results::successes(&experiment, 35..45) > 400);
    }
    document["faults"][0]["host"] = json!(true);
    let experiment = documents::run(&document);
    assert_eq!(results::verdict(&experiment, "durable").verdict, Grade::AssumptionBroken);
    assert!((900..1_100).contains(&lost_writes(&experiment)), "{}", lost_writes(&experiment));
}

#[test]
fn neither_a_restart_nor_an_election_flushes_the_page_cache() {
    let experiment = run_with_faults(json!([
        {"at": "10s", "for": "1s", "kind": "crash", "role": "broker"},
        {"at": "27s", "for": "1s", "kind": "crash", "role": "broker", "host": true},
    ]));
    assert!(results::successes(&experiment, 21..27) > 200);
    assert_eq!(lost_writes(&experiment) as usize, results::successes(&experiment, 0..28));
}

#[test]
fn a_restarted_broker_is_refused_until_its_session_expires() {
    // The last heartbeat is at 4 s.
    let experiment = documents::run(&documents::load("kafka", "kafka-quick-restart"));
    let refusals: Vec<u64> = notes(&experiment, "refuses to register b1").iter().map(|note| note.0).collect();
    assert_eq!((refusals.first(), refusals.last()), (Some(&6), Some(&12)));
    assert_eq!(notes(&experiment, "leads p0 from"), [(13, "b2".to_owned())]);
    assert_eq!(results::successes(&experiment, 6..13), 0);
    assert_eq!((results::counter(&experiment, "smallest_isr"), lost_writes(&experiment)), (3, 0));

    let late = run_with_faults(json!([{"at": "5s", "for": "10s", "kind": "crash", "node": "b1"}]));
    assert_eq!(notes(&late, "refuses to register"), []);
}

#[test]
fn transactions_need_two_in_sync_replicas_of_their_log() {
    let mut document = documents::load("kafka", "kafka-txn-one-broker");
    assert_eq!(growth(&document, "results", 11..40), 0);
    assert!(growth(&document, "acknowledged", 25..40) > 600, "plain writes need only one replica");
    document["system"]["params"]["transaction_min_insync"] = json!(1);
    assert!(growth(&document, "results", 25..40) > 600);

    let one_returns = json!([
        {"at": "10s", "kind": "crash", "node": "b2"},
        {"at": "10s", "for": "15s", "kind": "crash", "node": "b3"},
    ]);
    let document = variation("kafka-txn-one-broker", &json!({}), one_returns);
    assert!(growth(&document, "results", 25..40) > 1_200);
}

#[test]
fn a_new_coordinator_keeps_the_members_of_its_group() {
    let kill = documents::load("kafka", "kafka-coordinator-moves")["faults"].clone();
    let restart = json!([{"at": "14s", "for": "1s", "kind": "crash", "role": "broker"}]);
    for sharing in ["eager", "cooperative", "consumer"] {
        for (faults, commits) in [(&kill, "auto"), (&restart, "after")] {
            let params = json!({"sharing": sharing, "commits": commits});
            let experiment = documents::run(&variation("kafka-coordinator-moves", &params, faults.clone()));
            assert_eq!(results::counter(&experiment, "again"), 0, "{sharing}, {faults}");
            assert!(
                results::counter(&experiment, "processed") > 3_800,
                "{sharing}, {faults}: {}",
                results::counter(&experiment, "processed")
            );
        }
    }
}

#[test]
fn a_restarted_consumer_waits_until_its_old_session_expires() {
    for sharing in ["eager", "cooperative", "consumer"] {
        let params = json!({"sharing": sharing, "consumers": 1, "member_session": "15s"});
        let faults = json!([{"at": "10s", "for": "1s", "kind": "crash", "node": "k1"}]);
        let document = variation("kafka-coordinator-moves", &params, faults);
        assert_eq!(growth(&document, "processed", 11..20), 0, "{sharing}");
        assert!(growth(&document, "processed", 20..35) > 1_500, "{sharing}");
    }
}

#[test]
fn a_restarted_consumer_waits_for_the_last_commit_of_its_previous_process() {
    // k1 commits offset 1 at 15.3 s and then restarts. The commit waits until 19 s, when b2 leaves the ISR.
    let experiment = documents::run(&json!({
        "version": 1, "seed": 3551, "duration": "30s",
        "system": {"pattern": "replication", "algorithm": "kafka"},
        "workload": {"clients": 1, "start": "30s"},
        "operations": [{"at": "10190ms", "client": "c1", "f": "publish", "key": "k7", "value": 1, "node": "c1"}],
        "faults": [
            {"at": "11800ms", "for": "3ms", "kind": "crash", "node": "b2"},
            {"at": "15700ms", "for": "4ms", "kind": "crash", "nodes": ["k1", "b3"]},
        ],
    }));
    assert_eq!(results::verdict(&experiment, "offsets_rise").verdict, Grade::Kept);
    assert_eq!((results::counter(&experiment, "processed"), results::counter(&experiment, "again")), (1, 0));
}

#[test]
fn consumers_and_readers_leave_a_frozen_leader_after_the_request_timeout() {
    let faults = json!([{"at": "5s", "kind": "pause", "node": "b1"}]);
    let mut document = variation("kafka-txn-one-broker", &json!({}), faults);
    document["duration"] = json!("70s");
    assert!(growth(&document, "results", 55..70) > 600);
}

#[test]
fn a_producer_leaves_a_frozen_leader_after_one_request_timeout() {
    // The first request that b1 leaves unanswered times out at 34 s.
    let experiment = run_with_faults(json!([{"at": "4s", "kind": "pause", "node": "b1"}]));
    assert!(results::successes(&experiment, 36..45) > 400);
}

#[test]
fn a_restarted_producer_ignores_responses_to_its_previous_process() {
    // b2 is so slow that the first process's records commit after 4.5 s, and the second one's after 7.5 s.
    let faults = json!([
        {"at": "0s", "for": "10s", "kind": "latency", "link": "b1<>b2", "add": "1500ms"},
        {"at": "1s", "for": "600ms", "kind": "crash", "node": "c1"},
    ]);
    let experiment = run_with_faults(faults);
    let first =
        results::completed(&experiment, 0..45 * SECOND).into_iter().find(Completed::is_ok).expect("a write");
    assert!(first.ended > 7 * SECOND, "{}", first.ended);
}

#[test]
fn a_follower_that_restarts_behind_a_cut_link_stays_in_sync() {
    // b1 notices the end of b3's first process only after the request timeout, while a fetch of the second one is waiting.
    let faults = json!([
        {"at": "2s", "for": "3s", "kind": "cut", "link": "b1<>b3"},
        {"at": "3s", "for": "1s", "kind": "crash", "node": "b3"},
    ]);
    let experiment = documents::run(&variation("kafka-kill-processes", &json!({"lag": "4s"}), faults));
    assert_eq!(results::counter(&experiment, "smallest_isr"), 3);
    assert!(results::successes(&experiment, 30..45) > 700);
}

#[test]
fn followers_and_consumers_catch_up_after_random_faults() {
    let params = json!({
        "sharing": "consumer", "commits": "transaction", "consumers": 3, "partitions": 4, "member_session": "6s",
        "session": "3s", "broker_heartbeat": "666666666ns", "lag": "4s", "transaction": "10s",
    });
    let faults = json!([{
        "at": "4s", "for": "30s", "kind": "chaos", "kinds": ["crash", "pause", "cut", "disk_full", "disk_stalled"],
        "rate": 0.8, "max_at_once": 3, "each": "5s", "host": false,
    }]);
    let mut document = variation("kafka-txn-one-broker", &params, faults);
    document["duration"] = json!("100s");
    document["workload"] = json!({"clients": 1, "keys": 100, "mode": "open", "rate": 6, "timeout": "5s"});
    // With seed 62, a partition's new state reaches its leader before the refusal of an outdated ISR change.
    for (seed, min_insync) in [(2, 1), (62, 2)] {
        document["system"]["params"]["min_insync"] = json!(min_insync);
        let experiment = documents::run_seed(&document, seed);
        assert_eq!(
            (results::counter(&experiment, "smallest_isr"), results::counter(&experiment, "results_again")),
            (3, 0),
            "seed {seed}"
        );
        assert!(results::counter(&experiment, "lag") < 30, "seed {seed}");
    }
}

#[test]
fn a_broker_exits_when_its_disk_is_full() {
    let experiment = run_with_faults(json!([{"at": "5s", "for": "20s", "kind": "disk_full", "node": "b1"}]));
    assert_eq!(notes(&experiment, "disk is full")[0], (5, "b1".to_owned()));
    assert_eq!(notes(&experiment, "leads p0 from"), [(13, "b2".to_owned())]);
    assert_eq!((results::counter(&experiment, "smallest_isr"), lost_writes(&experiment)), (3, 0));

    for acks in ["all", "1"] {
        let faults = json!([{"at": "5s", "for": "20s", "kind": "disk_full", "role": "broker"}]);
        let experiment = documents::run(&variation("kafka-kill-processes", &json!({"acks": acks}), faults));
        assert_eq!(results::successes(&experiment, 6..25), 0, "acks={acks}");
        assert!(results::successes(&experiment, 35..45) > 400, "acks={acks}");
    }
}

#[test]
fn a_hung_disk_stops_a_broker_only_at_a_new_epoch_or_a_restart() {
    let hung = |node: &str| json!({"at": "2s", "for": "28s", "kind": "disk_stalled", "node": node});
    let experiment = run_with_faults(json!([hung("b1")]));
    assert!(results::successes(&experiment, 5..25) > 900);

    // Neither the next leader nor its only follower gets past the leader epoch checkpoint.
    for node in ["b2", "b3"] {
        let experiment = run_with_faults(json!([hung(node), {"at": "5s", "kind": "crash", "node": "b1"}]));
        assert_eq!(results::successes(&experiment, 6..30), 0, "{node}");
        assert!(results::successes(&experiment, 35..45) > 400, "{node}");
    }

    let experiment =
        run_with_faults(json!([hung("b3"), {"at": "5s", "for": "10s", "kind": "crash", "node": "b3"}]));
    assert_eq!(notes(&experiment, "unfences b3"), [(30, "q1".to_owned())]);
}

#[test]
fn the_active_controller_is_replaced_when_its_disk_is_full_or_hangs() {
    for kind in ["disk_full", "disk_stalled"] {
        let experiment = run_with_faults(json!([{"at": "5s", "for": "20s", "kind": kind, "node": "q1"}]));
        let elections = notes(&experiment, "becomes the active controller");
        assert!(matches!(&elections[..], [_, (6..=11, node)] if node != "q1"), "{kind}: {elections:?}");
        assert!(results::successes(&experiment, 5..25) > 900, "{kind}");

        let experiment = run_with_faults(json!([
            {"at": "2s", "for": "23s", "kind": kind, "role": "controller"},
            {"at": "5s", "kind": "crash", "node": "b1"},
        ]));
        assert_eq!(results::successes(&experiment, 6..25), 0, "{kind}: no failover without a quorum");
        assert!(results::successes(&experiment, 42..45) > 100, "{kind}");
    }
}

#[test]
fn a_consumer_with_a_full_disk_skips_no_record() {
    let faults = json!([
        {"at": "5s", "for": "10s", "kind": "disk_full", "node": "k1"},
        {"at": "20s", "for": "1s", "kind": "crash", "node": "k1"},
    ]);
    let document = variation("kafka-kill-processes", &json!({}), faults);
    assert_eq!(growth(&document, "processed", 6..15), 0);
    assert_eq!(results::counter(&documents::run(&document), "skipped"), 0);
}

#[test]
fn after_a_power_failure_the_broker_that_was_fenced_last_leads() {
    let experiment = documents::run(&story_document("kafka-no-disk"));
    assert_eq!(notes(&experiment, "leads p0 from"), [(24, "b3".to_owned())]);
    assert!((450..550).contains(&lost_writes(&experiment)), "{}", lost_writes(&experiment));
}

#[test]
fn the_last_known_leader_is_elected_even_with_an_empty_disk() {
    let mut document = story_document("kafka-three-copies");
    let experiment = documents::run(&document);
    assert_eq!(notes(&experiment, "leads p0 from offset 0 "), [(38, "b1".to_owned())]);
    assert_eq!(lost_writes(&experiment) as usize, results::successes(&experiment, 0..31));
    document["system"]["params"]["min_insync"] = json!(2);
    let experiment = documents::run(&document);
    assert_eq!(lost_writes(&experiment), 0);
    assert!(results::successes(&experiment, 44..48) > 300);
}

#[test]
fn a_minimum_above_the_replication_factor_gets_a_warning() {
    let warnings = |params: Value| {
        documents::open(&variation("kafka-kill-processes", &params, json!([])))
            .diagnostics()
            .setting_warnings()
            .len()
    };
    assert_eq!((warnings(json!({"replication": 1})), warnings(json!({"replication": 2}))), (1, 0));
}

/// The producer's first batch goes to a deposed leader, and its second reaches the new leader before the retry does.
#[test]
fn a_batch_that_was_overtaken_is_not_acknowledged_as_a_duplicate() {
    let experiment = documents::run(&json!({"duration": "11s", "systems": [
        {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 0.5}, "calls": "app"},
        {"name": "app", "system": "service", "steps": [
            {"do": "look_aside", "to": "cache"},
            {"do": "read", "to": "db", "when": "miss"},
            {"do": "write", "to": "db", "when": "write"},
            {"do": "publish", "to": "queue", "when": "write"}]},
        {"name": "cache", "system": "cache"},
        {"name": "db", "system": "postgresql"},
        {"name": "queue", "system": "kafka"}],
        "faults": [
            {"at": "20ms", "for": "8200ms", "kind": "partition", "groups": [["queue.q1", "queue.q3", "app.n1"]]},
            {"at": "2s", "for": "100ms", "kind": "latency", "link": "queue.q1<>queue.leader", "add": "120ms"}]}));
    assert_eq!(notes(&experiment, "discarding 6 records").len(), 1);
    let verdicts = experiment.report().verdicts;
    assert_eq!(
        verdicts.iter().find(|verdict| verdict.promise == "queue.durable").map(|verdict| verdict.number),
        Some(0)
    );
}

#[test]
fn consumer_lag_does_not_jump_when_the_coordinator_crashes() {
    let faults = json!([{"at": "10s", "kind": "crash", "nodes": ["b1", "b2", "b3"]}]);
    let mut experiment = documents::open(&variation("kafka-kill-processes", &json!({}), faults));
    let [before, after] = [10 * SECOND - 1, 10 * SECOND + 1].map(|time| {
        documents::advance(&mut experiment, time);
        results::counter(&experiment, "lag")
    });
    assert!(before < results::counter(&experiment, "acknowledged") && before == after, "{before} {after}");
}

#[test]
fn the_picture_and_the_metric_count_a_crashed_broker_until_it_leaves_the_isr() {
    let mut experiment = documents::open(&story_document("kafka-failover"));
    for (second, size) in [(7, 3), (16, 2), (23, 3)] {
        documents::advance(&mut experiment, second * SECOND);
        let counters = stage_snapshot(&experiment, &experiment.frame(), None, &[]).scene.counters;
        assert_eq!(counters[1].value, netsplit_sim::scene::count(size), "at {second} s");
        assert_eq!(results::counter(&experiment, "smallest_isr"), size, "at {second} s");
    }
}

#[test]
fn a_short_session_timeout_needs_a_short_heartbeat_interval() {
    for (sharing, timeout, interval, note) in [
        ("assigned", "broker.session.timeout.ms", "broker.heartbeat.interval.ms", "unfences"),
        ("eager", "session.timeout.ms", "heartbeat.interval.ms", "session has timed out"),
        ("consumer", "session.timeout.ms", "group.consumer.heartbeat.interval.ms", "session has timed out"),
    ] {
        let expires_and_warns = |params: Value| {
            let experiment = documents::run(
                &json!({"duration": "12s", "system": {"algorithm": "kafka", "params": params}}),
            );
            (!notes(&experiment, note).is_empty(), !experiment.diagnostics().setting_warnings().is_empty())
        };
        assert_eq!(expires_and_warns(json!({"sharing": sharing, timeout: 1000})), (true, true), "{interval}");
        assert_eq!(
            expires_and_warns(json!({"sharing": sharing, timeout: 1000, interval: 300})),
            (false, false),
            "{interval}"
        );
    }
}

#[test]
fn consumers_stop_with_the_only_replica_of_an_internal_topic() {
    for (setting, commits, broker) in [
        ("offsets.topic.replication.factor", "after", "b1"),
        ("transaction.state.log.replication.factor", "transaction", "b2"),
    ] {
        let processed = |replicas: u32| {
            let document = json!({"duration": "30s",
                "system": {"algorithm": "kafka", "params": {setting: replicas, "commits": commits}},
                "faults": [{"at": "3s", "kind": "crash", "node": broker}]});
            growth(&document, "processed", 20..30)
        };
        assert_eq!(processed(1), 0, "{setting}");
        assert!(processed(3) > 50, "{setting}");
    }
}

#[test]
fn a_run_saved_before_heartbeats_were_settings_keeps_its_hash() {
    let mut document = json!({"semantics": {"engine": 6, "algorithm": 6}, "duration": "6s",
        "system": {"algorithm": "kafka", "params": {"sharing": "eager", "session": "1s", "member_session": "1s"}}});
    let experiment = documents::run(&document);
    assert_eq!(experiment.trace_hash(), "8cd6d7d1841635c0d7107e6d695b32f7");
    assert!(experiment.diagnostics().setting_warnings().is_empty());

    document["system"]["params"]["heartbeat.interval.ms"] = json!(300);
    document["compare"] = json!({"params": {"session": "900ms"}});
    let scenario = documents::validate(&document);
    assert_eq!(scenario.system.params["member_heartbeat"], "300ms");
    assert_eq!(scenario.compare.expect("a comparison").params["broker_heartbeat"], "200ms");

    document["semantics"] = json!({"engine": 7, "algorithm": 7});
    assert!(!documents::validate(&document).system.params.contains_key("broker_heartbeat"));
}

#[test]
fn results_stay_counted_when_their_reader_crashes() {
    let crash = json!([{"at": "8s", "kind": "crash", "node": "r1"}]);
    let mut experiment = documents::open(&variation("kafka-txn-one-broker", &json!({}), crash));
    documents::advance(&mut experiment, 7 * SECOND);
    let before = results::counter(&experiment, "results");
    documents::advance(&mut experiment, 9 * SECOND);
    assert!(before > 0 && results::counter(&experiment, "results") >= before);
}
