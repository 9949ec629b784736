//! Labels the questions that traces cannot answer.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::i18n::numbers::{format_count, format_duration};
use crate::i18n::text::translate;

/// A value that the user should check.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Question {
    /// The key of its answer, such as `pricing.timeout` or `sampling`.
    pub id: String,
    /// The name of the part, or `None` for `sampling`, `keys` and `skew`.
    pub part: Option<String>,
    /// The last piece of the id, such as `nodes`, `workers`, `cores`, `timeout` or `pool_size`.
    pub setting: String,
    /// The setting's display name.
    pub label: String,
    /// Its meaning, and how it is guessed.
    pub help: String,
    /// The value in the design: a number, or a duration such as `"250ms"`.
    pub value: Value,
    /// The value without an answer.
    pub guess: Value,
    /// The origin of `value`.
    pub source: Source,
    /// A sentence that gives the accepted values.
    pub accepted: String,
}

/// The origin of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// A rule of thumb.
    Guessed,
    /// The traces, which may show less than the true value.
    Measured,
    /// The user.
    Answered,
}

impl Question {
    pub(super) fn new(question: &netsplit_traces::Question) -> Self {
        let netsplit_traces::Question { setting, range, .. } = question;
        let message = format!("traces-ask-{}", setting.id().replace('_', "-"));
        let limit = |limit: f64| match setting.is_duration() && limit > 0.0 {
            true => format_duration((limit * 1e9) as u64),
            false => format_count(limit as u64),
        };
        let accepted = match setting {
            _ if setting.is_duration() => "traces-accepts-duration",
            _ if setting.is_count() => "traces-accepts-count",
            _ => "traces-accepts-number",
        };
        Self {
            id: question.id.clone(),
            part: question.part.clone(),
            setting: setting.id().to_owned(),
            label: translate(&message, &[]),
            help: translate(&format!("{message}.help"), &[]),
            value: question.value.clone(),
            guess: question.guess.clone(),
            source: match question.source {
                netsplit_traces::Source::Answered => Source::Answered,
                netsplit_traces::Source::Observed => Source::Measured,
                _ => Source::Guessed,
            },
            accepted: translate(accepted, &[("min", limit(*range.start())), ("max", limit(*range.end()))]),
        }
    }
}
