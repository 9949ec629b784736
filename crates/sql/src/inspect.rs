//! Read-only views of a database, for pictures and checkers.

use crate::database::Server;
use crate::store::{Store, View};
use crate::syntax::Command;
use crate::{
    Database, Dump, Entry, IndexId, Level, Lock, LockMode, LockTarget, MAX_SESSIONS, Product, SessionId,
    Statement, Table, TableId, Transaction, TxnId, Value, Version, VersionId, Wait, mysql,
};

impl Database {
    pub fn product(&self) -> Product {
        match self.server {
            Server::Postgres(_) => Product::Postgres,
            Server::MySql(_) => Product::MySql,
        }
    }

    /// The example table's committed rows as `(id, value)`, ordered by id. A NULL appears as 0.
    pub fn committed_rows(&self) -> Vec<(i32, i32)> {
        let examples = (0..self.store.catalog.tables.len()).filter(|&table| self.table(table).is_example);
        let versions = examples
            .flat_map(|table| self.store.visible(View::COMMITTED, table))
            .map(|it| self.store.versions[it]);
        versions.filter_map(|version| Some((version.id, version.value?))).collect()
    }

    /// Everything that is committed.
    pub fn dump(&self) -> Dump {
        Dump::of(&self.store)
    }

    /// The tables that exist. Beside other tables, the example table is listed only once a query has used it.
    pub fn tables(&self) -> Vec<TableId> {
        self.store.catalog.listed()
    }

    /// The definition of a table, even if it has been dropped.
    pub fn table(&self, table: TableId) -> &Table {
        &self.store.catalog.tables[table].definition
    }

    /// The cells of a version, or `None` for a tombstone.
    pub fn cells(&self, version: VersionId) -> Option<&[Value]> {
        let count = self.table(self.store.versions.get(version)?.table).columns.len();
        Some(&self.store.row(version)?[..count])
    }

    /// The ids that have ever stood for a key of an index, in the order of the keys. That includes the keys of rows
    /// that were deleted or rolled back.
    pub fn ids(&self, index: IndexId) -> Vec<i32> {
        self.store.catalog.tables[index.table].keys[index.number].iter().map(|key| key.id).collect()
    }

    /// The columns and values that an id stands for in an index. There are none for the rows of a table without
    /// [key columns](Table::key_columns), whose ids count from 1 instead.
    pub fn key(&self, index: IndexId, id: i32) -> Vec<(&str, &Value)> {
        let table = &self.store.catalog.tables[index.table];
        let columns = table.definition.search_columns(index.number).into_iter();
        let columns = columns.filter_map(|it| table.definition.columns.get(it));
        let values = table.key(index.number, id).map_or(&[][..], |key| &key.values);
        columns.map(|column| &*column.name).zip(values).collect()
    }

    /// The headings of the rows that a statement would return now.
    pub fn columns(&self, statement: &Statement) -> Vec<String> {
        match &statement.0 {
            Command::ShowLevel => vec!["transaction_isolation".to_owned()],
            Command::Constants(outputs) => outputs.iter().map(|output| output.heading.clone()).collect(),
            Command::Query(query) => {
                let outputs = self.store.catalog.bind(query).map(|query| query.outputs).unwrap_or_default();
                outputs.into_iter().map(|output| output.heading).collect()
            }
            _ => Vec::new(),
        }
    }

    /// The lock that a blocked session waits for. The blocker can change during a wait.
    pub fn wait(&self, session: SessionId) -> Option<Wait> {
        self.server.engine().wait(&self.store, self.current(session)?.id)
    }

    /// A session's open transaction.
    pub fn current(&self, session: SessionId) -> Option<&Transaction> {
        self.transaction(self.sessions.get(session)?.txn?)
    }

    /// Whether PostgreSQL has rolled back the session's transaction, and now waits for the client to end it.
    pub fn is_failed(&self, session: SessionId) -> bool {
        self.sessions.get(session).is_some_and(|session| session.is_failed)
    }

    /// The level of a session's open transaction, or else of its next one.
    pub fn level(&self, session: SessionId) -> Level {
        let next =
            self.sessions.get(session).and_then(|session| session.next_level.or(session.settings.level));
        self.current(session).map_or(next.unwrap_or(self.default_level), |transaction| transaction.level)
    }

    /// All transactions of the sessions, in the order in which they began.
    pub fn transactions(&self) -> &[Transaction] {
        &self.store.transactions
    }

    /// One of the [`transactions`](Self::transactions).
    pub fn transaction(&self, txn: TxnId) -> Option<&Transaction> {
        self.store.transactions.get(Store::index(txn))
    }

    /// Whether serializable snapshot isolation has decided that the session's open transaction cannot commit.
    pub fn is_doomed(&self, session: SessionId) -> bool {
        let Server::Postgres(postgres) = &self.server else { return false };
        self.current(session).is_some_and(|transaction| postgres.ssi.is_doomed(&self.store, transaction.id))
    }

    /// The `(reader, writer)` pairs that serializable snapshot isolation has found, including false positives.
    pub fn rw_dependencies(&self) -> Vec<(TxnId, TxnId)> {
        let Server::Postgres(postgres) = &self.server else { return Vec::new() };
        postgres.ssi.dependencies.clone()
    }

    /// Every row version, in the order in which they were written.
    pub fn versions(&self) -> &[Version] {
        &self.store.versions
    }

    /// For each row of each table, the newest version that a plain `SELECT` in the session would see. It may be a tombstone.
    pub fn visible(&self, session: SessionId) -> Vec<VersionId> {
        let view = match self.current(session).map(|transaction| transaction.id) {
            Some(txn) if self.has_snapshot(session) => self.store.view(txn),
            reader => View { reader, ..View::COMMITTED },
        };
        let visible = |table| match self.product() {
            Product::Postgres => self.store.visible(view, table),
            Product::MySql => mysql::visible(&self.store, view, table, self.level(session)),
        };
        self.tables().into_iter().flat_map(visible).collect()
    }

    /// Whether a session holds a snapshot. At Read Committed, only a waiting PostgreSQL statement does.
    pub fn has_snapshot(&self, session: SessionId) -> bool {
        let is_in_use = self.product() == Product::Postgres && self.wait(session).is_some();
        self.current(session)
            .is_some_and(|txn| txn.snapshot.is_some() && (is_in_use || self.store.is_repeatable(txn.id)))
    }

    /// The granted locks, including the implicit ones on written rows, and then the requested ones.
    pub fn locks(&self) -> Vec<Lock> {
        let store = &self.store;
        let newest = self.tables().into_iter().flat_map(|table| store.newest_versions(table));
        let implicit =
            newest.map(|it| (store.versions[it].xmin, it)).filter(|(txn, _)| store.is_active(*txn));
        let implicit = implicit.map(|(txn, version)| store.row_lock(txn, version, LockMode::Exclusive));
        let mut locks: Vec<Lock> = Vec::new();
        for lock in self.server.engine().locks(store).into_iter().chain(implicit) {
            if !locks.iter().any(|&held| includes(held, lock)) {
                locks.push(lock);
            }
        }
        locks.extend((0..MAX_SESSIONS).filter_map(|session| {
            let Wait { index, target, mode, .. } = self.wait(session)?;
            Some(Lock { txn: self.current(session)?.id, session, index, target, mode, granted: false })
        }));
        locks
    }

    /// Every operation so far. Entries are only ever appended.
    pub fn history(&self) -> &[Entry] {
        &self.store.history
    }
}

fn includes(held: Lock, lock: Lock) -> bool {
    match held.target {
        LockTarget::NextKey { id, .. } if lock == (Lock { target: LockTarget::Row(id), ..held }) => true,
        // The implicit lock on an updated row is no stronger than the one that the update took.
        _ if held.mode == LockMode::NoKeyExclusive
            && lock == (Lock { mode: LockMode::Exclusive, ..held }) =>
        {
            true
        }
        _ => held == lock,
    }
}
