//! The workload of the benchmark: a whole run of one system or design, in native code or in WebAssembly.

use std::hint::black_box;

use netsplit_lab::batch::sweep;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::report::full_report;
use netsplit_lab::scenario::{self, Duration, Mode, Scenario};
use netsplit_lab::{Experiment, default_scenario, gallery};
use netsplit_protocols::registry::{self, PATTERNS};

/// The system that the others are compared with. It also stands for all other load-balancing algorithms.
pub const BASELINE: &str = "round_robin";

const REQUESTS_PER_SECOND: f64 = 100.0;

/// The system that runs with the workbench's settings, because by default each of its messages has the whole text.
const TEXT_CRDT: &str = "crdt_text";

/// The stories that stand for designs. They cover a load balancer, caches, databases, Kafka, Kubernetes and Flink.
const DESIGNS: [&str; 4] = ["web-shop", "memcache-gutter", "orders-rollout", "clicks-billed-twice"];

/// An algorithm with its default settings, or a design from the gallery.
#[derive(Clone, Copy)]
pub struct System {
    /// The system's position in [`systems`].
    pub index: usize,
    /// The id of the algorithm or the story.
    pub name: &'static str,
    /// `None` for a design.
    pattern: Option<&'static str>,
}

/// Every system that the benchmark measures.
pub fn systems() -> Vec<System> {
    let mut systems = Vec::new();
    for pattern in PATTERNS {
        for algorithm in registry::algorithms_of(pattern) {
            if pattern.id != "load_balancing" || algorithm.id == BASELINE {
                systems.push(System { index: systems.len(), name: algorithm.id, pattern: Some(pattern.id) });
            }
        }
    }
    for name in DESIGNS {
        systems.push(System { index: systems.len(), name, pattern: None });
    }
    systems
}

impl System {
    /// Whether this is a design, whose work is counted in requests instead of events.
    pub fn is_design(self) -> bool {
        self.pattern.is_none()
    }

    /// Runs for `seconds` of simulated time, and returns the number of events, or of requests for a design.
    ///
    /// # Panics
    /// Panics if the system rejects the workload, or if the run ends early.
    pub fn run(self, seconds: u32) -> u64 {
        let duration = Duration(u64::from(seconds) * 1_000_000_000);
        match self.pattern {
            Some(pattern) => self.run_algorithm(pattern, duration),
            None => self.run_design(duration),
        }
    }

    /// Does the work of `netsplit sweep` for one seed.
    fn run_design(self, duration: Duration) -> u64 {
        let story = gallery::document(self.name).expect("the story is in the gallery");
        let story = scenario::read(story, catalog()).expect("the story is valid");
        let mut scenario = Scenario { duration, ..story.without_story() };
        scenario.faults.retain(|fault| fault.at < duration);
        scenario.actions.retain(|action| action.at < duration);
        let result = sweep::run_seed(&scenario, 1).expect("the story accepts any duration");
        ["operations.ok", "operations.failed", "operations.timed_out"]
            .iter()
            .map(|id| result.values[*id] as u64)
            .sum()
    }

    /// Does the work of `netsplit run`.
    fn run_algorithm(self, pattern: &str, duration: Duration) -> u64 {
        let mut scenario = Scenario::new(pattern, self.name);
        if self.name == TEXT_CRDT {
            scenario.system = default_scenario(pattern, self.name).system;
        }
        scenario.duration = duration;
        scenario.workload.mode = Mode::Open;
        scenario.workload.rate = REQUESTS_PER_SECOND;
        let mut experiment = Experiment::open(&scenario).expect("every system accepts an open workload");
        experiment.disable_snapshots();
        while !experiment.advance(scenario.duration.0, u64::MAX).done {}
        let report = black_box(full_report(&experiment));
        assert_eq!(report.ended, "duration", "the run of {} ended early", self.name);
        report.events
    }
}

/// Calls [`System::run`] on the system at this index of [`systems`]. `runners/runs.mjs` calls it.
#[cfg(target_family = "wasm")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub fn run_system(index: usize, seconds: u32) -> f64 {
    systems()[index].run(seconds) as f64
}
