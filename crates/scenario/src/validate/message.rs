//! What a problem says, as data: a message of `static/locales/en/problems.ftl`, and what stands in it. Whoever speaks another
//! language finds the message there; this crate says it in English.

use std::fmt;

/// A message a line: its id, ` = `, its text, in which `{ $name }` is an argument.
const ENGLISH: &str = include_str!("../../../../static/locales/en/problems.ftl");
/// The argument that is the id of a message itself: "field", "kind of fault".
pub const WHAT: &str = "what";

/// A sentence: the id of a message, and its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// The message's id.
    pub id: &'static str,
    /// Each argument's name and value. That of [`WHAT`] is the id of a message without arguments.
    pub args: Vec<(&'static str, String)>,
}

impl Sentence {
    /// One with arguments.
    pub fn new(id: &'static str, args: &[(&'static str, &str)]) -> Self {
        Self { id, args: args.iter().map(|(name, value)| (*name, (*value).to_owned())).collect() }
    }

    /// A text that has no message.
    pub fn other(text: &str) -> Self {
        Self::new("problem-other", &[("why", text)])
    }
}

impl From<&'static str> for Sentence {
    fn from(id: &'static str) -> Self {
        Self::new(id, &[])
    }
}

fn english(id: &str) -> &str {
    ENGLISH.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix(" = ")).unwrap_or(id)
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut parts = english(self.id).split("{ $");
        f.write_str(parts.next().unwrap_or_default())?;
        for part in parts {
            let (name, rest) = part.split_once(" }").unwrap_or((part, ""));
            let value = self.args.iter().find(|(known, _)| *known == name).map_or("", |(_, value)| value);
            f.write_str(if name == WHAT { english(value) } else { value })?;
            f.write_str(rest)?;
        }
        Ok(())
    }
}
