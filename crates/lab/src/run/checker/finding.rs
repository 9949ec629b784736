//! The explanation of a consistency violation, as plain data. The `check` layer builds it, and the experiment caches it.

use crate::catalog::ids::StringId;
use crate::catalog::ids::string_id_enum;
use serde::Serialize;

/// An operation that nothing explains.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// Number of the event with which it was answered.
    pub event: u64,
    /// When (ns).
    pub time: u64,
    /// "stale_read", "unwritten_value", "no_order"; of locks "two_holders", of transactions "anomaly".
    pub kind: &'static str,
    /// In a few words.
    pub title: String,
    /// In a sentence.
    pub sentence: String,
    /// The operations that show it, as few as there can be, by their beginnings.
    pub shown: Vec<WitnessOperation>,
    /// The one that contradicts the last of them: its index there.
    pub clash: Option<usize>,
    /// How real time orders these two, and how their values do; empty where no two contradict each other.
    pub order: (String, String),
    /// Which of them must have come before which, each with its reason; of transactions that form a cycle.
    pub links: Vec<Dependency>,
    /// Why no order explains them.
    pub because: String,
    /// That they are as few as can be, and how many operations were checked.
    pub proof: String,
}

impl Finding {
    /// The `kind` field as an enum.
    #[must_use]
    pub fn kind(&self) -> FindingKind {
        FindingKind::from_id(self.kind).unwrap_or(FindingKind::NoOrder)
    }
}

/// One of the operations shown must have come before another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Dependency {
    /// The first one: its index in [`Finding::shown`].
    pub from: usize,
    /// The one after it.
    pub to: usize,
    /// Elle's name for the reason: "wr", "ww", "rw", "process" or "realtime".
    pub kind: &'static str,
    /// The reason in a sentence, which calls the operations by their numbers from 1.
    pub sentence: String,
}

impl Dependency {
    /// The `kind` field as an enum.
    #[must_use]
    pub fn kind(&self) -> Option<DependencyKind> {
        DependencyKind::from_id(self.kind)
    }
}

/// An operation as a person sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WitnessOperation {
    /// The client.
    pub client: String,
    /// When it asked (ns).
    pub from: u64,
    /// When it was answered (ns); nothing if it was not.
    pub to: Option<u64>,
    /// Whether it wrote.
    pub write: bool,
    /// Key and value ("x = 7").
    pub words: String,
    /// What it did, in a sentence.
    pub sentence: String,
    /// Whether it is the one that nothing explains.
    pub odd: bool,
}

string_id_enum! {
    /// The kind of a consistency violation.
    #[non_exhaustive]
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
