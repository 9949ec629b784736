//! The report of a linearizability check, which `registers` and `objects` both produce.
//!
//! A history is *linearizable* if each operation can be given a point in time between its invocation and its
//! completion so that the resulting order is a valid sequential execution. Keys are independent, so each one is
//! checked separately. Keys are stored as canonical text, or as `None` if the history has a single unnamed object.
//!
//! A *witness* is a minimal set of operations that has no such order.

mod html;

use std::fmt::Write as _;

use serde_json::{Value, json};

use crate::Model;
use crate::hints::{Hint, NOTHING_OBSERVED, write_hints};
use crate::plural::counted;
use crate::record::{Clients, RecordType};
use crate::report::{ModelReport, Verdict, json_or_string};

/// The number of violated keys for which a witness is computed.
pub(crate) const MAX_WITNESSES: usize = 10;

/// The number of violated keys, and of undecided keys, that the report lists.
const MAX_LISTED_KEYS: usize = 1_000;

/// The verdicts on all keys of a history.
pub(crate) struct LinearizabilityReport {
    pub model: Model,
    pub counts: OperationCounts,
    pub clients: Clients,
    pub key_count: usize,
    pub max_steps: u64,
    pub line_count: u64,
    pub hints: Vec<Hint>,
    /// Sorted by line.
    pub violations: Vec<ViolatedKey>,
    pub undecided: Vec<UndecidedKey>,
}

/// The number of operations in a history, by outcome.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct OperationCounts {
    pub invoked: u64,
    pub ok: u64,
    pub failed: u64,
    pub unknown: u64,
    /// Successful operations whose result reveals something about the state.
    pub observations: u64,
    /// Invocations by a process whose previous operation has an unknown outcome.
    pub process_reuses: u64,
}

impl OperationCounts {
    pub(crate) fn add_completion(&mut self, record_type: RecordType, observes_state: bool) {
        match record_type {
            RecordType::Ok => {
                self.ok += 1;
                self.observations += u64::from(observes_state);
            }
            RecordType::Fail => self.failed += 1,
            RecordType::Info | RecordType::Invoke => self.unknown += 1,
        }
    }
}

/// A key whose operations are not linearizable.
pub(crate) struct ViolatedKey {
    pub key: Option<String>,
    /// The line of the completion that made the key's history non-linearizable.
    pub line: u64,
    /// The process whose operation completed on that line.
    pub process: u64,
    /// A description of that operation.
    pub operation: String,
    pub witness: Option<Witness>,
}

/// A key for which the check gave up.
pub(crate) struct UndecidedKey {
    pub key: Option<String>,
    /// A stable identifier for scripts.
    pub reason: &'static str,
    pub message: String,
}

impl UndecidedKey {
    pub(crate) fn out_of_steps(key: Option<String>, max_steps: u64) -> Self {
        Self {
            key,
            reason: "budget",
            message: format!("the search reached its limit of {max_steps} steps; raise it with --steps"),
        }
    }
}

/// A minimal set of operations that has no linearization. Reports number the operations from 1.
pub(crate) struct Witness {
    pub operations: Vec<WitnessOperation>,
    /// A linearization of all operations except the last, as indices into `operations`.
    pub valid_order: Vec<usize>,
    /// The values that the key could have had when the last operation ran, as canonical text.
    pub possible_values: Vec<String>,
    /// Whether the witness was confirmed by trying every order.
    pub brute_forced: bool,
}

impl Witness {
    /// [`Self::valid_order`] as the numbers that reports use.
    fn valid_order_numbers(&self) -> impl Iterator<Item = usize> {
        self.valid_order.iter().map(|index| index + 1)
    }

    fn brute_force_note(&self) -> &'static str {
        if self.brute_forced { " (verified by trying every order)" } else { "" }
    }
}

/// One operation of a [`Witness`].
pub(crate) struct WitnessOperation {
    pub process: u64,
    pub invocation_line: u64,
    pub completion_line: Option<u64>,
    pub description: Description,
    /// Whether this is a read that stands in for all earlier operations by fixing the starting value.
    pub is_start: bool,
    /// Whether this operation's completion makes the witness non-linearizable.
    pub is_last: bool,
}

/// The function and value of an operation, formatted for reports.
pub(crate) struct Description {
    pub function: &'static str,
    pub value: Value,
    /// The operation as text, such as `read -> 5`.
    pub text: String,
    /// Whether the diagram draws the operation in the color for reads.
    pub is_read: bool,
    /// Whether this is a compare-and-set that completed but found a different value.
    pub comparison_failed: bool,
}

impl Description {
    pub(crate) fn write(function: &'static str, value: Value, text: String) -> Self {
        Self { function, value, text, is_read: false, comparison_failed: false }
    }

    pub(crate) fn read(function: &'static str, value: Value, text: String) -> Self {
        Self { function, value, text, is_read: true, comparison_failed: false }
    }
}

impl LinearizabilityReport {
    /// The one-line summary.
    fn title(&self) -> String {
        let key_count = self.key_count;
        let on_keys = if key_count == 1 { String::new() } else { format!(" on {key_count} keys") };
        let OperationCounts { invoked, unknown, .. } = self.counts;
        let size = format!("{}{on_keys}, {unknown} with unknown outcome", counted(invoked, "operation"));
        let keys = counted(key_count, "key");
        match self.verdict() {
            Verdict::Violated => {
                format!("not linearizable: {} of {keys}; {size}", self.violations.len())
            }
            Verdict::Undecided if self.undecided.is_empty() => {
                format!("undecided: {NOTHING_OBSERVED}; {size}")
            }
            Verdict::Undecided => format!("undecided: {} of {keys}; {size}", self.undecided.len()),
            Verdict::Holds => format!("linearizable: {size}"),
        }
    }

    fn write_witness(&self, witness: &Witness, out: &mut String) {
        let heading = if witness.operations.len() == 1 {
            "witness: this operation is invalid on its own"
        } else {
            "witness: these operations have no valid order"
        };
        let _ = writeln!(out, "  {heading}{}:", witness.brute_force_note());
        for (number, operation) in (1..).zip(&witness.operations) {
            let marker = if operation.is_last { "  <-- cannot be linearized" } else { "" };
            let _ = writeln!(out, "    ({number}) {}{marker}", self.operation_text(operation));
        }
        let order: Vec<String> = witness.valid_order_numbers().map(|number| format!("({number})")).collect();
        if !order.is_empty() {
            let _ = writeln!(out, "  valid order without the marked operation: {}", order.join(" "));
        }
        if !witness.possible_values.is_empty() {
            let values = witness.possible_values.join(", ");
            let _ = writeln!(out, "  possible values at that point: {values}");
        }
    }

    fn operation_text(&self, operation: &WitnessOperation) -> String {
        let text = &operation.description.text;
        if operation.is_start {
            return format!("{text} on line {}", operation.completion_line.unwrap_or(0));
        }
        let completion = match operation.completion_line {
            Some(line) => format!("completed on line {line}"),
            None => "outcome unknown".to_owned(),
        };
        let process = self.clients.names.name(operation.process);
        format!("process {process}, line {}: {text}, {completion}", operation.invocation_line)
    }

    fn violation_json(&self, violation: &ViolatedKey) -> Value {
        json!({
            "key": violation.key.as_deref().map(json_or_string),
            "line": violation.line,
            "process": self.clients.names.to_json(violation.process),
            "witness": violation.witness.as_ref().map(|witness| self.witness_json(witness)),
        })
    }

    fn witness_json(&self, witness: &Witness) -> Value {
        json!({
            "operations": witness.operations.iter().map(|operation| self.operation_json(operation)).collect::<Value>(),
            "explained": witness.valid_order_numbers().collect::<Value>(),
            "possible": witness.possible_values.iter().map(|text| json_or_string(text)).collect::<Value>(),
            "checked_by_brute_force": witness.brute_forced,
        })
    }

    fn operation_json(&self, operation: &WitnessOperation) -> Value {
        let mut json = json!({
            "process": self.clients.names.to_json(operation.process),
            "f": operation.description.function,
            "value": operation.description.value,
            "invoked": operation.invocation_line,
            "completed": operation.completion_line,
        });
        if operation.description.comparison_failed {
            json["result"] = json!(false);
        }
        if operation.is_start {
            json["start"] = json!(true);
        }
        if operation.is_last {
            json["last"] = json!(true);
        }
        json
    }
}

impl ModelReport for LinearizabilityReport {
    fn verdict(&self) -> Verdict {
        if !self.violations.is_empty() {
            Verdict::Violated
        } else if !self.undecided.is_empty() || self.counts.observations == 0 {
            Verdict::Undecided
        } else {
            Verdict::Holds
        }
    }

    fn to_text(&self) -> String {
        let mut out = self.title() + "\n";
        let reuses = self.counts.process_reuses;
        if reuses > 0 {
            let _ = writeln!(
                out,
                "  processes that continued after an operation with an unknown outcome: {reuses}"
            );
        }
        self.clients.write_skipped_note(&mut out);
        write_hints(&self.hints, &mut out);
        for UndecidedKey { key, message, .. } in self.undecided.iter().take(MAX_LISTED_KEYS) {
            let _ = writeln!(out, "\n{}: undecided: {message}", key_label(key.as_deref()));
        }
        for ViolatedKey { key, line, process, operation, witness } in
            self.violations.iter().take(MAX_LISTED_KEYS)
        {
            let process = self.clients.names.name(*process);
            let _ = writeln!(
                out,
                "\n{}: not linearizable at line {line} (process {process}, {operation})",
                key_label(key.as_deref())
            );
            match witness {
                Some(witness) => self.write_witness(witness, &mut out),
                None => {
                    out.push_str("  no witness: the earlier operations are no longer in memory, or the search for one reached a limit\n")
                }
            }
        }
        out
    }

    fn to_json(&self) -> Value {
        let violations = self.violations.iter().take(MAX_LISTED_KEYS);
        let violations: Value = violations.map(|violation| self.violation_json(violation)).collect();
        let undecided: Value = self.undecided.iter().take(MAX_LISTED_KEYS).map(undecided_json).collect();
        let OperationCounts { invoked, ok, failed, unknown, process_reuses, .. } = self.counts;
        json!({
            "verdict": self.verdict().label("linearizable"),
            "model": self.model.name(),
            "lines": self.line_count,
            "operations": { "invoked": invoked, "ok": ok, "failed": failed, "unknown": unknown },
            "processes_reused": process_reuses,
            "records_skipped": self.clients.skipped_records,
            "keys": self.key_count,
            "keys_violated": self.violations.len(),
            "keys_undecided": self.undecided.len(),
            "steps": self.max_steps,
            "violations": violations,
            "hints": self.hints.iter().map(Hint::to_json).collect::<Value>(),
            "undecided": undecided,
        })
    }

    fn to_html(&self, history_name: &str) -> String {
        html::render(self, history_name)
    }
}

fn undecided_json(UndecidedKey { key, reason, message }: &UndecidedKey) -> Value {
    json!({ "key": key.as_deref().map(json_or_string), "reason": reason, "sentence": message })
}

fn key_label(key: Option<&str>) -> String {
    key.map_or_else(|| "default key".to_owned(), |key| format!("key {key}"))
}
