//! What the grading of lessons, practice sets and exercises shares.
//!
//! [`submissions`] reads a learning platform's download, and [`links`] finds the result links in it. [`Outputs`] writes
//! the grade sheet, and fills the [`Mark`]s into the platform's [`gradebook`].

mod gradebook;
pub(crate) mod links;
pub(crate) mod mark;
mod scan;
mod student;
pub(crate) mod submissions;

pub(crate) use netsplit_lab::present::export::csv::escape_formulas;
use std::path::Path;

use serde::Serialize;

use crate::output_file::OutputFile;
use crate::{Failure, input, output};
use gradebook::Gradebook;
pub(crate) use gradebook::GradebookArgs;
use mark::Mark;
use student::Platform;
pub(crate) use student::{Student, group_by_student};
use submissions::ReadOptions;

/// The first two column headings of an exercise's grade sheet and of a lesson's.
const SHEET_HEADINGS: [[&str; 2]; 2] = [["submission", "file"], ["source", "label"]];

/// The files that a grading command writes: its own grade sheet, and the platform's gradebook.
pub(crate) struct Outputs<'a> {
    sheet: Option<&'a Path>,
    gradebook: Option<Gradebook>,
}

impl<'a> Outputs<'a> {
    /// Reads the gradebook, so that a wrong file is refused before any long work.
    pub(crate) fn new(sheet: Option<&'a Path>, gradebook: &GradebookArgs) -> Result<Self, Failure> {
        Ok(Self { sheet, gradebook: gradebook.open()? })
    }

    /// Says which files are not submissions, and what the gradebook reveals about the download.
    pub(crate) fn read_options(&self) -> ReadOptions<'_> {
        let earlier_sheet = self.sheet.filter(|path| is_grade_sheet(path));
        ReadOptions {
            excluded: self.gradebook.iter().flat_map(Gradebook::own_files).chain(earlier_sheet).collect(),
            is_canvas: self.gradebook.as_ref().is_some_and(Gradebook::is_canvas),
            ..ReadOptions::default()
        }
    }

    /// Fails if an output would overwrite an input or the other output. Call this after listing the submissions.
    pub(crate) fn check(&self) -> Result<(), Failure> {
        OutputFile::claim_optional("--out", self.sheet)?;
        self.gradebook.iter().try_for_each(|gradebook| gradebook.claim_output().map(drop))
    }

    pub(crate) fn write_sheet(&self, rows: &[impl Serialize]) -> Result<(), Failure> {
        write_csv(rows, OutputFile::claim_optional("--out", self.sheet)?)
    }

    pub(crate) fn fill_in_gradebook(self, marks: &[Mark]) -> Result<(), Failure> {
        self.gradebook.map_or(Ok(()), |gradebook| gradebook.fill_in(marks))
    }
}

/// Whether a file holds the grades of an earlier run. No other file among the submissions may be overwritten.
fn is_grade_sheet(path: &Path) -> bool {
    let Some(start) = input::peek(path, 64) else { return false };
    // A spreadsheet may have saved the file with quotes or another separator.
    let text = String::from_utf8_lossy(&start);
    let words: Vec<&str> = text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty()).collect();
    SHEET_HEADINGS.iter().any(|headings| words.starts_with(headings))
        || (start.is_empty() && path.extension().is_some_and(|extension| extension == "csv"))
}

/// Writes CSV to `out`, or else to standard output. If the rows are structs, their field names are the heading.
fn write_csv(rows: &[impl Serialize], out: Option<OutputFile>) -> Result<(), Failure> {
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
