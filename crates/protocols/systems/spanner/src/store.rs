//! A group's log records and the state machine that applies them: versioned keys, prepared transactions and
//! outcomes.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::message::{CommitRequest, Txn};
use super::server::Context;
use netsplit_parts::chunked::Chunked;
use netsplit_parts::paxos::{Ballot, Command, Value};

/// The number of outcomes that a replica caches. Older ones are looked up in the log.
const MAX_CACHED_OUTCOMES: usize = 256;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum RecordKind {
    /// A participant prepares.
    Prepare,
    Commit,
    /// A participant records the coordinator's commit.
    Outcome,
    Abort,
}

impl RecordKind {
    const ALL: [Self; 4] = [Self::Prepare, Self::Commit, Self::Outcome, Self::Abort];

    pub(crate) fn letter(self) -> &'static str {
        ["P", "C", "O", "A"][self as usize]
    }
}

/// A log record. Its timestamp, type and operation number are stored in the Paxos value, and the rest in a
/// list that the value refers to.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Record {
    pub txn: Txn,
    pub kind: RecordKind,
    /// The prepare or commit timestamp.
    pub at: Nanos,
    /// The client's commit request to this group.
    pub request: Arc<CommitRequest>,
}

/// The fields of a record that are stored in the Paxos value itself.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RecordHeader {
    pub kind: RecordKind,
    pub client: NodeId,
    /// The client's operation number.
    pub number: u64,
    pub attempt: u32,
}

/// A value's record header, or `None` for a no-op.
pub(crate) fn header(value: &Value) -> Option<RecordHeader> {
    let Command::Client(client, operation) = value.command else { return None };
    let kind = *RecordKind::ALL.get((operation.key & 3) as usize)?;
    Some(RecordHeader { kind, client, number: operation.number, attempt: (operation.key >> 2) as u32 })
}

/// A value's timestamp.
pub(crate) fn timestamp_of(value: &Value) -> Nanos {
    if let Command::Client(_, operation) = value.command { operation.expected } else { 0 }
}

/// Recognizes the stale values in a log: those that follow a value from a later leader.
///
/// Paxos can revive a proposal that a deposed leader had accepted alone. Its timestamp is lower than those that
/// the leaders in between have used for reads and commits, so it counts as a no-op. That loses nothing: the later
/// leader found the earlier slot undecided, so no replica can have applied the value, and no client was told of it.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct StaleFilter {
    /// The highest ballot in which a value so far was first proposed.
    pub latest_ballot: Ballot,
}

impl StaleFilter {
    /// Whether the log's next value counts. Call this for every value, in order.
    pub(crate) fn admits(&mut self, value: &Value) -> bool {
        self.latest_ballot = self.latest_ballot.max(value.origin);
        value.origin == self.latest_ballot
    }
}

impl Record {
    /// Encodes the record as a Paxos command.
    pub(crate) fn command(&self, ctx: &mut Context<'_>) -> Command {
        let request = &self.request;
        let head = [self.txn.birth, u64::from(self.txn.client), u64::from(request.coordinator)];
        let participants = request.parts.iter().map(|participant| u64::from(*participant));
        let counts = [request.parts.len() as u64, request.reads.len() as u64];
        let writes = request.writes.iter().flat_map(|(key, element)| [*key, *element]);
        let encoded: Vec<u64> = head
            .into_iter()
            .chain(counts)
            .chain(participants)
            .chain(request.reads.iter().copied())
            .chain(writes)
            .collect();
        let operation = Operation {
            number: self.txn.number,
            function: Function::Transact,
            key: u64::from(self.txn.attempt) << 2 | self.kind as u64,
            value: ctx.store_list(&encoded),
            expected: self.at,
        };
        Command::Client(NodeId(self.txn.client), operation)
    }

    /// Decodes a Paxos value. Returns `None` for a no-op.
    pub(crate) fn decode(value: &Value, ctx: &Context<'_>) -> Option<Self> {
        let Command::Client(_, operation) = value.command else { return None };
        let RecordHeader { kind, number, attempt, .. } = header(value)?;
        let encoded = ctx.list(operation.value);
        let [birth, client, coordinator, parts, reads, rest @ ..] = &encoded[..] else { return None };
        let (parts, rest) = rest.split_at_checked(*parts as usize)?;
        let (reads, writes) = rest.split_at_checked(*reads as usize)?;
        let request = CommitRequest {
            coordinator: *coordinator as u32,
            parts: parts.iter().map(|participant| *participant as u32).collect(),
            ticket: 0,
            reads: reads.to_vec(),
            writes: writes.as_chunks::<2>().0.iter().map(|pair| (pair[0], pair[1])).collect(),
        };
        let txn = Txn { birth: *birth, client: *client as u32, number, attempt };
        Some(Self { txn, kind, at: operation.expected, request: Arc::new(request) })
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PreparedTxn {
    /// The prepare timestamp, a lower bound for the commit timestamp.
    pub(crate) at: Nanos,
    /// The writes to apply on commit, and the keys that stay locked until then.
    pub(crate) request: Arc<CommitRequest>,
}

/// The state of a replica.
#[derive(Clone, Debug, Default)]
pub struct Store {
    /// Each key's list, as (commit timestamp in ns, element).
    pub(crate) lists: Map<u64, Chunked<(Nanos, u64)>>,
    /// Prepared transactions whose outcome is not in the log.
    pub prepared: Map<Txn, PreparedTxn>,
    /// Recent outcomes: the commit timestamp, or `None` for an abort.
    outcomes: Map<Txn, Option<Nanos>>,
    /// The last applied slot.
    pub(crate) slot: u64,
    /// Paxos safe time: the highest applied timestamp, or a higher one that a leader has promised.
    pub(crate) paxos_safe_time: Nanos,
    /// The timestamp of the last transaction that committed.
    pub(crate) committed: Nanos,
    /// Pending safe time promises, as (slot, timestamp). Each takes effect once its slot is applied.
    promises: Vec<(u64, Nanos)>,
}

impl Store {
    /// Applies the next record, or a no-op.
    pub(crate) fn apply(&mut self, record: Option<&Record>) {
        self.slot += 1;
        if let Some(Record { txn, kind, at, request }) = record {
            if matches!(kind, RecordKind::Prepare | RecordKind::Commit) {
                self.paxos_safe_time = self.paxos_safe_time.max(*at);
            }
            let is_committed = matches!(kind, RecordKind::Commit | RecordKind::Outcome);
            if *kind == RecordKind::Prepare {
                self.prepared.insert(*txn, PreparedTxn { at: *at, request: Arc::clone(request) });
            } else {
                self.prepared.remove(txn);
                self.outcomes.insert(*txn, is_committed.then_some(*at));
                if self.outcomes.len() > MAX_CACHED_OUTCOMES {
                    self.outcomes.pop_first();
                }
            }
            if is_committed {
                self.committed = self.committed.max(*at);
                for (key, element) in &request.writes {
                    self.lists.get_or_insert_with(*key, Chunked::default).push((*at, *element));
                }
            }
        }
        self.apply_due_promises();
    }

    /// Records a leader's promise that all records after `slot` will have timestamps above `until`.
    pub(crate) fn promise(&mut self, slot: u64, until: Nanos) {
        // A leader without a majority keeps making promises for one slot, of which only the highest matters.
        match self.promises.iter_mut().find(|(other, _)| *other == slot) {
            Some((_, earlier)) => *earlier = until.max(*earlier),
            None if until > self.paxos_safe_time => self.promises.push((slot, until)),
            None => {}
        }
        self.apply_due_promises();
    }

    /// Advances safe time by the promises whose slots have been applied.
    fn apply_due_promises(&mut self) {
        let (applied_slot, written) = (self.slot, &mut self.paxos_safe_time);
        self.promises.retain(|(slot, until)| {
            if *slot <= applied_slot {
                *written = (*written).max(*until);
            }
            *slot > applied_slot
        });
    }

    /// The safe time: the highest timestamp at which the result of a read can no longer change (4.1.3).
    pub(crate) fn safe_time(&self) -> Nanos {
        let earliest_prepare = self.prepared.values().map(|prepared| prepared.at).min();
        earliest_prepare.map_or(self.paxos_safe_time, |earliest_prepare| {
            self.paxos_safe_time.min(earliest_prepare.saturating_sub(1))
        })
    }

    /// A key's list at a timestamp.
    pub(crate) fn read(&self, key: u64, at: Nanos) -> Vec<u64> {
        let list = self.lists.get(&key).into_iter().flat_map(Chunked::iter);
        list.filter(|(committed_at, _)| *committed_at <= at).map(|(_, element)| *element).collect()
    }

    /// A transaction's outcome, if it has one. Searches the log if the outcome is no longer cached.
    pub(crate) fn outcome(&self, txn: Txn, log: &Chunked<Value>) -> Option<Option<Nanos>> {
        let cached = self.outcomes.get(&txn).copied();
        if cached.is_some()
            || self.outcomes.len() < MAX_CACHED_OUTCOMES
            || self.outcomes.keys().next().is_some_and(|first| txn > *first)
        {
            return cached;
        }
        let is_outcome_of_txn = |value: &&Value| {
            header(value).is_some_and(|RecordHeader { kind, client, number, attempt }| {
                kind != RecordKind::Prepare
                    && (client.0, number, attempt) == (txn.client, txn.number, txn.attempt)
            })
        };
        let mut filter = StaleFilter::default();
        let value = log
            .iter()
            .take(self.slot as usize)
            .filter(|value| filter.admits(value))
            .find(is_outcome_of_txn)?;
        let is_committed = header(value).is_some_and(|header| header.kind != RecordKind::Abort);
        Some(is_committed.then(|| timestamp_of(value)))
    }

    pub(crate) fn digest(&self) -> u64 {
        let last = |list: &Chunked<(Nanos, u64)>| list.iter().next_back().map_or(0, |(_, element)| *element);
        Digest::new()
            .all([self.slot, self.paxos_safe_time, self.committed])
            .all(self.lists.iter().flat_map(|(key, list)| [*key, list.len() as u64, last(list)]))
            .all(self.prepared.iter().map(|pair| digest::hashed(&pair)))
            .end()
    }

    /// The approximate size of a clone, in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        let lists: usize = self.lists.values().map(|list| 64 + list.heap_bytes()).sum();
        lists + 48 * self.outcomes.len() + 128 * self.prepared.len()
    }
}
