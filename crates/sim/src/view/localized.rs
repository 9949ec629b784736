//! Carries a message id and its arguments in a `String` field of a view.
//!
//! The encoding is a marker, the id, and then each argument's name and value, each preceded by a separator. The
//! marker and the separator are Unicode noncharacters, which are reserved for internal use. The keys and values
//! that users enter are displayed as ASCII, so they cannot be mistaken for a message.

use std::fmt::{Display, Write};

const MARKER: char = '\u{fdd0}';
const SEPARATOR: char = '\u{fdd1}';

/// Builds a caption, value or label that the frontend displays in the user's language.
///
/// `id` names a message in the locale files. Start it with `phrase-`: breakpoint conditions compare captions
/// and values in English, and translated bundles keep the English text of such messages for that purpose.
///
/// Each argument is a `(name, value)` pair. Values are plain text, so they cannot be localized themselves. Use
/// the result as the field's whole content, without adding text to it.
///
/// ```
/// use netsplit_sim::view::{Localized, localized};
///
/// // In en.ftl: phrase-votes = { $received } of { $needed } voted
/// let caption = localized("phrase-votes", &[("received", &3), ("needed", &5)]);
///
/// let message = Localized::parse(&caption).unwrap();
/// assert_eq!((message.id(), message.arg("needed")), ("phrase-votes", Some("5")));
/// assert_eq!(Localized::parse("n3"), None);
/// ```
pub fn localized(id: &'static str, args: &[(&str, &dyn Display)]) -> String {
    const TYPICAL_ARG_BYTES: usize = 24;
    let mut encoded = String::with_capacity(MARKER.len_utf8() + id.len() + args.len() * TYPICAL_ARG_BYTES);
    encoded.push(MARKER);
    encoded.push_str(id);
    for (name, value) in args {
        push_field(&mut encoded, name);
        push_field(&mut encoded, value);
    }
    encoded
}

/// Appends a separator and `field`. Separators within the field are dropped, so that it cannot forge an argument.
fn push_field(encoded: &mut String, field: &dyn Display) {
    encoded.push(SEPARATOR);
    let start = encoded.len();
    let _ = write!(encoded, "{field}");
    while let Some(offset) = encoded[start..].find(SEPARATOR) {
        encoded.remove(start + offset);
    }
}

/// The message id and the arguments in a string that [`localized`] built.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Localized<'a> {
    id: &'a str,
    /// Alternating names and values, with separators between them.
    args: &'a str,
}

impl<'a> Localized<'a> {
    /// Decodes a string that [`localized`] built. Returns `None` for plain text.
    pub fn parse(text: &'a str) -> Option<Self> {
        let fields = text.strip_prefix(MARKER)?;
        let (id, args) = fields.split_once(SEPARATOR).unwrap_or((fields, ""));
        Some(Self { id, args })
    }

    /// Returns the message id.
    pub fn id(self) -> &'a str {
        self.id
    }

    /// Returns the named arguments, in their original order.
    pub fn args(self) -> impl Iterator<Item = (&'a str, &'a str)> {
        let mut fields = self.args.split(SEPARATOR);
        std::iter::from_fn(move || Some((fields.next()?, fields.next()?)))
    }

    /// Returns the value of the argument called `name`.
    pub fn arg(self, name: &str) -> Option<&'a str> {
        self.args().find(|(candidate, _)| *candidate == name).map(|(_, value)| value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn args(encoded: &str) -> Vec<(&str, &str)> {
        Localized::parse(encoded).expect("it is a message").args().collect()
    }

    #[test]
    fn arguments_survive_a_round_trip() {
        assert!(args(&localized("id", &[])).is_empty());
        let encoded = localized("id", &[("list", &"A, B"), ("number", &-7), ("empty", &"")]);
        assert_eq!(args(&encoded), [("list", "A, B"), ("number", "-7"), ("empty", "")]);
    }

    #[test]
    fn a_value_cannot_forge_an_argument() {
        let value = format!("a{SEPARATOR}b{SEPARATOR}c");
        assert_eq!(args(&localized("id", &[("value", &value)])), [("value", "abc")]);
    }

    #[test]
    fn plain_text_is_not_a_message() {
        for text in ["", "term 3", "phrase-term", "\u{1}\u{1f}"] {
            assert_eq!(Localized::parse(text), None);
        }
    }
}
