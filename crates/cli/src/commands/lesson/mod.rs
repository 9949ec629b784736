//! `netsplit lesson`: tests a lesson by playing the solution of each step, packages it for learning platforms, or
//! grades the results that students have handed in.

mod duplicates;
mod grade;
mod reasons;
mod sheet;

use std::fmt::Write as _;
use std::path::PathBuf;

use clap::Args;
use netsplit_lab::i18n::numbers::format_time;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson::{self, Lesson};
use netsplit_lab::teach::story::{Lookahead, MomentTime};

use crate::grading::{GradebookArgs, Outputs};
use crate::output_file::OutputFile;
use crate::{Failure, input, output};

#[derive(Args)]
pub(crate) struct LessonArgs {
    /// A lesson, or a story with questions: a file, a link, `gallery:ID`, or `-` for standard input.
    #[arg(required_unless_present = "grade")]
    lesson: Option<String>,
    /// Also list every single move that completes each step, to find unintended solutions.
    #[arg(long)]
    alternatives: bool,
    /// Write a SCORM 1.2 package for learning platforms to this file.
    #[arg(long, value_name = "FILE", requires = "page")]
    scorm: Option<PathBuf>,
    /// The URL of the netsplit web app that the package embeds.
    #[arg(long, value_name = "ADDRESS")]
    page: Option<String>,
    /// Replay the result links in a learning platform's download or in these files, and print one CSV row per student.
    ///
    /// Links are graded against LESSON, which must come before this option. Without LESSON, each link is graded
    /// against the built-in lesson that it names. A link proves that a solution works, not who made it. Names,
    /// first answers and whether a solution was shown are self-reported.
    #[arg(long, value_name = "PATH", num_args = 1.., conflicts_with_all = ["scorm", "page", "alternatives"])]
    grade: Vec<PathBuf>,
    /// Write the grades to this file instead of standard output.
    #[arg(long, value_name = "FILE", requires = "grade")]
    out: Option<PathBuf>,
    #[command(flatten)]
    gradebook: GradebookArgs,
}

pub(crate) fn run(args: &LessonArgs) -> Result<(), Failure> {
    // Without a lesson, a student could earn the grade with an easier one.
    if args.gradebook.is_given() && (args.lesson.is_none() || args.grade.is_empty()) {
        return Err(Failure::bad_input(
            "--gradebook: name the lesson and the submissions, as in `netsplit lesson LESSON --grade PATH`",
        ));
    }
    match args.lesson.as_deref().map(load_lesson).transpose()? {
        Some((scenario, lesson)) if args.grade.is_empty() => test_and_package(args, &scenario, &lesson),
        assigned => grade::run(assigned, &args.grade, Outputs::new(args.out.as_deref(), &args.gradebook)?),
    }
}

fn load_lesson(source: &str) -> Result<(Scenario, Lesson), Failure> {
    let mut scenario = input::load_scenario(source)?.scenario;
    scenario.set_asks_predictions(true);
    let lesson = lesson::for_grading(&scenario).ok_or_else(|| {
        Failure::with_context(source, "this scenario has no lesson with steps, and no story with questions")
    })?;
    Ok((scenario, lesson))
}

fn test_and_package(args: &LessonArgs, scenario: &Scenario, lesson: &Lesson) -> Result<(), Failure> {
    let package = OutputFile::claim_optional("--scorm", args.scorm.as_deref())?;
    if lesson::from_scenario(scenario).is_some() {
        test_steps(args, scenario, lesson)?;
    } else {
        test_questions(scenario)?;
    }
    if let (Some(file), Some(site_url)) = (package, &args.page) {
        file.write(lesson::scorm_package(scenario, lesson, site_url))?;
        output::warn_if_local(site_url);
    }
    Ok(())
}

/// Lists a story's questions, and checks that the run reaches each of them.
fn test_questions(story: &Scenario) -> Result<(), Failure> {
    let mut lookahead = Lookahead::new(story).map_err(|problems| Failure::bad_input(problems.to_string()))?;
    while lookahead.moments().contains(&MomentTime::Ahead) && !lookahead.advance(10_000) {}
    output::print_line(&story.title)?;
    for (index, time) in lookahead.moments().iter().enumerate() {
        let Some(question) = story.question(index) else { continue };
        let number = index + 1;
        let never =
            || Failure::CheckFailed(Some(format!("moment {number} has a question, but never occurs")));
        let time = format_time(time.at().ok_or_else(never)?);
        output::print_line(&format!("  {number:>2}  {time:>10}  {}", question.text))?;
    }
    Ok(())
}

fn test_steps(args: &LessonArgs, scenario: &Scenario, lesson: &Lesson) -> Result<(), Failure> {
    let step_results = lesson::validate_lesson(scenario, lesson);

    let mut out = format!("{}\n", scenario.title);
    for (index, (step, result)) in lesson.steps.iter().zip(&step_results).enumerate() {
        let number = index + 1;
        let goal = step.goal.as_ref().map_or("no goal", |goal| goal.text.as_str());
        let reached =
            result.reached.map_or_else(String::new, |time| format!(", reached at {}", format_time(time)));
        let start_time = format_time(result.opens);
        let _ = writeln!(out, "  {number:>2}  {start_time:>10}  {goal}{reached}");
        for problem in &result.problems {
            let _ = writeln!(out, "                  ! {problem}");
        }
        for warning in lesson::step_warnings(scenario, lesson, index) {
            let _ = writeln!(out, "                  warning: {warning}");
        }
        if args.alternatives {
            let moves = lesson::alternative_solutions(scenario, lesson, index);
            if !moves.is_empty() {
                let _ = writeln!(out, "                  single moves that work: {}", moves.join(", "));
            }
        }
    }
    output::print_line(out.trim_end())?;

    let problem_count: usize = step_results.iter().map(|result| result.problems.len()).sum();
    if problem_count > 0 {
        let noun = if problem_count == 1 { "problem" } else { "problems" };
        return Err(Failure::CheckFailed(Some(format!("this lesson has {problem_count} {noun}"))));
    }
    Ok(())
}
