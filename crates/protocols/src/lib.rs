//! Every system that netsplit simulates, behind one dependency.
//!
//! - [`systems`] lists the systems. Each is a crate of its own, so they compile in parallel.
//! - [`registry`] finds an algorithm by its id.
//! - [`parts`] holds the building blocks that systems share, and explains how to write one.

pub mod operations;
pub mod registry;
pub mod systems;

pub use netsplit_parts as parts;
pub use netsplit_parts::{aliases, choices, declare, measures, messages, parameters};
