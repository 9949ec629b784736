//! Moodle's offline grading worksheet.
//!
//! This follows `mod/assign/gradingtable.php`, `mod/assign/feedback/offline/importgradeslib.php`, `locallib.php` beside
//! it, and `lib/csvlib.class.php` in moodle/moodle. The importer reads the identifier, the grade, the feedback and the
//! time of the last grading, with which it detects newer grades. That time is therefore never changed.
//!
//! The headings are in the lecturer's language, so the columns are found by their contents and their order: the
//! identifier, details of the student, the grade, its maximum or scale, the workflow state if there is one, whether the
//! grade can be changed, the submission, the time of the last grading, and the feedback.

use std::fmt::Write as _;

use super::table::{Table, keep_as_text};
use super::{Grades, Layout, Platform, Slot, Student};

const NOT_A_GRADEBOOK: &str = "this is neither Moodle's grading worksheet nor Canvas's gradebook export. In Moodle, \
                               choose \"Download grading worksheet\" in the assignment, not the course's export.";
/// "No" and "Group" in common languages.
const NO: [&str; 9] = ["no", "nein", "non", "não", "nee", "nei", "nej", "nie", "ne"];
const GROUP: [&str; 9] = ["group", "gruppe", "grupo", "groupe", "gruppo", "groep", "grupp", "grupa", "grup"];

/// Finds the students and the columns, and prepares the table for the importer.
pub(super) fn layout(table: &mut Table) -> Result<Layout, String> {
    let students: Vec<&Vec<String>> =
        table.rows[1..].iter().filter(|row| participant(&row[0]).is_some()).collect();
    if students.is_empty() {
        return Err(NOT_A_GRADEBOOK.to_owned());
    }
    let headings = table.headings();
    // The heading is like "Last modified (grade)", and every cell has a date or a hyphen.
    let time_column = (0..headings.len()).rfind(|&column| {
        headings[column].trim_end().ends_with([')', '）'])
            && students.iter().all(|row| !row[column].is_empty())
    });
    let time_column = time_column.ok_or(NOT_A_GRADEBOOK)?;
    let (grade_column, grades) = (2..time_column.saturating_sub(1))
        .rev()
        .find_map(|column| Some((column, accepted_grades(&students, column)?)))
        .ok_or("it states no maximum grade and no scale. Use the assignment's grading worksheet, with a grade type.")?;
    let feedback_column = Some(time_column + 1).filter(|column| *column < headings.len());
    let group_column = (1..grade_column).rfind(|&column| is_one_of(&headings[column], &GROUP));
    // With anonymous submissions, the status follows the identifier.
    let has_names = grade_column - usize::from(group_column.is_some()) > 2;

    let mut slots = Vec::new();
    for (row, cells) in table.rows.iter_mut().enumerate().skip(1) {
        let Some(id) = participant(&cells[0]).map(str::to_owned) else { continue };
        let is_locked = cells[grade_column + 2..time_column].iter().take(2).any(|cell| is_one_of(cell, &NO));
        slots.push(Slot {
            row,
            id,
            name: cells[usize::from(has_names)].clone(),
            group: group_column.map(|column| cells[column].clone()),
            lock: is_locked.then_some("Moodle does not allow the grade to be changed"),
        });
        for column in (1..time_column).filter(|column| !(grade_column..=grade_column + 1).contains(column)) {
            keep_as_text(&mut cells[column]);
        }
        cells.iter_mut().for_each(hide_backslashes);
    }
    Ok(Layout { platform: Platform::Moodle, grade_column, feedback_column, grades, slots })
}

/// Returns the number in `Participant 17` or `Teilnehmer/in17`.
fn participant(cell: &str) -> Option<&str> {
    let cell = cell.trim();
    let word = cell.trim_end_matches(|c: char| c.is_ascii_digit());
    (!word.is_empty() && word != cell).then(|| &cell[word.len()..])
}

/// If `column` has the grades, then the next one has the same maximum or scale in every row.
fn accepted_grades(students: &[&Vec<String>], column: usize) -> Option<Grades> {
    let stated = &students[0][column + 1];
    let items: Vec<String> = stated.lines().map(|item| item.trim().to_owned()).collect();
    let is_consistent = students.iter().all(|row| {
        let grade = row[column].trim();
        let is_number = grade.chars().all(|c| c.is_ascii_digit() || ".,".contains(c));
        row[column + 1] == *stated && (is_number || items.iter().any(|item| item == grade))
    });
    if !is_consistent {
        return None;
    }
    if items.len() > 1 { Some(Grades::Scale(items)) } else { Grades::points(stated) }
}

fn is_one_of(cell: &str, words: &[&str]) -> bool {
    words.contains(&&*cell.trim().to_lowercase())
}

/// Whether a submission belongs to the member of `group` who has this participant number.
///
/// A group's folder has the group's name and its own number, which may equal an unrelated participant's. Older versions
/// repeat the folder for each member, as `GROUP-NAME_PARTICIPANT`.
pub(super) fn is_group_submission(student: &Student, group: &str, participant: &str) -> bool {
    let as_file_name =
        |name: &str| name.replace(|c: char| c.is_whitespace() || "_&<>\"`|':\\/".contains(c), "");
    let (name, group) = (as_file_name(&student.name), as_file_name(group));
    name == group || student.id == participant && name.starts_with(&format!("{group}-"))
}

/// PHP takes a backslash before a quote for an escape, and Moodle would then reject the whole file. Such backslashes
/// occur in pasted code, which is HTML.
fn hide_backslashes(cell: &mut String) {
    *cell = cell.replace("\\\"", "&#92;\"");
    if let Some(rest) = cell.strip_suffix('\\') {
        *cell = format!("{rest}&#92;");
    }
}

/// Writes paragraphs as the HTML that Moodle expects of feedback.
pub(super) fn to_html(paragraphs: &[String]) -> String {
    let mut html = String::new();
    for paragraph in paragraphs.iter().filter(|paragraph| !paragraph.is_empty()) {
        html += "<p>";
        for c in paragraph.chars().map(|c| if c.is_control() { ' ' } else { c }) {
            // Spreadsheets in many locales start a cell after a semicolon.
            let may_start_formula = "=+-@".contains(c) && html.trim_end_matches([' ', '"']).ends_with(';');
            if may_start_formula || "<>&\\".contains(c) {
                let _ = write!(html, "&#{};", u32::from(c));
            } else {
                html.push(c);
            }
        }
        html += "</p>";
    }
    html
}
