//! Builds the texts and numbers in a scene.
//!
//! Systems do not know the user's language, so numbers contain placeholders for its separators.

use crate::time::{MILLISECOND, Nanos, SECOND};

/// The placeholder for the decimal separator.
pub const DECIMAL_MARK: char = '\u{fdd2}';
/// The placeholder for the thousands separator.
pub const GROUP_MARK: char = '\u{fdd3}';

/// Builds a translatable text for a scene, as in `text!("scene-kafka-partition", number = 0)`.
///
/// The id names a message in the locale files and starts with `scene-`. Arguments are plain values or
/// formatted numbers; they cannot be translatable themselves.
#[macro_export]
macro_rules! text {
    ($id:expr $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::view::localized($id, &[$((stringify!($name), &$value)),*])
    };
}

/// Formats an integer with thousands separators.
pub fn count(value: u64) -> String {
    match value {
        0..1000 => value.to_string(),
        _ => format!("{}{GROUP_MARK}{:03}", count(value / 1000), value % 1000),
    }
}

/// Formats a non-negative number with exactly `digits` decimals.
pub fn decimal(value: f64, digits: u32) -> String {
    let scale = 10u64.pow(digits);
    let scaled = (value * scale as f64).round() as u64;
    match digits as usize {
        0 => count(scaled),
        width => format!("{}{DECIMAL_MARK}{:0width$}", count(scaled / scale), scaled % scale),
    }
}

/// Formats a duration with two or three significant digits, such as "40 ms" or "1.5 s".
pub fn duration(nanos: Nanos) -> String {
    let (unit, symbol) = if nanos < SECOND { (MILLISECOND, "ms") } else { (SECOND, "s") };
    let tenths = (nanos + unit / 20) / (unit / 10);
    let needs_decimal = tenths < 100 && !tenths.is_multiple_of(10);
    format!("{} {symbol}", decimal(nanos as f64 / unit as f64, u32::from(needs_decimal)))
}

/// Formats a point in time to the millisecond, such as "2.025 s". It rounds down, as a clock does.
pub fn time(nanos: Nanos) -> String {
    format!("{} s", decimal((nanos / MILLISECOND) as f64 / 1e3, 3))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_rounded_and_grouped() {
        let english = |text: String| text.replace(DECIMAL_MARK, ".").replace(GROUP_MARK, ",");
        assert_eq!([0, 999, 1_002_030].map(count).map(english), ["0", "999", "1,002,030"]);
        assert_eq!(
            [0, 1_540_000, 40_400_000, 2_990_000_000].map(duration).map(english),
            ["0 ms", "1.5 ms", "40 ms", "3 s"]
        );
        assert_eq!(english(time(2_025_000_000)), "2.025 s");
    }
}
