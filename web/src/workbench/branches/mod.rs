//! Branches: alternative versions of a run that share a common past.
//!
//! A branch is created by forking, or by editing a part of the run that the user has already seen.

pub mod model;
pub mod update;
