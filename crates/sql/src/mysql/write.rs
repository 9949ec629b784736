//! Inserts, updates and deletes, and their undoing, after `row0ins.cc`, `row0upd.cc` and `write_record` in `sql_insert.cc`.
//!
//! A write changes the clustered index first, and then each secondary index. Any of those steps can wait.

use std::sync::Arc;

use super::MySql;
use super::indexes::IndexRecord;
use super::lock_table::{Record, Request, Span};
use crate::catalog::Key;
use crate::engine::{Execution, Stop};
use crate::query::Action;
use crate::ranges::Position;
use crate::store::Store;
use crate::{Error, IndexId, LockMode, Row, TxnId, Value, Version, VersionId};

/// How far an `INSERT` has come with its current row.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) enum Insertion {
    #[default]
    NotBegun,
    /// The row is in the clustered index, as this version.
    Written(VersionId),
    /// It clashed with the row that has this id, which an upsert has to update instead.
    Clashed(i32),
}

/// A duplicate key.
struct Duplicate {
    index: usize,
    /// A version of the row that already has the key.
    other: VersionId,
}

impl MySql {
    /// Inserts one row, or handles its conflict. After a wait, it is called again.
    pub(super) fn insert(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        row: &Row,
    ) -> Result<(), Stop> {
        let (session, query) = (execution.session, execution.query.clone());
        let is_ignoring = query.skips_conflicts();
        let is_inserted = loop {
            let duplicate = match self.progress[session].insertion {
                Insertion::NotBegun => {
                    match query.table.check(row, query.arithmetic()) {
                        Err(Error::CheckViolation(_)) if is_ignoring => break false,
                        result => result?,
                    }
                    self.locks.lock_table(execution.txn, query.table_id, LockMode::Exclusive);
                    let Some(duplicate) = self.insert_clustered(store, execution, row)? else { continue };
                    duplicate
                }
                Insertion::Written(version) => {
                    let Some(duplicate) = self.update_secondary(store, execution, version)? else {
                        break true;
                    };
                    self.undo(store, execution.txn, Some(version));
                    duplicate
                }
                Insertion::Clashed(id) => {
                    self.update_instead(store, execution, id)?;
                    break false;
                }
            };
            if is_ignoring {
                break false;
            } else if query.conflict().is_none() {
                return Err(query.table.duplicate_key_error(duplicate.index, row).into());
            }
            self.progress[session].insertion = Insertion::Clashed(store.versions[duplicate.other].id);
        };
        self.progress[session].insertion = Insertion::NotBegun;
        execution.finish_new_row(store, is_inserted);
        Ok(())
    }

    /// The lock of a check for duplicates. An upsert's is exclusive, because it is about to change the row.
    fn lock_duplicate(
        &mut self,
        store: &Store,
        execution: &Execution,
        record: Record,
        span: Span,
    ) -> Result<(), Stop> {
        let mode = if execution.query.is_upsert() { LockMode::Exclusive } else { LockMode::Shared };
        self.progress[execution.session].checks_duplicate = true;
        self.expose_writer(store, record);
        self.locks.lock(Request { txn: execution.txn, mode, span }, record).map(drop)
    }

    /// Waits until a key can be written: over its own deleted record, or else into the gap.
    fn make_room(&mut self, store: &Store, txn: TxnId, index: IndexId, key: &Key) -> Result<(), Stop> {
        let record = Record { index, id: Some(key.id) };
        if self.indexes.get(store, record).is_some() {
            return self.locks.lock_implicitly(txn, record);
        }
        let next = self.indexes.successor(store, index, &Position::above(&key.ranks));
        self.locks.await_turn(Request { txn, mode: LockMode::InsertIntention, span: Span::Gap }, next)?;
        self.locks.inherit(next, record, &|lock| lock.span != Span::Record);
        Ok(())
    }

    fn insert_clustered(
        &mut self,
        store: &mut Store,
        execution: &Execution,
        row: &Row,
    ) -> Result<Option<Duplicate>, Stop> {
        let index = IndexId::primary(execution.query.table_id);
        let key = store.catalog.key_of(index, row);
        if let Some(existing) = store.newest(index.table, key.id) {
            self.lock_duplicate(store, execution, Record { index, id: Some(key.id) }, Span::Record)?;
            if store.row(existing).is_some() {
                return Ok(Some(Duplicate { index: 0, other: existing }));
            }
        }
        self.make_room(store, execution.txn, index, &key)?;
        self.count_row(index.table, 1);
        self.progress[execution.session].insertion =
            Insertion::Written(store.write(execution.txn, index.table, row.clone()));
        Ok(None)
    }

    /// Brings the secondary indexes in line with a new version. It skips the steps that it has already taken.
    fn update_secondary(
        &mut self,
        store: &mut Store,
        execution: &Execution,
        version: VersionId,
    ) -> Result<Option<Duplicate>, Stop> {
        let rows = [store.previous_row(version).cloned(), store.row(version).cloned()];
        for number in 1..execution.query.table.indexes.len() {
            let index = IndexId { table: execution.query.table_id, number };
            let [old, new] =
                rows.each_ref().map(|row| row.as_ref().map(|row| store.catalog.key_of(index, row)));
            let is_live = |engine: &Self, key: &Arc<Key>| {
                engine.indexes.get(store, Record { index, id: Some(key.id) }).is_some_and(|it| it.is_live)
            };
            let new_id = new.as_ref().map(|key| key.id);
            if let Some(key) = old.filter(|key| Some(key.id) != new_id && is_live(self, key)) {
                self.locks.lock_implicitly(execution.txn, Record { index, id: Some(key.id) })?;
                self.indexes.change(IndexRecord { index, key, is_live: false, version });
            }
            if let Some((key, row)) = new.filter(|key| !is_live(self, key)).zip(rows[1].as_ref()) {
                if let Some(other) = self.find_duplicate(store, execution, index, row)? {
                    return Ok(Some(Duplicate { index: number, other }));
                }
                self.make_room(store, execution.txn, index, &key)?;
                self.indexes.change(IndexRecord { index, key, is_live: true, version });
            }
        }
        Ok(None)
    }

    /// `row_ins_scan_sec_index_for_duplicate`: if any record has the key, even a deleted one, it locks each such record
    /// with its gap, and the gap after them. It does so at every isolation level.
    fn find_duplicate(
        &mut self,
        store: &Store,
        execution: &Execution,
        index: IndexId,
        row: &Row,
    ) -> Result<Option<VersionId>, Stop> {
        let query = &execution.query;
        let Some(key) = query.table.unique_key(index.number, row, query.product) else { return Ok(None) };
        let mut records = self.indexes.records(store, index);
        records.retain(|record| record.key.ranks.starts_with(&key));
        for record in &records {
            self.lock_duplicate(store, execution, record.record(), Span::NextKey)?;
            if record.is_live {
                return Ok(Some(record.version));
            }
        }
        if !records.is_empty() {
            let next = self.indexes.successor(store, index, &Position::above(&key));
            let span = if query.is_upsert() { Span::NextKey } else { Span::Gap };
            self.lock_duplicate(store, execution, next, span)?;
        }
        Ok(None)
    }

    /// The `UPDATE` of `ON DUPLICATE KEY UPDATE`.
    fn update_instead(&mut self, store: &mut Store, execution: &mut Execution, id: i32) -> Result<(), Stop> {
        let table = execution.query.table_id;
        let record = Record { index: IndexId::primary(table), id: Some(id) };
        self.expose_writer(store, record);
        self.locks.lock(Request::exclusive_record(execution.txn), record)?;
        if let Some(version) = store.newest(table, id)
            && let Some(row) =
                store.row(version).map(|old| execution.upserted_row(old)).transpose()?.flatten()
        {
            execution.version_set.push(version);
            execution.matched.push(version);
            self.update(store, execution, version, row)?;
        }
        Ok(())
    }

    /// Returns, updates or deletes a row that a scan has matched and locked.
    pub(super) fn process(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        version: VersionId,
    ) -> Result<(), Error> {
        let Some(row) = store.row(version).cloned() else { return Ok(()) };
        match execution.query.action {
            Action::Update(_) => return self.update(store, execution, version, execution.updated_row(&row)?),
            Action::Delete => {
                self.count_row(execution.query.table_id, -1);
                self.progress[execution.session].unfinished = Some(store.delete(execution.txn, version));
            }
            _ => {}
        }
        execution.results.push(row);
        Ok(())
    }

    /// A row whose values stay the same is not written.
    fn update(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        old: VersionId,
        row: Row,
    ) -> Result<(), Error> {
        if store.row(old) != Some(&row) {
            execution.query.table.check(&row, execution.query.arithmetic())?;
            let version = store.write(execution.txn, execution.query.table_id, row.clone());
            self.move_if_resized(store, version);
            self.progress[execution.session].unfinished = Some(version);
        }
        execution.results.push(row);
        Ok(())
    }

    /// An update, or its undoing, happens in place only if every column keeps its size.
    fn move_if_resized(&mut self, store: &Store, version: VersionId) {
        let size = |cell: &Value| {
            if let Value::Text(text) = cell { Some(text.len()) } else { (!cell.is_null()).then_some(0) }
        };
        let Some((old, new)) = store.previous_row(version).zip(store.row(version)) else { return };
        if old.iter().map(size).ne(new.iter().map(size)) {
            let Version { table, id, .. } = store.versions[version];
            self.locks.move_record(Record { index: IndexId::primary(table), id: Some(id) });
        }
    }

    /// Updates the secondary indexes for the session's latest update or delete.
    pub(super) fn finish_write(&mut self, store: &mut Store, execution: &Execution) -> Result<(), Stop> {
        let Some(version) = self.progress[execution.session].unfinished else { return Ok(()) };
        let duplicate = self.update_secondary(store, execution, version)?;
        self.progress[execution.session].unfinished = None;
        match duplicate.zip(store.row(version)) {
            Some((Duplicate { index, .. }, row)) => {
                Err(execution.query.table.duplicate_key_error(index, row).into())
            }
            None => Ok(()),
        }
    }

    /// Undoes a transaction's writes, or only those from the version `since` on.
    pub(super) fn undo(&mut self, store: &mut Store, txn: TxnId, since: Option<VersionId>) {
        self.locks.cancel_wait(txn);
        let keeps_locks = since.is_some() && store.is_repeatable(txn);
        while let Some(version) = store.undo_last(txn, since.unwrap_or(0)) {
            while let Some(IndexRecord { index, key, .. }) = self.indexes.undo(version) {
                self.remove_if_gone(store, index, &key, keeps_locks.then_some(txn));
            }
            self.move_if_resized(store, version);
            let Version { table, id, previous, .. } = store.versions[version];
            if previous.is_none()
                && let Some(key) = store.catalog.tables[table].key(0, id)
            {
                self.remove_if_gone(store, IndexId::primary(table), key, keeps_locks.then_some(txn));
                self.count_row(table, -1);
            }
        }
    }

    /// The locks on a record that disappears become gap locks. Below Repeatable Read, that holds only during a check for
    /// duplicates. `owner` is a transaction that continues, and whose implicit lock therefore becomes one too.
    fn remove_if_gone(&mut self, store: &Store, index: IndexId, key: &Key, owner: Option<TxnId>) {
        let record = Record { index, id: Some(key.id) };
        if self.indexes.get(store, record).is_some() {
            return;
        }
        if let Some(owner) = owner {
            self.locks.make_explicit(owner, record);
        }
        let is_inherited = |lock: Request| {
            store.is_repeatable(lock.txn) || self.progress[store.txn(lock.txn).session].checks_duplicate
        };
        let successor = self.indexes.successor(store, index, &Position::above(&key.ranks));
        self.locks.inherit(record, successor, &is_inherited);
        self.locks.remove_record(record);
    }
}
