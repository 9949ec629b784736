//! Skips the comments and Markdown code fences in a history that was written by hand or pasted.

use std::io::{self, Read};

/// The texts that start a line without a record, in both JSON and EDN.
pub(super) const LINE_MARKERS: [&str; 4] = ["//", "# ", "```", "~~~"];

/// Removes whitespace, comments and fences from the start of a text whose format is not known yet.
pub(super) fn trim_start(mut text: &str) -> &str {
    loop {
        text = text.trim_start();
        let has_marker = LINE_MARKERS.iter().any(|marker| text.starts_with(marker));
        // In EDN, a tag such as `#jepsen.history.Op` comes before a map.
        let is_hash_comment =
            text.starts_with('#') && text.lines().next().is_some_and(|line| !line.contains('{'));
        let end = match text.starts_with("/*") {
            true => "*/",
            false if has_marker || is_hash_comment => "\n",
            false => return text,
        };
        text = text.split_once(end).map_or("", |(_, rest)| rest);
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    LineStart,
    Code,
    String,
    AfterBackslash,
    AfterSlash,
    LineComment,
    BlockComment,
    AfterStar,
}

/// Overwrites the comments and fences in a stream of JSON with spaces, so that lines and columns stay the same.
pub(super) struct WithoutComments<R> {
    input: R,
    state: State,
}

impl<R> WithoutComments<R> {
    pub(super) fn new(input: R) -> Self {
        Self { input, state: State::LineStart }
    }
}

impl<R: Read> Read for WithoutComments<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.input.read(buffer)?;
        let is_in_block = matches!(self.state, State::BlockComment | State::AfterStar);
        if length == 0 && is_in_block {
            return Err(io::Error::other("a comment starts with /* but has no */"));
        }
        let chunk = &mut buffer[..length];
        // Most chunks have no comment, and then only their last line affects the state.
        let is_plain = !is_in_block
            && !matches!(self.state, State::AfterSlash | State::LineComment)
            && !b"/#`~".iter().any(|marker| chunk.contains(marker));
        let start = if is_plain { chunk.iter().rposition(|byte| *byte == b'\n').unwrap_or(0) } else { 0 };
        for byte in &mut chunk[start..] {
            (self.state, *byte) = advance(self.state, *byte);
        }
        Ok(length)
    }
}

/// Returns the next state, and the byte to pass on.
fn advance(state: State, byte: u8) -> (State, u8) {
    match (state, byte) {
        (State::AfterStar, b'/') => (State::Code, b' '),
        (State::BlockComment | State::AfterStar, b'*') => (State::AfterStar, b' '),
        (State::BlockComment | State::AfterStar, b'\n') => (State::BlockComment, byte),
        (State::BlockComment | State::AfterStar, _) | (State::AfterSlash, b'*') => {
            (State::BlockComment, b' ')
        }
        (_, b'\n') | (State::LineStart, b' ' | b'\t') => (State::LineStart, byte),
        (State::LineComment, _)
        | (State::AfterSlash, b'/')
        | (State::LineStart, b'#' | b'`' | b'~')
        | (State::Code, b'#') => (State::LineComment, b' '),
        // The slash did not start a comment, so the parser gets it back to report it.
        (State::AfterSlash, _) => (State::Code, b'/'),
        (State::String, b'\\') => (State::AfterBackslash, byte),
        (State::String, b'"') => (State::Code, byte),
        (State::String | State::AfterBackslash, _) | (_, b'"') => (State::String, byte),
        (_, b'/') => (State::AfterSlash, b' '),
        _ => (State::Code, byte),
    }
}
