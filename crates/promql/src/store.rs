//! [`Store`]: append-only time series that are cheap to clone.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::{Labels, METRIC_NAME};

const CHUNK_LEN: usize = 32;

/// The NaN that Prometheus reserves for staleness markers.
const STALE_BITS: u64 = 0x7ff0_0000_0000_0002;
/// A NaN that stands in for a sample that is not a plain float.
const OPAQUE_BITS: u64 = 0x7ff0_0000_0000_0003;

/// The contents of a stored sample.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Entry {
    Float(f64),
    Stale,
    /// A sample that test files can load but queries cannot read, such as a native histogram.
    Opaque,
}

impl Entry {
    fn to_bits(self) -> u64 {
        match self {
            // The payload of a computed NaN differs between targets.
            Self::Float(value) if value.is_nan() => f64::NAN.to_bits(),
            Self::Float(value) => value.to_bits(),
            Self::Stale => STALE_BITS,
            Self::Opaque => OPAQUE_BITS,
        }
    }

    fn from_bits(bits: u64) -> Self {
        match bits {
            STALE_BITS => Self::Stale,
            OPAQUE_BITS => Self::Opaque,
            _ => Self::Float(f64::from_bits(bits)),
        }
    }
}

/// Identifies a series in the store that created it, and in that store's later clones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SeriesId(u32);

/// The `(time, bits)` of up to [`CHUNK_LEN`] consecutive samples. It is never empty.
type Chunk = Arc<Vec<(i64, u64)>>;

/// A set of time series. Clones share their samples, and an append copies at most the last chunk of its series.
#[derive(Clone, Debug, Default)]
pub struct Store {
    ids: Arc<BTreeMap<Labels, SeriesId>>,
    /// The same series, by their metric names.
    metrics: Arc<BTreeMap<String, Arc<BTreeMap<Labels, SeriesId>>>>,
    series: Vec<Arc<Vec<Chunk>>>,
    first_time: Option<i64>,
    sample_count: usize,
}

impl Store {
    /// Returns the series with these labels, and creates it if necessary.
    pub fn series_id(&mut self, labels: &Labels) -> SeriesId {
        if let Some(id) = self.ids.get(labels) {
            return *id;
        }
        let id = SeriesId(self.series.len() as u32);
        Arc::make_mut(&mut self.ids).insert(labels.clone(), id);
        let metric = Arc::make_mut(&mut self.metrics).entry(labels.get(METRIC_NAME).to_owned()).or_default();
        Arc::make_mut(metric).insert(labels.clone(), id);
        self.series.push(Arc::default());
        id
    }

    /// Appends a sample. Rejects it and returns false unless it is newer than the series' last one.
    pub fn append(&mut self, id: SeriesId, time: i64, value: f64) -> bool {
        self.append_entry(id, time, Entry::Float(value))
    }

    /// [Appends](Self::append) a staleness marker, which hides the series until its next sample.
    pub fn mark_stale(&mut self, id: SeriesId, time: i64) -> bool {
        self.append_entry(id, time, Entry::Stale)
    }

    pub(crate) fn append_entry(&mut self, id: SeriesId, time: i64, entry: Entry) -> bool {
        let chunks = Arc::make_mut(&mut self.series[id.0 as usize]);
        let sample = (time, entry.to_bits());
        match chunks.last_mut() {
            Some(chunk) if chunk[chunk.len() - 1].0 >= time => return false,
            Some(chunk) if chunk.len() < CHUNK_LEN => Arc::make_mut(chunk).push(sample),
            _ => chunks.push(Arc::new(vec![sample])),
        }
        self.sample_count += 1;
        self.first_time = Some(self.first_time.map_or(time, |first| first.min(time)));
        true
    }

    /// Iterates over all series, ordered by their labels.
    pub fn series(&self) -> impl Iterator<Item = (SeriesId, &Labels)> {
        self.ids.iter().map(|(labels, id)| (*id, labels))
    }

    /// Iterates over the series of one metric, ordered by their labels.
    pub fn series_of<'a>(&'a self, metric: &str) -> impl Iterator<Item = (SeriesId, &'a Labels)> + use<'a> {
        self.metrics
            .get(metric)
            .into_iter()
            .flat_map(|series| series.iter())
            .map(|(labels, id)| (*id, labels))
    }

    /// Iterates over the metric names in alphabetical order.
    pub fn metric_names(&self) -> impl Iterator<Item = &str> {
        self.metrics.keys().map(String::as_str)
    }

    /// Returns the time of the oldest sample.
    pub(crate) fn first_time(&self) -> Option<i64> {
        self.first_time
    }

    /// Iterates over the samples from `from` to `to`, both inclusive. `None` is a staleness marker.
    pub fn samples(
        &self,
        id: SeriesId,
        from: i64,
        to: i64,
    ) -> impl DoubleEndedIterator<Item = (i64, Option<f64>)> {
        self.entries(id, from.saturating_sub(1), to).map(|(time, entry)| match entry {
            Entry::Float(value) => (time, Some(value)),
            Entry::Stale | Entry::Opaque => (time, None),
        })
    }

    /// Iterates over the samples in `(after, until]`.
    pub(crate) fn entries(
        &self,
        id: SeriesId,
        after: i64,
        until: i64,
    ) -> impl DoubleEndedIterator<Item = (i64, Entry)> {
        let chunks = &self.series[id.0 as usize];
        let count_until = |time: i64| {
            let last = chunks.partition_point(|chunk| chunk[0].0 <= time).checked_sub(1);
            last.map_or(0, |last| last * CHUNK_LEN + chunks[last].partition_point(|sample| sample.0 <= time))
        };
        (count_until(after)..count_until(until)).map(|index| {
            let (time, bits) = chunks[index / CHUNK_LEN][index % CHUNK_LEN];
            (time, Entry::from_bits(bits))
        })
    }

    /// Returns the number of samples, including staleness markers.
    pub fn sample_count(&self) -> usize {
        self.sample_count
    }

    /// Estimates the heap bytes that a clone stops sharing once every series has a new sample.
    pub fn heap_bytes(&self) -> usize {
        self.series.len() * CHUNK_LEN * size_of::<(i64, u64)>()
            + self.sample_count / CHUNK_LEN * size_of::<Chunk>()
    }
}
