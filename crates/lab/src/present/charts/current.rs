//! The values in the charts' headings. A chart's newest bucket would be too short for them, and too old.
//!
//! Rates and percentiles cover the last second, like the status line and the cards of a design. Levels are those at the
//! cursor, like the stage's counters.

use netsplit_sim::time::SECOND;

use crate::present::charts::{Chart, LATENCY_BY_OUTCOME};
use crate::present::presenter::presenter;
use crate::run::experiment::Experiment;
use crate::run::monitors::lost_writes::{LOST_WRITES_SERIES, values_for_picture};
use crate::run::recording::LastSecond;

/// The figures of one run at its cursor.
pub(crate) struct CurrentValues<'a> {
    experiment: &'a Experiment,
    second: LastSecond,
    levels: Vec<(&'static str, f64)>,
}

impl<'a> CurrentValues<'a> {
    pub(crate) fn new(experiment: &'a Experiment) -> Self {
        let mut levels = experiment.simulation.overview().values;
        experiment.recorder.restore_dropped_writes(&mut levels, experiment.events());
        Self { experiment, second: experiment.last_second(), levels }
    }

    /// The value of each line of the chart with this id. There may be more values than the chart has lines.
    pub(crate) fn of_chart(&self, id: &str) -> Vec<Option<f64>> {
        let second = &self.second;
        let rate = |count| (second.length > 0).then(|| second.rate(count));
        match id {
            "throughput" => vec![rate(second.ok), rate(second.failed), rate(second.timed_out)],
            "latency" => vec![second.p50, second.p99, second.p99_from_intended],
            LATENCY_BY_OUTCOME => vec![second.p99_ok, second.p99_failed],
            _ => {
                let all = self.experiment.instance().algorithm().series.iter().enumerate();
                let lines = all
                    .filter(|(_, series)| series.chart == id || series.chart.is_empty() && series.id == id);
                lines.map(|(index, _)| self.of_series(index)).collect()
            }
        }
    }

    pub(crate) fn of_charts(&self, charts: &[Chart]) -> Vec<Vec<Option<f64>>> {
        charts.iter().map(|chart| self.of_chart(&chart.id)).collect()
    }

    /// The value of the algorithm's series with this index.
    pub(crate) fn of_series(&self, index: usize) -> Option<f64> {
        let experiment = self.experiment;
        let series = &experiment.instance().algorithm().series[index];
        if let Some(value) = presenter(experiment).current_value(experiment, series.id) {
            Some(value)
        } else if series.is_counter {
            self.counter_rate(index)
        } else if series.id == LOST_WRITES_SERIES {
            Some(values_for_picture(experiment).len() as f64)
        } else {
            self.levels
                .iter()
                .find(|(id, value)| *id == series.id && value.is_finite())
                .map(|(_, value)| *value)
        }
    }

    /// The increase of a counter per second, in the second up to its latest sample. A decrease, which happens when a node
    /// restarts, counts as no change.
    fn counter_rate(&self, index: usize) -> Option<f64> {
        let recorder = &self.experiment.recorder;
        let samples = recorder.samples_between(0, self.experiment.now());
        let (earlier, recent) = samples
            .split_at(samples.len().saturating_sub(SECOND.div_ceil(recorder.sample_interval) as usize));
        // There is no rate unless the latest sample has a value.
        recent.last()?.values[index]?;
        let mut previous = earlier.last().and_then(|sample| sample.values[index]).unwrap_or(0.0);
        let mut increase = 0.0;
        for total in recent.iter().filter_map(|sample| sample.values[index]) {
            increase += (total - previous).max(0.0);
            previous = total;
        }
        Some(increase * 1e9 / (recent.len() as u64 * recorder.sample_interval) as f64)
    }
}
