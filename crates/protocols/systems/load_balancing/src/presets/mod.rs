//! Presets with the default settings of open source NGINX, HAProxy and Envoy.
//!
//! Sources:
//!
//! - NGINX 1.31: the nginx.org pages for ngx_http_upstream_module, ngx_http_proxy_module,
//!   ngx_http_upstream_hc_module and ngx_core_module, in their machine-readable form (`@nginx/reference-lib`
//!   1.1.41 from September 2026, which covers features up to 1.31.4).
//! - HAProxy 3.2: the configuration manual for 3.2.26 (2026-10-14), as on docs.haproxy.org. The manual gives
//!   no default for `retries`, so that comes from include/haproxy/defaults.h in an older release.
//! - Envoy 1.39: the v1.39.0 pages circuit_breaker.proto, outlier_detection.proto, router_filter and
//!   panic_threshold, and the FAQ on timeouts. Slow start, least request, hash policies, health checks,
//!   hedging and per-try timeouts follow the comments in the v3 API files of the crate `envoy-types` 0.7.7,
//!   which names no release. source/common/upstream/outlier_detection_impl.cc confirms that no host is
//!   ejected from a cluster of fewer than ten.
//!
//! A value's `source` field says "Not stated" if the product has no such setting or documents no default. The field
//! then says whether we chose the value or took it from an example in the documentation.
//!
//! The presets enable two optional features that most users turn on, with their default values: HAProxy's
//! `check` and Envoy's `outlier_detection`.
//!
//! A value for an algorithm-specific parameter, such as `ranking`, applies only to the algorithms that have
//! it.
//!
//! No preset sets a load bound for consistent hashing, because no product has one by default. HAProxy's
//! `hash-balance-factor` is 0, meaning off (its manual suggests 125 to 200). Envoy's `hash_balance_factor` is
//! unset (120 to 200 is typical, and 100 is the minimum). NGINX has no such setting.

mod envoy;
mod haproxy;
mod nginx;

use netsplit_sim::declare::Value;

use netsplit_parts::record::{Preset, PresetValue};

const fn value(param: &'static str, value: Value, source: &'static str) -> PresetValue {
    PresetValue { param, value, source }
}

/// The products' defaults.
pub(crate) static PRESETS: &[Preset] = &[
    Preset { id: "nginx", values: nginx::NGINX },
    Preset { id: "haproxy", values: haproxy::HAPROXY },
    Preset { id: "envoy", values: envoy::ENVOY },
];
