//! Helpers that the tests of this program share.

use std::ops::Range;
use std::path::Path;

use netsplit_checker::{Event, Outcome};
use netsplit_lab::report::Verdict;
use netsplit_lab::scenario::{self, Scenario};
use netsplit_lab::{Experiment, declared, sweep};
use serde_json::Value;

pub const SECOND: u64 = 1_000_000_000;

/// The document `scenarios/NAME.json`, for a test to change before it runs.
pub fn document(name: &str) -> Value {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/faults/scenarios/{name}.json"));
    let text = std::fs::read_to_string(&file).unwrap_or_else(|error| panic!("{name}: {error}"));
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("{name}: {error}"))
}

pub fn read(document: &Value) -> Scenario {
    scenario::validate(document.clone(), declared::shared())
        .unwrap_or_else(|problems| panic!("{problems}\n{document}"))
}

pub fn open(scenario: &Scenario) -> Experiment {
    let mut x = Experiment::open(scenario).unwrap_or_else(|problems| panic!("{problems}"));
    x.keep_no_copies();
    // Otherwise the history omits requests that carry no data, which is all of load balancing.
    x.keep_calls();
    x
}

pub fn advance(x: &mut Experiment, until: u64) {
    while !x.advance(until, u64::MAX).done {}
}

/// Runs a document to its end.
pub fn run(document: &Value) -> Experiment {
    run_seed(document, read(document).seed.value())
}

/// Runs a document to its end with another seed.
pub fn run_seed(document: &Value, seed: u64) -> Experiment {
    let mut x = open(&sweep::with_seed(&read(document), seed));
    advance(&mut x, u64::MAX);
    x
}

pub fn verdict(x: &Experiment, promise: &str) -> Verdict {
    let verdicts = x.report().verdicts;
    verdicts.into_iter().find(|verdict| verdict.promise == promise).unwrap_or_else(|| panic!("no {promise}"))
}

/// An operation of the workload that has ended. Times are nanoseconds.
pub struct Completed {
    pub client: String,
    pub began: u64,
    pub ended: u64,
    pub outcome: Outcome,
}

impl Completed {
    pub fn is_ok(&self) -> bool {
        matches!(self.outcome, Outcome::Ok(_))
    }
}

/// The operations that ended within a period, in that order.
pub fn completed(x: &Experiment, period: Range<u64>) -> Vec<Completed> {
    let records = x.history().records();
    let first = records.partition_point(|record| record.time < period.start);
    let within = records[first..].iter().take_while(|record| record.time < period.end);
    within
        .filter(|record| x.history().is_load(record))
        .filter_map(|record| match record.what {
            Event::Complete { invoke, outcome } => Some(Completed {
                client: x.process_name(record.process),
                began: records[invoke].time,
                ended: record.time,
                outcome,
            }),
            Event::Invoke(_) => None,
        })
        .collect()
}

/// A figure that was measured on the real product, and how to measure it in netsplit.
pub struct Figure {
    pub experiment: &'static str,
    pub quantity: &'static str,
    /// "s", or "" for a count.
    pub unit: &'static str,
    /// The median of the real trials. Infinity stands for "never".
    pub real: f64,
    /// Measures one run, given its seed.
    pub measure: fn(u64) -> f64,
}

impl Figure {
    /// Seeds that the median is taken over.
    pub const SEEDS: u64 = 21;

    pub fn simulated(&self) -> f64 {
        let mut values: Vec<f64> = (0..Self::SEEDS).map(self.measure).collect();
        values.sort_by(f64::total_cmp);
        values[values.len() / 2]
    }

    pub fn assert_within_a_quarter(&self) {
        let (simulated, real) = (self.simulated(), self.real);
        let close = (real * 0.75..=real * 1.25).contains(&simulated);
        assert!(
            close,
            "{}, {}: {simulated} {unit} against {real} {unit}",
            self.experiment,
            self.quantity,
            unit = self.unit
        );
    }
}
