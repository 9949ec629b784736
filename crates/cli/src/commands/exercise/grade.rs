//! `netsplit exercise grade`: checks every submission in a folder or an archive, and writes a CSV.

use std::path::{Path, PathBuf};

use clap::Args;
use netsplit_lab::teach::exercise::{Exercise, GoalStatus};

use super::ExerciseArg;
use super::candidates::{self, Candidate, Grade};
use super::processes::ProcessArgs;
use super::submissions::{self, ReadOptions, Submission};
use super::tester::{Status, Tester};
use crate::grading::mark::{self, Mark};
use crate::grading::{GradebookArgs, Outputs, escape_formulas, group_by_student};
use crate::progress::Progress;
use crate::{Failure, interrupt, output};

/// The most warnings that one row lists.
const MAX_WARNINGS: usize = 5;

#[derive(Args)]
pub(crate) struct GradeArgs {
    #[command(flatten)]
    exercise: ExerciseArg,
    /// A learning platform's download: a folder, a .zip or a .tar.gz with a file, a folder or an archive per student.
    submissions: PathBuf,
    /// Write the grades to this file instead of standard output.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Test only the files with this name, such as main.go or "*.py". By default, every program in a submission is
    /// tested, and the best one counts.
    #[arg(long, value_name = "NAME", value_parser = parse_main)]
    main: Option<String>,
    #[command(flatten)]
    gradebook: GradebookArgs,
    #[command(flatten)]
    processes: ProcessArgs,
}

fn parse_main(pattern: &str) -> Result<String, &'static str> {
    let name = pattern.strip_prefix("*.").unwrap_or(pattern);
    if name.is_empty() || name.contains(['*', '?', '/', '\\']) {
        return Err("expected a file name without a folder, or *.EXTENSION");
    }
    Ok(pattern.to_owned())
}

pub(super) fn run(args: &GradeArgs) -> Result<(), Failure> {
    let tester = Tester::new(args.exercise.load()?, &args.processes)?;
    if tester.has_command() && args.main.is_none() {
        return Err(Failure::bad_input(
            "--command: add --main to say which files it runs, as in --main main.go",
        ));
    }
    let exercise = &tester.exercise;
    let outputs = Outputs::new(args.out.as_deref(), &args.gradebook)?;
    let submissions =
        collect(&args.submissions, &ReadOptions { exercise_id: &exercise.id, ..outputs.read_options() })?;
    outputs.check()?;

    // A student's file and online text count as one submission, as they do in the summary.
    let students = group_by_student(&submissions, |submission| &submission.student);
    let progress = Progress::counting(students.len() as u64, "submissions");
    let grade = |submission| candidates::grade(&tester, submission, args.main.as_deref());
    let grades = progress.display_during(|| {
        tester.for_each_submission(&students, |parts| {
            progress.track_seed(|_| parts.iter().copied().map(grade).collect::<Result<Vec<_>, _>>())
        })
    });
    // Ctrl-C deletes files that are still being tested, which makes their grades wrong.
    interrupt::exit_if_pending();
    let mut grades: Vec<Grade<'_>> = grades?.into_iter().flatten().collect();
    warn_about_classes(&mut grades);
    let grades: Vec<Grade<'_>> = group_by_student(grades, |grade| &grade.submission.student)
        .into_iter()
        .map(|grades| merge(exercise, grades))
        .collect();

    let mut rows = vec![headings(exercise)];
    rows.extend(grades.iter().map(|grade| row(exercise, grade)));
    outputs.write_sheet(&rows)?;
    print_summary(&grades);
    outputs.fill_in_gradebook(&grades.iter().map(|grade| to_mark(exercise, grade)).collect::<Vec<_>>())?;
    ensure_all_graded(&grades)
}

fn collect(path: &Path, options: &ReadOptions<'_>) -> Result<Vec<Submission>, Failure> {
    match submissions::collect(path, options) {
        Ok(submissions) if submissions.is_empty() => {
            Err(Failure::with_context(path.display(), "there are no submissions in it"))
        }
        Err(Failure::BadInput(reason)) if path.is_file() => Err(Failure::BadInput(format!(
            "{reason}. Name a folder or an archive of submissions, or use `netsplit exercise check` for one file."
        ))),
        result => result,
    }
}

/// Keeps the best of a student's submissions, and lists the programs in the others among its other files.
fn merge<'a>(exercise: &Exercise, mut grades: Vec<Grade<'a>>) -> Grade<'a> {
    grades.sort_by_cached_key(|grade| grade.best.rank(exercise));
    let mut merged = grades.remove(0);
    for Grade { submission, best, others, warnings } in grades {
        let programs = [best].into_iter().chain(others).filter(|candidate| !candidate.path.is_empty());
        for mut candidate in programs {
            candidate.path = submission.path_in_download(&candidate.path);
            merged.others.push(candidate);
        }
        merged.warnings.extend(warnings);
    }
    merged
}

fn score(exercise: &Exercise, best: &Candidate) -> Option<f64> {
    best.is_tested().then(|| mark::fraction(best.passed_count, exercise.goals.len()))
}

fn to_mark(exercise: &Exercise, Grade { submission, best, .. }: &Grade<'_>) -> Mark {
    let summary = format!("Goals met: {} of {}.", best.passed_count, exercise.goals.len());
    let feedback = match &best.advice {
        Some(advice) => vec![advice.clone()],
        None if best.is_tested() => [vec![summary], best.reasons.clone()].concat(),
        None => best.reasons.clone(),
    };
    Mark { student: submission.student.clone(), score: score(exercise, best), feedback }
}

fn ensure_all_graded(grades: &[Grade<'_>]) -> Result<(), Failure> {
    let ungraded: Vec<_> = grades.iter().filter(|grade| grade.best.status == Status::NotGraded).collect();
    let Some(first) = ungraded.first() else { return Ok(()) };
    Err(Failure::Host(format!(
        "Not graded: {} of {}. Fix this problem on your computer, and grade again:\n{}",
        ungraded.len(),
        grades.len(),
        first.best.reasons.join(" ")
    )))
}

fn print_summary(grades: &[Grade<'_>]) {
    let [passed, failed, unreadable, not_run] =
        [Status::Passed, Status::Failed, Status::Unreadable, Status::CouldNotRun]
            .map(|status| grades.iter().filter(|grade| grade.best.status == status).count());
    eprintln!(
        "Submissions: {passed} passed, {failed} failed, {unreadable} unreadable, {not_run} could not be run."
    );
    if grades.iter().any(|grade| grade.best.advice.is_some()) {
        eprintln!(
            "Some students have no score, because a program of theirs was not tested. Python and Go need --process. \
             For other files, see the \"warnings\" column of the grades."
        );
    }
}

/// Warns about each submission that may be a whole class, in its row and on standard error.
fn warn_about_classes(grades: &mut [Grade<'_>]) {
    let readable_count = grades.iter().filter(|grade| grade.best.status != Status::Unreadable).count();
    for grade in grades.iter_mut().filter(|grade| !grade.others.is_empty()) {
        let submission = grade.submission;
        let names = grade.others.iter().chain([&grade.best]).flat_map(|candidate| candidate.path.split('/'));
        let file_name = |candidate: &Candidate| candidate.path.rsplit('/').next().map(str::to_owned);
        let namesakes =
            grade.others.iter().filter(|other| file_name(other) == file_name(&grade.best)).count();
        // A real class has more students than any of them has programs, and few students keep three copies of a file.
        let has_too_many_programs = grade.others.len() >= readable_count || namesakes >= 2;
        if (has_too_many_programs && !submission.has_prefix())
            || submissions::names::has_several_students(names)
        {
            let warning = format!(
                "\"{}\" was graded as one student's work. If it contains the whole class, pass its path instead.",
                submission.name_of(&grade.best.path)
            );
            output::print_error_line(&format!("note: {warning}"));
            grade.warnings.insert(0, warning);
        }
    }
}

fn headings(exercise: &Exercise) -> Vec<String> {
    let mut cells = Vec::from(["submission", "file", "status", "goals_passed", "goals"].map(String::from));
    for goal in &exercise.goals {
        cells.push(format!("{}.passed", goal.id));
        if goal.mark.is_some() {
            cells.push(format!("{}.value", goal.id));
        }
    }
    cells.extend(
        ["reason", "path", "other_files", "warnings", "student_id", "student_name", "score"]
            .map(String::from),
    );
    cells
}

fn row(exercise: &Exercise, Grade { submission, best, others, warnings }: &Grade<'_>) -> Vec<String> {
    let goal_count = exercise.goals.len();
    let count_cell =
        |count: usize| if best.status == Status::NotGraded { String::new() } else { count.to_string() };
    let mut cells = vec![
        submission.name_of(&best.path),
        submission.with_prefix(&best.file),
        best.status.id().to_owned(),
        count_cell(best.passed_count),
        goal_count.to_string(),
    ];
    for (index, goal) in exercise.goals.iter().enumerate() {
        let result = best.goals.get(index);
        cells.push(count_cell(result.is_some_and(|result| result.status == GoalStatus::Passed).into()));
        // Four decimals, because spreadsheets in many locales would read 23.800 as a whole number.
        let value = result.and_then(|result| result.value).map(|value| format!("{value:.4}"));
        if goal.mark.is_some() {
            cells.push(value.unwrap_or_default());
        }
    }
    let describe = |other: &Candidate| match other.status {
        Status::Passed | Status::Failed => {
            format!("{}: {} of {goal_count}", submission.with_prefix(&other.path), other.passed_count)
        }
        status => format!("{}: {}", submission.with_prefix(&other.path), status.id()),
    };
    cells.push(best.reasons.join(" "));
    cells.push(submission.with_prefix(&best.path));
    cells.push(others.iter().map(describe).collect::<Vec<_>>().join(" | "));
    cells.push(warnings[..warnings.len().min(MAX_WARNINGS)].join(" | "));
    cells.extend([submission.student.id.clone(), submission.student.name.clone()]);
    cells.push(mark::percent(score(exercise, best)));
    cells.iter().map(|cell| escape_formulas(cell)).collect()
}
