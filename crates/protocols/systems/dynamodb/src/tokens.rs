//! A partition's throughput limit and usage (4).

use netsplit_sim::time::{Nanos, SECOND};

/// A token bucket that holds one second's worth of tokens.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Bucket {
    /// When it will be full again (ns of elapsed time).
    full_at: Nanos,
}

impl Bucket {
    /// Takes `cost` tokens from a bucket that refills at `rate` per second. Returns false if there are too
    /// few.
    pub(crate) fn take(&mut self, cost: u64, rate: u64, now: Nanos) -> bool {
        let full_at = self.full_at.max(now) + cost * SECOND / rate.max(1);
        let has_tokens = full_at <= now + SECOND;
        if has_tokens {
            self.full_at = full_at;
        }
        has_tokens
    }
}

/// Measures usage per second.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Meter {
    second: Nanos,
    current: u64,
    previous: u64,
}

impl Meter {
    fn roll_over(&mut self, now: Nanos) {
        let second = now / SECOND;
        if second != self.second {
            self.previous = if second == self.second + 1 { self.current } else { 0 };
            (self.second, self.current) = (second, 0);
        }
    }

    /// Adds usage to the current second.
    pub(crate) fn add(&mut self, used: u64, now: Nanos) {
        self.roll_over(now);
        self.current += used;
    }

    /// The usage in the second before the last update.
    pub(crate) fn busy(&self) -> u64 {
        self.previous
    }

    /// The usage in the last full second.
    pub(crate) fn last(mut self, now: Nanos) -> u64 {
        self.roll_over(now);
        self.previous
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bucket_allows_a_one_second_burst_and_then_its_rate() {
        let mut bucket = Bucket::default();
        let taken = |bucket: &mut Bucket, now: Nanos| (0..99).filter(|_| bucket.take(10, 100, now)).count();
        assert_eq!((taken(&mut bucket, 5), taken(&mut bucket, 5)), (10, 0));
        assert_eq!(taken(&mut bucket, 5 + SECOND / 2), 5);
        assert_eq!(taken(&mut bucket, 9 * SECOND), 10);
    }

    #[test]
    fn a_meter_reports_the_last_full_second() {
        let mut meter = Meter::default();
        (0..5).for_each(|at| meter.add(2, at * SECOND / 4));
        assert_eq!((meter.last(SECOND), meter.last(2 * SECOND), meter.last(3 * SECOND)), (8, 2, 0));
    }
}
