//! The welcome screen for first-time visitors: one cluster, one metric and one suggested action.
//!
//! Almost any other interaction opens the full workbench around the same run. `prerender` generates the
//! static copy of this screen that is visible while the app loads.

mod action;
#[cfg(test)]
mod prerender;
pub mod update;
pub mod view;
