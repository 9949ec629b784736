//! One scenario for every system, for the tests that cover them all.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::default_scenario;
use netsplit_lab::scenario::{Action, Duration, Scenario};
use serde_json::json;

use crate::documents::validate;

const REPEATED_ACTIONS: u64 = 58;

/// A program that spreads values by gossip.
const GOSSIP: &str = "const values = new Set();
let neighbors = [];
node.on('topology', (message) => {
  neighbors = message.body.topology[node.id];
  node.reply(message, { type: 'topology_ok' });
});
node.on('broadcast', (message) => {
  values.add(message.body.message);
  node.reply(message, { type: 'broadcast_ok' });
});
node.on('read', (message) => node.reply(message, { type: 'read_ok', messages: [...values] }));
node.on('gossip', (message) => message.body.values.forEach((value) => values.add(value)));
setInterval(() => neighbors.forEach((neighbor) => node.send(neighbor, { type: 'gossip', values: [...values] })), 100);";

/// Returns the default scenario of every algorithm, followed by a [`design`], a [`monitored_system`] and [`user_code`].
pub fn defaults() -> Vec<Scenario> {
    let mut scenarios = Vec::new();
    for pattern in &catalog().patterns {
        scenarios
            .extend(pattern.algorithms.iter().map(|algorithm| default_scenario(&pattern.id, &algorithm.id)));
    }
    scenarios.extend([design(), monitored_system(), user_code()]);
    scenarios
}

/// Like [`defaults`], but adjusted so that plenty happens within a few seconds.
pub fn busy() -> Vec<Scenario> {
    defaults().into_iter().map(speed_up).collect()
}

pub(crate) fn speed_up(mut scenario: Scenario) -> Scenario {
    let params = match scenario.system.algorithm.as_str() {
        "bitcoin" => json!({"block_interval": "100ms", "propagation_delay": "0s"}),
        "broadcast" | "logical_time" => json!({"rate": 5}),
        "chord" => json!({"stabilize": "100ms", "timeout": "100ms"}),
        "snapshots" => json!({"rate": 2}),
        "spark" => json!({"map_time": "100ms", "executor_startup": "100ms"}),
        "two_generals" => json!({"round": "500ms", "messengers": 8, "capture": 0}),
        _ => json!({}),
    };
    scenario.system.params.extend(params.as_object().expect("an object").clone());
    // A system that only does what it is told repeats its actions.
    let repeated = scenario.actions.iter().cycle().zip(1..=REPEATED_ACTIONS);
    scenario.actions = repeated
        .map(|(action, step)| Action { at: Duration::from_millis(step * 50), ..action.clone() })
        .collect();
    scenario
}

/// Returns a monitored shop, which writes each order to PostgreSQL (`db`) and ships it through Kafka.
pub fn design() -> Scenario {
    validate(&json!({
        "version": 1, "duration": "4s", "network": {"latency": "2ms"},
        "monitoring": {"scrape_interval": "1s"},
        "systems": [
            {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 1}, "calls": "lb"},
            {"name": "lb", "system": "haproxy", "calls": "shop"},
            {"name": "shop", "system": "service", "nodes": 2, "steps": [
                {"do": "write", "to": "db"}, {"do": "publish", "to": "kafka"},
            ]},
            {"name": "db", "system": "postgresql", "nodes": 3},
            {"name": "kafka", "system": "kafka"},
            {"name": "shipping", "system": "service", "nodes": 1, "steps": [{"do": "consume", "to": "kafka"}]},
        ],
    }))
}

/// Returns Raft with a Prometheus that alerts as soon as a server is down.
pub fn monitored_system() -> Scenario {
    validate(&json!({
        "version": 1, "duration": "4s", "system": "raft",
        "monitoring": {
            "scrape_interval": "1s", "evaluation_interval": "1s",
            "rules": [{"alert": "TargetDown", "expr": "up == 0"}],
        },
    }))
}

/// Returns three JavaScript nodes under the `broadcast` workload.
fn user_code() -> Scenario {
    validate(&json!({
        "version": 1, "duration": "4s", "network": {"latency": "2ms"}, "workload": {"rate": 20, "stop": "2500ms"},
        "system": {"pattern": "code", "algorithm": "code_broadcast", "nodes": 3, "code": GOSSIP},
    }))
}
