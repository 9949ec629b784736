//! [`SearchError`]: the reasons why a search, a shrink or an explanation cannot start.

use std::fmt;

use netsplit_scenario::Problems;

use crate::i18n::text::translate;

/// A sentence for the user, in the installed language, that says why the input cannot be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchError(String);

impl SearchError {
    pub(crate) fn new(message_id: &str, args: &[(&str, String)]) -> Self {
        Self(translate(message_id, args))
    }
}

impl From<Problems> for SearchError {
    fn from(problems: Problems) -> Self {
        Self(problems.to_string())
    }
}

impl fmt::Display for SearchError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for SearchError {}
