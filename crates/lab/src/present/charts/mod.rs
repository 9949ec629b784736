//! Time series of a run: charts, plots against theory, and the lanes below the timeline.

mod lanes;
mod series;

use serde::{Deserialize, Serialize};

use crate::run::experiment::Experiment;
use crate::run::recording::recorder::SAMPLES_PER_BUCKET;

/// A chart: several lines over one time axis, equal buckets.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Chart {
    /// Id ("throughput", "latency", "queues", or the algorithm's own).
    pub id: String,
    /// Title.
    pub label: String,
    /// Unit.
    pub unit: String,
    /// Width of a bucket (ns).
    pub bucket: u64,
    /// (label, one value a bucket; NaN-free: `None` where nothing was measured).
    pub lines: Vec<(String, Vec<Option<f64>>)>,
    /// Draw on a logarithmic axis.
    pub log: bool,
}

/// Two measures against each other, up to the cursor, beside what theory says of them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Plot {
    /// Id.
    pub id: String,
    /// What is drawn upwards.
    pub label: String,
    /// What is drawn to the right.
    pub along: String,
    /// What the theory is called.
    pub theory: String,
    /// The run's way: (to the right, upwards), a share of 1.
    pub run: Vec<(f64, f64)>,
    /// The theory's line, from 0 to the right edge.
    pub expected: Vec<(f64, f64)>,
}

/// A band on a lane of the time line (who led when).
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Band {
    /// Lane id.
    pub lane: String,
    /// Printed in it.
    pub label: String,
    /// Hue class.
    pub hue: u32,
    /// From (ns).
    pub from: u64,
    /// To (ns).
    pub to: u64,
}

/// An amount on a lane of the time line, in equal buckets from the run's start: how often something happened, or how much of
/// something there was.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct AmountLane {
    /// Lane id ("queues", "failures").
    pub lane: String,
    /// Printed beside it.
    pub label: String,
    /// Width of a bucket (ns).
    pub bucket: u64,
    /// The most in each bucket, or how many.
    pub values: Vec<u64>,
    /// It says how much there was: the newest value counts.
    #[serde(default)]
    pub gauge: bool,
}

/// An experiment's measurements over time. Returned by [`Experiment::time_series`].
#[derive(Clone, Copy)]
pub struct TimeSeries<'a> {
    experiment: &'a Experiment,
}

impl Experiment {
    /// The charts, plots and timeline lanes of the run.
    #[must_use]
    pub fn time_series(&self) -> TimeSeries<'_> {
        TimeSeries { experiment: self }
    }
}

impl TimeSeries<'_> {
    /// The charts, up to the frontier.
    #[must_use]
    pub fn charts(&self) -> Vec<Chart> {
        series::charts(self.experiment)
    }

    /// The bands on the lanes, up to the frontier.
    #[must_use]
    pub fn bands(&self) -> Vec<Band> {
        lanes::bands(self.experiment)
    }

    /// The amounts on further lanes, up to the frontier.
    #[must_use]
    pub fn amounts(&self) -> Vec<AmountLane> {
        lanes::amounts(self.experiment)
    }

    /// Measures against each other, up to the cursor.
    #[must_use]
    pub fn plots(&self) -> Vec<Plot> {
        series::plots(self.experiment)
    }
}

impl TimeSeries<'_> {
    /// What a number was in each of the last so many complete windows before the cursor: a series of the algorithm by its id,
    /// "ok" (answers per second), or else the 99th percentile of latency (ms). Windows without a value are left out.
    #[must_use]
    pub fn recent_values(&self, number: &str, most: usize) -> Vec<f64> {
        let metrics = self.experiment.recorder.metrics();
        let series =
            self.experiment.instance().algorithm().series.iter().position(|series| series.id == number);
        let complete = (self.experiment.now() / metrics.bucket_width) as usize;
        let value = |at: usize| {
            if let Some(series) = series {
                // Where it stood at the window's end.
                let last = (at + 1) * SAMPLES_PER_BUCKET as usize - 1;
                return *self.experiment.recorder.samples.get(last)?.values.get(series)?;
            }
            let window = metrics.buckets.get(at);
            if number == "ok" {
                return Some(window.map_or(0, |window| window.ok) as f64 * 1e9 / metrics.bucket_width as f64);
            }
            self.experiment.recorder.p99(at)
        };
        (complete.saturating_sub(most)..complete).filter_map(value).collect()
    }
}
