//! Compiles regular expressions in the syntax of Go's RE2 (`regexp/syntax/parse.go`), by translating them to that of
//! `regex_lite`.

use regex_lite::{Regex, RegexBuilder, escape};

use crate::error::{Error, ErrorKind, Result};
use crate::inspect::excerpt;

/// The limit on the size of a compiled regular expression is this much, plus a share for each byte of its pattern. A
/// list of names can therefore be of any length, but nested repetitions cannot make a short pattern expensive.
const BASE_BYTES: usize = 32 * 1024;
const BYTES_PER_PATTERN_BYTE: usize = 128;
/// A search needs memory for each group in each state, so a pattern with more groups gets only [`BASE_BYTES`].
const MAX_GROUPS_IF_LARGE: usize = 16;
/// The flags that RE2 has.
const FLAGS: &str = "imsU";

/// Whether the text that each group has matched is needed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Groups {
    Captured,
    Ignored,
}

/// Compiles a pattern that has to match a whole value.
pub(super) fn anchored_regex(pattern: &str, groups: Groups, position: usize) -> Result<Regex> {
    compile(pattern, groups, ["^(?s:", ")$"]).map_err(|error| error.at(position))
}

/// Compiles a pattern that may match anywhere in a value.
pub(crate) fn unanchored_regex(pattern: &str) -> Result<Regex> {
    compile(pattern, Groups::Captured, ["", ""])
}

fn compile(pattern: &str, groups: Groups, [before, after]: [&str; 2]) -> Result<Regex> {
    let mut translator = Translator { rest: pattern, out: before.to_owned(), groups, captures: 0 };
    let compiled = translator.translate().and_then(|()| {
        let share = if translator.captures > MAX_GROUPS_IF_LARGE { 0 } else { BYTES_PER_PATTERN_BYTE };
        let mut builder = RegexBuilder::new(&(translator.out + after));
        builder.size_limit(BASE_BYTES + share * pattern.len()).build().map_err(|error| {
            // The library's errors differ only in their text.
            let is_limit = ["size limit", "nesting"].iter().any(|word| error.to_string().contains(word));
            Error::new(if is_limit { ErrorKind::RegexTooLarge } else { ErrorKind::InvalidRegex })
        })
    });
    compiled.map_err(|error| if error.is_unsupported() { error } else { error.about(excerpt(pattern)) })
}

fn invalid() -> Error {
    Error::new(ErrorKind::InvalidRegex)
}

struct Translator<'a> {
    rest: &'a str,
    out: String,
    groups: Groups,
    /// The number of capturing groups in `out`.
    captures: usize,
}

impl<'a> Translator<'a> {
    fn eat(&mut self, token: &str) -> bool {
        let Some(rest) = self.rest.strip_prefix(token) else { return false };
        self.rest = rest;
        true
    }

    /// Consumes the text before `end` and `end` itself, or else everything.
    fn take_until(&mut self, end: &str) -> &'a str {
        let text;
        (text, self.rest) = self.rest.split_once(end).unwrap_or((self.rest, ""));
        text
    }

    fn copy(&mut self, bytes: usize) {
        let text;
        (text, self.rest) = self.rest.split_at(bytes);
        self.out.push_str(text);
    }

    fn translate(&mut self) -> Result<()> {
        let mut depth = 0_usize;
        while let Some(first) = self.rest.chars().next() {
            match first {
                _ if self.eat("\\Q") => {
                    let text = self.take_until("\\E");
                    self.out.push_str(&escape(text));
                }
                '[' => self.class()?,
                '(' => {
                    let is_group = self.open_group()?;
                    if is_group {
                        depth += 1;
                    }
                }
                ')' => {
                    // The anchors' parentheses would balance an invalid pattern such as `a)(b`.
                    depth = depth.checked_sub(1).ok_or_else(invalid)?;
                    self.copy(1);
                }
                '{' => match repetition_length(self.rest) {
                    Some(length) => self.copy(length),
                    None => self.character()?,
                },
                '\\' => self.character()?,
                _ => self.copy(first.len_utf8()),
            }
        }
        Ok(())
    }

    /// Returns whether the parenthesis opens a group, and does not only set flags.
    fn open_group(&mut self) -> Result<bool> {
        let name = if self.eat("(?P<") || self.eat("(?<") {
            let is_valid =
                |name: &&str| !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
            Some(self.take_until(">")).filter(is_valid).ok_or_else(invalid)?
        } else if self.eat("(?") {
            return self.flags();
        } else {
            self.eat("(");
            ""
        };
        if self.groups == Groups::Captured {
            self.captures += 1;
        }
        self.out.push_str(&match self.groups {
            Groups::Ignored => "(?:".to_owned(),
            Groups::Captured if name.is_empty() => "(".to_owned(),
            Groups::Captured => format!("(?P<{name}>"),
        });
        Ok(true)
    }

    /// Translates the rest of `(?flags)` or `(?flags:`, in which RE2 allows a flag to be repeated.
    fn flags(&mut self) -> Result<bool> {
        let (flags, rest) = self.rest.split_at(self.rest.find([':', ')']).ok_or_else(invalid)?);
        let (set, cleared) = flags.split_once('-').unwrap_or((flags, ""));
        if flags.ends_with('-') || !set.chars().chain(cleared.chars()).all(|flag| FLAGS.contains(flag)) {
            return Err(invalid());
        }
        let is_group = rest.starts_with(':');
        self.rest = &rest[1..];
        self.out.push_str(if is_group { "(?:" } else { "" });
        for (sign, listed) in [("", set), ("-", cleared)] {
            for flag in FLAGS.chars().filter(|flag| listed.contains(*flag)) {
                self.out.push_str(&format!("(?{sign}{flag})"));
            }
        }
        Ok(is_group)
    }

    /// Translates a class. RE2 has no set operations, so `[`, `&&`, `--` and `~~` are ordinary characters in it.
    fn class(&mut self) -> Result<()> {
        self.copy(if self.rest.starts_with("[^") { 2 } else { 1 });
        // A `]` in the first place is an ordinary character.
        let mut is_first = true;
        while is_first || !self.rest.starts_with(']') {
            is_first = false;
            match self.rest.as_bytes() {
                [b'\\', b'd' | b'D' | b's' | b'S' | b'w' | b'W', ..] => self.copy(2),
                [b'[', b':', ..] if self.rest[2..].contains(":]") => {
                    let name = self.take_until(":]");
                    self.out.extend([name, ":]"]);
                }
                _ => {
                    self.character()?;
                    if self.rest.starts_with('-') && !self.rest.starts_with("-]") {
                        self.copy(1);
                        self.character()?;
                    }
                }
            }
        }
        self.copy(1);
        Ok(())
    }

    /// Translates a literal character or an escape sequence.
    fn character(&mut self) -> Result<()> {
        let mut chars = self.rest.chars();
        let literal = match (chars.next().ok_or_else(invalid)?, self.rest.as_bytes()) {
            ('\\', [_, b'p' | b'P' | b'C', ..]) => {
                return Err(Error::new(ErrorKind::Unsupported).about(&self.rest[..2]));
            }
            // A single digit other than 0 would be a backreference.
            ('\\', [_, b'0', ..] | [_, b'1'..=b'7', b'0'..=b'7', ..]) => {
                let mut code = 0;
                for digit in chars.clone().take(3).map_while(|digit| digit.to_digit(8)) {
                    chars.next();
                    code = code * 8 + digit;
                }
                char::from_u32(code).ok_or_else(invalid)?
            }
            ('\\', [_, letter, rest @ ..]) if letter.is_ascii_alphanumeric() => {
                let length = match (letter, rest) {
                    (b'x', [b'{', ..]) => self.rest.find('}').ok_or_else(invalid)? + 1,
                    (b'x', [high, low, ..]) if high.is_ascii_hexdigit() && low.is_ascii_hexdigit() => 4,
                    _ => 2,
                };
                self.copy(length);
                return Ok(());
            }
            ('\\', _) => chars.next().filter(char::is_ascii).ok_or_else(invalid)?,
            (other, _) => other,
        };
        self.rest = chars.as_str();
        self.out.push_str(&escape(literal.encode_utf8(&mut [0; 4])));
        Ok(())
    }
}

/// Returns the length of the `{2}`, `{2,}` or `{2,5}` at the start of `text`. Other braces are literal, as in `/{id}`.
fn repetition_length(text: &str) -> Option<usize> {
    let end = 1 + text[1..].find(|c: char| !c.is_ascii_digit() && c != ',')?;
    let (min, max) = text[1..end].split_once(',').unwrap_or((&text[1..end], ""));
    let is_count = |count: &str| count == "0" || count.starts_with(|c| c > '0') && !count.contains(',');
    (text[end..].starts_with('}') && is_count(min) && (max.is_empty() || is_count(max))).then_some(end + 1)
}
