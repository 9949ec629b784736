//! Defaults of NGINX (open source), HAProxy and Envoy for the parameters of the balancer.
//!
//! Read from:
//!
//! - NGINX 1.31: ngx_http_upstream_module, ngx_http_proxy_module, ngx_http_upstream_hc_module and ngx_core_module
//!   on nginx.org, as its machine-readable copy has them (`@nginx/reference-lib` 1.1.41 of September 2026, which
//!   names features up to 1.31.4).
//! - HAProxy 3.2: the configuration manual of 3.2.26 (2026-10-14), which docs.haproxy.org shows; `retries` from
//!   include/haproxy/defaults.h, of an older release than that, for the manual does not give it.
//! - Envoy 1.39: the pages circuit_breaker.proto, outlier_detection.proto, router_filter, panic_threshold and the
//!   FAQ on timeouts of v1.39.0. For slow start, least request, hash policies, health checks, hedging and per-try
//!   timeouts: the comments of its v3 API files, as in the crate `envoy-types` 0.7.7, which does not name a
//!   release. That fewer than ten hosts are never ejected: also source/common/upstream/outlier_detection_impl.cc.
//!
//! "Not stated" in a source: the product has no such setting, or its documentation gives no default; the value is
//! then ours, or one that the documentation's examples use, and the source says which.
//!
//! Of what a product does only when asked, the presets turn on what users turn on as a rule, with the values that
//! then hold: HAProxy's `check`, Envoy's `outlier_detection`.
//!
//! A value for a parameter that only some algorithms have (`ranking`) concerns only those.
//!
//! Load bounds of consistent hashing are in no preset, as no product bounds load by default: HAProxy's
//! `hash-balance-factor` is 0, which is off (its manual finds 125 to 200 reasonable), Envoy's
//! `hash_balance_factor` is unset (120 to 200 are typical, 100 is the least), NGINX has none.

mod envoy;
mod haproxy;
mod nginx;

use netsplit_sim::declare::Value;

use netsplit_parts::record::{Preset, PresetValue};

const fn value(param: &'static str, value: Value, source: &'static str) -> PresetValue {
    PresetValue { param, value, source }
}

/// The products' defaults.
pub static PRESETS: &[Preset] = &[
    Preset { id: "nginx", values: nginx::NGINX },
    Preset { id: "haproxy", values: haproxy::HAPROXY },
    Preset { id: "envoy", values: envoy::ENVOY },
];
