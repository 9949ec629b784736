//! Operation histories: invocations and completions in real-time order.
//!
//! Outcomes follow the convention of Jepsen and Maelstrom. A failed operation had no effect. An operation
//! with an unknown outcome, or without a completion, is *pending*: it may take effect at any later time, or
//! never.

use std::sync::Arc;

/// A call on an object that is not a register, such as a queue or a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ObjectCall {
    /// The function that is called, in the caller's own numbering.
    pub function: u8,
    pub key: u64,
    pub value: u64,
    /// The key of a second object that the call touches.
    pub second_key: u64,
    /// Whether the call is outside the regular workload, so that its latency says nothing about the server.
    pub is_background: bool,
}

/// The request that a process makes when it invokes an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Call {
    Read {
        key: u64,
    },
    Write {
        key: u64,
        /// The new value. [`Call::DELETED`] deletes the key.
        value: u64,
    },
    /// Compare-and-set (CAS): writes `new` if the register holds `old`.
    Cas {
        key: u64,
        /// The expected value. `None` expects the key to be absent.
        old: Option<u64>,
        /// The value to write if the comparison succeeds.
        new: u64,
    },
    /// A request that carries no data and only counts toward availability.
    Work,
    /// A call on another kind of object. The register checkers ignore it; see [`crate::spec`].
    Other(ObjectCall),
}

impl Call {
    /// The value that a deletion writes. Later reads find the key absent. The checkers also reserve the values
    /// whose upper half is `0xffff_fffe`.
    pub const DELETED: u64 = u64::MAX;

    /// The key of the register that the call accesses, if any.
    pub fn key(&self) -> Option<u64> {
        match self {
            Self::Read { key } | Self::Write { key, .. } | Self::Cas { key, .. } => Some(*key),
            Self::Work | Self::Other(_) => None,
        }
    }
}

/// The reason why an operation did not succeed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// No response arrived in time.
    Timeout,
    /// The connection was refused or reset.
    Refused,
    Error,
    /// The server had no quorum, no leader or no authority to serve the request.
    Unavailable,
    /// A queue was full.
    Overload,
    ClientCrash,
}

impl Cause {
    pub const ALL: [Self; 6] =
        [Self::Timeout, Self::Refused, Self::Error, Self::Unavailable, Self::Overload, Self::ClientCrash];

    /// The identifier used in reports.
    pub fn id(self) -> &'static str {
        match self {
            Self::Timeout => "timeout",
            Self::Refused => "refused",
            Self::Error => "error",
            Self::Unavailable => "unavailable",
            Self::Overload => "overload",
            Self::ClientCrash => "client_crash",
        }
    }
}

/// The result of an operation, as its client saw it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The operation succeeded. A read carries its value (`None` if the key is absent). A CAS carries an encoded
    /// [`CasResult`].
    Ok(Option<u64>),
    /// The operation definitely had no effect.
    Fail(Cause),
    /// The operation may have taken effect, or may still do so.
    Unknown(Cause),
}

/// The result of a compare-and-set that got a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CasResult {
    /// The register held the expected value, and now holds the new one.
    Swapped,
    /// The register held another value, and is unchanged.
    Mismatch,
}

impl CasResult {
    /// Encodes it as the value of [`Outcome::Ok`].
    pub const fn encode(self) -> Option<u64> {
        match self {
            Self::Swapped => Some(1),
            Self::Mismatch => Some(0),
        }
    }

    /// Decodes the value of [`Outcome::Ok`]. A compare-and-set that succeeded without a value has swapped.
    pub const fn decode(value: Option<u64>) -> Self {
        if matches!(value, Some(0)) { Self::Mismatch } else { Self::Swapped }
    }
}

/// The start or the end of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    Invoke(Call),
    Complete {
        /// Index of the invocation in [`History::records`].
        invoke: usize,
        /// The result that the client saw.
        outcome: Outcome,
    },
}

/// One entry of a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// The client process. After an unknown outcome, a client must continue under a new process number.
    pub process: u64,
    /// The time in nanoseconds. Real-time order is defined by the order of the records, not by this field.
    pub time: u64,
    /// The number of the simulation event that produced the record. See [`History::prefix`].
    pub event: u64,
    pub entry: Event,
}

impl Record {
    /// For a completion, returns whether the operation succeeded. Returns `None` for an invocation.
    pub fn succeeded(&self) -> Option<bool> {
        match &self.entry {
            Event::Invoke(_) => None,
            Event::Complete { outcome, .. } => Some(matches!(outcome, Outcome::Ok(_))),
        }
    }
}

/// The invocations and completions of all clients, in real-time order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    records: Vec<Record>,
    /// List-valued arguments and results with the index of their record, sorted by that index.
    lists: Vec<(usize, Arc<[u64]>)>,
}

impl History {
    pub fn new() -> Self {
        Self::default()
    }

    /// All records, in real-time order.
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// The records up to and including the given simulation event.
    pub fn prefix(&self, event: u64) -> &[Record] {
        &self.records[..self.records.partition_point(|record| record.event <= event)]
    }

    /// Records an invocation and returns its index, to be passed to [`History::complete`].
    pub fn invoke(&mut self, process: u64, call: Call, time: u64, event: u64) -> usize {
        self.records.push(Record { process, time, event, entry: Event::Invoke(call) });
        self.records.len() - 1
    }

    /// Records the completion of the operation that was invoked at index `invoke`.
    pub fn complete(&mut self, invoke: usize, outcome: Outcome, time: u64, event: u64) {
        let process = self.records[invoke].process;
        self.records.push(Record { process, time, event, entry: Event::Complete { invoke, outcome } });
    }

    /// Attaches a list-valued argument or result to the most recent record.
    pub fn add_list(&mut self, list: Arc<[u64]>) {
        self.lists.push((self.records.len() - 1, list));
    }

    /// The list attached to the record at this index, or an empty slice.
    pub fn list(&self, record: usize) -> &[u64] {
        let found = self.lists.binary_search_by_key(&record, |(record, _)| *record);
        found.map_or(&[], |index| &self.lists[index].1)
    }

    /// Keeps only the first `len` records.
    pub fn truncate(&mut self, len: usize) {
        self.records.truncate(len);
        self.lists.truncate(self.lists.partition_point(|(record, _)| *record < len));
    }

    /// Returns whether a record belongs to the regular workload. See [`ObjectCall::is_background`].
    pub fn is_workload(&self, record: &Record) -> bool {
        !matches!(self.call(record), Some(Call::Other(ObjectCall { is_background: true, .. })))
    }

    /// The call that a record invokes or completes.
    pub fn call<'a>(&'a self, record: &'a Record) -> Option<&'a Call> {
        match &record.entry {
            Event::Invoke(call) => Some(call),
            Event::Complete { invoke, .. } => match &self.records.get(*invoke)?.entry {
                Event::Invoke(call) => Some(call),
                Event::Complete { .. } => None,
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prefixes_and_truncation_go_by_event() {
        let mut history = History::new();
        let write = history.invoke(0, Call::Write { key: 1, value: 7 }, 10, 3);
        let read = history.invoke(1, Call::Read { key: 1 }, 12, 4);
        history.complete(write, Outcome::Ok(None), 20, 9);
        history.complete(read, Outcome::Unknown(Cause::Timeout), 30, 12);
        assert_eq!(history.prefix(4).len(), 2);
        assert_eq!(history.prefix(11).len(), 3);
        assert_eq!(history.call(&history.records()[3]), Some(&Call::Read { key: 1 }));
        history.truncate(3);
        assert_eq!(history.records().len(), 3);
        assert!(history.prefix(2).is_empty());
    }
}
