//! The "Import traces" screen. It covers the open run, which stays unchanged until the user creates the design.
//!
//! - `runner` reads the traces and simulates their design in a worker.
//! - `model` decides what to ask it next, and `transfer` feeds it the files.
//! - `screen` handles messages, `layout` arranges the map, and `view` renders the report.
//!
//! The rest of the app goes through `entry`, so that the other modules can be downloaded on demand.

pub mod entry;
mod layout;
mod model;
mod runner;
pub(crate) mod screen;
#[cfg(test)]
mod tests;
mod transfer;
mod view;
