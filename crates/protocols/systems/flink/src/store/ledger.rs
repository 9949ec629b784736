//! The store's contents, and its account of which results are visible, duplicated, pending or lost.
//!
//! The results for a key are numbered, and the numbers are part of the counters' state. A number that the store
//! has seen before is therefore a duplicate, and one that is skipped is a missing result.

use std::collections::VecDeque;

use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::batch::{Batch, Run};
use crate::message::{Attempt, CallId, StoreCall, Transaction};
use crate::record::Record;

const HISTORY_LENGTH: usize = 12;

#[derive(Clone, Debug)]
pub(crate) enum Change {
    /// `deadline` applies if the call begins a transaction.
    Call { id: CallId, call: StoreCall, deadline: Nanos },
    /// Aborts the transactions that are overdue at this time.
    TimeOut(Nanos),
}

/// The final outcome of some results.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Fate {
    /// Visible for the first time.
    Visible,
    Duplicate,
    /// Discarded with their transaction. The job computes them again.
    Aborted,
    /// Covered by a checkpoint, but their transaction timed out before its commit.
    Lost,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    Open,
    PreCommitted,
    /// Aborted, which the sink has not found out yet.
    TimedOut,
}

#[derive(Clone, Debug, Hash)]
struct Uncommitted {
    id: Transaction,
    phase: Phase,
    deadline: Nanos,
    results: Batch,
}

impl Uncommitted {
    fn is_overdue(&self, now: Nanos) -> bool {
        self.phase != Phase::TimedOut && self.deadline <= now
    }
}

/// The part of the ledger that belongs to one sink.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct SinkLedger {
    /// The latest call, and whether it succeeded.
    last_call: (CallId, bool),
    transactions: Vec<Uncommitted>,
    /// The number of results with each [`Fate`].
    totals: [u64; 4],
    /// The same numbers for each recent attempt, in the order in which they first occurred.
    pub history: VecDeque<(Attempt, Fate, u64)>,
    /// The latest visible result for each key.
    pub latest: Map<u64, Record>,
    /// The number of results that the visible ones have skipped.
    skipped: u64,
    checksum: u64,
}

impl SinkLedger {
    pub(crate) fn total(&self, fate: Fate) -> u64 {
        self.totals[fate as usize]
    }

    /// Returns the phase and the size of each transaction that is not settled, oldest first.
    pub(crate) fn uncommitted(&self) -> impl Iterator<Item = (Phase, u64)> {
        self.transactions.iter().map(|transaction| (transaction.phase, transaction.results.size))
    }

    /// Returns the number of results that the sink has written, whatever has become of them.
    pub(crate) fn written(&self) -> u64 {
        self.totals.iter().copied().chain(self.uncommitted().map(|(_, size)| size)).sum()
    }

    fn account(&mut self, attempt: Attempt, fate: Fate, results: u64) {
        self.totals[fate as usize] += results;
        match self.history.iter_mut().find(|(writer, outcome, _)| (*writer, *outcome) == (attempt, fate)) {
            Some((.., count)) => *count += results,
            None if results > 0 => self.history.push_back((attempt, fate, results)),
            None => {}
        }
        if self.history.len() > HISTORY_LENGTH {
            self.history.pop_front();
        }
    }

    fn publish(&mut self, attempt: Attempt, batch: &Batch) {
        let mut duplicates = 0;
        for Run { first_number, last } in &batch.runs {
            let latest = self.latest.get_or_insert_with(last.key, Record::default);
            duplicates += (latest.number.min(last.number) + 1).saturating_sub(*first_number);
            self.skipped += first_number.saturating_sub(latest.number + 1);
            if last.number > latest.number {
                *latest = *last;
            }
        }
        self.checksum = self.checksum.wrapping_add(batch.checksum);
        self.account(attempt, Fate::Duplicate, duplicates);
        self.account(attempt, Fate::Visible, batch.size - duplicates);
    }

    /// Returns a transaction unless it has timed out, and begins it if it is new.
    fn open(&mut self, id: Transaction, deadline: Nanos) -> Option<&mut Uncommitted> {
        if self.transactions.last().is_none_or(|last| last.id != id) {
            let results = Batch::default();
            self.transactions.push(Uncommitted { id, phase: Phase::Open, deadline, results });
        }
        self.transactions.last_mut().filter(|transaction| transaction.phase != Phase::TimedOut)
    }

    /// Returns false if the call's transaction has timed out.
    fn execute(&mut self, attempt: Attempt, call: &StoreCall, deadline: Nanos) -> bool {
        match call {
            StoreCall::Write(None, results) => {
                let mut batch = Batch::default();
                batch.extend(results);
                self.publish(attempt, &batch);
            }
            StoreCall::Write(Some(id), results) => {
                let Some(transaction) = self.open(*id, deadline) else { return false };
                transaction.results.extend(results);
            }
            StoreCall::PreCommit(id) => {
                let Some(transaction) = self.open(*id, deadline) else { return false };
                transaction.phase = Phase::PreCommitted;
            }
            StoreCall::Commit(id) => {
                let Some(index) = self.transactions.iter().position(|other| other.id == *id) else {
                    return true;
                };
                let Uncommitted { phase, results, .. } = self.transactions.remove(index);
                if phase == Phase::TimedOut {
                    self.account(id.attempt, Fate::Lost, results.size);
                    return false;
                }
                self.publish(id.attempt, &results);
            }
            StoreCall::Abort => {
                for Uncommitted { id, results, .. } in std::mem::take(&mut self.transactions) {
                    self.account(id.attempt, Fate::Aborted, results.size);
                }
            }
        }
        true
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Ledger {
    pub sinks: Vec<SinkLedger>,
}

impl Ledger {
    /// Applies a change, and returns whether its call succeeded. An obsolete call gets no answer.
    pub(crate) fn apply(&mut self, change: &Change) -> Option<bool> {
        let (id, call, deadline) = match change {
            Change::Call { id, call, deadline } => (*id, call, *deadline),
            Change::TimeOut(now) => {
                let transactions = self.sinks.iter_mut().flat_map(|sink| &mut sink.transactions);
                transactions
                    .filter(|other| other.is_overdue(*now))
                    .for_each(|other| other.phase = Phase::TimedOut);
                return None;
            }
        };
        self.sinks.resize(self.sinks.len().max(id.sink as usize + 1), SinkLedger::default());
        let sink = &mut self.sinks[id.sink as usize];
        let last = sink.last_call.0;
        if (id.attempt, id.sequence) > (last.attempt, last.sequence) {
            sink.last_call = (id, sink.execute(id.attempt, call, deadline));
        }
        (sink.last_call.0 == id).then_some(sink.last_call.1)
    }

    pub(crate) fn has_overdue_transaction(&self, now: Nanos) -> bool {
        self.sinks.iter().flat_map(|sink| &sink.transactions).any(|transaction| transaction.is_overdue(now))
    }

    pub(crate) fn total(&self, fate: Fate) -> u64 {
        self.sinks.iter().map(|sink| sink.total(fate)).sum()
    }

    /// Returns the number of results that readers see, including duplicates.
    pub(crate) fn visible(&self) -> u64 {
        self.total(Fate::Visible) + self.total(Fate::Duplicate)
    }

    /// Returns the number of results in transactions that can still be committed.
    pub(crate) fn pending(&self) -> u64 {
        let transactions = self.sinks.iter().flat_map(SinkLedger::uncommitted);
        transactions.filter(|(phase, _)| *phase != Phase::TimedOut).map(|(_, size)| size).sum()
    }

    /// Returns whether results are missing that no transaction timeout accounts for.
    pub(crate) fn has_unexplained_gap(&self) -> bool {
        self.sinks.iter().any(|sink| sink.skipped > sink.total(Fate::Lost))
    }

    /// Returns a digest of the visible results, whatever their order.
    pub(crate) fn checksum(&self) -> u64 {
        self.sinks.iter().fold(0, |sum, sink| sum.wrapping_add(sink.checksum))
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let runs =
            |sink: &SinkLedger| sink.transactions.iter().map(|other| other.results.runs.len()).sum::<usize>();
        self.sinks.iter().map(|sink| (runs(sink) + sink.latest.len()) * size_of::<(u64, Run)>()).sum()
    }
}
