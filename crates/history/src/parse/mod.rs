//! Parses the text of a history into one [`Value`] per record.
//!
//! Histories come as JSON, as EDN (Clojure's data notation, which Jepsen uses) or as Jepsen's log.
//!
//! - [`mod@format`] detects which of these a history uses.
//! - [`comments`] skips comments and Markdown code fences.
//! - [`splitter`] cuts the stream into records, so that the whole history is never in memory as text.
//! - [`parser`] and [`edn`] parse a JSON or EDN record, and [`jepsen_log`] parses a log line.
//!
//! # Why not `serde_json`
//!
//! EDN needs a parser in any case, and the same one reads JSON and keeps every digit of an integer. `serde_json`
//! reads 2⁶⁴ and 2⁶⁴ + 1 as the same float, which could hide a violation, and the feature that prevents this would
//! change how every crate in the workspace reads numbers. It would also gain little: in a release build, parsing a
//! million records (69 MB) into values takes 0.36 s of CPU time with `serde_json` and 0.40 s here (medians of five).

mod comments;
mod edn;
mod format;
mod jepsen_log;
mod parser;
mod splitter;
mod value;

pub use format::Format;
pub(crate) use parser::{parse_edn, parse_json};
pub(crate) use value::{SMALL_INT_LIMIT, Value};

use crate::Error;
use crate::encoding::DecodedText;
use comments::WithoutComments;
use splitter::{RawRecord, Splitter};
use std::io::BufReader;

/// The notation that a value is written in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Syntax {
    Json,
    Edn,
}

/// Reads the records of a history one at a time.
pub(crate) struct RecordReader<'a> {
    splitter: Splitter<'a>,
    /// `None` if the format is not recognized. The first line that is not blank is then reported as an error.
    format: Option<Format>,
}

impl<'a> RecordReader<'a> {
    /// Creates a reader. If `format` is `None`, it is detected from the start of the text.
    pub(crate) fn new(text: DecodedText<'a>, format: Option<Format>) -> Self {
        let format = format.or_else(|| Format::detect(text.preview()));
        let splitter = match format {
            Some(Format::Json | Format::Jsonl) => {
                Splitter::new(BufReader::new(WithoutComments::new(text.into_reader())))
            }
            _ => Splitter::new(text.into_reader()),
        };
        Self { splitter, format }
    }

    /// Returns the next record and the line on which it starts, or `None` at the end of the input. The record
    /// itself is `None` for a line of Jepsen's log that does not describe an operation.
    pub(crate) fn next_record(&mut self) -> Result<Option<(u64, Option<Value>)>, Error> {
        let raw_record = match self.format {
            Some(Format::Json) => self.splitter.next_form(Syntax::Json)?,
            Some(Format::Edn) => self.splitter.next_form(Syntax::Edn)?,
            Some(Format::Jsonl | Format::JepsenLog) | None => self.splitter.next_line()?,
        };
        let Some(RawRecord { line, text }) = raw_record else { return Ok(None) };
        let record = match self.format {
            Some(Format::Jsonl | Format::Json) => parse_json(text).map(Some),
            Some(Format::Edn) => parse_edn(text).map(Some),
            Some(Format::JepsenLog) => jepsen_log::parse_line(text),
            None => {
                Err("unrecognized format; expected JSON, EDN or a Jepsen log. Use --format to specify it."
                    .to_owned())
            }
        };
        let record = record.map_err(|message| Error::at_line(line, message))?;
        Ok(Some((line, record)))
    }

    pub(crate) fn lines_read(&self) -> u64 {
        self.splitter.lines_read()
    }
}

/// Returns the index of the first `"` in `text` that is not escaped with a backslash.
fn find_closing_quote(text: &str) -> Option<usize> {
    let mut escaped = false;
    text.bytes().position(|byte| {
        let is_closing_quote = byte == b'"' && !escaped;
        escaped = byte == b'\\' && !escaped;
        is_closing_quote
    })
}
