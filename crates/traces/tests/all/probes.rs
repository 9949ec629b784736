//! Tests that health checks and scrapes do not count as users' traffic.

use crate::support::*;
use netsplit_traces::{Error, Skip};
use serde_json::{Value, json};

/// Returns the reason for which a request is skipped, beside an ordinary one.
fn skip_of(name: &str, tags: &Value) -> Option<Skip> {
    let model = traces(2, |trace| {
        if trace.number == 0 {
            (trace.spans[0]["name"], trace.spans[0]["tags"]) = (name.into(), tags.clone());
        }
    });
    model.summary().skipped.keys().next().copied()
}

#[test]
fn a_monitor_is_recognized_by_its_path_or_its_agent() {
    let (health, scrape) = (Some(Skip::HealthCheck), Some(Skip::Scrape));
    for (name, tags, expected) in [
        ("GET /healthz", json!({}), health),
        ("get /api/v1/health/", json!({}), health),
        ("/shop/actuator/health/readiness", json!({}), health),
        ("HEAD", json!({"http.method": "HEAD", "http.url": "http://shop:80/-/ready?full"}), health),
        ("GET /", json!({"user_agent.original": "kube-probe/1.32"}), health),
        ("grpc.health.v1.Health/Check", json!({}), health),
        ("Check", json!({"rpc.service": "grpc.health.v1.Health", "rpc.method": "Check"}), health),
        ("GET /metrics", json!({}), scrape),
        ("GET", json!({"http.route": "/actuator/prometheus"}), scrape),
        ("GET /internal/x", json!({"http.user_agent": "Prometheus/3.1.0"}), scrape),
        ("GET /patients/7/health", json!({}), None),
        ("GET /health/articles", json!({}), None),
        ("GET /api/metrics", json!({}), None),
        ("GET /metrics", json!({"user_agent.original": "Mozilla/5.0"}), None),
        ("POST /metrics", json!({}), None),
        ("ping", json!({}), None),
    ] {
        assert_eq!(skip_of(name, &tags), expected, "{name} {tags}");
    }
}

#[test]
fn probes_and_their_calls_change_neither_the_rate_nor_the_mix() {
    let model = traces(100, |trace| {
        if trace.number % 2 == 1 {
            trace.spans[0]["name"] = ["GET /healthz", "GET /metrics"][trace.number as usize / 80].into();
            trace.query("redis", "PING", 10..20);
        }
    });
    let users = part(&model, "users");
    assert_eq!((users.params["rate"].as_f64(), guessed(&model).parts.len()), (Some(2.5), 1));
    assert_eq!(Vec::from_iter(part(&model, "shop").endpoints.iter().map(|it| &it.name)), ["GET /"]);
    assert_eq!(model.summary().skipped, [(Skip::HealthCheck, 40), (Skip::Scrape, 10)].into());
}

#[test]
fn a_health_check_within_a_request_is_one_of_its_calls() {
    let model = traces(2, |trace| {
        let server = trace.call(0, "stock", 10..20);
        trace.spans[server]["name"] = "GET /healthz".into();
    });
    assert_eq!(part(&model, "stock").endpoints[0].name, "GET /healthz");
}

#[test]
fn a_file_with_only_probes_is_refused_with_that_reason() {
    let mut trace = Trace { number: 0, spans: Vec::new() };
    trace.span(None, "CLIENT", "proxy", 0..10);
    let server = trace.span(Some(0), "SERVER", "shop", 1..9);
    trace.spans[server]["name"] = "GET /readyz".into();
    let error = read(&[Value::from(trace.spans).to_string().as_bytes()], 4096).err();
    assert_eq!(error, Some(Error::NoUsableTraces([(Skip::HealthCheck, 1)].into())));
}
