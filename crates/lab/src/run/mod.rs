//! Runs a scenario: builds the simulation, moves it forward and backward in time, and records what happens.
//!
//! Start with [`experiment`]. An experiment simulates one or more systems, each an [`instance`], feeds them faults from the
//! [`timeline`], and keeps a [`recording`] that the online [`checker`] and the [`monitors`] examine.
//! [`breakpoints`] stop a run, and [`branches`] keeps several runs that share a common past. [`design`] runs
//! several systems together, and [`code`] runs the user's own program.
//!
//! `time_travel` rewinds a run, and `experiment::pacing` plays and seeks through slow user code in slices.

pub mod branches;
pub mod breakpoints;
pub mod checker;
pub mod code;
pub mod design;
pub mod experiment;
pub mod figure_defaults;
pub mod import;
pub(crate) mod instance;
pub(crate) mod kubernetes;
pub mod marks;
pub(crate) mod monitoring;
pub mod monitors;
pub(crate) mod numbering;
pub mod recording;
pub(crate) mod removed_nodes;
pub mod roles;
pub(crate) mod runner;
pub mod script;
pub(crate) mod setup;
pub(crate) mod time_travel;
pub mod timeline;
pub(crate) mod trace;
pub(crate) mod twins;
pub(crate) mod validation;
