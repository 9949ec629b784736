//! Turns JSON syntax errors into helpful messages.

use super::{Problem, ProblemMessage};

/// Describes a syntax error, recognizing common causes such as pasted YAML, Markdown code fences and curly
/// quotes.
pub(super) fn problem(text: &str, error: &serde_json::Error) -> Problem {
    let (line, column) = (error.line().to_string(), error.column().to_string());
    let error_line = text.lines().nth(error.line().saturating_sub(1)).unwrap_or_default();
    let from_error = error_line.as_bytes().get(error.column().saturating_sub(1)..).unwrap_or_default();
    let is_fence = |line: &str| ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence));
    let position = [("line", line.as_str()), ("column", column.as_str())];
    let message = if let Some(index) = text.lines().position(is_fence) {
        ProblemMessage::new("problem-fence", &[("line", &(index + 1).to_string())])
    } else if text.trim().is_empty() {
        ProblemMessage::from("problem-blank")
    } else if is_yaml(text) {
        ProblemMessage::from("problem-yaml")
    } else if from_error.starts_with(b"/*") {
        ProblemMessage::new("problem-open-comment", &position)
    } else if from_error.starts_with(b"#") {
        ProblemMessage::new("problem-hash-comment", &position)
    } else if ["'", "“", "”", "„", "‘"].iter().any(|quote| from_error.starts_with(quote.as_bytes())) {
        ProblemMessage::new("problem-quotes", &position)
    } else {
        let description = error.to_string();
        let cause = description.split(" at line ").next().unwrap_or_default();
        ProblemMessage::new("problem-syntax", &[("why", cause), position[0], position[1]])
    };
    Problem::new("syntax", "", message, "one JSON object")
}

/// Returns whether the first line with content is a YAML document marker or a `key: value` pair.
fn is_yaml(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    let Some(first) = lines.next() else { return false };
    let is_key = |key: &str| {
        !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte))
    };
    let is_pair = |(key, rest): (&str, &str)| is_key(key) && (rest.is_empty() || rest.starts_with(' '));
    first.starts_with("---") || first.starts_with("%YAML") || first.split_once(':').is_some_and(is_pair)
}
