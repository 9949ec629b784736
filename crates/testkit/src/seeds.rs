//! Decides how many seeds or cases a large test runs.
//!
//! An ordinary run uses a small, fixed number, so that it is fast and does the same work on every machine. These
//! environment variables change that:
//!
//! | variable | effect |
//! | --- | --- |
//! | `NETSPLIT_ALL=1` | [`sample`] and [`sample_size`] cover every case |
//! | `NETSPLIT_SOAK=1` | the same, and [`seeds`] and [`quick_or_soak`] return their larger amounts |
//! | `NETSPLIT_SOAK_SECONDS` | [`soak_seeds`] keeps producing seeds for this many seconds |
//! | `NETSPLIT_SEED` | tests that reproduce a failure run this seed |

use std::env;
use std::ops::Range;
use std::time::Duration;

/// Returns `quick`, or `soak` if `NETSPLIT_SOAK=1`. Use it for any amount of work that is not a number of seeds.
pub fn quick_or_soak<T>(quick: T, soak: T) -> T {
    let is_soak = env::var("NETSPLIT_SOAK").is_ok_and(|value| value == "1");
    if is_soak { soak } else { quick }
}

fn sample_step() -> usize {
    let runs_all = env::var("NETSPLIT_ALL").is_ok_and(|value| value == "1");
    if runs_all { 1 } else { quick_or_soak(4, 1) }
}

/// Returns every fourth case, starting with the first. `cargo xtask test --all` and the soak get all of them.
/// The slowest tests apply it twice, for every sixteenth case.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(sample_step())
}

/// Returns the size of a [`sample`] of `count` cases.
pub fn sample_size(count: u64) -> u64 {
    count.div_ceil(sample_step() as u64)
}

/// Returns the seeds `0..quick`, or `0..soak` if `NETSPLIT_SOAK=1`. If `quick` is 100 or more, the default check runs
/// a quarter of those seeds.
pub fn seeds(quick: u64, soak: u64) -> Seeds {
    let quick = if quick < 100 { quick } else { sample_size(quick) };
    Seeds { count: quick_or_soak(quick, soak), soak_count: soak }
}

/// The seeds of a randomized test. See [`seeds`].
#[derive(Clone, Copy, Debug)]
pub struct Seeds {
    /// The number of seeds in this run.
    pub count: u64,
    soak_count: u64,
}

impl Seeds {
    pub fn range(self) -> Range<u64> {
        0..self.count
    }

    /// Converts a lower bound on a sum over all soak seeds into a bound for this run's seeds.
    ///
    /// A system that does nothing violates no invariant, so tests also assert that enough happened. A smaller
    /// sample varies more, which is why its bound is only three quarters of the proportional share.
    pub fn scale<T: TryFrom<u64> + TryInto<u64> + Copy>(self, soak_bound: T) -> T {
        if self.count == self.soak_count {
            return soak_bound;
        }
        let bound: u64 = soak_bound.try_into().ok().expect("the bound is not negative");
        let scaled = bound * self.count * 3 / (self.soak_count * 4);
        T::try_from(scaled).ok().expect("a smaller bound fits the same type")
    }
}

impl IntoIterator for Seeds {
    type Item = u64;
    type IntoIter = Range<u64>;

    fn into_iter(self) -> Range<u64> {
        self.range()
    }
}

/// Returns the value of `NETSPLIT_SEED`, if it is set to a number.
pub fn requested_seed() -> Option<u64> {
    env::var("NETSPLIT_SEED").ok()?.parse().ok()
}

/// Returns the value of `NETSPLIT_SOAK_SECONDS`, or zero if it is not set.
fn soak_duration() -> Duration {
    let seconds = env::var("NETSPLIT_SOAK_SECONDS").ok().and_then(|text| text.parse().ok());
    Duration::from_secs_f64(seconds.unwrap_or(0.0))
}

/// Yields `min_count` consecutive seeds from `first`, and then more until `NETSPLIT_SOAK_SECONDS` have passed.
#[expect(clippy::disallowed_types, reason = "a soak is limited by wall time")]
pub fn soak_seeds(first: u64, min_count: u64) -> impl Iterator<Item = u64> {
    let deadline = std::time::Instant::now() + soak_duration();
    (first..).take_while(move |seed| seed - first < min_count || std::time::Instant::now() < deadline)
}
