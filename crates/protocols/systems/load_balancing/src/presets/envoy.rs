//! Envoy's defaults. See [`super`] for the sources.

use netsplit_sim::declare::Value;
use netsplit_sim::time::{MICROSECOND, SECOND};

use super::value;
use netsplit_parts::record::PresetValue;

// Omits check_rise, check_fall and check_timeout, which Envoy requires but has no defaults for. Also omits
// retry_on, which a retry policy must specify, and fail_timeout.
pub(super) const ENVOY: &[PresetValue] = &[
    value("product", Value::Choice("envoy"), "not a setting; https://www.envoyproxy.io/docs/envoy/v1.39.0/"),
    value(
        "check_interval",
        Value::Duration(0),
        "health_checks: none by default. If configured, the interval, timeout and thresholds are required; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/core/v3/health_check.proto",
    ),
    value(
        "check_kind",
        Value::Choice("shallow"),
        "not stated; a health check must specify its type, and this preset uses http_health_check; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/core/v3/health_check.proto",
    ),
    value(
        "max_fails",
        Value::Int(0),
        "not stated; Envoy has no such setting and uses outlier detection to count consecutive errors; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "outlier_errors",
        Value::Int(5),
        "consecutive_5xx: 5 if outlier_detection is enabled. Locally originated errors count too; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "outlier_interval",
        Value::Duration(10 * SECOND),
        "outlier_detection.interval: 10 s if outlier_detection is enabled; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "outlier_ejection",
        Value::Duration(30 * SECOND),
        "base_ejection_time: 30 s if outlier_detection is enabled, up to max_ejection_time (300 s); \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "outlier_max_percent",
        Value::Int(10),
        "max_ejection_percent: 10. With always_eject_one_host off, a cluster of fewer than 10 hosts ejects \
         none; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "outlier_success",
        Value::Int(1900),
        "success_rate_stdev_factor: 1900. It needs 5 hosts with at least 100 requests each per interval; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "panic_threshold",
        Value::Int(50),
        "healthy_panic_threshold: 50%; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/intro/arch_overview/upstream/\
         load_balancing/panic_threshold",
    ),
    value(
        "connect_timeout",
        Value::Duration(5 * SECOND),
        "connect_timeout (cluster): 5 s; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/faq/configuration/timeouts",
    ),
    value(
        "response_timeout",
        Value::Duration(15 * SECOND),
        "per_try_timeout: defaults to the route timeout of 15 s; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/route/v3/route_components.proto",
    ),
    value(
        "request_timeout",
        Value::Duration(15 * SECOND),
        "route.timeout: 15 s, including retries; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/faq/configuration/timeouts",
    ),
    value(
        "retries",
        Value::Int(0),
        "num_retries: 1 if the route has a retry policy, but by default it has none; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/configuration/http/http_filters/router_filter",
    ),
    value(
        "retry_non_idempotent",
        Value::Bool(true),
        "retriable_request_headers: empty, so a retry policy applies to every method; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/route/v3/route_components.proto",
    ),
    value(
        "retry_elsewhere",
        Value::Bool(true),
        "not stated; each retry is load balanced again; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/route/v3/route_components.proto",
    ),
    value(
        "retry_pick",
        Value::Choice("any"),
        "retry_host_predicate: none by default, so a retry may reach the same host; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/route/v3/route_components.proto",
    ),
    value(
        "retry_backoff",
        Value::Duration(12_500 * MICROSECOND),
        "base_interval: 25 ms. The first retry waits a random 0 to 25 ms, and later ones at most 250 ms; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/configuration/http/http_filters/router_filter",
    ),
    value(
        "ranking",
        Value::Choice("envoy"),
        "LEAST_REQUEST: picks the less loaded of two hosts (choice_count: 2) if weights are equal, and \
         otherwise distributes by weight / (active requests + 1); \
         https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/\
         load_balancing/load_balancers",
    ),
    value(
        "retry_open",
        Value::Int(3),
        "max_retries: 3; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/circuit_breaker.proto",
    ),
    value(
        "retry_budget",
        Value::Int(0),
        "retry_budget: none by default. If configured, it replaces max_retries and allows 20% or at least \
         3; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/circuit_breaker.proto",
    ),
    value(
        "maxconn",
        Value::Int(0),
        "per_host_thresholds: no per-host limit by default. max_connections (1024) applies to the whole \
         cluster; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/circuit_breaker.proto",
    ),
    value(
        "queue_max",
        Value::Int(1024),
        "max_pending_requests: 1024; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/circuit_breaker.proto",
    ),
    value(
        "queue_timeout",
        Value::Duration(0),
        "not stated; Envoy has no such setting, but the route timeout includes queueing time; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/faq/configuration/timeouts",
    ),
    value(
        "max_open",
        Value::Int(1024),
        "max_requests: 1024; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/circuit_breaker.proto",
    ),
    value(
        "slow_start",
        Value::Duration(0),
        "slow_start_config: off by default; \
         https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/load_balancing/slow_start",
    ),
    value(
        "sticky",
        Value::Choice("off"),
        "not stated; session affinity requires a hash policy or a filter; \
         https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/load_balancing/load_balancers",
    ),
    value(
        "hedge",
        Value::Choice("off"),
        "hedge_on_per_try_timeout: false; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/route/v3/route_components.proto",
    ),
    // Users report this behavior, but the documentation does not state it explicitly.
    value(
        "abandoned",
        Value::Choice("cancel"),
        "not stated in the documentation; when a client resets its stream, Envoy resets the upstream \
         stream; \
         https://github.com/envoyproxy/envoy/issues/13349",
    ),
];
