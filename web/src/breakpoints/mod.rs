//! Breakpoints, which pause playback when a condition is met.
//!
//! This folder has the list and its editor. The session evaluates the conditions (`run::session::stops`).

mod form;
pub mod model;
pub mod update;
pub mod view;
