//! Splits a history into the operations on each key.

use super::ops::{End, Ops};
use crate::CasResult;
use crate::history::{Call, Event, Outcome, Record};
use crate::model::Action;
use crate::table::IntTable;

/// Returns each key with its operations, in order of first use. Positions are record indexes, and values get
/// IDs in order of appearance.
///
/// A CAS becomes two operations: an [`Action::Cas`] and an [`Action::CasMismatch`]. If the comparison fails, the
/// first is marked as failed and the second as done. Otherwise the second stays pending and has no effect.
pub fn registers(records: &[Record]) -> Vec<(u64, Ops)> {
    let mut keys: Vec<(u64, RegisterBuilder)> = Vec::new();
    let mut key_indexes = IntTable::default();
    // For each invocation record, the index of its key and the index of its operation.
    let mut op_by_record = Vec::with_capacity(records.len());
    for (position, record) in records.iter().enumerate() {
        let mut invoked = None;
        match &record.entry {
            Event::Invoke(call) => {
                if let Some(key) = call.key() {
                    let key_index = key_indexes.get_or_insert(key, keys.len() as u32);
                    if key_index as usize == keys.len() {
                        keys.push((key, RegisterBuilder::default()));
                    }
                    let op = keys[key_index as usize].1.begin(position as u32, record.process, call);
                    invoked = Some((key_index, op));
                }
            }
            Event::Complete { invoke, outcome } => {
                if let Some(Some((key_index, op))) = op_by_record.get(*invoke) {
                    keys[*key_index as usize].1.end(*op as usize, position as u32, outcome);
                }
            }
        }
        op_by_record.push(invoked);
    }
    keys.into_iter().map(|(key, builder)| (key, builder.ops)).collect()
}

/// Builds one register's operations from the records at `indexes`. An operation whose completion is in
/// `ignored_completions` stays pending. Both lists must be sorted.
pub(crate) fn register_ops(records: &[Record], indexes: &[u32], ignored_completions: &[u32]) -> Ops {
    let mut builder = RegisterBuilder::default();
    let mut op_by_record = IntTable::default();
    for position in indexes {
        let record = &records[*position as usize];
        match &record.entry {
            Event::Invoke(call) => {
                let op = builder.begin(*position, record.process, call);
                op_by_record.get_or_insert(u64::from(*position), op);
            }
            Event::Complete { invoke, outcome } => {
                if let Some(op) = op_by_record.get(*invoke as u64)
                    && ignored_completions.binary_search(position).is_err()
                {
                    builder.end(op as usize, *position, outcome);
                }
            }
        }
    }
    builder.ops
}

/// Converts one register's records to [`Ops`].
#[derive(Default)]
struct RegisterBuilder {
    ops: Ops,
    values: IntTable,
}

impl RegisterBuilder {
    /// Returns the ID of a value. An absent value has ID 0.
    fn value_id(&mut self, value: Option<u64>) -> u32 {
        value.map_or(0, |value| {
            let next_id = self.values.len();
            self.values.get_or_insert(value, next_id) + 1
        })
    }

    fn begin(&mut self, position: u32, process: u64, call: &Call) -> u32 {
        let action = match call {
            Call::Write { value, .. } => {
                Action::Write(self.value_id(Some(*value).filter(|value| *value != Call::DELETED)))
            }
            Call::Cas { old, new, .. } => Action::Cas(self.value_id(*old), self.value_id(Some(*new))),
            // The 0 is a placeholder until the read returns.
            Call::Read { .. } | Call::Work | Call::Other(_) => Action::Read(0),
        };
        let op = self.ops.begin(process, position, action);
        if let Action::Cas(old, _) = action {
            self.ops.begin(process, position, Action::CasMismatch(old));
        }
        op as u32
    }

    fn end(&mut self, op: usize, position: u32, outcome: &Outcome) {
        let invoked = self.ops.list()[op];
        if invoked.end != End::Unknown {
            return;
        }
        match outcome {
            Outcome::Ok(result) => match invoked.action {
                Action::Read(_) => {
                    let seen = self.value_id(*result);
                    self.ops.done(op, position, Action::Read(seen));
                }
                // The comparison failed. The paired `Differs` operation has the next index.
                Action::Cas(old, _) if CasResult::decode(*result) == CasResult::Mismatch => {
                    self.ops.failed(op, position);
                    self.ops.done(op + 1, position, Action::CasMismatch(old));
                }
                action => self.ops.done(op, position, action),
            },
            Outcome::Fail(_) => self.ops.failed(op, position),
            Outcome::Unknown(_) => {}
        }
    }
}
