//! Interactive lessons: steps with questions, goals and hints.
//!
//! A lesson restricts the available tools and watches the run for the current step's goal. `navigation::lesson`
//! starts it, `session::course` has its state, and `result` sums it up at the end.

pub mod fault_hint;
mod footer;
pub mod model;
pub mod position;
pub mod report;
pub mod result;
pub(crate) mod saved;
pub mod tracker;
pub mod update;
pub mod view;
