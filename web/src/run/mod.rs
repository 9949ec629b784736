//! The open run and the edits that a user can make to it.
//!
//! `model::Run` is what views read: the current frame, a snapshot for the panels, and the `Session` that
//! drives the simulation. `actions` and `fault_edit` apply edits such as injecting a fault, `update`
//! propagates their effects to the other features, and `undo` records them.

pub mod actions;
mod fault_edit;
pub mod model;
pub mod session;
#[cfg(test)]
mod tests;
pub mod undo;
mod update;
