//! The Build page: the map of a *design*, which is a scenario with several *parts*, and the tools to edit it.
//!
//! - `model` holds the editor's state, and `update` handles its messages.
//! - `edit` changes a design, `guide` suggests the next change, and `kinds` lists the parts on offer.
//! - `service_edit` changes endpoints and steps, and `deploy` moves a service onto Kubernetes.
//! - `side_effects` says what else an edit has changed.
//! - `graph` and `layout` arrange the cards and wires, `status` reads the run, and `map` draws them.
//! - `palette` and `inspector` are the two side panels, `tools` fills the tool row and the menus, and `verdict` is the
//!   status line.
//! - `placement` handles zones and machines, `faults` finds the faults to mark, and `workers` draws a worker pool.
//! - `forecast` estimates when the busiest part saturates, and `figures` sums up the requests for the status line.
//! - `mixes` keeps the users' weights while they are being rewired.
//! - `objectives` shows and edits the limits on latency and errors.
//! - `trace` follows one request.
//! - `picture` draws the map without its controls, and `image` saves that as a file.
//!
//! The rest of the app goes through `entry`, so that the other modules can be downloaded on demand.

mod deploy;
mod drag;
pub mod edit;
pub mod entry;
mod faults;
mod fields;
mod figures;
mod forecast;
pub mod graph;
mod guide;
mod image;
mod inspector;
pub mod kinds;
pub mod layout;
pub mod map;
pub mod mechanism;
mod mixes;
pub mod model;
pub mod objectives;
mod page;
mod palette;
pub mod picture;
mod placement;
#[cfg(test)]
mod screen_tests;
mod service_edit;
mod side_effects;
pub mod status;
#[cfg(test)]
mod tests;
mod tools;
mod trace;
mod update;
mod verdict;
mod workers;
