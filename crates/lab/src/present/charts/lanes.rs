//! The lanes below the timeline: bands, such as who leads, and amounts, such as failures per bucket.

use netsplit_sim::declare::Layout;

use crate::i18n::phrase::phrase;
use crate::i18n::{labels, text};
use crate::present::charts::{AmountLane, Band};
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::recording::metrics::Bucket;
use crate::run::recording::recorder::SAMPLES_PER_BUCKET;
use crate::run::recording::records::Sample;

/// The id of the lane that counts failed operations.
const FAILURES_LANE: &str = "failures";

pub(crate) fn bands(x: &Experiment) -> Vec<Band> {
    let mut bands: Vec<Band> = Vec::new();
    // A band is seen at a sample: it began since the sample before.
    let tick = x.recorder.sample_interval;
    let changes = &x.recorder.band_changes;
    let mut open: Vec<usize> = Vec::new();
    for (at, (time, now)) in changes.iter().enumerate() {
        let from = if at == 0 { time.saturating_sub(tick) } else { *time };
        let mut still = Vec::new();
        for (lane, label, hue) in now {
            let same = |index: &&usize| {
                let band = &bands[**index];
                band.lane == *lane && band.label == *label && band.hue == *hue
            };
            match open.iter().find(same) {
                Some(index) => still.push(*index),
                None => {
                    let (lane, label) = ((*lane).to_owned(), label.clone());
                    bands.push(Band { lane, label, hue: *hue, from, to: from });
                    still.push(bands.len() - 1);
                }
            }
        }
        let to = changes.get(at + 1).map_or(x.time_travel.frontier.now, |(next, _)| *next);
        for index in &still {
            bands[*index].to = to;
        }
        open = still;
    }
    bands.iter_mut().for_each(|band| band.label = phrase(&band.label));
    bands
}

/// What the lanes of every algorithm show: how much work waits, where backends have queues, and how many operations
/// failed.
pub(crate) fn amounts(x: &Experiment) -> Vec<AmountLane> {
    let bucket = x.recorder.metrics().bucket_width;
    let lane = |lane: &str, values| {
        let label = text::translate(&format!("lane-{lane}"), &[]);
        AmountLane { lane: lane.to_owned(), label, bucket, values, gauge: false }
    };
    let series = |id: &&str| {
        let at = x.instance().algorithm().series.iter().position(|series| series.id == *id)?;
        let value = |sample: &Sample| sample.values.get(at).copied().flatten();
        // A little is more than nothing.
        let most = |samples: &[Sample]| samples.iter().filter_map(value).fold(0.0, f64::max).ceil() as u64;
        let values = x.recorder.samples.chunks(SAMPLES_PER_BUCKET as usize).map(most).collect();
        let label = labels::lane(x.instance().algorithm(), (*id, ""));
        Some(AmountLane { lane: (*id).to_owned(), label, bucket, values, gauge: true })
    };
    let waiting = |sample: &Sample| -> u64 {
        let servers = x.simulation.core().meta.iter().zip(&sample.load).filter(|(meta, _)| meta.workers > 0);
        servers.map(|(meta, load)| u64::from(load.saturating_sub(meta.workers))).sum()
    };
    let most = |samples: &[Sample]| samples.iter().map(waiting).max().unwrap_or(0);
    let tiers = x.instance().algorithm().layout == Layout::Tiers;
    let queues = tiers
        .then(|| lane("queues", x.recorder.samples.chunks(SAMPLES_PER_BUCKET as usize).map(most).collect()));
    let failed = |bucket: &Bucket| bucket.failed + bucket.timed_out;
    let failures =
        lane(FAILURES_LANE, x.recorder.metrics().buckets.iter().map(|bucket| failed(bucket)).collect());
    x.instance().algorithm().amounts.iter().filter_map(series).chain(queues).chain([failures]).collect()
}

impl Instance {
    /// The timeline lanes that the system draws bands on, as (id, label).
    #[must_use]
    pub fn lanes(&self) -> Vec<(String, String)> {
        let algorithm = self.algorithm();
        algorithm.lanes.iter().map(|lane| (lane.0.to_owned(), labels::lane(algorithm, *lane))).collect()
    }
}

impl AmountLane {
    /// Whether this lane counts failed operations.
    #[must_use]
    pub fn is_failures(&self) -> bool {
        self.lane == FAILURES_LANE
    }
}
