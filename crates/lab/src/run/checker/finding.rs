//! The explanation of a consistency violation, as plain data. The `check` layer builds it, and the experiment
//! caches it.
//!
//! The field names are JSON keys, so they cannot change. Elsewhere, `operations` is called the *witness*, the
//! `is_culprit` operation the *culprit*, and `conflicting` the *conflicting* operation.

use netsplit_sim::time::Nanos;

use crate::catalog::ids::StringId;
use crate::catalog::ids::string_id_enum;
use serde::Serialize;
use serde_tuple::Serialize_tuple;

/// A consistency violation, explained by a witness: a minimal set of operations that contradict each other.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// The number of the event that completed the violating operation.
    pub event: u64,
    /// The time of that event.
    pub time: Nanos,
    /// The id of a [`FindingKind`], such as `"stale_read"`.
    pub kind: &'static str,
    /// A short heading.
    pub title: String,
    /// A one-sentence description.
    pub sentence: String,
    /// The witness operations, ordered by start time, or along the cycle for transactions.
    #[serde(rename = "shown")]
    pub operations: Vec<WitnessOperation>,
    /// The index in `operations` of the operation that directly contradicts the violating one, if any.
    #[serde(rename = "clash")]
    pub conflicting: Option<usize>,
    /// The two orders of those two operations. Both are empty if there is no such pair.
    pub order: ConflictingOrders,
    /// The edges of the dependency cycle, if the witness is a cycle of transactions.
    pub links: Vec<Dependency>,
    /// Why no order of the operations is valid.
    #[serde(rename = "because")]
    pub reason: String,
    /// A note that the witness is minimal, with the number of operations checked.
    pub proof: String,
}

impl Finding {
    /// The `kind` field as an enum.
    pub fn kind(&self) -> FindingKind {
        FindingKind::from_id(self.kind).unwrap_or(FindingKind::NoOrder)
    }
}

/// Descriptions of two orders that contradict each other.
#[derive(Clone, Debug, PartialEq, Eq, Default, Serialize_tuple)]
pub struct ConflictingOrders {
    pub real_time: String,
    pub by_value: String,
}

/// An ordering constraint between two transactions of a witness.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Dependency {
    /// The index in [`Finding::operations`] of the transaction that must come first.
    pub from: usize,
    /// The index of the transaction that must come second.
    pub to: usize,
    /// The id of a [`DependencyKind`], such as `"wr"`.
    pub kind: &'static str,
    /// A one-sentence explanation, which numbers the transactions from 1.
    pub sentence: String,
}

impl Dependency {
    /// The `kind` field as an enum.
    pub fn kind(&self) -> Option<DependencyKind> {
        DependencyKind::from_id(self.kind)
    }
}

/// One operation of a witness, formatted for display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WitnessOperation {
    /// The client's name.
    pub client: String,
    /// The time of the invocation.
    pub from: Nanos,
    /// The time of the response, or `None` if there was none.
    pub to: Option<Nanos>,
    pub write: bool,
    /// A short label with the key and value, such as "x = 7".
    #[serde(rename = "words")]
    pub label: String,
    /// A one-sentence description.
    pub sentence: String,
    /// Whether this is the violating operation.
    #[serde(rename = "odd")]
    pub is_culprit: bool,
}

string_id_enum! {
    /// The kind of a consistency violation.
    FindingKind {
        /// A read returned a value that had already been overwritten.
        StaleRead = "stale_read",
        /// A read returned a value that no client wrote.
        UnwrittenValue = "unwritten_value",
        /// No order of the operations explains their results.
        NoOrder = "no_order",
        /// Two clients held the same lock at once.
        TwoHolders = "two_holders",
        /// Transactions show an anomaly that the promised isolation level forbids.
        Anomaly = "anomaly",
    }
}

string_id_enum! {
    /// The reason why one transaction must precede another. The ids are those of the Elle checker.
    DependencyKind {
        /// The second transaction read a write of the first.
        WriteRead = "wr",
        /// The second transaction overwrote a write of the first.
        WriteWrite = "ww",
        /// The first transaction missed a write of the second.
        ReadWrite = "rw",
        /// The same client ran both, in this order.
        Process = "process",
        /// The first transaction ended before the second began.
        RealTime = "realtime",
    }
}
