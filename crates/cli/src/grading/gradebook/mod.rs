//! Fills the grades into the file that a learning platform exports and imports.
//!
//! [`moodle`] and [`canvas`] each turn their format into [`Slot`]s, which are then filled in the same way. The copy has
//! only the rows that got a grade, because importing any other row would undo what was entered since the export.

mod canvas;
mod moodle;
mod table;

use std::path::{Path, PathBuf};

use clap::Args;

use super::Platform;
use super::mark::Mark;
use crate::output_file::OutputFile;
use crate::{Failure, input, output};
use table::Table;

#[derive(Args)]
pub(crate) struct GradebookArgs {
    /// Moodle's grading worksheet or Canvas's gradebook export. The grades are filled into a copy, which the platform
    /// can import.
    #[arg(long, value_name = "FILE")]
    gradebook: Option<PathBuf>,
    /// Where to write the filled-in copy. By default, it is next to the gradebook, and its name ends in -graded.csv.
    #[arg(long, value_name = "FILE", requires = "gradebook")]
    gradebook_out: Option<PathBuf>,
    /// The title or the number of the assignment to fill in, if Canvas's gradebook has several.
    #[arg(long, value_name = "NAME", requires = "gradebook")]
    assignment: Option<String>,
}

impl GradebookArgs {
    pub(crate) fn is_given(&self) -> bool {
        self.gradebook.is_some()
    }

    /// Reads the gradebook, if there is one.
    pub(super) fn open(&self) -> Result<Option<Gradebook>, Failure> {
        let Some(path) = &self.gradebook else { return Ok(None) };
        let mut table = Table::read(path)?;
        let layout = if canvas::is_gradebook(&table) {
            canvas::layout(&mut table, self.assignment.as_deref())
        } else {
            moodle::layout(&mut table)
        };
        let layout = layout.map_err(|reason| Failure::with_context(path.display(), reason))?;
        let stem = path.file_stem().unwrap_or_default().to_string_lossy();
        let out =
            self.gradebook_out.clone().unwrap_or_else(|| path.with_file_name(format!("{stem}-graded.csv")));
        Ok(Some(Gradebook { path: path.clone(), out, table, layout }))
    }
}

/// Where a gradebook keeps its students and their grades.
struct Layout {
    platform: Platform,
    /// The rows that the importer needs before the students.
    heading_rows: Vec<usize>,
    grade_column: usize,
    feedback_column: Option<usize>,
    grades: Grades,
    slots: Vec<Slot>,
}

/// One student's row.
struct Slot {
    row: usize,
    id: String,
    name: String,
    /// Why the row must stay as it is.
    lock: Option<&'static str>,
}

/// The grades that an assignment accepts.
enum Grades {
    Points {
        maximum: f64,
        has_decimal_comma: bool,
    },
    /// The items of a scale, from the lowest to the highest.
    Scale(Vec<String>),
}

impl Grades {
    /// Reads a positive maximum, such as `100`, `10,00` or `1,000.00`. The last separator is the decimal one.
    fn points(cell: &str) -> Option<Self> {
        let (whole, decimals) = cell.trim().rsplit_once(['.', ',']).unwrap_or((cell.trim(), ""));
        let digits = format!("{}.{decimals}", whole.replace(['.', ',', ' ', '\u{a0}', '\u{202f}'], ""));
        let has_decimal_comma = cell.rfind(',') > cell.rfind('.');
        let maximum = digits.parse().ok().filter(|maximum| *maximum > 0.0)?;
        Some(Self::Points { maximum, has_decimal_comma })
    }

    fn format(&self, score: f64) -> String {
        match self {
            Self::Points { maximum, has_decimal_comma } => {
                format!("{:.2}", score * maximum).replace('.', if *has_decimal_comma { "," } else { "." })
            }
            // The addend keeps a product that is slightly too small in binary from dropping by one item.
            Self::Scale(items) => items[(score * (items.len() - 1) as f64 + 1e-9) as usize].clone(),
        }
    }
}

pub(super) struct Gradebook {
    path: PathBuf,
    out: PathBuf,
    table: Table,
    layout: Layout,
}

impl Gradebook {
    pub(super) fn is_canvas(&self) -> bool {
        self.layout.platform == Platform::Canvas
    }

    /// The gradebook, and its copy from an earlier run. They may be in the folder of submissions.
    pub(super) fn own_files(&self) -> impl Iterator<Item = &Path> {
        let is_copy = input::peek(&self.out, 4096).is_some_and(|start| self.table.has_same_headings(&start));
        [&*self.path].into_iter().chain(is_copy.then_some(&*self.out))
    }

    pub(super) fn claim_output(&self) -> Result<OutputFile, Failure> {
        OutputFile::claim("--gradebook-out", &self.out)
    }

    /// Writes the filled-in copy, and lists on standard error everyone who got no grade or had one before.
    pub(super) fn fill_in(mut self, marks: &[Mark]) -> Result<(), Failure> {
        let refuse = |reason: &str| Failure::with_context(self.path.display(), reason);
        let Layout { platform, slots, grade_column, feedback_column, grades, heading_rows } = &self.layout;
        let own_marks: Vec<&Mark> =
            marks.iter().filter(|mark| mark.student.platform == Some(*platform)).collect();
        // For each slot, the marks that belong to it.
        let matches: Vec<Vec<&Mark>> = if self.is_canvas() {
            let with_id =
                |slot: &Slot| own_marks.iter().copied().filter(|it| it.student.id == slot.id).collect();
            slots.iter().map(with_id).collect()
        } else {
            moodle::match_marks(&self.table, &self.layout, &own_marks).map_err(|reason| refuse(&reason))?
        };
        let unmatched: Vec<String> = marks
            .iter()
            .filter(|mark| !matches.iter().flatten().any(|matched| std::ptr::eq(*matched, *mark)))
            .map(|mark| describe(&mark.student.name, &mark.student.id))
            .collect();
        print_list("Submissions that match nobody in the gradebook", &unmatched);
        if unmatched.len() == marks.len() {
            return Err(refuse(explain_mismatch(marks)));
        }

        let (mut rows, mut unchanged, mut replaced) = (heading_rows.clone(), Vec::new(), Vec::new());
        for (slot, matching) in slots.iter().zip(&matches) {
            let student = describe(&slot.name, &slot.id);
            match self.layout.find_mark(slot, matching) {
                Ok((score, feedback)) => {
                    rows.push(slot.row);
                    let cells = &mut self.table.rows[slot.row];
                    let earlier = std::mem::replace(&mut cells[*grade_column], grades.format(score));
                    if !earlier.trim().is_empty() {
                        replaced.push(format!(
                            "{student}: was {}, is now {}",
                            earlier.trim(),
                            cells[*grade_column]
                        ));
                    }
                    if let Some(column) = feedback_column {
                        moodle::add_feedback(&mut cells[*column], feedback);
                    }
                }
                Err(reason) => unchanged.push(format!("{student}: {reason}")),
            }
        }
        self.claim_output()?.write(self.table.to_csv(&rows)?)?;
        print_list("Students who get no grade", &unchanged);
        print_list("Students whose earlier grades are replaced", &replaced);
        output::print_error_line(&format!(
            "Wrote {}. Grades filled in: {} of {}. Earlier grades replaced: {}.",
            self.out.display(),
            slots.len() - unchanged.len(),
            slots.len(),
            replaced.len()
        ));
        Ok(())
    }
}

impl Layout {
    /// Returns the score and the feedback for a row, or the reason why it gets none.
    fn find_mark<'a>(&self, slot: &Slot, matching: &[&'a Mark]) -> Result<(f64, &'a [String]), String> {
        let mark = *matching.first().ok_or("no submission")?;
        let other =
            self.slots.iter().find(|it| it.id != slot.id && mark.student.possible_ids.contains(&it.id));
        if let Some(reason) = slot.lock {
            return Err(reason.to_owned());
        } else if matching.len() > 1 {
            return Err("several submissions match".to_owned());
        } else if let Some(other) = other {
            return Err(format!("the file's name also has the ID of {}", describe(&other.name, &other.id)));
        }
        let explain = || format!("not graded. {}", mark.feedback.join(" ").replace(char::is_control, " "));
        Ok((mark.score.ok_or_else(explain)?, &mark.feedback))
    }
}

fn explain_mismatch(marks: &[Mark]) -> &'static str {
    if marks.iter().any(|mark| mark.student.id.starts_with("anon_")) {
        "the submissions are anonymous, and Canvas imports no grades until it has revealed the students' names. \
         Enter the scores in SpeedGrader."
    } else if marks.iter().any(|mark| mark.student.platform == Some(Platform::Moodle)) {
        "no submission has the number and the name of a student in this worksheet, and no column has their names as \
         groups. Download both files from the same assignment, and keep their names and columns."
    } else {
        "none of the submissions belongs to a student in this gradebook. Download both files from the same \
         assignment, and do not rename the submissions."
    }
}

fn describe(name: &str, id: &str) -> String {
    if name.is_empty() { id.to_owned() } else { format!("{name} ({id})") }
}

fn print_list(title: &str, lines: &[String]) {
    if !lines.is_empty() {
        output::print_error_line(&format!("{title}:\n  {}", lines.join("\n  ")));
    }
}
