//! A gradebook's CSV file, which is written back with the same separator, line endings and byte order mark.

use std::path::Path;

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
        let start = input::peek(path, 3).unwrap_or_default();
        if start.starts_with(b"PK") {
            return Err(invalid(
                "this is a workbook or an archive, but --gradebook needs the platform's CSV file",
            ));
        }
        let text = input::read_text(&path.to_string_lossy())?;
        let first_line = text.lines().next().ok_or_else(|| invalid("the file is empty"))?;
        let separator = [b'\t', b';', b',']
            .into_iter()
            .max_by_key(|separator| first_line.bytes().filter(|byte| byte == separator).count())
            .unwrap_or(b',');
        let rows = parse(&text, separator).map_err(|error| {
            let line = error.position().map_or(1, csv::Position::line);
            invalid(&format!(
                "line {line} has a different number of columns than the first. Use the file as the platform exported it."
            ))
        })?;
        if rows.is_empty() {
            return Err(invalid("the file is empty"));
        }
        Ok(Self {
            rows,
            separator,
            has_crlf: text[first_line.len()..].starts_with('\r'),
            has_byte_order_mark: start == BYTE_ORDER_MARK.as_bytes(),
        })
    }

    pub(super) fn headings(&self) -> &[String] {
        &self.rows[0]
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
fn parse(text: &str, separator: u8) -> csv::Result<Vec<Vec<String>>> {
    let read = |text: &str| -> csv::Result<Vec<Vec<String>>> {
        let mut reader =
            csv::ReaderBuilder::new().has_headers(false).delimiter(separator).from_reader(text.as_bytes());
        reader.deserialize().collect()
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
