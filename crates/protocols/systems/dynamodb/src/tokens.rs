//! A partition's throughput limit and usage (4).

use netsplit_sim::time::{Nanos, SECOND};

/// A token bucket that holds one second's worth of tokens.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bucket {
    /// When it will be full again (ns of elapsed time).
    full: Nanos,
}

impl Bucket {
    /// Takes `cost` tokens from a bucket that refills at `rate` per second. Returns false if there are too
    /// few.
    pub fn take(&mut self, cost: u64, rate: u64, now: Nanos) -> bool {
        let full = self.full.max(now) + cost * SECOND / rate.max(1);
        let enough = full <= now + SECOND;
        if enough {
            self.full = full;
        }
        enough
    }
}

/// Measures usage per second.
#[derive(Clone, Copy, Debug, Default)]
pub struct Meter {
    second: Nanos,
    now: u64,
    before: u64,
}

impl Meter {
    fn turn(&mut self, now: Nanos) {
        let second = now / SECOND;
        if second != self.second {
            self.before = if second == self.second + 1 { self.now } else { 0 };
            (self.second, self.now) = (second, 0);
        }
    }

    /// Adds usage to the current second.
    pub fn add(&mut self, used: u64, now: Nanos) {
        self.turn(now);
        self.now += used;
    }

    /// The usage in the second before the last update.
    #[must_use]
    pub fn busy(&self) -> u64 {
        self.before
    }

    /// The usage in the last full second.
    #[must_use]
    pub fn last(mut self, now: Nanos) -> u64 {
        self.turn(now);
        self.before
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bucket_gives_a_second_at_once_and_then_its_rate() {
        let mut bucket = Bucket::default();
        let taken = |bucket: &mut Bucket, now: Nanos| (0..99).filter(|_| bucket.take(10, 100, now)).count();
        assert_eq!((taken(&mut bucket, 5), taken(&mut bucket, 5)), (10, 0));
        assert_eq!(taken(&mut bucket, 5 + SECOND / 2), 5);
        assert_eq!(taken(&mut bucket, 9 * SECOND), 10);
    }

    #[test]
    fn a_meter_tells_of_the_last_second() {
        let mut meter = Meter::default();
        (0..5).for_each(|at| meter.add(2, at * SECOND / 4));
        assert_eq!((meter.last(SECOND), meter.last(2 * SECOND), meter.last(3 * SECOND)), (8, 2, 0));
    }
}
