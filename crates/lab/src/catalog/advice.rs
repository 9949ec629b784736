//! Warnings about settings that are valid but probably unintended, such as a timeout shorter than a round
//! trip.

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
#[must_use]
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
        let (_, _, default_nodes) = algorithm.nodes;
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::declarations::catalog;
    use crate::catalog::defaults::default_scenario;
    use crate::catalog::gallery;
    use netsplit_scenario::{Distribution, Duration};
    use serde_json::json;

    /// The parameters that get a warning after `change` is applied to the default scenario.
    fn warned_params(pattern: &str, algorithm: &str, change: impl Fn(&mut Scenario)) -> Vec<&'static str> {
        let mut scenario = default_scenario(pattern, algorithm);
        assert_eq!(advice(&scenario), [], "{algorithm}: its defaults");
        change(&mut scenario);
        let advice = advice(&scenario);
        assert!(advice.iter().all(|advice| advice.sentence.contains(' ')), "{advice:?}");
        advice.into_iter().map(|advice| advice.param).collect()
    }

    #[test]
    fn each_rule_warns_about_its_parameter() {
        let raft = |id: &'static str, value: &'static str| {
            warned_params("leader_election", "raft", |scenario| {
                drop(scenario.system.params.insert(id.to_owned(), json!(value)))
            })
        };
        assert_eq!(raft("election_min", "40ms"), ["election_min"]);
        assert_eq!(raft("heartbeat", "200ms"), ["election_min"]);
        assert_eq!(raft("election_max", "100ms"), ["election_max"]);
        let high_latency = Distribution::Constant(Duration::from_millis(100));
        let slow = warned_params("leader_election", "raft", |scenario| {
            scenario.network.latency = high_latency.clone()
        });
        assert_eq!(slow, ["election_min"]);
        let balance = |change: &dyn Fn(&mut Scenario)| warned_params("load_balancing", "round_robin", change);
        assert_eq!(balance(&|scenario| scenario.workload.timeout = Duration::from_millis(1)), ["timeout"]);
        let load = balance(&|scenario| {
            scenario.workload.mode = Mode::Open;
            scenario.workload.rate = 1000.0;
        });
        assert_eq!(load, ["rate"]);
        let check = |interval: &'static str, timeout: &'static str| {
            balance(&|scenario| {
                scenario.system.params.insert("check_interval".to_owned(), json!(interval));
                scenario.system.params.insert("check_timeout".to_owned(), json!(timeout));
            })
        };
        assert_eq!(check("1s", "2s"), ["check_timeout"]);
        assert_eq!(check("1s", "1ms"), ["check_timeout"]);
        assert_eq!(check("0s", "2s"), [] as [&str; 0]);
    }

    #[test]
    fn the_gallery_has_only_intended_warnings() {
        let warnings: Vec<String> = gallery::gallery()
            .iter()
            .filter_map(|entry| {
                let scenario = netsplit_scenario::read(entry.json, catalog()).ok()?;
                let advice = advice(&scenario);
                (!advice.is_empty()).then(|| format!("{}: {}", entry.id, advice[0].param))
            })
            .collect();
        assert_eq!(warnings, INTENDED_WARNINGS);
    }

    /// These stories deliberately use a health check timeout above the check interval, and overload their
    /// backends.
    const INTENDED_WARNINGS: [&str; 2] = ["cold-herd: check_timeout", "wasted-work: rate"];
}
