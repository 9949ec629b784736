//! Prints the results, compares them with the targets ("aims" in the output), and converts them to JSON.

use netsplit_bench::Workload;
use serde_json::{Map, Value, json};

use crate::rounds::Score;
use crate::rows::{BARE, NETSPLIT, NETSPLIT_WASM, SIMCORE};
use crate::systems::System;

/// The speed that a row should reach.
struct Target {
    row: &'static str,
    /// The row to compare with. If there is none, `minimum` is in millions of events per second instead of a
    /// ratio.
    baseline: Option<&'static str>,
    /// The minimum for each workload, or `None` if that workload has no target.
    minimum: [Option<f64>; 3],
}

const TARGETS: [Target; 4] = [
    Target { row: NETSPLIT, baseline: Some(SIMCORE), minimum: [Some(2.0); 3] },
    Target { row: NETSPLIT, baseline: Some(BARE), minimum: [Some(0.5); 3] },
    Target { row: NETSPLIT_WASM, baseline: Some(NETSPLIT), minimum: [Some(0.5); 3] },
    Target { row: NETSPLIT_WASM, baseline: None, minimum: [Some(5.0), None, Some(5.0)] },
];

/// The result for one target on one workload.
pub struct Outcome {
    label: String,
    workload: Workload,
    measured: f64,
    minimum: f64,
    unit: &'static str,
}

impl Outcome {
    fn passes(&self) -> bool {
        self.measured >= self.minimum
    }
}

/// Evaluates every target whose rows were measured.
pub fn outcomes(scores: &[Score]) -> Vec<Outcome> {
    let score = |row: &str| scores.iter().find(|score| score.name == row);
    let mut outcomes = Vec::new();
    for target in &TARGETS {
        for workload in Workload::ALL {
            let Some(minimum) = target.minimum[workload as usize] else { continue };
            let Some(row_score) = score(target.row) else { continue };
            let (label, measured, unit) = match target.baseline {
                None => (target.row.to_owned(), row_score.speed(workload).ok(), " M/s"),
                Some(other) => {
                    let measured =
                        score(other).and_then(|other| row_score.speed_relative_to(other, workload));
                    (format!("{} / {other}", target.row), measured, "x")
                }
            };
            let Some(measured) = measured else { continue };
            outcomes.push(Outcome { label, workload, measured, minimum, unit });
        }
    }
    outcomes
}

/// Prints the speed of each row on each workload.
pub fn print_table(scores: &[Score]) {
    println!("Millions of events per processor-second, median round\n");
    print!("{:18}", "");
    Workload::ALL.iter().for_each(|workload| print!("{:>14}", workload.title()));
    println!();
    for score in scores {
        print!("{:18}", score.name);
        for workload in Workload::ALL {
            match score.speed(workload) {
                Ok(speed) => print!("{speed:>14.2}"),
                Err(_) => print!("{:>14}", "-"),
            }
        }
        println!();
    }
    for score in scores {
        if let Some(reason) = score.rounds.iter().find_map(|rounds| rounds.as_ref().err()) {
            println!("{}: skipped, {reason}", score.name);
        }
    }
}

/// Prints whether each target was met.
pub fn print_outcomes(outcomes: &[Outcome]) {
    println!("\nAims\n");
    for outcome in outcomes {
        let verdict = if outcome.passes() { "pass" } else { "SHORT" };
        let (title, unit) = (outcome.workload.title(), outcome.unit);
        println!(
            "{:30}{title:14}{:>8.2}{unit:4} (aim {}{unit})  {verdict}",
            outcome.label, outcome.measured, outcome.minimum
        );
    }
    let missed = outcomes.iter().filter(|outcome| !outcome.passes()).count();
    println!("\n{} of {} aims reached", outcomes.len() - missed, outcomes.len());
}

/// Prints the speed of each whole system.
pub fn print_systems(systems: &[(&System, f64)]) {
    if !systems.is_empty() {
        println!("\nWhole systems, millions of events per processor-second\n");
    }
    for (System { name, min_speed, .. }, speed) in systems {
        let verdict = if speed >= min_speed { "pass" } else { "SHORT" };
        println!("{name:30}{speed:>8.2} M/s (aim {min_speed} M/s)  {verdict}");
    }
}

/// Returns all results as JSON.
pub fn json(scores: &[Score], outcomes: &[Outcome], systems: &[(&System, f64)]) -> Value {
    let rows: Map<String, Value> = scores
        .iter()
        .map(|score| {
            let speeds = Workload::ALL.into_iter().map(|workload| {
                let value = score
                    .speed(workload)
                    .map_or_else(|reason| json!({ "skipped": reason }), |speed| json!(speed));
                (workload.title().to_owned(), value)
            });
            (score.name.to_owned(), Value::Object(speeds.collect()))
        })
        .collect();
    let aims: Vec<Value> = outcomes
        .iter()
        .map(|outcome| {
            json!({
                "what": outcome.label,
                "workload": outcome.workload.title(),
                "is": outcome.measured,
                "aim": outcome.minimum,
                "passes": outcome.passes(),
            })
        })
        .collect();
    let systems: Map<String, Value> =
        systems.iter().map(|(system, speed)| (system.name.to_owned(), json!(speed))).collect();
    json!({ "unit": "million events per processor-second", "rows": rows, "aims": aims, "systems": systems })
}
