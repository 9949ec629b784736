//! Replaces Grafana's variables in the text of a query.

use crate::{Error, ErrorKind, Query, parse};

/// Matches any value of the label before it, like the option "All" of a dashboard variable.
const ANY_VALUE: &str = "=~\".*\"";
/// The variable that stands in for an undefined one in a range.
const RANGE_VARIABLE: &str = "__rate_interval";

type Lookup<'a> = &'a dyn Fn(&str) -> Option<String>;

impl Query {
    /// Parses a query with Grafana's variables: `$name`, `${name}`, `${name:format}` and `[[name]]`.
    ///
    /// If `lookup` has no value for a variable, a label matcher that uses it matches everything, and a range that
    /// uses it gets the value of `$__rate_interval`. In any other string, it stays as it is.
    ///
    /// # Errors
    /// Like [`Self::parse`], and if an undefined variable is used elsewhere. Positions refer to `text`.
    pub fn parse_with_variables(text: &str, lookup: Lookup<'_>) -> Result<Self, Error> {
        parse::check_length(text)?;
        let expansion = expand(text, lookup)?;
        Self::parse(&expansion.chars.iter().map(|(c, _)| c).collect::<String>()).map_err(|mut error| {
            let origin = |index: usize| expansion.chars.get(index).map_or(expansion.position, |(_, at)| *at);
            error.position = error.position.map(origin);
            error
        })
    }
}

#[derive(Default)]
struct Expansion {
    /// Each character of the result, with its position in the original text.
    chars: Vec<(char, usize)>,
    /// The number of original characters that have been read.
    position: usize,
}

impl Expansion {
    /// Appends the replacement for the next piece of the original text.
    fn push(&mut self, original: &str, replacement: &str) {
        // Unchanged text keeps each character's position. All of a replacement points at the start of the original.
        let step = usize::from(original == replacement);
        self.chars
            .extend(replacement.chars().enumerate().map(|(index, c)| (c, self.position + index * step)));
        self.position += original.chars().count();
    }

    /// Removes the operator of a label matcher, and returns whether the result ended with one.
    fn pop_operator(&mut self) -> bool {
        let Some(end) = self.chars.iter().rposition(|(c, _)| !c.is_whitespace()) else { return false };
        let length = self.chars[..=end].iter().rev().take_while(|(c, _)| "=!~".contains(*c)).count();
        if length > 0 {
            self.chars.truncate(end + 1 - length);
        }
        length > 0
    }
}

/// Returns the name and the length of the variable at the start of a text.
fn variable(text: &str) -> Option<(&str, usize)> {
    let (rest, closer) = [("${", "}"), ("[[", "]]"), ("$", "")]
        .into_iter()
        .find_map(|(opener, closer)| Some((text.strip_prefix(opener)?, closer)))?;
    let name = &rest[..rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len())];
    // `$1` refers to a group in `label_replace`, and `[[:alpha:]]` is part of a regular expression.
    if !name.starts_with(|c: char| !c.is_ascii_digit()) {
        return None;
    }
    let after_name = &rest[name.len()..];
    let format =
        if after_name.starts_with(':') && !closer.is_empty() { after_name.find(closer)? } else { 0 };
    Some((name, text.len() - after_name[format..].strip_prefix(closer)?.len()))
}

/// Returns the length of the string, comment or single character at the start of a text.
fn token_length(text: &str, first: char) -> usize {
    match first {
        '#' => text.find('\n').map_or(text.len(), |end| end + 1),
        '"' | '\'' | '`' => string_length(text, first),
        _ => first.len_utf8(),
    }
}

/// Returns the length of the string at the start of a text, with its quotes.
fn string_length(text: &str, quote: char) -> usize {
    let mut chars = text.char_indices().skip(1);
    while let Some((index, c)) = chars.next() {
        if c == quote {
            return index + 1;
        } else if c == '\\' && quote != '`' {
            chars.next();
        }
    }
    text.len()
}

/// Replaces the defined variables in a string, and returns whether there were no others.
fn expand_string(mut rest: &str, lookup: Lookup<'_>, out: &mut String) -> bool {
    let mut is_complete = true;
    while let Some(first) = rest.chars().next() {
        let found = variable(rest);
        let (piece, after) = rest.split_at(found.map_or(first.len_utf8(), |(_, length)| length));
        let value = found.map(|(name, _)| lookup(name));
        is_complete &= value != Some(None);
        out.push_str(value.flatten().as_deref().unwrap_or(piece));
        rest = after;
    }
    is_complete
}

fn expand(mut rest: &str, lookup: Lookup<'_>) -> Result<Expansion, Error> {
    let (mut expansion, mut is_in_range) = (Expansion::default(), false);
    while let Some(first) = rest.chars().next() {
        let found = variable(rest);
        let (piece, after) =
            rest.split_at(found.map_or_else(|| token_length(rest, first), |(_, length)| length));
        rest = after;
        if let Some((name, _)) = found {
            let value = lookup(name).or_else(|| if is_in_range { lookup(RANGE_VARIABLE) } else { None });
            let undefined = || Error::new(ErrorKind::UndefinedVariable).about(name).at(expansion.position);
            let value = value.ok_or_else(undefined)?;
            expansion.push(piece, &value);
        } else if matches!(first, '"' | '\'' | '`') {
            let mut string = String::new();
            let is_complete = expand_string(piece, lookup, &mut string);
            let matches_all = !is_complete && expansion.pop_operator();
            expansion.push(piece, if matches_all { ANY_VALUE } else { &string });
        } else {
            is_in_range = first == '[' || (is_in_range && first != ']');
            expansion.push(piece, piece);
        }
    }
    Ok(expansion)
}
