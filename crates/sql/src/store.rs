//! The state that both products share: row versions, transactions, snapshots and the history.
//!
//! The products are PostgreSQL and MySQL. A write never changes a row in place, but adds a [`Version`]. Versions are
//! numbered from 0 in the order in which they are written.
//!
//! The *example table* is `t (id int PRIMARY KEY, value int)`, which a database starts with. A table without a key
//! that identifies its rows gets a *hidden row number*, which is stored as an extra cell after each row's columns.

use std::iter;

use crate::catalog::Catalog;
use crate::engine::insertion_sort;
use crate::{
    Entry, INITIAL_TXN, IndexId, Level, Lock, LockMode, LockTarget, MAX_SESSIONS, Op, PlantedBug, Product,
    Row, SessionId, TableId, TxnId, Value, VersionId,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Version {
    pub table: TableId,
    /// The row's id in the example table. In other tables, it is a number that stands for the row's
    /// [key](crate::Database::key).
    pub id: i32,
    /// The row's value in the example table, or else 0. It is `None` for the tombstone that a `DELETE` writes.
    /// [`Database::cells`](crate::Database::cells) has the whole row.
    pub value: Option<i32>,
    /// The transaction that wrote this version.
    pub xmin: TxnId,
    /// The transaction that replaced it, unless that change was rolled back.
    pub xmax: Option<TxnId>,
    /// The version that it replaced.
    pub(crate) previous: Option<VersionId>,
    pub undone: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Active,
    Committed,
    Aborted,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    pub id: TxnId,
    pub session: SessionId,
    pub level: Level,
    pub status: Status,
    /// Whether it is a single statement outside `BEGIN` and `COMMIT`.
    pub autocommit: bool,
    /// The number of commits before its latest snapshot.
    pub(crate) snapshot: Option<u32>,
    pub(crate) has_queried: bool,
    /// Its place in the commit order, from 1.
    pub(crate) commit: Option<u32>,
    /// The versions that it wrote and has not undone.
    pub(crate) writes: Vec<VersionId>,
}

/// The changes that a reader sees.
#[derive(Clone, Copy, Debug)]
pub(crate) struct View {
    pub reader: Option<TxnId>,
    pub commits: u32,
}

impl View {
    pub(crate) const COMMITTED: Self = Self { reader: None, commits: u32::MAX };
}

#[derive(Clone, Debug)]
pub(crate) struct Store {
    pub catalog: Catalog,
    pub versions: Vec<Version>,
    /// The cells of each version. A tombstone has none.
    cells: Vec<Option<Row>>,
    pub transactions: Vec<Transaction>,
    pub history: Vec<Entry>,
    /// The number of each session's latest statement.
    pub statements: [usize; MAX_SESSIONS],
    pub bugs: Vec<PlantedBug>,
    commits: u32,
}

impl Store {
    pub(crate) fn new(catalog: Catalog) -> Self {
        Self {
            catalog,
            versions: Vec::new(),
            cells: Vec::new(),
            transactions: Vec::new(),
            history: Vec::new(),
            statements: [0; MAX_SESSIONS],
            bugs: Vec::new(),
            commits: 0,
        }
    }

    pub(crate) fn index(txn: TxnId) -> usize {
        txn.wrapping_sub(INITIAL_TXN + 1) as usize
    }

    pub(crate) fn txn(&self, txn: TxnId) -> &Transaction {
        &self.transactions[Self::index(txn)]
    }

    pub(crate) fn txn_mut(&mut self, txn: TxnId) -> &mut Transaction {
        &mut self.transactions[Self::index(txn)]
    }

    pub(crate) fn is_active(&self, txn: TxnId) -> bool {
        txn != INITIAL_TXN && self.txn(txn).status == Status::Active
    }

    /// Whether a transaction runs at Repeatable Read or above.
    pub(crate) fn is_repeatable(&self, txn: TxnId) -> bool {
        self.txn(txn).level >= Level::RepeatableRead
    }

    pub(crate) fn log(&mut self, txn: TxnId, op: Op) {
        let session = self.txn(txn).session;
        self.history.push(Entry { txn, session, statement: self.statements[session], op });
    }

    pub(crate) fn begin(&mut self, session: SessionId, level: Level, autocommit: bool) -> TxnId {
        let id = self.transactions.last().map_or(INITIAL_TXN, |last| last.id) + 1;
        self.transactions.push(Transaction {
            id,
            session,
            level,
            status: Status::Active,
            autocommit,
            snapshot: None,
            has_queried: false,
            commit: None,
            writes: Vec::new(),
        });
        self.log(id, Op::Begin);
        id
    }

    pub(crate) fn commit(&mut self, txn: TxnId) {
        self.commits += 1;
        self.catalog.save_counters();
        self.txn_mut(txn).commit = Some(self.commits);
        self.txn_mut(txn).status = Status::Committed;
        self.log(txn, Op::Commit);
    }

    pub(crate) fn abort(&mut self, txn: TxnId) {
        // No version is older than the first, so this undoes all of the transaction's writes.
        let first_version: VersionId = 0;
        while self.undo_last(txn, first_version).is_some() {}
        self.txn_mut(txn).status = Status::Aborted;
        self.log(txn, Op::Abort);
    }

    /// Takes a snapshot for a statement, unless the transaction keeps its first one.
    pub(crate) fn take_snapshot(&mut self, txn: TxnId) {
        if self.txn(txn).snapshot.is_none() || !self.is_repeatable(txn) {
            self.txn_mut(txn).snapshot = Some(self.commits);
            self.log(txn, Op::Snapshot);
        }
    }

    pub(crate) fn view(&self, txn: TxnId) -> View {
        View { reader: Some(txn), commits: self.txn(txn).snapshot.unwrap_or(self.commits) }
    }

    /// The view of a snapshot that is taken now.
    pub(crate) fn latest_view(&self, txn: TxnId) -> View {
        View { reader: Some(txn), commits: self.commits }
    }

    pub(crate) fn sees(&self, view: View, writer: TxnId) -> bool {
        writer == INITIAL_TXN
            || view.reader == Some(writer)
            || self.txn(writer).commit.is_some_and(|commit| commit <= view.commits)
    }

    /// A version and its predecessors, newest first.
    pub(crate) fn lineage(&self, version: VersionId) -> impl Iterator<Item = VersionId> {
        iter::successors(Some(version), |&version| self.versions[version].previous)
    }

    /// The newest version that a view sees, among `version` and its predecessors.
    pub(crate) fn visible_version(&self, view: View, version: VersionId) -> Option<VersionId> {
        self.lineage(version).find(|&version| self.sees(view, self.versions[version].xmin))
    }

    pub(crate) fn visible(&self, view: View, table: TableId) -> Vec<VersionId> {
        self.newest_versions(table).filter_map(|newest| self.visible_version(view, newest)).collect()
    }

    /// The newest version of each row, in the order of their keys.
    pub(crate) fn newest_versions(&self, table: TableId) -> impl Iterator<Item = VersionId> {
        self.catalog.tables[table].rows.iter().map(|row| row.newest)
    }

    pub(crate) fn newest(&self, table: TableId, id: i32) -> Option<VersionId> {
        self.catalog.tables[table].rows.iter().find(|row| row.key.id == id).map(|row| row.newest)
    }

    /// The row in a version, unless it is a tombstone.
    pub(crate) fn row(&self, version: VersionId) -> Option<&Row> {
        self.cells[version].as_ref()
    }

    /// The row that a version replaced, unless it is an insert.
    pub(crate) fn previous_row(&self, version: VersionId) -> Option<&Row> {
        self.row(self.versions[version].previous?)
    }

    /// A table's committed rows without their hidden row numbers, in the order of a full scan. The example table
    /// is always ordered by id.
    pub(crate) fn committed_cells(&self, table: TableId) -> Vec<Row> {
        let (definition, mut versions) =
            (&self.catalog.tables[table].definition, self.visible(View::COMMITTED, table));
        // The versions are in key order, which is how InnoDB stores rows. PostgreSQL appends each version to the
        // table's heap, so its scan returns them in the order in which they were written.
        if self.catalog.product == Product::Postgres && !definition.is_example {
            insertion_sort(&mut versions, Ord::cmp);
        }
        versions.into_iter().filter_map(|it| Some(self.row(it)?[..definition.columns.len()].into())).collect()
    }

    /// Adds rows that every transaction sees.
    pub(crate) fn load(&mut self, table: TableId, rows: &[Row]) {
        for row in rows {
            let mut cells = row.to_vec();
            self.catalog.tables[table].number_row(&mut cells);
            self.write(INITIAL_TXN, table, cells.into());
        }
    }

    /// Writes a new or changed row.
    pub(crate) fn write(&mut self, txn: TxnId, table: TableId, row: Row) -> VersionId {
        let id = self.catalog.key_of(IndexId::primary(table), &row).id;
        self.add_version(txn, table, id, Some(row))
    }

    pub(crate) fn delete(&mut self, txn: TxnId, version: VersionId) -> VersionId {
        let Version { table, id, .. } = self.versions[version];
        self.add_version(txn, table, id, None)
    }

    fn add_version(&mut self, xmin: TxnId, table: TableId, id: i32, row: Option<Row>) -> VersionId {
        let (version, previous) = (self.versions.len(), self.newest(table, id));
        let is_example = self.catalog.tables[table].definition.is_example;
        let value = row
            .as_ref()
            .map(|row| if is_example { row.get(1).and_then(Value::as_int).unwrap_or(0) } else { 0 });
        self.versions.push(Version { table, id, value, xmin, xmax: None, previous, undone: false });
        self.cells.push(row);
        if let Some(previous) = previous {
            self.versions[previous].xmax = Some(xmin);
        }
        self.catalog.tables[table].set_newest(id, Some(version));
        if xmin != INITIAL_TXN {
            self.txn_mut(xmin).writes.push(version);
            self.log(xmin, Op::Write(version));
        }
        version
    }

    /// Undoes and returns a transaction's last write, unless it is older than the version `since`.
    pub(crate) fn undo_last(&mut self, txn: TxnId, since: VersionId) -> Option<VersionId> {
        let index = self.txn_mut(txn).writes.pop_if(|version| *version >= since)?;
        self.versions[index].undone = true;
        let version = self.versions[index];
        if let Some(previous) = version.previous {
            self.versions[previous].xmax = None;
        }
        self.catalog.tables[version.table].set_newest(version.id, version.previous);
        Some(index)
    }

    pub(crate) fn granted_lock(
        &self,
        txn: TxnId,
        index: IndexId,
        target: LockTarget,
        mode: LockMode,
    ) -> Lock {
        Lock { txn, session: self.txn(txn).session, index, target, mode, granted: true }
    }

    /// A lock on the row that a version belongs to.
    pub(crate) fn row_lock(&self, txn: TxnId, version: VersionId, mode: LockMode) -> Lock {
        let Version { table, id, .. } = self.versions[version];
        self.granted_lock(txn, IndexId::primary(table), LockTarget::Row(id), mode)
    }
}
