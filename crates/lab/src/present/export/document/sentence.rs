//! [`Sentence`]: text with emphasis.

use std::fmt;

use serde::{Serialize, Serializer};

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
    pub(crate) fn new(id: &str, args: &[(&str, String)]) -> Self {
        let args: Vec<_> =
            args.iter().map(|(name, value)| (*name, value.replace('*', ESCAPED_ASTERISK))).collect();
        Self(translate(id, &args).split("**").map(|span| span.replace(ESCAPED_ASTERISK, "*")).collect())
    }

    /// Adds a further sentence, without emphasis.
    pub(crate) fn append(&mut self, id: &str, args: &[(&str, String)]) {
        self.append_plain(&Self::new(id, args).to_string());
    }

    /// Adds a sentence that is already in the reader's language.
    pub(crate) fn append_plain(&mut self, text: &str) {
        if let Some(last) = self.0.last_mut() {
            *last = format!("{last} {text}");
        }
    }

    /// Puts another sentence in front.
    pub(crate) fn prepend(&mut self, Self(mut spans): Self) {
        // Both meet in a plain span, so the spans still alternate.
        if let (Some(last), Some(first)) = (spans.pop(), self.0.first_mut()) {
            *first = format!("{last} {first}");
        }
        self.0.splice(..0, spans);
    }

    pub(crate) fn plain(text: &str) -> Self {
        Self(vec![text.to_owned()])
    }

    pub(crate) fn bold_if(is_bold: bool, text: &str) -> Self {
        if is_bold { Self(vec![String::new(), text.to_owned()]) } else { Self::plain(text) }
    }

    /// Iterates over the spans.
    pub fn spans(&self) -> impl Iterator<Item = TextSpan<'_>> {
        self.0
            .iter()
            .enumerate()
            .map(|(index, span)| TextSpan { text: span.as_str(), is_emphasized: index % 2 == 1 })
    }
}

/// A piece of a sentence in one style.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextSpan<'a> {
    pub text: &'a str,
    pub is_emphasized: bool,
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
