//! Reads the rows of a table that a spreadsheet has saved as CSV, or copied as text with tabs.

use csv::{ReaderBuilder, StringRecord};

/// The separators of cells. Of two that are equally frequent, the later one wins, because names have commas.
pub(crate) const SEPARATORS: [char; 3] = [',', ';', '\t'];

/// A row that is not blank.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The line on which the row starts, counted from 1.
    pub line: usize,
    pub cells: Vec<String>,
}

impl Row {
    /// Returns the number of cells that are not blank.
    pub fn filled_cells(&self) -> usize {
        self.cells.iter().filter(|cell| !cell.trim().is_empty()).count()
    }
}

/// Returns the most frequent separator in the first line that has any.
pub fn separator(text: &str) -> u8 {
    let line = text.lines().find(|line| line.contains(SEPARATORS)).unwrap_or(",");
    let most_frequent = SEPARATORS.into_iter().max_by_key(|separator| line.matches(*separator).count());
    declared_separator(text).or(most_frequent).map_or(b',', |separator| separator as u8)
}

/// Returns the separator from a first line such as `sep=;`, which is there for Excel.
fn declared_separator(text: &str) -> Option<char> {
    let (name, rest) = text.trim_start_matches('"').split_at_checked("sep=".len())?;
    rest.chars()
        .next()
        .filter(|it| name.eq_ignore_ascii_case("sep=") && (it.is_ascii_punctuation() || *it == '\t'))
}

/// Returns the rows, which may differ in length. A line that declares the separator is not a row.
pub fn rows(text: &str, separator: u8) -> impl Iterator<Item = Row> {
    let reader = ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(separator)
        .from_reader(text.as_bytes());
    let row = move |record: StringRecord| {
        let position = record.position()?;
        // A record's position is where the previous one ended, before any empty lines.
        let gap =
            text.as_bytes()[position.byte() as usize..].iter().take_while(|byte| b"\r\n".contains(byte));
        let line = position.line() as usize + gap.filter(|byte| **byte == b'\n').count();
        Some(Row { line, cells: record.iter().map(str::to_owned).collect() })
    };
    // Text in memory causes no errors.
    let rows = reader.into_records().map_while(Result::ok).filter_map(row);
    rows.skip(usize::from(declared_separator(text).is_some())).filter(|row| row.filled_cells() > 0)
}
