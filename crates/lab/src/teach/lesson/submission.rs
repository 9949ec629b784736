//! The content of a result link, which a student hands in.
//!
//! A result link is a link to the lesson with one more parameter, `result=1.<payload>.<check>`. The value has
//! the wire format of [`netsplit_scenario::link`].

use netsplit_scenario::lesson::Lesson;
use netsplit_scenario::link::{encode_json, extract_json};
use netsplit_scenario::record::{FieldVisitor, Record};
use netsplit_scenario::{BrokenLinkKind, Scenario, from_value, json, to_value};

use crate::catalog::redaction::shared_scenario;
use crate::present::share::link;
use crate::teach::lesson::{Attempt, built_in_id, from_scenario, rules_hash};

/// The name of the URL parameter that holds a [`Submission`].
pub const RESULT_PARAMETER: &str = "result";

/// A student's attempt, with their name and the lesson that it belongs to. Anyone can edit these values, so
/// only the outcome of [`grade`](super::grade()) can be trusted.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Submission {
    /// The name that the student entered, which may be empty.
    pub name: String,
    /// The id of the lesson, if it is built in.
    pub lesson_id: Option<String>,
    /// The lesson's title, in the student's language.
    pub title: String,
    /// The student's answers and runs.
    pub attempt: Attempt,
}

impl Record for Submission {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("name", &mut self.name);
        visitor.optional("lesson", &mut self.lesson_id);
        visitor.optional("title", &mut self.title);
        self.attempt.fields(visitor);
    }
}

impl Submission {
    /// Creates the submission of an attempt at the lesson in `document`.
    pub fn new(name: &str, document: &Scenario, lesson: &Lesson, attempt: Attempt) -> Self {
        let lesson_id = built_in_id(document, lesson).map(str::to_owned);
        // The result link contains the redacted lesson.
        let shared = shared_scenario(document);
        let shared_lesson = from_scenario(&shared).filter(|_| attempt.rules == rules_hash(document, lesson));
        let rules = shared_lesson.map_or(attempt.rules, |lesson| rules_hash(&shared, &lesson));
        let attempt = Attempt { rules, ..attempt.redacted(document) };
        Self { name: name.trim().to_owned(), lesson_id, title: document.title.clone(), attempt }
    }

    /// Encodes the submission as the URL parameter `result=…`.
    pub fn to_parameter(&self) -> String {
        format!("{RESULT_PARAMETER}={}", encode_json(&json::compact(&to_value(self))))
    }

    /// The result link, from its `?` or `#` on. It contains the lesson, unless that is built in.
    pub fn link(&self, document: &Scenario) -> String {
        let parameter = self.to_parameter();
        match &self.lesson_id {
            Some(id) => format!("?scenario={id}#{parameter}"),
            // The result comes first, so that a link whose end is cut off can still be graded.
            None => format!("#{parameter}&{}", link(document.clone()).trim_start_matches('#')),
        }
    }

    /// Decodes the value of the URL parameter.
    ///
    /// # Errors
    /// The value is truncated, corrupted, too long, or from a newer version of netsplit.
    pub fn decode(value: &str) -> Result<Self, BrokenLinkKind> {
        let text = extract_json(value).map_err(|broken| broken.reason)?.ok_or(BrokenLinkKind::CutShort)?;
        json::parse(&text).ok().and_then(|value| from_value(&value).ok()).ok_or(BrokenLinkKind::Garbled)
    }
}
