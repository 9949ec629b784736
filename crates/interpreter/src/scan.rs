//! Finds out what a source file uses, without running it.
//!
//! The scanner knows only comments, literals and words. It guesses from the preceding token whether a slash starts a
//! regular expression, and a wrong guess affects no more than the rest of that line.

use std::ops::Range;

/// The keywords that an operand follows.
const OPERATOR_WORDS: [&str; 16] = [
    "await",
    "case",
    "default",
    "delete",
    "do",
    "else",
    "extends",
    "in",
    "instanceof",
    "new",
    "of",
    "return",
    "throw",
    "typeof",
    "void",
    "yield",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Token<'a> {
    /// A name, a keyword or a number.
    Word(&'a str),
    /// The text between the quotes. A template is split into strings, with its expressions in braces between them.
    String(&'a str),
    Regex,
    Symbol(char),
}

impl Token<'_> {
    /// Whether an expression can end with this token.
    pub(crate) fn ends_operand(self) -> bool {
        match self {
            Self::Word(word) => !OPERATOR_WORDS.contains(&word),
            Self::String(_) | Self::Regex => true,
            Self::Symbol(symbol) => matches!(symbol, ')' | ']' | '}'),
        }
    }
}

/// Splits a file into tokens. Returns them, and the bytes that each one covers.
pub(crate) fn tokenize(source: &str) -> (Vec<Token<'_>>, Vec<Range<usize>>) {
    let is_word = |c: char| c.is_alphanumeric() || matches!(c, '_' | '$');
    let (mut tokens, mut spans) = (Vec::new(), Vec::new());
    // For each open brace, whether it starts an expression in a template.
    let mut braces: Vec<bool> = Vec::new();
    let mut rest = source.trim_start();
    while let Some(first) = rest.chars().next() {
        let start = source.len() - rest.len();
        let comments = [("//", "\n"), ("#!", "\n"), ("/*", "*/")];
        if let Some((_, end)) = comments.into_iter().find(|(opening, _)| rest.starts_with(opening)) {
            rest = rest[2..].split_once(end).map_or("", |(_, after)| after).trim_start();
            continue;
        }
        let resumes_template = first == '}' && braces.pop() == Some(true);
        let (token, len) = if resumes_template || matches!(first, '"' | '\'' | '`') {
            if resumes_template {
                tokens.push(Token::Symbol('}'));
                spans.push(start..start);
            }
            let (text, len) = quoted(rest, if resumes_template { '`' } else { first });
            (Token::String(text), len)
        } else if is_word(first) {
            let len = rest.find(|c| !is_word(c)).unwrap_or(rest.len());
            (Token::Word(&rest[..len]), len)
        } else if first == '/'
            && expects_operand(&tokens)
            && let Some(len) = regex_len(rest)
        {
            (Token::Regex, len)
        } else {
            if first == '{' {
                let follows_text = matches!(tokens.last(), Some(Token::String(_)));
                braces.push(follows_text && source[..start].ends_with('$'));
            }
            (Token::Symbol(first), first.len_utf8())
        };
        tokens.push(token);
        spans.push(start..start + len);
        rest = rest[len..].trim_start();
    }
    (tokens, spans)
}

/// Reads the text that starts after the first character of `rest`. It ends with `quote`, or in a template with the
/// `$` of an expression. Returns the text and the length of the token.
fn quoted(rest: &str, quote: char) -> (&str, usize) {
    let mut chars = rest.char_indices().skip(1);
    while let Some((index, c)) = chars.next() {
        let ends_early = if quote == '`' { rest[index..].starts_with("${") } else { c == '\n' };
        if c == quote || ends_early {
            return (&rest[1..index], index + 1);
        } else if c == '\\' {
            chars.next();
        }
    }
    (&rest[1..], rest.len())
}

fn expects_operand(before: &[Token<'_>]) -> bool {
    match before {
        [.., Token::Symbol('+'), Token::Symbol('+')]
        | [.., Token::Symbol('-'), Token::Symbol('-')]
        | [.., Token::Symbol('.'), Token::Word(_)] => false,
        // A block is far more common before a slash than an object is.
        [] | [.., Token::Symbol('}')] => true,
        [.., last] => !last.ends_operand(),
    }
}

/// The length of the regular expression that starts `rest`, without its flags.
fn regex_len(rest: &str) -> Option<usize> {
    let mut chars = rest.char_indices().skip(1).take_while(|(_, c)| *c != '\n');
    let mut is_in_class = false;
    while let Some((index, c)) = chars.next() {
        match c {
            '\\' => _ = chars.next(),
            '[' | ']' => is_in_class = c == '[',
            '/' if !is_in_class => return Some(index + 1),
            _ => {}
        }
    }
    None
}

/// Whether the code contains `word` outside of comments and strings.
pub(crate) fn mentions(source: &str, word: &str) -> bool {
    source.contains(word) && tokenize(source).0.contains(&Token::Word(word))
}

/// The relative paths that the code requires or imports as literals.
pub(crate) fn loaded_paths(source: &str) -> Vec<&str> {
    use Token::{String, Symbol, Word};
    let tokens = tokenize(source).0;
    let path_at = |index| match tokens[index..] {
        [Word("require" | "import"), Symbol('('), String(path), Symbol(')' | ','), ..]
        | [Word("import" | "from"), String(path), ..] => Some(path),
        _ => None,
    };
    (0..tokens.len()).filter_map(path_at).filter(|path| path.starts_with('.')).collect()
}
