//! Moodle's offline grading worksheet.
//!
//! This follows `mod/assign/gradingtable.php`, `mod/assign/feedback/offline/importgradeslib.php`, `locallib.php` beside
//! it, and `lib/csvlib.class.php` in moodle/moodle. The importer reads the identifier, the grade, the feedback and the
//! time of the last grading, with which it detects newer grades. That time is therefore never changed.
//!
//! The headings are in the lecturer's language, so the columns are found by their contents and their order: the
//! identifier, details of the student, the grade, its maximum or scale, the workflow state if there is one, whether the
//! grade can be changed, the submission, the time of the last grading, and the feedback. If the headings are known,
//! that order is restored first. The importer accepts any.
//!
//! In a download (`mod/assign/classes/downloader.php`), a group's folder looks like a student's, and its number may equal
//! an unrelated participant's. So a number alone never matches a submission to a row.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use unicode_normalization::UnicodeNormalization as _;

use super::table::{Table, keep_as_text};
use super::{Grades, Layout, Mark, Platform, Slot};

const NOT_A_GRADEBOOK: &str = "this is neither Moodle's grading worksheet nor Canvas's gradebook export. In Moodle, \
                               choose \"Download grading worksheet\" in the assignment, not the course's export, \
                               and keep its columns in their order.";
const NO_MAXIMUM: &str = "it states no maximum grade and no scale that fits every row. Check that the assignment has a \
                          grade type, that each grade is valid or empty, and that the columns are in Moodle's order.";
/// Separates the feedback from the comment before it.
const FEEDBACK_HEADING: &str = "<p>Automatic feedback for the current grade:</p>";
/// "No" in common languages. In others, it is Moodle that skips a locked grade.
const NO: &str = "no nein non não nee nei nej nie ne nem nu ei hayır нет ні не όχι לא لا 否 いいえ 아니요 아니오 không tidak";
/// "Group" in common languages. The heading only decides between several columns that have the groups' names.
const GROUP: &str = "group gruppe grupo groupe gruppo groep grupp grupa grup";

/// The columns that have a fixed place, each with its English, German and Spanish headings.
const IDENTIFIER: &[&str] = &["Identifier", "ID", "Identificador"];
const NAME: &[&str] = &["Full name", "Vollständiger Name", "Nombre completo"];
const EMAIL: &[&str] = &["Email address", "E-Mail-Adresse", "Dirección de correo"];
const GRADE: &[&str] = &["Grade", "Bewertung", "Calificación"];
const MAXIMUM: &[&str] = &["Maximum grade", "Scale", "Bestwertung", "Skala", "Calificación máxima", "Escala"];
const WORKFLOW: &[&str] = &["Marking workflow state"];
const LOCK: &[&str] =
    &["Grade can be changed", "Bewertung kann geändert werden", "La calificación puede ser cambiada"];
const SUBMITTED: &[&str] =
    &["Last modified (submission)", "Zuletzt geändert (Abgabe)", "Última modificación (entrega)"];
const ONLINE_TEXT: &[&str] = &["Online text", "Texteingabe online", "Texto en línea"];
const GRADED: &[&str] =
    &["Last modified (grade)", "Zuletzt geändert (Bewertung)", "Última modificación (calificación)"];
const FEEDBACK: &[&str] =
    &["Feedback comments", "Feedback als Kommentar", "Comentarios de retroalimentación"];

/// Puts the columns in Moodle's order, if their headings are known. Any others join the details of the student.
///
/// Returns the new positions of the marker's own columns. Moodle has nothing after the grade that a student writes,
/// except the online text, so these are the other unknown columns after it.
fn restore_order(table: &mut Table) -> Vec<usize> {
    if [IDENTIFIER, GRADE, MAXIMUM, LOCK, GRADED].iter().any(|headings| table.column(headings).is_none()) {
        return Vec::new();
    }
    let find = |all: &[&[&str]]| Vec::from_iter(all.iter().filter_map(|headings| table.column(headings)));
    let first = find(&[IDENTIFIER, NAME]);
    let mut last = find(&[GRADE, MAXIMUM, WORKFLOW, LOCK, SUBMITTED, ONLINE_TEXT, GRADED]);
    let is_other = |column: &usize, last: &[usize]| !first.contains(column) && !last.contains(column);
    // A site can give the feedback another heading.
    let after_time = table.column(GRADED).map(|column| column + 1).filter(|it| *it < table.headings().len());
    last.extend(table.column(FEEDBACK).or(after_time.filter(|column| is_other(column, &last))));
    let others: Vec<usize> = (0..table.headings().len()).filter(|column| is_other(column, &last)).collect();
    let is_markers =
        |column: usize| Some(column) > table.column(GRADE) && Some(column) != table.column(EMAIL);
    let positions = (first.len()..).zip(&others);
    let markers_columns =
        positions.filter(|(_, column)| is_markers(**column)).map(|(position, _)| position).collect();
    table.select_columns(&[first, others, last].concat());
    markers_columns
}

/// Finds the students and the columns, and prepares the table for the importer.
pub(super) fn layout(table: &mut Table) -> Result<Layout, String> {
    let markers_columns = restore_order(table);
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
        .ok_or(NO_MAXIMUM)?;
    let feedback_column = Some(time_column + 1).filter(|column| *column < headings.len());
    // With anonymous submissions, the status follows the identifier. The name is only for messages.
    let has_names = (1..grade_column).filter(|&column| !is_one_of(&headings[column], GROUP)).count() > 1;

    let mut slots = Vec::new();
    for (row, cells) in table.rows.iter_mut().enumerate().skip(1) {
        let Some(id) = participant(&cells[0]).map(str::to_owned) else { continue };
        let is_locked = cells[grade_column + 2..time_column].iter().take(2).any(|cell| is_one_of(cell, NO));
        slots.push(Slot {
            row,
            id,
            name: cells[usize::from(has_names)].clone(),
            lock: is_locked.then_some("Moodle does not allow the grade to be changed"),
        });
        for column in (1..grade_column).chain(grade_column + 2..time_column) {
            if !markers_columns.contains(&column) {
                keep_as_text(&mut cells[column]);
            }
        }
        cells.iter_mut().for_each(hide_backslashes);
    }
    Ok(Layout {
        platform: Platform::Moodle,
        heading_rows: vec![0],
        grade_column,
        feedback_column,
        grades,
        slots,
    })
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

fn is_one_of(cell: &str, words: &str) -> bool {
    words.split(' ').any(|word| word == cell.trim().to_lowercase())
}

/// Returns the marks that belong to each slot: its group's, or else those with the student's number and name.
pub(super) fn match_marks<'a>(
    table: &Table,
    layout: &Layout,
    marks: &[&'a Mark],
) -> Result<Vec<Vec<&'a Mark>>, String> {
    let names: Vec<String> = marks.iter().map(|mark| as_file_name(&mark.student.name)).collect();
    let submissions = || marks.iter().copied().zip(&names);
    let is_participant = |slot: &Slot, mark: &Mark, name: &str| {
        let cells = &table.rows[slot.row];
        // An anonymous submission has the identifier's word for a name, in the language of the download.
        let own_names = [&*cells[1], cells[0].trim().trim_end_matches(&*slot.id), "Participant"];
        // Older versions repeat a group's folder for each member, as `GROUP-NAME_PARTICIPANT`.
        let is_suffix = |own: String| !own.is_empty() && name.ends_with(&own);
        mark.student.id == slot.id && own_names.into_iter().map(as_file_name).any(is_suffix)
    };
    let is_own =
        |slot: &Slot, mark: &Mark, name: &str| mark.student.id == slot.id && name == as_file_name(&slot.name);
    let participant_count =
        submissions().filter(|(mark, name)| layout.slots.iter().any(|slot| is_own(slot, mark, name))).count();
    let groups = find_groups(table, layout, &names, participant_count)?;
    let group_names: BTreeSet<&String> = groups.iter().filter(|group| !group.is_empty()).collect();
    let marks_of = |(index, slot): (usize, &Slot)| {
        let belongs = |(mark, name): &(&Mark, &String)| {
            if group_names.contains(name) {
                groups[index] == **name
            } else {
                is_participant(slot, mark, name)
            }
        };
        submissions().filter(belongs).map(|(mark, _)| mark).collect()
    };
    Ok(layout.slots.iter().enumerate().map(marks_of).collect())
}

/// Returns each slot's group as a download spells it, or nothing if the submissions are not from groups. The groups'
/// column has more of the submissions' `names` than there are submissions from single participants.
fn find_groups(
    table: &Table,
    layout: &Layout,
    names: &[String],
    participant_count: usize,
) -> Result<Vec<String>, String> {
    let headings = table.headings();
    let cells = |column: usize| layout.slots.iter().map(move |slot| &table.rows[slot.row][column]);
    let mut columns: Vec<usize> = (2..layout.grade_column).collect();
    columns.retain(|&column| {
        let groups: BTreeSet<String> = cells(column).map(|cell| as_file_name(cell)).collect();
        names.iter().filter(|name| !name.is_empty() && groups.contains(*name)).count() > participant_count
    });
    let column = match (columns.iter().rfind(|&&column| is_one_of(&headings[column], GROUP)), &columns[..]) {
        (_, []) => return Ok(Vec::new()),
        (Some(column), _) | (None, [column]) => *column,
        (None, [first, second, ..]) => {
            return Err(format!(
                "the columns \"{}\" and \"{}\" both have names of groups. Delete the one that does not list the \
                 groups of this assignment.",
                headings[*first], headings[*second]
            ));
        }
    };
    let groups: Vec<String> = cells(column).map(|cell| as_file_name(cell)).collect();
    let mut spellings = BTreeMap::new();
    for (cell, group) in cells(column).zip(&groups).filter(|(_, group)| names.contains(group)) {
        if let Some(other) = spellings.insert(group, cell).filter(|other| *other != cell) {
            return Err(format!(
                "the groups \"{other}\" and \"{cell}\" have the same name in a download. Rename one in Moodle, and \
                 download both files again."
            ));
        }
    }
    Ok(groups)
}

/// Removes what Moodle drops or replaces in a file's name, and composes the accents that macOS decomposes.
fn as_file_name(name: &str) -> String {
    // Moodle escapes the `&` in a group's name as HTML first.
    let name = name.replace("amp;", "");
    name.nfc().filter(|c| !c.is_whitespace() && !"_&<>\"`|':\\/".contains(*c)).collect()
}

/// PHP takes a backslash before a quote for an escape, and Moodle would then reject the whole file. Such backslashes
/// occur in pasted code, which is HTML.
fn hide_backslashes(cell: &mut String) {
    *cell = cell.replace("\\\"", "&#92;\"");
    if let Some(rest) = cell.strip_suffix('\\') {
        *cell = format!("{rest}&#92;");
    }
}

/// Adds feedback to a student's comment, which stays as it is because the marker may have written it.
pub(super) fn add_feedback(comment: &mut String, paragraphs: &[String]) {
    let html = to_html(paragraphs);
    // A worksheet that was exported after an earlier import has the same feedback, with or without its markup.
    let earlier = comment.trim_end();
    if earlier.is_empty() {
        *comment = html;
    } else if !earlier.ends_with(&html) && !earlier.ends_with(&paragraphs.concat()) {
        *comment += FEEDBACK_HEADING;
        *comment += &html;
    }
}

/// Writes paragraphs as the HTML that Moodle expects of feedback.
fn to_html(paragraphs: &[String]) -> String {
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
