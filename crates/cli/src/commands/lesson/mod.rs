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
    /// Also list every single move that completes each step, to find unintended solutions.
    #[arg(long)]
    alternatives: bool,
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
    for (index, (step, result)) in lesson.steps.iter().zip(&step_results).enumerate() {
        let number = index + 1;
        let goal = step.goal.as_ref().map_or("no goal", |goal| goal.text.as_str());
        let reached =
            result.reached.map_or_else(String::new, |time| format!(", reached at {}", format_time(time)));
        let start_time = format_time(result.opens);
        let _ = writeln!(out, "  {number:>2}  {start_time:>10}  {goal}{reached}");
        for problem in &result.troubles {
            let _ = writeln!(out, "                  ! {problem}");
        }
        if args.alternatives {
            let moves = lesson::alternative_solutions(&scenario, &lesson, index);
            if !moves.is_empty() {
                let _ = writeln!(out, "                  single moves that work: {}", moves.join(", "));
            }
        }
    }
    output::print_line(out.trim_end())?;

    let problem_count: usize = step_results.iter().map(|result| result.troubles.len()).sum();
    if problem_count > 0 {
        let noun = if problem_count == 1 { "problem" } else { "problems" };
        return Err(Failure::CheckFailed(Some(format!("this lesson has {problem_count} {noun}"))));
    }
    if let (Some(path), Some(site_url)) = (&args.scorm, &args.page) {
        output::write_file(path, scorm::package(&scenario, &lesson, site_url))?;
    }
    Ok(())
}
