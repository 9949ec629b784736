//! Cuts a stream of JSON into records that are small enough to parse.
//!
//! A record is a top-level object, or an object in a top-level array or in one of the [`LISTS`]. It leaves the buffer
//! as soon as it ends, so the record around it is later parsed with an empty list.

use super::formats::Collector;
use crate::{Error, Repair};

const LISTS: [&[u8]; 7] = [
    b"\"spans\":",
    b"\"scopeSpans\":",
    b"\"instrumentationLibrarySpans\":",
    b"\"resourceSpans\":",
    b"\"batches\":",
    b"\"data\":",
    b"\"traces\":",
];
const MAX_RECORD_BYTES: usize = 4 << 20;
const MAX_DEPTH: usize = 120;
/// The page passes UTF-8 files on as they are, and joined files can have this mark before any document.
const BYTE_ORDER_MARK: [u8; 3] = [0xef, 0xbb, 0xbf];

/// An open object or array.
#[derive(Debug)]
struct Container {
    closer: u8,
    /// Its position in the buffer.
    offset: usize,
    /// A position at which it can be closed if the input breaks off.
    checkpoint: usize,
    /// The number of spans that were read before it.
    first_span: usize,
    has_records: bool,
}

#[derive(Debug, Default)]
pub(super) struct Splitter {
    buffer: Vec<u8>,
    open: Vec<Container>,
    is_in_string: bool,
    is_escaped: bool,
    has_ended_document: bool,
    /// Whether the current document has had a line break.
    is_multiline: bool,
    /// Whether the previous document had none, so that the current one should end with its line.
    expects_one_line: bool,
    is_at_line_start: bool,
    /// The latest byte other than whitespace.
    last_byte: u8,
    /// The number of spans in earlier files, if this one starts with other text, such as the rest of a line.
    spans_before_preamble: Option<usize>,
    is_skipping_line: bool,
    has_invalid_text: bool,
}

impl Splitter {
    fn is_in_document(&self) -> bool {
        !self.open.is_empty()
    }

    /// Whether the file has had no JSON yet, apart from an opening bracket.
    fn is_before_first_value(&self) -> bool {
        !self.has_ended_document && (self.open.is_empty() || self.buffer == [self.last_byte])
    }

    pub(crate) fn push(&mut self, text: &[u8], collector: &mut Collector) -> Result<(), Error> {
        for &byte in text {
            if self.is_at_line_start && !b"\r\n".contains(&byte) {
                self.begin_line(byte, collector);
            }
            match byte {
                b'\n' => self.end_line(collector),
                _ if self.is_in_string => {
                    self.is_in_string = self.is_escaped || byte != b'"';
                    self.is_escaped = !self.is_escaped && byte == b'\\';
                    self.buffer.push(byte);
                }
                // Binary files, such as archives and Protobuf, can have JSON inside.
                0..=8 if self.is_before_first_value() => return Err(Error::NotJson),
                _ if self.is_skipping_line || byte.is_ascii_whitespace() => {}
                b'{' | b'[' => self.begin(byte, collector),
                b',' if self.is_between_records() => {}
                _ if self.open.is_empty() => self.skip_stray_byte(byte, collector),
                b'}' | b']' => self.close(collector),
                _ => {
                    self.is_in_string = byte == b'"';
                    self.buffer.push(byte);
                }
            }
            if !byte.is_ascii_whitespace() {
                self.last_byte = byte;
            }
            if self.buffer.len() > MAX_RECORD_BYTES || self.open.len() > MAX_DEPTH {
                return Err(Error::RecordTooLarge);
            }
        }
        Ok(())
    }

    /// Ends the file. `is_intact` is false if its compression shows that it broke off.
    pub(crate) fn finish(mut self, is_intact: bool, collector: &mut Collector) -> Result<(), Error> {
        if self.is_in_document() || !is_intact {
            self.break_off(collector);
        }
        if self.has_invalid_text || self.spans_before_preamble == Some(collector.span_count()) {
            return Err(Error::NotJson);
        }
        Ok(())
    }

    fn is_between_records(&self) -> bool {
        self.open.last().is_none_or(|list| list.has_records && self.buffer.len() == list.offset + 1)
    }

    fn skip_stray_byte(&mut self, byte: u8, collector: &mut Collector) {
        if !BYTE_ORDER_MARK.contains(&byte) {
            if !self.has_ended_document {
                self.spans_before_preamble = Some(collector.span_count());
            }
            collector.summary.count(Repair::Unreadable);
            self.is_skipping_line = true;
        }
    }

    fn end_line(&mut self, collector: &mut Collector) {
        (self.is_skipping_line, self.is_at_line_start) = (false, true);
        if self.is_in_string {
            self.break_off(collector);
        }
    }

    /// Ends the open document unless the line that starts with `byte` continues it.
    fn begin_line(&mut self, byte: u8, collector: &mut Collector) {
        self.is_at_line_start = false;
        let is_new_document = if self.expects_one_line && !self.is_multiline {
            !byte.is_ascii_whitespace()
        } else {
            let is_in_array = self.open.last().is_some_and(|container| container.closer == b']');
            let expects_value =
                if is_in_array { b"[,".contains(&self.last_byte) } else { self.last_byte == b':' };
            b"{[".contains(&byte) && !expects_value
        };
        if self.is_in_document() && is_new_document {
            self.break_off(collector);
        }
        self.is_multiline = self.is_in_document();
    }

    fn begin(&mut self, opener: u8, collector: &Collector) {
        let is_array = opener == b'[';
        self.open.push(Container {
            closer: if is_array { b']' } else { b'}' },
            offset: self.buffer.len(),
            checkpoint: self.buffer.len() + 1,
            first_span: collector.span_count(),
            has_records: is_array
                && (self.is_between_records() || LISTS.iter().any(|key| self.buffer.ends_with(key))),
        });
        self.buffer.push(opener);
    }

    fn close(&mut self, collector: &mut Collector) {
        let Some(container) = self.open.pop() else { return };
        self.buffer.push(container.closer);
        if self.open.last().is_none_or(|parent| parent.has_records) {
            match str::from_utf8(&self.buffer[container.offset..]) {
                Ok(record) => collector.add_record(record, container.first_span),
                Err(_) => self.has_invalid_text = true,
            }
            self.buffer.truncate(container.offset);
        }
        match self.open.last_mut() {
            Some(parent) => parent.checkpoint = self.buffer.len(),
            None => (self.has_ended_document, self.expects_one_line) = (true, !self.is_multiline),
        }
    }

    /// Drops the unfinished record, and closes those around it, because they name the service of their spans.
    fn break_off(&mut self, collector: &mut Collector) {
        collector.summary.count(Repair::Truncated);
        while self.open.pop_if(|container| container.first_span == collector.span_count()).is_some() {}
        self.buffer.truncate(self.open.last().map_or(0, |container| container.checkpoint));
        (self.is_in_string, self.is_escaped) = (false, false);
        while self.is_in_document() {
            self.close(collector);
        }
    }
}
