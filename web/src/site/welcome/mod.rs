//! The home page: a live figure for each pattern, and the ways into the site.
//!
//! The app has no run of its own here. `prerender` generates the static copy of the page that is visible while the app loads.

pub mod directory;
pub mod live;
#[cfg(test)]
mod prerender;
mod resume;
pub mod tabs;
pub mod update;
pub mod view;

use crate::session::intent::FeatureMsg;

#[derive(Clone, Debug)]
pub(crate) enum WelcomeMsg {
    /// Shows the figure for the pattern with this id.
    OpenPattern(&'static str),
    /// Continues the figure's run, which has this link, in the workbench.
    OpenRun(String),
    /// Hides the Continue strip, and forgets its entries.
    DismissBookmarks,
}

impl FeatureMsg for WelcomeMsg {}
