//! Pairs invocations with completions across all keys, for the sequential, session and staleness checkers.
//!
//! Each delete becomes a write of a value of its own, so that it is a version like any other. A read cannot
//! tell those versions from each other or from the initial value, so it has several possible *sources*.

use crate::CasResult;
use crate::history::{Call, Event, Outcome, Record};
use crate::table::{IntMap, IntTable};
use crate::versions::Order;

/// The upper half of the value that a delete writes. The lower half is the index of its invocation.
const DELETE_TAG: u64 = 0xffff_fffe;

/// The effect of an operation, according to its response. `None` means that the key is absent.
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

    pub(crate) fn is_delete(self) -> bool {
        matches!(self, Self::Write(value) if value >> 32 == DELETE_TAG)
    }

    /// The result of a read that follows the operation, or `None` if it writes nothing.
    pub(crate) fn result(self) -> Option<Option<u64>> {
        self.value_written().map(|value| (!self.is_delete()).then_some(value))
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

/// An entry in a list of one key's writes, which is in invocation order.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Source {
    /// An index into `Operations::list`.
    pub op_index: usize,
    /// The last completion record of the entries up to this one, or `usize::MAX` if one is pending.
    pub last_completion: usize,
}

/// The register operations of a history, prepared for any number of checks.
#[derive(Clone, Debug)]
pub struct Operations {
    /// In invocation order. Omits failed operations and pending reads.
    pub(crate) list: Vec<Operation>,
    /// The invocations and completions of the operations in `list`, in real-time order.
    pub(crate) endpoints: Vec<Endpoint>,
    /// `None` if two operations wrote the same value to the same key.
    pub(crate) writers: Option<Writers>,
    /// Whether some process invoked an operation while its previous one was pending. Such a process has no
    /// program order.
    pub(crate) has_overlapping_process: bool,
    /// The writes of each key, including its deletes.
    writes: IntMap<Vec<Source>>,
    deletes: IntMap<Vec<Source>>,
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
                (Call::Write { key, value: Call::DELETED }, _) => {
                    (*key, Effect::Write(DELETE_TAG << 32 | invoke as u64))
                }
                (Call::Write { key, value }, _) => (*key, Effect::Write(*value)),
                // A CAS returns 0 if its comparison failed.
                (Call::Cas { key, old, .. }, Some(result))
                    if CasResult::decode(result) == CasResult::Mismatch =>
                {
                    (*key, Effect::Differs(*old))
                }
                (Call::Cas { key, old, new }, _) => (*key, Effect::Cas { old: *old, new: *new }),
                (Call::Read { .. }, None) | (Call::Work | Call::Other(_), _) => continue,
            };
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
        let writes = sources_by_key(&list, |effect| effect.value_written().is_some());
        let deletes = sources_by_key(&list, Effect::is_delete);
        Self { writers: unique_writers(&list), list, endpoints, has_overlapping_process, writes, deletes }
    }

    /// The writes that `op` may have seen, if its result names no value: the deletes for a read of an absent
    /// key, or any write for a failed comparison. The latter can include writes of the value that it did not
    /// find, but does not end with one.
    pub(crate) fn sources(&self, op: &Operation) -> &[Source] {
        let (by_key, excluded) = match op.effect {
            Effect::Read(None) | Effect::Cas { old: None, .. } => (&self.deletes, None),
            Effect::Differs(value) => (&self.writes, Some(value)),
            _ => return &[],
        };
        let all = by_key.get(op.key).map_or(&[][..], Vec::as_slice);
        let end = op.completion.unwrap_or(usize::MAX);
        let invoked = &all[..all.partition_point(|source| self.list[source.op_index].invoke < end)];
        let last = invoked.iter().rposition(|source| self.list[source.op_index].effect.result() != excluded);
        &invoked[..last.map_or(0, |last| last + 1)]
    }

    /// Builds the version order from each key's values, in which every delete appears as [`Call::DELETED`].
    /// Deletes whose place is unclear are left out. Returns `None` if [`Order::new`] does.
    pub fn version_order(&self, keys: &[(u64, Vec<u64>)]) -> Option<Order> {
        Order::new(keys.iter().map(|(key, values)| {
            let without_deletes = || values.iter().copied().filter(|value| *value != Call::DELETED).collect();
            (*key, self.place_deletes(*key, values).unwrap_or_else(without_deletes))
        }))
    }

    /// Replaces the tombstones in `values` with the key's deletes, in invocation order. Several deletes can be
    /// told apart only by real time, so they must not overlap, and their places must agree with it.
    fn place_deletes(&self, key: u64, values: &[u64]) -> Option<Vec<u64>> {
        let sources = self.deletes.get(key)?;
        let mut deletes = sources.iter().map(|source| &self.list[source.op_index]);
        let place = |value: &u64| match *value {
            Call::DELETED => deletes.next()?.effect.value_written(),
            value => Some(value),
        };
        let placed: Vec<u64> = values.iter().map(place).collect::<Option<_>>()?;
        if deletes.any(|delete| delete.completion.is_some()) {
            return None;
        }
        if sources.len() == 1 {
            return Some(placed);
        }
        let overlap = |pair: &[Source]| pair[0].last_completion > self.list[pair[1].op_index].invoke;
        let writers = self.writers.as_ref()?;
        // The last invocation among the older versions, and among the older deletes.
        let (mut last_write, mut last_delete) = (0, 0);
        for op in placed.iter().filter_map(|value| Some(&self.list[writers.get(key, *value)?])) {
            let older = if op.effect.is_delete() { last_write } else { last_delete };
            if op.completion.is_some_and(|completion| completion < older) {
                return None;
            }
            last_write = last_write.max(op.invoke);
            if op.effect.is_delete() {
                last_delete = op.invoke;
            }
        }
        (!sources.windows(2).any(overlap)).then_some(placed)
    }

    /// Whether `order` has a place for every acknowledged delete.
    pub fn has_all_deletes(&self, order: &Order) -> bool {
        let mut acked = self.list.iter().filter(|op| op.effect.is_delete() && op.completion.is_some());
        acked.all(|op| order.rank(op.key, op.effect.value_written()).is_some())
    }

    /// Whether all values written to a key are distinct, so that each read identifies one write.
    pub fn has_unique_values(&self) -> bool {
        self.writers.is_some()
    }

    /// Whether the operations took effect in `order`, which takes one pass to decide:
    ///
    /// - Values are unique, and every version that was read or acknowledged is in `order`.
    /// - No operation has an older version than one that completed before it was invoked.
    /// - Each CAS comes directly after the version that it replaced, and fails only if it may have seen another.
    /// - No operation may have read a delete, because its version would be a guess.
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
            let last_source = self.sources(op).last().map(|source| source.last_completion);
            if let Effect::Differs(value) = op.effect {
                let is_concurrent = last_source.is_some_and(|completion| completion > op.invoke);
                let may_be_newest = order.rank(op.key, value) == Some(*newest)
                    || (value.is_none() && self.deletes.get(op.key).is_some());
                if may_be_newest && !is_concurrent {
                    return false;
                }
            } else if last_source.is_some() {
                return false;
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

/// Lists each key's operations that have a wanted effect.
fn sources_by_key(list: &[Operation], is_wanted: fn(Effect) -> bool) -> IntMap<Vec<Source>> {
    let mut by_key: IntMap<Vec<Source>> = IntMap::default();
    for (op_index, op) in list.iter().enumerate().filter(|(_, op)| is_wanted(op.effect)) {
        let sources = by_key.get_or_insert(op.key, Vec::new());
        let earlier = sources.last().map_or(0, |source| source.last_completion);
        sources.push(Source { op_index, last_completion: op.completion.unwrap_or(usize::MAX).max(earlier) });
    }
    by_key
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
