//! The names of these settings in HAProxy, NGINX and Envoy. Their other directives are in `directives.json`.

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
    ("off", CONNECT), ("invalid_header", CONNECT), ("denied", CONNECT), ("http_403", CONNECT), ("http_404", CONNECT), ("http_429", CONNECT),
    ("error", TIMEOUT), ("timeout", TIMEOUT),
    ("http_500", ERROR), ("http_502", ERROR), ("http_503", ERROR), ("http_504", ERROR),
];
/// Envoy's conditions are those of source/common/router/retry_state_impl.cc. Most never arise in the model, which has
/// no HTTP/2 streams, gRPC statuses or headers. Istio also accepts status codes in this list.
#[rustfmt::skip]
const ENVOY_RETRY_ON: &[(&str, Value)] = &[
    ("refused-stream", CONNECT), ("retriable-4xx", CONNECT), ("retriable-status-codes", CONNECT), ("retriable-headers", CONNECT),
    ("envoy-ratelimited", CONNECT), ("http3-post-connect-failure", CONNECT),
    ("cancelled", CONNECT), ("deadline-exceeded", CONNECT), ("internal", CONNECT), ("resource-exhausted", CONNECT), ("unavailable", CONNECT),
    ("connect-failure", CONNECT), ("reset-before-request", CONNECT),
    ("reset", TIMEOUT),
    ("500", ERROR), ("502", ERROR), ("503", ERROR), ("504", ERROR), ("gateway-error", ERROR), ("5xx", ERROR),
];
/// The conditions that cover a failure to connect (wouldRetryFromReset).
const ENVOY_CONNECT: &[(&str, Value)] = &[
    ("connect-failure", ON),
    ("reset-before-request", ON),
    ("reset", ON),
    ("gateway-error", ON),
    ("5xx", ON),
];
/// A status code covers only responses. Envoy treats a per-try timeout as a reset.
#[rustfmt::skip]
const ENVOY_RESET: &[(&str, Value)] = &[
    ("500", OFF), ("502", OFF), ("503", OFF), ("504", OFF), ("reset", ON), ("gateway-error", ON), ("5xx", ON),
];
/// A route with a retry policy has one retry, unless it sets `num_retries`.
static ENVOY_RETRIES: [(&str, Value); ENVOY_RETRY_ON.len()] = {
    let mut retries = [const { ("", Value::Int(1)) }; ENVOY_RETRY_ON.len()];
    let mut index = 0;
    while index < retries.len() {
        retries[index].0 = ENVOY_RETRY_ON[index].0;
        index += 1;
    }
    retries
};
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
    alias("retry_on", "retry_refused").list(ENVOY_CONNECT, &OFF),
    alias("retry_on", "retry_connect_timeout").list(ENVOY_CONNECT, &OFF),
    alias("retry_on", "retry_reset").list(ENVOY_RESET, &ON),
    alias("retry_on", "retry_response_timeout").list(ENVOY_RESET, &ON),
    alias("retry_on", "retries").defaults(&ENVOY_RETRIES),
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
