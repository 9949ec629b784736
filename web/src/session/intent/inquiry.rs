//! The questions that a user can ask about a run.

use netsplit_lab::teach::explanation::Question;

use super::Intent;

/// A question about one of the runs on display.
#[derive(Clone, Debug)]
pub struct Inquiry {
    pub question: Question,
    /// 0 for the open run, and 1 for a compared run.
    pub run_index: usize,
    /// The message that shows the checker's own evidence, and the id of its button's label.
    pub evidence: Option<(Intent, &'static str)>,
}

impl From<Inquiry> for Intent {
    fn from(inquiry: Inquiry) -> Self {
        Self::Explain(Box::new(inquiry))
    }
}

/// Returns the message that explains the latest failed request of one client, or of any.
pub fn explain_failure(client: Option<String>) -> Intent {
    Inquiry { question: Question::LastFailure(client), run_index: 0, evidence: None }.into()
}
