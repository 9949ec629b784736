//! `netsplit practice`: shows generated problems, prints sheets, packages a set, and grades its result links.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use netsplit_practice::{Class, KINDS, Kind, Problem, ProblemSet, Sheets, Submission, Table};
use serde::Serialize;
use serde_json::{Value, json};

use crate::args::parse_site_url;
use crate::grading::links::{self, Entry};
use crate::grading::mark::{self, Mark};
use crate::grading::{GradebookArgs, Outputs, escape_formulas};
use crate::output_file::{OutputFile, OutputFolder};
use crate::{Failure, input, output};

/// The files in the folder of `practice sheets`.
const SHEETS_FILE: &str = "sheets.html";
const KEYS_FILE: &str = "keys.html";

#[derive(Subcommand)]
pub(crate) enum PracticeCommand {
    /// List the kinds of problem.
    List {
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Print a problem with its answer.
    Show {
        /// The id of a kind, from `netsplit practice list`.
        kind: String,
        /// The problem's seed.
        #[arg(long, value_name = "N", default_value = "1", allow_hyphen_values = true)]
        seed: String,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Print the problems of a sheet or a set, with their answers.
    Code {
        /// The code, such as K7Q4-2MXD-9TAB.
        code: String,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Write a different sheet for each student, and the answer keys, as HTML files to print.
    Sheets {
        /// A text file with one identifier on each line, a CSV file with a heading, or `-` for standard input.
        students: String,
        #[command(flatten)]
        set: SetArgs,
        /// Leave out the code with which a student can open the solutions. The answer keys still have it.
        ///
        /// This needs a `--seed` that the students cannot guess.
        #[arg(long, requires = "seed")]
        credit: bool,
        /// The folder for sheets.html and keys.html.
        #[arg(long, value_name = "FOLDER", default_value = "sheets")]
        out: PathBuf,
    },
    /// Print the code and the link of one set of problems for a whole class, or package it for a learning platform.
    Set {
        #[command(flatten)]
        set: SetArgs,
        /// The URL of the netsplit web app.
        #[arg(long, value_name = "ADDRESS", value_parser = parse_site_url)]
        page: Option<String>,
        /// Write a SCORM 1.2 package to this file.
        #[arg(long, value_name = "FILE", requires = "page")]
        scorm: Option<PathBuf>,
    },
    /// Grade the answers in result links again, and print one CSV row per student.
    Grade {
        /// A learning platform's download, as a folder or an archive, or files with one link on each line.
        #[arg(value_name = "PATH", required = true)]
        paths: Vec<PathBuf>,
        /// The code of the set that was assigned. A link for any other set gets no points.
        #[arg(long, value_name = "CODE")]
        set: Option<String>,
        /// Write the grades to this file instead of standard output.
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
        #[command(flatten)]
        gradebook: GradebookArgs,
    },
}

#[derive(Args)]
pub(crate) struct SetArgs {
    /// The ids of the kinds, separated by commas. The default is all of them.
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    kinds: Vec<String>,
    /// The number of problems, up to 16. The default is one of each kind, and at least four.
    #[arg(long, value_name = "N")]
    count: Option<usize>,
    /// The class's seed. Another one gives everyone other problems.
    #[arg(long, value_name = "N", default_value = "1", allow_hyphen_values = true)]
    seed: String,
}

impl From<netsplit_practice::Error> for Failure {
    fn from(error: netsplit_practice::Error) -> Self {
        Self::bad_input(output::printable(&error.to_string()))
    }
}

impl SetArgs {
    fn set(&self) -> Result<ProblemSet, Failure> {
        let mut kinds: Vec<&Kind> =
            self.kinds.iter().map(|id| Kind::find(id.trim())).collect::<Result<_, _>>()?;
        if kinds.is_empty() {
            kinds.extend(KINDS);
        }
        let count = self.count.unwrap_or(kinds.len().max(ProblemSet::DEFAULT_LENGTH));
        Ok(ProblemSet::new(&kinds, count, Problem::parse_seed(&self.seed)?)?)
    }
}

pub(crate) fn run(command: &PracticeCommand) -> Result<(), Failure> {
    match command {
        PracticeCommand::List { json: true } => {
            let entry = |kind: &Kind| json!({"id": kind.id(), "name": kind.name(), "summary": kind.summary(), "lesson": kind.lesson()});
            output::print_json(&Value::from_iter(KINDS.iter().map(entry)))
        }
        PracticeCommand::List { .. } => KINDS
            .iter()
            .try_for_each(|kind| output::print_line(&format!("{:<19}{}", kind.id(), kind.summary()))),
        PracticeCommand::Show { kind, seed, json } => {
            let problem = Problem::new(Kind::find(kind)?, Problem::parse_seed(seed)?)?;
            if *json { output::print_json(&problem.to_json()) } else { output::print(&describe(&problem)) }
        }
        PracticeCommand::Code { code, json } => {
            let problems = ProblemSet::from_code(code)?.problems()?;
            if *json {
                return output::print_json(&Value::from_iter(problems.iter().map(Problem::to_json)));
            }
            output::print(&problems.iter().map(describe).collect::<Vec<_>>().join("\n"))
        }
        PracticeCommand::Sheets { students, set, credit, out } => {
            write_sheets(students, &set.set()?, *credit, out)
        }
        PracticeCommand::Set { set, page, scorm } => {
            let (package, set) = (OutputFile::claim_optional("--scorm", scorm.as_deref())?, set.set()?);
            let (code, page) = (set.code(&set.problems()?), page.as_deref().unwrap_or_default());
            if let Some(file) = package {
                file.write(set.scorm_package(&code, page))?;
            }
            output::warn_if_local(page);
            let site = page.split(['?', '#']).next().unwrap_or_default();
            output::print_line(&format!("Code: {code}\nLink: {site}{}", ProblemSet::link(&code)))
        }
        PracticeCommand::Grade { paths, set, out, gradebook } => {
            // Otherwise, a student could earn the grade with a set of their own choice.
            if gradebook.is_given() && set.is_none() {
                return Err(Failure::bad_input(
                    "--gradebook: add --set with the code of the set that you assigned",
                ));
            }
            grade(paths, set.as_deref(), Outputs::new(out.as_deref(), gradebook)?)
        }
    }
}

fn describe(problem: &Problem) -> String {
    let (question, solution) = (problem.question(), problem.solution());
    let (name, seed) = (problem.kind().name(), problem.seed());
    let mut text =
        format!("{name}, seed {seed}: {}\n{} {}\n", question.title, question.text, question.assumption);
    text.extend(problem.tables().iter().map(format_table));
    text += "\nAnswer\n";
    for field in question.fields.iter().filter(|field| field.applies_to(&solution)) {
        let _ = writeln!(text, "  {}: {}", field.label, field.format(&solution));
    }
    for step in 0..question.step_count() {
        let _ = writeln!(text, "{}", problem.explain(&solution, step).reason);
    }
    text
}

fn format_table(table: &Table) -> String {
    let rows = || [&table.columns].into_iter().chain(&table.rows);
    let width = |column: usize| rows().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let mut text = format!("\n{}\n", table.caption);
    for row in rows() {
        let cells: Vec<String> =
            row.iter().enumerate().map(|(column, cell)| format!("{cell:<0$}", width(column))).collect();
        let _ = writeln!(text, "  {}", cells.join("  ").trim_end());
    }
    text
}

fn write_sheets(students: &str, set: &ProblemSet, is_for_credit: bool, out: &Path) -> Result<(), Failure> {
    let class = Class::new(&input::read_table(students)?, set, is_for_credit);
    let class =
        class.map_err(|error| Failure::with_context(students, output::printable(&error.to_string())))?;
    let folder = OutputFolder::claim("--out", out, [SHEETS_FILE, KEYS_FILE].map(str::to_owned))?;
    let mut sheets = Sheets::new(is_for_credit);
    for (student, set) in class.students() {
        output::print_line(&format!("{}  {}", sheets.add(student, set)?, output::printable(student)))?;
    }
    folder.write_together(&[(SHEETS_FILE, sheets.sheets_html()), (KEYS_FILE, sheets.keys_html())])?;
    output::print_error_line(&format!("Wrote {SHEETS_FILE} and {KEYS_FILE} to {}.", out.display()));
    Ok(())
}

/// One student's row of the grades. The field names are the heading.
#[derive(Serialize)]
struct Row {
    source: String,
    label: String,
    name: String,
    set: String,
    right: Option<usize>,
    problems: Option<usize>,
    /// Why the answers were not graded.
    reason: String,
    student_id: String,
    student_name: String,
    score: String,
}

/// Why a link's answers were not graded.
struct Refusal {
    reason: String,
    /// Zero for another set, or none if the answers could not be read.
    score: Option<f64>,
}

fn grade(paths: &[PathBuf], assigned: Option<&str>, outputs: Outputs<'_>) -> Result<(), Failure> {
    let assigned = assigned.map(ProblemSet::from_code).transpose()?;
    let decode = |link: &str| Submission::decode(link).map_err(|error| error.to_string());
    let students = links::collect(paths, &outputs, decode)?;
    outputs.check()?;
    if students.is_empty() {
        return Err(Failure::bad_input("no submissions found"));
    }
    let mut generated = GeneratedSets::new();
    let mut grade = |entry| grade_entry(entry, assigned.as_ref(), &mut generated);
    let (rows, marks): (Vec<Row>, Vec<Mark>) = students
        .into_iter()
        .filter_map(|entries| mark::best(entries.into_iter().map(&mut grade), |(_, mark)| mark.score))
        .unzip();
    outputs.write_sheet(&rows)?;
    outputs.fill_in_gradebook(&marks)
}

/// The problems of each set by its code, so that a class's set is generated only once.
type GeneratedSets = BTreeMap<String, Result<Vec<Problem>, String>>;

fn grade_entry(
    entry: Entry<Submission>,
    assigned: Option<&ProblemSet>,
    generated: &mut GeneratedSets,
) -> (Row, Mark) {
    let Entry { student, source, label, submission } = entry;
    let (name, set) =
        submission.as_ref().map_or(("", ""), |submission| (submission.name(), submission.code()));
    let (counts, score, reason) = match count_solved(&submission, assigned, generated) {
        Ok((right, problems)) => {
            (Some((right, problems)), Some(mark::fraction(right, problems)), String::new())
        }
        Err(Refusal { reason, score }) => (None, score, reason),
    };
    let row = Row {
        source: escape_formulas(&source),
        label: escape_formulas(&label),
        name: escape_formulas(name),
        set: escape_formulas(set),
        right: counts.map(|(right, _)| right),
        problems: counts.map(|(_, problems)| problems),
        reason: escape_formulas(&reason),
        student_id: escape_formulas(&student.id),
        student_name: escape_formulas(&student.name_or(name)),
        score: mark::percent(score),
    };
    let summary = counts.map(|(right, all)| format!("Problems solved on the first try: {right} of {all}."));
    (row, Mark { student, score, feedback: vec![summary.unwrap_or(reason)] })
}

/// Returns the numbers of solved problems and of all problems.
fn count_solved(
    submission: &Result<Submission, String>,
    assigned: Option<&ProblemSet>,
    generated: &mut GeneratedSets,
) -> Result<(usize, usize), Refusal> {
    let unreadable = |reason: String| Refusal { reason, score: None };
    let submission = submission.as_ref().map_err(|reason| unreadable(reason.clone()))?;
    let set = submission.set().map_err(|error| unreadable(error.to_string()))?;
    if assigned.is_some_and(|assigned| *assigned != set) {
        return Err(Refusal {
            reason: "This link is for another set of problems.".to_owned(),
            score: Some(0.0),
        });
    }
    let generate = || set.problems().map_err(|error| error.to_string());
    let problems = generated.entry(submission.code().to_owned()).or_insert_with(generate);
    let problems = problems.as_ref().map_err(|reason| unreadable(reason.clone()))?;
    let attempts = submission.attempts(problems);
    let solved =
        attempts.iter().zip(problems).filter(|(attempt, problem)| attempt.outcome(problem) == Some(true));
    Ok((solved.count(), problems.len()))
}
