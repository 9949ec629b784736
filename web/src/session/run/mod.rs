//! The open run and the edits that a user can make to it.
//!
//! `model::Run` is what views read: the current frame, a snapshot for the panels, the `guarantees`, and the `Session`
//! that drives the simulation. `actions` and `fault_edit` apply edits such as injecting a fault, and `undo` records them.

pub mod actions;
pub(crate) mod breakpoints;
pub mod fault_drag;
mod fault_edit;
pub(crate) mod guarantees;
pub mod model;
pub(crate) mod playback;
pub(crate) mod rename;
pub(crate) mod screen_layout;
#[cfg(test)]
mod tests;
pub mod title;
pub(crate) mod trial;
pub mod undo;
