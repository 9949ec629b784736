//! The "Write your own node" screen: an editor beside a cluster that runs the user's code.
//!
//! - `navigation::code` finds the exercise or workload to work on, and `draft` saves the code for it.
//! - `model` holds the screen's state, `refresh` keeps it in step with the run, and `update` handles its messages.
//! - `check` simulates an exercise's runs in workers, and `goals` shows the results.
//! - `header`, `editor`, `guide` and `console` are the other views. The editor itself is in `web/editor`.
//! - `files` opens and downloads code.
//!
//! The rest of the app goes through `entry`, so that the other modules can be downloaded on demand.

mod check;
mod console;
mod draft;
mod editor;
pub mod entry;
mod files;
mod goals;
mod guide;
mod header;
pub mod model;
mod page;
mod refresh;
mod update;
