//! The messages of the "Show why" drawer.

use netsplit_on_demand::part;

use crate::session::intent::FeatureMsg;
use crate::session::intent::inquiry::Inquiry;

/// A user action that concerns an explanation.
#[derive(Clone, Debug)]
pub enum WhyMsg {
    /// Opens the drawer, and explains the run up to the playhead.
    Ask(Box<Inquiry>),
    /// Opens the drawer with the latest explanation.
    Reopen,
    /// Pauses at the step with this index, and spotlights its subjects.
    GoToStep(usize),
    /// Reports on the fault with this number instead.
    ChooseFault(u64),
    /// Applies the change of settings with this index, and plays the run again.
    Replay(usize),
    /// Saves the replay's settings in the user's work.
    KeepTrial,
    /// Returns to the work as it was before the replay.
    DiscardTrial,
}

impl FeatureMsg for WhyMsg {
    fn parts(&self) -> Vec<&'static str> {
        vec![part::FINDER]
    }
}
