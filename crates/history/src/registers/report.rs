//! Converts the checker's findings about registers into a [`LinearizabilityReport`].

use netsplit_checker::linear::End;
use netsplit_checker::model::{Action, Interner};
use netsplit_checker::stream::{Finding, Kind, Limits, UndecidedReason, Violation};
use serde_json::json;

use super::hints::find_hints;
use super::operation::Function;
use crate::Model;
use crate::linearizability::{
    Description, LinearizabilityReport, OperationCounts, UndecidedKey, ViolatedKey, Witness, WitnessOperation,
};
use crate::record::Clients;
use crate::report::json_or_string;

/// The id that the checker uses for a register's initial value.
pub(super) const INITIAL_VALUE_ID: u32 = 0;

/// Returns the line of the completion that made a key's history non-linearizable.
pub(super) fn violation_line(violation: &Violation) -> u64 {
    violation.location.end
}

/// The checker's results for all keys, with the context that is needed to explain them.
pub(super) struct Findings {
    pub kind: Kind,
    /// The canonical text of a register's initial value.
    pub initial: String,
    pub limits: Limits,
    pub counts: OperationCounts,
    pub clients: Clients,
    /// Whether the history has the function `delete`. If so, every write of what a delete writes is shown as one.
    pub has_deletes: bool,
    /// The keys in order of first use.
    pub keys: Vec<KeyFinding>,
}

/// The checker's result for one key.
pub(super) struct KeyFinding {
    pub key: Option<String>,
    pub finding: Finding,
}

impl Findings {
    pub(super) fn into_report(self, line_count: u64) -> LinearizabilityReport {
        let mut violations = Vec::new();
        let mut undecided = Vec::new();
        for KeyFinding { key, finding } in &self.keys {
            match finding {
                Finding::Linearizable => {}
                Finding::Violated(violation) => violations.push(self.violated_key(key.clone(), violation)),
                Finding::Undecided(reason) => undecided.push(self.undecided_key(key.clone(), *reason)),
            }
        }
        violations.sort_by_key(|violation| violation.line);
        let hints = find_hints(&self);
        LinearizabilityReport {
            model: if self.kind == Kind::Kv { Model::Kv } else { Model::Register },
            counts: self.counts,
            clients: self.clients,
            key_count: self.keys.len(),
            max_steps: self.limits.steps,
            line_count,
            hints,
            violations,
            undecided,
        }
    }

    fn undecided_key(&self, key: Option<String>, reason: UndecidedReason) -> UndecidedKey {
        match reason {
            UndecidedReason::Budget => UndecidedKey::out_of_steps(key, self.limits.steps),
            UndecidedReason::NeverQuiescent => {
                let max_retained = self.limits.max_retained;
                let message = format!(
                    "reached the limit of {max_retained} operations in memory. The checker can discard older operations only after a read that does not overlap any other operation."
                );
                UndecidedKey { key, reason: "never_quiet", message }
            }
        }
    }

    fn violated_key(&self, key: Option<String>, violation: &Violation) -> ViolatedKey {
        ViolatedKey {
            key,
            line: violation_line(violation),
            process: violation.last.process,
            operation: self.describe(violation.last.action, &violation.interner).text,
            witness: self.witness(violation),
        }
    }

    fn witness(&self, violation: &Violation) -> Option<Witness> {
        let witness = violation.witness.as_ref()?;
        let values = &violation.interner;
        let mut operations = Vec::new();
        for (index, (operation, source)) in witness.ops.list().iter().zip(&violation.sources).enumerate() {
            let mut description = self.describe(operation.action, values);
            // The checker replaces the operations that it has forgotten with one synthetic write. In the history,
            // that write corresponds to the read that observed its value.
            if source.start
                && let Action::Write(value) = operation.action
            {
                let reader = self.clients.names.name(operation.process);
                description.text =
                    format!("starting value {}, read by process {reader}", self.value_text(value, values));
            }
            // The completion line is 0 if the operation is pending.
            let has_completion = matches!(operation.end, End::Done(_)) && source.end > 0;
            operations.push(WitnessOperation {
                process: operation.process,
                invocation_line: source.begin,
                completion_line: has_completion.then_some(source.end),
                description,
                is_start: source.start,
                is_last: index == witness.last,
            });
        }
        Some(Witness {
            operations,
            valid_order: witness.linearization.iter().map(|step| step.op).collect(),
            possible_values: witness
                .possible_values
                .iter()
                .map(|&value| self.value_text(value, values))
                .collect(),
            brute_forced: witness.is_confirmed,
        })
    }

    fn describe(&self, action: Action, values: &Interner) -> Description {
        let text = |id: u32| self.value_text(id, values);
        let json = |id: u32| json_or_string(&text(id));
        let deleted = if self.kind == Kind::Kv { r#""""# } else { "null" };
        match action {
            Action::Write(value) if self.has_deletes && text(value) == deleted => {
                Description::write("delete", json!(null), "delete".to_owned())
            }
            Action::Read(value) => {
                let function = Function::Read.name(self.kind);
                Description::read(function, json(value), format!("{function} -> {}", text(value)))
            }
            Action::Write(value) => {
                let function = Function::Write.name(self.kind);
                Description::write(function, json(value), format!("{function} {}", text(value)))
            }
            Action::Append(suffix) => {
                Description::write("append", json(suffix), format!("append {}", text(suffix)))
            }
            Action::Cas(old, new) => Description::write(
                "cas",
                json!([json(old), json(new)]),
                format!("cas {} -> {}", text(old), text(new)),
            ),
            // A compare-and-set that did not find the expected value.
            Action::CasMismatch(old) => Description {
                function: "cas",
                value: json!([json(old), null]),
                text: format!("cas failed: the value was not {}", text(old)),
                is_read: true,
                comparison_failed: true,
            },
        }
    }

    /// Returns the canonical text of the value that has this id in `values`.
    pub(super) fn value_text(&self, id: u32, values: &Interner) -> String {
        match self.kind {
            Kind::Register if id == INITIAL_VALUE_ID => self.initial.clone(),
            Kind::Register => values.text(id).to_owned(),
            Kind::Kv => json!(values.text(id)).to_string(),
        }
    }
}
