//! The diagnosis of designs whose problem is known.

mod accuracy;
mod aftereffects;
mod counts;
mod generator;
mod incidents;
mod limits;
mod outages;
mod replays;
mod resources;
mod rivals;
mod steady;

use netsplit_lab::present::design::{DesignReport, PartReport, design_report};
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents::{advance, open, run};
use serde_json::{Value, json};

use crate::design::design;

fn report(document: &Value) -> DesignReport {
    design_report(&run(document)).expect("a design")
}

/// Returns the reports at the end of each second.
fn reports_by_second(document: &Value) -> Vec<DesignReport> {
    let mut experiment = open(document);
    let seconds = 1..=experiment.duration() / SECOND;
    let report = |second| {
        advance(&mut experiment, second * SECOND);
        design_report(&experiment).expect("a design")
    };
    seconds.map(report).collect()
}

fn part<'a>(report: &'a DesignReport, name: &str) -> &'a PartReport {
    report.parts.iter().find(|part| part.name == name).expect("the part exists")
}

#[track_caller]
fn assert_blames(report: &DesignReport, part: &str, words: &str) {
    assert!(
        report.bottleneck.as_deref() == Some(part) && report.summary.contains(words),
        "{}",
        report.summary
    );
}

/// Users who write through a service to a queue, which a consumer reads.
fn with_queue(rate: u32, system: &str, queue: Value, consumer: Value) -> Value {
    json!([
        {"name": "users", "system": "users", "params": {"rate": rate, "write_share": 1}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": [{"do": "publish", "to": "orders"}]},
        {"name": "orders", "system": system, "params": queue},
        {"name": "mailer", "system": "service", "nodes": 1, "params": consumer, "steps": [{"do": "consume", "to": "orders"}]},
    ])
}

/// Users who reach a database through a service.
fn with_database(verb: &str, params: Value) -> Value {
    json!([
        {"name": "users", "system": "users", "params": {"rate": 50}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": [{"do": verb, "to": "db"}]},
        {"name": "db", "system": "postgresql", "params": params},
    ])
}

#[test]
fn rabbitmq_accepts_more_messages_than_its_disk_can_sync() {
    // A message needs two log entries, and the disk manages 250 syncs a second.
    let report =
        report(&design("3s", with_queue(300, "rabbitmq", json!({"sync": "4ms"}), json!({})), json!([])));
    assert_eq!((part(&report, "users").failed, &report.bottleneck), (0, &None), "{}", report.summary);
    let broker = part(&report, "orders");
    assert!(broker.load_resource == Some("disk") && broker.load > Some(0.9), "{broker:?}");
    assert!(broker.p99_ms < Some(30.0), "{broker:?}");
}

#[test]
fn a_busy_disk_with_group_commit_is_not_blamed_for_too_few_workers() {
    let with_workers = |workers: u32| {
        let mut systems = with_database("write", json!({"sync": "8ms"}));
        systems[0]["params"] = json!({"rate": 400, "write_share": 1});
        systems[1]["params"] = json!({"workers": workers, "work": "20ms"});
        report(&design("3s", systems, json!([])))
    };
    assert_blames(&with_workers(5), "shop", "was the bottleneck");
    let enough = with_workers(50);
    assert!(enough.incidents.is_empty() && enough.summary.contains("it kept up"), "{}", enough.summary);
}

#[test]
fn a_slow_disk_is_blamed_instead_of_the_service_that_waits_for_it() {
    let mut systems = with_database("write", json!({"sync": "100ms"}));
    systems[1]["params"] = json!({"workers": 2});
    assert_blames(&report(&design("5s", systems, json!([]))), "db", "the disk of db.n");
}

#[test]
fn a_slow_disk_that_keeps_up_is_named_as_the_reason_for_the_latency() {
    let with_sync = |sync: &str| {
        let mut systems = with_database("write", json!({"sync": sync}));
        systems[0]["params"] = json!({"rate": 5, "write_share": 1});
        systems[1]["params"] = json!({"work": "1ms"});
        report(&design("6s", systems, json!([]))).summary
    };
    let (slow, fast) = (with_sync("30ms"), with_sync("10ms"));
    assert!(slow.ends_with("calls to db, whose disk is slow: each sync takes about 30 ms."), "{slow}");
    assert!(fast.ends_with("calls to db."), "{fast}");
}

#[test]
fn a_slow_disk_is_blamed_although_its_load_varies() {
    let mut systems = with_database("write", json!({"sync": "50ms"}));
    systems[0]["params"]["rate"] = 15.into();
    systems[2]["system"] = "etcd".into();
    assert_blames(&report(&design("10s", systems, json!([]))), "db", "the disk of db.n");
}

#[test]
fn a_report_on_an_overload_states_the_longest_queue() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 100}, "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 1, "params": {"workers": 1, "work": "20ms", "queue_limit": 10000}},
    ]);
    for duration in ["4s", "4200ms"] {
        let report = report(&design(duration, systems.clone(), json!([])));
        assert_blames(&report, "shop", &format!("up to {} waiting", part(&report, "shop").queued));
    }
}

#[test]
fn no_part_is_called_the_busiest_when_all_are_nearly_idle() {
    let report = report(&design("2s", with_database("read", json!({})), json!([])));
    assert!(report.summary.contains("Every part stayed below 5% load"), "{}", report.summary);
    assert!(report.current_summary.ends_with("Every part is below 5% load."), "{}", report.current_summary);
}

#[test]
fn a_dead_instance_is_blamed_instead_of_its_load_balancer() {
    for (balancer, is_power_cut) in [("nginx", true), ("round_robin", false), ("envoy", true)] {
        let systems = json!([
            {"name": "users", "system": "users", "calls": "lb"},
            {"name": "lb", "system": balancer, "calls": "shop"},
            {"name": "shop", "system": "service", "nodes": 3},
        ]);
        let fault = json!([{"at": "2s", "kind": "crash", "node": "shop.n2", "host": is_power_cut}]);
        assert_blames(&report(&design("9s", systems, fault)), "shop", "1 of its 3 instances was down");
    }
}

#[test]
fn every_message_that_waits_for_a_consumer_is_counted_once() {
    let brokers = [
        ("rabbitmq", json!({})),
        ("rabbitmq", json!({"kind": "classic", "prefetch": 1})),
        ("kafka", json!({})),
    ];
    for (system, params) in brokers {
        let systems = with_queue(60, system, params, json!({"workers": 1, "work": "50ms"}));
        let experiment = run(&design("8s", systems, json!([])));
        let report = design_report(&experiment).expect("a design");
        let unprocessed = part(&report, "users").calls - super::totals(&experiment, "mailer").served;
        let waiting = u64::from(part(&report, "orders").queued + part(&report, "mailer").queued);
        assert!(waiting > 250 && waiting.abs_diff(unprocessed) <= 4, "{system}: {waiting} of {unprocessed}");
        assert_blames(&report, "mailer", "could not keep up with orders");
    }
}

#[test]
fn messages_that_a_broker_has_lost_are_not_waiting() {
    let queue = json!({"kind": "classic", "delivery_mode": "transient"});
    let faults = json!([
        {"at": "1s", "kind": "crash", "node": "mailer"},
        {"at": "4s", "for": "500ms", "kind": "crash", "node": "orders"},
        {"at": "4s", "kind": "crash", "node": "users"},
    ]);
    let mut systems = with_queue(50, "rabbitmq", queue, json!({}));
    // These users keep the clock of the design running.
    let others = [
        json!({"name": "visitors", "system": "users", "params": {"rate": 10}, "calls": "blog"}),
        json!({"name": "blog", "system": "service"}),
    ];
    systems.as_array_mut().expect("a list").extend(others);
    let mut experiment = open(&design("9s", systems, faults));
    let waiting = [3, 9].map(|second| {
        advance(&mut experiment, second * SECOND);
        part(&design_report(&experiment).expect("a design"), "orders").queued
    });
    assert!(waiting[0] > 70 && waiting[1] == 0, "{waiting:?}");
}

#[test]
fn a_report_describes_an_outage_that_has_ended() {
    let fault = json!([{"at": "2s", "for": "6s", "kind": "crash", "node": "db"}]);
    let report = report(&design("12s", with_database("read", json!({})), fault));
    assert_blames(&report, "db", "all of its nodes were down");
    let [incident] = &report.incidents[..] else { panic!("{:?}", report.incidents) };
    assert_eq!((incident.from_ns, incident.cause), (2 * SECOND, "down"));
    assert!((8 * SECOND..=9 * SECOND).contains(&incident.to_ns), "{incident:?}");
    assert_eq!(incident.failed_requests, part(&report, "users").failed);
    assert!(
        report.current_bottleneck.is_none() && report.current_summary.starts_with("There is no bottleneck")
    );
}

#[test]
fn the_diagnosis_does_not_depend_on_how_the_run_is_advanced() {
    let fault = json!([{"at": "2100ms", "for": "2s", "kind": "pause", "node": "db.leader"}]);
    let document = design("6s", with_database("write", json!({})), fault);
    let mut stepped = open(&document);
    (1..=60).for_each(|step| advance(&mut stepped, step * SECOND / 10));
    let [stepped, whole] =
        [stepped, run(&document)].map(|run| design_report(&run).expect("a design").incidents);
    assert!(!whole.is_empty() && stepped == whole, "{stepped:?} and {whole:?}");
}

#[test]
fn a_report_names_where_the_time_goes_when_nothing_is_saturated() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": [{"do": "call", "to": "pay"}]},
        {"name": "pay", "system": "api", "params": {"work": "400ms"}},
    ]);
    let report = report(&design("5s", systems, json!([])));
    assert!(
        report.bottleneck.is_none() && report.summary.ends_with("in calls to pay."),
        "{}",
        report.summary
    );
}

#[test]
fn a_delay_around_a_load_balancer_is_located_or_reported_as_unclear() {
    let systems = json!([
        {"name": "users", "system": "users", "calls": "lb"},
        {"name": "lb", "system": "haproxy", "calls": "shop"},
        {"name": "shop", "system": "service"},
    ]);
    let with_slow = |links: &[&str]| {
        let fault = |link| json!({"at": "2s", "kind": "latency", "link": link, "add": "100ms"});
        report(&design("6s", systems.clone(), links.iter().map(fault).collect()))
    };
    assert_blames(&with_slow(&["lb<>shop"]), "shop", "messages between lb and shop");
    assert_blames(&with_slow(&["users<>lb"]), "lb", "messages between users and lb");
    let both = with_slow(&["users<>lb", "lb<>shop"]);
    assert!(both.bottleneck.is_none() && both.summary.contains("unclear"), "{}", both.summary);
}

#[test]
fn a_delay_at_a_consumer_is_not_blamed_on_the_database_that_it_calls() {
    let mut systems = with_queue(40, "rabbitmq", json!({}), json!({"workers": 16}));
    systems[3]["steps"] = json!([{"do": "consume", "to": "orders"}, {"do": "write", "to": "db"}]);
    systems.as_array_mut().expect("a list").push(json!({"name": "db", "system": "postgresql"}));
    // No message is late at the end of the last second that the delay affects.
    let fault = json!([{"at": "3s", "for": "1600ms", "kind": "latency", "node": "mailer", "add": "100ms"}]);
    for report in &reports_by_second(&design("5s", systems, fault))[3..] {
        let live = &report.current_summary;
        assert!(live.contains("messages between orders and mailer"), "{live}");
        assert_eq!(report.current_bottleneck.as_deref(), Some("mailer"));
    }
}

#[test]
fn the_mean_time_beside_a_timeout_is_that_of_whole_calls() {
    let steps = json!([{"do": "call", "to": "pay", "timeout": "500ms"}]);
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20}, "calls": "shop"},
        {"name": "shop", "system": "service", "params": {"workers": 64}, "steps": steps},
        {"name": "pay", "system": "api", "params": {"work": "800ms", "workers": 500}},
    ]);
    for report in &reports_by_second(&design("6s", systems, json!([])))[1..] {
        assert!(report.current_summary.contains("It takes 800 ms on average"), "{}", report.current_summary);
        assert_blames(report, "pay", "It took 800 ms on average");
    }
}

#[test]
fn the_time_in_transit_is_that_of_whole_calls() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20}, "calls": "shop"},
        {"name": "shop", "system": "service", "params": {"workers": 64}, "steps": [{"do": "call", "to": "pay", "timeout": "2s"}]},
        {"name": "pay", "system": "api", "params": {"work": "100ms", "workers": 500}},
    ]);
    let fault = json!([{"at": "2s", "kind": "latency", "link": "shop<>pay", "add": "300ms"}]);
    for report in &reports_by_second(&design("7s", systems, fault))[3..] {
        assert!(report.current_summary.contains("spend 600 ms in transit"), "{}", report.current_summary);
        assert_blames(report, "pay", "spent 600 ms in transit");
    }
}

#[test]
fn a_burst_of_work_that_is_meant_to_take_long_is_not_slow() {
    let users =
        json!({"rate": 1, "traffic": "flash_sale", "peak_at": "1s", "peak_for": "1s", "peak_factor": 60});
    let systems = json!([
        {"name": "users", "system": "users", "params": users, "calls": "reports"},
        {"name": "reports", "system": "api", "params": {"work": "3s"}},
    ]);
    let report = report(&design("7s", systems, json!([])));
    assert!(report.incidents.is_empty(), "{}", report.summary);
}

#[test]
fn a_hot_cache_server_sets_the_load_of_its_part() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 150, "keys": 1, "write_share": 0}, "calls": "shop"},
        {"name": "shop", "system": "service", "steps": [{"do": "look_aside", "to": "cache"}]},
        {"name": "cache", "system": "cache", "nodes": 4, "params": {"workers": 1, "work": "10ms"}},
    ]);
    let report = report(&design("4s", systems, json!([])));
    assert!(part(&report, "cache").load > Some(0.99));
    assert_blames(&report, "cache", "other nodes had free workers");
}

#[test]
fn a_service_on_kubernetes_reports_its_pods_and_that_only_some_are_full() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 120}, "calls": "k8s"},
        {"name": "k8s", "system": "kubernetes", "params": {"replicas": 12}, "calls": "shop"},
        {"name": "shop", "system": "service", "params": {"workers": 1, "work": {"kind": "exponential", "mean": "75ms"}}},
    ]);
    let mut experiment = open(&design("10s", systems, json!([])));
    let reports: Vec<DesignReport> = (4..=20)
        .map(|half_second| {
            advance(&mut experiment, half_second * SECOND / 2);
            design_report(&experiment).expect("a design")
        })
        .collect();
    assert!(reports.iter().all(|report| part(report, "shop").pods == Some(12)));
    assert!(reports.iter().any(|report| report.current_summary.contains("some of its 12 pods are full")));
}

#[test]
fn a_report_states_the_default_latency_when_workers_wait_for_the_network() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 150}, "calls": "shop"},
        {"name": "shop", "system": "service", "params": {"workers": 1, "work": "1ms"}, "steps": [{"do": "look_aside", "to": "cache"}]},
        {"name": "cache", "system": "cache"},
    ]);
    let by_default = report(&json!({"duration": "4s", "systems": systems}));
    assert_blames(&by_default, "shop", "waiting for cache, which was not overloaded");
    assert!(by_default.assumptions[0].contains("network.latency"), "{:?}", by_default.assumptions);
    let nearby = report(&design("4s", systems, json!([])));
    assert!(nearby.bottleneck.is_none() && nearby.assumptions.is_empty(), "{nearby:?}");
}

#[test]
fn a_database_without_automatic_failover_has_a_remedy_that_works() {
    let fault = json!([{"at": "1s", "kind": "crash", "node": "db.leader"}]);
    let mut document = design("8s", with_database("read", json!({})), fault);
    let stuck = run(&document);
    assert!(
        design_report(&stuck).expect("a design").assumptions[0].starts_with("db has no automatic failover")
    );
    let remedy = stuck.report().remedy.expect("a remedy");
    assert!(remedy.sentence.contains("Promote db.n"), "{}", remedy.sentence);

    document["actions"] = json!([{"at": "3s", "kind": remedy.action, "node": remedy.node}]);
    let promoted = run(&document);
    assert_eq!(part(&design_report(&promoted).expect("a design"), "users").error_share, Some(0.0));
    assert_eq!(promoted.checks().remedy(), None);
    document["systems"][2]["params"] = json!({"failover": "timeout"});
    assert_eq!(report(&document).assumptions, [""; 0]);
}
