//! A gradebook's CSV file, which is written back with the same separator, line endings and byte order mark.

use std::path::Path;

use netsplit_practice::spreadsheet::{self, Row};

use crate::grading::escape_formulas;
use crate::{Failure, input};

const BYTE_ORDER_MARK: &str = "\u{feff}";

pub(super) struct Table {
    /// The first row has the headings. All rows have the same length.
    pub rows: Vec<Vec<String>>,
    pub separator: u8,
    has_crlf: bool,
    has_byte_order_mark: bool,
}

impl Table {
    pub(super) fn read(path: &Path) -> Result<Self, Failure> {
        let invalid = |reason: &str| Failure::with_context(path.display(), reason);
        let text = input::read_table(&path.to_string_lossy())?;
        let separator = spreadsheet::separator(&text);
        let mut rows = parse(&text, separator).map_err(|line| {
            invalid(&format!(
                "line {line} has a different number of columns than the heading. Use the file as the platform exported it."
            ))
        })?;
        for heading in rows.first_mut().ok_or_else(|| invalid("the file is empty"))? {
            *heading = heading.trim().to_owned();
        }
        Ok(Self {
            rows,
            separator,
            has_crlf: text.split('\n').next().is_some_and(|line| line.ends_with('\r')),
            has_byte_order_mark: input::peek(path, 3)
                .is_some_and(|start| start == BYTE_ORDER_MARK.as_bytes()),
        })
    }

    pub(super) fn headings(&self) -> &[String] {
        &self.rows[0]
    }

    /// Returns the first column that has one of these headings, in any letter case.
    pub(super) fn column(&self, headings: &[&str]) -> Option<usize> {
        let is_wanted =
            |own: &String| headings.iter().any(|heading| heading.to_lowercase() == own.to_lowercase());
        self.headings().iter().position(is_wanted)
    }

    /// Keeps only these columns, in this order.
    pub(super) fn select_columns(&mut self, columns: &[usize]) {
        for cells in &mut self.rows {
            *cells = columns.iter().map(|&column| std::mem::take(&mut cells[column])).collect();
        }
    }

    /// Whether another file starts with the same first three headings.
    pub(super) fn has_same_headings(&self, start: &[u8]) -> bool {
        let text = String::from_utf8_lossy(start);
        text.lines().next().is_some_and(|line| self.headings().iter().take(3).all(|name| line.contains(name)))
    }

    /// Returns a file with only these rows.
    pub(super) fn to_csv(&self, rows: &[usize]) -> Result<Vec<u8>, Failure> {
        let start = Vec::from(if self.has_byte_order_mark { BYTE_ORDER_MARK } else { "" });
        let terminator = if self.has_crlf { csv::Terminator::CRLF } else { csv::Terminator::Any(b'\n') };
        let mut writer =
            csv::WriterBuilder::new().delimiter(self.separator).terminator(terminator).from_writer(start);
        for &row in rows {
            writer.write_record(&self.rows[row]).map_err(|error| Failure::with_context("CSV", error))?;
        }
        writer.into_inner().map_err(|error| Failure::with_context("CSV", error))
    }
}

/// Reads standard CSV, or that of PHP's `fputcsv`, which by default does not double a quote after a backslash.
/// Fails with the line of a row that does not fit the heading.
fn parse(text: &str, separator: u8) -> Result<Vec<Vec<String>>, usize> {
    let read = |text: &str| -> Result<Vec<Vec<String>>, usize> {
        let mut rows: Vec<Row> = spreadsheet::rows(text, separator).collect();
        // A title fills fewer cells than the heading, which has at least four.
        rows.drain(..rows.iter().position(|row| row.filled_cells() >= 4).unwrap_or(0));
        match rows.iter().find(|row| row.cells.len() != rows[0].cells.len()) {
            Some(row) => Err(row.line),
            None => Ok(rows.into_iter().map(|row| row.cells).collect()),
        }
    };
    let read_php = || read(&text.replace("\\\"", "\\\"\""));
    // In standard CSV, a quote is doubled or ends its cell.
    let is_standard = text
        .split("\\\"")
        .skip(1)
        .all(|rest| rest.bytes().next().is_none_or(|next| next == separator || b"\"\r\n".contains(&next)));
    if is_standard {
        read(text).or_else(|error| read_php().map_err(|_| error))
    } else {
        read_php().or_else(|_| read(text))
    }
}

/// Escapes a cell only if a spreadsheet would evaluate it. The platform's importer must not depend on the cell.
pub(super) fn keep_as_text(cell: &mut String) {
    let has_formula = |line: &str| escape_formulas(line).chars().count() != line.chars().count();
    // Moodle writes a hyphen for a missing date.
    if cell != "-" && (cell.starts_with(['\t', '\r']) || cell.lines().any(has_formula)) {
        *cell = cell.lines().map(escape_formulas).collect::<Vec<_>>().join("\n");
    }
}
