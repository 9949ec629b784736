//! Measures designs. Their speed is in requests, because a design counts only the events of its users and services.

use serde_json::{Value, json};
use whole_run::System;

use crate::platform::Platform;
use crate::report::{megabytes, print_row};
use crate::rounds::{LONG_RUN, median};

/// Prints the median results of `round_count` runs of each design, and returns them as JSON.
pub fn measure(platform: &Platform, designs: &[System], round_count: u32) -> Result<Value, String> {
    if !designs.is_empty() {
        println!("\n{}: designs, one seed of a sweep over {LONG_RUN} s\n", platform.name());
        print_row(["Design", "Requests", "Requests/s", "Peak MB"]);
    }
    let mut results = Vec::new();
    for design in designs {
        let runs: Vec<_> =
            (0..round_count).map(|_| platform.measure(*design, LONG_RUN)).collect::<Result<_, _>>()?;
        let Some(rate) = median(runs.iter().map(|run| run.rate())) else { continue };
        let (requests, peak_bytes) =
            (runs[0].count as u64, median(runs.iter().filter_map(|run| run.peak_bytes)));
        print_row([design.name, &requests.to_string(), &format!("{rate:.0}"), &megabytes(peak_bytes)]);
        results.push(json!({
            "design": design.name,
            "requests": requests,
            "requests_per_second": rate,
            "peak_bytes": peak_bytes,
        }));
    }
    Ok(results.into())
}
