//! Compiles regular expressions in the syntax of Go's RE2.

use regex_lite::{Regex, RegexBuilder};

use crate::error::{Error, ErrorKind, Result};

/// The limit on the size of a compiled regular expression.
const MAX_REGEX_BYTES: usize = 32 * 1024;

/// Compiles a pattern that has to match a whole value.
pub(super) fn anchored_regex(pattern: &str, position: usize) -> Result<Regex> {
    // The anchors' parentheses would balance an invalid pattern such as `a)(b`.
    let anchored = || compile(&format!("^(?s:{})$", escape_literals(pattern)), pattern);
    unanchored_regex(pattern).and_then(|_| anchored()).map_err(|error| error.at(position))
}

/// Compiles a pattern that may match anywhere in a value.
pub(crate) fn unanchored_regex(pattern: &str) -> Result<Regex> {
    compile(&escape_literals(pattern), pattern)
}

fn compile(pattern: &str, original: &str) -> Result<Regex> {
    RegexBuilder::new(pattern).size_limit(MAX_REGEX_BYTES).build().map_err(|_| {
        match ["\\p", "\\P", "\\Q"].into_iter().find(|escape| pattern.contains(escape)) {
            Some(escape) => Error::new(ErrorKind::Unsupported).about(escape),
            None => Error::new(ErrorKind::InvalidRegex).about(original),
        }
    })
}

/// Escapes the characters that are literal in RE2 but not in `regex_lite`, as in `/users/{id}` and `[\w-.]`.
fn escape_literals(pattern: &str) -> String {
    let (mut out, mut rest) = (String::new(), pattern);
    let (mut is_in_class, mut previous) = (false, "");
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '\\' if rest.starts_with("\\x{") => rest.find('}').map_or(2, |end| end + 1),
            '\\' => 1 + rest[1..].chars().next().map_or(0, char::len_utf8),
            '[' if is_in_class && rest.starts_with("[:") => rest.find(":]").map_or(1, |end| end + 2),
            '[' if !is_in_class && rest.starts_with("[^") => 2,
            _ => first.len_utf8(),
        };
        let token;
        (token, rest) = rest.split_at(length);
        let is_literal = match token {
            "[" | "&" | "~" => is_in_class,
            "]" => is_in_class && matches!(previous, "[" | "[^"),
            "-" => is_in_class && matches!(previous, "\\d" | "\\s" | "\\w"),
            "{" => !rest.split_once('}').is_some_and(|(counts, _)| {
                counts.starts_with(|c: char| c.is_ascii_digit())
                    && counts.chars().all(|c| c.is_ascii_digit() || c == ',')
            }),
            _ => false,
        };
        if is_literal {
            out.push('\\');
        } else if matches!(token, "[" | "[^" | "]") {
            is_in_class = token != "]";
        }
        out.push_str(token);
        previous = if is_literal { "" } else { token };
    }
    out
}
