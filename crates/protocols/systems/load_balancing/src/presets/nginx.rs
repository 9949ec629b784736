//! The defaults of open source NGINX. See [`super`] for the sources.

use netsplit_sim::declare::Value;
use netsplit_sim::time::SECOND;

use super::value;
use netsplit_parts::record::PresetValue;

// Omits check_rise, check_fall and check_timeout, because open source NGINX has no active health checks. It
// has no outlier detection or hedging either, so their details are omitted too.
pub(super) const NGINX: &[PresetValue] = &[
    value(
        "check_interval",
        Value::Duration(0),
        "health_check: commercial subscription only, so no active checks; \
         https://nginx.org/en/docs/http/ngx_http_upstream_hc_module.html#health_check",
    ),
    value(
        "check_kind",
        Value::Choice("shallow"),
        "health_check, in the commercial subscription, sends an HTTP request; \
         https://nginx.org/en/docs/http/ngx_http_upstream_hc_module.html#health_check",
    ),
    value(
        "max_fails",
        Value::Int(1),
        "max_fails of server: 1; https://nginx.org/en/docs/http/ngx_http_upstream_module.html#max_fails",
    ),
    value(
        "fail_timeout",
        Value::Duration(10 * SECOND),
        "fail_timeout of server: 10 s; https://nginx.org/en/docs/http/ngx_http_upstream_module.html#fail_timeout",
    ),
    value(
        "outlier_errors",
        Value::Int(0),
        "not stated, no such setting; max_fails counts within fail_timeout instead; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#server",
    ),
    value(
        "panic_threshold",
        Value::Int(0),
        "not stated, no such setting; https://nginx.org/en/docs/http/ngx_http_upstream_module.html",
    ),
    value(
        "connect_timeout",
        Value::Duration(60 * SECOND),
        "proxy_connect_timeout: 60 s (connections are kept for reuse by default since 1.29.7); \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_connect_timeout",
    ),
    value(
        "response_timeout",
        Value::Duration(60 * SECOND),
        "proxy_read_timeout: 60 s, between two reads; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_read_timeout",
    ),
    value(
        "request_timeout",
        Value::Duration(0),
        "not stated, no such setting; proxy_next_upstream_timeout, 0, only ends the passing on; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream_timeout",
    ),
    // In NGINX 0 means unlimited, but this parameter needs a finite value.
    value(
        "retries",
        Value::Int(10),
        "proxy_next_upstream_tries: 0, no limit: every other backend, here 10; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream_tries",
    ),
    value(
        "retry_on",
        Value::Choice("timeout"),
        "proxy_next_upstream: error timeout, but not for a POST, LOCK or PATCH that has been sent; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream",
    ),
    value(
        "retry_elsewhere",
        Value::Bool(true),
        "proxy_next_upstream: the next server; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream",
    ),
    value(
        "retry_once",
        Value::Bool(true),
        "not stated; each server is tried once, and a lone one never again; \
         https://github.com/nginx/nginx/blob/master/src/http/ngx_http_upstream_round_robin.c",
    ),
    value(
        "ranking",
        Value::Choice("nginx"),
        "least_conn: connections over weight, ties by weighted round robin; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#least_conn",
    ),
    value(
        "retry_backoff",
        Value::Duration(0),
        "not stated, no such setting; https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream",
    ),
    value(
        "retry_open",
        Value::Int(0),
        "not stated, no such setting; https://nginx.org/en/docs/http/ngx_http_proxy_module.html",
    ),
    value(
        "retry_budget",
        Value::Int(0),
        "not stated, no such setting; https://nginx.org/en/docs/http/ngx_http_proxy_module.html",
    ),
    value(
        "maxconn",
        Value::Int(0),
        "max_conns of server: 0, no limit; https://nginx.org/en/docs/http/ngx_http_upstream_module.html#max_conns",
    ),
    value(
        "queue_max",
        Value::Int(0),
        "not stated for open source; queue is of the commercial subscription; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#queue",
    ),
    value(
        "queue_timeout",
        Value::Duration(0),
        "not stated for open source; the commercial queue has 60 s; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#queue",
    ),
    value(
        "max_open",
        Value::Int(0),
        "not stated; worker_connections, 512, counts a worker's connections of both sides; \
         https://nginx.org/en/docs/ngx_core_module.html#worker_connections",
    ),
    value(
        "slow_start",
        Value::Duration(0),
        "slow_start of server: 0, and commercial subscription only; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#slow_start",
    ),
    value(
        "sticky",
        Value::Choice("off"),
        "sticky: unless given, none (open source since 1.29.6); \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#sticky",
    ),
    value(
        "abandoned",
        Value::Choice("cancel"),
        "proxy_ignore_client_abort: off, the connection to the server is closed; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_ignore_client_abort",
    ),
];
