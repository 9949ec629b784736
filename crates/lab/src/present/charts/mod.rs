//! Time series of a run: charts, plots against theory, and the lanes below the timeline.
//!
//! Time is divided into equal *buckets*, and a series has one value per bucket.
//!
//! The *cursor* is the current position in the run, and the *frontier* is the furthest time that has been
//! simulated. They differ after a rewind.

pub(crate) mod current;
mod lanes;
mod series;

use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};
use serde_tuple::{Deserialize_tuple, Serialize_tuple};

use crate::present::charts::current::CurrentValues;
use crate::present::presenter::presenter;
use crate::run::experiment::Experiment;

/// The id of the chart with the p99 latency of successes and of failures.
const LATENCY_BY_OUTCOME: &str = "latency_by_outcome";

/// One or more lines over a shared time axis.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Chart {
    /// "throughput", "latency", "latency_by_outcome", "queues", or an id that the algorithm declares.
    pub id: String,
    /// The chart's title.
    pub label: String,
    /// The unit of the values. May be empty.
    pub unit: String,
    /// Width of a bucket.
    pub bucket: Nanos,
    pub lines: Vec<ChartLine>,
    /// Whether to use a logarithmic y-axis.
    pub log: bool,
}

impl Chart {
    /// Returns whether the line with this index is about operations that failed or timed out.
    pub fn is_failure_line(&self, index: usize) -> bool {
        // The throughput chart's lines are the successful, failed and timed-out operations, in that order.
        // Those of the other chart are the successes and the failures.
        (self.id == "throughput" || self.id == LATENCY_BY_OUTCOME) && index > 0
    }
}

/// One line of a [`Chart`].
#[derive(Clone, Debug, PartialEq, Serialize_tuple, Deserialize_tuple)]
pub struct ChartLine {
    pub label: String,
    /// Its value in each bucket. That is `None`, never NaN, if nothing was measured.
    pub values: Vec<Option<f64>>,
}

/// One series plotted against another up to the cursor, with the curve that theory predicts.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Plot {
    /// The id that the algorithm declares for the plot.
    pub id: String,
    /// The label of the y-axis.
    pub label: String,
    /// The label of the x-axis.
    #[serde(rename = "along")]
    pub x_label: String,
    /// The name of the theoretical curve.
    pub theory: String,
    /// The measured `(x, y)` points in time order. `y` is a fraction between 0 and 1.
    #[serde(rename = "run")]
    pub measured: Vec<(f64, f64)>,
    /// The `(x, y)` points of the theoretical curve, from 0 to the right edge.
    pub expected: Vec<(f64, f64)>,
}

/// A labeled period on a timeline lane, such as one node's time as leader.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Band {
    /// The lane's id.
    pub lane: String,
    /// The text inside the band.
    pub label: String,
    /// The hue class, which selects the band's color.
    pub hue: u32,
    /// The start time.
    pub from: Nanos,
    /// The end time.
    pub to: Nanos,
}

/// A timeline lane that shows a count or a level for each bucket since the start of the run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct AmountLane {
    /// The lane's id: "queues", "failures", or the id of one of the algorithm's series.
    pub lane: String,
    /// The text beside the lane.
    pub label: String,
    /// Width of a bucket.
    pub bucket: Nanos,
    /// The value per bucket: the maximum level for a gauge, otherwise the count.
    pub values: Vec<u64>,
    /// Whether the values are levels rather than counts.
    #[serde(default)]
    pub gauge: bool,
}

/// An experiment's measurements over time. Returned by [`Experiment::time_series`].
#[derive(Clone, Copy)]
pub struct TimeSeries<'a> {
    pub(super) experiment: &'a Experiment,
}

impl TimeSeries<'_> {
    /// Returns the charts, up to the frontier.
    pub fn charts(&self) -> Vec<Chart> {
        series::charts(self.experiment)
    }

    /// Returns the charts of goodput, errors and p99 latency by endpoint, each with its lines' values at the cursor.
    /// There are none unless the users of a design ask for several endpoints.
    pub fn endpoint_charts(&self) -> Vec<(Chart, Vec<Option<f64>>)> {
        presenter(self.experiment).endpoint_charts(self.experiment)
    }

    /// Returns the value of each line of each of the run's `charts` at the cursor. Rates and percentiles cover the
    /// [last second](Experiment::last_second). The chart of queue lengths has no values.
    pub fn current_values(&self, charts: &[Chart]) -> Vec<Vec<Option<f64>>> {
        CurrentValues::new(self.experiment).of_charts(charts)
    }

    /// Returns the bands of all timeline lanes, up to the frontier.
    pub fn bands(&self) -> Vec<Band> {
        lanes::bands(self.experiment)
    }

    /// Returns the lanes that show counts and levels, up to the frontier.
    pub fn amounts(&self) -> Vec<AmountLane> {
        lanes::amounts(self.experiment)
    }

    /// Returns the algorithm's plots against theory, up to the cursor.
    pub fn plots(&self) -> Vec<Plot> {
        series::plots(self.experiment)
    }
}
