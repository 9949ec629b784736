//! The "Import traces" screen. It covers the open run, which stays unchanged until the user creates the design.
//!
//! - `runner` reads the traces and simulates their design in a worker.
//! - `model` decides what to ask it next, and `transfer` feeds it the files.
//! - `screen` handles messages, `view` renders the report, and `labels` describes the wires of its map.
//!
//! The rest of the app goes through `entry`, so that the other modules can be downloaded on demand.

pub mod entry;
mod labels;
mod model;
mod runner;
pub(crate) mod screen;
#[cfg(test)]
mod tests;
mod transfer;
mod view;
