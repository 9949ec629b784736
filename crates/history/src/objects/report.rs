//! Checks each object's calls and converts the results into a [`LinearizabilityReport`].
//!
//! A *call* is one action on an object. An operation is one call, except that a queue's `drain` has several.
//! A *position* is a record's place in real-time order, and a *witness* is a small set of calls that
//! contradict each other.

use std::ops::Range;

use netsplit_checker::linear::{End, Verdict};
use netsplit_checker::spec::{self, Call, Specification};

use super::collector::{MAX_CALLS, SourceLines};
use super::hints::find_hints;
use super::{Action, ObjectCollector, ObjectModel};
use crate::hints::{Hint, extend_unique};
use crate::linearizability::{
    Description, LinearizabilityReport, MAX_WITNESSES, UndecidedKey, ViolatedKey, Witness, WitnessOperation,
};
use crate::record::{ProcessNames, Symbols};

/// A position after every record.
const END_OF_HISTORY: u32 = spec::OPEN;

/// A witness shows a drain in full if it has at most this many calls. Of a longer drain, it shows only the
/// elements that take part in the contradiction.
const MAX_UNABRIDGED_CALLS: usize = 10;

/// Checks every object that `collector` has collected.
pub(super) fn check_objects<M: ObjectModel>(
    collector: ObjectCollector<M>,
    max_steps: u64,
    line_count: u64,
) -> LinearizabilityReport {
    let ObjectCollector { model, clients, mut symbols, objects, counts, .. } = collector;
    let specification = model.spec();
    let key_count = objects.len();
    let mut violations = Vec::new();
    let mut undecided = Vec::new();
    let mut violation_hints = Vec::new();
    for object in objects {
        if object.overflowed {
            let message =
                format!("the object exceeds the limit of {MAX_CALLS} operations; split the history");
            undecided.push(UndecidedKey { key: object.key, reason: "too_many", message });
            continue;
        }
        let (calls, lines): (Vec<_>, Vec<_>) = object.calls.into_iter().unzip();
        let violating_call = match spec::check(&specification, &calls, max_steps) {
            Verdict::Linearizable => continue,
            Verdict::Undecided => {
                undecided.push(UndecidedKey::out_of_steps(object.key, max_steps));
                continue;
            }
            Verdict::Violated { op: call_index } => call_index,
        };
        let violation = Violation { model: &model, calls: &calls, lines: &lines, violating_call };
        let mut witness = None;
        if violations.len() < MAX_WITNESSES {
            violation_hints.extend(find_hints(&violation, max_steps, &mut symbols));
            witness = violation.find_witness(max_steps, &clients.names, &symbols);
        }
        violations.push(ViolatedKey {
            key: object.key,
            line: violation.line(),
            process: calls[violating_call].process,
            operation: violation.describe_operation(violating_call, END_OF_HISTORY, &symbols).text,
            witness,
        });
    }
    violations.sort_by_key(|violation| violation.line);

    let mut hints = Hint::general(&clients.time_order, counts.observations);
    violation_hints.sort_by_key(|hint| hint.line);
    extend_unique(&mut hints, violation_hints);

    LinearizabilityReport {
        model: M::MODEL,
        counts,
        clients,
        key_count,
        max_steps,
        line_count,
        hints,
        violations,
        undecided,
    }
}

/// An object whose calls are not linearizable. Calls are identified by their index in `calls`.
pub(super) struct Violation<'a, M: ObjectModel> {
    pub model: &'a M,
    /// All calls on the object, in order of invocation.
    pub calls: &'a [Call<Action<M>>],
    /// The lines of each call in `calls`.
    pub lines: &'a [SourceLines],
    /// The call whose completion made the history non-linearizable.
    pub violating_call: usize,
}

impl<M: ObjectModel> Violation<'_, M> {
    /// The line on which the violating call completed.
    pub(super) fn line(&self) -> u64 {
        self.lines[self.violating_call].completion
    }

    /// Returns all calls that belong to the same operation as `call`. They share their start position.
    pub(super) fn operation_calls(&self, call: usize) -> Range<usize> {
        let begin = self.calls[call].begin;
        let start = self.calls.partition_point(|other| other.begin < begin);
        let end = self.calls.partition_point(|other| other.begin <= begin);
        start..end
    }

    fn succeeded_by(&self, call: usize, position: u32) -> bool {
        matches!(self.calls[call].end, End::Done(end) if end <= position)
    }

    /// Describes the operation that `call` belongs to. Its result is left out if it was not known at `position`.
    fn describe_operation(&self, call: usize, position: u32, symbols: &Symbols) -> Description {
        let actions: Vec<&Action<M>> =
            self.calls[self.operation_calls(call)].iter().map(|call| &call.action).collect();
        if !self.succeeded_by(call, position)
            && let Some(last_action) = actions.last()
            && let Some(without_result) = self.model.spec().pending_form(last_action)
        {
            return M::describe(&[&without_result], symbols);
        }
        M::describe(&actions, symbols)
    }

    /// Asks the checker for a witness, and merges the calls in it back into operations.
    fn find_witness(&self, max_steps: u64, names: &ProcessNames, symbols: &Symbols) -> Option<Witness> {
        let witness = spec::witness::witness(&self.model.spec(), self.calls, self.violating_call, max_steps)?;
        let violation_position = self.calls[self.violating_call].end.position().unwrap_or(END_OF_HISTORY);

        // Each operation is represented by its first call.
        let mut first_calls: Vec<usize> =
            witness.calls.iter().map(|&call| self.operation_calls(call).start).collect();
        first_calls.dedup();
        // Converts an index into `witness.calls` to an index into `first_calls`.
        let operation_index = |witness_index: usize| {
            let first_call = self.operation_calls(witness.calls[witness_index]).start;
            first_calls.iter().position(|&call| call == first_call).unwrap_or(0)
        };
        // `start` is a read that summarizes the earlier history, and `last` is the call that completed last.
        let start_index = witness.start.map(operation_index);
        let last_index = operation_index(witness.last);

        let mut operations = Vec::new();
        for (index, &call) in first_calls.iter().enumerate() {
            let process = self.calls[call].process;
            let succeeded = self.succeeded_by(call, violation_position);
            let is_start = start_index == Some(index);
            let mut description = self.describe_operation(call, violation_position, symbols);
            if is_start {
                description.text =
                    format!("starting value {}, read by process {}", description.value, names.name(process));
            } else if succeeded && let Some(text) = self.abridge_drain(call, &witness.calls, symbols) {
                description.text = text;
            }
            operations.push(WitnessOperation {
                process,
                invocation_line: self.lines[call].invocation,
                completion_line: succeeded.then_some(self.lines[call].completion),
                description,
                is_start,
                is_last: index == last_index,
            });
        }

        let mut valid_order = Vec::new();
        for index in witness.linearization.iter().copied().map(operation_index) {
            if !valid_order.contains(&index) {
                valid_order.push(index);
            }
        }
        Some(Witness {
            operations,
            valid_order,
            possible_values: Vec::new(),
            brute_forced: witness.is_confirmed,
        })
    }

    /// Describes a long drain by those of its calls that are in the witness. Returns `None` if the operation
    /// should be shown in full.
    fn abridge_drain(&self, call: usize, witness_calls: &[usize], symbols: &Symbols) -> Option<String> {
        let drain_calls = self.operation_calls(call);
        let relevant_calls = witness_calls.iter().filter(|call| drain_calls.contains(call));
        let relevant_actions: Vec<&Action<M>> =
            relevant_calls.map(|&call| &self.calls[call].action).collect();
        let omitted = drain_calls.len().saturating_sub(relevant_actions.len());
        (drain_calls.len() > MAX_UNABRIDGED_CALLS && omitted > 0)
            .then(|| format!("{} (and {omitted} more)", M::describe(&relevant_actions, symbols).text))
    }
}
