//! The reasons why an import fails.

use crate::Skip;
use std::collections::BTreeMap;
use std::fmt;

/// A failed import. It never quotes the traces.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The decompressed files together exceed this number of bytes.
    TooLarge(u64),
    /// A single span, or other JSON between spans, is too long or too deeply nested.
    RecordTooLarge,
    CorruptGzip,
    /// A file is not JSON, or not valid text.
    NotJson,
    /// The files have no spans in a known format.
    NoSpans,
    /// Every trace was skipped, for these reasons.
    NoUsableTraces(BTreeMap<Skip, usize>),
    /// An answer has this id, but no question does.
    UnknownQuestion(String),
    /// The answer with this id has the wrong type, or is outside its question's range.
    InvalidAnswer(String),
    /// A file breaks off before it has given any span and that span's service.
    Truncated,
    /// Every record is invalid JSON, or lacks an id or a service.
    InvalidSpans,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLarge(limit) => {
                write!(f, "the traces exceed {limit} bytes without compression; export a shorter period")
            }
            Self::RecordTooLarge => f.write_str("a JSON value is too long or too deeply nested to be a span"),
            Self::CorruptGzip => f.write_str("the gzip data is corrupt"),
            Self::NotJson => f.write_str("the file is not JSON"),
            Self::NoSpans => f.write_str("there are no spans in OTLP JSON, Jaeger JSON or Zipkin v2 format"),
            Self::Truncated => f.write_str("the file breaks off before its first complete trace"),
            Self::InvalidSpans => {
                f.write_str("no span is valid JSON with a trace id, a span id and a service")
            }
            Self::NoUsableTraces(_) => f.write_str("no trace contains a complete request"),
            Self::UnknownQuestion(id) => write!(f, "there is no question {id:?}"),
            Self::InvalidAnswer(id) => write!(f, "the value of {id:?} has the wrong type or is out of range"),
        }
    }
}

impl std::error::Error for Error {}
