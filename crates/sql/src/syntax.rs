//! Statements as the parser reads them, with names that [`bind`](crate::bind) has yet to look up.

use std::sync::Arc;

use crate::condition::Condition;
use crate::expr::{Expr, Name};
use crate::query::{OnLocked, Order, Output};
use crate::table::Column;
use crate::text::DeclaredCollation;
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

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SchemaChange {
    Create(Definition),
    /// `CREATE INDEX` or `ALTER TABLE … ADD`, as a definition without columns.
    Constrain(Definition),
    Drop {
        tables: Vec<String>,
        if_exists: bool,
        cascades: bool,
    },
    Truncate {
        tables: Vec<String>,
        restarts_ids: bool,
        cascades: bool,
    },
}

/// The content of `CREATE TABLE`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Definition {
    pub name: String,
    pub if_not_exists: bool,
    pub is_create_index: bool,
    pub columns: Vec<Column>,
    pub primary_key: Option<Vec<String>>,
    pub unique: Vec<Index>,
    /// The indexes that are not unique.
    pub indexes: Vec<Index>,
    pub foreign_keys: Vec<ForeignKey>,
    pub checks: Vec<Condition>,
    pub collation: Option<DeclaredCollation>,
    /// MySQL's table option `AUTO_INCREMENT`.
    pub first_id: Option<u32>,
}

impl Definition {
    pub(crate) fn index_names(&self) -> impl Iterator<Item = &String> {
        self.unique.iter().chain(&self.indexes).filter_map(|index| index.name.as_ref())
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Index {
    pub name: Option<String>,
    pub columns: Vec<String>,
    /// Those of the columns that have `DESC`.
    pub descending: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ForeignKey {
    pub columns: Vec<String>,
    pub parent: String,
    /// There are none if it refers to the primary key.
    pub parent_columns: Vec<String>,
    pub on_delete: OnChange,
    pub on_update: OnChange,
    /// Whether the rows that the table already has must satisfy it, as they must without `NOT VALID`.
    pub is_validated: bool,
    /// False in a setup that tolerates types which the product would reject.
    pub checks_types: bool,
}

/// A foreign key's rule for the rows that refer to a deleted or changed key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum OnChange {
    NoAction,
    Restrict,
    Cascade,
    SetNull,
}

#[derive(Clone, Debug, PartialEq, Eq)]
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

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Action {
    Select,
    Insert { columns: Option<Vec<String>>, rows: Vec<Vec<Expr>>, conflict: Option<Conflict> },
    Update(Assignments),
    Delete,
}

/// `ON CONFLICT`, `ON DUPLICATE KEY UPDATE` or `IGNORE`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Conflict {
    /// The columns of one unique index, or none for all indexes.
    pub target: Vec<String>,
    /// MySQL's name for the proposed row, as in `VALUES (…) AS new`.
    pub alias: Option<String>,
    /// The change to the existing row, and the condition for it.
    pub update: Option<(Assignments, Box<Condition>)>,
    /// A column that `ON CONFLICT DO UPDATE` reads without saying from which of the two rows.
    pub ambiguous_column: Option<String>,
}

/// The name of the proposed row in an upsert.
pub(crate) const PROPOSED_ROW: &str = "excluded";
