//! Counts events per second, for display.

use netsplit_sim::time::{Nanos, SECOND};

const BUCKETS: u64 = 10;
const BUCKET_WIDTH: Nanos = SECOND / BUCKETS;

/// The number of events in about the last second.
#[derive(Clone, Debug, Default)]
pub struct Rate {
    /// A ring buffer of `(bucket number, events)`.
    buckets: [(u64, u64); BUCKETS as usize + 1],
}

impl Rate {
    /// Counts one event.
    pub fn record(&mut self, now: Nanos) {
        let number = now / BUCKET_WIDTH;
        let bucket = &mut self.buckets[(number % (BUCKETS + 1)) as usize];
        *bucket = (number, if bucket.0 == number { bucket.1 + 1 } else { 1 });
    }

    /// Sums the buckets of the last second, without the one that is still filling.
    pub fn per_second(&self, now: Nanos) -> u64 {
        let current = now / BUCKET_WIDTH;
        let recent = current.saturating_sub(BUCKETS)..current;
        self.buckets.iter().filter(|(number, _)| recent.contains(number)).map(|(_, events)| events).sum()
    }
}
