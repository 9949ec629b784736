//! Consistency checkers for operation histories.
//!
//! A *history* records the operations that clients invoked and the responses that they received. A checker
//! decides whether a consistency model allows that history. If not, most checkers can produce a *witness*: a
//! small set of operations that shows the violation. The crate does not depend on the simulator, so it also
//! checks histories of real systems.
//!
//! Several of these problems are NP-complete. Searches therefore take a *budget* and report "undecided" when
//! it runs out. Budgets count steps, not time, so a verdict is the same on every machine.
//!
//! # Example
//!
//! A read that starts after a write has completed must not return the initial value:
//!
//! ```
//! use netsplit_checker::linear::{self, Verdict};
//! use netsplit_checker::model::Model;
//! use netsplit_checker::{Call, History, Outcome};
//!
//! // The last two arguments are the time in nanoseconds and the number of the simulation event.
//! let mut history = History::new();
//! let write = history.invoke(0, Call::Write { key: 1, value: 7 }, 10, 0);
//! history.complete(write, Outcome::Ok(None), 20, 1);
//! let read = history.invoke(1, Call::Read { key: 1 }, 30, 2);
//! history.complete(read, Outcome::Ok(None), 40, 3);
//!
//! let (_key, ops) = &linear::registers(history.records())[0];
//! let verdict = linear::check(ops, Model::Register, linear::BUDGET);
//! assert_eq!(verdict, Verdict::Violated { op: 1 });
//! ```
//!
//! # Entry points
//!
//! Linearizability of registers and strings:
//!
//! - [`linear::check`] checks the operations on one key, and [`witness::witness`] explains a violation.
//! - [`live::LiveChecker`] checks a growing history in bounded slices of work.
//! - [`stream::Stream`] checks one key of a history that is too long to keep in memory.
//! - [`brute`] is the slow reference implementation.
//!
//! Other objects and models:
//!
//! - [`spec::check`]: linearizability of queues, logs, sets, counters, locks and your own objects.
//! - [`sequential::check`]: sequential consistency across all keys.
//! - [`session::check`]: the four session guarantees, such as read your writes.
//! - [`transactions::check`]: isolation levels and their anomalies.
//! - [`bank::Bank`]: the invariant that transfers preserve the total balance.
//! - [`staleness`]: stale reads, lost updates and replica convergence.
//!
//! Their inputs are defined in [`history`], [`model`] and [`versions`]. To check one history against several
//! models, prepare it once as [`operations::Operations`].

pub mod bank;
pub mod brute;
mod components;
pub mod history;
pub mod linear;
pub mod live;
pub mod model;
pub mod operations;
pub mod sequential;
pub mod session;
mod sort;
pub mod spec;
pub mod staleness;
pub mod stream;
mod table;
#[cfg(test)]
mod testing;
pub mod transactions;
pub mod versions;
pub mod witness;

pub use history::{Call, CasResult, Cause, Event, History, ObjectCall, Outcome, Record};
pub use table::IntTable;
