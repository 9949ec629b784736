//! The review of a design, which takes the place of the Build page. The lab plans its runs and writes its findings.
//!
//! - `model` keeps the review in step with the design, and `runner` performs its runs in a worker.
//! - `screen` handles messages and controls the workers, and `view` renders the report.
//!
//! The rest of the app goes through `entry`, so that the other modules can be downloaded on demand.

pub mod entry;
mod model;
mod runner;
pub(crate) mod screen;
#[cfg(test)]
mod tests;
mod view;
