//! Translatable error messages.
//!
//! A message is stored as an id from `static/locales/en/problems.ftl` plus its arguments, so that a frontend
//! can show it in the user's language. Its `Display` implementation gives the English text.

use std::fmt;

/// The English messages. Each line is `id = text`, and `{ $name }` in the text is an argument.
const ENGLISH: &str = include_str!("../../../../static/locales/en/problems.ftl");
/// The name of the argument that holds a translatable noun, such as "field". Its value is itself a message
/// id.
pub const NOUN_ARG: &str = "what";

/// The message of a [`Problem`](super::Problem), before translation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProblemMessage {
    /// The Fluent message id.
    pub id: &'static str,
    /// The arguments, as `(name, value)`. See also [`NOUN_ARG`].
    pub args: Vec<(&'static str, String)>,
}

impl ProblemMessage {
    /// Creates a message from its id and `(name, value)` arguments.
    pub fn new(id: &'static str, args: &[(&'static str, &str)]) -> Self {
        Self { id, args: args.iter().map(|(name, value)| (*name, (*value).to_owned())).collect() }
    }

    /// Creates a message that shows `text` untranslated.
    pub fn verbatim(text: &str) -> Self {
        Self::new("problem-other", &[("why", text)])
    }
}

impl From<&'static str> for ProblemMessage {
    fn from(id: &'static str) -> Self {
        Self::new(id, &[])
    }
}

fn english(id: &str) -> &str {
    ENGLISH.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix(" = ")).unwrap_or(id)
}

impl fmt::Display for ProblemMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut parts = english(self.id).split("{ $");
        f.write_str(parts.next().unwrap_or_default())?;
        for part in parts {
            let (name, rest) = part.split_once(" }").unwrap_or((part, ""));
            let value =
                self.args.iter().find(|(arg_name, _)| *arg_name == name).map_or("", |(_, value)| value);
            f.write_str(if name == NOUN_ARG { english(value) } else { value })?;
            f.write_str(rest)?;
        }
        Ok(())
    }
}
