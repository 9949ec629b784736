//! MySQL with InnoDB: consistent reads from a snapshot, and locking reads and writes on the newest versions.

mod foreign_keys;
mod indexes;
mod lock_table;
mod plan;
mod scan;
mod write;

use indexes::{IndexRecord, Indexes};
use lock_table::{LockTable, Record, Request, Span};
use plan::{Plan, Planner, Scan};
use scan::Scanner;
use write::{Insertion, Step};

use crate::engine::{Engine, Execution, Stop, sort, sort_by_index};
use crate::query::{Action, Query};
use crate::store::{Store, View};
use crate::{
    Error, IndexId, Level, Lock, LockMode, LockTarget, MAX_SESSIONS, PlantedBug, Reply, TableId, TxnId,
    VersionId, Wait,
};

/// The state of a session's query.
#[derive(Clone, Debug, Default)]
struct Progress {
    plan: Plan,
    /// The scans that it has not finished.
    scans: Vec<Scan>,
    /// The number of matched rows that it has returned or changed.
    processed: usize,
    insertion: Insertion,
    /// The remaining steps of its current write, with the next one last.
    steps: Vec<Step>,
    /// Whether it has locked a record to check a unique or foreign key.
    has_checked_key: bool,
    /// Whether its current step is for a foreign key.
    checks_foreign_key: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct MySql {
    locks: LockTable,
    indexes: Indexes,
    progress: [Progress; MAX_SESSIONS],
    /// Each table's statistics. They count uncommitted changes, and miss the rollback of a delete.
    estimated_rows: Vec<usize>,
}

/// The versions that a nonlocking read sees.
pub(crate) fn visible(store: &Store, view: View, table: TableId, level: Level) -> Vec<VersionId> {
    if level == Level::ReadUncommitted {
        store.newest_versions(table).collect()
    } else {
        store.visible(view, table)
    }
}

fn locks_gaps(store: &Store, txn: TxnId) -> bool {
    store.is_repeatable(txn) && !store.bugs.contains(&PlantedBug::NoGapLocks)
}

fn lock_mode(store: &Store, execution: &Execution) -> Option<LockMode> {
    let transaction = store.txn(execution.txn);
    let locks_reads = transaction.level == Level::Serializable && !transaction.autocommit;
    execution.query.lock.or(locks_reads.then_some(LockMode::Shared))
}

/// A scan of a secondary index reaches only some rows. For the history, each other row gets its newest committed version
/// that the scan was right to miss.
fn add_unvisited_rows(store: &Store, execution: &mut Execution) {
    let view = View { reader: Some(execution.txn), ..View::COMMITTED };
    for newest in store.visible(view, execution.query.table_id) {
        let id = store.versions[newest].id;
        if execution.version_set.iter().all(|&version| store.versions[version].id != id) {
            let is_miss = |&version: &VersionId| execution.matching_row(store, version) == Ok(None);
            execution.version_set.extend(store.lineage(newest).find(is_miss));
        }
    }
}

impl MySql {
    fn count_row(&mut self, table: TableId, change: isize) {
        self.estimated_rows[table] = self.estimated_rows[table].saturating_add_signed(change);
    }

    /// Makes the implicit lock on a record explicit, which precedes every attempt to lock it.
    fn expose_writer(&mut self, store: &Store, record: Record) {
        if let Some(writer) = self.indexes.writer(store, record) {
            self.locks.make_explicit(writer, record);
        }
    }

    fn read_without_locks(
        &self,
        store: &mut Store,
        execution: &mut Execution,
        index: usize,
    ) -> Result<(), Error> {
        let (level, query) = (store.txn(execution.txn).level, execution.query.clone());
        if level != Level::ReadUncommitted {
            store.take_snapshot(execution.txn);
        }
        for version in visible(store, store.view(execution.txn), query.table_id, level) {
            // The row of an `INSERT` that waits is not in the secondary indexes yet.
            if index > 0
                && self.progress.iter().any(|progress| progress.insertion == Insertion::Written(version))
            {
                continue;
            }
            execution.version_set.push(version);
            if execution.matching_row(store, version)?.is_some() {
                execution.matched.push(version);
            }
        }
        // Without `ORDER BY`, the rows come in the order of the index that was read.
        sort_by_index(store, &mut execution.matched, &query, index);
        Ok(())
    }

    /// Runs the scans, and processes each row at once unless the statement needs all its rows first.
    fn run_scans(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        mode: LockMode,
    ) -> Result<(), Stop> {
        let (session, plan, query) =
            (execution.session, self.progress[execution.session].plan, execution.query.clone());
        // An update must not meet the records that it writes, and MySQL treats `ORDER BY` in the same way.
        let changes_index =
            query.assignments().iter().any(|it| query.table.indexes[plan.index].contains(&it.0));
        let is_ordered_update = matches!(query.action, Action::Update(_)) && !query.order.is_empty();
        let is_buffered = !plan.is_sorted || (changes_index && plan.index > 0) || is_ordered_update;
        while !self.progress[session].scans.is_empty() {
            if plan.is_sorted && execution.has_reached_limit() {
                break;
            }
            let mut scan = self.progress[session].scans[0].clone();
            let found = Scanner { engine: self, store, execution, plan: &plan, scan: &mut scan, mode }.step();
            // The scan's position is saved even if the step has to wait.
            if scan.is_done {
                self.progress[session].scans.remove(0);
            } else {
                self.progress[session].scans[0] = scan;
            }
            execution.matched.extend(found?);
            if !is_buffered {
                self.process_matches(store, execution)?;
            }
        }
        Ok(())
    }

    fn process_matches(&mut self, store: &mut Store, execution: &mut Execution) -> Result<(), Stop> {
        while let Some(&version) = execution.matched.get(self.progress[execution.session].processed) {
            self.progress[execution.session].processed += 1;
            self.process(store, execution, version)?;
            self.finish_write(store, execution)?;
        }
        Ok(())
    }

    fn describe(&self, store: &Store, request: Request, record: Record) -> Lock {
        let ids = self.indexes.records(store, record.index).into_iter().map(|other| other.key.id);
        let after = ids.take_while(|&id| Some(id) != record.id).last();
        let target = match (request.span, record.id) {
            (Span::Record, Some(id)) => LockTarget::Row(id),
            (Span::NextKey, Some(id)) => LockTarget::NextKey { after, id },
            (_, before) => LockTarget::Gap { after, before },
        };
        store.granted_lock(request.txn, record.index, target, request.mode)
    }
}

impl Engine for MySql {
    fn load(&mut self, store: &mut Store, first: VersionId) {
        self.estimated_rows.resize(store.catalog.tables.len(), 0);
        for version in first..store.versions.len() {
            let (table, row) =
                (store.versions[version].table, store.row(version).cloned().unwrap_or_default());
            self.count_row(table, 1);
            for number in 1..store.catalog.tables[table].definition.indexes.len() {
                let index = IndexId { table, number };
                let key = store.catalog.key_of(index, &row);
                self.indexes.change(IndexRecord { index, key, is_live: true, version });
            }
        }
    }

    fn check_support(&self, query: &Query) -> Result<(), Error> {
        // `IGNORE` would replace an invalid value with the nearest valid one.
        let is_invalid = |exprs: &Vec<_>| {
            query.given_cells(exprs).map_or(true, |cells| {
                let mut columns = query.table.columns.iter().zip(&cells);
                columns.any(|(column, cell)| {
                    cell.is_null() && !column.is_nullable && column.generation.is_none()
                })
            })
        };
        if query.skips_conflicts() && query.new_rows().iter().any(is_invalid) {
            return Err(Error::unsupported("INSERT IGNORE (invalid value)"));
        }
        if plan::can_merge_indexes(query) { Err(Error::IndexMerge) } else { Ok(()) }
    }

    fn start(&mut self, store: &mut Store, execution: &mut Execution) -> Result<(), Error> {
        let (query, mut progress) = (&*execution.query, Progress::default());
        if query.new_rows().is_empty() {
            let estimated_rows = self.estimated_rows[query.table_id];
            (progress.plan, progress.scans) =
                Planner { store, indexes: &self.indexes, query, estimated_rows }.plan();
        }
        self.progress[execution.session] = progress;
        Ok(())
    }

    fn advance(&mut self, store: &mut Store, execution: &mut Execution) -> Result<Reply, Stop> {
        let (session, query) = (execution.session, execution.query.clone());
        if !matches!(self.progress[session].insertion, Insertion::Written(_)) {
            self.finish_write(store, execution)?;
        }
        while let Some(row) = execution.new_row(store)? {
            self.insert(store, execution, &row)?;
            self.finish_write(store, execution)?;
        }
        if query.new_rows().is_empty() {
            let plan = self.progress[session].plan;
            match lock_mode(store, execution) {
                Some(mode) => self.run_scans(store, execution, mode)?,
                None if self.progress[session].scans.is_empty() => {}
                None => self.read_without_locks(store, execution, plan.index)?,
            }
            if self.progress[session].processed == 0 && !query.is_aggregate() {
                sort(store, &mut execution.matched, &query);
                execution.matched.truncate(query.limit.unwrap_or(usize::MAX));
            }
            self.process_matches(store, execution)?;
            if query.table.indexes.len() > 1 {
                add_unvisited_rows(store, execution);
            }
        }
        self.progress[session] = Progress::default();
        Ok(execution.finish(store)?)
    }

    fn undo_query(&mut self, store: &mut Store, execution: &Execution, error: &Error) -> bool {
        if matches!(error, Error::Deadlock | Error::ConnectionLost) {
            return false;
        }
        self.undo(store, execution.txn, Some(execution.first_version));
        self.progress[execution.session] = Progress::default();
        true
    }

    fn commit(&mut self, store: &mut Store, txn: TxnId) -> Result<(), Error> {
        store.commit(txn);
        self.locks.release(txn);
        Ok(())
    }

    fn roll_back(&mut self, store: &mut Store, txn: TxnId) {
        self.undo(store, txn, None);
        store.abort(txn);
        self.locks.release(txn);
    }

    fn wait(&self, store: &Store, txn: TxnId) -> Option<Wait> {
        let (id, blocker, request, record) = self.locks.wait(txn)?;
        let Lock { index, target, mode, .. } = self.describe(store, request, record);
        let is_for_foreign_key = self.progress[store.txn(txn).session].checks_foreign_key;
        Some(Wait { id, blocker: store.txn(blocker).session, index, target, mode, is_for_foreign_key })
    }

    fn wait_expired(&mut self, _: &Store, _: TxnId) -> Option<Error> {
        Some(Error::LockWaitTimeout)
    }

    fn wake(&mut self, store: &Store) -> Option<(TxnId, Result<(), Error>)> {
        match self.locks.deadlock_victim(store) {
            Some(victim) => Some((victim, Err(Error::Deadlock))),
            None => Some((self.locks.wake()?, Ok(()))),
        }
    }

    /// Leaves out insert intentions, which have no effect once they are granted.
    fn locks(&self, store: &Store) -> Vec<Lock> {
        let mut locks = Vec::new();
        for table in store.catalog.listed() {
            for index in (0..store.catalog.tables[table].keys.len()).map(|number| IndexId { table, number }) {
                let records = self.indexes.records(store, index);
                for record in records.iter().map(IndexRecord::record).chain([Record { index, id: None }]) {
                    let held =
                        self.locks.granted(record).rev().filter(|it| it.mode != LockMode::InsertIntention);
                    locks.extend(held.map(|request| self.describe(store, request, record)));
                }
            }
        }
        locks
    }
}
