//! The observable history of a run: client operations and their outcomes, notes, faults and restarts.
//!
//! The simulator records these as [`Observation`]s, which callers collect with
//! [`Simulation::drain`](crate::Simulation::drain). It also keeps running totals of the operations in a
//! [`Tally`].

use crate::node::NodeId;
use crate::small::{Map, Window};
use crate::time::{Nanos, SECOND};
use crate::view::Text;
use crate::watch::Violation;

pub use crate::operation::{Conditional, Function, Key, Operation, Step, StoredValue};

/// The reason why an operation did not succeed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Cause {
    /// No reply arrived within the client's timeout, including retries.
    Timeout,
    /// The connection was refused or reset.
    Refused,
    /// The server replied with an error.
    Error,
    /// The server had no quorum, no leader or no authority to answer.
    Unavailable,
    /// A queue was full.
    Overload,
    /// The client crashed.
    ClientCrash,
}

/// The outcome of an operation, as the client saw it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The operation succeeded. Its [`Function`] defines the result; a read of a missing key returns `None`.
    Ok(Option<u64>),
    /// The operation definitely did not take effect.
    Fail(Cause),
    /// The operation may have taken effect, or may still do so later.
    Unknown(Cause),
}

/// One entry in the history of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Observation {
    /// The number of the event during which it was recorded.
    pub event: u64,
    /// The true time of that event.
    pub time: Nanos,
    /// The node at which it happened. Faults and actions are recorded at node 0.
    pub node: NodeId,
    /// The type and details of the observation.
    pub kind: ObservationKind,
}

/// The type and details of an [`Observation`].
#[derive(Clone, Debug, PartialEq)]
pub enum ObservationKind {
    /// A client started an operation, which was `due` at that true time.
    Invoke { operation: Operation, due: Nanos },
    /// The client's operation with this number ended.
    Complete { number: u64, outcome: Outcome, attempts: u32 },
    /// The node explained what it did. Playback can pause at a notable note.
    Note { text: Text, is_notable: bool },
    /// The schedule entry at this index started or ended.
    Fault { entry: u32, is_start: bool },
    /// The schedule entry at this index had no effect, for example because it found no target.
    NoEffect(u32),
    /// A message from the node was dropped or refused, or its receiver was down.
    Lost { receiver: NodeId, message_kind: u8 },
    /// The node's process started.
    Started,
    /// The node's process ended, and this many unsynced writes were lost.
    Exited(u64),
    /// An invariant was violated after the node handled an event.
    Violation(Violation),
}

/// The number of buckets in a [`Tally`]'s one-second sliding window.
const BUCKETS: usize = 20;
const BUCKET_WIDTH: Nanos = SECOND / BUCKETS as Nanos;

/// An operation is always overdue once it has been open for longer than this.
const OVERDUE_AFTER: Nanos = SECOND;
/// An operation is also overdue once it has been open for longer than this multiple of the mean latency.
const OVERDUE_FACTOR: Nanos = 8;

/// The operations that ended during one `BUCKET_WIDTH`.
#[derive(Clone, Copy, Debug, Default)]
struct Bucket {
    ok: u32,
    failed: u32,
}

/// Running totals of client operations. [Background operations](Operation::FIRST_BACKGROUND) are not counted.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// The number of operations that have started.
    pub invoked: u64,
    /// The number of operations that have succeeded.
    pub ok: u64,
    /// The number of operations that have failed or ended with an unknown outcome.
    pub failed: u64,
    /// The start time of each open operation, by client and operation number.
    start_times: Map<u32, Window<Nanos>>,
    /// The sum of the latencies of all successful operations.
    total_latency: Nanos,
    /// A ring buffer. Bucket number `time / BUCKET_WIDTH` is stored at that number modulo `BUCKETS`.
    buckets: [Bucket; BUCKETS],
    newest_bucket: u64,
}

impl Tally {
    pub(crate) fn begin(&mut self, now: Nanos, client: NodeId, number: u64) {
        self.invoked += u64::from(number < Operation::FIRST_BACKGROUND);
        self.start_times.get_or_insert_with(client.0, Window::default).add(number, now);
    }

    pub(crate) fn end(&mut self, now: Nanos, client: NodeId, number: u64, outcome: Outcome) {
        let start_time = self.start_times.get_mut(&client.0).and_then(|open| open.remove(number));
        if number >= Operation::FIRST_BACKGROUND {
            return;
        }
        let current = now / BUCKET_WIDTH;
        // Clear the buckets that the window has moved onto since the last operation ended.
        for reused in (self.newest_bucket + 1..=current).rev().take(BUCKETS) {
            self.buckets[reused as usize % BUCKETS] = Bucket::default();
        }
        self.newest_bucket = current;
        let bucket = &mut self.buckets[current as usize % BUCKETS];
        if matches!(outcome, Outcome::Ok(_)) {
            let latency = now.saturating_sub(start_time.unwrap_or(now));
            self.ok += 1;
            self.total_latency = self.total_latency.saturating_add(latency);
            bucket.ok += 1;
        } else {
            self.failed += 1;
            bucket.failed += 1;
        }
    }

    /// Returns the lowest number among a client's open operations, including background operations.
    pub(crate) fn first_open(&self, client: NodeId) -> Option<u64> {
        self.start_times.get(&client.0)?.iter().next().map(|(number, _)| number)
    }

    /// Iterates over the start times of the open operations.
    pub fn open_start_times(&self) -> impl Iterator<Item = Nanos> {
        let open = self.start_times.values().flat_map(Window::iter);
        open.filter(|(number, _)| *number < Operation::FIRST_BACKGROUND).map(|(_, start)| *start)
    }

    /// Returns the number of operations that have started but not ended.
    pub fn open_count(&self) -> u64 {
        self.open_start_times().count() as u64
    }

    /// Iterates over the start times of the overdue operations: those that have been open for more than a
    /// second, or for more than eight times the mean latency of successful operations.
    pub fn overdue_start_times(&self, now: Nanos) -> impl Iterator<Item = Nanos> {
        let mean_latency = self.total_latency.checked_div(self.ok).unwrap_or(OVERDUE_AFTER);
        let threshold = mean_latency.saturating_mul(OVERDUE_FACTOR).min(OVERDUE_AFTER);
        self.open_start_times().filter(move |start| now.saturating_sub(*start) > threshold)
    }

    /// Returns the number of [overdue](Self::overdue_start_times) operations.
    pub fn overdue_count(&self, now: Nanos) -> u64 {
        self.overdue_start_times(now).count() as u64
    }

    /// Estimates the heap bytes that a clone allocates.
    pub(crate) fn heap_bytes(&self) -> usize {
        let client_bytes =
            |open: &Window<Nanos>| size_of::<(u32, Window<Nanos>)>() + open.len() * size_of::<(u64, Nanos)>();
        self.start_times.values().map(client_bytes).sum()
    }

    /// Returns the counts for the second before `now`, at a resolution of 50 ms.
    pub fn last_second(&self, now: Nanos) -> OutcomeCounts {
        let current = now / BUCKET_WIDTH;
        let first = (current + 1).saturating_sub(BUCKETS as u64);
        let is_retained = |number: &u64| number + BUCKETS as u64 > self.newest_bucket;
        let (mut ok, mut failed) = (0, 0);
        for number in (first..=self.newest_bucket.min(current)).filter(is_retained) {
            let bucket = self.buckets[number as usize % BUCKETS];
            ok += u64::from(bucket.ok);
            failed += u64::from(bucket.failed);
        }
        OutcomeCounts { ok, failed }
    }
}

/// How many client operations have ended in each way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct OutcomeCounts {
    pub ok: u64,
    /// Those that failed, or ended with an unknown outcome.
    pub failed: u64,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::MILLISECOND as MS;

    const CLIENT: NodeId = NodeId(4);
    const OK: Outcome = Outcome::Ok(None);
    const FAILED: Outcome = Outcome::Fail(Cause::Error);

    #[test]
    fn the_last_second_is_a_sliding_window() {
        let mut tally = Tally::default();
        for number in 0..40 {
            tally.end(number * 100 * MS, CLIENT, number, if number % 4 == 0 { FAILED } else { OK });
        }
        assert_eq!((tally.ok, tally.failed), (30, 10));
        assert_eq!(tally.last_second(3_900 * MS), OutcomeCounts { ok: 8, failed: 2 });
        // Half a second later, half of the operations have left the window.
        assert_eq!(tally.last_second(4_430 * MS), OutcomeCounts { ok: 4, failed: 1 });
        assert_eq!(tally.last_second(6 * SECOND), OutcomeCounts { ok: 0, failed: 0 });
        tally.end(60 * SECOND, CLIENT, 99, OK);
        assert_eq!(tally.last_second(60 * SECOND), OutcomeCounts { ok: 1, failed: 0 });
    }

    #[test]
    fn background_operations_are_not_counted() {
        let background = Operation::FIRST_BACKGROUND;
        let mut tally = Tally::default();
        tally.begin(0, CLIENT, background);
        tally.begin(0, CLIENT, 3);
        assert_eq!((tally.invoked, tally.open_count(), tally.overdue_count(9 * SECOND)), (1, 1, 1));
        tally.end(5, CLIENT, 3, OK);
        assert_eq!(tally.first_open(CLIENT), Some(background), "a crash must still be able to end it");
        tally.end(6, CLIENT, background, OK);
        assert_eq!(
            (tally.ok, tally.first_open(CLIENT), tally.last_second(6)),
            (1, None, OutcomeCounts { ok: 1, failed: 0 })
        );
    }

    #[test]
    fn unusually_slow_operations_are_overdue() {
        let mut tally = Tally::default();
        tally.begin(0, CLIENT, 0);
        // There is no mean latency yet, so the threshold is one second.
        assert_eq!((tally.overdue_count(1_000 * MS), tally.overdue_count(1_001 * MS)), (0, 1));
        tally.end(10 * MS, CLIENT, 0, OK);
        tally.begin(20 * MS, CLIENT, 1);
        tally.begin(50 * MS, NodeId(9), 0);
        assert_eq!((tally.open_count(), tally.overdue_count(100 * MS)), (2, 0));
        assert_eq!((tally.overdue_count(101 * MS), tally.overdue_count(131 * MS)), (1, 2));
        // A failure does not change the mean latency.
        tally.end(110 * MS, CLIENT, 1, FAILED);
        assert_eq!((tally.open_count(), tally.overdue_count(131 * MS)), (1, 1));
    }
}
