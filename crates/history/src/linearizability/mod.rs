//! The verdict on each key of a history, in words and as JSON.

use std::fmt::Write as _;

use serde_json::{Value, json};

use super::hints::Hint;
use super::judge::Counts;
use super::process::{FIRST_NAMED, Processes};
use super::{Tells, picture};

/// Violations and undecided keys that are named one by one.
const NAMED: usize = 1_000;

/// The verdict.
pub(super) struct Report<'a> {
    pub model: &'static str,
    pub counts: Counts,
    pub processes: &'a Processes,
    pub keys: usize,
    pub steps: u64,
    pub lines: u64,
    /// What may lie behind the verdict.
    pub hints: Vec<Hint>,
    /// Keys that are broken, by the line with which they became so.
    pub violations: Vec<Violated>,
    pub undecided: Vec<Undecided>,
}

/// A key that nothing explains.
pub(super) struct Violated {
    /// As JSON; nothing where there is one object in all.
    pub key: Option<String>,
    /// Where it became so, and by whom.
    pub line: u64,
    pub process: u64,
    /// What they did.
    pub words: String,
    pub witness: Option<Witness>,
}

/// The fewest operations that no order explains.
pub(super) struct Witness {
    pub operations: Vec<Shown>,
    /// An order that explains all but the last, by their places.
    pub explained: Vec<usize>,
    /// What may have been there at the time of the last, as JSON.
    pub possible: Vec<String>,
    /// Whether every order was tried.
    pub certain: bool,
}

/// A key of which nothing is known.
pub(super) struct Undecided {
    pub key: Option<String>,
    /// Why, for scripts and for people.
    pub id: &'static str,
    pub sentence: String,
}

/// What an operation did.
pub(super) struct Did {
    pub f: &'static str,
    pub value: Value,
    /// Whether a comparison held, if it did not.
    pub result: Option<bool>,
    pub words: String,
    /// Only looks.
    pub reads: bool,
}

/// An operation of a witness.
pub(super) struct Shown {
    pub number: usize,
    /// For the order of processes: its number, which comes before all names.
    pub process: u64,
    /// What the history calls it.
    pub name: String,
    pub begin: u64,
    pub end: Option<u64>,
    /// What it did, in words.
    pub words: String,
    /// It stands for all that came before.
    pub start: bool,
    /// With its end nothing explains them any more.
    pub last: bool,
    /// Only looks.
    pub reads: bool,
    json: Value,
}

impl Shown {
    /// The operation of this place in a witness, which began and ended in these lines.
    pub(super) fn new(
        place: usize,
        process: u64,
        processes: &Processes,
        (begin, end): (u64, Option<u64>),
        did: Did,
        (start, last): (bool, bool),
    ) -> Self {
        let mut json = json!({ "process": processes.json(process), "f": did.f, "value": did.value, "invoked": begin, "completed": end });
        if let Some(result) = did.result {
            json["result"] = json!(result);
        }
        for (name, is) in [("start", start), ("last", last)] {
            if is {
                json[name] = json!(true);
            }
        }
        Self {
            number: place + 1,
            process: process.min(FIRST_NAMED),
            name: processes.name(process),
            begin,
            end,
            words: did.words,
            start,
            last,
            reads: did.reads,
            json,
        }
    }
}

impl Report<'_> {
    /// "linearizable", "violated" or "undecided".
    fn verdict(&self) -> &'static str {
        if !self.violations.is_empty() {
            "violated"
        } else if !self.undecided.is_empty() {
            "undecided"
        } else {
            "linearizable"
        }
    }

    /// The first line: what is the matter, and with how much.
    pub(super) fn title(&self) -> String {
        let count = self.keys;
        let keys = match count {
            1 => String::new(),
            keys => format!(" on {keys} keys"),
        };
        let Counts { invoked, unknown, .. } = self.counts;
        let about = format!("{invoked} operations{keys}, {unknown} of unknown outcome");
        match self.verdict() {
            "violated" => {
                format!("not linearizable: {} of {count} keys; {about}", self.violations.len())
            }
            "undecided" => format!("undecided: {} of {count} keys; {about}", self.undecided.len()),
            _ => format!("linearizable: {about}"),
        }
    }
}

fn explain(witness: Option<&Witness>, out: &mut String) {
    let Some(witness) = witness else {
        out.push_str("  (what it contradicts is not kept, or --steps did not do to find it)\n");
        return;
    };
    let what = if witness.operations.len() == 1 {
        "this needs no other to be wrong"
    } else {
        "these contradict each other"
    };
    let _ = writeln!(out, "  {what}{}:", checked(witness.certain));
    for shown in &witness.operations {
        let end = shown.end.map_or_else(|| "no answer".to_owned(), |line| format!("answered in line {line}"));
        let what = if shown.start {
            format!("{} in line {}", shown.words, shown.end.unwrap_or(0))
        } else {
            format!("process {}, line {}: {}, {end}", shown.name, shown.begin, shown.words)
        };
        let mark = if shown.last { "  <-- from its end on, nothing explains them" } else { "" };
        let _ = writeln!(out, "    ({}) {what}{mark}", shown.number);
    }
    let order: Vec<String> = witness.explained.iter().map(|place| format!("({})", place + 1)).collect();
    if !order.is_empty() {
        let _ = writeln!(out, "  an order that explains all but the last: {}", order.join(" "));
    }
    if !witness.possible.is_empty() {
        let _ =
            writeln!(out, "  what was there at that time, in some order: {}", witness.possible.join(", "));
    }
}

impl Tells for Report<'_> {
    fn verdict(&self) -> &str {
        Self::verdict(self)
    }

    fn words(&self) -> String {
        let mut out = self.title() + "\n";
        let Counts { reused, skipped, .. } = self.counts;
        if reused > 0 {
            let _ = writeln!(
                out,
                "  {reused} times a process went on after an operation of unknown outcome, which stays in doubt"
            );
        }
        if skipped > 0 {
            let _ = writeln!(out, "  {skipped} records are no client's and were passed over");
        }
        for hint in &self.hints {
            let _ = writeln!(out, "  hint: {}", hint.sentence);
        }
        for Undecided { key, sentence, .. } in self.undecided.iter().take(NAMED) {
            let _ = writeln!(out, "\n{}: undecided: {sentence}", named(key));
        }
        for Violated { key, line, process, words, witness } in self.violations.iter().take(NAMED) {
            let process = self.processes.name(*process);
            let _ = writeln!(
                out,
                "\n{}: no order explains the operations from line {line} on: process {process}, {words}",
                named(key)
            );
            explain(witness.as_ref(), &mut out);
        }
        out
    }

    fn json(&self) -> Value {
        let parsed =
            |text: &String| serde_json::from_str(text).unwrap_or_else(|_| Value::from(text.as_str()));
        let key = |key: &Option<String>| key.as_ref().map_or(Value::Null, parsed);
        let violation = |violated: &Violated| {
            let witness = violated.witness.as_ref().map(|witness| {
                json!({
                    "operations": witness.operations.iter().map(|shown| &shown.json).collect::<Vec<_>>(),
                    "explained": witness.explained.iter().map(|place| place + 1).collect::<Vec<_>>(),
                    "possible": witness.possible.iter().map(parsed).collect::<Vec<_>>(),
                    "checked_by_brute_force": witness.certain,
                })
            });
            json!({ "key": key(&violated.key), "line": violated.line, "process": self.processes.json(violated.process), "witness": witness })
        };
        let undecided = |undecided: &Undecided| json!({ "key": key(&undecided.key), "reason": undecided.id, "sentence": undecided.sentence });
        let Counts { invoked, ok, failed, unknown, reused, skipped, .. } = self.counts;
        json!({
            "verdict": self.verdict(),
            "model": self.model,
            "lines": self.lines,
            "operations": { "invoked": invoked, "ok": ok, "failed": failed, "unknown": unknown },
            "processes_reused": reused,
            "records_skipped": skipped,
            "keys": self.keys,
            "keys_violated": self.violations.len(),
            "keys_undecided": self.undecided.len(),
            "steps": self.steps,
            "violations": self.violations.iter().take(NAMED).map(violation).collect::<Vec<_>>(),
            "hints": self.hints.iter().map(Hint::json).collect::<Vec<_>>(),
            "undecided": self.undecided.iter().take(NAMED).map(undecided).collect::<Vec<_>>(),
        })
    }

    fn page(&self, name: &str) -> String {
        picture::page(name, self)
    }
}

/// A key for a sentence.
pub(super) fn named(key: &Option<String>) -> String {
    key.as_ref().map_or_else(|| "the one object".to_owned(), |key| format!("key {key}"))
}

pub(super) fn checked(certain: bool) -> &'static str {
    if certain { " (every order was tried)" } else { "" }
}
