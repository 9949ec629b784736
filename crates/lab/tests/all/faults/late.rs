//! A fault excuses only the violations that come after it, and only if it really breaks an assumption.

use netsplit_lab::Grade::{self, AssumptionBroken, Broken, NeverPromised};
use netsplit_lab::check::promises::{CheckResult, DEFAULT_STEP_BUDGET};
use netsplit_lab::{Experiment, gallery};
use netsplit_sim::declare::Aspect;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::documents::{advance, open, run};
use netsplit_testkit::results::{assert_no_broken_promise, verdict};
use netsplit_testkit::stories::story;
use netsplit_testkit::{for_each_in_parallel, sample};
use serde_json::{Value, json};

fn results(experiment: &Experiment) -> Vec<CheckResult> {
    experiment.checks().results(DEFAULT_STEP_BUDGET)
}

/// A story's document with further faults.
fn story_with(id: &str, faults: &[Value]) -> Value {
    let mut document = serde_json::to_value(story(id)).expect("serializable");
    let story_faults = document["faults"].as_array().cloned().unwrap_or_default();
    document["faults"] = [&story_faults, faults].concat().into();
    document
}

/// Lets a story run on into faults that start after its end. Returns the ids of the properties that the story itself
/// violates, each with its grade after the faults.
fn grades_after(id: &str, faults: &[Value]) -> Vec<(String, Grade)> {
    let end = story(id).duration.0 / MILLISECOND;
    let schedule = |(index, fault): (u64, &Value)| {
        let mut fault = fault.clone();
        fault["at"] = format!("{}ms", end + 1 + 200 * index).into();
        fault
    };
    let mut document = story_with(id, &(0..).zip(faults).map(schedule).collect::<Vec<_>>());
    document["duration"] = format!("{}ms", end + 1500).into();
    let mut experiment = open(&document);
    advance(&mut experiment, end * MILLISECOND);
    let mut violated = results(&experiment);
    violated.retain(|result| result.grade == Broken);
    advance(&mut experiment, u64::MAX);
    let mut after = results(&experiment);
    let count = after.len();
    after.sort_by(|a, b| a.id.cmp(&b.id));
    after.dedup_by(|a, b| a.id == b.id);
    assert_eq!(after.len(), count, "{id} has two results with one id");
    after.retain(|result| violated.iter().any(|earlier| earlier.id == result.id));
    after.into_iter().map(|result| (result.id, result.grade)).collect()
}

#[test]
fn no_later_fault_excuses_a_planted_bug() {
    let faults = [
        json!({"kind": "clock_drift", "all": true, "ppm": -300_000}),
        json!({"kind": "clock_jump", "all": true, "by": "1s", "back": true}),
        json!({"kind": "crash", "all": true, "host": true, "for": "100ms"}),
        json!({"kind": "disk_lost", "all": true}),
    ];
    let ids = gallery().iter().map(|entry| entry.id).filter(|id| id.starts_with("broken-"));
    for_each_in_parallel(sample(sample(ids)), |id| {
        let grades = grades_after(id, &faults);
        assert!(grades.iter().all(|(_, grade)| *grade != AssumptionBroken), "{id}: {grades:?}");
        assert!(grades.iter().any(|(_, grade)| *grade == Broken), "{id}: {grades:?}");
    });
}

#[test]
fn a_violation_whose_witness_does_not_date_it_stays_a_violation() {
    let one_disk = json!({"kind": "disk_lost", "node": "n1"});
    let all_disks = json!({"kind": "disk_lost", "all": true});
    let cases = [
        ("broken-two-phase-early", "durable", &one_disk),
        ("broken-mongodb-stale-votes", "durable", &one_disk),
        ("broken-quorum-no-query", "lost_updates", &all_disks),
        ("broken-leader-commit", "fresh_reads", &all_disks),
        ("broken-spanner-no-wait", "strong_snapshot_isolation", &all_disks),
    ];
    for_each_in_parallel(cases, |(id, property, fault)| {
        let grades = grades_after(id, std::slice::from_ref(fault));
        assert!(grades.contains(&(property.to_owned(), Broken)), "{id}: {grades:?}");
    });
}

#[test]
fn a_later_fault_does_not_excuse_a_part_of_a_design() {
    let document = json!({"duration": "12s",
        "systems": [
            {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 1}, "calls": "api"},
            {"name": "api", "system": "service", "steps": [{"do": "write", "to": "db"}]},
            {"name": "db", "system": "mongodb", "nodes": 3, "params": {"catch_up": false, "broken": "stale_votes"}}],
        "faults": [
            {"at": "2s", "for": "2s", "kind": "partition", "node": "db.n3"},
            {"at": "3900ms", "for": "4s", "kind": "crash", "node": "db.n1"},
            {"at": "11s", "kind": "disk_lost", "node": "db.n1"}],
        "actions": [{"at": "4s", "kind": "step_up", "node": "db.n3"}]});
    let mut experiment = open(&document);
    for until in [10 * SECOND, 12 * SECOND] {
        advance(&mut experiment, until);
        assert_eq!(verdict(&experiment, "db.durable").verdict, Broken, "at {until}");
    }
}

#[test]
fn an_invariant_and_a_model_with_one_id_share_a_result() {
    let mut experiment = open(&story_with("broken-etcd-compare", &[]));
    advance(&mut experiment, 5 * SECOND);
    let named = results(&experiment).into_iter().filter(|result| result.id == "fresh_reads");
    assert_eq!(named.map(|result| result.grade).collect::<Vec<_>>(), [Broken]);
}

#[test]
fn a_property_that_was_never_promised_keeps_that_grade_under_faults() {
    for faults in [json!([]), json!([{"at": "1ms", "kind": "disk_lost", "node": "n1"}])] {
        let document =
            json!({"duration": "3s", "system": "crdt_counter", "network": {"loss": 0.1}, "faults": faults});
        let results = results(&run(&document));
        let stale = results.iter().find(|result| result.id == "latest_seen").expect("a read is stale");
        assert_eq!(stale.grade, NeverPromised, "{faults}");
    }
}

#[test]
fn a_clock_fault_excuses_a_violation_only_if_it_can_break_the_assumption() {
    let grade = |faults: &[Value]| {
        let mut document = story_with("broken-ping", faults);
        document["duration"] = "1s".into();
        verdict(&run(&document), "offset_within_bound").verdict
    };
    let offset = |at, node, by| json!({"at": at, "kind": "clock_offset", "node": node, "offset": by});
    let drift = |at, node, ppm| json!({"at": at, "kind": "clock_drift", "node": node, "ppm": ppm});
    for faults in [
        vec![offset("0s", "n1", "1us"), offset("0s", "n2", "1us")],
        vec![offset("50ms", "n1", "1us")],
        // The clock is already wrong when the machines start to compare theirs.
        vec![offset("0s", "n1", "1s")],
        vec![drift("0s", "n1", 150)],
        vec![drift("0s", "n1", -100_000), drift("0s", "n2", -100_000)],
        vec![drift("10ms", "n1", 100_000), drift("10ms", "n2", 100_000)],
    ] {
        assert_eq!(grade(&faults), Broken, "{faults:?}");
    }
    for faults in [
        vec![offset("50ms", "n1", "1s")],
        // A step between a request and its reply distorts the estimate, even if both clocks take it.
        vec![offset("50ms", "n1", "1s"), offset("50ms", "n2", "1s")],
        vec![offset("10ms", "n1", "600us"), offset("20ms", "n1", "600us")],
        vec![drift("0s", "n1", 100_000)],
    ] {
        assert_eq!(grade(&faults), AssumptionBroken, "{faults:?}");
    }
}

#[test]
fn a_drift_within_the_margin_of_a_chain_is_no_excuse() {
    let grade = |ppm: i32| {
        let drift = json!({"at": "0s", "kind": "clock_drift", "node": "n2", "ppm": ppm});
        let mut document = story_with("broken-chain-dirty", &[drift]);
        document["duration"] = "3s".into();
        verdict(&run(&document), "linearizable").verdict
    };
    assert_eq!([-190_000, -300_000].map(grade), [Broken, AssumptionBroken]);

    // Without a bug: the tail is cut off with one client, and answers reads until its slow clock ends its lease.
    let grade = |ppm: i32| {
        let document = json!({"duration": "3s", "system": "chain",
            "workload": {"clients": 4, "mode": "open", "rate": 300, "keys": 1},
            "faults": [{"at": "0s", "kind": "clock_drift", "node": "n4", "ppm": ppm},
                {"at": "1s", "kind": "partition", "nodes": ["n4", "c4"]}]});
        verdict(&run(&document), "linearizable").verdict
    };
    assert_eq!([-199_000, -450_000].map(grade), [Grade::Kept, AssumptionBroken]);
}

#[test]
fn spanner_assumes_that_its_clients_have_honest_clocks_too() {
    let document = json!({"seed": 2431, "duration": "400ms", "system": "spanner",
        "workload": {"clients": 1, "start": "400ms"},
        "operations": [
            {"at": "70ms", "client": "c1", "f": "txn", "key": "k3", "value": [["append", "k9", 1], ["append", "k8", 2]]},
            {"at": "350ms", "client": "c1", "f": "txn", "key": "k7", "value": [["r", "k7"], ["r", "k9"]]}],
        "faults": [{"at": "200ms", "kind": "clock_offset", "node": "c1", "behind": true, "offset": "50s"}]});
    assert_eq!(verdict(&run(&document), "strict_serializable").verdict, AssumptionBroken);
}

/// Checks the other side of the rule: what is too small to be an excuse does no harm to a correct system.
#[test]
fn correct_systems_withstand_the_clock_faults_that_excuse_nothing() {
    let systems = [
        json!("ping"),
        json!("spanner"),
        json!("chain"),
        json!("dynamodb"),
        json!({"algorithm": "leases", "params": {"clock": "wall"}}),
        json!({"algorithm": "quorum_registers", "params": {"tags": "clock"}}),
    ];
    let faults = [
        json!({"at": "0s", "kind": "clock_offset", "all": true, "offset": "10s"}),
        json!({"at": "0s", "kind": "clock_drift", "all": true, "ppm": -300_000}),
        json!({"at": "1s", "kind": "clock_drift", "all": true, "ppm": 300_000}),
    ];
    let cases = systems.iter().flat_map(|system| faults.iter().map(move |fault| (system, fault)));
    for_each_in_parallel(sample(cases), |(system, fault)| {
        assert_no_broken_promise(&run(&json!({"duration": "3s", "system": system, "faults": [fault]})));
    });
}

/// Faults on every node that are far below every timeout, starting at `at`.
fn harmless_faults(at: &str) -> [Value; 5] {
    [
        json!({"at": at, "for": "1ms", "kind": "pause", "all": true}),
        json!({"at": at, "for": "1ms", "kind": "slow", "all": true, "factor": 0.5}),
        json!({"at": at, "for": "1ms", "kind": "latency", "all": true, "add": "1us"}),
        json!({"at": at, "for": "100us", "kind": "disk_stalled", "all": true}),
        json!({"at": at, "kind": "loss", "all": true, "p": 0}),
    ]
}

#[test]
fn no_harmless_fault_excuses_a_planted_bug() {
    let ids = gallery().iter().map(|entry| entry.id).filter(|id| id.starts_with("broken-"));
    for_each_in_parallel(sample(sample(ids)).chain(["broken-bully"]), |id| {
        let excused = |faults: &[Value]| {
            let mut results = results(&run(&story_with(id, faults)));
            results.retain(|result| {
                result.grade == AssumptionBroken && result.aspect() != Some(Aspect::Liveness)
            });
            results.into_iter().map(|result| result.id).collect::<Vec<_>>()
        };
        // The story's own faults may excuse something.
        let with_faults = excused(&harmless_faults("1ms"));
        assert!(with_faults.is_empty() || with_faults == excused(&[]), "{id}: {with_faults:?}");
    });
}

#[test]
fn delays_are_an_excuse_once_they_add_up_or_the_timeout_has_no_time_to_spare() {
    let grade = |faults: &[Value], latency: &str| {
        let mut document = story_with("broken-bully", faults);
        document["network"] = json!({"latency": latency});
        verdict(&run(&document), "bully_highest").verdict
    };
    let pause = |at| json!({"at": at, "for": "3ms", "kind": "pause", "node": "n2"});
    let latency = |add| json!({"at": "1ms", "kind": "latency", "all": true, "add": add});
    let slow = |factor| json!({"at": "1ms", "kind": "slow", "node": "n2", "factor": factor});
    for fault in [pause("1s"), latency("1us"), slow(0.5)] {
        assert_eq!(grade(std::slice::from_ref(&fault), "10ms"), Broken, "{fault}");
    }
    for faults in [vec![pause("1s"), pause("2s")], vec![latency("1ms")], vec![slow(2.0)]] {
        assert_eq!(grade(&faults, "10ms"), AssumptionBroken, "{faults:?}");
    }
    assert_eq!([grade(&[], "95ms"), grade(&[pause("1s")], "95ms")], [Broken, AssumptionBroken]);
}

/// Checks the other side of the rule, with delays just below the limit around a failover.
#[test]
fn correct_systems_withstand_the_delays_that_excuse_nothing() {
    let systems = [
        json!("bully"),
        json!("ring"),
        json!("membership"),
        json!("leases"),
        json!("hdfs"),
        json!("redis_cluster"),
        json!({"algorithm": "single_leader", "params": {"replication": "synchronous", "patience": "1s"}}),
    ];
    let cases = (0..8_u64).flat_map(|seed| systems.iter().map(move |system| (seed, system)));
    for_each_in_parallel(sample(sample(cases)), |(seed, system)| {
        let at = format!("{}ms", 2000 + 150 * seed);
        let delay = match seed % 2 {
            0 => json!({"at": at, "for": "4900us", "kind": "pause", "node": "n2"}),
            _ => json!({"at": at, "for": "2ms", "kind": "latency", "all": true, "add": "2900us"}),
        };
        let faults = json!([{"at": "2s", "kind": "crash", "node": "n1"}, delay]);
        assert_no_broken_promise(&run(
            &json!({"seed": seed, "duration": "5s", "system": system, "faults": faults}),
        ));
    });
}

#[test]
fn a_backend_that_fails_later_does_not_excuse_a_stall() {
    // Every request times out, because a round trip takes longer than the client waits.
    let grade = |error_from: &str| {
        let document = json!({"duration": "20s",
            "system": {"algorithm": "round_robin", "params": {"error_from": error_from}},
            "workload": {"mode": "closed", "clients": 1, "timeout": "2ms", "think": "500ms"}});
        verdict(&run(&document), "answers").verdict
    };
    assert_eq!((grade("19s"), grade("1s")), (Broken, AssumptionBroken));
}
