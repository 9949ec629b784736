//! `netsplit lesson`: tests a lesson by playing the solution of each step, and optionally packages it for learning
//! platforms. It is a tool for lesson authors.

mod scorm;
mod zip;

use std::fmt::Write as _;
use std::path::PathBuf;

use clap::Args;
use netsplit_lab::i18n::numbers::format_time;
use netsplit_lab::teach::lesson;

use crate::{Failure, input, output};

#[derive(Args)]
pub(crate) struct LessonArgs {
    /// A file, a link, `gallery:ID`, or `-` for standard input.
    lesson: String,
    /// Write a SCORM 1.2 package for learning platforms to this file.
    #[arg(long, value_name = "FILE", requires = "page")]
    scorm: Option<PathBuf>,
    /// The URL of the netsplit web app that the package embeds.
    #[arg(long, value_name = "ADDRESS")]
    page: Option<String>,
}

pub(crate) fn run(args: &LessonArgs) -> Result<(), Failure> {
    let scenario = input::load_scenario(&args.lesson)?.scenario;
    let lesson = lesson::from_scenario(&scenario)
        .ok_or_else(|| Failure::with_context(&args.lesson, "this scenario has no lesson with steps"))?;
    let step_results = lesson::validate_lesson(&scenario, &lesson);

    let mut out = format!("{}\n", scenario.title);
    for (number, (step, result)) in (1..).zip(lesson.steps.iter().zip(&step_results)) {
        let goal = step.goal.as_ref().map_or("no goal", |goal| goal.text.as_str());
        let reached =
            result.reached.map_or_else(String::new, |time| format!(", reached at {}", format_time(time)));
        let start_time = format_time(result.opens);
        let _ = writeln!(out, "  {number:>2}  {start_time:>10}  {goal}{reached}");
        let problems = &result.troubles;
        for problem in problems {
            let _ = writeln!(out, "                  ! {problem}");
        }
    }
    output::print_line(out.trim_end())?;

    let problem_count: usize = step_results.iter().map(|result| result.troubles.len()).sum();
    if problem_count > 0 {
        let problems = if problem_count == 1 {
            "one thing is".to_owned()
        } else {
            format!("{problem_count} things are")
        };
        return Err(Failure::CheckFailed(Some(format!("{problems} wrong with this lesson"))));
    }
    if let (Some(path), Some(site_url)) = (&args.scorm, &args.page) {
        output::write_file(path, scorm::package(&scenario, &lesson, site_url))?;
    }
    Ok(())
}
