//! The parts' durable state: an API's effects and locks, and a coordinator's log.

use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use super::Io;
use super::api::Account;
use super::coordinator::Transaction;
use crate::sparse::Sparse;

#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    /// An API's accounts, by order.
    pub accounts: Sparse<Account>,
    /// The prepared transaction that holds each locked key of an API.
    pub locks: Map<u64, u64>,
    /// Whether an API has learned the decision of a transaction.
    pub decided: Sparse<bool>,
    /// A coordinator's unfinished transactions.
    pub transactions: Map<u64, Transaction>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Write {
    Account(u64, Account),
    Prepared {
        key: u64,
        transaction: u64,
    },
    Decided {
        key: u64,
        transaction: u64,
    },
    /// A transaction's new state, or `None` if it is finished.
    Transaction(u64, Option<Transaction>),
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Account(order, account) => *self.accounts.get_mut(order) = account,
            Write::Prepared { key, transaction } => drop(self.locks.insert(key, transaction)),
            Write::Decided { key, transaction } => {
                *self.decided.get_mut(transaction) = true;
                if self.locks.get(&key) == Some(&transaction) {
                    self.locks.remove(&key);
                }
            }
            Write::Transaction(id, Some(transaction)) => drop(self.transactions.insert(id, transaction)),
            Write::Transaction(id, None) => drop(self.transactions.remove(&id)),
        }
    }
}

impl Disk {
    /// Writes to the node's disk and to this copy of it in memory. Returns false if the disk is full.
    ///
    /// The sync takes no time, because the part's processing time already includes it.
    pub(crate) fn persist(&mut self, write: Write, io: &mut Io<'_, '_>) -> bool {
        let is_written = io.ctx.write(write).is_ok();
        if is_written {
            io.ctx.sync(0);
            self.apply(write);
        }
        is_written
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.accounts.heap_bytes()
            + self.decided.heap_bytes()
            + self.transactions.len() * size_of::<Transaction>()
    }
}
