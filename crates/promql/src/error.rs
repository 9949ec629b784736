//! [`Error`]: why a query is invalid, unsupported or too expensive.

use std::fmt;

/// The English messages, one per line. Only [`fmt::Display`] uses them, so they are not part of a program that
/// translates errors by their ids.
const MESSAGES: &str = include_str!("../../../static/locales/en/promql.ftl");

pub(crate) type Result<T> = std::result::Result<T, Error>;

macro_rules! error_kinds {
    ($($kind:ident => $id:literal,)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum ErrorKind {
            $(#[doc = concat!("Explained by the message `", $id, "`.")] $kind,)*
        }

        const MESSAGE_IDS: &[&str] = &[$($id),*];
    };
}

error_kinds! {
    Unexpected => "promql-unexpected",
    Incomplete => "promql-incomplete",
    MissingToken => "promql-missing-token",
    InvalidNumber => "promql-invalid-number",
    InvalidDuration => "promql-invalid-duration",
    InvalidEscape => "promql-invalid-escape",
    InvalidRegex => "promql-invalid-regex",
    InvalidLabel => "promql-invalid-label",
    EmptySelector => "promql-empty-selector",
    Repeated => "promql-repeated",
    NeedsSelector => "promql-needs-selector",
    UnknownFunction => "promql-unknown-function",
    ArgumentCount => "promql-argument-count",
    ExpectedScalar => "promql-expected-scalar",
    ExpectedVector => "promql-expected-vector",
    ExpectedRange => "promql-expected-range",
    ExpectedString => "promql-expected-string",
    NeedsBool => "promql-needs-bool",
    InvalidModifier => "promql-invalid-modifier",
    InvalidParameter => "promql-invalid-parameter",
    DuplicateSeries => "promql-duplicate-series",
    AmbiguousMatch => "promql-ambiguous-match",
    InvalidRange => "promql-invalid-range",
    TooLong => "promql-too-long",
    TooDeep => "promql-too-deep",
    LabelTooLong => "promql-label-too-long",
    TooManySteps => "promql-too-many-steps",
    TooExpensive => "promql-too-expensive",
    Unsupported => "promql-unsupported",
    UnsupportedDuration => "promql-unsupported-duration",
    UnsupportedSample => "promql-unsupported-sample",
    UndefinedVariable => "promql-undefined-variable",
    OverLimit => "promql-over-limit",
    TemplateUnknown => "promql-template-unknown",
    TemplateArguments => "promql-template-arguments",
    TemplateTooLarge => "promql-template-too-large",
    RegexTooLarge => "promql-regex-too-large",
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    pub kind: ErrorKind,
    /// The number of characters in the query before the error, if it has a location.
    pub position: Option<usize>,
    /// The offending token, name or value. It may be empty, and needs no translation.
    pub subject: String,
    /// The missing token or the limit. It may be empty, and needs no translation.
    pub expected: String,
    /// Whether Prometheus parses the query, and finds this error only when it evaluates it.
    pub(crate) is_in_evaluation: bool,
}

impl Error {
    pub fn new(kind: ErrorKind) -> Self {
        Self {
            kind,
            position: None,
            subject: String::new(),
            expected: String::new(),
            is_in_evaluation: false,
        }
    }

    pub(crate) fn in_evaluation(self) -> Self {
        Self { is_in_evaluation: true, ..self }
    }

    /// Sets the position, unless a more deeply nested expression already has.
    pub(crate) fn at(self, position: usize) -> Self {
        Self { position: self.position.or(Some(position)), ..self }
    }

    #[must_use]
    pub fn about(self, subject: impl ToString) -> Self {
        Self { subject: subject.to_string(), ..self }
    }

    /// Sets the missing token or the limit.
    #[must_use]
    pub fn expecting(self, expected: impl ToString) -> Self {
        Self { expected: expected.to_string(), ..self }
    }

    /// Returns whether the query uses a feature of Prometheus that this crate lacks.
    pub fn is_unsupported(&self) -> bool {
        matches!(
            self.kind,
            ErrorKind::Unsupported | ErrorKind::UnsupportedDuration | ErrorKind::UnsupportedSample
        )
    }

    /// Returns whether Prometheus may accept the query, because it exceeds only this crate's features or limits.
    fn is_limitation(&self) -> bool {
        self.is_unsupported()
            || matches!(self.kind, ErrorKind::TooLong | ErrorKind::TooDeep | ErrorKind::RegexTooLarge)
    }

    /// Returns whether Prometheus refuses to load a rule file that has the query which caused this parse error.
    pub fn prevents_loading(&self) -> bool {
        !self.is_limitation() && !self.is_in_evaluation
    }

    /// Returns the id of the error's Fluent message, whose arguments are `subject` and `expected`.
    pub fn message_id(&self) -> &'static str {
        MESSAGE_IDS[self.kind as usize]
    }
}

fn english(id: &str) -> Option<&'static str> {
    MESSAGES.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix(" = "))
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(position) = self.position {
            write!(f, "Character {}: ", position + 1)?;
        }
        let message = english(self.message_id()).unwrap_or(self.message_id());
        f.write_str(&message.replace("{ $expected }", &self.expected).replace("{ $subject }", &self.subject))
    }
}

impl std::error::Error for Error {}

#[cfg(test)]
mod tests {
    #[test]
    fn every_kind_has_a_message() {
        for id in super::MESSAGE_IDS {
            assert!(super::english(id).is_some(), "{id}");
        }
    }
}
