//! Tests each file of a submission that could be the solution, and picks the best.

use std::cmp::Reverse;
use std::path::Path;

use netsplit_lab::teach::exercise::{Exercise, GoalResult};

use super::submissions::{Submission, Unpacked, names};
use super::tester::{
    Outcome, Rejection, Replay, Status, Tester, encoding_error, explain_unsupported, original_name,
};
use super::{go, online_text, reasons};
use crate::Failure;
use crate::commands::maelstrom::program::has_extension;

const MAX_CANDIDATES: usize = 32;

/// The result of a submission.
pub(super) struct Grade<'a> {
    pub submission: &'a Submission,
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
    /// Why the file did not pass, in sentences for the student.
    pub reasons: Vec<String>,
    /// For code that was never tried, as when `--process` is missing, what the lecturer can do. It may well be correct.
    pub advice: Option<String>,
    /// Whether this is online text that did not run, and so may be only a comment on a file.
    is_comment: bool,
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
            reasons: reasons::for_goals(exercise, &outcome.goals, outcome.status, submission)
                .iter()
                .map(|reason| online_text::hide_file_name(reason, file))
                .collect(),
            advice: None,
            is_comment: outcome.status == Status::CouldNotRun && online_text::is_from_page(file),
            code_bytes: code.map_or(0, |code| code.files.values().map(String::len).sum()),
            is_starter: code.is_some_and(|code| {
                code.main_source().split_whitespace().eq(exercise.starter.split_whitespace())
            }),
            goals: outcome.goals,
            warnings: outcome.warnings,
        }
    }

    fn rejected(file: &str, rejection: &Rejection, submission: &Unpacked) -> Self {
        let reason = online_text::hide_file_name(&reasons::shorten(&rejection.reason, submission), file);
        Self::without_run(file, rejection.status, reason)
    }

    /// Stands for code that was never tried. The reason is for the student, and the advice for the lecturer.
    fn untested(reason: String, advice: String) -> Self {
        Self { advice: Some(advice), ..Self::without_run("", Status::CouldNotRun, reason) }
    }

    /// Whether a test has shown how good the program is. Otherwise it gets no score.
    pub(super) fn is_tested(&self) -> bool {
        self.advice.is_none() && !matches!(self.status, Status::NotGraded | Status::Unreadable)
    }

    fn without_run(file: &str, status: Status, reason: String) -> Self {
        Self {
            path: file.to_owned(),
            file: String::new(),
            status,
            goals: Vec::new(),
            passed_count: 0,
            reasons: vec![reason],
            advice: None,
            is_comment: online_text::is_from_page(file),
            code_bytes: 0,
            is_starter: false,
            warnings: Vec::new(),
        }
    }

    /// The best candidate has the lowest rank. With equal scores, the file that the student meant has the most useful
    /// reason. Among otherwise equal files, that is taken to be the largest, because the rest are its libraries.
    pub(super) fn rank(&self, exercise: &Exercise) -> impl Ord + use<> {
        let Self { passed_count, status, path, code_bytes, is_starter, .. } = self;
        (
            *status != Status::Passed,
            // A file that was not tested might have beaten the rest.
            *status != Status::NotGraded,
            self.advice.is_none(),
            Reverse(*passed_count),
            self.is_comment,
            *status == Status::Unreadable,
            is_plain_text(path),
            *is_starter,
            name_rank(exercise, path),
            Reverse(*code_bytes),
            *status != Status::Failed,
        )
    }
}

/// Grades a submission. `main` is a file name or `*.EXTENSION`, which limits the candidates.
pub(super) fn grade<'a>(
    tester: &Tester,
    submission: &'a Submission,
    main: Option<&str>,
) -> Result<Grade<'a>, Failure> {
    let mut unpacked = submission.unpack()?;
    online_text::extract(&mut unpacked, main)?;
    let Unpacked { root, files, problems, .. } = &unpacked;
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
    let limit_warning = warnings.first().cloned();
    let test = |file: &&String| match tester.test(&root.join(file), Some(root), false) {
        Ok(outcome) => Candidate::tested(file, outcome, exercise, &unpacked),
        Err(rejection) => Candidate::rejected(file, &rejection, &unpacked),
    };
    let mut candidates: Vec<Candidate> = files.iter().take(MAX_CANDIDATES).map(test).collect();

    // The files that cannot be tested are either code in another language, or documents.
    let (code, documents): (Vec<_>, Vec<_>) = unsupported
        .iter()
        .map(|file| (file, explain_unsupported(&root.join(file))))
        // The code in a page has been extracted, so a page that is left has none.
        .partition(|(file, rejection)| {
            rejection.status == Status::CouldNotRun && !online_text::is_page(file)
        });
    // A Go file without a main function was tested along with the program that it belongs to.
    let untested = code.iter().find(|(file, _)| candidates.is_empty() || !go::is_library(&root.join(file)));
    let document =
        documents.iter().map(|(file, _)| file.as_str()).min_by_key(|file| online_text::is_page(file));
    // Whether the student uploaded a file that is not a program, as opposed to entering only online text.
    let has_unreadable_file =
        !problems.is_empty() || document.is_some_and(|file| !online_text::is_page(file));
    let mut problems = problems.iter().cloned();
    // Add a stand-in candidate if some code went untested, or if there is nothing to grade.
    if let Some((file, rejection)) = untested {
        let reason =
            format!("{file} was not tested, because the grader was not set up for this kind of file.");
        let mut advice = reasons::shorten(&rejection.reason, &unpacked);
        if online_text::is_from_page(file) {
            advice = advice.replace(&format!("The file {file}"), "The online text");
        }
        candidates.push(Candidate::untested(online_text::hide_file_name(&reason, file), advice));
    } else if let Some(warning) = limit_warning {
        let reason = format!("Only {MAX_CANDIDATES} of the {} programs were tested.", files.len());
        candidates.push(Candidate::untested(reason, format!("There are too many programs: {warning}.")));
    } else if candidates.iter().all(|candidate| has_unreadable_file && candidate.is_comment) {
        let reason = match (problems.next(), document, main) {
            (Some(problem), ..) => reasons::shorten(&reasons::for_problem(&problem), &unpacked),
            (None, Some(file), _) => match encoding_error(&root.join(file)) {
                Some(error) => reasons::for_problem(&format!("{file}: {error}")),
                None => reasons::for_document(file, &submission.path_in_download(file)),
            },
            (None, None, Some(main)) => format!("The submission has no file named {main}."),
            (None, None, None) => "The submission has no files.".to_owned(),
        };
        candidates.push(Candidate {
            is_comment: !has_unreadable_file,
            ..Candidate::without_run("", Status::Unreadable, reason)
        });
    }
    candidates.sort_by_cached_key(|candidate| candidate.rank(exercise));
    let best = candidates.remove(0);
    candidates.retain(|candidate| !candidate.path.is_empty());
    warnings.extend(best.warnings.iter().cloned().chain(problems));
    if best.status != Status::Passed {
        warnings.extend(code.into_iter().map(|(_, rejection)| rejection.reason));
    }
    let warnings = warnings.iter().map(|warning| reasons::shorten(warning, &unpacked)).collect();
    Ok(Grade { submission, best, others: candidates, warnings })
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
    online_text::is_from_page(file)
        || has_extension(&name, &["txt"])
        || name.as_os_str().eq_ignore_ascii_case("readme")
}
