//! Finds the students' identifiers in a plain list, or in a table with a heading.

use crate::problem::Error;
use crate::spreadsheet::{self, Row, SEPARATORS};

/// The headings of columns that identify a student, best first, and with only their letters, in lowercase.
const ID_HEADINGS: &str = "studentid studentnumber studentno idnumber matriculationnumber matrikelnummer matrikelnr \
                           matrnr matrícula númerodeid sisuserid id userid identifier kennung identificador dni";
const NAME_HEADINGS: &str = "student students studentname fullname vollständigername studierende nombrecompleto \
                             estudiante estudiantes alumno";
const NAME_PART_HEADINGS: &str = "firstname givenname vorname nombre name lastname surname familyname nachname \
                                  apellido apellidos";
const LOGIN_HEADINGS: &str = "username login netid sisloginid benutzername usuario email emailaddress emailadresse \
                              correo correoelectrónico direccióndecorreo";

/// The number of rows, such as a title, among which the heading has to be.
const MAX_HEADING_ROW: usize = 10;

/// Returns the heading of a table of students, if it has one.
pub fn find_heading(text: &str) -> Option<Row> {
    let mut widest = 0;
    // A title has fewer cells than the heading below it, which tells it from a student.
    let mut rows = spreadsheet::rows(text, spreadsheet::separator(text)).take(MAX_HEADING_ROW);
    rows.find(|row| {
        let is_widest = row.filled_cells() > widest;
        widest = widest.max(row.filled_cells());
        is_widest && row.cells.iter().any(|cell| is_heading(cell))
    })
}

fn heading_key(cell: &str) -> String {
    cell.to_lowercase().chars().filter(|character| character.is_alphanumeric()).collect()
}

fn is_heading(cell: &str) -> bool {
    let key = heading_key(cell);
    let groups = [ID_HEADINGS, NAME_HEADINGS, NAME_PART_HEADINGS, LOGIN_HEADINGS];
    groups.iter().flat_map(|headings| headings.split(' ')).any(|heading| heading == key)
}

/// Returns each student's line number and identifier.
pub(crate) fn identifiers(list: &str) -> Result<Vec<(usize, String)>, Error> {
    let list = list.replace("\r\n", "\n").replace('\r', "\n");
    let mut rows = spreadsheet::rows(&list, spreadsheet::separator(&list));
    match find_heading(&list) {
        Some(heading) if heading.filled_cells() > 1 => {
            // Canvas exports a row with each assignment's points below the heading.
            let is_points_row =
                |row: &Row| row.cells.iter().any(|cell| heading_key(cell) == "pointspossible");
            let students = rows.filter(|row| row.line > heading.line && !is_points_row(row));
            read_table(&heading, &students.collect::<Vec<_>>())
        }
        Some(heading) => read_lines(&list, heading.line + 1),
        None => read_lines(&list, rows.next().map_or(usize::MAX, |row| row.line)).and_then(refuse_headings),
    }
}

/// Takes the identifiers from the best column that is not empty, or from those with the parts of a name.
fn read_table(heading: &Row, rows: &[Row]) -> Result<Vec<(usize, String)>, Error> {
    let keys: Vec<String> = heading.cells.iter().map(|cell| heading_key(cell)).collect();
    let cell =
        |row: &Row, column: usize| row.cells.get(column).map(|it| single_spaced(it)).unwrap_or_default();
    let find = |headings: &str| -> Vec<usize> {
        let columns = headings.split(' ').filter_map(|heading| keys.iter().position(|key| key == heading));
        columns.filter(|&column| rows.iter().any(|row| !cell(row, column).is_empty())).collect()
    };
    let best = |headings: &str| Vec::from_iter(find(headings).first().copied());
    let choices = [best(ID_HEADINGS), best(NAME_HEADINGS), find(NAME_PART_HEADINGS), best(LOGIN_HEADINGS)];
    let columns = choices.into_iter().find(|columns| !columns.is_empty());
    let columns = columns.ok_or_else(|| Error(say!("practice-error-no-students")))?;
    let read = |row: &Row| {
        let parts: Vec<String> = columns.iter().map(|&column| cell(row, column)).collect();
        let student = single_spaced(&parts.join(" "));
        if row.cells.iter().skip(keys.len()).any(|extra| !extra.trim().is_empty()) {
            Err(Error(say!("practice-error-student-cells", line = row.line)))
        } else if student.is_empty() {
            let column = heading.cells[columns[0]].trim();
            Err(Error(say!("practice-error-student-missing", line = row.line, column = column)))
        } else {
            Ok((row.line, student))
        }
    };
    rows.iter().map(read).collect()
}

/// Takes each line for one identifier, without the empty columns and the quotes that a spreadsheet adds.
fn read_lines(list: &str, first_line: usize) -> Result<Vec<(usize, String)>, Error> {
    let is_padding = |character: char| character.is_whitespace() || SEPARATORS.contains(&character);
    let lines = (1..).zip(list.lines().map(|text| text.trim_matches(is_padding)));
    let lines: Vec<(usize, &str)> =
        lines.filter(|(line, text)| *line >= first_line && !text.is_empty()).collect();
    let read = |&(line, text): &(usize, &str)| {
        let quoted = text.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        match quoted.filter(|cell| !cell.replace("\"\"", "").contains('"')) {
            Some(cell) => Ok((line, single_spaced(&cell.replace("\"\"", "\"")))),
            None if lines.len() == 1 && text.matches(SEPARATORS).count() > 1 => {
                Err(Error(say!("practice-error-students-one-line")))
            }
            // A comma with a space is part of a name.
            None if text.replace(", ", "").contains(SEPARATORS) => {
                Err(Error(say!("practice-error-student-columns", line = line)))
            }
            None => Ok((line, single_spaced(text))),
        }
    };
    lines.iter().map(read).filter(|student| !matches!(student, Ok((_, text)) if text.is_empty())).collect()
}

/// Refuses a heading below a title, and an unknown one above identifiers that all have digits.
fn refuse_headings(students: Vec<(usize, String)>) -> Result<Vec<(usize, String)>, Error> {
    let is_word = |(_, text): &&(usize, String)| !text.contains(char::is_numeric);
    let is_numbered = students.len() > 2 && !students[1..].iter().any(|student| is_word(&student));
    let known = students.iter().find(|(_, text)| is_heading(text));
    match known.or(students.first().filter(|first| is_numbered && is_word(first))) {
        Some((line, text)) => Err(Error(say!("practice-error-student-heading", line = line, text = text))),
        None => Ok(students),
    }
}

fn single_spaced(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
