//! Builds and runs the tests' scenarios.

use std::ops::Range;

use netsplit_lab::Experiment;
use netsplit_sim::time::SECOND;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// Returns a cluster with little traffic. It has a single etcd member, which keeps long runs cheap.
pub fn cluster(workers: u32, params: &Value) -> Value {
    let document = json!({
        "version": 1, "seed": 1, "duration": "1h",
        "system": {"algorithm": "kubernetes", "nodes": workers, "params": {"etcd_members": 1}},
        "network": {"latency": "1ms"},
        "workload": {"clients": 1, "mode": "open", "rate": 20, "timeout": "1s", "retries": 0, "stop": "90s"},
    });
    documents::with_params(document, params)
}

pub struct Run(pub Experiment);

impl Run {
    pub fn new(mut document: Value, faults: Value, actions: Value) -> Self {
        document["faults"] = faults;
        document["actions"] = actions;
        Self(documents::open(&document))
    }

    /// Continues up to this second, and checks that no guarantee is broken.
    pub fn at(&mut self, second: u64) -> &Self {
        documents::advance(&mut self.0, second * SECOND);
        results::assert_no_broken_promise(&self.0);
        self
    }

    pub fn metrics<const N: usize>(&self, ids: [&str; N]) -> [u64; N] {
        let metrics = self.0.report().metrics.system_series;
        ids.map(|id| metrics[id] as u64)
    }

    pub fn failures(&self, seconds: Range<u64>) -> usize {
        results::successes_and_failures(&self.0, seconds).1
    }

    pub fn failure_percent(&self, seconds: Range<u64>) -> u64 {
        let (successes, failures) = results::successes_and_failures(&self.0, seconds);
        (100.0 * failures as f64 / (successes + failures) as f64).round() as u64
    }

    /// Returns the second of each log entry that contains `text`.
    pub fn logged(&self, text: &str) -> Vec<u64> {
        let entries = self.0.event_log().entries(0, usize::MAX).into_iter();
        entries.filter(|entry| entry.sentence.contains(text)).map(|entry| entry.time / SECOND).collect()
    }

    pub fn keeps(&self, promise: &str) -> bool {
        results::verdict(&self.0, promise).number == 0
    }
}
