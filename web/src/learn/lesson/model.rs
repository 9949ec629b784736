//! The learner's actions. The lesson's state is in `session::course`.

use crate::session::intent::FeatureMsg;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonMsg {
    /// Selects the answer with this index.
    SelectAnswer(usize),
    /// Submits the selected answer, which unblocks playback.
    SubmitAnswer,
    ShowHint,
    ShowSolution,
    /// Shows or hides the preview of the stage with the goal reached.
    TogglePreview,
    /// Goes to the step with this index. Going to the current step restarts it.
    GoToStep(usize),
    /// Deletes the learner's work in an embed, and goes to the step at which its link opens.
    StartOver,
    /// Replaces the last step with the result card.
    ShowResult,
    /// Sets the name for the result link.
    SetName(String),
    CopyResultLink,
}

impl FeatureMsg for LessonMsg {
    fn sets_field_text(&self) -> bool {
        matches!(self, Self::SetName(_))
    }
}
