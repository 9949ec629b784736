//! Envoy's defaults. See [`super`] for the sources.

use netsplit_sim::declare::Value;
use netsplit_sim::time::{MICROSECOND, SECOND};

use super::value;
use netsplit_parts::record::PresetValue;

// Omits check_rise, check_fall and check_timeout, which Envoy requires but has no defaults for. Also omits
// retry_on, which a retry policy must specify, and fail_timeout.
pub(super) const ENVOY: &[PresetValue] = &[
    value(
        "check_interval",
        Value::Duration(0),
        "health_checks: unless given, none; interval, timeout and thresholds are then required, without defaults; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/core/v3/health_check.proto",
    ),
    value(
        "check_kind",
        Value::Choice("shallow"),
        "not stated, a health check must name its kind; here http_health_check; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/core/v3/health_check.proto",
    ),
    value(
        "max_fails",
        Value::Int(0),
        "not stated, no such setting; outlier detection counts errors in a row instead; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "outlier_errors",
        Value::Int(5),
        "consecutive_5xx: 5, once outlier_detection is given; local failures count as well; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "outlier_interval",
        Value::Duration(10 * SECOND),
        "interval: 10 s, once outlier_detection is given; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "outlier_ejection",
        Value::Duration(30 * SECOND),
        "base_ejection_time: 30 s, once outlier_detection is given (max_ejection_time: 300 s); \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "outlier_max_percent",
        Value::Int(10),
        "max_ejection_percent: 10, and always_eject_one_host: false, so of fewer than 10 hosts none is ejected; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "outlier_success",
        Value::Int(1900),
        "success_rate_stdev_factor: 1900, with 5 hosts of 100 requests each in an interval; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/outlier_detection.proto",
    ),
    value(
        "panic_threshold",
        Value::Int(50),
        "healthy_panic_threshold: 50 %; https://www.envoyproxy.io/docs/envoy/v1.39.0/intro/arch_overview/upstream/\
         load_balancing/panic_threshold",
    ),
    value(
        "connect_timeout",
        Value::Duration(5 * SECOND),
        "connect_timeout of a cluster: 5 s; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/faq/configuration/timeouts",
    ),
    value(
        "response_timeout",
        Value::Duration(15 * SECOND),
        "per_try_timeout: unless given, the route's timeout of 15 s; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/route/v3/route_components.proto",
    ),
    value(
        "request_timeout",
        Value::Duration(15 * SECOND),
        "timeout of a route: 15 s, retries included; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/faq/configuration/timeouts",
    ),
    value(
        "retries",
        Value::Int(0),
        "no retries without a retry policy (with one, num_retries: 1); \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/configuration/http/http_filters/router_filter",
    ),
    value(
        "retry_elsewhere",
        Value::Bool(true),
        "the policy chooses anew; without a retry_host_predicate it may choose the same host again; \
         https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/route/v3/route_components.proto",
    ),
    value(
        "retry_backoff",
        Value::Duration(12_500 * MICROSECOND),
        "base_interval: 25 ms, the first retry after 0 to 25 ms at random, at most 250 ms; \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/configuration/http/http_filters/router_filter",
    ),
    value(
        "ranking",
        Value::Choice("envoy"),
        "LEAST_REQUEST: with equal weights the less loaded of two (choice_count: 2), otherwise shares of \
         weight / (open + 1); https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/\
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
        "retry_budget: unless given, none (given, 20 % and at least 3, in place of max_retries); \
         https://www.envoyproxy.io/docs/envoy/v1.39.0/api-v3/config/cluster/v3/circuit_breaker.proto",
    ),
    value(
        "maxconn",
        Value::Int(0),
        "per_host_thresholds: unless given, no limits per host (max_connections, 1024, is of the cluster); \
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
        "not stated, no such setting; the route's timeout bounds waiting as well; \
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
        "slow_start_config: unless given, none; \
         https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/load_balancing/slow_start",
    ),
    value(
        "sticky",
        Value::Choice("off"),
        "not stated, no such setting by default; hash policies or filters do it; \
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
        "not stated in the documentation; a client's reset resets the upstream stream; \
         https://github.com/envoyproxy/envoy/issues/13349",
    ),
];
