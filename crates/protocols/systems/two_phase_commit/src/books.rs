//! What a node keeps on its disk. The same state is in its memory, where writes count at once.

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::Storage;
use netsplit_sim::small::Map;

use super::message::{Task, Txn};
use netsplit_parts::operations::{Model, Object};

/// What each account has at first.
pub const FIRST: u64 = match Object::ACCOUNTS.model {
    Model::Accounts(each) => each as u64,
    _ => 0,
};

/// How many ends of transactions a participant remembers, to tell others.
const KEPT: usize = 64;

/// What a participant has promised to do.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Prepared {
    /// The transaction, which says what is locked.
    pub task: Task,
    /// What these accounts have once it commits.
    pub after: Vec<(u64, u64)>,
}

/// One write.
#[derive(Clone, Debug)]
pub enum Record {
    /// A participant can commit.
    Prepared(Txn, Prepared),
    /// It has committed, or not.
    Ended(Txn, bool),
    /// The coordinator decides to commit.
    Committed(Txn, Task),
    /// All participants have acknowledged that.
    Acknowledged(Txn),
}

/// The state.
#[derive(Clone, Debug, Default)]
pub struct Books {
    /// What accounts have, where that was ever changed.
    pub balances: Map<u64, u64>,
    /// Transactions that a participant voted yes for, and whose end it does not know.
    pub prepared: Map<Txn, Prepared>,
    /// How the last ones ended: whether they changed anything.
    pub ended: Map<Txn, bool>,
    /// What the coordinator decided to commit and not everybody has acknowledged.
    pub committed: Map<Txn, Task>,
}

impl Storage for Books {
    type Write = Record;

    fn apply(&mut self, write: Record) {
        match write {
            Record::Prepared(txn, prepared) => drop(self.prepared.insert(txn, prepared)),
            Record::Ended(txn, done) => {
                if let Some(prepared) = self.prepared.remove(&txn).filter(|_| done) {
                    self.balances.extend(prepared.after);
                }
                self.ended.insert(txn, done);
                if self.ended.len() > KEPT {
                    self.ended.pop_first();
                }
            }
            Record::Committed(txn, task) => drop(self.committed.insert(txn, task)),
            Record::Acknowledged(txn) => drop(self.committed.remove(&txn)),
        }
    }
}

impl Books {
    /// What an account has.
    #[must_use]
    pub fn balance(&self, account: u64) -> u64 {
        self.balances.get(&account).copied().unwrap_or(FIRST)
    }

    /// How this one ended may have been forgotten.
    #[must_use]
    pub fn too_old(&self, txn: Txn) -> bool {
        self.ended.len() >= KEPT && self.ended.keys().next().is_some_and(|first| txn < *first)
    }

    /// Digest of the whole state.
    #[must_use]
    pub fn digest(&self) -> u64 {
        Digest::new()
            .all(self.balances.iter().flat_map(|(account, has)| [*account, *has]))
            .all(self.prepared.iter().map(|pair| digest::hashed(&pair)))
            .all(self.ended.iter().map(|pair| digest::hashed(&pair)))
            .all(self.committed.iter().map(|pair| digest::hashed(&pair)))
            .end()
    }

    /// About how many bytes a copy takes.
    #[must_use]
    pub fn heap(&self) -> usize {
        16 * (self.balances.len() + self.ended.len()) + 96 * (self.prepared.len() + self.committed.len())
    }
}
