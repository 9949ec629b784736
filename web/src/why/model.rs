//! The messages of the "Show why" drawer.

use netsplit_lab::teach::explanation::Question;

use crate::msg::Msg;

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

/// A question about one of the runs on display.
#[derive(Clone, Debug)]
pub struct Inquiry {
    pub question: Question,
    /// 0 for the open run, and 1 for a compared run.
    pub run_index: usize,
    /// The message that shows the checker's own evidence, and the id of its button's label.
    pub evidence: Option<(Msg, &'static str)>,
}

impl From<Inquiry> for Msg {
    fn from(inquiry: Inquiry) -> Self {
        WhyMsg::Ask(Box::new(inquiry)).into()
    }
}

/// Returns the message that explains the latest failed request of one client, or of any.
pub fn explain_failure(client: Option<String>) -> Msg {
    Inquiry { question: Question::LastFailure(client), run_index: 0, evidence: None }.into()
}
