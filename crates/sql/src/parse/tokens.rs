//! Splits text into tokens, and scripts into statements.

use std::iter;

/// A word, number, symbol or quoted text. Anything else is a token too, which the parser then rejects.
#[derive(Clone, Copy)]
pub(crate) struct Token<'a> {
    pub text: &'a str,
    pub start: usize,
}

impl<'a> Token<'a> {
    pub(crate) fn end(self) -> usize {
        self.start + self.text.len()
    }

    /// The first unquoted character of a kind that slides and word processors put into SQL: a smart quote, a dash, a
    /// mathematical sign, an invisible character or a full-width form.
    pub(crate) fn typographic_character(self) -> Option<char> {
        let mut word = self.text.chars().take_while(|&c| is_word(c));
        word.find(
            |c| matches!(c, '«'..='´' | '»' | '×' | '÷' | '\u{2000}'..='\u{22ff}' | '\u{ff01}'..='\u{ff5e}'),
        )
    }

    /// The name without its quotes, if the token is a word or a quoted identifier.
    pub(crate) fn identifier(self) -> Option<String> {
        match self.text.chars().next()? {
            quote @ ('"' | '`') => self.unquoted(quote),
            first => (is_word(first) && !first.is_ascii_digit()).then(|| self.text.to_owned()),
        }
    }

    /// The text between these quotes, in which two quotes stand for one.
    pub(crate) fn unquoted(self, quote: char) -> Option<String> {
        let text = self.text.strip_prefix(quote)?.strip_suffix(quote)?;
        let is_closed = text.matches(quote).count() % 2 == 0;
        is_closed.then(|| text.replace(&String::from_iter([quote, quote]), &quote.to_string()))
    }
}

fn is_space(c: char) -> bool {
    c.is_whitespace() || c == '\u{feff}'
}

fn is_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_' || !(c.is_ascii() || is_space(c))
}

pub(crate) fn tokens(sql: &str) -> impl Iterator<Item = Token<'_>> {
    let mut rest = sql;
    iter::from_fn(move || {
        rest = rest.trim_start_matches(is_space);
        while let Some(length) = comment_length(rest) {
            rest = rest[length..].trim_start_matches(is_space);
        }
        let token = Token { text: &rest[..token_length(rest)?], start: sql.len() - rest.len() };
        rest = &rest[token.text.len()..];
        Some(token)
    })
}

/// The length of a leading comment. `--1`, `/*!`, `/*+` and nested comments are left for the parser to reject,
/// because the products read them differently.
fn comment_length(text: &str) -> Option<usize> {
    match text.as_bytes() {
        [b'-', b'-', b'0'..=b'9' | b'(', ..] | [b'/', b'*', b'!' | b'+', ..] => None,
        [b'-', b'-', ..] | [b'#', ..] => Some(text.find('\n').unwrap_or(text.len())),
        [b'/', b'*', body @ ..] => {
            let end = body.windows(2).position(|pair| pair == b"*/" || pair == b"/*")?;
            (body[end] == b'*').then_some(end + 4)
        }
        _ => None,
    }
}

fn token_length(text: &str) -> Option<usize> {
    const PAIRS: [&str; 9] = ["<=", ">=", "<>", "!=", "::", "||", "&&", "--", "/*"];
    let length = match text.chars().next()? {
        quote @ ('\'' | '"' | '`') => quoted_length(text, quote),
        '0'..='9' => text.find(|c| !is_word(c) && c != '.'),
        first if is_word(first) => text.find(|c| !is_word(c)),
        _ => Some(1 + usize::from(PAIRS.iter().any(|pair| text.starts_with(pair)))),
    };
    Some(length.unwrap_or(text.len()))
}

/// The length up to the closing quote. A doubled quote does not close the text.
fn quoted_length(text: &str, quote: char) -> Option<usize> {
    let mut length = 0;
    while text[length..].starts_with(quote) {
        length += text[length + 1..].find(quote)? + 2;
    }
    Some(length)
}

/// Splits text into words, numbers, symbols and quoted texts, each with its offset in bytes. Comments are dropped.
pub fn tokenize(text: &str) -> impl Iterator<Item = (usize, &str)> {
    tokens(text).map(|token| (token.start, token.text))
}

/// Splits a script at its semicolons. Empty statements, and the comments between statements, are dropped.
pub fn split_statements(script: &str) -> Vec<&str> {
    let tokens: Vec<_> = tokens(script).collect();
    let statements = tokens.split(|token| token.text == ";");
    statements.filter_map(|tokens| Some(&script[tokens.first()?.start..tokens.last()?.end()])).collect()
}
