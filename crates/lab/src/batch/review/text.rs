//! Sentences with emphasis, and the formats of a review's figures.

use std::fmt;

use netsplit_scenario::{Problem, ProblemMessage, Problems};
use serde::{Serialize, Serializer};

use crate::i18n::numbers::{decimal_separator, format_count, format_decimal};
use crate::i18n::text::translate;

/// Stands in for the asterisks in users' names while a message is split at its own.
const ESCAPED_ASTERISK: &str = "\u{fdd0}";

/// Plain text in which some spans are emphasized. It is displayed and serialized without the emphasis.
///
/// The spans alternate between plain and emphasized, starting with a plain one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence(Vec<String>);

impl Sentence {
    /// Renders a message that marks its emphasis with `**`.
    pub(super) fn new(id: &str, args: &[(&str, String)]) -> Self {
        let args: Vec<_> =
            args.iter().map(|(name, value)| (*name, value.replace('*', ESCAPED_ASTERISK))).collect();
        Self(translate(id, &args).split("**").map(|span| span.replace(ESCAPED_ASTERISK, "*")).collect())
    }

    /// Adds a further sentence, without emphasis.
    pub(super) fn append(&mut self, id: &str, args: &[(&str, String)]) {
        if let Some(last) = self.0.last_mut() {
            *last = format!("{last} {}", Self::new(id, args));
        }
    }

    /// Puts another sentence in front.
    pub(super) fn prepend(&mut self, Self(mut spans): Self) {
        // Both meet in a plain span, so the spans still alternate.
        if let (Some(last), Some(first)) = (spans.pop(), self.0.first_mut()) {
            *first = format!("{last} {first}");
        }
        self.0.splice(..0, spans);
    }

    pub(super) fn plain(text: &str) -> Self {
        Self(vec![text.to_owned()])
    }

    pub(super) fn bold_if(is_bold: bool, text: &str) -> Self {
        if is_bold { Self(vec![String::new(), text.to_owned()]) } else { Self::plain(text) }
    }

    /// Iterates over the spans, as `(text, whether it is emphasized)`.
    pub fn spans(&self) -> impl Iterator<Item = (&str, bool)> {
        self.0.iter().enumerate().map(|(index, span)| (span.as_str(), index % 2 == 1))
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.concat())
    }
}

impl Serialize for Sentence {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0.concat())
    }
}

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
