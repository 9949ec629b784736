//! Formats times, numbers and speeds in the current language. The examples show English output.

use netsplit_lab::i18n::numbers::{DAY, HOUR, decimal_separator, format_decimal, format_long_time};
use netsplit_lab::i18n::text::{translate, translate_count};

pub use netsplit_lab::i18n::numbers::{
    format_count as count, format_number as number, format_time as precise_time,
};

/// Formats a time as "00:12.480", as "1:02:03" from one hour on, or as "2 d 1:02" from two days on, so that it
/// never gets much wider.
pub fn clock(ns: u64) -> String {
    let ms = ns / 1_000_000;
    let (minutes, seconds, ms) = (ms / 60_000, ms / 1000 % 60, ms % 1000);
    if ns >= 2 * DAY {
        let mut time = format_long_time(ns);
        time.truncate(time.len() - ":00".len());
        time
    } else if ns >= HOUR {
        format_long_time(ns)
    } else {
        format!("{minutes:02}:{seconds:02}{}{ms:03}", decimal_separator())
    }
}

/// Formats a time as "12.48 s", as "3 min 2 s" from two minutes on, or as "3:40:02" from one hour on.
pub fn time(ns: u64) -> String {
    if ns < 120_000_000_000 {
        let hundredths = (ns + 5_000_000) / 10_000_000;
        format!("{}{}{:02} s", hundredths / 100, decimal_separator(), hundredths % 100)
    } else if ns >= HOUR {
        format_long_time(ns)
    } else {
        let seconds = ns / 1_000_000_000;
        format!("{} min {} s", seconds / 60, seconds % 60)
    }
}

/// Formats a time for a narrow column: in seconds without a unit, or like a clock once they would have four digits.
/// Like [`clock`], it ignores fractions of a millisecond.
pub fn short_time(ns: u64, decimals: u32) -> String {
    match ns {
        0..1_000_000_000_000 => format_decimal((ns / 1_000_000) as f64 / 1e3, decimals),
        _ if ns < HOUR => format_long_time(ns),
        _ => clock(ns),
    }
}

/// Formats a duration in a suitable unit: "850 ns", "1.5 ms", "12.5 s".
pub fn duration(ns: u64) -> String {
    let (amount, unit) = duration_parts(ns);
    format!("{amount} {unit}")
}

/// Formats a tick on a time axis. It uses seconds or minutes if a larger unit would round it, as "2.17 min" does.
pub fn time_tick(ns: u64) -> String {
    const SECOND: u64 = 1_000_000_000;
    if ns > 120 * SECOND && !ns.is_multiple_of(30 * SECOND) {
        format!("{} s", format_decimal(ns as f64 / 1e9, u32::from(!ns.is_multiple_of(SECOND))))
    } else if ns > 2 * HOUR && !ns.is_multiple_of(HOUR / 2) {
        format!("{} min", number(ns as f64 / 60e9))
    } else {
        duration(ns)
    }
}

/// Like [`duration`], but returns the number and the unit separately.
pub fn duration_parts(ns: u64) -> (String, &'static str) {
    if ns == 0 {
        return ("0".to_owned(), "s");
    }
    let (unit_ns, unit) = match ns {
        0..1_000 => (1.0, "ns"),
        1_000..1_000_000 => (1e3, "µs"),
        1_000_000..1_000_000_000 => (1e6, "ms"),
        1_000_000_000..120_000_000_000 => (1e9, "s"),
        _ if ns < 2 * HOUR => (60e9, "min"),
        _ if ns < 2 * DAY => (HOUR as f64, "h"),
        _ => (DAY as f64, "d"),
    };
    (number(ns as f64 / unit_ns), unit)
}

/// Replaces the point in a number such as "0.25" with the current decimal separator.
pub fn localize_decimal(number: &str) -> String {
    number.replace('.', decimal_separator().encode_utf8(&mut [0; 4]))
}

/// Rounds to two significant digits.
pub fn two_digits(number: u64) -> u64 {
    let step = 10_u64.pow(number.max(1).ilog10().saturating_sub(1));
    (number + step / 2) / step * step
}

/// Formats a speed as a factor: "0.1×".
pub fn speed(value: f64) -> String {
    format!("{}×", number(value))
}

/// Describes a speed relative to real time: "1/200 of real time", "real time", "10× real time".
pub fn relative_speed(value: f64) -> String {
    let divisor = (1.0 / value.max(1e-6)).round();
    // Whether the speed is 1/n for a whole number n.
    let is_unit_fraction = value < 1.0 && (divisor * value - 1.0).abs() < 1e-6;
    if (value - 1.0).abs() < 1e-9 {
        translate("speed-real", &[])
    } else if is_unit_fraction {
        translate_count("speed-slower", divisor as u64)
    } else {
        translate("speed-times", &[("speed", speed(value))])
    }
}

/// Formats a fraction from 0 to 1 as a percentage: "62%".
pub fn percent(fraction: f64) -> String {
    translate("share-in-percent", &[("percent", format!("{:.0}", (fraction * 100.0).clamp(0.0, 100.0)))])
}

/// Formats the shares of successes and of errors, which add up to 100%. They get a decimal place if rounding would
/// hide one of them.
pub fn success_and_error_percent(error_share: f64) -> [String; 2] {
    let mut tenths = (error_share * 100.0).round() * 10.0;
    if (tenths <= 0.0 && error_share > 0.0) || (tenths >= 1000.0 && error_share < 1.0) {
        tenths = (error_share * 1000.0).round().clamp(1.0, 999.0);
    }
    [1000.0 - tenths, tenths]
        .map(|tenths| translate("share-in-percent", &[("percent", number(tenths / 10.0))]))
}

/// Converts an id such as "leader_election" to "Leader election".
pub fn sentence_case(id: &str) -> String {
    let words = id.replace('_', " ");
    let mut chars = words.chars();
    // Capitalize only Latin-1 letters, because the Unicode case tables would add 10 KB to the download.
    let first = chars.next().map(|first| match u8::try_from(first) {
        // These are à to ö and ø to þ, whose capitals are 0x20 lower.
        Ok(letter @ (0xe0..=0xf6 | 0xf8..=0xfe)) => char::from(letter - 0x20),
        _ => first.to_ascii_uppercase(),
    });
    first.into_iter().chain(chars).collect()
}

/// Turns a title into a file name without an extension.
pub fn file_stem(title: &str) -> String {
    /// Even at four bytes per character, this stays within the 255 bytes that file systems allow.
    const MAX_NAME_CHARS: usize = 56;
    let title = title.to_lowercase().replace(['\'', '’'], "");
    let words: Vec<&str> =
        title.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let stem: String = words.join("-").chars().take(MAX_NAME_CHARS).collect();
    if stem.is_empty() { "netsplit" } else { stem.trim_end_matches('-') }.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speeds_are_relative_to_real_time() {
        let descriptions = [0.001, 0.005, 0.03, 1.0, 10.0].map(relative_speed);
        assert_eq!(
            descriptions,
            ["1/1,000 of real time", "1/200 of real time", "0.03× real time", "real time", "10× real time"]
        );
    }

    #[test]
    fn times_are_formatted_with_units() {
        assert_eq!(clock(12_480_000_000), "00:12.480");
        assert_eq!(clock(3_723_480_000_000), "1:02:03");
        assert_eq!(clock(12 * DAY + 3_723_480_000_000), "12 d 1:02");
        assert_eq!(time(12_480_000_000), "12.48 s");
        let instant = 2_799_900_000;
        assert_eq!(
            [clock(instant), precise_time(instant), short_time(instant, 3)],
            ["00:02.799", "2.799 s", "2.799"]
        );
        assert_eq!(time(182_000_000_000), "3 min 2 s");
        assert_eq!(duration(1_500_000), "1.5 ms");
        assert_eq!([time(3 * HOUR), duration(3 * HOUR), duration(14 * DAY)], ["3:00:00", "3 h", "14 d"]);
        assert_eq!(duration(850), "850 ns");
        let ticks = [110, 120, 130, 150, 7800].map(|seconds| time_tick(seconds * 1_000_000_000));
        assert_eq!(ticks, ["110 s", "2 min", "130 s", "2.5 min", "130 min"]);
    }

    #[test]
    fn numbers_are_short() {
        for (value, text) in [
            (0.1, "0.1"),
            (0.0, "0"),
            (12.345, "12.3"),
            (1234.0, "1,234"),
            (0.001, "0.001"),
            (-0.0001, "-0.0001"),
        ] {
            assert_eq!(number(value), text);
        }
        assert_eq!(count(1_234_567), "1,234,567");
        assert_eq!(speed(0.02), "0.02×");
        assert_eq!(percent(0.618), "62%");
        for (id, words) in
            [("leader_election", "Leader election"), ("übergaben", "Übergaben"), ("×2", "×2"), ("", "")]
        {
            assert_eq!(sentence_case(id), words);
        }
    }
}
