//! Breakpoints, which pause playback when a condition is met.
//!
//! This folder has the list and its editor. The session evaluates the conditions (`simulation::stops`).

mod form;
pub mod update;
pub mod view;
