//! Designs: several systems in one run, built from documents.

use netsplit_lab::batch::compare::Pair;
use netsplit_lab::batch::search::{Query, Search, goals, shrink};
use netsplit_lab::batch::sweep;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::design::{self, PartReport, design_report, extend_report};
use netsplit_lab::present::report::full_report;
use netsplit_lab::run::branches::Edited;
use netsplit_lab::run::design::part_leader;
use netsplit_lab::scenario::{Duration, Fault, Target};
use netsplit_lab::teach::counterexample::explain;
use netsplit_lab::{Branches, Experiment, Grade, Options};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::documents::{advance, open, run, run_until, validate};
use netsplit_testkit::for_each_in_parallel;
use netsplit_testkit::results::{assert_no_broken_promise, verdict};
use serde_json::{Value, json};

fn web_shop(duration: &str, faults: Value) -> Value {
    json!({"duration": duration, "network": {"latency": "500us"}, "faults": faults, "systems": [
        {"name": "users", "system": "users", "params": {"rate": 50, "write_share": 0.3}, "calls": "lb"},
        {"name": "lb", "system": "haproxy", "calls": "checkout"},
        {"name": "checkout", "system": "service", "nodes": 3, "machines": "web", "steps": [
            {"do": "look_aside", "to": "cache", "timeout": "50ms"},
            {"do": "read", "to": "db", "when": "miss", "retries": 2},
            {"do": "write", "to": "db", "when": "write", "retries": 2},
            {"do": "call", "to": "payments", "when": "write", "timeout": "2s", "retries": 1,
             "idempotency_key": true, "compensate": true},
            {"do": "publish", "to": "kafka", "when": "write"}]},
        {"name": "cache", "system": "cache", "machines": "web"},
        {"name": "db", "system": "postgresql", "nodes": 3},
        {"name": "payments", "system": "api", "params": {"effect": "charge"}},
        {"name": "kafka", "system": "kafka"},
        {"name": "shipping", "system": "service",
         "steps": [{"do": "consume", "to": "kafka"}, {"do": "call", "to": "carrier"}]},
        {"name": "carrier", "system": "api", "params": {"effect": "ship"}}]})
}

/// Users whose every request is a write, a service with these steps, and one more part named `db`.
fn service_with(mut part: Value, steps: Value, duration: &str, faults: Value) -> Value {
    part["name"] = "db".into();
    json!({"duration": duration, "faults": faults, "systems": [
        {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 1.0}, "calls": "app"},
        {"name": "app", "system": "service", "steps": steps},
        part]})
}

fn writes_to(system: &str, duration: &str, faults: Value) -> Value {
    service_with(json!({"system": system}), json!([{"do": "write", "to": "db"}]), duration, faults)
}

fn writes_with_failover(duration: &str, faults: Value) -> Value {
    let mut document = writes_to("postgresql", duration, faults);
    document["systems"][2]["nodes"] = 2.into();
    document["systems"][2]["params"] = json!({"failover": "timeout"});
    document
}

fn stats(experiment: &Experiment, name: &str) -> PartReport {
    let parts = design_report(experiment).expect("a design").parts;
    parts.into_iter().find(|part| part.name == name).expect("a part")
}

fn crash(node: &str) -> Fault {
    Fault { target: Target::Node(node.to_owned()), ..Fault::new(Duration::default(), "crash") }
}

fn crashed_nodes(experiment: &Experiment) -> Vec<String> {
    experiment
        .frame()
        .nodes
        .into_iter()
        .filter(|node| node.status == "crashed")
        .map(|node| node.name)
        .collect()
}

/// Checks that each part's replay has the trace hash of the part itself.
fn assert_parts_replay_exactly(experiment: &mut Experiment, time: u64) {
    // At any time, the parts themselves have run only the events before it.
    experiment.seek(time + 1);
    let expected = design_report(experiment).expect("a design").parts;
    experiment.seek(time);
    for part in expected.iter().filter(|part| part.trace_hash.is_some()) {
        while !experiment.advance_part(&part.name, 500) {}
        let replay = experiment.part(&part.name).expect("an existing system");
        assert_eq!(
            (replay.now(), Some(replay.trace_hash())),
            (time, part.trace_hash.clone()),
            "{}",
            part.name
        );
    }
}

#[test]
fn the_web_shop_serves_its_users_and_ships_their_orders() {
    let experiment = run(&web_shop("15s", json!([])));
    assert_no_broken_promise(&experiment);
    assert_eq!(stats(&experiment, "lb").error_share, Some(0.0));
    assert!(stats(&experiment, "carrier").calls > 100);
    for promise in ["charged_once", "paid_shipped", "acknowledged_kept", "db.durable", "kafka.durable"] {
        assert_eq!(verdict(&experiment, promise).number, 0, "{promise}");
    }
    let report = design_report(&experiment).expect("a design");
    assert_eq!(report.bottleneck, None, "{}", report.summary);
    let trace = design::waterfall(&experiment, report.slowest_request.expect("a request")).expect("a trace");
    assert_eq!(trace.queued_ns + trace.served_ns + trace.waiting_ns + trace.backoff_ns, trace.latency_ns);
}

#[test]
fn every_permitted_system_works_as_a_part() {
    let designs = catalog().designs().expect("the catalog accepts designs");
    let mut cases = vec![("redis_cluster".to_owned(), "cache")];
    // A stream processor takes no calls, and has tests of its own.
    for part in
        designs.parts().iter().filter(|part| part.pattern.is_some() && part.category.id() != "processor")
    {
        cases.extend(part.names().map(|name| (name.to_owned(), part.category.id())));
    }
    for system in
        ["haproxy", "postgresql", "mysql", "mongodb", "cassandra", "dynamodb", "etcd", "kafka", "rabbitmq"]
    {
        assert!(cases.iter().any(|(name, _)| name == system), "{system}");
    }
    for_each_in_parallel(cases, |(system, category)| {
        let (steps, extra_part) = match category {
            "store" => (json!([{"do": "write", "to": "db"}, {"do": "read", "to": "db"}]), None),
            "cache" => (json!([{"do": "look_aside", "to": "db"}, {"do": "invalidate", "to": "db"}]), None),
            "queue" => (json!([{"do": "publish", "to": "db"}]), Some(json!([{"do": "consume", "to": "db"}]))),
            _ => (json!([{"do": "call", "to": "db"}]), Some(json!([]))),
        };
        let mut document = service_with(json!({"system": system}), steps, "21s", json!([]));
        if matches!(category, "balancer" | "cluster") {
            document["systems"][2]["calls"] = "worker".into();
        }
        let worker = extra_part.map(|steps| json!({"name": "worker", "system": "service", "steps": steps}));
        let has_worker = worker.is_some();
        document["systems"].as_array_mut().expect("a list").extend(worker);

        let mut experiment = run_until(&document, 20 * SECOND);
        let db = stats(&experiment, "db");
        assert!(db.calls > 300 && db.error_share == Some(0.0), "{system} as a {category}: {db:?}");
        if has_worker {
            let totals = experiment.design().expect("a design").stats(3).totals;
            assert!(totals.served > 250, "{system}: {totals:?}");
        }
        assert_no_broken_promise(&experiment);
        assert_parts_replay_exactly(&mut experiment, 20 * SECOND);
    });
}

#[test]
fn users_feel_a_postgresql_failover_and_recover() {
    let fault = json!([{"at": "10s", "kind": "crash", "node": "db.leader"}]);
    let mut experiment = run_until(&writes_with_failover("30s", fault), 9 * SECOND);
    let old_primary = part_leader(&experiment, "db").expect("a primary");
    assert_eq!(stats(&experiment, "app").error_share, Some(0.0));

    advance(&mut experiment, 12 * SECOND);
    assert_eq!(stats(&experiment, "app").error_share, Some(1.0));
    assert_eq!(design_report(&experiment).expect("a design").bottleneck.as_deref(), Some("db"));
    assert_eq!(experiment.report().leader_faults[0].node, old_primary);

    advance(&mut experiment, 30 * SECOND);
    assert_eq!(stats(&experiment, "app").error_share, Some(0.0));
    assert!(part_leader(&experiment, "db").is_some_and(|primary| primary != old_primary));
}

#[test]
fn three_layers_that_each_try_three_times_send_27_requests_to_a_dead_database() {
    let experiment = run(&json!({"duration": "20s", "faults": [{"at": "0s", "kind": "crash", "node": "db"}],
        "systems": [
            {"name": "users", "system": "users", "calls": "front", "params": {"rate": 1, "retries": 2, "timeout": "5s"}},
            {"name": "front", "system": "service", "steps": [{"do": "call", "to": "back", "retries": 2}]},
            {"name": "back", "system": "service", "steps": [{"do": "read", "to": "db", "retries": 2, "timeout": "50ms"}]},
            {"name": "db", "system": "postgresql"}]}));
    let trace = design::waterfall(&experiment, 1).expect("a request");
    let attempts =
        |part: &str| trace.spans.iter().filter(|span| span.kind == "attempt" && span.part == part).count();
    assert_eq!([attempts("front"), attempts("back"), attempts("db")], [3, 9, 27]);
}

#[test]
fn rewinding_reproduces_the_design_and_its_parts() {
    let faults = json!([
        {"at": "3s", "for": "2s", "kind": "crash", "node": "db.leader"},
        {"at": "4s", "for": "1s", "kind": "partition", "groups": [["kafka.leader", "checkout.n1"]]},
        {"at": "5s", "for": "1s", "kind": "pause", "node": "shipping"},
        {"at": "1s", "for": "6s", "kind": "chaos", "node": "db", "kinds": ["crash", "pause", "loss"], "rate": 1}]);
    let mut experiment = run(&web_shop("8s", faults));
    let hash = experiment.trace_hash();
    for time in [7 * SECOND, 3 * SECOND, 4500 * MILLISECOND, MILLISECOND, 6 * SECOND] {
        assert_parts_replay_exactly(&mut experiment, time);
    }
    experiment.seek(8 * SECOND);
    assert_eq!(experiment.trace_hash(), hash);
}

#[test]
fn parts_follow_edits_and_branches() {
    // At this rate, the database takes a snapshot before the edit.
    let mut document = web_shop("8s", json!([]));
    document["systems"][0]["params"]["rate"] = 400.into();
    let mut branches = Branches::open(&validate(&document)).expect("valid");
    assert_parts_replay_exactly(branches.current_mut(), 7 * SECOND);
    let (main, main_hash) = (branches.current_id(), branches.current().trace_hash());

    branches.current_mut().seek(5 * SECOND);
    let Edited { result: fault, .. } =
        branches.edit(|experiment| experiment.inject(crash("db.leader"))).expect("valid");
    let kept = branches.current().part("db").expect("a part").frontier();
    assert!((1..=5 * SECOND).contains(&kept), "the replay is rewound, not rebuilt: {kept}");
    assert_parts_replay_exactly(branches.current_mut(), 7 * SECOND);
    let reopened = run_until(&netsplit_lab::scenario::to_value(branches.current().document()), 7 * SECOND);
    assert_eq!(branches.current().trace_hash(), reopened.trace_hash());
    assert_ne!(reopened.trace_hash(), main_hash);

    let mut undone = branches.current().fork();
    undone.edit().remove_fault(fault);
    assert_parts_replay_exactly(&mut undone, 7 * SECOND);
    assert_eq!(undone.trace_hash(), main_hash);
    assert_eq!(undone.part("db").expect("a part").faults(), []);

    branches.switch(main).expect("valid");
    assert_parts_replay_exactly(branches.current_mut(), 7500 * MILLISECOND);
}

#[test]
fn faults_hit_a_process_a_part_a_machine_or_a_zone() {
    let crashed = |mut fault: Value| {
        (fault["at"], fault["kind"]) = ("100ms".into(), "crash".into());
        let mut document = web_shop("1s", json!([fault]));
        document["topology"] = json!({"zones": [{"name": "east", "nodes": ["shipping", "db.n2"]}]});
        crashed_nodes(&run_until(&document, 200 * MILLISECOND))
    };
    assert_eq!(crashed(json!({"node": "checkout.n1"})), ["checkout.n1"]);
    assert_eq!(crashed(json!({"node": "checkout"})), ["checkout.n1", "checkout.n2", "checkout.n3"]);
    assert_eq!(crashed(json!({"node": "web1"})), ["checkout.n1", "cache.n1"]);
    assert_eq!(crashed(json!({"node": "cache.n1", "host": true})), ["checkout.n1", "cache.n1"]);
    assert_eq!(crashed(json!({"zone": "east"})), ["db.n2", "shipping.n1", "shipping.n2"]);
}

#[test]
fn zones_and_links_between_parts_apply_to_the_clients_of_a_database() {
    let p99 = |topology: Value| {
        let mut document = writes_to("postgresql", "3s", json!([]));
        document["topology"] = topology;
        stats(&run(&document), "db").p99_ms.expect("calls")
    };
    let zones = json!([{"name": "a", "nodes": ["app"]}, {"name": "b", "nodes": ["db"]}]);
    assert!(p99(json!({"zones": zones})) < 100.0);
    assert!(
        p99(json!({"zones": zones, "zone_latency": [{"from": "a", "to": "b", "latency": "100ms"}]})) > 200.0
    );
    assert!(p99(json!({"links": [{"from": "app", "to": "db", "latency": "100ms"}]})) > 200.0);

    let cut = run(&writes_to("postgresql", "5s", json!([{"at": "1s", "kind": "cut", "link": "app<>db"}])));
    assert_eq!(stats(&cut, "db").error_share, Some(1.0));
}

#[test]
fn actions_reach_a_whole_member_and_every_node_of_a_cache() {
    let mut document = writes_to("etcd", "12s", json!([]));
    document["actions"] = json!([{"at": "8s", "kind": "transfer_leadership", "node": "db"}]);
    let mut experiment = run_until(&document, 7 * SECOND);
    let leader = part_leader(&experiment, "db").expect("a leader");
    assert_parts_replay_exactly(&mut experiment, 11 * SECOND);
    assert!(part_leader(&experiment, "db").is_some_and(|new| new != leader));

    let steps = json!([{"do": "look_aside", "to": "db"}]);
    let mut document = service_with(json!({"system": "cache", "nodes": 3}), steps, "4s", json!([]));
    document["systems"][0]["params"]["write_share"] = 0.into();
    document["actions"] = json!([{"at": "2s", "kind": "purge", "node": "db"}]);
    let mut experiment = run_until(&document, 1900 * MILLISECOND);
    assert_eq!(stats(&experiment, "db").hit_rate, Some(1.0));
    advance(&mut experiment, 4 * SECOND);
    assert_eq!(stats(&experiment, "db").hit_rate, Some(0.0));
}

#[test]
fn a_fault_in_kafka_does_not_excuse_the_database() {
    let experiment = run(&web_shop(
        "12s",
        json!([
        {"at": "2s", "for": "1s", "kind": "crash", "node": "kafka"},
        {"at": "6s", "kind": "disk_lost", "node": "kafka"}]),
    ));
    while !experiment.advance_part("db", u64::MAX) || !experiment.advance_part("kafka", u64::MAX) {}
    let kinds = |name: &str| -> Vec<String> {
        experiment.part(name).expect("a part").faults().into_iter().map(|fault| fault.kind).collect()
    };
    assert_eq!(kinds("kafka"), ["crash", "disk_lost"]);
    assert!(kinds("db").is_empty());
    let grade_if_stalled = |name: &str| experiment.part(name).expect("a part").checks().unanswered_grade();
    assert_eq!(grade_if_stalled("kafka"), Some(Grade::AssumptionBroken));
    assert_eq!(grade_if_stalled("db"), Some(Grade::Broken));
}

#[test]
fn a_write_that_a_failover_loses_is_traced_to_its_request() {
    let faults = json!([
        {"at": "3s", "for": "2s", "kind": "cut", "link": "db.leader<>db"},
        {"at": "4s", "kind": "crash", "node": "db.leader", "host": true}]);
    let mut experiment = run(&writes_with_failover("30s", faults));
    let lost_count = verdict(&experiment, "acknowledged_kept").number;
    let lost = experiment.checks().lost_requests();
    assert!(lost_count >= 10 && lost.len() as u64 == lost_count, "{lost:?}");
    assert_eq!(verdict(&experiment, "db.durable").number, lost_count);
    for request in &lost {
        let root = &design::waterfall(&experiment, request.request).expect("a trace").spans[0];
        assert!(
            root.outcome == "ok" && (2900 * MILLISECOND..4 * SECOND).contains(&root.start_ns),
            "{root:?}"
        );
    }
    experiment.seek(4 * SECOND);
    assert_eq!(experiment.checks().lost_requests(), []);
}

fn payment_without_a_key() -> Value {
    let steps = json!([{"do": "call", "to": "db", "timeout": "500ms", "retries": 1}]);
    service_with(json!({"system": "api", "params": {"effect": "charge"}}), steps, "8s", json!([]))
}

#[test]
fn comparisons_and_sweeps_take_dotted_parameters() {
    let mut document = payment_without_a_key();
    document["faults"] = json!([{"at": "2s", "for": "2s", "kind": "slow", "node": "db", "factor": 6}]);
    document["compare"] = json!({"params": {"app.1.idempotency_key": true}});
    let mut pair = Pair::open(&validate(&document)).expect("valid");
    while !pair.advance(u64::MAX, u64::MAX).done {}
    assert!(verdict(&pair.a, "charged_once").number > 1);
    assert_eq!(verdict(&pair.b, "charged_once").verdict, Grade::Kept);
    assert!(pair.comparison().divergence().is_some());

    assert_eq!(sweep::run_seed(pair.a.document(), 1).expect("valid").violated[0], "charged_once");
    assert!(sweep::run_seed(pair.b.document(), 1).expect("valid").violated.is_empty());

    let grade = |document| sweep::run_seed(document, 1).expect("valid").verdicts["charged_once"];
    assert_eq!(grade(pair.a.document()), Grade::NeverPromised);
    assert_eq!(grade(&validate(&payment_without_a_key())), Grade::Kept);
}

/// Searches for a violation, shrinks it, and returns the steps of its explanation.
fn find_and_explain(document: &Value, promise: &str) -> Vec<String> {
    let scenario = validate(document);
    assert!(goals(&scenario).expect("valid").iter().any(|goal| goal.id == promise));
    let query = Query { promise: Some(promise.to_owned()), ..Query::default() };
    let search = Search::new(&scenario, &query).expect("valid");
    let violation = (0..300).find_map(|seed| search.attempt(seed).violation()).expect("a violation");
    let shrunk = shrink(&violation.scenario, Some(promise)).expect("it fails");
    assert!(shrunk.scenario.faults.len() <= 2, "{:?}", shrunk.scenario.faults);
    let example = explain(&shrunk.scenario, promise).expect("it fails");
    Experiment::open(&example.story).expect("the story is valid");
    example.steps.iter().map(|step| format!("{} {}", step.lead, step.rest)).collect()
}

#[test]
fn the_search_finds_a_double_charge() {
    let steps = find_and_explain(&payment_without_a_key(), "charged_once");
    assert!(steps.last().is_some_and(|step| step.contains("charged a second time")), "{steps:#?}");
}

#[test]
fn the_search_attacks_the_guarantee_of_one_part() {
    let mut document = writes_to("redis_cluster", "30s", json!([]));
    document["systems"][0]["params"]["rate"] = 5.into();
    let steps = find_and_explain(&document, "db.durable");
    assert!(steps.iter().any(|step| step.contains("app.n") && step.contains("db.")), "{steps:#?}");
}

#[test]
fn empty_and_unconnected_designs_run() {
    let unconnected =
        ["users", "service", "cache", "cdn", "api", "haproxy", "postgresql", "kafka", "rabbitmq"];
    let parts = unconnected.map(|system| json!({"name": system, "system": system}));
    for parts in [json!([]), json!(parts)] {
        let mut experiment = open(&json!({"duration": "3s", "systems": parts}));
        advance(&mut experiment, 3 * SECOND);
        assert!(experiment.finished());
        assert_eq!(extend_report(&experiment, experiment.report()).design.expect("a design").requests, 0);
    }
}

#[test]
fn a_run_without_traces_has_the_same_report() {
    let crash = json!([{"at": "3s", "kind": "crash", "node": "db.leader", "host": true}]);
    let full = open(&web_shop("9s", crash));
    let lean = Experiment::open_with(full.document(), Options::REPORT).expect("the scenario is valid");
    let mut runs = [full, lean];
    for time in [2_500, 6_500, 9_000] {
        let [full, lean] = runs.each_mut().map(|run| {
            run.seek(time * MILLISECOND);
            json!(extend_report(run, full_report(run)))
        });
        assert_eq!(full, lean, "at {time} ms");
    }
    let [full, lean] = runs.each_ref().map(|run| run.design().expect("a design"));
    assert!(lean.last_failed_request().is_some() && lean.ended_spans().count() < full.ended_spans().count());
    assert!(full.trace(1).is_some() && lean.trace(1).is_none());
    assert!(runs[1].advance_part("lb", 1) && runs[1].run_checker(u64::MAX), "callers must not wait forever");
}
