//! The events and replies that the database returns to its caller.

use crate::{Error, Product, SessionId, Value, Wait};

/// A change in a statement's progress. It can be blocked several times, and finishes once.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Event {
    Finished {
        session: SessionId,
        result: Result<Reply, Error>,
    },
    /// The statement began to wait. The caller starts a timer for [`Database::wait_expired`](crate::Database::wait_expired).
    Blocked {
        session: SessionId,
        wait: Wait,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reply {
    /// The answer to `BEGIN`, `SET` and changes to the schema.
    Done,
    /// The answer to `COMMIT`, even if no transaction was open.
    Committed,
    /// The answer to `ROLLBACK`, and PostgreSQL's answer to `COMMIT` in a failed transaction.
    RolledBack,
    /// A result with only whole numbers, where `None` is NULL. [`rows`](Self::rows) reads every result.
    Rows(Vec<Vec<Option<i64>>>),
    /// The answer to `INSERT`, `UPDATE` and `DELETE`.
    Affected {
        /// The number of rows that were inserted or matched.
        count: usize,
        /// The number that were written. MySQL skips a row whose value stays the same.
        changed: usize,
    },
    /// Any other result of a `SELECT` or of `RETURNING`.
    Values(Vec<Vec<Value>>),
    /// The answer to an `INSERT` that updates the rows that it conflicts with.
    Upserted {
        inserted: usize,
        /// The number of existing rows that were written.
        updated: usize,
        /// The number of existing rows that MySQL skipped, because their values stayed the same.
        unchanged: usize,
    },
}

impl Reply {
    pub(crate) fn of_rows(rows: Vec<Vec<Value>>) -> Self {
        if rows.iter().flatten().all(|cell| matches!(cell, Value::Null | Value::Integer(_))) {
            Self::Rows(rows.iter().map(|row| row.iter().map(Value::as_integer).collect()).collect())
        } else {
            Self::Values(rows)
        }
    }

    /// The rows, if the statement returned a result.
    pub fn rows(&self) -> Option<Vec<Vec<Value>>> {
        let cell = |number: &Option<i64>| number.map_or(Value::Null, Value::Integer);
        match self {
            Self::Rows(rows) => Some(rows.iter().map(|row| row.iter().map(cell).collect()).collect()),
            Self::Values(rows) => Some(rows.clone()),
            _ => None,
        }
    }

    /// The number of affected rows that a driver reports. MySQL counts a row twice if an upsert updates it.
    pub fn count(&self, product: Product) -> Option<usize> {
        match *self {
            Self::Affected { count, .. } => Some(count),
            Self::Upserted { inserted, updated, unchanged } => {
                Some(inserted + unchanged + updated * if product == Product::MySql { 2 } else { 1 })
            }
            _ => None,
        }
    }
}
