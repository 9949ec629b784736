//! Fits how often a step repeats, and how many of its repetitions run at once, which is its number of *lanes*.

use super::load::{Visit, peak};
use super::order::tolerance;
use super::samples::mean_and_variance;
use super::slots::Run;
use super::steps::{in_sequence, with, with_probability};
use netsplit_scenario::design::{Step, StepKind};

/// Returns steps that repeat `step` as the runs did, but at most `limit` times.
pub(super) fn repeated(step: Step, runs: &[Run<'_>], limit: usize) -> Vec<Step> {
    let counts = |lanes: usize| -> Vec<f64> {
        runs.iter()
            .map(|run| (run.calls.len() as f64 / lanes as f64).clamp(1.0, (limit / lanes) as f64))
            .collect()
    };
    let (mut calls, mut widths) = (0, Vec::new());
    for run in runs.iter().filter(|run| run.calls.len() > 1) {
        calls += run.calls.len();
        widths.push(peak(run.calls.iter().map(|call| Visit {
            instance: 0,
            start: call.start,
            end: call.end - tolerance(call.duration()),
        })));
    }
    widths.sort_unstable();
    let lanes = widths.get(widths.len() / 2).map_or(1, |width| limit.min(*width));
    if lanes == 1 {
        return fit_counts(step, &counts(1));
    }
    // The repetitions count as all running at once if at least three quarters of them did.
    let branches = if 4 * widths.iter().sum::<usize>() >= 3 * calls {
        fit_counts(step, &counts(1))
    } else {
        // The caller limits its concurrency, as with a pool of threads.
        vec![with(in_sequence(fit_counts(step, &counts(lanes))), "repeat", lanes)]
    };
    vec![Step::group(StepKind::Parallel, branches)]
}

/// A design draws a count uniformly. Other counts become a fixed step and an occasional one, with the same mean.
fn fit_counts(step: Step, counts: &[f64]) -> Vec<Step> {
    let min = counts.iter().copied().fold(f64::MAX, f64::min).floor();
    let max = counts.iter().copied().fold(1.0, f64::max).ceil();
    let (mean, variance) = mean_and_variance(counts);
    let sampling_error = 2.0 * (variance / counts.len() as f64).sqrt();
    if (mean - min.midpoint(max)).abs() <= sampling_error.clamp(0.01 * mean, 0.1 * mean) {
        return vec![with_range(step, min, max)];
    }
    let extras: Vec<f64> = counts.iter().map(|count| count - min).filter(|extra| *extra > 0.0).collect();
    let (extra_mean, extra_variance) = mean_and_variance(&extras);
    let center = extra_mean.ceil();
    let radius = (3.0 * extra_variance).sqrt().round().min(center - 1.0).min(max - min - center);
    let extra = with_range(step.clone(), center - radius, center + radius);
    vec![with_range(step, min, min), with_probability(extra, (mean - min) / center)]
}

fn with_range(step: Step, min: f64, max: f64) -> Step {
    let step = if min > 1.0 { with(step, "repeat", min as u64) } else { step };
    if max > min { with(step, "repeat_up_to", max as u64) } else { step }
}
