//! The file formats of a history, and how to detect them.

use super::splitter::FormScanner;
use super::{Syntax, comments, find_closing_quote, jepsen_log};

/// The file format of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Format {
    /// JSON Lines: one object per line.
    Jsonl,
    /// JSON objects in an array or one after another. An object may span several lines.
    Json,
    /// Jepsen's `history.edn`: EDN maps in a vector or one after another.
    Edn,
    /// Jepsen's `history.txt`, or its log with lines such as `INFO  jepsen.util - 3 :invoke :read nil`. Lines
    /// that do not describe an operation are skipped.
    JepsenLog,
}

impl Format {
    /// Detects the format from the start of a history. Returns `None` if no format matches.
    pub(super) fn detect(preview: &str) -> Option<Self> {
        let mut content = comments::trim_start(preview);
        // JSON Lines has no list around its records, so its very first character is a brace.
        let starts_with_record = content.starts_with('{');
        while let Some(rest) = content.strip_prefix(['[', '(', ',']) {
            content = comments::trim_start(rest);
        }
        match content.chars().next() {
            Some('{') if !is_json_object(comments::trim_start(&content[1..])) => Some(Self::Edn),
            Some('{') if starts_with_record && is_json_lines(content) => Some(Self::Jsonl),
            Some('{') => Some(Self::Json),
            // An EDN comment.
            Some(';') => Some(Self::Edn),
            // An EDN tag or metadata.
            Some('#' | '^') if !content[1..].starts_with(' ') => Some(Self::Edn),
            // An empty file or an empty list.
            None | Some(']' | ')') => Some(Self::Json),
            Some(_) => preview.lines().any(jepsen_log::is_jepsen_line).then_some(Self::JepsenLog),
        }
    }
}

/// Tells a JSON object from an EDN map, given the text after the opening brace. In JSON, the first key is a string
/// followed by a colon.
fn is_json_object(body: &str) -> bool {
    // An empty object, or a preview that ends too early to tell, counts as JSON.
    let Some(key_and_rest) = body.strip_prefix('"') else { return body.starts_with('}') || body.is_empty() };
    let Some(key_end) = find_closing_quote(key_and_rest) else { return true };
    let Some(after_colon) = key_and_rest[key_end + 1..].trim_start().strip_prefix(':') else { return false };
    // In EDN, the colon could be the start of a keyword, as in `{"process" :nemesis}`.
    let is_json_literal = ["true", "false", "null"].iter().any(|literal| after_colon.starts_with(literal));
    is_json_literal || !after_colon.starts_with(char::is_alphabetic)
}

/// Whether the first line of `text` holds exactly one object. A line that ends inside a string counts too: no
/// pretty-printer breaks a line there, so it must be a truncated record.
fn is_json_lines(text: &str) -> bool {
    let first_line = text.split_once('\n').map_or(text, |(line, _)| line);
    let is_only_line = first_line.len() == text.len();
    let mut scanner = FormScanner::new(Syntax::Json);
    match first_line.bytes().position(|byte| scanner.feed(byte)) {
        Some(object_end) => first_line[object_end + 1..].trim().is_empty(),
        None => scanner.in_string || is_only_line,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_the_format_from_the_content() {
        for (preview, format) in [
            ("{\"process\": 0, \"f\": \"read\"}\n{", Some(Format::Jsonl)),
            ("\n\n{\"process\":0", Some(Format::Jsonl)),
            ("{\"process\": 0, \"f\": \"re\n{\"process\": 0}", Some(Format::Jsonl)),
            ("{\n  \"process\": 0,\n", Some(Format::Json)),
            ("{\"process\": 0},\n{\"process\": 0},\n", Some(Format::Json)),
            ("{\"process\": 0}{\"process\": 0}", Some(Format::Json)),
            ("# run 4\n0\t:invoke\t:read\tnil\n", Some(Format::JepsenLog)),
            ("[\n{\"process\": 0}", Some(Format::Json)),
            ("[{\"value\": null}", Some(Format::Json)),
            ("[]", Some(Format::Json)),
            ("{:process 0, :f :read}", Some(Format::Edn)),
            ("[{:process 0, :f :read}", Some(Format::Edn)),
            ("({\"process\" 0}", Some(Format::Edn)),
            ("{\"process\" :nemesis}", Some(Format::Edn)),
            ("; comment\n{:process 0}", Some(Format::Edn)),
            ("#jepsen.history.Op{:process 0}", Some(Format::Edn)),
            ("0\t:invoke\t:read\tnil\n", Some(Format::JepsenLog)),
            ("INFO  jepsen.core - Worker 0 starting\n", Some(Format::JepsenLog)),
            ("process,type,f,value\n0,invoke,read,\n", None),
            ("hello", None),
        ] {
            assert_eq!(Format::detect(preview), format, "{preview}");
        }
    }
}
