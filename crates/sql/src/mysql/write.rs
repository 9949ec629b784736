//! Inserts, updates and deletes, and their undoing, after `row0ins.cc`, `row0upd.cc` and `write_record` in `sql_insert.cc`.
//!
//! A write changes the clustered index first, and then each secondary index. Any of those steps can wait,
//! and a foreign key can put further writes between them.

use super::MySql;
use super::indexes::IndexRecord;
use super::lock_table::{Record, Request, Span};
use crate::catalog::Key;
use crate::engine::{Execution, Stop};
use crate::foreign_key::changes;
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

/// A part of the work that follows a change to the clustered index.
#[derive(Clone, Debug)]
pub(crate) struct Step {
    pub task: Task,
    pub version: VersionId,
    /// The writes whose cascade led to this version, oldest first.
    pub causes: Vec<VersionId>,
}

#[derive(Clone, Debug)]
pub(crate) enum Task {
    /// Marks the row's old record in an index as deleted.
    Remove(IndexId),
    /// Applies the rule of the foreign key with this number to the children, from a position in their index on.
    Children(usize, Option<Position>),
    /// Adds the row's new record to an index. A cascade gives the number of its foreign key.
    Add(IndexId, Option<usize>),
}

impl Step {
    /// The steps of a write, in order.
    pub(super) fn all(
        store: &Store,
        version: VersionId,
        causes: Vec<VersionId>,
        key: Option<usize>,
    ) -> Vec<Self> {
        let (table, old, new) =
            (store.versions[version].table, store.previous_row(version), store.row(version));
        let mut tasks = Vec::new();
        for (number, columns) in store.catalog.tables[table].definition.indexes.iter().enumerate() {
            let index = IndexId { table, number };
            if old.is_some() && changes(old, new, columns) {
                let references =
                    store.catalog.references.iter().enumerate().filter(|(_, it)| it.parent == index);
                tasks.extend((number > 0).then_some(Task::Remove(index)));
                tasks.extend(references.map(|(reference, _)| Task::Children(reference, None)));
            }
            if new.is_some() && number > 0 && changes(old, new, columns) {
                tasks.push(Task::Add(index, key));
            }
        }
        tasks.into_iter().map(|task| Self { task, version, causes: causes.clone() }).collect()
    }
}

/// The reason why a row cannot enter an index.
enum Obstacle {
    /// The error, and a version of the row that already has the key.
    Duplicate(Error, VersionId),
    Stop(Stop),
}

impl From<Stop> for Obstacle {
    fn from(stop: Stop) -> Self {
        Self::Stop(stop)
    }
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
        let is_inserted = loop {
            let insertion = self.progress[session].insertion;
            let result = match insertion {
                Insertion::NotBegun => self.insert_clustered(store, execution, row),
                Insertion::Written(_) => self.run_steps(store, execution),
                Insertion::Clashed(id) => {
                    self.update_instead(store, execution, id)?;
                    break false;
                }
            };
            let (error, other) = match result {
                Ok(()) if insertion == Insertion::NotBegun => continue,
                Ok(()) => break true,
                Err(Obstacle::Duplicate(error, other)) => (error, Some(other)),
                Err(Obstacle::Stop(Stop::Failed(error))) => (error, None),
                Err(Obstacle::Stop(stop)) => return Err(stop),
            };
            if let Insertion::Written(version) = insertion {
                self.undo(store, execution.txn, Some(version));
            }
            match other {
                _ if query.skips_conflicts() => break false,
                Some(other) if query.is_upsert() => {
                    self.progress[session].insertion = Insertion::Clashed(store.versions[other].id);
                }
                _ => return Err(error.into()),
            }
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
        self.lock_for_check(store, execution, record, mode, span)
    }

    pub(super) fn lock_for_check(
        &mut self,
        store: &Store,
        execution: &Execution,
        record: Record,
        mode: LockMode,
        span: Span,
    ) -> Result<(), Stop> {
        self.progress[execution.session].has_checked_key = true;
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
    ) -> Result<(), Obstacle> {
        let (query, index) = (&execution.query, IndexId::primary(execution.query.table_id));
        query.table.check(row, query.arithmetic()).map_err(Stop::Failed)?;
        self.locks.lock_table(execution.txn, index.table, LockMode::Exclusive);
        self.check_parents(store, execution, index, row, None)?;
        let key = store.catalog.key_of(index, row);
        if let Some(existing) = store.newest(index.table, key.id) {
            self.lock_duplicate(store, execution, Record { index, id: Some(key.id) }, Span::Record)?;
            if store.row(existing).is_some() {
                return Err(Obstacle::Duplicate(query.table.duplicate_key_error(0, row), existing));
            }
        }
        self.make_room(store, execution.txn, index, &key)?;
        self.count_row(index.table, 1);
        let version = store.write(execution.txn, index.table, row.clone());
        self.progress[execution.session].insertion = Insertion::Written(version);
        self.schedule(store, execution, version);
        Ok(())
    }

    fn schedule(&mut self, store: &Store, execution: &Execution, version: VersionId) {
        self.progress[execution.session].steps =
            Step::all(store, version, Vec::new(), None).into_iter().rev().collect();
    }

    /// Runs the remaining steps of the session's write. After a wait, a search for children starts over.
    fn run_steps(&mut self, store: &mut Store, execution: &mut Execution) -> Result<(), Obstacle> {
        let session = execution.session;
        while let Some(mut step) = self.progress[session].steps.pop() {
            self.progress[session].checks_foreign_key =
                !step.causes.is_empty() || matches!(step.task, Task::Children(..));
            match self.run_step(store, execution, &step) {
                Ok(further) => self.progress[session].steps.extend(further.into_iter().rev()),
                Err(Obstacle::Stop(Stop::Blocked)) => {
                    if let Task::Children(_, position) = &mut step.task {
                        *position = None;
                    }
                    self.progress[session].steps.push(step);
                    return Err(Stop::Blocked.into());
                }
                Err(obstacle) => {
                    self.progress[session].steps.clear();
                    return Err(obstacle);
                }
            }
        }
        self.progress[session].checks_foreign_key = false;
        Ok(())
    }

    /// Returns the steps that have to run next.
    fn run_step(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        step: &Step,
    ) -> Result<Vec<Step>, Obstacle> {
        let version = step.version;
        match step.task {
            Task::Children(key, ref after) => {
                return Ok(self.change_next_child(store, execution, step, key, after.as_ref())?);
            }
            Task::Remove(index) => {
                let row = store.previous_row(version).cloned().unwrap_or_default();
                let key = store.catalog.key_of(index, &row);
                self.locks.lock_implicitly(execution.txn, Record { index, id: Some(key.id) })?;
                self.indexes.change(IndexRecord { index, key, is_live: false, version });
            }
            Task::Add(index, cause) => {
                let row = store.row(version).cloned().unwrap_or_default();
                let key = store.catalog.key_of(index, &row);
                self.check_parents(store, execution, index, &row, cause)?;
                if let Some(other) = self.find_duplicate(store, execution, index, &row)? {
                    let table = &store.catalog.tables[index.table].definition;
                    return Err(Obstacle::Duplicate(table.duplicate_key_error(index.number, &row), other));
                }
                self.make_room(store, execution.txn, index, &key)?;
                self.indexes.change(IndexRecord { index, key, is_live: true, version });
            }
        }
        Ok(Vec::new())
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
        let table = &store.catalog.tables[index.table].definition;
        let Some(key) = table.unique_key(index.number, row, query.product) else { return Ok(None) };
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
        // A cascade from an earlier row may have changed or deleted this one.
        let Version { table, id, .. } = store.versions[version];
        let version = store.newest(table, id).filter(|_| !execution.query.is_select()).unwrap_or(version);
        let Some(row) = store.row(version).cloned() else { return Ok(()) };
        match execution.query.action {
            Action::Update(_) => return self.update(store, execution, version, execution.updated_row(&row)?),
            Action::Delete => {
                let tombstone = self.replace(store, execution.txn, version, None);
                self.schedule(store, execution, tombstone);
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
            let version = self.replace(store, execution.txn, old, Some(row.clone()));
            self.schedule(store, execution, version);
        }
        execution.results.push(row);
        Ok(())
    }

    /// Updates a locked row in the clustered index, or deletes it if there is no new one.
    pub(super) fn replace(
        &mut self,
        store: &mut Store,
        txn: TxnId,
        old: VersionId,
        new: Option<Row>,
    ) -> VersionId {
        let table = store.versions[old].table;
        let Some(row) = new else {
            self.count_row(table, -1);
            return store.delete(txn, old);
        };
        let version = store.write(txn, table, row);
        self.move_if_resized(store, version);
        version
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

    /// Completes the session's latest update or delete.
    pub(super) fn finish_write(&mut self, store: &mut Store, execution: &mut Execution) -> Result<(), Stop> {
        self.run_steps(store, execution).map_err(|obstacle| match obstacle {
            Obstacle::Duplicate(error, _) => error.into(),
            Obstacle::Stop(stop) => stop,
        })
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

    /// The locks on a record that disappears become gap locks. Below Repeatable Read, that holds only during a check of
    /// a key. `owner` is a transaction that continues, and whose implicit lock therefore becomes one too.
    fn remove_if_gone(&mut self, store: &Store, index: IndexId, key: &Key, owner: Option<TxnId>) {
        let record = Record { index, id: Some(key.id) };
        if self.indexes.get(store, record).is_some() {
            return;
        }
        if let Some(owner) = owner {
            self.locks.make_explicit(owner, record);
        }
        let is_inherited = |lock: Request| {
            store.is_repeatable(lock.txn) || self.progress[store.txn(lock.txn).session].has_checked_key
        };
        let successor = self.indexes.successor(store, index, &Position::above(&key.ranks));
        self.locks.inherit(record, successor, &is_inherited);
        self.locks.remove_record(record);
    }
}
