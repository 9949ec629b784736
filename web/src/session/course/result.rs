//! The state of the result card.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson::{RESULT_PARAMETER, Submission};

/// A built-in lesson or challenge that the card offers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    pub id: &'static str,
    pub title: &'static str,
    pub is_challenge: bool,
}

/// The card that replaces the current step once a lesson is finished.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ResultCard {
    /// The result from a link. If this is `None`, the card shows the learner's own result.
    pub shared: Option<Submission>,
    /// The lessons and challenges to try next, best first.
    pub suggestions: Vec<Suggestion>,
    /// The name that the learner has entered for the result link.
    pub name: String,
    /// The link that was copied. It is also displayed, because an iframe may have no access to the clipboard.
    pub copied_link: Option<String>,
}

/// Removes and returns the result that `navigation::result_link` has added to `document`.
pub fn take_result(document: &mut Scenario) -> Option<Submission> {
    let fields = document.lesson.as_mut()?.as_object_mut()?;
    let text = fields.remove(RESULT_PARAMETER)?;
    if fields.is_empty() {
        document.lesson = None;
    }
    Submission::decode(text.as_str()?).ok()
}
