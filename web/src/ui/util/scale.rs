//! Chooses round ticks and ranges for time axes.

use netsplit_lab::Nanos;
use netsplit_lab::stage::chart::round_step;

/// A hard limit on the result of [`time_ticks`].
const MAX_TIME_TICKS: usize = 64;
/// The steps between ticks on a long time axis, in minutes: from 15 s to four weeks.
const CLOCK_STEPS: [f64; 15] =
    [0.25, 0.5, 1.0, 2.0, 5.0, 10.0, 30.0, 60.0, 240.0, 480.0, 1440.0, 2880.0, 10_080.0, 20_160.0, 40_320.0];

/// Returns ticks at round times between `from` and `to`, about `max_steps` of them at most.
pub fn time_ticks(from: Nanos, to: Nanos, max_steps: usize) -> Vec<u64> {
    let range = to.saturating_sub(from) as f64;
    let minute = 60e9;
    // Steps above 10 s follow the clock (15 s, 30 s, 1 min) instead of powers of ten.
    let step = if range / max_steps.max(1) as f64 > 10e9 {
        CLOCK_STEPS
            .iter()
            .map(|minutes| minutes * minute)
            .find(|step| range / step <= max_steps as f64)
            .unwrap_or(range)
    } else {
        round_step(range, max_steps)
    }
    .max(1.0) as u64;
    let first = from.div_ceil(step) * step;
    (0..).map(|index| first + index * step).take_while(|time| *time <= to).take(MAX_TIME_TICKS).collect()
}

/// Returns the time at which the timeline's axis ends.
///
/// At first, only a small part of the run has been simulated. The axis therefore grows in round steps that
/// cover the frontier (the latest time simulated so far), a margin, and every scheduled fault.
pub fn timeline_end(frontier: u64, duration: u64, faults: &[netsplit_lab::FaultBlock]) -> u64 {
    let second = 1_000_000_000;
    // For a fault that lasts until the end of the run, showing its first second is enough.
    let scheduled = faults
        .iter()
        .map(|fault| if fault.to < duration { fault.to } else { fault.from + second })
        .max()
        .unwrap_or(0);
    let needed = (frontier + frontier / 8).max(scheduled);
    let round_ends = [2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600].map(|seconds| seconds * second);
    round_ends.into_iter().find(|end| *end >= needed).unwrap_or(duration).min(duration)
}

/// Picks the shortest window, in seconds, that holds at least 20 samples, given the time between samples. If neither
/// 10 nor 30 seconds is enough, returns 0, which stands for the whole run.
pub fn window_for_bucket(bucket_ns: u64) -> u64 {
    const MIN_SAMPLES: u64 = 20;
    let min_secs = bucket_ns / (1_000_000_000 / MIN_SAMPLES);
    [10, 30].into_iter().find(|seconds| *seconds >= min_secs).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timeline_grows_with_the_frontier() {
        let minute = 60_000_000_000;
        assert_eq!(timeline_end(0, minute, &[]), 2_000_000_000);
        assert_eq!(timeline_end(4_000_000_000, minute, &[]), 5_000_000_000);
        assert_eq!(timeline_end(59_000_000_000, minute, &[]), minute);
        assert_eq!(timeline_end(0, 500_000_000, &[]), 500_000_000);
        let late = netsplit_lab::FaultBlock { from: 12_000_000_000, to: minute, ..Default::default() };
        assert_eq!(timeline_end(0, minute, &[late]), 20_000_000_000);
    }

    #[test]
    fn time_ticks_use_round_seconds_and_minutes() {
        assert_eq!(time_ticks(0, 18_000_000_000, 9).len(), 10);
        assert_eq!(time_ticks(0, 60_000_000_000, 12)[1], 5_000_000_000);
        assert_eq!(time_ticks(0, 600_000_000_000, 10)[1], 60_000_000_000);
        assert!(time_ticks(5, 5, 4).len() <= 1);
    }
}
