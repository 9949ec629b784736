//! Statements as the parser reads them, with names that [`bind`](crate::bind) has yet to look up.

use std::sync::Arc;

use crate::condition::Condition;
use crate::expr::{Expr, Name};
use crate::query::{OnLocked, Order, Output};
use crate::table::Column;
use crate::{Level, LockMode};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Command {
    /// The flag is MySQL's `WITH CONSISTENT SNAPSHOT`.
    Begin(Option<Level>, bool),
    Commit,
    Rollback,
    Set(Scope, Level),
    SetAutocommit(bool),
    ShowLevel,
    /// A `SELECT` without a table.
    Constants(Arc<[Output]>),
    /// `sleep` or `pg_sleep`, in milliseconds.
    Sleep(u64),
    Schema(Arc<SchemaChange>),
    Query(Arc<Query>),
}

/// The words after `SET`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    Transaction,
    SessionTransaction,
    SessionCharacteristics,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum SchemaChange {
    Create(Definition),
    /// `CREATE UNIQUE INDEX` or `ALTER TABLE … ADD`, as a definition without columns.
    Constrain(Definition),
    Drop {
        tables: Vec<String>,
        if_exists: bool,
    },
    Truncate {
        table: String,
        restarts_ids: bool,
    },
}

/// The content of `CREATE TABLE`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Definition {
    pub name: String,
    pub if_not_exists: bool,
    pub columns: Vec<Column>,
    pub primary_key: Option<Vec<String>>,
    pub unique: Vec<Vec<String>>,
    pub checks: Vec<Condition>,
    /// MySQL's table option `AUTO_INCREMENT`.
    pub first_id: Option<u32>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Query {
    pub table: String,
    pub alias: Option<String>,
    pub action: Action,
    pub condition: Condition,
    /// The select list or `RETURNING`, where `None` is `*`.
    pub outputs: Vec<Option<Output>>,
    pub order: Vec<Order>,
    pub limit: Option<usize>,
    pub lock: Option<LockMode>,
    pub on_locked: OnLocked,
}

pub(crate) type Assignments = Vec<(Name, Expr)>;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Action {
    Select,
    Insert { columns: Option<Vec<String>>, rows: Vec<Vec<Expr>>, conflict: Option<Conflict> },
    Update(Assignments),
    Delete,
}

/// `ON CONFLICT`, `ON DUPLICATE KEY UPDATE` or `IGNORE`.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Conflict {
    /// The columns of one unique index, or none for all indexes.
    pub target: Vec<String>,
    /// MySQL's name for the proposed row, as in `VALUES (…) AS new`.
    pub alias: Option<String>,
    /// The change to the existing row, and the condition for it.
    pub update: Option<(Assignments, Box<Condition>)>,
}

/// The name of the proposed row in an upsert.
pub(crate) const PROPOSED_ROW: &str = "excluded";
