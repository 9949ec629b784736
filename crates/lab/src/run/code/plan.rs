//! [`TestPlan`]: a test in Maelstrom's terms, and the scenario that runs it.
//!
//! The defaults are those of `src/maelstrom/core.clj` in jepsen-io/maelstrom.

use std::fmt;
use std::ops::RangeInclusive;

use netsplit_protocols::systems::maelstrom::workload::FINAL_READ_DELAY;
use netsplit_protocols::systems::maelstrom::{DEFAULT_NODES, MAX_NODES, record_of};
use netsplit_scenario::{Code, Distribution, Duration, Params, Scenario, Seed, code, limits};
use netsplit_sim::declare::Kind;
use netsplit_sim::time::{MILLISECOND, SECOND};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::options::{self, Concurrency, LatencyDist, Nemesis};
use super::{MAX_OPERATIONS, Topology, Workload, nemesis, settle_time};
use crate::catalog::declarations::catalog;
use crate::run::checker::code::consistency_params;

/// The clients wait for this long, so that real processes can answer `init` first.
const WORKLOAD_START: Duration = Duration::from_millis(1);
const MAX_SECONDS: f64 = 3_600.0;
/// Keeps the nemeses' faults within the limits of a document.
const MAX_NEMESIS_INTERVALS: f64 = 600.0;

/// The options of one test. In JSON, only `workload` is required.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TestPlan {
    /// The workload that the clients run.
    #[serde(with = "options::workload")]
    pub workload: Workload,
    /// The number of nodes that run the program.
    #[serde(default = "default_node_count")]
    pub node_count: u32,
    /// How long the clients send requests, in seconds.
    #[serde(default = "default_time_limit")]
    pub time_limit: f64,
    /// The requests per second of all clients together.
    #[serde(default = "default_rate")]
    pub rate: f64,
    /// The number of clients. The default is one per node, or two for `lin-kv`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub concurrency: Option<Concurrency>,
    /// The mean latency between nodes, in milliseconds.
    #[serde(default)]
    pub latency: f64,
    /// The distribution of that latency.
    #[serde(default)]
    pub latency_dist: LatencyDist,
    /// The neighbors that the broadcast workload suggests.
    #[serde(default = "default_topology", with = "options::topology")]
    pub topology: Topology,
    /// The kinds of fault to inject.
    #[serde(default)]
    pub nemeses: Vec<Nemesis>,
    /// The mean length of a fault, and of the time between two faults of one kind, in seconds.
    #[serde(default = "default_nemesis_interval")]
    pub nemesis_interval: f64,
    /// The fraction of requests that must succeed. In JSON, `"total"` means 1.
    #[serde(default, deserialize_with = "options::availability", skip_serializing_if = "Option::is_none")]
    pub availability: Option<f64>,
    /// The models that transactions must satisfy, such as `read-committed`. The default is `strict-serializable`.
    #[serde(default)]
    pub consistency_models: Vec<String>,
    /// The number of keys in use at a time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key_count: Option<u32>,
    /// The most operations in a transaction.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_txn_length: Option<u32>,
    /// The number of writes after which a key is replaced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_writes_per_key: Option<u32>,
    /// The time between the time limit and the final reads, in seconds.
    #[serde(default = "default_recovery_time")]
    pub recovery_time: f64,
    /// The seed of all randomness.
    #[serde(default = "default_seed")]
    pub seed: u64,
}

fn default_node_count() -> u32 {
    DEFAULT_NODES
}
fn default_time_limit() -> f64 {
    60.0
}
fn default_rate() -> f64 {
    code::DEFAULT_RATE
}
fn default_topology() -> Topology {
    Topology::Grid
}
fn default_nemesis_interval() -> f64 {
    10.0
}
fn default_recovery_time() -> f64 {
    FINAL_READ_DELAY as f64 / SECOND as f64
}
fn default_seed() -> u64 {
    Seed::default().value()
}

/// An option of a [`TestPlan`] that cannot be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlanError {
    /// The name of the field, such as `node_count`.
    pub field: &'static str,
    /// The problem, such as "must be between 1 and 100, but is 0".
    pub message: String,
}

impl fmt::Display for PlanError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.field, self.message)
    }
}

impl std::error::Error for PlanError {}

fn check_range(field: &'static str, value: f64, range: RangeInclusive<f64>) -> Result<(), PlanError> {
    if range.contains(&value) {
        return Ok(());
    }
    let message = format!("must be between {} and {}, but is {value}", range.start(), range.end());
    Err(PlanError { field, message })
}

pub(super) fn seconds(value: f64) -> Duration {
    Duration((value * SECOND as f64).round() as u64)
}

impl TestPlan {
    /// Creates a plan with the defaults.
    pub fn new(workload: Workload) -> Self {
        Self {
            workload,
            node_count: default_node_count(),
            time_limit: default_time_limit(),
            rate: default_rate(),
            concurrency: None,
            latency: 0.0,
            latency_dist: LatencyDist::default(),
            topology: default_topology(),
            nemeses: Vec::new(),
            nemesis_interval: default_nemesis_interval(),
            availability: None,
            consistency_models: Vec::new(),
            key_count: None,
            max_txn_length: None,
            max_writes_per_key: None,
            recovery_time: default_recovery_time(),
            seed: default_seed(),
        }
    }

    /// Checks that every option is within its bounds.
    ///
    /// # Errors
    /// Returns the first option that is not.
    pub fn validate(&self) -> Result<(), PlanError> {
        check_range("node_count", self.node_count.into(), 1.0..=MAX_NODES.into())?;
        check_range("time_limit", self.time_limit, 0.01..=MAX_SECONDS)?;
        check_range("rate", self.rate, 0.0..=(MAX_OPERATIONS / self.time_limit.max(1.0)).floor())?;
        check_range("concurrency", self.client_count().into(), 1.0..=limits::CLIENTS.into())?;
        check_range("latency", self.latency, 0.0..=10_000.0)?;
        let min_interval = (self.time_limit / MAX_NEMESIS_INTERVALS * 1e3).ceil() / 1e3;
        check_range("nemesis_interval", self.nemesis_interval, min_interval..=MAX_SECONDS)?;
        check_range("availability", self.availability.unwrap_or(0.0), 0.0..=1.0)?;
        check_range("recovery_time", self.recovery_time, 0.0..=MAX_SECONDS)?;
        for (field, count) in self.counts() {
            let declared = record_of(self.workload).params.iter().find(|param| param.id == field);
            if let (Some(count), Some(Kind::Int { max, .. })) = (count, declared.map(|param| param.kind)) {
                check_range(field, count.into(), 1.0..=max as f64)?;
            }
        }
        self.consistency_params().map(drop)
    }

    /// Returns the scenario that tests `code`. The plan must be [valid](Self::validate).
    pub fn scenario(&self, code: &Code) -> Scenario {
        let mut scenario = self.scenario_without_code();
        scenario.system.code = Some(code.clone().into());
        scenario
    }

    /// Like [`Self::scenario`], for nodes that run outside netsplit.
    pub fn scenario_without_code(&self) -> Scenario {
        let mut scenario = Scenario::new(code::PATTERN, self.workload.algorithm_id());
        let stop = seconds(self.time_limit);
        scenario.seed = Seed::from_value(self.seed);
        scenario.system.params = self.params();
        catalog().leave_out_defaults(&mut scenario);
        scenario.system.nodes = Some(self.node_count);
        scenario.network.latency = self.latency_distribution();
        scenario.workload.clients = self.client_count();
        scenario.workload.rate = self.rate;
        scenario.workload.start = WORKLOAD_START;
        scenario.workload.stop = Some(stop);
        scenario.duration = Duration(stop.0.saturating_add(settle_time(&scenario)));
        scenario.faults = nemesis::faults(self);
        scenario
    }

    fn client_count(&self) -> u32 {
        let per_node = if self.workload == Workload::LinKv { 2 } else { 1 };
        match self.concurrency.unwrap_or(Concurrency::PerNode(per_node)) {
            Concurrency::Total(count) => count,
            Concurrency::PerNode(count) => count.saturating_mul(self.node_count),
        }
    }

    fn counts(&self) -> [(&'static str, Option<u32>); 3] {
        [
            ("key_count", self.key_count),
            ("max_txn_length", self.max_txn_length),
            ("max_writes_per_key", self.max_writes_per_key),
        ]
    }

    fn consistency_params(&self) -> Result<Vec<(&'static str, &'static str)>, PlanError> {
        if self.consistency_models.is_empty() {
            return Ok(Vec::new());
        }
        consistency_params(&self.consistency_models)
            .map_err(|message| PlanError { field: "consistency_models", message })
    }

    /// As in Maelstrom, an option that does not apply to the workload is ignored.
    fn params(&self) -> Params {
        let mut values: Vec<(&str, Value)> = vec![
            ("topology", options::topology::name(self.topology).into()),
            ("availability", self.availability.into()),
            ("recovery_time", seconds(self.recovery_time).to_string().into()),
        ];
        values.extend(self.counts().map(|(id, count)| (id, count.into())));
        values.extend(self.consistency_params().into_iter().flatten().map(|(id, model)| (id, model.into())));
        let mut params = Params::new();
        for (id, value) in values {
            if !value.is_null() && record_of(self.workload).params.iter().any(|param| param.id == id) {
                params.insert(id.to_owned(), value);
            }
        }
        params
    }

    /// Returns the delay that Maelstrom gives a message with a constant `--latency` of this many milliseconds.
    ///
    /// Its receiver sleeps for the remaining time, rounded down to whole milliseconds (`recv!` in `net.clj`). Some
    /// time has always passed by then, so 10 ms become 9 ms. Latencies of up to 1 ms are left as they are.
    pub fn maelstrom_delay(latency: f64) -> f64 {
        if latency > 1.0 { latency.ceil() - 1.0 } else { latency }
    }

    fn latency_distribution(&self) -> Distribution {
        let mean = Duration((self.latency * MILLISECOND as f64).round() as u64);
        match self.latency_dist {
            LatencyDist::Uniform if mean.0 > 0 => {
                Distribution::Uniform { min: Duration::ZERO, max: Duration(mean.0.saturating_mul(2)) }
            }
            LatencyDist::Exponential if mean.0 > 0 => Distribution::Exponential { mean },
            _ => Distribution::Constant(mean),
        }
    }
}
