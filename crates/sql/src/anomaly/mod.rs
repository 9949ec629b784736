//! Finds and names the anomalies in a database's history.
//!
//! A [`Dependency`] means that one transaction must come before another in any equivalent serial order, so a cycle of
//! them is an anomaly (Adya, "Weak Consistency", MIT 1999, chapter 3). The names are those of Berenson et al., "A Critique
//! of ANSI SQL Isolation Levels", SIGMOD 1995, and of Fekete, O'Neil and O'Neil, "A Read-Only Transaction Anomaly Under
//! Snapshot Isolation", SIGMOD Record 2004. The checker looks at neither locks nor levels.
//!
//! `netsplit-checker` solves a different problem: it infers versions from unique values, and has no predicates.

mod cycles;
mod graph;
#[cfg(test)]
mod tests;

use crate::{Database, Level, Product, TableId, TxnId};

pub use graph::{Graph, Scope};

/// Returns the dirty reads in the whole history, and the anomalies among its committed transactions.
pub fn find(database: &Database) -> Vec<Anomaly> {
    Graph::new(database, 0, Scope::Committed).anomalies()
}

/// The name of an anomaly. Every cycle has one. From `ReadSkew` on, the names get less and less specific.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A transaction read uncommitted data. This covers Adya's G1a, G1b and G1c.
    DirtyRead,
    /// A transaction overwrote a change that was committed after it had read the row (G-single).
    LostUpdate,
    /// Two plain reads of a row returned different committed values, or the row was deleted between them (G-single).
    NonRepeatableRead,
    /// A row entered or left the result of a query, and a later statement noticed (G-single on a predicate).
    Phantom,
    /// Any other cycle with one anti-dependency: a transaction saw data from both before and after another (G-single).
    ReadSkew,
    /// A cycle of writers with several anti-dependencies (G2-item, or G2 on a predicate).
    WriteSkew,
    /// A cycle with several anti-dependencies that exists only because of a transaction that wrote nothing.
    ReadOnly,
}

impl Kind {
    /// Returns the name in `snake_case`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::DirtyRead => "dirty_read",
            Self::LostUpdate => "lost_update",
            Self::NonRepeatableRead => "non_repeatable_read",
            Self::Phantom => "phantom",
            Self::ReadSkew => "read_skew",
            Self::WriteSkew => "write_skew",
            Self::ReadOnly => "read_only_anomaly",
        }
    }

    /// Returns whether a correct server can show this anomaly at a level.
    pub fn is_allowed(self, product: Product, level: Level) -> bool {
        let prevented_from = match (self, product) {
            (Self::DirtyRead, Product::Postgres) => Level::ReadUncommitted,
            (Self::DirtyRead, _) => Level::ReadCommitted,
            (Self::WriteSkew | Self::ReadOnly, _) => Level::Serializable,
            (Self::NonRepeatableRead, _) | (_, Product::Postgres) => Level::RepeatableRead,
            // MySQL's writes and locking reads ignore the snapshot.
            _ => Level::Serializable,
        };
        level < prevented_from
    }
}

/// Why one transaction must come before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The second overwrote a version that the first wrote.
    WriteWrite,
    /// The second read a version that the first wrote.
    WriteRead,
    /// The first read a version that the second replaced.
    ReadWrite,
    /// The second wrote a row that would have matched a condition of the first.
    Predicate,
}

impl Reason {
    fn is_anti_dependency(self) -> bool {
        matches!(self, Self::ReadWrite | Self::Predicate)
    }
}

/// An edge of the serialization graph.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dependency {
    /// The transaction that must come first.
    pub from: TxnId,
    /// The one that must come second.
    pub to: TxnId,
    pub reason: Reason,
    pub table: TableId,
    /// The [id](crate::Version::id) of the row.
    pub row: i32,
    /// The name of a cycle in which this is the only anti-dependency.
    symptom: Kind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    pub kind: Kind,
    /// The cycle, in order. A dirty read has only the edge from the writer to the reader.
    pub cycle: Vec<Dependency>,
}

impl Anomaly {
    /// Returns Adya's name for it, such as `G2-item`.
    pub fn phenomenon(&self) -> &'static str {
        let has_item = self.cycle.iter().any(|edge| edge.reason == Reason::ReadWrite);
        match self.kind {
            Kind::DirtyRead => "G1",
            Kind::WriteSkew | Kind::ReadOnly if has_item => "G2-item",
            Kind::WriteSkew | Kind::ReadOnly => "G2",
            _ => "G-single",
        }
    }

    /// Returns whether a transaction takes part in it.
    fn involves(&self, txn: TxnId) -> bool {
        self.cycle.iter().any(|edge| edge.from == txn || edge.to == txn)
    }

    /// Returns whether `other` adds nothing to this anomaly: it involves all of the same transactions, and its name is
    /// the same or less specific.
    pub fn covers(&self, other: &Self) -> bool {
        let is_vaguer =
            other.kind >= Kind::ReadSkew && other.kind > self.kind && self.kind != Kind::DirtyRead;
        (self.kind == other.kind || is_vaguer)
            && self.cycle.iter().all(|edge| other.involves(edge.from) && other.involves(edge.to))
    }
}
