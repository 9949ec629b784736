//! Recognizes the requests of health checkers and metrics scrapers, which are not users' traffic.

use super::attributes::Attributes;
use super::host::without_host;
use crate::Skip;

/// The start of each monitor's `User-Agent`, in lowercase. Such a request counts whatever its path.
const AGENTS: [(&str, Skip); 12] = [
    ("kube-probe/", Skip::HealthCheck),
    ("elb-healthchecker/", Skip::HealthCheck),
    ("amazon-route53-health-check-service", Skip::HealthCheck),
    ("googlehc/", Skip::HealthCheck),
    ("envoy/hc", Skip::HealthCheck),
    ("consul health check", Skip::HealthCheck),
    ("blackbox exporter/", Skip::HealthCheck),
    ("blackbox-exporter/", Skip::HealthCheck),
    ("prometheus/", Skip::Scrape),
    ("vm_promscrape", Skip::Scrape),
    ("grafanaagent/", Skip::Scrape),
    ("alloy/", Skip::Scrape),
];
const GRPC_HEALTH_SERVICE: &str = "grpc.health.v1.health/";
/// The last segments that mark a health check in any path.
const HEALTH_ENDINGS: [&str; 7] =
    ["healthz", "livez", "readyz", "healthcheck", "health-check", "health_check", "_health"];
/// The words that mark one only at the top of a path, because `/orders/7/ready` is none.
const HEALTH_WORDS: [&str; 7] = ["health", "healthy", "liveness", "readiness", "ready", "ping", "up"];
/// The segments under which frameworks and proxies serve their health and metrics.
const MANAGEMENT_PREFIXES: [&str; 7] = ["-", "_ah", "actuator", "internal", "management", "q", "stats"];

/// Returns the reason to skip a trace that starts with this span, if a monitor sent its request.
pub(super) fn classify(name: &str, attributes: &Attributes<'_>) -> Option<Skip> {
    let agent =
        attributes.text(&["user_agent.original", "http.user_agent", "user_agent"]).to_ascii_lowercase();
    if let Some((_, reason)) = AGENTS.iter().find(|(start, _)| agent.starts_with(start)) {
        return Some(*reason);
    }
    let rpc_method = attributes.rpc_method();
    if rpc_method.as_deref().unwrap_or(name).to_ascii_lowercase().contains(GRPC_HEALTH_SERVICE) {
        return Some(Skip::HealthCheck);
    }
    let name = name.trim_start_matches("HTTP ");
    let (verb, target) = name.split_once(' ').unwrap_or(("GET", name));
    let method = Some(attributes.http_method()).filter(|method| !method.is_empty()).unwrap_or(verb);
    let is_read = ["GET", "HEAD"].iter().any(|read| read.eq_ignore_ascii_case(method));
    // A browser's request comes from a user, who may be looking at a page about metrics.
    if !is_read || agent.starts_with("mozilla/") {
        return None;
    }
    let recorded =
        attributes.text(&["url.path", "http.target", "http.path", "url.full", "http.url", "http.route"]);
    let url = if recorded.is_empty() { target } else { recorded };
    by_path(without_host(url.split('?').next()?).strip_prefix('/')?)
}

fn by_path(path: &str) -> Option<Skip> {
    let path = path.to_ascii_lowercase();
    let segments: Vec<&str> = path.split_terminator('/').collect();
    // Spring Boot serves its actuator below the application's own path.
    let start = segments.iter().position(|segment| *segment == "actuator").unwrap_or(0);
    let own = without_prefixes(&segments[start..], |segment| MANAGEMENT_PREFIXES.contains(&segment));
    let is_api = |segment: &str| {
        segment == "api" || segment.strip_prefix('v').is_some_and(|version| version.parse::<u8>().is_ok())
    };
    match without_prefixes(own, is_api) {
        // `/api/metrics` is more likely a feature of the product.
        _ if matches!(own, ["metrics" | "prometheus"]) => Some(Skip::Scrape),
        [word] if HEALTH_WORDS.contains(word) => Some(Skip::HealthCheck),
        [
            "health" | "healthz",
            "live" | "liveness" | "ready" | "readiness" | "started" | "startup" | "check",
        ] => Some(Skip::HealthCheck),
        [.., last] if HEALTH_ENDINGS.contains(last) => Some(Skip::HealthCheck),
        _ => None,
    }
}

fn without_prefixes<'a>(segments: &'a [&'a str], is_prefix: impl Fn(&str) -> bool) -> &'a [&'a str] {
    &segments[segments.iter().take_while(|segment| is_prefix(segment)).count()..]
}
