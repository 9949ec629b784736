//! Formats and parses numbers, durations and times in the active language.
//!
//! The format is English unless [`install`] is called. Documents, exports and the command line always use
//! English.

use std::sync::OnceLock;

const MINUTE: u64 = 60_000_000_000;
/// One hour in nanoseconds. Later times are formatted like a clock.
pub const HOUR: u64 = 60 * MINUTE;
/// One day in nanoseconds.
pub const DAY: u64 = 24 * HOUR;

/// A language's number format and plural rules.
#[derive(Clone, Debug)]
pub struct NumberFormat {
    /// The decimal separator.
    pub point: char,
    /// The thousands separator.
    pub group: char,
    /// The minimum number of digits that an integer needs to get thousands separators.
    pub min_grouped_digits: usize,
    /// Returns the CLDR plural category of an integer, such as "one", "few" or "other".
    pub plural: fn(u64) -> String,
}

pub(super) const ENGLISH: NumberFormat =
    NumberFormat { point: '.', group: ',', min_grouped_digits: 4, plural: english_plural };

fn english_plural(number: u64) -> String {
    if number == 1 { "one" } else { "other" }.to_owned()
}

static INSTALLED: OnceLock<NumberFormat> = OnceLock::new();

/// Sets the active number format. Only the first call has an effect. Call it before formatting anything.
pub fn install(format: NumberFormat) {
    INSTALLED.get_or_init(|| format);
}

pub(crate) fn active_format() -> &'static NumberFormat {
    INSTALLED.get().unwrap_or(&ENGLISH)
}

/// Converts a number that the user typed, with an optional unit, to the syntax of documents: "1,234.5 ms"
/// becomes "1234.5ms".
///
/// Both the active format and the English one are accepted. If the input is valid in both, the active format
/// wins. Other input is only trimmed.
pub fn normalize_input(text: &str) -> String {
    active_format().normalize(text)
}

impl NumberFormat {
    /// Inserts thousands separators into an integer, which may be negative.
    pub(crate) fn group_digits(&self, digits: &str) -> String {
        let (sign, digits) = digits.strip_prefix('-').map_or(("", digits), |rest| ("-", rest));
        let min_grouped_digits = self.min_grouped_digits;
        let needs_separators = digits.len() >= min_grouped_digits;
        let mut out = String::from(sign);
        for (index, digit) in digits.chars().enumerate() {
            if index > 0 && needs_separators && (digits.len() - index).is_multiple_of(3) {
                out.push(self.group);
            }
            out.push(digit);
        }
        out
    }

    /// Returns the plural category of a message argument. Anything but a non-negative integer is "other".
    pub(crate) fn plural_category(&self, value: &str) -> String {
        let number = value.replace(self.group, "").parse();
        number.map_or_else(|_| "other".to_owned(), |number| (self.plural)(number))
    }

    fn normalize(&self, text: &str) -> String {
        let text = text.trim();
        let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
        let number = number.trim_end();
        let canonical = self.to_canonical(number).or_else(|| ENGLISH.to_canonical(number));
        canonical.map_or_else(|| text.to_owned(), |number| number + unit)
    }

    /// Removes the thousands separators and makes the decimal separator a period. Returns `None` if `number`
    /// is not in this format.
    fn to_canonical(&self, number: &str) -> Option<String> {
        let (whole, fraction) = match number.split_once(self.point) {
            Some((whole, fraction)) => (whole, Some(fraction)),
            None => (number, None),
        };
        // Some languages separate groups with a narrow space that keyboards lack, so accept any space.
        let is_separator = |c: char| c == self.group || (self.group.is_whitespace() && c.is_whitespace());
        let is_digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
        let mut groups = whole.trim_start_matches('-').split(is_separator);
        let first = groups.next().unwrap_or_default();
        let others: Vec<&str> = groups.collect();
        // A grouped number has no leading zero, so "0.125" is a fraction even in German.
        let is_valid_leading_group = (1..=3).contains(&first.len()) && !first.starts_with('0');
        let starts_validly = others.is_empty() || is_valid_leading_group;
        let is_valid = is_digits(first)
            && starts_validly
            && others.iter().all(|group| group.len() == 3 && is_digits(group))
            && fraction.is_none_or(is_digits);
        let point = if fraction.is_some() { "." } else { "" };
        is_valid.then(|| whole.replace(is_separator, "") + point + fraction.unwrap_or_default())
    }
}

/// Formats a duration with up to three decimals, such as "250 µs", "1.5 ms" or "12.48 s". Beyond an hour, it
/// has two units, as in "3 h 20 min" or "14 d 6 h".
pub fn format_duration(nanos: u64) -> String {
    let (unit, symbol) = match nanos {
        0..1_000 => return format!("{nanos} ns"),
        1_000..1_000_000 => (1_000u64, "µs"),
        1_000_000..1_000_000_000 => (1_000_000, "ms"),
        1_000_000_000..=HOUR => (1_000_000_000, "s"),
        _ => return format_long_duration(nanos),
    };
    // Rounding to the nearest thousandth can give 1000, which carries over into the whole part.
    let thousandths = (nanos % unit * 1000 + unit / 2) / unit;
    let whole = nanos / unit + thousandths / 1000;
    let fraction = thousandths % 1000;
    if fraction == 0 {
        return format!("{whole} {symbol}");
    }
    format!("{whole}{}{} {symbol}", decimal_separator(), format!("{fraction:03}").trim_end_matches('0'))
}

fn format_long_duration(nanos: u64) -> String {
    let (large, large_unit, small, small_unit) = if nanos < 2 * DAY {
        (nanos / HOUR, "h", nanos % HOUR / MINUTE, "min")
    } else {
        (nanos / DAY, "d", nanos % DAY / HOUR, "h")
    };
    if small == 0 {
        format!("{large} {large_unit}")
    } else {
        format!("{large} {large_unit} {small} {small_unit}")
    }
}

/// Formats a time to the millisecond: "12.480 s", or "3:40:02.480" from one hour on.
pub fn format_time(nanos: u64) -> String {
    let separator = decimal_separator();
    let millis = nanos / 1_000_000 % 1000;
    if nanos < HOUR {
        format!("{}{separator}{millis:03} s", nanos / 1_000_000_000)
    } else {
        format!("{}{separator}{millis:03}", format_long_time(nanos))
    }
}

/// Formats a time to the second: "3:40:02", or "12 d 3:40:02" from two days on.
pub fn format_long_time(nanos: u64) -> String {
    let (days, rest) =
        if nanos < 2 * DAY { (String::new(), nanos) } else { (format!("{} d ", nanos / DAY), nanos % DAY) };
    format!("{days}{}:{:02}:{:02}", rest / HOUR, rest / MINUTE % 60, rest / 1_000_000_000 % 60)
}

/// Returns the active language's decimal separator.
pub fn decimal_separator() -> char {
    active_format().point
}

/// Formats an integer with thousands separators.
pub fn format_count(value: u64) -> String {
    group_digits(&value.to_string())
}

/// Inserts thousands separators into an integer, which may be negative.
pub fn group_digits(digits: &str) -> String {
    active_format().group_digits(digits)
}

/// Formats a number with about three significant digits and no trailing zeros: "0.153", "12.5", "1,234".
pub fn format_number(value: f64) -> String {
    if !value.is_finite() {
        return "–".to_owned();
    }
    // Each place that is missing before the point adds one after it: 153, 15.3, 1.53, 0.153, 0.0153.
    let mut places = 0;
    let mut scaled = value.abs();
    while scaled > 0.0 && scaled < 100.0 && places < 9 {
        places += 1;
        scaled *= 10.0;
    }
    let digits = format_decimal(value.abs(), places);
    let digits = match places {
        0 => group_digits(&digits),
        _ => digits.trim_end_matches('0').trim_end_matches(decimal_separator()).to_owned(),
    };
    if value < 0.0 && digits != "0" { format!("-{digits}") } else { digits }
}

/// Formats a non-negative number, rounded to `digits` decimals.
pub fn format_decimal(value: f64, digits: u32) -> String {
    let scale = 10u64.pow(digits);
    let scaled = (value * scale as f64).round() as u64;
    let whole = (scaled / scale).to_string();
    if digits == 0 {
        return whole;
    }
    format!("{whole}{}{:0width$}", decimal_separator(), scaled % scale, width = digits as usize)
}

#[cfg(test)]
mod tests {
    use super::*;

    const GERMAN: NumberFormat = NumberFormat { point: ',', group: '.', ..ENGLISH };
    const SPANISH: NumberFormat = NumberFormat { min_grouped_digits: 5, ..GERMAN };
    const FRENCH: NumberFormat = NumberFormat { point: ',', group: '\u{202f}', ..ENGLISH };

    #[test]
    fn digit_grouping_follows_the_language() {
        let grouped =
            |numbers: &NumberFormat| ["999", "1234", "-12345678"].map(|digits| numbers.group_digits(digits));
        assert_eq!(grouped(&ENGLISH), ["999", "1,234", "-12,345,678"]);
        assert_eq!(grouped(&GERMAN), ["999", "1.234", "-12.345.678"]);
        assert_eq!(grouped(&SPANISH), ["999", "1234", "-12.345.678"]);
    }

    #[test]
    fn input_may_use_the_active_or_the_english_format() {
        for (typed, german, english) in [
            ("1,5", "1.5", "1,5"),
            ("1.5", "1.5", "1.5"),
            ("0.125 ms", "0.125ms", "0.125ms"),
            ("1.234", "1234", "1.234"),
            ("1,234", "1.234", "1234"),
            ("1.234,5s", "1234.5s", "1.234,5s"),
            ("1,234.5s", "1234.5s", "1234.5s"),
            ("-2,5", "-2.5", "-2,5"),
            ("1,234,567", "1234567", "1234567"),
            (" 2m30s ", "2m30s", "2m30s"),
            ("soon", "soon", "soon"),
            ("", "", ""),
        ] {
            assert_eq!((&*GERMAN.normalize(typed), &*ENGLISH.normalize(typed)), (german, english), "{typed}");
        }
        assert_eq!(FRENCH.normalize("1 234,5 µs"), "1234.5µs");
    }

    #[test]
    fn long_times_use_hours_and_days() {
        let time = 3 * HOUR + 40 * MINUTE + 2_480_000_000;
        assert_eq!([time, 12 * DAY + time].map(format_time), ["3:40:02.480", "12 d 3:40:02.480"]);
        assert_eq!(
            [HOUR, time, DAY, 14 * DAY + time].map(format_duration),
            ["3600 s", "3 h 40 min", "24 h", "14 d 3 h"]
        );
    }

    #[test]
    fn plural_category_ignores_digit_grouping() {
        let category = |value: &str| GERMAN.plural_category(value);
        assert_eq!(
            ["1", "2", "1.001", "1,5", "none"].map(category),
            ["one", "other", "other", "other", "other"]
        );
    }
}
