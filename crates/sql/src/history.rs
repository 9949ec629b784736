//! The transactions' reads and writes, in the terms of Adya's dependency graphs. Concurrency control never reads it.

use std::sync::Arc;

use crate::condition::Condition;
use crate::expr::Arithmetic;
use crate::query::Query;
use crate::{Row, SessionId, StatementKind, TableId, TxnId, VersionId};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub txn: TxnId,
    pub session: SessionId,
    /// The session's latest statement, as an index into all calls of `execute` and `run`.
    pub statement: usize,
    pub op: Op,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Op {
    Begin,
    Snapshot,
    /// A `SELECT`, `UPDATE` or `DELETE` succeeded, or an upsert updated a row. This entry follows the statement's own writes.
    Read {
        predicate: Predicate,
        /// The version set. An id that is missing did not exist for the statement, or can never match.
        rows: Vec<RowRead>,
        kind: StatementKind,
        /// Whether it is a `SELECT` with a locking clause, such as `FOR UPDATE`.
        is_locking: bool,
        /// Whether its select list or its `SET` list uses a column outside the primary key.
        uses_values: bool,
    },
    /// It wrote a version. If the statement later fails, the version is marked as undone.
    Write(VersionId),
    Commit,
    Abort,
}

/// The version on which a statement decided whether a row matches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RowRead {
    pub(crate) id: i32,
    /// The version, which may be a tombstone.
    pub version: VersionId,
    /// Whether it matched, which makes this an item read.
    pub matched: bool,
}

/// The rows that a statement's result depends on: its `WHERE` condition, narrowed if it stopped early.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Predicate {
    pub(crate) query: Arc<Query>,
    pub(crate) condition: Arc<Condition>,
}

impl Predicate {
    pub(crate) fn table(&self) -> TableId {
        self.query.table_id
    }

    pub(crate) fn holds(&self, row: Option<&Row>) -> bool {
        let arithmetic = Arithmetic::for_reads(self.query.product);
        row.is_some_and(|row| self.condition.matches(row, arithmetic) == Ok(true))
    }

    /// Whether the condition asks for one row by a unique key, and for nothing else.
    pub(crate) fn is_lookup(&self) -> bool {
        self.query.table.unique_indexes().iter().any(|columns| {
            self.condition.conjuncts().len() == columns.len()
                && columns.iter().all(|&column| self.condition.required(column, self.query.product).is_some())
        })
    }
}
