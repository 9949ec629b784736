//! The names of these settings in HAProxy, NGINX and Envoy.

use netsplit_sim::declare::Value;

use netsplit_parts::aliases::{Alias, alias};

const ON: Value = Value::Bool(true);
const OFF: Value = Value::Bool(false);
const CANCEL: Value = Value::Choice("cancel");
const FINISH: Value = Value::Choice("finish");
const CONNECT: Value = Value::Choice("connect");
const TIMEOUT: Value = Value::Choice("timeout");
const ERROR: Value = Value::Choice("error");

/// The least `retry_on` that each condition needs. An error response stands for any 5xx status. Conditions that never
/// arise in the model, such as a 404, need nothing.
#[rustfmt::skip]
const HAPROXY_RETRY_ON: &[(&str, Value)] = &[
    ("none", CONNECT), ("conn-failure", CONNECT), ("junk-response", CONNECT), ("0rtt-rejected", CONNECT),
    ("401", CONNECT), ("403", CONNECT), ("404", CONNECT), ("408", CONNECT), ("421", CONNECT), ("425", CONNECT), ("429", CONNECT),
    ("empty-response", TIMEOUT), ("response-timeout", TIMEOUT),
    ("500", ERROR), ("501", ERROR), ("502", ERROR), ("503", ERROR), ("504", ERROR), (ALL_ERRORS, ERROR),
];
#[rustfmt::skip]
const NGINX_RETRY_ON: &[(&str, Value)] = &[
    ("off", CONNECT), ("invalid_header", CONNECT), ("http_403", CONNECT), ("http_404", CONNECT), ("http_429", CONNECT),
    ("error", TIMEOUT), ("timeout", TIMEOUT),
    ("http_500", ERROR), ("http_502", ERROR), ("http_503", ERROR), ("http_504", ERROR),
];
/// Each of Envoy's conditions includes the failures that come earlier in a request.
#[rustfmt::skip]
const ENVOY_RETRY_ON: &[(&str, Value)] = &[
    ("connect-failure", CONNECT), ("refused-stream", CONNECT), ("reset-before-request", CONNECT), ("retriable-4xx", CONNECT),
    ("reset", TIMEOUT), ("gateway-error", ERROR), ("5xx", ERROR),
];
/// A route with a retry policy has one retry, unless it sets `num_retries`.
#[rustfmt::skip]
const ENVOY_RETRIES: &[(&str, Value)] = &[
    ("connect-failure", Value::Int(1)), ("reset-before-request", Value::Int(1)), ("reset", Value::Int(1)),
    ("gateway-error", Value::Int(1)), ("5xx", Value::Int(1)),
];
const ALL_ERRORS: &str = "all-retryable-errors";
const HAPROXY_CONNECT: &[(&str, Value)] = &[("conn-failure", ON), (ALL_ERRORS, ON)];
/// These two failures have to be excluded only if another condition raises `retry_on` far enough to include them.
#[rustfmt::skip]
const HAPROXY_RESET: &[(&str, Value)] = &[
    ("500", OFF), ("501", OFF), ("502", OFF), ("503", OFF), ("504", OFF), ("response-timeout", OFF), ("empty-response", ON), (ALL_ERRORS, ON),
];
#[rustfmt::skip]
const HAPROXY_TIMEOUT: &[(&str, Value)] = &[
    ("500", OFF), ("501", OFF), ("502", OFF), ("503", OFF), ("504", OFF), ("empty-response", OFF), ("response-timeout", ON), (ALL_ERRORS, ON),
];

/// NGINX counts the first attempt too. Its 0 means no limit, which becomes the most retries that the model allows.
#[rustfmt::skip]
const TRIES: &[(&str, Value)] = &[
    ("0", Value::Int(10)), ("1", Value::Int(0)), ("2", Value::Int(1)), ("3", Value::Int(2)), ("4", Value::Int(3)), ("5", Value::Int(4)),
    ("6", Value::Int(5)), ("7", Value::Int(6)), ("8", Value::Int(7)), ("9", Value::Int(8)), ("10", Value::Int(9)),
];

pub(super) const ALIASES: &[Alias] = &[
    // HAProxy
    alias("inter", "check_interval").unit("ms"),
    alias("rise", "check_rise"),
    alias("fall", "check_fall"),
    alias("timeout check", "check_timeout").unit("ms"),
    alias("timeout connect", "connect_timeout").unit("ms").nonzero(),
    alias("timeout server", "response_timeout").unit("ms").nonzero(),
    alias("timeout queue", "queue_timeout").unit("ms").nonzero(),
    alias("slowstart", "slow_start").unit("ms"),
    alias("retry-on", "retry_on").list(HAPROXY_RETRY_ON, &CONNECT),
    alias("retry-on", "retry_refused").list(HAPROXY_CONNECT, &OFF),
    alias("retry-on", "retry_connect_timeout").list(HAPROXY_CONNECT, &OFF),
    alias("retry-on", "retry_reset").list(HAPROXY_RESET, &ON),
    alias("retry-on", "retry_response_timeout").list(HAPROXY_TIMEOUT, &ON),
    alias("hash-balance-factor", "load_bound"),
    alias("hash-preserve-affinity", "preserve_affinity").values(&[("always", ON), ("maxconn", OFF)]),
    alias("option allbackups", "backup_policy")
        .values(&[("true", Value::Choice("all")), ("false", Value::Choice("first"))]),
    alias("option httpchk", "check_kind")
        .values(&[("true", Value::Choice("shallow")), ("false", Value::Choice("tcp"))]),
    alias("option abortonclose", "abandoned").values(&[("true", CANCEL), ("false", FINISH)]),
    alias("option redispatch", "retry_elsewhere"),
    // NGINX
    alias("fail_timeout", "fail_timeout").unit("s"),
    alias("slow_start", "slow_start").unit("s"),
    alias("max_conns", "maxconn"),
    alias("proxy_connect_timeout", "connect_timeout").unit("s").nonzero(),
    alias("proxy_read_timeout", "response_timeout").unit("s").nonzero(),
    alias("proxy_next_upstream", "retry_on").list(NGINX_RETRY_ON, &CONNECT),
    alias("proxy_next_upstream", "retry_refused").list(&[("error", ON)], &OFF),
    alias("proxy_next_upstream", "retry_reset").list(&[("error", ON)], &OFF),
    alias("proxy_next_upstream", "retry_connect_timeout").list(&[("timeout", ON)], &OFF),
    alias("proxy_next_upstream", "retry_response_timeout").list(&[("timeout", ON)], &OFF),
    alias("proxy_next_upstream", "retry_non_idempotent").list(&[("non_idempotent", ON)], &OFF),
    alias("proxy_next_upstream_tries", "retries").values(TRIES),
    alias("proxy_ignore_client_abort", "abandoned").values(&[
        ("on", FINISH),
        ("true", FINISH),
        ("off", CANCEL),
        ("false", CANCEL),
    ]),
    // Envoy
    alias("retry_on", "retry_on").list(ENVOY_RETRY_ON, &CONNECT),
    alias("retry_on", "retries").defaults(ENVOY_RETRIES),
    alias("route.timeout", "request_timeout"),
    alias("outlier_detection.interval", "outlier_interval"),
    alias("hash_balance_factor", "load_bound"),
    alias("choice_count", "choices"),
    alias("healthy_threshold", "check_rise"),
    alias("unhealthy_threshold", "check_fall"),
    alias("consecutive_5xx", "outlier_errors"),
    alias("success_rate_stdev_factor", "outlier_success").nonzero(),
    alias("base_ejection_time", "outlier_ejection"),
    alias("max_ejection_percent", "outlier_max_percent"),
    alias("healthy_panic_threshold", "panic_threshold"),
    alias("per_try_timeout", "response_timeout").nonzero(),
    alias("num_retries", "retries"),
    alias("max_retries", "retry_open").nonzero(),
    alias("budget_percent", "retry_budget").nonzero(),
    alias("max_pending_requests", "queue_max").nonzero(),
    alias("max_requests", "max_open").nonzero(),
    alias("slow_start_window", "slow_start"),
    alias("min_weight_percent", "slow_start_least"),
];
