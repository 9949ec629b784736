//! Tests each file of a submission that could be the solution, and picks the best.

use std::cmp::Reverse;
use std::path::Path;

use netsplit_lab::teach::exercise::{Exercise, GoalResult};

use super::submissions::{Unpacked, names};
use super::tester::{Outcome, Rejection, Replay, Status, Tester, explain_unsupported, original_name};
use crate::commands::maelstrom::program::has_extension;

const MAX_CANDIDATES: usize = 32;
/// The most characters of one message, which can quote the student's output.
const MAX_MESSAGE_CHARS: usize = 500;

/// The result of a submission.
pub(super) struct Grade {
    pub best: Candidate,
    pub others: Vec<Candidate>,
    /// Files that were left out, and problems that may have affected the best candidate's result.
    pub warnings: Vec<String>,
}

/// The result of one file.
pub(super) struct Candidate {
    /// The path within the submission. It is empty if the submission has no file to test.
    pub path: String,
    /// The name that error messages use, which is relative to the folder that has all of the program's files.
    /// It is empty if no run took place.
    pub file: String,
    pub status: Status,
    /// A result for each goal, or none if no run took place.
    pub goals: Vec<GoalResult>,
    pub passed_count: usize,
    pub reason: String,
    /// The size of the JavaScript, including the files that it imports.
    code_bytes: usize,
    /// Whether this is the unchanged starter code.
    is_starter: bool,
    warnings: Vec<String>,
}

impl Candidate {
    fn tested(file: &str, outcome: Outcome, exercise: &Exercise, submission: &Unpacked) -> Self {
        let code = match &outcome.replay {
            Replay::Code(code) => Some(code),
            Replay::Recordings { .. } => None,
        };
        Self {
            path: file.to_owned(),
            file: code.map_or(file.rsplit('/').next().unwrap_or(file), |code| &*code.main).to_owned(),
            status: outcome.status,
            passed_count: outcome.passed_count(),
            reason: explain_failures(exercise, &outcome.goals, submission),
            code_bytes: code.map_or(0, |code| code.files.values().map(String::len).sum()),
            is_starter: code.is_some_and(|code| {
                code.main_source().split_whitespace().eq(exercise.starter.split_whitespace())
            }),
            goals: outcome.goals,
            warnings: outcome.warnings,
        }
    }

    fn rejected(file: &str, Rejection { status, reason }: Rejection, submission: &Unpacked) -> Self {
        let (path, reason) = (file.to_owned(), shorten(&reason, submission));
        Self {
            path,
            file: String::new(),
            status,
            goals: Vec::new(),
            passed_count: 0,
            reason,
            code_bytes: 0,
            is_starter: false,
            warnings: Vec::new(),
        }
    }
}

/// Grades a submission. `main` is a file name or `*.EXTENSION`, which limits the candidates.
pub(super) fn grade(tester: &Tester, submission: &Unpacked, main: Option<&str>) -> Grade {
    let Unpacked { root, files, problems, .. } = submission;
    let exercise = &tester.exercise;
    let selected: Vec<&String> =
        files.iter().filter(|file| main.is_none_or(|main| matches(main, file))).collect();
    let (mut files, unsupported): (Vec<_>, Vec<_>) =
        selected.into_iter().partition(|file| tester.accepts(&root.join(file)));
    files.sort_by_cached_key(|file| (name_rank(exercise, file), file.matches('/').count()));
    let mut warnings = Vec::new();
    if files.len() > MAX_CANDIDATES {
        warnings.push(format!(
            "only {MAX_CANDIDATES} of {} files were tested; select the solution with --main",
            files.len()
        ));
    }
    let test = |file: &&String| match tester.test(&root.join(file), Some(root), false) {
        Ok(outcome) => Candidate::tested(file, outcome, exercise, submission),
        Err(rejection) => Candidate::rejected(file, rejection, submission),
    };
    let mut candidates: Vec<Candidate> = files.iter().take(MAX_CANDIDATES).map(test).collect();
    // With equal scores, the file that the student meant has the most useful reason. It is larger than its libraries.
    candidates.sort_by_cached_key(|candidate| {
        let Candidate { passed_count, status, path, code_bytes, is_starter, .. } = candidate;
        (
            *status != Status::Passed,
            // A file that this computer could not test might have beaten the rest.
            *status != Status::NotGraded,
            Reverse(*passed_count),
            *status == Status::Unreadable,
            is_plain_text(path),
            *is_starter,
            name_rank(exercise, path),
            Reverse(*code_bytes),
            *status != Status::Failed,
        )
    });

    let (mut code, documents): (Vec<_>, Vec<_>) = unsupported
        .iter()
        .map(|file| explain_unsupported(&root.join(file)))
        .partition(|rejection| rejection.status == Status::CouldNotRun);
    let mut problems = problems.iter().cloned();
    let best = if !candidates.is_empty() {
        candidates.remove(0)
    } else if !code.is_empty() {
        Candidate::rejected("", code.remove(0), submission)
    } else {
        let reason =
            problems.next().or_else(|| Some(documents.first()?.reason.clone())).unwrap_or_else(|| {
                main.map_or_else(
                    || "the submission has no files".to_owned(),
                    |main| format!("no file matches --main {main}"),
                )
            });
        Candidate::rejected("", Rejection { status: Status::Unreadable, reason }, submission)
    };
    warnings.extend(best.warnings.iter().cloned().chain(problems));
    if best.status != Status::Passed {
        warnings.extend(code.into_iter().map(|rejection| rejection.reason));
    }
    let warnings = warnings.iter().map(|warning| shorten(warning, submission)).collect();
    Grade { best, others: candidates, warnings }
}

fn matches(pattern: &str, file: &str) -> bool {
    [Path::new(file), &original_name(Path::new(file))].iter().any(|path| match pattern.strip_prefix("*.") {
        Some(extension) => has_extension(path, &[extension]),
        None => path.file_name().is_some_and(|name| name.eq_ignore_ascii_case(pattern)),
    })
}

/// Lower numbers are more likely names for the solution.
fn name_rank(exercise: &Exercise, file: &str) -> usize {
    names::solution_rank(&exercise.id, file).unwrap_or(usize::MAX)
}

/// Whether a file may be a note that only quotes code.
fn is_plain_text(file: &str) -> bool {
    let name = original_name(Path::new(file));
    has_extension(&name, &["txt"]) || name.as_os_str().eq_ignore_ascii_case("readme")
}

/// Lists each distinct failure after the ids of the goals that it affects.
fn explain_failures(exercise: &Exercise, results: &[GoalResult], submission: &Unpacked) -> String {
    let mut failures: Vec<(&str, Vec<&str>)> = Vec::new();
    for (goal, result) in exercise.goals.iter().zip(results) {
        let Some(failure) = &result.failure else { continue };
        match failures.iter_mut().find(|(text, _)| *text == failure.text) {
            Some((_, goal_ids)) => goal_ids.push(&goal.id),
            None => failures.push((&failure.text, vec![&goal.id])),
        }
    }
    let reasons = failures
        .iter()
        .map(|(text, goal_ids)| format!("{}: {}", goal_ids.join(", "), shorten(text, submission)));
    reasons.collect::<Vec<_>>().join(" | ")
}

/// Fits a message into a cell. The end is kept, because that is where a traceback names the error.
fn shorten(message: &str, submission: &Unpacked) -> String {
    let mut chars: Vec<char> = submission.with_relative_paths(message).chars().collect();
    if chars.len() > MAX_MESSAGE_CHARS {
        chars.splice(MAX_MESSAGE_CHARS / 2..chars.len() - MAX_MESSAGE_CHARS / 2, ['…']);
    }
    chars.into_iter().collect()
}
