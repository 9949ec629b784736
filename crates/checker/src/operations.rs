//! Pairs invocations with completions across all keys, for the sequential, session and staleness checkers.

use crate::history::{Call, Event, Outcome, Record};
use crate::table::{IntMap, IntTable};
use crate::versions::Order;

/// The effect of an operation, according to its response. `None` is the initial value of every key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    Read(Option<u64>),
    Write(u64),
    /// A successful or pending compare-and-set.
    Cas {
        old: Option<u64>,
        new: u64,
    },
    /// A compare-and-set whose comparison failed: the key held anything but this value.
    Differs(Option<u64>),
}

impl Effect {
    /// The value that the operation read, or `None` if it read no particular value.
    pub(crate) fn value_read(self) -> Option<Option<u64>> {
        match self {
            Self::Read(value) | Self::Cas { old: value, .. } => Some(value),
            Self::Write(_) | Self::Differs(_) => None,
        }
    }

    pub(crate) fn value_written(self) -> Option<u64> {
        match self {
            Self::Write(value) | Self::Cas { new: value, .. } => Some(value),
            Self::Read(_) | Self::Differs(_) => None,
        }
    }
}

/// An operation that succeeded or is pending.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Operation {
    /// The index of the invocation record.
    pub invoke: usize,
    /// The index of the completion record, or `None` if the operation is pending.
    pub completion: Option<usize>,
    pub process: u64,
    pub key: u64,
    pub effect: Effect,
    /// In nanoseconds.
    pub invoke_time: u64,
    /// In nanoseconds, or `u64::MAX` if the operation is pending.
    pub completion_time: u64,
}

/// The invocation or the completion of an operation.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Endpoint {
    /// An index into `Operations::list`.
    pub op_index: u32,
    pub is_completion: bool,
}

/// The register operations of a history, prepared for any number of checks.
#[derive(Clone, Debug)]
pub struct Operations {
    /// In invocation order. Omits failed operations, pending reads, and keys that are ever deleted.
    pub(crate) list: Vec<Operation>,
    /// The invocations and completions of the operations in `list`, in real-time order.
    pub(crate) endpoints: Vec<Endpoint>,
    /// `None` if two operations wrote the same value to the same key.
    pub(crate) writers: Option<Writers>,
    /// Whether some process invoked an operation while its previous one was pending. Such a process has no
    /// program order.
    pub(crate) has_overlapping_process: bool,
}

impl Operations {
    /// Pairs each invocation with its completion.
    pub fn from_records(records: &[Record]) -> Self {
        let mut completions: Vec<Option<(usize, Outcome)>> = vec![None; records.len()];
        let mut busy = IntMap::default();
        let mut has_overlapping_process = false;
        for (index, record) in records.iter().enumerate() {
            match &record.entry {
                Event::Invoke(_) => {
                    let is_busy = busy.get_or_insert(record.process, false);
                    has_overlapping_process |= *is_busy;
                    *is_busy = true;
                }
                Event::Complete { invoke, outcome } => {
                    if let Some(completion) = completions.get_mut(*invoke)
                        && completion.is_none()
                    {
                        *completion = Some((index, *outcome));
                        if !matches!(outcome, Outcome::Unknown(_)) {
                            *busy.get_or_insert(record.process, false) = false;
                        }
                    }
                }
            }
        }
        // A read of an absent key does not reveal which deletion it saw, so such keys have no version order.
        let mut deleted_keys = IntTable::default();
        for record in records {
            if let Event::Invoke(Call::Write { key, value: Call::DELETED }) = record.entry {
                deleted_keys.get_or_insert(key, 0);
            }
        }
        let mut list = Vec::with_capacity(records.len() / 2);
        // One slot for each record.
        let mut endpoints: Vec<Option<Endpoint>> = vec![None; records.len()];
        for (invoke, record) in records.iter().enumerate() {
            let Event::Invoke(call) = &record.entry else { continue };
            let completion = completions[invoke];
            // The outer `Option` is `None` if the operation is pending.
            let value = match completion {
                Some((_, Outcome::Ok(value))) => Some(value),
                Some((_, Outcome::Fail(_))) => continue,
                Some((_, Outcome::Unknown(_))) | None => None,
            };
            let (key, effect) = match (call, value) {
                (Call::Read { key }, Some(value)) => (*key, Effect::Read(value)),
                (Call::Write { key, value }, _) => (*key, Effect::Write(*value)),
                // A CAS returns 0 if its comparison failed.
                (Call::Cas { key, old, .. }, Some(Some(0))) => (*key, Effect::Differs(*old)),
                (Call::Cas { key, old, new }, _) => (*key, Effect::Cas { old: *old, new: *new }),
                (Call::Read { .. }, None) | (Call::Work | Call::Other(_), _) => continue,
            };
            if deleted_keys.get(key).is_some() {
                continue;
            }
            let (completion, completion_time) = match (value, completion) {
                (Some(_), Some((index, _))) => (Some(index), records[index].time),
                _ => (None, u64::MAX),
            };
            let op_index = list.len() as u32;
            endpoints[invoke] = Some(Endpoint { op_index, is_completion: false });
            if let Some(completion) = completion {
                endpoints[completion] = Some(Endpoint { op_index, is_completion: true });
            }
            list.push(Operation {
                invoke,
                completion,
                process: record.process,
                key,
                effect,
                invoke_time: record.time,
                completion_time,
            });
        }
        let endpoints = endpoints.into_iter().flatten().collect();
        Self { writers: unique_writers(&list), list, endpoints, has_overlapping_process }
    }

    /// Whether all values written to a key are distinct, so that each read identifies one write.
    pub fn has_unique_values(&self) -> bool {
        self.writers.is_some()
    }

    /// Whether the operations took effect in `order`, which takes one pass to decide:
    ///
    /// - Values are unique, and every version that was read or acknowledged is in `order`.
    /// - No operation has an older version than one that completed before it was invoked.
    /// - Each CAS comes directly after the version that it replaced.
    ///
    /// If so, [`crate::staleness`] finds no stale read and no lost update.
    pub fn took_effect_in(&self, order: &Order) -> bool {
        if !self.has_unique_values() {
            return false;
        }
        // The rank that each operation establishes when it completes.
        let mut ranks = vec![0; self.list.len()];
        // For each key, the highest rank among the completed operations.
        let mut newest: IntMap<u32> = IntMap::default();
        for &Endpoint { op_index, is_completion } in &self.endpoints {
            let op = &self.list[op_index as usize];
            let newest = newest.get_or_insert(op.key, 0);
            if is_completion {
                *newest = ranks[op_index as usize].max(*newest);
                continue;
            }
            let read = op.effect.value_read().map(|value| order.rank(op.key, value));
            let written = op.effect.value_written().map(|value| order.rank(op.key, Some(value)));
            let (oldest, latest) = match (read, written) {
                (Some(Some(rank)), None) | (None, Some(Some(rank))) => (rank, rank),
                (Some(Some(old)), Some(Some(new))) if new == old + 1 => (old, new),
                // A failed comparison has no version.
                (None, None) => continue,
                // A pending write may never have taken effect.
                (_, Some(None)) if op.completion.is_none() => continue,
                _ => return false,
            };
            if oldest < *newest {
                return false;
            }
            ranks[op_index as usize] = latest;
        }
        true
    }
}

/// Maps a key and a value to the index of the operation that wrote it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Writers(IntMap<IntTable>);

impl Writers {
    pub(crate) fn get(&self, key: u64, value: u64) -> Option<usize> {
        self.0.get(key)?.get(value).map(|index| index as usize)
    }
}

/// Finds the writer of every value. Returns `None` if two operations wrote the same value to the same key.
fn unique_writers(list: &[Operation]) -> Option<Writers> {
    let mut writers = Writers::default();
    for (index, operation) in (0u32..).zip(list) {
        if let Some(value) = operation.effect.value_written()
            && writers.0.get_or_insert(operation.key, IntTable::default()).get_or_insert(value, index)
                != index
        {
            return None;
        }
    }
    Some(writers)
}
