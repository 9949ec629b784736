//! "Try to break it" and "Simplify this run": the sheet that searches for a violation and shrinks it.
//!
//! - `form` holds the user's choices, and `model` follows a search through its stages.
//! - `runner` simulates, usually in a worker, and `wire` defines the messages between the two.
//! - `view` lays out the sheet, `form_view` and `result_view` fill its two panes, and `diagram` draws the runs.
//!
//! The rest of the app goes through `entry`, so that the other modules can be downloaded on demand.

mod diagram;
pub mod entry;
mod form;
mod form_view;
mod interleavings_view;
pub mod model;
mod result_view;
mod runner;
mod update;
mod view;
mod wire;
