//! The open run and the edits that a user can make to it.
//!
//! `model::Run` is what views read: the current frame, a snapshot for the panels, and the `Session` that
//! drives the simulation. `actions` and `fault_edit` apply edits such as injecting a fault, and `undo`
//! records them. `fault_drag` computes the times of a dragged fault, and `command` parses console commands.
//! `lookahead` simulates ahead of the cursor to plan the playback `speed`.

pub mod actions;
pub mod command;
pub mod fault_drag;
mod fault_edit;
pub mod lookahead;
pub mod model;
pub mod session;
pub mod speed;
#[cfg(test)]
mod tests;
pub mod title;
pub mod undo;
