//! HAProxy's defaults. See [`super`] for the sources.

use netsplit_sim::declare::Value;
use netsplit_sim::time::SECOND;

use super::value;
use netsplit_parts::record::PresetValue;

// Omits fail_timeout and the details of outlier detection and hedging, which HAProxy does not have.
pub(super) const HAPROXY: &[PresetValue] = &[
    value(
        "product",
        Value::Choice("haproxy"),
        "not a setting; https://docs.haproxy.org/3.2/configuration.html",
    ),
    value(
        "check_interval",
        Value::Duration(2 * SECOND),
        "inter: 2000 ms. Health checks run only on servers with the check option; \
         https://docs.haproxy.org/3.2/configuration.html#5.2-inter",
    ),
    value(
        "check_rise",
        Value::Int(2),
        "rise: 2 if check is enabled; https://docs.haproxy.org/3.2/configuration.html#5.2-rise",
    ),
    value(
        "check_fall",
        Value::Int(3),
        "fall: 3 if check is enabled; https://docs.haproxy.org/3.2/configuration.html#5.2-fall",
    ),
    value(
        "check_timeout",
        Value::Duration(2 * SECOND),
        "timeout check: unset by default, so inter limits the whole check; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-timeout%20check",
    ),
    value(
        "check_kind",
        Value::Choice("tcp"),
        "check: a TCP connect, unless option httpchk is set; \
         https://docs.haproxy.org/3.2/configuration.html#5.2-check",
    ),
    value(
        "max_fails",
        Value::Int(0),
        "observe: off by default, so failed requests do not mark a server as down; \
         https://docs.haproxy.org/3.2/configuration.html#5.2-observe",
    ),
    value(
        "outlier_errors",
        Value::Int(0),
        "observe: off by default. If enabled, 10 consecutive errors (error-limit) count as one failed \
         check; \
         https://docs.haproxy.org/3.2/configuration.html#5.2-error-limit",
    ),
    value(
        "panic_threshold",
        Value::Int(0),
        "not stated; HAProxy has no such setting; https://docs.haproxy.org/3.2/configuration.html",
    ),
    value(
        "connect_timeout",
        Value::Duration(5 * SECOND),
        "timeout connect: infinite by default, with a warning. This preset uses the 5 s from the examples \
         in section 2.10; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-timeout%20connect",
    ),
    value(
        "response_timeout",
        Value::Duration(50 * SECOND),
        "timeout server: infinite by default, with a warning. This preset uses the 50 s from the examples \
         in section 2.10; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-timeout%20server",
    ),
    value(
        "request_timeout",
        Value::Duration(0),
        "not stated; HAProxy has no such setting, and timeout server limits only inactivity; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-timeout%20server",
    ),
    value(
        "retries",
        Value::Int(3),
        "retries: 3. The manual gives no default, so this is CONN_RETRIES from the source code; \
         https://github.com/haproxy/haproxy/blob/master/include/haproxy/defaults.h",
    ),
    value(
        "retry_on",
        Value::Choice("connect"),
        "retry-on: conn-failure; https://docs.haproxy.org/3.2/configuration.html#4.2-retry-on",
    ),
    value(
        "retry_non_idempotent",
        Value::Bool(true),
        "retry-on: applies to every method, unless http-request disable-l7-retry excludes some; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-retry-on",
    ),
    value(
        "retry_elsewhere",
        Value::Bool(false),
        "option redispatch: off by default, so retries go to the same server; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-option%20redispatch",
    ),
    value(
        "retry_pick",
        Value::Choice("redispatch"),
        "not a setting; with option redispatch, a request leaves its hashed or sticky server on the last retry, and \
         any other server on the first; \
         https://github.com/haproxy/haproxy/blob/master/include/haproxy/stream.h",
    ),
    value(
        "retry_backoff",
        Value::Duration(0),
        "not stated; HAProxy has no such setting; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-retries",
    ),
    value(
        "retry_pause",
        Value::Duration(SECOND),
        "a retry on the same server waits for 1 s, or for timeout connect if that is shorter; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-retries",
    ),
    value(
        "ranking",
        Value::Choice("haproxy"),
        "balance leastconn: prefers an idle server, regardless of its weight; \
         https://github.com/haproxy/haproxy/blob/master/src/lb_fwlc.c",
    ),
    value(
        "retry_open",
        Value::Int(0),
        "not stated; HAProxy has no such setting; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-retries",
    ),
    value(
        "retry_budget",
        Value::Int(0),
        "not stated; HAProxy has no such setting; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-retries",
    ),
    value(
        "maxconn",
        Value::Int(0),
        "maxconn (server): 0, meaning unlimited; \
         https://docs.haproxy.org/3.2/configuration.html#5.2-maxconn",
    ),
    value(
        "preserve_affinity",
        Value::Bool(true),
        "hash-preserve-affinity: always, so a request waits for its hashed server; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-hash-preserve-affinity",
    ),
    value(
        "backup_policy",
        Value::Choice("first"),
        "option allbackups: off, so only the first backup is used; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-option%20allbackups",
    ),
    value(
        "queue_max",
        Value::Int(0),
        "maxqueue (server): 0, meaning unlimited; \
         https://docs.haproxy.org/3.2/configuration.html#5.2-maxqueue",
    ),
    value(
        "queue_timeout",
        Value::Duration(5 * SECOND),
        "timeout queue: defaults to timeout connect, which is 5 s in this preset; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-timeout%20queue",
    ),
    value(
        "max_open",
        Value::Int(0),
        "maxconn (frontend): 0, so only the process-wide connection limit applies, which is not modeled; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-maxconn",
    ),
    value(
        "slow_start",
        Value::Duration(0),
        "slowstart: off by default; https://docs.haproxy.org/3.2/configuration.html#5.2-slowstart",
    ),
    value(
        "sticky",
        Value::Choice("off"),
        "cookie: no persistence by default; https://docs.haproxy.org/3.2/configuration.html#4.2-cookie",
    ),
    value(
        "abandoned",
        Value::Choice("finish"),
        "option abortonclose: off, so abandoned requests are still served. According to issue 811, it is on \
         by default from 3.3; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-option%20abortonclose",
    ),
];
