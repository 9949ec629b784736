//! Durations, and their text form. A point in time is the duration since the start of the run.

use crate::record::{impl_serde, impl_string_field};
use std::fmt;
use std::str::FromStr;

/// Describes the accepted syntax in error messages.
pub(crate) const ACCEPTED: &str =
    "a duration with a unit, such as \"150ms\", \"2s\", \"1.5s\", \"1m\" or \"250us\"";

/// A duration in nanoseconds, written with a unit: `"10ns"`, `"250us"`, `"150ms"`, `"2s"`, `"1m"`, `"24h"`.
///
/// Formatting uses the largest unit that gives an integer (`90s`, not `1.5m`), and writes zero as `0s`.
/// Parsing also accepts decimal fractions that amount to whole nanoseconds, the units `min` and `d`, and
/// several units in descending order (`"1m30s"`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Duration(pub u64);

/// The canonical units with their lengths in nanoseconds, largest first.
const UNITS: [(&str, u64); 6] = [
    ("h", 3_600_000_000_000),
    ("m", 60_000_000_000),
    ("s", 1_000_000_000),
    ("ms", 1_000_000),
    ("us", 1_000),
    ("ns", 1),
];

impl Duration {
    pub const ZERO: Self = Self(0);

    pub const fn from_nanos(nanos: u64) -> Self {
        Self(nanos)
    }

    /// Creates a duration from microseconds, saturating on overflow.
    pub const fn from_micros(micros: u64) -> Self {
        Self(micros.saturating_mul(1_000))
    }

    /// Creates a duration from milliseconds, saturating on overflow.
    pub const fn from_millis(millis: u64) -> Self {
        Self(millis.saturating_mul(1_000_000))
    }

    /// Creates a duration from seconds, saturating on overflow.
    pub const fn from_secs(secs: u64) -> Self {
        Self(secs.saturating_mul(1_000_000_000))
    }

    pub const fn nanos(self) -> u64 {
        self.0
    }

    /// Returns the duration in seconds. This can lose precision, so use it only for display and statistics.
    pub fn as_secs_f64(self) -> f64 {
        self.0 as f64 / 1e9
    }
}

impl fmt::Display for Duration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 == 0 {
            return f.write_str("0s");
        }
        let (unit, size) = UNITS.iter().find(|(_, size)| self.0.is_multiple_of(*size)).unwrap_or(&("ns", 1));
        write!(f, "{}{unit}", self.0 / size)
    }
}

/// The error from parsing an invalid duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotADuration;

impl fmt::Display for NotADuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "not {ACCEPTED}")
    }
}

impl std::error::Error for NotADuration {}

impl FromStr for Duration {
    type Err = NotADuration;

    fn from_str(text: &str) -> Result<Self, NotADuration> {
        let mut rest = text.trim();
        if rest == "0" {
            return Ok(Self::ZERO);
        }
        let mut total = 0u64;
        // Each unit must be smaller than the previous one. The first can be any unit.
        let mut previous_size = u64::MAX;
        loop {
            let Term { number, unit, rest: after } = first_term(rest);
            let size = unit_size(unit).filter(|size| *size < previous_size).ok_or(NotADuration)?;
            total = to_nanos(number, size).and_then(|nanos| total.checked_add(nanos)).ok_or(NotADuration)?;
            if after.is_empty() {
                return Ok(Self(total));
            }
            (rest, previous_size) = (after, size);
        }
    }
}

/// Returns whether `text` avoids the spellings that older releases cannot parse: several units, `min`, `d`
/// and a leading decimal point.
pub(crate) fn is_canonical(text: &str) -> bool {
    let term = first_term(text.trim());
    term.rest.is_empty() && !["min", "d"].contains(&term.unit) && !term.number.starts_with('.')
}

/// The leading number and unit of a duration: `1m30s` has the number `1`, the unit `m` and the rest `30s`.
struct Term<'a> {
    number: &'a str,
    unit: &'a str,
    rest: &'a str,
}

fn first_term(text: &str) -> Term<'_> {
    let is_numeric = |c: char| c.is_ascii_digit() || c == '.';
    let (number, after_number) = text.split_at(text.find(|c| !is_numeric(c)).unwrap_or(text.len()));
    let (unit, rest) = after_number.split_at(after_number.find(is_numeric).unwrap_or(after_number.len()));
    Term { number, unit: unit.trim(), rest }
}

/// Returns the length of a unit in nanoseconds.
fn unit_size(unit: &str) -> Option<u64> {
    let (unit, factor) = match unit {
        // The micro sign and the Greek letter mu look alike.
        "µs" | "μs" => ("us", 1),
        "min" => ("m", 1),
        "d" => ("h", 24),
        other => (other, 1),
    };
    UNITS.iter().find(|(name, _)| *name == unit).map(|(_, size)| size * factor)
}

/// Multiplies a decimal number by a unit of `size` nanoseconds. Returns `None` if the number is malformed, or
/// if the result is fractional or overflows.
fn to_nanos(number: &str, size: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').map_or((number, None), |(w, f)| (w, Some(f)));
    if fraction.is_some_and(str::is_empty) {
        return None;
    }
    let whole = if whole.is_empty() && fraction.is_some() { "0" } else { whole };
    let mut nanos = whole.parse::<u64>().ok()?.checked_mul(size)?;
    // Use integer arithmetic, one decimal place at a time, so that nothing is rounded.
    let mut divisor = 10u64;
    for digit in fraction.unwrap_or("").bytes() {
        let digit = u64::from(digit.checked_sub(b'0').filter(|d| *d < 10)?);
        if digit != 0 {
            if !(digit * size).is_multiple_of(divisor) {
                return None;
            }
            nanos = nanos.checked_add(digit * size / divisor)?;
        }
        divisor = divisor.saturating_mul(10);
    }
    Some(nanos)
}

impl_string_field!(Duration);
impl_serde!(Duration);
