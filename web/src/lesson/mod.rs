//! Interactive lessons: steps with questions, goals and hints.
//!
//! A lesson restricts the available tools and watches the run for the current step's goal. `entry`
//! starts it, `store` saves the learner's work between visits, and `result` sums it up at the end.

pub mod entry;
pub mod fault_hint;
mod footer;
mod former_keys;
pub mod model;
pub mod position;
pub mod progress;
pub mod report;
pub mod result;
pub mod store;
pub mod tracker;
pub mod update;
pub mod view;
