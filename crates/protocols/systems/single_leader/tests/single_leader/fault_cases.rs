//! Scenario documents that test single-leader replication under specific faults and settings.

use netsplit_checker::Outcome;
use netsplit_lab::{Experiment, Grade, gallery};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// Three servers under a load of writes.
fn writing(params: &Value, faults: &Value, seconds: u64) -> Value {
    json!({
        "version": 1, "seed": 1, "duration": format!("{seconds}s"),
        "system": {"pattern": "replication", "algorithm": "single_leader", "params": params},
        "workload": {"clients": 2, "mode": "open", "rate": 20, "read_share": 0, "timeout": "1s"},
        "faults": faults,
    })
}

/// The number of lost writes, which the verdict and the series must agree on.
fn lost_writes(experiment: &Experiment) -> u64 {
    let lost = results::verdict(experiment, "durable").number;
    assert_eq!(experiment.report().metrics.system_series["lost_writes"] as u64, lost);
    lost
}

fn last_outcome(experiment: &Experiment) -> Outcome {
    results::completed(experiment, 0..u64::MAX).last().expect("an operation").outcome
}

#[test]
fn a_backup_that_is_cut_off_does_not_replace_the_primary() {
    for (acks, node) in [("one", "n2"), ("one", "n3"), ("majority", "n2"), ("all", "n2"), ("one", "n1")] {
        let mut document = documents::with_params(
            documents::load("single_leader", "backup-cut-off"),
            &json!({"acks": acks}),
        );
        (document["faults"][0]["node"], document["duration"]) = (json!(node), json!("25s"));
        let experiment = documents::run(&document);
        assert_eq!(lost_writes(&experiment), 0, "{acks}, {node}");
        assert!(results::successes(&experiment, 20..25) > 50, "{acks}, {node}");
    }
}

#[test]
fn a_synchronous_backup_takes_over_only_with_every_acknowledged_write() {
    let mut document = documents::load("single_leader", "backup-cut-off");
    document["duration"] = json!("20s");
    document["faults"] = json!([
        {"at": "2s", "kind": "cut", "link": "n1<>n2"},
        {"at": "8s", "kind": "crash", "node": "n1", "host": true},
    ]);
    let experiment = documents::run(&document);
    assert_eq!(lost_writes(&experiment), 0);
    assert!(results::successes(&experiment, 16..20) > 40);
}

#[test]
fn a_backup_with_a_full_disk_acknowledges_nothing() {
    let mut document =
        documents::with_params(documents::load("single_leader", "backup-cut-off"), &json!({"acks": "all"}));
    (document["duration"], document["workload"]) = (json!("16s"), json!({"read_share": 0, "timeout": "1s"}));
    document["faults"] = json!([{"at": "3s", "for": "6s", "kind": "disk_full", "node": "n2"}]);
    let experiment = documents::run(&document);
    assert_eq!(results::successes(&experiment, 4..9), 0);
    assert!(results::successes(&experiment, 12..16) > 0);
}

#[test]
fn a_restarted_primary_exposes_a_commit_that_the_failover_loses() {
    let mut document = documents::load("single_leader", "postgres-read-then-lost");
    let experiment = documents::run(&document);
    let verdict = results::verdict(&experiment, "read_lasts");
    assert_eq!((verdict.verdict, verdict.number), (Grade::AssumptionBroken, 1));
    assert_eq!(lost_writes(&experiment), 0, "the write was never acknowledged");

    document["faults"].as_array_mut().expect("a list").remove(1);
    assert_eq!(results::verdict(&documents::run(&document), "read_lasts").verdict, Grade::Kept);
}

#[test]
fn asynchronous_commit_loses_up_to_three_wal_writer_periods() {
    // The load is 200 commits a second. The WAL buffers are in the process, so killing it is enough.
    for (host, delay, expected) in
        [(true, "200ms", 20..=120), (false, "200ms", 20..=120), (true, "10ms", 0..=8)]
    {
        let mut document = documents::with_params(
            documents::load("single_leader", "postgres-async-commit"),
            &json!({"wal_writer_delay": delay}),
        );
        document["faults"][0]["host"] = json!(host);
        let lost = lost_writes(&documents::run(&document));
        assert!(expected.contains(&lost), "host {host}, {delay}: {lost}");
    }
    let document = documents::with_params(
        documents::load("single_leader", "postgres-async-commit"),
        &json!({"own_disk": true}),
    );
    assert_eq!(lost_writes(&documents::run(&document)), 0);
}

#[test]
fn a_switchover_flushes_asynchronous_commits() {
    let mut document = writing(&json!({"failover": "by_hand", "own_disk": false}), &json!([]), 6);
    document["workload"]["rate"] = json!(200);
    document["actions"] = json!([{"at": "2190ms", "kind": "promote", "node": "n2"}]);
    let experiment = documents::run(&document);
    assert_eq!(lost_writes(&experiment), 0);
    assert!(results::successes(&experiment, 4..6) > 300);
}

#[test]
fn an_operator_can_promote_the_last_standby() {
    let experiment = documents::run(&documents::load("single_leader", "postgres-promote-last"));
    assert_eq!(last_outcome(&experiment), Outcome::Ok(Some(2)));
}

#[test]
fn promoting_a_standby_that_lags_loses_writes() {
    let faults =
        json!([{"at": "2s", "kind": "cut", "link": "n1<>n2"}, {"at": "4s", "kind": "crash", "node": "n1"}]);
    let mut document = writing(&json!({"failover": "by_hand", "replication": "synchronous"}), &faults, 10);
    document["actions"] = json!([{"at": "5s", "kind": "promote", "node": "n2"}]);
    let experiment = documents::run(&document);
    assert!(lost_writes(&experiment) > 20);
    assert_eq!(results::verdict(&experiment, "durable").verdict, Grade::AssumptionBroken);
}

#[test]
fn a_dead_primary_asks_for_the_promotion_of_the_most_advanced_standby() {
    let faults =
        json!([{"at": "2s", "kind": "cut", "link": "n1<>n2"}, {"at": "4s", "kind": "crash", "node": "n1"}]);
    let mut experiment = documents::open(&writing(&json!({"failover": "by_hand"}), &faults, 15));
    documents::advance(&mut experiment, 3 * SECOND);
    assert_eq!(experiment.checks().remedy(), None);
    documents::advance(&mut experiment, 10 * SECOND);
    let remedy = experiment.checks().remedy().expect("no server leads");
    assert_eq!((remedy.action.as_str(), remedy.node.as_deref()), ("promote", Some("n3")));
    experiment.edit().inject_action(remedy.to_action()).expect("a valid action");
    documents::advance(&mut experiment, u64::MAX);
    assert!(
        experiment.checks().remedy().is_none()
            && results::successes(&experiment, 5..10) == 0
            && results::successes(&experiment, 12..15) > 40
    );

    let mut automatic = documents::open(&writing(&json!({}), &faults, 15));
    documents::advance(&mut automatic, 5 * SECOND);
    assert_eq!(automatic.checks().remedy(), None);
}

#[test]
fn a_canceled_commit_is_visible_without_a_standby() {
    for (cancels, value) in [(false, 1), (true, 2)] {
        let params = json!({"cancel_on_timeout": cancels});
        let experiment = documents::run(&documents::with_params(
            documents::load("single_leader", "postgres-cancelled-commit"),
            &params,
        ));
        assert_eq!(last_outcome(&experiment), Outcome::Ok(Some(value)));
        assert_eq!(results::verdict(&experiment, "read_lasts").promised, !cancels);
    }
}

#[test]
fn the_next_standby_replaces_a_silent_one_after_wal_sender_timeout() {
    let hung_disk = json!([{"at": "5s", "kind": "disk_stalled", "node": "n2"}]);
    let frozen = json!([{"at": "5s", "kind": "pause", "node": "n2"}]);
    let silent = documents::load("single_leader", "postgres-silent-standby");
    for (faults, timeout) in [(&silent["faults"], None), (&frozen, None), (&hung_disk, Some(20))] {
        let mut document = silent.clone();
        document["faults"] = faults.clone();
        if let Some(seconds) = timeout {
            document["system"]["params"]["wal_sender_timeout"] = json!(format!("{seconds}s"));
        }
        let operations = results::completed(&documents::run(&document), 6 * SECOND..u64::MAX);
        let resumed = operations.iter().find(|operation| operation.is_ok()).expect("writes resume").ended;
        let timeout = timeout.unwrap_or(60) * SECOND;
        assert!((timeout + 4 * SECOND..timeout + 12 * SECOND).contains(&resumed), "{faults}: {resumed}");
    }
}

#[test]
fn a_full_disk_rejects_writes_stops_postgres_and_blocks_mysql() {
    let faults = json!([{"at": "2s", "for": "4s", "kind": "disk_full", "node": "n1"}]);
    for (full_disk, is_up, resumes) in [("reject", true, 6), ("panic", false, 7), ("wait", true, 6)] {
        let params = json!({"failover": "by_hand", "fencing": "none", "full_disk": full_disk});
        let mut experiment = documents::open(&writing(&params, &faults, 12));
        documents::advance(&mut experiment, 5 * SECOND);
        assert_eq!(experiment.checks().remedy().is_none(), is_up, "{full_disk}");
        documents::advance(&mut experiment, u64::MAX);
        assert_eq!(
            (results::successes(&experiment, 3..resumes), lost_writes(&experiment)),
            (0, 0),
            "{full_disk}"
        );
        assert!(results::successes(&experiment, 9..12) > 40, "{full_disk}");
    }
}

#[test]
fn remote_write_survives_killed_processes_but_not_a_power_failure() {
    let lost = |host: bool| {
        let faults = json!([
            {"at": "2s", "for": "2s", "kind": "disk_stalled", "nodes": ["n2", "n3"]},
            {"at": "3s", "kind": "crash", "node": "n1"},
            {"at": "3s", "for": "2s", "kind": "crash", "nodes": ["n2", "n3"], "host": host},
        ]);
        lost_writes(&documents::run(&writing(
            &json!({"replication": "synchronous", "confirm": "received"}),
            &faults,
            14,
        )))
    };
    assert_eq!(lost(false), 0);
    assert!(lost(true) > 10);
}

#[test]
fn the_chart_of_lost_writes_ends_at_the_number_in_the_verdict() {
    let story = |id: &str| -> Value {
        let entry = gallery().iter().find(|entry| entry.id == id).expect("a story");
        serde_json::from_str(entry.json).expect("JSON")
    };
    let mut unhealed = story("acknowledged-then-gone");
    unhealed["faults"][0]["for"] = json!("20s");
    unhealed["workload"]["stop"] = json!("15s");
    unhealed["duration"] = json!("24s");
    let mut restarted = story("acknowledged-then-gone");
    let restart = json!({"at": "20s", "for": "1s", "kind": "crash", "node": "n1"});
    restarted["faults"].as_array_mut().expect("a list").push(restart);
    for document in [story("first-in-line"), unhealed, restarted] {
        let experiment = documents::run(&document);
        let charts = experiment.time_series().charts();
        let chart = charts.iter().find(|chart| chart.id == "lost_writes").expect("a chart");
        let last = chart.lines[0].values.iter().flatten().last().expect("a value");
        assert!(lost_writes(&experiment) > 10);
        assert_eq!(last.round() as u64, lost_writes(&experiment));
    }
}

#[test]
fn a_write_on_the_disk_of_a_stopped_leader_is_not_lost_before_a_failover() {
    let faults = json!([
        {"at": "2s", "for": "2s", "kind": "partition", "groups": [["n1", "c1", "c2"], ["n2", "n3"]]},
        {"at": "3s", "for": "2s", "kind": "crash", "node": "n1"},
    ]);
    let mut experiment = documents::open(&writing(&json!({"failover": "by_hand"}), &faults, 10));
    documents::advance(&mut experiment, 3500 * MILLISECOND);
    assert_eq!(lost_writes(&experiment), 0);
    documents::advance(&mut experiment, u64::MAX);
    assert!(lost_writes(&experiment) == 0 && experiment.checks().invariant_violations().is_empty());
}

#[test]
fn entries_that_arrive_during_a_poll_do_not_leave_two_primaries() {
    for delay in ["3100ms", "3200ms", "3400ms"] {
        let faults = json!([
            {"at": "2s", "for": "2s", "kind": "latency", "node": "n1", "add": delay},
            {"at": "4s", "kind": "crash", "node": "n1", "host": true},
        ]);
        let experiment = documents::run(&writing(&json!({"fencing": "none"}), &faults, 15));
        assert_eq!(
            (results::counter(&experiment, "primaries"), experiment.checks().remedy()),
            (1, None),
            "{delay}"
        );
    }
}

#[test]
fn an_operator_is_asked_to_demote_a_leader_that_ignores_its_successor() {
    let faults = json!([{"at": "1s", "for": "5s", "kind": "partition", "groups": [["n1"]]}]);
    let mut experiment = documents::run_until(&writing(&json!({"fencing": "none"}), &faults, 12), 8 * SECOND);
    let remedy = experiment.checks().remedy().expect("there are two leaders");
    assert_eq!((remedy.action.as_str(), remedy.node.as_deref()), ("demote", Some("n1")));
    experiment.edit().inject_action(remedy.to_action()).expect("the action is valid");
    documents::advance(&mut experiment, 12 * SECOND);
    assert_eq!((results::counter(&experiment, "primaries"), experiment.checks().remedy()), (1, None));
}
