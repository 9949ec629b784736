//! Repeats the measurements and takes their medians.
//!
//! The speed of a shared machine can change by half within seconds, so each ratio compares runs that were made
//! back to back.

use whole_run::System;

use crate::platform::{Measurement, Platform};

/// The simulated time of the short run, in seconds.
pub const SHORT_RUN: u32 = 60;
/// The simulated time of the long run, in seconds.
pub const LONG_RUN: u32 = 600;

/// The median results of one system. The absolute figures are those of the long run.
pub struct Score {
    pub name: &'static str,
    pub events: f64,
    pub events_per_second: f64,
    /// The event rate divided by that of the baseline.
    pub relative_rate: f64,
    /// The CPU time of the long run divided by that of the short run.
    pub time_growth: f64,
    pub peak_bytes: Option<f64>,
    /// The peak memory of the long run divided by that of the short run.
    pub memory_growth: Option<f64>,
}

/// One system's runs in one round.
struct Round {
    short: Measurement,
    long: Measurement,
    baseline: Measurement,
}

/// Measures each of `systems` once per round.
pub fn measure(
    platform: &Platform,
    systems: &[System],
    baseline: System,
    round_count: u32,
) -> Result<Vec<Score>, String> {
    let mut rounds_by_system: Vec<Vec<Round>> = systems.iter().map(|_| Vec::new()).collect();
    for number in (1..=round_count).filter(|_| !systems.is_empty()) {
        eprintln!("bench: {}, round {number} of {round_count}", platform.name());
        for (system, rounds) in systems.iter().zip(&mut rounds_by_system) {
            let short = platform.measure(*system, SHORT_RUN)?;
            let long = platform.measure(*system, LONG_RUN)?;
            let is_baseline = system.index == baseline.index;
            let baseline = if is_baseline { long } else { platform.measure(baseline, LONG_RUN)? };
            rounds.push(Round { short, long, baseline });
        }
    }
    Ok(systems.iter().zip(&rounds_by_system).filter_map(|(system, rounds)| score(*system, rounds)).collect())
}

/// Returns `None` if there are no rounds.
fn score(system: System, rounds: &[Round]) -> Option<Score> {
    let median_of = |figure: fn(&Round) -> Option<f64>| median(rounds.iter().filter_map(figure));
    Some(Score {
        name: system.name,
        events: rounds.first()?.long.count,
        events_per_second: median_of(|round| Some(round.long.rate()))?,
        relative_rate: median_of(|round| Some(round.long.rate() / round.baseline.rate()))?,
        time_growth: median_of(|round| Some(round.long.cpu_seconds / round.short.cpu_seconds))?,
        peak_bytes: median_of(|round| round.long.peak_bytes),
        memory_growth: median_of(|round| {
            Some(round.long.peak_bytes? / round.short.peak_bytes.filter(|bytes| *bytes > 0.0)?)
        }),
    })
}

/// Returns `None` if there are no numbers.
pub fn median(numbers: impl Iterator<Item = f64>) -> Option<f64> {
    let mut sorted: Vec<f64> = numbers.collect();
    sorted.sort_by(f64::total_cmp);
    let upper = sorted.get(sorted.len() / 2)?;
    Some(upper.midpoint(sorted[(sorted.len() - 1) / 2]))
}
