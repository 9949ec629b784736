//! Laws of connection pools, CPU limits, rate limits, shedding and deadlines.

use netsplit_lab::Experiment;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_system_design::report::Resource;
use netsplit_system_design::{Ending, Span, SpanKind};
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::design::{design, index_of, run_of, totals};

/// Returns users who call one instance of the service `web`.
fn service(rate: u32, params: Value) -> Vec<Value> {
    vec![
        json!({"name": "users", "system": "users", "params": {"rate": rate}, "calls": "web"}),
        json!({"name": "web", "system": "service", "nodes": 1, "params": params}),
    ]
}

fn run(duration: &str, systems: Vec<Value>) -> Experiment {
    documents::run(&design(duration, systems.into(), json!([])))
}

/// Returns the spans of one kind at a part, in the order in which they started.
fn spans(experiment: &Experiment, part: &str, kind: SpanKind) -> Vec<Span> {
    let (run, part) = (run_of(experiment), index_of(experiment, part));
    let mut spans: Vec<Span> = run.ended_spans().copied().chain(run.open_spans()).collect();
    spans.retain(|span| usize::from(span.part) == part && span.kind == kind);
    spans.sort_by_key(|span| span.start);
    spans
}

fn with_database(mut systems: Vec<Value>, query_time: Value) -> Vec<Value> {
    systems[1]["steps"] = json!([{"do": "read", "to": "db", "query_time": query_time, "timeout": "10s"}]);
    systems.push(json!({"name": "db", "system": "postgresql", "nodes": 1, "params": {"cores": 64}}));
    systems
}

#[test]
fn a_pool_of_c_connections_behaves_as_m_m_c() {
    let systems = service(100, json!({"work": "0s", "workers": 1000, "pool_size": 3}));
    let mut document = design(
        "200s",
        with_database(systems, json!({"kind": "exponential", "mean": "20ms"})).into(),
        json!([]),
    );
    document["network"]["latency"] = "1us".into();
    let experiment = documents::run(&document);
    let [requests, waits, queries] =
        [SpanKind::Serve, SpanKind::PoolWait, SpanKind::Attempt].map(|kind| spans(&experiment, "web", kind));
    // Each query starts exactly when the Kiefer-Wolfowitz recursion says.
    let mut free_at = [0; 3];
    for (request, query) in requests.iter().zip(&queries) {
        free_at.sort_unstable();
        assert_eq!(query.start, request.start.max(free_at[0]));
        free_at[0] = query.end;
    }
    // For a load of 2 on 3 servers, Erlang's C formula gives 4/9, and those who wait do so for 1/(cµ - λ) = 20 ms.
    let share = waits.len() as f64 / requests.len() as f64;
    let mean = waits.iter().map(|wait| wait.end - wait.start).sum::<Nanos>() / waits.len() as u64;
    assert!((share - 4.0 / 9.0).abs() < 0.03, "{share}");
    assert!(mean.abs_diff(20 * MILLISECOND) < 3 * MILLISECOND, "{mean}");
}

#[test]
fn each_instance_has_its_own_pool_and_gives_up_at_its_timeout() {
    let systems = service(400, json!({"work": "0s", "pool_size": 2, "pool_timeout": "50ms"}));
    let mut systems = with_database(systems, "48ms".into());
    systems[1]["nodes"] = 3.into();
    let experiment = run("3s", systems);
    let stats = run_of(&experiment).stats(1);
    assert_eq!((stats.goodput.round() as u32, stats.resource), (120, Some(Resource::Connections)));
    let waits = spans(&experiment, "web", SpanKind::PoolWait);
    assert_eq!(waits.iter().map(|wait| wait.end - wait.start).max(), Some(50 * MILLISECOND));
}

#[test]
fn a_pod_is_limited_by_its_cpu() {
    for (cpu, goodput) in [(0.5, 100), (1.5, 300)] {
        let systems = vec![
            json!({"name": "users", "system": "users", "params": {"rate": 500}, "calls": "k8s"}),
            json!({"name": "web", "system": "service", "params": {"work": "10ms", "cpu": cpu}}),
            json!({"name": "k8s", "system": "kubernetes", "params": {"replicas": 2}, "calls": "web"}),
        ];
        let measured = run_of(&run("2s", systems)).stats(1).goodput as u32;
        assert!(measured.abs_diff(goodput) <= 1, "{measured} with {cpu} cores");
    }
}

#[test]
fn a_token_bucket_admits_its_rate_plus_its_burst() {
    let experiment = run("3s", service(2000, json!({"work": "0s", "rate_limit": 50, "burst": 20})));
    let requests = spans(&experiment, "web", SpanKind::Serve);
    let elapsed = requests[requests.len() - 1].start - requests[0].start;
    let admitted = requests.iter().filter(|span| span.ending != Ending::RateLimited).count() as u64;
    assert_eq!(admitted, 50 * elapsed / SECOND + 20);
}

#[test]
fn a_bucket_for_each_client_protects_the_quiet_one() {
    let failures = |by: &str| {
        let mut systems = service(10, json!({"rate_limit": 50, "rate_limit_by": by}));
        systems.push(json!({"name": "bot", "system": "users", "params": {"rate": 500}, "calls": "web"}));
        totals(&run("3s", systems), "users").failed
    };
    assert!(failures("instance") > 10);
    assert_eq!(failures("client"), 0);
}

#[test]
fn an_endpoints_rejected_requests_use_none_of_the_services_tokens() {
    let mut systems = service(400, json!({"rate_limit": 100}));
    systems[0]["mix"] = json!({"search": 9, "home": 1});
    systems[1]["endpoints"] = json!([{"name": "search", "rate_limit": 10, "burst": 2}, {"name": "home"}]);
    let experiment = run("3s", systems);
    let [search, home] = ["search", "home"].map(|name| run_of(&experiment).endpoint_stats(0, name).totals);
    assert_eq!((search.succeeded, home.failed), (31, 0));
}

#[test]
fn shedding_bounds_the_wait_for_a_worker_or_a_core() {
    for resource in ["workers", "cpu"] {
        let experiment =
            run("3s", service(300, json!({"work": "10ms", resource: 1, "max_queue_wait": "40ms"})));
        let requests = spans(&experiment, "web", SpanKind::Serve);
        assert_eq!(requests.iter().map(|span| span.dequeued - span.start).max(), Some(40 * MILLISECOND));
        assert!(requests.iter().all(|span| matches!(span.ending, Ending::Ok | Ending::Shed | Ending::Open)));
        assert_eq!(run_of(&experiment).stats(0).goodput as u32, 100);
    }
}

#[test]
fn a_deadline_stops_the_work_of_every_service_behind_it() {
    let run_with = |propagates: bool| {
        let mut systems = service(20, json!({"work": "30ms"}));
        systems[0]["params"] = json!({"rate": 20, "timeout": "100ms", "propagate_deadline": propagates});
        systems[1]["steps"] = json!([{"do": "call", "to": "lb", "retries": 2}]);
        systems.extend([
            json!({"name": "lb", "system": "haproxy", "calls": "inner"}),
            json!({"name": "inner", "system": "service", "params": {"work": "80ms"}, "steps": [{"do": "call", "to": "api"}]}),
            json!({"name": "api", "system": "api"}),
        ]);
        run("2s", systems)
    };
    assert!(totals(&run_with(false), "api").calls > 20);
    let experiment = run_with(true);
    assert_eq!((totals(&experiment, "api").calls, totals(&experiment, "lb").retries), (0, 0));
    let request = spans(&experiment, "web", SpanKind::Serve)[0];
    assert_eq!((request.ending, request.end - request.start), (Ending::DeadlineExceeded, 100 * MILLISECOND));
}
