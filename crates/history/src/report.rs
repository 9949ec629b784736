//! The result of a check, independent of the model.

use std::fmt;

/// Whether a history satisfies its model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history is correct: linearizable, balanced, or as consistent as required, depending on the model.
    Holds,
    /// The history is incorrect.
    Violated,
    /// The check reached a limit, such as [`Options::max_steps`](crate::Options::max_steps), or the history has
    /// too little information to decide.
    Undecided,
}

impl Verdict {
    /// The `verdict` field of a JSON report. A history that holds is labeled with the `property` that it has.
    pub(crate) fn label(self, property: &str) -> &str {
        match self {
            Self::Holds => property,
            Self::Violated => "violated",
            Self::Undecided => "undecided",
        }
    }
}

/// The verdict on a history, with witnesses for violations and hints about their likely causes.
pub struct Report(Box<dyn ModelReport>);

impl Report {
    pub(crate) fn new(report: impl ModelReport + 'static) -> Self {
        Self(Box::new(report))
    }

    /// Whether the history satisfies its model.
    pub fn verdict(&self) -> Verdict {
        self.0.verdict()
    }

    /// Renders the report as plain text. The first line is a summary.
    pub fn to_text(&self) -> String {
        self.0.to_text()
    }

    /// Renders the report as a JSON object. `docs/histories.md` and its subpage list the fields for each model.
    pub fn to_json(&self) -> serde_json::Value {
        self.0.to_json()
    }

    /// Renders the report as a self-contained HTML page that illustrates each witness. `history_name`, usually
    /// the file name, is shown below the title.
    pub fn to_html(&self, history_name: &str) -> String {
        self.0.to_html(history_name)
    }
}

impl fmt::Debug for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Report").field("verdict", &self.verdict()).finish_non_exhaustive()
    }
}

/// The report of one family of models. [`Report`] forwards its methods to this trait.
pub(crate) trait ModelReport {
    fn verdict(&self) -> Verdict;
    fn to_text(&self) -> String;
    fn to_json(&self) -> serde_json::Value;
    fn to_html(&self, history_name: &str) -> String;
}

/// Converts the output of `Value::to_text` to JSON. Values that only EDN has, such as `1/2`, become strings.
pub(crate) fn json_or_string(text: &str) -> serde_json::Value {
    serde_json::from_str(text).unwrap_or_else(|_| text.into())
}

/// Shortens `text` to at most `max_chars` characters, ending it with an ellipsis if it was too long.
pub(crate) fn truncate(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        return text.to_owned();
    }
    text.chars().take(max_chars - 1).chain(['…']).collect()
}
