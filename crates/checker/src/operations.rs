//! Pairs invocations with completions across all keys, for the sequential, session and staleness checkers.

use crate::history::{Call, Event, Outcome, Record};
use crate::table::IntMap;

/// The effect of an operation, according to its response. `None` is the initial value of every key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// Read this value.
    Read(Option<u64>),
    /// Wrote this value.
    Write(u64),
    /// A successful or pending compare-and-set: `Cas(expected, new)`.
    Cas(Option<u64>, u64),
    /// A compare-and-set whose comparison failed: the key held anything but this value.
    Differs(Option<u64>),
}

impl Effect {
    /// The value that the operation read, or `None` if it read no particular value.
    pub fn value_read(self) -> Option<Option<u64>> {
        match self {
            Self::Read(value) | Self::Cas(value, _) => Some(value),
            Self::Write(_) | Self::Differs(_) => None,
        }
    }

    pub fn value_written(self) -> Option<u64> {
        match self {
            Self::Write(value) | Self::Cas(_, value) => Some(value),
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

/// The register operations of a history.
#[derive(Clone, Debug, Default)]
pub(crate) struct Operations {
    /// In invocation order. Omits failed operations, pending reads, and keys that are ever deleted.
    pub list: Vec<Operation>,
    /// Whether some process invoked an operation while its previous one was pending. Such a process has no
    /// program order.
    pub has_overlapping_process: bool,
}

impl Operations {
    pub fn from_records(records: &[Record]) -> Self {
        let mut completions: Vec<Option<(usize, Outcome)>> = vec![None; records.len()];
        let mut busy = IntMap::default();
        let mut has_overlapping_process = false;
        for (index, record) in records.iter().enumerate() {
            match &record.what {
                Event::Invoke(_) => {
                    has_overlapping_process |=
                        core::mem::replace(busy.get_or_insert(record.process, false), true);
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
        let deleted_key = |record: &Record| match &record.what {
            Event::Invoke(Call::Write { key, value: Call::NOTHING }) => Some(*key),
            _ => None,
        };
        let deleted_keys: Vec<u64> = records.iter().filter_map(deleted_key).collect();
        let mut list = Vec::new();
        for (invoke, record) in records.iter().enumerate() {
            let Event::Invoke(call) = &record.what else { continue };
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
                (Call::Cas { key, old, new }, _) => (*key, Effect::Cas(*old, *new)),
                (Call::Read { .. }, None) | (Call::Work | Call::Other(_), _) => continue,
            };
            if deleted_keys.contains(&key) {
                continue;
            }
            let (completion, completion_time) = match (value, completion) {
                (Some(_), Some((index, _))) => (Some(index), records[index].time),
                _ => (None, u64::MAX),
            };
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
        Self { list, has_overlapping_process }
    }
}

/// Maps a key and a value to the index of the operation that wrote it.
#[derive(Debug, Default)]
pub(crate) struct Writers(IntMap<IntMap<usize>>);

impl Writers {
    pub fn get(&self, key: u64, value: u64) -> Option<usize> {
        self.0.get(key)?.get(value).copied()
    }
}

/// Finds the writer of every value. Returns `None` if two operations wrote the same value to the same key.
pub(crate) fn unique_writers(list: &[Operation]) -> Option<Writers> {
    let mut writers = Writers::default();
    for (index, operation) in list.iter().enumerate() {
        if let Some(value) = operation.effect.value_written()
            && *writers.0.get_or_insert(operation.key, IntMap::default()).get_or_insert(value, index) != index
        {
            return None;
        }
    }
    Some(writers)
}
