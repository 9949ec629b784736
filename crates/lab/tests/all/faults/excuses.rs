//! A fault excuses a violation only if it touches what the guarantee depends on. It excuses a stall only until the
//! system has had time to recover.

use netsplit_lab::Grade::{self, AssumptionBroken, Broken};
use netsplit_lab::batch::search::{Query, Search};
use netsplit_protocols::registry;
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents::{run, run_until, validate};
use netsplit_testkit::results::verdict;
use netsplit_testkit::stories::{run_to_end, story};
use serde_json::{Value, json};

#[test]
fn fault_models_name_only_what_their_systems_declare() {
    for records in netsplit_protocols::systems::SYSTEMS {
        let model = registry::fault_model(records[0]);
        let name = records[0].id;
        for role in model.dependencies.iter().flat_map(|dependency| dependency.roles) {
            assert!(
                records.iter().flat_map(|record| record.roles).any(|declared| declared.id == *role),
                "{name}: {role}"
            );
        }
        let single_ids = [model.heartbeat, model.reply_timeout, model.errors_from, model.drift_bound];
        for id in model.failure_timeout.iter().chain(model.timers).chain(single_ids.iter().flatten()) {
            assert!(
                records.iter().flat_map(|record| record.params).any(|declared| declared.id == *id),
                "{name}: {id}"
            );
        }
        for action in model.actions {
            assert!(
                records.iter().flat_map(|record| record.actions).any(|declared| declared.id == action.id),
                "{name}: {action:?}"
            );
        }
    }
}

/// From 5 s on, every request times out, because a round trip takes longer than the client waits. No assumption covers that.
fn stalled(system: &Value, faults: &Value) -> Value {
    json!({"duration": "20s", "system": system, "faults": faults, "network": {"latency": "5ms"},
        "workload": {"clients": 1, "start": "5s", "timeout": "2ms", "think": "500ms"}})
}

fn stall_grade(system: &str, faults: &Value) -> Grade {
    verdict(&run(&stalled(&json!(system), faults)), "live").verdict
}

#[test]
fn a_fault_that_has_ended_does_not_excuse_a_later_stall() {
    for faults in [
        json!([]),
        json!([{"at": "1s", "for": "100ms", "kind": "partition", "node": "n3"}]),
        json!([{"at": "1s", "kind": "crash", "all": true}, {"at": "2s", "kind": "restart", "all": true}]),
        json!([{"at": "1s", "kind": "pause", "node": "n3"}, {"at": "2s", "kind": "restart", "node": "n3"}]),
        json!([{"at": "1s", "kind": "disk_lost", "node": "n3"}]),
    ] {
        assert_eq!(stall_grade("single_leader", &faults), Broken, "{faults}");
    }
    for faults in [
        json!([{"at": "1s", "kind": "pause", "node": "n3"}]),
        json!([{"at": "1s", "for": "11s", "kind": "partition", "node": "n3"}]),
        json!([{"at": "1s", "kind": "disk_lost", "nodes": ["n2", "n3"]}]),
        // The messages that were sent during the fault are still on their way.
        json!([{"at": "1s", "for": "1s", "kind": "latency", "node": "n1", "add": "15s"}]),
    ] {
        assert_eq!(stall_grade("single_leader", &faults), AssumptionBroken, "{faults}");
    }
}

#[test]
fn an_active_fault_excuses_a_stall_only_if_the_system_needs_its_nodes() {
    let grade = |system, kind: &str, nodes: &[&str]| {
        stall_grade(system, &json!([{"at": "1s", "kind": kind, "nodes": nodes}]))
    };
    assert_eq!(grade("etcd", "crash", &["n1"]), Broken);
    assert_eq!(grade("etcd", "crash", &["n1", "n2"]), AssumptionBroken);
    assert_eq!(grade("kafka", "partition", &["k1"]), Broken);
    assert_eq!(grade("kafka", "partition", &["b1"]), AssumptionBroken);
    assert_eq!(grade("kafka", "partition", &["c1"]), AssumptionBroken);
}

#[test]
fn a_link_between_two_clients_excuses_nothing() {
    for (link, expected) in [("c1<>c2", Broken), ("c1<>n1", AssumptionBroken)] {
        let mut document =
            stalled(&json!("single_leader"), &json!([{"at": "1s", "kind": "cut", "link": link}]));
        document["workload"]["clients"] = 2.into();
        assert_eq!(verdict(&run(&document), "live").verdict, expected, "{link}");
    }
}

/// The grade of a story's promise with one more fault.
fn grade_with(id: &str, promise: &str, fault: Value) -> Grade {
    let mut scenario = story(id);
    scenario.faults.push(serde_json::from_value(fault).unwrap());
    verdict(&run_to_end(&scenario), promise).verdict
}

#[test]
fn a_crash_during_a_migration_is_an_excuse_only_if_the_system_cannot_survive_it() {
    for (id, promise, at, expected) in [
        ("broken-redis-asking", "one_place", "1ms", Broken),
        ("broken-redis-asking", "one_place", "2100ms", AssumptionBroken),
        ("broken-hand-over", "linearizable", "1100ms", Broken),
    ] {
        let crash = json!({"at": at, "for": "10ms", "kind": "crash", "node": "n3"});
        assert_eq!(grade_with(id, promise, crash), expected, "{id} {at}");
    }
}

#[test]
fn a_partition_is_an_excuse_only_if_it_blocks_a_message() {
    let partition = |length| json!({"at": "10ms", "for": length, "kind": "partition", "groups": [["n3"]]});
    assert_eq!(grade_with("broken-bully", "bully_highest", partition("1ms")), Broken);
    let after_crash = json!({"at": "4100ms", "for": "1us", "kind": "partition", "groups": [["n3"]]});
    assert_eq!(grade_with("broken-bully", "bully_highest", after_crash), Broken);

    let mut scenario = story("broken-bully");
    scenario.faults.push(serde_json::from_value(partition("100ms")).unwrap());
    let excused = verdict(&run_to_end(&scenario), "bully_highest");
    assert_eq!(excused.verdict, AssumptionBroken);
    assert!(excused.found.is_some_and(|found| found.contains("did not meet the assumption that")));
}

#[test]
fn a_lease_can_have_two_holders_once_the_lock_service_has_lost_its_disks() {
    let experiment = run(&json!({"seed": 347, "duration": "3s", "network": {"latency": "5ms"},
        "system": {"algorithm": "leases", "nodes": 2, "params": {"guard": "fencing", "ttl": "10s"},
            "overrides": {"n1": {"join": "1s"}, "n2": {"join": "2500ms"}}},
        "faults": [{"at": "2s", "kind": "disk_lost", "nodes": ["l1", "l2", "l3"]}]}));
    assert_eq!(verdict(&experiment, "one_holder").verdict, AssumptionBroken);
}

#[test]
fn drifts_that_add_up_to_a_stopped_clock_excuse_a_stall() {
    let drift =
        json!({"at": "2s", "for": "1s", "kind": "clock_drift", "nodes": ["n1", "n2"], "ppm": -500_000});
    let experiment = run(&json!({"duration": "30s", "faults": [drift, drift],
        "system": {"algorithm": "leases", "nodes": 2, "params": {"guard": "fencing", "ttl": "2s"}}}));
    assert_eq!(verdict(&experiment, "live").verdict, AssumptionBroken);
}

#[test]
fn a_crash_that_loses_no_unsynced_write_excuses_nothing() {
    // The last one comes after the commit log's sync marker has passed the first write.
    for (at, node, host) in [("0s", "n2", false), ("200ms", "n2", true), ("1500ms", "n3", false)] {
        let crash = json!({"at": at, "for": "10ms", "kind": "crash", "node": node, "host": host});
        assert_eq!(grade_with("broken-cassandra-no-tombstone", "overlap", crash), Broken, "{at}");
    }
}

#[test]
fn a_killed_process_that_loses_its_write_buffer_is_an_excuse() {
    for system in [
        json!({"algorithm": "cassandra", "nodes": 3, "params": {"replication": 1}}),
        json!({"algorithm": "dynamo", "nodes": 3, "params": {"storage": "buffered"}}),
    ] {
        let experiment = run(&json!({"duration": "4s", "system": system,
            "workload": {"clients": 8, "keys": 1000, "read_share": 0, "think": "5ms"},
            "faults": [{"at": "2450ms", "for": "100ms", "kind": "crash", "nodes": ["n1", "n2", "n3"]}]}));
        assert_eq!(verdict(&experiment, "durable").verdict, AssumptionBroken, "{system}");
    }
}

#[test]
fn a_failover_just_before_a_migration_is_an_excuse() {
    // n1 imports slots and raises its epoch before it learns that n4 has replaced it.
    let experiment = run(&json!({"seed": 4, "duration": "4s",
        "system": {"algorithm": "redis_cluster", "params": {"timeout": "1s", "slots_at_once": 16384}},
        "workload": {"clients": 4, "keys": 30, "think": "30ms"},
        "faults": [{"at": "86ms", "for": "2913ms", "kind": "crash", "node": "n1", "host": true}],
        "actions": [{"at": "3s", "kind": "drain", "node": "n2"}]}));
    assert_eq!(verdict(&experiment, "one_owner").verdict, AssumptionBroken);
}

#[test]
fn overload_is_an_unmet_assumption_with_or_without_an_earlier_fault() {
    let found = |faults: Value| {
        let live = verdict(
            &run(&json!({"duration": "20s", "faults": faults,
            "system": {"algorithm": "single_leader", "params": {"service": "100ms"}},
            "workload": {"mode": "open", "rate": 40, "start": "3s"}})),
            "live",
        );
        assert_eq!(live.verdict, AssumptionBroken);
        assert!(live.assuming.iter().any(|condition| condition.contains("capacity")), "{live:?}");
        live.found.expect("there is a stall")
    };
    for faults in [json!([]), json!([{"at": "1s", "for": "100ms", "kind": "partition", "node": "n3"}])] {
        assert!(found(faults).contains("while n1 was overloaded"));
    }
}

/// The search found these stalls. In each, the system behaves as the real one does.
#[test]
fn a_stall_that_a_system_is_known_to_have_is_excused() {
    let crash = |node| json!([{"at": "100ms", "kind": "crash", "node": node}]);
    for (seed, system, faults) in [
        // The chain waits for the last server that had the data.
        (
            1353,
            json!("chain"),
            json!([
            {"at": "100ms", "kind": "crash", "node": "n1"},
            {"at": "200ms", "for": "100ms", "kind": "crash", "nodes": ["n2", "n3", "n4"]}]),
        ),
        // The master is down when the chain needs to be shortened.
        (
            3269,
            json!("chain"),
            json!([
            {"at": "100ms", "for": "2s", "kind": "crash", "node": "m1"},
            {"at": "100ms", "kind": "crash", "nodes": ["n1", "n2", "n3"]},
            {"at": "2200ms", "for": "23ms", "kind": "crash", "node": "n4"}]),
        ),
        // The first region has only two replicas.
        (1141, json!({"algorithm": "dynamodb", "params": {"regions": 2}}), crash("leader")),
        // The broker resends its command after 10 s.
        (
            1353,
            json!({"algorithm": "rabbitmq", "nodes": 5}),
            json!([
            {"at": "54ms", "for": "580ms", "kind": "crash", "node": "n2"},
            {"at": "700ms", "for": "1s", "kind": "disk_full", "nodes": ["n2", "n3", "n4"]}]),
        ),
    ] {
        let workload = json!({"clients": 1, "keys": 1, "read_share": 0});
        let document = json!({"seed": seed, "duration": "13s", "system": system, "workload": workload, "faults": faults});
        assert_eq!(verdict(&run(&document), "live").verdict, AssumptionBroken, "{system}");
    }
}

#[test]
fn a_balancer_that_may_eject_every_backend_does_not_promise_to_answer() {
    let answers = |max_percent: u32| {
        let params = json!({"outlier_errors": 3, "outlier_max_percent": max_percent});
        verdict(&run_until(&json!({"system": {"algorithm": "round_robin", "params": params}}), 0), "answers")
    };
    assert!(answers(50).promised && !answers(100).promised);
}

#[test]
fn a_bandwidth_limit_excuses_a_stall_until_its_backlog_has_been_transmitted() {
    let faults = json!([{"at": "200ms", "for": "7s", "kind": "bandwidth", "all": true, "bytes_per_s": 1000}]);
    let document = json!({"duration": "20s", "system": "etcd", "faults": faults});
    assert_eq!(verdict(&run(&document), "live").verdict, AssumptionBroken);
}

#[test]
fn a_client_that_restarts_has_a_new_session() {
    let operation = |at, f, node| json!({"at": at, "client": "c1", "f": f, "key": "x", "node": node});
    let mut write = operation("3s", "write", "n3");
    write["value"] = 1.into();
    let experiment = run(&json!({
        "duration": "5s", "system": {"algorithm": "zookeeper", "nodes": 3}, "workload": {"clients": 1, "start": "5s"},
        "operations": [write, operation("4s", "read", "n1")],
        "faults": [
            {"at": "2600ms", "kind": "cut", "link": "n1<>n2"},
            {"at": "2600ms", "kind": "cut", "link": "n1<>n3"},
            {"at": "3500ms", "for": "100ms", "kind": "crash", "node": "c1"}]}));
    assert!(verdict(&experiment, "linearizable").number > 0, "the read is stale");
    assert_eq!(verdict(&experiment, "sequential").verdict, Grade::Kept);
}

#[test]
fn a_stall_is_found_even_if_requests_carry_no_data() {
    assert_eq!(stall_grade("bully", &json!([])), Broken);
    assert_eq!(
        stall_grade("bully", &json!([{"at": "1s", "kind": "partition", "node": "n2"}])),
        AssumptionBroken
    );
}

#[test]
fn only_the_disk_with_the_input_and_the_output_excuses_a_wrong_result_in_spark() {
    let grade = |nodes: &[&str]| {
        let system = json!({"algorithm": "spark", "params": {"broken": "skips_lost_blocks"}});
        let faults = json!([{"at": "12500ms", "kind": "disk_lost", "nodes": nodes}]);
        verdict(&run(&json!({"duration": "60s", "system": system, "faults": faults})), "correct_result")
            .verdict
    };
    assert_eq!(grade(&["host2"]), Broken);
    assert_eq!(grade(&["host2", "store1"]), AssumptionBroken);
}

#[test]
fn a_fault_on_a_client_does_not_excuse_its_servers() {
    // With this planted bug, the leader acknowledges a write before a follower has it.
    let system =
        json!({"algorithm": "single_leader", "params": {"replication": "synchronous", "broken": "early"}});
    for kind in ["disk_lost", "pause", "partition"] {
        // Waiting for a follower relies on its disk, but not on timing or on the network.
        let on_server = if kind == "disk_lost" { AssumptionBroken } else { Broken };
        for (node, expected) in [("c1", Broken), ("n3", on_server)] {
            let document = json!({"system": system, "faults": [{"at": "1ms", "kind": kind, "node": node}]});
            let grade = verdict(&run_until(&document, 2 * SECOND), "acknowledged_is_copied").verdict;
            assert_eq!(grade, expected, "{kind} {node}");
        }
    }
}

#[test]
fn a_promise_that_survives_some_lost_disks_is_excused_only_by_more() {
    let notes = |nodes: &[&str]| {
        let faults = json!([{"at": "1s", "kind": "disk_lost", "nodes": nodes}]);
        let scenario = validate(&json!({"duration": "2s", "system": "quorum_registers", "faults": faults}));
        let query = Query { promise: Some("durable".to_owned()), ..Query::default() };
        Search::new(&scenario, &query).expect("valid").coverage().notes
    };
    assert!(notes(&["n1"]).is_empty());
    assert!(notes(&["n1", "n2"])[0].contains("breaks an assumption"));
}

/// B reaches n1 and n2. Then n4 replaces n2 and streams from n3, so a read at n3 and n4 misses B.
#[test]
fn a_replaced_node_has_lost_its_disk() {
    let write =
        |at, value| json!({"at": at, "client": "c1", "f": "write", "key": "x", "value": value, "node": "n2"});
    let experiment = run(&json!({
        "duration": "55s",
        "system": {"algorithm": "cassandra", "nodes": 3, "params": {
            "write": "quorum", "read": "quorum", "replace": true, "hinted_handoff": false, "scale": 5,
            "commitlog_sync": "batch", "speculative_retry": false}},
        "network": {"latency": "5ms"},
        "workload": {"clients": 2, "start": "55s", "timeout": "3s"},
        "operations": [write("1s", "A"), write("4s", "B"), {"at": "50s", "client": "c2", "f": "read", "key": "x", "node": "n3"}],
        "faults": [
            {"at": "3s", "for": "6s", "kind": "partition", "node": "n3"},
            {"at": "14s", "kind": "crash", "node": "n2", "host": true},
            {"at": "40s", "kind": "pause", "node": "n1"}],
        "actions": [{"at": "20s", "kind": "add_node", "node": "n4"}]}));
    assert_eq!(verdict(&experiment, "overlap").verdict, AssumptionBroken);
}
