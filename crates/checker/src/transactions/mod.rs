//! Finds isolation anomalies in histories of transactions.
//!
//! The anomalies are those of Adya ("Weak Consistency", PhD thesis, MIT 1999). They are inferred from what
//! clients observed, as in Elle (Kingsbury and Alvaro, VLDB 2020). Record a history in [`Transactions`] and
//! pass it to [`check()`], or use [`LiveChecker`] for a history that grows. The [`Report`] lists each
//! [`Anomaly`] with [`Witness`]es, and the isolation [`Level`]s that are ruled out.
//!
//! # Terms
//!
//! The *version order* of a key is the order in which its writes took effect. It determines three kinds of
//! *dependency* from a transaction T1 to a transaction T2:
//!
//! - *Write-write (ww):* T2 wrote the version after one that T1 wrote.
//! - *Write-read (wr):* T2 read a version that T1 wrote.
//! - *Read-write (rw)*, or *anti-dependency:* T2 wrote the version after one that T1 read.
//!
//! Each dependency means that T1 must precede T2 in any serial order. A cycle is therefore an anomaly, and
//! the kinds of its edges determine which one.
//!
//! # Algorithm
//!
//! 1. `non_cycle` finds the anomalies that need no graph, such as aborted reads.
//! 2. `lists` or `registers` infers the version order and builds the dependency `graph`.
//! 3. `cycles` finds short cycles of each type, first among the data dependencies and then with process
//!    order.
//! 4. `realtime` finds the cycles that real-time order closes.

mod anomaly;
mod check;
mod cycles;
mod graph;
mod history;
mod level;
mod lists;
mod live;
mod non_cycle;
mod realtime;
mod registers;
#[cfg(test)]
mod tests;
mod topological;
mod witness;

pub use anomaly::{Anomaly, Kind, Order};
pub use check::{Cases, Report, check};
pub use history::{DuplicateAppend, MicroOp, Object, Outcome, Steps, Transactions};
pub use level::{Level, RuledOut};
pub use live::LiveChecker;
pub use registers::KeyAssumption;
pub use witness::{Dependency, Link, Witness};
