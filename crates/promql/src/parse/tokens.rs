//! Reads single tokens. The parser asks for the token that it expects, because most keywords are also valid
//! names, and a colon is part of a name except in a subquery.

use super::Parser;
use crate::error::{Error, ErrorKind, Result};
use crate::labels::is_name_char;

const DAY: i64 = 86_400_000;
/// The units of a duration, in the order in which they must appear.
const UNITS: [(&str, i64); 7] =
    [("y", 365 * DAY), ("w", 7 * DAY), ("d", DAY), ("h", 3_600_000), ("m", 60_000), ("s", 1000), ("ms", 1)];

fn prefix(text: &str, accepts: fn(char) -> bool) -> &str {
    &text[..text.find(|c| !accepts(c)).unwrap_or(text.len())]
}

impl<'a> Parser<'a> {
    /// Consumes `bytes` bytes, and the whitespace and comments after them.
    pub(super) fn advance(&mut self, bytes: usize) {
        let mut rest = self.rest[bytes..].trim_start();
        while rest.starts_with('#') {
            rest = rest.split_once('\n').map_or("", |(_, next_line)| next_line.trim_start());
        }
        self.position += self.rest[..self.rest.len() - rest.len()].chars().count();
        self.rest = rest;
    }

    /// Returns the next name or keyword without consuming it, or `""` if there is none.
    pub(super) fn peek_word(&self) -> &'a str {
        if self.sees_number() { "" } else { prefix(self.rest, is_name_char) }
    }

    /// Returns whether the next token is this symbol or case-insensitive keyword.
    pub(super) fn sees(&self, token: &str) -> bool {
        if token.starts_with(|c: char| c.is_ascii_alphabetic()) {
            self.peek_word().eq_ignore_ascii_case(token)
        } else {
            self.rest.starts_with(token)
        }
    }

    pub(super) fn sees_number(&self) -> bool {
        self.rest.strip_prefix('.').unwrap_or(self.rest).starts_with(|c: char| c.is_ascii_digit())
    }

    pub(super) fn sees_string(&self) -> bool {
        self.rest.starts_with(['"', '\'', '`'])
    }

    pub(super) fn eat(&mut self, token: &str) -> bool {
        let is_next = self.sees(token);
        if is_next {
            self.advance(token.len());
        }
        is_next
    }

    pub(super) fn expect(&mut self, token: &str) -> Result<()> {
        if self.eat(token) { Ok(()) } else { Err(self.error(ErrorKind::MissingToken).expecting(token)) }
    }

    /// Creates an error about the next token.
    pub(super) fn error(&self, kind: ErrorKind) -> Error {
        let length = prefix(self.rest, |c| is_name_char(c) || c == '$').len().max(1);
        Error::new(kind).about(self.rest.chars().take(length).collect::<String>()).at(self.position)
    }

    pub(super) fn unexpected(&self) -> Error {
        self.error(if self.rest.is_empty() { ErrorKind::Incomplete } else { ErrorKind::Unexpected })
    }

    /// Reads a number, or a duration as a number of seconds.
    pub(crate) fn number(&mut self) -> Result<f64> {
        if !self.sees_number() {
            return Err(self.unexpected());
        }
        let is_number_char = |c: char| c.is_ascii_alphanumeric() || c == '.' || c == '_';
        let mut token = prefix(self.rest, is_number_char);
        if token.ends_with(['e', 'E'])
            && !token.contains(['x', 'X'])
            && let Some(exponent) = self.rest[token.len()..].strip_prefix(['+', '-'])
        {
            token = &self.rest[..token.len() + 1 + prefix(exponent, is_number_char).len()];
        }
        let value = parse_number(token).or_else(|| parse_duration(token).map(crate::math::seconds));
        let value = value.ok_or_else(|| self.error(ErrorKind::InvalidNumber).about(token))?;
        self.advance(token.len());
        Ok(value)
    }

    /// Reads a quoted string with Go's escape sequences, or a raw string in backticks.
    pub(crate) fn string(&mut self) -> Result<String> {
        if !self.sees_string() {
            return Err(self.error(ErrorKind::ExpectedString));
        }
        let (quote, mut rest) = (self.rest.as_bytes()[0], &self.rest.as_bytes()[1..]);
        let mut bytes = Vec::new();
        loop {
            rest = match rest {
                [byte, ..] if *byte == quote => break,
                [b'\\', escape @ ..] if quote != b'`' => {
                    unescape(escape, quote, &mut bytes).ok_or_else(|| self.error(ErrorKind::InvalidEscape))?
                }
                [byte, tail @ ..] if *byte != b'\n' || quote == b'`' => {
                    bytes.push(*byte);
                    tail
                }
                _ => {
                    self.advance(self.rest.len() - rest.len());
                    return Err(self.error(ErrorKind::MissingToken).expecting(char::from(quote)));
                }
            };
        }
        // A string in Go may have any bytes.
        let text = String::from_utf8_lossy(&bytes).into_owned();
        self.advance(self.rest.len() - rest.len() + 1);
        Ok(text)
    }
}

/// Decodes the escape sequence that follows a backslash into `out`, and returns the remaining input.
fn unescape<'a>(input: &'a [u8], quote: u8, out: &mut Vec<u8>) -> Option<&'a [u8]> {
    let (&letter, rest) = input.split_first()?;
    let ((digits, rest), radix) = match letter {
        b'0'..=b'7' => (input.split_at_checked(3)?, 8),
        b'x' => (rest.split_at_checked(2)?, 16),
        b'u' => (rest.split_at_checked(4)?, 16),
        b'U' => (rest.split_at_checked(8)?, 16),
        _ => {
            let index = b"abfnrtv\\".iter().position(|other| *other == letter);
            out.push(if letter == quote { quote } else { b"\x07\x08\x0c\n\r\t\x0b\\"[index?] });
            return Some(rest);
        }
    };
    let code =
        digits.iter().try_fold(0, |code, digit| Some(code * radix + char::from(*digit).to_digit(radix)?))?;
    if letter.eq_ignore_ascii_case(&b'u') {
        out.extend(char::from_u32(code)?.encode_utf8(&mut [0; 4]).bytes());
    } else {
        out.push(u8::try_from(code).ok()?);
    }
    Some(rest)
}

fn parse_number(token: &str) -> Option<f64> {
    if token.split('_').skip(1).any(|group| !group.starts_with(|c: char| c.is_ascii_hexdigit())) {
        return None;
    }
    let digits = token.replace('_', "").to_ascii_lowercase();
    let integer =
        |marker: &str, radix| Some(i64::from_str_radix(digits.strip_prefix(marker)?, radix).ok()? as f64);
    integer("0x", 16)
        .or_else(|| integer("0", 8))
        .or_else(|| digits.parse().ok())
        .filter(|value| value.is_finite())
}

pub(crate) fn parse_duration(mut token: &str) -> Option<i64> {
    let (mut total, mut units) = (0_i64, UNITS.iter());
    while !token.is_empty() {
        let digits = prefix(token, |c| c.is_ascii_digit());
        let unit = prefix(&token[digits.len()..], |c| c.is_ascii_alphabetic());
        let (_, length) = units.find(|(name, _)| *name == unit)?;
        total = total.checked_add(digits.parse::<i64>().ok()?.checked_mul(*length)?)?;
        token = &token[digits.len() + unit.len()..];
    }
    Some(total)
}
