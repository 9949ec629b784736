//! The on-disk state of brokers, controllers and consumers.

use std::sync::Arc;

use netsplit_sim::node::{NodeId, Storage};
use netsplit_sim::small::Map;

use super::log::{Batch, Log};
use super::metadata::Entry;

/// Processed offset ranges (start, end) by partition. A range that was processed twice appears twice.
pub(crate) type Spans = Map<u32, Vec<(u64, u64)>>;

/// A node's files.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// Whether a broker has initialized the log directory.
    pub(crate) formatted: bool,
    /// A broker's logs, by partition.
    pub(crate) logs: Map<u32, Log>,
    /// A broker's checkpoints (`replication-offset-checkpoint`), as `(partition, high watermark)`.
    pub(crate) highs: Vec<(u32, u64)>,
    /// A controller's epoch and vote (`quorum-state`).
    pub(crate) vote: (u32, Option<NodeId>),
    pub(crate) entries: Vec<Entry>,
    /// The records that a consumer has processed. This stands for the application's external side effects.
    pub(crate) processed: Spans,
}

/// A write to a node's disk.
#[derive(Clone, Debug)]
pub enum Write {
    /// A broker opens its log directory.
    Format,
    /// Appends batches to a partition's log.
    Append(u32, Arc<[Batch]>),
    /// Replaces a partition's log after a truncation.
    ReplaceLog(u32, Box<Log>),
    /// Checkpoints the high watermarks.
    HighWatermarks(Vec<(u32, u64)>),
    /// Stores a controller's epoch and vote.
    Vote(u32, Option<NodeId>),
    /// Appends a record to the metadata log.
    AppendMetadata(Entry),
    /// Truncates the metadata log to this length.
    TruncateMetadata(usize),
    /// A controller's write that changes nothing. It stands for the no-op records that an idle quorum appends
    /// (metadata.max.idle.interval.ms), so a bad disk is noticed at once.
    NoOp,
    /// Records a processed range: partition, start, end.
    ProcessedRange(u32, u64, u64),
    /// Discards a partition's processed ranges from this offset on, because those records were truncated.
    DiscardProcessed(u32, u64),
}

/// Adds a span to those of a partition.
pub(crate) fn add_span(spans: &mut Spans, partition: u32, from: u64, to: u64) {
    let ranges = spans.get_or_insert_with(partition, Vec::new);
    match ranges.last_mut() {
        Some(last) if last.1 == from => last.1 = to,
        _ => ranges.push((from, to)),
    }
}

/// Discards the processed ranges from an offset on.
pub(crate) fn truncate_spans(spans: &mut Spans, partition: u32, from: u64) {
    let ranges = spans.get_or_insert_with(partition, Vec::new);
    ranges.iter_mut().for_each(|range| range.1 = range.1.min(from));
    ranges.retain(|(begin, end)| begin < end);
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Format => self.formatted = true,
            Write::Append(partition, batches) => {
                let log = self.logs.get_or_insert_with(partition, Log::default);
                batches.iter().for_each(|batch| log.push(*batch));
            }
            Write::ReplaceLog(partition, log) => {
                self.logs.insert(partition, *log);
            }
            Write::HighWatermarks(highs) => self.highs = highs,
            Write::Vote(epoch, vote) => self.vote = (epoch, vote),
            Write::AppendMetadata(entry) => self.entries.push(entry),
            Write::TruncateMetadata(keep) => self.entries.truncate(keep),
            Write::NoOp => {}
            Write::ProcessedRange(partition, from, to) => add_span(&mut self.processed, partition, from, to),
            Write::DiscardProcessed(partition, from) => truncate_spans(&mut self.processed, partition, from),
        }
    }

    /// A restarted broker leaves its logs in the page cache.
    fn recovery_syncs(&self) -> bool {
        !self.formatted
    }
}
