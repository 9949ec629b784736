//! HAProxy's defaults. See [`super`] for the sources.

use netsplit_sim::declare::Value;
use netsplit_sim::time::SECOND;

use super::value;
use netsplit_parts::record::PresetValue;

// Omits fail_timeout and the details of outlier detection and hedging, which HAProxy does not have.
pub(super) const HAPROXY: &[PresetValue] = &[
    value(
        "check_interval",
        Value::Duration(2 * SECOND),
        "inter: 2000 ms, once check is given, without which there are no checks; \
         https://docs.haproxy.org/3.2/configuration.html#5.2-inter",
    ),
    value(
        "check_rise",
        Value::Int(2),
        "rise: 2, once check is given; https://docs.haproxy.org/3.2/configuration.html#5.2-rise",
    ),
    value(
        "check_fall",
        Value::Int(3),
        "fall: 3, once check is given; https://docs.haproxy.org/3.2/configuration.html#5.2-fall",
    ),
    value(
        "check_timeout",
        Value::Duration(2 * SECOND),
        "timeout check: unless given, inter bounds the whole check; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-timeout%20check",
    ),
    value(
        "check_kind",
        Value::Choice("tcp"),
        "check: a TCP connect, unless option httpchk is given; https://docs.haproxy.org/3.2/configuration.html#5.2-check",
    ),
    value(
        "max_fails",
        Value::Int(0),
        "observe: off by default; requests then do not mark a server; \
         https://docs.haproxy.org/3.2/configuration.html#5.2-observe",
    ),
    value(
        "outlier_errors",
        Value::Int(0),
        "observe: off by default (with it, error-limit: 10 in a row count as a failed check); \
         https://docs.haproxy.org/3.2/configuration.html#5.2-error-limit",
    ),
    value(
        "panic_threshold",
        Value::Int(0),
        "not stated, no such setting; https://docs.haproxy.org/3.2/configuration.html",
    ),
    value(
        "connect_timeout",
        Value::Duration(5 * SECOND),
        "timeout connect: no default, infinite with a warning; 5 s as in the examples of section 2.10; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-timeout%20connect",
    ),
    value(
        "response_timeout",
        Value::Duration(50 * SECOND),
        "timeout server: no default, infinite with a warning; 50 s as in the examples of section 2.10; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-timeout%20server",
    ),
    value(
        "request_timeout",
        Value::Duration(0),
        "not stated, no such setting; timeout server is of inactivity; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-timeout%20server",
    ),
    value(
        "retries",
        Value::Int(3),
        "retries: the manual does not state it; CONN_RETRIES is 3; \
         https://github.com/haproxy/haproxy/blob/master/include/haproxy/defaults.h",
    ),
    value(
        "retry_on",
        Value::Choice("connect"),
        "retry-on: conn-failure; https://docs.haproxy.org/3.2/configuration.html#4.2-retry-on",
    ),
    value(
        "retry_elsewhere",
        Value::Bool(false),
        "option redispatch: unless given, the same server (given, round robin goes elsewhere at once, other rules with \
         the last retry, src/stream.c); \
         https://docs.haproxy.org/3.2/configuration.html#4.2-option%20redispatch",
    ),
    value(
        "retry_backoff",
        Value::Duration(0),
        "not stated, no such setting; https://docs.haproxy.org/3.2/configuration.html#4.2-retries",
    ),
    value(
        "retry_pause",
        Value::Duration(SECOND),
        "before a retry at the same server: the smaller of timeout connect and 1 s; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-retries",
    ),
    value(
        "ranking",
        Value::Choice("haproxy"),
        "balance leastconn: an idle server first, whatever its weight; \
         https://github.com/haproxy/haproxy/blob/master/src/lb_fwlc.c",
    ),
    value(
        "retry_open",
        Value::Int(0),
        "not stated, no such setting; https://docs.haproxy.org/3.2/configuration.html#4.2-retries",
    ),
    value(
        "retry_budget",
        Value::Int(0),
        "not stated, no such setting; https://docs.haproxy.org/3.2/configuration.html#4.2-retries",
    ),
    value(
        "maxconn",
        Value::Int(0),
        "maxconn of server: 0, no limit; https://docs.haproxy.org/3.2/configuration.html#5.2-maxconn",
    ),
    value(
        "queue_max",
        Value::Int(0),
        "maxqueue of server: 0, no limit; https://docs.haproxy.org/3.2/configuration.html#5.2-maxqueue",
    ),
    value(
        "queue_timeout",
        Value::Duration(5 * SECOND),
        "timeout queue: unless given, timeout connect, here 5 s; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-timeout%20queue",
    ),
    value(
        "max_open",
        Value::Int(0),
        "maxconn of a frontend: 0, the process's limit of connections holds, which is not modelled; \
         https://docs.haproxy.org/3.2/configuration.html#4.2-maxconn",
    ),
    value(
        "slow_start",
        Value::Duration(0),
        "slowstart: unless given, none; https://docs.haproxy.org/3.2/configuration.html#5.2-slowstart",
    ),
    value(
        "sticky",
        Value::Choice("off"),
        "cookie: unless given, none; https://docs.haproxy.org/3.2/configuration.html#4.2-cookie",
    ),
    value(
        "abandoned",
        Value::Choice("finish"),
        "option abortonclose: off, abandoned requests are served (on since 3.3, says issue 811); \
         https://docs.haproxy.org/3.2/configuration.html#4.2-option%20abortonclose",
    ),
];
