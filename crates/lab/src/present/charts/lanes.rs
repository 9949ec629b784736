//! Builds the lanes below the timeline. A lane shows either *bands*, which are periods with a label such as
//! the current leader, or *amounts*, which are one number per time bucket.

use netsplit_sim::declare::Layout;
use netsplit_sim::view::LaneBand;

use crate::i18n::labeled::Labeled;
use crate::i18n::{labels, text};
use crate::present::charts::{AmountLane, Band};
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::recording::bands::Period;
use crate::run::recording::metrics::Bucket;
use crate::run::recording::recorder::SAMPLES_PER_BUCKET;
use crate::run::recording::records::Sample;

/// The id of the lane that counts failed operations.
const FAILURES_LANE: &str = "failures";

/// Returns the recorded bands. Those that are still open end at the frontier.
pub(crate) fn bands(experiment: &Experiment) -> Vec<Band> {
    let band = |Period { report: LaneBand { lane, label, hue }, from, to }: &Period| Band {
        lane: (*lane).to_owned(),
        label: text::render_localized(label.clone()),
        hue: *hue,
        from: *from,
        to: to.unwrap_or(experiment.time_travel.frontier.now),
    };
    experiment.recorder.bands.periods.iter().map(band).collect()
}

/// Builds the lanes that show amounts: the system's own series, the queued requests if the system has a tiered
/// layout, and the failed operations.
pub(crate) fn amounts(experiment: &Experiment) -> Vec<AmountLane> {
    let algorithm = experiment.instance().algorithm();
    let metrics = experiment.recorder.metrics();
    let bucket = metrics.bucket_width;
    let samples_by_bucket = || experiment.recorder.samples.chunks(SAMPLES_PER_BUCKET as usize);

    let series_lane = |id: &&str| {
        let index = algorithm.series.iter().position(|series| series.id == *id)?;
        let value = |sample: &Sample| sample.values.get(index).copied().flatten();
        // Round up, so that a small value remains visible.
        let peak = |samples: &[Sample]| samples.iter().filter_map(value).fold(0.0, f64::max).ceil() as u64;
        let values = samples_by_bucket().map(peak).collect();
        // The lane has no label of its own, so this falls back to the name of the series.
        let label = labels::lane(algorithm, id);
        Some(AmountLane { lane: (*id).to_owned(), label, bucket, values, gauge: true })
    };
    let common_lane = |id: &str, values, gauge| {
        let label = text::translate(&format!("lane-{id}"), &[]);
        AmountLane { lane: id.to_owned(), label, bucket, values, gauge }
    };

    // A node's load includes the jobs in service, so only the excess over its workers is queued.
    let queued = |sample: &Sample| -> u64 {
        let nodes = experiment.simulation.core().meta.iter().zip(&sample.load);
        let servers = nodes.filter(|(meta, _)| meta.workers > 0);
        servers.map(|(meta, load)| u64::from(load.saturating_sub(meta.workers))).sum()
    };
    let peak_queued = |samples: &[Sample]| samples.iter().map(queued).max().unwrap_or(0);
    let has_tiers = algorithm.layout == Layout::Tiers;
    let queues =
        has_tiers.then(|| common_lane("queues", samples_by_bucket().map(peak_queued).collect(), true));

    let failed = |bucket: &Bucket| bucket.failed + bucket.timed_out;
    let failures =
        common_lane(FAILURES_LANE, metrics.buckets.iter().map(|bucket| failed(bucket)).collect(), false);
    algorithm.timeline_series.iter().filter_map(series_lane).chain(queues).chain([failures]).collect()
}

impl Instance {
    /// The ids of the timeline lanes that the system draws bands on.
    pub fn lanes(&self) -> Vec<Labeled<String>> {
        let algorithm = self.algorithm();
        algorithm
            .lanes
            .iter()
            .map(|lane| Labeled { value: (*lane).to_owned(), label: labels::lane(algorithm, lane) })
            .collect()
    }
}

impl AmountLane {
    /// Whether this lane counts failed operations.
    pub fn is_failures(&self) -> bool {
        self.lane == FAILURES_LANE
    }
}
