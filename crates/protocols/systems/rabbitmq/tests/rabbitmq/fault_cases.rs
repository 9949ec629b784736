//! Scenario documents that test RabbitMQ under specific faults and settings.

use netsplit_checker::{Cause, Outcome};
use netsplit_lab::{Experiment, Grade};
use netsplit_sim::time::SECOND;
use netsplit_testkit::results::Completed;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// Runs a document until it asks for an operator, takes that action, and runs to the end.
fn run_with_remedy(document: &Value, at: u64, action: &str) -> Experiment {
    let mut experiment = documents::open(document);
    documents::advance(&mut experiment, at * SECOND);
    let remedy = experiment.checks().remedy().expect("a remedy");
    assert_eq!(remedy.action, action);
    experiment.edit().inject_action(remedy.to_action()).expect("accepted");
    documents::advance(&mut experiment, u64::MAX);
    experiment
}

#[test]
fn a_classic_queue_confirms_again_after_a_restart() {
    let timed_out = |publish: &&Completed| matches!(publish.outcome, Outcome::Unknown(Cause::Timeout));
    let experiment = documents::run(&documents::load("rabbitmq", "rabbit-classic-restart"));
    assert_eq!(results::completed(&experiment, 0..u64::MAX).iter().filter(timed_out).count(), 0);
    assert!(results::successes(&experiment, 7..60) > 10 * results::successes(&experiment, 0..4));
    assert_eq!(results::verdict(&experiment, "durable").verdict, Grade::Kept);
}

#[test]
fn every_publisher_and_consumer_recovers_from_any_restart_of_a_classic_queue() {
    let faults = [
        json!({"kind": "crash", "for": "1s", "node": "n1"}),
        json!({"kind": "crash", "for": "1ms", "node": "n1", "host": true}),
        json!({"kind": "crash", "for": "2s", "role": "server", "host": true}),
        json!({"kind": "unsynced_lost", "node": "n1"}),
        json!({"kind": "disk_lost", "node": "n1"}),
    ];
    for (seed, mut fault) in (0..).zip(faults.into_iter().cycle().take(15)) {
        let partitions = ["khepri", "ignore", "pause_minority"][seed as usize % 3];
        let mut document = documents::with_params(
            documents::load("rabbitmq", "rabbit-classic-restart"),
            &json!({"partitions": partitions}),
        );
        fault["at"] = json!("35s");
        document["faults"] = json!([fault]);
        (document["system"]["nodes"], document["workload"]) =
            (json!(3), json!({"clients": 3, "stop": "55s"}));
        let experiment = documents::run_seed(&document, seed);
        let late = results::completed(&experiment, 45 * SECOND..u64::MAX);
        assert!(late.len() > 30 && late.iter().all(Completed::is_ok), "{document}");
        assert_eq!(
            (results::counter(&experiment, "ready"), results::counter(&experiment, "unacknowledged")),
            (0, 0),
            "{document}"
        );
        assert!(
            experiment.report().verdicts.iter().all(|verdict| verdict.verdict != Grade::Broken),
            "{document}"
        );
    }
}

#[test]
fn a_classic_queue_loses_confirmed_messages_in_a_power_failure() {
    let experiment = documents::run(&documents::load("rabbitmq", "rabbit-classic-power"));
    let durable = results::verdict(&experiment, "durable");
    assert_eq!(durable.verdict, Grade::AssumptionBroken);
    assert!(durable.number > 900, "{}", durable.number);
    assert_eq!(
        (durable.number as usize, results::counter(&experiment, "ready")),
        (results::successes(&experiment, 0..30), 0)
    );
    assert_eq!(results::verdict(&experiment, "handled").verdict, Grade::AssumptionBroken);
}

#[test]
fn confirmed_messages_survive_a_killed_process_a_write_back_or_a_quorum_queue() {
    let mut killed = documents::load("rabbitmq", "rabbit-classic-power");
    killed["faults"][0]["host"] = json!(false);
    let mut written_back = documents::load("rabbitmq", "rabbit-classic-power");
    (written_back["faults"][0]["at"], written_back["duration"]) = (json!("50s"), json!("60s"));
    let quorum = documents::with_params(
        documents::load("rabbitmq", "rabbit-classic-power"),
        &json!({"kind": "quorum"}),
    );
    for document in [killed, written_back, quorum] {
        let experiment = documents::run(&document);
        assert_eq!(results::verdict(&experiment, "durable").verdict, Grade::Kept, "{document}");
        assert!(results::counter(&experiment, "ready") > 900, "{document}");
    }
}

#[test]
fn losing_every_disk_drops_exactly_the_unprocessed_messages() {
    for kind in ["quorum", "classic"] {
        for (fault, consumers, expected) in [
            ("disk_lost", 0, Grade::AssumptionBroken),
            ("disk_lost", 2, Grade::Kept),
            ("crash", 0, Grade::Kept),
        ] {
            let params = json!({"kind": kind, "consumers": consumers, "delivery_limit": -1});
            let mut document = json!({
                "duration": "8s", "system": {"algorithm": "rabbitmq", "nodes": 3, "params": params},
                "workload": {"clients": 2, "think": "200ms", "stop": "2s"},
                "faults": [{"at": "3s", "kind": fault, "nodes": ["n1", "n2", "n3"]}],
            });
            if fault == "crash" {
                document["faults"][0]["for"] = json!("1s");
            }
            assert_eq!(
                results::verdict(&documents::run(&document), "handled").verdict,
                expected,
                "{document}"
            );
        }
    }
}

#[test]
fn a_power_failure_does_not_lose_what_consumers_have_already_processed() {
    let mut document =
        documents::with_params(documents::load("rabbitmq", "rabbit-classic-power"), &json!({"consumers": 2}));
    document["workload"]["stop"] = json!("8s");
    let experiment = documents::run(&document);
    for promise in ["durable", "handled"] {
        assert_eq!(results::verdict(&experiment, promise).verdict, Grade::Kept, "{promise}");
    }
}

#[test]
fn a_full_disk_stops_both_queue_types_and_a_hung_disk_only_a_quorum_queue() {
    for (kind, fault, keeps_confirming) in [
        ("classic", "disk_full", false),
        ("quorum", "disk_full", false),
        ("classic", "disk_stalled", true),
        ("quorum", "disk_stalled", false),
    ] {
        let mut document = documents::with_params(
            documents::load("rabbitmq", "rabbit-classic-restart"),
            &json!({"kind": kind}),
        );
        document["faults"] = json!([{"at": "5s", "for": "15s", "kind": fault, "node": "n1"}]);
        let experiment = documents::run(&document);
        assert_eq!(results::successes(&experiment, 6..20) > 0, keeps_confirming, "{kind}, {fault}");
        assert!(results::successes(&experiment, 35..60) > 20, "{kind}, {fault}");
        assert_eq!(results::verdict(&experiment, "durable").verdict, Grade::Kept, "{kind}, {fault}");
    }
}

#[test]
fn a_silent_leader_is_replaced_after_5_to_11_seconds() {
    let document = documents::load("rabbitmq", "rabbit-silent-leader");
    let wait = |seed| {
        let publishes = results::completed(&documents::run_seed(&document, seed), 0..u64::MAX);
        assert!(publishes[0].is_ok(), "{seed}");
        (publishes[0].ended - publishes[0].began) / 1_000_000
    };
    let mut waits: Vec<u64> = (0..20).map(wait).collect();
    waits.sort_unstable();
    // The election and the confirm add a few round trips.
    assert!((5_000..7_000).contains(&waits[0]) && (8_000..11_300).contains(&waits[19]), "{waits:?}");
}

#[test]
fn a_killed_leader_is_replaced_at_once_because_its_connections_reset() {
    let mut document = documents::load("rabbitmq", "rabbit-silent-leader");
    document["faults"][0]["kind"] = json!("crash");
    assert_eq!(results::successes(&documents::run(&document), 5..8), 1);
}

#[test]
fn followers_notice_a_leader_that_is_back_at_once_without_its_disk() {
    let document = json!({
        "version": 1, "duration": "12s", "system": {"pattern": "replication", "algorithm": "rabbitmq"},
        "faults": [{"at": "6s", "kind": "disk_lost", "node": "n1"}],
    });
    for seed in 10..20 {
        assert!(results::successes(&documents::run_seed(&document, seed), 10..12) > 10, "{seed}");
    }
}

#[test]
fn the_delivery_limit_counts_failures_and_minus_one_disables_it() {
    for (limit, redelivered) in [(0, 0), (1, 1), (5, 5)] {
        let experiment = documents::run(&documents::with_params(
            documents::load("rabbitmq", "rabbit-limit-zero"),
            &json!({"delivery_limit": limit}),
        ));
        assert_eq!(
            (results::counter(&experiment, "dropped"), results::counter(&experiment, "redelivered")),
            (1, redelivered),
            "{limit}"
        );
        assert_eq!(results::verdict(&experiment, "handled").verdict, Grade::NeverPromised);
    }
    for params in [json!({"delivery_limit": -1}), json!({"kind": "classic"})] {
        let mut document = documents::with_params(documents::load("rabbitmq", "rabbit-limit-zero"), &params);
        document["duration"] = json!("40s");
        let experiment = documents::run(&document);
        assert!(
            results::counter(&experiment, "dropped") == 0
                && results::counter(&experiment, "redelivered") > 30,
            "{params}"
        );
        assert_eq!(results::verdict(&experiment, "handled").verdict, Grade::Kept);
    }
}

#[test]
fn only_a_quorum_queue_caps_unlimited_prefetch() {
    for (kind, prefetch, unacknowledged) in
        [("classic", 0, 5_000), ("quorum", 0, 2_000), ("classic", 10, 10), ("quorum", 3_000, 3_000)]
    {
        let experiment = documents::run(&documents::with_params(
            documents::load("rabbitmq", "rabbit-prefetch-classic"),
            &json!({"kind": kind, "prefetch": prefetch}),
        ));
        assert_eq!(results::counter(&experiment, "unacknowledged"), unacknowledged, "{kind}, {prefetch}");
    }
}

#[test]
fn a_consumer_timeout_returns_only_the_overdue_messages() {
    let mut document = documents::load("rabbitmq", "rabbit-timeout-all");
    let experiment = documents::run(&document);
    let newer = results::successes(&experiment, 0..70) as u64;
    assert!(newer > 3);
    assert_eq!(results::counter(&experiment, "redelivered"), 1);
    // The newer messages time out 60 s after their own delivery.
    document["duration"] = json!("115s");
    assert_eq!(results::counter(&documents::run(&document), "redelivered"), 1 + newer);
}

#[test]
fn a_canceled_consumer_can_acknowledge_the_messages_that_it_kept() {
    let mut document = documents::with_params(
        documents::load("rabbitmq", "rabbit-timeout-all"),
        &json!({"processing": "35s", "waiting": 2}),
    );
    document["workload"] = json!({"clients": 1, "start": "1h"});
    document["operations"] = json!([{"at": "55s", "client": "c1", "f": "publish", "key": "x", "value": 9}]);
    document["duration"] = json!("110s");
    // Message 2 times out at 60 s, so its acknowledgement at 70 s is ignored. Message 3 is acknowledged in time at 105 s.
    let experiment = documents::run(&document);
    assert_eq!((results::counter(&experiment, "done"), results::counter(&experiment, "redelivered")), (2, 1));
}

#[test]
fn only_mnesia_needs_an_operator_after_a_partition() {
    let mut document = documents::load("rabbitmq", "rabbit-classic-restart");
    document["system"]["nodes"] = json!(3);
    document["workload"] = json!({"clients": 2, "think": "1s", "timeout": "100s"});
    document["faults"] = json!([{"at": "5s", "for": "70s", "kind": "cut", "link": "n1<>n2"}]);
    document["duration"] = json!("100s");
    let is_served = |experiment: &Experiment| {
        results::completed(experiment, 90 * SECOND..u64::MAX).iter().all(Completed::is_ok)
    };
    let khepri = documents::run(&document);
    assert!(is_served(&khepri) && khepri.checks().remedy().is_none());
    document["system"]["params"]["partitions"] = json!("ignore");
    assert!(!is_served(&documents::run(&document)));
    let restarted = run_with_remedy(&document, 85, "restart_broker");
    assert!(is_served(&restarted) && restarted.checks().remedy().is_none());
}

#[test]
fn an_alarm_that_cannot_clear_asks_for_capacity() {
    let mut document =
        documents::with_params(documents::load("rabbitmq", "rabbit-classic-power"), &json!({"memory": 200}));
    (document["faults"], document["duration"]) = (json!([]), json!("8s"));
    assert_eq!(results::successes(&documents::run(&document), 5..8), 0);
    assert!(results::successes(&run_with_remedy(&document, 5, "add_capacity"), 5..8) > 100);
}

#[test]
fn the_log_names_the_dead_letter_queue_in_its_elections() {
    for (letters, named) in [("dropped", 0), ("at_most_once", 1)] {
        let experiment = documents::run(&documents::with_params(
            documents::load("rabbitmq", "rabbit-limit-zero"),
            &json!({"letters": letters}),
        ));
        let log = experiment.event_log().entries(0, usize::MAX);
        let elections: Vec<_> =
            log.iter().filter(|entry| entry.sentence.contains("leader of term")).collect();
        let of_dead_letters = elections.iter().filter(|entry| entry.sentence.contains("dead-letter queue"));
        assert_eq!((elections.len(), of_dead_letters.count()), (1 + named, named), "{letters}");
    }
}

#[test]
fn a_leader_that_loses_power_after_its_first_heartbeat_is_replaced() {
    let faults = json!([{"at": "100ms", "kind": "crash", "node": "n1", "host": true}]);
    let experiment = documents::run(&json!({"duration": "10s", "system": "rabbitmq", "faults": faults}));
    assert!(results::successes(&experiment, 8..10) > 0);
}
