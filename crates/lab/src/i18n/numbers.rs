//! Formats and parses numbers, durations and times in the active language.
//!
//! The format is English unless [`install`] is called. Documents, exports and the command line always use English.

use std::sync::OnceLock;

/// How a language writes numbers, and which form of a word follows one.
#[derive(Clone, Debug)]
pub struct NumberFormat {
    /// Between whole and fraction.
    pub point: char,
    /// Between each three digits of a whole number.
    pub group: char,
    /// A whole number of fewer digits has no groups.
    pub least: usize,
    /// The plural category of a whole number, as Unicode names it: "one", "few", "other" …
    pub plural: fn(u64) -> String,
}

const ENGLISH: NumberFormat = NumberFormat { point: '.', group: ',', least: 4, plural: english };

fn english(number: u64) -> String {
    if number == 1 { "one" } else { "other" }.to_owned()
}

static FILLED: OnceLock<NumberFormat> = OnceLock::new();

/// Takes a language's numbers, unless some are there already: before anything is said.
pub fn install(numbers: NumberFormat) {
    FILLED.get_or_init(|| numbers);
}

pub(crate) fn active_format() -> &'static NumberFormat {
    FILLED.get().unwrap_or(&ENGLISH)
}

/// What somebody typed for a number, perhaps with a unit behind it, as documents have it ("1,234.5 ms" is "1234.5ms"). It may
/// be written as the page writes numbers, or as English does; where it could be either, the page's way counts.
#[must_use]
pub fn normalize_input(text: &str) -> String {
    active_format().read(text)
}

impl NumberFormat {
    /// The digits of a whole number, perhaps after a minus, in groups.
    pub(crate) fn group_digits(&self, digits: &str) -> String {
        let (sign, digits) = digits.strip_prefix('-').map_or(("", digits), |rest| ("-", rest));
        let mut out = String::from(sign);
        for (at, digit) in digits.chars().enumerate() {
            if at > 0 && digits.len() >= self.least && (digits.len() - at).is_multiple_of(3) {
                out.push(self.group);
            }
            out.push(digit);
        }
        out
    }

    /// The plural category of what stands in a sentence; what is no whole number has that of most numbers.
    pub(crate) fn plural_category(&self, value: &str) -> String {
        let number = value.replace(self.group, "").parse();
        number.map_or_else(|_| "other".to_owned(), |number| (self.plural)(number))
    }

    fn read(&self, text: &str) -> String {
        let text = text.trim();
        let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
        let number = number.trim_end();
        let plain = self.plain(number).or_else(|| ENGLISH.plain(number));
        plain.map_or_else(|| text.to_owned(), |number| number + unit)
    }

    /// A number without groups and with a full stop; nothing where it is not written so here.
    fn plain(&self, number: &str) -> Option<String> {
        let (whole, rest) = number.split_once(self.point).map_or((number, None), |(a, b)| (a, Some(b)));
        // Some languages part groups by a narrow space that no keyboard has.
        let parts = |c: char| c == self.group || self.group.is_whitespace() && c.is_whitespace();
        let digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
        let mut groups = whole.trim_start_matches('-').split(parts);
        let first = groups.next().unwrap_or_default();
        let others: Vec<&str> = groups.collect();
        // "0.125" has no groups.
        let begins = others.is_empty() || (1..=3).contains(&first.len()) && !first.starts_with('0');
        let fits = digits(first)
            && begins
            && others.iter().all(|part| part.len() == 3 && digits(part))
            && rest.is_none_or(digits);
        let point = if rest.is_some() { "." } else { "" };
        fits.then(|| whole.replace(parts, "") + point + rest.unwrap_or_default())
    }
}

/// A span for people: "250 µs", "1.5 ms", "12.48 s".
#[must_use]
pub fn format_duration(nanos: u64) -> String {
    let (unit, name) = match nanos {
        0..1_000 => return format!("{nanos} ns"),
        1_000..1_000_000 => (1_000u64, "µs"),
        1_000_000..1_000_000_000 => (1_000_000, "ms"),
        _ => (1_000_000_000, "s"),
    };
    let thousandths = (nanos % unit * 1000 + unit / 2) / unit;
    let (whole, rest) = (nanos / unit + thousandths / 1000, thousandths % 1000);
    if rest == 0 {
        return format!("{whole} {name}");
    }
    format!("{whole}{}{} {name}", decimal_separator(), format!("{rest:03}").trim_end_matches('0'))
}

/// An instant for people: "12.480 s".
#[must_use]
pub fn format_time(nanos: u64) -> String {
    format!("{}{}{:03} s", nanos / 1_000_000_000, decimal_separator(), nanos / 1_000_000 % 1000)
}

/// What stands between whole and fraction in the page's language.
#[must_use]
pub fn decimal_separator() -> char {
    active_format().point
}

/// A whole number in groups of three digits.
#[must_use]
pub fn format_count(value: u64) -> String {
    group_digits(&value.to_string())
}

/// The digits of a whole number, perhaps after a minus, in groups of three.
#[must_use]
pub fn group_digits(digits: &str) -> String {
    active_format().group_digits(digits)
}

/// A number of at least 0 with so many digits after the point, rounded.
#[must_use]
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
    const SPANISH: NumberFormat = NumberFormat { least: 5, ..GERMAN };
    const FRENCH: NumberFormat = NumberFormat { point: ',', group: '\u{202f}', ..ENGLISH };

    #[test]
    fn whole_numbers_come_in_groups_where_the_language_has_them() {
        let said =
            |numbers: &NumberFormat| ["999", "1234", "-12345678"].map(|digits| numbers.group_digits(digits));
        assert_eq!(said(&ENGLISH), ["999", "1,234", "-12,345,678"]);
        assert_eq!(said(&GERMAN), ["999", "1.234", "-12.345.678"]);
        assert_eq!(said(&SPANISH), ["999", "1234", "-12.345.678"]);
    }

    #[test]
    fn a_field_takes_the_page_s_form_and_the_english_one() {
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
            assert_eq!((&*GERMAN.read(typed), &*ENGLISH.read(typed)), (german, english), "{typed}");
        }
        assert_eq!(FRENCH.read("1 234,5 µs"), "1234.5µs");
    }

    #[test]
    fn a_number_in_groups_has_its_plural() {
        let said = |value: &str| GERMAN.plural_category(value);
        assert_eq!(["1", "2", "1.001", "1,5", "none"].map(said), ["one", "other", "other", "other", "other"]);
    }
}
