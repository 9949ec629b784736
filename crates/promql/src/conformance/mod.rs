//! Runs test files in the format of Prometheus's `promql/promqltest`.
//!
//! A case checks labels, values, their order if requested, and whether the query fails. It does not check the
//! wording of errors, or Prometheus's warning and info annotations.

mod case;
mod data;

use case::Case;
use data::Data;

/// A result whose error describes a malformed command or a wrong result.
type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Passed,
    /// The result was wrong or the command was malformed, with a description.
    Failed(String),
    /// The case needs a missing feature, with a description.
    Unsupported(String),
}

#[derive(Clone, Debug)]
pub struct Report<'a> {
    /// The command's line number, counted from 1.
    pub line: usize,
    /// The command's first line.
    pub command: &'a str,
    pub outcome: Outcome,
}

/// Runs a test file. Returns a report for each `eval`, and for each other command that is malformed.
pub fn run(script: &str) -> Vec<Report<'_>> {
    let is_blank = |line: &str| line.is_empty() || line.starts_with('#');
    let mut lines = (1..).zip(script.lines().map(str::trim)).peekable();
    let (mut data, mut reports) = (Data::default(), Vec::new());
    while let Some((line, command)) = lines.find(|(_, text)| !is_blank(text)) {
        let (keyword, rest) = split_word(command);
        if keyword == "clear" {
            data = Data::default();
            continue;
        }
        let mut body = Vec::new();
        while let Some((_, text)) = lines.next_if(|(_, text)| !is_blank(text)) {
            body.push(text);
            // A scalar result ends its command even without a blank line.
            if text.parse::<f64>().is_ok() {
                break;
            }
        }
        let result = match keyword {
            "load" | "load_with_nhcb" => data.load(rest, &body, keyword != "load").map(|()| None),
            "eval" | "eval_fail" | "eval_ordered" | "eval_warn" | "eval_info" => {
                Case::parse(keyword, rest, &body).and_then(|case| case.run(&mut data)).map(Some)
            }
            _ => Err("unknown command".into()),
        };
        let outcome = result.unwrap_or_else(|error| Some(Outcome::Failed(error.to_string())));
        reports.extend(outcome.map(|outcome| Report { line, command, outcome }));
    }
    reports
}

/// Splits a text into its first word and the rest.
fn split_word(text: &str) -> (&str, &str) {
    text.split_once(char::is_whitespace).map_or((text, ""), |(word, rest)| (word, rest.trim_start()))
}
