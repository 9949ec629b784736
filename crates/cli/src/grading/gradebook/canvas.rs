//! Canvas's gradebook export.
//!
//! This follows `lib/gradebook_exporter.rb` and `lib/gradebook_importer.rb` in instructure/canvas-lms. The headings
//! are never translated. The importer finds a student by the `ID` column, and has no column for comments. It takes
//! every cell that differs from the current one for a change, even an empty cell, so the other columns are left out.
//! It also needs the columns that identify a student in their original order and spelling, so the copy restores both.

use super::table::{Table, keep_as_text};
use super::{Grades, Layout, Platform, Slot};

const STUDENT_HEADINGS: [&str; 9] = [
    "Student",
    "LastName",
    "FirstName",
    "ID",
    "SIS User ID",
    "SIS Login ID",
    "Integration ID",
    "Root Account",
    "Section",
];

pub(super) fn is_gradebook(table: &Table) -> bool {
    table.column(&["Student", "LastName"]).is_some() && table.column(&["ID"]).is_some()
}

/// Finds the students and the assignment's column, and prepares the table for the importer.
pub(super) fn layout(table: &mut Table, assignment: Option<&str>) -> Result<Layout, String> {
    let missing = |what: &str| format!("{what} is missing. Export the gradebook from Canvas again.");
    let mut columns = Vec::new();
    for heading in STUDENT_HEADINGS {
        if let Some(column) = table.column(&[heading]) {
            heading.clone_into(&mut table.rows[0][column]);
            columns.push(column);
        }
    }
    table.column(&["Section"]).ok_or_else(|| missing("the column Section"))?;
    let is_points_row = |row: &Vec<String>| row[columns[0]].split_whitespace().eq(["Points", "Possible"]);
    let points_row = table.rows.iter().position(is_points_row);
    let points_row = points_row.ok_or_else(|| missing("the row Points Possible"))?;
    let points = &table.rows[points_row];
    let grade_column = choose_assignment(table.headings(), points, assignment)?;
    let grades = Grades::points(&points[grade_column]).ok_or_else(|| {
        format!("\"{}\" is worth no points. Set its points in Canvas.", table.headings()[grade_column])
    })?;

    table.select_columns(&[&columns[..], &[grade_column]].concat());
    let grade_column = columns.len();
    let id_column = table.column(&["ID"]).ok_or_else(|| missing("the column ID"))?;
    // The importer knows only commas and semicolons.
    if table.separator != b';' {
        table.separator = b',';
    }
    let mut slots = Vec::new();
    // The rows for the points and for manual posting have no ID.
    for (row, cells) in
        table.rows.iter_mut().enumerate().skip(1).filter(|(_, cells)| !cells[id_column].trim().is_empty())
    {
        for cell in &mut cells[..grade_column] {
            // Canvas wraps a name that starts with `=` in a formula, from which a quote in the name would escape.
            if let Some(name) = cell.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"')) {
                *cell = name.to_owned();
            }
            keep_as_text(cell);
        }
        let lock = match &*cells[grade_column].trim().to_uppercase() {
            "EX" => Some("the student is excused"),
            "N/A" => Some("the assignment is not assigned to the student, or is still anonymous"),
            _ => None,
        };
        // pandas writes 7 as 7.0 in a column that has an empty cell.
        cells[id_column] = cells[id_column].trim().trim_end_matches(".0").to_owned();
        let (id, name) = (cells[id_column].clone(), cells[..id_column].join(", "));
        slots.push(Slot { row, id, name, lock });
    }
    Ok(Layout {
        platform: Platform::Canvas,
        heading_rows: vec![0, points_row],
        grade_column,
        feedback_column: None,
        grades,
        slots,
    })
}

/// Returns the column of the only assignment, or of the one that the lecturer has named.
fn choose_assignment(headings: &[String], points: &[String], wanted: Option<&str>) -> Result<usize, String> {
    // The heading of a total can also end in a number, but the cell below it says that it is read-only.
    let assignments: Vec<usize> = (0..headings.len())
        .filter(|&column| {
            split_heading(&headings[column]).is_some() && !points[column].contains(char::is_alphabetic)
        })
        .collect();
    let is_wanted = |column: &&usize| {
        let heading = &headings[**column];
        let (title, id) = split_heading(heading).unwrap_or_default();
        wanted.is_none_or(|wanted| {
            [heading, title, id].iter().any(|name| name.eq_ignore_ascii_case(wanted.trim()))
        })
    };
    let problem = match (&assignments.iter().filter(is_wanted).collect::<Vec<_>>()[..], wanted) {
        ([column], _) => return Ok(**column),
        _ if assignments.is_empty() => {
            return Err(
                "this gradebook has no assignments. Publish one, and export the gradebook again.".to_owned()
            );
        }
        (_, None) => "this gradebook has several assignments".to_owned(),
        ([], Some(wanted)) => format!("no assignment is called \"{wanted}\""),
        (_, Some(wanted)) => format!("several assignments are called \"{wanted}\""),
    };
    let choices: Vec<&str> = assignments.iter().map(|&column| &*headings[column]).collect();
    Err(format!(
        "{problem}. Choose one by passing its title or number to --assignment:\n  {}",
        choices.join("\n  ")
    ))
}

/// Splits `Homework 1 (345)` into the assignment's title and number.
fn split_heading(heading: &str) -> Option<(&str, &str)> {
    heading.trim().strip_suffix(')')?.rsplit_once(" (").filter(|(_, id)| id.parse::<u64>().is_ok())
}
