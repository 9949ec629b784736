//! A few small SQL tables with the isolation levels of PostgreSQL 15 and of MySQL 9's InnoDB. A database starts with the
//! example table, `t (id int PRIMARY KEY, value int)`. It is deterministic and has no clock, so the caller runs its timers.
//!
//! ```
//! use netsplit_sql::{Database, Error, Event, Level, Product};
//!
//! let mut db = Database::new(Product::Postgres, Level::RepeatableRead, &[(1, 100)])?;
//! db.execute(0, "BEGIN");
//! db.execute(0, "UPDATE t SET value = 110");
//! assert!(matches!(db.execute(1, "UPDATE t SET value = 120")[0], Event::Blocked { .. }));
//!
//! let events = db.execute(0, "COMMIT");
//! assert_eq!(events[1], Event::Finished { session: 1, result: Err(Error::ConcurrentUpdate) });
//! # Ok::<(), Error>(())
//! ```
//!
//! docs/sql.md describes the supported SQL, and how the results compare with those of real servers.

pub mod anomaly;
mod bind;
mod catalog;
mod condition;
mod database;
mod decimal;
mod dump;
mod engine;
mod error;
mod expr;
mod foreign_key;
mod history;
mod inspect;
mod lock;
mod mysql;
mod parse;
mod postgres;
mod query;
mod ranges;
mod reads;
mod reply;
mod schema_change;
mod settings;
mod statement;
mod store;
mod syntax;
mod table;
mod text;
mod value;

pub use database::Database;
pub use decimal::Decimal;
pub use dump::Dump;
pub use error::Error;
pub use history::{Entry, Op, Predicate, RowRead};
pub use lock::{Lock, LockMode, LockTarget, Wait};
pub use parse::{split_statements, tokenize};
pub use reply::{Event, Reply};
pub use settings::{Level, PlantedBug, Product};
pub use statement::{Statement, StatementKind};
pub use store::{Status, Transaction, Version};
pub use table::{IndexId, Table};
pub use text::Text;
pub use value::{Row, Value};

pub const MAX_SESSIONS: usize = 3;
/// The limit on tables, apart from the example table.
pub const MAX_TABLES: usize = 4;
pub const MAX_COLUMNS: usize = 24;
/// The limit on a table's `UNIQUE` constraints, other indexes and foreign keys together.
pub const MAX_INDEXES: usize = 12;
/// The limit on a table's rows, including deleted ones. The model assumes that a table fits on one page.
pub const MAX_ROWS: usize = 64;
pub const MAX_STATEMENT_CHARS: usize = 8000;
/// The transaction that wrote the initial rows.
const INITIAL_TXN: TxnId = 100;

/// A session's number, below [`MAX_SESSIONS`].
pub type SessionId = usize;
/// A transaction's number. Transactions are numbered as they begin, after [`INITIAL_TXN`].
pub type TxnId = u32;
/// A table's number. Tables are numbered as they are created.
pub type TableId = usize;
/// An index into [`Database::versions`].
pub type VersionId = usize;
