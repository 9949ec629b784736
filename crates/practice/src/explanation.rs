//! The feedback on an answer.

use serde::Serialize;

/// The grade of one field.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Mark {
    /// The field's id.
    pub field: String,
    /// The field's name.
    pub label: String,
    /// Whether the student's value is one of the valid ones.
    pub is_right: bool,
    /// The student's value in words.
    pub given: String,
    /// A valid value in words. If the student's is valid and not just close enough, it is that one.
    pub correct: String,
}

/// The rule behind an answer, with the problem's own numbers.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Explanation {
    /// The correct answer as a short sentence.
    pub headline: String,
    /// Why that is the answer, in up to three sentences. An answer key has only this.
    pub reason: String,
    /// The message id of the misconception that leads to exactly the student's answer, if there is one.
    pub mistake: Option<&'static str>,
    /// Why the student's own answer fails, if the solution alone does not show that.
    pub flaw: Option<String>,
    /// The rule, which introduces the checks.
    pub rule: String,
    /// The steps of applying the rule.
    pub checks: Vec<Check>,
}

/// One step of an [`Explanation`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Check {
    /// The letter that marks its evidence in the picture, if it has one.
    pub letter: Option<char>,
    pub title: String,
    /// The outcome in a word or a number, or nothing.
    pub outcome: String,
    /// The working.
    pub text: String,
    pub is_decisive: bool,
}

impl Check {
    pub(crate) fn new(title: String, text: String) -> Self {
        Self { title, text, ..Self::default() }
    }
}
