//! Runs a series of steps, continues after a failure, and ends with a table of results and durations.

use std::time::Instant;

use crate::Result;
use crate::shell::log;

/// The result of one step.
pub enum Status {
    Passed,
    /// Passed, but the listed tests needed a retry.
    Flaky(Vec<String>),
    Failed(String),
    Skipped(String),
}

pub fn passed((): ()) -> Status {
    Status::Passed
}

pub fn passed_or_flaky(flaky_tests: Vec<String>) -> Status {
    if flaky_tests.is_empty() { Status::Passed } else { Status::Flaky(flaky_tests) }
}

struct FinishedStep {
    name: &'static str,
    seconds: f64,
    status: Status,
}

/// Runs steps and collects their results for the final table.
#[derive(Default)]
pub struct Steps {
    finished: Vec<FinishedStep>,
}

impl Steps {
    /// Runs one step. An error is printed and recorded as a failure.
    pub fn run(&mut self, name: &'static str, description: &str, body: impl FnOnce() -> Result<Status>) {
        log(&format!("{name}: {description}"));
        let start = Instant::now();
        let status = body().unwrap_or_else(|error| {
            eprintln!("{error}");
            Status::Failed(error)
        });
        self.finished.push(FinishedStep { name, seconds: start.elapsed().as_secs_f64(), status });
    }

    pub fn has_passed(&self, name: &str) -> bool {
        self.finished.iter().any(|step| step.name == name && matches!(step.status, Status::Passed))
    }

    /// Prints the table of results. Fails if any step failed.
    pub fn report(&self, start: Instant) -> Result {
        println!("\nstep             seconds  result");
        for FinishedStep { name, seconds, status } in &self.finished {
            let summary = match status {
                Status::Passed => "passed".to_owned(),
                Status::Flaky(tests) => format!("passed, but {} of the tests needed a retry", tests.len()),
                Status::Failed(error) => format!("FAILED: {}", error.lines().next().unwrap_or_default()),
                Status::Skipped(reason) => format!("skipped: {reason}"),
            };
            println!("{name:<15} {seconds:>8.1}  {summary}");
        }
        println!("{:<15} {:>8.1}", "total", start.elapsed().as_secs_f64());
        for step in &self.finished {
            if let Status::Flaky(tests) = &step.status {
                println!("\nflaky tests to fix (failed in the full run, passed when run alone):");
                tests.iter().for_each(|test| println!("  {test}"));
            }
        }
        match self.finished.iter().filter(|step| matches!(step.status, Status::Failed(_))).count() {
            0 => Ok(()),
            failed => Err(format!("{failed} of {} steps failed", self.finished.len())),
        }
    }
}
