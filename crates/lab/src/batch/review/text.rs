//! The formats of a review's figures.

use netsplit_scenario::{Problem, ProblemMessage, Problems};

use crate::i18n::numbers::{decimal_separator, format_count, format_decimal};
use crate::i18n::text::translate;
pub use crate::present::export::document::Sentence;

pub(super) fn message(id: &str) -> String {
    translate(id, &[])
}

pub(super) fn problem(id: &str) -> Problems {
    Problems::one(Problem::new("out_of_range", "", ProblemMessage::verbatim(&message(id)), ""))
}

/// Formats a number with about three significant digits, or as an integer if it has more.
pub(super) fn number(value: f64) -> String {
    // The number of decimals is the number of these bounds that the value is below.
    match [100.0, 10.0, 1.0].iter().filter(|bound| value < **bound).count() as u32 {
        0 => format_count(value.round() as u64),
        digits => format_decimal(value, digits)
            .trim_end_matches('0')
            .trim_end_matches(decimal_separator())
            .to_owned(),
    }
}

pub(super) fn millis(value: f64) -> String {
    format!("{} ms", number(value))
}

pub(super) fn percent(value: f64) -> String {
    translate("share-in-percent", &[("percent", number(value))])
}

/// Formats a fraction as a whole percentage.
pub(super) fn share(fraction: f64) -> String {
    percent((fraction * 100.0).round())
}
