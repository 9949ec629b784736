//! Warnings about settings that are valid but probably unintended, such as a timeout shorter than a round
//! trip.

use netsplit_protocols::parts::record::ServerCount;
use netsplit_protocols::registry;
use netsplit_scenario::{Mode, Scenario};
use netsplit_sim::declare::Layout;

use crate::catalog::params::{resolve_settings, to_sim_distribution};
use crate::i18n::numbers::{format_decimal, format_duration};
use crate::i18n::text;

/// A warning about one parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Advice {
    /// The id of the algorithm or workload parameter.
    pub param: &'static str,
    /// The translated warning.
    pub sentence: String,
}

/// The warnings about a scenario's settings. Empty if the algorithm is unknown.
pub fn advice(scenario: &Scenario) -> Vec<Advice> {
    let Some(algorithm) = registry::find(&scenario.system.pattern, &scenario.system.algorithm) else {
        return Vec::new();
    };
    let settings = resolve_settings(algorithm.params, &[&scenario.system.params]);
    let has_param = |id: &str| settings.get(id).is_some();
    let workload = &scenario.workload;
    let mut warnings = Vec::new();
    let mut warn = |param: &'static str, message_id: &str, args: &[(&str, String)]| {
        warnings.push(Advice { param, sentence: text::translate(message_id, args) });
    };
    let format_nanos = |nanos: f64| format_duration(nanos as u64);
    let round_trip = to_sim_distribution(&scenario.network.latency).mean() * 2.0;

    // A request through a load balancer takes two round trips.
    let request_time = if algorithm.layout == Layout::Tiers { round_trip * 2.0 } else { round_trip };
    if !algorithm.operations.is_empty() && (workload.timeout.0 as f64) < request_time {
        warn("timeout", "advice-timeout", &[("trip", format_nanos(request_time))]);
    }
    // The remaining rules apply to any system that has parameters with these ids.
    if has_param("election_min") && has_param("heartbeat") {
        let election_min = settings.duration("election_min");
        let heartbeat = settings.duration("heartbeat");
        if election_min <= heartbeat {
            warn("election_min", "advice-heartbeat", &[("heartbeat", format_duration(heartbeat))]);
        } else if (election_min as f64) < round_trip {
            warn("election_min", "advice-election", &[("trip", format_nanos(round_trip))]);
        }
        if settings.duration("election_max") < election_min {
            warn("election_max", "advice-range", &[]);
        }
    }
    // A load balancer's health checks.
    if has_param("check_interval") && settings.duration("check_interval") > 0 {
        let interval = settings.duration("check_interval");
        let timeout = settings.duration("check_timeout");
        if timeout > interval {
            warn("check_timeout", "advice-check", &[("interval", format_duration(interval))]);
        } else if (timeout as f64) < round_trip {
            warn("check_timeout", "advice-check-trip", &[("trip", format_nanos(round_trip))]);
        }
    }
    // Overload. Closed-loop clients wait for each response, so `rate` does not apply to them.
    if has_param("service") && has_param("workers") && workload.mode != Mode::Closed {
        let ServerCount { default: default_nodes, .. } = algorithm.nodes;
        let nodes = f64::from(scenario.system.nodes.unwrap_or(default_nodes));
        let total_workers = nodes * settings.int("workers").max(1) as f64;
        let fan_out = if has_param("fan_out") { settings.int("fan_out").max(1) as f64 } else { 1.0 };
        let mean_service_ns = settings.distribution("service").mean();
        let utilization = workload.rate * fan_out * mean_service_ns / 1e9 / total_workers;
        if utilization > 1.0 {
            warn("rate", "advice-load", &[("load", format_decimal(utilization, 2))]);
        }
    }
    warnings
}
