//! Shared code for grading lessons and exercises: listing submitted files, and writing CSV for spreadsheets.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use serde::Serialize;

use crate::output_file::OutputFile;
use crate::{Failure, input, output};

/// The first two column headings of an exercise's grade sheet and of a lesson's.
const SHEET_HEADINGS: [[&str; 2]; 2] = [["submission", "file"], ["source", "label"]];

/// Whether a file holds the grades of an earlier run. No other file among the submissions may be overwritten.
pub(crate) fn is_grade_sheet(path: &Path) -> bool {
    let Some(start) = input::peek(path, 64) else { return false };
    // A spreadsheet may have saved the file with quotes or another separator.
    let text = String::from_utf8_lossy(&start);
    let words: Vec<&str> = text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty()).collect();
    SHEET_HEADINGS.iter().any(|headings| words.starts_with(headings))
        || (start.is_empty() && path.extension().is_some_and(|extension| extension == "csv"))
}

/// Whether a file or folder is hidden, or is the metadata that macOS adds to archives.
fn is_hidden(name: &OsStr) -> bool {
    name.to_string_lossy().starts_with('.') || name == "__MACOSX"
}

/// Lists the files in a folder and its subfolders, sorted by path, without hidden ones.
pub(crate) fn files_in(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let children = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let mut files = Vec::new();
    for child in children.map_err(|error| format!("{}: {error}", folder.display()))? {
        if is_hidden(&child.file_name()) {
            continue;
        }
        // `file_type` does not follow symbolic links, so a cycle of folders is never entered.
        if child.file_type().is_ok_and(|kind| kind.is_dir()) {
            files.extend(files_in(&child.path())?);
        } else if child.path().is_file() {
            files.push(child.path());
        }
    }
    files.sort();
    Ok(files)
}

/// Writes CSV to `out`, or else to standard output. If the rows are structs, their field names are the heading.
pub(crate) fn write_csv(rows: &[impl Serialize], out: Option<OutputFile>) -> Result<(), Failure> {
    let mut bytes = Vec::new();
    let mut writer = csv::Writer::from_writer(&mut bytes);
    rows.iter()
        .try_for_each(|row| writer.serialize(row))
        .map_err(|error| Failure::with_context("CSV", error))?;
    // Dropping the writer flushes it.
    drop(writer);
    let csv = String::from_utf8_lossy(&bytes);
    match out {
        // Without a byte order mark, Excel misreads names that are not ASCII.
        Some(file) => file.write(format!("\u{feff}{csv}")),
        None => output::print(&csv),
    }
}

/// Puts an apostrophe before anything that a spreadsheet would evaluate, and replaces control characters.
///
/// Spreadsheets in many locales split lines at semicolons, so text after one may start a cell too.
pub(crate) fn escape_formulas(text: &str) -> String {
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
