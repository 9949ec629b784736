//! Grades a run against what its system promises, and explains the violations.
//!
//! [`checks`] is the entry point. [`promises`] and [`invariants`] produce one result for each promise and invariant,
//! [`consistency`] sums up the online checker's verdict, and [`explain`] shows why an operation is a violation.
//! [`client_impact`] measures outages, and [`remedy`] and [`warnings`] report what needs the user's attention.

mod assumptions;
pub mod checks;
pub mod client_impact;
pub mod consistency;
pub mod explain;
pub mod grade;
pub mod invariants;
mod liveness;
mod models;
pub mod promises;
pub mod remedy;
pub mod warnings;
