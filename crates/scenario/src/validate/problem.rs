//! The errors that validation reports.

use super::ProblemMessage;
use std::fmt;

/// One error in a document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The location, such as `faults[2].node`. Empty for the document as a whole.
    pub path: String,
    /// The description of the error.
    pub message: ProblemMessage,
    /// A description of the values that would be accepted. May be empty.
    pub accepted: String,
    /// The machine-readable category: `syntax`, `too_large`, `too_deep`, `missing`, `wrong_type`,
    /// `wrong_version`, `newer`, `unknown_field`, `unknown_name`, `out_of_range`, `duplicate` or `conflict`.
    pub code: String,
    /// Whether the likely cause is that a newer version of netsplit wrote the document.
    pub newer: bool,
}

impl Problem {
    /// Creates a problem whose `newer` flag is unset.
    pub fn new(
        code: &str,
        path: impl Into<String>,
        message: impl Into<ProblemMessage>,
        accepted: impl Into<String>,
    ) -> Self {
        Self {
            path: path.into(),
            message: message.into(),
            accepted: accepted.into(),
            code: code.to_owned(),
            newer: false,
        }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.path.is_empty() {
            write!(f, "{}: ", self.path)?;
        }
        self.message.fmt(f)?;
        if self.accepted.is_empty() { Ok(()) } else { write!(f, " (expected: {})", self.accepted) }
    }
}

/// All errors in a document, in the order in which they were found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Problems {
    /// The problems, up to [`crate::limits::PROBLEMS`] of them.
    pub list: Vec<Problem>,
    /// The number of further problems, which were only counted.
    pub more: usize,
}

impl Problems {
    pub fn one(problem: Problem) -> Self {
        Self { list: vec![problem], more: 0 }
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    /// Returns whether any problem is attributed to a newer version of netsplit.
    pub(crate) fn newer(&self) -> bool {
        self.list.iter().any(|problem| problem.newer)
    }

    /// Adds a problem, or only counts it if the list is full.
    pub(crate) fn push(&mut self, problem: Problem) {
        if self.is_full() {
            self.count_unlisted();
        } else {
            self.list.push(problem);
        }
    }

    /// Counts a problem without listing it.
    pub(crate) fn count_unlisted(&mut self) {
        self.more += 1;
    }

    /// Returns the number of problems, listed or not.
    pub(crate) fn count(&self) -> usize {
        self.list.len() + self.more
    }

    pub(crate) fn is_full(&self) -> bool {
        self.list.len() >= crate::limits::PROBLEMS
    }
}

impl fmt::Display for Problems {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, problem) in self.list.iter().enumerate() {
            if index > 0 {
                f.write_str("\n")?;
            }
            problem.fmt(f)?;
        }
        if self.more > 0 { write!(f, "\nand {} more", self.more) } else { Ok(()) }
    }
}

impl std::error::Error for Problems {}
