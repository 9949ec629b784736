//! The names of these settings in HAProxy, NGINX and Envoy.

use netsplit_sim::declare::Value;

use netsplit_parts::aliases::{Alias, alias};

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
    alias("retry-on", "retry_on").values(&[("conn-failure", Value::Choice("connect"))]),
    alias("option redispatch", "retry_elsewhere"),
    // NGINX
    alias("fail_timeout", "fail_timeout").unit("s"),
    alias("slow_start", "slow_start").unit("s"),
    alias("max_conns", "maxconn"),
    alias("proxy_connect_timeout", "connect_timeout").unit("s").nonzero(),
    alias("proxy_read_timeout", "response_timeout").unit("s").nonzero(),
    // Envoy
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
