//! Locks and waits, as both products report them.

use crate::{IndexId, SessionId, TxnId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LockMode {
    /// A read lock, which several transactions can hold together.
    Shared,
    Exclusive,
    /// InnoDB's request to insert into a gap.
    InsertIntention,
    /// PostgreSQL's record of a serializable read. It never blocks.
    Siread,
    /// PostgreSQL's `FOR KEY SHARE`, which only keeps a row from being deleted or from changing a unique key.
    KeyShared,
    /// PostgreSQL's `FOR NO KEY UPDATE`, which is also the lock of an `UPDATE` that changes no unique key.
    NoKeyExclusive,
}

impl LockMode {
    pub(crate) fn conflicts_with(self, other: Self) -> bool {
        match (self, other) {
            (Self::KeyShared, mode) | (mode, Self::KeyShared) => mode == Self::Exclusive,
            modes => modes != (Self::Shared, Self::Shared),
        }
    }
}

/// The object that a lock covers, within one index of one table. [`Database::key`](crate::Database::key) has the values
/// that its ids stand for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LockTarget {
    /// The row or the index record with this id.
    Row(i32),
    /// The keys between two neighboring records.
    Gap {
        /// The record below the gap, if there is one.
        after: Option<i32>,
        /// The record above the gap, if there is one.
        before: Option<i32>,
    },
    /// A record and the gap below it.
    NextKey {
        /// The record below the gap, if there is one.
        after: Option<i32>,
        id: i32,
    },
    /// The table's only heap page, which covers all updates and deletes.
    Page,
    /// The index's only page, which covers all new keys.
    IndexPage,
    Table,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Lock {
    /// The owner. A SIREAD lock can outlive its transaction.
    pub(crate) txn: TxnId,
    pub session: SessionId,
    /// The table and the index that the target belongs to.
    pub index: IndexId,
    pub target: LockTarget,
    pub mode: LockMode,
    /// False while the owner waits for it.
    pub granted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Wait {
    /// The number to pass to [`Database::wait_expired`](crate::Database::wait_expired). Later waits have higher ones.
    pub id: u32,
    /// The session that holds a conflicting lock, or is ahead in the queue.
    pub blocker: SessionId,
    /// The table and the index that the target belongs to.
    pub index: IndexId,
    pub target: LockTarget,
    pub mode: LockMode,
    /// Whether the statement needs the lock to check or apply a foreign key.
    pub is_for_foreign_key: bool,
}
