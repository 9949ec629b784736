//! The messages of a story's questions.

use netsplit_on_demand::part;

use crate::session::intent::FeatureMsg;

#[derive(Clone, Debug)]
pub enum QuizMsg {
    /// Chooses the answer with this index.
    Answer(usize),
    Continue,
    /// Deletes the answers in an embed, and returns to the start of the story.
    StartOver,
    /// Sets the name for the result link.
    SetName(String),
    CopyResultLink,
    /// Downloads the open story or lesson as a SCORM package.
    SavePackage,
}

impl FeatureMsg for QuizMsg {
    fn parts(&self) -> Vec<&'static str> {
        vec![part::QUIZ]
    }

    fn sets_field_text(&self) -> bool {
        matches!(self, Self::SetName(_))
    }
}
