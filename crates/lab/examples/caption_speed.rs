//! Measures what the live caption and the service state cost in one frame.
//!
//! ```sh
//! cargo run --release -p netsplit-lab --example caption_speed [SCENARIO_FILE…]
//! ```
//!
//! Without files, it runs each system as the workbench opens it, and crashes the leader or else the first node.

#![expect(clippy::disallowed_types, reason = "a benchmark measures wall-clock time")]

use std::error::Error;
use std::hint::black_box;
use std::time::{Duration, Instant};

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::frame::inspect_node;
use netsplit_lab::present::narration;
use netsplit_lab::scenario::{self, Fault, Scenario, Target};
use netsplit_lab::{Experiment, workbench_scenario};

const FRAMES: u32 = 100;
/// Each frame counts with the fastest of this many calls, which leaves out the host's own pauses.
const CALLS: usize = 5;
/// The crash comes after this fraction of the run.
const CRASH_DIVISOR: u64 = 8;

fn with_crash(mut scenario: Scenario) -> Result<Scenario, Box<dyn Error>> {
    let (mut run, at) = (Experiment::open(&scenario)?, scenario.duration.0 / CRASH_DIVISOR);
    run.seek(at);
    let target = Target::Node(run.leader().unwrap_or_else(|| inspect_node(&run, 0).name));
    scenario.faults.push(Fault { target, ..Fault::new(scenario::Duration(at), "crash") });
    Ok(scenario)
}

/// Returns the cost of frames that are spread evenly over the run.
fn frame_costs(scenario: &Scenario) -> Result<Vec<Duration>, Box<dyn Error>> {
    let mut run = Experiment::open(scenario)?;
    let measure = |frame: u32| {
        run.seek(scenario.duration.0 / u64::from(FRAMES) * u64::from(frame));
        let call = |_| {
            let start = Instant::now();
            // The page needs the caption once for its text, and once for the countdowns on the map.
            black_box((narration::caption(&run), narration::caption(&run), narration::service(&run)));
            start.elapsed()
        };
        (0..CALLS).map(call).min().unwrap_or_default()
    };
    Ok((1..=FRAMES).map(measure).collect())
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut runs: Vec<(String, Scenario)> = Vec::new();
    for path in std::env::args().skip(1) {
        let scenario = scenario::read(&std::fs::read_to_string(&path)?, catalog())?;
        runs.push((path, scenario));
    }
    if runs.is_empty() {
        for pattern in &catalog().patterns {
            for algorithm in pattern.offered() {
                runs.push((
                    algorithm.id.clone(),
                    with_crash(workbench_scenario(&pattern.id, &algorithm.id))?,
                ));
            }
        }
    }
    println!("{:>9} {:>9}", "mean (µs)", "max (µs)");
    for (name, scenario) in runs {
        let costs = frame_costs(&scenario)?;
        let (mean, max) =
            (costs.iter().sum::<Duration>() / FRAMES, costs.into_iter().max().unwrap_or_default());
        println!("{:>9} {:>9}  {name}", mean.as_micros(), max.as_micros());
    }
    Ok(())
}
