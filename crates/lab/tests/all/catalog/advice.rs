//! The warnings about settings that do not fit together.

use netsplit_lab::catalog::advice::*;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::defaults::default_scenario;
use netsplit_lab::catalog::gallery;
use netsplit_scenario::{Distribution, Duration, Mode, Scenario};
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
    let slow =
        warned_params("leader_election", "raft", |scenario| scenario.network.latency = high_latency.clone());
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
