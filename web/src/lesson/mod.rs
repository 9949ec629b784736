//! Interactive lessons: steps with questions, goals and hints.
//!
//! A lesson restricts the available tools and watches the run for the current step's goal. `progress`
//! remembers completed steps between visits.

mod footer;
pub mod model;
pub mod progress;
pub mod tracker;
pub mod update;
pub mod view;
