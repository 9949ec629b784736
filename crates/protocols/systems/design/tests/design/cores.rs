//! A database's `cores`, and the `query_time` of the steps that use it.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::design::designs;
use netsplit_lab::present::design::design_report;
use netsplit_lab::scenario::design::{Category, Part};
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_testkit::{documents, results, sample};
use serde_json::{Value, json};

use crate::design::{design, run_of};

const DB: usize = 2;

/// Returns a design in which each request is one read or write, and can wait only in the database.
fn shop(duration: &str, rate: u32, verb: &str, query_time: Value, mut db: Value) -> Value {
    db["name"] = "db".into();
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": rate, "timeout": "60s"}, "calls": "web"},
        {"name": "web", "system": "service", "nodes": 1, "params": {"workers": 1000, "work": "1ms"},
         "steps": [{"do": verb, "to": "db", "query_time": query_time, "timeout": "60s"}]},
        db,
    ]);
    design(duration, systems, json!([]))
}

fn exponential(mean: &str) -> Value {
    json!({"kind": "exponential", "mean": mean})
}

fn stores() -> impl Iterator<Item = &'static str> {
    let stores = designs().parts().iter().filter(|decl| decl.category == Category::Store);
    stores.map(|decl| decl.algorithm.id.as_str())
}

fn has_cores(system: &str) -> bool {
    designs().params(&Part::new("db", system)).iter().any(|param| param.id == "cores")
}

/// Returns the latencies of the successful requests that started at or after `from`, in ascending order.
fn latencies(experiment: &Experiment, from: Nanos) -> Vec<Nanos> {
    let run = run_of(experiment);
    let spans = run.ended_requests().filter(|(_, span)| span.start >= from && !span.ending.is_failure());
    let mut latencies: Vec<Nanos> = spans.map(|(_, span)| span.end - span.start).collect();
    latencies.sort_unstable();
    latencies
}

#[test]
fn only_redis_has_no_cores() {
    assert_eq!(stores().filter(|system| !has_cores(system)).collect::<Vec<_>>(), ["redis_cluster"]);
}

#[test]
fn cores_form_an_m_m_c_queue() {
    const SECONDS: u64 = 60;
    // At a load of 0.7, the Erlang C formula gives these mean times in the system, as multiples of the query time.
    for (cores, expected) in sample([(2, 1.961), (4, 1.357), (8, 1.113)]) {
        let db = json!({"system": "postgresql", "nodes": 1, "params": {"cores": cores}});
        let query_time = exponential(&format!("{}ms", 2 * cores));
        let mut experiment = documents::open(&shop("60s", 350, "read", query_time, db));
        let mut load = 0.0;
        for second in 1..=SECONDS {
            documents::advance(&mut experiment, second * SECOND);
            load += run_of(&experiment).stats(DB).load.expect("it is running") / SECONDS as f64;
        }
        let latencies = latencies(&experiment, 0);
        // The rest of a request is 1 ms of work and two round trips.
        let mean = latencies.iter().sum::<Nanos>() / latencies.len() as u64 - 5 * MILLISECOND;
        let ratio = mean as f64 / (2 * cores * MILLISECOND) as f64 / expected;
        assert!((ratio - 1.0).abs() < 0.08 && (load - 0.7).abs() < 0.02, "{cores} cores: {ratio}, {load}");
    }
}

#[test]
fn every_store_spends_the_query_time_once() {
    for (system, verb) in stores().flat_map(|system| [(system, "read"), (system, "write")]) {
        let [plain, timed] = ["0s", "7ms"].map(|time| {
            let db = json!({"system": system, "params": {"service": "1us"}});
            latencies(&documents::run(&shop("6s", 5, verb, time.into(), db)), 3 * SECOND)[0]
        });
        assert!(
            timed.abs_diff(plain + 7 * MILLISECOND) <= 3 * MICROSECOND,
            "{system} {verb}: {plain}, {timed}"
        );
    }
}

#[test]
fn a_redirect_takes_no_query_time() {
    let db = json!({"system": "postgresql", "params": {"cores": 8}});
    let mut document = shop("2s", 5, "read", "100ms".into(), db);
    document["systems"][1]["steps"][0]["server"] = 2.into();
    // The detour through the follower is one more round trip.
    assert_eq!(latencies(&documents::run(&document), 0)[0] / MILLISECOND, 107);
}

#[test]
fn a_slow_cpu_stretches_the_query_time() {
    let mut document = shop("2s", 5, "read", "10ms".into(), json!({"system": "postgresql", "nodes": 1}));
    document["faults"] = json!([{"at": "0s", "kind": "slow", "node": "db", "factor": 3}]);
    assert_eq!(latencies(&documents::run(&document), 0)[0] / MILLISECOND, 35);
}

#[test]
fn heartbeats_preempt_a_query_that_outlasts_the_election_timeout() {
    let db =
        json!({"system": "mongodb", "params": {"election": "1s", "heartbeat": "200ms", "service": "1ms"}});
    let experiment = documents::run(&shop("15s", 1, "write", "3s".into(), db));
    // The primary's only core is always busy. If it stepped down, its writes would fail.
    let latencies = latencies(&experiment, 0);
    assert_eq!(latencies.len(), 4, "{latencies:?}");
    // The query has to make up for the time that the heartbeats took.
    assert!((3050..3200).contains(&(latencies[0] / MILLISECOND)), "{latencies:?}");
}

#[test]
fn replication_keeps_its_order_when_a_slow_cpu_recovers() {
    let db = json!({"system": "async_primary_backup", "params": {"cores": 16}});
    let mut document = shop("1s", 200, "write", "1ms".into(), db);
    document["faults"] =
        json!([{"at": "900ms", "for": "20ms", "kind": "slow", "node": "db.n2", "factor": 1000}]);
    let experiment = documents::run(&document);
    let trace = &run_of(&experiment).member(DB).expect("a member").simulation().core().trace;
    let served: Vec<_> =
        trace.iter().filter(|record| record.kind == Kind::Served && record.node == 1).collect();
    assert!(served.windows(2).any(|pair| pair[1].time - pair[0].time >= 50 * MILLISECOND));
    // The cause is the event in which the message arrived.
    assert!(served.is_sorted_by_key(|record| record.cause()));
}

#[test]
fn a_failover_with_many_cores_keeps_the_guarantees_and_replays_exactly() {
    let stores = [
        ("single_leader", json!({"replication": "synchronous"})),
        ("mongodb", json!({"election": "1s", "heartbeat": "200ms", "read_concern": "linearizable"})),
        ("cassandra", json!({"read": "quorum", "write": "quorum"})),
        ("dynamodb", json!({"reads": "strong"})),
        ("etcd", json!({})),
    ];
    for (system, mut params) in sample(stores) {
        params["cores"] = 8.into();
        let mut document = shop("20s", 40, "write", Value::Null, json!({"system": system, "params": params}));
        let step = |verb| json!({"do": verb, "to": "db", "query_time": exponential("50ms")});
        document["systems"][1]["steps"] = json!([step("write"), step("read")]);
        document["faults"] = json!([{"at": "3s", "kind": "crash", "node": "db.n1"}]);
        let mut experiment = documents::run_until(&document, 19 * SECOND + 1);
        assert!(latencies(&experiment, 17 * SECOND).len() > 40, "{system} does not recover");
        let hash = design_report(&experiment).expect("a design").parts[DB].trace_hash.clone();
        experiment.seek(19 * SECOND);
        experiment.advance_part("db", u64::MAX);
        assert_eq!(experiment.part("db").map(|replay| replay.trace_hash()), hash, "{system}");
        documents::advance(&mut experiment, 20 * SECOND);
        results::assert_no_broken_promise(&experiment);
    }
}

#[test]
fn a_write_succeeds_although_hundreds_of_later_ones_overtake_it() {
    let db = json!({"system": "mongodb", "params": {"cores": 128}});
    let users = super::totals(&documents::run(&shop("2s", 1000, "write", exponential("80ms"), db)), "users");
    assert!(users.succeeded > 1500 && users.failed == 0, "{users:?}");
}

#[test]
fn a_crash_frees_the_cores_that_were_busy() {
    // The first two queries take a second, so both cores are busy at the time of the crash.
    let db = json!({"system": "postgresql", "nodes": 1, "params": {"cores": 2}});
    let mut document = shop("4s", 20, "read", json!("1ms"), db);
    document["faults"] = json!([
        {"at": "0s", "for": "1s", "kind": "slow", "node": "db.n1", "factor": 1000},
        {"at": "900ms", "for": "200ms", "kind": "crash", "node": "db.n1"},
    ]);
    assert!(latencies(&documents::run(&document), 2 * SECOND).len() > 20);
}
