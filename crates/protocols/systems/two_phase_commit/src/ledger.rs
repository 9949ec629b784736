//! A node's durable state. It keeps a copy in memory, where writes take effect at once.

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use super::message::{Task, Txn};
use netsplit_parts::operations::{Model, Object};

/// Each account's initial balance.
pub(crate) const INITIAL_BALANCE: u64 = match Object::ACCOUNTS.model {
    Model::Accounts(each) => each as u64,
    _ => 0,
};

/// The number of outcomes that a participant remembers for other participants.
const MAX_OUTCOMES: usize = 64;

/// A participant's prepare record.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Prepared {
    /// The transaction's task, which determines its locks.
    pub(crate) task: Task,
    /// The new balances if it commits, as (account, balance).
    pub(crate) after: Vec<(u64, u64)>,
}

#[derive(Clone, Debug)]
pub enum Record {
    /// A participant has prepared.
    Prepared(Txn, Prepared),
    /// A participant has committed (true) or aborted.
    Ended(Txn, bool),
    /// The coordinator decides to commit.
    Committed(Txn, Task),
    /// All participants have acknowledged the commit.
    Acknowledged(Txn),
}

/// The state that results from the log records.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// The balances of the accounts that have changed.
    pub(crate) balances: Map<u64, u64>,
    /// Transactions that a participant voted yes on, and whose outcome it does not know.
    pub prepared: Map<Txn, Prepared>,
    /// Recent outcomes: true for a commit.
    pub(crate) ended: Map<Txn, bool>,
    /// The coordinator's commits that some participant has not acknowledged.
    pub(crate) committed: Map<Txn, Task>,
}

impl Storage for Ledger {
    type Write = Record;

    fn apply(&mut self, write: Record) {
        match write {
            Record::Prepared(txn, prepared) => drop(self.prepared.insert(txn, prepared)),
            Record::Ended(txn, is_committed) => {
                let prepared = self.prepared.remove(&txn);
                if is_committed && let Some(prepared) = prepared {
                    self.balances.extend(prepared.after);
                }
                self.ended.insert(txn, is_committed);
                if self.ended.len() > MAX_OUTCOMES {
                    self.ended.pop_first();
                }
            }
            Record::Committed(txn, task) => drop(self.committed.insert(txn, task)),
            Record::Acknowledged(txn) => drop(self.committed.remove(&txn)),
        }
    }
}

impl Ledger {
    pub fn balance(&self, account: u64) -> u64 {
        self.balances.get(&account).copied().unwrap_or(INITIAL_BALANCE)
    }

    /// Whether this transaction's outcome may have been forgotten.
    pub(crate) fn may_have_forgotten(&self, txn: Txn) -> bool {
        self.ended.len() >= MAX_OUTCOMES && self.ended.keys().next().is_some_and(|first| txn < *first)
    }

    pub(crate) fn digest(&self) -> u64 {
        Digest::new()
            .all(self.balances.iter().flat_map(|(account, balance)| [*account, *balance]))
            .all(self.prepared.iter().map(|pair| digest::hashed(&pair)))
            .all(self.ended.iter().map(|pair| digest::hashed(&pair)))
            .all(self.committed.iter().map(|pair| digest::hashed(&pair)))
            .end()
    }

    /// The approximate size of a clone, in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        16 * (self.balances.len() + self.ended.len()) + 96 * (self.prepared.len() + self.committed.len())
    }
}
