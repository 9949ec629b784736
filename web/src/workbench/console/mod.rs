//! The console of a system that a script drives: an input for each session, and a dialog that edits the whole script.
//!
//! Every change rewrites the scenario's actions, and replays the run to its end. Links, undo and comparisons therefore
//! need nothing of their own.

mod editor;
mod editor_view;
pub mod entry;
mod input;
mod model;
pub(crate) mod screen;
#[cfg(test)]
mod tests;
mod view;
