//! PostgreSQL's executor: it finds rows in a snapshot, and then locks or changes their newest versions.

mod cost;
mod foreign_keys;
mod plan;
mod row_locks;
mod scan;
mod ssi;
mod write;

use std::collections::VecDeque;
use std::mem;

use foreign_keys::Triggers;
use row_locks::{Request, RowLocks};
use scan::Slot;
use ssi::{Ssi, Target};
use write::{Unfinished, update_mode};

use crate::engine::{Engine, Execution, Stop};
use crate::query::{Action, OnLocked, Query};
use crate::store::Store;
use crate::{Error, Lock, LockMode, MAX_SESSIONS, PlantedBug, Reply, TxnId, VersionId, Wait};

/// The remaining work of a scan.
#[derive(Clone, Debug, Default)]
struct Cursor {
    /// The index entries that have not been followed yet.
    roots: VecDeque<VersionId>,
    /// The visible tuples that have not been tested yet.
    tuples: VecDeque<VersionId>,
    /// The row that the scan is waiting for.
    candidate: Option<Candidate>,
}

/// A row that matches in the snapshot.
#[derive(Clone, Copy, Debug)]
struct Candidate {
    found: VersionId,
    /// The version to lock, which moves on when other transactions commit updates.
    latest: VersionId,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Postgres {
    /// The slots of all tables.
    heap: Vec<Slot>,
    unfinished: [Option<Unfinished>; MAX_SESSIONS],
    cursors: [Cursor; MAX_SESSIONS],
    triggers: [Triggers; MAX_SESSIONS],
    pub(crate) row_locks: RowLocks,
    pub(crate) ssi: Ssi,
}

impl Postgres {
    /// Runs a statement or a trigger's query, up to its own triggers.
    fn run(&mut self, store: &mut Store, execution: &mut Execution) -> Result<(), Stop> {
        self.finish_indexes(store, execution)?;
        while let Some(row) = execution.new_row(store)? {
            self.insert(store, execution, &row)?;
            self.finish_indexes(store, execution)?;
        }
        let mut cursor = mem::take(&mut self.cursors[execution.session]);
        let result = self.run_cursor(store, execution, &mut cursor);
        // After a wait, the scan continues from here.
        self.cursors[execution.session] = cursor;
        result
    }

    fn run_cursor(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        cursor: &mut Cursor,
    ) -> Result<(), Stop> {
        loop {
            if let Some(candidate) = &mut cursor.candidate {
                match self.process(store, execution, candidate) {
                    Err(Stop::Failed(Error::LockNotAvailable))
                        if execution.query.on_locked == OnLocked::Skip => {}
                    result => result?,
                }
                cursor.candidate = None;
            }
            self.finish_indexes(store, execution)?;
            if execution.has_reached_limit() {
                return Ok(());
            }
            let Some(found) = self.next_match(store, execution, cursor)? else { return Ok(()) };
            cursor.candidate = Some(Candidate { found, latest: found });
        }
    }

    /// Locks, returns or changes one row. After a wait, it is called again.
    fn process(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        candidate: &mut Candidate,
    ) -> Result<(), Stop> {
        let txn = execution.txn;
        self.lock_row(store, execution, candidate, candidate.found)?;
        // Read Committed evaluates the query again on the latest version (EvalPlanQual).
        let is_rechecked = !store.is_repeatable(txn) || store.row(candidate.latest).is_none();
        let source = if is_rechecked { candidate.latest } else { candidate.found };
        match execution.version_set.iter_mut().find(|version| **version == candidate.found) {
            Some(version) => *version = source,
            // The snapshot has two rows with this id: one that was deleted since, and the transaction's own.
            None => execution.version_set.push(source),
        }
        let Some(row) = execution.matching_row(store, source)? else { return Ok(()) };
        // The new values can need a stronger lock than those that were computed from the snapshot.
        if source != candidate.found {
            self.lock_row(store, execution, candidate, source)?;
            if candidate.latest != source {
                return self.process(store, execution, candidate);
            }
        }
        execution.matched.push(source);
        match execution.query.action {
            Action::Update(_) => {
                return Ok(self.update(store, execution, candidate.latest, execution.updated_row(&row)?)?);
            }
            Action::Delete => {
                self.ssi.write(store, txn, Target::Tuple(candidate.latest))?;
                let tombstone = store.delete(txn, candidate.latest);
                self.row_locks.replace(txn, candidate.latest, tombstone);
                self.triggers[execution.session].add(store, tombstone);
            }
            _ => {}
        }
        execution.results.push(row);
        Ok(())
    }

    /// Takes the lock that the query needs, given the values in the version `source`.
    fn lock_row(
        &mut self,
        store: &Store,
        execution: &Execution,
        candidate: &mut Candidate,
        source: VersionId,
    ) -> Result<(), Stop> {
        let query = &execution.query;
        let Some(mut mode) = query.lock else { return Ok(()) };
        // The new row is computed and checked first, so an error in it does not wait for the lock.
        if let (Action::Update(_), Some(old)) = (&query.action, store.row(source)) {
            let new = execution.updated_row(old)?;
            query.table.check(&new, query.arithmetic())?;
            mode = update_mode(query, |column| old[column] != new[column]);
        }
        self.lock_latest(store, execution, candidate, mode)?;
        // The crosscheck: a cascade finds rows outside the transaction's snapshot, but must not change them.
        let is_in_snapshot = store.sees(store.view(execution.txn), store.versions[source].xmin);
        if !is_in_snapshot && !query.is_select() && store.is_repeatable(execution.txn) {
            return Err(Error::ConcurrentUpdate.into());
        }
        Ok(())
    }

    /// Follows committed updates until it has locked the row's latest version, or reaches a tombstone.
    fn lock_latest(
        &mut self,
        store: &Store,
        execution: &Execution,
        candidate: &mut Candidate,
        mode: LockMode,
    ) -> Result<(), Stop> {
        let (txn, is_write) = (execution.txn, !execution.query.is_select());
        if is_write {
            self.row_locks.assign_xid(txn);
        }
        while store.row(candidate.latest).is_some() {
            let request = Request { txn, version: candidate.latest, mode };
            self.row_locks.await_turn(request, execution.query.on_locked)?;
            // `FOR KEY SHARE` passes the updates that keep the key, and locks their tuples too, whatever `NOWAIT` says.
            let mut chain = scan::chain(store, candidate.latest, false);
            let is_passed =
                |it: &&VersionId| mode == LockMode::KeyShared && !self.row_locks.key_changes.contains(it);
            let rest = chain.split_off(1 + chain[1..].iter().take_while(is_passed).count());
            for request in chain[1..].iter().map(|&version| Request { version, ..request }) {
                if let Some(holder) = self.row_locks.holder(request) {
                    return Err(self.row_locks.block(request, Some(holder)));
                }
            }
            let Some(&next) = rest.first() else {
                chain.into_iter().for_each(|version| self.row_locks.mark(Request { version, ..request }));
                break;
            };
            let is_deleted = store.row(next).is_none();
            if store.is_repeatable(txn) && !store.bugs.contains(&PlantedBug::NoFirstUpdaterCheck) {
                let error =
                    if is_deleted && is_write { Error::ConcurrentDelete } else { Error::ConcurrentUpdate };
                return Err(error.into());
            }
            candidate.latest = next;
            // On the way along the chain, it waits for an updater without taking the tuple lock.
            if let Some(updater) =
                store.versions[next].xmax.filter(|&txn| !is_deleted && store.is_active(txn))
            {
                if execution.query.on_locked != OnLocked::Wait {
                    return Err(Error::LockNotAvailable.into());
                }
                return Err(self.row_locks.block(Request { version: next, ..request }, Some(updater)));
            }
        }
        Ok(())
    }

    fn release(&mut self, store: &Store, txn: TxnId) {
        self.unfinished[store.txn(txn).session] = None;
        self.triggers[store.txn(txn).session] = Triggers::default();
        self.row_locks.release(txn);
        self.ssi.clean_up(store);
    }
}

impl Engine for Postgres {
    fn load(&mut self, store: &mut Store, first: VersionId) {
        self.heap.extend((first..store.versions.len()).map(Slot::Tuple));
    }

    fn check_support(&self, _: &Query) -> Result<(), Error> {
        Ok(())
    }

    fn start(&mut self, store: &mut Store, execution: &mut Execution) -> Result<(), Error> {
        let query = execution.query.clone();
        if query.is_aggregate() && query.lock.is_some() {
            return Err(Error::LockedAggregate);
        } else if let Some(column) = query.conflict().and_then(|conflict| conflict.ambiguous_column.clone()) {
            return Err(Error::AmbiguousColumn(column));
        }
        store.take_snapshot(execution.txn);
        execution.view = store.view(execution.txn);
        execution.filter = plan::cheapest_first(&query.condition).into();
        let plan = plan::plan(&query)?;
        self.cursors[execution.session] = Cursor::default();
        if query.new_rows().is_empty() {
            execution.version_set = store.visible(execution.view, query.table_id);
            self.cursors[execution.session] = self.open_cursor(store, execution, plan)?;
        }
        Ok(())
    }

    fn advance(&mut self, store: &mut Store, execution: &mut Execution) -> Result<Reply, Stop> {
        if self.triggers[execution.session].waiting.is_none() {
            self.run(store, execution)?;
        }
        self.fire_triggers(store, execution)?;
        Ok(execution.finish(store)?)
    }

    fn undo_query(&mut self, _: &mut Store, _: &Execution, _: &Error) -> bool {
        false
    }

    fn commit(&mut self, store: &mut Store, txn: TxnId) -> Result<(), Error> {
        self.ssi.prepare_commit(store, txn)?;
        store.commit(txn);
        self.release(store, txn);
        Ok(())
    }

    fn roll_back(&mut self, store: &mut Store, txn: TxnId) {
        store.abort(txn);
        self.release(store, txn);
    }

    fn wait(&self, store: &Store, txn: TxnId) -> Option<Wait> {
        let is_for_foreign_key = self.triggers[store.txn(txn).session].waiting.is_some();
        Some(Wait { is_for_foreign_key, ..self.row_locks.wait(store, txn)? })
    }

    fn wait_expired(&mut self, store: &Store, txn: TxnId) -> Option<Error> {
        self.row_locks.check_deadlock(store, txn).then_some(Error::Deadlock)
    }

    fn wake(&mut self, store: &Store) -> Option<(TxnId, Result<(), Error>)> {
        Some((self.row_locks.wake(store)?, Ok(())))
    }

    fn locks(&self, store: &Store) -> Vec<Lock> {
        self.row_locks.locks(store).chain(self.ssi.locks(store)).collect()
    }
}
