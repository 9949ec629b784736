//! `netsplit lesson --grade`: replays the result links that students have handed in, and writes a CSV.

use std::path::{Path, PathBuf};

use netsplit_lab::catalog::redaction::shared_scenario;
use netsplit_lab::gallery;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson::{self, Attempt, FirstTryScore, Lesson, StepGrade, Submission};
use rayon::prelude::*;

use super::sheet::{Row, Status};
use super::{duplicates, reasons};
use crate::grading::links::{self, Entry};
use crate::grading::{Outputs, mark};
use crate::{Failure, input, output};

const CAVEAT: &str = "A result link proves that a solution works, not who made it. Names, first answers and \
                      whether a solution was shown are self-reported.";

/// A lesson to grade against.
struct Reference {
    /// The id of a built-in lesson, or the title of another one.
    name: String,
    document: Scenario,
    lesson: Lesson,
    /// An empty attempt, which identifies the lesson's rules.
    blank: Attempt,
}

impl Reference {
    fn new(name: String, (document, lesson): (Scenario, Lesson)) -> Self {
        let blank = Attempt::new(&document, &lesson);
        Self { name, document, lesson, blank }
    }

    fn matches(&self, submission: &Submission) -> bool {
        self.blank.has_same_rules(&submission.attempt)
    }
}

/// Grades the submissions in `paths` against the `assigned` lesson, or else against the built-in ones.
pub(super) fn run(
    assigned: Option<(Scenario, Lesson)>,
    paths: &[PathBuf],
    outputs: Outputs<'_>,
) -> Result<(), Failure> {
    paths.iter().try_for_each(|path| reject_lesson_as_submission(path))?;
    let decode =
        |link: &str| Submission::decode(link).map_err(|kind| reasons::for_broken_link(&kind).to_owned());
    let students = links::collect(paths, &outputs, decode)?;
    outputs.check()?;
    if students.is_empty() {
        return Err(Failure::bad_input("--grade: there are no files to grade"));
    }
    let assigned = assigned.map(|lesson| Reference::new(lesson.0.title.clone(), lesson));
    // Students get the lesson without its secrets, and so with other rules.
    let shared = assigned.as_ref().map(|it| shared_scenario(&it.document));
    let shared = shared
        .and_then(|it| Some(Reference::new(it.title.clone(), (it.clone(), lesson::from_scenario(&it)?))));
    let load_built_in = |id: &str| Some(Reference::new(id.to_owned(), lesson::built_in(id)?));
    let built_in: Vec<Reference> = match assigned {
        Some(_) => Vec::new(),
        None => gallery::lessons().iter().filter_map(|entry| load_built_in(entry.id)).collect(),
    };
    let grade = |entry: Entry<Submission>| {
        let shared =
            shared.as_ref().filter(|shared| entry.submission.as_ref().is_ok_and(|it| shared.matches(it)));
        (grade_entry(&entry, shared.or(assigned.as_ref()), &built_in), entry)
    };
    let (mut rows, entries): (Vec<Row>, Vec<_>) = students
        .into_par_iter()
        .filter_map(|entries| mark::best(entries.into_iter().map(grade), |(row, _)| row.score))
        .unzip();
    let matches = duplicates::same_link(&entries).into_iter().zip(duplicates::same_work(&entries));
    for (row, matches) in rows.iter_mut().zip(matches) {
        (row.same_link_as, row.same_work_as) = matches;
    }

    outputs.write_sheet(&rows)?;
    print_summary(&rows);
    if assigned.is_some() {
        warn_if_all_are_for_other_lessons(&rows, &entries);
    }
    let marks: Vec<_> = rows.iter().zip(entries).map(|(row, entry)| row.to_mark(entry.student)).collect();
    outputs.fill_in_gradebook(&marks)
}

fn print_summary(rows: &[Row]) {
    let passed = rows.iter().filter(|row| row.status == Status::Passed).count();
    eprintln!("Submissions passed: {passed} of {}.", rows.len());
    let flagged =
        rows.iter().filter(|row| !(row.same_link_as.is_empty() && row.same_work_as.is_empty())).count();
    if flagged > 0 {
        eprintln!(
            "{flagged} submissions have a result that is identical to another. See the columns same_link_as and same_work_as."
        );
    }
    if rows.iter().any(|row| row.status == Status::OtherLesson && row.score.is_none()) {
        eprintln!(
            "Some links are not for a built-in lesson. To grade them, name the lesson's file before --grade."
        );
    }
    eprintln!("{CAVEAT}");
}

/// A whole class rarely hands in the wrong lesson, so the lecturer has probably named the wrong one.
fn warn_if_all_are_for_other_lessons(rows: &[Row], entries: &[Entry<Submission>]) {
    let Some(first) = entries.iter().find_map(|entry| entry.submission.as_ref().ok()) else { return };
    if rows.iter().all(|row| matches!(row.status, Status::OtherLesson | Status::Unreadable)) {
        output::print_error_line(&format!(
            "warning: Every readable link is for another lesson or another version of it, and scores 0. Check the \
             lesson that you named before --grade. The first link is for: {}",
            first.title
        ));
    }
}

/// `--grade` takes every argument after it, so a lesson that comes last would silently be graded as a submission.
fn reject_lesson_as_submission(path: &Path) -> Result<(), Failure> {
    let name = path.to_string_lossy();
    let may_be_lesson = !path.is_file() || path.extension().is_some_and(|extension| extension == "json");
    if name != "-" && !path.is_dir() && may_be_lesson && input::load_scenario(&name).is_ok() {
        let advice = "--grade takes files and folders of result links; put the lesson before --grade";
        return Err(Failure::with_context(name, advice));
    }
    Ok(())
}

fn grade_entry(entry: &Entry<Submission>, assigned: Option<&Reference>, built_in: &[Reference]) -> Row {
    let row = Row {
        source: entry.source.clone(),
        label: entry.label.clone(),
        student_id: entry.student.id.clone(),
        student_name: entry.student.name.clone(),
        ..Row::default()
    };
    let submission = match &entry.submission {
        Ok(submission) => submission,
        Err(reason) => return Row { reason: reason.clone(), ..row },
    };
    let row =
        Row { name: submission.name.clone(), student_name: entry.student.name_or(&submission.name), ..row };
    let named = || built_in.iter().find(|reference| submission.lesson_id.as_ref() == Some(&reference.name));
    // A SCORM package contains a copy of a built-in lesson, without its id.
    let copied = || built_in.iter().find(|reference| reference.matches(submission));
    match assigned.or_else(named).or_else(copied) {
        Some(reference) => replay(row, reference, submission),
        None => Row {
            lesson: submission.title.clone(),
            status: Status::OtherLesson,
            reason: "This link was not graded, because it is not for a built-in lesson.".to_owned(),
            ..row
        },
    }
}

/// Replays a submission in the `reference` lesson, and fills in the rest of its row.
fn replay(row: Row, reference: &Reference, submission: &Submission) -> Row {
    let Reference { name, document, lesson, .. } = reference;
    let attempt = &submission.attempt;
    let grades = lesson::grade(document, lesson, attempt);
    let reason = reasons::for_steps(&grades);
    let steps_passed = grades
        .iter()
        .filter(|grade| matches!(grade, StepGrade::Completed | StepGrade::Solved { .. }))
        .count();
    // A built-in lesson may have been revised since. A result that passes under today's rules still counts.
    let passes_revision = submission.lesson_id.as_ref() == Some(name)
        && attempt.steps.len() == lesson.steps.len()
        && reason.is_empty();
    if !reference.matches(submission) && !passes_revision {
        let is_same_lesson =
            submission.title == document.title || submission.lesson_id.as_ref() == Some(name);
        let reason = reasons::for_other_lesson(&document.title, is_same_lesson);
        return Row { lesson: name.clone(), status: Status::OtherLesson, reason, score: Some(0.0), ..row };
    }

    let status = if grades.iter().any(|grade| matches!(grade, StepGrade::Failed(_))) {
        Status::Failed
    } else if reason.is_empty() {
        Status::Passed
    } else {
        Status::Incomplete
    };
    let FirstTryScore { right, questions } = attempt.first_try_score(lesson);
    let shown_steps = (1..).zip(&attempt.steps).filter(|(_, step)| step.solution_shown);
    let (faults, time) = match grades.last() {
        Some(StepGrade::Solved { faults, time }) if lesson.after.is_some() => (Some(*faults), Some(*time)),
        _ => (None, None),
    };
    Row {
        lesson: name.clone(),
        status,
        steps_passed: Some(steps_passed),
        steps: Some(grades.len()),
        right_first_try: Some(right),
        questions: Some(questions),
        solution_shown_in: shown_steps
            .map(|(number, _): (u32, _)| number.to_string())
            .collect::<Vec<_>>()
            .join(" "),
        faults,
        seconds: time.map(|ns| (ns as f64 / 1e6).round() / 1e3),
        reason,
        // For a finished lesson, this is the score that its SCORM package reports.
        score: Some(mark::fraction(steps_passed, grades.len()).min(mark::fraction(right, questions))),
        ..row
    }
}
