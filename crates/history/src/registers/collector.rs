//! Pairs the invocations and completions of register operations, and streams them to one checker per key.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checker::stream::{Finding, Kind, Limits, Request, Response, Stream};

use super::operation::{Function, OperationRecord};
use super::report::{Findings, KeyFinding};
use crate::linearizability::{MAX_WITNESSES, OperationCounts};
use crate::parse::Value;
use crate::record::{self, Clients, Collector, RecordType};
use crate::{InitialValue, Options, Report};

/// The [`Collector`] for the `register` and `kv` models.
pub(crate) struct RegisterCollector {
    kind: Kind,
    /// The canonical text of a register's initial value.
    initial: String,
    limits: Limits,
    /// The keys in order of first use.
    keys: Vec<KeyChecker>,
    /// Maps a key to its index in `keys`.
    key_indices: BTreeMap<Option<String>, usize>,
    clients: Clients,
    /// The pending operation of each process.
    pending: BTreeMap<u64, PendingOperation>,
    /// Processes whose last operation has an unknown outcome.
    processes_in_doubt: BTreeSet<u64>,
    counts: OperationCounts,
    has_deletes: bool,
}

struct KeyChecker {
    key: Option<String>,
    /// The checker, which consumes this key's operations as they arrive.
    stream: Stream,
}

/// An operation that has been invoked but has not completed.
struct PendingOperation {
    key_index: usize,
    /// The id that the key's stream gave the operation.
    id: u32,
    function: Function,
    value: Value,
    line: u64,
}

impl RegisterCollector {
    pub(crate) fn new(kind: Kind, options: &Options) -> Self {
        let InitialValue(configured_initial) = &options.initial;
        let initial = if kind == Kind::Register { configured_initial } else { &Value::Null };
        Self {
            kind,
            initial: initial.to_text(),
            limits: Limits { steps: options.max_steps, ..Limits::default() },
            keys: Vec::new(),
            key_indices: BTreeMap::new(),
            clients: Clients::default(),
            pending: BTreeMap::new(),
            processes_in_doubt: BTreeSet::new(),
            counts: OperationCounts::default(),
            has_deletes: false,
        }
    }

    fn invoke(&mut self, process: u64, record: OperationRecord, line: u64) -> Result<(), String> {
        if let Some(pending) = self.pending.get(&process) {
            return Err(format!(
                "process {} invokes an operation while its {} on line {} is still pending",
                record.process,
                pending.function.name(self.kind),
                pending.line
            ));
        }
        let OperationRecord { function, key, value, .. } = record;

        // The request borrows these strings, so they are declared outside the match.
        let expected;
        let argument;
        let request = match function {
            Function::Read => Request::Read,
            Function::Write => {
                argument = self.encode_value(&value, function)?;
                Request::Write(argument.as_deref())
            }
            Function::Delete => {
                self.has_deletes = true;
                argument = self.encode_value(&Value::Null, function)?;
                Request::Write(argument.as_deref())
            }
            Function::Append => {
                argument = self.encode_value(&value, function)?;
                Request::Append(argument.as_deref().unwrap_or(""))
            }
            Function::Cas => {
                let (old, new) = value.as_pair().ok_or_else(|| {
                    format!(
                        "the value of a cas is {}; expected [old, new], [key, [old, new]] or [key, old, new]",
                        value.to_text()
                    )
                })?;
                expected = self.encode_value(old, function)?;
                argument = self.encode_value(new, function)?;
                Request::Cas(expected.as_deref(), argument.as_deref())
            }
        };

        self.counts.invoked += 1;
        // A process may continue after an unknown outcome. It is then treated like a new process, and its earlier
        // operation can still take effect at any time.
        if self.processes_in_doubt.remove(&process) {
            self.counts.process_reuses += 1;
        }
        let key_index = self.key_index(key);
        let id = self.keys[key_index].stream.invoke(process, request, line);
        self.pending.insert(process, PendingOperation { key_index, id, function, value, line });
        Ok(())
    }

    fn complete(&mut self, process: u64, record: &OperationRecord, line: u64) -> Result<(), String> {
        let Some(pending) = self.pending.remove(&process) else {
            return Err(format!("this completion has no matching invocation by process {}", record.process));
        };
        let function_name = pending.function.name(self.kind);
        if pending.function != record.function {
            return Err(format!(
                "process {} completes with f = {}, but its invocation on line {} has f = {function_name}",
                record.process,
                record.function.name(self.kind),
                pending.line
            ));
        }
        let invocation_key = self.keys[pending.key_index].key.as_deref();
        record::check_completion_key(record.key.as_deref(), invocation_key, pending.line)?;

        let observed;
        let outcome = match (record.record_type, pending.function) {
            (RecordType::Ok, Function::Read) => {
                observed = self.encode_value(&record.value, Function::Read)?;
                Response::Read(observed.as_deref())
            }
            (RecordType::Ok, Function::Cas) if record.cas_matched == Some(false) => Response::CasMismatch,
            (RecordType::Ok, Function::Delete) => Response::Done,
            (RecordType::Ok, _) if acknowledges(&record.value, &pending.value) => Response::Done,
            (RecordType::Ok, _) => {
                return Err(format!(
                    "the {function_name} on line {} was invoked with {} but completed with {}",
                    pending.line,
                    pending.value.to_text(),
                    record.value.to_text()
                ));
            }
            (RecordType::Fail, _) => Response::Failed,
            (RecordType::Info | RecordType::Invoke, _) => {
                self.processes_in_doubt.insert(process);
                Response::Unknown
            }
        };
        let observes_state = matches!(pending.function, Function::Read | Function::Cas);
        self.counts.add_completion(record.record_type, observes_state);
        self.keys[pending.key_index].stream.complete(pending.id, outcome, line);
        Ok(())
    }

    /// Returns the index of `key` in `self.keys`, adding the key if it is new.
    fn key_index(&mut self, key: Option<String>) -> usize {
        *self.key_indices.entry(key).or_insert_with_key(|key| {
            self.keys.push(KeyChecker { key: key.clone(), stream: Stream::new(self.kind, self.limits) });
            self.keys.len() - 1
        })
    }

    /// Converts a value to the checker's representation: a string, or `None` for a register's initial value.
    fn encode_value(&self, value: &Value, function: Function) -> Result<Option<String>, String> {
        match (self.kind, value) {
            (Kind::Register, value) => Ok(Some(value.to_text()).filter(|text| *text != self.initial)),
            (Kind::Kv, Value::String(text)) => Ok(Some(text.clone())),
            (Kind::Kv, Value::Null) if matches!(function, Function::Read | Function::Delete) => {
                Ok(Some(String::new()))
            }
            (Kind::Kv, other) => Err(format!(
                "the value of this {} is {}; expected a string",
                function.name(self.kind),
                other.to_text()
            )),
        }
    }
}

/// Whether a write's completion fits its invocation: it must either repeat the value or omit it.
fn acknowledges(completion_value: &Value, invocation_value: &Value) -> bool {
    // Comparing the values is the fast path. Their canonical text also ignores the order of map keys.
    completion_value.is_null()
        || completion_value == invocation_value
        || completion_value.to_text() == invocation_value.to_text()
}

impl Collector for RegisterCollector {
    fn add_record(&mut self, record: &Value, line: u64) -> Result<(), String> {
        let Some(operation) = OperationRecord::parse(record, self.kind, &mut self.clients, line)? else {
            return Ok(());
        };
        let process = self.clients.register(&operation.process, record::time(record), line)?;
        if operation.record_type == RecordType::Invoke {
            self.invoke(process, operation, line)
        } else {
            self.complete(process, &operation, line)
        }
    }

    fn clients(&mut self) -> &mut Clients {
        &mut self.clients
    }

    fn is_empty(&self) -> bool {
        self.counts.invoked == 0
    }

    fn finish(self, _: &Options, line_count: u64) -> Report {
        let Self { kind, initial, limits, keys, clients, pending, mut counts, has_deletes, .. } = self;
        counts.unknown += pending.len() as u64;
        let mut violation_count = 0;
        let mut findings = Vec::new();
        for KeyChecker { key, stream } in keys {
            let wants_witness = violation_count < MAX_WITNESSES;
            let finding = stream.finish(wants_witness);
            if matches!(finding, Finding::Violated(_)) {
                violation_count += 1;
            }
            findings.push(KeyFinding { key, finding });
        }
        Report::new(
            Findings { kind, initial, limits, counts, clients, has_deletes, keys: findings }
                .into_report(line_count),
        )
    }
}
