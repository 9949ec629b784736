//! Pairs the invocations and completions of operations on objects, and groups the resulting calls by key.
//!
//! A *call* is one action on an object. An operation is one call, except that a queue's `drain` has several.
//!
//! # Inline keys
//!
//! A record can give its key in the `key` field, or *inline* as `"value": [key, value]`. The inline form is
//! ambiguous, because `add [1, 2]` could also add the pair `[1, 2]` to a single unnamed object. The collector
//! assumes inline keys until an invocation without a `key` field settles the question:
//!
//! - If its value is not a pair, the history does not use inline keys, and the earlier pairs are reinterpreted as
//!   elements.
//! - If its value is a pair and it is not a blind write (one that reveals nothing about the state), the
//!   history does use them. An example is `read [1, null]`.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checker::linear::End;
use netsplit_checker::spec::Call;

use super::{Action, BLIND_WRITES, ObjectModel, report};
use crate::linearizability::OperationCounts;
use crate::parse::Value;
use crate::record::{self, Clients, Collector, Process, RecordType, Symbols};
use crate::{Options, Report};

/// The number of calls that are stored per object. An object with more is reported as undecided.
pub(super) const MAX_CALLS: usize = 2_000_000;

/// The [`Collector`] for queues, logs, sets, counters and locks.
pub(crate) struct ObjectCollector<M: ObjectModel> {
    pub(super) model: M,
    pub(super) clients: Clients,
    pub(super) symbols: Symbols,
    /// The objects in order of first use.
    pub(super) objects: Vec<Object<Action<M>>>,
    pub(super) counts: OperationCounts,
    /// Maps a key to its index in `objects`.
    object_indices: BTreeMap<Option<String>, usize>,
    /// The pending operation of each process.
    pending: BTreeMap<u64, PendingOperation>,
    /// Processes whose last operation has an unknown outcome.
    processes_in_doubt: BTreeSet<u64>,
    /// The number of client records so far. The checker uses these positions as its clock.
    position: u32,
    /// Whether the history uses inline keys, or `None` if that is not settled yet.
    uses_inline_keys: Option<bool>,
}

/// The calls on one key.
pub(super) struct Object<A> {
    /// The key's canonical text, or `None` for the unnamed object.
    pub key: Option<String>,
    pub calls: Vec<(Call<A>, SourceLines)>,
    /// Whether the object exceeded [`MAX_CALLS`]. If so, its calls were dropped.
    pub overflowed: bool,
    /// Whether any record named this object in its `key` field.
    has_key_field: bool,
}

/// The lines of the history on which a call was recorded.
#[derive(Clone, Copy)]
pub(super) struct SourceLines {
    pub invocation: u64,
    /// This is 0 if the outcome is unknown.
    pub completion: u64,
}

/// An operation that has been invoked but has not completed.
struct PendingOperation {
    object_index: usize,
    call_index: usize,
    has_inline_key: bool,
    function: &'static str,
    line: u64,
}

/// The key and the argument of an invocation.
struct Invocation<'a> {
    key: Option<String>,
    value: &'a Value,
    has_inline_key: bool,
}

impl<M: ObjectModel> ObjectCollector<M> {
    pub(crate) fn new(model: M) -> Self {
        Self {
            model,
            clients: Clients::default(),
            symbols: Symbols::default(),
            objects: Vec::new(),
            counts: OperationCounts::default(),
            object_indices: BTreeMap::new(),
            pending: BTreeMap::new(),
            processes_in_doubt: BTreeSet::new(),
            position: 0,
            uses_inline_keys: None,
        }
    }

    fn parse_function(record: &Value) -> Result<&'static str, String> {
        let name = record::function_name(record).ok_or("f is missing")?;
        let function = M::FUNCTIONS.iter().copied().find(|function| *function == name);
        function.ok_or_else(|| {
            format!("f is {name:?}; the {} model supports {}", M::MODEL.name(), M::FUNCTIONS.join(", "))
        })
    }

    fn invoke(
        &mut self,
        process: u64,
        function: &'static str,
        record: &Value,
        line: u64,
    ) -> Result<(), String> {
        if let Some(pending) = self.pending.get(&process) {
            return Err(format!(
                "process {} invokes an operation while its {} on line {} is still pending",
                self.clients.names.name(process),
                pending.function,
                pending.line
            ));
        }
        let Invocation { key, value, has_inline_key } = self.split_invocation(record, function);
        let action = M::parse_invocation(function, process, value, &mut self.symbols)?;
        self.counts.invoked += 1;
        // A process may continue after an unknown outcome. It is then treated like a new process, and its earlier
        // operation can still take effect at any time.
        if self.processes_in_doubt.remove(&process) {
            self.counts.process_reuses += 1;
        }

        let object_index = self.object_index(key);
        let object = &mut self.objects[object_index];
        let key_is_from_field = object.key.is_some() && !has_inline_key;
        object.has_key_field |= key_is_from_field;
        if object.calls.len() >= MAX_CALLS {
            object.calls = Vec::new();
            object.overflowed = true;
        }
        let call_index = object.calls.len();
        if !object.overflowed {
            let call = Call { process, begin: self.position, end: End::Unknown, action };
            object.calls.push((call, SourceLines { invocation: line, completion: 0 }));
        }
        self.pending
            .insert(process, PendingOperation { object_index, call_index, has_inline_key, function, line });
        Ok(())
    }

    fn complete(
        &mut self,
        process: u64,
        record_type: RecordType,
        function: &'static str,
        record: &Value,
        line: u64,
    ) -> Result<(), String> {
        let pending = self.take_pending(process, function)?;
        let object = &mut self.objects[pending.object_index];
        let key_field = record::key(record);
        record::check_completion_key(key_field.as_deref(), object.key.as_deref(), pending.line)?;

        let observes_state = !BLIND_WRITES.contains(&function);
        self.counts.add_completion(record_type, observes_state);
        if record_type == RecordType::Info {
            self.processes_in_doubt.insert(process);
            return Ok(());
        }
        if object.overflowed {
            return Ok(());
        }
        let (call, lines) = &mut object.calls[pending.call_index];
        if record_type == RecordType::Fail {
            call.end = End::Failed(self.position);
            lines.completion = line;
            return Ok(());
        }

        // The completion may repeat the invocation's inline key.
        let mut result = record::value(record);
        if pending.has_inline_key
            && key_field.is_none()
            && let Some((inline_key, value)) = result.as_pair()
            && object.key == Some(inline_key.to_text())
        {
            result = value;
        }
        let invoked = if pending.function == function {
            call.action.clone()
        } else {
            // This is a drain that completed as a dequeue.
            M::parse_invocation(function, process, result, &mut self.symbols)?
        };

        // The first action replaces the invocation's, which had no result. Any others become new calls with
        // the same start and end.
        let mut actions = M::parse_completion(&invoked, result, &mut self.symbols)?.into_iter();
        let Some(first_action) = actions.next() else {
            // The result is ambiguous, so the call's outcome stays unknown.
            return Ok(());
        };
        call.action = first_action;
        call.end = End::Done(self.position);
        lines.completion = line;
        let Call { begin, end, .. } = *call;
        let lines = *lines;
        object.calls.extend(actions.map(|action| (Call { process, begin, end, action }, lines)));
        Ok(())
    }

    /// Removes the pending operation of `process`. Fails if there is none, or if it calls another function.
    fn take_pending(&mut self, process: u64, function: &str) -> Result<PendingOperation, String> {
        let process_name = || self.clients.names.name(process);
        let Some(pending) = self.pending.remove(&process) else {
            return Err(format!("this completion has no matching invocation by process {}", process_name()));
        };
        // Older Jepsen tests record a drain as a series of drains that each complete as a dequeue.
        let is_legacy_drain = pending.function == "drain" && function == "dequeue";
        if pending.function != function && !is_legacy_drain {
            return Err(format!(
                "process {} completes with f = {function}, but its invocation on line {} has f = {}",
                process_name(),
                pending.line,
                pending.function
            ));
        }
        Ok(pending)
    }

    /// Returns the index of `key` in `self.objects`, adding an object if the key is new.
    fn object_index(&mut self, key: Option<String>) -> usize {
        *self.object_indices.entry(key).or_insert_with_key(|key| {
            self.objects.push(Object {
                key: key.clone(),
                calls: Vec::new(),
                overflowed: false,
                has_key_field: false,
            });
            self.objects.len() - 1
        })
    }

    /// Separates an invocation's key from its argument, by the rules in the module documentation.
    fn split_invocation<'a>(&mut self, record: &'a Value, function: &str) -> Invocation<'a> {
        let value = record::value(record);
        if let Some(key) = record::key(record) {
            return Invocation { key: Some(key), value, has_inline_key: false };
        }
        let pair = value.as_pair();
        if self.uses_inline_keys.is_none() {
            if pair.is_none() {
                self.uses_inline_keys = Some(false);
                self.undo_inline_keys();
            } else if !BLIND_WRITES.contains(&function) {
                self.uses_inline_keys = Some(true);
            }
        }
        let assumes_inline_keys = self.uses_inline_keys.unwrap_or(true);
        match pair {
            Some((key, value)) if assumes_inline_keys => {
                Invocation { key: Some(key.to_text()), value, has_inline_key: true }
            }
            _ => Invocation { key: None, value, has_inline_key: false },
        }
    }

    /// Reinterprets every `[key, value]` so far as an element, and moves those calls to the unnamed object.
    fn undo_inline_keys(&mut self) {
        /// The new location of an object's calls.
        struct Relocation {
            object_index: usize,
            call_offset: usize,
        }

        self.object_indices.clear();
        let mut relocations = Vec::new();
        for object in std::mem::take(&mut self.objects) {
            if object.has_key_field {
                let object_index = self.object_index(object.key.clone());
                self.objects[object_index] = object;
                relocations.push(Relocation { object_index, call_offset: 0 });
                continue;
            }
            let object_index = self.object_index(None);
            let unnamed = &mut self.objects[object_index];
            relocations.push(Relocation { object_index, call_offset: unnamed.calls.len() });
            unnamed.overflowed |= object.overflowed;
            for (mut call, lines) in object.calls {
                if let (Some(element), Some(key)) = (M::inserted_element_mut(&mut call.action), &object.key) {
                    // Values are interned by their canonical text, and a `Value::Number` is written verbatim. So
                    // this gives the id of the pair without parsing it again.
                    let pair_text = format!("[{key},{}]", self.symbols.text(*element));
                    *element = self.symbols.intern(&Value::Number(pair_text));
                }
                unnamed.calls.push((call, lines));
            }
        }
        for pending in self.pending.values_mut() {
            let relocation = &relocations[pending.object_index];
            pending.object_index = relocation.object_index;
            pending.call_index += relocation.call_offset;
        }
    }
}

impl<M: ObjectModel> Collector for ObjectCollector<M> {
    fn add_record(&mut self, record: &Value, line: u64) -> Result<(), String> {
        let process = Process::required(record)?;
        let function = Self::parse_function(record);
        let Some(function) = self.clients.filter_operation(Some(&process), function, line)? else {
            return Ok(());
        };
        let record_type = RecordType::from_record(record)?;
        let process = self.clients.register(&process, record::time(record), line)?;
        self.position += 1;
        if record_type == RecordType::Invoke {
            self.invoke(process, function, record, line)
        } else {
            self.complete(process, record_type, function, record, line)
        }
    }

    fn clients(&mut self) -> &mut Clients {
        &mut self.clients
    }

    fn is_empty(&self) -> bool {
        self.counts.invoked == 0
    }

    fn finish(mut self, options: &Options, line_count: u64) -> Report {
        self.counts.unknown += self.pending.len() as u64;
        for object in &mut self.objects {
            object.calls.sort_by_key(|(call, _)| call.begin);
            compact_positions(&mut object.calls);
        }
        Report::new(report::check_objects(self, options.max_steps, line_count))
    }
}

/// Renumbers an object's positions as 1, 2, 3 and so on, closing the gaps left by the records of other objects.
fn compact_positions<A>(calls: &mut [(Call<A>, SourceLines)]) {
    let mut positions: Vec<u32> =
        calls.iter().flat_map(|(call, _)| [Some(call.begin), call.end.position()]).flatten().collect();
    positions.sort_unstable();
    positions.dedup();
    let rank = |position: u32| positions.partition_point(|&other| other < position) as u32 + 1;
    for (call, _) in calls {
        call.begin = rank(call.begin);
        call.end = match call.end {
            End::Done(position) => End::Done(rank(position)),
            End::Failed(position) => End::Failed(rank(position)),
            End::Unknown => End::Unknown,
        };
    }
}
