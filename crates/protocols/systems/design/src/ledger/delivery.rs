//! Checks that the consumer of one pipeline receives each acknowledged record exactly once.
//!
//! A record is *missing* once it can no longer arrive. No timeout is needed for that, because the records of one key
//! take the same path and stay in order: if the consumer receives a result for a later record of that key, or for a
//! later window, the earlier record has been dropped.

use std::collections::BTreeMap;

use netsplit_parts::connector::Window;
use netsplit_sim::small;
use netsplit_sim::time::{Nanos, SECOND};

use crate::message::Order;
use crate::pipeline::Pipeline;
use crate::sparse::Sparse;
use crate::spec::Design;

/// A rare key may never have a later record. So once any record is missing, the others count as missing too if they
/// are this much older than the newest one received.
const SETTLING_TIME: Nanos = 5 * SECOND;
/// How long a result may take to reach the consumer, apart from the wait for its window.
const MAX_DELAY: Nanos = 15 * SECOND;
/// Record numbers that are at most this far apart are drawn as one range.
const RANGE_GAP: u64 = 32;

#[derive(Clone, Copy, Debug, Default)]
struct Record {
    /// Its position among the pipeline's records, counted from 1.
    number: u32,
    is_read: bool,
    is_received: bool,
    /// If it is the first record of a window, the highest count that the consumer has received for that window.
    window_count: u32,
}

/// A record that the consumer has not received.
#[derive(Clone, Copy, Debug)]
struct Pending {
    order: u64,
    /// These times are `Nanos::MAX` until it happens.
    acknowledged: Nanos,
    read: Nanos,
    is_missing: bool,
}

/// The consumer's history with one of the job's results.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Handover {
    pub is_delivered: bool,
    /// Whether the consumer has failed to process it, so that its next delivery does not count.
    pub awaits_retry: bool,
}

/// The problems that one result reveals.
pub(super) struct Receipt {
    /// The number of records that it counts again.
    pub duplicates: u32,
    /// The request of the pipeline's first missing record, if this result proves that it is missing.
    pub missing: Option<u64>,
}

/// Ranges of record numbers, counted from 0, for pictures.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ranges(pub Vec<(u64, u64)>);

impl Ranges {
    pub(crate) fn add(&mut self, number: u32) {
        let mut merged = (u64::from(number) - 1, u64::from(number));
        self.0.retain(|&(from, to)| {
            let is_apart = to + RANGE_GAP < merged.0 || merged.1 + RANGE_GAP < from;
            if !is_apart {
                merged = (merged.0.min(from), merged.1.max(to));
            }
            is_apart
        });
        self.0.push(merged);
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Delivery {
    pub pipeline: Pipeline,
    /// How long after its creation a record can still be counted in a window.
    grace: Nanos,
    records: Sparse<Record>,
    /// By the id of the result.
    pub(super) handovers: Sparse<Handover>,
    /// By key, creation time and id.
    pending: BTreeMap<(u64, Nanos, u64), Pending>,
    newest_received: Nanos,
    has_missing: bool,
    /// The number of records that the topic has acknowledged or served.
    pub published: u32,
    /// The number of records that the consumer has received, including duplicates.
    pub received: u64,
    pub duplicates: u64,
    pub read_once: Ranges,
    pub read_again: Ranges,
    pub received_once: Ranges,
    pub received_again: Ranges,
}

impl Delivery {
    pub(super) fn new(design: &Design, pipeline: Pipeline) -> Self {
        let job = &design.parts[pipeline.job];
        Self {
            pipeline,
            grace: if job.window() > 0 { job.window() + job.allowed_lateness() } else { 0 },
            records: Sparse::default(),
            handovers: Sparse::default(),
            pending: BTreeMap::new(),
            newest_received: 0,
            has_missing: false,
            published: 0,
            received: 0,
            duplicates: 0,
            read_once: Ranges::default(),
            read_again: Ranges::default(),
            received_once: Ranges::default(),
            received_again: Ranges::default(),
        }
    }

    /// Returns a record's entry unless it has been received, and numbers the record if it is new.
    fn pending(&mut self, order: Order, created: Nanos) -> Option<&mut Pending> {
        let record = self.records.get_mut(order.parent);
        if record.number == 0 {
            self.published += 1;
            record.number = self.published;
        }
        let new = Pending { order: order.id, acknowledged: Nanos::MAX, read: Nanos::MAX, is_missing: false };
        (!record.is_received).then(|| self.pending.entry((order.key, created, order.parent)).or_insert(new))
    }

    pub(super) fn acknowledged(&mut self, order: Order, created: Nanos, now: Nanos) {
        if let Some(pending) = self.pending(order, created) {
            pending.acknowledged = now;
        }
    }

    pub(super) fn read(&mut self, order: Order, created: Nanos, now: Nanos) {
        if let Some(pending) = self.pending(order, created) {
            pending.read = pending.read.min(now);
        }
        let record = self.records.get_mut(order.parent);
        let ranges = if record.is_read { &mut self.read_again } else { &mut self.read_once };
        ranges.add(record.number);
        record.is_read = true;
    }

    /// Handles the result of the record `id`, or of the window whose first record that is.
    pub(super) fn received(&mut self, id: u64, key: u64, created: Nanos, window: Option<Window>) -> Receipt {
        let count = window.map_or(1, |window| window.count);
        let before = self.records.get(id).window_count;
        // A higher count for the same window is an update after a late record, which replaces the earlier result.
        let count_now = if count > before { count - before } else { count };
        let mut fresh: Vec<_> = match window {
            _ if count <= before => Vec::new(),
            Some(Window { start, end, .. }) => self.pending.range((key, start, 0)..(key, end, 0)).collect(),
            None => Vec::from_iter(self.pending.get_key_value(&(key, created, id))),
        };
        // If the count is too low, the job has dropped the records that it read last.
        small::sort_by_key(&mut fresh, |(_, pending)| pending.read);
        let fresh: Vec<_> = fresh.into_iter().take(count_now as usize).map(|(entry, _)| *entry).collect();
        for entry @ (.., record_id) in &fresh {
            self.pending.remove(entry);
            let record = self.records.get_mut(*record_id);
            record.is_received = true;
            self.received_once.add(record.number);
        }
        let record = self.records.get_mut(id);
        record.window_count = before.max(count);
        let duplicates = count_now - fresh.len() as u32;
        if duplicates > 0 {
            self.received_again.add(record.number);
        }
        self.duplicates += u64::from(duplicates);
        self.received += u64::from(count_now);
        self.newest_received = self.newest_received.max(created);
        Receipt { duplicates, missing: self.mark_missing(key, created, window) }
    }

    /// Marks the records of a key that would have arrived before this result. Returns the first one's request, once.
    fn mark_missing(&mut self, key: u64, created: Nanos, window: Option<Window>) -> Option<u64> {
        let (created_before, acknowledged_before) = match window {
            Some(window) => (window.end.saturating_sub(self.grace), Nanos::MAX),
            None => (created, created),
        };
        let mut first = None;
        for (_, pending) in self.pending.range_mut((key, 0, 0)..(key, created_before, 0)) {
            if pending.acknowledged < acknowledged_before {
                pending.is_missing = true;
                first.get_or_insert(pending.order);
            }
        }
        let is_first_gap = !self.has_missing;
        self.has_missing |= first.is_some();
        if is_first_gap { first } else { None }
    }

    /// Iterates over the missing records, as `(request id, time of the acknowledgment, record number)`.
    pub(crate) fn missing(&self) -> impl Iterator<Item = (u64, Nanos, u32)> {
        let settled = self.newest_received.saturating_sub(self.grace + SETTLING_TIME);
        let candidates = self.has_missing.then_some(&self.pending).into_iter().flatten();
        let missing =
            candidates.filter(move |(_, pending)| pending.is_missing || pending.acknowledged < settled);
        missing.map(|((.., id), pending)| (pending.order, pending.acknowledged, self.records.get(*id).number))
    }

    /// Returns the number of records that were acknowledged before `time`, and are neither received nor known to be missing.
    pub(crate) fn undelivered(&self, time: Nanos) -> u64 {
        let waiting = self.pending.values().filter(|pending| pending.acknowledged < time).count();
        (waiting - self.missing().filter(|(_, acknowledged, _)| *acknowledged < time).count()) as u64
    }

    /// Returns how long a record may take to reach the consumer before it counts as overdue.
    pub(crate) fn deadline(&self) -> Nanos {
        self.grace + MAX_DELAY
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.records.heap_bytes()
            + self.handovers.heap_bytes()
            + self.pending.len() * size_of::<((u64, Nanos, u64), Pending)>()
    }
}
