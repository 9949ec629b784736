//! Numbers as the page's language writes them. Documents, exports and the command line have them as English does, and so has
//! a page that never called [`fill`].

use std::sync::OnceLock;

/// How a language writes numbers, and which form of a word follows one.
#[derive(Clone, Debug)]
pub struct Numbers {
    /// Between whole and fraction.
    pub point: char,
    /// Between each three digits of a whole number.
    pub group: char,
    /// A whole number of fewer digits has no groups.
    pub least: usize,
    /// The plural category of a whole number, as Unicode names it: "one", "few", "other" …
    pub plural: fn(u64) -> String,
}

const ENGLISH: Numbers = Numbers { point: '.', group: ',', least: 4, plural: english };

fn english(number: u64) -> String {
    if number == 1 { "one" } else { "other" }.to_owned()
}

static FILLED: OnceLock<Numbers> = OnceLock::new();

/// Takes a language's numbers, unless some are there already: before anything is said.
pub fn fill(numbers: Numbers) {
    FILLED.get_or_init(|| numbers);
}

pub(crate) fn all() -> &'static Numbers {
    FILLED.get().unwrap_or(&ENGLISH)
}

/// What somebody typed for a number, perhaps with a unit behind it, as documents have it ("1,234.5 ms" is "1234.5ms"). It may
/// be written as the page writes numbers, or as English does; where it could be either, the page's way counts.
#[must_use]
pub fn typed(text: &str) -> String {
    all().read(text)
}

impl Numbers {
    /// The digits of a whole number, perhaps after a minus, in groups.
    pub(crate) fn grouped(&self, digits: &str) -> String {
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
    pub(crate) fn category(&self, value: &str) -> String {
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

#[cfg(test)]
mod tests {
    use super::*;

    const GERMAN: Numbers = Numbers { point: ',', group: '.', ..ENGLISH };
    const SPANISH: Numbers = Numbers { least: 5, ..GERMAN };
    const FRENCH: Numbers = Numbers { point: ',', group: '\u{202f}', ..ENGLISH };

    #[test]
    fn whole_numbers_come_in_groups_where_the_language_has_them() {
        let said = |numbers: &Numbers| ["999", "1234", "-12345678"].map(|digits| numbers.grouped(digits));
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
        let said = |value: &str| GERMAN.category(value);
        assert_eq!(["1", "2", "1.001", "1,5", "none"].map(said), ["one", "other", "other", "other", "other"]);
    }
}
