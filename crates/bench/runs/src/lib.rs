//! The workload of the benchmark: a whole run of one system, in native code or in WebAssembly.

use std::hint::black_box;

use netsplit_lab::Experiment;
use netsplit_lab::scenario::{Duration, Mode, Scenario};
use netsplit_protocols::registry::{self, ALL_PATTERNS};

/// The system that the others are compared with. It also stands for all other load-balancing algorithms.
pub const BASELINE: &str = "round_robin";

const REQUESTS_PER_SECOND: f64 = 100.0;

/// An algorithm with its default settings.
#[derive(Clone, Copy)]
pub struct System {
    /// The system's position in [`systems`].
    pub index: usize,
    /// The id of the algorithm.
    pub name: &'static str,
    pattern: &'static str,
}

/// Every system that the benchmark measures.
#[must_use]
pub fn systems() -> Vec<System> {
    let mut systems = Vec::new();
    for pattern in ALL_PATTERNS {
        for algorithm in registry::algorithms_of(pattern) {
            if pattern.id != "load_balancing" || algorithm.id == BASELINE {
                systems.push(System { index: systems.len(), name: algorithm.id, pattern: pattern.id });
            }
        }
    }
    systems
}

impl System {
    /// Does the work of `netsplit run` for `seconds` of simulated time, and returns the number of events.
    ///
    /// # Panics
    /// Panics if the system rejects the workload, or if the run ends early.
    #[must_use]
    pub fn run(self, seconds: u32) -> u64 {
        let mut scenario = Scenario::new(self.pattern, self.name);
        scenario.duration = Duration(u64::from(seconds) * 1_000_000_000);
        scenario.workload.mode = Mode::Open;
        scenario.workload.rate = REQUESTS_PER_SECOND;
        let mut experiment = Experiment::open(&scenario).expect("every system accepts an open workload");
        experiment.disable_snapshots();
        while !experiment.advance(scenario.duration.0, u64::MAX).done {}
        let report = black_box(experiment.full_report());
        assert_eq!(report.ended, "duration", "the run of {} ended early", self.name);
        report.events
    }
}

/// Runs the system at this index of [`systems`], and returns the number of events. `runners/runs.mjs` calls it.
#[cfg(target_family = "wasm")]
#[wasm_bindgen::prelude::wasm_bindgen]
#[must_use]
pub fn run_system(index: usize, seconds: u32) -> f64 {
    systems()[index].run(seconds) as f64
}
