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
    /// Applies the settings that prevent the violation, and plays the run again.
    ReplayWithFix,
}

impl FeatureMsg for WhyMsg {
    fn parts(&self) -> Vec<&'static str> {
        vec![part::FINDER]
    }
}
