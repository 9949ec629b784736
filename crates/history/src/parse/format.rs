//! In which form a history is written, told by how it begins.

use clap::ValueEnum;

use super::{log, source::Inside};

#[derive(Clone, Copy, Debug, ValueEnum, PartialEq, Eq)]
pub(super) enum Format {
    /// One JSON object a line.
    Jsonl,
    /// JSON objects in an array or one after another, over as many lines as they like.
    Json,
    /// Jepsen's history.edn: maps one after another, or a vector of them.
    Edn,
    /// Jepsen's log, with lines such as `INFO  jepsen.util - 3 :invoke :read nil`, or its history.txt; all else is passed
    /// over.
    JepsenLog,
}

impl Format {
    /// Of a history that begins so; nothing where it is none.
    pub(super) fn of(head: &str) -> Option<Self> {
        let open = |c: char| c.is_whitespace() || matches!(c, '[' | '(' | ',');
        let first = head.trim_start_matches(open);
        match first.chars().next() {
            Some('{') if !json(first[1..].trim_start()) => Some(Self::Edn),
            Some('{') if head.trim_start().starts_with('{') && one_a_line(first) => Some(Self::Jsonl),
            Some('{') => Some(Self::Json),
            Some('#' | '^' | ';') if !first[1..].starts_with(' ') || first.starts_with(';') => {
                Some(Self::Edn)
            }
            // Nothing but brackets and spaces.
            None | Some(']' | ')') => Some(Self::Json),
            Some(_) => head.lines().any(log::is_log).then_some(Self::JepsenLog),
        }
    }
}

/// Whether a map that goes on so is one of JSON's: its first key is a text with a colon after it.
fn json(inside: &str) -> bool {
    let Some(key) = inside.strip_prefix('"') else { return inside.starts_with('}') || inside.is_empty() };
    let mut escaped = false;
    let end = key.find(|c: char| {
        let ends = c == '"' && !escaped;
        escaped = c == '\\' && !escaped;
        ends
    });
    // EDN has keywords there, whose colon has a name behind it.
    let Some(after) = end.and_then(|end| key[end + 1..].trim_start().strip_prefix(':')) else {
        return end.is_none();
    };
    let literal = ["true", "false", "null"].iter().any(|name| after.starts_with(name));
    literal || !after.starts_with(|c: char| c.is_alphabetic())
}

/// Whether the first line has all of its object and nothing else, or breaks off within a text: no printer of JSON does that.
fn one_a_line(text: &str) -> bool {
    let line = text.split_once('\n').map_or(text, |(line, _)| line);
    let mut inside = Inside::json();
    match line.bytes().position(|byte| inside.takes(byte)) {
        Some(end) => line[end + 1..].trim().is_empty(),
        None => inside.string() || line.len() == text.len(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_form_is_told_by_the_content() {
        for (head, format) in [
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
            ("; said\n{:process 0}", Some(Format::Edn)),
            ("#jepsen.history.Op{:process 0}", Some(Format::Edn)),
            ("0\t:invoke\t:read\tnil\n", Some(Format::JepsenLog)),
            ("INFO  jepsen.core - Worker 0 starting\n", Some(Format::JepsenLog)),
            ("process,type,f,value\n0,invoke,read,\n", None),
            ("hello", None),
        ] {
            assert_eq!(Format::of(head), format, "{head}");
        }
    }
}
