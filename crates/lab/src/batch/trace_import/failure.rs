//! Explains why an import failed.

use std::fmt;

use netsplit_scenario::Problems;
use serde::{Deserialize, Serialize};

use super::{Answers, Error, Model, Question, summary};
use crate::i18n::text::{problem_sentence, translate, translate_count};

/// A failed import. Convert a reader's [`Error`] with `into`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Failure {
    /// The explanation, in the active language.
    pub message: String,
    /// The id of the answer that caused it.
    pub question: Option<String>,
}

impl Failure {
    pub(super) fn of_answer(error: Error, model: &Model) -> Self {
        let mut failure = Self::from(error);
        let questions = model.import(&Answers::new()).map(|import| import.questions).unwrap_or_default();
        if let Some(question) = questions.iter().find(|it| Some(&it.id) == failure.question.as_ref()) {
            failure.message = Question::new(question).accepted;
        }
        failure
    }

    pub(super) fn of_design(problems: &Problems) -> Self {
        let reason =
            problems.list.first().map(|problem| problem_sentence(&problem.message)).unwrap_or_default();
        Self { message: translate("traces-error-design", &[("reason", reason)]), question: None }
    }
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        let mut question = None;
        let message = match error {
            Error::TooLarge(limit) => translate_count("traces-error-too-large", limit >> 20),
            Error::RecordTooLarge => translate("traces-error-record", &[]),
            Error::CorruptGzip => translate("traces-error-gzip", &[]),
            Error::NotJson => translate("traces-error-json", &[]),
            Error::Truncated => translate("traces-error-truncated", &[]),
            Error::InvalidSpans => translate("traces-error-invalid", &[]),
            Error::NoUsableTraces(skipped) => {
                let reasons = summary::skips(&skipped).into_iter();
                reasons.fold(translate("traces-error-unusable", &[]), |text, note| text + " " + &note.text)
            }
            Error::UnknownQuestion(id) | Error::InvalidAnswer(id) => {
                question = Some(id);
                translate("traces-error-question", &[])
            }
            _ => translate("traces-error-no-spans", &[]),
        };
        Self { message, question }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(id) = &self.question {
            write!(f, "{id}: ")?;
        }
        f.write_str(&self.message)
    }
}

impl std::error::Error for Failure {}
