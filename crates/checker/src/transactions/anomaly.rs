//! The anomalies of transactional histories, and the isolation levels that each one rules out.
//!
//! Names such as G0 and G1a are Adya's, as used by the Elle checker. The [parent module](super) defines the
//! dependencies that form the cycles.

use super::level::Level;

/// The type of an anomaly, ordered from the most basic to the most subtle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A list contains the same element twice.
    DuplicateElements,
    /// The version order of a key has a cycle under the chosen [`KeyAssumption`](super::KeyAssumption).
    CyclicVersions,
    /// Write cycle: a cycle of write-write dependencies.
    G0,
    /// Two reads of a list disagree about the order of its elements.
    IncompatibleOrder,
    /// A read returned a value that was never written.
    GarbageRead,
    /// Aborted read: a read returned a write of a failed transaction.
    G1a,
    /// A committed write builds on a write of a failed transaction.
    DirtyUpdate,
    /// Intermediate read: a read returned a value that its writer later overwrote in the same transaction.
    G1b,
    /// Circular information flow: a cycle of write-write and write-read dependencies.
    G1c,
    /// A transaction read a value that it wrote only afterward.
    FutureRead,
    /// A read contradicts an earlier read or write of the same transaction.
    Internal,
    /// Several transactions read the same version of a key and then wrote the key.
    LostUpdate,
    /// A cycle with exactly one anti-dependency, as in read skew.
    GSingle,
    /// A cycle with several anti-dependencies, no two of them adjacent.
    GNonadjacent,
    /// A cycle with several anti-dependencies, as in write skew.
    G2Item,
}

/// The ordering that an anomaly needs in addition to the data dependencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Order {
    /// The data dependencies are enough.
    Data,
    /// The order of transactions within a process.
    Process,
    RealTime,
}

/// A type of anomaly together with the ordering that reveals it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Anomaly {
    /// The ordering that the cycle relies on.
    pub order: Order,
    pub kind: Kind,
}

impl Anomaly {
    /// An anomaly that needs neither process order nor real time.
    pub(super) fn from_data(kind: Kind) -> Self {
        Self { order: Order::Data, kind }
    }

    /// The name that Elle uses, such as `G-single-realtime`.
    pub fn id(self) -> String {
        let kind = match self.kind {
            Kind::DuplicateElements => "duplicate-elements",
            Kind::CyclicVersions => "cyclic-versions",
            Kind::G0 => "G0",
            Kind::IncompatibleOrder => "incompatible-order",
            Kind::GarbageRead => "garbage-read",
            Kind::G1a => "G1a",
            Kind::DirtyUpdate => "dirty-update",
            Kind::G1b => "G1b",
            Kind::G1c => "G1c",
            Kind::FutureRead => "future-read",
            Kind::Internal => "internal",
            Kind::LostUpdate => "lost-update",
            Kind::GSingle => "G-single",
            Kind::GNonadjacent => "G-nonadjacent",
            Kind::G2Item => "G2-item",
        };
        let order = match self.order {
            Order::Data => "",
            Order::Process => "-process",
            Order::RealTime => "-realtime",
        };
        format!("{kind}{order}")
    }

    /// The weakest levels that forbid this anomaly.
    pub fn rules_out(self) -> &'static [Level] {
        use Kind::{
            CyclicVersions, DirtyUpdate, DuplicateElements, FutureRead, G0, G1a, G1b, G1c, G2Item,
            GNonadjacent, GSingle, GarbageRead, IncompatibleOrder, Internal, LostUpdate,
        };
        match (self.order, self.kind) {
            (Order::Data, DuplicateElements | CyclicVersions | G0) => &[Level::ReadUncommitted],
            (Order::Data, IncompatibleOrder | GarbageRead | G1a | DirtyUpdate | G1b | G1c | FutureRead) => {
                &[Level::ReadCommitted]
            }
            (Order::Data, LostUpdate | GSingle) => &[Level::ConsistentView, Level::RepeatableRead],
            (Order::Data, Internal | GNonadjacent) => &[Level::SnapshotIsolation, Level::RepeatableRead],
            (Order::Data, G2Item) => &[Level::RepeatableRead],
            (Order::Process, G0) => &[Level::StrongSessionReadUncommitted],
            (Order::Process, G1c) => &[Level::StrongSessionReadCommitted],
            (Order::Process, GSingle | GNonadjacent) => &[Level::StrongSessionSnapshotIsolation],
            (Order::Process, _) => &[Level::StrongSessionSerializable],
            (Order::RealTime, G0) => &[Level::StrongReadUncommitted],
            (Order::RealTime, G1c) => &[Level::StrongReadCommitted],
            (Order::RealTime, GSingle | GNonadjacent) => &[Level::StrongSnapshotIsolation],
            (Order::RealTime, _) => &[Level::StrictSerializable],
        }
    }
}
