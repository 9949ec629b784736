//! Fills the small chart of a board from the run's recording.

use netsplit_sim::scene::{Trend, TrendFault, TrendSample};
use netsplit_sim::time::{SECOND, TimeRange};

use crate::run::experiment::Experiment;

/// The period that the chart covers. It moves in steps, so that the curve stands still most of the time.
const PERIOD: u64 = 20 * SECOND;
const STEP: u64 = 5 * SECOND;

/// Adds the samples and the faults up to the cursor.
pub(super) fn complete(experiment: &Experiment, trend: &mut Trend) {
    let (recorder, algorithm) = (&experiment.recorder, experiment.instance().algorithm());
    let Some(series) = algorithm.series.iter().position(|series| series.id == trend.series) else { return };
    let end = (experiment.now() + 1).next_multiple_of(STEP).max(PERIOD);
    let (start, interval) = (end - PERIOD, recorder.sample_interval);
    trend.period = TimeRange { start, end };

    // Each sample is taken at the end of its interval.
    let numbers = start.div_ceil(interval).max(1)..=experiment.now() / interval;
    let sample = |number: u64| {
        let value = recorder.samples.get(number as usize - 1)?.values.get(series).copied().flatten()?;
        Some(TrendSample { time: number * interval, value })
    };
    trend.samples = numbers.filter_map(sample).collect();
    let latest = trend.samples.last().map_or(start, |sample| sample.time);
    let faults = experiment.faults();
    let visible = faults.iter().filter(|fault| !fault.no_effect && fault.from < latest && fault.to > start);
    trend.faults = visible
        .map(|fault| TrendFault { start: fault.from, end: fault.to.min(latest), name: fault.name() })
        .collect();
}
