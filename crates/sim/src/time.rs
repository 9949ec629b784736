//! Virtual time. Times and durations are always integer nanoseconds, never floats.

/// A duration, or a time since the start of the run, in nanoseconds.
pub type Nanos = u64;

/// One microsecond in nanoseconds.
pub const MICROSECOND: Nanos = 1_000;
/// One millisecond in nanoseconds.
pub const MILLISECOND: Nanos = 1_000_000;
/// One second in nanoseconds.
pub const SECOND: Nanos = 1_000_000_000;

/// Rounds to the nearest nanosecond. Negative values and NaN become 0, and values that are too large
/// saturate.
pub fn nanos_from_f64(value: f64) -> Nanos {
    (value + 0.5) as Nanos
}

/// The time between two instants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct TimeRange {
    pub start: Nanos,
    pub end: Nanos,
}
