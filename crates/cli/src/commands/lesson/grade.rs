//! `netsplit lesson --grade`: replays the result links that students have handed in, and writes a CSV.

use std::path::{Path, PathBuf};

use netsplit_lab::gallery;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson::{self, Attempt, Lesson, StepGrade, Submission};
use rayon::prelude::*;

use super::duplicates;
use super::sheet::{Row, Status};
use super::submissions::{self, Entry};
use crate::output_file::OutputFile;
use crate::{Failure, grading, input};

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
    out: Option<&Path>,
) -> Result<(), Failure> {
    let earlier_grades = out.filter(|path| grading::is_grade_sheet(path));
    let mut entries = Vec::new();
    for path in paths {
        reject_lesson_as_submission(path)?;
        entries.extend(submissions::collect(path, earlier_grades, submissions::decode)?);
    }
    let out = OutputFile::claim_optional("--out", out)?;
    if entries.is_empty() {
        return Err(Failure::bad_input("--grade: there are no files to grade"));
    }
    let assigned = assigned.map(|lesson| Reference::new(lesson.0.title.clone(), lesson));
    let built_in_ids = gallery::lessons().iter().map(|entry| entry.id).filter(|_| assigned.is_none());
    let built_in: Vec<Reference> =
        built_in_ids.filter_map(|id| Some(Reference::new(id.to_owned(), lesson::built_in(id)?))).collect();
    let (same_links, same_work) = (duplicates::same_link(&entries), duplicates::same_work(&entries));
    let grade = |(entry, same_link_as, same_work_as)| Row {
        same_link_as,
        same_work_as,
        ..grade_entry(entry, assigned.as_ref(), &built_in)
    };
    let rows: Vec<Row> = (entries, same_links, same_work).into_par_iter().map(grade).collect();

    grading::write_csv(&rows, out)?;
    let passed = rows.iter().filter(|row| row.status == Status::Passed).count();
    eprintln!("Submissions passed: {passed} of {}.", rows.len());
    let flagged =
        rows.iter().filter(|row| !(row.same_link_as.is_empty() && row.same_work_as.is_empty())).count();
    if flagged > 0 {
        eprintln!(
            "{flagged} submissions have a result that is identical to another. See the columns same_link_as and same_work_as."
        );
    }
    eprintln!("{CAVEAT}");
    Ok(())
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

fn grade_entry(entry: Entry, assigned: Option<&Reference>, built_in: &[Reference]) -> Row {
    let row = Row { source: entry.source, label: entry.label, ..Row::default() };
    let submission = match entry.submission {
        Ok(submission) => submission,
        Err(reason) => return Row { reason, ..row },
    };
    let row = Row { name: submission.name.clone(), ..row };
    let named = || built_in.iter().find(|reference| submission.lesson_id.as_ref() == Some(&reference.name));
    // A SCORM package contains a copy of a built-in lesson, without its id.
    let copied = || built_in.iter().find(|reference| reference.matches(&submission));
    match assigned.or_else(named).or_else(copied) {
        Some(reference) => replay(row, reference, &submission),
        None => Row {
            lesson: submission.title,
            status: Status::OtherLesson,
            reason: "not a built-in lesson; to grade it, name its file before --grade".to_owned(),
            ..row
        },
    }
}

/// Replays a submission in the `reference` lesson, and fills in the rest of its row.
fn replay(row: Row, reference: &Reference, submission: &Submission) -> Row {
    let Reference { name, document, lesson, .. } = reference;
    let attempt = &submission.attempt;
    let grades = lesson::grade(document, lesson, attempt);
    let mut reasons: Vec<String> = (1..)
        .zip(&grades)
        .filter_map(|(number, grade)| Some(format!("step {number}: {}", problem(grade)?)))
        .collect();
    // A built-in lesson may have been revised since. A result that passes under today's rules still counts.
    let passes_revision = submission.lesson_id.as_ref() == Some(name)
        && attempt.steps.len() == lesson.steps.len()
        && reasons.is_empty();
    if !reference.matches(submission) && !passes_revision {
        let mismatch =
            format!("made with a different lesson, or a different version of it (\"{}\")", submission.title);
        reasons.insert(0, mismatch);
        return Row { lesson: name.clone(), status: Status::OtherLesson, reason: reasons.join("; "), ..row };
    }

    let status = if grades.iter().any(|grade| matches!(grade, StepGrade::Failed(_))) {
        Status::Failed
    } else if reasons.is_empty() {
        Status::Passed
    } else {
        Status::Incomplete
    };
    let (right, questions) = attempt.first_try_score(lesson);
    let shown_steps = (1..).zip(&attempt.steps).filter(|(_, step)| step.solution_shown);
    let (faults, time) = match grades.last() {
        Some(StepGrade::Solved { faults, time }) if lesson.after.is_some() => (Some(*faults), Some(*time)),
        _ => (None, None),
    };
    Row {
        lesson: name.clone(),
        status,
        steps_passed: Some(grades.len() - reasons.len()),
        steps: Some(grades.len()),
        right_first_try: Some(right),
        questions: Some(questions),
        solution_shown_in: shown_steps
            .map(|(number, _): (u32, _)| number.to_string())
            .collect::<Vec<_>>()
            .join(" "),
        faults,
        seconds: time.map(|ns| (ns as f64 / 1e6).round() / 1e3),
        reason: reasons.join("; "),
        ..row
    }
}

/// Returns why a step does not pass, or `None` if it does.
fn problem(grade: &StepGrade) -> Option<&str> {
    match grade {
        StepGrade::Completed | StepGrade::Solved { .. } => None,
        StepGrade::RunMissing => Some("the link does not contain the run"),
        StepGrade::Failed(reason) => Some(reason),
        _ => Some("not completed"),
    }
}
