//! Writes grades as CSV that is safe to open in a spreadsheet.

use serde::{Serialize, Serializer};

use crate::Failure;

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
}

/// Formats the rows as CSV with a heading.
pub(super) fn to_csv(rows: &[Row]) -> Result<String, Failure> {
    let mut bytes = Vec::new();
    let mut writer = csv::Writer::from_writer(&mut bytes);
    rows.iter()
        .try_for_each(|row| writer.serialize(row))
        .map_err(|error| Failure::with_context("CSV", error))?;
    // Dropping the writer flushes it.
    drop(writer);
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

fn as_text<S: Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&escape_formulas(text))
}

/// Puts an apostrophe before anything that a spreadsheet would evaluate, and replaces control characters.
///
/// Spreadsheets in many locales split lines at semicolons, so text after one may start a cell too.
fn escape_formulas(text: &str) -> String {
    let mut escaped = String::new();
    let mut may_start_cell = true;
    for c in text.chars().map(|c| if c.is_control() { ' ' } else { c }) {
        if may_start_cell && "=+-@＝＋－＠".contains(c) {
            escaped.push('\'');
        }
        may_start_cell = c == ';' || (may_start_cell && (c.is_whitespace() || c == '"'));
        escaped.push(c);
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formulas_become_text() {
        for (text, expected) in [
            ("=1+1", "'=1+1"),
            ("\t @SUM(A1)", "  '@SUM(A1)"),
            ("Ann;-2;\"+3", "Ann;'-2;\"'+3"),
            ("Ann\r\n=1", "Ann  =1"),
            ("Jean-Luc O'Neill", "Jean-Luc O'Neill"),
        ] {
            assert_eq!(escape_formulas(text), expected);
        }
    }
}
