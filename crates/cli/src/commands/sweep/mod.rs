//! `netsplit sweep`: the same scenario with many seeds.

use std::cell::Cell;
use std::io::{self, IsTerminal};
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use clap::Args;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use netsplit_lab::scenario::Problems;
use netsplit_lab::sweep::{self, SeedResult};
use netsplit_lab::{Experiment, text};
use rayon::prelude::*;

use crate::part::{Head, Unfinished};
use crate::settings::Settings;
use crate::{Failure, input, output};

#[derive(Args)]
pub(crate) struct Arguments {
    /// A file, a link, `gallery:ID`, or `-` for standard input.
    scenario: String,
    /// Seeds from A to B, B excluded.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Range<u64>,
    #[command(flatten)]
    settings: Settings,
    /// How many at once; all cores if not said. The result does not depend on it.
    #[arg(long)]
    jobs: Option<usize>,
    /// Print one JSON object.
    #[arg(long)]
    json: bool,
    /// Write the results to this file, for `netsplit merge`, which joins such parts and judges them.
    #[arg(long, value_name = "PART", conflicts_with = "json")]
    out: Option<PathBuf>,
}

/// How often a line says how far it is, where no terminal shows a bar.
const EVERY: Duration = Duration::from_secs(10);

/// How far a sweep is.
struct Progress {
    seeds: u64,
    done: AtomicU64,
    /// Thousandths of runs, those under way included.
    parts: AtomicU64,
}

impl Progress {
    /// Runs a seed, and counts it.
    fn run(
        &self,
        run: impl FnOnce(&dyn Fn(f64)) -> Result<SeedResult, Problems>,
    ) -> Result<SeedResult, Problems> {
        let said = Cell::new(0);
        let count = |share: f64| {
            let parts = (share * 1000.0) as u64;
            self.parts.fetch_add(parts - said.replace(parts).min(parts), Relaxed);
        };
        let result = run(&count);
        count(1.0);
        self.done.fetch_add(1, Relaxed);
        result
    }

    /// In a line, after so long.
    fn line(&self, after: Duration) -> String {
        let (done, parts) = (self.done.load(Relaxed), self.parts.load(Relaxed));
        let share = parts as f64 / (1000 * self.seeds) as f64;
        let left = match parts {
            0 => String::new(),
            _ => {
                let seconds = (after.as_secs_f64() * (1.0 / share - 1.0)).ceil() as u64;
                format!(", about {} left", text::span(seconds * 1_000_000_000))
            }
        };
        format!("{done} of {} seeds done, {:.0} % of the work{left}", self.seeds, share * 100.0)
    }
}

/// Most seeds of one sweep.
const MOST: u64 = 1_000_000;

fn seeds(said: &str) -> Result<Range<u64>, String> {
    let seeds = range(said)?;
    if seeds.end - seeds.start > MOST { Err(format!("at most {MOST} seeds")) } else { Ok(seeds) }
}

/// Reads `A..B`.
pub(crate) fn range(said: &str) -> Result<Range<u64>, String> {
    let example = "write two numbers, such as 0..100";
    let (from, to) = said.split_once("..").ok_or(example)?;
    let number = |text: &str| text.trim().parse::<u64>().map_err(|_| example.to_owned());
    let (from, to) = (number(from)?, number(to)?);
    if from < to { Ok(from..to) } else { Err(format!("no seed lies in {from}..{to}")) }
}

pub(crate) fn run(arguments: &Arguments) -> Result<(), Failure> {
    let (mut scenario, warnings) = input::read_with_warnings(&arguments.scenario)?;
    arguments.settings.apply(&mut scenario)?;
    let problems = |problems| Failure::Input(format!("{}:\n{problems}", arguments.scenario));
    // Whatever is wrong with the scenario is wrong with every seed.
    let opened = Experiment::open_lean(&scenario).map_err(problems)?;
    output::warnings(&[warnings, opened.warnings()].concat());
    let part = arguments.out.as_deref().map(Unfinished::begin).transpose()?;
    let seeds = arguments.seeds.clone();
    let count = seeds.end - seeds.start;
    let bar = ProgressBar::new(count);
    if io::stderr().is_terminal() {
        let style = ProgressStyle::with_template("{bar:40} {pos}/{len} seeds, {eta} left");
        bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
    } else {
        bar.set_draw_target(ProgressDrawTarget::hidden());
    }
    let pool = rayon::ThreadPoolBuilder::new().num_threads(arguments.jobs.unwrap_or(0)).build();
    let pool = pool.map_err(|error| Failure::Input(format!("--jobs: {error}")))?;
    let progress = Progress { seeds: count, done: AtomicU64::new(0), parts: AtomicU64::new(0) };
    let run = |seed: u64| {
        let result = progress.run(|done| sweep::one_watched(&scenario, seed, done));
        bar.inc(1);
        result
    };
    let (over, ended) = mpsc::channel::<()>();
    let results: Result<Vec<SeedResult>, _> = thread::scope(|scope| {
        if bar.is_hidden() {
            let (progress, mut after) = (&progress, Duration::ZERO);
            scope.spawn(move || {
                while ended.recv_timeout(EVERY) == Err(RecvTimeoutError::Timeout) {
                    after += EVERY;
                    eprintln!("{}", progress.line(after));
                }
            });
        }
        let results = pool.install(|| seeds.clone().into_par_iter().map(run).collect());
        drop(over);
        results
    });
    bar.finish_and_clear();
    let results = results.map_err(problems)?;
    if let Some(part) = part {
        return part.finish(&Head::new(&sweep::bare(&opened.scenario()), seeds), &results);
    }
    report(results, &scenario.expect, arguments.json)
}

/// Prints what a whole sweep came to; status 1 where a seed speaks against something that was expected.
pub(crate) fn report(results: Vec<SeedResult>, expect: &[String], json: bool) -> Result<(), Failure> {
    let joined = sweep::join(results);
    if json {
        output::json(&joined)?;
    } else {
        output::sweep(&joined)?;
    }
    for promise in expect {
        let against: Vec<u64> = (joined.seeds.iter())
            .filter(|seed| seed.against.contains(promise))
            .map(|seed| seed.seed)
            .collect();
        if let Some(first) = against.first() {
            let (count, all) = (against.len(), joined.seeds.len());
            return Err(Failure::Broken(format!(
                "broken: {promise} in {count} of {all} seeds, first with seed {first}"
            )));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_counts_what_is_under_way() {
        let progress = Progress { seeds: 4, done: AtomicU64::new(0), parts: AtomicU64::new(0) };
        assert_eq!(progress.line(EVERY), "0 of 4 seeds done, 0 % of the work");
        let scenario = netsplit_lab::default_scenario("leader_election", "bully");
        let result = progress.run(|done| {
            done(0.25);
            done(0.5);
            assert_eq!(progress.line(EVERY), "0 of 4 seeds done, 12 % of the work, about 70 s left");
            sweep::one(&scenario, 1)
        });
        assert!(result.is_ok());
        assert_eq!(progress.line(EVERY), "1 of 4 seeds done, 25 % of the work, about 30 s left");
    }
}
