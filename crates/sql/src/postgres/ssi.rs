//! Serializable snapshot isolation, after `src/backend/storage/lmgr/predicate.c`.
//!
//! A *SIREAD lock* records a read, and blocks nobody. A *dangerous structure* is two read/write dependencies in a row,
//! and its *pivot* is the transaction in the middle. A *doomed* transaction fails at its next read, write or commit.

use crate::store::Store;
use crate::{
    Error, INITIAL_TXN, IndexId, Level, Lock, LockMode, LockTarget, Status, TableId, TxnId, VersionId,
};

/// The default of `max_pred_locks_per_page`.
const MAX_TUPLE_LOCKS: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Target {
    Tuple(VersionId),
    Page(TableId),
    Table(TableId),
    IndexPage(IndexId),
}

impl Target {
    fn parent(self, store: &Store) -> Option<Self> {
        match self {
            Self::Tuple(version) => Some(Self::Page(store.versions[version].table)),
            Self::Page(table) => Some(Self::Table(table)),
            _ => None,
        }
    }

    fn covers(self, store: &Store, other: Self) -> bool {
        self == other || other.parent(store).is_some_and(|parent| self.covers(store, parent))
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Ssi {
    locks: Vec<(TxnId, Target)>,
    /// The read/write dependencies, as `(reader, writer)`.
    pub dependencies: Vec<(TxnId, TxnId)>,
    doomed: Vec<TxnId>,
}

fn is_serializable(store: &Store, txn: TxnId) -> bool {
    txn != INITIAL_TXN && store.txn(txn).level == Level::Serializable
}

impl Ssi {
    pub(crate) fn is_doomed(&self, store: &Store, txn: TxnId) -> bool {
        self.doomed.contains(&txn) || store.txn(txn).status == Status::Aborted
    }

    fn check_doomed(&self, txn: TxnId) -> Result<(), Error> {
        if self.doomed.contains(&txn) { Err(Error::ReadWriteDependencies) } else { Ok(()) }
    }

    /// Takes a SIREAD lock, and promotes too many tuple locks to a page lock.
    pub(crate) fn lock(&mut self, store: &Store, txn: TxnId, target: Target) {
        let is_own_tuple = matches!(target, Target::Tuple(version) if store.versions[version].xmin == txn);
        let is_covered = self.locks.iter().any(|&(owner, held)| owner == txn && held.covers(store, target));
        if !is_serializable(store, txn) || is_own_tuple || is_covered {
            return;
        }
        self.locks.retain(|&(owner, held)| owner != txn || !target.covers(store, held));
        self.locks.push((txn, target));
        let Some(page @ Target::Page(_)) = target.parent(store) else { return };
        let tuples =
            self.locks.iter().filter(|(owner, held)| *owner == txn && held.parent(store) == Some(page));
        if tuples.count() > MAX_TUPLE_LOCKS {
            self.lock(store, txn, page);
        }
    }

    /// `CheckForSerializableConflictOut`: a scan passes a tuple, which `writer` may have changed unseen.
    pub(crate) fn read(&mut self, store: &Store, reader: TxnId, writer: Option<TxnId>) -> Result<(), Error> {
        self.check_doomed(reader)?;
        if let Some(writer) = writer
            && is_serializable(store, reader)
            && self.is_concurrent(store, reader, writer)
        {
            let is_dangerous = self.add_dependency(store, reader, writer);
            if is_dangerous && store.is_active(writer) {
                self.doomed.push(writer);
            } else if is_dangerous {
                return Err(Error::ReadWriteDependencies);
            }
        }
        Ok(())
    }

    /// `CheckForSerializableConflictIn`: a write conflicts with the SIREAD locks that cover its target.
    pub(crate) fn write(&mut self, store: &Store, writer: TxnId, target: Target) -> Result<(), Error> {
        if !is_serializable(store, writer) {
            return Ok(());
        }
        self.check_doomed(writer)?;
        for (reader, held) in self.locks.clone() {
            if held.covers(store, target)
                && self.is_concurrent(store, writer, reader)
                && self.add_dependency(store, reader, writer)
            {
                return Err(Error::ReadWriteDependencies);
            }
        }
        // The write lock now protects the tuple, so it no longer counts toward a page lock.
        if let Target::Tuple(_) = target {
            self.locks.retain(|&lock| lock != (writer, target));
        }
        Ok(())
    }

    /// Whether `other` is a serializable transaction that overlaps `txn`, and has committed or still can.
    fn is_concurrent(&self, store: &Store, txn: TxnId, other: TxnId) -> bool {
        is_serializable(store, other) && !self.is_doomed(store, other) && !store.sees(store.view(txn), other)
    }

    /// Records a dependency, and returns whether it is new and completes a dangerous structure.
    fn add_dependency(&mut self, store: &Store, reader: TxnId, writer: TxnId) -> bool {
        if self.dependencies.contains(&(reader, writer)) {
            return false;
        }
        self.dependencies.push((reader, writer));
        self.dependencies.iter().any(|&(from, to)| {
            (from == writer && self.is_dangerous(store, [reader, writer, to]))
                || (to == reader && self.is_dangerous(store, [from, reader, writer]))
        })
    }

    /// `OnConflict_CheckForSerializationFailure`: the last of the three must have committed before the others.
    fn is_dangerous(&self, store: &Store, structure: [TxnId; 3]) -> bool {
        let [first, pivot, last] = structure.map(|txn| store.txn(txn));
        let Some(commit) = last.commit else { return false };
        let is_read_only = first.commit.is_some() && first.writes.is_empty();
        let deadlines = [if is_read_only { first.snapshot } else { first.commit }, pivot.commit];
        !self.is_doomed(store, first.id) && deadlines.into_iter().flatten().all(|deadline| commit <= deadline)
    }

    /// `PreCommit_CheckForSerializationFailure`: dooms the pivots of the structures that this commit makes dangerous.
    pub(crate) fn prepare_commit(&mut self, store: &Store, txn: TxnId) -> Result<(), Error> {
        self.check_doomed(txn)?;
        for &(pivot, _) in self.dependencies.iter().filter(|dependency| dependency.1 == txn) {
            let can_commit = |txn| store.is_active(txn) && !self.doomed.contains(&txn);
            if can_commit(pivot)
                && self.dependencies.iter().any(|&(from, to)| to == pivot && can_commit(from))
            {
                self.doomed.push(pivot);
            }
        }
        Ok(())
    }

    /// Drops the locks of finished transactions, except for committed ones that overlap an open transaction.
    pub(crate) fn clean_up(&mut self, store: &Store) {
        let open = store
            .transactions
            .iter()
            .filter(|txn| txn.status == Status::Active && txn.level == Level::Serializable);
        let oldest_snapshot = open.filter_map(|txn| txn.snapshot).min().unwrap_or(u32::MAX);
        self.locks.retain(|&(txn, _)| store.is_active(txn) || store.txn(txn).commit > Some(oldest_snapshot));
        self.doomed.retain(|&txn| store.is_active(txn));
    }

    pub(crate) fn locks(&self, store: &Store) -> impl Iterator<Item = Lock> {
        self.locks.iter().map(|&(txn, target)| {
            let (index, target) = match target {
                Target::Tuple(version) => return store.row_lock(txn, version, LockMode::Siread),
                Target::Page(table) => (IndexId::primary(table), LockTarget::Page),
                Target::Table(table) => (IndexId::primary(table), LockTarget::Table),
                Target::IndexPage(index) => (index, LockTarget::IndexPage),
            };
            store.granted_lock(txn, index, target, LockMode::Siread)
        })
    }
}
