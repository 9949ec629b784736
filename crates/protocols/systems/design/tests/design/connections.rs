//! Database connections: a server's limit, transactions, and pools that outlive a failover. Also a service's error rate.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_system_design::{Ending, Span, SpanKind};
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::design::{design, index_of, run_of, totals};

/// Returns users who write through the service `web` to PostgreSQL.
fn shop(rate: u32, web: Value, steps: Value, db: Value) -> Value {
    json!([
        {"name": "users", "system": "users", "params": {"rate": rate, "write_share": 1}, "calls": "web"},
        {"name": "web", "system": "service", "nodes": 1, "params": web, "steps": steps},
        {"name": "db", "system": "postgresql", "params": db},
    ])
}

fn write(query_time: &str) -> Value {
    json!({"do": "write", "to": "db", "query_time": query_time})
}

fn transaction(steps: Value) -> Value {
    json!({"do": "sequence", "transaction": true, "steps": steps})
}

/// Returns the ended queries, in the order in which they ended.
fn queries(experiment: &Experiment) -> Vec<Span> {
    let db = index_of(experiment, "db");
    let spans = run_of(experiment).ended_spans().copied();
    let mut spans: Vec<_> =
        spans.filter(|it| it.kind == SpanKind::Attempt && usize::from(it.target) == db).collect();
    spans.reverse();
    spans
}

fn ends(experiment: &Experiment, ending: Ending) -> Vec<Nanos> {
    queries(experiment).iter().filter(|it| it.ending == ending).map(|it| it.end).collect()
}

/// Asserts that the diagnosis of the whole run blames `part`, with a sentence whose id starts with `id`.
#[track_caller]
fn assert_diagnosis(experiment: &Experiment, part: &str, id: &str) {
    let diagnosis = run_of(experiment).diagnosis();
    assert_eq!(diagnosis.part, Some(index_of(experiment, part)), "{:?}", diagnosis.incidents);
    assert!(diagnosis.incidents.iter().any(|it| it.sentence.id.starts_with(id)), "{:?}", diagnosis.incidents);
}

/// The shape of mdn/mdn-http-observatory#386: five instances whose pools add up to more than the server accepts.
fn five_pools(pool_size: u32, faults: Value) -> Experiment {
    let web = json!({"workers": 100, "pool_size": pool_size});
    let mut systems = shop(240, web, json!([write("400ms")]), json!({"cores": 256, "max_connections": 100}));
    systems[1]["nodes"] = 5.into();
    systems[1]["steps"][0]["timeout"] = "5s".into();
    documents::run(&design("10s", systems, faults))
}

#[test]
fn a_server_never_runs_more_queries_than_it_accepts_connections() {
    let experiment = five_pools(40, json!([]));
    let mut served = queries(&experiment);
    served.retain(|it| it.ending == Ending::Ok);
    let at_once =
        |time: Nanos| served.iter().filter(|it| it.start + 3 * MILLISECOND <= time && time < it.end).count();
    assert_eq!(served.iter().map(|it| at_once(it.start + 3 * MILLISECOND)).max(), Some(97));
    assert!(ends(&experiment, Ending::TooManyConnections).len() > 100);
    assert_diagnosis(&experiment, "db", "design-limit-connections");
}

#[test]
fn pools_that_add_up_to_the_limit_are_never_refused() {
    // The server also has to notice that the connections of a crashed instance are gone.
    let experiment = five_pools(19, json!([{"at": "3s", "kind": "crash", "node": "web.n1", "for": "1s"}]));
    assert_eq!(ends(&experiment, Ending::TooManyConnections).len(), 0);
    assert!(ends(&experiment, Ending::Ok).len() > 1500);
}

#[test]
fn only_postgresql_reserves_connections() {
    let most_queries = |system: &str, db: Value| {
        let mut systems = shop(100, json!({}), json!([write("10s")]), db);
        systems[1]["steps"][0]["timeout"] = "20s".into();
        systems[2]["system"] = system.into();
        let experiment = documents::run(&design("1s", systems, json!([])));
        run_of(&experiment)
            .open_spans()
            .filter(|it| it.kind == SpanKind::Attempt && it.start < SECOND / 2)
            .count()
    };
    // Each query also keeps its user's attempt open.
    assert_eq!(most_queries("postgresql", json!({"max_connections": 6})), 2 * 3);
    assert_eq!(most_queries("mysql", json!({"max_connections": 6})), 2 * 6);
    assert_eq!(
        most_queries("postgresql", json!({"max_connections": 6, "superuser_reserved_connections": 1})),
        2 * 5
    );
}

#[test]
fn pools_that_can_outgrow_the_server_get_a_warning_at_any_load() {
    let warnings = |web: Value, max_connections: u32| {
        let systems = shop(1, web, json!([write("1ms")]), json!({"max_connections": max_connections}));
        documents::open(&design("1s", systems, json!([]))).diagnostics().setting_warnings().concat()
    };
    assert_eq!(warnings(json!({"pool_size": 97}), 100), "");
    let text = warnings(json!({"pool_size": 49, "max_instances": 2}), 100);
    assert!(
        text.contains("hold 98 connections, but its max_connections is 100, including 3 reserved"),
        "{text}"
    );
    assert!(warnings(json!({}), 3).starts_with("db would not start"));
}

#[test]
fn a_transaction_holds_its_connection_while_it_waits_for_another_step() {
    let throughput = |is_transaction: bool| {
        let call = json!({"do": "call", "to": "bank"});
        let steps = json!([{"do": "sequence", "transaction": is_transaction, "steps": [write("1ms"), call, write("1ms")]}]);
        let mut systems = shop(100, json!({"pool_size": 2}), steps, json!({"cores": 8}));
        let bank = json!({"name": "bank", "system": "api", "params": {"work": "100ms", "effect": "none"}});
        systems.as_array_mut().expect("a list").push(bank);
        let experiment = documents::run(&design("10s", systems, json!([])));
        (totals(&experiment, "bank").succeeded, experiment)
    };
    assert!(throughput(false).0 > 900);
    // Each transaction takes a little over 100 ms.
    let (calls, experiment) = throughput(true);
    assert!((170..200).contains(&calls), "{calls}");
    assert_diagnosis(&experiment, "web", "design-pool-held");
}

/// The shape of spring-projects/spring-framework#26250. The workers limit how many transactions run at once.
fn nested(workers: u32, pool_size: u32) -> Experiment {
    let steps = json!([transaction(json!([write("20ms"), transaction(json!([write("1ms")]))]))]);
    let web = json!({"workers": workers, "pool_size": pool_size, "pool_timeout": "0s", "work": "0s"});
    documents::run(&design("4s", shop(400, web, steps, json!({"cores": 16})), json!([])))
}

#[test]
fn nested_transactions_deadlock_a_pool_only_if_as_many_run_as_it_has_connections() {
    let is_stuck = |it: &Experiment| ends(it, Ending::Ok).last().is_none_or(|end| *end < 3 * SECOND);
    for connections in 1..=5 {
        let full = nested(connections, connections);
        assert!(is_stuck(&full), "{connections}");
        assert_diagnosis(&full, "web", "design-pool-deadlock");
        assert!(!is_stuck(&nested(connections, connections + 1)), "{connections}");
    }
}

/// The shape of brettwooldridge/HikariCP#1802: the primary is demoted at 3 s, and keeps running.
fn switchover(rate: u32, web: Value) -> Experiment {
    let systems = shop(rate, web, json!([write("1ms")]), json!({"max_connections": 100}));
    let mut document = design("12s", systems, json!([]));
    document["actions"] = json!([{"at": "3s", "kind": "promote", "node": "db.n2"}]);
    documents::run(&document)
}

#[test]
fn a_pool_writes_to_a_demoted_primary_until_its_connections_expire() {
    let experiment = switchover(50, json!({"pool_size": 1, "pool_lifetime": "8s"}));
    let (opened, rejected) = (queries(&experiment)[0].start, ends(&experiment, Ending::ReadOnly));
    assert!((3 * SECOND..3200 * MILLISECOND).contains(&rejected[0]));
    let age = rejected[rejected.len() - 1] - opened;
    assert!((7800 * MILLISECOND..8010 * MILLISECOND).contains(&age), "{age}");
    assert!(queries(&experiment).iter().all(|it| it.start < 8200 * MILLISECOND || it.ending == Ending::Ok));
    assert_diagnosis(&experiment, "web", "design-stale-connections");
}

/// HikariCP#2185 reports that the test misses busy connections.
#[test]
fn a_write_test_replaces_idle_connections_but_not_busy_ones() {
    let fails_at_the_end = |rate: u32, has_test: bool| {
        let experiment = switchover(rate, json!({"pool_size": 1, "pool_write_test": has_test}));
        queries(&experiment).last().is_some_and(|it| it.ending == Ending::ReadOnly)
    };
    assert!(fails_at_the_end(2, false));
    assert!(!fails_at_the_end(2, true));
    assert!(fails_at_the_end(50, true));
}

#[test]
fn a_pool_finds_the_new_primary_once_its_connections_have_failed() {
    let partition = json!({"at": "2s", "kind": "partition", "groups": [["db.n1"]]});
    for fault in [json!({"at": "2s", "kind": "crash", "node": "db.n1"}), partition] {
        let db = json!({"max_connections": 100, "failover": "timeout", "fencing": "followers"});
        let systems = shop(50, json!({"pool_size": 10}), json!([write("1ms")]), db);
        let experiment = documents::run(&design("15s", systems, json!([fault])));
        let late: Vec<_> = queries(&experiment).into_iter().filter(|it| it.start > 12 * SECOND).collect();
        assert!(late.len() > 100 && late.iter().all(|it| it.ending == Ending::Ok), "{fault}");
    }
}

#[test]
fn each_attempt_fails_independently_at_the_error_rate() {
    let run = |retries: u32| {
        let mut systems = shop(400, json!({"error_rate": 0.2}), json!([write("10us")]), json!({}));
        systems[0]["params"]["retries"] = retries.into();
        documents::run(&design("10s", systems, json!([])))
    };
    for (retries, expected) in [(0, 0.2), (1, 0.04)] {
        let experiment = run(retries);
        let users = totals(&experiment, "users");
        let share = users.failed as f64 / (users.failed + users.succeeded) as f64;
        assert!((share / expected - 1.0).abs() < 0.2, "{share}");
        assert_diagnosis(&experiment, "web", "design-error-rate");
    }
}

#[test]
fn an_unknown_product_suggests_a_part_that_exists() {
    let problem = |system: &str| {
        let document = design("1s", json!([{"name": "it", "system": system}]), json!([]));
        netsplit_lab::scenario::validate(document, catalog()).err().map(|problems| problems.to_string())
    };
    for (product, nearest) in [("sqs", "rabbitmq"), ("Aurora", "postgresql"), ("s3", "api")] {
        let text = problem(product).expect("it is unknown");
        assert!(text.contains(&format!("nearest kind of part is \"{nearest}\"")), "{text}");
    }
    let table = include_str!("../../../../../scenario/src/validate/design/similar-products.txt");
    let is_part = |name: &str| netsplit_lab::catalog::design::designs().find(name).is_some();
    for (part, products) in table.lines().filter_map(|line| line.split_once(": ")) {
        assert!(is_part(part), "{part}");
        assert!(products.split(' ').all(|product| !is_part(product)), "{products}");
    }
}
