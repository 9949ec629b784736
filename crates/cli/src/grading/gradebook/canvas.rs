//! Canvas's gradebook export.
//!
//! This follows `lib/gradebook_exporter.rb` and `lib/gradebook_importer.rb` in instructure/canvas-lms. The headings
//! are never translated. The importer finds a student by the `ID` column, and has no column for comments. It takes
//! every cell that differs from the current one for a change, even an empty cell, so the other columns are left out.

use super::table::{Table, keep_as_text};
use super::{Grades, Layout, Platform, Slot};

pub(super) fn is_gradebook(table: &Table) -> bool {
    id_column(table).is_some()
}

fn id_column(table: &Table) -> Option<usize> {
    match &table.headings().iter().map(|heading| heading.trim()).collect::<Vec<_>>()[..] {
        ["Student", "ID", ..] => Some(1),
        ["LastName", "FirstName", "ID", ..] => Some(2),
        _ => None,
    }
}

/// Finds the students and the assignment's column, and prepares the table for the importer.
pub(super) fn layout(table: &mut Table, assignment: Option<&str>) -> Result<Layout, String> {
    let missing = |what: &str| format!("{what} is missing. Export the gradebook from Canvas again.");
    let id_column = id_column(table).ok_or_else(|| missing("the column ID"))?;
    let section_column = table.headings().iter().position(|heading| heading.trim() == "Section");
    let section_column = section_column.ok_or_else(|| missing("the column Section"))?;
    let points_row = table.rows.iter().position(|row| row[0].trim() == "Points Possible");
    let points_row = points_row.ok_or_else(|| missing("the row Points Possible"))?;
    let points = &table.rows[points_row];
    let grade_column = choose_assignment(table.headings(), points, assignment)?;
    let grades = Grades::points(&points[grade_column]).ok_or_else(|| {
        format!("\"{}\" is worth no points. Set its points in Canvas.", table.headings()[grade_column])
    })?;

    // The columns that identify a student end with the section.
    for cells in &mut table.rows {
        *cells = [&cells[..=section_column], &cells[grade_column..=grade_column]].concat();
    }
    let grade_column = section_column + 1;
    // The importer knows only commas and semicolons.
    if table.separator == b'\t' {
        table.separator = b',';
    }
    let mut slots = Vec::new();
    // The rows for the points and for manual posting have no ID.
    for (row, cells) in
        table.rows.iter_mut().enumerate().skip(1).filter(|(_, cells)| !cells[id_column].trim().is_empty())
    {
        for cell in &mut cells[..=section_column] {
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
        let (id, name) = (cells[id_column].trim().to_owned(), cells[..id_column].join(", "));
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
