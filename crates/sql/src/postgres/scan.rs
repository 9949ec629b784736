//! Finds the tuples in a snapshot, and reports each one that it passes to SSI.
//!
//! An update that changes no indexed column is a heap-only tuple (HOT) update. The indexes have an entry for every other
//! tuple, which is the *root* of a chain of HOT updates.

use super::plan::{Lookup, Plan, is_impossible};
use super::ssi::Target;
use super::{Cursor, Postgres};
use crate::engine::{Execution, insertion_sort, sort, sort_by_index};
use crate::expr::Arithmetic;
use crate::query::{Direction, Query};
use crate::store::Store;
use crate::{Error, IndexId, PlantedBug, TableId, TxnId, Version, VersionId};

/// A place on a table's page.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Slot {
    Tuple(VersionId),
    /// The tuple of an `INSERT` that has not passed the primary key's check for duplicates.
    Unindexed(TxnId, TableId),
}

pub(crate) fn is_root(store: &Store, version: VersionId) -> bool {
    let indexes = &store.catalog.tables[store.versions[version].table].definition.indexes;
    match store.previous_row(version).zip(store.row(version)) {
        Some((old, new)) => indexes.iter().flatten().any(|&column| old[column] != new[column]),
        None => store.row(version).is_some(),
    }
}

/// A version and the updates that followed it, oldest first. A tombstone ends the chain. With `is_hot_only`, so does
/// an update that is not HOT.
pub(crate) fn chain(store: &Store, first: VersionId, is_hot_only: bool) -> Vec<VersionId> {
    let Version { table, id, undone, .. } = store.versions[first];
    let newest = store.newest(table, id).filter(|_| !undone);
    let mut chain: Vec<_> =
        store.lineage(newest.unwrap_or(first)).take_while(|&version| version >= first).collect();
    chain.reverse();
    let is_beyond =
        |pair: &[VersionId]| store.row(pair[0]).is_none() || (is_hot_only && is_root(store, pair[1]));
    chain.truncate(chain.windows(2).position(is_beyond).map_or(chain.len(), |index| index + 1));
    chain
}

/// A tuple is in the snapshot if its writer is, and the transaction that replaced it is not. A query does not see its own writes.
fn is_visible(store: &Store, execution: &Execution, version: VersionId) -> bool {
    let (Version { xmin, xmax, undone, .. }, view) = (store.versions[version], execution.view);
    let exists = !undone && version < execution.first_version;
    exists && store.sees(view, xmin) && !xmax.is_some_and(|xmax| store.sees(view, xmax))
}

/// The transaction whose change to a tuple a reader may have missed.
fn unseen_writer(store: &Store, version: VersionId, is_visible: bool) -> Option<TxnId> {
    if is_visible { store.versions[version].xmax } else { Some(store.versions[version].xmin) }
}

impl Postgres {
    pub(super) fn open_cursor(
        &mut self,
        store: &Store,
        execution: &Execution,
        plan: Plan,
    ) -> Result<Cursor, Error> {
        let query = &*execution.query;
        let (mut roots, mut tuples) = (Vec::new(), Vec::new());
        match plan {
            Plan::Nothing => {}
            Plan::Sequential => tuples = self.scan_heap(store, execution)?,
            Plan::Bitmap(lookups) => {
                for lookup in &lookups {
                    roots.extend(self.scan_index(store, execution, lookup, Direction::Forward));
                }
                insertion_sort(&mut roots, Ord::cmp);
                roots.dedup();
            }
            Plan::Index { lookup, direction: Some(direction) } => {
                let roots = self.scan_index(store, execution, &lookup, direction).into();
                return Ok(Cursor { roots, ..Cursor::default() });
            }
            Plan::Index { lookup, direction: None } => {
                roots = self.scan_index(store, execution, &lookup, Direction::Forward)
            }
            Plan::Extremes(plans) => {
                for plan in plans {
                    let mut cursor = self.open_cursor(store, execution, plan)?;
                    tuples.extend(self.next_match(store, execution, &mut cursor)?);
                }
            }
        }
        for root in roots {
            tuples.extend(self.fetch(store, execution, root)?);
        }
        sort(store, &mut tuples, query);
        Ok(Cursor { tuples: tuples.into(), ..Cursor::default() })
    }

    pub(super) fn next_match(
        &mut self,
        store: &Store,
        execution: &Execution,
        cursor: &mut Cursor,
    ) -> Result<Option<VersionId>, Error> {
        loop {
            if let Some(tuple) = cursor.tuples.pop_front() {
                if execution.matching_row(store, tuple)?.is_some() {
                    return Ok(Some(tuple));
                }
            } else if let Some(root) = cursor.roots.pop_front() {
                cursor.tuples.extend(self.fetch(store, execution, root)?);
            } else {
                return Ok(None);
            }
        }
    }

    /// The roots that an index has, in the order in which they were written.
    pub(super) fn index_entries(&self, store: &Store, index: IndexId) -> impl Iterator<Item = VersionId> {
        let is_entered = move |version: VersionId| {
            let mut unfinished = self.unfinished.iter().flatten();
            store.versions[version].table == index.table
                && is_root(store, version)
                && !unfinished.any(|it| it.version == version && it.index <= index.number)
        };
        self.heap.iter().filter_map(move |&slot| match slot {
            Slot::Tuple(version) if is_entered(version) => Some(version),
            _ => None,
        })
    }

    fn lock_predicate(&mut self, store: &Store, txn: TxnId, target: Target) {
        if !store.bugs.contains(&PlantedBug::RowOnlySireadLocks) {
            self.ssi.lock(store, txn, target);
        }
    }

    fn scan_heap(&mut self, store: &Store, execution: &Execution) -> Result<Vec<VersionId>, Error> {
        let (txn, table) = (execution.txn, execution.query.table_id);
        self.lock_predicate(store, txn, Target::Table(table));
        let mut tuples = Vec::new();
        for &slot in &self.heap {
            let writer = match slot {
                Slot::Unindexed(writer, other) if other == table => Some(writer),
                Slot::Tuple(version) if store.versions[version].table == table => {
                    let is_visible = is_visible(store, execution, version);
                    if is_visible {
                        self.ssi.lock(store, txn, Target::Tuple(version));
                        tuples.push(version);
                    }
                    unseen_writer(store, version, is_visible)
                }
                _ => continue,
            };
            self.ssi.read(store, txn, writer)?;
        }
        Ok(tuples)
    }

    /// The entries that satisfy a lookup, in the index's order.
    fn scan_index(
        &mut self,
        store: &Store,
        execution: &Execution,
        lookup: &Lookup,
        direction: Direction,
    ) -> Vec<VersionId> {
        let query: &Query = &execution.query;
        if is_impossible(query, lookup) {
            return Vec::new();
        }
        let index = IndexId { table: query.table_id, number: lookup.0 };
        self.lock_predicate(store, execution.txn, Target::IndexPage(index));
        let row = |root: &VersionId| store.row(*root).map_or(&[][..], |row| row);
        let is_wanted = |root: &VersionId| lookup.1.matches(row(root), Arithmetic::Postgres) == Ok(true);
        let mut roots: Vec<_> = self.index_entries(store, index).filter(is_wanted).collect();
        sort_by_index(store, &mut roots, query, index.number);
        if direction == Direction::Backward {
            roots.reverse();
        }
        roots
    }

    /// Follows a chain from its root to the tuple in the snapshot.
    fn fetch(
        &mut self,
        store: &Store,
        execution: &Execution,
        root: VersionId,
    ) -> Result<Option<VersionId>, Error> {
        let txn = execution.txn;
        for version in chain(store, root, true).into_iter().filter(|&version| store.row(version).is_some()) {
            let is_visible = is_visible(store, execution, version);
            self.ssi.read(store, txn, unseen_writer(store, version, is_visible))?;
            if is_visible {
                self.ssi.lock(store, txn, Target::Tuple(version));
                return Ok(Some(version));
            }
        }
        Ok(None)
    }
}
