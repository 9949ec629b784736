//! Splits a stream into the text of its records, without parsing them.
//!
//! A record is either a line or a *form*, Clojure's term for one complete value such as a map. Only one record is
//! in memory at a time. Records and the gaps between them have a size limit, so that a small gzip file cannot
//! expand into a huge allocation or an endless run of whitespace.

use std::io::{self, BufRead, Read as _};

use super::Syntax;
use super::comments::LINE_MARKERS;
use crate::Error;

/// The maximum size of a record, and of the gap between two records.
const MAX_RECORD_BYTES: usize = 1 << 20;

const TRUNCATED_MESSAGE: &str = "the input ends in the middle of a record; it may be truncated";

/// The unparsed text of a record.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct RawRecord<'a> {
    /// The line on which the record starts, counting from 1.
    pub line: u64,
    pub text: &'a str,
}

/// The result of [`Splitter::read_item`].
enum Item {
    Form,
    /// EDN's `#_` (discard) or `^` (metadata). Either way, the next form is not a record.
    SkipMarker,
    /// One of the [`LINE_MARKERS`]. The rest of the line is not a record.
    LineMarker,
}

/// Reads one [`RawRecord`] at a time from a stream.
pub(super) struct Splitter<'a> {
    input: Box<dyn BufRead + 'a>,
    /// The line of the next unread byte, counting from 1.
    line: u64,
    /// The bytes of the current record.
    buffer: Vec<u8>,
}

impl<'a> Splitter<'a> {
    pub(super) fn new(input: impl BufRead + 'a) -> Self {
        Self { input: Box::new(input), line: 1, buffer: Vec::new() }
    }

    pub(super) fn lines_read(&self) -> u64 {
        self.line - 1
    }

    /// Returns the next line that is not blank.
    pub(super) fn next_line(&mut self) -> Result<Option<RawRecord<'_>>, Error> {
        let mut blank_bytes = 0;
        loop {
            self.buffer.clear();
            let line = self.line;
            let mut limited_input = self.input.by_ref().take(MAX_RECORD_BYTES as u64 + 1);
            let length = limited_input
                .read_until(b'\n', &mut self.buffer)
                .map_err(|error| read_error(line, &error))?;
            if length == 0 {
                return Ok(None);
            }
            self.line += 1;
            if self.buffer.last() == Some(&b'\n') {
                self.buffer.pop();
            } else if length > MAX_RECORD_BYTES {
                return Err(Error::at_line(
                    line,
                    format!("the line is longer than the limit of {MAX_RECORD_BYTES} bytes"),
                ));
            }
            if !self.buffer.trim_ascii().is_empty() {
                return self.current_record(line).map(Some);
            }
            blank_bytes += length;
            if blank_bytes > MAX_RECORD_BYTES {
                return Err(gap_too_long(line));
            }
        }
    }

    /// Returns the next JSON object or EDN map. Lists that enclose the records are ignored, and so are EDN's
    /// discarded forms (`#_ form`) and metadata (`^form`).
    pub(super) fn next_form(&mut self, syntax: Syntax) -> Result<Option<RawRecord<'_>>, Error> {
        // Markers can be stacked: `#_ #_ a b` discards two forms.
        let mut forms_to_skip = 0_u64;
        let mut in_comment = false;
        loop {
            let Some(line) = self.skip_gap(syntax, in_comment)? else {
                return if forms_to_skip == 0 {
                    Ok(None)
                } else {
                    Err(Error::at_line(self.line, TRUNCATED_MESSAGE))
                };
            };
            in_comment = false;
            let is_skipping = forms_to_skip > 0;
            match self.read_item(syntax, is_skipping)? {
                Item::LineMarker => in_comment = true,
                Item::SkipMarker => forms_to_skip += 1,
                Item::Form if is_skipping => forms_to_skip -= 1,
                Item::Form => return self.current_record(line).map(Some),
            }
        }
    }

    /// Skips whitespace, commas, list brackets and comments. Returns the line on which the next item starts, or
    /// `None` at the end of the input.
    fn skip_gap(&mut self, syntax: Syntax, mut in_comment: bool) -> Result<Option<u64>, Error> {
        // Each iteration skips one byte.
        for _ in 0..=MAX_RECORD_BYTES {
            let available = self.input.fill_buf().map_err(|error| read_error(self.line, &error))?;
            let Some(&byte) = available.first() else { return Ok(None) };
            in_comment = if in_comment { byte != b'\n' } else { syntax == Syntax::Edn && byte == b';' };
            let is_in_gap = in_comment || byte.is_ascii_whitespace() || b",[]()".contains(&byte);
            if !is_in_gap {
                return Ok(Some(self.line));
            }
            self.input.consume(1);
            self.line += u64::from(byte == b'\n');
        }
        Err(gap_too_long(self.line))
    }

    /// Reads one item into the buffer. A record always ends with a closing bracket, but a skipped form can also
    /// be an atom such as `:fast`. If `allow_atom` is set, whitespace outside of brackets ends the form too.
    fn read_item(&mut self, syntax: Syntax, allow_atom: bool) -> Result<Item, Error> {
        self.buffer.clear();
        let first_line = self.line;
        let mut scanner = FormScanner::new(syntax);
        loop {
            let chunk = self.input.fill_buf().map_err(|error| read_error(self.line, &error))?;
            if chunk.is_empty() {
                return Err(Error::at_line(first_line, TRUNCATED_MESSAGE));
            }
            let mut consumed = 0;
            let mut outcome = None;
            for &byte in chunk {
                consumed += 1;
                self.buffer.push(byte);
                self.line += u64::from(byte == b'\n');
                let closes_form = scanner.feed(byte);
                // A tag such as `#inst` is not an atom, because the value after it is part of the same form.
                let ends_atom = allow_atom
                    && scanner.is_at_top_level()
                    && byte.is_ascii_whitespace()
                    && self.buffer[0] != b'#';
                outcome = if syntax == Syntax::Edn && matches!(&self.buffer[..], b"^" | b"#_") {
                    Some(Ok(Item::SkipMarker))
                } else if scanner.is_at_top_level()
                    && LINE_MARKERS.iter().any(|marker| marker.as_bytes() == self.buffer)
                {
                    Some(Ok(Item::LineMarker))
                } else if closes_form || ends_atom {
                    Some(Ok(Item::Form))
                } else if syntax == Syntax::Json && scanner.in_string && byte == b'\n' {
                    Some(Err("unterminated string; the line may be truncated".to_owned()))
                } else if self.buffer.len() > MAX_RECORD_BYTES {
                    Some(Err(format!("the record is longer than the limit of {MAX_RECORD_BYTES} bytes")))
                } else {
                    continue;
                };
                break;
            }
            self.input.consume(consumed);
            if let Some(outcome) = outcome {
                return outcome.map_err(|message| Error::at_line(first_line, message));
            }
        }
    }

    /// Returns the buffer as a record that starts on `line`.
    fn current_record(&self, line: u64) -> Result<RawRecord<'_>, Error> {
        let text = str::from_utf8(&self.buffer).map_err(|error| Error::at_line(line, error.to_string()))?;
        Ok(RawRecord { line, text })
    }
}

fn read_error(line: u64, error: &io::Error) -> Error {
    Error::at_line(line, error.to_string())
}

fn gap_too_long(line: u64) -> Error {
    Error::at_line(line, format!("read more than {MAX_RECORD_BYTES} bytes without finding a record"))
}

/// Finds the end of a form by counting brackets, one byte at a time. It ignores brackets in strings, comments,
/// character literals and Clojure's unreadable objects (`#<…>`).
#[derive(Default)]
pub(super) struct FormScanner {
    is_edn: bool,
    bracket_depth: u32,
    /// The number of open angle brackets in an unreadable object.
    angle_depth: u32,
    pub in_string: bool,
    in_comment: bool,
    after_backslash: bool,
    after_hash: bool,
}

impl FormScanner {
    pub(super) fn new(syntax: Syntax) -> Self {
        Self { is_edn: syntax == Syntax::Edn, ..Self::default() }
    }

    fn is_at_top_level(&self) -> bool {
        self.bracket_depth == 0 && !self.in_string && !self.in_comment && !self.after_backslash
    }

    /// Processes the next byte and returns whether it closes the outermost bracket.
    pub(super) fn feed(&mut self, byte: u8) -> bool {
        let starts_unreadable_object = self.after_hash && byte == b'<';
        self.after_hash = self.is_edn && byte == b'#';
        if self.in_comment {
            self.in_comment = byte != b'\n';
        } else if self.after_backslash {
            self.after_backslash = false;
        } else if self.angle_depth > 0 || starts_unreadable_object {
            match byte {
                b'<' => self.angle_depth += 1,
                b'>' => self.angle_depth -= 1,
                _ => {}
            }
        } else if byte == b'\\' && (self.is_edn || self.in_string) {
            self.after_backslash = true;
        } else if self.in_string {
            self.in_string = byte != b'"';
        } else {
            match byte {
                b'"' => self.in_string = true,
                b';' if self.is_edn => self.in_comment = true,
                b'{' | b'[' | b'(' => self.bracket_depth += 1,
                b'}' | b']' | b')' => {
                    self.bracket_depth = self.bracket_depth.saturating_sub(1);
                    return self.bracket_depth == 0;
                }
                _ => {}
            }
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the line and text of each EDN form in `text`.
    fn split_edn(text: &str) -> Result<Vec<(u64, String)>, Error> {
        let mut splitter = Splitter::new(text.as_bytes());
        let mut forms = Vec::new();
        while let Some(record) = splitter.next_form(Syntax::Edn)? {
            forms.push((record.line, record.text.to_owned()));
        }
        Ok(forms)
    }

    #[test]
    fn finds_forms_regardless_of_line_breaks() {
        let text =
            "[ ; all of it }\n{:a \"}\"}, {:b\n [1 {2 3}] ; not }\n :c \\}}\n#jepsen.history.Op{:d 4}]\n";
        let (lines, forms): (Vec<u64>, Vec<String>) = split_edn(text).expect("valid EDN").into_iter().unzip();
        assert_eq!(lines, [2, 2, 5]);
        assert_eq!(forms[0], "{:a \"}\"}");
        assert!(forms[1].ends_with("\\}}"));
        assert_eq!(forms[2], "#jepsen.history.Op{:d 4}");
    }

    #[test]
    fn rejects_a_truncated_form() {
        assert_eq!(split_edn("{:a 1}\n{:b [2"), Err(Error::at_line(2, TRUNCATED_MESSAGE)));
        assert_eq!(split_edn("hello"), Err(Error::at_line(1, TRUNCATED_MESSAGE)));
    }

    #[test]
    fn skips_discarded_forms_and_metadata() {
        let text = "#_{:a 1} ^{:line 2} {:b 1}\n#_ #_ {:c 1} foo ^:meta {:d #<A: it's {> }\n#_#x{:e 1}";
        let forms: Vec<String> =
            split_edn(text).expect("valid EDN").into_iter().map(|(_, form)| form).collect();
        assert_eq!(forms, ["{:b 1}", "{:d #<A: it's {> }"]);
    }

    #[test]
    fn rejects_a_line_that_is_too_long() {
        let mut input = vec![b'\n'; 2];
        input.resize(MAX_RECORD_BYTES + 10, b'x');
        let error = Splitter::new(&input[..]).next_line().expect_err("the line is too long");
        assert!(error.line() == Some(3) && error.message().contains("longer than"), "{error}");
    }

    #[test]
    fn skips_blank_lines() {
        let mut splitter = Splitter::new(&b"\n  \n1"[..]);
        assert_eq!(splitter.next_line(), Ok(Some(RawRecord { line: 3, text: "1" })));
        assert_eq!(splitter.next_line(), Ok(None));
    }
}
