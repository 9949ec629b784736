//! Throughput: how much a partition may do, and what it did in the last second (4).

use netsplit_sim::time::{Nanos, SECOND};

/// A bucket that holds the tokens of one second.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bucket {
    /// When it is full again (ns of elapsed time).
    full: Nanos,
}

impl Bucket {
    /// Takes what something costs at so many tokens a second; false where there is not enough.
    pub fn take(&mut self, cost: u64, rate: u64, now: Nanos) -> bool {
        let full = self.full.max(now) + cost * SECOND / rate.max(1);
        let enough = full <= now + SECOND;
        if enough {
            self.full = full;
        }
        enough
    }
}

/// What was used in each second.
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

    /// Adds to the present one.
    pub fn add(&mut self, used: u64, now: Nanos) {
        self.turn(now);
        self.now += used;
    }

    /// Of the second before the one in which something was last added.
    #[must_use]
    pub fn busy(&self) -> u64 {
        self.before
    }

    /// Of the last whole second.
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
