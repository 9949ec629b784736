//! The columns of a lesson's grade sheet.

use serde::{Serialize, Serializer};

use crate::grading::escape_formulas;

/// The overall outcome of a submission.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Status {
    /// Every step is completed, and every goal is reached in the replay.
    Passed,
    /// Some steps are not completed, or their runs are missing.
    Incomplete,
    /// The replay contradicts the link.
    Failed,
    /// The link was made with another lesson, or another version of it.
    OtherLesson,
    /// There is no intact result link.
    #[default]
    Unreadable,
}

/// The grade of one submission. The field names are the column headings, and `None` is an empty cell.
#[derive(Default, Serialize)]
pub(super) struct Row {
    #[serde(serialize_with = "as_text")]
    pub source: String,
    #[serde(serialize_with = "as_text")]
    pub label: String,
    #[serde(serialize_with = "as_text")]
    pub name: String,
    #[serde(serialize_with = "as_text")]
    pub lesson: String,
    pub status: Status,
    pub steps_passed: Option<usize>,
    pub steps: Option<usize>,
    pub right_first_try: Option<usize>,
    pub questions: Option<usize>,
    /// The numbers of the steps whose solution was shown, separated by spaces.
    pub solution_shown_in: String,
    pub faults: Option<usize>,
    pub seconds: Option<f64>,
    #[serde(serialize_with = "as_text")]
    pub reason: String,
    /// The sources of the other submissions with an identical link.
    #[serde(serialize_with = "as_text")]
    pub same_link_as: String,
    /// The sources of the other submissions with identical answers and runs.
    #[serde(serialize_with = "as_text")]
    pub same_work_as: String,
}

fn as_text<S: Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&escape_formulas(text))
}
