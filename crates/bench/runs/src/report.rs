//! Prints the results as a table, compares them with the targets, and converts them to JSON.

use serde_json::{Value, json};
use whole_run::BASELINE;

use crate::rounds::{LONG_RUN, SHORT_RUN, Score, median};

/// The target for the median system's event rate, relative to the baseline.
const MIN_RELATIVE_RATE: f64 = 0.5;
/// The target for each system's growth in CPU time, from the short run to the long run.
const MAX_TIME_GROWTH: f64 = 12.0;
/// The target for each system's growth in peak memory.
const MAX_MEMORY_GROWTH: f64 = 10.0;

/// The median of the relative event rates, without the baseline itself.
fn median_relative_rate(scores: &[Score]) -> Option<f64> {
    median(scores.iter().filter(|score| score.name != BASELINE).map(|score| score.relative_rate))
}

/// Prints the results of one platform.
pub fn print(platform: &str, scores: &[Score]) {
    if scores.is_empty() {
        return;
    }
    println!("\n{platform}: runs of {LONG_RUN} s, and their growth from {SHORT_RUN} s\n");
    print_row(["System", "Events", "M events/s", "Relative", "Time growth", "Peak MB", "Memory growth"]);
    for score in scores {
        print_row([
            score.name,
            &format!("{:.0}", score.events),
            &format!("{:.2}", score.events_per_second / 1e6),
            &format!("{:.2}", score.relative_rate),
            &format!("{:.1}x", score.time_growth),
            &megabytes(score.peak_bytes),
            &score.memory_growth.map_or("-".to_owned(), |growth| format!("{growth:.1}x")),
        ]);
    }
    println!();
    if let Some(rate) = median_relative_rate(scores) {
        let verdict = if rate >= MIN_RELATIVE_RATE { "met" } else { "MISSED" };
        println!(
            "Event rate: median {rate:.2} of {BASELINE}. Target at least {MIN_RELATIVE_RATE}: {verdict}"
        );
    }
    print_growth("Time", MAX_TIME_GROWTH, scores, |score| Some(score.time_growth));
    print_growth("Memory", MAX_MEMORY_GROWTH, scores, |score| score.memory_growth);
}

/// Formats a size, or a dash if it is unknown.
pub fn megabytes(bytes: Option<f64>) -> String {
    bytes.map_or("-".to_owned(), |bytes| format!("{:.1}", bytes / 1e6))
}

/// Prints a name and its figures.
pub fn print_row<const N: usize>(cells: [&str; N]) {
    print!("{:22}", cells[0]);
    cells[1..].iter().for_each(|figure| print!("{figure:>14}"));
    println!();
}

fn print_growth(resource: &str, target: f64, scores: &[Score], growth: fn(&Score) -> Option<f64>) {
    let Some(median) = median(scores.iter().filter_map(growth)) else { return };
    let is_over_target = |score: &&Score| growth(score).is_some_and(|growth| growth > target);
    let names: Vec<&str> = scores.iter().filter(is_over_target).map(|score| score.name).collect();
    let verdict = if names.is_empty() { "met".to_owned() } else { format!("MISSED by {}", names.join(", ")) };
    println!("{resource} growth: median {median:.1}x. Target at most {target}x for each system: {verdict}");
}

/// The results of one platform.
pub fn to_json(scores: &[Score]) -> Value {
    let system = |score: &Score| {
        json!({
            "system": score.name,
            "events": score.events as u64,
            "events_per_second": score.events_per_second,
            "relative_rate": score.relative_rate,
            "time_growth": score.time_growth,
            "peak_bytes": score.peak_bytes,
            "memory_growth": score.memory_growth,
        })
    };
    let systems: Vec<Value> = scores.iter().map(system).collect();
    json!({ "median_relative_rate": median_relative_rate(scores), "systems": systems })
}
