//! Fills the grades into the file that a learning platform exports and imports.
//!
//! [`moodle`] and [`canvas`] each turn their format into [`Slot`]s, which are then filled in the same way.

mod canvas;
mod moodle;
mod table;

use std::path::{Path, PathBuf};

use clap::Args;

use super::mark::Mark;
use super::{Platform, Student};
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
    /// The student's group, if groups hand in together.
    group: Option<String>,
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
        let Layout { slots, grade_column, feedback_column, grades, .. } = &self.layout;
        let unmatched: Vec<String> = marks
            .iter()
            .filter(|mark| !slots.iter().any(|slot| self.layout.matches(slot, &mark.student)))
            .map(|mark| describe(&mark.student.name, &mark.student.id))
            .collect();
        print_list("Submissions that match nobody in the gradebook", &unmatched);
        if unmatched.len() == marks.len() {
            return Err(Failure::with_context(self.path.display(), explain_mismatch(marks)));
        }

        let (mut unchanged, mut replaced) = (Vec::new(), Vec::new());
        for slot in slots {
            let student = describe(&slot.name, &slot.id);
            match self.layout.find_mark(slot, marks) {
                Ok((score, feedback)) => {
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
                        cells[*column] = moodle::to_html(feedback);
                    }
                }
                Err(reason) => unchanged.push(format!("{student}: {reason}")),
            }
        }
        self.claim_output()?.write(self.table.to_csv()?)?;
        print_list("Students whose rows are unchanged", &unchanged);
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
    fn matches(&self, slot: &Slot, student: &Student) -> bool {
        student.platform == Some(self.platform)
            && match &slot.group {
                Some(group) => moodle::is_group_submission(student, group, &slot.id),
                None => student.id == slot.id,
            }
    }

    /// Returns the score and the feedback for a row, or the reason why it gets none.
    fn find_mark<'a>(&self, slot: &Slot, marks: &'a [Mark]) -> Result<(f64, &'a [String]), String> {
        let mut matching = marks.iter().filter(|mark| self.matches(slot, &mark.student));
        let mark = matching.next().ok_or("no submission")?;
        if let Some(reason) = slot.lock {
            return Err(reason.to_owned());
        } else if matching.next().is_some() {
            return Err("several submissions match".to_owned());
        }
        let explain = || format!("not graded. {}", mark.feedback.join(" ").replace(char::is_control, " "));
        Ok((mark.score.ok_or_else(explain)?, &mark.feedback))
    }
}

fn explain_mismatch(marks: &[Mark]) -> &'static str {
    if marks.iter().any(|mark| mark.student.id.starts_with("anon_")) {
        "the submissions are anonymous, and Canvas imports no grades until it has revealed the students' names. \
         Enter the scores in SpeedGrader."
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
