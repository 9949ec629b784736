//! What may lie behind a verdict: mistakes in how a history was recorded or read that cost people hours.

use netsplit_checker::model::Action;
use netsplit_checker::stream::{Finding, Kind, Violation};

use super::clients::Times;
use super::judge::{Judged, Judgement};
use super::reader;
use super::value::Value;

/// Something to look at first.
pub(super) struct Hint {
    /// Its name for scripts.
    pub id: &'static str,
    /// The line that shows it, if one does.
    pub line: Option<u64>,
    pub sentence: String,
}

impl Hint {
    pub(super) fn json(&self) -> serde_json::Value {
        serde_json::json!({ "id": self.id, "line": self.line, "sentence": self.sentence })
    }
}

/// All that there are: of violations, the first one of each kind.
pub(super) fn all(of: &Judgement) -> Vec<Hint> {
    let mut hints: Vec<Hint> = times(&of.times).into_iter().chain(vacuous(of)).collect();
    let mut violations: Vec<&Violation> = of.keys.iter().filter_map(violated).collect();
    violations.sort_by_key(|violation| violation.told.end);
    for violation in violations {
        for found in [other_kind, initial, failed, nil].into_iter().filter_map(|hint| hint(of, violation)) {
            if hints.iter().all(|hint| hint.id != found.id) {
                hints.push(found);
            }
        }
    }
    hints
}

fn violated(judged: &Judged) -> Option<&Violation> {
    match &judged.finding {
        Finding::Violated(violation) => Some(violation),
        _ => None,
    }
}

/// Somebody joined logs without sorting them.
pub(super) fn times(times: &Times) -> Option<Hint> {
    let (line, before) = times.first?;
    let more = match times.back {
        1 => String::new(),
        back => format!(", and so it is in {} more lines", back - 1),
    };
    let sentence = format!(
        "the time of line {line} is before that of line {before}{more}: the order of the lines is taken for the order of real time, so sort them by time if they are several logs"
    );
    Some(Hint { id: "time_goes_back", line: Some(line), sentence })
}

/// Where nobody says what was there, every history is linearizable.
fn vacuous(of: &Judgement) -> Option<Hint> {
    (of.counts.saw == 0).then(nothing_seen)
}

/// Nobody says what was there.
pub(super) fn nothing_seen() -> Hint {
    let sentence = "no operation was answered that says what was there: any order explains this".to_owned();
    Hint { id: "nothing_seen", line: None, sentence }
}

/// What the last operation found there.
fn seen(violation: &Violation) -> Option<u32> {
    match violation.last.action {
        Action::Read(value) | Action::Cas(value, _) => Some(value),
        _ => None,
    }
}

/// 5 was written, and "5" is read.
fn other_kind(of: &Judgement, violation: &Violation) -> Option<Hint> {
    let value = seen(violation).filter(|value| *value != 0 && of.model == Kind::Register)?;
    let text = violation.names.text(value);
    let read = reader::json(text).unwrap_or_else(|_| Value::number(text.to_owned()));
    let known = |twin: &Value| {
        let text = twin.text();
        violation.names.find(&text).is_some() || text == of.initial
    };
    let twin = twins(&read).into_iter().find(known)?;
    Some(other_kind_of(violation.told.end, &read, &twin))
}

/// A line has a value where others have its twin.
pub(super) fn other_kind_of(line: u64, read: &Value, twin: &Value) -> Hint {
    let sentence = format!(
        "line {line} has {} where the key's other operations have {}: {} and {} are never equal",
        read.text(),
        twin.text(),
        kind(read),
        kind(twin)
    );
    Hint { id: "other_kind", line: Some(line), sentence }
}

/// What looks the same, and is of another kind.
pub(super) fn twins(value: &Value) -> Vec<Value> {
    let Value::Text(text) = value else { return vec![Value::Text(value.text())] };
    let bare = text.strip_prefix(':').map(|name| Value::Text(name.to_owned()));
    let read = reader::json(text).ok().filter(|read| !matches!(read, Value::Text(_)));
    bare.into_iter().chain(read).chain([Value::Keyword(text.clone())]).collect()
}

fn kind(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "a truth value",
        Value::Whole(_) | Value::Number(_) => "a number",
        Value::Text(text) if text.starts_with(':') => "a keyword",
        Value::Text(_) | Value::Keyword(_) => "a text",
        Value::List(_) => "a list",
        Value::Map(_) => "a map",
    }
}

/// A value as an argument for a shell.
pub(super) fn quoted(value: &str) -> String {
    if value.contains(['"', ' ', '[', '{', '#']) { format!("'{value}'") } else { value.to_owned() }
}

/// The register seems to start elsewhere.
fn initial(of: &Judgement, violation: &Violation) -> Option<Hint> {
    let value = violation.names.text(violation.clues.initial?);
    let quoted = quoted(value);
    let line = violation.told.end;
    let sentence = format!(
        "line {line} finds {value}, which nobody had written, and the register began with {}: if it began with {value}, say --initial {quoted}",
        of.initial
    );
    Some(Hint { id: "initial", line: Some(line), sentence })
}

/// What failed was seen.
fn failed(_: &Judgement, violation: &Violation) -> Option<Hint> {
    Some(failed_was_seen(violation.told.end, violation.clues.failed?.end))
}

/// What is there in one line failed in another.
pub(super) fn failed_was_seen(seen: u64, line: u64) -> Hint {
    let sentence = format!(
        "what line {seen} finds there is of an operation that failed in line {line}: fail says that it did not happen; where nobody knows, it is info"
    );
    Hint { id: "failed_was_seen", line: Some(line), sentence }
}

/// Knossos takes a read of nil for one whose answer is not known.
fn nil(of: &Judgement, violation: &Violation) -> Option<Hint> {
    let null = match violation.last.action {
        Action::Read(0) => of.initial == "null",
        Action::Read(value) => violation.names.text(value) == "null",
        _ => false,
    };
    let line = violation.told.end;
    let sentence = format!(
        "line {line} reads null, which is an answer here: nothing was there. Knossos takes it for an answer that is not known; to say that, leave the read without one, or let it be info"
    );
    (null && of.model == Kind::Register).then_some(Hint { id: "null_was_read", line: Some(line), sentence })
}
