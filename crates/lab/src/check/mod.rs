//! Grades a run against what its system promises, and explains the violations.
//!
//! A *promise* is a guarantee that a system declares, such as linearizability, together with the conditions
//! that it assumes, such as "no disk is lost". An *invariant* is a property of the nodes' internal state that
//! is checked after every event. Each gets a [`grade::Grade`].
//!
//! A violation is *excused* if it happened after a fault broke one of those conditions. It then gets the grade
//! `AssumptionBroken` instead of `Broken`, because the system is not to blame.
//!
//! - [`checks`] is the entry point. It asks the run's `Grader`, which differs for designs and for the user's code.
//! - [`promises`] and [`invariants`] produce one result for each promise and invariant.
//! - [`consistency`] summarizes the online checker's verdict, and [`explain`] shows why an operation is a
//!   violation.
//! - [`objectives`] measures a design's latency and errors against their limits.
//! - [`code`] judges the user's own programs.
//! - [`client_impact`] measures outages, and `failures` says why requests failed.
//! - `excuses`, `clocks`, `delays` and `hindsight` decide which faults excuse a violation.
//! - [`remedy`] and [`warnings`] report what needs the user's attention.

pub(crate) mod assumptions;
pub(crate) mod byzantine;
pub mod checks;
pub mod client_impact;
mod clocks;
pub mod code;
pub mod consistency;
mod delays;
pub(crate) mod design;
mod disruptions;
pub(crate) mod excuses;
pub(crate) mod explain;
pub mod failures;
pub mod grade;
pub(crate) mod grader;
mod hindsight;
mod ignored;
pub mod invariants;
mod latest_values;
pub(crate) mod liveness;
pub(crate) mod models;
mod needed_operations;
pub mod promises;
pub mod remedy;
pub(crate) mod terms;
mod unsupported_operations;
mod unused_fields;
pub(crate) mod warnings;
pub(crate) mod watched;

pub use design::objectives;
