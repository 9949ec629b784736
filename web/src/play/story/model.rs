//! The messages of a story's end card.

use netsplit_lab::scenario::Scenario;

use crate::session::intent::FeatureMsg;
use crate::session::simulation::Session;

/// A choice on a story's end card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryMsg {
    /// Plays the story again with its fix.
    ReplayWithFix,
    /// Returns from the replay to the original story.
    BackToOriginal,
    /// Opens the workbench at the start of the story, before its first fault.
    TryIt,
}

impl FeatureMsg for StoryMsg {}

impl StoryMsg {
    /// Returns the scenario that this message opens in place of the session's.
    pub fn scenario(self, session: &Session) -> Option<Scenario> {
        match self {
            Self::ReplayWithFix => session.scenario.with_fix(),
            Self::BackToOriginal => session.original_story.as_deref().cloned(),
            Self::TryIt => None,
        }
    }
}
