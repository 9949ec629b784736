//! The defaults of open source NGINX. See [`super`] for the sources.

use netsplit_sim::declare::Value;
use netsplit_sim::time::SECOND;

use super::value;
use netsplit_parts::record::PresetValue;

// Omits check_rise, check_fall and check_timeout, because open source NGINX has no active health checks. It
// has no outlier detection or hedging either, so their details are omitted too.
pub(super) const NGINX: &[PresetValue] = &[
    value("product", Value::Choice("nginx"), "not a setting; https://nginx.org/en/docs/"),
    value(
        "check_interval",
        Value::Duration(0),
        "health_check: requires the commercial subscription, so open source NGINX has no active checks; \
         https://nginx.org/en/docs/http/ngx_http_upstream_hc_module.html#health_check",
    ),
    value(
        "check_kind",
        Value::Choice("shallow"),
        "health_check: sends an HTTP request (commercial subscription only); \
         https://nginx.org/en/docs/http/ngx_http_upstream_hc_module.html#health_check",
    ),
    value(
        "max_fails",
        Value::Int(1),
        "max_fails (server): 1; https://nginx.org/en/docs/http/ngx_http_upstream_module.html#max_fails",
    ),
    value(
        "fail_timeout",
        Value::Duration(10 * SECOND),
        "fail_timeout (server): 10 s; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#fail_timeout",
    ),
    value(
        "outlier_errors",
        Value::Int(0),
        "not stated; NGINX has no outlier detection and counts max_fails within fail_timeout instead; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#server",
    ),
    value(
        "panic_threshold",
        Value::Int(0),
        "not stated; NGINX has no such setting; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html",
    ),
    value(
        "connect_timeout",
        Value::Duration(60 * SECOND),
        "proxy_connect_timeout: 60 s. Since 1.29.7, connections are kept alive for reuse by default; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_connect_timeout",
    ),
    value(
        "response_timeout",
        Value::Duration(60 * SECOND),
        "proxy_read_timeout: 60 s between two successive reads; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_read_timeout",
    ),
    value(
        "request_timeout",
        Value::Duration(0),
        "not stated; NGINX has no such setting. proxy_next_upstream_timeout (0) limits only the time for \
         retries; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream_timeout",
    ),
    // In NGINX 0 means unlimited, but this parameter needs a finite value.
    value(
        "retries",
        Value::Int(10),
        "proxy_next_upstream_tries: 0, meaning that every other server may be tried. This preset allows 10 \
         retries; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream_tries",
    ),
    value(
        "retry_on",
        Value::Choice("timeout"),
        "proxy_next_upstream: error timeout. A POST, LOCK or PATCH request is not retried once it has been \
         sent; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream",
    ),
    value(
        "retry_non_idempotent",
        Value::Bool(false),
        "proxy_next_upstream: non_idempotent is not among the defaults; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream",
    ),
    value(
        "retry_elsewhere",
        Value::Bool(true),
        "proxy_next_upstream: a retry goes to the next server; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream",
    ),
    value(
        "retry_once",
        Value::Bool(true),
        "not stated; the source code tries each server once, so a single server is never retried; \
         https://github.com/nginx/nginx/blob/master/src/http/ngx_http_upstream_round_robin.c",
    ),
    value(
        "ranking",
        Value::Choice("nginx"),
        "least_conn: compares active connections per unit of weight, and breaks ties by weighted round \
         robin; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#least_conn",
    ),
    value(
        "retry_backoff",
        Value::Duration(0),
        "not stated; NGINX has no such setting; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream",
    ),
    value(
        "retry_open",
        Value::Int(0),
        "not stated; NGINX has no such setting; https://nginx.org/en/docs/http/ngx_http_proxy_module.html",
    ),
    value(
        "retry_budget",
        Value::Int(0),
        "not stated; NGINX has no such setting; https://nginx.org/en/docs/http/ngx_http_proxy_module.html",
    ),
    value(
        "maxconn",
        Value::Int(0),
        "max_conns (server): 0, meaning unlimited; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#max_conns",
    ),
    value(
        "queue_max",
        Value::Int(0),
        "not stated for open source NGINX; the queue directive requires the commercial subscription; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#queue",
    ),
    value(
        "queue_timeout",
        Value::Duration(0),
        "not stated for open source NGINX; the commercial queue directive times out after 60 s; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#queue",
    ),
    value(
        "max_open",
        Value::Int(0),
        "not stated; worker_connections (512) limits each worker's client and upstream connections \
         together; \
         https://nginx.org/en/docs/ngx_core_module.html#worker_connections",
    ),
    value(
        "slow_start",
        Value::Duration(0),
        "slow_start (server): 0, meaning off. It requires the commercial subscription; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#slow_start",
    ),
    value(
        "sticky",
        Value::Choice("off"),
        "sticky: off by default, and available in open source NGINX since 1.29.6; \
         https://nginx.org/en/docs/http/ngx_http_upstream_module.html#sticky",
    ),
    value(
        "abandoned",
        Value::Choice("cancel"),
        "proxy_ignore_client_abort: off, so NGINX closes the upstream connection when the client \
         disconnects; \
         https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_ignore_client_abort",
    ),
];
