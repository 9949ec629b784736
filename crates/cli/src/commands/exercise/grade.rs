//! `netsplit exercise grade`: checks every submission in a folder, and writes a CSV.

use std::path::PathBuf;

use clap::Args;
use netsplit_lab::teach::exercise::{Exercise, GoalResult, GoalStatus};
use rayon::prelude::*;

use super::check::{check, count_passed, ensure_runnable};
use super::submissions::{self, Submission};
use super::{ExerciseArg, file_name};
use crate::Failure;
use crate::grading::{escape_formulas, write_csv};
use crate::progress::Progress;

/// The most characters of one failure's text, which can quote the student's output.
const MAX_REASON_CHARS: usize = 500;

#[derive(Args)]
pub(crate) struct GradeArgs {
    #[command(flatten)]
    exercise: ExerciseArg,
    /// A folder with one `.js` file or one subfolder per student.
    folder: PathBuf,
    /// Write the grades to this file instead of standard output.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

pub(super) fn run(args: &GradeArgs) -> Result<(), Failure> {
    let exercise = args.exercise.load()?;
    let submissions = submissions::collect(&args.folder, &file_name(&exercise), args.out.as_deref())?;
    if submissions.is_empty() {
        return Err(Failure::with_context(args.folder.display(), "there are no submissions in this folder"));
    }
    ensure_runnable(&exercise)?;
    if let Some(path) = &args.out {
        // Grading can take minutes, so find out now whether the file is writable.
        let opened = std::fs::File::options().create(true).append(true).open(path);
        opened.map_err(|error| Failure::with_context(path.display(), error))?;
    }

    let readable_count = submissions.iter().filter(|submission| submission.code.is_ok()).count();
    let progress = Progress::new((readable_count * exercise.runs.len()) as u64);
    let grade = |submission: &Submission| match &submission.code {
        Ok(code) => check(&exercise, code, &progress),
        Err(_) => Vec::new(),
    };
    let grades: Vec<Vec<GoalResult>> =
        progress.display_during(|| submissions.par_iter().map(grade).collect());

    let mut rows = vec![headings(&exercise)];
    rows.extend(
        submissions.iter().zip(&grades).map(|(submission, results)| row(&exercise, submission, results)),
    );
    write_csv(&rows, args.out.as_deref())?;
    let passed_count = grades.iter().filter(|results| count_passed(results) == exercise.goals.len()).count();
    let (failed_count, unreadable_count) =
        (readable_count - passed_count, submissions.len() - readable_count);
    eprintln!("Submissions: {passed_count} passed, {failed_count} failed, {unreadable_count} unreadable.");
    Ok(())
}

fn headings(exercise: &Exercise) -> Vec<String> {
    let mut cells = Vec::from(["submission", "file", "status", "goals_passed", "goals"].map(String::from));
    for goal in &exercise.goals {
        cells.push(format!("{}.passed", goal.id));
        cells.extend(goal.mark.map(|_| format!("{}.value", goal.id)));
    }
    cells.push("reason".to_owned());
    cells
}

/// `results` is empty if the submission is unreadable.
fn row(exercise: &Exercise, submission: &Submission, results: &[GoalResult]) -> Vec<String> {
    let (passed_count, goal_count) = (count_passed(results), exercise.goals.len());
    let (file, status, reason) = match &submission.code {
        Err(reason) => ("", "unreadable", shorten(reason)),
        Ok(code) if passed_count == goal_count => (&*code.main, "passed", String::new()),
        Ok(code) => (&*code.main, "failed", explain_failures(exercise, results)),
    };
    let mut cells = vec![
        submission.name.clone(),
        file.to_owned(),
        status.to_owned(),
        passed_count.to_string(),
        goal_count.to_string(),
    ];
    for (index, goal) in exercise.goals.iter().enumerate() {
        let result = results.get(index);
        cells.push(u8::from(result.is_some_and(|result| result.status == GoalStatus::Passed)).to_string());
        // Four decimals, because spreadsheets in many locales would read 23.800 as a whole number.
        let value = result.and_then(|result| result.value).map(|value| format!("{value:.4}"));
        cells.extend(goal.mark.map(|_| value.unwrap_or_default()));
    }
    cells.push(reason);
    cells.iter().map(|cell| escape_formulas(cell)).collect()
}

/// Lists each distinct failure after the ids of the goals that it affects.
fn explain_failures(exercise: &Exercise, results: &[GoalResult]) -> String {
    let mut failures: Vec<(&str, Vec<&str>)> = Vec::new();
    for (goal, result) in exercise.goals.iter().zip(results) {
        let Some(failure) = &result.failure else { continue };
        match failures.iter_mut().find(|(text, _)| *text == failure.text) {
            Some((_, goal_ids)) => goal_ids.push(&goal.id),
            None => failures.push((&failure.text, vec![&goal.id])),
        }
    }
    let reasons =
        failures.iter().map(|(text, goal_ids)| format!("{}: {}", goal_ids.join(", "), shorten(text)));
    reasons.collect::<Vec<_>>().join(" | ")
}

fn shorten(text: &str) -> String {
    match text.char_indices().nth(MAX_REASON_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
