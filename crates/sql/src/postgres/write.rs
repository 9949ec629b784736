//! Inserts and upserts, and the checks of unique indexes, after `nodeModifyTable.c` and `nbtinsert.c`.

use super::Postgres;
use super::row_locks::Request;
use super::scan::{Slot, chain, is_root};
use super::ssi::Target;
use crate::engine::{Execution, Stop};
use crate::query::{OnLocked, Query};
use crate::store::Store;
use crate::{Error, IndexId, LockMode, Row, TxnId, Value, VersionId};

/// A tuple that has been written, and still has to be entered in the indexes from this one on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Unfinished {
    pub version: VersionId,
    pub index: usize,
}

/// The lock of an update, which is weaker unless it changes a column of a unique index.
pub(super) fn update_mode(query: &Query, is_changed: impl Fn(usize) -> bool) -> LockMode {
    let changes_key = query.table.unique_indexes().iter().flatten().any(|&column| is_changed(column));
    if changes_key { LockMode::Exclusive } else { LockMode::NoKeyExclusive }
}

impl Postgres {
    /// Inserts one row, or handles its conflict. After a wait, it starts over.
    pub(super) fn insert(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        row: &Row,
    ) -> Result<(), Stop> {
        let (txn, query) = (execution.txn, execution.query.clone());
        query.table.check(row, query.arithmetic())?;
        for &number in query.conflict().iter().flat_map(|conflict| &conflict.indexes) {
            if let Some(existing) =
                self.find_duplicate(store, txn, IndexId { table: query.table_id, number }, row)?
            {
                self.resolve_conflict(store, execution, existing)?;
                execution.finish_new_row(store, false);
                return Ok(());
            }
        }
        // The tuple is written before the primary key is checked, so scans can pass it during a wait.
        let unindexed = Slot::Unindexed(txn, query.table_id);
        let slot = self.heap.iter().position(|&slot| slot == unindexed).unwrap_or(self.heap.len());
        if slot == self.heap.len() {
            self.row_locks.assign_xid(txn);
            self.ssi.write(store, txn, Target::Table(query.table_id))?;
            self.heap.push(unindexed);
        }
        self.add_index_entry(store, txn, IndexId::primary(query.table_id), row)?;
        let version = store.write(txn, query.table_id, row.clone());
        self.heap[slot] = Slot::Tuple(version);
        self.triggers[execution.session].add(store, version);
        self.unfinished[execution.session] = Some(Unfinished { version, index: 1 });
        execution.finish_new_row(store, true);
        Ok(())
    }

    /// `ExecOnConflictUpdate`, or `ExecCheckTIDVisible` for `DO NOTHING`.
    fn resolve_conflict(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        existing: VersionId,
    ) -> Result<(), Stop> {
        let txn = execution.txn;
        if execution.query.is_upsert() {
            if store.versions[existing].xmin == txn && existing >= execution.first_version {
                return Err(Error::RowAffectedTwice.into());
            }
            // `ExecUpdateLockMode` goes by the `SET` list, because the new values are not known yet.
            let mode = update_mode(&execution.query, |column| {
                execution.query.assignments().iter().any(|it| it.0 == column)
            });
            let request = Request { txn, version: existing, mode };
            self.row_locks.await_turn(request, OnLocked::Wait)?;
            self.row_locks.mark(request);
        }
        if store.is_repeatable(txn) && !store.sees(store.view(txn), store.versions[existing].xmin) {
            return Err(Error::ConcurrentUpdate.into());
        }
        if let Some(row) = store.row(existing).map(|old| execution.upserted_row(old)).transpose()?.flatten() {
            execution.version_set.push(existing);
            execution.matched.push(existing);
            self.update(store, execution, existing, row)?;
        }
        Ok(())
    }

    /// Replaces a locked tuple. Unless it is a HOT update, every index needs a new entry.
    pub(super) fn update(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        old: VersionId,
        row: Row,
    ) -> Result<(), Error> {
        execution.query.table.check(&row, execution.query.arithmetic())?;
        self.ssi.write(store, execution.txn, Target::Tuple(old))?;
        let version = store.write(execution.txn, execution.query.table_id, row.clone());
        self.heap.push(Slot::Tuple(version));
        self.row_locks.replace(execution.txn, old, version);
        self.triggers[execution.session].add(store, version);
        self.unfinished[execution.session] =
            is_root(store, version).then_some(Unfinished { version, index: 0 });
        execution.results.push(row);
        Ok(())
    }

    /// Enters the session's latest tuple in the indexes that do not have it yet.
    pub(super) fn finish_indexes(&mut self, store: &mut Store, execution: &Execution) -> Result<(), Stop> {
        while let Some(Unfinished { version, index }) = self.unfinished[execution.session]
            && index < execution.query.table.indexes.len()
            && let Some(row) = store.row(version).cloned()
        {
            let index_id = IndexId { table: execution.query.table_id, number: index };
            self.add_index_entry(store, execution.txn, index_id, &row)?;
            self.unfinished[execution.session] = Some(Unfinished { version, index: index + 1 });
        }
        self.unfinished[execution.session] = None;
        Ok(())
    }

    /// `_bt_doinsert`: a serialization failure takes precedence over a duplicate key.
    fn add_index_entry(
        &mut self,
        store: &mut Store,
        txn: TxnId,
        index: IndexId,
        row: &[Value],
    ) -> Result<(), Stop> {
        let duplicate = self.find_duplicate(store, txn, index, row)?;
        self.ssi.write(store, txn, Target::IndexPage(index))?;
        let table = &store.catalog.tables[index.table].definition;
        if duplicate.is_some() { Err(table.duplicate_key_error(index.number, row).into()) } else { Ok(()) }
    }

    /// The live tuple with the same key as a row, whatever the snapshot. It waits if an open transaction has written or
    /// replaced such a tuple.
    fn find_duplicate(
        &mut self,
        store: &mut Store,
        txn: TxnId,
        index: IndexId,
        row: &[Value],
    ) -> Result<Option<VersionId>, Stop> {
        let id = store.catalog.key_of(index, row).id;
        let table = &store.catalog.tables[index.table].definition;
        let key = |row: &[Value]| table.unique_key(index.number, row, store.catalog.product);
        let Some(wanted) = key(row) else { return Ok(None) };
        let has_key =
            |version: &VersionId| store.row(*version).and_then(|row| key(row)).as_ref() == Some(&wanted);
        let roots: Vec<_> =
            self.index_entries(store, index).filter(|&root| !store.versions[root].undone).collect();
        for version in roots.into_iter().flat_map(|root| chain(store, root, true)).filter(has_key) {
            let tuple = store.versions[version];
            let mut writers = [Some(tuple.xmin), tuple.xmax].into_iter().flatten();
            if let Some(writer) = writers.find(|&writer| writer != txn && store.is_active(writer)) {
                let request = Request { txn, version, mode: LockMode::Exclusive };
                return Err(self.row_locks.block_on_key(request, writer, index, id));
            } else if tuple.xmax.is_none() {
                return Ok(Some(version));
            }
        }
        Ok(None)
    }
}
