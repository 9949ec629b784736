//! Explains linearizability violations on registers, that is, keys with reads, writes and compare-and-set.
//!
//! [`netsplit_checker::witness`] finds the operations involved. This module puts them into words for the
//! page, the command line and reports.
//!
//! Those operations are the *witness*, and the one whose response completes the violation is the *culprit*.
//! The public types have fixed field names: in a `WitnessOperation`, `odd` marks the culprit and `words` is a
//! short label.

use netsplit_checker::linear::{End, Op, Ops};
use netsplit_checker::live::{LiveChecker, Violation};
use netsplit_checker::model::{Action, Model};
use netsplit_checker::witness::{self, Witness};
use netsplit_checker::{Call, Event, Outcome, Record};
use netsplit_protocols::parts::names;
use netsplit_sim::time::Nanos;

use crate::catalog::ids::StringId;
use crate::i18n::numbers::{format_count, format_duration, format_time};
use crate::i18n::text::translate;
use crate::run::checker::ConflictingOrders;
use crate::run::checker::finding::{Finding, FindingKind, WitnessOperation};
use crate::run::experiment::Experiment;

/// The step budget for each linearizability check during the search for a witness.
pub(crate) const WITNESS_STEP_BUDGET: u64 = 100_000;

/// A delete, which writes the key's initial state.
const DELETE: Action = Action::Write(0);

/// Classifies a violation by its culprit, and returns the id of a [`FindingKind`]. This needs no witness, so
/// it is cheap enough to call for every violation.
pub(crate) fn finding_kind(records: &[Record], violation: &Violation) -> &'static str {
    let Some(Event::Complete { invoke, outcome: Outcome::Ok(read_value) }) =
        records.get(violation.record).map(|record| &record.entry)
    else {
        return FindingKind::NoOrder.id();
    };
    let Some(Event::Invoke(Call::Read { key: read_key })) = records.get(*invoke).map(|record| &record.entry)
    else {
        return FindingKind::NoOrder.id();
    };
    let writes_read_value = |record: &Record| match &record.entry {
        Event::Invoke(Call::Write { key, value } | Call::Cas { key, new: value, .. }) => {
            key == read_key && Some(*value) == *read_value
        }
        _ => false,
    };
    let value_existed =
        read_value.is_none() || records[..violation.record].iter().rev().any(writes_read_value);
    if value_existed { FindingKind::StaleRead.id() } else { FindingKind::UnwrittenValue.id() }
}

/// The operations on one key, up to a violation.
pub(crate) struct KeyHistory {
    pub ops: Ops,
    /// The index in `ops` of the operation that no valid order explains.
    pub culprit: usize,
    key: String,
    /// The checker replaces values with small ids. This maps each id back to its value. Id 0 is the key's
    /// initial state.
    values: Vec<u64>,
}

impl KeyHistory {
    pub(crate) fn new(records: &[Record], checker: &LiveChecker, violation: &Violation) -> Option<Self> {
        let ops = checker.operations(records, violation);
        let culprit = ops.list().iter().position(|op| op.end.position() == Some(violation.record as u32))?;
        let mut values = vec![0];
        let mut set_value = |value_id: u32, value: u64| {
            let index = value_id as usize;
            values.resize(values.len().max(index + 1), 0);
            values[index] = value;
        };
        for op in ops.list() {
            match (op.action, &records[op.begin as usize].entry) {
                (Action::Write(value_id), Event::Invoke(Call::Write { value, .. })) => {
                    set_value(value_id, *value)
                }
                (Action::Cas(old_id, new_id), Event::Invoke(Call::Cas { old, new, .. })) => {
                    set_value(old_id, old.unwrap_or(0));
                    set_value(new_id, *new);
                }
                (Action::Read(value_id), _) => {
                    let completion = op.end.position().map(|record| &records[record as usize].entry);
                    if let Some(Event::Complete { outcome: Outcome::Ok(Some(value)), .. }) = completion {
                        set_value(value_id, *value);
                    }
                }
                _ => {}
            }
        }
        Some(Self { ops, culprit, key: names::format_key(violation.key), values })
    }

    fn answered_count(&self) -> u64 {
        self.ops.list().iter().filter(|op| matches!(op.end, End::Done(_))).count() as u64
    }

    /// The key's display name.
    pub(crate) fn key(&self) -> &str {
        &self.key
    }

    pub(crate) fn format_value(&self, value_id: u32) -> String {
        match value_id {
            0 => translate("value-none", &[]),
            _ => names::format_value(self.values.get(value_id as usize).copied().unwrap_or(0)),
        }
    }

    /// Formats the value that an operation read or wrote, without the key.
    pub(crate) fn label(&self, action: Action) -> String {
        match action {
            DELETE => translate("value-deleted", &[]),
            Action::Read(value) | Action::Write(value) | Action::Append(value) => self.format_value(value),
            Action::Cas(old, new) => format!("{} → {}", self.format_value(old), self.format_value(new)),
            Action::CasMismatch(value) => format!("≠ {}", self.format_value(value)),
        }
    }

    /// Searches for a minimal witness. Returns `None` if the search does not find one within its budget.
    pub(crate) fn witness(&self) -> Option<Witness> {
        witness::witness(&self.ops, Model::Register, self.culprit, WITNESS_STEP_BUDGET)
    }

    /// Describes `ops` for display. `culprit` and `conflict` (see [`find_conflict`]) are indices in `ops`.
    fn describe(
        &self,
        experiment: &Experiment,
        ops: &[Op],
        culprit: usize,
        conflict: Option<usize>,
    ) -> Vec<WitnessOperation> {
        let records = experiment.instance().history().records();
        let time_of = |record: u32| records[record as usize].time;
        let describe_op = |(index, op): (usize, &Op)| {
            let from = time_of(op.begin);
            let to = op.end.position().map(time_of);
            let client = experiment.process_name(op.process);
            let summary = match op.action {
                DELETE => translate("operation-delete", &[("key", self.key.clone())]),
                Action::CasMismatch(_) => format!("{} {}", self.key, self.label(op.action)),
                _ => format!("{} = {}", self.key, self.label(op.action)),
            };
            let args = [
                ("client", client.clone()),
                ("what", summary.clone()),
                ("key", self.key.clone()),
                ("from", format_time(from)),
                ("to", to.map(format_time).unwrap_or_default()),
                ("other", conflict.map_or_else(String::new, |conflict| (conflict + 1).to_string())),
            ];
            let is_read_only = op.action.is_read_only();
            let is_write = !is_read_only;
            let is_culprit = index == culprit;
            let message_id = match to {
                Some(_) if op.action == DELETE => "shown-delete",
                None if op.action == DELETE => "shown-delete-open",
                Some(_) if is_write => "shown-write",
                None if is_write => "shown-write-open",
                _ if is_culprit && conflict.is_some() => "shown-read-after",
                _ => "shown-read",
            };
            let sentence = translate(message_id, &args);
            WitnessOperation { client, from, to, write: is_write, label: summary, sentence, is_culprit }
        };
        ops.iter().enumerate().map(describe_op).collect()
    }
}

/// If the culprit is a read, finds the operation that shows it to be stale: the latest one that completed
/// before the read began, and that wrote or read a different value.
fn find_conflict(ops: &[Op], culprit: usize) -> Option<usize> {
    let read = ops[culprit];
    let Action::Read(read_value) = read.action else { return None };
    let conflicts = |op: &Op| {
        let (Action::Read(value) | Action::Write(value) | Action::Cas(_, value)) = op.action else {
            return false;
        };
        let completed_earlier = matches!(op.end, End::Done(record) if record < read.begin);
        // A read of value id 0 may have seen the initial state, which cannot be newer than what the culprit read.
        completed_earlier && op.action != Action::Read(0) && value != read_value
    };
    (0..ops.len()).filter(|index| conflicts(&ops[*index])).max_by_key(|index| ops[*index].end.position())
}

/// Truncates a duration to three significant digits. Durations under 1 ms stay exact, and the precision
/// is never coarser than 100 ms.
pub(crate) fn truncate_duration(duration: Nanos) -> Nanos {
    let magnitudes = [10_000_000_000, 1_000_000_000, 100_000_000, 10_000_000, 1_000_000];
    let precision = magnitudes
        .into_iter()
        .find(|magnitude| duration >= *magnitude)
        .map_or(1, |magnitude| magnitude / 100);
    duration / precision * precision
}

/// Selects the operations that a finding shows, and returns them with the index of the conflicting one.
fn operations_to_show(
    experiment: &Experiment,
    kind: &str,
    key_history: Option<&KeyHistory>,
    witness: Option<&Witness>,
) -> (Vec<WitnessOperation>, Option<usize>) {
    match (key_history, witness) {
        (Some(key_history), Some(witness)) if kind != FindingKind::UnwrittenValue.id() => {
            let culprit = witness.last;
            let conflict = find_conflict(witness.ops.list(), culprit);
            (key_history.describe(experiment, witness.ops.list(), culprit, conflict), conflict)
        }
        // Show only the culprit. Either no witness was found, or it read a value that was never written,
        // which is a violation on its own.
        (Some(key_history), _) => {
            let culprit = key_history.ops.list()[key_history.culprit];
            (key_history.describe(experiment, &[culprit], 0, None), None)
        }
        (None, _) => (Vec::new(), None),
    }
}

/// Explains a violation on a register.
pub(crate) fn register_finding(
    experiment: &Experiment,
    checker: &LiveChecker,
    violation: &Violation,
) -> Finding {
    let records = experiment.instance().history().records();
    let kind = finding_kind(records, violation);
    let key_history = KeyHistory::new(records, checker, violation);
    let witness = key_history.as_ref().and_then(KeyHistory::witness);
    let (operations, conflict_index) =
        operations_to_show(experiment, kind, key_history.as_ref(), witness.as_ref());

    let culprit_index = operations.iter().position(|op| op.is_culprit).unwrap_or(0);
    let culprit = operations.get(culprit_index);
    let conflict = conflict_index.and_then(|index| operations.get(index));
    let client = culprit
        .map_or_else(|| experiment.process_name(records[violation.record].process), |op| op.client.clone());
    let key = names::format_key(violation.key);
    // The time from the end of the conflicting operation to the start of the culprit.
    let gap = match (conflict.and_then(|conflict| conflict.to), culprit) {
        (Some(conflict_end), Some(culprit)) => culprit.from.saturating_sub(conflict_end),
        _ => 0,
    };
    let culprit_label = culprit.map_or_else(|| key.clone(), |op| op.label.clone());
    let conflict_label = conflict.map_or_else(String::new, |op| op.label.clone());
    let culprit_number = (culprit_index + 1).to_string();
    let conflict_number = conflict_index.map_or_else(String::new, |index| (index + 1).to_string());
    let checked_in_total = format_count(checker.as_of(violation.event).operations as u64);
    let checked_on_key = format_count(key_history.as_ref().map_or(0, KeyHistory::answered_count));
    let conflict_action = match witness.as_ref().zip(conflict_index) {
        Some((witness, index)) if witness.ops.list()[index].action == DELETE => "delete",
        _ if conflict.is_some_and(|op| op.write) => "write",
        _ => "read",
    };
    let args = [
        ("client", client),
        ("what", culprit_label),
        ("newer", conflict_label),
        ("action", conflict_action.to_owned()),
        ("time", format_time(violation.time)),
        ("last", culprit_number),
        ("other", conflict_number),
        ("gap", format_duration(truncate_duration(gap))),
        ("count", operations.len().to_string()),
        ("all", checked_in_total),
        ("own", checked_on_key),
        ("key", key),
    ];

    let title_id = format!("finding-{}", kind.replace('_', "-"));
    let has_conflict = conflict_index.is_some();
    let translate_if_conflict = |id: &str| if has_conflict { translate(id, &args) } else { String::new() };
    // The messages for a stale read refer to the conflicting operation, so they cannot be used without one.
    let lacks_conflict = kind == FindingKind::StaleRead.id() && !has_conflict;
    let detail_id = if lacks_conflict { "finding-no-order" } else { title_id.as_str() };
    let proof_id =
        if witness.is_some() && operations.len() > 1 { "finding-proof" } else { "finding-checked" };
    Finding {
        event: violation.event,
        time: violation.time,
        kind,
        title: translate(&title_id, &args),
        sentence: translate(&format!("{detail_id}-sentence"), &args),
        order: ConflictingOrders {
            real_time: translate_if_conflict("finding-real-time"),
            by_value: translate_if_conflict("finding-by-value"),
        },
        reason: translate(&format!("{detail_id}-because"), &args),
        proof: translate(proof_id, &args),
        conflicting: conflict_index,
        operations,
        links: Vec::new(),
    }
}
