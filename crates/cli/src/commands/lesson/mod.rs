//! `netsplit lesson`: does every step of a lesson as its solutions say, for whoever writes one; and makes a package of it for
//! learning platforms.

mod scorm;

use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;

use clap::Args;
use netsplit_lab::lesson::{self, check};
use netsplit_lab::text::instant;

use crate::{Failure, input, output};

#[derive(Args)]
pub(crate) struct Arguments {
    /// A file, a link, `gallery:ID`, or `-` for standard input.
    lesson: String,
    /// Write a package for learning platforms (SCORM 1.2) into this file.
    #[arg(long, value_name = "FILE", requires = "page")]
    scorm: Option<PathBuf>,
    /// The address of the netsplit that plays it.
    #[arg(long, value_name = "ADDRESS")]
    page: Option<String>,
}

pub(crate) fn run(arguments: &Arguments) -> Result<(), Failure> {
    let file = input::read(&arguments.lesson)?;
    let none = || Failure::Input(format!("{}: this scenario has no lesson with steps", arguments.lesson));
    let lesson = lesson::of(&file).ok_or_else(none)?;
    let mut out = format!("{}\n", file.title);
    let mut troubles = 0;
    for (at, (step, said)) in check(&file, &lesson).iter().zip(&lesson.steps).enumerate() {
        let goal = said.goal.as_ref().map_or("no goal", |goal| goal.text.as_str());
        let reached = step.reached.map_or_else(String::new, |at| format!(", reached at {}", instant(at)));
        let _ = writeln!(out, "  {:>2}  {:>10}  {goal}{reached}", at + 1, instant(step.opens));
        for trouble in &step.troubles {
            let _ = writeln!(out, "                  ! {trouble}");
        }
        troubles += step.troubles.len();
    }
    output::line(out.trim_end())?;
    if let (Some(path), Some(site), 0) = (&arguments.scorm, &arguments.page, troubles) {
        let package = scorm::package(&file, &lesson, site);
        fs::write(path, package).map_err(|error| Failure::Input(format!("{}: {error}", path.display())))?;
    }
    match troubles {
        0 => Ok(()),
        1 => Err(Failure::Broken("one thing is wrong with this lesson".to_owned())),
        many => Err(Failure::Broken(format!("{many} things are wrong with this lesson"))),
    }
}
