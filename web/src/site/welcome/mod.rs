//! The home page: a live cluster with one metric and one suggested action, and the ways into the site.
//!
//! Clicking a node, or using a workbench shortcut, opens the workbench around the same run. `prerender` generates
//! the static copy of the page that is visible while the app loads.

mod action;
pub mod directory;
mod live;
mod metric;
#[cfg(test)]
mod prerender;
mod resume;
pub mod tabs;
pub mod update;
pub mod view;

use crate::session::intent::FeatureMsg;

#[derive(Clone, Debug)]
pub(crate) enum WelcomeMsg {
    RunAction,
    /// Applies the fix that is offered after the action.
    ApplyFix,
    /// Plays the scenario for the pattern with this id.
    OpenPattern(String),
    /// Hides the Continue strip, and forgets its entries.
    DismissBookmarks,
}

impl FeatureMsg for WelcomeMsg {}
