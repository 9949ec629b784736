//! Finds out what a source file uses, without running it.
//!
//! The scanner knows only comments, strings and words. A quote in a regular expression hides the rest of its
//! line.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Token<'a> {
    Word(&'a str),
    String(&'a str),
    Symbol(char),
}

fn tokens(source: &str) -> Vec<Token<'_>> {
    let is_word = |c: char| c.is_alphanumeric() || matches!(c, '_' | '$');
    let mut tokens = Vec::new();
    let mut rest = source.trim_start();
    while let Some(first) = rest.chars().next() {
        let after = |end: &str| rest[2..].split_once(end).map_or("", |(_, after)| after);
        rest = if rest.starts_with("//") {
            after("\n")
        } else if rest.starts_with("/*") {
            after("*/")
        } else if let Some(after_escape) = rest.strip_prefix("\\/") {
            after_escape
        } else if matches!(first, '"' | '\'' | '`') {
            let mut is_escaped = false;
            let is_end = |c: char| {
                let ends = !is_escaped && (c == first || (c == '\n' && first != '`'));
                is_escaped = !is_escaped && c == '\\';
                ends
            };
            let (text, after) = rest[1..].split_once(is_end).unwrap_or(("", &rest[1..]));
            tokens.push(Token::String(text));
            after
        } else if is_word(first) {
            let (word, after) = rest.split_at(rest.find(|c| !is_word(c)).unwrap_or(rest.len()));
            tokens.push(Token::Word(word));
            after
        } else {
            tokens.push(Token::Symbol(first));
            &rest[first.len_utf8()..]
        }
        .trim_start();
    }
    tokens
}

/// Whether the code contains `word` outside of comments and strings.
pub(crate) fn mentions(source: &str, word: &str) -> bool {
    source.contains(word) && tokens(source).contains(&Token::Word(word))
}

/// The relative paths that the code passes to `require` as literals.
pub(crate) fn required_paths(source: &str) -> Vec<&str> {
    let mut paths = Vec::new();
    for call in tokens(source).windows(4) {
        if let [Token::Word("require"), Token::Symbol('('), Token::String(path), Token::Symbol(')')] = *call
            && path.starts_with('.')
        {
            paths.push(path);
        }
    }
    paths
}
